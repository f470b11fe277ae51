import type { Command } from '@commander-js/extra-typings';
import {
  type AggregateResult,
  chooseRunsToCompare,
  parseRunSettingPairs,
  type RunConfig,
  resolveRunRequest,
  type Scenario,
  type SimulationRun,
  simulate,
  simulateSeeds,
} from '@quorum/sim';
import { DEFAULT_MODEL_CHECK_BOUNDS, exploreStateSpace } from '@quorum/sim/exploration';
import { loadScenarios } from '../infra/content-loader.ts';
import { readTextFile } from '../lib/text-file.ts';
import {
  createFormatOption,
  createIntegerOption,
  describeReadError,
  EXIT_FAILURE,
  enterCallerDirectory,
  resolvePathFromCallerDirectory,
  showProgressLine,
  UsageError,
  writeOutput,
} from './command-line.ts';
import {
  formatModelCheckReport,
  formatMultiSeedReport,
  formatRunReport,
  serializeRun,
  serializeRunConfig,
} from './run-output.ts';
import { describeScenario, formatScenarioCatalog } from './scenario-catalog.ts';
import { formatSimulateCommand } from './shell-commands.ts';

const DETAILS = `
Examples:
  quorum simulate raft --preset leader-crash --seed 7
  quorum simulate raft --set faults=crash:@leader:430 --format png --out raft.png

Exit status: 0 success, 1 a guaranteed check failed, 2 bad input. Failures marked "not guaranteed" and failures
in the --against run don't affect the exit status.`;

const FORMATS = ['text', 'json', 'svg', 'png', 'gif'] as const;

const createBoundOption = <Name extends keyof typeof DEFAULT_MODEL_CHECK_BOUNDS>(
  name: Name,
  description: string,
  min: number,
  max: number,
) =>
  createIntegerOption(`--${name} <n>` as const, description, min, max).default(
    DEFAULT_MODEL_CHECK_BOUNDS[name],
  );

function defineOptions(command: Command) {
  return command
    .argument('[scenario]', 'the scenario to run; see --list')
    .option(
      '--preset <name>',
      'the preset to run (default: the first featured one that can use the settings)',
    )
    .addOption(
      createIntegerOption(
        '--seed <n>',
        "the same seed gives the same run (default: the preset's)",
        0,
        Number.MAX_SAFE_INTEGER,
      ),
    )
    .option(
      '--set <name=value>',
      "set a parameter; repeatable. faults=… replaces the preset's faults, and inject=… adds to them",
      (setting, previous: string[] | undefined) => [...(previous ?? []), setting],
    )
    .option('--variant <name>', 'run a buggy variant of the protocol; see --describe')
    .option(
      '--against <other>',
      'compare with another preset, a buggy variant, or a parameter such as preVote=on',
    )
    .addOption(
      createIntegerOption('--runs <n>', 'run n consecutive seeds and print statistics', 1, 10_000_000),
    )
    .addOption(createFormatOption(FORMATS))
    .option('--out <file>', 'write to a file instead of stdout')
    .option(
      '--mark <text>',
      'number an event in the diagram, given as a time ("430 ms") or as text from the event log; repeatable',
      (mark, previous: string[] | undefined) => [...(previous ?? []), mark],
    )
    .option('--light', 'use the light theme for images')
    .option('--list', 'list the scenarios and their presets')
    .option('--describe', "list the scenario's parameters, checks, metrics, and buggy variants")
    .optionsGroup('Model checking:')
    .option(
      '--explore',
      'try every event ordering of a small configuration and report the shortest counterexample',
    )
    .addOption(createBoundOption('depth', 'maximum events per path', 1, 10_000))
    .addOption(createBoundOption('states', 'maximum states', 1, 20_000_000))
    .addOption(createBoundOption('timers', 'maximum timers fired per path', 0, 100))
    .addOption(createBoundOption('crashes', 'maximum crashes per path', 0, 100))
    .addOption(createBoundOption('duplicates', 'maximum duplicated messages per path', 0, 100));
}

type Options = ReturnType<ReturnType<typeof defineOptions>['opts']>;

export function configureCliCommand(command: Command): void {
  defineOptions(command)
    .addHelpText('after', DETAILS)
    .action(async (id, options) => {
      enterCallerDirectory();
      const simulations = await loadScenarios();
      if (options.list) return writeOutput(formatScenarioCatalog(simulations, options.format), options.out);
      if (id === undefined)
        throw new UsageError(`Specify a scenario: ${simulations.ids.join(', ')}. Use --help for details.`);
      const scenario = simulations.get(id);
      if (options.describe) return writeOutput(describeScenario(scenario, options.format), options.out);
      const { runConfig: config, presetNotice } = resolveRunRequest(
        scenario,
        {
          preset: options.preset,
          against: options.against,
          seed: options.seed,
          settings: parseRunSettingPairs([
            ...(options.set ?? []),
            ...(options.variant === undefined ? [] : [`variant=${options.variant}`]),
          ]),
        },
        RUN_OPTIONS,
      );
      // Standard output may be JSON or an image.
      if (presetNotice) process.stderr.write(`${presetNotice.replaceAll('`', '')}\n`);
      if (options.explore) await runExploration(scenario, config, options);
      else if (options.runs === undefined) await runOnce(scenario, config, options);
      else runBatch(scenario, config, options.runs, options);
    });
}

/** Reads the file behind a parameter such as `arrivals=trace:FILE`. */
function readTraceFile(path: string): string {
  try {
    return readTextFile(resolvePathFromCallerDirectory(path));
  } catch (error) {
    throw new UsageError(
      `Cannot read ${path}: ${describeReadError(error)}. trace:FILE needs a file of arrival times in seconds.`,
    );
  }
}

const RUN_OPTIONS = { files: readTraceFile };

async function runExploration(scenario: Scenario, config: RunConfig, options: Options): Promise<void> {
  const { depth, states, timers, crashes, duplicates, format, out } = options;
  const bounds = { depth, states, timers, crashes, duplicates };
  const startedAt = performance.now();
  const result = exploreStateSpace(scenario, config, bounds, createProgressReporter(states, 'states'));
  const seconds = (performance.now() - startedAt) / 1000;
  // The counterexample is replayed from its configuration, so that it is shown like any other run.
  const run = result.violation && simulate(scenario, result.violation.runConfig, RUN_OPTIONS);
  if (format === 'json') {
    const report = { ...serializeRunConfig(config, scenario), bounds, ...result, seconds };
    writeOutput(JSON.stringify({ ...report, ...(run && { run: serializeRun(run) }) }), out);
  } else if (format === 'text') {
    const flags = Object.entries(bounds).map(([name, bound]) => ` --${name} ${bound}`);
    const reproduction = `To reproduce: ${formatSimulateCommand(scenario, config)} --explore${flags.join('')}`;
    writeOutput([formatModelCheckReport(result, seconds, run), '', reproduction].join('\n'), out);
  } else if (run) writeOutput(await renderImage(run, undefined, format, options), out);
  else
    throw new UsageError(
      'No violation was found, so there is no run to draw. Use --format text to see the results.',
    );
  if (result.violation) process.exitCode = EXIT_FAILURE;
}

function runBatch(scenario: Scenario, config: RunConfig, runs: number, { format, out }: Options): void {
  if (format === 'svg' || format === 'png')
    throw new UsageError('--runs prints statistics, so --format must be text or json.');
  const batch = simulateSeeds(scenario, config, runs, RUN_OPTIONS, createProgressReporter(runs, 'runs'));
  writeOutput(
    format === 'json'
      ? JSON.stringify({ ...serializeRunConfig(config, scenario), ...batch }, null, 1)
      : formatMultiSeedReport(scenario, config.preset, batch),
    out,
  );
  if (hasViolatedGuarantee(batch.verdicts)) process.exitCode = EXIT_FAILURE;
}

async function runOnce(scenario: Scenario, config: RunConfig, options: Options): Promise<void> {
  const { format, out } = options;
  const comparison =
    options.against === undefined
      ? undefined
      : chooseRunsToCompare(scenario, config, options.against, RUN_OPTIONS);
  const run = simulate(scenario, comparison?.runConfig ?? config, RUN_OPTIONS);
  const otherRun = comparison && simulate(scenario, comparison.against, RUN_OPTIONS);
  if (format === 'json')
    writeOutput(
      JSON.stringify({
        ...serializeRun(run),
        ...(otherRun && { against: serializeRun(otherRun) }),
        ...(comparison?.explanation && { took: comparison.explanation }),
      }),
      out,
    );
  else if (format === 'text')
    writeOutput(
      [
        ...(comparison?.explanation ? [comparison.explanation.replaceAll(/\*\*|`/g, ''), ''] : []),
        [run, ...(otherRun ? [otherRun] : [])]
          .map((shown) => formatRunReport(shown, RUN_OPTIONS))
          .join('\n\nAgainst\n\n'),
        '',
        `To reproduce: ${formatSimulateCommand(scenario, run.runConfig, otherRun?.runConfig)}`,
      ].join('\n'),
      out,
    );
  else writeOutput(await renderImage(run, otherRun, format, options), out);
  if (hasViolatedGuarantee(run.verdicts)) process.exitCode = EXIT_FAILURE;
}

/** Violating a property that the preset doesn't guarantee is the point of the lesson, not a failure. */
function hasViolatedGuarantee(
  verdicts: readonly Pick<AggregateResult, 'kind' | 'isGuaranteed' | 'holds'>[],
): boolean {
  return verdicts.some((verdict) => verdict.kind !== 'sometimes' && verdict.isGuaranteed && !verdict.holds);
}

async function renderImage(
  run: SimulationRun,
  against: SimulationRun | undefined,
  format: 'svg' | 'png' | 'gif',
  { light, mark: marks }: Options,
): Promise<string | Uint8Array> {
  const theme = light ? 'light' : 'dark';
  if (format !== 'gif') {
    // Loading the renderer takes longer than most simulations do.
    const { renderTimeline } = await import('../infra/render/render.ts');
    return renderTimeline(run, { format, theme, marks, ...(against && { against }) });
  }
  if (against)
    throw new UsageError('An animation can show only one run. Use --format svg or png to compare two.');
  const { renderRunGif } = await import('../infra/render/gif.ts');
  return (await renderRunGif(run, theme)).bytes;
}

/** Reports progress on stderr: twice a second in place on a terminal, and otherwise as a new line every five seconds. */
function createProgressReporter(total: number, unit: string): (completed: number) => void {
  const isTerminal = process.stderr.isTTY;
  let lastReportAt = Date.now();
  let hasReported = false;
  return (completed) => {
    const now = Date.now();
    if (now - lastReportAt >= (isTerminal ? 500 : 5000)) {
      lastReportAt = now;
      hasReported = true;
      const line = `${completed} of ${total} ${unit}`;
      process.stderr.write(isTerminal ? `\r${line}` : `${line}\n`);
    }
    if (completed === total && hasReported) showProgressLine('');
  };
}
