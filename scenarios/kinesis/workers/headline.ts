import type { SimulationRun } from '@quorum/sim';
import { getFaultEvents } from '@quorum/sim';
import { formatCountWithNoun, formatDuration } from '@quorum/util';
import type { KclMetrics } from './metrics.ts';
import type { KclParams } from './params.ts';

export function formatKclHeadline(run: SimulationRun<KclParams, KclMetrics>): string {
  if (run.verdicts.some((v) => v.property === 'no record is skipped' && !v.holds))
    return 'Data loss: a record is skipped and never processed';
  const { takeover_ms, child_wait_ms, parent_unread = 0, processed_twice, processed } = run.metrics;
  const duplicatesText =
    processed_twice === 0
      ? 'no duplicates'
      : `${formatCountWithNoun(processed_twice, 'record')} processed twice`;
  const wasPaused = getFaultEvents(run, 'resume').length > 0;
  if (takeover_ms !== undefined && wasPaused && processed_twice > 0)
    return `Zombie worker: failover takes ${formatDuration(takeover_ms)}, with ${formatCountWithNoun(processed_twice, 'duplicate')}`;
  if (takeover_ms !== undefined)
    return `Lease failover takes ${formatDuration(takeover_ms)}, with ${duplicatesText}`;
  const subject = run.params.reshard === 'merge' ? 'The child shard waits' : 'Child shards wait';
  if (child_wait_ms !== undefined)
    return parent_unread === 0
      ? `${subject} ${formatDuration(child_wait_ms)} for a lease`
      : `${subject} ${formatDuration(child_wait_ms)} for ${formatCountWithNoun(parent_unread, 'unprocessed parent record')}`;
  return `${formatCountWithNoun(processed, 'record')} processed, ${duplicatesText}`;
}

/**
 * Returns the interval from the fault to the lease takeover, or from resharding to the first record processed
 * from a child shard.
 */
export function findKclHighlightSpan(run: SimulationRun<KclParams, KclMetrics>) {
  const { takeover_ms, child_wait_ms } = run.metrics;
  const fault = getFaultEvents(run, 'crash', 'pause')[0];
  if (takeover_ms !== undefined && fault)
    return {
      from: fault.at,
      to: fault.at + takeover_ms * 1000,
      label: `${formatDuration(takeover_ms)} without an owner`,
    };
  const from = run.params.reshardAt * 1e6;
  return child_wait_ms === undefined
    ? undefined
    : {
        from,
        to: from + child_wait_ms * 1000,
        label: `${formatDuration(child_wait_ms)} draining parent shards`,
      };
}
