// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { createRandomStream } from '@quorum/sim';
import type { LoadBalancingPolicy } from '../model/mechanisms/station.ts';
import type { CompiledDesign } from './plan.ts';

export const INSTANCE_DOWN = 0;
export const INSTANCE_UP = 1;
/** A draining instance finishes its requests but receives no new ones. */
export const INSTANCE_DRAINING = 2;

/** In a larger fleet, least-outstanding balancing compares only this many instances, from a random start. */
const MAX_COMPARED_INSTANCES = 128;

/**
 * The bottom layer of the engine. It tracks which instances are up and how busy they are, and picks one for
 * each request.
 */
export class EngineInstanceLayer {
  /** The simulated time in microseconds since the start of the run. */
  now = 0;
  readonly plan: CompiledDesign;
  /**
   * The instances of component `c` range from `instanceOffsets[c]` up to, but not including, `instanceOffsets[c +
   * 1]`.
   */
  readonly instanceOffsets: Int32Array;
  /** Each entry is `INSTANCE_DOWN`, `INSTANCE_UP` or `INSTANCE_DRAINING`. */
  readonly status: Uint8Array;
  /** The number of occupied slots per instance. `waiting` counts the requests that wait for a slot. */
  readonly busySlots: Int32Array;
  readonly waiting: Int32Array;
  /** The integrals of `busySlots` and `waiting` over time, in request-microseconds. */
  readonly busySlotTimeUs: Float64Array;
  readonly waitingTimeUs: Float64Array;
  readonly #lastUpdateUs: Float64Array;
  /**
   * The instances that callers believe to be up, sorted and grouped by component. `registeredCount` holds the
   * size of each group.
   */
  readonly registeredInstances: Int32Array;
  readonly registeredCount: Int32Array;
  readonly #rngs: (() => number)[];
  readonly #roundRobinCursor: Int32Array;

  constructor(plan: CompiledDesign, seed: number) {
    const { stations, instanceOffsets } = plan;
    const instanceCount = instanceOffsets[stations.length]!;
    this.plan = plan;
    this.instanceOffsets = instanceOffsets;
    this.status = new Uint8Array(instanceCount);
    this.busySlots = new Int32Array(instanceCount);
    this.waiting = new Int32Array(instanceCount);
    this.busySlotTimeUs = new Float64Array(instanceCount);
    this.waitingTimeUs = new Float64Array(instanceCount);
    this.#lastUpdateUs = new Float64Array(instanceCount);
    this.registeredInstances = new Int32Array(instanceCount);
    this.registeredCount = new Int32Array(stations.length);
    this.#rngs = plan.design.components.map((component) =>
      createRandomStream(seed, `${component.name}: instances`),
    );
    this.#roundRobinCursor = new Int32Array(stations.length);
    for (const [component, station] of stations.entries())
      for (
        let i = instanceOffsets[component]!;
        i < instanceOffsets[component]! + (station.instances ?? 1);
        i++
      ) {
        this.status[i] = INSTANCE_UP;
        this.register(component, i);
      }
  }

  /** Makes an instance known to callers. */
  register(component: number, i: number): void {
    const first = this.instanceOffsets[component]!;
    const { registeredInstances } = this;
    const end = first + this.registeredCount[component]!;
    const position = this.#findMemberPosition(first, end, i);
    if (position < end && registeredInstances[position] === i) return;
    if (position < end) registeredInstances.copyWithin(position + 1, position, end);
    registeredInstances[position] = i;
    this.registeredCount[component]!++;
  }

  /** Stops callers from sending requests to an instance. */
  deregister(component: number, i: number): void {
    const first = this.instanceOffsets[component]!;
    const end = first + this.registeredCount[component]!;
    const position = this.#findMemberPosition(first, end, i);
    if (position === end || this.registeredInstances[position] !== i) return;
    this.registeredInstances.copyWithin(position, position + 1, end);
    this.registeredCount[component]!--;
  }

  protected isRegistered(component: number, i: number): boolean {
    const first = this.instanceOffsets[component]!;
    const end = first + this.registeredCount[component]!;
    const position = this.#findMemberPosition(first, end, i);
    return position < end && this.registeredInstances[position] === i;
  }

  /** Finds, by binary search, the position in `registeredInstances` at which an instance is or would be. */
  #findMemberPosition(first: number, end: number, i: number): number {
    let low = first;
    for (let high = end; low < high; ) {
      const middle = (low + high) >> 1;
      if (this.registeredInstances[middle]! < i) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Brings an instance's time integrals up to date. Call it before changing `busySlots` or `waiting`. */
  accumulateLoad(i: number): void {
    const elapsedUs = this.now - this.#lastUpdateUs[i]!;
    if (elapsedUs === 0) return;
    this.busySlotTimeUs[i]! += elapsedUs * this.busySlots[i]!;
    this.waitingTimeUs[i]! += elapsedUs * this.waiting[i]!;
    this.#lastUpdateUs[i] = this.now;
  }

  /**
   * Picks the instance for the next request, by key if there is one. Returns -1 if no instance is registered.
   */
  protected chooseInstance(component: number, balancing: LoadBalancingPolicy, key: number): number {
    const listedCount = this.registeredCount[component]!;
    const first = this.instanceOffsets[component]!;
    const { registeredInstances } = this;
    if (listedCount <= 1) return listedCount === 0 ? -1 : registeredInstances[first]!;
    if (key >= 0) return registeredInstances[first + (key % listedCount)]!;
    return this.#balance(component, balancing, first, listedCount);
  }

  #balance(component: number, balancing: LoadBalancingPolicy, first: number, listedCount: number): number {
    const { registeredInstances } = this;
    const rng = this.#rngs[component]!;
    switch (balancing) {
      case 'round-robin': {
        const turn = this.#roundRobinCursor[component]!;
        this.#roundRobinCursor[component] = turn + 1 >= listedCount ? 0 : turn + 1;
        return registeredInstances[first + (turn < listedCount ? turn : 0)]!;
      }
      case 'random':
        return registeredInstances[first + Math.floor(rng() * listedCount)]!;
      case 'two-choices': {
        // One random number serves both choices, because its fractional part is still uniformly distributed.
        const u = rng() * listedCount;
        const firstChoice = Math.floor(u);
        const secondChoice =
          (firstChoice + 1 + Math.floor((u - firstChoice) * (listedCount - 1))) % listedCount;
        return this.#pickLessLoaded(
          registeredInstances[first + firstChoice]!,
          registeredInstances[first + secondChoice]!,
        );
      }
      case 'least-outstanding': {
        const start = Math.floor(rng() * listedCount);
        let best = registeredInstances[first + start]!;
        const from = listedCount > MAX_COMPARED_INSTANCES ? start : 0;
        for (let n = 0; n < Math.min(listedCount, MAX_COMPARED_INSTANCES); n++)
          best = this.#pickLessLoaded(best, registeredInstances[first + ((from + n) % listedCount)]!);
        return best;
      }
    }
  }

  #pickLessLoaded(a: number, b: number): number {
    return this.countOutstanding(b) < this.countOutstanding(a) ? b : a;
  }

  protected countOutstanding(i: number): number {
    return this.busySlots[i]! + this.waiting[i]!;
  }
}
