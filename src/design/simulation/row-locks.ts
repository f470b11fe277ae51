// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { KEY_COUNT } from '../model/mechanisms/key-space.ts';

/**
 * Models exclusive row locks, which writers get in the order in which they ask. Readers take none, as under
 * multiversion concurrency control. Row 0 is the most popular.
 */
export class RowLocks {
  #totalWaitUs = 0;
  readonly #freeAtUs = new Float64Array(KEY_COUNT);
  /** The time for which row 0 has been promised to writers, including the future. */
  #hottestReservedUs = 0;

  /** Locks a row for `holdUs` as soon as it is free, and returns the wait in microseconds. */
  reserve(row: number, nowUs: number, holdUs: number): number {
    const waitUs = Math.max(0, this.#freeAtUs[row]! - nowUs);
    this.#freeAtUs[row] = nowUs + waitUs + holdUs;
    if (row === 0) this.#hottestReservedUs += holdUs;
    this.#totalWaitUs += waitUs;
    return waitUs;
  }

  /** Returns the total time that writes have been told to wait for a lock. */
  getTotalWaitUs(): number {
    return this.#totalWaitUs;
  }

  /** Returns the time for which the most popular row has been locked since the start of the run. */
  getHottestRowBusyUs(nowUs: number): number {
    return this.#hottestReservedUs - Math.max(0, this.#freeAtUs[0]! - nowUs);
  }

  /** Releases the locks of a shard whose primary has failed. */
  clear(shard: number, shardCount: number, nowUs: number): void {
    if (shard === 0) this.#hottestReservedUs = this.getHottestRowBusyUs(nowUs);
    for (let row = shard; row < KEY_COUNT; row += shardCount) this.#freeAtUs[row] = 0;
  }
}
