import { describe, expect, it } from 'vitest';
import {
  createAnswer,
  createChatUser,
  createFixedDecider,
  type StoreFixture,
  TEST_NOON_MS,
} from '../support/database/store.ts';

export function describeTransactionsContract(getFixture: () => StoreFixture): void {
  async function setUp() {
    const { store } = getFixture();
    const { id } = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
    return {
      store,
      id,
      record: (eventKey: string, learner = id) =>
        store.answers.record(createAnswer(learner, eventKey), createFixedDecider(10)),
      listEventKeys: async () => (await store.answers.listByLearner(id)).map(({ eventKey }) => eventKey),
    };
  }

  describe('transactions across repositories', () => {
    it('rolls back its own writes, nested ones included, and not those of a concurrent request', async () => {
      const { store, id, record, listEventKeys } = await setUp();
      const started = Promise.withResolvers<void>();
      const concurrent = started.promise.then(() => record('outside'));
      const failed = store.transaction(async () => {
        await store.learners.setTimezone(id, 'Asia/Tokyo');
        started.resolve();
        await store.transaction(() => record('inside'));
        expect(await listEventKeys()).toEqual(['inside']);
        throw new Error('interrupted');
      });
      await expect(failed).rejects.toThrow('interrupted');
      await concurrent;
      expect(await listEventKeys()).toEqual(['outside']);
      expect((await store.learners.get(id))?.timezone).toBeUndefined();
    });

    it('fails as a whole even if the error of one write is caught', async () => {
      const { store, id, record, listEventKeys } = await setUp();
      const failed = store.transaction(async () => {
        await record('before');
        await record('of nobody', id + 1).catch(() => {});
        await record('after').catch(() => {});
      });
      await expect(failed).rejects.toThrow(/foreign key/i);
      expect(await listEventKeys()).toEqual([]);
    });
  });
}
