// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { CompiledDesign } from '../plan.ts';

/**
 * Lists the instances that callers believe to be up. It lags behind their real status, because a health check
 * takes time to notice a failure or a recovery.
 */
export class InstanceRegistry {
  /** The registered instances, sorted. Each component's group starts at its offset and has `#counts` entries. */
  readonly #members: Int32Array;
  readonly #counts: Int32Array;
  readonly #offsets: Int32Array;

  constructor({ stations, instanceOffsets }: CompiledDesign) {
    this.#offsets = instanceOffsets;
    this.#members = new Int32Array(instanceOffsets[stations.length]!);
    this.#counts = new Int32Array(stations.length);
    for (const [component, { instances = 1 }] of stations.entries())
      for (let n = 0; n < instances; n++) this.register(component, instanceOffsets[component]! + n);
  }

  countInstances(component: number): number {
    return this.#counts[component]!;
  }

  /** Returns a component's registered instance at a position from 0 to `countInstances(component)` − 1. */
  getInstance(component: number, position: number): number {
    return this.#members[this.#offsets[component]! + position]!;
  }

  /** Makes an instance known to callers. */
  register(component: number, i: number): void {
    if (this.isRegistered(component, i)) return;
    const position = this.#findPosition(component, i);
    this.#members.copyWithin(position + 1, position, this.#getEnd(component));
    this.#members[position] = i;
    this.#counts[component]!++;
  }

  /** Stops callers from sending requests to an instance. */
  deregister(component: number, i: number): void {
    if (!this.isRegistered(component, i)) return;
    const position = this.#findPosition(component, i);
    this.#members.copyWithin(position, position + 1, this.#getEnd(component));
    this.#counts[component]!--;
  }

  isRegistered(component: number, i: number): boolean {
    const position = this.#findPosition(component, i);
    return position < this.#getEnd(component) && this.#members[position] === i;
  }

  #getEnd(component: number): number {
    return this.#offsets[component]! + this.#counts[component]!;
  }

  /** Finds, by binary search, the index in `#members` at which an instance is or would be. */
  #findPosition(component: number, i: number): number {
    let low = this.#offsets[component]!;
    for (let high = this.#getEnd(component); low < high; ) {
      const middle = (low + high) >> 1;
      if (this.#members[middle]! < i) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
