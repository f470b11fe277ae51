/** Compares the CPU time of `npm test` in two checkouts. It reads /proc, so it runs only on Linux. */
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { sum } from 'es-toolkit';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { listProcesses } from './processes.ts';

/** The target is relative to version 2.0.0. */
const MAX_CPU_RATIO = 1;
/** Whatever a process uses after it was last sampled goes uncounted, so the interval is short. */
const SAMPLE_INTERVAL_MS = 25;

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
  const cpuMsByProcess = new Map<string, number>();
  while (npm.exitCode === null && npm.signalCode === null) {
    const processes = listProcesses();
    const keyByPid = new Map(processes.map(({ pid, key }) => [pid, key]));
    for (const { pid, parentPid, key, cpuMs } of processes) {
      // A process that is already known still counts after its parent has exited.
      if (pid === npm.pid || cpuMsByProcess.has(key) || cpuMsByProcess.has(keyByPid.get(parentPid) ?? ''))
        cpuMsByProcess.set(key, cpuMs);
    }
    await sleep(SAMPLE_INTERVAL_MS);
  }
  return {
    status: npm.exitCode ?? 1,
    cpuMinutes: sum([...cpuMsByProcess.values()]) / 60_000,
    wallMinutes: (performance.now() - startMs) / 60_000,
  };
}
