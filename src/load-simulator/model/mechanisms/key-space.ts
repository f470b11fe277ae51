import type { KeyDistribution } from '@quorum/sim';

/** We assume that the requests to a data store spread over this many distinct rows or keys. */
export const KEY_COUNT = 100_000;

/** Draws the keys of requests. A key belongs to partition `key % partitionCount`. */
export class PartitionedKeySpace {
  readonly partitionCount: number;
  readonly #sampleKey: ((rng: () => number) => number) | undefined;
  readonly #hotPartitionShare: number;

  /**
   * @param keys The popularity of keys. Without it, no single key matters, and one key stands for each
   *   partition.
   * @param hotPartitionShare The share of requests (0 to 1) that go to partition 0 if `keys` is absent, or 0
   *   for an even spread.
   */
  constructor(partitionCount: number, keys?: KeyDistribution, hotPartitionShare = 0) {
    this.partitionCount = partitionCount;
    this.#sampleKey = keys?.start(KEY_COUNT);
    this.#hotPartitionShare = partitionCount > 1 ? hotPartitionShare : 0;
  }

  drawKey(rng: () => number): number {
    if (this.#sampleKey !== undefined) return this.#sampleKey(rng);
    if (this.partitionCount === 1) return 0;
    if (this.#hotPartitionShare === 0) return Math.floor(rng() * this.partitionCount);
    return rng() < this.#hotPartitionShare ? 0 : 1 + Math.floor(rng() * (this.partitionCount - 1));
  }

  /** Returns a key near the given one in the nth partition, so that a scatter-gather reaches each in turn. */
  moveToPartition(key: number, n: number): number {
    const moved = key - (key % this.partitionCount) + (n % this.partitionCount);
    return moved < KEY_COUNT ? moved : moved - this.partitionCount;
  }
}

/** We assume that the requests to a managed table or stream spread over at least this many keys. */
const MIN_HASHED_KEY_COUNT = 10_000;

/**
 * Returns a number of keys that gives every partition equally many. Real tables have so many keys that hashing
 * spreads them evenly, which a few thousand randomly placed keys would not be.
 */
export const countEvenlySpreadKeys = (partitionCount: number): number =>
  Math.ceil(MIN_HASHED_KEY_COUNT / partitionCount) * partitionCount;
