// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { FanOut, InstanceHealthView, KeyRouter } from './key-routers.ts';
import type { PartitionedKeySpace } from './key-space.ts';
import { OUTCOME_ERROR, OUTCOME_REFUSED } from './outcomes.ts';

/** Node `n` is in zone `n % ZONE_COUNT`, as the fault injector assumes. */
const ZONE_COUNT = 3;

interface ClusterLayout {
  readonly keySpace: PartitionedKeySpace;
  readonly readShare: number;
  readonly nodeCount: number;
  /** The number of nodes that hold each partition, which may not exceed `nodeCount`. */
  readonly copies: number;
  /** A node drops a request that would wait longer than this for a core. */
  readonly maxCpuWaitMs: number;
}

/**
 * Routes as Elasticsearch does. A query runs on one copy of every shard, a write runs on every copy of one
 * shard, and both wait for the slowest (Elasticsearch documentation, "Reading and writing documents"). The cluster
 * tracks its members itself, so a request never goes to a node that is down.
 */
export class ScatterGatherRouter implements KeyRouter {
  readonly readShare: number;
  readonly keySpace: PartitionedKeySpace;
  readonly fanOut: FanOut;
  readonly #copies: number;
  /** The node of each copy, at index partition × `copies` + copy. */
  readonly #placement: Int32Array;
  readonly #maxCpuWaitUs: number;
  readonly #health: InstanceHealthView;
  readonly #rng: () => number;

  constructor(layout: ClusterLayout, health: InstanceHealthView, rng: () => number) {
    this.readShare = layout.readShare;
    this.keySpace = layout.keySpace;
    this.#copies = layout.copies;
    this.#placement = placeCopies(layout.keySpace.partitionCount, layout.copies, layout.nodeCount);
    this.fanOut = { nodes: new Int32Array(this.#placement.length), nodeCount: 0 };
    this.#maxCpuWaitUs = layout.maxCpuWaitMs * 1000;
    this.#health = health;
    this.#rng = rng;
  }

  route(key: number, isWrite: boolean): number {
    const { fanOut } = this;
    const shardCount = this.keySpace.partitionCount;
    fanOut.nodeCount = 0;
    let failure = isWrite ? this.#addCopies(key % shardCount, this.#copies) : 0;
    // The first shard's node coordinates the query, so the key decides which shard comes first.
    for (let n = 0; !isWrite && n < shardCount && failure === 0; n++)
      failure = this.#addCopies((key + n) % shardCount, 1);
    return failure < 0 ? failure : fanOut.nodes[0]!;
  }

  /**
   * Adds up to `wanted` copies of a partition to `fanOut`, starting at a random one. Returns 0 if it found
   * any, and otherwise the negated outcome of the request.
   */
  #addCopies(partition: number, wanted: number): number {
    const { fanOut } = this;
    const copies = this.#copies;
    const start = Math.floor(this.#rng() * copies);
    let upCount = 0;
    let added = 0;
    for (let n = 0; n < copies && added < wanted; n++) {
      const node = this.#placement[partition * copies + ((start + n) % copies)]!;
      if (!this.#health.isUp(node)) continue;
      upCount++;
      if (this.#health.getCpuWaitUs(node) > this.#maxCpuWaitUs) continue;
      fanOut.nodes[fanOut.nodeCount++] = node;
      added++;
    }
    if (added > 0) return 0;
    return upCount > 0 ? -OUTCOME_REFUSED : -OUTCOME_ERROR;
  }
}

/**
 * Puts the copies of each partition on different nodes and, as far as possible, in different zones. Zones
 * take turns, and so do the nodes within a zone.
 */
function placeCopies(partitionCount: number, copies: number, nodeCount: number): Int32Array {
  const placement = new Int32Array(partitionCount * copies);
  const zoneCount = Math.min(ZONE_COUNT, nodeCount);
  const nextNodes = Array.from({ length: zoneCount }, (_, zone) => zone);
  for (let index = 0; index < placement.length; index++) {
    const zone = index % zoneCount;
    // A single copy cannot span zones, so it is spread evenly over the nodes instead.
    let node = copies === 1 ? index % nodeCount : nextNodes[zone]!;
    nextNodes[zone] = node + zoneCount < nodeCount ? node + zoneCount : zone;
    const siblings = placement.subarray(index - (index % copies), index);
    while (siblings.includes(node)) node = (node + 1) % nodeCount;
    placement[index] = node;
  }
  return placement;
}
