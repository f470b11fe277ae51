import { describe, expect, it } from 'vitest';
import { getLocalDate } from '../../src/bot/learner-days.ts';
import { DRAFT_LIMITS } from '../../src/lib/drafts.ts';
import {
  createCardState,
  createChatUser,
  type StoreFixture,
  TEST_NOON_MS,
} from '../support/database/store.ts';

const NAME = 'judge/payments';

export function describeDraftsContract(getFixture: () => StoreFixture): void {
  const createLearner = async (name: string) =>
    (await getFixture().store.learners.getOrCreate(createChatUser(name), TEST_NOON_MS)).id;
  const save = (learner: number, version: string, replaces: string[] = [], overrides = {}) =>
    getFixture().store.drafts.save(
      learner,
      { name: NAME, version, replaces, text: `text ${version}`, ...overrides },
      TEST_NOON_MS,
    );
  const listVersions = async (learner: number) =>
    (await getFixture().store.drafts.listVersions(learner, NAME)).map(({ version }) => version);

  describe('drafts', () => {
    it('keeps conflicting edits side by side until one is deleted, and ignores a repeated save', async () => {
      const [ana, ben] = [await createLearner('ana'), await createLearner('ben')];
      await save(ana, 'start');
      expect(await save(ana, 'a1', ['start'])).toEqual([]);
      expect(await save(ana, 'a1', ['start'])).toEqual([]);
      expect(await save(ana, 'b1', ['start'])).toMatchObject([{ text: 'text a1' }]);
      await save(ana, 'a2', ['a1']);
      expect(await save(ben, 'theirs', ['a2', 'b1'])).toEqual([]);
      expect(await listVersions(ana)).toEqual(['a2', 'b1']);
      await save(ana, 'b1', [], { text: undefined });
      expect(await listVersions(ana)).toEqual(['a2']);
    });

    it('refuses a save that exceeds a limit, and keeps what it would have replaced', async () => {
      const ana = await createLearner('ana');
      for (let i = 0; i < DRAFT_LIMITS.versionsPerDraft; i++) await save(ana, `v${i}`);
      await expect(save(ana, 'extra')).rejects.toThrow('at most 5 versions');
      const text = 'x'.repeat(DRAFT_LIMITS.lengthPerLearner);
      await expect(save(ana, 'large', ['v0'], { text })).rejects.toThrow('4,000,000 characters');
      expect(await listVersions(ana)).toContain('v0');
    });

    it('keeps all that two full accounts had when they are linked, and lets it be edited but not grow', async () => {
      const { accountLinks, drafts } = getFixture().store;
      const [ana, ben] = [await createLearner('ana'), await createLearner('ben')];
      const large = { name: 'large', text: 'x'.repeat(DRAFT_LIMITS.lengthPerLearner - 100) };
      for (const learner of [ana, ben]) {
        for (let i = 0; i < DRAFT_LIMITS.versionsPerDraft; i++) await save(learner, `${learner}-${i}`);
        await save(learner, `${learner}-large`, [], large);
      }
      await accountLinks.issueCode(ben, 'AAAA', TEST_NOON_MS + 10, TEST_NOON_MS);
      const replay = () => ({ card: createCardState({}), reviews: [] });
      await accountLinks.redeemCode(ana, 'AAAA', TEST_NOON_MS, replay, getLocalDate);
      expect(await drafts.list(ana)).toHaveLength(12);
      await expect(save(ana, 'new', [], { name: 'other' })).rejects.toThrow(/full.*Manage drafts/);
      await save(ana, 'edited', [`${ben}-0`], { text: 'Short.' });
      expect(await listVersions(ana)).toHaveLength(10);
      expect(await listVersions(ana)).toContain('edited');
    });

    it('exports and erases the text and the whiteboard', async () => {
      const { learners } = getFixture().store;
      const ana = await createLearner('ana');
      const whiteboard = {
        positions: [{ name: 'db', x: 1, y: 2 }],
        notes: [{ id: 'n', text: 'Hot key?', x: 3, y: 4 }],
      };
      await save(ana, 'v1', [], { whiteboard });
      expect((await learners.exportData(ana)).drafts).toMatchObject([{ text: 'text v1', whiteboard }]);
      await learners.erase(ana);
      expect(await listVersions(ana)).toEqual([]);
    });
  });
}
