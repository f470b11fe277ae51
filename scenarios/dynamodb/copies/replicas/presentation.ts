import type { SimulationRun } from '@quorum/sim';
import { getFaultEvents, getViolationHeadline } from '@quorum/sim';
import { formatCountWithNoun, formatUsAsMs } from '@quorum/util';
import { findStalestReadSpan } from '../presentation.ts';
import { findEvents } from './event-data.ts';
import type { ReplicationGroupMetrics } from './metrics.ts';
import type { ReplicationGroupParams } from './params.ts';

/** The headline to show for each property if it is violated. */

const VIOLATION_HEADLINES = {
  'strong reads are linearizable': 'Stale read: a strong read returns an overwritten value',
  'acknowledged writes are durable': 'The new leader is missing an acknowledged write',
  'replicas agree': 'Two replicas commit different log entries',
};

export function formatReplicationGroupHeadline(
  run: SimulationRun<ReplicationGroupParams, ReplicationGroupMetrics>,
): string {
  const violationHeadline = getViolationHeadline(run, VIOLATION_HEADLINES);
  if (violationHeadline) return violationHeadline;
  const { stale_reads = 0, staleness_ms = 0 } = run.metrics;
  const failover = findLeaderFailoverPeriod(run);
  if (failover) {
    const downtime = formatUsAsMs(failover.to - failover.from);
    return failover.leaseWaitMs > 0
      ? `Failover takes ${downtime}, including a ${failover.leaseWaitMs} ms lease wait`
      : `Failover takes ${downtime} and loses no acknowledged writes`;
  }
  if (run.params.consistency === 'strong') return 'Every strongly consistent read returns the latest write';
  const strongReadsSuffix = run.params.consistency === 'both' ? '; strong reads are fresh' : '';
  return stale_reads > 0
    ? `${formatCountWithNoun(stale_reads, 'eventual read is', 'eventual reads are')} up to ${formatUsAsMs(staleness_ms * 1000)} stale${strongReadsSuffix}`
    : 'No eventually consistent read was stale in this run';
}

/**
 * Finds the period (µs) from the loss of a leader until the next one serves, and how long the new leader
 * waited for the old lease.
 */
function findLeaderFailoverPeriod(run: SimulationRun<ReplicationGroupParams>) {
  const fault = getFaultEvents(run, 'crash', 'pause', 'partition', 'cut')[0];
  const elected = fault && findEvents(run, 'elected').find((note) => note.at > fault.at);
  const serving = elected && findEvents(run, 'serve').find((note) => note.at > elected.at);
  if (!fault || !elected || !serving) return undefined;
  return {
    from: fault.at,
    to: serving.at,
    leaseWaitMs: Math.round((serving.at - elected.at) / 1000),
    node: serving.node,
  };
}

export function findFailoverOrStaleReadSpan(run: SimulationRun<ReplicationGroupParams>) {
  const failover = findLeaderFailoverPeriod(run);
  return failover
    ? {
        from: failover.from,
        to: failover.to,
        label: `${formatUsAsMs(failover.to - failover.from)} failover to ${failover.node}`,
      }
    : findStalestReadSpan(run, 'read');
}
