/** Compares what everyday requests cost for a member with a year's answers. It reads /proc, so it runs only on Linux. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { DAY_MS, requireDefined } from '@quorum/util';
import Database from 'better-sqlite3';
import { mean, range } from 'es-toolkit';
import { formatIsoDate } from '../src/lib/time/index.ts';
import { type UserAction, wrapFakeDiscord } from '../tests/load/platforms.ts';
import { startFakeDiscord } from '../tests/support/discord/index.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { waitFor } from '../tests/support/runner/wait.ts';
import { PROJECT_ROOT } from '../tools/checkout.ts';
import { startDiscordBot } from './discord-latency.ts';
import { expectAtMost, SAME_RATIO } from './footprint.ts';
import { readSettledCpuMs } from './simulate.ts';

/** Recording answers is slow, so each member gets ten copies of 400 of the organizer's. */
const HISTORY = { answerCount: 440, perDay: 11, copyCount: 10 };
/** The first member only warms up the server. */
const MEMBERS = range(6).map((i) => `Member${i}`);
const ORGANIZER = 'Olga';
const WAIT = { timeoutMs: 60_000, intervalMs: 50 };

/** Gives the first learner's answers and cards to all the others, with no review due. Each misses a different answer of each day. */
function copyHistory(database: Database.Database): void {
  const copyRows = (table: string, condition: string, changes: Record<string, string>) => {
    const columns = database.pragma(`table_info(${table})`) as { name: string }[];
    const values = columns.map(({ name }) => changes[name] ?? `original."${name}"`);
    database.exec(
      `insert into ${table} select ${values} from ${table} original, learners
       where learner = 1 and learners.id > 1 and ${condition}`,
    );
  };
  for (const copy of range(HISTORY.copyCount).reverse()) {
    const days = copy * Math.ceil(HISTORY.answerCount / HISTORY.perDay);
    copyRows('reviews', `original.id % ${HISTORY.perDay} <> learners.id`, {
      id: 'null',
      session: 'null',
      learner: 'learners.id',
      eventKey: 'hex(randomblob(16))',
      at: `at - ${days * DAY_MS}`,
      day: `date(day, '-${days} days')`,
    });
  }
  copyRows('cards', 'question in (select question from reviews where learner = learners.id)', {
    learner: 'learners.id',
    due: `${Date.now() + 30 * DAY_MS}`,
  });
}

/** Starts a checkout with an open post. Returns a function that measures one member's requests, in CPU milliseconds. */
async function startGroup(root: string, cleanups: (() => unknown)[]) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-history-'));
  cleanups.push(() => rmSync(folder, { recursive: true, force: true }));
  const discord = await startFakeDiscord();
  cleanups.push(() => discord.close());
  const platform = wrapFakeDiscord(discord);
  const channel = platform.channel(ORGANIZER);
  const file = join(folder, 'quorum.db');
  // Each checkout records the answers with its own schema and questions.
  const { seedAnswerHistory }: typeof import('../tests/load/seed-history.ts') = await import(
    join(root, 'tests/load/seed-history.ts')
  );
  await seedAnswerHistory(`file:${file}`, [platform.person(ORGANIZER)], HISTORY.answerCount, HISTORY.perDay);
  await seedAnswerHistory(
    `file:${file}`,
    MEMBERS.map((name) => platform.person(name)),
    0,
    1,
  );
  const database = new Database(file);
  cleanups.push(() => database.close());
  copyHistory(database);
  const bot = await startDiscordBot(discord, root, { DATABASE_URL: `file:${file}` });
  cleanups.push(() => bot.stop());

  const measure = async (name: string, action: string | UserAction, reply: RegExp) => {
    const count = channel.listMessages().length;
    const beforeMs = await readSettledCpuMs(bot);
    await channel.member(name).perform(typeof action === 'string' ? (user) => user.command(action) : action);
    await waitFor(
      String(reply),
      () =>
        channel
          .listMessages()
          .slice(count)
          .some(({ text }) => reply.test(text)),
      WAIT,
    );
    return (await readSettledCpuMs(bot)) - beforeMs;
  };
  await measure(ORGANIZER, '/daily post at=10:00 timezone=UTC', /Schedule created/);
  database.exec(`update seasons set nextSlot = 1, postCount = 1, startedAt = ${Date.now()}`);
  await measure(ORGANIZER, '/daily now', /20 million daily/);
  const post = requireDefined(
    channel.listMessages().find(({ buttons }) => buttons.includes('Answer')),
    'the post',
  );
  const answer: UserAction = async (user) => {
    await user.press(post, 'Answer');
    await waitFor('the form', () => user.getOpenForm(), WAIT);
    await user.submit({ number: '3000' });
  };
  return async (name: string): Promise<Record<string, number>> => {
    const withoutPlan = {
      'a daily answer': await measure(name, answer, /Correct/),
      '/progress': await measure(name, '/progress', /Points/),
      '/plan': await measure(name, '/plan', /plan|today/i),
    };
    await measure(
      name,
      `/settings set interview=${formatIsoDate(Date.now() + 28 * DAY_MS)}`,
      /Daily reminder/,
    );
    return {
      ...withoutPlan,
      '/plan with a date': await measure(name, '/plan', /plan|today/i),
      '/progress with a date': await measure(name, '/progress', /Points/),
    };
  };
}

/**
 * Both servers run at once, so that they share the machine's load.
 *
 * @param baselineRoot A built checkout.
 */
export async function compareLongHistory(baselineRoot: string): Promise<BenchmarkResult[]> {
  const cleanups: (() => unknown)[] = [];
  try {
    const measureBaseline = await startGroup(resolve(baselineRoot), cleanups);
    const measureOwn = await startGroup(PROJECT_ROOT, cleanups);
    const pairs: Record<string, number>[][] = [];
    for (const name of MEMBERS) pairs.push(await Promise.all([measureBaseline(name), measureOwn(name)]));
    return Object.keys(pairs[0]?.[0] ?? {}).map((request) => {
      const getMeanMs = (side: number) =>
        mean(pairs.slice(1).map((pair) => pair[side]?.[request] ?? Number.NaN));
      const [baselineMs, ownMs] = [getMeanMs(0), getMeanMs(1)];
      return expectAtMost(
        `${request}: ${ownMs} ms against ${baselineMs}`,
        ownMs / baselineMs,
        'x',
        SAME_RATIO,
      );
    });
  } finally {
    for (const cleanUp of cleanups.reverse()) await cleanUp();
  }
}
