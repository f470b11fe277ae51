import type { RunConfig } from '@quorum/sim';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import type { ChatUser } from '../../src/chat/index.ts';
import {
  createChatUser,
  DAY_MS,
  type StoreFixture,
  type StoreUnderTest,
  TEST_NOON_MS,
} from '../support/database/store.ts';
import { describeAnswersContract } from './store-answers.ts';
import { describeAttemptsContract } from './store-attempts.ts';
import { describeSchedulesContract } from './store-daily.ts';
import { describeDesignSubmissionsContract } from './store-design-submissions.ts';
import { describeDraftsContract } from './store-drafts.ts';
import { describeInstallationsContract } from './store-installations.ts';
import { describeLearnerContract } from './store-learner.ts';
import { describeConcurrencyContract } from './store-races.ts';
import { describeRankingContract } from './store-ranking.ts';
import { describeTransactionsContract } from './store-transactions.ts';
import { describeWebStoreContract } from './store-web.ts';

const createEventBase = (id: string) => ({
  id,
  channelRef: { platform: 'page' as const, workspaceId: 'page', channel: 'general' },
  user: createChatUser('Ana'),
});

const createRunConfig = (overrides: Partial<RunConfig> = {}): RunConfig => ({
  scenario: 'raft',
  preset: 'leader-crash',
  seed: 7,
  settings: { nodes: '5', loss: '0.1' },
  interventions: [],
  ...overrides,
});

/** Defines the tests that the store must pass on every database engine. */
export function describeStoreContract(subject: StoreUnderTest): void {
  describe(`store contract: ${subject.name}`, () => {
    let fixture: StoreFixture;
    let store: Store;
    beforeEach(async () => {
      fixture = await subject.createFixture();
      store = fixture.store;
    });
    afterEach(async () => {
      await fixture?.close();
    });

    describe('learners', () => {
      it('recognizes a returning user and stores their latest name', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const renamed = await store.learners.getOrCreate(
          createChatUser('Ana', { name: 'Ana\u0000 B.\n\u202e' }),
          TEST_NOON_MS + 1,
        );
        expect(renamed).toEqual({ ...ana, name: 'Ana B.' });
        expect(await (await fixture.reopen()).learners.get(ana.id)).toEqual(renamed);
      });

      it('treats a user as one learner across Discord servers but as one per Slack workspace', async () => {
        const id = async (platform: ChatUser['platform'], workspaceId: string) =>
          (await store.learners.getOrCreate(createChatUser('Ana', { platform, workspaceId }), TEST_NOON_MS))
            .id;
        expect(await id('discord', 'g1')).toBe(await id('discord', 'g2'));
        expect(await id('slack', 'T1')).not.toBe(await id('slack', 'T2'));
        expect(await id('slack', 'T1')).not.toBe(await id('discord', 'g1'));
      });

      it('finds only known learners', async () => {
        expect(await store.learners.find(createChatUser('Ana'))).toBeUndefined();
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        await store.learners.setTimezone(ana.id, 'Europe/Lisbon');
        expect(await store.learners.find(createChatUser('Ana'))).toEqual({
          ...ana,
          timezone: 'Europe/Lisbon',
        });
      });
    });

    describe('runs', () => {
      it('gives a run config a short id that does not depend on key order', async () => {
        const id = await store.runs.save(createRunConfig(), TEST_NOON_MS);
        expect(id).toMatch(/^[0-9a-z]{7,}$/);
        expect(
          await store.runs.save(createRunConfig({ settings: { loss: '0.1', nodes: '5' } }), TEST_NOON_MS + 1),
        ).toBe(id);
        expect(await store.runs.save(createRunConfig({ seed: 8 }), TEST_NOON_MS)).not.toBe(id);
        const reopened = await fixture.reopen();
        expect(await reopened.runs.get(id)).toEqual(createRunConfig());
        expect(await reopened.runs.get('zzzzzzz')).toBeUndefined();
      });
    });

    describe('designs', () => {
      it('returns a design until everyone who saved it is erased', async () => {
        const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
        const ben = await store.learners.getOrCreate(createChatUser('Ben'), TEST_NOON_MS);
        const text = 'shop: service';
        const id = await store.designs.save(text, ana.id);
        expect(await store.designs.save(text, ben.id)).toBe(id);
        const other = await store.designs.save('db: postgres', ana.id);
        const reopened = await fixture.reopen();
        expect(await reopened.designs.get(id.toUpperCase())).toEqual(text);
        expect((await reopened.learners.exportData(ana.id)).designs).toHaveLength(2);
        await reopened.learners.erase(ana.id);
        expect(await reopened.designs.get(other)).toBeUndefined();
        expect(await reopened.designs.get(id)).toEqual(text);
        await reopened.learners.erase(ben.id);
        expect(await reopened.designs.get(id)).toBeUndefined();
      });
    });

    describe('deliveries', () => {
      it('remembers handled events across a restart and forgets them after a week', async () => {
        expect(await store.deliveries.isHandled('slack:Ev1')).toBe(false);
        await store.deliveries.markHandled('slack:Ev1', TEST_NOON_MS);
        await store.deliveries.markHandled('slack:Ev1', TEST_NOON_MS);
        const reopened = await fixture.reopen();
        expect(await reopened.deliveries.isHandled('slack:Ev1')).toBe(true);
        await reopened.deliveries.markHandled('slack:Ev2', TEST_NOON_MS + 8 * DAY_MS);
        expect(await reopened.deliveries.isHandled('slack:Ev1')).toBe(false);
        expect(await reopened.deliveries.isHandled('slack:Ev2')).toBe(true);
      });

      it('lets only one concurrent claim of a delivery succeed and gives each delivery its own queue position', async () => {
        const claimDelivery = (id: number, owner: string) =>
          store.deliveries.saveAndClaim({
            key: `page:${id}`,
            event: { ...createEventBase(`${id}`), kind: 'home' },
            conversation: 'c',
            owner,
            replyContext: {},
            at: TEST_NOON_MS,
          });
        const ids = [...Array(20).keys()];
        const claims = await Promise.all(
          ids.flatMap((id) => [claimDelivery(id, 'a'), claimDelivery(id, 'b')]),
        );
        expect(claims.flatMap((ahead) => ahead?.length ?? []).sort((a, b) => a - b)).toEqual(ids);
        await store.deliveries.markNonBlocking('page:3');
        expect(await claimDelivery(20, 'a')).toHaveLength(19);
        const transfers = await Promise.all(
          ['b', 'c'].map((to) => store.deliveries.transferOwnership('page:20', 'a', to)),
        );
        expect(transfers.filter(Boolean)).toHaveLength(1);
      });

      it('lists unanswered events for a day after a restart, with their replies and crash counts', async () => {
        const createDelivery = (id: string, at: number) => ({
          key: `page:${id}`,
          event: { ...createEventBase(id), kind: 'message' as const, text: 'help' },
          replyContext: { token: 'secret' },
          conversation: 'c',
          owner: 'process 0',
          at,
        });
        await store.deliveries.markHandled('page:before', TEST_NOON_MS);
        for (const [id, at] of [
          ['before', 0],
          ['first', 0],
          ['answered', 0],
          ['second', 1],
          ['old', -2 * DAY_MS],
        ] as const)
          await store.deliveries.saveAndClaim(createDelivery(id, TEST_NOON_MS + at));
        // This event is handled, but its reply has not been shown yet.
        await store.deliveries.markHandled('page:first', TEST_NOON_MS, 'ready');
        await store.deliveries.markHandled('page:answered', TEST_NOON_MS, 'shown');
        await store.deliveries.removeAnswered('page:answered', 'process 0');
        await store.deliveries.removeAnswered('page:second', 'another');
        for (const [start, crashedAttemptCount] of [1, 2, 2].entries()) {
          const { deliveries } = await fixture.reopen();
          if (start === 2) await deliveries.recordCleanShutdown('process 2');
          expect(await deliveries.getStoredReply('page:first')).toBe('ready');
          expect(await deliveries.getStoredReply('page:answered')).toBeUndefined();
          const { rows, dropped } = await deliveries.pruneAndListPending('page', TEST_NOON_MS);
          expect(dropped).toBe(crashedAttemptCount === 1 ? 1 : 0);
          expect(await deliveries.pruneAndListPending('discord', TEST_NOON_MS)).toEqual({
            rows: [],
            dropped: 0,
          });
          const owner = `process ${start + 1}`;
          const transfers = rows.map((row) =>
            deliveries.transferOwnership(row.key, row.owner, owner, 'ended'),
          );
          expect(await Promise.all(transfers)).toEqual(
            [createDelivery('first', TEST_NOON_MS), createDelivery('second', TEST_NOON_MS + 1)].map(
              (row) => ({
                ...row,
                owner,
                event: { ...row.event, crashedAttemptCount },
              }),
            ),
          );
        }
      });
    });

    const getFixture = () => fixture;
    describeAnswersContract(getFixture);
    describeAttemptsContract(getFixture);
    describeDesignSubmissionsContract(getFixture);
    describeTransactionsContract(() => fixture);
    describeDraftsContract(getFixture);
    describeWebStoreContract(() => fixture);
    describeInstallationsContract(getFixture);
    describeLearnerContract(subject, getFixture);
    describeSchedulesContract(getFixture);
    describeConcurrencyContract(subject, getFixture);
    describeRankingContract(subject, getFixture);
  });
}
