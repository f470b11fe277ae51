/**
 * `npm run task -- lab` runs experiments on real servers. It starts processes, so the application must not import it.
 *
 * Reading order:
 * 1. `experiment.ts` is what an experiment declares, and `experiments/` has the experiments.
 * 2. `lab.ts` is what an experiment works with: `workspace.ts` for processes and files, `relay.ts` for partitions and
 *    `recorder.ts` for the history.
 * 3. `servers.ts` finds the installed servers, and `ports.ts` chooses their ports.
 * 4. `report.ts` runs an experiment, checks its history and draws it.
 */
import { accessSync, existsSync, constants as fileConstants, mkdirSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { Command } from '@commander-js/extra-typings';
import { createRunConfig, simulate } from '@quorum/sim';
import { formatCountWithNoun, getOrThrow, parseChoice } from '@quorum/util';
import {
  createChoiceOption,
  createIntegerOption,
  EXIT_FAILURE,
  runCliProgram,
  UsageError,
  writeOutput,
} from '../../src/cli/command-line.ts';
import { formatSimulateCommand } from '../../src/cli/shell-commands.ts';
import { loadScenarios } from '../../src/infra/content-loader.ts';
import { ANOMALY_PHRASES, type Experiment, type ExperimentVariant } from './experiment.ts';
import { EXPERIMENTS } from './experiments/index.ts';
import type { LabOptions } from './lab.ts';
import { LabError } from './lab-error.ts';
import { type LabReport, renderLabDiagram, runExperiment } from './report.ts';
import { findServer } from './servers.ts';

const EXPERIMENT_LIST = [
  'Experiments:',
  ...EXPERIMENTS.flatMap(({ id, summary, variants }) => [
    `  ${id.padEnd(22)}${summary}`,
    ...(variants.length > 1
      ? [`${' '.repeat(24)}Variants: ${variants.map(({ name }) => name).join(', ')}`]
      : []),
  ]),
].join('\n');

const DETAILS = `
${EXPERIMENT_LIST}

Examples:
  npm run task -- lab etcd
  npm run task -- lab etcd --variant serializable --runs 10

The servers must be installed. They listen only on 127.0.0.1, and their processes and files are removed afterward.

Exit status: 0 success, whether or not an expected anomaly appeared; 1 an anomaly that the configuration should
prevent; 2 bad input, or the experiment could not be run or checked.`;

/** Servers get no other variables, so they see neither Quorum's secrets nor settings such as ETCD_NAME or PGDATA. */
const INHERITED_VARIABLES = ['PATH', 'LD_LIBRARY_PATH', 'DYLD_LIBRARY_PATH'];

const program = new Command('npm run task -- lab')
  .description('Runs an experiment on real etcd, Valkey or PostgreSQL servers.')
  .argument('[experiment]', 'the experiment to run; omit it to list them')
  .option('--variant <name>', 'run only this variant (default: each in turn)')
  .addOption(createIntegerOption('--runs <n>', 'repeat n times and count the anomalies', 1, 1000).default(1))
  .option('--out <folder>', 'where to write the recordings and diagrams', 'lab-results')
  .addOption(
    createChoiceOption('--format <format>', 'diagram format', ['png', 'svg']).default('png' as const),
  )
  .option('--light', 'use the light theme for diagrams')
  .addOption(
    createIntegerOption('--port <n>', 'use consecutive ports from n (default: free ones)', 1024, 65_500),
  )
  .addOption(createIntegerOption('--timeout <seconds>', 'time limit for each run', 1, 3600).default(120))
  .addHelpText('after', DETAILS);

type Options = ReturnType<typeof program.opts>;

program.action(async (id, options) => {
  if (id === undefined)
    return writeOutput(`${EXPERIMENT_LIST}\n\nRun one with \`npm run task -- lab <experiment>\`.`);
  const experiment = choose(id, 'The experiment', EXPERIMENTS, (candidate) => candidate.id);
  const variants =
    options.variant === undefined
      ? experiment.variants
      : [choose(options.variant, '--variant', experiment.variants, ({ name }) => name)];
  if (process.platform === 'win32')
    throw new UsageError('The lab needs Linux or macOS. On Windows, use WSL.');
  // npm runs a task in the project root, but `--out` is relative to where the command was typed.
  process.chdir(process.env.INIT_CWD ?? '.');
  const signal = abortOnInterruption();
  try {
    await runVariants(experiment, variants, options, signal);
  } catch (error) {
    if (!signal.aborted) throw error instanceof LabError ? new UsageError(error.message) : error;
  }
  if (!signal.aborted) return;
  process.stderr.write('Interrupted. The servers and their files were removed.\n');
  process.exitCode = 128 + constants.signals[signal.reason as NodeJS.Signals];
});

function choose<T>(text: string, name: string, choices: readonly T[], getName: (choice: T) => string): T {
  const byName = new Map(choices.map((choice) => [getName(choice), choice]));
  return getOrThrow(byName, parseChoice(text, name, [...byName.keys()]));
}

/** Returns a signal whose reason names the POSIX signal. The process stays alive, so that it can clean up. */
function abortOnInterruption(): AbortSignal {
  const controller = new AbortController();
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(name, () => controller.abort(name));
  for (const stream of [process.stdout, process.stderr])
    stream.on('error', () => controller.abort('SIGPIPE'));
  return controller.signal;
}

/** Unlike `writeOutput`, this reports a closed pipe, which must stop the remaining runs. */
const print = (...lines: string[]) => process.stdout.write(`${lines.join('\n')}\n`);

async function runVariants(
  experiment: Experiment,
  variants: readonly ExperimentVariant[],
  options: Options,
  signal: AbortSignal,
): Promise<void> {
  const env = {
    ...Object.fromEntries(INHERITED_VARIABLES.map((name) => [name, process.env[name]])),
    LC_ALL: 'C',
  };
  const server = await findServer(experiment.server, env);
  createOutputFolder(options.out);
  print(`Using ${server.product} ${server.version} (${server.path})`);
  const labOptions = { server, env, signal, firstPort: options.port, timeoutMs: options.timeout * 1000 };
  let undecidedCount = 0;
  for (const variant of variants) {
    const outcomes = await repeatVariant(experiment, variant, options, labOptions);
    const hasViolation = outcomes.includes('anomaly') || outcomes.includes('other-violation');
    if (hasViolation && !variant.isAnomalyExpected) process.exitCode = EXIT_FAILURE;
    undecidedCount += outcomes.filter((outcome) => outcome === 'undecided').length;
  }
  if (undecidedCount > 0 && process.exitCode !== EXIT_FAILURE)
    throw new UsageError(`The checker could not decide ${formatCountWithNoun(undecidedCount, 'run')}.`);
}

/** Runs, saves and reports a variant `options.runs` times, and returns the outcome of each run. */
async function repeatVariant(
  experiment: Experiment,
  variant: ExperimentVariant,
  options: Options,
  labOptions: Omit<LabOptions, 'reportProgress'>,
): Promise<LabReport['outcome'][]> {
  const { scenario: scenarioId, preset, ...overrides } = variant.simulation;
  const scenario = (await loadScenarios()).get(scenarioId);
  const simulation = simulate(scenario, createRunConfig(scenario, preset, overrides));
  const { runs, format, out } = options;
  const outcomes: LabReport['outcome'][] = [];
  for (let run = 1; run <= runs; run++) {
    print('', `${variant.title}${runs > 1 ? ` (run ${run} of ${runs})` : ''}`);
    const startMs = performance.now();
    const reportProgress = (message: string) =>
      process.stderr.write(
        `${((performance.now() - startMs) / 1000).toFixed(1).padStart(6)} s  ${message}\n`,
      );
    const today = new Date().toISOString().slice(0, 10);
    const report = await runExperiment(variant, { ...labOptions, reportProgress }, today);
    const path = findUnusedPath(join(out, `${experiment.id}-${variant.name}`));
    writeOutput(report.fileText, `${path}.jsonl`);
    const theme = options.light ? 'light' : 'dark';
    writeOutput(await renderLabDiagram(variant, report, simulation, { format, theme }), `${path}.${format}`);
    const checkFlags = Object.entries(variant.check).map(([name, value]) => `--${name} ${value}`);
    print(
      describeOutcome(variant, report.outcome),
      ...report.findings.map((finding) => `  ${finding}`),
      `  Diagram: ${path}.${format}`,
      `  Recording: ${path}.jsonl (check-history reads it with ${checkFlags.join(' ')})`,
    );
    outcomes.push(report.outcome);
  }
  print(`  To run the simulation: ${formatSimulateCommand(scenario, simulation.runConfig)}`);
  const count = outcomes.filter((outcome) => outcome === 'anomaly').length;
  if (runs > 1)
    print('', `${variant.title}: ${count} of ${runs} runs showed ${ANOMALY_PHRASES[variant.anomaly]}.`);
  return outcomes;
}

function describeOutcome(
  { anomaly, isAnomalyExpected }: ExperimentVariant,
  outcome: LabReport['outcome'],
): string {
  const phrase = ANOMALY_PHRASES[anomaly];
  switch (outcome) {
    case 'anomaly':
      return `This run showed ${phrase}, which this configuration ${isAnomalyExpected ? 'allows' : 'should prevent'}.`;
    case 'other-violation':
      return `This run failed the check, but the checker did not identify ${phrase}.`;
    case 'no-violation':
      return isAnomalyExpected
        ? `This run happened not to show ${phrase}, which this configuration allows. Timing varies, so try --runs 5.`
        : `This run did not show ${phrase}, which this configuration should prevent.`;
    case 'undecided':
      return `The checker could not decide whether this run showed ${phrase}.`;
  }
}

function createOutputFolder(folder: string): void {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, fileConstants.W_OK);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UsageError(`Cannot write to ${folder}: ${code}. --out must be a writable folder.`);
  }
}

/** A real run cannot be reproduced, so an earlier recording is never overwritten. The path has no extension. */
function findUnusedPath(base: string): string {
  let path = base;
  for (let number = 2; existsSync(`${path}.jsonl`); number++) path = `${base}-${number}`;
  return path;
}

await runCliProgram(program);
