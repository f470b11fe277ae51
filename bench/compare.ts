/** Compares this checkout with an earlier commit. It uses only the command line, so the two can differ in any internal way. */
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { isDeepStrictEqual, promisify } from 'node:util';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT, resolveSubcommand, withCheckout } from '../tools/checkout.ts';
import type { Batch, BatchResult } from './run-batch.ts';

/** Arguments of `simulate`. Each workload takes about a second. */
const SPEED_WORKLOADS: Readonly<Record<string, string>> = {
  Raft: 'raft --preset leader-crash --set duration=60000 --runs 20',
  bulkhead:
    'bulkhead --preset isolated --set arrivals=poisson:500 --set service=exp:20 --set servers=15 --set otherRate=0 --set simSeconds=100 --runs 10',
  'state explorer':
    'raft --preset election --set nodes=3 --set clients=0 --explore --states 150000 --depth 60 --timers 4',
};
const SPEED_ROUNDS = 7;
/** Two measurements of the same code differ by a few percent. */
const MIN_SPEED_RATIO = 0.95;
const EXIT_BAD_INPUT = 2;

/**
 * Counts the commands whose output is the same as the baseline's, and measures the simulator's speed relative to it.
 * Each command whose output has changed is listed on stderr.
 *
 * @param baseline A commit, or the folder of a checkout that is already built.
 * @throws Error if the commit can't be checked out and built.
 */
export function compareWithBaseline(
  baseline: string,
  { isPresetsOnly }: { readonly isPresetsOnly: boolean },
): Promise<BenchmarkResult[]> {
  const compare = async (root: string) => [
    ...(await comparePresets(root)),
    ...(isPresetsOnly ? [] : [...(await compareOtherOutputs(root)), ...(await compareSpeed(root))]),
  ];
  return withCheckout(baseline, compare);
}

/** Returns the arguments of `simulate` that describe each of the checkout's scenarios. */
async function listDescribeCommands(root: string): Promise<string[]> {
  const [list] = await runBatch(root, ['--list --format json']);
  const scenarios: { id: string }[] = JSON.parse(list?.output ?? '');
  return scenarios.map(({ id }) => `${id} --describe`);
}

/** The JSON has a run's trace, verdicts and metrics, the text has its summary, and the SVG is its diagram. */
async function comparePresets(baseline: string): Promise<BenchmarkResult[]> {
  const commands = (await listDescribeCommands(baseline)).map((command) => `${command} --format json`);
  const scenarios: { id: string; presets: string[]; mutants: { name: string }[] }[] = (
    await runBatch(baseline, commands)
  ).map(({ output }) => JSON.parse(output));
  const cases = {
    presets: scenarios.flatMap(({ id, presets }) => presets.map((name) => `${id} --preset ${name}`)),
    mutants: scenarios.flatMap(({ id, mutants }) => mutants.map(({ name }) => `${id} --against ${name}`)),
  };
  const rows: BenchmarkResult[] = [];
  for (const [subject, args] of Object.entries(cases))
    for (const format of ['json', 'text', 'svg'] as const)
      rows.push(await compareOutputs(baseline, subject, args, format));
  return rows;
}

async function compareOtherOutputs(baseline: string): Promise<BenchmarkResult[]> {
  const descriptions = await listDescribeCommands(baseline);
  return [await compareOutputs(baseline, 'scenario descriptions', descriptions, 'json')];
}

async function compareOutputs(
  baseline: string,
  subject: string,
  cases: readonly string[],
  format: 'json' | 'text' | 'svg',
): Promise<BenchmarkResult> {
  const name = `${subject} with the same ${format.toUpperCase()}`;
  process.stderr.write(`${name} …\n`);
  const commands = cases.map((args) => `${args} --format ${format}`);
  const [before, after] = await Promise.all([runBatch(baseline, commands), runBatch(PROJECT_ROOT, commands)]);
  const changed = commands.filter((command, index) => !isSameResult(command, before[index], after[index]));
  for (const command of changed) process.stderr.write(`  changed: simulate ${command}\n`);
  return {
    name,
    value: commands.length - changed.length,
    unit: '',
    target: `all ${commands.length}`,
    ok: changed.length === 0,
  };
}

function isSameResult(command: string, before?: BatchResult, after?: BatchResult): boolean {
  if (!before || !after || before.exitCode === EXIT_BAD_INPUT) return false;
  if (before.exitCode !== after.exitCode) return false;
  return command.endsWith('--format json')
    ? isDeepStrictEqual(JSON.parse(before.output), JSON.parse(after.output))
    : before.output === after.output;
}

async function compareSpeed(baseline: string): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const [workload, command] of Object.entries(SPEED_WORKLOADS)) {
    const name = `${workload} speed relative to the baseline`;
    process.stderr.write(`${name} …\n`);
    const ratios: number[] = [];
    for (let round = 0; round < SPEED_ROUNDS; round++) {
      // The two sides take turns going first, so that a change in the machine's load favors neither.
      const isBaselineFirst = round % 2 === 0;
      const firstMs = await measureCpuMs(isBaselineFirst ? baseline : PROJECT_ROOT, command);
      const secondMs = await measureCpuMs(isBaselineFirst ? PROJECT_ROOT : baseline, command);
      ratios.push(isBaselineFirst ? firstMs / secondMs : secondMs / firstMs);
    }
    const value = computeUpperMedian(ratios);
    rows.push({ name, value, unit: 'x', target: `>= ${MIN_SPEED_RATIO}`, ok: value >= MIN_SPEED_RATIO });
  }
  return rows;
}

/** Runs the command twice and measures the second run, which excludes module loading and JIT warm-up. */
async function measureCpuMs(root: string, command: string): Promise<number> {
  const [, result] = await runBatch(root, [command, command]);
  if (!result || result.exitCode === EXIT_BAD_INPUT)
    throw new Error(`${root} rejects \`simulate ${command}\`.`);
  return result.cpuMs;
}

/** @param commands The arguments of each run, separated by spaces. */
async function runBatch(root: string, commands: readonly string[]): Promise<BatchResult[]> {
  const [script, ...prefix] = resolveSubcommand(root, 'simulate');
  const batch: Batch = { script, commands: commands.map((command) => [...prefix, ...command.split(' ')]) };
  const running = promisify(execFile)(process.execPath, [join(import.meta.dirname, 'run-batch.ts')], {
    cwd: root,
    maxBuffer: Number.POSITIVE_INFINITY,
  });
  running.child.stdin?.end(JSON.stringify(batch));
  return JSON.parse((await running).stdout);
}
