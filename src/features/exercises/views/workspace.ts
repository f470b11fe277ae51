/** What the web app's exercise workspace shows. */

import { truncate } from '@quorum/util';
import { API_CHEAT_SHEET, API_REFERENCE } from '../../../grader/api-reference.ts';
import {
  type CodingExercise,
  MAX_SUBMISSION_CHARACTERS,
  type SubmissionGrade,
} from '../../../grader/index.ts';
import { loadJavaApiReference } from '../../../grader/java/api-reference.ts';
import { loadJavaExerciseFiles } from '../../../grader/java/files.ts';
import { buildGradeReport } from '../../../grader/report.ts';
import type { GradeReport } from '../../../grader/report-types.ts';
import type { RunTraceLine } from '../../../grader/run-trace.ts';
import type {
  AttemptSummary,
  ExerciseDetails,
  ExerciseSolution,
  ExerciseSummary,
  TraceExcerpt,
} from '../api.ts';
import {
  describeKeptPass,
  type ExerciseAttempt,
  type ExerciseProgress,
  hasUnlockedStage,
  MAX_SAVED_FAILED_RUNS,
} from '../rules/attempts.ts';
import type { ExerciseViewContext, ExerciseViewServices } from '../services.ts';
import { loadProgressOn } from './progress.ts';

/** The browser gets this many printed lines, and as many other events. A line has at most about 1,100 characters. */
const MAX_TRACE_LINES = 500;

export function excerptTraceForWeb(trace: readonly RunTraceLine[]): TraceExcerpt {
  const prints = trace.filter(({ kind }) => kind === 'print');
  const events = trace.filter(({ kind }) => kind !== 'print');
  const keptLines = new Set([...prints.slice(-MAX_TRACE_LINES), ...events.slice(-MAX_TRACE_LINES)]);
  return {
    trace: trace.filter((line) => keptLines.has(line)),
    omittedPrintCount: Math.max(0, prints.length - MAX_TRACE_LINES),
    omittedEventCount: Math.max(0, events.length - MAX_TRACE_LINES),
  };
}

/** A submission controls the length of its error message, which is sent again with every progress update. */
const MAX_DETAIL_LENGTH = 2000;

const MAX_LISTED_ATTEMPTS = 30;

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

export function summarizeExercise(
  progress: ExerciseProgress,
  { learning }: ExerciseViewServices,
): ExerciseSummary {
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

export async function loadExerciseDetails(
  id: string,
  context: ExerciseViewContext,
): Promise<ExerciseDetails> {
  const progress = await loadProgressOn(id, context);
  const { exercise } = progress;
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

export function buildWebReport(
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
