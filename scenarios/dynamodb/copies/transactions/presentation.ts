import type { SimulationRun } from '@quorum/sim';
import { getCompletedOperations, getEventsOfKind, getViolationHeadline } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { getTimeWindowWithoutIdleEnd } from '../presentation.ts';
import { findEvents } from './event-data.ts';
import type { TransactionMetrics } from './metrics.ts';
import { ACCOUNT_IDS, type DynamoDbTransactionParams } from './params.ts';

const VIOLATION_HEADLINES = {
  atomicity: 'Atomicity violated: only half of a transfer is applied',
  'no lost updates': 'Lost update: one transaction overwrites another',
  'idempotent retries': 'A retried transfer is applied twice',
  'transactional reads are consistent': 'A transactional read sees half of a transfer',
};

export function formatTransactionHeadline(
  run: SimulationRun<DynamoDbTransactionParams, TransactionMetrics>,
): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { committed, conflicts } = run.metrics;
  if (findEvents(run, 'deduplicate').length > 0)
    return 'Idempotent retry: the client token prevents a double transfer';
  if (run.verdicts.some((v) => v.property === 'idempotent retries' && !v.holds))
    return 'A retry without the original token transfers the money twice';
  if (committed === 0 && conflicts === 0) return 'No transaction completed';
  const inconsistentRead = findInconsistentSum(run);
  if (inconsistentRead)
    return `Separate reads total ${inconsistentRead.end.value}; transactional reads always total ${run.params.opening * ACCOUNT_IDS.length}`;
  return `Atomic transfers: ${committed} committed, ${conflicts} canceled by conflicts`;
}

const findInconsistentSum = (run: SimulationRun<DynamoDbTransactionParams>) =>
  getCompletedOperations(run).find(
    ({ call, end }) =>
      call.f === 'get-each' && end.outcome === 'ok' && end.value !== run.params.opening * ACCOUNT_IDS.length,
  );

/** A run with an inconsistent sum has no window of its own, so that the diagram zooms in on that read. */
export const getTransactionWindow = (run: SimulationRun<DynamoDbTransactionParams>) =>
  findInconsistentSum(run) ? undefined : getTimeWindowWithoutIdleEnd(run);

/** Finds a transfer whose retries were recognized by their client token. */
function findDeduplicatedTransferSpan(run: SimulationRun<DynamoDbTransactionParams>) {
  const [duplicate] = findEvents(run, 'deduplicate');
  if (!duplicate) return undefined;
  const transfers = getCompletedOperations(run).filter(
    ({ call, end }) => call.f === 'transfer' && call.at < duplicate.at && duplicate.at <= end.at,
  );
  for (const { call, end } of transfers) {
    const attempts = getEventsOfKind(run, 'send').filter(
      ({ from, type, at }) => from === call.process && type === 'Request' && at >= call.at && at < end.at,
    ).length;
    if (attempts > 1)
      return { from: call.at, to: end.at, label: `sent ${attempts} times, applied only once` };
  }
  return undefined;
}

/**
 * Highlights the first of these that exists: a deduplicated transfer, an inconsistent sum, a failed transfer
 * with its retry, or the slowest transfer.
 */
export function findTransactionHighlightSpan(run: SimulationRun<DynamoDbTransactionParams>) {
  const deduplicated = findDeduplicatedTransferSpan(run);
  if (deduplicated) return deduplicated;
  const inconsistentRead = findInconsistentSum(run);
  if (inconsistentRead)
    return {
      from: inconsistentRead.call.at,
      to: inconsistentRead.end.at,
      label: `${inconsistentRead.call.process}’s separate reads total ${inconsistentRead.end.value}`,
    };
  const transfers = getCompletedOperations(run).filter(({ call }) => call.f === 'transfer');
  const failed = transfers.find(({ end }) => end.outcome === 'fail');
  const retry =
    failed &&
    transfers.find(
      ({ call, end }) =>
        call.process === failed.call.process &&
        call.at > failed.end.at &&
        call.key === failed.call.key &&
        end.outcome === 'ok',
    );
  if (failed && retry)
    return {
      from: failed.call.at,
      to: retry.end.at,
      label: `${failed.call.process}’s transfer fails, and its retry commits`,
    };
  const [longest] = transfers.sort((a, b) => b.end.at - b.call.at - (a.end.at - a.call.at));
  return (
    longest && {
      from: longest.call.at,
      to: longest.end.at,
      label: `${formatUsAsMs(longest.end.at - longest.call.at)} for one transfer`,
    }
  );
}
