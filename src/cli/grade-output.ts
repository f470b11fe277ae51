/** Formats the result of `quorum grade` as text or JSON. */
import { basename } from 'node:path';
import type { SubmissionGrade } from '../grader/index.ts';
import type { SubmittedCode } from '../grader/language.ts';
import type { CodingExercise } from '../grader/library.ts';
import { buildGradeReport } from '../grader/report.ts';
import { excerptRunTrace, formatRunTrace, type RunTraceLine } from '../grader/run-trace.ts';
import { locateSourceLine } from '../grader/source-files.ts';
import { formatStackFrame } from '../grader/stack-trace.ts';
import { quoteForShell } from '../infra/installation.ts';
import { formatPracticeCommand } from './shell-commands.ts';

/** A grade, and everything else that the command prints with it. */
export interface GradeOutput {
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

/** Returns the command that repeats the failing run from the current directory, if a run failed. */
function formatReplayCommand({ grade, code, path }: GradeOutput): string | undefined {
  const { exercise, stage, seed } = grade;
  if (seed === null) return undefined;
  const selection = ['--stage', stage, '--seed', String(seed), '--trace'];
  const words = code.command
    ? [exercise, ...selection, '--', ...code.command]
    : [exercise, path ?? '.', ...selection];
  return formatPracticeCommand('grade', words.map(quoteForShell).join(' '));
}

const buildReport = ({ exercise, grade, code, path }: GradeOutput) =>
  buildGradeReport(exercise, grade, {
    source: code.source,
    fileName: basename(path ?? 'program'),
    namesStagesById: true,
  });

const getShownTrace = ({ trace, showsWholeTrace }: GradeOutput) =>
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

export function formatGradeAsJson(output: GradeOutput): string {
  const { exercise, code, hintCount, trace } = output;
  const { failure, ...grade } = output.grade;
  return JSON.stringify({
    ...grade,
    ...(failure && {
      runConfig: failure.runConfig,
      isDeterministic: failure.isDeterministic,
      diagnosis: failure.diagnosis,
    }),
    ...(grade.line !== undefined && locateSourceLine(code.source, grade.line)),
    ...(grade.stack && { stack: buildReport(output).problem?.stack }),
    ...(trace.length > 0 && { trace: getShownTrace(output) }),
    ...(hintCount > 0 &&
      grade.verdict !== 'pass' && { hints: getStageHints(exercise, grade.stage).slice(0, hintCount) }),
    replay: formatReplayCommand(output),
    code: output.submissionCode,
  });
}

export function formatGradeAsText(output: GradeOutput): string {
  const { exercise, grade, hintCount, submissionCode } = output;
  const replayCommand = formatReplayCommand(output);
  const hasPassed = grade.verdict === 'pass';
  const verdict = formatPropertyResult(output).join('\n');
  // A whole trace is thousands of lines long, so it comes first and the verdict stays on the screen.
  const paragraphs = output.showsWholeTrace ? [formatTrace(output), verdict] : [verdict, formatTrace(output)];
  return [
    ...paragraphs,
    replayCommand && `Replay this run with its whole trace:\n  ${replayCommand}`,
    !hasPassed &&
      (hintCount > 0
        ? formatHints(exercise, grade.stage, hintCount)
        : grade.seed !== null && 'Add --hint for a hint.'),
    submissionCode &&
      `To record this result as graded locally, send this to the bot (on Discord, in a direct message): /exercise submit ${exercise.id} code=${submissionCode}`,
  ]
    .filter(Boolean)
    .join('\n\n');
}

function formatTrace(output: GradeOutput): string | undefined {
  if (output.trace.length === 0) return undefined;
  const title = output.showsWholeTrace ? 'The run' : 'The end of the run';
  return `${title} (your output is marked with |):\n${formatRunTrace(getShownTrace(output))}`;
}

function formatPropertyResult(output: GradeOutput): string[] {
  const { grade, imageFile } = output;
  const { complete, stage } = grade;
  const report = buildReport(output);
  const { problem } = report;
  const warnings = report.warnings.map((warning) => `! ${warning}`);
  if (!problem)
    return complete
      ? [`✓ ${grade.detail}`, ...warnings]
      : [grade.detail, 'For a full grade, leave out --seed, --stage and --seeds.', ...warnings];
  const { run, locationPrefix, detail, stack, notes } = problem;
  const passedStages = report.stages
    .filter(({ hasPassed }) => hasPassed)
    .map(({ id }) => (complete ? `✓ ${id}` : `- ${id}: no failure in this partial check`));
  if (report.verdict === 'error')
    return [
      ...passedStages,
      `! ${stage}: ${run ? `seed ${run.seed} ended with an error` : 'the code failed to run'}. ${locationPrefix}${detail}`,
      ...stack.map((frame) => `    ${formatStackFrame(frame)}`),
    ];
  const { passed = 0, completed = 0 } = report.stages.find(({ id }) => id === stage)?.runs ?? {};
  return [
    ...passedStages,
    `✗ ${stage}: ${passed} of ${completed} runs passed.`,
    `  ${grade.property}: ${detail} (seed ${grade.seed})`,
    ...notes.map((note) => `  ${note}`),
    ...(imageFile ? [`  Diagram of the failing run: ${imageFile}`] : []),
    ...warnings,
  ];
}
