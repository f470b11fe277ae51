import type { Design, DesignFault } from '../model/design.ts';
import { getSecondsForSchedule } from './changing-traffic.ts';
import { type DesignTrialSummary, summarizeDesignTrial } from './summary.ts';
import {
  type DesignTrialOptions,
  DesignTrialTimeoutError,
  getTotalRequestRate,
  type MultiSeedDesignTrial,
  runMultiSeedDesignTrial,
  TRIAL_SEED_COUNT,
} from './trial.ts';

/** The result of a load test. Rates are requests per second over all clients. */
export interface LoadTestResult {
  /** The highest rate at which every target was met. */
  readonly maxPassingRate: number;
  /** The number of seeds that confirmed that rate. It is all of them unless time ran out. */
  readonly confirmingSeedCount: number;
  /** The lowest rate at which a target was missed. It is absent if the design passed at every rate tried. */
  readonly minFailingRate?: number;
  /** The trial at the failing rate, or at the highest rate tried. */
  readonly trial: MultiSeedDesignTrial;
  readonly summary: DesignTrialSummary;
  /** Why the limit cannot be trusted, as a clause. It is absent if nothing is in doubt. */
  readonly doubt?: string;
  readonly runCount: number;
  /** The total simulated time of all runs. */
  readonly simulatedSeconds: number;
}

/** The search ends when the ratio of its bounds is at most this value. */
const SEARCH_PRECISION = 1.05;
/** The search does not go beyond this multiple of the design's own traffic. */
const MAX_LOAD_FACTOR = 1000;

/**
 * Finds the load at which the first target is missed. It doubles or halves the traffic until the limit is
 * bracketed and then bisects geometrically, without ever scaling the design itself. Each step uses one seed,
 * and the result is confirmed under all seeds unless `shouldStopSearch` returns true.
 */
export function findMaxSustainableLoad(
  design: Design,
  options: DesignTrialOptions,
  shouldStopSearch?: () => boolean,
): LoadTestResult {
  const baseRate = getTotalRequestRate(design);
  const trialsByFactor = new Map<number, MultiSeedDesignTrial>();
  let runCount = 0;
  let simulatedSeconds = 0;
  const runAtFactor = (
    factor: number,
    seed = options.seed,
    shouldAbort = options.shouldAbort,
  ): LoadTestStep => {
    const surge: DesignFault = {
      atMs: 0,
      durationMs: Number.POSITIVE_INFINITY,
      effect: { kind: 'traffic', factor },
    };
    const durationSeconds =
      options.seconds ??
      Math.max(20, getSecondsForSchedule(design), Math.ceil(Math.min(120, 60_000 / (baseRate * factor))));
    const faults = [...(options.faults ?? []), surge];
    const trial = runMultiSeedDesignTrial(design, {
      seed,
      shouldAbort,
      seedCount: 1,
      seconds: durationSeconds,
      faults,
    });
    runCount++;
    trialsByFactor.set(factor, trial);
    simulatedSeconds += durationSeconds;
    return {
      trial,
      hasPassed: trial.targetResults.every((j) => j.isMetAsSimulated || j.target.kind === 'cost'),
    };
  };
  let { low, high, failingStep } = bracketLimit(runAtFactor);
  let confirmingSeedCount = 1;
  try {
    for (let attempt = 1; low > 0 && confirmingSeedCount < TRIAL_SEED_COUNT; attempt++) {
      const step = runAtFactor(low, options.seed + (attempt % TRIAL_SEED_COUNT), shouldStopSearch);
      if (step.hasPassed) confirmingSeedCount++;
      // If the outcome is random over a wide range, small steps would never leave that range.
      else
        [high, failingStep, confirmingSeedCount, low] = [
          low,
          step,
          0,
          low < 1 / MAX_LOAD_FACTOR ? 0 : low / (attempt < 2 * TRIAL_SEED_COUNT ? SEARCH_PRECISION : 2),
        ];
    }
  } catch (error) {
    if (!(error instanceof DesignTrialTimeoutError && shouldStopSearch)) throw error;
  }
  // A load test sets the load itself, so it does not matter that the load is below a throughput target.
  const doubt = (trialsByFactor.get(low) ?? failingStep.trial).targetResults.find(
    ({ isInDoubt, target }) => isInDoubt && target.kind !== 'cost' && target.kind !== 'throughput',
  )?.reason;
  return {
    ...(doubt !== undefined && { doubt }),
    maxPassingRate: baseRate * low,
    confirmingSeedCount,
    ...(!failingStep.hasPassed && { minFailingRate: baseRate * high }),
    trial: failingStep.trial,
    summary: summarizeDesignTrial(failingStep.trial),
    runCount,
    simulatedSeconds,
  };
}

interface LoadTestStep {
  readonly trial: MultiSeedDesignTrial;
  readonly hasPassed: boolean;
}

/**
 * Brackets the limit as multiples of the design's traffic. The design passes at `low` (0 if it never passes),
 * and `failingStep` is the run at `high`.
 */
function bracketLimit(runAtFactor: (factor: number) => LoadTestStep): {
  low: number;
  high: number;
  failingStep: LoadTestStep;
} {
  let low = 0;
  let high = 1;
  let failingStep = runAtFactor(1);
  if (failingStep.hasPassed) {
    while (failingStep.hasPassed && high < MAX_LOAD_FACTOR) {
      low = high;
      high *= 2;
      failingStep = runAtFactor(high);
    }
  } else {
    for (let factor = 0.5; factor > 1 / MAX_LOAD_FACTOR; factor /= 2) {
      const step = runAtFactor(factor);
      if (step.hasPassed) {
        low = factor;
        break;
      }
      high = factor;
      failingStep = step;
    }
  }
  while (!failingStep.hasPassed && low > 0 && high / low > SEARCH_PRECISION) {
    const middle = Math.sqrt(low * high);
    const step = runAtFactor(middle);
    if (step.hasPassed) low = middle;
    else {
      high = middle;
      failingStep = step;
    }
  }
  return { low, high, failingStep };
}
