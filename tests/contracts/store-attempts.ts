import { describe, expect, it } from 'vitest';
import { getLocalDate } from '../../src/bot/learner-days.ts';
import { type ExerciseAttempt, MAX_SAVED_FAILED_RUNS } from '../../src/features/exercises/rules/attempts.ts';
import { createChatUser, type StoreFixture, TEST_NOON_MS } from '../support/database/store.ts';

const createAttempt = (
  learner: number,
  n: number,
  overrides: Partial<ExerciseAttempt> = {},
): Omit<ExerciseAttempt, 'id'> => ({
  learner,
  exercise: 'raft',
  event: `e${n}`,
  at: TEST_NOON_MS + n,
  language: 'typescript',
  isGradedLocally: false,
  verdict: 'fail',
  passedStageIds: ['election'],
  violatedProperty: 'linearizable',
  passedRunCount: 390,
  runCount: 400,
  reviewQuestionIds: [],
  ...overrides,
});
const failed = {
  source: 'my own code',
  runConfig: { scenario: 'raft', preset: 'calm', seed: 1, settings: {}, interventions: [] },
};

export function describeAttemptsContract(getFixture: () => StoreFixture): void {
  const createLearner = async (name: string) =>
    (await getFixture().store.learners.getOrCreate(createChatUser(name), TEST_NOON_MS)).id;
  describe('exercise attempts', () => {
    it('counts an event once and counts only attempts graded by the bot as passed', async () => {
      const { exerciseAttempts } = getFixture().store;
      const ana = await createLearner('Ana');
      const first = await exerciseAttempts.save(createAttempt(ana, 1));
      expect(await exerciseAttempts.save(createAttempt(ana, 1, { verdict: 'pass' }))).toEqual(first);
      await exerciseAttempts.save(createAttempt(ana, 2, { verdict: 'pass', isGradedLocally: true }));
      expect(await exerciseAttempts.listPassed(ana)).toEqual([]);
      for (const n of [3, 4]) await exerciseAttempts.save(createAttempt(ana, n, { verdict: 'pass' }));
      const reopened = (await getFixture().reopen()).exerciseAttempts;
      expect(await reopened.listPassed(ana)).toEqual([{ exercise: 'raft', at: TEST_NOON_MS + 3 }]);
      expect((await reopened.listByLearner(ana)).map(({ event }) => event)).toEqual(['e1', 'e2', 'e3', 'e4']);
    });

    it('stores source code only for the most recent failures', async () => {
      const { exerciseAttempts } = getFixture().store;
      const ana = await createLearner('Ana');
      await exerciseAttempts.save(createAttempt(ana, -1, { exercise: 'paxos' }), failed);
      for (let n = 0; n <= MAX_SAVED_FAILED_RUNS; n++)
        await exerciseAttempts.save(createAttempt(ana, n), failed);
      const stored = await Promise.all(
        (await exerciseAttempts.listByLearner(ana)).map(({ id }) => exerciseAttempts.get(id)),
      );
      expect(stored.map((item) => item?.reproCase)).toEqual([
        failed,
        undefined,
        ...Array(MAX_SAVED_FAILED_RUNS).fill(failed),
      ]);
    });

    it('follows the learner through account linking, export and erasure', async () => {
      const { exerciseAttempts, accountLinks, learners } = getFixture().store;
      const [ana, ben] = [await createLearner('Ana'), await createLearner('Ben')];
      const { id } = await exerciseAttempts.save(createAttempt(ben, 1), failed);
      await accountLinks.issueCode(ana, 'CODE', TEST_NOON_MS + 10, TEST_NOON_MS);
      await accountLinks.redeemCode(ben, 'CODE', TEST_NOON_MS, () => ({ reviews: [] }), getLocalDate);
      expect((await learners.exportData(ana)).exerciseAttempts).toMatchObject([{ id, reproCase: failed }]);
      await learners.erase(ana);
      expect(await exerciseAttempts.get(id)).toBeUndefined();
    });
  });
}
