/** Times the replies to what members type, both short and as long as a field allows, relative to `/help`. */
import type { BenchmarkResult } from '../../tests/support/runner/benchmark-result.ts';
import { PROJECT_ROOT } from '../../tools/checkout.ts';
import { ORGANIZER, type SlowGroup, withDiscordGroup, withSlackGroup } from './group.ts';

const STEPS: readonly (readonly [name: string, line: string, expected: RegExp])[] = [
  ['a city', '/settings timezone="Dublin, Ohio"', /New.York/],
  [
    '12 words that name no place',
    '/settings timezone="east of the lake near the old north port of new york"',
    /know|Unknown/,
  ],
  ['the first date with a month', '/settings interview="Friday, February 30"', /not a valid date/],
  ['days and a time', '/settings remind="Mon/Wed/Fri 8:30"', /08:30/],
  ['a short question', '/mock start question="Design 3*4*5 shards"', /5 shards/],
  ['a question of 1,000 marks', `/mock start question="Store ${'*_~`<'.repeat(198)}"`, /Store/],
];

async function measureSteps(platform: string, group: SlowGroup): Promise<BenchmarkResult[]> {
  await group.run('Member', '/help', /All commands/);
  const baseline = await group.run(ORGANIZER, '/help', /All commands/);
  const rows = [{ name: `${platform}, /help itself`, value: baseline.ms, unit: 'ms' }];
  for (const [i, [name, line, expected]] of STEPS.entries()) {
    const { ms } = await group.run(`Member${i}`, line, expected);
    rows.push({ name: `${platform}, ${name}`, value: ms / baseline.ms, unit: 'x' });
  }
  return rows;
}

export const benchmarkTyping = async (): Promise<BenchmarkResult[]> => [
  ...(await withDiscordGroup(PROJECT_ROOT, (group) => measureSteps('Discord', group))),
  ...(await withSlackGroup(PROJECT_ROOT, (group) => measureSteps('Slack', group))),
];
