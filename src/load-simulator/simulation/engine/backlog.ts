// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

/**
 * A FIFO queue of waiting messages. Messages with nearly the same arrival time and the same receive count
 * share an entry, which keeps an overloaded queue small in memory.
 */
export class MessageBacklog {
  /** The number of messages. */
  size = 0;
  /** Arrival times closer together than this count as equal. */
  readonly #resolutionUs: number;
  #enqueuedAtUs = new Float64Array(8);
  #receives = new Int32Array(8);
  #counts = new Int32Array(8);
  #head = 0;
  #entryCount = 0;

  constructor(resolutionUs: number) {
    this.#resolutionUs = resolutionUs;
  }

  /** The arrival time of the oldest message in microseconds, or `Infinity` if the backlog is empty. */
  get oldest(): number {
    return this.#entryCount > 0 ? this.#enqueuedAtUs[this.#head]! : Number.POSITIVE_INFINITY;
  }

  /** The number of times that the oldest message has been received. */
  get receives(): number {
    return this.#receives[this.#head]!;
  }

  add(enqueuedAtUs: number, receives: number): void {
    this.size++;
    const mask = this.#enqueuedAtUs.length - 1;
    const last = (this.#head + this.#entryCount - 1) & mask;
    if (
      this.#entryCount > 0 &&
      this.#receives[last] === receives &&
      Math.abs(enqueuedAtUs - this.#enqueuedAtUs[last]!) < this.#resolutionUs
    ) {
      this.#counts[last]!++;
      return;
    }
    if (this.#entryCount === this.#enqueuedAtUs.length) this.#grow();
    const index = (this.#head + this.#entryCount++) & (this.#enqueuedAtUs.length - 1);
    this.#enqueuedAtUs[index] = enqueuedAtUs;
    this.#receives[index] = receives;
    this.#counts[index] = 1;
  }

  /** Removes the oldest message. Read `oldest` and `receives` first. */
  removeOldest(): void {
    this.size--;
    if (--this.#counts[this.#head]! > 0) return;
    this.#head = (this.#head + 1) & (this.#enqueuedAtUs.length - 1);
    this.#entryCount--;
  }

  /** Counts up to `limit` of the oldest messages that arrived by `cutoffUs` and share a receive count. */
  countOldest(cutoffUs: number, limit: number): number {
    let count = 0;
    for (let entry = 0; entry < this.#entryCount && count < limit; entry++) {
      const index = (this.#head + entry) & (this.#enqueuedAtUs.length - 1);
      if (this.#enqueuedAtUs[index]! > cutoffUs || this.#receives[index] !== this.receives) break;
      count += this.#counts[index]!;
    }
    return Math.min(count, limit);
  }

  /** Removes the messages that arrived at or after `sinceUs`, except the oldest `keep`. Returns their number. */
  removeSince(sinceUs: number, keep: number): number {
    const sizeBefore = this.size;
    while (this.size > keep) {
      const last = (this.#head + this.#entryCount - 1) & (this.#enqueuedAtUs.length - 1);
      if (this.#enqueuedAtUs[last]! < sinceUs) break;
      this.size--;
      if (--this.#counts[last]! === 0) this.#entryCount--;
    }
    return sizeBefore - this.size;
  }

  #grow(): void {
    const { length } = this.#enqueuedAtUs;
    const copyUnwrapped = <A extends Float64Array | Int32Array>(old: A, next: A): A => {
      next.set(old.subarray(this.#head));
      next.set(old.subarray(0, this.#head), length - this.#head);
      return next;
    };
    this.#enqueuedAtUs = copyUnwrapped(this.#enqueuedAtUs, new Float64Array(length * 2));
    this.#receives = copyUnwrapped(this.#receives, new Int32Array(length * 2));
    this.#counts = copyUnwrapped(this.#counts, new Int32Array(length * 2));
    this.#head = 0;
  }
}
