import { beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import { getLocalDate } from '../../src/bot/learner-days.ts';
import type { MeetingAttendee, NewMeeting } from '../../src/features/interview/store/meetings.ts';
import type { PracticePartner } from '../../src/features/interview/store/partners.ts';
import { createChatUser, type StoreFixture, TEST_NOON_MS } from '../support/store.ts';

const CHANNEL = { platform: 'page', space: 'page', channel: 'general' } as const;

/** Defines the store tests for the partner pool, meetings and meeting notices. */
export function describeMeetingStoreContract(getFixture: () => StoreFixture): void {
  describe('meetings', () => {
    let fixture: StoreFixture;
    let store: Store;
    beforeEach(() => {
      fixture = getFixture();
      store = fixture.store;
    });

    const joinPartnerPool = async (
      name: string,
      overrides: Partial<PracticePartner> = {},
    ): Promise<number> => {
      const { id } = await store.learners.getOrCreate(
        createChatUser(name),
        TEST_NOON_MS,
        () => 'Europe/Lisbon',
      );
      const partner = {
        learner: id,
        person: createChatUser(name),
        place: CHANNEL,
        level: 4,
        free: [18, 42],
        first: false,
      };
      await store.partners.save({ ...partner, since: TEST_NOON_MS + id, ...overrides });
      return id;
    };
    const createGuest = (
      { learner, person: user }: Pick<PracticePartner, 'learner' | 'person'>,
      host = false,
    ): MeetingAttendee => ({
      learner,
      person: user,
      host,
      comes: true,
    });
    const createMeeting = (...guests: MeetingAttendee[]): NewMeeting => ({
      kind: guests.length === 2 ? 'pair' : 'team',
      place: CHANNEL,
      day: '2026-11-23',
      minute: 18 * 60,
      timezone: 'Europe/Lisbon',
      at: TEST_NOON_MS + 100,
      made: TEST_NOON_MS,
      guests,
    });
    const pairFirstTwo = (waiting: readonly PracticePartner[]) => {
      const [item, other] = waiting;
      return item && other ? [createMeeting(createGuest(item), createGuest(other))] : [];
    };

    it('serves stood-up learners first, then by waiting time, and keeps the availability of those who leave', async () => {
      const [ana, ben, eva] = [
        await joinPartnerPool('Ana'),
        await joinPartnerPool('Ben'),
        await joinPartnerPool('Eva', { first: true }),
      ];
      const getQueueOrder = async () =>
        (await store.partners.listWaiting(CHANNEL)).map(({ learner }) => learner);
      expect(await getQueueOrder()).toEqual([eva, ana, ben]);
      expect(await store.partners.listMatchableWorkspaces()).toEqual([{ platform: 'page', space: 'page' }]);
      const { since: _, ...rest } = (await store.partners.get(ana, CHANNEL))!;
      await store.partners.save(rest);
      expect(await getQueueOrder()).toEqual([eva, ben]);
      expect(await (await fixture.reopen()).partners.get(ana, CHANNEL)).toEqual({
        ...rest,
        timezone: 'Europe/Lisbon',
      });
    });

    it('never matches a learner twice under concurrency and records a notice for both partners', async () => {
      const ids = [await joinPartnerPool('Ana'), await joinPartnerPool('Ben')];
      const matched = (
        await Promise.all(
          [1, 2, 3].map(() => store.meetings.createMatches(CHANNEL, TEST_NOON_MS, pairFirstTwo)),
        )
      ).flat();
      expect(matched).toHaveLength(1);
      expect(await store.partners.listWaiting(CHANNEL)).toEqual([]);
      const reopened = await fixture.reopen();
      const notices = await reopened.meetings.listDueNotices(TEST_NOON_MS);
      expect(notices.map(({ about, to }) => [about, to])).toEqual(ids.map((id) => ['agreed', id]));
      const leaseResults = await Promise.all(
        [1, 2].map(() => reopened.meetings.leaseNotice(notices[0]!, TEST_NOON_MS + 9)),
      );
      expect(leaseResults.sort()).toEqual([false, true]);
      expect(await reopened.meetings.listDueNotices(TEST_NOON_MS + 8, matched[0]!.id)).toEqual([notices[1]]);
      expect(await reopened.meetings.listDueNotices(TEST_NOON_MS + 9)).toMatchObject([
        { tries: 1 },
        { tries: 0 },
      ]);
      for (const notice of notices) await reopened.meetings.deleteNotice(notice);
      expect(await reopened.meetings.listDueNotices(TEST_NOON_MS + 9)).toEqual([]);
      await reopened.meetings.createMatches(CHANNEL, TEST_NOON_MS, (_, getLastMeetingTime) => {
        expect([
          getLastMeetingTime(ids[0]!, ids[1]!),
          getLastMeetingTime(ids[1]!, ids[0]!),
          getLastMeetingTime(ids[0]!, 99),
        ]).toEqual([TEST_NOON_MS + 100, TEST_NOON_MS + 100, undefined]);
        return [];
      });
    });

    it('plans one meeting per event and changes a meeting atomically', async () => {
      const ana = await joinPartnerPool('Ana');
      const host = createGuest({ learner: ana, person: createChatUser('Ana') }, true);
      const plan = () => store.meetings.create(createMeeting(host), 'e1', [{ about: 'announced' }]);
      const { id } = await plan();
      expect((await plan()).id).toBe(id);
      expect(await store.meetings.listDueNotices(TEST_NOON_MS)).toHaveLength(1);
      const ben = await store.learners.getOrCreate(createChatUser('Ben'), TEST_NOON_MS);
      await store.meetings.update(id, TEST_NOON_MS, () => ({
        guests: [createGuest({ learner: ben.id, person: createChatUser('Ben') })],
        notices: [{ about: 'agreed', to: ben.id }],
      }));
      await expect(
        store.meetings.update(id, TEST_NOON_MS, () => {
          throw new Error('no');
        }),
      ).rejects.toThrow('no');
      expect(
        (await store.meetings.listActiveByLearner(ben.id)).map((item) => item.guests.map(({ host: h }) => h)),
      ).toEqual([[true, false]]);
      const ended = await store.meetings.update(id, TEST_NOON_MS, () => ({
        stage: 'over',
        ended: 'cancelled',
        revision: 1,
        first: [ana],
        notices: [{ about: 'cancelled', to: ben.id }],
      }));
      expect(ended).toMatchObject({ ended: 'cancelled', revision: 1, rounds: [] });
      // Cancellation discards the notices that have not been sent yet.
      expect((await store.meetings.listDueNotices(TEST_NOON_MS)).map(({ about }) => about)).toEqual([
        'cancelled',
      ]);
      expect((await store.partners.get(ana, CHANNEL))?.first).toBe(true);
      expect(await store.meetings.listActive()).toEqual([]);
      await store.meetings.deleteEndedBefore(TEST_NOON_MS + 101);
      expect([await store.meetings.get(id), await store.meetings.listDueNotices(TEST_NOON_MS)]).toEqual([
        undefined,
        [],
      ]);
    });

    it("exports and erases one partner's data while the other keeps the meeting", async () => {
      const [ana, ben] = [await joinPartnerPool('Ana'), await joinPartnerPool('Ben')];
      const [matched] = await store.meetings.createMatches(CHANNEL, TEST_NOON_MS, pairFirstTwo);
      const exported = await store.learners.exportData(ana);
      expect(exported).toMatchObject({
        partners: [{ free: [18, 42] }],
        guests: [{ meeting: matched!.id }],
        notices: [{ about: 'agreed' }],
        meetings: [{ day: '2026-11-23' }],
      });
      expect(JSON.stringify(exported)).not.toContain('Ben');
      await store.learners.erase(ana);
      expect((await store.meetings.get(matched!.id))?.guests.map(({ learner }) => learner)).toEqual([ben]);
      expect(await store.learners.exportData(ana)).toEqual({});
    });

    it('keeps meetings and availability when two accounts are linked', async () => {
      const [ana, ben] = [await joinPartnerPool('Ana'), await joinPartnerPool('Ben')];
      const eva = (await store.learners.getOrCreate(createChatUser('Eva'), TEST_NOON_MS)).id;
      const host = createGuest({ learner: eva, person: createChatUser('Eva') });
      const { id } = await store.meetings.create(createMeeting(host), 'e1', [{ about: 'agreed', to: eva }]);
      await store.links.issueCode(eva, 'CODE', TEST_NOON_MS + 9, TEST_NOON_MS);
      expect(
        await store.links.redeemCode(ana, 'CODE', TEST_NOON_MS, () => ({ reviews: [] }), getLocalDate),
      ).toBe(ana);
      expect((await store.meetings.listActiveByLearner(ana)).map((item) => item.id)).toEqual([id]);
      expect(await store.meetings.listDueNotices(TEST_NOON_MS)).toMatchObject([{ to: ana }]);
      expect((await store.partners.listWaiting(CHANNEL)).map(({ learner }) => learner)).toEqual([ana, ben]);
    });
  });
}
