import { createRandomStream } from '@quorum/sim';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import { getLocalDate } from '../../src/bot/learner-days.ts';
import { createInterviewState } from '../../src/features/interview/rules/design.ts';
import type { PriorAnswerState } from '../../src/features/practice/rules/answer-log.ts';
import {
  createAnswer,
  createCardState,
  createChatUser,
  createDailyPostClaim,
  createFixedDecider,
  createScheduleSettings,
  DAY_MS,
  readLeaderboardsAndActivity,
  type StoreFixture,
  type StoreUnderTest,
  TEST_NOON_MS,
} from '../support/database/store.ts';
import { ANY_DESIGN_TASK } from '../support/exam/exam.ts';

const { channelRef: place } = createScheduleSettings();
const scope = 'page:page';
const range = (n: number) => [...Array(n).keys()];
const countDistinct = (values: readonly unknown[]) =>
  new Set(values.map((value) => JSON.stringify(value))).size;
const decideNextRepetition = (before: PriorAnswerState) =>
  createFixedDecider(10, { card: createCardState({ reps: (before.card?.reps ?? 0) + 1 }) })();
const replayUnchanged = () => ({ card: createCardState(), reviews: [] });

/**
 * Defines the store tests that run read-modify-write operations concurrently from several stores on one
 * database.
 */
export function describeConcurrencyContract(subject: StoreUnderTest, getFixture: () => StoreFixture): void {
  describe('concurrent operations', () => {
    let stores: Store[];
    let store: Store;
    let learnerIds: number[];
    let ana: number;
    const runConcurrently = <T>(work: (store: Store, i: number) => Promise<T>, times = 6) =>
      Promise.all(range(times).map((i) => work(stores[i % stores.length]!, i)));
    const countWinners = async (work: (store: Store, i: number) => Promise<unknown>) =>
      (await runConcurrently(work)).filter(Boolean).length;
    beforeEach(async () => {
      store = getFixture().store;
      stores = [store, await getFixture().openAnother()];
      learnerIds = await runConcurrently(
        async (s, i) => (await s.learners.getOrCreate(createChatUser(`P${i}`), TEST_NOON_MS)).id,
      );
      ana = learnerIds[0]!;
    });

    it('counts 21 concurrent answers as 21 repetitions, but a repeated event, question or undo only once', async () => {
      await runConcurrently((s, i) => s.answers.record(createAnswer(ana, `e${i}`), decideNextRepetition), 21);
      expect((await store.cards.get(ana, 'q1'))?.reps).toBe(21);
      const ask = { session: 1, position: 0 };
      expect(
        await countWinners(
          async (s) => (await s.answers.record(createAnswer(ana, 'same'), decideNextRepetition)).isNew,
        ),
      ).toBe(1);
      expect(
        await countWinners(
          async (s, i) =>
            (await s.answers.record(createAnswer(ana, `t${i}`, ask), decideNextRepetition)).isNew,
        ),
      ).toBe(1);
      const { id } = (await store.answers.findByItem(1, 0))!;
      expect(await countWinners(async (s) => (await s.answers.undo(id, TEST_NOON_MS)) !== 'stale')).toBe(1);
      expect(await store.leaderboards.list({ scope })).toMatchObject([{ points: 220 }]);
    });

    it('keeps leaderboards consistent during concurrent answers, hiding, linking, erasure and rebuilds', async () => {
      const [, ben, cleo, dan] = learnerIds as [number, number, number, number];
      await store.accountLinks.issueCode(cleo, 'CODE', TEST_NOON_MS + 1, TEST_NOON_MS);
      const recordedEvents: string[] = [];
      const concurrentOperations = [
        (s: Store) => s.answers.rebuildActivity(),
        (s: Store) => s.learners.setHidden(ana, true),
        (s: Store) => s.accountLinks.redeemCode(ben, 'CODE', TEST_NOON_MS, replayUnchanged, getLocalDate),
        (s: Store) => s.learners.setHidden(ana, false),
        (s: Store) => s.learners.erase(dan),
      ];
      for (const [turn, operation] of concurrentOperations.entries())
        await runConcurrently(async (s, i) => {
          const [learnerId, event] = [learnerIds[i], `${turn} ${i}`];
          if (learnerId === undefined) return operation(s);
          try {
            await s.answers.record(createAnswer(learnerId, event, { topic: 'aws' }), decideNextRepetition);
            if (learnerId !== dan) recordedEvents.push(event);
          } catch (error) {
            if (await s.learners.get(learnerId)) throw error;
          }
        }, 8);
      const logs = await Promise.all(learnerIds.map((id) => store.answers.listByLearner(id)));
      expect(
        logs
          .flat()
          .map(({ eventKey }) => eventKey)
          .sort(),
      ).toEqual(recordedEvents.sort());
      const counted = await readLeaderboardsAndActivity(store, learnerIds);
      await store.answers.rebuildActivity();
      expect(await readLeaderboardsAndActivity(store, learnerIds)).toEqual(counted);
    });

    it('creates one learner, exam and certificate, loses no setting, and allows five link code guesses', async () => {
      expect(
        countDistinct(
          await runConcurrently((s) => s.learners.getOrCreate(createChatUser('New'), TEST_NOON_MS)),
        ),
      ).toBe(1);
      const choices = [
        { maxDailyReviews: 9 },
        { dayEndMinute: 60 },
        { planOfferedSessionId: 3 },
        { hasUndeliveredReminder: true as const },
      ];
      await runConcurrently((s, i) => s.learners.updatePreferences(ana, choices[i]!), 4);
      expect((await store.learners.get(ana))?.preferences).toEqual(Object.assign({}, ...choices));
      expect(
        await countWinners(
          async (s) =>
            (await s.accountLinks.redeemCode(ana, 'X', TEST_NOON_MS, replayUnchanged, getLocalDate)) ===
            'unknown',
        ),
      ).toBe(5);
      const account = { platform: 'page', workspaceId: 'page', id: 'ana' } as const;
      const examAttempts = await runConcurrently((s) =>
        s.exams.startAttempt({ learner: ana, scope, at: TEST_NOON_MS, account }, 0),
      );
      expect(countDistinct(examAttempts)).toBe(1);
      expect(
        countDistinct(
          await runConcurrently((s, endedAt) =>
            s.exams.updateAttempt(examAttempts[0]!.id, () => ({ endedAt })),
          ),
        ),
      ).toBe(1);
      expect(
        countDistinct(
          await runConcurrently((s, seed) =>
            s.exams.startDesignAttempt({ learner: ana, at: TEST_NOON_MS, task: ANY_DESIGN_TASK, seed }),
          ),
        ),
      ).toBe(1);
      const graded = await runConcurrently(async (s, i) => {
        const [attempt] = await s.exams.listDesignAttempts(ana);
        return s.exams.updateDesignAttempt(attempt!, TEST_NOON_MS, () => ({ text: `${i}`, passed: false }));
      });
      expect(countDistinct(graded)).toBe(1);
      const reserved = await runConcurrently((s, i) =>
        s.certificates.reserve(ana, { code: `c${i}`, scope, at: TEST_NOON_MS }),
      );
      expect(countDistinct(reserved)).toBe(1);
      expect(
        countDistinct(await runConcurrently((s, i) => s.certificates.revoke(reserved[0]!.code, i, i > 2))),
      ).toBe(1);
      const listResetNotices = async (s: Store) =>
        (await s.outbox.listDue(['exam-notice'], 0)).filter(({ details }) =>
          JSON.stringify(details).includes('reset'),
        );
      await runConcurrently((s) => s.exams.resetAttempt(examAttempts[0]!.id, TEST_NOON_MS));
      const notices = (await runConcurrently(listResetNotices))[0]!;
      expect(notices).toHaveLength(1);
      expect(
        (await runConcurrently((s) => s.outbox.claim(notices[0]!.id, 0, 1))).filter(Boolean),
      ).toHaveLength(1);
    });

    it('starts an interview and a lobby once and loses no update', async () => {
      const state = createInterviewState(
        { problem: '', level: 3, interviewer: { kind: 'quorum' }, deepDives: [] },
        TEST_NOON_MS,
      );
      const lines = [{ speaker: 'candidate', text: 'so', at: TEST_NOON_MS }] as const;
      expect(
        await countWinners((s, i) =>
          s.interviews.create({ learner: ana, channelRef: place, state, at: TEST_NOON_MS }, `b${i}`, lines),
        ),
      ).toBe(1);
      const { id } = (await store.interviews.findActive(ana))!;
      await runConcurrently((s, i) =>
        s.interviews.applyUpdate(id, `m${i}`, (stored) => ({
          state: { ...state, problem: `${stored.state.problem}x` },
          lines: [],
        })),
      );
      expect((await store.interviews.get(id))?.state.problem).toBe('xxxxxx');
      expect(
        await countWinners(
          async (s, i) =>
            (await s.interviews.addParticipant(id, learnerIds[i]!, 'interviewer', 2, TEST_NOON_MS)) ===
            'joined',
        ),
      ).toBe(2);

      const setup = { round: 'design', level: 3, problem: 'chat' } as const;
      const opened = await runConcurrently((s) =>
        s.lobbies.open({
          learner: ana,
          channelRef: place,
          setup,
          interviewers: [],
          dedupeKey: 'p',
          openEvent: 'p',
          at: TEST_NOON_MS,
        }),
      );
      expect(countDistinct(opened)).toBe(1);
      const lobbyId = opened[0]!.id;
      expect(await store.lobbies.listOpen(ana)).toHaveLength(1);
      await runConcurrently((s) => s.lobbies.update(lobbyId, { stage: 'closed', card: {} }));
      const listCards = () => store.outbox.listDue(['lobby-card'], 0);
      expect(await listCards()).toHaveLength(1);
      await store.lobbies.deleteEndedBefore(TEST_NOON_MS + 1);
      expect(await listCards()).toEqual([]);
    });

    it('claims a day once and keeps one answer for each learner', async () => {
      const schedule = await store.schedules.save(createScheduleSettings(), TEST_NOON_MS);
      const claimed = (
        await runConcurrently((s) => s.dailyPosts.claim([createDailyPostClaim(schedule.id, '2026-11-22')]))
      ).flat();
      expect(claimed).toHaveLength(1);
      const slot = claimed[0]!;
      expect(await countWinners((s) => s.dailyPosts.renewLease(slot, TEST_NOON_MS + DAY_MS))).toBe(1);
      const reply = (s: Store, learner: number, response: number) =>
        s.dailyPosts.saveAnswer(
          { postId: slot.id, learner, response, at: TEST_NOON_MS, day: slot.day },
          TEST_NOON_MS,
        );
      const saved = await runConcurrently((s, i) => reply(s, ana, i));
      expect(saved.filter((one) => one?.isNew)).toHaveLength(1);
      expect((await store.dailyPosts.findAnswer(slot.id, ana))?.response).toBe(
        saved.findIndex((one) => one?.isNew),
      );
      const sessions = await runConcurrently((s, i) => s.dailyPosts.claimGradingSession(slot.id, ana, i + 1));
      expect(new Set(sessions).size).toBe(1);
    });
  });

  it('gives batched answers the same result as sequential ones', async () => {
    const recordAnswers = async (store: Store, isSequential: boolean) => {
      const random = createRandomStream(1, 'answers');
      const randomBelow = (n: number) => Math.floor(random() * n);
      const learnerIds: number[] = [];
      for (const i of range(5))
        learnerIds.push((await store.learners.getOrCreate(createChatUser(`P${i}`), TEST_NOON_MS)).id);
      const recorded = [];
      for (const i of range(100)) {
        const at = TEST_NOON_MS + (i + randomBelow(8)) * 60_000;
        const overrides = {
          question: `q${randomBelow(2)}`,
          at,
          mode: randomBelow(6) ? 'quiz' : 'daily',
          scope: randomBelow(6) ? scope : 'discord:g1',
        };
        recorded.push(
          store.answers.record(
            createAnswer(learnerIds[randomBelow(5)]!, `e${randomBelow(300)}`, overrides),
            (before, earlier) => ({
              ...decideNextRepetition(before),
              points: before.isFirstAttempt ? 100 : earlier.length,
              pointRule: 'practice',
            }),
          ),
        );
        if (isSequential) await recorded.at(-1);
      }
      return [await Promise.all(recorded), await readLeaderboardsAndActivity(store, learnerIds)];
    };
    const other = await subject.createFixture();
    expect(await recordAnswers(other.store, false).finally(other.close)).toEqual(
      await recordAnswers(getFixture().store, true),
    );
  });

  it('sorts text by code point, replaces invalid characters, and finds nothing for an invalid id', async () => {
    const { learners, answers, cards, practiceSessions, lobbies } = getFixture().store;
    const { id } = await learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
    const questions = ['1', 'A', 'NULL', 'Z', '_x', 'a', 'a "b", \\{$1}', 'é', 'ｚ', '😀'];
    const response = ['42', null, 'a\0b', 0.1 + 0.2];
    await Promise.all(
      questions
        .toReversed()
        .map((question) =>
          answers.record(
            createAnswer(id, question, { question, response, score: 1 / 3, responseTimeMs: 1.5 }),
            decideNextRepetition,
          ),
        ),
    );
    expect((await cards.listByLearner(id)).map(({ question }) => question)).toEqual(questions);
    expect(await answers.listByLearner(id, 1)).toMatchObject([{ response, score: 1 / 3, responseTimeMs: 2 }]);
    const session = await practiceSessions.open({
      learner: id,
      mode: 'quiz',
      questions,
      filter: {},
      at: TEST_NOON_MS,
    });
    await practiceSessions.markShown(session.id, 0, TEST_NOON_MS);
    await practiceSessions.saveDraft(session.id, 0, 'a\0b\ud83dc');
    expect((await practiceSessions.getItem(session.id, 0))?.draft).toBe('a\ufffdb\ufffdc');
    for (const invalidId of [1.5, Number.NaN, 1e30, Number.POSITIVE_INFINITY])
      expect(await lobbies.get(invalidId)).toBeUndefined();
  });
}
