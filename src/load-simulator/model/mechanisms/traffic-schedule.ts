/** A change of a client's rate. Times are in milliseconds from the start of the run, including the warm-up. */
export interface TrafficChange {
  /** The new rate as a multiple of the base rate. */
  readonly factor: number;
  readonly atMs: number;
  readonly durationMs: number;
}

/** The rate is constant from the end of the previous step until `untilUs`. */
interface ScheduleStep {
  readonly untilUs: number;
  readonly factor: number;
}

/** A ramp is approximated by this many equal steps. */
const RAMP_STEP_COUNT = 50;

/**
 * A client's request rate over time, as a multiple of its base rate. It holds no state, so runs can share it.
 *
 * A daily peak lasts far longer than a run, so the whole run takes place at the peak. A ramp moves linearly from
 * there to its rate and stays at it. A spike overrides both while it lasts.
 */
export class TrafficSchedule {
  /** When the first change begins and the last one ends. They are `Infinity` and 0 if the rate never changes. */
  readonly startMs: number;
  readonly endMs: number;
  readonly maxFactor: number;
  /** The long-term mean, which the monthly cost is based on. It leaves out spikes and the daily peak. */
  readonly longTermFactor: number;
  readonly #ramp: TrafficChange | undefined;
  readonly #spike: TrafficChange | undefined;
  readonly #steps: readonly ScheduleStep[];

  constructor({ peak = 1, ramp, spike }: { peak?: number; ramp?: TrafficChange; spike?: TrafficChange }) {
    const getFactor = (ms: number): number => {
      if (spike && ms >= spike.atMs && ms < spike.atMs + spike.durationMs) return spike.factor;
      if (!ramp || ms < ramp.atMs) return peak;
      return peak + (ramp.factor - peak) * Math.min(1, (ms - ramp.atMs) / ramp.durationMs);
    };
    const listBoundaries = (change: TrafficChange | undefined, stepCount: number) =>
      change
        ? Array.from({ length: stepCount + 1 }, (_, i) => change.atMs + (change.durationMs * i) / stepCount)
        : [];
    const boundaries = [...listBoundaries(ramp, RAMP_STEP_COUNT), ...listBoundaries(spike, 1)].sort(
      (a, b) => a - b,
    );
    this.startMs = Math.min(...boundaries);
    this.endMs = Math.max(0, ...boundaries);
    this.#steps = [...boundaries, Number.POSITIVE_INFINITY].map((untilMs, i) => ({
      untilUs: untilMs * 1000,
      factor: getFactor(((boundaries[i - 1] ?? 0) + untilMs) / 2),
    }));
    this.maxFactor = Math.max(...this.#steps.map(({ factor }) => factor));
    this.longTermFactor = ramp?.factor ?? 1;
    this.#ramp = ramp;
    this.#spike = spike;
  }

  /** Returns the time of the next arrival, given the gap that would precede it at the base rate. */
  getArrivalUs(nowUs: number, baseGapUs: number): number {
    let timeUs = nowUs;
    let remainingUs = baseGapUs;
    for (const { untilUs, factor } of this.#steps) {
      if (untilUs <= timeUs) continue;
      if (timeUs + remainingUs / factor <= untilUs) return timeUs + remainingUs / factor;
      remainingUs -= (untilUs - timeUs) * factor;
      timeUs = untilUs;
    }
    return Number.POSITIVE_INFINITY;
  }

  /** Returns the mean rate between two times as a multiple of the base rate. `toMs` must be after `fromMs`. */
  getMeanFactor(fromMs: number, toMs: number): number {
    let area = 0;
    let timeMs = fromMs;
    for (const { untilUs, factor } of this.#steps) {
      const untilMs = Math.min(toMs, Math.max(timeMs, untilUs / 1000));
      area += (untilMs - timeMs) * factor;
      timeMs = untilMs;
    }
    return area / (toMs - fromMs);
  }

  /** Checks whether a period shows normal operation, which is after the ramp and before the spike. */
  isSteady(fromMs: number, toMs: number): boolean {
    const ramp = this.#ramp;
    return (!ramp || fromMs >= ramp.atMs + ramp.durationMs) && (!this.#spike || toMs <= this.#spike.atMs);
  }
}
