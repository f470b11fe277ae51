import fc from 'fast-check';
import { beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import { getLocalDate } from '../../src/bot/learner-days.ts';
import type { ReplayedCardHistory, Review } from '../../src/features/practice/rules/answer-log.ts';
import {
  createAnswer,
  createCardState,
  createChatUser,
  createFixedDecider,
  DAY_MS,
  readLeaderboardsAndActivity,
  type StoreFixture,
  type StoreUnderTest,
  TEST_NOON_MS,
} from '../support/database/store.ts';
import { chooseSweepSize } from '../support/runner/sweep.ts';

/**
 * Defines the store tests for one learner's data: study plan, account links, export and
 * erasure.
 */
export function describeLearnerContract(subject: StoreUnderTest, getFixture: () => StoreFixture): void {
  describe("one learner's data", () => {
    let store: Store;
    beforeEach(() => {
      store = getFixture().store;
    });
    const board = { scope: 'page:page' };
    /**
     * Replays a log so that only the first answer to a question earns points and the card counts the answers.
     */
    const replay = (log: readonly Review[]): ReplayedCardHistory => {
      const counted = log.filter((r) => r.undoneAt === undefined);
      return {
        card: createCardState({ reps: counted.length }),
        reviews: counted.map((r, i) => ({ id: r.id, points: i === 0 ? r.points : 0, predicted: i / 10 })),
      };
    };

    it('stores a study plan, leaves omitted fields unchanged, and clears fields set to null', async () => {
      const { id } = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
      await store.learners.setStudyPlan(id, { interviewDate: '2027-03-14', easyDays: [6, 7] });
      await store.learners.setStudyPlan(id, { easyDays: [7] });
      await store.learners.setStudyPlan(id, {});
      const reopened = await getFixture().reopen();
      expect(await reopened.learners.get(id)).toMatchObject({
        interviewDate: '2027-03-14',
        easyDays: [7],
      });
      await reopened.learners.setStudyPlan(id, { interviewDate: null, easyDays: [] });
      const cleared = await reopened.learners.get(id);
      expect([cleared?.interviewDate, cleared?.easyDays]).toEqual([undefined, undefined]);
    });

    it('assigns a link code to one learner at a time until it expires', async () => {
      const ana = (await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS)).id;
      const ben = (await store.learners.getOrCreate(createChatUser('Ben'), TEST_NOON_MS)).id;
      expect(await store.accountLinks.issueCode(ana, 'AAAA', TEST_NOON_MS + 10, TEST_NOON_MS)).toBe(true);
      expect(await store.accountLinks.issueCode(ben, 'AAAA', TEST_NOON_MS + 10, TEST_NOON_MS)).toBe(false);
      expect(await store.accountLinks.redeemCode(ana, 'AAAA', TEST_NOON_MS + 1, replay, getLocalDate)).toBe(
        'own-code',
      );
      expect(await store.accountLinks.redeemCode(ben, 'AAAA', TEST_NOON_MS + 10, replay, getLocalDate)).toBe(
        'unknown',
      );
      expect(await store.accountLinks.issueCode(ben, 'AAAA', TEST_NOON_MS + 30, TEST_NOON_MS + 11)).toBe(
        true,
      );
      for (let i = 0; i < 4; i++)
        expect(await store.accountLinks.redeemCode(ana, 'B', TEST_NOON_MS + 12, replay, getLocalDate)).toBe(
          'unknown',
        );
      for (let i = 0; i < 2; i++)
        await store.accountLinks.redeemCode(ben, 'B', TEST_NOON_MS + 12, replay, getLocalDate);
      expect(await store.accountLinks.redeemCode(ana, 'AAAA', TEST_NOON_MS + 13, replay, getLocalDate)).toBe(
        ana,
      );
      expect(await store.accountLinks.redeemCode(ana, 'AAAA', TEST_NOON_MS + 14, replay, getLocalDate)).toBe(
        'unknown',
      );
    });

    it("keeps a learner's designs when accounts are linked", async () => {
      const ana = (await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS)).id;
      const ben = (await store.learners.getOrCreate(createChatUser('Ben'), TEST_NOON_MS)).id;
      const id = await store.designs.save('shop: service', ben);
      await store.accountLinks.issueCode(ben, 'AAAA', TEST_NOON_MS + 10, TEST_NOON_MS);
      await store.accountLinks.redeemCode(ana, 'AAAA', TEST_NOON_MS, replay, getLocalDate);
      expect((await store.learners.exportData(ana)).designs).toMatchObject([{ id }]);
    });

    it('merges any two learners into the state that their combined log implies', async () => {
      const stepArbitrary = fc.record({
        who: fc.nat(2),
        question: fc.constantFrom('q1', 'q2', 'q3'),
        channel: fc.constantFrom(undefined, 'c1'),
        scope: fc.constantFrom('discord:g1', 'page:page'),
        day: fc.nat(9),
        points: fc.constantFrom(0, 10, 20),
        undone: fc.boolean(),
      });
      let round = 0;
      await fc.assert(
        fc.asyncProperty(
          fc.array(stepArbitrary, { maxLength: 20 }),
          fc.subarray([0, 1, 2]),
          fc.boolean(),
          async (steps, hidden, isReversed) => {
            const freshFixture = await subject.createFixture();
            const freshStore = freshFixture.store;
            round++;
            try {
              const learnerIds: number[] = [];
              for (const name of ['Ana', 'Ben', 'Cleo'])
                learnerIds.push(
                  (await freshStore.learners.getOrCreate(createChatUser(name), TEST_NOON_MS)).id,
                );
              for (const [i, { undone, day, channel, ...step }] of steps.entries()) {
                const at = TEST_NOON_MS + day * DAY_MS;
                const { review } = await freshStore.answers.record(
                  createAnswer(learnerIds[step.who]!, `j${round}-${i}`, {
                    ...step,
                    ...(channel !== undefined && { channel }),
                    at,
                    day: new Date(at).toISOString().slice(0, 10),
                  }),
                  createFixedDecider(step.points),
                );
                if (undone) await freshStore.answers.undo(review.id, at);
              }
              for (const i of hidden) await freshStore.learners.setHidden(learnerIds[i]!, true);
              const logs = await Promise.all(learnerIds.map((id) => freshStore.answers.listByLearner(id)));
              const [ana, ben, cleo] = learnerIds as [number, number, number];
              const [offerer, redeemer] = isReversed ? [ana, ben] : [ben, ana];
              await freshStore.accountLinks.issueCode(offerer, 'CODE', TEST_NOON_MS + 10, TEST_NOON_MS);
              expect(
                await freshStore.accountLinks.redeemCode(
                  redeemer,
                  'CODE',
                  TEST_NOON_MS,
                  replay,
                  getLocalDate,
                ),
              ).toBe(ana);
              expect(await freshStore.learners.get(ben)).toBeUndefined();
              expect((await freshStore.learners.find(createChatUser('Ben')))?.id).toBe(ana);
              const log = await freshStore.answers.listByLearner(ana);
              const events = (list: readonly Review[]) => list.map((r) => r.eventKey).sort();
              expect(events(log)).toEqual(events([...logs[0]!, ...logs[1]!]));
              expect(await freshStore.answers.listByLearner(cleo)).toEqual(logs[2]);
              for (const question of ['q1', 'q2', 'q3']) {
                const hasAnswered = (list: readonly Review[]) => list.some((r) => r.question === question);
                const isAnsweredByBoth = hasAnswered(logs[0]!) && hasAnswered(logs[1]!);
                const counted = log.filter((r) => r.question === question && r.undoneAt === undefined);
                const storedCard = await freshStore.cards.get(ana, question);
                expect(storedCard !== undefined).toBe(counted.length > 0 || isAnsweredByBoth);
                if (isAnsweredByBoth) expect(storedCard?.reps).toBe(counted.length);
              }
              const before = await readLeaderboardsAndActivity(freshStore, [ana, cleo]);
              await freshStore.answers.rebuildActivity();
              expect(await readLeaderboardsAndActivity(freshStore, [ana, cleo])).toEqual(before);
              const isHidden = hidden.includes(0) || hidden.includes(1);
              if (isHidden)
                expect(await freshStore.leaderboards.list(board)).not.toContainEqual(
                  expect.objectContaining({ learner: ana }),
                );
            } finally {
              await freshFixture.close();
            }
          },
        ),
        { numRuns: chooseSweepSize({ quick: 5, full: 20 }) },
      );
    });

    it("exports and erases all of a learner's data without affecting other learners", async () => {
      const ana = (await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS)).id;
      const ben = (await store.learners.getOrCreate(createChatUser('Ben'), TEST_NOON_MS)).id;
      for (const id of [ana, ben]) {
        const mode = 'quiz' as const;
        const session = await store.practiceSessions.open({
          learner: id,
          mode,
          questions: ['q1'],
          filter: {},
          at: TEST_NOON_MS,
        });
        await store.practiceSessions.markShown(session.id, 0, TEST_NOON_MS);
        await store.answers.record(
          createAnswer(id, `e${id}`, { session: session.id, position: 0 }),
          createFixedDecider(20),
        );
        await store.accountLinks.issueCode(id, `CODE${id}`, TEST_NOON_MS + 9, TEST_NOON_MS);
      }
      for (const user of [createChatUser('Ana'), createChatUser('Ben')]) {
        const channelRef = { platform: 'page' as const, workspaceId: 'page', channel: 'general' };
        const incoming = { kind: 'message' as const, id: `e${user.id}`, channelRef, user, text: 'help' };
        await store.deliveries.saveAndClaim({
          key: `page:e${user.id}`,
          conversation: 'c',
          owner: 'a',
          event: incoming,
          replyContext: { token: 'secret' },
          at: TEST_NOON_MS,
        });
      }
      const exported = await store.learners.exportData(ben);
      expect(Object.keys(exported).sort()).toEqual([
        'activity',
        'cards',
        'identities',
        'inbox',
        'learners',
        'linkCodes',
        'nicknames',
        'practiceSessions',
        'reviews',
        'sessionItems',
      ]);
      expect(JSON.stringify(exported)).not.toContain('secret');
      expect(await store.erasures.has(createChatUser('Ana'))).toBe(false);
      await store.learners.erase(ana);
      const reopened = await getFixture().reopen();
      expect(await reopened.erasures.has(createChatUser('Ana'))).toBe(true);
      expect(await reopened.erasures.has(createChatUser('Ben'))).toBe(false);
      expect(await reopened.learners.exportData(ana)).toEqual({});
      expect(await reopened.learners.find(createChatUser('Ana'))).toBeUndefined();
      expect(await reopened.learners.exportData(ben)).toEqual(exported);
      expect((await reopened.deliveries.pruneAndListPending('page', TEST_NOON_MS)).rows).toHaveLength(1);
      expect(await reopened.leaderboards.list(board)).toMatchObject([{ learner: ben, rank: 1 }]);
    });
  });
}
