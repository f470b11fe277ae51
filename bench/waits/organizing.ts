/** Times a season's setup, the weekly pairs and a team's own questions, in a small and a large group, relative to `/help`. */
import { requireDefined } from '@quorum/util';
import { range } from 'es-toolkit';
import { openStore } from '../../src/app/store/index.ts';
import { getWorkspaceScope } from '../../src/infra/db/index.ts';
import { TestDeployment } from '../../tests/load/deployment.ts';
import type {
  LoadTestChannel,
  LoadTestPlatform,
  PostedBotMessage,
  UserAction,
} from '../../tests/load/platforms.ts';
import { query } from '../../tests/support/database/used-database.ts';
import type { BenchmarkResult } from '../../tests/support/runner/benchmark-result.ts';
import { waitFor } from '../../tests/support/runner/wait.ts';
import { expectAtMost } from '../footprint.ts';
import { ORGANIZER, SlowGroup, type Wait } from './group.ts';

const SIZES = [
  { memberCount: 6, questionCount: 1 },
  { memberCount: 80, questionCount: 199 },
];
type Size = (typeof SIZES)[number];

/** Fills the pool and the questions, and has the next start find that a unit has just opened. */
async function seedGroup(
  url: string,
  platform: LoadTestPlatform,
  channel: LoadTestChannel,
  size: Size,
): Promise<void> {
  const store = await openStore(url);
  const organizer = platform.person(ORGANIZER);
  const channelRef = {
    platform: organizer.platform,
    workspaceId: organizer.workspaceId,
    channel: channel.id,
  };
  const { id: author } = await store.learners.getOrCreate(organizer, Date.now());
  for (const index of range(size.memberCount - 1)) {
    const { name } = channel.member(`Member number ${index} of this group`);
    const { id } = await store.learners.getOrCreate(platform.person(name), Date.now());
    await store.pairs.join(getWorkspaceScope(channelRef), id, 0);
  }
  for (const index of range(size.questionCount)) {
    const prompt = `Why did outage ${index} happen? `.repeat(35);
    await store.teamQuestions.add(
      { prompt, strongAnswer: prompt, choices: [], rightChoice: null },
      channelRef,
      author,
    );
  }
  await store.close();
  await query(url, `update seasons set "unitOpenedAt" = ${Date.now()}`);
}

const measureGroup = (name: string, size: Size): Promise<BenchmarkResult[]> =>
  TestDeployment.run('sqlite', async (deployment) => {
    const platform = requireDefined(
      deployment.platforms.find((one) => one.name === name),
      name,
    );
    const channel = platform.channel(ORGANIZER);
    const group = new SlowGroup(channel, name === 'Discord' ? deployment.discord.rest : deployment.slack);
    const waits = new Map<string, Wait>();
    const time = async (label: string, pending: Promise<Wait>) => {
      const wait = await pending;
      waits.set(label, wait);
      return wait.message;
    };
    const fill = (
      label: string,
      message: PostedBotMessage,
      fields: Record<string, string>,
      expected: RegExp,
    ) =>
      time(
        label,
        group.fill(ORGANIZER, (user) => user.press(message, label), fields, expected),
      );
    const press = (label: string, message: PostedBotMessage, expected: RegExp) =>
      time(label, group.press(ORGANIZER, message, new RegExp(`^${label}$`), expected));
    const run = (line: string, expected: RegExp) => time(line, group.run(ORGANIZER, line, expected));

    await deployment.start();
    await group.run(ORGANIZER, '/help', /All commands/);
    const openSetup: UserAction = (user) => user.command('/setup');
    const question = await time(
      '/setup',
      group.fill(ORGANIZER, openSetup, { timezone: 'UTC' }, /last interview/),
    );
    const units = await fill('Set the date', question, { date: 'in 6 weeks' }, /season ends/);
    await press('Start the season', units, /You’re set up/);
    await press('Pair me every week', await run('/help', /Pair me/), /You’re in/);

    await deployment.stop('SIGTERM');
    await seedGroup(deployment.url, platform, channel, size);
    await deployment.start();
    const startMs = performance.now();
    const listPairings = () => channel.listMessages().filter(({ text }) => text.includes('interview pairs'));
    const isComplete = () =>
      listPairings().flatMap(({ notified = [] }) => notified).length === size.memberCount;
    await waitFor('the pairs', isComplete, { timeoutMs: 300_000 });
    const pairingMs = performance.now() - startMs;
    const pair = await press('My pair', requireDefined(listPairings()[0], 'the pairs'), /Your partner/);
    await fill('Propose a time', pair, { link: 'meet.example/abc' }, /You proposed/);
    const list = await run('/setup questions', /own questions/);
    const saved = await fill('Add a question', list, { prompt: 'Why?', strong: 'Because.' }, /saved it/);
    const post = await press('Post', saved, /Answer privately/);
    await fill('Answer', post, { answer: 'A retry.' }, /A strong answer/);
    await run('/progress group', /Members/);

    const baselineMs = requireDefined(waits.get('/help'), 'the baseline').ms;
    return [
      ...[...waits].map(([label, { ms }]) => ({ name: label, value: ms / baselineMs, unit: 'x' })),
      { name: '/help itself', value: baselineMs, unit: 'ms' },
      expectAtMost(
        'longest wait for a sign',
        Math.max(...[...waits.values()].map(({ signMs }) => signMs)),
        'ms',
        1000,
      ),
      { name: 'pairing, which nobody waits for', value: pairingMs / baselineMs, unit: 'x' },
      { name: 'messages with the pairs', value: listPairings().length, unit: 'messages' },
    ].map((row) => ({ ...row, name: `${name}, ${size.memberCount} members, ${row.name}` }));
  });

export async function benchmarkOrganizing(): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const name of ['Discord', 'Slack'])
    for (const size of SIZES) rows.push(...(await measureGroup(name, size)));
  return rows;
}
