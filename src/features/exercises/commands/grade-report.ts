/** Converts grades and failing runs to the data that the web app shows. `verdict.ts` renders them for chat. */
import { UserError } from '../../../bot/command.ts';
import { formatDiagnosis } from '../../../grader/diagnosis.ts';
import { type CodingExercise, NONDETERMINISM_MESSAGE, type SubmissionGrade } from '../../../grader/index.ts';
import type { SubmittedCode } from '../../../grader/language.ts';
import type { TracedRun } from '../../../grader/tasks.ts';
import { requireDefined } from '../../../lib/invariants.ts';
import type { FailingRun, GradeReport, GradingProblem } from '../api.ts';
import type { ExerciseServices } from '../services.ts';
import { NOT_REPRODUCIBLE_MESSAGE } from '../submissions.ts';

const MAX_DETAIL_LENGTH = 2000;
/** The browser gets this many printed lines, and as many other events. A line has at most about 1,100 characters. */
const MAX_TRACE_LINES = 500;

export function buildGradeReport(exercise: CodingExercise, grade: SubmissionGrade): GradeReport {
  const { stages, scenario } = exercise.grader;
  const checks = new Set(grade.stages.flatMap(({ stage }) => stages[stage]?.requiredProperties ?? []));
  return {
    verdict: grade.verdict,
    stages: exercise.stages.map(({ id, title }) => {
      const counts = grade.stages.find(({ stage }) => stage === id);
      return {
        title,
        runs: counts && { passed: counts.passed, completed: counts.judged, total: counts.seeds },
      };
    }),
    checks: [...checks].map((name) => ({
      name,
      description: requireDefined(scenario.properties[name], 'the property').description,
      failedRunCount: grade.failedRunsByCheck?.[name] ?? 0,
      ...(grade.skippedCheck?.property === name && { skipReason: grade.skippedCheck.reason }),
    })),
    ...(grade.verdict !== 'pass' && { problem: describeProblem(exercise, grade) }),
  };
}

function describeProblem(
  { stages }: CodingExercise,
  { failure, detail, line, stack = [], stage, seed }: SubmissionGrade,
): GradingProblem {
  const formatStage = (stageId: string) => `“${stages.find(({ id }) => id === stageId)?.title}”`;
  const errorTitle = seed === null ? 'Your code could not be tested' : 'A run ended with an error';
  return {
    title: failure ? `The check “${failure.property}” failed` : errorTitle,
    detail: detail.length > MAX_DETAIL_LENGTH ? `${detail.slice(0, MAX_DETAIL_LENGTH)}…` : detail,
    notes: [
      ...(failure?.diagnosis ? [formatDiagnosis(failure.diagnosis, formatStage)] : []),
      ...(failure?.isDeterministic === false ? [NONDETERMINISM_MESSAGE] : []),
    ],
    faults: failure?.faults ?? [],
    line,
    stack,
    ...(seed !== null && { run: { stage, seed } }),
  };
}

/** @throws UserError if the run no longer fails. */
export async function replayFailingRun(
  code: SubmittedCode & { readonly exercise: string },
  run: TracedRun,
  { grading }: ExerciseServices,
): Promise<FailingRun> {
  const trace = await grading.trace(code, run);
  const failure = trace.at(-1);
  if (failure?.kind !== 'failure') throw new UserError(NOT_REPRODUCIBLE_MESSAGE);
  const prints = trace.filter(({ kind }) => kind === 'print');
  const events = trace.filter(({ kind }) => kind !== 'print');
  const keptLines = new Set([...prints.slice(-MAX_TRACE_LINES), ...events.slice(-MAX_TRACE_LINES)]);
  return {
    playback: await grading.recordPlayback(code, run),
    failedAtUs: failure.at,
    trace: trace.filter((line) => keptLines.has(line)),
    omittedPrintCount: Math.max(0, prints.length - MAX_TRACE_LINES),
    omittedEventCount: Math.max(0, events.length - MAX_TRACE_LINES),
  };
}
