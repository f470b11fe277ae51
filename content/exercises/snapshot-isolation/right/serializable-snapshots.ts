import type { Node, Request } from 'quorum/exercise';

// Serializable snapshot isolation (Cahill, Röhm & Fekete 2008) over a log of transactions. The second writer of a key
// aborts at once, and a commit is rejected if it would complete two read-write dependencies in a row.

interface Transaction {
  isSerializable: boolean;
  /** The length of the log at `begin`. */
  start: number;
  reads: string[];
  writes: Record<string, number>;
}

export default class Store {
  log: Transaction[] = [];
  open = new Map<string, Transaction>();

  onRestart(_node: Node, saved: Transaction[] | null) {
    this.log = saved ?? [];
  }

  onClient(node: Node, request: Request) {
    if (request.op === 'begin') {
      const isSerializable = request.value === 'serializable';
      this.open.set(request.client, { isSerializable, start: this.log.length, reads: [], writes: {} });
    }
    const transaction = this.open.get(request.client);
    const response = transaction ? this.run(node, transaction, request) : 'aborted';
    if (response === 'aborted' || response === 'committed') this.open.delete(request.client);
    node.reply(request, response);
  }

  run(node: Node, transaction: Transaction, { op, key, value }: Request) {
    switch (op) {
      case 'begin':
        return 'ok';
      case 'read': {
        transaction.reads.push(key);
        const visible = [...this.log.slice(0, transaction.start), transaction];
        return visible.findLast(({ writes }) => key in writes)?.writes[key] ?? 0;
      }
      case 'write': {
        const concurrent = [...this.log.slice(transaction.start), ...this.open.values()];
        if (concurrent.some((other) => other !== transaction && key in other.writes)) return 'aborted';
        transaction.writes[key] = value as number;
        return 'ok';
      }
      case 'commit':
        if (transaction.isSerializable && hasPivot([...this.log, transaction])) return 'aborted';
        this.log.push(transaction);
        node.persist(this.log);
        return 'committed';
      default:
        return 'aborted';
    }
  }
}

/** Returns whether some transaction both missed another's write and made a write that another one missed. */
function hasPivot(log: Transaction[]) {
  const hasMissed = (reader: Transaction, writer: Transaction) =>
    reader !== writer &&
    log.indexOf(writer) >= reader.start &&
    log.indexOf(reader) >= writer.start &&
    reader.reads.some((key) => key in writer.writes);
  return log.some(
    (pivot) => log.some((other) => hasMissed(pivot, other)) && log.some((other) => hasMissed(other, pivot)),
  );
}
