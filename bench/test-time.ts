/** Compares the CPU time of `npm test` in two checkouts. It reads /proc, so it runs only on Linux. */
import { spawn } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { sum } from 'es-toolkit';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import type { BenchmarkResult } from './result.ts';

const MAX_CPU_RATIO = 1;
/** Whatever a process uses after it was last sampled goes uncounted, so the interval is short. */
const SAMPLE_INTERVAL_MS = 25;
/** Linux reports CPU time in hundredths of a second. */
const TICKS_PER_MINUTE = 6000;

/**
 * Runs `npm test` in another checkout and then in this one. The test output goes to stderr.
 *
 * @param otherRoot The folder of an installed checkout.
 * @param testArgs The test files or folders to run. If it is empty, all tests run.
 */
export async function compareTestTime(
  otherRoot: string,
  testArgs: readonly string[],
): Promise<BenchmarkResult[]> {
  const other = await measureTests(otherRoot, testArgs);
  const own = await measureTests(PROJECT_ROOT, testArgs);
  const ratio = own.cpuMinutes / other.cpuMinutes;
  return [
    ...Object.entries({ 'other checkout': other, 'this checkout': own }).flatMap(([name, run]) => [
      { name: `${name}: exit status`, value: run.status, unit: '', target: '0', ok: run.status === 0 },
      { name: `${name}: CPU time`, value: run.cpuMinutes, unit: 'min' },
      { name: `${name}: wall time`, value: run.wallMinutes, unit: 'min' },
    ]),
    {
      name: 'CPU time relative to the other checkout',
      value: ratio,
      unit: 'x',
      target: `<= ${MAX_CPU_RATIO}`,
      ok: ratio <= MAX_CPU_RATIO,
    },
  ];
}

/**
 * Samples every descendant of `npm test` while it runs. The shell's `time` would count only processes that their parent
 * waited for, which leaves out Postgres and anything that outlives a killed worker.
 */
async function measureTests(root: string, testArgs: readonly string[]) {
  const startMs = performance.now();
  const npm = spawn('npm', ['test', '--', ...testArgs], {
    cwd: root,
    stdio: ['ignore', process.stderr, process.stderr],
  });
  const ticksByProcess = new Map<string, number>();
  while (npm.exitCode === null && npm.signalCode === null) {
    const processes = listProcesses();
    const keyByPid = new Map(processes.map(({ pid, key }) => [pid, key]));
    for (const { pid, parentPid, key, ticks } of processes) {
      // A process that is already known still counts after its parent has exited.
      if (pid === npm.pid || ticksByProcess.has(key) || ticksByProcess.has(keyByPid.get(parentPid) ?? ''))
        ticksByProcess.set(key, ticks);
    }
    await sleep(SAMPLE_INTERVAL_MS);
  }
  return {
    status: npm.exitCode ?? 1,
    cpuMinutes: sum([...ticksByProcess.values()]) / TICKS_PER_MINUTE,
    wallMinutes: (performance.now() - startMs) / 60_000,
  };
}

interface ProcessSample {
  readonly pid: number;
  readonly parentPid: number;
  /** The pid and the start time, because pids are reused. */
  readonly key: string;
  /** The user and system time of all its threads, without its children. */
  readonly ticks: number;
}

function listProcesses(): ProcessSample[] {
  return readdirSync('/proc')
    .map(Number)
    .filter(Number.isInteger)
    .flatMap((pid) => readProcess(pid) ?? []);
}

/** Returns `undefined` if the process has exited. */
function readProcess(pid: number): ProcessSample | undefined {
  let stat: string;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return undefined;
  }
  // The fields are numbered as in proc_pid_stat(5). Field 2 is a name in parentheses, which may contain spaces.
  const fieldsFromThird = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  const getField = (number: number) => Number(fieldsFromThird[number - 3]);
  return { pid, parentPid: getField(4), key: `${pid} ${getField(22)}`, ticks: getField(14) + getField(15) };
}
