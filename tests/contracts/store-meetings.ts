import { beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import { getLocalDate } from '../../src/bot/learner-days.ts';
import type { MeetingAttendee, NewMeeting } from '../../src/features/interview/store/meetings.ts';
import type { PracticePartner } from '../../src/features/interview/store/partners.ts';
import { createChatUser, type StoreFixture, TEST_NOON_MS } from '../support/store.ts';

const CHANNEL = { platform: 'page', workspaceId: 'page', channel: 'general' } as const;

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
        user: createChatUser(name),
        channelRef: CHANNEL,
        level: 4,
        availableHours: [18, 42],
        hasPriority: false,
      };
      await store.partners.save({ ...partner, waitingSince: TEST_NOON_MS + id, ...overrides });
      return id;
    };
    const createGuest = (
      { learner, user }: Pick<PracticePartner, 'learner' | 'user'>,
      isHost = false,
    ): MeetingAttendee => ({
      learner,
      user,
      isHost,
      isAttending: true,
    });
    const createMeeting = (...guests: MeetingAttendee[]): NewMeeting => ({
      kind: guests.length === 2 ? 'pair' : 'team',
      channelRef: CHANNEL,
      day: '2026-11-23',
      minuteOfDay: 18 * 60,
      timezone: 'Europe/Lisbon',
      at: TEST_NOON_MS + 100,
      createdAt: TEST_NOON_MS,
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
        await joinPartnerPool('Eva', { hasPriority: true }),
      ];
      const getQueueOrder = async () =>
        (await store.partners.listWaiting(CHANNEL)).map(({ learner }) => learner);
      expect(await getQueueOrder()).toEqual([eva, ana, ben]);
      expect(await store.partners.listMatchableWorkspaces()).toEqual([
        { platform: 'page', workspaceId: 'page' },
      ]);
      const { waitingSince: _, ...rest } = (await store.partners.get(ana, CHANNEL))!;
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
      expect(notices.map(({ kind, recipient }) => [kind, recipient])).toEqual(
        ids.map((id) => ['agreed', id]),
      );
      const leaseResults = await Promise.all(
        [1, 2].map(() => reopened.meetings.leaseNotice(notices[0]!, TEST_NOON_MS + 9)),
      );
      expect(leaseResults.sort()).toEqual([false, true]);
      expect(await reopened.meetings.listDueNotices(TEST_NOON_MS + 8, matched[0]!.id)).toEqual([notices[1]]);
      expect(await reopened.meetings.listDueNotices(TEST_NOON_MS + 9)).toMatchObject([
        { attemptCount: 1 },
        { attemptCount: 0 },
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
      const host = createGuest({ learner: ana, user: createChatUser('Ana') }, true);
      const plan = () => store.meetings.create(createMeeting(host), 'e1', [{ kind: 'announced' }]);
      const { id } = await plan();
      expect((await plan()).id).toBe(id);
      expect(await store.meetings.listDueNotices(TEST_NOON_MS)).toHaveLength(1);
      const ben = await store.learners.getOrCreate(createChatUser('Ben'), TEST_NOON_MS);
      await store.meetings.update(id, TEST_NOON_MS, () => ({
        guests: [createGuest({ learner: ben.id, user: createChatUser('Ben') })],
        notices: [{ kind: 'agreed', recipient: ben.id }],
      }));
      await expect(
        store.meetings.update(id, TEST_NOON_MS, () => {
          throw new Error('no');
        }),
      ).rejects.toThrow('no');
      expect(
        (await store.meetings.listActiveByLearner(ben.id)).map((item) =>
          item.guests.map(({ isHost: h }) => h),
        ),
      ).toEqual([[true, false]]);
      const ended = await store.meetings.update(id, TEST_NOON_MS, () => ({
        stage: 'over',
        endReason: 'cancelled',
        revision: 1,
        prioritizedLearnerIds: [ana],
        notices: [{ kind: 'cancelled', recipient: ben.id }],
      }));
      expect(ended).toMatchObject({ endReason: 'cancelled', revision: 1, interviewIds: [] });
      // Cancellation discards the notices that have not been sent yet.
      expect((await store.meetings.listDueNotices(TEST_NOON_MS)).map(({ kind }) => kind)).toEqual([
        'cancelled',
      ]);
      expect((await store.partners.get(ana, CHANNEL))?.hasPriority).toBe(true);
      expect(await store.meetings.listActive()).toEqual([]);
      await store.meetings.deleteEndedBefore(TEST_NOON_MS + 101);
      expect([await store.meetings.get(id), await store.meetings.listDueNotices(TEST_NOON_MS)]).toEqual([
        undefined,
        [],
      ]);
    });

    it("exports and erases one partner's data while the other keeps the meeting", async () => {
      const [ana, ben] = [await joinPartnerPool('Ana'), await joinPartnerPool('Benedetta')];
      const [matched] = await store.meetings.createMatches(CHANNEL, TEST_NOON_MS, pairFirstTwo);
      const exported = await store.learners.exportData(ana);
      expect(exported).toMatchObject({
        partners: [{ availableHours: [18, 42] }],
        guests: [{ meeting: matched!.id }],
        notices: [{ kind: 'agreed' }],
        meetings: [{ day: '2026-11-23' }],
      });
      expect(JSON.stringify(exported)).not.toContain('Benedetta');
      await store.learners.erase(ana);
      expect((await store.meetings.get(matched!.id))?.guests.map(({ learner }) => learner)).toEqual([ben]);
      expect(await store.learners.exportData(ana)).toEqual({});
    });

    it('keeps meetings and availability when two accounts are linked', async () => {
      const [ana, ben] = [await joinPartnerPool('Ana'), await joinPartnerPool('Ben')];
      const eva = (await store.learners.getOrCreate(createChatUser('Eva'), TEST_NOON_MS)).id;
      const host = createGuest({ learner: eva, user: createChatUser('Eva') });
      const { id } = await store.meetings.create(createMeeting(host), 'e1', [
        { kind: 'agreed', recipient: eva },
      ]);
      await store.accountLinks.issueCode(eva, 'CODE', TEST_NOON_MS + 9, TEST_NOON_MS);
      expect(
        await store.accountLinks.redeemCode(ana, 'CODE', TEST_NOON_MS, () => ({ reviews: [] }), getLocalDate),
      ).toBe(ana);
      expect((await store.meetings.listActiveByLearner(ana)).map((item) => item.id)).toEqual([id]);
      expect(await store.meetings.listDueNotices(TEST_NOON_MS)).toMatchObject([{ recipient: ana }]);
      expect((await store.partners.listWaiting(CHANNEL)).map(({ learner }) => learner)).toEqual([ana, ben]);
    });
  });
}
