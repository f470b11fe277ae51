import type { KeyDistribution } from '../../../sim/keys.ts';
import { TokenBucket } from '../../../sim/token-bucket.ts';
import { type AdmissionGate, type GateLimits, RateLimitGate } from './gates.ts';
import { OUTCOME_THROTTLED } from './outcomes.ts';

interface PerKeyLimitSpec {
  /** The limit on all keys together, per second. */
  readonly totalPerSecond: number;
  readonly perSecond: number;
  readonly burst: number;
  readonly keys: KeyDistribution;
  readonly keyCount: number;
}

/** Each class of keys is this share of the size of all more popular keys together. */
const KEY_CLASS_GROWTH = 0.05;

/** Gives each key, such as a user or an API key, its own token bucket in front of an overall rate limit. */
export class PerKeyRateLimitGate implements AdmissionGate {
  /** The key of the last request. */
  ticket = -1;
  readonly used = {};
  readonly usedCapacity: Float64Array;
  readonly #spec: PerKeyLimitSpec;
  readonly #total: RateLimitGate;
  /** A bucket starts full, so it is created only when its key first appears. */
  readonly #buckets = new Map<number, TokenBucket>();
  readonly #sampleKey: () => number;

  constructor(spec: PerKeyLimitSpec, rng: () => number) {
    const sampler = spec.keys.start(spec.keyCount);
    this.#spec = spec;
    this.#total = new RateLimitGate(spec.totalPerSecond);
    this.usedCapacity = this.#total.usedCapacity;
    this.#sampleKey = () => sampler(rng);
  }

  admit(nowUs: number, previousTicket: number): number {
    this.ticket = previousTicket >= 0 ? previousTicket : this.#sampleKey();
    let bucket = this.#buckets.get(this.ticket);
    if (bucket === undefined) {
      bucket = new TokenBucket(this.#spec.burst, this.#spec.perSecond / 1e6);
      this.#buckets.set(this.ticket, bucket);
    }
    return bucket.take(nowUs) ? this.#total.admit(nowUs) : -OUTCOME_THROTTLED;
  }

  leave(): void {}

  /** There can be millions of keys, so those of similar popularity are described as one partition. */
  describeLimits(): GateLimits {
    const { keys, keyCount, perSecond, burst, totalPerSecond } = this.#spec;
    const keyShares = keys.shares(keyCount);
    const classes: { share: number; size: number }[] = [];
    for (
      let first = 0, size = 1;
      first < keyCount;
      first += size, size = Math.ceil(first * KEY_CLASS_GROWTH)
    ) {
      const members = keyShares.subarray(first, first + size);
      classes.push({ share: members.reduce((sum, share) => sum + share), size: members.length });
    }
    const limits = {
      shares: Float64Array.from(classes, ({ share }) => share),
      getPartitionLimit: (partition: number) => perSecond * (classes[partition]?.size ?? 0),
      bucketSize: burst,
      sharedLimits: [{ perSecond: totalPerSecond, burst: totalPerSecond }],
    };
    return { byOperation: [limits], hasPartitionTickets: true };
  }
}
