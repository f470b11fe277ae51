/** Grades, records and replays submissions, for both chat and the web app. */
import { getElementOrThrow } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { refreshFormDraft } from '../../../bot/form-drafts.ts';
import { getCurrentRequester } from '../../../chat/request-context.ts';
import {
  type CodingExercise,
  type GradingListeners,
  getFailingRun,
  type SubmissionGrade,
} from '../../../grader/index.ts';
import type { SubmittedCode } from '../../../grader/language.ts';
import type { RunTraceLine } from '../../../grader/run-trace.ts';
import { decodeLocalGradeToken } from '../../../grader/submission-code.ts';
import type { TracedRun } from '../../../grader/tasks.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import type { FailingRun } from '../api.ts';
import { publishedSolutionJob } from '../jobs.ts';
import type { ScoredAttempt } from '../rules/attempts.ts';
import type { ExerciseContext, ExerciseServices } from '../services.ts';
import { listDraftNames } from '../views/forms.ts';
import { NOT_REPRODUCIBLE_MESSAGE } from '../views/grade.ts';
import { findCurrentStageIndex } from '../views/progress.ts';
import { excerptTraceForWeb } from '../views/workspace.ts';
import { saveAttemptAndAwardPoints } from './scoring.ts';

type SubmissionOutcome = { readonly grade: SubmissionGrade } & (
  | { readonly status: 'recorded'; readonly scored: ScoredAttempt }
  /** The code is a copy of a published solution. */
  | { readonly status: 'published' }
  /** The learner erased their data during grading. */
  | { readonly status: 'erased' }
);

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

/** @throws UserError if the run no longer fails. */
export async function replayFailingRun(
  code: SubmittedCode & { readonly exercise: string },
  run: TracedRun,
  { grading }: ExerciseServices,
): Promise<FailingRun> {
  const trace = await grading.trace(code, run);
  const failure = trace.at(-1);
  if (failure?.kind !== 'failure') throw new UserError(NOT_REPRODUCIBLE_MESSAGE);
  return {
    playback: await grading.recordPlayback(code, run),
    failedAtUs: failure.at,
    ...excerptTraceForWeb(trace),
  };
}

/**
 * Saves a submission code from chat or the web app as an attempt that earns no points.
 *
 * @throws InvalidInputError if the code is not valid for this exercise.
 */
export async function saveLocalGrade(
  exercise: CodingExercise,
  submissionCode: string,
  context: ExerciseContext,
): Promise<ScoredAttempt> {
  const { language, done, passed, seeds } = decodeLocalGradeToken(submissionCode, exercise);
  const isSolved = done.length === exercise.stages.length;
  return saveAttemptAndAwardPoints(
    exercise,
    {
      language,
      passedStageIds: done,
      passedRunCount: passed,
      runCount: seeds,
      isGradedLocally: true,
      verdict: isSolved ? 'pass' : 'fail',
      violatedProperty: null,
    },
    context,
  );
}

/** Call this before showing a button that opens one of the forms. */
export async function cacheSolutionForms(exerciseId: string, context: ExerciseContext): Promise<void> {
  for (const name of listDraftNames(exerciseId)) await refreshFormDraft(context.learner.id, name, context);
}

/** The result is worth sending without its trace, so a busy grader or a canceled request yields no lines. */
export async function traceFailure(
  code: SubmittedCode,
  grade: SubmissionGrade,
  { grading }: ExerciseServices,
): Promise<readonly RunTraceLine[]> {
  const run = getFailingRun(grade);
  if (!run) return [];
  return grading.trace({ ...code, exercise: grade.exercise }, run).catch((error: unknown) => {
    if (error instanceof UserError || getCurrentRequester().signal?.aborted) return [];
    throw error;
  });
}
