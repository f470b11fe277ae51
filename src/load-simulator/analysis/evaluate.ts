import type { MonthlyCostEstimate } from '@quorum/sim/aws/cost';
import { getElementOrThrow, InvalidInputError, truncateAtWord } from '@quorum/util';
import type { Design } from '../model/design.ts';
import type { DesignRunConfig } from '../model/run-config.ts';
import { describeDefaultedSettings } from '../text/defaults.ts';
import type { DesignDiagnostic, DesignStaticCheckIssue } from '../text/diagnostic.ts';
import { parseDesign } from '../text/parse.ts';
import { describeRequestRate } from './changing-traffic.ts';
import { buildDesignMeasurements, type DesignMeasurements } from './measurements.ts';
import { runStaticDesignChecks } from './static-checks.ts';
import {
  collectDesignRunWarnings,
  type DesignOutcome,
  type DesignTrialSummary,
  summarizeDesignTrial,
} from './summary.ts';
import type { DesignTargetReport } from './targets.ts';
import { type DesignTrialOptions, type MultiSeedDesignTrial, runMultiSeedDesignTrial } from './trial.ts';

/**
 * The user-facing results for one design. This is the output of `design --format json`, so its field names
 * are public.
 */
export interface DesignReport extends DesignMeasurements {
  readonly title: string;
  readonly headline: string;
  readonly verdict?: DesignOutcome;
  readonly targets: readonly DesignTargetReport[];
  readonly cost: MonthlyCostEstimate;
  /** The parser's diagnostics on what it assumed, corrected or ignored, by line. */
  readonly diagnostics: readonly DesignDiagnostic[];
  readonly problems: readonly DesignStaticCheckIssue[];
  /** Warnings about things that the run revealed but no target covers. */
  readonly warnings: readonly string[];
  /** Describes the load, seeds and duration of the run. */
  readonly load: string;
  /** The defaulted settings, with one line per component, such as `shop: concurrency 32, queue of 100`. */
  readonly defaultedSettings: readonly string[];
}

/** An evaluated run with everything that its diagram needs. */
export interface EvaluatedDesignRun {
  readonly design: Design;
  readonly trial: MultiSeedDesignTrial;
  readonly summary: DesignTrialSummary;
  readonly report: DesignReport;
}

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
const MAX_REPORTED_DESIGN_ISSUES = 8;

const formatIssues = (issues: readonly (DesignStaticCheckIssue | DesignDiagnostic)[]): string =>
  issues.slice(0, MAX_REPORTED_DESIGN_ISSUES).map(formatDesignIssue).join('\n');

export type DesignRunLimits = Pick<DesignTrialOptions, 'shouldAbort'>;

/**
 * Runs a design under several seeds and evaluates its targets.
 *
 * @throws InvalidInputError if the design cannot run.
 * @throws BudgetExhaustedError if `shouldAbort` returns true.
 * @example
 * const { report } = simulateAndEvaluateDesign({ text, seed: 1, faults: [] });
 */
export function simulateAndEvaluateDesign(
  { text, seed, faults, seconds }: DesignRunConfig,
  { shouldAbort }: DesignRunLimits = {},
): EvaluatedDesignRun {
  const { design, diagnostics, problems } = parseRunnableDesign(text);
  const trial = runMultiSeedDesignTrial(design, { seed, faults, seconds, shouldAbort });
  const summary = summarizeDesignTrial(trial);
  const report: DesignReport = {
    title: design.title,
    headline: summary.headline,
    ...(summary.outcome && { verdict: summary.outcome }),
    targets: trial.targetResults.map(({ description, status, reason, observed, measured }) => ({
      description,
      verdict: status,
      ...(reason !== undefined && { reason }),
      observed,
      ...(measured && { measured }),
    })),
    ...buildDesignMeasurements(design, trial.runs[0], summary.analysis),
    cost: trial.cost,
    diagnostics,
    problems,
    defaultedSettings: describeDefaultedSettings(design),
    warnings: collectDesignRunWarnings(trial),
    load: describeLoad(trial),
  };
  return { design, trial, summary, report };
}

/** Returns text such as `450/s for 120 s, seeds 1–5`. */
function describeLoad({ design, runs }: MultiSeedDesignTrial): string {
  const [first, last] = [runs[0].seed, getElementOrThrow(runs, -1).seed];
  return `${describeRequestRate(design)} for ${runs[0].seconds} s, seed${first === last ? ` ${first}` : `s ${first}–${last}`}`;
}
