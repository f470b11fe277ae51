/** Grades and records submissions, and loads their failing runs, for both chat and the web app. */
import { UserError } from '../../bot/command.ts';
import { getCurrentCheckName } from '../../grader/former-check-names.ts';
import {
  type CodingExercise,
  type GradingListeners,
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

/** Grades the code, saves the attempt and awards its points. An internal error is thrown, and records nothing. */
export async function gradeAndRecordSubmission(
  exercise: CodingExercise,
  code: SubmittedCode,
  context: ExerciseContext,
  listeners: GradingListeners,
): Promise<SubmissionOutcome> {
  const { source, language = 'typescript' } = code;
  const grade = await context.grading.grade({ ...code, exercise: exercise.id, ...listeners });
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
  'That failure could not be reproduced. Either the exercise has changed or the solution is nondeterministic. Please submit it again.';

/** @throws UserError if the run is no longer saved, or this server can no longer reproduce it. */
export async function loadFailedRun(id: string, { store, grading }: ExerciseServices) {
  const attempt = await store.exerciseAttempts.get(id);
  if (!attempt?.reproCase || attempt.violatedProperty === null)
    throw new UserError(
      `That run is no longer available. Only a learner’s last ${MAX_SAVED_FAILED_RUNS} failing runs are saved for each exercise. Submit the same file again to reproduce it.`,
    );
  const exercise = await loadExercise(attempt.exercise);
  const { reproCase } = attempt;
  const property = getCurrentCheckName(attempt.violatedProperty);
  const language = attempt.language as SubmissionLanguage;
  if (language === 'java' && (await grading.getJavaUnavailableReason()))
    throw new UserError(
      'This server can no longer run Java. Use `npm run grade` to reproduce the run locally.',
    );
  if (!Object.hasOwn(exercise.grader.scenario.presets, reproCase.runConfig.preset))
    throw new UserError(NOT_REPRODUCIBLE_MESSAGE);
  return {
    exercise,
    attempt,
    code: { exercise: exercise.id, source: reproCase.source, language },
    run: { runConfig: reproCase.runConfig, property },
  };
}
