/** The endpoints of the web app's exercise workspace. */

import { requireDefined, truncate } from '@quorum/util';
import * as z from 'zod';
import { allowAll, defineEndpoints, UserError } from '../../../bot/command.ts';
import { API_CHEAT_SHEET, API_REFERENCE } from '../../../grader/api-reference.ts';
import {
  type CodingExercise,
  loadExercise,
  MAX_SUBMISSION_CHARACTERS,
  type SubmissionGrade,
} from '../../../grader/index.ts';
import { loadJavaApiReference } from '../../../grader/java/api-reference.ts';
import { loadJavaExerciseFiles } from '../../../grader/java/files.ts';
import { PUBLISHED_SOLUTION_NOTICE } from '../../../grader/published-notice.ts';
import { buildGradeReport } from '../../../grader/report.ts';
import type { GradeReport } from '../../../grader/report-types.ts';
import { assertStageExists, MAX_SEED } from '../../../grader/run-plan.ts';
import type {
  AttemptSummary,
  ExerciseApi,
  ExerciseDetails,
  ExerciseSolution,
  ExerciseSummary,
} from '../api.ts';
import { describeKeptPass } from '../scoring.ts';
import type { ExerciseContext, ExerciseServices } from '../services.ts';
import { type ExerciseAttempt, MAX_SAVED_FAILED_RUNS } from '../store/exercise-attempts.ts';
import {
  ERASED_DURING_GRADING_NOTICE,
  findCurrentStageIndex,
  gradeAndRecordSubmission,
  loadFailedRun,
  runExample,
} from '../submissions.ts';
import { excerptTraceForWeb, replayFailingRun } from './failing-run.ts';
import { saveLocalGrade } from './local-grading.ts';
import {
  type ExerciseProgress,
  hasUnlockedStage,
  loadAllProgress,
  loadExerciseProgress,
} from './progress.ts';
import { attemptAuthorPolicy } from './submit.ts';

/** A submission controls the length of its error message, which is sent again with every progress update. */
const MAX_DETAIL_LENGTH = 2000;

const MAX_LISTED_ATTEMPTS = 30;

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

const summarizeAttempt = (attempt: ExerciseAttempt, progress: ExerciseProgress): AttemptSummary => ({
  id: attempt.id,
  at: attempt.at,
  language: attempt.language,
  verdict: attempt.verdict,
  isGradedLocally: attempt.isGradedLocally,
  passedStageCount: attempt.passedStageIds.length,
  passedRunCount: attempt.passedRunCount,
  runCount: attempt.runCount,
  failedCheck: attempt.violatedProperty ?? undefined,
  hasUnlockedStage: hasUnlockedStage(attempt, progress),
});

function summarizeExercise(progress: ExerciseProgress, { learning }: ExerciseServices): ExerciseSummary {
  const { exercise, attempts, best } = progress;
  const { id, title, topic, level, stages } = exercise;
  return {
    id,
    title,
    topic: learning.bank.topics.find((candidate) => candidate.id === topic)?.title ?? topic,
    level,
    stageCount: stages.length,
    attemptCount: attempts.length,
    best: best && summarizeAttempt(best, progress),
  };
}

async function loadExerciseDetails(id: string, context: ExerciseContext): Promise<ExerciseDetails> {
  const exercise = await loadExercise(id);
  const progress = requireDefined(
    (await loadExerciseProgress([exercise], context))[0],
    'the exercise progress',
  );
  const attempts = progress.attempts.slice(-MAX_LISTED_ATTEMPTS).reverse();
  const latestFailures = await Promise.all(
    attempts
      .filter(({ violatedProperty }) => violatedProperty !== null)
      .slice(0, MAX_SAVED_FAILED_RUNS)
      .map((attempt) => context.store.exerciseAttempts.get(attempt.id)),
  );
  const findSavedRun = (attempt: ExerciseAttempt) =>
    latestFailures.find((saved) => saved?.id === attempt.id)?.reproCase;
  const [latest] = attempts;
  const lastSource = latest && findSavedRun(latest)?.source;
  const java = loadJavaExerciseFiles(id);
  return {
    ...summarizeExercise(progress, context),
    lessonId: exercise.lesson,
    sources: exercise.sources,
    brief: exercise.brief,
    stages: exercise.stages.map(({ title, markdown, hints }, i) =>
      i <= progress.passedStageCount ? { title, instructions: markdown, hints } : { title, hints: [] },
    ),
    apiReferences: { typescript: API_REFERENCE, java: loadJavaApiReference() },
    starters: {
      // The workspace shows the API reference beside the editor instead.
      typescript: { fileName: `${id}.ts`, source: exercise.starter.replace(API_CHEAT_SHEET, '') },
      java: { fileName: java.name, source: java.starter },
    },
    maxSourceLength: MAX_SUBMISSION_CHARACTERS,
    attempts: attempts.map((attempt) => ({
      ...summarizeAttempt(attempt, progress),
      hasSavedRun: findSavedRun(attempt) !== undefined,
    })),
    keptPassNotice: latest && describeKeptPass(latest, progress.attempts),
    ...(lastSource && {
      lastSolution: {
        exercise: id,
        language: latest.language === 'java' ? 'java' : 'typescript',
        source: lastSource,
      },
    }),
  };
}

function buildWebReport(
  exercise: CodingExercise,
  grade: SubmissionGrade,
  { source }: ExerciseSolution,
): GradeReport {
  const report = buildGradeReport(exercise, grade, { source });
  const { problem } = report;
  return problem
    ? { ...report, problem: { ...problem, detail: truncate(problem.detail, MAX_DETAIL_LENGTH) } }
    : report;
}
