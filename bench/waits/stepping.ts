/** Has twenty members step through simulations at once, on a local Slack that refuses any call beyond a method's tier. */
import { setTimeout as sleep } from 'node:timers/promises';
import { getElementOrThrow } from '@quorum/util';
import { countBy, median, range } from 'es-toolkit';
import { loadScenarios } from '../../src/infra/content-loader.ts';
import type { BenchmarkResult } from '../../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../../tools/checkout.ts';
import { expectAtMost } from '../footprint.ts';
import { READING_MS, type SlowGroup, type Wait, withSlackGroup } from './group.ts';

const MEMBER_COUNT = 20;

/** Goes through every key moment of a scenario's story. */
async function stepThroughStory(group: SlowGroup, name: string, scenario: string): Promise<Wait[]> {
  let { message } = await group.write(name, `simulate ${scenario}`, /\[Key moment/);
  const waits: Wait[] = [];
  while (message.buttons.some((label) => label.startsWith('Key moment'))) {
    await sleep(READING_MS);
    const wait = await group.press(
      name,
      message,
      /Key moment/,
      new RegExp(`Key moment ${waits.length + 1} of`),
    );
    waits.push(wait);
    message = wait.message;
  }
  return waits;
}

const measureGroup = (label: string, scenarios: readonly string[]) =>
  withSlackGroup(PROJECT_ROOT, async (group, { calls }): Promise<BenchmarkResult[]> => {
    const stories = range(MEMBER_COUNT).map((i) =>
      stepThroughStory(group, `Member${i}`, getElementOrThrow(scenarios, i % scenarios.length)),
    );
    const waits = (await Promise.all(stories)).flat();
    const timesMs = waits.map(({ ms }) => ms);
    return [
      expectAtMost(
        'calls over a rate limit',
        calls.filter(({ error }) => error === 'ratelimited').length,
        'calls',
        0,
      ),
      expectAtMost(
        'replies without their image',
        waits.filter(({ message }) => message.images.length === 0).length,
        `of ${waits.length}`,
        0,
      ),
      { name: 'median wait', value: median(timesMs), unit: 'ms' },
      { name: 'longest wait', value: Math.max(...timesMs), unit: 'ms' },
      { name: 'longest wait for a sign', value: Math.max(...waits.map(({ signMs }) => signMs)), unit: 'ms' },
      ...Object.entries(countBy(calls, ({ method }) => method))
        .filter(([, count]) => count > MEMBER_COUNT)
        .map(([name, value]) => ({ name, value, unit: 'calls' })),
    ].map((row) => ({ ...row, name: `${label}, ${row.name}` }));
  });

export const benchmarkSlackStepping = async (): Promise<BenchmarkResult[]> => [
  ...(await measureGroup('one story', ['raft'])),
  ...(await measureGroup('a story each', (await loadScenarios()).ids)),
];
