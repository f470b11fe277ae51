/** The checks for snapshot isolation and serializability. */

import { checkTransactions, formatAnomalyTitle } from '@quorum/sim/checkers';
import { getElementOrThrow } from '@quorum/util';
import type { Level } from './client.ts';
import {
  findLastWrite,
  INITIAL_VALUE,
  type IsolationViolation,
  type RunHistory,
  type Transaction,
  type TransactionOperation,
} from './history.ts';

/** The dependencies of a longer cycle would not fit into a chat message. The diagram still shows their requests. */
const MAX_EXPLAINED_DEPENDENCIES = 3;

const listAccesses = ({ calls }: Transaction): TransactionOperation[] =>
  calls.filter(({ f }) => f === 'read' || f === 'write');

/** Runs the transaction checker on the committed transactions, whose commit order is also each key's version order. */
export function findIsolationAnomaly(
  { committedTransactions }: RunHistory,
  isolation: Level,
): IsolationViolation | undefined {
  const history = committedTransactions.map((transaction, id) => ({
    id,
    name: transaction.id,
    process: transaction.id,
    outcome: 'ok' as const,
    invoke: transaction.firstCall.at,
    return: transaction.endUs,
    ops: listAccesses(transaction).map(({ f, key, value, response }) =>
      f === 'read'
        ? { f: 'read' as const, key, value: Number(response) }
        : { f: 'write' as const, key, value: Number(value) },
    ),
  }));
  const keys = new Set(history.flatMap(({ ops }) => ops.map(({ key }) => key)));
  const listVersions = (key: string) =>
    committedTransactions
      .flatMap((transaction) => findLastWrite(transaction, key) ?? [])
      .map(({ value }) => Number(value));
  const { anomalies } = checkTransactions(history, {
    model: 'rw-register',
    isolation,
    initialValue: INITIAL_VALUE,
    versionOrders: Object.fromEntries([...keys].map((key) => [key, listVersions(key)])),
  });
  const anomaly = anomalies.find(({ name }) => name !== undefined) ?? anomalies[0];
  if (!anomaly) return undefined;
  const { name, detail, cycle, evidence, transactions } = anomaly;
  // A named anomaly's own sentence already says who missed what.
  const reasons =
    name !== undefined || cycle.length > MAX_EXPLAINED_DEPENDENCIES ? [] : cycle.map(({ reason }) => reason);
  return {
    detail: `${formatAnomalyTitle(anomaly)}: ${[detail, ...reasons].join(' ')}`,
    calls: [
      ...evidence.map(({ transaction, index }) =>
        getElementOrThrow(listAccesses(getElementOrThrow(committedTransactions, transaction)), index),
      ),
      ...transactions.map(({ id }) => getElementOrThrow(committedTransactions, id).lastCall),
    ],
  };
}

/**
 * Checks that the first committer wins. The transaction checker can't see this if the second writer never read the
 * key, because the same reads could have come from a later snapshot.
 */
export function findConcurrentOverwrite({
  committedTransactions,
}: RunHistory): IsolationViolation | undefined {
  for (const [index, second] of committedTransactions.entries()) {
    const accesses = listAccesses(second);
    for (const first of committedTransactions.slice(0, index))
      for (const write of accesses.filter(({ f }) => f === 'write')) {
        const overwritten = findLastWrite(first, write.key);
        if (overwritten && first.lastCall.at > getElementOrThrow(accesses, 0).endUs)
          return {
            detail: `Both writers committed: ${first.id} committed a write to ${write.key} after ${second.id} took its snapshot, so ${second.id}, which also wrote ${write.key}, had to abort`,
            calls: [overwritten, first.lastCall, second.firstCall, write, second.lastCall],
          };
      }
  }
  return undefined;
}
