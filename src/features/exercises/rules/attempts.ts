/** An attempt at an exercise, and what a learner's attempts add up to. */
import { formatCountWithNoun } from '@quorum/util';
import type { CodingExercise } from '../../../grader/index.ts';

/**
 * Few runs are saved, because a source file can be 500 kB and is useful only while its author is debugging.
 */
export const MAX_SAVED_FAILED_RUNS = 5;

export interface ExerciseAttempt {
  /** A short id that cannot be guessed from another. Anyone who has it can step through the failing run. */
  readonly id: string;
  readonly learner: number;
  readonly exercise: string;
  /** The id of the chat event that delivered the submission. */
  readonly event: string;
  readonly at: number;
  readonly language: string;
  /**
   * Whether it was graded on the learner's own machine. Such an attempt is labeled, and counts for neither
   * leaderboards nor the exam.
   */
  readonly isGradedLocally: boolean;
  /**
   * `error` means that the submission could not be graded. An internal error of the bot is not recorded as an
   * attempt.
   */
  readonly verdict: 'pass' | 'fail' | 'error';
  /** The ids of the stages that passed, in order. */
  readonly passedStageIds: readonly string[];
  /** The property that was violated, if any. */
  readonly violatedProperty: string | null;
  /** How many runs passed, out of the `runCount` that were run. */
  readonly passedRunCount: number;
  readonly runCount: number;
  /** The ids of questions related to the failure, for the next review. */
  readonly reviewQuestionIds: readonly string[];
}

export interface ScoredAttempt {
  readonly attempt: ExerciseAttempt;
  /** The position of this attempt among the learner's attempts at the exercise, starting at 1. */
  readonly attemptNumber: number;
  readonly points: number;
  /** Present if those points reached the weekly limit. */
  readonly pointsNotice?: string;
  /** Whether this attempt passed a stage that no earlier attempt had passed. */
  readonly hasUnlockedStage: boolean;
  /** Present if an earlier attempt got further. See `describeKeptPass`. */
  readonly keptPassNotice: string | undefined;
}

/**
 * Tells a learner that what they passed earlier stays passed, and why this attempt can fall short of it. Returns
 * undefined unless one of `attempts`, which are at the same exercise, got further than `attempt`.
 */
export function describeKeptPass(
  attempt: ExerciseAttempt,
  attempts: readonly ExerciseAttempt[],
): string | undefined {
  if (attempt.verdict === 'pass') return undefined;
  const isSolved = attempts.some(({ verdict }) => verdict === 'pass');
  const stageCount = Math.max(0, ...attempts.map(({ passedStageIds }) => passedStageIds.length));
  if (!isSolved && stageCount <= attempt.passedStageIds.length) return undefined;
  const achievement = isSolved
    ? 'solved this exercise'
    : `passed ${formatCountWithNoun(stageCount, 'stage')}`;
  return `You already ${achievement}, and you keep that pass and everything it earned. Results can differ because any edit to your code changes some of the runs that test it, and because the checks improve over time.`;
}

export interface ExerciseProgress {
  readonly exercise: CodingExercise;
  /** The learner's attempts, oldest first. */
  readonly attempts: readonly ExerciseAttempt[];
  /**
   * An attempt that solved the exercise, or else the one that passed the most stages. Ties go to one that the bot
   * graded, then to the one with more passing runs, then to the earliest.
   */
  readonly best?: ExerciseAttempt;
  /** How many stages were passed, whether graded by the bot or locally. The stage after them is unlocked. */
  readonly passedStageCount: number;
}

/** Returns whether the attempt passed a stage that none of the earlier attempts had passed. */
export const hasUnlockedStage = (attempt: ExerciseAttempt, { attempts }: ExerciseProgress): boolean =>
  attempts.find(({ passedStageIds }) => passedStageIds.length >= attempt.passedStageIds.length) === attempt &&
  attempt.passedStageIds.length > 0;
