import { computeMean, type MetricDefinitions, type MetricsCollector, type RunMetrics } from '@quorum/sim';
import type { EvictionParams } from '../params.ts';
import {
  type EvictionStates,
  getMeasuredBatches,
  POLICY_NAMES,
  type Policy,
  WARMUP_BATCHES,
} from './protocol.ts';

const defineHitRatioMetric = (policy: Policy) => ({
  title: `${POLICY_NAMES[policy]} hit ratio`,
  unit: 'share',
  description: 'fraction of user reads that hit during the scan, or else after the warm-up',
});

export const evictionMetrics = {
  lru_hit_ratio: defineHitRatioMetric('lru'),
  lfu_hit_ratio: defineHitRatioMetric('lfu'),
  sampled_hit_ratio: defineHitRatioMetric('sampled'),
  random_hit_ratio: defineHitRatioMetric('random'),
  scan_hit_ratio_drop: { unit: 'share', description: 'how far the scan lowers LRU’s hit ratio' },
  shift_hit_ratio_drop: { unit: 'share', description: 'how far the shift lowers LFU’s hit ratio' },
} satisfies MetricDefinitions;

export const createEvictionMetricsCollector = (params: EvictionParams) =>
  ({
    end(world) {
      const hitRatios = world.getState('policies')?.hitRatios ?? [];
      const getMean = (policy: Policy, [from, to] = getMeasuredBatches(params)) =>
        computeMean(hitRatios.slice(from, to).map((batch) => batch[policy]));
      const getDrop = (policy: Policy) =>
        getMean(policy, [WARMUP_BATCHES / 2, WARMUP_BATCHES]) - getMean(policy);
      return {
        lru_hit_ratio: getMean('lru'),
        lfu_hit_ratio: getMean('lfu'),
        sampled_hit_ratio: getMean('sampled'),
        random_hit_ratio: getMean('random'),
        ...(params.workload === 'scan' && { scan_hit_ratio_drop: getDrop('lru') }),
        ...(params.workload === 'shift' && { shift_hit_ratio_drop: getDrop('lfu') }),
      };
    },
  }) satisfies MetricsCollector<EvictionStates>;

export type EvictionMetrics = RunMetrics<typeof evictionMetrics, typeof createEvictionMetricsCollector>;
