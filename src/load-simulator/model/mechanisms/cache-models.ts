// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { KeyDistribution } from '@quorum/sim';

/** Models the contents of a cache. Keys are numbers ordered by popularity, starting with the most popular. */
export interface CacheModel {
  /** The number of lookups so far. */
  lookups: number;
  hitCount: number;
  /** Draws the key for the next request. */
  sampleKey(): number;
  /** Looks up a key and counts the hit or miss. */
  has(key: number, nowUs: number): boolean;
  /** Stores the value for a key after a miss. */
  put(key: number, nowUs: number): void;
  /**
   * Evicts all keys or, to model the loss of one instance, those where key % `modulus` equals `remainder`.
   */
  evict(remainder?: number, modulus?: number): void;
}

interface CacheKeySettings {
  readonly keys: KeyDistribution;
  readonly keyCount: number;
  /** The time to live in milliseconds, or 0 if entries never expire. */
  readonly ttl: number;
}

/** Provides the key distribution and the expiration logic that both cache models share. */
abstract class CacheModelBase {
  lookups = 0;
  hitCount = 0;
  /** When each entry was stored. */
  protected readonly storedAtUs: Float64Array;
  readonly #ttlUs: number;
  readonly #keySampler: (rng: () => number) => number;
  readonly #rng: () => number;

  constructor({ keys, keyCount, ttl }: CacheKeySettings, rng: () => number) {
    this.storedAtUs = new Float64Array(keyCount).fill(Number.NEGATIVE_INFINITY);
    this.#ttlUs = ttl > 0 ? ttl * 1000 : Number.MAX_VALUE;
    this.#keySampler = keys.start(keyCount);
    this.#rng = rng;
  }

  sampleKey(): number {
    return this.#keySampler(this.#rng);
  }

  protected isFresh(key: number, nowUs: number): boolean {
    return nowUs - this.storedAtUs[key]! < this.#ttlUs;
  }

  evict(remainder = 0, modulus = 1): void {
    for (let key = remainder; key < this.storedAtUs.length; key += modulus)
      this.storedAtUs[key] = Number.NEGATIVE_INFINITY;
  }

  /** Fills the cache at the start, with expiration times spread evenly over the time to live. */
  protected warm(keyCount: number): void {
    for (let key = 0; key < keyCount; key++)
      this.storedAtUs[key] = this.#ttlUs === Number.MAX_VALUE ? 0 : -this.#ttlUs * this.#rng();
  }
}

interface CacheCapacity {
  readonly capacity: number;
  readonly lastKeyHitRate: number;
}
/** Results are memoized because a trial runs the same design under several seeds. */
const capacityCache = new WeakMap<KeyDistribution, Map<string, CacheCapacity>>();

/**
 * Computes how many of the most popular keys, plus what fraction of the next one, account for the given share
 * of requests.
 */
function computeCapacityForHitRate(hitRate: number, { keys, keyCount }: CacheKeySettings): CacheCapacity {
  const byHitRate = capacityCache.get(keys) ?? new Map<string, CacheCapacity>();
  capacityCache.set(keys, byHitRate);
  const cacheKey = `${hitRate} ${keyCount}`;
  const cached = byHitRate.get(cacheKey);
  if (cached) return cached;
  const shares = keys.shares(keyCount);
  let sum = 0;
  let capacity = 0;
  while (capacity < keyCount && sum + shares[capacity]! <= hitRate) sum += shares[capacity++]!;
  const result = { capacity, lastKeyHitRate: capacity < keyCount ? (hitRate - sum) / shares[capacity]! : 0 };
  byHitRate.set(cacheKey, result);
  return result;
}

/**
 * Models a cache with a given hit rate by holding the most popular keys that together receive that share of
 * requests.
 */
export class FixedHitRateCache extends CacheModelBase implements CacheModel {
  readonly #capacity: number;
  /** The last key hits only with this probability, so that the overall hit rate is exact. */
  readonly #lastKeyHitRate: number;
  readonly #hitRng: () => number;

  constructor(hitRate: number, keySettings: CacheKeySettings, rng: () => number) {
    super(keySettings, rng);
    const { capacity, lastKeyHitRate } = computeCapacityForHitRate(hitRate, keySettings);
    this.#capacity = capacity;
    this.#lastKeyHitRate = lastKeyHitRate;
    this.#hitRng = rng;
    this.warm(Math.min(capacity + 1, this.storedAtUs.length));
  }

  has(key: number, nowUs: number): boolean {
    this.lookups++;
    const isCacheable =
      key < this.#capacity || (key === this.#capacity && this.#hitRng() < this.#lastKeyHitRate);
    if (!isCacheable || !this.isFresh(key, nowUs)) return false;
    this.hitCount++;
    return true;
  }

  put(key: number, nowUs: number): void {
    this.storedAtUs[key] = nowUs;
  }
}

/** Models a cache of a given size that evicts the least recently used entry. */
export class LruCacheModel extends CacheModelBase implements CacheModel {
  readonly #capacity: number;
  #size = 0;
  /**
   * A circular doubly linked list of the entries. The last index is a sentinel between the newest and the
   * oldest entry.
   */
  readonly #newerEntry: Int32Array;
  readonly #olderEntry: Int32Array;
  readonly #sentinel: number;

  constructor(entries: number, keySettings: CacheKeySettings, rng: () => number) {
    super(keySettings, rng);
    const entryCount = this.storedAtUs.length;
    this.#capacity = Math.min(entries, entryCount);
    this.#sentinel = entryCount;
    this.#newerEntry = new Int32Array(entryCount + 1).fill(-1);
    this.#olderEntry = new Int32Array(entryCount + 1).fill(-1);
    this.#newerEntry[this.#sentinel] = this.#sentinel;
    this.#olderEntry[this.#sentinel] = this.#sentinel;
    this.warm(this.#capacity);
    for (let key = this.#capacity - 1; key >= 0; key--) this.#markNewest(key);
    this.#size = this.#capacity;
  }

  has(key: number, nowUs: number): boolean {
    this.lookups++;
    if (this.#olderEntry[key]! < 0) return false;
    if (!this.isFresh(key, nowUs)) return false;
    this.#unlink(key);
    this.#markNewest(key);
    this.hitCount++;
    return true;
  }

  put(key: number, nowUs: number): void {
    this.storedAtUs[key] = nowUs;
    if (this.#capacity === 0) return;
    if (this.#olderEntry[key]! >= 0) this.#unlink(key);
    else if (this.#size === this.#capacity) this.#unlink(this.#newerEntry[this.#sentinel]!);
    else this.#size++;
    this.#markNewest(key);
  }

  #unlink(key: number): void {
    const newer = this.#newerEntry[key]!;
    const older = this.#olderEntry[key]!;
    this.#olderEntry[newer] = older;
    this.#newerEntry[older] = newer;
    this.#olderEntry[key] = -1;
  }

  #markNewest(key: number): void {
    const newest = this.#olderEntry[this.#sentinel]!;
    this.#olderEntry[this.#sentinel] = key;
    this.#newerEntry[key] = this.#sentinel;
    this.#olderEntry[key] = newest;
    this.#newerEntry[newest] = key;
  }
}
