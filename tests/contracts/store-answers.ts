import { beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import type { PriorAnswerState } from '../../src/features/practice/rules/answer-log.ts';
import {
  createAnswer,
  createCardState,
  createChatUser,
  createFixedDecider,
  DAY_MS,
  type StoreFixture,
  TEST_NOON_MS,
} from '../support/database/store.ts';

/**
 * Defines the store tests for sessions and answers. The log, card, activity and leaderboard must change
 * together.
 */
export function describeAnswersContract(getFixture: () => StoreFixture): void {
  describe('questions and answers', () => {
    let store: Store;
    beforeEach(() => {
      store = getFixture().store;
    });
    describe('sessions', () => {
      it('presents a question once and remembers its hint and draft after a restart', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const opened = await store.practiceSessions.open({
          learner: ana.id,
          mode: 'quiz',
          questions: ['q1', 'q2'],
          filter: { topic: 'consensus', count: 2 },
          at: TEST_NOON_MS,
        });
        expect(await store.practiceSessions.getItem(opened.id, 0)).toBeUndefined();
        const first = await store.practiceSessions.markShown(opened.id, 0, TEST_NOON_MS + 10);
        expect(first).toEqual({
          session: opened,
          position: 0,
          question: 'q1',
          at: TEST_NOON_MS + 10,
          hinted: false,
        });
        expect(await store.practiceSessions.markShown(opened.id, 0, TEST_NOON_MS + 99)).toEqual(first);
        await store.practiceSessions.markHinted(opened.id, 0);
        await store.practiceSessions.saveDraft(opened.id, 0, 'my words');
        const reopened = await getFixture().reopen();
        expect(await reopened.practiceSessions.getItem(opened.id, 0)).toEqual({
          ...first,
          hinted: true,
          draft: 'my words',
        });
        expect(await reopened.practiceSessions.markShown(opened.id, 2, TEST_NOON_MS)).toBeUndefined();
        expect(await reopened.practiceSessions.markShown(999, 0, TEST_NOON_MS)).toBeUndefined();
      });
    });

    describe('answers', () => {
      it('stores the log entry, card, activity and leaderboard points together', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const seen: PriorAnswerState[] = [];
        const newAnswer = createAnswer(ana.id, 'e1', {
          response: { order: [2, 1] },
          score: 0.5,
          hinted: true,
          responseTimeMs: 900,
        });
        const { review, isNew } = await store.answers.record(newAnswer, (before) => {
          seen.push(before);
          return { grade: 2, card: createCardState(), points: 20 };
        });
        expect(isNew).toBe(true);
        expect(review).toEqual({
          ...newAnswer,
          id: review.id,
          grade: 2,
          derivedGrade: 2,
          points: 20,
          creditedAt: TEST_NOON_MS,
        });
        expect(seen).toEqual([
          {
            card: undefined,
            isFirstAttempt: true,
            wasUndone: false,
          },
        ]);
        const reopened = await getFixture().reopen();
        expect(await reopened.answers.listByLearner(ana.id)).toEqual([review]);
        expect(await reopened.cards.get(ana.id, 'q1')).toEqual({
          ...createCardState(),
          question: 'q1',
          topic: 'consensus',
        });
        expect(await reopened.answers.listActivity(ana.id, 9)).toEqual([
          {
            day: '2026-11-22',
            answers: 1,
            right: 0,
            points: 20,
            firstAnswerAt: TEST_NOON_MS,
            lastAnswerAt: TEST_NOON_MS,
          },
        ]);
        expect(await reopened.leaderboards.list({ scope: 'page:page' })).toEqual([
          { learner: ana.id, name: 'Ana', points: 20, rank: 1 },
        ]);
        await reopened.answers.record(createAnswer(ana.id, 'e2', { at: TEST_NOON_MS + DAY_MS }), (before) => {
          seen.push(before);
          return createFixedDecider(0)();
        });
        expect(seen[1]).toEqual({
          card: createCardState(),
          isFirstAttempt: false,
          wasUndone: false,
        });
      });

      it('counts a redelivered event or a second click on the same question only once', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const ask = { session: 5, position: 0 };
        const submit = (event: string) =>
          store.answers.record(createAnswer(ana.id, event, ask), createFixedDecider(20));
        const [first, ...others] = await Promise.all([
          submit('e1'),
          submit('e1'),
          submit('e2'),
          submit('e3'),
        ]);
        expect(first!.isNew).toBe(true);
        for (const other of others) expect(other).toEqual({ review: first!.review, isNew: false });
        expect(await store.answers.listByLearner(ana.id)).toEqual([first!.review]);
        expect(await store.answers.findByItem(5, 0)).toEqual(first!.review);
        expect(await store.leaderboards.sumPoints({ scope: 'page:page' }, ana.id)).toBe(20);
      });

      it('summarizes the answers that stand, and tells the next one about recent credits in its workspace', async () => {
        const { id } = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const credit = { pointRule: 'post', creditedAt: TEST_NOON_MS - 5 } as const;
        const record = (key: string, overrides = {}) =>
          store.answers.record(createAnswer(id, key, overrides), createFixedDecider(20, credit));
        await record('kept', { session: 5, position: 0, score: 0.5 });
        await record('elsewhere', { scope: 'discord:g1', mode: 'streak' });
        await store.answers.undo((await record('undone')).review.id, TEST_NOON_MS);
        expect(await store.answers.listSummaries(id)).toEqual([
          {
            question: 'q1',
            topic: 'consensus',
            mode: 'quiz',
            session: 5,
            day: '2026-11-22',
            at: TEST_NOON_MS,
            score: 0.5,
          },
        ]);
        await store.answers.record(createAnswer(id, 'next'), (_before, earlier) => {
          expect(new Set(earlier)).toEqual(new Set([20, 0].map((points) => ({ ...credit, points }))));
          return createFixedDecider(0)();
        });
      });

      it('rolls back an answer that fails halfway', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const broken = {
          ...createFixedDecider(20)(),
          card: { ...createCardState(), due: undefined as unknown as number },
        };
        const ben = await store.learners.getOrCreate(createChatUser('Ben'), TEST_NOON_MS);
        const [failed, concurrent] = await Promise.allSettled([
          store.answers.record(createAnswer(ana.id, 'e1'), () => broken),
          store.answers.record(createAnswer(ben.id, 'e0'), createFixedDecider(10)),
        ]);
        expect([failed!.status, concurrent!.status]).toEqual(['rejected', 'fulfilled']);
        expect(await store.answers.listByLearner(ana.id)).toEqual([]);
        expect(await store.answers.listActivity(ana.id, 9)).toEqual([]);
        expect(await store.answers.listByLearner(ben.id)).toHaveLength(1);
        await store.answers.record(createAnswer(ana.id, 'e1'), createFixedDecider(20));
        expect((await store.leaderboards.list({ scope: 'page:page' }))[0]?.points).toBe(20);
      });

      it('undoes an answer by restoring the card and points but keeps the log entry', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const firstAnswer = await store.answers.record(createAnswer(ana.id, 'e1'), createFixedDecider(20));
        const secondAnswer = await store.answers.record(
          createAnswer(ana.id, 'e2', { at: TEST_NOON_MS + DAY_MS, day: '2026-11-23' }),
          createFixedDecider(10, { card: createCardState({ reps: 2, due: TEST_NOON_MS + 9 * DAY_MS }) }),
        );
        expect(await store.answers.undo(firstAnswer.review.id, TEST_NOON_MS)).toBe('stale');
        expect(await store.answers.undo(secondAnswer.review.id, TEST_NOON_MS + DAY_MS + 5)).toMatchObject({
          undoneAt: TEST_NOON_MS + DAY_MS + 5,
        });
        expect(await store.cards.get(ana.id, 'q1')).toMatchObject(createCardState());
        expect(await store.answers.undo(secondAnswer.review.id, TEST_NOON_MS)).toBe('stale');
        expect(await store.answers.undo(firstAnswer.review.id, TEST_NOON_MS + DAY_MS + 6)).toMatchObject({
          id: firstAnswer.review.id,
        });
        expect(await store.cards.listByLearner(ana.id)).toEqual([]);
        expect(await store.answers.listActivity(ana.id, 9)).toEqual([]);
        expect(await store.leaderboards.list({ scope: 'page:page' })).toEqual([]);
        expect(await store.answers.listByLearner(ana.id)).toHaveLength(2);
        await store.answers.record(createAnswer(ana.id, 'e3'), (before) => {
          expect(before).toEqual({
            card: undefined,
            isFirstAttempt: false,
            wasUndone: true,
          });
          return createFixedDecider(0)();
        });
      });

      it('regrades an answer by updating the card but keeps the points and the derived grade', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const { review } = await store.answers.record(createAnswer(ana.id, 'e1'), createFixedDecider(20));
        const easier = createCardState({ due: TEST_NOON_MS + 8 * DAY_MS });
        expect(
          await store.answers.regrade(review.id, (stored) => {
            expect(stored).toEqual(review);
            return { grade: 4, card: easier };
          }),
        ).toEqual({ ...review, grade: 4 });
        expect(await store.cards.get(ana.id, 'q1')).toMatchObject(easier);
        await store.answers.record(
          createAnswer(ana.id, 'e2', { at: TEST_NOON_MS + DAY_MS }),
          createFixedDecider(0),
        );
        expect(await store.answers.regrade(review.id, () => ({ grade: 1, card: createCardState() }))).toBe(
          'stale',
        );
      });

      it('lists due cards, most overdue first', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const dueTimes = { q1: TEST_NOON_MS + 1, q2: TEST_NOON_MS - 5, q3: TEST_NOON_MS };
        for (const [question, due] of Object.entries(dueTimes))
          await store.answers.record(
            createAnswer(ana.id, question, { question }),
            createFixedDecider(0, { card: createCardState({ due }) }),
          );
        expect((await store.cards.listDue(ana.id, TEST_NOON_MS)).map((c) => c.question)).toEqual([
          'q2',
          'q3',
        ]);
      });
    });
  });
}
