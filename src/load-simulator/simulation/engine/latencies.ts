// biome-ignore-all lint/style/noNonNullAssertion: This per-event code indexes preallocated arrays.

import type { LatencySummary } from '../metrics.ts';

/**
 * There are 128 buckets per doubling, so each is 0.8% wide. The range ends at 2^36 microseconds, about 19
 * hours.
 */
const BUCKETS_PER_OCTAVE = 128;
const BUCKET_COUNT = 36 * BUCKETS_PER_OCTAVE;

// The bucket is a double's exponent and first seven mantissa bits, which is cheaper than a logarithm. This
// relies on little-endian byte order.
const double = new Float64Array(1);
const doubleBits = new Uint32Array(double.buffer);

function getBucket(us: number): number {
  double[0] = us + 1;
  const bucket = (doubleBits[1]! >>> 13) - 1023 * BUCKETS_PER_OCTAVE;
  return bucket < BUCKET_COUNT ? bucket : BUCKET_COUNT - 1;
}

/** Fixed-size histograms of latencies in microseconds, one per row. */
export class LatencyHistograms {
  readonly #counts: Uint32Array;
  readonly #sums: Float64Array;
  readonly #maxima: Float64Array;

  constructor(rows: number) {
    this.#counts = new Uint32Array(rows * BUCKET_COUNT);
    this.#sums = new Float64Array(rows);
    this.#maxima = new Float64Array(rows);
  }

  add(row: number, us: number): void {
    this.#counts[row * BUCKET_COUNT + getBucket(us)]!++;
    this.#sums[row]! += us;
    if (us > this.#maxima[row]!) this.#maxima[row] = us;
  }

  clear(row: number): void {
    this.#counts.fill(0, row * BUCKET_COUNT, (row + 1) * BUCKET_COUNT);
    this.#sums[row] = 0;
    this.#maxima[row] = 0;
  }

  /** Summarizes a row in milliseconds. */
  summarize(row: number): LatencySummary {
    // This runs for every sample of every series, so the empty buckets, which are the majority, are dropped
    // first.
    const buckets: number[] = [];
    const counts: number[] = [];
    let total = 0;
    for (let i = 0, last = getBucket(this.#maxima[row]!); i <= last; i++) {
      const count = this.#counts[row * BUCKET_COUNT + i]!;
      if (count === 0) continue;
      buckets.push(i);
      counts.push(count);
      total += count;
    }
    const maxMs = this.#maxima[row]! / 1000;
    const quantile = (share: number): number => {
      let remaining = share * total;
      for (let i = 0; i < buckets.length; i++) {
        remaining -= counts[i]!;
        if (remaining <= 0)
          return Math.min(maxMs, (getBucketStartUs(buckets[i]!) + getBucketStartUs(buckets[i]! + 1)) / 2000);
      }
      return 0;
    };
    return {
      mean: total > 0 ? this.#sums[row]! / total / 1000 : 0,
      p50: quantile(0.5),
      p90: quantile(0.9),
      p99: quantile(0.99),
      p999: quantile(0.999),
      max: maxMs,
      quantile,
      getShareWithin(ms) {
        let below = 0;
        for (let i = 0; i < buckets.length && getBucketStartUs(buckets[i]! + 1) <= ms * 1000 + 1; i++)
          below += counts[i]!;
        return total > 0 ? (ms >= maxMs ? 1 : below / total) : 1;
      },
    };
  }
}

const getBucketStartUs = (bucket: number): number =>
  2 ** Math.floor(bucket / BUCKETS_PER_OCTAVE) * (1 + (bucket % BUCKETS_PER_OCTAVE) / BUCKETS_PER_OCTAVE) - 1;
