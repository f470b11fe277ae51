// biome-ignore-all lint/style/noNonNullAssertion: The heap and the histogram index flat arrays once per request.
/**
 * Data structures for load scenarios, in which one actor handles millions of requests without allocating an
 * object for each.
 */
import { recordSample } from './protocol.ts';
import type { MetricChartDefinition } from './scenario.ts';

type SampleEffect = ReturnType<typeof recordSample>;

/** A binary min-heap of (completion time in µs, item number) pairs, stored in flat arrays. */
export class CompletionTimeHeap {
  size = 0;
  #times = new Float64Array(256);
  #items = new Int32Array(256);

  /** The earliest completion time, or Infinity if the heap is empty. */
  get nextTimeUs(): number {
    return this.size > 0 ? this.#times[0]! : Number.POSITIVE_INFINITY;
  }
  /** The item that completes first. */
  get nextItem(): number {
    return this.#items[0]!;
  }

  push(at: number, item: number): void {
    if (this.size === this.#times.length) this.#grow();
    const times = this.#times;
    const items = this.#items;
    let i = this.size++;
    while (i > 0) {
      const parent = (i - 1) >> 1;
      const parentTime = times[parent]!;
      if (parentTime <= at) break;
      times[i] = parentTime;
      items[i] = items[parent]!;
      i = parent;
    }
    times[i] = at;
    items[i] = item;
  }

  pop(): void {
    const times = this.#times;
    const items = this.#items;
    const size = --this.size;
    if (size <= 0) {
      this.size = 0;
      return;
    }
    const at = times[size]!;
    const item = items[size]!;
    let i = 0;
    for (;;) {
      let child = 2 * i + 1;
      if (child >= size) break;
      if (child + 1 < size && times[child + 1]! < times[child]!) child++;
      const childTime = times[child]!;
      if (at <= childTime) break;
      times[i] = childTime;
      items[i] = items[child]!;
      i = child;
    }
    times[i] = at;
    items[i] = item;
  }

  #grow(): void {
    const times = new Float64Array(this.size * 2);
    times.set(this.#times);
    this.#times = times;
    const items = new Int32Array(this.size * 2);
    items.set(this.#items);
    this.#items = items;
  }
}

const LOG_BUCKET_WIDTH = Math.log(1.01);

/** A fixed-size histogram of durations in µs, accurate to within 1%. */
export class LatencyHistogram {
  readonly #counts = new Float64Array(2800);
  count = 0;
  sum = 0;

  add(us: number): void {
    const i =
      us <= 1 ? 0 : Math.min(this.#counts.length - 1, 1 + Math.floor(Math.log(us) / LOG_BUCKET_WIDTH));
    this.#counts[i]!++;
    this.count++;
    this.sum += us;
  }

  get mean(): number {
    return this.count > 0 ? this.sum / this.count : 0;
  }

  clear(): void {
    if (this.count > 0) this.#counts.fill(0);
    this.count = 0;
    this.sum = 0;
  }

  /** Returns the duration in µs below which the fraction `q` of the values falls. */
  quantile(q: number): number {
    let remaining = q * this.count;
    for (let i = 0; i < this.#counts.length; i++) {
      const bucketCount = this.#counts[i]!;
      remaining -= bucketCount;
      if (remaining <= 0 && bucketCount > 0) return i === 0 ? 0 : Math.exp((i - 0.5) * LOG_BUCKET_WIDTH);
    }
    return 0;
  }
}

/**
 * Returns p50 and p99 samples in ms for the current interval and clears the histogram. Returns no samples if
 * it is empty.
 */
export function flushPercentileSamples(histogram: LatencyHistogram): SampleEffect[] {
  if (histogram.count === 0) return [];
  const effects = [0.5, 0.99].map((q) =>
    recordSample(`p${q * 100}`, roundToThreeDigits(histogram.quantile(q) / 1000)),
  );
  histogram.clear();
  return effects;
}

/** The chart series for the p50 and p99 samples. */
export const PERCENTILE_SERIES: MetricChartDefinition['series'] = [
  { name: 'p50', legend: 'p50', tone: 'good', chartType: 'line' },
  { name: 'p99', legend: 'p99', tone: 'warning', chartType: 'line' },
];

/** Percentiles are accurate only to 1%, so more digits would be meaningless. */
const roundToThreeDigits = (ms: number): number => Number(ms.toPrecision(3));

/** The time-weighted average of a step function, measured from a start time in µs. */
export class TimeWeightedAverage {
  readonly #from: number;
  #area = 0;
  #level = 0;
  #at = 0;

  constructor(from: number) {
    this.#from = from;
  }

  set(now: number, level: number): void {
    if (now > this.#from) this.#area += (now - Math.max(this.#at, this.#from)) * this.#level;
    this.#at = now;
    this.#level = level;
  }

  getAverage(now: number): number {
    this.set(now, this.#level);
    return now > this.#from ? this.#area / (now - this.#from) : 0;
  }
}
