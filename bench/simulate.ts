/** Compares the CPU time that two checkouts' servers spend on `/simulate`. It reads /proc, so it runs only on Linux. */
import { setTimeout as sleep } from 'node:timers/promises';
import { loadScenarios } from '../src/infra/content-loader.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { expectAtMost, SAME_RATIO } from './footprint.ts';
import { Guest } from './guest.ts';
import { readProcess } from './processes.ts';

const STARTS = 5;
/** V8 collects the garbage of a start some ten seconds later, which must not count against the first command. */
const SETTLING_MS = 15_000;

/** Returns the CPU time of all the server's threads once it stops rising, so that work after a reply counts too. */
export async function readSettledCpuMs({ pid }: BenchmarkBotProcess): Promise<number> {
  for (;;) {
    const cpuMs = readProcess(pid)?.cpuMs;
    await sleep(200);
    if (readProcess(pid)?.cpuMs === cpuMs) return cpuMs ?? Number.NaN;
  }
}

/** Starts a server for each checkout, and returns its CPU time for each command. They take turns, to share the machine's load. */
async function measureCommandsMs(roots: readonly string[], commands: readonly string[]): Promise<number[][]> {
  const bots: BenchmarkBotProcess[] = [];
  try {
    for (const root of roots) bots.push(await BenchmarkBotProcess.start(root));
    const servers = await Promise.all(
      bots.map(async (bot) => ({
        bot,
        guest: await Guest.join(bot.url, 'Ana'),
        timesMs: [] as number[],
      })),
    );
    await sleep(SETTLING_MS);
    for (const command of commands)
      for (const { bot, guest, timesMs } of servers) {
        const beforeMs = readProcess(bot.pid)?.cpuMs ?? Number.NaN;
        await guest.requestImageWithoutPolling(command);
        timesMs.push((await readSettledCpuMs(bot)) - beforeMs);
      }
    return servers.map(({ timesMs }) => timesMs);
  } finally {
    for (const bot of bots) bot.stop();
  }
}

/**
 * After the last start, both servers run every scenario's default, with its own seed and then two others. The first pass also loads and compiles
 * each scenario, so the later ones are reported separately too.
 *
 * @param baselineRoot A built checkout.
 */
export async function compareSimulateTime(baselineRoot: string): Promise<BenchmarkResult[]> {
  const { ids } = await loadScenarios();
  const sweep = ['', ' seed=101', ' seed=102'].flatMap((seed) => ids.map((id) => `/simulate ${id}${seed}`));
  const starts: number[][][] = [];
  for (let start = 1; start <= STARTS; start++) {
    const commands = ['/simulate raft preset=leader-crash', ...(start === STARTS ? sweep : [])];
    starts.push(await measureCommandsMs([baselineRoot, PROJECT_ROOT], commands));
  }
  const compare = (name: string, from: number, to?: number): BenchmarkResult[] => {
    const baselineMs = computeUpperMedian(starts.flatMap(([baseline = []]) => baseline.slice(from, to)));
    const ownMs = computeUpperMedian(starts.flatMap(([, own = []]) => own.slice(from, to)));
    return [
      { name: `${name}, baseline`, value: baselineMs, unit: 'ms' },
      { name, value: ownMs, unit: 'ms' },
      expectAtMost(`${name}, relative to the baseline`, ownMs / baselineMs, 'x', SAME_RATIO),
    ];
  };
  return [
    ...compare('the first after a start', 0, 1),
    ...compare('the median of the other runs', 1),
    ...compare('the median for a scenario that has run before', 1 + ids.length),
  ];
}
