import { createScenarioRegistry } from '@quorum/sim';
import { HOUR_MS } from '@quorum/util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import { postTodaysQuestionNow } from '../../../../src/features/daily/post-now.ts';
import { createDailySchedule, createTestScheduler } from '../../../support/app/daily.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { openStore } from '../../../support/database/engine.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { createErrorList } from '../../../support/runner/unexpected-errors.ts';

it.each([
  ['a scheduled day', [], 'posted'],
  ['a day off', ['11-16'], 'posted'],
  ['a day when the message’s id is lost', [], 'pending'],
])('posts the first question once on %s', async (_name, holidays, outcome) => {
  let time = Date.parse('2026-11-16T08:00Z');
  const now = () => time;
  const store = await openStore('file::memory:');
  onTestFinished(() => store.close());
  const platform = new FakePlatform(now);
  const scenarios = createScenarioRegistry([]);
  const { clock, ...tools } = createTestScheduler({
    store,
    platform,
    bank: createQuestionBank([parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md')]),
    scenarios,
    log: createErrorCollectingLog(createErrorList()),
    now,
  });
  const settings = createDailySchedule('general', 9 * 60, 'UTC', time, { holidays });
  const schedule = await store.schedules.save(settings, time + HOUR_MS);
  const planAdvisor = { listOpenTasks: async () => undefined };
  const post = () =>
    postTodaysQuestionNow(schedule, { ...tools, store, scenarios, now, planAdvisor, outbox: () => platform });
  if (outcome === 'pending')
    vi.spyOn(store.dailyPosts, 'markPosted').mockRejectedValueOnce(new Error('lost'));

  await Promise.all([post(), post()]);
  expect(await post()).toBe(outcome);
  time += HOUR_MS;
  await clock.wake();
  expect(await post()).toBe('posted');
  time += 24 * HOUR_MS;
  await clock.tick();
  expect(platform.posts.map(({ at }) => new Date(at).toISOString().slice(8, 13))).toEqual(['16T08', '17T09']);
});
