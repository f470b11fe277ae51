import { writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { type Command, Option } from '@commander-js/extra-typings';
import { getElementOrThrow } from '@quorum/util';
import { getFailingRun } from '../grader/grade.ts';
import { createGradingService, type GradingProgress } from '../grader/index.ts';
import type { SubmittedCode } from '../grader/language.ts';
import { type CodingExercise, formatBrief, listExerciseIds, loadExercise } from '../grader/library.ts';
import { isPublishedSolution } from '../grader/published.ts';
import { PUBLISHED_SOLUTION_NOTICE } from '../grader/published-notice.ts';
import { assertStageExists, MAX_SEED } from '../grader/run-plan.ts';
import {
  formatSelfTestTable,
  type GraderSelfTestResult,
  testCorrectSolutions,
  testIncorrectSolutions,
} from '../grader/self-test.ts';
import { encodeLocalGradeToken, hasAllRuns } from '../grader/submission-code.ts';
import { configureFonts } from '../infra/render/fonts.ts';
import { MAX_THREADS_PER_SUBMISSION } from '../infra/workers/memory.ts';
import {
  createFormatOption,
  createIntegerOption,
  EXIT_FAILURE,
  enterCallerDirectory,
  exitOnSignals,
  forceExitIfStuck,
  showProgressLine,
  UsageError,
  writeOutput,
} from './command-line.ts';
import { formatGradeAsJson, formatGradeAsText, formatHints, type GradeOutput } from './grade-output.ts';
import { unloadSettings } from './settings-file.ts';
import { getStarterCode, readSubmission, splitAtDoubleDash } from './submission.ts';

const DETAILS = `
Examples:
  quorum grade leader-election --starter > mine.ts
  quorum grade leader-election mine.ts
  quorum grade raft --starter java > Raft.java
  quorum grade raft ~/raft                          a project; see quorum exercise init --help
  quorum grade raft Raft.java --stage election --seed 7 --trace
  quorum grade raft -- python3 mine.py              any language; see docs/reference/languages.md

Solutions run with your permissions and no sandbox, so grade only code that you trust.

A check with --seed, --stage or fewer --seeds is partial, and doesn't count as a full pass.

Exit status: 0 all checks passed, 1 a check failed or the file doesn't run, 2 bad input.`;

function defineOptions(command: Command) {
  return command
    .usage('<exercise> [options] (<file> | <folder> | -- <command...>)')
    .argument('[exercise]', 'the exercise; see --list')
    .argument(
      '[solution...]',
      'a TypeScript, JavaScript or Java file, a project folder, or a command after --',
    )
    .addOption(
      createIntegerOption(
        '--seeds <n>',
        'runs across all stages, or of --stage (default: 1000 in all)',
        1,
        1_000_000,
      ),
    )
    .addOption(
      createIntegerOption('--seed <n>', 'run only this seed, to replay a failure', 1, MAX_SEED).conflicts(
        'seeds',
      ),
    )
    .option('--stage <id>', 'run only this stage; see --list')
    .option('--trace', 'print the whole failing run with your output, or the run selected with --seed')
    .option(
      '--hint',
      'show a hint for the failing stage; repeat it for more',
      (_value, count: number) => count + 1,
      0,
    )
    .addOption(createFormatOption(['text', 'json']))
    .addOption(new Option('--json', 'same as --format json').implies({ format: 'json' }))
    .option('--diagram <file>', 'where to save a diagram of the first failing run (default: <exercise>.png)')
    .option('--out <file>', 'write to a file instead of stdout')
    .option('--list', 'list the exercises and their stages')
    .option('--starter', 'print the starter code; add `java` for the Java version')
    .option('--brief', "print the exercise's instructions")
    .option('--table', 'test the graders: every buggy solution must fail and every correct one must pass');
}

type Options = ReturnType<ReturnType<typeof defineOptions>['opts']>;

export function configureCliCommand(command: Command, args: readonly string[]): void {
  // A graded program inherits the environment, and the settings file holds secrets.
  command.hook('preAction', () => unloadSettings());
  defineOptions(command)
    .addHelpText('after', DETAILS)
    .action(async (_id, _solution, options) => {
      enterCallerDirectory();
      const {
        operands: [id, ...files],
        externalCommand,
      } = splitAtDoubleDash(command.args, args);
      if (options.list) return writeOutput(await listExercises(), options.out);
      if (options.table) return testGraders(id === undefined ? listExerciseIds() : [id], options);
      if (id === undefined)
        throw new UsageError(`Specify an exercise: ${listExerciseIds().join(', ')}. Use --help for details.`);
      const selected = await loadExercise(id);
      if (options.starter) return writeOutput(getStarterCode(selected, files[0]).trimEnd(), options.out);
      if (options.brief) return writeOutput(formatBrief(selected), options.out);
      const stageIds = selected.stages.map((stage) => stage.id);
      if (options.stage !== undefined) assertStageExists(options.stage, stageIds);
      if (options.hint && files.length === 0 && !externalCommand)
        return writeOutput(
          formatHints(selected, options.stage ?? getElementOrThrow(stageIds, 0), Number(options.hint)),
          options.out,
        );
      await gradeSubmission(selected, readSubmission(id, files, externalCommand), files[0], options);
    });
}

/** Fails if a wrong solution is not caught by the intended property, or if a right solution is rejected. */
async function testGraders(ids: readonly string[], { seeds, format, out }: Options): Promise<void> {
  const rows: GraderSelfTestResult[] = [];
  for (const results of ids.flatMap((id) => [testIncorrectSolutions(id), testCorrectSolutions(id, seeds)]))
    for await (const row of results) {
      rows.push(row);
      showProgressLine(`${row.exercise} ${row.solution}`);
    }
  showProgressLine('');
  writeOutput(format === 'json' ? JSON.stringify(rows) : formatSelfTestTable(rows), out);
  if (!rows.every((row) => row.isAsExpected)) process.exitCode = EXIT_FAILURE;
}

async function gradeSubmission(
  exercise: CodingExercise,
  code: SubmittedCode,
  path: string | undefined,
  options: Options,
): Promise<void> {
  const { id } = exercise;
  const { seeds, seed, stage, format } = options;
  configureFonts();
  // TypeScript starts no processes to clean up, and an unhandled signal also ends a thread that cannot be stopped.
  const isTypeScript = (code.language ?? 'typescript') === 'typescript';
  if (!isTypeScript) exitOnSignals();
  const threads = Math.min(availableParallelism(), MAX_THREADS_PER_SUBMISSION);
  const grader = createGradingService({ threads }, undefined, {
    onWarning: (text) => process.stderr.write(`${text}\n`),
  });
  try {
    const { language = 'typescript' } = code;
    const javaProblem = language === 'java' && (await grader.getJavaUnavailableReason());
    if (javaProblem) throw new UsageError(javaProblem);
    const grade = await grader.grade({
      exercise: id,
      ...code,
      seeds,
      seed,
      stage,
      onProgress: createProgressReporter(),
    });
    const image = grade.failure?.picture;
    const imageFile = image && (options.diagram ?? (format === 'text' ? `${id}.png` : undefined));
    if (imageFile) writeFileSync(imageFile, image);
    const isCopy = grade.verdict === 'pass' && isPublishedSolution(exercise, code);
    if (isCopy) process.stderr.write(`${PUBLISHED_SOLUTION_NOTICE}\n`);
    // A TypeScript solution needs no submission code, because the bot can grade the file itself.
    const earnsCode =
      language !== 'typescript' &&
      !isCopy &&
      grade.verdict !== 'error' &&
      grade.complete &&
      hasAllRuns(grade, exercise);
    const tracedRun =
      getFailingRun(grade) ??
      (options.trace && seed !== undefined ? { stage: grade.stage, seed } : undefined);
    if (options.trace && !tracedRun && grade.verdict === 'pass')
      process.stderr.write('No run failed. To trace one that passed, add --stage and --seed.\n');
    const output: GradeOutput = {
      exercise,
      code,
      path,
      grade,
      trace: tracedRun ? await grader.trace({ exercise: id, ...code }, tracedRun) : [],
      showsWholeTrace: options.trace ?? false,
      hintCount: Number(options.hint),
      imageFile,
      submissionCode: earnsCode ? encodeLocalGradeToken({ ...grade, language }) : undefined,
    };
    writeOutput(format === 'json' ? formatGradeAsJson(output) : formatGradeAsText(output), options.out);
    if (grade.verdict !== 'pass') process.exitCode = EXIT_FAILURE;
  } finally {
    if (isTypeScript) forceExitIfStuck();
    await grader.close();
  }
}

async function listExercises(): Promise<string> {
  const exercises = await Promise.all(listExerciseIds().map(loadExercise));
  return exercises
    .flatMap(({ id, title, stages }) => [
      `${id}: ${title}`,
      ...stages.map((stage) => `  ${stage.id.padEnd(14)} ${stage.title}`),
    ])
    .join('\n');
}

/** Reports progress on stderr: in place on a terminal, and otherwise only when another property is violated. */
function createProgressReporter(): (progress: GradingProgress) => void {
  let lastViolatedProperty = '';
  return ({ stage, passed, judged, seeds, failure, gradeSoFar }) => {
    // Stages run interleaved, so the failure may be in a later stage, and an earlier one may still replace it.
    const failureNote = failure ? `; so far, "${failure.property}" has failed in ${gradeSoFar.stage}` : '';
    const line = `${stage}: ${passed} of ${judged} runs passed, ${seeds - judged} to go${failureNote}`;
    if (process.stderr.isTTY) showProgressLine(judged === seeds ? '' : line);
    else if (failure && lastViolatedProperty !== failure.property) process.stderr.write(`${line}\n`);
    lastViolatedProperty = failure?.property ?? '';
  };
}
