import type { Node } from 'quorum/exercise';

/**
 * This solution runs one coroutine per shard, which makes one call at a time, each with a timeout. It takes
 * every available lease, processes records one by one, and checkpoints only after eight records.
 */
type LeaseRow = {
  shard: string;
  owner: string | null;
  counter: number;
  checkpoint: number;
  ended: boolean;
  parents: string[];
};
type Message = {
  type: string;
  shard?: string;
  row?: LeaseRow;
  rows?: LeaseRow[];
  records?: { seq: number }[];
  end?: boolean;
  upTo?: number;
};
type Task<R = void> = Generator<[to: string, call: object] | number, R, Message | undefined>;

/** Returns the updated row, or undefined if the lease was lost or the table is unreachable. */
function* writeLease(workerId: string, row: LeaseRow, call: object): Task<LeaseRow | undefined> {
  for (let attempt = 0; attempt < 6; attempt++) {
    const updated = (yield ['leases', { ...call, counter: row.counter }])?.row;
    if (updated) return updated.owner === workerId ? updated : undefined;
  }
  return undefined;
}

function* consume(workerId: string, scannedRow: LeaseRow): Task {
  let row = yield* writeLease(workerId, scannedRow, { type: 'Take' });
  let position = scannedRow.checkpoint;
  while (row && !row.ended) {
    const { records = [], end = false } = (yield ['stream', { type: 'GetRecords', after: position }]) ?? {};
    const lastSeq = records.at(-1)?.seq ?? position;
    for (const record of records) {
      if ((yield ['sink', { type: 'Process', records: [record] }])?.upTo !== record.seq) break;
      position = record.seq;
    }
    const ended = end && position === lastSeq;
    row = yield* writeLease(
      workerId,
      row,
      ended || position >= row.checkpoint + 8
        ? { type: 'Checkpoint', checkpoint: position, ended }
        : { type: 'Renew' },
    );
    yield records.length === 5 ? 20 : 300;
  }
}

export default class Worker {
  tasks = new Map<string, Task>();
  firstSeenAt: Record<string, number> = {};

  onStart(node: Node) {
    node.send('leases', { type: 'Scan' });
    node.setTimer('scan', 400);
  }

  onTimer(node: Node, timer: string) {
    if (timer === 'scan') this.onStart(node);
    else this.resume(node, timer);
  }

  resume(node: Node, shard: string, message?: Message) {
    const next = this.tasks.get(shard)?.next(message).value;
    if (!next) this.tasks.delete(shard);
    else node.setTimer(shard, typeof next === 'number' ? next : 40);
    if (Array.isArray(next)) node.send(next[0], { ...next[1], shard });
  }

  onMessage(node: Node, _from: string, message: Message) {
    const shard = message.shard ?? message.row?.shard;
    if (shard) return this.resume(node, shard, message);
    if (!message.rows) return;
    const openShards = message.rows.filter(({ ended }) => !ended);
    for (const row of openShards) {
      const version = `${row.shard}@${row.counter}`;
      this.firstSeenAt[version] ??= node.now();
      const isOwnedByOther =
        (row.owner ?? node.id) !== node.id && node.now() < this.firstSeenAt[version] + 1000;
      if (
        isOwnedByOther ||
        this.tasks.has(row.shard) ||
        openShards.some(({ shard }) => row.parents.includes(shard))
      )
        continue;
      this.tasks.set(row.shard, consume(node.id, row));
      this.resume(node, row.shard);
    }
  }
}
