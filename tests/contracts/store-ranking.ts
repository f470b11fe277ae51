import { sumBy } from 'es-toolkit';
import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import {
  createAnswer,
  createChatUser,
  createFixedDecider,
  DAY_MS,
  readLeaderboardsAndActivity,
  type StoreFixture,
  type StoreUnderTest,
  TEST_NOON_MS,
} from '../support/database/store.ts';
import { chooseSweepSize } from '../support/runner/sweep.ts';

/** Defines the store tests for leaderboards, which must always agree with the answer log. */
export function describeRankingContract(subject: StoreUnderTest, getFixture: () => StoreFixture): void {
  describe('ranking', () => {
    let store: Store;
    beforeEach(() => {
      store = getFixture().store;
    });
    const board = { scope: 'page:page' };

    it('orders by points, gives ties the same rank, and lists earlier learners first', async () => {
      const names = ['Ana', 'Ben', 'Cleo', 'Dev'];
      const points = [20, 50, 50, 10];
      for (const [i, name] of names.entries()) {
        const { id } = await store.learners.getOrCreate(createChatUser(name), TEST_NOON_MS);
        await store.answers.record(createAnswer(id, name), createFixedDecider(points[i]!));
      }
      const rows = await store.leaderboards.list(board);
      expect(rows.map((r) => [r.rank, r.name, r.points])).toEqual([
        [1, 'Ben', 50],
        [1, 'Cleo', 50],
        [3, 'Ana', 20],
        [4, 'Dev', 10],
      ]);
      expect(await store.leaderboards.list({ scope: 'slack:T1' })).toEqual([]);
    });

    it('counts points by their channel and the time that they are credited to', async () => {
      const { id } = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
      for (const [i, channel] of ['a', 'a', 'b', 'a'].entries())
        await store.answers.record(
          createAnswer(id, `e${i}`, { channel }),
          createFixedDecider(10 ** i, { creditedAt: 100 + i }),
        );
      const span = { ...board, from: 101, to: 103 };
      expect(await store.leaderboards.list(span)).toMatchObject([{ points: 110 }]);
      expect(await store.leaderboards.sumPoints({ ...span, channel: 'a' }, id)).toBe(10);
    });

    it('hides a learner immediately and restores their points from the log', async () => {
      const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
      await store.answers.record(createAnswer(ana.id, 'e1'), createFixedDecider(20));
      await store.learners.setHidden(ana.id, true);
      await store.answers.record(createAnswer(ana.id, 'e2', { question: 'q2' }), createFixedDecider(30));
      expect(await store.leaderboards.list(board)).toEqual([]);
      expect(await store.leaderboards.sumPoints(board, ana.id)).toBe(50);
      await store.learners.setHidden(ana.id, false);
      await store.learners.setHidden(ana.id, false);
      expect(await store.leaderboards.list(board)).toMatchObject([{ points: 50, rank: 1 }]);
    });

    it('agrees with the log after any sequence of answers, undos and hiding', async () => {
      const step = fc.oneof(
        fc.record({
          do: fc.constant('answer' as const),
          who: fc.nat(2),
          question: fc.constantFrom('q1', 'q2', 'q3'),
          topic: fc.constantFrom('aws', 'clocks'),
          scope: fc.constantFrom('discord:g1', 'page:page'),
          day: fc.nat(120),
          points: fc.constantFrom(0, 10, 20),
        }),
        fc.record({ do: fc.constant('undo' as const), which: fc.nat(30) }),
        fc.record({ do: fc.constant('hide' as const), who: fc.nat(2), hidden: fc.boolean() }),
      );
      let round = 0;
      await fc.assert(
        fc.asyncProperty(fc.array(step, { maxLength: 25 }), async (steps) => {
          const freshFixture = await subject.createFixture();
          const freshStore = freshFixture.store;
          round++;
          try {
            const learnerIds: number[] = [];
            for (const name of ['Ana', 'Ben', 'Cleo'])
              learnerIds.push((await freshStore.learners.getOrCreate(createChatUser(name), TEST_NOON_MS)).id);
            const ids: number[] = [];
            for (const [i, action] of steps.entries()) {
              if (action.do === 'answer') {
                const at = TEST_NOON_MS + action.day * DAY_MS;
                const day = new Date(at).toISOString().slice(0, 10);
                const { review } = await freshStore.answers.record(
                  createAnswer(learnerIds[action.who]!, `${round}-${i}`, {
                    ...action,
                    at,
                    day,
                    score: action.points > 0 ? 1 : 0,
                  }),
                  createFixedDecider(action.points),
                );
                ids.push(review.id);
              } else if (action.do === 'undo') {
                if (ids.length > 0)
                  await freshStore.answers.undo(ids[action.which % ids.length]!, TEST_NOON_MS);
              } else await freshStore.learners.setHidden(learnerIds[action.who]!, action.hidden);
            }
            const before = await readLeaderboardsAndActivity(freshStore, learnerIds);
            await freshStore.answers.rebuildActivity();
            expect(await readLeaderboardsAndActivity(freshStore, learnerIds)).toEqual(before);
            for (const id of learnerIds) {
              const log = await freshStore.answers.listByLearner(id);
              const earned = sumBy(log, ({ scope, undoneAt, points }) =>
                scope === board.scope && !undoneAt ? points : 0,
              );
              const shown = (await freshStore.leaderboards.list(board)).find(({ learner }) => learner === id);
              expect(shown?.points).toBe(
                (await freshStore.learners.get(id))!.hidden ? undefined : earned || undefined,
              );
            }
          } finally {
            await freshFixture.close();
          }
        }),
        { numRuns: chooseSweepSize({ quick: 5, full: 25 }) },
      );
    });
  });
}
