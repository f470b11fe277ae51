// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

/** These constants are the event types. Each event also carries one integer, its subject. */
/** A visit has finished its own work. */
export const WORK_DONE_EVENT = 0;
/** The oldest attempt of a call may have timed out. */
export const CALL_TIMEOUT_EVENT = 1;
/** An attempt may have waited long enough to be hedged. */
export const HEDGE_DUE_EVENT = 2;
/** The backoff before a retry is over. The subject is the visit of the new attempt. */
export const RETRY_DUE_EVENT = 3;
/** A message's visibility timeout has expired. */
export const VISIBILITY_TIMEOUT_EVENT = 4;
/** A consumer reads a shard. The subject is the lane. */
export const SHARD_READ_EVENT = 5;
/** A client sends its next request. */
export const REQUEST_ARRIVAL_EVENT = 6;
/** A client's oldest request may have timed out. */
export const CLIENT_TIMEOUT_EVENT = 7;
/** A scheduled callback is due. The subject is its index. */
export const CALLBACK_DUE_EVENT = 8;
/** A response arrives from another Region. The subject is the visit. */
export const RESPONSE_ARRIVAL_EVENT = 15;

/**
 * The future event list, a binary min-heap of (time in microseconds, event) in flat arrays. Popping leaves a
 * hole at the root for the next push to fill, since most events schedule another one. The last leaf is moved
 * there only if no push follows.
 */
export class DesignEventQueue {
  #size = 0;
  #isRootVacant = false;
  #times = new Float64Array(1024);
  #events = new Int32Array(1024);

  push(timeUs: number, kind: number, subject: number): void {
    const event = subject * 16 + kind;
    if (this.#isRootVacant) {
      this.#isRootVacant = false;
      this.#siftDown(timeUs, event);
      return;
    }
    if (this.#size === this.#times.length) this.#grow();
    const times = this.#times;
    const events = this.#events;
    let i = this.#size++;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const parentTime = times[parent]!;
      if (parentTime <= timeUs) break;
      times[i] = parentTime;
      events[i] = events[parent]!;
      i = parent;
    }
    times[i] = timeUs;
    events[i] = event;
  }

  /** Returns the time of the next event, or `Infinity` if there is none. */
  peekTime(): number {
    if (this.#isRootVacant) {
      this.#isRootVacant = false;
      const last = --this.#size;
      if (last > 0) this.#siftDown(this.#times[last]!, this.#events[last]!);
    }
    return this.#size > 0 ? this.#times[0]! : Number.POSITIVE_INFINITY;
  }

  /** Removes the event that `peekTime` reported and returns it encoded as subject × 16 + type. */
  pop(): number {
    this.#isRootVacant = true;
    return this.#events[0]!;
  }

  #siftDown(timeUs: number, event: number): void {
    const times = this.#times;
    const events = this.#events;
    const size = this.#size;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= size) break;
      // Either child is equally likely to be earlier, so a branch here would be mispredicted half of the
      // time.
      if (child + 1 < size) child += +(times[child + 1]! < times[child]!);
      const childTime = times[child]!;
      if (timeUs <= childTime) break;
      times[i] = childTime;
      events[i] = events[child]!;
      i = child;
    }
    times[i] = timeUs;
    events[i] = event;
  }

  #grow(): void {
    const times = new Float64Array(this.#size * 2);
    times.set(this.#times);
    this.#times = times;
    const events = new Int32Array(this.#size * 2);
    events.set(this.#events);
    this.#events = events;
  }
}
