import { HOUR_MS } from '@quorum/util';
import { expect, it, vi } from 'vitest';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import { postTodaysQuestionNow } from '../../../../src/features/daily/flows/post-now.ts';
import { createDailySchedule } from '../../../support/app/daily.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { openSampleGroup } from '../../../support/group/index.ts';

it.each([
  ['a scheduled day', [], 'posted'],
  ['a day off', ['11-16'], 'posted'],
  ['a day when the message’s id is lost', [], 'pending'],
])('posts the first question once on %s', async (_name, holidays, outcome) => {
  const group = await openSampleGroup({
    platform: 'page',
    startsAt: '2026-11-16T08:00Z',
    bank: createQuestionBank([parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md')]),
  });
  const { store, chat: platform } = group;
  group.join('Ana');
  const settings = createDailySchedule('general', 9 * 60, 'UTC', group.now, { holidays });
  const schedule = await store.schedules.save(settings, group.now + HOUR_MS);
  const post = () => postTodaysQuestionNow(schedule, group.services);
  if (outcome === 'pending')
    vi.spyOn(store.dailyPosts, 'markPosted').mockRejectedValueOnce(new Error('lost'));

  await Promise.all([post(), post()]);
  expect(await post()).toBe(outcome);
  group.now += HOUR_MS;
  await group.tick();
  expect(await post()).toBe('posted');
  group.now += 24 * HOUR_MS;
  await group.tick();
  expect(platform.posts.map(({ at }) => new Date(at).toISOString().slice(8, 13))).toEqual(['16T08', '17T09']);
});
