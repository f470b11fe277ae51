import { formatCountWithNoun } from '../../../src/lib/format.ts';
import type { SimulationRun } from '../../../src/sim/scenario.ts';
import { getFaultEvents } from '../../../src/sim/trace-queries.ts';
import { formatRoundedDuration } from '../values.ts';
import { findEvents } from './facts.ts';
import type { S3ReplicationParams } from './params.ts';
import { SOURCE_REGION } from './protocol.ts';

export function formatS3ReplicationHeadline(run: SimulationRun<S3ReplicationParams>): string {
  const getMetric = (name: string) => run.metrics[name] ?? 0;
  if (getMetric('lost_writes') > 0)
    return `Region failure loses ${getMetric('lost_writes')} of ${getMetric('versions')} writes, all from the last ${formatRoundedDuration(getMetric('rpo_s') * 1e6)}`;
  if (run.metrics.lost_writes === 0)
    return `The Region fails, but all ${getMetric('versions')} writes were already replicated`;
  if (getMetric('missed_threshold') > 0)
    return `Replication lag reaches ${formatRoundedDuration(getMetric('lag_max_s') * 1e6)}, and ${formatCountWithNoun(getMetric('missed_threshold'), 'write misses', 'writes miss')} the target`;
  return getMetric('stale_remote_reads') > 0
    ? `Replication lag of up to ${formatRoundedDuration(getMetric('lag_max_s') * 1e6)} causes ${formatCountWithNoun(getMetric('stale_remote_reads'), 'stale read')}`
    : `Every write replicates within ${formatRoundedDuration(getMetric('lag_max_s') * 1e6)}, with no stale reads`;
}

/**
 * Finds the period from the oldest lost write to the Region's failure, or from a partition to the first
 * missed threshold.
 */
export function findReplicationRiskSpan(run: SimulationRun<S3ReplicationParams>) {
  const crash = getFaultEvents(run, 'crash').find((event) => event.nodes.includes(SOURCE_REGION));
  const rpoSeconds = run.metrics.rpo_s;
  if (crash && rpoSeconds !== undefined)
    return {
      from: crash.at - rpoSeconds * 1e6,
      to: crash.at,
      label: `${formatRoundedDuration(rpoSeconds * 1e6)} of writes at risk`,
    };
  const cut = getFaultEvents(run, 'partition', 'cut')[0];
  const [overdue] = findEvents(run, 'overdue');
  return cut && overdue
    ? {
        from: cut.at,
        to: overdue.at,
        label: `${formatRoundedDuration(overdue.at - cut.at)} until the first alarm`,
      }
    : undefined;
}
