// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { findShardOfPrimary } from '../../model/mechanisms/key-routers.ts';
import type { CompiledDesign } from '../plan.ts';
import type { SimulationClock } from './event-loop.ts';

export const INSTANCE_DOWN = 0;
export const INSTANCE_UP = 1;
/** A draining instance finishes its requests but receives no new ones. */
export const INSTANCE_DRAINING = 2;

/** Stands in for a limit that a component doesn't have. */
export const UNBOUNDED = 2 ** 30;

/**
 * Records which instances are up and how busy each one is. Instances are numbered across the whole design, and
 * `CompiledDesign.instanceOffsets` says which belong to each component.
 */
export class InstanceTable {
  /** Each entry is `INSTANCE_DOWN`, `INSTANCE_UP` or `INSTANCE_DRAINING`. */
  readonly status: Uint8Array;
  /** The number of occupied slots per instance. `waiting` counts the requests that wait for a slot. */
  readonly busySlots: Int32Array;
  readonly waiting: Int32Array;
  /** The integrals of `busySlots` and `waiting` over time, in request-microseconds. */
  readonly busySlotTimeUs: Float64Array;
  readonly waitingTimeUs: Float64Array;
  /** For each component, the number of slots in one of its instances. */
  readonly concurrency: Int32Array;
  readonly #lastUpdateUs: Float64Array;
  readonly #plan: CompiledDesign;
  readonly #clock: Pick<SimulationClock, 'now'>;

  constructor(plan: CompiledDesign, clock: Pick<SimulationClock, 'now'>) {
    const { stations, instanceOffsets } = plan;
    const instanceCount = instanceOffsets[stations.length]!;
    this.#plan = plan;
    this.#clock = clock;
    this.status = new Uint8Array(instanceCount);
    this.busySlots = new Int32Array(instanceCount);
    this.waiting = new Int32Array(instanceCount);
    this.busySlotTimeUs = new Float64Array(instanceCount);
    this.waitingTimeUs = new Float64Array(instanceCount);
    this.#lastUpdateUs = new Float64Array(instanceCount);
    this.concurrency = Int32Array.from(stations, (station) =>
      Math.min(UNBOUNDED, station.concurrency ?? UNBOUNDED),
    );
    for (const [component, { instances = 1 }] of stations.entries())
      this.status.fill(INSTANCE_UP, instanceOffsets[component], instanceOffsets[component]! + instances);
  }

  /** Brings an instance's time integrals up to date. Call it before changing `busySlots` or `waiting`. */
  accumulateLoad(i: number): void {
    const { now } = this.#clock;
    const elapsedUs = now - this.#lastUpdateUs[i]!;
    if (elapsedUs === 0) return;
    this.busySlotTimeUs[i]! += elapsedUs * this.busySlots[i]!;
    this.waitingTimeUs[i]! += elapsedUs * this.waiting[i]!;
    this.#lastUpdateUs[i] = now;
  }

  countFreeSlots(component: number, i: number): number {
    return this.concurrency[component]! - this.busySlots[i]!;
  }

  countOutstanding(i: number): number {
    return this.busySlots[i]! + this.waiting[i]!;
  }

  isPrimary(component: number, i: number): boolean {
    const { stations, instanceOffsets } = this.#plan;
    return findShardOfPrimary(stations[component]!, i - instanceOffsets[component]!) >= 0;
  }
}
