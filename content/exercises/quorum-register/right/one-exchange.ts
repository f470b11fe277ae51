import type { Node, Request } from 'quorum/exercise';

/**
 * This solution uses one kind of exchange for both phases: each side sends its value and keeps the newer one.
 * It uses callbacks, resends unanswered messages, and counts itself without sending a message. A get skips
 * the write-back if the quorum already agrees.
 */
type VersionedValue = [version: number, value: unknown];
type Message = [exchangeId: string, isRequest: boolean, versioned: VersionedValue];

export default class Replica {
  versioned: VersionedValue = [0, null];
  pendingExchanges = new Map<
    string,
    { versions: Map<string, number>; onQuorum: (versions: number[]) => void }
  >();

  onRestart(_node: Node, saved: VersionedValue | null) {
    this.versioned = saved ?? this.versioned;
  }

  storeIfNewer(node: Node, versioned: VersionedValue) {
    if (versioned[0] <= this.versioned[0]) return;
    this.versioned = versioned;
    node.persist(versioned);
  }

  startExchange(node: Node, exchangeId: string, onQuorum: (versions: number[]) => void) {
    this.pendingExchanges.set(exchangeId, { versions: new Map(), onQuorum });
    this.onTimer(node, exchangeId);
  }

  onTimer(node: Node, exchangeId: string) {
    const versions = this.pendingExchanges.get(exchangeId)?.versions;
    if (!versions) return;
    for (const peer of node.peers)
      if (!versions.has(peer)) node.send(peer, [exchangeId, true, this.versioned]);
    node.setTimer(exchangeId, 150);
  }

  onClient(node: Node, { id, op, value }: Request) {
    this.startExchange(node, `${id} query`, (versions) => {
      if (op === 'put') {
        this.storeIfNewer(node, [Math.floor(this.versioned[0]) + 1 + Number(node.id[1]) / 8, value]);
        node.report('version', { id, version: this.versioned[0] });
      }
      const [version, result] = this.versioned;
      if (versions.every((peerVersion) => peerVersion === version)) node.reply({ id }, result);
      else this.startExchange(node, `${id} store`, () => node.reply({ id }, result));
    });
  }

  onMessage(node: Node, from: string, [exchangeId, isRequest, versioned]: Message) {
    this.storeIfNewer(node, versioned);
    if (isRequest) return node.send(from, [exchangeId, false, this.versioned]);
    const round = this.pendingExchanges.get(exchangeId);
    if (round?.versions.set(from, versioned[0]).size !== 2) return;
    this.pendingExchanges.delete(exchangeId);
    round.onQuorum([...round.versions.values()]);
  }
}
