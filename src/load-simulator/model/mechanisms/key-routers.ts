// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { PartitionedKeySpace } from './key-space.ts';

/** Decides which of a data store's instances serve a request. Instances are numbered from 0. */
export interface KeyRouter {
  /** The share of requests (0 to 1) that are reads, among those whose caller does not say. */
  readonly readShare: number;
  readonly keySpace: PartitionedKeySpace;
  /** For a store whose requests run on several nodes, those of the request that was routed last. */
  readonly fanOut?: FanOut;
  /** Returns the instance that the caller talks to, or a negated outcome code if the request fails. */
  route(key: number, isWrite: boolean): number;
}

/** The first `nodeCount` entries of `nodes` all run the request, which ends with the slowest reply. */
export interface FanOut {
  readonly nodes: Int32Array;
  nodeCount: number;
}

/** What a router can see of its component's instances. */
export interface InstanceHealthView {
  isUp(instance: number): boolean;
  /** Callers believe that the instance is up, which lags behind `isUp` until they detect a change. */
  isRegistered(instance: number): boolean;
  getCpuWaitUs(instance: number): number;
}

/**
 * The instances of a shard are adjacent, which puts them in different zones. The primary's position rotates
 * from shard to shard, so that the primaries do not all end up in one zone.
 */
const findPrimary = (shard: number, instancesPerShard: number): number =>
  shard * instancesPerShard + (shard % instancesPerShard);

/** Returns the shard whose primary is this instance, numbered from 0 within the component, or -1. */
export function findShardOfPrimary(
  { primary, instances = 1 }: { readonly primary?: { readonly shards: number }; readonly instances?: number },
  instance: number,
): number {
  if (primary === undefined) return -1;
  const instancesPerShard = instances / primary.shards;
  const shard = Math.floor(instance / instancesPerShard);
  return findPrimary(shard, instancesPerShard) === instance ? shard : -1;
}

interface ShardLayout {
  readonly keySpace: PartitionedKeySpace;
  readonly readShare: number;
  readonly replicasPerShard: number;
  readonly readsFromReplicas: boolean;
}

/** Sends a write to the primary of its key's shard, and a read to one of that shard's replicas. */
export class ShardRouter implements KeyRouter {
  readonly readShare: number;
  readonly keySpace: PartitionedKeySpace;
  readonly #instancesPerShard: number;
  readonly #readsFromReplicas: boolean;
  /** Scratch space for the replicas that can serve the current read. */
  readonly #candidates: Int32Array;
  readonly #health: InstanceHealthView;
  readonly #rng: () => number;

  constructor(layout: ShardLayout, health: InstanceHealthView, rng: () => number) {
    this.readShare = layout.readShare;
    this.keySpace = layout.keySpace;
    this.#instancesPerShard = 1 + layout.replicasPerShard;
    this.#readsFromReplicas = layout.readsFromReplicas && layout.replicasPerShard > 0;
    this.#candidates = new Int32Array(layout.replicasPerShard);
    this.#health = health;
    this.#rng = rng;
  }

  route(key: number, isWrite: boolean): number {
    const size = this.#instancesPerShard;
    const shard = key % this.keySpace.partitionCount;
    const primary = findPrimary(shard, size);
    if (isWrite || !this.#readsFromReplicas) return primary;
    const count = this.#findReplicas(shard, primary);
    return count === 0 ? primary : this.#candidates[Math.floor(this.#rng() * count)]!;
  }

  /** Puts the shard's registered replicas into `#candidates` and returns their number. */
  #findReplicas(shard: number, primary: number): number {
    const size = this.#instancesPerShard;
    let count = 0;
    for (let i = shard * size; i < (shard + 1) * size; i++)
      if (i !== primary && this.#health.isRegistered(i)) this.#candidates[count++] = i;
    return count;
  }
}
