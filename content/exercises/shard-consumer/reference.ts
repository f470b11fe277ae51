import type { Node } from 'quorum/exercise';

type LeaseRow = {
  shard: string;
  owner: string | null;
  counter: number;
  checkpoint: number;
  ended: boolean;
  parents: string[];
};
type Message =
  | { type: 'Rows'; rows: LeaseRow[] }
  | { type: 'Written' | 'Refused'; write: 'Take' | 'Renew' | 'Checkpoint'; row: LeaseRow }
  | { type: 'Records'; shard: string; after: number; records: { seq: number; data: number }[]; end: boolean }
  | { type: 'Exceeded'; shard: string }
  | { type: 'Processed'; shard: string; upTo: number };

const FAILOVER_MS = 1000;
const TICK_MS = 250;

const ownedLeases = new Map<
  string,
  { counter: number; position: number; ended: boolean; renewedAt: number }
>();
const observedLeases = new Map<string, { counter: number; since: number }>();

export function onStart(node: Node) {
  node.setTimer('tick', node.random() * TICK_MS);
}

/** Every tick resends all outstanding calls, so a lost call does not need its own timeout. */
export function onTimer(node: Node) {
  for (const [shard, { renewedAt }] of ownedLeases)
    if (node.now() - renewedAt > FAILOVER_MS) ownedLeases.delete(shard);
  for (const [shard, { counter, position, ended }] of ownedLeases) {
    node.send('leases', { type: 'Checkpoint', shard, counter, checkpoint: position, ended });
    node.send('stream', { type: 'GetRecords', shard, after: position });
  }
  node.send('leases', { type: 'Scan' });
  node.setTimer('tick', TICK_MS);
}

/** A lease has expired if this worker has seen its counter stay the same for the whole failover time. */
function hasExpired(node: Node, { shard }: LeaseRow) {
  const observed = observedLeases.get(shard);
  return observed !== undefined && node.now() - observed.since > FAILOVER_MS;
}

function takeOneLease(node: Node, rows: LeaseRow[]) {
  for (const { shard, counter } of rows)
    if (observedLeases.get(shard)?.counter !== counter)
      observedLeases.set(shard, { counter, since: node.now() });
  const isAvailable = (row: LeaseRow) => row.owner === null || hasExpired(node, row);
  const haveParentsEnded = (row: LeaseRow) =>
    rows.every((other) => other.ended || !row.parents.includes(other.shard));
  const row = rows.find(
    (candidate) =>
      !candidate.ended &&
      !ownedLeases.has(candidate.shard) &&
      isAvailable(candidate) &&
      haveParentsEnded(candidate),
  );
  if (row) node.send('leases', { type: 'Take', shard: row.shard, counter: row.counter });
}

function updateLease(node: Node, row: LeaseRow, wasWritten: boolean) {
  const lease = ownedLeases.get(row.shard) ?? {
    counter: 0,
    position: row.checkpoint,
    ended: false,
    renewedAt: 0,
  };
  lease.counter = Math.max(lease.counter, row.counter);
  if (wasWritten) ownedLeases.set(row.shard, { ...lease, renewedAt: node.now() });
  if (row.owner !== node.id || row.ended) ownedLeases.delete(row.shard);
  node.become(ownedLeases.size > 0 ? 'reading' : 'idle', [...ownedLeases.keys()].join(' '));
}

export function onMessage(node: Node, _from: string, message: Message) {
  if (message.type === 'Rows') return takeOneLease(node, message.rows);
  if ('row' in message) return updateLease(node, message.row, message.type === 'Written');
  const { shard } = message;
  const lease = ownedLeases.get(shard);
  if (!lease) return;
  if (message.type === 'Processed') lease.position = Math.max(lease.position, message.upTo);
  if (message.type !== 'Records') return;
  if (message.records.length > 0) node.send('sink', { type: 'Process', shard, records: message.records });
  else lease.ended = message.end;
}
