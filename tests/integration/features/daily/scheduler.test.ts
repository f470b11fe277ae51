import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Store } from '../../../../src/app/store/index.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import { createDailyScheduler } from '../../../../src/features/daily/flows/scheduler/scheduler.ts';
import { createDailySchedule } from '../../../support/app/daily.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { answerPost } from '../../../support/group/steps.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { createErrorList } from '../../../support/runner/unexpected-errors.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

describe('scheduler tick', () => {
  const originalZone = process.env.TZ;
  afterEach(() => {
    vi.useRealTimers();
    if (originalZone === undefined) delete process.env.TZ;
    else process.env.TZ = originalZone;
  });

  it("fires every minute on the night the host's daylight saving time ends", async () => {
    process.env.TZ = 'America/New_York';
    const from = Date.parse('2026-11-01T04:59:30Z');
    expect([5.5, 6.5, 7.5].map((h) => new Date(Date.UTC(2026, 10, 1) + h * HOUR_MS).getHours())).toEqual([
      1, 1, 2,
    ]);
    vi.useFakeTimers({ now: from });
    const ticks: string[] = [];
    const clock = createDailyScheduler({
      store: { repairFutureTimestamps: async () => {}, schedules: { listActive: async () => [] } },
      now: Date.now,
      log: createErrorCollectingLog(createErrorList()),
      messenger: () => undefined,
      getPlatforms: () => {
        ticks.push(new Date().toISOString().slice(11, 19));
        return [];
      },
    } as unknown as Parameters<typeof createDailyScheduler>[0]);
    clock.start();
    await vi.advanceTimersByTimeAsync(3 * HOUR_MS);
    await clock.stop();
    await vi.advanceTimersByTimeAsync(HOUR_MS);
    const expectedTicks = Array.from({ length: 180 }, (_, i) =>
      new Date(from + MINUTE_MS / 2 + i * MINUTE_MS).toISOString().slice(11, 19),
    );
    expect(ticks).toEqual(['04:59:30', ...expectedTicks]);
  });
});

describe('out-of-order time', () => {
  const START = Date.parse('2026-11-16T08:00Z');
  const question = parseQuestion(SAMPLE_QUESTION_SOURCES.choice, 'q.md');
  let group: TestGroup;
  let store: Store;
  let ana: Member;

  beforeEach(async () => {
    group = await openSampleGroup({
      platform: 'page',
      timezone: 'UTC',
      startsAt: new Date(START).toISOString(),
      bank: createQuestionBank([question]),
    });
    store = group.store;
    ana = group.join('Ana');
  });

  const advanceTo = (time: number) => group.advance({ minutes: (time - group.now) / MINUTE_MS });
  /** Answers the question in a private drill, independently of the daily post. */
  const answerQuestion = async (right: boolean) => {
    const learner = await ana.loadLearner();
    const { learning } = group.services;
    const item = (await learning.startDrill(learner, [question.id], group.now))!;
    const option = question.kind === 'choice' ? question.options.findIndex((o) => o.isCorrect === right) : 0;
    const answerContext = { learner, scope: 'page:page', eventKey: `drill ${group.now}`, now: group.now };
    return learning.submitAnswer(item, { kind: 'choice', option }, answerContext);
  };

  it('closes a question on time even if a learner has answered it elsewhere in the meantime', async () => {
    await store.schedules.save(createDailySchedule('general', 9 * 60, 'UTC', group.now), START + HOUR_MS);
    await advanceTo(START + 2 * HOUR_MS);
    await answerPost(ana, false);
    group.now += 12 * HOUR_MS;
    const { review } = await answerQuestion(true);
    const card = await store.cards.get(review.learner, question.id);
    await advanceTo(START + 25 * HOUR_MS);
    expect(group.chat.posts[0]!.edits).toHaveLength(2);
    // The later review stands: closing the question does not change the card.
    expect((await store.answers.listByLearner(review.learner)).map((r) => [r.mode, r.grade])).toEqual([
      ['daily', 1],
      ['drill', 3],
    ]);
    expect(await store.cards.get(review.learner, question.id)).toEqual(card);
  });

  it('keeps scheduling cards and daily posts after a fast clock is corrected', { tags: 'slow' }, async () => {
    group.now = START + 30 * DAY_MS;
    const { review } = await answerQuestion(true);
    const intervalMs = (await store.cards.get(review.learner, question.id))!.due - group.now;
    await store.schedules.save(createDailySchedule('general', 9 * 60, 'UTC', group.now), group.now + HOUR_MS);
    group.now = START;
    await group.tick();
    expect((await store.cards.get(review.learner, question.id))!.due - group.now).toBe(intervalMs);
    // An answer given before the skew is repaired causes no error and still gets a ten-minute interval.
    group.now = START - DAY_MS;
    const secondAnswer = await answerQuestion(false);
    expect(secondAnswer.dueAtByGrade[1] - group.now).toBe(10 * MINUTE_MS);
    group.now = START;
    await advanceTo(START + 3 * DAY_MS);
    expect(group.chat.posts.map((p) => new Date(p.at).toISOString().slice(8, 16))).toEqual([
      '16T09:00',
      '17T09:00',
      '18T09:00',
    ]);
  });
});
