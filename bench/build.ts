/** Compares the peak memory of a full build in two checkouts. It reads /proc, so it runs only on Linux. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { requireDefined } from '@quorum/util';
import { attempt, sumBy } from 'es-toolkit';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { listProcesses } from './processes.ts';

/** This leaves a quarter of a 1 GB host for its operating system. */
const MAX_PEAK_MB = 750;
const SAMPLE_INTERVAL_MS = 25;

/**
 * Runs `npm run build` in another checkout and then in this one. A build reuses nothing, so each is like the first.
 *
 * @throws Error if either build fails.
 */
export async function compareBuildMemory(otherRoot: string): Promise<BenchmarkResult[]> {
  const other = await measureBuild(otherRoot);
  const own = await measureBuild(PROJECT_ROOT);
  return [
    { name: 'other checkout: peak private memory', value: other.peakMb, unit: 'MB' },
    {
      name: 'this checkout: peak private memory',
      value: own.peakMb,
      unit: 'MB',
      target: `<= ${MAX_PEAK_MB}`,
      ok: own.peakMb <= MAX_PEAK_MB,
    },
    { name: 'memory relative to the other checkout', value: own.peakMb / other.peakMb, unit: 'x' },
    { name: 'other checkout: wall time', value: other.seconds, unit: 's' },
    { name: 'this checkout: wall time', value: own.seconds, unit: 's' },
  ];
}

async function measureBuild(root: string) {
  const startMs = performance.now();
  const npm = spawn('npm', ['run', '-s', 'build'], {
    cwd: root,
    stdio: ['ignore', process.stderr, process.stderr],
  });
  const pid = requireDefined(npm.pid, `a process for npm in ${root}`);
  let peakMb = 0;
  while (npm.exitCode === null && npm.signalCode === null) {
    peakMb = Math.max(peakMb, sumPrivateMemoryMb(pid));
    await sleep(SAMPLE_INTERVAL_MS);
  }
  if (npm.exitCode !== 0) throw new Error(`The build failed in ${root}.`);
  return { peakMb, seconds: (performance.now() - startMs) / 1000 };
}

/** Sums `RssAnon` over a process and its descendants. One that has just exited counts as zero. */
function sumPrivateMemoryMb(pid: number, processes = listProcesses()): number {
  const [, status] = attempt(() => readFileSync(`/proc/${pid}/status`, 'utf8'));
  const ownMb = Number(status?.match(/^RssAnon:\s+(\d+)/m)?.[1] ?? 0) / 1024;
  const children = processes.filter(({ parentPid }) => parentPid === pid);
  return ownMb + sumBy(children, (child) => sumPrivateMemoryMb(child.pid, processes));
}
