import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { MetricCounters } from '@quorum/sim';
import {
  AppOperationStats,
  appLatencyMetrics,
  StaleReadTracker,
  staleReadMetrics,
  unsuccessfulOperationMetrics,
} from '../metrics.ts';
import type { ReplicationGroupParams } from './params.ts';

export const replicationGroupMetrics = {
  ...appLatencyMetrics,
  stale_strong_reads: staleReadMetrics.stale_strong_reads,
  stale_reads: {
    title: 'stale eventual reads',
    unit: 'reads',
    description: 'eventually consistent reads that returned a value overwritten before the read began',
  },
  staleness_ms: staleReadMetrics.staleness_ms,
  ...unsuccessfulOperationMetrics,
} satisfies MetricDefinitions;

export function createReplicaMetricsCollector({ consistency }: ReplicationGroupParams) {
  const operationStats = new AppOperationStats();
  const staleReads = new MetricCounters<'stale_strong_reads' | 'stale_reads'>();
  if (consistency !== 'eventual') staleReads.add('stale_strong_reads', 0);
  if (consistency !== 'strong') staleReads.add('stale_reads', 0);
  const reads = new StaleReadTracker();
  return {
    eventKinds: ['invoke', 'return'],
    event(event) {
      const operation = operationStats.observe(event);
      if (operation && reads.observeAndCheckStale(operation))
        staleReads.add(operation.call.f === 'read' ? 'stale_reads' : 'stale_strong_reads');
      return undefined;
    },
    end: () => ({ ...operationStats.getMetrics(), ...staleReads.counts, ...reads.getMetrics() }),
  } satisfies MetricsCollector;
}

export type ReplicationGroupMetrics = RunMetrics<
  typeof replicationGroupMetrics,
  typeof createReplicaMetricsCollector
>;
