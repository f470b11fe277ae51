import type { Node, Request } from 'quorum/exercise';

type Event = { position: number; account: string; amount: number };

/**
 * This solution keeps a copy of the log and sums it for each query. It drops out-of-order events and persists
 * only before replying. A query that has to wait is retried by its own timer.
 */
export default class {
  log: Event[] = [];
  persistedPosition = 0;
  pendingQueries: Record<string, Request> = {};

  onStart(node: Node) {
    node.setTimer('pull', 100 + node.random() * 100);
  }

  onRestart(node: Node, saved: Event[] | null) {
    this.log = saved ?? [];
    this.onStart(node);
  }

  onTimer(node: Node, timer: string) {
    const query = this.pendingQueries[timer];
    if (query) return this.onClient(node, query);
    node.send('log', { type: 'Read', after: Math.max(0, this.log.length - 1) });
    this.onStart(node);
  }

  onMessage(_node: Node, _from: string, { events }: { events: Event[] }) {
    for (const event of events)
      if (event.position <= this.log.length + 1) this.log[event.position - 1] = event;
  }

  onClient(node: Node, query: Request) {
    const position = this.log.length;
    if (typeof query.value === 'number' && query.value > position) {
      this.pendingQueries[query.id] = query;
      return node.setTimer(String(query.id), 50);
    }
    if (position > this.persistedPosition) node.persist(this.log);
    this.persistedPosition = position;
    const accountEvents = this.log.filter(({ account }) => account === query.key);
    node.reply(query, { position, balance: accountEvents.reduce((sum, { amount }) => sum + amount, 0) });
  }
}
