import { meanBy, sumBy } from 'es-toolkit/math';

export interface FinishedRun {
  readonly stage: string;
  /** The number of events that it simulated, which is known only if it passed. */
  readonly stepCount?: number;
  /** When its result arrived, in milliseconds on a monotonic clock. */
  readonly finishedAtMs: number;
}

/** A pace that was measured over less than this is mostly noise. */
const MIN_SAMPLE = { durationMs: 2000, runCount: 10 };

/**
 * Estimates how many milliseconds the pending runs will take. Each run is weighted by the mean length of its stage's
 * runs, because Raft's last stage costs nearly twice as much as its first. The pace comes from the later half of the
 * time so far, so it leaves out the threads' warm-up, and follows other submissions as they come and go.
 *
 * @returns `undefined` until enough has been measured, and once no run is pending.
 */
export function estimateRemainingMs(
  finished: readonly FinishedRun[],
  pending: readonly { readonly stage: string }[],
): number | undefined {
  const byStage = Map.groupBy(finished, ({ stage }) => stage);
  if (pending.length === 0 || pending.some(({ stage }) => !byStage.has(stage))) return undefined;
  const timesMs = finished.map(({ finishedAtMs }) => finishedAtMs);
  const endMs = timesMs.reduce((a, b) => Math.max(a, b));
  const durationMs = (endMs - timesMs.reduce((a, b) => Math.min(a, b))) / 2;
  const recent = finished.filter(({ finishedAtMs }) => finishedAtMs > endMs - durationMs);
  if (durationMs < MIN_SAMPLE.durationMs || recent.length < MIN_SAMPLE.runCount) return undefined;
  const defaultWeight = getMeanStepCount(finished) ?? 1;
  const weights = new Map([...byStage].map(([stage, runs]) => [stage, getMeanStepCount(runs)]));
  const sumWeights = (runs: typeof pending) =>
    sumBy(runs, ({ stage }) => weights.get(stage) ?? defaultWeight);
  return (durationMs * sumWeights(pending)) / sumWeights(recent);
}

function getMeanStepCount(runs: readonly FinishedRun[]): number | undefined {
  const passed = runs.filter(({ stepCount }) => stepCount);
  return passed.length > 0 ? meanBy(passed, ({ stepCount = 0 }) => stepCount) : undefined;
}
