/** Grades and records submissions, and loads their failing runs, for both chat and the web app. */

import { validateAndResolveRunConfig } from '@quorum/sim';
import { getElementOrThrow, InvalidInputError } from '@quorum/util';
import { UserError } from '../../bot/command.ts';
import { getCurrentRequester } from '../../chat/request-context.ts';
import {
  type CodingExercise,
  type GradingListeners,
  getFailingRun,
  loadExercise,
  type SubmissionGrade,
} from '../../grader/index.ts';
import type { SubmissionLanguage, SubmittedCode } from '../../grader/language.ts';
import { JobTimeoutError } from '../../infra/workers/errors.ts';
import { publishedSolutionJob } from './jobs.ts';
import { type ScoredAttempt, saveAttemptAndAwardPoints } from './scoring.ts';
import type { ExerciseContext, ExerciseServices } from './services.ts';
import { MAX_SAVED_FAILED_RUNS } from './store/exercise-attempts.ts';

type SubmissionOutcome = { readonly grade: SubmissionGrade } & (
  | { readonly status: 'recorded'; readonly scored: ScoredAttempt }
  /** The code is a copy of a published solution. */
  | { readonly status: 'published' }
  /** The learner erased their data during grading. */
  | { readonly status: 'erased' }
);

export const ERASED_DURING_GRADING_NOTICE =
  'You erased your data while the tests were running, so this result wasn’t saved.';

/** Returns the index of the last stage whose instructions the learner can read. */
export async function findCurrentStageIndex(
  { id, stages }: CodingExercise,
  { store, learner }: ExerciseContext,
): Promise<number> {
  const passedCounts = (await store.exerciseAttempts.listByLearner(learner.id))
    .filter(({ exercise }) => exercise === id)
    .map(({ passedStageIds }) => passedStageIds.length);
  return Math.min(Math.max(0, ...passedCounts), stages.length - 1);
}

/** Returns the grade of only the stages before the one that failed. */
const omitFailedStage = (grade: SubmissionGrade): SubmissionGrade => ({
  ...grade,
  verdict: 'pass',
  failure: undefined,
  failedRunsByCheck: undefined,
  stages: grade.stages.filter(({ stage }) => stage !== grade.stage),
});

/** Grades the code on the first run of the learner's current stage, and traces that run. It records nothing. */
export async function runExample(exercise: CodingExercise, code: SubmittedCode, context: ExerciseContext) {
  const stageIndex = await findCurrentStageIndex(exercise, context);
  const example = { stage: getElementOrThrow(exercise.stages, stageIndex).id, seed: 1 };
  const submission = { ...code, exercise: exercise.id };
  const grade = await context.grading.grade({ ...submission, ...example });
  const run = grade.verdict === 'pass' ? example : getFailingRun(grade);
  return {
    stageNumber: stageIndex + 1,
    grade,
    trace: run ? await context.grading.trace(submission, run) : [],
  };
}

/**
 * Grades the code, saves the attempt and awards its points. Progress updates leave out a failure in a stage that is
 * still locked. An internal error is thrown, and records nothing.
 */
export async function gradeAndRecordSubmission(
  exercise: CodingExercise,
  code: SubmittedCode,
  context: ExerciseContext,
  listeners: GradingListeners,
): Promise<SubmissionOutcome> {
  const { source, language = 'typescript' } = code;
  const stageIndex = await findCurrentStageIndex(exercise, context);
  const hasFailedLockedStage = ({ verdict, stage }: SubmissionGrade) =>
    verdict !== 'pass' && exercise.stages.findIndex(({ id }) => id === stage) > stageIndex;
  const grade = await context.grading.grade({
    ...code,
    exercise: exercise.id,
    onStart: listeners.onStart,
    onProgress: (progress) =>
      listeners.onProgress?.(
        hasFailedLockedStage(progress.gradeSoFar)
          ? { ...progress, failure: undefined, gradeSoFar: omitFailedStage(progress.gradeSoFar) }
          : progress,
      ),
  });
  // If grading was canceled before the current stage was decided, there is nothing to hold against the learner.
  if (hasFailedLockedStage(grade) && grade.done.length <= stageIndex)
    getCurrentRequester().signal?.throwIfAborted();
  // A published solution passes, so code that fails differs from it in more than its looks.
  if (grade.verdict === 'pass' && (await isCopy(exercise, code, context)))
    return { status: 'published', grade };
  // Grading can take minutes, during which the learner may have been merged with another or erased.
  const learner = await context.store.learners.find(context.user);
  // A merge keeps the older id, so a newer one belongs to someone who started over.
  if (!learner || learner.id > context.learner.id) return { status: 'erased', grade };
  const runConfig = grade.failure?.runConfig;
  const scored = await saveAttemptAndAwardPoints(
    exercise,
    {
      language,
      isGradedLocally: false,
      verdict: grade.verdict,
      passedStageIds: grade.done,
      violatedProperty: grade.property,
      passedRunCount: grade.passed,
      runCount: grade.seeds,
    },
    { ...context, learner },
    runConfig && { source, runConfig },
  );
  return { status: 'recorded', grade, scored };
}

/** If the comparison takes too long, the code counts as the learner's own. */
const isCopy = (
  { id }: CodingExercise,
  code: SubmittedCode,
  { workers }: ExerciseServices,
): Promise<boolean> =>
  workers.run(publishedSolutionJob, { exerciseId: id, code }).catch((error) => {
    if (error instanceof JobTimeoutError) return false;
    throw error;
  });

export const NOT_REPRODUCIBLE_MESSAGE =
  'That failure could not be reproduced. Either the exercise’s tests have changed since then or the solution is nondeterministic. Earlier passes and points are not affected. Submit the code again for a current result.';

/** @throws UserError if the run is no longer saved, or this server can no longer reproduce it. */
export async function loadFailedRun(id: string, { store, grading }: ExerciseServices) {
  const attempt = await store.exerciseAttempts.get(id);
  if (!attempt?.reproCase || attempt.violatedProperty === null)
    throw new UserError(
      `That run is no longer available. Only a learner’s last ${MAX_SAVED_FAILED_RUNS} failing runs are saved for each exercise. Submit the same file again to reproduce it.`,
    );
  const exercise = await loadExercise(attempt.exercise);
  const { reproCase } = attempt;
  const property = attempt.violatedProperty;
  const language = attempt.language as SubmissionLanguage;
  if (language === 'java' && (await grading.getJavaUnavailableReason()))
    throw new UserError(
      'This server can no longer run Java. Use `quorum grade` to reproduce the run locally.',
    );
  try {
    validateAndResolveRunConfig(exercise.grader.scenario, reproCase.runConfig);
  } catch (error) {
    // The run names a preset, setting or node that the exercise no longer has.
    throw error instanceof InvalidInputError ? new UserError(NOT_REPRODUCIBLE_MESSAGE) : error;
  }
  return {
    exercise,
    attempt,
    code: { exercise: exercise.id, source: reproCase.source, language },
    run: { runConfig: reproCase.runConfig, property },
  };
}
