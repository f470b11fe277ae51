// biome-ignore-all lint/style/noNonNullAssertion: The loops scan typed arrays that have one entry per item or partition.
/** The maximum number of partitions in a simulated table. */
export const MAX_DYNAMODB_PARTITIONS = 256;

export interface DynamoDbPartitionSplit {
  readonly sourcePartition: number;
  readonly newPartition: number;
  /** The item that now has `newPartition` to itself, or -1 if the load was halved. */
  readonly isolatedItem: number;
}

/**
 * Maps items to partitions. A key is hashed to a position in [0, 1), and partitions start with equal ranges.
 * A partition that stays hot is split at the midpoint of its load, and an item that causes at least half of
 * the load gets its own partition (Elhemali et al. 2022, §4, splits for consumption). Partitions never merge.
 * An item here is a partition key with its suffix, so an item collection is never split.
 */
export class DynamoDbTablePartitions {
  count: number;
  /** The partition of each item. */
  readonly owner: Uint16Array;
  /** The capacity units requested for each item. */
  readonly demand: Float64Array;
  readonly #hashPosition: Float64Array;
  readonly #hotSeconds = new Float64Array(MAX_DYNAMODB_PARTITIONS);

  constructor(count: number, items: number, random: () => number) {
    this.count = count;
    this.owner = new Uint16Array(items);
    this.demand = new Float64Array(items);
    this.#hashPosition = Float64Array.from({ length: items }, random);
    for (let i = 0; i < items; i++) this.owner[i] = Math.floor(this.#hashPosition[i]! * count);
  }

  /**
   * Records whether the partition was at its limit in the last second. Returns its hot seconds minus its
   * other seconds, never below 0.
   */
  updateHotSeconds(partition: number, isHot: boolean): number {
    const seconds = Math.max(0, this.#hotSeconds[partition]! + (isHot ? 1 : -1));
    this.#hotSeconds[partition] = seconds;
    return seconds;
  }

  /**
   * Splits a partition. Returns undefined if it has only one item or the table has the maximum number of
   * partitions.
   */
  split(partition: number): DynamoDbPartitionSplit | undefined {
    this.#hotSeconds[partition] = 0;
    if (this.count >= MAX_DYNAMODB_PARTITIONS) return undefined;
    const items: number[] = [];
    let load = 0;
    let hottest = -1;
    for (let i = 0; i < this.owner.length; i++) {
      if (this.owner[i] !== partition) continue;
      items.push(i);
      load += this.demand[i]!;
      if (hottest < 0 || this.demand[i]! > this.demand[hottest]!) hottest = i;
    }
    if (items.length < 2) return undefined;
    const newPartition = this.count++;
    if (load > 0 && this.demand[hottest]! * 2 >= load) {
      this.owner[hottest] = newPartition;
      return { sourcePartition: partition, newPartition, isolatedItem: hottest };
    }
    items.sort((a, b) => this.#hashPosition[a]! - this.#hashPosition[b]!);
    let below = 0;
    for (const [i, item] of items.entries()) {
      // With no load, the items are halved by count.
      const isInUpperHalf = load > 0 ? below * 2 >= load : i * 2 >= items.length;
      if (isInUpperHalf || i === items.length - 1) this.owner[item] = newPartition;
      below += this.demand[item]!;
    }
    return { sourcePartition: partition, newPartition, isolatedItem: -1 };
  }
}
