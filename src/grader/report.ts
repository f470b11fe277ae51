/** Builds the one report of a grade. Chat, the web app and the command line only lay it out. */
import { requireDefined, truncateAtWord } from '@quorum/util';
import { formatDiagnosis } from './diagnosis.ts';
import type { GradingPropertyViolation, SubmissionGrade } from './grade.ts';
import type { CodingExercise } from './library.ts';
import type { GradeReport, GradingProblem } from './report-types.ts';
import { formatErrorLocation } from './source-files.ts';
import { locateStackFrames } from './stack-trace.ts';
import { NONDETERMINISM_MESSAGE } from './submission-runner.ts';

const MAX_CODE_EXCERPT_LENGTH = 160;

interface GradeReportOptions {
  /** The submitted text. */
  readonly source: string;
  /** What stack frames call a submission that is a single file. */
  readonly fileName?: string;
  /** Whether notes name stages by ID, as the command line does, instead of by title. */
  readonly namesStagesById?: boolean;
}

export function buildGradeReport(
  exercise: CodingExercise,
  grade: SubmissionGrade,
  options: GradeReportOptions,
): GradeReport {
  const { stages, scenario } = exercise.grader;
  const { skippedChecks = [] } = grade;
  const skipReasons = new Map(skippedChecks.map(({ property, reason }) => [property, reason]));
  const checks = new Set(grade.stages.flatMap(({ stage }) => stages[stage]?.requiredProperties ?? []));
  return {
    verdict: grade.verdict,
    stages: exercise.stages.map(({ id, title }) => {
      const counts = grade.stages.find(({ stage }) => stage === id);
      return {
        id,
        title,
        hasPassed: grade.done.includes(id),
        runs: counts && { passed: counts.passed, completed: counts.judged, total: counts.seeds },
      };
    }),
    checks: [...checks].map((name) => ({
      name,
      description: requireDefined(scenario.properties[name], 'the property').description,
      failedRunCount: grade.failedRunsByCheck?.[name] ?? 0,
      ...(skipReasons.has(name) && { skipReason: skipReasons.get(name) }),
    })),
    warnings: skippedChecks.map(({ property, reason }) => `Not checked: “${property}”. ${reason}`),
    ...(grade.verdict !== 'pass' && {
      problem: {
        ...(grade.failure
          ? describeViolation(exercise, grade.failure, options)
          : describeError(grade, options)),
        ...(grade.seed !== null && { run: { stage: grade.stage, seed: grade.seed } }),
      },
    }),
  };
}

/** Describes a failed check, either of a grade or of a saved run that was replayed. */
export function describeViolation(
  { stages }: CodingExercise,
  { property, detail, diagnosis, isDeterministic, faults = [] }: Omit<GradingPropertyViolation, 'seed'>,
  { namesStagesById }: Pick<GradeReportOptions, 'namesStagesById'> = {},
): GradingProblem {
  const nameStage = (stageId: string) =>
    namesStagesById ? stageId : `“${stages.find(({ id }) => id === stageId)?.title}”`;
  return {
    title: `The check “${property}” failed`,
    detail,
    notes: [
      ...(diagnosis ? [formatDiagnosis(diagnosis, nameStage)] : []),
      ...(isDeterministic === false ? [NONDETERMINISM_MESSAGE] : []),
    ],
    faults,
    locationPrefix: '',
    stack: [],
  };
}

function describeError(
  { detail, line, stack = [], seed }: SubmissionGrade,
  { source, fileName = 'solution' }: GradeReportOptions,
): GradingProblem {
  const code = line === undefined ? undefined : source.split('\n')[line - 1]?.trim();
  return {
    title: seed === null ? 'Your code could not be tested' : 'A run ended with an error',
    detail,
    notes: [],
    faults: [],
    line,
    ...(code && { codeExcerpt: truncateAtWord(code, MAX_CODE_EXCERPT_LENGTH) }),
    locationPrefix: formatErrorLocation(source, line),
    stack: locateStackFrames(stack, source, fileName),
  };
}
