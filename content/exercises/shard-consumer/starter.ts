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

/** This also runs after a crash. All durable state is in the lease table. */
export function onStart(node: Node) {
  node.setTimer('tick', node.random() * 250);
}

export function onTimer(node: Node) {
  node.send('leases', { type: 'Scan' });
  node.setTimer('tick', 250);
}

export function onMessage(node: Node, _from: string, message: Message) {
  // Here every worker reads every shard from the start. Instead, take a lease first and track your position.
  if (message.type === 'Rows')
    for (const { shard } of message.rows) node.send('stream', { type: 'GetRecords', shard, after: 0 });
  if (message.type === 'Records' && message.records.length > 0)
    node.send('sink', { type: 'Process', shard: message.shard, records: message.records });
}
