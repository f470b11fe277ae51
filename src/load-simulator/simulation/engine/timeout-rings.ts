// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { ComponentVisitTable } from '../../model/mechanisms/visits.ts';

/**
 * Tracks timeouts cheaply. All timeouts in one ring are equally long, so they expire in FIFO order and only
 * the oldest needs an event. Most visits finish long before their timeout and are skipped when the ring is
 * scanned.
 */
export class TimeoutRingBuffers {
  /** The timeout of each ring, or -1 if it has none. */
  readonly timeoutUs: Float64Array;
  readonly #visits: ComponentVisitTable;
  readonly #entries: Int32Array<ArrayBuffer>[];
  readonly #head: Int32Array;
  readonly #size: Int32Array;
  readonly #isTimerScheduled: Uint8Array;

  constructor(visits: ComponentVisitTable, timeoutsUs: readonly number[]) {
    this.#visits = visits;
    this.timeoutUs = Float64Array.from(timeoutsUs);
    this.#entries = timeoutsUs.map(() => new Int32Array(64));
    this.#head = new Int32Array(timeoutsUs.length);
    this.#size = new Int32Array(timeoutsUs.length);
    this.#isTimerScheduled = new Uint8Array(timeoutsUs.length);
  }

  /**
   * Adds a visit. Returns true if no event is pending for this ring, in which case the caller must schedule
   * one.
   */
  add(ring: number, visit: number): boolean {
    let entries = this.#entries[ring]!;
    const size = this.#size[ring]!;
    if (size * 2 === entries.length) entries = this.#grow(ring);
    const index = ((this.#head[ring]! + size) * 2) & (entries.length - 1);
    entries[index] = visit;
    entries[index + 1] = this.#visits.generation[visit]!;
    this.#size[ring] = size + 1;
    if (this.#isTimerScheduled[ring] === 1) return false;
    this.#isTimerScheduled[ring] = 1;
    return true;
  }

  /**
   * Returns the next visit that has timed out, or -1 if there is none. After -1, `getNextDeadline` says when
   * to check again.
   */
  popExpired(ring: number, nowUs: number): number {
    const { generation, startedAtUs } = this.#visits;
    const entries = this.#entries[ring]!;
    while (this.#size[ring]! > 0) {
      const index = (this.#head[ring]! * 2) & (entries.length - 1);
      const visit = entries[index]!;
      const isLive = entries[index + 1] === generation[visit];
      if (isLive && startedAtUs[visit]! + this.timeoutUs[ring]! > nowUs) return -1;
      this.#head[ring] = (this.#head[ring]! + 1) & (entries.length / 2 - 1);
      this.#size[ring]!--;
      if (isLive) return visit;
    }
    return -1;
  }

  /**
   * Returns the next deadline in microseconds, once `popExpired` has returned -1. For an empty ring it
   * returns `Infinity`, and the next `add` asks for an event again.
   */
  getNextDeadline(ring: number): number {
    if (this.#size[ring] === 0) {
      this.#isTimerScheduled[ring] = 0;
      return Number.POSITIVE_INFINITY;
    }
    const entries = this.#entries[ring]!;
    return (
      this.#visits.startedAtUs[entries[(this.#head[ring]! * 2) & (entries.length - 1)]!]! +
      this.timeoutUs[ring]!
    );
  }

  #grow(ring: number): Int32Array<ArrayBuffer> {
    const old = this.#entries[ring]!;
    const entries = new Int32Array(old.length * 2);
    const from = this.#head[ring]! * 2;
    entries.set(old.subarray(from));
    entries.set(old.subarray(0, from), old.length - from);
    this.#entries[ring] = entries;
    this.#head[ring] = 0;
    return entries;
  }
}
