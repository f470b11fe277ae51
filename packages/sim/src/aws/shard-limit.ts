/**
 * Limits the records and bytes that a Kinesis shard accepts per calendar second. AWS says "per second" but
 * not how it counts.
 */
export class KinesisShardWriteLimiter {
  readonly #maxRecords: number;
  readonly #maxBytes: number;
  #second = -1;
  #usedRecords = 0;
  #usedBytes = 0;

  constructor(recordsPerSecond: number, bytesPerSecond: number) {
    this.#maxRecords = recordsPerSecond;
    this.#maxBytes = bytesPerSecond;
  }

  /** Checks whether a record of this size fits in the current second. */
  fits(nowUs: number, bytes: number): boolean {
    const second = Math.floor(nowUs / 1e6);
    if (this.#second !== second) {
      this.#second = second;
      this.#usedRecords = 0;
      this.#usedBytes = 0;
    }
    return this.#usedRecords + 1 <= this.#maxRecords && this.#usedBytes + bytes <= this.#maxBytes;
  }

  /** Counts a record against the limit. The caller must check `fits` first. */
  take(bytes: number): void {
    this.#usedRecords++;
    this.#usedBytes += bytes;
  }
}
