import { getElementOrThrow, requireDefined } from '@quorum/util';

/** A cache of keys without values, which is all that a hit ratio depends on. */
export interface KeyCache {
  readonly size: number;
  /** Returns true on a hit. On a miss, it stores the key and evicts another one if the cache is full. */
  read(key: number): boolean;
}

/** Evicts the least recently used key. A `Set` iterates in insertion order, so that key comes first. */
export class LruCache implements KeyCache {
  readonly #keys = new Set<number>();
  readonly #capacity: number;
  readonly #updatesRecency: boolean;

  constructor(capacity: number, updatesRecency = true) {
    this.#capacity = capacity;
    this.#updatesRecency = updatesRecency;
  }

  get size(): number {
    return this.#keys.size;
  }

  read(key: number): boolean {
    const isHit = this.#updatesRecency ? this.#keys.delete(key) : this.#keys.has(key);
    this.#keys.add(key);
    if (this.#keys.size > this.#capacity) removeOldest(this.#keys);
    return isHit;
  }
}

/** Evicts the key with the fewest reads since it was stored, and the oldest of those. Counts never decay. */
export class LfuCache implements KeyCache {
  readonly #countByKey = new Map<number, number>();
  readonly #keysByCount = new Map<number, Set<number>>();
  readonly #capacity: number;
  #minCount = 1;

  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get size(): number {
    return this.#countByKey.size;
  }

  read(key: number): boolean {
    const count = this.#countByKey.get(key) ?? 0;
    if (count > 0) {
      const peers = this.#getKeysWithCount(count);
      peers.delete(key);
      if (peers.size === 0) {
        this.#keysByCount.delete(count);
        if (count === this.#minCount) this.#minCount++;
      }
    } else {
      if (this.size >= this.#capacity)
        this.#countByKey.delete(removeOldest(this.#getKeysWithCount(this.#minCount)));
      this.#minCount = 1;
    }
    this.#countByKey.set(key, count + 1);
    this.#getKeysWithCount(count + 1).add(key);
    return count > 0;
  }

  #getKeysWithCount(count: number): Set<number> {
    const keys = this.#keysByCount.get(count) ?? new Set();
    this.#keysByCount.set(count, keys);
    return keys;
  }
}

/**
 * Evicts the least recently used of a few random entries, so one sample is random eviction. Its clock ticks
 * on every read. Valkey's ticks once a second, and Valkey also remembers good candidates between evictions.
 */
export class SampledLruCache implements KeyCache {
  readonly #entries: { key: number; readAt: number }[] = [];
  readonly #entryByKey = new Map<number, { readAt: number }>();
  readonly #capacity: number;
  readonly #samples: number;
  readonly #random: () => number;
  #clock = 0;

  constructor(capacity: number, samples: number, random: () => number) {
    this.#capacity = capacity;
    this.#samples = samples;
    this.#random = random;
  }

  get size(): number {
    return this.#entryByKey.size;
  }

  read(key: number): boolean {
    const cached = this.#entryByKey.get(key);
    (cached ?? this.#store(key)).readAt = ++this.#clock;
    return cached !== undefined;
  }

  #store(key: number): { readAt: number } {
    let entry = { key, readAt: Number.POSITIVE_INFINITY };
    if (this.size < this.#capacity) this.#entries.push(entry);
    else {
      for (let i = 0; i < this.#samples; i++) {
        const sample = getElementOrThrow(this.#entries, Math.floor(this.#random() * this.#capacity));
        if (sample.readAt < entry.readAt) entry = sample;
      }
      this.#entryByKey.delete(entry.key);
      entry.key = key;
    }
    this.#entryByKey.set(key, entry);
    return entry;
  }
}

function removeOldest(keys: Set<number>): number {
  const oldest = requireDefined(keys.values().next().value, 'a key to evict');
  keys.delete(oldest);
  return oldest;
}
