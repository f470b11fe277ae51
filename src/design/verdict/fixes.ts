import { AWS_PRICES } from '@quorum/sim/aws/prices';
import { sumBy } from 'es-toolkit/math';
import { isFailureTarget } from '../model/design.ts';
import { formatDesign } from '../text/format.ts';
import { parseDesign } from '../text/parse.ts';
import { canDoubtAffectTarget } from './doubts.ts';
import { findMachineDoubts } from './machine-limits.ts';
import { proposeDesignChanges } from './remedies/index.ts';
import type { CandidateDesignChange } from './remedies/remedy.ts';
import { runStaticDesignChecks } from './static-checks.ts';
import { computeSuccessRate } from './summary.ts';
import { runTrialForAllTargets } from './survival.ts';
import {
  type DesignTrialOptions,
  DesignTrialTimeoutError,
  type MultiSeedDesignTrial,
  TRIAL_SEED_COUNT,
} from './trial.ts';

/** A change that met every target under every seed. The field names appear in the JSON output. */
export interface DesignFix {
  /** What to change, such as `orders: 0 → 2 replicas`. */
  readonly description: string;
  /** The full text of the changed design. */
  readonly text: string;
  /** What the change gives up, in a few words. */
  readonly tradeOff: string;
  /** The change in the estimated monthly cost, in US dollars. It is negative for a saving. */
  readonly extraDollars: number;
}

export interface DesignFixSearchResult {
  readonly fixes: readonly DesignFix[];
  /** The number of candidate changes that were simulated. */
  readonly testedChangeCount: number;
}

/** Each suggested fix gets its own button. */
const MAX_FIXES = 3;
/** The maximum number of changes that are combined when no single change is enough. */
const MAX_SEARCH_DEPTH = 3;

/**
 * Searches for changes that make a design meet its targets by simulating each candidate. If no single change
 * works, it keeps the one that comes closest and addresses the next bottleneck. With `allowsPartialResult`,
 * running out of time returns the fixes found so far instead of throwing.
 */
export function findDesignFixes(
  trial: MultiSeedDesignTrial,
  options: DesignTrialOptions & { readonly allowsPartialResult?: boolean },
): DesignFixSearchResult {
  const result: FixSearchProgress = { fixes: [], testedChangeCount: 0 };
  try {
    search(trial, options, result);
  } catch (error) {
    if (!(error instanceof DesignTrialTimeoutError && options.allowsPartialResult)) throw error;
  }
  return result;
}

interface FixSearchProgress {
  readonly fixes: DesignFix[];
  testedChangeCount: number;
}

/** A design, together with the changes that led to it from the original. */
interface FixSearchStep {
  readonly changes: readonly CandidateDesignChange[];
  readonly trial: MultiSeedDesignTrial;
}

function search(
  original: MultiSeedDesignTrial,
  options: DesignTrialOptions,
  result: FixSearchProgress,
): void {
  let base: FixSearchStep = { changes: [], trial: original };
  for (let depth = 0; depth < MAX_SEARCH_DEPTH; depth++) {
    let best = base;
    for (const series of proposeDesignChanges(base.trial)) {
      for (const change of series) {
        // The text is what the user receives, so the text is what must be proven.
        const text = formatDesign(change.design);
        const { design } = parseDesign(text);
        if (design === undefined || runStaticDesignChecks(design).some(({ isBlocking }) => isBlocking))
          continue;
        const changes = [...base.changes, change];
        const simulate = (seedCount: number) => ({
          changes,
          trial: runTrialForAllTargets(design, { ...options, seedCount }),
        });
        result.testedChangeCount++;
        let step = simulate(1);
        if (isFixed(step, original)) step = simulate(options.seedCount ?? TRIAL_SEED_COUNT);
        if (isFixed(step, original)) {
          result.fixes.push(createFix(step, text, original));
          break;
        }
        // The score cannot see progress toward surviving a loss, so the first remedy for that is always kept.
        const isFirstStepToSurvival = best === base && missesSurvivalTarget(base.trial);
        if (
          isFirstStepToSurvival ||
          measureShortfall(step.trial) < measureShortfall(best.trial) - MIN_PROGRESS
        )
          best = step;
      }
      if (result.fixes.length === MAX_FIXES) return;
    }
    if (result.fixes.length > 0 || best === base) return;
    base = best;
  }
}

const missesSurvivalTarget = ({ targetResults }: MultiSeedDesignTrial): boolean =>
  targetResults.some(({ target, isMetAsSimulated }) => isFailureTarget(target) && !isMetAsSimulated);

const createFix = (
  { changes, trial }: FixSearchStep,
  text: string,
  original: MultiSeedDesignTrial,
): DesignFix => ({
  description: changes.map(({ description }) => description).join('; '),
  text,
  tradeOff: [...new Set(changes.map(({ tradeOff }) => tradeOff))].join('; '),
  extraDollars: computeExtraDollars(original, trial),
});

/**
 * A fix answers more requests and so sends more data, but that is the price of the traffic and not of the fix.
 * Internet transfer counts only if the fix adds a CDN, which replaces it.
 */
function computeExtraDollars(before: MultiSeedDesignTrial, after: MultiSeedDesignTrial): number {
  const countCdns = ({ design }: MultiSeedDesignTrial) =>
    design.components.filter(({ kind }) => kind === 'cdn').length;
  const addsCdn = countCdns(after) > countCdns(before);
  const sumDollars = ({ cost }: MultiSeedDesignTrial) =>
    sumBy(
      cost.lines.filter(
        ({ description }) =>
          addsCdn ||
          ![AWS_PRICES['transfer.internet'].description, AWS_PRICES['cloudfront.data'].description].includes(
            description,
          ),
      ),
      ({ dollars }) => dollars,
    );
  return sumDollars(after) - sumDollars(before);
}

/** A fix may fail this many more requests (0 to 1) than the original, which allows for chance. */
const SUCCESS_RATE_TOLERANCE = 0.01;
/** A queue that ends a run with this share of its messages unprocessed is not keeping up. */
const MAX_UNPROCESSED_SHARE = 0.2;

/** Meeting the targets is not enough if a change only hides the failure where no target looks. */
function isFixed({ changes, trial }: FixSearchStep, original: MultiSeedDesignTrial): boolean {
  const [run] = trial.runs;
  const failsMore = computeSuccessRate(run) < computeSuccessRate(original.runs[0]) - SUCCESS_RATE_TOLERANCE;
  const isRealistic = !findMachineDoubts(trial.design, trial.runs).some((doubt) =>
    trial.design.targets.some((target) => canDoubtAffectTarget(trial.design, doubt, target)),
  );
  return (
    trial.targetResults.every(({ isMetAsSimulated }) => isMetAsSimulated) &&
    isRealistic &&
    (!failsMore || changes.some(({ shedsLoad }) => shedsLoad)) &&
    measureUnprocessedShare(trial) <= MAX_UNPROCESSED_SHARE
  );
}

const measureUnprocessedShare = ({ runs: [run] }: MultiSeedDesignTrial): number =>
  Math.max(
    0,
    ...run.components.map(({ messages, requestCount }) =>
      messages ? (messages.remaining + messages.deadLettered + messages.lost) / Math.max(1, requestCount) : 0,
    ),
  );

/** A later or larger change replaces the closest one so far only if it is clearly closer. */
const MIN_PROGRESS = 0.02;
/** Halving the latency counts about as much as answering 7% more of the requests. */
const LATENCY_WEIGHT = 0.1;

/** Scores how far a design is from its targets. Errors, backlog and latency rank those that miss equally many. */
function measureShortfall(trial: MultiSeedDesignTrial): number {
  const [run] = trial.runs;
  const unmet = trial.targetResults.filter(({ isMetAsSimulated }) => !isMetAsSimulated).length;
  const p99 = Math.max(1, ...run.clients.map(({ latency }) => latency.p99));
  return (
    unmet +
    (1 - computeSuccessRate(run)) +
    Math.min(1, measureUnprocessedShare(trial)) +
    LATENCY_WEIGHT * Math.log(p99)
  );
}
