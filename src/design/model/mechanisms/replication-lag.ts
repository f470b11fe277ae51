// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { KeyDistribution } from '@quorum/sim';
import { KEY_COUNT } from './key-space.ts';

/** The time constant of the exponentially weighted write rate. */
const RATE_WINDOW_US = 1e6;

/** Models replicas that lag behind a write and return a row's old value until they catch up. */
export class ReplicationLagModel {
  /** The number of replica reads. `stale` counts those that returned an outdated row. */
  reads = 0;
  stale = 0;
  /** The time at which each row was last written. */
  readonly #lastWriteUs = new Float64Array(KEY_COUNT).fill(Number.NEGATIVE_INFINITY);
  readonly #lagUs: number;
  readonly #sampleRow: (rng: () => number) => number;
  readonly #rng: () => number;
  readonly #missProbability: number;
  readonly #sampleWeight: number;
  /** A sampled run sees too few writes per row, so it uses the rows' shares and the recent write rate instead. */
  readonly #rowShares: Float64Array | undefined;
  #writesPerUs = 0;
  #rateUpdatedAtUs = 0;

  /**
   * @param missProbability The probability that a read asks none of the copies that acknowledged the write.
   *   It is 1 for the read replicas of a primary.
   */
  constructor(
    lagMs: number,
    rows: KeyDistribution,
    rng: () => number,
    sampleWeight: number,
    missProbability = 1,
  ) {
    this.#sampleWeight = sampleWeight;
    this.#rowShares = sampleWeight > 1 ? rows.shares(KEY_COUNT) : undefined;
    this.#lagUs = lagMs * 1000;
    this.#sampleRow = rows.start(KEY_COUNT);
    this.#rng = rng;
    this.#missProbability = missProbability;
  }

  /** Records an acknowledged write to a random row. */
  write(nowUs: number): void {
    if (this.#rowShares !== undefined)
      this.#writesPerUs = this.#getWriteRate(nowUs) + this.#sampleWeight / RATE_WINDOW_US;
    this.#rateUpdatedAtUs = nowUs;
    this.#lastWriteUs[this.#sampleRow(this.#rng)] = nowUs;
  }

  /** Records a read of a random row on a replica. */
  read(nowUs: number): void {
    this.reads++;
    const row = this.#sampleRow(this.#rng);
    const isRecent =
      this.#rowShares === undefined
        ? nowUs - this.#lastWriteUs[row]! < this.#lagUs
        : this.#rng() > Math.exp(-this.#getWriteRate(nowUs) * this.#rowShares[row]! * this.#lagUs);
    if (isRecent && (this.#missProbability === 1 || this.#rng() < this.#missProbability)) this.stale++;
  }

  #getWriteRate(nowUs: number): number {
    return this.#writesPerUs * Math.exp((this.#rateUpdatedAtUs - nowUs) / RATE_WINDOW_US);
  }
}
