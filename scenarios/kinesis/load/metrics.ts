import type { MetricDefinitions, MetricsCollector, RunMetrics } from '@quorum/sim';
import { sumBy } from 'es-toolkit/math';
import { sharedKinesisMetrics } from '../presentation.ts';
import { canDrawEveryKinesisMessage, type KinesisLoadParams } from './params.ts';
import { getKinesisRecordStore, getProducerFleet } from './properties.ts';
import type { KinesisLoadStates } from './roles.ts';
import { getNextSequenceNumber } from './store.ts';

export const kinesisLoadMetrics = {
  records: { unit: 'records', description: 'records submitted to the producers' },
  throttled_share: {
    title: 'records throttled',
    unit: 'share',
    description: 'fraction of record writes that were throttled, including retries',
  },
  taken_before: {
    title: 'throughput before resharding',
    unit: 'records/s',
    description: 'records accepted per second before the split or merge',
  },
  taken_after: {
    title: 'throughput after resharding',
    unit: 'records/s',
    description: 'records accepted per second after the split or merge',
  },
  hot_key_before: {
    unit: 'records/s',
    description: 'throughput of the hottest key before the split or merge',
  },
  hot_key_after: { unit: 'records/s', description: 'throughput of the hottest key after the split or merge' },
  offered_peak: { unit: 'records/s', description: 'peak number of records submitted in one second' },
  given_up_share: { unit: 'share', description: 'fraction of records dropped after recordTtl' },
  overtaken: { unit: 'records', description: 'records stored after a later record with the same key' },
  put_p50_ms: { unit: 'ms', description: 'median time until a record is accepted (accurate to 1%)' },
  put_p99_ms: {
    title: 'p99 put latency',
    unit: 'ms',
    description: '99th percentile of the time until a record is accepted (accurate to 1%)',
  },
  capacity_used_share: {
    title: 'shard utilization',
    unit: 'share',
    description: 'accepted records as a fraction of total shard capacity',
  },
  shards_open: sharedKinesisMetrics.shards_open,
  propagation_mean_ms: {
    title: 'mean delay with polling',
    unit: 'ms',
    description: 'mean propagation delay from a shard to a polling consumer',
  },
  propagation_max_ms: {
    unit: 'ms',
    description: 'maximum propagation delay from a shard to a polling consumer',
  },
  pushed_mean_ms: {
    title: 'mean delay with fan-out',
    unit: 'ms',
    description: 'mean propagation delay from a shard to an enhanced fan-out consumer',
  },
  pushed_max_ms: {
    unit: 'ms',
    description: 'maximum propagation delay from a shard to an enhanced fan-out consumer',
  },
  reads_exceeded: { unit: 'calls', description: 'GetRecords calls that were throttled' },
  iterator_age_max_s: sharedKinesisMetrics.iterator_age_max_s,
  expired_unread: {
    title: 'records expired unread',
    unit: 'records',
    description: 'records that expired before the first consumer read them',
  },
} satisfies MetricDefinitions;

export function createKinesisLoadMetricsCollector(params: KinesisLoadParams) {
  let maxIteratorAgeSeconds = 0;
  let peakOfferedRate = 0;
  return {
    eventKinds: ['sample'],
    event(e) {
      if (e.kind === 'sample' && e.series.startsWith('age'))
        maxIteratorAgeSeconds = Math.max(
          maxIteratorAgeSeconds,
          e.series === 'age in hours' ? e.value * 3600 : e.value,
        );
      if (e.kind === 'sample' && e.series === 'offered') peakOfferedRate = Math.max(peakOfferedRate, e.value);
      return undefined;
    },
    end(world) {
      const [store, producers] = [getKinesisRecordStore(world), getProducerFleet(world)];
      if (!store || !producers) return undefined;
      const divide = (n: number, total: number) => (total > 0 ? n / total : 0);
      const { beforeReshard, afterReshard } = store;
      const acceptedCount = sumBy(store.shards, getNextSequenceNumber);
      const seconds = world.now / 1e6;
      const secondsBeforeReshard = store.wasResharded ? Math.min(seconds, params.reshardAt) : seconds;
      const capacity =
        params.recordsPerSecond *
        (params.shards * secondsBeforeReshard + store.openShards.length * (seconds - secondsBeforeReshard));
      const polled = world.listStates('consumer', 'reader').map(({ state }) => state.consumer);
      const pushed = world.listStates('enhanced', 'enhanced reader').map(({ state }) => state.consumer);
      const consumerId = world.actors.find((a) => a.role === 'consumer' || a.role === 'reader')?.id;
      const summarizeDelays = (consumers: typeof polled) => {
        const count = sumBy(consumers, (c) => c.delay.count);
        if (count === 0) return undefined;
        return {
          meanMs: sumBy(consumers, (c) => c.delay.sum) / count / 1000,
          maxMs: Math.max(...consumers.map((c) => c.maxDelayUs)) / 1000,
        };
      };
      const [polledDelay, pushedDelay] = [summarizeDelays(polled), summarizeDelays(pushed)];
      return {
        records: producers.offered,
        throttled_share: divide(
          beforeReshard.refused + afterReshard.refused,
          beforeReshard.attempts + afterReshard.attempts,
        ),
        ...(store.wasResharded && {
          taken_before: (beforeReshard.attempts - beforeReshard.refused) / secondsBeforeReshard,
          taken_after: (afterReshard.attempts - afterReshard.refused) / (seconds - secondsBeforeReshard),
          hot_key_before: beforeReshard.hot / secondsBeforeReshard,
          hot_key_after: afterReshard.hot / (seconds - secondsBeforeReshard),
        }),
        ...(peakOfferedRate > 0 && { offered_peak: peakOfferedRate }),
        given_up_share: divide(producers.expired, producers.offered),
        overtaken: store.reorders,
        put_p50_ms: producers.latency.quantile(0.5) / 1000,
        put_p99_ms: producers.latency.quantile(0.99) / 1000,
        capacity_used_share: divide(acceptedCount, capacity),
        shards_open: store.openShards.length,
        ...(polledDelay && {
          propagation_mean_ms: polledDelay.meanMs,
          propagation_max_ms: polledDelay.maxMs,
        }),
        ...(pushedDelay && { pushed_mean_ms: pushedDelay.meanMs, pushed_max_ms: pushedDelay.maxMs }),
        ...(polled.length > 0 && { reads_exceeded: store.throttledReads }),
        ...(consumerId !== undefined &&
          !canDrawEveryKinesisMessage(params) && { iterator_age_max_s: maxIteratorAgeSeconds }),
        ...(consumerId !== undefined &&
          params.simSeconds > params.retentionPeriodHours * 3600 && {
            expired_unread: store.countExpiredUnread(consumerId),
          }),
      };
    },
  } satisfies MetricsCollector<KinesisLoadStates>;
}

export type KinesisLoadMetrics = RunMetrics<
  typeof kinesisLoadMetrics,
  typeof createKinesisLoadMetricsCollector
>;
