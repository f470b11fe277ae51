import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import type { BulkheadStates } from './roles.ts';

export const bulkheadMetrics = {
  rejected_share: {
    title: 'catalog calls rejected',
    unit: 'share',
    description: 'fraction of calls to catalog that were rejected',
  },
  waited_share: {
    unit: 'share',
    description: 'fraction of all calls to catalog that waited for a permit',
  },
  mean_in_system: {
    unit: 'calls',
    description: 'time-averaged number of calls to catalog that were queued or in flight',
  },
  calls: { unit: 'calls', description: 'calls to catalog after the warm-up' },
  other_rejected_share: {
    title: 'reports calls rejected',
    unit: 'share',
    description: 'fraction of calls to reports that were rejected',
  },
  failed_share: {
    title: 'catalog calls failed',
    unit: 'share',
    description: 'fraction of completed calls to catalog that failed',
  },
  latency_p50_ms: {
    title: 'median latency',
    unit: 'ms',
    description: 'median latency of calls to catalog, including queueing (accurate to 1%)',
  },
  latency_p99_ms: {
    title: 'p99 latency',
    unit: 'ms',
    description: 'p99 latency of calls to catalog, including queueing (accurate to 1%)',
  },
  wait_mean_ms: {
    title: 'mean wait for a permit',
    unit: 'ms',
    description: 'mean queueing delay of accepted calls',
  },
  wait_p99_ms: { unit: 'ms', description: 'p99 queueing delay (accurate to 1%)' },
} satisfies MetricDefinitions;

export const createBulkheadMetricsCollector = () =>
  ({
    end(world) {
      const service = world.getState('service')?.service;
      if (!service) return undefined;
      const divideOrZero = (count: number, total: number) => (total > 0 ? count / total : 0);
      return {
        rejected_share: divideOrZero(service.rejected, service.offered),
        waited_share: divideOrZero(service.queuedCalls, service.offered),
        mean_in_system: service.inSystem.getAverage(world.now),
        calls: service.offered,
        ...(service.otherOffered > 0 && {
          other_rejected_share: divideOrZero(service.otherRejected, service.otherOffered),
        }),
        ...(service.latency.count > 0 && {
          failed_share: divideOrZero(service.failed, service.latency.count),
          latency_p50_ms: service.latency.quantile(0.5) / 1000,
          latency_p99_ms: service.latency.quantile(0.99) / 1000,
          wait_mean_ms: service.queueWait.mean / 1000,
          wait_p99_ms: service.queueWait.quantile(0.99) / 1000,
        }),
      };
    },
  }) satisfies MetricsCollector<BulkheadStates>;

export type BulkheadMetrics = RunMetrics<typeof bulkheadMetrics, typeof createBulkheadMetricsCollector>;
