import { createScenarioRegistry } from '@quorum/sim';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Store } from '../../../../src/app/store/index.ts';
import { createBot } from '../../../../src/bot/index.ts';
import type { ChatEvent, Reply } from '../../../../src/chat/index.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { getOptionKeys } from '../../../../src/content/questions/option-keys.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import daily from '../../../../src/features/daily/commands/index.ts';
import { createDailyScheduler, type DailyScheduler } from '../../../../src/features/daily/scheduler.ts';
import quiz from '../../../../src/features/practice/commands/quiz/index.ts';
import type { LearningService } from '../../../../src/features/practice/learning.ts';
import {
  createDailySchedule,
  createRecordingLog,
  createTestScheduler,
  createWebChannelRef,
} from '../../../support/app/daily.ts';
import { SAMPLE_QUESTION_SOURCES } from '../../../support/app/questions.ts';
import { createFakeWorkers } from '../../../support/app/workers.ts';
import { openStore } from '../../../support/database/engine.ts';
import { FakePlatform } from '../../../support/group/chat.ts';
import { createErrorCollectingLog } from '../../../support/runner/log.ts';
import { createErrorList } from '../../../support/runner/unexpected-errors.ts';
import { unusedServices } from './unused-services.ts';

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
      outbox: () => undefined,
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
  const channel = createWebChannelRef('general');
  let now: number;
  let store: Store;
  let platform: FakePlatform;
  let clock: DailyScheduler;
  let learning: LearningService;
  let log: ReturnType<typeof createRecordingLog>;
  let sendEvent: (userName: string, eventFields: object) => Promise<Reply | undefined>;

  beforeEach(async () => {
    now = START;
    store = await openStore('file::memory:');
    platform = new FakePlatform(() => now);
    log = createRecordingLog();
    const sims = createScenarioRegistry([]);
    const bank = createQuestionBank([question]);
    ({ clock, learning } = createTestScheduler({
      store,
      platform,
      bank,
      scenarios: sims,
      log,
      now: () => now,
    }));
    const tools = {
      store,
      scenarios: sims,
      learning,
      workers: createFakeWorkers(sims),
      ...unusedServices,
    };
    const bot = createBot(
      [daily, quiz],
      { ...tools, now: () => now, random: () => 0.5, outbox: () => platform },
      log,
    );
    let eventCount = 0;
    sendEvent = (userName, eventFields) => {
      const user = { platform: 'page', workspaceId: 'page', id: userName, name: userName };
      return bot.handle({ id: `e${++eventCount}`, channelRef: channel, user, ...eventFields } as ChatEvent);
    };
  });
  afterEach(async () => {
    await store.close();
    expect(log.errors).toEqual([]);
  });

  const advanceTo = async (time: number) => {
    while (now < time) {
      now = Math.min(time, now + 10 * MINUTE_MS);
      await clock.tick();
    }
  };
  /** Answers the question in a private drill, independently of the daily post. */
  const answerQuestion = async (userName: string, right: boolean) => {
    const learner = await store.learners.getOrCreate(
      { platform: 'page', workspaceId: 'page', id: userName, name: userName },
      now,
    );
    const item = (await learning.startDrill(learner, [question.id], now))!;
    const option = question.kind === 'choice' ? question.options.findIndex((o) => o.isCorrect === right) : 0;
    const answerContext = { learner, scope: 'page:page', eventKey: `${userName} ${now}`, now };
    return learning.submitAnswer(item, { kind: 'choice', option }, answerContext);
  };

  it('closes a question on time even if a learner has answered it elsewhere in the meantime', async () => {
    await store.schedules.save(createDailySchedule('general', 9 * 60, 'UTC', now), START + HOUR_MS);
    await advanceTo(START + 2 * HOUR_MS);
    const slot = (await store.dailyPosts.findByDay(1, '2026-11-16'))!;
    const wrong = question.kind === 'choice' ? question.options.findIndex((o) => !o.isCorrect) : 0;
    await sendEvent('Ana', {
      kind: 'press',
      action: `daily:answer:${slot.id}:${getOptionKeys(question)[wrong]}`,
    });
    now += 12 * HOUR_MS;
    const { review } = await answerQuestion('Ana', true);
    const card = await store.cards.get(review.learner, question.id);
    await advanceTo(START + 25 * HOUR_MS);
    expect(platform.posts[0]!.edits).toHaveLength(2);
    // The later review stands: closing the question does not change the card.
    expect((await store.answers.listByLearner(review.learner)).map((r) => [r.mode, r.grade])).toEqual([
      ['daily', 1],
      ['drill', 3],
    ]);
    expect(await store.cards.get(review.learner, question.id)).toEqual(card);
  });

  it('keeps scheduling cards and daily posts after a fast clock is corrected', { tags: 'slow' }, async () => {
    now = START + 30 * DAY_MS;
    const { review } = await answerQuestion('Ana', true);
    const intervalMs = (await store.cards.get(review.learner, question.id))!.due - now;
    await store.schedules.save(createDailySchedule('general', 9 * 60, 'UTC', now), now + HOUR_MS);
    now = START;
    await clock.tick();
    expect((await store.cards.get(review.learner, question.id))!.due - now).toBe(intervalMs);
    // An answer given before the skew is repaired causes no error and still gets a ten-minute interval.
    now = START - DAY_MS;
    const secondAnswer = await answerQuestion('Ana', false);
    expect(secondAnswer.dueAtByGrade[1] - now).toBe(10 * MINUTE_MS);
    now = START;
    await advanceTo(START + 3 * DAY_MS);
    expect(platform.posts.map((p) => new Date(p.at).toISOString().slice(8, 16))).toEqual([
      '16T09:00',
      '17T09:00',
      '18T09:00',
    ]);
  });
});
