import type { Node, Request } from 'quorum/exercise';

// Writers lock their keys and wait for each other, and serializable readers take shared locks. A timeout breaks
// deadlocks. Snapshot isolation copies the data at the first read or write.

interface Transaction {
  level: string;
  snapshot?: Record<string, Row>;
  locks: Map<string, 'shared' | 'exclusive'>;
  changes: Record<string, Row>;
}
type Row = { value: number; writer: string };

const LOCK_TIMEOUT_MS = 1000;

let rows: Record<string, Row> = {};
const transactions = new Map<string, Transaction>();
const waiting = new Map<string, Request>();

export function onRestart(_node: Node, saved: typeof rows | null) {
  rows = saved ?? {};
}

export function onClient(node: Node, request: Request) {
  if (request.op === 'begin')
    transactions.set(request.client, { level: String(request.value), locks: new Map(), changes: {} });
  waiting.set(request.client, request);
  node.setTimer(request.client, LOCK_TIMEOUT_MS);
  serveWaitingRequests(node);
}

export function onTimer(node: Node, client: string) {
  transactions.delete(client);
  serveWaitingRequests(node);
}

function serveWaitingRequests(node: Node) {
  for (const [client, request] of waiting) {
    const response = tryRequest(node, request);
    if (response === undefined) continue;
    if (response === 'aborted' || response === 'committed') transactions.delete(client);
    waiting.delete(client);
    node.cancelTimer(client);
    node.reply(request, response);
    serveWaitingRequests(node);
    return;
  }
}

/** Returns the response, or undefined if the request has to wait for a lock. */
function tryRequest(node: Node, { client, op, key, value }: Request) {
  const transaction = transactions.get(client);
  if (!transaction || op === 'rollback') return 'aborted';
  if (op === 'begin') return 'ok';
  if (op === 'commit') {
    rows = { ...rows, ...transaction.changes };
    node.persist(rows);
    return 'committed';
  }
  if (transaction.level === 'snapshot-isolation') transaction.snapshot ??= rows;
  const visible = transaction.snapshot ?? rows;
  if (op === 'read') {
    if (transaction.level === 'serializable' && !tryLock(transaction, key, 'shared')) return undefined;
    return (transaction.changes[key] ?? visible[key])?.value ?? 0;
  }
  if (!tryLock(transaction, key, 'exclusive')) return undefined;
  if (visible[key]?.writer !== rows[key]?.writer) return 'aborted';
  transaction.changes[key] = { value: Number(value), writer: client };
  return 'ok';
}

function tryLock(transaction: Transaction, key: string, mode: 'shared' | 'exclusive') {
  for (const other of transactions.values()) {
    const held = other === transaction ? undefined : other.locks.get(key);
    if (held && (held === 'exclusive' || mode === 'exclusive')) return false;
  }
  if (transaction.locks.get(key) !== 'exclusive') transaction.locks.set(key, mode);
  return true;
}
