// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { KeyDistribution } from '@quorum/sim';
import { KEY_COUNT } from './key-space.ts';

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

  constructor(lagMs: number, rows: KeyDistribution, rng: () => number) {
    this.#lagUs = lagMs * 1000;
    this.#sampleRow = rows.start(KEY_COUNT);
    this.#rng = rng;
  }

  /** Records an acknowledged write to a random row. */
  write(nowUs: number): void {
    this.#lastWriteUs[this.#sampleRow(this.#rng)] = nowUs;
  }

  /** Records a read of a random row on a replica. */
  read(nowUs: number): void {
    this.reads++;
    const row = this.#sampleRow(this.#rng);
    if (nowUs - this.#lastWriteUs[row]! < this.#lagUs) this.stale++;
  }
}
