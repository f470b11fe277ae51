import type { Node, Request } from 'quorum/exercise';

/**
 * In this solution, a timestamp names its node, so a single entry decides a comparison. Receiving a message
 * counts as an event, and every message is acknowledged.
 */
type Timestamp = { origin: string; clock: Record<string, number> };

const hasSeen = (later: Timestamp, { origin, clock }: Timestamp) =>
  (later.clock[origin] ?? 0) >= (clock[origin] ?? 0);

export default class Process {
  clock: Timestamp['clock'] = {};

  onRestart(_node: Node, saved: Timestamp['clock'] | null) {
    this.clock = { ...saved };
  }

  recordEvent(node: Node): Timestamp {
    this.clock[node.id] = (this.clock[node.id] ?? 0) + 10;
    node.persist(this.clock);
    return { origin: node.id, clock: this.clock };
  }

  onClient(node: Node, { id, op, value }: Request) {
    if (op === 'compare') {
      const [x, y] = value as [Timestamp, Timestamp];
      node.reply({ id }, ['concurrent', 'before', 'after', 'same'][+hasSeen(y, x) + 2 * +hasSeen(x, y)]);
    } else node.reply({ id }, this.recordEvent(node));
    if (op === 'send') node.send(String(value), { kind: 'Message', ...this.recordEvent(node) });
  }

  onMessage(node: Node, from: string, { kind, clock }: Timestamp & { kind: string }) {
    for (const [id, count] of Object.entries(clock))
      if (count > (this.clock[id] ?? 0)) this.clock[id] = count;
    const timestamp = this.recordEvent(node);
    if (kind === 'Message') node.send(from, { kind: 'Ack', ...timestamp });
  }
}
