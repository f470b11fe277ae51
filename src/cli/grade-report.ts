/** Formats the result of `quorum grade` as text or JSON. */
import { basename } from 'node:path';
import { formatDiagnosis } from '../grader/diagnosis.ts';
import type { SubmissionGrade } from '../grader/index.ts';
import type { SubmittedCode } from '../grader/language.ts';
import type { CodingExercise } from '../grader/library.ts';
import { excerptRunTrace, formatRunTrace, type RunTraceLine } from '../grader/run-trace.ts';
import { formatErrorLocation, locateSourceLine } from '../grader/source-files.ts';
import { formatStackFrame, locateStackFrames } from '../grader/stack-trace.ts';
import { projectRoot } from '../infra/content-loader.ts';
import { formatQuorumCommand, quoteForShell } from './exercise-project.ts';

export interface GradeReport {
  readonly exercise: CodingExercise;
  readonly code: SubmittedCode;
  /** The file or folder as it was typed. It is absent for a command. */
  readonly path: string | undefined;
  readonly grade: SubmissionGrade;
  /** The whole trace of the failing run, or of the selected run if it passed. It may be empty. */
  readonly trace: readonly RunTraceLine[];
  readonly showsWholeTrace: boolean;
  readonly hintCount: number;
  readonly imageFile: string | undefined;
  /** The code that reports this grade to the bot, if it has earned one. */
  readonly submissionCode: string | undefined;
}

const NONDETERMINISM_HINT =
  'Replaying the same run gave a different result. Common causes are reading the system clock, unseeded randomness, hash table iteration order, and threads.';

/** Returns the command that repeats the failing run from the current directory, if a run failed. */
function formatReplayCommand({
  grade: { exercise, stage, seed },
  code,
  path,
}: GradeReport): string | undefined {
  if (seed === null) return undefined;
  const selection = ['--stage', stage, '--seed', String(seed), '--trace'];
  const words = code.command
    ? [exercise, ...selection, '--', ...code.command]
    : [exercise, path ?? '.', ...selection];
  const args = words.map(quoteForShell).join(' ');
  return process.cwd() === projectRoot ? `npm run -s grade -- ${args}` : formatQuorumCommand(`grade ${args}`);
}

const getStack = ({ grade, code, path }: GradeReport) =>
  locateStackFrames(grade.stack ?? [], code.source, basename(path ?? 'program'));

const getShownTrace = ({ trace, showsWholeTrace }: GradeReport) =>
  showsWholeTrace ? trace : excerptRunTrace(trace);

const getStageHints = ({ stages }: CodingExercise, stage: string): readonly string[] =>
  stages.find(({ id }) => id === stage)?.hints ?? [];

/** Formats a stage's first hints, which are ordered from a nudge to nearly the answer. */
export function formatHints(exercise: CodingExercise, stage: string, count: number): string {
  const hints = getStageHints(exercise, stage);
  return [
    `Hints for the stage ${stage}:`,
    ...hints.slice(0, count).map((hint, index) => `  ${index + 1}. ${hint}`),
    ...(count < hints.length ? [`Repeat --hint for the next one (${hints.length} in all).`] : []),
  ].join('\n');
}

export function formatGradeAsJson(report: GradeReport): string {
  const { exercise, code, hintCount, trace } = report;
  const { failure, ...grade } = report.grade;
  return JSON.stringify({
    ...grade,
    ...(failure && {
      runConfig: failure.runConfig,
      isDeterministic: failure.isDeterministic,
      diagnosis: failure.diagnosis,
    }),
    ...(grade.line !== undefined && locateSourceLine(code.source, grade.line)),
    ...(grade.stack && { stack: getStack(report) }),
    ...(trace.length > 0 && { trace: getShownTrace(report) }),
    ...(hintCount > 0 &&
      grade.verdict !== 'pass' && { hints: getStageHints(exercise, grade.stage).slice(0, hintCount) }),
    replay: formatReplayCommand(report),
    code: report.submissionCode,
  });
}

export function formatGradeAsText(report: GradeReport): string {
  const { exercise, grade, hintCount, submissionCode } = report;
  const replayCommand = formatReplayCommand(report);
  const hasPassed = grade.verdict === 'pass';
  const verdict = formatVerdict(report).join('\n');
  // A whole trace is thousands of lines long, so it comes first and the verdict stays on the screen.
  const paragraphs = report.showsWholeTrace ? [formatTrace(report), verdict] : [verdict, formatTrace(report)];
  return [
    ...paragraphs,
    replayCommand && `Replay this run with its whole trace:\n  ${replayCommand}`,
    !hasPassed &&
      (hintCount > 0
        ? formatHints(exercise, grade.stage, hintCount)
        : grade.seed !== null && 'Add --hint for a hint.'),
    submissionCode &&
      `To record this result as graded locally, send this to the bot: /exercise submit ${exercise.id} code=${submissionCode}`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

function formatTrace(report: GradeReport): string | undefined {
  if (report.trace.length === 0) return undefined;
  const title = report.showsWholeTrace ? 'The run' : 'The end of the run';
  return `${title} (your output is marked with |):\n${formatRunTrace(getShownTrace(report))}`;
}

function formatVerdict(report: GradeReport): string[] {
  const { grade, code, imageFile } = report;
  const { verdict, complete, stage, property, seed, detail, line } = grade;
  const { skippedCheck } = grade;
  const notices = skippedCheck
    ? [`! The check "${skippedCheck.property}" was skipped. ${skippedCheck.reason}`]
    : [];
  if (verdict === 'pass')
    return complete
      ? [`✓ ${detail}`, ...notices]
      : [detail, 'For a full grade, leave out --seed, --stage and --seeds.', ...notices];
  const passedStages = grade.done.map((id) =>
    complete ? `✓ ${id}` : `- ${id}: no failure in this partial check`,
  );
  if (verdict === 'error')
    return [
      ...passedStages,
      seed === null
        ? `! ${stage}: the code failed to run. ${formatErrorLocation(code.source, line)}${detail}`
        : `! ${stage}: seed ${seed} ended with an error. ${formatErrorLocation(code.source, line)}${detail}`,
      ...getStack(report).map((frame) => `    ${formatStackFrame(frame)}`),
    ];
  const { passed = 0, judged = 0 } = grade.stages.find((counts) => counts.stage === stage) ?? {};
  return [
    ...passedStages,
    `✗ ${stage}: ${passed} of ${judged} runs passed.`,
    `  ${property}: ${detail} (seed ${seed})`,
    ...(grade.failure?.diagnosis ? [`  ${formatDiagnosis(grade.failure.diagnosis)}`] : []),
    ...(grade.failure?.isDeterministic === false ? [`  ${NONDETERMINISM_HINT}`] : []),
    ...(imageFile ? [`  Diagram of the failing run: ${imageFile}`] : []),
    ...notices,
  ];
}
