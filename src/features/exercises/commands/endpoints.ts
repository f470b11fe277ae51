/** The endpoints of the web app's exercise workspace. */

import * as z from 'zod';
import { allowAll, defineEndpoints, UserError } from '../../../bot/command.ts';
import { loadExercise, MAX_SUBMISSION_CHARACTERS } from '../../../grader/index.ts';
import { PUBLISHED_SOLUTION_NOTICE } from '../../../grader/published-notice.ts';
import { assertStageExists, MAX_SEED } from '../../../grader/run-plan.ts';
import type { ExerciseApi, ExerciseSolution } from '../api.ts';
import {
  gradeAndRecordSubmission,
  replayFailingRun,
  runExample,
  saveLocalGrade,
} from '../flows/submissions.ts';
import type { ExerciseServices } from '../services.ts';
import { ERASED_DURING_GRADING_NOTICE, loadFailedRun } from '../views/grade.ts';
import { findCurrentStageIndex, loadAllProgress } from '../views/progress.ts';
import {
  buildWebReport,
  excerptTraceForWeb,
  loadExerciseDetails,
  summarizeExercise,
} from '../views/workspace.ts';
import { attemptAuthorPolicy } from './submit.ts';

const idSchema = z.string().max(80);
const solutionSchema = z.object({
  exercise: idSchema,
  language: z.enum(['typescript', 'java']),
  source: z
    .string()
    .max(
      MAX_SUBMISSION_CHARACTERS,
      `A solution can have up to ${MAX_SUBMISSION_CHARACTERS.toLocaleString('en-US')} characters.`,
    ),
});

export const exerciseEndpoints = defineEndpoints<ExerciseApi, ExerciseServices>({
  'exercise/list': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, context) => ({
      exercises: (await loadAllProgress(context)).map((progress) => summarizeExercise(progress, context)),
    }),
  },
  'exercise/show': {
    input: z.object({ id: idSchema }),
    policy: allowAll,
    run: ({ id }, context) => loadExerciseDetails(id, context),
  },
  'exercise/java-support': {
    input: z.object({}),
    policy: allowAll,
    run: async (_input, { grading }) => ({ unavailableReason: await grading.getJavaUnavailableReason() }),
  },
  'exercise/submit-local-grade': {
    input: z.object({ exercise: idSchema, code: z.string().max(MAX_SUBMISSION_CHARACTERS) }),
    policy: allowAll,
    async run({ exercise, code }, context) {
      await saveLocalGrade(await loadExercise(exercise), code, context);
      return {};
    },
  },
  'exercise/submit': {
    input: solutionSchema,
    policy: allowAll,
    async run(solution, context) {
      const exercise = await loadExercise(solution.exercise);
      await assertGradable(solution, context);
      const outcome = await gradeAndRecordSubmission(exercise, solution, context, {
        onProgress: ({ gradeSoFar, remainingMs }) =>
          context.reportProgress({ ...buildWebReport(exercise, gradeSoFar, solution), remainingMs }),
      });
      const report = buildWebReport(exercise, outcome.grade, solution);
      if (outcome.status === 'published') return { report, notice: PUBLISHED_SOLUTION_NOTICE };
      if (outcome.status === 'erased') return { report, notice: ERASED_DURING_GRADING_NOTICE };
      const { attempt, attemptNumber, keptPassNotice, ...earned } = outcome.scored;
      const hasReviewQuestions = attempt.reviewQuestionIds.length > 0;
      return {
        report,
        attempt: { id: attempt.id, number: attemptNumber, ...earned, hasReviewQuestions },
        notice: keptPassNotice,
      };
    },
  },
  'exercise/run': {
    input: solutionSchema,
    policy: allowAll,
    async run(solution, context) {
      const exercise = await loadExercise(solution.exercise);
      await assertGradable(solution, context);
      const { stageNumber, grade, trace } = await runExample(exercise, solution, context);
      const { problem } = buildWebReport(exercise, grade, solution);
      return { stageNumber, problem, ...excerptTraceForWeb(trace) };
    },
  },
  'exercise/replay-attempt': {
    input: z.object({ attemptId: idSchema }),
    policy: {
      audienceDescription: attemptAuthorPolicy.audienceDescription,
      check: (args, context) => attemptAuthorPolicy.check({ args }, context),
    },
    async run({ attemptId }, context) {
      const { code, run } = await loadFailedRun(attemptId, context);
      return replayFailingRun(code, run, context);
    },
  },
  'exercise/replay-error': {
    input: solutionSchema.extend({ stage: idSchema, seed: z.int().min(1).max(MAX_SEED) }),
    policy: allowAll,
    async run({ stage, seed, ...solution }, context) {
      const exercise = await loadExercise(solution.exercise);
      assertStageExists(stage, Object.keys(exercise.grader.stages));
      if (
        exercise.stages.findIndex(({ id }) => id === stage) > (await findCurrentStageIndex(exercise, context))
      )
        throw new UserError('That stage is still locked. Pass the stages before it to unlock it.');
      await assertGradable(solution, context);
      return replayFailingRun(solution, { stage, seed }, context);
    },
  },
});

async function assertGradable(
  { language, source }: ExerciseSolution,
  { grading }: ExerciseServices,
): Promise<void> {
  if (source.trim() === '')
    throw new UserError('Your solution is empty. Write some code before you submit it.');
  if (language === 'java' && (await grading.getJavaUnavailableReason()))
    throw new UserError('This server can’t run Java. Use `quorum grade` to grade your solution locally.');
}
