import { getElementOrThrow } from '@quorum/util';
import { loadScenarios } from '../src/infra/content-loader.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { BenchmarkBotProcess } from './bot-process.ts';
import { Guest } from './guest.ts';

const MINUTES = 20;
const USER_COUNT = 6;
const ACTION_INTERVAL_MS = 1000;

/**
 * Simulates six web users who together perform one action per second, covering runs, steps, faults,
 * animations, quizzes and leaderboards.
 */
export async function benchmarkMemoryUse(): Promise<BenchmarkResult[]> {
  const scenarios = await loadScenarios();
  const simulateCommands = scenarios.ids.flatMap((id) =>
    Object.keys(scenarios.get(id).presets).map((preset) => `/simulate ${id} preset=${preset}`),
  );
  const otherCommands = [
    '/quiz',
    '/quiz topic=consensus',
    '/review',
    '/progress',
    '/leaderboard',
    '/help',
    '/settings',
  ];
  const bot = await BenchmarkBotProcess.start();
  try {
    const initialMb = bot.readResidentMemoryMb();
    const guests = await Promise.all(
      Array.from({ length: USER_COUNT }, (_, i) => Guest.join(bot.url, `Guest ${i + 1}`)),
    );
    let peakMb = initialMb;
    for (let n = 0; n < (MINUTES * 60_000) / ACTION_INTERVAL_MS; n++) {
      const guest = getElementOrThrow(guests, n % USER_COUNT);
      const turn = Math.floor(n / USER_COUNT);
      if (turn % 3 === 0)
        await guest.write(`${simulateCommands[(n * 7) % simulateCommands.length]} seed=${n}`);
      else if (turn % 3 === 1) await guest.press(n);
      else await guest.write(getElementOrThrow(otherCommands, n % otherCommands.length));
      await new Promise((resolve) => setTimeout(resolve, ACTION_INTERVAL_MS));
      peakMb = Math.max(peakMb, bot.readResidentMemoryMb());
    }
    const finalMb = bot.readResidentMemoryMb();
    return [
      { name: 'at startup', value: initialMb, unit: 'MB' },
      {
        name: `after ${MINUTES} minutes of mixed use`,
        value: finalMb,
        unit: 'MB',
        target: '<= 350',
        ok: finalMb <= 350,
      },
      { name: 'peak', value: peakMb, unit: 'MB' },
    ];
  } finally {
    bot.stop();
  }
}
