import { beforeEach, describe, expect, it } from 'vitest';
import type { Store } from '../../src/app/store/index.ts';
import {
  createChatUser,
  createDailyPostClaim,
  createScheduleSettings,
  DAY_MS,
  type StoreFixture,
  TEST_NOON_MS,
} from '../support/database/store.ts';

/** Defines the store tests for schedules and their daily posts, of which each schedule has one per date. */
export function describeSchedulesContract(getFixture: () => StoreFixture): void {
  describe('schedules and daily posts', () => {
    let store: Store;
    beforeEach(() => {
      store = getFixture().store;
    });

    it('stores one schedule per channel and one of each kind per learner', async () => {
      const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
      const first = await store.schedules.save(
        createScheduleSettings({ creator: ana.id, topic: 'aws' }),
        TEST_NOON_MS,
      );
      await store.schedules.setLastError(first.id, 'not allowed');
      const replaced = await store.schedules.save(
        createScheduleSettings({ creator: ana.id, minuteOfDay: 600 }),
        TEST_NOON_MS + 1,
      );
      expect(replaced).toEqual({
        ...createScheduleSettings({ creator: ana.id, minuteOfDay: 600 }),
        id: first.id,
        countsRightAnswers: false,
        nextDueAt: TEST_NOON_MS + 1,
      });
      const reminderSettings = createScheduleSettings({
        kind: 'reminder',
        owner: ana.id,
        user: createChatUser('Ana'),
      });
      const reminder = await store.schedules.save(reminderSettings, TEST_NOON_MS + 2);
      const reopened = await getFixture().reopen();
      expect(await reopened.schedules.findByChannel(createScheduleSettings().channelRef)).toEqual(replaced);
      expect(await reopened.schedules.findByOwner(ana.id, 'reminder')).toEqual(reminder);
      expect(await reopened.schedules.listByWorkspace('page', 'page')).toEqual([replaced]);
      expect(await reopened.schedules.listDue('page', TEST_NOON_MS + 2, 9)).toEqual([replaced, reminder]);
      expect(await reopened.schedules.findCreator(replaced)).toEqual(createChatUser('Ana', { id: 'ana' }));
      expect(await reopened.schedules.setLastError(replaced.id, 'why')).toBe(true);
      expect(await reopened.schedules.setLastError(replaced.id, 'why')).toBe(false);
      await reopened.schedules.updateDueTimes([{ id: replaced.id, nextDueAt: undefined }]);
      expect(await reopened.schedules.listActive()).toEqual([reminder]);
      expect(await reopened.schedules.listByWorkspace('page', 'page')).toEqual([]);
    });

    it('gives a workspace one season, which each delivery from its schedule advances once', async () => {
      const { schedules, seasons, dailyPosts } = store;
      const scope = 'page:page';
      const addSchedule = async (channel: string, timezone: string) => {
        const channelRef = { ...createScheduleSettings().channelRef, channel };
        return (
          await schedules.save(
            createScheduleSettings({ channelRef, timezone, content: 'season' }),
            TEST_NOON_MS,
          )
        ).id;
      };
      const deliver = async (schedule: number, day: string, slot: number) => {
        const { post, nextDueAt } = createDailyPostClaim(schedule, day);
        const season = { unitId: 'sagas', number: 1, slot, isFirst: slot === 0 };
        const [claimed] = await dailyPosts.claim([{ post: { ...post, season }, nextDueAt }]);
        await Promise.all([1, 2].map(() => dailyPosts.markPosted(claimed!.id, 'm1')));
      };
      expect(await seasons.getGroup(scope)).toEqual({ timezone: 'UTC' });
      const [first, second] = [await addSchedule('a', 'Asia/Tokyo'), await addSchedule('b', 'Europe/Lisbon')];
      expect(await seasons.getGroup(scope)).toEqual({ timezone: 'Asia/Tokyo' });
      for (const schedule of [second, first]) await seasons.create(scope, schedule, 'sagas');
      await schedules.setSeasonChoice(second, {});
      await deliver(second, '2026-11-23', 0);
      await deliver(second, '2026-11-24', 1);
      await deliver(first, '2026-11-25', 2);
      const { timezone, season } = await seasons.getGroup(scope);
      expect(timezone).toBe('Europe/Lisbon');
      expect(season).toMatchObject({
        schedule: second,
        postCount: 2,
        nextSlot: 2,
        isStopped: false,
        channelRef: { channel: 'b' },
      });
      expect(season).not.toHaveProperty('choice');
      expect(await dailyPosts.countPlayers(second, '2026-11-24', 7)).toBe(0);
      expect(await dailyPosts.countLostInARow((await dailyPosts.findByDay(first, '2026-11-25'))!, 0)).toBe(0);

      for (const [workspaceId, expected] of [
        ['page', [season]],
        ['other', []],
      ] as const) {
        const { id } = await store.learners.getOrCreate(createChatUser('Ana', { workspaceId }), TEST_NOON_MS);
        expect(await seasons.listByLearner(id)).toEqual(expected);
      }
      expect((await Promise.all([1, 2].map(() => seasons.move(season!, first)))).sort()).toEqual([
        false,
        true,
      ]);
      await store.repairFutureTimestamps(Date.parse('2026-11-22'));
      expect(await seasons.findBySchedule(first)).not.toHaveProperty('lastPostedOn');
    });

    it('ends the days off at an automatic pause, which one caller announces and one ends', async () => {
      const { schedules, dailyPosts } = store;
      const [at, pausedAt, later] = [TEST_NOON_MS, TEST_NOON_MS + 3 * DAY_MS, TEST_NOON_MS + 9 * DAY_MS];
      const { id: learner } = await store.learners.getOrCreate(createChatUser('Ana'), at);
      const { id } = await schedules.save(createScheduleSettings(), at);
      const [post] = await dailyPosts.claim([createDailyPostClaim(id, '2026-11-22')]);
      await dailyPosts.markPosted(post!.id, 'm1');
      await dailyPosts.saveAnswer({ postId: post!.id, learner, response: {}, at, day: post!.day }, at);
      expect(await dailyPosts.listLatestTurnout(id, 7)).toEqual([{ at, playerCount: 1 }]);

      for (const change of [
        () => schedules.pauseAutomatically(id, pausedAt),
        () => schedules.endAutomaticPause(id, later, later),
      ])
        expect((await Promise.all([change(), change()])).filter(Boolean)).toHaveLength(1);
      await schedules.stop(id, later);
      await schedules.save(createScheduleSettings({ updatedAt: later }), later);
      expect(await store.answers.listGroupDaysOff(learner, later)).toEqual([{ after: at, before: pausedAt }]);
    });

    it("suspends and revives only a workspace's running schedules, and a late claim does not restart a stopped one", async () => {
      const { schedules, dailyPosts } = store;
      const { channelRef } = createScheduleSettings();
      const put = (overrides: object) =>
        schedules.save(createScheduleSettings({ channelRef: { ...channelRef, ...overrides } }), TEST_NOON_MS);
      const [active, stopped, otherWorkspace] = [
        await put({}),
        await put({ channel: 'b' }),
        await put({ workspaceId: 'x' }),
      ];
      expect(await schedules.suspend(channelRef, TEST_NOON_MS)).toBe(2);
      await schedules.updateDueTimes([{ id: stopped.id, nextDueAt: undefined }]);
      await dailyPosts.claim([active, stopped].map(({ id }) => createDailyPostClaim(id, '2026-11-22')));
      expect(await schedules.listActive()).toEqual([otherWorkspace]);
      expect(await schedules.listChannelSchedules('page')).toEqual([
        { channelRef, suspendedAt: TEST_NOON_MS },
        { channelRef: otherWorkspace.channelRef },
      ]);
      expect(await schedules.resume(channelRef, TEST_NOON_MS + 1)).toEqual([
        { ...active, updatedAt: TEST_NOON_MS + 1, nextDueAt: TEST_NOON_MS + 1 },
      ]);
    });

    it('lets only the first claim for a schedule and date succeed', async () => {
      const { id } = await store.schedules.save(createScheduleSettings(), TEST_NOON_MS);
      const [slot, ...duplicates] = await store.dailyPosts.claim([
        createDailyPostClaim(id, '2026-11-22'),
        createDailyPostClaim(id, '2026-11-22'),
      ]);
      expect(duplicates).toEqual([]);
      expect(slot).toMatchObject({ day: '2026-11-22', question: 'q1', attemptCount: 0 });
      expect(await store.dailyPosts.claim([createDailyPostClaim(id, '2026-11-22')])).toEqual([]);
      expect((await store.schedules.get(id))?.nextDueAt).toBe(TEST_NOON_MS + DAY_MS);
      expect(await store.schedules.listQuestionUsage(id)).toEqual([
        { question: 'q1', count: 1, lastUsedOn: '2026-11-22' },
      ]);
      expect(await store.dailyPosts.listExpiredClaims('page', TEST_NOON_MS + 4, 9)).toEqual([]);
      expect(await store.dailyPosts.listExpiredClaims('page', TEST_NOON_MS + 5, 9)).toEqual([slot]);
      expect(await store.dailyPosts.renewLease(slot!, TEST_NOON_MS + 9)).toBe(true);
      expect(await store.dailyPosts.renewLease(slot!, TEST_NOON_MS + 9)).toBe(false);
      await store.dailyPosts.markPosted(slot!.id, 'm1');
      const reopened = await getFixture().reopen();
      expect(await reopened.dailyPosts.listExpiredClaims('page', TEST_NOON_MS + DAY_MS, 9)).toEqual([]);
      expect(await reopened.dailyPosts.findByDay(id, '2026-11-22')).toMatchObject({
        messageId: 'm1',
        attemptCount: 0,
      });
      expect(await reopened.dailyPosts.findPrevious(id, '2026-11-23')).toMatchObject({ messageId: 'm1' });
      expect(await reopened.dailyPosts.listClaimedDays(id, '2026-11-01')).toEqual(new Set(['2026-11-22']));
      const [dropped] = await reopened.dailyPosts.claim([createDailyPostClaim(id, '2026-11-23')]);
      await reopened.dailyPosts.drop(dropped!.id, 'stopped');
      expect(await reopened.dailyPosts.listExpiredClaims('page', TEST_NOON_MS + DAY_MS, 9)).toEqual([]);
      expect((await reopened.dailyPosts.findPrevious(id, '2026-11-24'))?.day).toBe('2026-11-22');
    });

    it('chooses each post’s first five answers at closing, and finds their messages in order', async () => {
      const { dailyPosts, discussions, outbox } = store;
      const [at, closesAt] = [TEST_NOON_MS, TEST_NOON_MS + DAY_MS];
      const { id, channelRef: place } = await store.schedules.save(createScheduleSettings(), at);
      const posts = await dailyPosts.claim(
        ['2026-11-22', '2026-11-23'].map((day) => createDailyPostClaim(id, day)),
      );
      const [postId = 0, otherPostId = 0] = posts.map((post) => post.id);
      const learners: number[] = [];
      for (const name of 'ABCDEFGH') {
        const { id: learner } = await store.learners.getOrCreate(createChatUser(name), at);
        learners.push(learner);
        for (const post of posts)
          await discussions.saveAnswer(post.id, {
            learner,
            text: `${name} has the ten words that it needs to appear.`,
            isShared: true,
            mayBePosted: name !== 'A',
            at,
          });
      }
      await discussions.removeAnswer(postId, learners[1]!);
      for (const post of posts) await dailyPosts.markPosted(post.id, `m${post.id}`);
      await dailyPosts.closeDue('page', closesAt + DAY_MS, 9);
      const listChosen = async (post: number) =>
        (await discussions.listShared(post, 'page:page')).filter(({ isInThread }) => isInThread).reverse();
      const chosen = await listChosen(postId);
      expect(chosen.map(({ text }) => text[0]).join('')).toBe('CDEFG');
      expect((await listChosen(otherPostId)).map(({ text }) => text[0]).join('')).toBe('BCDEF');

      const enqueue = (index: number) =>
        outbox.enqueue({
          kind: 'thread-answer',
          subject: postId,
          occasion: String(chosen[index]!.id),
          place,
        });
      const [first, second] = [await enqueue(0), await enqueue(1)];
      expect(await discussions.listThreadMessageIds([learners[3]!])).toEqual([second.id]);
      expect(await outbox.postponeIfBehind(second.id, closesAt)).toBe(true);
      await outbox.finish({ ...first, messageId: 'm3' }, null);
      expect(await outbox.postponeIfBehind(second.id, closesAt)).toBe(false);
      await store.learners.erase(learners[2]!);
      expect(await outbox.get(first.id)).toMatchObject({ messageId: 'm3', dueAt: 0 });
    });

    it('lists a schedule’s authors, and withholds a stopped one’s answers only from open posts', async () => {
      const { dailyPosts, discussions, sharingStops } = store;
      const at = TEST_NOON_MS;
      const { id, channelRef } = await store.schedules.save(createScheduleSettings(), at);
      const claim = async (day: string) => (await dailyPosts.claim([createDailyPostClaim(id, day)]))[0]!.id;
      const closed = await claim('2026-11-22');
      await dailyPosts.markPosted(closed, 'm1');
      await dailyPosts.closeDue('page', at + 2 * DAY_MS, 9);
      const open = await claim('2026-11-23');
      await dailyPosts.markPosted(open, 'm2');
      const write = async (name: string, postId: number, isShared = true) => {
        const { id: learner } = await store.learners.getOrCreate(createChatUser(name), at);
        await discussions.saveAnswer(postId, { learner, text: name, isShared, mayBePosted: isShared, at });
        return learner;
      };
      await discussions.removeAnswer(closed, await write('Removed', closed));
      await write('Private', open, false);
      await write('Ana', closed);
      const ana = await write('Ana', open);
      expect((await discussions.listAuthors([id], 'page:page')).map(({ name }) => name)).toEqual([
        'Ana',
        'Removed',
      ]);

      expect([
        await sharingStops.add(ana, channelRef, at),
        await sharingStops.add(ana, channelRef, at),
      ]).toEqual([true, false]);
      expect(await sharingStops.list(channelRef)).toEqual([{ learner: ana, name: 'Ana' }]);
      expect(await sharingStops.has(ana, { ...channelRef, channel: 'other' })).toBe(false);
      await discussions.withholdOpenAnswers([id], ana);
      expect(await discussions.findAnswer(open, ana)).toMatchObject({ isShared: false, refusal: 'stopped' });
      expect(await discussions.withholdAnswer(open, ana, 'muted')).toBe(false);
      expect(await discussions.withholdAnswer(closed, ana, 'muted')).toBe(true);
    });

    it('keeps the first answer, and refreshes a post when a learner answers or hides', async () => {
      const ana = await store.learners.getOrCreate(createChatUser('Ana'), TEST_NOON_MS);
      const { id } = await store.schedules.save(createScheduleSettings(), TEST_NOON_MS);
      const [slot] = await store.dailyPosts.claim([createDailyPostClaim(id, '2026-11-22')]);
      await store.dailyPosts.markPosted(slot!.id, 'm1');
      const submitAnswer = (response: unknown, at: number) =>
        store.dailyPosts.saveAnswer(
          { postId: slot!.id, learner: ana.id, response, at, day: '2026-11-22' },
          at,
        );
      const listStale = () => store.outbox.listDue(['daily-post'], TEST_NOON_MS + 9);
      expect(await listStale()).toEqual([]);
      expect(await submitAnswer({ option: 2 }, TEST_NOON_MS + 1)).toEqual({ isNew: true });
      expect(await submitAnswer({ option: 1 }, TEST_NOON_MS + 2)).toEqual({ isNew: false });
      const [stale] = await listStale();
      expect(
        await store.dailyPosts.listOpen(createScheduleSettings().channelRef, TEST_NOON_MS, 9),
      ).toMatchObject([{ post: { id: Number(stale!.subject), messageId: stale!.messageId } }]);
      // A change during an edit needs another edit.
      for (const hidden of [true, false]) await store.learners.setHidden(ana.id, hidden);
      await store.outbox.finish(stale!, 'never');
      expect(await listStale()).toHaveLength(1);
      await store.outbox.finish((await listStale())[0]!, 'never');
      expect(await listStale()).toEqual([]);
      expect(await submitAnswer({ option: 1 }, TEST_NOON_MS + DAY_MS)).toBeUndefined();
      expect(await store.answers.listUngraded(ana.id)).toMatchObject([{ day: '2026-11-22' }]);
      expect(await store.dailyPosts.listAnswers(slot!.id)).toMatchObject([{ response: { option: 2 } }]);
      expect(await store.dailyPosts.listDueToClose('page', TEST_NOON_MS + DAY_MS - 1, 9)).toEqual([]);
      expect(await store.dailyPosts.listDueToClose('page', TEST_NOON_MS + DAY_MS, 9)).toHaveLength(1);
      for (const session of [7, 8])
        expect(await store.dailyPosts.claimGradingSession(slot!.id, ana.id, session)).toBe(7);
      const [closing] = await store.dailyPosts.closeDue('page', TEST_NOON_MS + DAY_MS, 9);
      await store.outbox.finish(closing!, 'never');
      expect(await submitAnswer({ option: 1 }, TEST_NOON_MS + 4)).toBeUndefined();
      const reopened = await getFixture().reopen();
      // A draft that its author hasn't graded still counts toward the streak.
      expect(await reopened.answers.listUngraded(ana.id)).toHaveLength(1);
      expect(await reopened.dailyPosts.listDueToClose('page', TEST_NOON_MS + 9 * DAY_MS, 9)).toEqual([]);
      await reopened.learners.setHidden(ana.id, true);
      expect(await reopened.outbox.listDue(['daily-post'], TEST_NOON_MS)).toMatchObject([
        { subject: String(slot!.id) },
      ]);
    });
  });
}
