// biome-ignore-all lint/style/noNonNullAssertion: Every retry passes through these typed arrays, at a slot that the heap returned.
import { CompletionTimeHeap } from '@quorum/sim';

/** One attempt of a request. A single instance is reused for all attempts to avoid allocations. */
export interface TableRequestAttempt {
  item: number;
  /** The index partition that this request's update goes to. */
  gsiPartitionIndex: number;
  isWrite: boolean;
  sizeKb: number;
  /** The 1-based number of this attempt. */
  attemptNumber: number;
  /** The time of the first attempt in µs. */
  arrivedAtUs: number;
}

/** Holds the throttled requests that are waiting to be retried, in typed arrays. */
export class ThrottledRequestQueue {
  readonly #due = new CompletionTimeHeap();
  #item = new Int32Array(256);
  #indexPartition = new Uint8Array(256);
  #isWrite = new Uint8Array(256);
  #sizeKb = new Float64Array(256);
  #attempt = new Uint8Array(256);
  #arrivedAt = new Float64Array(256);
  readonly #freeSlots: number[] = [];
  #slotCount = 0;

  /** The time of the next retry in µs, or Infinity if the queue is empty. */
  get nextRetryAt(): number {
    return this.#due.nextTimeUs;
  }

  schedule(at: number, request: TableRequestAttempt): void {
    const slot = this.#freeSlots.pop() ?? this.#slotCount++;
    if (slot >= this.#item.length) this.#grow();
    this.#item[slot] = request.item;
    this.#indexPartition[slot] = request.gsiPartitionIndex;
    this.#isWrite[slot] = request.isWrite ? 1 : 0;
    this.#sizeKb[slot] = request.sizeKb;
    this.#attempt[slot] = request.attemptNumber;
    this.#arrivedAt[slot] = request.arrivedAtUs;
    this.#due.push(at, slot);
  }

  /** Removes the earliest retry and copies it into `into`, with its attempt number incremented. */
  takeNext(into: TableRequestAttempt): void {
    const slot = this.#due.nextItem;
    this.#due.pop();
    this.#freeSlots.push(slot);
    into.item = this.#item[slot]!;
    into.gsiPartitionIndex = this.#indexPartition[slot]!;
    into.isWrite = this.#isWrite[slot] === 1;
    into.sizeKb = this.#sizeKb[slot]!;
    into.attemptNumber = this.#attempt[slot]! + 1;
    into.arrivedAtUs = this.#arrivedAt[slot]!;
  }

  #grow(): void {
    const widen = <A extends Int32Array | Uint8Array | Float64Array>(old: A, next: A): A => {
      next.set(old);
      return next;
    };
    const size = this.#item.length * 2;
    this.#item = widen(this.#item, new Int32Array(size));
    this.#indexPartition = widen(this.#indexPartition, new Uint8Array(size));
    this.#isWrite = widen(this.#isWrite, new Uint8Array(size));
    this.#sizeKb = widen(this.#sizeKb, new Float64Array(size));
    this.#attempt = widen(this.#attempt, new Uint8Array(size));
    this.#arrivedAt = widen(this.#arrivedAt, new Float64Array(size));
  }
}
