/** Compares the CPU time that two checkouts' servers spend on `/simulate`. It reads /proc, so it runs only on Linux. */
import { setTimeout as sleep } from 'node:timers/promises';
import { loadScenarios } from '../src/infra/content-loader.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { expectAtMost } from './footprint.ts';
import { Guest } from './guest.ts';
import { readProcess } from './processes.ts';

const STARTS = 5;
const MAX_RATIO = 0.5;

/** Returns the CPU time of all the server's threads once it stops rising, so that work after a reply counts too. */
async function readSettledCpuMs({ pid }: BenchmarkBotProcess): Promise<number> {
  for (;;) {
    const cpuMs = readProcess(pid)?.cpuMs;
    await sleep(200);
    if (readProcess(pid)?.cpuMs === cpuMs) return cpuMs ?? Number.NaN;
  }
}

/** Starts a server, and returns the CPU time of each command. */
async function measureCommandsMs(root: string, commands: readonly string[]): Promise<number[]> {
  const bot = await BenchmarkBotProcess.start(root);
  try {
    const guest = await Guest.join(bot.url, 'Ana');
    const timesMs: number[] = [];
    let beforeMs = await readSettledCpuMs(bot);
    for (const command of commands) {
      await guest.requestImageWithoutPolling(command);
      const afterMs = await readSettledCpuMs(bot);
      timesMs.push(afterMs - beforeMs);
      beforeMs = afterMs;
    }
    return timesMs;
  } finally {
    bot.stop();
  }
}

/**
 * Starts the two servers in turn. After the last start, each runs every scenario with two new seeds.
 *
 * @param baselineRoot A built checkout. The targets are relative to version 1.1.0.
 */
export async function compareSimulateTime(baselineRoot: string): Promise<BenchmarkResult[]> {
  const { ids } = await loadScenarios();
  const sweep = [101, 102].flatMap((seed) => ids.map((id) => `/simulate ${id} seed=${seed}`));
  const baseline: number[][] = [];
  const own: number[][] = [];
  for (let start = 1; start <= STARTS; start++) {
    const commands = ['/simulate raft preset=leader-crash', ...(start === STARTS ? sweep : [])];
    baseline.push(await measureCommandsMs(baselineRoot, commands));
    own.push(await measureCommandsMs(PROJECT_ROOT, commands));
  }
  const compare = (name: string, select: (timesMs: number[]) => number[]): BenchmarkResult[] => {
    const baselineMs = computeUpperMedian(baseline.flatMap(select));
    const ownMs = computeUpperMedian(own.flatMap(select));
    return [
      { name: `${name}, baseline`, value: baselineMs, unit: 'ms' },
      { name, value: ownMs, unit: 'ms' },
      expectAtMost(`${name}, relative to the baseline`, ownMs / baselineMs, 'x', MAX_RATIO),
    ];
  };
  return [
    ...compare('the first after a start', (timesMs) => timesMs.slice(0, 1)),
    ...compare('the median with a new seed', (timesMs) => timesMs.slice(1)),
  ];
}
