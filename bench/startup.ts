import { getElementOrThrow } from '../src/lib/invariants.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import type { BenchmarkResult } from './result.ts';

/**
 * Measures the time from process start to the web app's first response, after a build. It reports the median
 * and the worst of five starts.
 */
export async function benchmarkStartup(): Promise<BenchmarkResult[]> {
  const times: number[] = [];
  for (let i = 0; i < 5; i++) {
    const startMs = performance.now();
    const bot = await BenchmarkBotProcess.start();
    times.push(performance.now() - startMs);
    bot.stop();
  }
  times.sort((a, b) => a - b);
  const median = getElementOrThrow(times, 2);
  return [
    {
      name: 'time until the web app responds, median of 5',
      value: median,
      unit: 'ms',
      target: '<= 1200',
      ok: median <= 1200,
    },
    { name: 'time until the web app responds, slowest of 5', value: getElementOrThrow(times, 4), unit: 'ms' },
  ];
}
