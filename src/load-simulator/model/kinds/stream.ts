// biome-ignore-all lint/style/noNonNullAssertion: The gate indexes preallocated arrays on every request.

import type { KeyDistribution } from '@quorum/sim';
import { intParam, keyDistributionParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import { KinesisShardWriteLimiter } from '@quorum/sim/aws/shard-limit';
import { DAY_MS, HOUR_MS } from '@quorum/util';
import { defineComponentKind } from '../kind.ts';
import type { AdmissionGate } from '../mechanisms/gates.ts';
import { countEvenlySpreadKeys } from '../mechanisms/key-space.ts';
import { OUTCOME_THROTTLED } from '../mechanisms/outcomes.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineMessageRetentionSetting } from './shared.ts';

export default defineComponentKind({
  id: 'stream',
  title: 'Kinesis stream',
  description: 'An ordered log that is split into shards. Each shard has a fixed read and write throughput.',
  // An Event Hubs throughput unit has the same limits as a shard: 1 MB or 1,000 events per second.
  aliases: ['kinesis', 'event hubs', 'event stream', 'log'],
  stores: 'messages',
  settings: {
    shards: {
      param: intParam({
        description: 'the number of shards',
        unit: 'shards',
        default: 1,
        min: 1,
        max: 10_000,
      }),
      phrase: '# shards',
      alternativePhrases: ['# partitions'],
    },
    recordSize: {
      param: numberParam({
        description: 'the record size',
        unit: 'KB',
        default: 1,
        min: 0.001,
        max: 10_240,
      }),
      phrase: 'records of #',
    },
    keys: {
      param: keyDistributionParam({ description: 'the distribution of partition keys', default: 'uniform' }),
      phrase: 'keys #',
    },
    retention: defineMessageRetentionSetting(
      KINESIS_LIMITS.retentionPeriodHours.value * HOUR_MS,
      DAY_MS,
      365 * DAY_MS,
    ),
    processingTime: defineMeanServiceTimeSetting(CATALOG.sendLatencyMs),
  },
  sizeSetting: 'recordSize',
  getBilledUsage: (settings, month) => [
    ['kinesis.shards', toMonthlyInstanceHours(settings.shards)],
    ['kinesis.puts', month.requests * Math.ceil(settings.recordSize / 25)],
  ],
  station: (settings) => ({
    isManaged: true,
    serviceTime: settings.processingTime,
    createGate: (rng) => new ShardGate(settings, rng),
    messageStorage: {
      visibilityTimeout: Number.POSITIVE_INFINITY,
      maxReceives: 0,
      retention: settings.retention,
      shards: settings.shards,
    },
  }),
});

/** Applies the same shard limits as the `kinesis` scenario. The resource id is the record's shard. */
class ShardGate implements AdmissionGate {
  resourceId = -1;
  readonly billableUsage = {};
  readonly usedCapacity: Float64Array;
  readonly #capacityPerRecord: number;
  readonly #limits: readonly KinesisShardWriteLimiter[];
  readonly #bytes: number;
  readonly #sampleKey: (rng: () => number) => number;
  readonly #rng: () => number;

  constructor(settings: { shards: number; recordSize: number; keys: KeyDistribution }, rng: () => number) {
    const { recordsPerSecond, bytesPerSecond } = KINESIS_LIMITS;
    this.#limits = Array.from(
      { length: settings.shards },
      () => new KinesisShardWriteLimiter(recordsPerSecond.value, bytesPerSecond.value),
    );
    this.usedCapacity = new Float64Array(settings.shards);
    this.#bytes = settings.recordSize * 1024;
    this.#capacityPerRecord = Math.max(1 / recordsPerSecond.value, this.#bytes / bytesPerSecond.value);
    this.#sampleKey = settings.keys.start(countEvenlySpreadKeys(settings.shards));
    this.#rng = rng;
  }

  admit(nowUs: number, previousResourceId: number): number {
    const shard =
      previousResourceId >= 0 ? previousResourceId : this.#sampleKey(this.#rng) % this.#limits.length;
    this.resourceId = shard;
    const limit = this.#limits[shard]!;
    if (!limit.fits(nowUs, this.#bytes)) return -OUTCOME_THROTTLED;
    limit.take(this.#bytes);
    this.usedCapacity[shard]! += this.#capacityPerRecord;
    return 0;
  }

  leave(): void {}
}
