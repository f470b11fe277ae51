import type { KeyDistribution } from '@quorum/sim';
import { intParam, keyDistributionParam, numberParam, TokenBucket } from '@quorum/sim';
import { API_GATEWAY_LIMITS } from '@quorum/sim/aws/api-gateway';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { defineComponentKind } from '../kind.ts';
import { type AdmissionGate, RateLimitGate } from '../mechanisms/gates.ts';
import { OUTCOME_THROTTLED } from '../mechanisms/outcomes.ts';
import {
  CATALOG,
  defineConcurrencySetting,
  defineErrorRateSetting,
  defineInstancesSetting,
  defineMeanServiceTimeSetting,
  defineQueueLimitSetting,
} from './shared.ts';

/** A limit such as 100 per minute would otherwise allow no burst at all. The figure is our assumption. */
const MIN_DEFAULT_KEY_BURST = 10;

/**
 * The default limit is that of Amazon API Gateway. The other defaults are our assumptions: a proxy that holds
 * many requests open and spends about one round trip to Redis on each.
 */
export default defineComponentKind({
  id: 'limiter',
  title: 'Rate limiter',
  notationName: 'rate limiter',
  description:
    'Throttles requests above a limit on purpose, using a token bucket. Put it in the request path, or call it before doing the work.',
  aliases: [
    'throttler',
    'token bucket',
    'leaky bucket',
    'rate limit',
    'rate limiting',
    'rate limiter service',
    'rate limit service',
    'rate limiting service',
    'quota service',
  ],
  settings: {
    instances: defineInstancesSetting(2),
    concurrency: defineConcurrencySetting(10_000),
    queue: defineQueueLimitSetting(1000),
    processingTime: defineMeanServiceTimeSetting(CATALOG.roundTripMs),
    limit: {
      param: numberParam({
        description: 'the limit on all requests together, shared by all instances',
        unit: 'per second',
        default: API_GATEWAY_LIMITS.rate.value,
        min: 0.001,
        max: 1e9,
      }),
      phrase: 'limit #',
    },
    keyLimit: {
      param: numberParam({
        description: 'the limit for each user or other key (0 means no such limit)',
        unit: 'per second',
        default: 0,
        min: 0,
        max: 1e9,
      }),
      phrase: '# per key',
    },
    burst: {
      param: intParam({
        description: `the size of the token bucket, which is per key if there is a limit per key (0 means one second of the limit, and at least ${MIN_DEFAULT_KEY_BURST} per key)`,
        unit: 'requests',
        default: 0,
        min: 0,
        max: 1e9,
      }),
      phrase: 'burst #',
    },
    keyCount: {
      param: intParam({
        description: 'the number of users or other keys that send requests',
        unit: 'keys',
        default: 10_000,
        min: 1,
        max: 10_000_000,
      }),
      phrase: '# keys',
    },
    keys: {
      param: keyDistributionParam({
        description: 'how requests are spread over the keys',
        default: 'uniform',
      }),
      phrase: 'keys #',
    },
    errors: defineErrorRateSetting(),
  },
  findIneffectiveSettings: ({ keyLimit }) => {
    const reason = 'it has no limit per key (add `10/s per key`)';
    return keyLimit > 0 ? {} : { keyCount: reason, keys: reason };
  },
  // The limit is a decision and not a shortage, so raising it is not offered as a fix.
  getBilledUsage: (_, month) => [['ec2.m7g.large', toMonthlyInstanceHours(month.instances)]],
  station: (settings) => ({
    instances: settings.instances,
    concurrency: settings.concurrency,
    queueLimit: settings.queue,
    serviceTime: settings.processingTime,
    errorRate: settings.errors,
    isProxy: true,
    choosesOneCall: true,
    throttlesOnPurpose: true,
    createGate: (rng) =>
      settings.keyLimit > 0
        ? new PerKeyRateLimitGate(
            {
              totalPerSecond: settings.limit,
              perSecond: settings.keyLimit,
              burst: settings.burst || Math.max(MIN_DEFAULT_KEY_BURST, settings.keyLimit),
              keys: settings.keys,
              keyCount: settings.keyCount,
            },
            rng,
          )
        : new RateLimitGate(settings.limit, settings.burst || settings.limit),
  }),
});

interface PerKeyLimitSpec {
  /** The limit on all keys together, per second. */
  readonly totalPerSecond: number;
  readonly perSecond: number;
  readonly burst: number;
  readonly keys: KeyDistribution;
  readonly keyCount: number;
}

/** Gives each key, such as a user or an API key, its own token bucket in front of an overall rate limit. */
class PerKeyRateLimitGate implements AdmissionGate {
  /** The key of the last request. */
  resourceId = -1;
  readonly billableUsage = {};
  readonly usedCapacity: Float64Array;
  readonly #spec: PerKeyLimitSpec;
  readonly #overallLimit: RateLimitGate;
  /** A bucket starts full, so it is created only when its key first appears. */
  readonly #buckets = new Map<number, TokenBucket>();
  readonly #sampleKey: () => number;

  constructor(spec: PerKeyLimitSpec, rng: () => number) {
    const sampler = spec.keys.start(spec.keyCount);
    this.#spec = spec;
    this.#overallLimit = new RateLimitGate(spec.totalPerSecond);
    this.usedCapacity = this.#overallLimit.usedCapacity;
    this.#sampleKey = () => sampler(rng);
  }

  admit(nowUs: number, previousResourceId: number): number {
    this.resourceId = previousResourceId >= 0 ? previousResourceId : this.#sampleKey();
    let bucket = this.#buckets.get(this.resourceId);
    if (bucket === undefined) {
      bucket = new TokenBucket(this.#spec.burst, this.#spec.perSecond / 1e6);
      this.#buckets.set(this.resourceId, bucket);
    }
    return bucket.take(nowUs) ? this.#overallLimit.admit(nowUs) : -OUTCOME_THROTTLED;
  }

  leave(): void {}
}
