// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import { RateEstimator, TICK_US } from './estimators.ts';
import { isBorderline } from './instance-group.ts';

/**
 * Paces how one consumer group reads the partitions of a stream when only a sample of the records is simulated.
 * A partition is processed in order, so each sampled record must also wait for the unsampled ones that were
 * written since the previous sampled record.
 */
export class LanePacer {
  readonly records = new RateEstimator();
  borderlineUs = 0;
  readonly #shares: Float64Array;
  readonly #maxShare: number;
  readonly #weight: number;
  readonly #batchSize: number;
  /** The estimated rate of all records during each tick, per microsecond. */
  readonly #ratesByTick = [0];
  /** For each partition, when its last sampled record was written and when the consumer reached it. */
  readonly #lastWrittenUs: Float64Array;
  readonly #lastReachedUs: Float64Array;
  #callUs = 0;

  /** @param shares Each partition's share (0 to 1) of the records. */
  constructor(shares: Float64Array, weight: number, batchSize: number) {
    this.#shares = shares;
    this.#maxShare = shares.reduce((max, share) => Math.max(max, share));
    this.#weight = weight;
    this.#batchSize = batchSize;
    this.#lastWrittenUs = new Float64Array(shares.length);
    this.#lastReachedUs = new Float64Array(shares.length);
  }

  /** @param callUs The mean time that a consumer takes for one record or batch. */
  endTick(callUs: number): void {
    this.records.update();
    const perUs = this.records.value * this.#weight;
    this.#ratesByTick.push(perUs);
    this.#callUs = callUs;
    if (isBorderline((perUs * this.#maxShare * callUs) / this.#batchSize)) this.borderlineUs += TICK_US;
  }

  /** Returns when the consumer reaches the record that was written at `writtenUs`. Asking again changes nothing. */
  getReadTimeUs(partition: number, writtenUs: number): number {
    const gapUs = writtenUs - this.#lastWrittenUs[partition]!;
    if (gapUs > 0) {
      const utilization = this.#countRecordsPerCall(partition, writtenUs) / this.#batchSize;
      this.#lastWrittenUs[partition] = writtenUs;
      this.#lastReachedUs[partition] = Math.max(
        writtenUs,
        this.#lastReachedUs[partition]! + gapUs * utilization,
      );
    }
    return this.#lastReachedUs[partition]!;
  }

  /** Records that a partition made no progress until `untilUs`, so that its consumer has to catch up. */
  stall(partition: number, untilUs: number): void {
    this.#lastReachedUs[partition] = Math.max(this.#lastReachedUs[partition]!, untilUs);
  }

  /** Returns the mean number of records in a batch, which is full while the consumer is behind. */
  getBatchSize(partition: number): number {
    const writtenUs = this.#lastWrittenUs[partition]!;
    if (this.#lastReachedUs[partition]! > writtenUs) return this.#batchSize;
    const recordCount = this.#countRecordsPerCall(partition, writtenUs);
    // Until the rate has been measured, assuming batches of one would flood the consumer with calls.
    return recordCount === 0 ? this.#batchSize : Math.max(1, Math.min(this.#batchSize, recordCount));
  }

  /** Returns how many records were written to the partition during one call, at the rate of that time. */
  #countRecordsPerCall(partition: number, writtenUs: number): number {
    const perUs = this.#ratesByTick[Math.ceil(writtenUs / TICK_US)] ?? this.#ratesByTick.at(-1)!;
    return perUs * this.#shares[partition]! * this.#callUs;
  }
}
