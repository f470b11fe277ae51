/** The results reported for a submission, both during and after grading. */
import type { RunConfig } from '@quorum/sim';
import type { FailureDiagnosis } from './diagnosis.ts';
import type { SkippedCheck } from './exercise.ts';
import type { RepeatedActivity, SubmissionStackFrame } from './program.ts';
import type { FailureExplanation, TracedRun } from './tasks.ts';

export interface SubmissionGrade {
  readonly exercise: string;
  /**
   * `error` means that the submission cannot be graded, and `detail` says why. Internal errors are thrown
   * instead.
   */
  readonly verdict: 'pass' | 'fail' | 'error';
  /**
   * False if the request asked for fewer runs than a full grade has. A `pass` then says nothing about the
   * other runs.
   */
  readonly complete: boolean;
  /** The last stage that counts. Later stages stay locked until it passes. */
  readonly stage: string;
  /** The stages in which every run passed. */
  readonly done: readonly string[];
  readonly property: string | null;
  /** The first seed of that stage that did not pass. */
  readonly seed: number | null;
  /** How many runs passed, out of `seeds`, across the stages that count. */
  readonly passed: number;
  readonly seeds: number;
  readonly stages: readonly GradingStageRunCounts[];
  readonly detail: string;
  /** The line of the submitted file that caused an error. */
  readonly line?: number;
  /** The submission's own frames at the time of an error, innermost first. */
  readonly stack?: readonly SubmissionStackFrame[];
  /** The messages and timers that kept repeating in a run that reached a limit or made no progress. */
  readonly livelock?: readonly RepeatedActivity[];
  readonly failure?: GradingPropertyViolation;
  /** How many runs failed each check. A run counts against only the first check that it fails. */
  readonly failedRunsByCheck?: Readonly<Record<string, number>>;
  /** The checks that the submission did not enable, or that no run put to the test. */
  readonly skippedChecks?: readonly SkippedCheck[];
}

/**
 * The runs of one stage: how many passed, how many have completed (`judged`), and how many there are in total
 * (`seeds`).
 */
export interface GradingStageRunCounts {
  readonly stage: string;
  readonly passed: number;
  readonly judged: number;
  readonly seeds: number;
}

/** The run counts of the stage in progress. */
export interface GradingProgress extends GradingStageRunCounts {
  readonly failure?: GradingPropertyViolation;
  /** The grade if grading ended now. Its failure may still be replaced by one from an earlier stage. */
  readonly gradeSoFar: SubmissionGrade;
  /** About how long the rest of the grading will take. It is absent until enough runs have been timed. */
  readonly remainingMs?: number;
}

/**
 * A property violation. It is reported as soon as it is found, and the optional fields are added once it has
 * been shrunk and rendered.
 */
export interface GradingPropertyViolation extends Partial<RenderedGradingViolation> {
  readonly seed: number;
  readonly property: string;
  readonly detail: string;
  /** The run config, shrunk to the fewest faults that still cause the violation. */
  readonly runConfig?: RunConfig;
  /** False if the submission behaves differently when given the same events again. */
  readonly isDeterministic?: boolean;
  readonly diagnosis?: FailureDiagnosis | undefined;
}

export interface RenderedGradingViolation extends Omit<FailureExplanation, 'view'> {
  /** A PNG timeline of the events that led to the violation. */
  readonly picture: Uint8Array;
}

/**
 * Returns the run that shows a grade's failure: the shrunk run for a failed check, or the seed that ended in an
 * error. Returns undefined for a pass, or for an error that belongs to no run, such as a syntax error.
 */
export function getFailingRun({ stage, seed, failure }: SubmissionGrade): TracedRun | undefined {
  if (failure?.runConfig) return { runConfig: failure.runConfig, property: failure.property };
  return seed === null ? undefined : { stage, seed };
}
