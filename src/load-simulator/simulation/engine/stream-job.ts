import type { StreamJobSpec } from '../../model/mechanisms/station.ts';

/** The input rate is measured over periods of this length. */
const RATE_PERIOD_US = 1_000_000;

/** The windowed aggregation and the checkpoints of a stream processor. */
export class StreamJob {
  /** The job reads no records before this time, because it is recovering from a failure. */
  resumesAtUs = 0;
  readonly #spec: StreamJobSpec;
  readonly #rng: () => number;
  #periodStartUs = 0;
  #recordsInPeriod = 0;
  /** The records per microsecond in the last complete period, or -1 during the first one. */
  #inputRate = -1;

  constructor(spec: StreamJobSpec, rng: () => number) {
    this.#spec = spec;
    this.#rng = rng;
  }

  /**
   * Counts an input record and decides whether it yields a result.
   *
   * A window yields one result for each key that it saw. With Poisson arrivals and a mean of x records per key
   * and window, that is (1 − e^−x) / x results per record. Drawing from that ratio spreads the results evenly
   * over the window, and it gives the right rate even if the window is longer than the run.
   */
  yieldsResult(nowUs: number): boolean {
    const { windowMs, keyCount } = this.#spec;
    if (windowMs === 0) return true;
    const elapsedUs = nowUs - this.#periodStartUs;
    const currentRate = ++this.#recordsInPeriod / Math.max(1, elapsedUs);
    if (elapsedUs >= RATE_PERIOD_US) {
      this.#inputRate = currentRate;
      this.#periodStartUs = nowUs;
      this.#recordsInPeriod = 0;
    }
    const recordsPerKey =
      ((this.#inputRate < 0 ? currentRate : this.#inputRate) * windowMs * 1000) / keyCount;
    return this.#rng() * recordsPerKey < -Math.expm1(-recordsPerKey);
  }

  /**
   * Stops the whole job after a task has failed. The job restarts and then repeats its work since the last
   * checkpoint at full speed. A run stands for any moment, so we use the mean of half an interval.
   *
   * @param utilization The share of the time (0 to 1) that the tasks were busy before the failure.
   */
  restart(nowUs: number, utilization: number): void {
    const { restartMs, checkpointIntervalMs } = this.#spec;
    const recoveryMs = restartMs + (utilization * checkpointIntervalMs) / 2;
    this.resumesAtUs = Math.max(this.resumesAtUs, nowUs + recoveryMs * 1000);
  }
}
