// @module-tag slow

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createScenarioRegistry } from '@quorum/sim';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import { DAILY_POST_LEASE_MS } from '../../../../src/features/daily/rules/post.ts';
import { findNextUnclaimedOccurrence } from '../../../../src/features/daily/rules/timing.ts';
import { localTimeToEpochMs } from '../../../../src/lib/time/index.ts';
import { createCrashInjector } from '../../../support/app/crash-injector.ts';
import { createDailySchedule } from '../../../support/app/daily.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { createTestCore, SAMPLE_CONTENT } from '../../../support/app/test-app.ts';
import { createFakeWorkers } from '../../../support/app/workers.ts';
import { openStore } from '../../../support/database/engine.ts';
import { FakePlatform } from '../../../support/group/chat.ts';

/**
 * Crashes the bot at every step of posting and closing, both before and after the step takes effect, and
 * restarts it.
 */
const MINUTE_MS = 60_000;
const ZONE = 'America/New_York';
/** The post is scheduled for 02:30, which daylight saving time skips on the second date. */
const DAYS = ['2026-03-07', '2026-03-08'] as const;
const bank = createQuestionBank([
  parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md'),
  parseQuestion(SAMPLE_QUESTION_SOURCES.multi, 'q.md'),
]);
const sims = createScenarioRegistry([]);

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorum-crash-'));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/**
 * Runs a channel for two days and crashes the process at the given steps, each counted from the latest start.
 * Returns the number of steps that the first process took.
 * Other tests cover the durability of the file, so most runs use a faster in-memory store that outlives the
 * process.
 */
async function runWithCrashes(
  name: string,
  crashes: readonly { at: number; after: boolean }[],
  isOnDisk: boolean,
): Promise<number> {
  const url = isOnDisk ? `file:${join(folder, `${name}.db`)}` : 'file::memory:';
  let store = await openStore(url);
  let now = Date.UTC(2026, 2, 7, 0);
  const platform = new FakePlatform(() => now);
  const settings = createDailySchedule('general', 150, ZONE, now);
  await store.schedules.save(settings, findNextUnclaimedOccurrence(settings, now, new Set())?.at);
  // It takes two players for a post to get a thread.
  const players = await Promise.all(
    ['Ana', 'Ben'].map((name) =>
      store.learners.getOrCreate({ platform: 'page', workspaceId: 'page', id: name, name }, now),
    ),
  );

  const remainingCrashes = [...crashes];
  let incarnation = createCrashInjector(remainingCrashes.shift());
  const incarnations = [incarnation];
  const start = async () => {
    const messenger = incarnation.wrap(platform);
    const parts = {
      ...SAMPLE_CONTENT,
      store: incarnation.store(store, ['schedules', 'dailyPosts', 'outbox', 'practiceSessions', 'answers']),
      messenger: () => messenger,
      commands: [],
      workers: createFakeWorkers(sims),
      bank,
      scenarios: sims,
      now: () => now,
    };
    // Every crash is logged as an error.
    const core = await createTestCore(parts, []);
    return core.createScheduler(() => ['page']);
  };
  let clock = await start();
  await clock.wake();
  /** Advances time in steps longer than a lease, and restarts a crashed process immediately. */
  const advanceTo = async (until: number) => {
    for (; now < until; now += DAILY_POST_LEASE_MS + MINUTE_MS) {
      await clock.tick();
      if (!incarnation.dead) continue;
      if (isOnDisk) {
        await store.close();
        store = await openStore(url);
      }
      incarnation = createCrashInjector(remainingCrashes.shift());
      incarnations.push(incarnation);
      clock = await start();
      await clock.wake();
    }
  };

  for (const day of DAYS) {
    now = localTimeToEpochMs(ZONE, day, 150)!;
    await advanceTo(now + 4 * DAILY_POST_LEASE_MS);
    if (day === DAYS[0]) {
      const [slot] = [...(await Promise.all(DAYS.map((d) => store.dailyPosts.findByDay(1, d))))];
      const response = { kind: 'choice', option: 0 };
      for (const { id } of players)
        await store.dailyPosts.saveAnswer(
          { postId: slot!.id, learner: id, response, at: now, day: DAYS[0] },
          now,
        );
      // Grading a second answer would only repeat the same steps.
      await store.dailyPosts.claimGradingSession(slot!.id, players[1]!.id, 0);
      await advanceTo(now + 2 * DAILY_POST_LEASE_MS);
    }
  }

  const description = `${name}: ${platform.posts.map((p) => `${new Date(p.at).toISOString()} ${p.reply.dedupeKey}`)}`;
  const questions = platform.posts.filter((p) => p.reply.dedupeKey?.match(/^d\d{4}-/));
  expect(platform.posts, description).toHaveLength(3);
  expect(
    platform.posts.filter((p) => p.channelRef.thread),
    description,
  ).toHaveLength(1);
  expect(toPlainText(platform.posts[0]!.edits[0]!.blocks), description).toContain(
    'Play privately · 2 played',
  );
  expect(
    questions.map((p) => p.reply.dedupeKey?.slice(1, 11)),
    description,
  ).toEqual(DAYS);
  const closed = platform.posts[0]!.edits.map((edit) => toPlainText(edit.blocks));
  expect(closed.at(-1), description).toContain('Closed');
  expect(questions[1]!.edits, description).toEqual([]);
  expect(await store.answers.listByLearner(players[0]!.id), description).toHaveLength(1);
  expect((await store.dailyPosts.findByDay(1, DAYS[1]))?.messageId, description).toBe(
    questions[1]!.messageId,
  );
  await store.close();
  return incarnations[0]!.steps;
}

describe('daily question crash recovery', () => {
  it('posts one question and one thread per local date after a crash at any step, including during recovery', async () => {
    const steps = await runWithCrashes('whole', [], true);
    expect(steps).toBeGreaterThan(30);
    const crashSteps = Array.from({ length: steps }, (_, at) => at);
    for (const after of [false, true])
      for (const at of crashSteps) {
        const secondCrash = at % 3 === 0 ? [{ at: (at * 5) % 17, after: !after }] : [];
        await runWithCrashes(
          `${at}${after ? 'after' : 'before'}`,
          [{ at, after }, ...secondCrash],
          at % 8 === 0,
        );
      }
  });
});
