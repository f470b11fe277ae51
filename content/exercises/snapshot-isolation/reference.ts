import type { Node, Request } from 'quorum/exercise';

type Version = { commit: number; value: number };
type Transaction = { level: string; snapshot: number; reads: Set<string>; writes: Map<string, number> };

/** The committed versions of each key, oldest first. A real store would discard those that no snapshot needs. */
let versions: Record<string, Version[]> = {};
let lastCommit = 0;
/** These aren't persisted, so a crash aborts them. */
const openTransactions = new Map<string, Transaction>();

export function onRestart(_node: Node, saved: { versions: typeof versions; lastCommit: number } | null) {
  versions = saved?.versions ?? {};
  lastCommit = saved?.lastCommit ?? 0;
}

export function onClient(node: Node, request: Request) {
  node.reply(request, execute(node, request));
}

function execute(node: Node, { client, op, key, value }: Request) {
  if (op === 'begin') {
    const level = value as string;
    openTransactions.set(client, { level, snapshot: lastCommit, reads: new Set(), writes: new Map() });
    return 'ok';
  }
  const transaction = openTransactions.get(client);
  if (!transaction) return 'aborted';
  if (op === 'read') return read(transaction, key);
  if (op === 'write') {
    transaction.writes.set(key, value as number);
    return 'ok';
  }
  openTransactions.delete(client);
  if (op === 'rollback' || !canCommit(transaction)) return 'aborted';
  commit(node, transaction);
  return 'committed';
}

function read({ level, snapshot, reads, writes }: Transaction, key: string) {
  reads.add(key);
  const newestVisible = level === 'read-committed' ? lastCommit : snapshot;
  const version = versions[key]?.findLast(({ commit }) => commit <= newestVisible);
  return writes.get(key) ?? version?.value ?? 0;
}

function canCommit({ level, snapshot, reads, writes }: Transaction) {
  if (level === 'read-committed' || writes.size === 0) return true;
  const hasChanged = (key: string) => versions[key]?.some(({ commit }) => commit > snapshot);
  if ([...writes.keys()].some(hasChanged)) return false;
  // If nothing that it read has changed, the transaction could have run entirely at this instant.
  return level !== 'serializable' || ![...reads].some(hasChanged);
}

function commit(node: Node, { writes }: Transaction) {
  lastCommit++;
  for (const [key, value] of writes) {
    versions[key] = [...(versions[key] ?? []), { commit: lastCommit, value }];
  }
  // One disk write holds all of the changes, so a crash keeps either all of them or none.
  node.persist({ versions, lastCommit });
}
