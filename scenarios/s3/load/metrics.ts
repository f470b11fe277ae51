import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import type { BucketLoadParams } from './params.ts';
import { getBucketLoadModel } from './properties.ts';
import type { BucketLoadStates } from './protocol.ts';

export const bucketLoadMetrics = {
  requests: { unit: 'requests', description: 'requests received, excluding retries' },
  attempts: { unit: 'attempts', description: 'total attempts, including retries' },
  refused_share: {
    title: '503 Slow Down responses',
    unit: 'share',
    description: 'fraction of attempts throttled with 503 Slow Down',
  },
  failed_share: {
    title: 'requests failed',
    unit: 'share',
    description: 'fraction of requests that failed after their last retry',
  },
  late_refused_share: {
    unit: 'share',
    description: 'fraction of attempts throttled with a 503 in the last third of the run',
  },
  served_rate: {
    title: 'throughput',
    unit: 'per second',
    description: 'mean number of requests served per second',
  },
  splits: { unit: 'splits', description: 'number of partition splits' },
  partitions: {
    title: 'final partition count',
    unit: 'partitions',
    description: 'number of partitions at the end of the run',
  },
  most_active: {
    unit: 'partitions',
    description: 'peak number of partitions receiving traffic at the same time',
  },
} satisfies MetricDefinitions;

export function createBucketLoadMetricsCollector(params: BucketLoadParams) {
  return {
    end(world) {
      const load = getBucketLoadModel(world);
      if (!load || load.arrivals === 0) return undefined;
      return {
        requests: load.arrivals,
        attempts: load.attempts,
        refused_share: load.throttled / load.attempts,
        failed_share: load.failed / load.arrivals,
        ...(load.lastThird.arrivals > 0 && {
          late_refused_share: load.lastThird.refused / load.lastThird.arrivals,
        }),
        served_rate: load.served / params.simSeconds,
        splits: load.splits,
        partitions: load.keySpace.partitions.length,
        most_active: load.maxActivePartitions,
      };
    },
  } satisfies MetricsCollector<BucketLoadStates>;
}

export type BucketLoadMetrics = RunMetrics<typeof bucketLoadMetrics, typeof createBucketLoadMetricsCollector>;
