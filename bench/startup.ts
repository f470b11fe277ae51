/** Compares the CPU time that two checkouts take to start. It reads /proc, so it runs only on Linux. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { expectAtMost } from './footprint.ts';
import { readProcess } from './processes.ts';

const ROUNDS = 7;

/** The database is new each time, so this includes the migrations. */
async function measureServerMs(root: string): Promise<number> {
  const bot = await BenchmarkBotProcess.start(root);
  const sample = readProcess(bot.pid);
  bot.stop();
  return sample ? sample.cpuMs + sample.childrenCpuMs : Number.NaN;
}

function measureCommandMs(root: string, args: string): number {
  const readChildrenCpuMs = () => readProcess(process.pid)?.childrenCpuMs ?? Number.NaN;
  const beforeMs = readChildrenCpuMs();
  execFileSync(process.execPath, [join(root, 'bin/quorum.mjs'), ...args.split(' ')]);
  return readChildrenCpuMs() - beforeMs;
}

const STARTS = [
  { name: 'quorum --version', maxRatio: 1, measureMs: (root: string) => measureCommandMs(root, '--version') },
  {
    name: 'quorum design starter payments',
    maxRatio: 0.4,
    measureMs: (root: string) => measureCommandMs(root, 'design starter payments'),
  },
  { name: 'the server', maxRatio: 0.5, measureMs: measureServerMs },
];

/**
 * Reports medians, so the first round, which fills the caches, doesn't count.
 *
 * @param baselineRoot A built checkout. The targets are relative to version 1.1.0.
 */
export async function compareStartup(baselineRoot: string): Promise<BenchmarkResult[]> {
  const results: BenchmarkResult[] = [];
  for (const { name, maxRatio, measureMs } of STARTS) {
    const rounds: { baselineMs: number; ownMs: number }[] = [];
    for (let i = 0; i < ROUNDS; i++)
      rounds.push({ baselineMs: await measureMs(baselineRoot), ownMs: await measureMs(PROJECT_ROOT) });
    const ratio = computeUpperMedian(rounds.map(({ ownMs, baselineMs }) => ownMs / baselineMs));
    results.push(
      { name: `${name}: CPU time`, value: computeUpperMedian(rounds.map(({ ownMs }) => ownMs)), unit: 'ms' },
      expectAtMost(`${name}: relative to the baseline`, ratio, 'x', maxRatio),
    );
  }
  return results;
}
