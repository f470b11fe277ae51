/**
 * The checks that compare values with the committed data. Unlike the others, they don't need to know who wrote a
 * value, so they also work when values repeat. They need every commit's outcome, so they don't apply after a crash.
 */
import {
  findLastWrite,
  INITIAL_VALUE,
  type IsolationViolation,
  listReads,
  type RunHistory,
  type Transaction,
  type TransactionOperation,
} from './history.ts';

const listExternalReads = (transaction: Transaction) =>
  listReads(transaction).filter((read) => !findLastWrite(transaction, read.key, read));

const describeReads = (reads: readonly TransactionOperation[]) =>
  reads.map(({ key, response }) => `${key}=${response}`).join(', ');

/** Returns whether the read got the value that these commits leave behind. */
const isResultOf = (commits: readonly Transaction[], { key, response }: TransactionOperation) =>
  response === (commits.flatMap((commit) => findLastWrite(commit, key) ?? []).at(-1)?.value ?? INITIAL_VALUE);

/** Lists the states that the store may have had from the transaction's start to `untilUs`, each as its commits. */
function listStates(committed: readonly Transaction[], { firstCall }: Transaction, untilUs: number) {
  const fewest = committed.findLastIndex(({ endUs }) => endUs <= firstCall.at) + 1;
  const most = committed.findLastIndex(({ lastCall }) => lastCall.at <= untilUs) + 1;
  return Array.from({ length: most - fewest + 1 }, (_, i) => committed.slice(0, fewest + i));
}

/** Finds a read of a value that was not the committed one at any time since its transaction began. */
export function findWrongValue({
  transactions,
  committedTransactions,
}: RunHistory): IsolationViolation | undefined {
  for (const reader of transactions)
    for (const read of listExternalReads(reader)) {
      if (listStates(committedTransactions, reader, read.endUs).some((state) => isResultOf(state, read)))
        continue;
      const writes = committedTransactions.flatMap((writer) => findLastWrite(writer, read.key) ?? []);
      return {
        detail: `Stale or uncommitted read: ${reader.id} read ${describeReads([read])}, which was not the committed value at any time since ${reader.id} began`,
        calls: [...writes.filter(({ at }) => at < read.endUs), reader.firstCall, read],
      };
    }
  return undefined;
}

/** Finds a transaction, committed or not, whose reads match no snapshot that it was allowed to take. */
export function findMissingSnapshot({
  transactions,
  committedTransactions,
  outages,
}: RunHistory): IsolationViolation | undefined {
  if (outages.length > 0) return undefined;
  for (const reader of transactions) {
    const reads = listExternalReads(reader);
    const firstAccess = reader.calls[1];
    if (!firstAccess) continue;
    const snapshots = listStates(committedTransactions, reader, firstAccess.endUs);
    if (snapshots.some((state) => reads.every((read) => isResultOf(state, read)))) continue;
    return {
      detail: `Reads did not come from one snapshot: ${reader.id} read ${describeReads(reads)}, which was not the committed data at any time from its begin to its first read or write`,
      calls: [reader.firstCall, firstAccess, ...reads],
    };
  }
  return undefined;
}

const canRunSerially = (done: readonly Transaction[], remaining: readonly Transaction[]): boolean =>
  remaining.length === 0 ||
  remaining.some(
    (next, i) =>
      listExternalReads(next).every((read) => isResultOf(done, read)) &&
      canRunSerially([...done, next], remaining.toSpliced(i, 1)),
  );

/** Tries every order of the committed transactions, of which there are at most six. */
export function findMissingSerialOrder({
  committedTransactions,
}: RunHistory): IsolationViolation | undefined {
  if (canRunSerially([], committedTransactions)) return undefined;
  return {
    detail: `No serial order exists: ${committedTransactions.map(({ id }) => id).join(', ')} committed, but running them one at a time in any order gives different reads`,
    calls: committedTransactions.flatMap(({ calls }) => calls.slice(1)),
  };
}
