// biome-ignore-all lint/style/noNonNullAssertion: The totals have one entry per tick.

/** Estimates are refreshed this often, in simulated time. */
export const TICK_US = 50_000;

/** A longer window is rejected if its estimate is this many standard errors from that of a shorter one. */
const CHANGE_THRESHOLD = 4;
/** A window stops growing once its standard error is this share of the estimate. */
const PRECISION = 0.01;
const MAX_WINDOW_TICKS = 1024;

/**
 * Estimates a ratio whose level can jump, such as a request rate when a spike begins. A fixed window is either
 * noisy or slow, so this uses the longest one that agrees with every shorter one (Lepski's method, 1990).
 */
abstract class RatioEstimator {
  value = 0;
  standardError = 0;
  /** The running totals at the end of each tick. */
  readonly #numerators = [0];
  readonly #denominators = [0];

  /** Returns the standard error of a window with this denominator if the true ratio is `value`. */
  protected abstract computeStandardError(value: number, denominator: number): number;

  protected endTick(numerator: number, denominator: number): void {
    const last = this.#numerators.length;
    const numerators = this.#numerators;
    const denominators = this.#denominators;
    numerators.push(numerators[last - 1]! + numerator);
    denominators.push(denominators[last - 1]! + denominator);
    const accepted: { value: number; denominator: number }[] = [];
    for (let ticks = 1; ticks < 2 * last && ticks <= MAX_WINDOW_TICKS; ticks *= 2) {
      const first = Math.max(0, last - ticks);
      const total = denominators[last]! - denominators[first]!;
      if (total <= 0) continue;
      const value = (numerators[last]! - numerators[first]!) / total;
      const hasChanged = accepted.some(
        (shorter) =>
          Math.abs(shorter.value - value) >
          CHANGE_THRESHOLD * this.computeStandardError(value, shorter.denominator),
      );
      if (hasChanged) return;
      accepted.push({ value, denominator: total });
      this.value = value;
      this.standardError = this.computeStandardError(value, total);
      if (this.standardError < PRECISION * value) return;
    }
  }
}

/** Estimates how many sampled events occur per microsecond. */
export class RateEstimator extends RatioEstimator {
  /** The events of the current tick, which the owner increments. */
  count = 0;

  update(elapsedUs = TICK_US): void {
    this.endTick(this.count, elapsedUs);
    this.count = 0;
  }

  protected computeStandardError(perUs: number, elapsedUs: number): number {
    // The added event keeps a single arrival in a quiet tick from looking like a change.
    return Math.sqrt(perUs * elapsedUs + 1) / elapsedUs;
  }
}

/** We assume this ratio of standard deviation to mean, which allows for a mix of cache hits and misses. */
const DURATION_VARIATION = 1.5;

/** Estimates the mean of durations, in microseconds. */
export class DurationEstimator extends RatioEstimator {
  #sumUs = 0;
  #count = 0;

  add(durationUs: number): void {
    this.#sumUs += durationUs;
    this.#count++;
  }

  update(): void {
    this.endTick(this.#sumUs, this.#count);
    this.#sumUs = 0;
    this.#count = 0;
  }

  protected computeStandardError(meanUs: number, count: number): number {
    return (meanUs * DURATION_VARIATION) / Math.sqrt(count);
  }
}
