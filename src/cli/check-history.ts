import { statSync } from 'node:fs';
import { type Command, Option } from '@commander-js/extra-typings';
import { ISOLATION_LEVELS } from '@quorum/sim/checkers';
import { readSetting } from '@quorum/util';
import {
  checkHistory,
  HISTORY_FILE_FORMAT_HELP,
  HISTORY_MODELS,
  INITIAL_VALUE_HELP,
  parseHistoryFile,
  SHORTER_HISTORY_ADVICE,
  startTimeBudget,
} from '../history-files/index.ts';
import { readTextFile } from '../lib/text-file.ts';
import {
  createChoiceOption,
  createFormatOption,
  describeReadError,
  EXIT_FAILURE,
  resolvePathFromCallerDirectory,
  UsageError,
  writeOutput,
} from './command-line.ts';

const MAX_FILE_MEGABYTES = 250;
const MAX_SHRINK_SECONDS = 3600;
/** Sequential consistency doesn't affect the exit status, so it isn't worth a long wait. */
const SEQUENTIAL_CHECK_SECONDS = 1;

const DETAILS = `
The file is in ${HISTORY_FILE_FORMAT_HELP}

Examples:
  quorum check-history history.edn --format text
  quorum check-history history.edn --isolation snapshot-isolation --format png --out cycle.png

The JSON output is {linearizable, sequential, counterexample}, where counterexample.ops lists line numbers.
For transactions, it is {valid, ruledOut, proven, anomalies}. A result is null if it is undecided. The verdict is
printed as soon as it is known: on stdout with --format text, and otherwise on stderr.
Exit status: 0 no violation, 1 a violation, 2 bad input or undecided.`;

export function configureCliCommand(command: Command): void {
  command
    .argument('<file>', 'the history; its format is detected from the content')
    .addOption(
      createChoiceOption(
        '--model <model>',
        'the data type; by default, it is inferred from the operations',
        HISTORY_MODELS,
      ),
    )
    .option('--initial <json>', `the initial value ${INITIAL_VALUE_HELP}`)
    .addOption(
      createChoiceOption(
        '--isolation <level>',
        'the level that transactions must meet; by default, strict-serializable',
        ISOLATION_LEVELS,
      ),
    )
    .addOption(
      new Option('--shrink-time <seconds>', 'how long to spend shrinking a counterexample')
        .argParser(parseShrinkTime)
        .default(5),
    )
    .addOption(createFormatOption(['json', 'text', 'png', 'svg']))
    .option('--out <file>', 'write to a file instead of stdout')
    .option('--light', 'use the light theme for images')
    .addHelpText('after', DETAILS)
    .action(async (path, { shrinkTime, format, out, light, ...options }) => {
      const file = parseHistoryFile(readHistory(path));
      const { holds, summary, model, notes, explain } = checkHistory(file, options);
      const outFile = out === undefined ? undefined : resolvePathFromCallerDirectory(out);
      // An undecided result is reported at the end instead, as the one line that goes with exit status 2.
      if (holds !== undefined && format === 'text') writeOutput(summary);
      else if (holds !== undefined) process.stderr.write(`${summary}\n`);
      const explanation = explain(startTimeBudget(shrinkTime));
      if (format === 'json' || format === 'text') {
        const { json, lines } = explanation.buildReport(startTimeBudget(SEQUENTIAL_CHECK_SECONDS));
        const text = [...(outFile ? [summary] : []), ...lines, ...notes, ''].join('\n');
        writeOutput(format === 'text' ? text : JSON.stringify({ ...json, model, notes }), outFile);
      } else {
        // Loading the renderer takes longer than most checks do.
        const { convertSvgToPng, renderLayoutSvg } = await import('../infra/render/render.ts');
        const svg = await renderLayoutSvg(explanation.layoutDiagram(), light ? 'light' : 'dark');
        writeOutput(format === 'svg' ? svg : (await convertSvgToPng(svg)).bytes, outFile);
      }
      if (holds === undefined) throw new UsageError(summary);
      if (!holds) process.exitCode = EXIT_FAILURE;
    });
}

function parseShrinkTime(text: string): number {
  const { value, problem } = readSetting(text, { unit: 's', min: 0, max: MAX_SHRINK_SECONDS });
  if (value !== undefined) return value;
  throw new UsageError(
    `${problem}--shrink-time must be a number of seconds from 0 to ${MAX_SHRINK_SECONDS}; got \`${text.slice(0, 40)}\`.`,
  );
}

function readHistory(file: string): string {
  const path = resolvePathFromCallerDirectory(file);
  try {
    if (statSync(path).size <= MAX_FILE_MEGABYTES * 1e6) return readTextFile(path);
  } catch (error) {
    throw new UsageError(`Cannot read ${file}: ${describeReadError(error)}.`);
  }
  throw new UsageError(
    `${file} is too large. A history can be at most ${MAX_FILE_MEGABYTES} MB. ${SHORTER_HISTORY_ADVICE}`,
  );
}
