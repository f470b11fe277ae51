import type { MonthlyCostEstimate } from '@quorum/sim/aws/cost';
import {
  formatCountWithNoun,
  formatRequestRate,
  formatRoundedCount,
  getElementOrThrow,
  InvalidInputError,
  truncateAtWord,
} from '@quorum/util';
import { type Design, isFailureTarget } from '../model/design.ts';
import type { DesignRunConfig } from '../model/run-config.ts';
import type { DesignDiagnostic, DesignStaticCheckIssue } from '../text/diagnostic.ts';
import { describeDefaultedSettings } from '../text/format.ts';
import { parseDesign } from '../text/parse.ts';
import { withdrawMissesFromDefaults } from './assumed-defaults.ts';
import { describeRequestRate } from './changing-traffic.ts';
import { type DesignFix, findDesignFixes } from './fixes.ts';
import { findMaxSustainableLoad } from './load-test.ts';
import { buildDesignMeasurements, type DesignMeasurements } from './measurements.ts';
import { describeSample } from './sampling.ts';
import { runStaticDesignChecks } from './static-checks.ts';
import {
  collectDesignRunWarnings,
  type DesignTrialSummary,
  type DesignVerdict,
  qualifyHeadline,
  summarizeDesignTrial,
} from './summary.ts';
import { runTrialForAllTargets } from './survival.ts';
import type { DesignTargetReport } from './targets.ts';
import { chooseSimulationSeconds, type MultiSeedDesignTrial, TRIAL_SEED_COUNT } from './trial.ts';
import { findWorstDesignFault } from './worst-fault.ts';

/** A request to the design lab. It is plain data so that it can be passed between threads. */
export type DesignLabRequest =
  /**
   * Runs and evaluates the design. With `shouldFindFixes`, it also searches for changes that meet any missed targets.
   */
  | { readonly kind: 'run'; readonly runConfig: DesignRunConfig; readonly shouldFindFixes: boolean }
  /** Runs both designs on the same arrivals. */
  | {
      readonly kind: 'compare';
      readonly runConfig: DesignRunConfig;
      readonly otherRunConfig: DesignRunConfig;
    }
  /** Injects the most damaging fault. */
  | { readonly kind: 'worst-fault'; readonly runConfig: DesignRunConfig }
  /** Finds the load at which the first target is missed. */
  | { readonly kind: 'load-test'; readonly runConfig: DesignRunConfig };

/**
 * The user-facing results for one design. This is the output of `design --format json`, so its field names
 * are public.
 */
export interface DesignReport extends DesignMeasurements {
  readonly title: string;
  readonly headline: string;
  readonly verdict?: DesignVerdict;
  readonly targets: readonly DesignTargetReport[];
  readonly cost: MonthlyCostEstimate;
  /** The parser's diagnostics on what it assumed, corrected or ignored, by line. */
  readonly diagnostics: readonly DesignDiagnostic[];
  readonly problems: readonly DesignStaticCheckIssue[];
  /** Warnings about things that the run revealed but no target covers. */
  readonly warnings: readonly string[];
  /** Changes that met every target under every seed, each with the full text of the changed design. */
  readonly fixes: readonly DesignFix[];
  /** The number of candidate changes that were simulated. */
  readonly testedChangeCount: number;
  /** The search for fixes ran out of time. */
  readonly isFixSearchIncomplete?: true;
  /** Describes the load, seeds and duration of the run. */
  readonly load: string;
  /** The defaulted settings, with one line per component, such as `shop: concurrency 32, queue of 100`. */
  readonly defaultedSettings: readonly string[];
  /** In a load test, something that could change the maximum throughput is in doubt. */
  readonly isLimitUndetermined?: true;
  /** The run config that includes the fault, if the lab chose the fault. */
  readonly faultRunConfig?: DesignRunConfig;
}

/** An evaluated run with everything that its diagram needs. */
export interface EvaluatedDesignRun {
  readonly design: Design;
  readonly trial: MultiSeedDesignTrial;
  readonly summary: DesignTrialSummary;
  readonly report: DesignReport;
}

type StopCondition = () => boolean;
const neverStop: StopCondition = () => false;

export interface ParsedDesignWithIssues {
  readonly design: Design;
  readonly diagnostics: readonly DesignDiagnostic[];
  /** The problems that the static checks found. */
  readonly problems: readonly DesignStaticCheckIssue[];
}

/**
 * Parses a design and runs the static checks.
 *
 * @throws InvalidInputError if the text contains no recognizable design.
 */
export function parseAndCheckDesign(text: string): ParsedDesignWithIssues {
  const { design, diagnostics } = parseDesign(text);
  if (design !== undefined) return { design, diagnostics, problems: runStaticDesignChecks(design) };
  throw new InvalidInputError(
    formatIssues(diagnostics) ||
      'No design was found in this text. Write one component per line, such as `api: service`.',
  );
}

/**
 * Parses a design that is about to be simulated.
 *
 * @throws InvalidInputError if it cannot run. The message includes unrecognized lines, which may contain what is
 *   missing.
 */
export function parseRunnableDesign(text: string): ParsedDesignWithIssues {
  const checked = parseAndCheckDesign(text);
  const blockers = checked.problems.filter((problem) => problem.isBlocking);
  if (blockers.length > 0)
    throw new InvalidInputError(
      formatIssues([...blockers, ...checked.diagnostics.filter(({ kind }) => kind === 'unrecognized')]),
    );
  return checked;
}

/** A diagnostic that lists every component of a large diagram would otherwise fill several chat messages. */
const MAX_ISSUE_LENGTH = 700;

/** Formats a problem or diagnostic as `Line 3: … Try …`, with the corrected line if there is one. */
export function formatDesignIssue(issue: DesignStaticCheckIssue | DesignDiagnostic): string {
  const suggestion = 'suggestion' in issue && issue.suggestion ? ` Try \`${issue.suggestion}\`.` : '';
  return `${issue.line === undefined ? '' : `Line ${issue.line}: `}${truncateAtWord(issue.message, MAX_ISSUE_LENGTH)}${suggestion}`;
}

/** The maximum number of problems and diagnostics in one reply. */
export const MAX_REPORTED_DESIGN_ISSUES = 8;

const formatIssues = (issues: readonly (DesignStaticCheckIssue | DesignDiagnostic)[]): string =>
  issues.slice(0, MAX_REPORTED_DESIGN_ISSUES).map(formatDesignIssue).join('\n');

export interface DesignRunOptions {
  /** Whether to search for fixes when targets are missed. */
  readonly shouldFindFixes?: boolean;
  /**
   * Returns true when the search should stop and return what it has found. Without it, the search runs to
   * completion.
   */
  readonly shouldStopSearch?: StopCondition;
  readonly shouldAbort?: StopCondition;
}

/**
 * Runs a design under several seeds and evaluates its targets.
 *
 * @throws InvalidInputError if the design cannot run.
 * @throws DesignTrialTimeoutError if `shouldAbort` returns true.
 * @example
 * const { report } = simulateAndEvaluateDesign({ text, seed: 1, faults: [] }, { shouldFindFixes: true });
 */
export function simulateAndEvaluateDesign(
  { text, seed, faults, seconds }: DesignRunConfig,
  { shouldFindFixes = false, shouldStopSearch, shouldAbort = neverStop }: DesignRunOptions = {},
): EvaluatedDesignRun {
  const checked = parseRunnableDesign(text);
  const { design } = checked;
  const options = { seed, faults, shouldAbort, ...(seconds !== undefined && { seconds }) };
  const trial = withdrawMissesFromDefaults(runTrialForAllTargets(design, options), options);
  const summary = summarizeDesignTrial(trial);
  // A fix for a miss that is itself in doubt might solve a problem that the author's system does not have.
  const needsFix = trial.targetResults.some((one) => !one.isMetAsSimulated && !one.isInDoubt);
  const fixSearch =
    shouldFindFixes && needsFix
      ? findDesignFixes(trial, {
          ...options,
          ...(shouldStopSearch && { shouldAbort: shouldStopSearch, allowsPartialResult: true }),
        })
      : { fixes: [], testedChangeCount: 0 };
  return buildEvaluatedRun(checked, trial, summary, {
    warnings: collectDesignRunWarnings(trial),
    ...fixSearch,
    ...(shouldStopSearch?.() && { isFixSearchIncomplete: true }),
  });
}

const buildEvaluatedRun = (
  { design, diagnostics, problems }: ParsedDesignWithIssues,
  trial: MultiSeedDesignTrial,
  summary: DesignTrialSummary,
  overrides: Partial<DesignReport>,
): EvaluatedDesignRun => ({
  design,
  trial,
  summary,
  report: {
    title: design.title,
    headline: summary.headline,
    ...(summary.verdict && { verdict: summary.verdict }),
    targets: trial.targetResults.map(({ description, verdict, reason, observed, measured }) => ({
      description,
      verdict,
      ...(reason !== undefined && { reason }),
      observed,
      ...(measured && { measured }),
    })),
    ...buildDesignMeasurements(design, trial.runs[0], summary.analysis),
    cost: trial.cost,
    diagnostics,
    problems,
    defaultedSettings: describeDefaultedSettings(design),
    warnings: [],
    fixes: [],
    testedChangeCount: 0,
    load: describeLoad(trial),
    ...overrides,
  },
});

/** These runs are short because every candidate fault needs a run of its own. */
const MAX_WEAKEST_RUN_SECONDS = 60;

/** Runs a design with its most damaging fault. */
export function runDesignWithWorstFault(
  { text, seed }: DesignRunConfig,
  shouldAbort: StopCondition = neverStop,
): EvaluatedDesignRun {
  const checked = parseRunnableDesign(text);
  const { design } = checked;
  const seconds = Math.min(MAX_WEAKEST_RUN_SECONDS, chooseSimulationSeconds(design, []));
  const fault = findWorstDesignFault(design, { seed, seconds, shouldAbort });
  const faultRunConfig = { text, seed, seconds, faults: [fault] };
  const trial = runTrialForAllTargets(design, { seed, seconds, faults: [fault], shouldAbort });
  return buildEvaluatedRun(checked, trial, summarizeDesignTrial(trial), { faultRunConfig });
}

/** Returns text such as `450/s for 120 s, seeds 1–5`. */
function describeLoad({ design, runs }: MultiSeedDesignTrial): string {
  const sample = describeSample(runs[0]);
  const [first, last] = [runs[0].seed, getElementOrThrow(runs, -1).seed];
  return `${describeRequestRate(design)} for ${runs[0].seconds} s, seed${first === last ? ` ${first}` : `s ${first}–${last}`}${sample === undefined ? '' : `, ${sample}`}`;
}

/**
 * Finds the highest load that a design sustains. The returned run is the one in which the first target was
 * missed.
 */
export function runDesignLoadTest(
  { text, seed, faults }: DesignRunConfig,
  { shouldAbort = neverStop, shouldStopSearch }: DesignRunOptions = {},
): EvaluatedDesignRun {
  const checked = parseRunnableDesign(text);
  const { design } = checked;
  if (
    design.targets.every(
      (target) => target.kind === 'cost' || target.kind === 'unrecognized' || isFailureTarget(target),
    )
  )
    throw new InvalidInputError(
      'A load test needs an SLO that depends on traffic. Add a line such as `availability 99.9%` or `p99 < 300 ms`.',
    );
  const result = findMaxSustainableLoad(design, { seed, faults, shouldAbort }, shouldStopSearch);
  const { trial, maxPassingRate, minFailingRate } = result;
  const finding =
    minFailingRate === undefined
      ? `The design meets its SLOs at ${formatRequestRate(maxPassingRate)}, the highest load tested`
      : maxPassingRate === 0
        ? `The design misses an SLO even at ${formatRequestRate(minFailingRate)}. ${result.summary.finding}`
        : `Maximum throughput is ${formatRequestRate(maxPassingRate)}. The design misses an SLO at ${formatRequestRate(minFailingRate)}. ${result.summary.finding}`;
  const confidenceNote =
    maxPassingRate === 0
      ? ''
      : `, confirmed with ${result.confirmingSeedCount < TRIAL_SEED_COUNT ? `${result.confirmingSeedCount} of ${TRIAL_SEED_COUNT} seeds before time ran out` : `${TRIAL_SEED_COUNT} seeds`}`;
  const load = `${formatCountWithNoun(result.runCount, 'run')} (${formatRoundedCount(result.simulatedSeconds)} s simulated)${confidenceNote}`;
  const summary: DesignTrialSummary =
    result.doubt === undefined
      ? { ...result.summary, headline: finding }
      : {
          ...result.summary,
          headline: qualifyHeadline(finding, result.doubt),
          verdict: { status: 'undetermined', isMet: false, description: 'limit undetermined' },
        };
  return buildEvaluatedRun(checked, trial, summary, {
    load,
    ...(result.doubt !== undefined && { isLimitUndetermined: true }),
  });
}
