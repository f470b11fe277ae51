import type { Verdict } from '@quorum/judge/verdict';
import { describe, expect, it } from 'vitest';
import { getLocalDate } from '../../src/bot/learner-days.ts';
import { MAX_OWN_PROBLEMS } from '../../src/features/design/rules/own-problems.ts';
import {
  createCardState,
  createChatUser,
  type StoreFixture,
  TEST_NOON_MS,
} from '../support/database/store.ts';

const PAYMENTS = { problem: 'payments', followUp: 0 };

export function describeDesignSubmissionsContract(getFixture: () => StoreFixture): void {
  const createLearner = async (name: string) =>
    (await getFixture().store.learners.getOrCreate(createChatUser(name), TEST_NOON_MS)).id;
  const submit = (learner: number, n: number, verdict: Verdict['verdict'], overrides = {}) =>
    getFixture().store.designSubmissions.save(learner, `e${n}`, {
      ...PAYMENTS,
      at: TEST_NOON_MS + n,
      text: `design ${n}`,
      verdict: { verdict, judgeVersion: n } as Verdict,
      ...overrides,
    });

  const createProblem = (learner: number, n: number) =>
    getFixture().store.ownProblems.create({
      learner,
      idempotencyKey: `p${n}`,
      at: TEST_NOON_MS,
      version: 'v1',
      title: 'Lockers',
      isValid: false,
      text: 'problem',
      reading: { judgeVersion: 1, errors: [], warnings: [] },
    });

  describe('own problems', () => {
    it('creates one for each request, and keeps to the limit under concurrent requests', async () => {
      const ana = await createLearner('Ana');
      const first = await createProblem(ana, 0);
      await Promise.allSettled(Array.from({ length: MAX_OWN_PROBLEMS + 5 }, (_, n) => createProblem(ana, n)));
      expect(await getFixture().store.ownProblems.list(ana)).toHaveLength(MAX_OWN_PROBLEMS);
      expect(await createProblem(ana, 0)).toEqual(first);
      await expect(createProblem(ana, 99)).rejects.toThrow(`at most ${MAX_OWN_PROBLEMS} problems`);
    });
  });

  describe('puzzle plays', () => {
    const save = (learner: number, revision: number, finishedAt: number | null = null) =>
      getFixture().store.puzzlePlays.save({
        learner,
        revision,
        finishedAt,
        puzzle: 'dogs',
        fingerprint: 'v1',
        eventKey: 'e1',
        updatedAt: TEST_NOON_MS,
        play: { moves: [], fixes: [] },
        isReplay: false,
        score: null,
      });

    it('saves each revision once', async () => {
      const ana = await createLearner('Ana');
      for (const revision of [1, 2])
        expect((await Promise.all([save(ana, revision), save(ana, revision)])).sort()).toEqual([false, true]);
    });

    it.each([
      [null, 5],
      [5, null],
      [6, 5],
      [5, 6],
    ])('keeps the attempt that ended first when accounts are linked: %s and %s', async (anasEnd, bensEnd) => {
      const { puzzlePlays, accountLinks } = getFixture().store;
      const [ana, ben] = [await createLearner('Ana'), await createLearner('Ben')];
      await save(ana, 1, anasEnd);
      await save(ben, 1, bensEnd);
      await accountLinks.issueCode(ben, 'AAAA', TEST_NOON_MS + 10, TEST_NOON_MS);
      const replay = () => ({ card: createCardState({}), reviews: [] });
      await accountLinks.redeemCode(ana, 'AAAA', TEST_NOON_MS, replay, getLocalDate);
      expect(await puzzlePlays.list(ana)).toMatchObject([{ finishedAt: 5 }]);
    });
  });

  describe('design submissions', () => {
    it('counts a request once, and derives a separate status for a problem and its follow-up', async () => {
      const { designSubmissions } = getFixture().store;
      const ana = await createLearner('Ana');
      const first = await submit(ana, 1, 'accepted');
      expect(await submit(ana, 1, 'rejected')).toEqual(first);
      await submit(ana, 2, 'not-judged', { followUp: 1 });
      expect(await designSubmissions.listProgress(ana)).toEqual([
        {
          ...PAYMENTS,
          status: 'solved',
          solvedAt: TEST_NOON_MS + 1,
        },
        { ...PAYMENTS, followUp: 1, status: 'attempted' },
      ]);
    });

    it('keeps every submission and dispute, and lists them a page at a time', async () => {
      const { designSubmissions } = getFixture().store;
      const ana = await createLearner('Ana');
      const ids: number[] = [];
      for (let n = 1; n <= 30; n++) {
        const { id } = await submit(ana, n, n === 3 || n === 4 ? 'accepted' : 'rejected');
        if (n <= 7) await designSubmissions.dispute(ana, id, '');
        ids.unshift(id);
      }
      expect(await designSubmissions.listDisputed()).toHaveLength(7);
      const first = await designSubmissions.listPage(ana, PAYMENTS, { size: 15 });
      const second = await designSubmissions.listPage(ana, PAYMENTS, { size: 15, beforeId: ids[14] });
      expect([...first.submissions, ...second.submissions].map(({ id }) => id)).toEqual(ids);
      expect([first.hasEarlierSubmissions, second.hasEarlierSubmissions]).toEqual([true, false]);
      expect(await designSubmissions.findSolution(ana, PAYMENTS)).toMatchObject({ text: 'design 4' });
      expect(await designSubmissions.listProgress(ana)).toMatchObject([
        { status: 'solved', solvedAt: TEST_NOON_MS + 3 },
      ]);
    });

    it('keeps the latest translation of every problem', async () => {
      const { designTranslations } = getFixture().store;
      const ana = await createLearner('Ana');
      for (const n of [0, ...Array(30).keys()])
        await designTranslations.replace(
          ana,
          { problem: `problem-${n}`, followUp: 0 },
          { design: 'db: postgres' },
        );
      expect(await designTranslations.list(ana)).toHaveLength(30);
    });

    it('keeps a test for its owner, with its first opinion, and finds it again by its notes', async () => {
      const { designTests, learners } = getFixture().store;
      const [ana, ben] = [await createLearner('Ana'), await createLearner('Ben')];
      const save = (learner: number, ...answers: string[]) =>
        designTests.save(learner, {
          ...PAYMENTS,
          at: TEST_NOON_MS,
          words: { texts: ['A queue.'], answers: answers.map((text) => ({ text })) },
          previousDesign: null,
        });
      const first = await save(ana);
      const answered = await save(ana, 'It retries.');
      expect(answered.id).not.toBe(first.id);
      expect(await save(ana)).toEqual(answered);
      expect(await designTests.findLatest(ana, PAYMENTS)).toEqual(answered);
      expect(await designTests.get(ben, first.id)).toBeUndefined();
      for (const model of ['first', 'second']) await designTests.saveOpinion(first, { model, points: [] });
      expect(await designTests.get(ana, first.id)).toMatchObject({ opinion: { model: 'first' } });
      expect((await learners.exportData(ana)).designTests).toHaveLength(2);
      expect((await learners.exportData(ben)).designTests).toBeUndefined();
    });

    it('lists the latest solutions, with what a later judge said if their author saved that', async () => {
      const { designSubmissions } = getFixture().store;
      const [ana, ben] = [await createLearner('Ana'), await createLearner('Ben')];
      await submit(ana, 1, 'accepted');
      const solution = await submit(ana, 2, 'accepted');
      const followUp = await submit(ana, 3, 'accepted', { followUp: 1 });
      const { verdict: recheck } = await submit(ana, 4, 'rejected');
      await submit(ben, 5, 'accepted');
      await designSubmissions.saveRecheck(ana, solution.id, recheck);
      await designSubmissions.saveRecheck(ben, followUp.id, recheck);
      expect(await designSubmissions.listSolutions(ana)).toEqual([followUp, { ...solution, recheck }]);
    });

    it('lets only its author read or dispute a submission', async () => {
      const { designSubmissions } = getFixture().store;
      const [ana, ben] = [await createLearner('Ana'), await createLearner('Ben')];
      const { id } = await submit(ana, 1, 'rejected');
      expect(await designSubmissions.get(ben, id)).toBeUndefined();
      expect(await designSubmissions.dispute(ben, id, 'Not mine')).toBeUndefined();
      expect(await designSubmissions.listDisputed()).toEqual([]);
      await designSubmissions.dispute(ana, id, 'It retries.');
      expect(await designSubmissions.listDisputed()).toMatchObject([
        { id, text: 'design 1', note: 'It retries.' },
      ]);
    });

    it('keeps the submissions, the problems and the later view of an answer when accounts are linked', async () => {
      const { designSubmissions, accountLinks } = getFixture().store;
      const [ana, ben] = [await createLearner('Ana'), await createLearner('Ben')];
      await submit(ben, 1, 'accepted');
      const { id } = await createProblem(ben, 1);
      await designSubmissions.recordAnswerView(ana, PAYMENTS, TEST_NOON_MS + 2);
      await designSubmissions.recordAnswerView(ben, PAYMENTS, TEST_NOON_MS + 3);
      await accountLinks.issueCode(ben, 'AAAA', TEST_NOON_MS + 10, TEST_NOON_MS);
      const replay = () => ({ card: createCardState({}), reviews: [] });
      await accountLinks.redeemCode(ana, 'AAAA', TEST_NOON_MS, replay, getLocalDate);
      expect(await designSubmissions.listProgress(ana)).toMatchObject([{ status: 'solved' }]);
      expect(await designSubmissions.listSeenProblems(ana)).toContainEqual({
        problem: 'payments',
        at: TEST_NOON_MS + 3,
      });
      expect(await getFixture().store.ownProblems.list(ana)).toMatchObject([{ id }]);
    });
  });
}
