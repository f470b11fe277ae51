import type { SimulationRun } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsDuration } from '@quorum/util';
import { findWriteMissedByRead, getReturnTimeUs, S3KeyOperationRecorder } from '../history.ts';
import { findEvents } from './event-data.ts';
import type { ConditionalWriteMetrics, ReadConsistencyMetrics } from './metrics.ts';
import type { S3RegionParams } from './params.ts';

/** Summarizes how many reads returned stale or wrong results. */
export function formatReadConsistencyHeadline(
  run: SimulationRun<S3RegionParams, ReadConsistencyMetrics>,
): string {
  const { metrics } = run;
  const anomalyCount = metrics.stale_reads + metrics.false_404 + metrics.deleted_reads + metrics.wrong_lists;
  if (anomalyCount > 0) {
    const summary = `${anomalyCount} of ${metrics.readings} reads ${anomalyCount === 1 ? 'is' : 'are'} stale`;
    const false404s = metrics.false_404;
    return false404s > 0
      ? `${summary}, and ${false404s} ${false404s === 1 ? 'gets' : 'get'} a 404 for an object that exists`
      : summary;
  }
  return metrics.stale_copies > 0
    ? `No stale reads: the witness catches ${formatCountWithNoun(metrics.stale_copies, 'stale cache entry', 'stale cache entries')}`
    : 'No stale reads and no stale cache entries';
}

/** Summarizes how many conditional updates were lost or rejected. */
export function formatConditionalWriteHeadline(
  run: SimulationRun<S3RegionParams, ConditionalWriteMetrics>,
): string {
  const { metrics } = run;
  const { lost_updates = 0 } = metrics;
  if (lost_updates > 0)
    return `Lost updates: ${lost_updates} of ${metrics.updates} acknowledged updates are overwritten`;
  const rejections = metrics.refused_412 + metrics.refused_409;
  return rejections > 0
    ? `S3 rejects ${formatCountWithNoun(rejections, 'conflicting write')}, so no update is lost`
    : `${formatCountWithNoun(metrics.updates, 'update')} with no conflicts and none lost`;
}

export const findReadConsistencySpan = (run: SimulationRun<S3RegionParams>) =>
  findFirstStaleReadSpan(run) ?? findFirstWitnessCatchSpan(run);

/** Finds the first stale read, which is the one that the failed check describes. */
function findFirstStaleReadSpan(run: SimulationRun<S3RegionParams>) {
  const history = new S3KeyOperationRecorder();
  for (const event of run.events) history.observe(event);
  const all = history.all;
  const stale = all.flatMap((read) => {
    const write = findWriteMissedByRead(read, all);
    return write ? [{ from: getReturnTimeUs(write), to: read.historyOperation.invoke }] : [];
  });
  const [first] = stale.sort((a, b) => a.to - b.to);
  return (
    first && {
      ...first,
      label: `still stale ${formatUsAsDuration(first.to - first.from)} after the write`,
    }
  );
}

/** Finds the first freshness check that caught a stale cache entry. */
function findFirstWitnessCatchSpan(run: SimulationRun<S3RegionParams>) {
  const [caught] = findEvents(run, 'stale cache');
  if (!caught) return undefined;
  const check = getEventsOfKind(run, 'send').findLast(
    ({ type, from, at }) => type === 'Check' && from === caught.node && at < caught.at,
  );
  return (
    check && {
      from: check.at,
      to: caught.at,
      label: `the witness tells ${caught.node} that its cache is stale`,
    }
  );
}

/** Finds the update that took the longest, provided that it needed more than one attempt. */
export function findSlowestUpdateSpan(run: SimulationRun<S3RegionParams, ConditionalWriteMetrics>) {
  const startedUpdates = new Map<number, { from: number; writerId: string }>();
  let worst: { from: number; to: number; writerId: string } | undefined;
  for (const event of run.events) {
    if (event.kind === 'invoke' && event.f === 'append')
      startedUpdates.set(event.op, { from: event.at, writerId: event.process });
    const call = event.kind === 'return' ? startedUpdates.get(event.op) : undefined;
    if (call && (!worst || event.at - call.from > worst.to - worst.from)) worst = { ...call, to: event.at };
  }
  if (!worst || run.metrics.refused_412 === undefined || !run.params.condition) return undefined;
  const { from, to, writerId } = worst;
  const rejections = findEvents(run, 'precondition failed', 'conflict').filter(
    (event) => event.node === writerId && event.at > from && event.at < to,
  ).length;
  return rejections > 0
    ? {
        from,
        to,
        label: `${writerId} is rejected ${rejections === 1 ? 'once' : `${rejections} times`} and retries`,
      }
    : undefined;
}
