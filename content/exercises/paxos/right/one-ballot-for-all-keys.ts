import type { Node, Request } from 'quorum/exercise';

/**
 * This solution treats the whole table as one register that is changed by compare-and-set rounds (Rystsov,
 * CASPaxos, 2018), instead of running Paxos per key. Ballots are strings derived from the clock. Requests are
 * served in batches, and decisions are broadcast and cached.
 */
type Table = Record<string, unknown>;
type Message = {
  kind: 'Prepare' | 'Promise' | 'Accept' | 'Accepted' | 'Decided';
  ballot: string;
  acceptedBallot: string;
  table: Table;
};

export default class Peer {
  acceptor = { promisedBallot: '', acceptedBallot: '', table: {} as Table };
  decided: Table = {};
  waiting: Request[] = [];
  ballot = '';
  replies = { Promise: new Map<string, Message>(), Accepted: new Map<string, Message>() };

  onRestart(_node: Node, saved: Peer['acceptor'] | null) {
    this.acceptor = saved ?? this.acceptor;
  }

  onClient(node: Node, request: Request) {
    if (request.key in this.decided) node.reply(request, this.decided[request.key]);
    else if (this.waiting.push(request) === 1) node.setTimer('batch', 1 + node.random() * 40);
  }

  onTimer(node: Node) {
    if (this.waiting.length === 0) return;
    this.ballot = `${node.now().toFixed(3).padStart(12, '0')} ${node.id}`;
    this.replies = { Promise: new Map(), Accepted: new Map() };
    node.report('ballot', { key: 'all keys', ballot: this.ballot });
    this.broadcast(node, 'Prepare', {});
    node.setTimer('batch', 80 + node.random() * 400);
  }

  broadcast(node: Node, kind: Message['kind'], table: Table) {
    for (const to of [...node.peers, node.id]) node.send(to, { kind, ballot: this.ballot, table });
  }

  onMessage(node: Node, from: string, message: Message) {
    const { kind, ballot, table } = message;
    if (kind === 'Decided') {
      Object.assign(this.decided, table);
      for (const request of this.waiting) if (request.key in table) node.reply(request, table[request.key]);
      this.waiting = this.waiting.filter(({ key }) => !(key in table));
    } else if (kind === 'Prepare' || kind === 'Accept') {
      if (ballot < this.acceptor.promisedBallot) return;
      this.acceptor =
        kind === 'Prepare'
          ? { ...this.acceptor, promisedBallot: ballot }
          : { promisedBallot: ballot, acceptedBallot: ballot, table };
      node.persist(this.acceptor);
      node.send(from, { kind: kind === 'Prepare' ? 'Promise' : 'Accepted', ballot, ...this.acceptor });
    } else if (ballot === this.ballot && !this.replies[kind].has(from)) {
      const responses = [...this.replies[kind].set(from, message).values()];
      if (responses.length !== node.peers.length / 2 + 1) return;
      const newest = responses.reduce((a, b) => (a.acceptedBallot > b.acceptedBallot ? a : b)).table;
      const proposals = Object.fromEntries(this.waiting.map(({ key, value }) => [key, value]));
      if (kind === 'Promise') this.broadcast(node, 'Accept', { ...proposals, ...newest });
      else this.broadcast(node, 'Decided', table);
    }
  }
}
