/**
 * Sends the traffic of `load-rate` to a bot that cannot keep up, because it is suspended most of the time as
 * if under a CPU quota.
 */
import { readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { BenchmarkResult } from '../support/runner/benchmark-result.ts';
import { withRunningSetups } from './benchmarks.ts';
import { createCpuTimeReader, getMaxResidentMb } from './resource-usage.ts';
import { type CommandTiming, FULL_TRAFFIC_MIX } from './traffic.ts';

const DURATION_SECONDS = 45;
/** The CPU quota, which is about a quarter of what the traffic needs. */
const CORES = 0.35;

/**
 * Suspends and resumes a process to hold it to the quota.
 *
 * @param readCpuTime Returns the process's CPU time so far, in milliseconds.
 */
async function throttleCpu(pid: number, readCpuTime: () => number): Promise<void> {
  const [from, before] = [performance.now(), readCpuTime()];
  for (let ms = 0; ms < DURATION_SECONDS * 1000; ms = performance.now() - from) {
    process.kill(pid, readCpuTime() - before > CORES * ms ? 'SIGSTOP' : 'SIGCONT');
    await sleep(10);
  }
  process.kill(pid, 'SIGCONT');
}

export const measureCpuStarvation = (): Promise<BenchmarkResult[]> =>
  withRunningSetups([{ engine: 'sqlite', servers: 10 }], async ([runningSetup]) => {
    const { deployment, traffic } = runningSetup!;
    const { pid, url } = deployment.processes[0]!;
    const peaks = { requests: 0, MB: 0, descriptors: 0 };
    const sampling = setInterval(async () => {
      peaks.MB = Math.max(peaks.MB, getMaxResidentMb(deployment));
      peaks.descriptors = Math.max(peaks.descriptors, readdirSync(`/proc/${pid}/fd`).length);
      const metrics = await fetch(`${url}/metrics`)
        .then((response) => response.text())
        .catch(() => '');
      peaks.requests = Math.max(peaks.requests, Number(/queue="requests"\} (\d+)/.exec(metrics)?.[1] ?? 0));
    }, 3000);
    const readCpuTime = await createCpuTimeReader(deployment);
    const [timings] = await Promise.all([
      traffic.send(FULL_TRAFFIC_MIX, 100 * DURATION_SECONDS, 100),
      throttleCpu(pid!, () => readCpuTime().bot),
    ]);
    clearInterval(sampling);
    const countRow = (name: string, predicate: (timing: CommandTiming) => unknown) => ({
      name,
      value: timings.filter(predicate).length,
      unit: 'commands',
    });
    const lost = countRow(
      'acknowledged but never answered',
      (t) => t.acknowledged < Infinity && t.answered === Infinity && !t.busy,
    );
    return [
      countRow('answered', (t) => t.answered < Infinity),
      countRow('received a busy message', (t) => t.busy),
      countRow('not acknowledged in time', (t) => t.acknowledged === Infinity),
      { ...lost, target: '0', ok: lost.value === 0 },
      ...Object.entries(peaks).map(([unit, value]) => ({ name: `peak ${unit} held`, value, unit })),
    ];
  });
