import { setTimeout as sleep } from 'node:timers/promises';
import { range } from 'es-toolkit';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { encodeDiscordForm } from '../../../../adapters/discord/form.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { loadCurrentStreak } from '../../../../src/features/leaderboard/index.ts';
import { createLearningService } from '../../../../src/features/practice/learning.ts';
import { addDays } from '../../../../src/lib/time/index.ts';
import {
  CORRECT_CHOICE_KEY,
  createGroupMember,
  type GroupMember,
  listControls,
  TestStudyGroup,
} from '../../../support/group.ts';
import { inOrder } from '../../../support/replies.ts';
import { createAnswer } from '../../../support/store.ts';
import { sampleBank } from '../../../support/test-app.ts';

const mia = createGroupMember('Mia', { isManager: true, managesChannelOnly: true });
const [ana, ben, cem] = [createGroupMember('Ana'), createGroupMember('Ben'), createGroupMember('Cem')];
const inStudy = ({ user }: GroupMember) => createGroupMember(user.id, user, { channel: 'study' });
const units = listUnits();
const SET_UP = '/daily post at=09:00 timezone=Seattle';
const SET_UP_FORM = {
  kind: 'submit',
  action: 'daily:start',
  fields: { at: '09:00', timezone: 'Seattle', content: 'season' },
};

/** Every question has the same answer. */
const bank = createQuestionBank(
  [...units.flatMap(({ questions }) => questions), { id: 'mixed' }].map(({ id }) => ({
    ...sampleBank.get('one-vote')!,
    id,
  })),
);
let group: TestStudyGroup;

/** The season is set up late on Sunday morning, so its first post is on Monday, January 4. */
beforeEach(async () => {
  group = await TestStudyGroup.open();
  group.now = Date.parse('2027-01-03T09:01-08:00');
  Object.assign(group.site.services, { learning: createLearningService({ store: group.site.store, bank }) });
  await group.perform(mia, `${SET_UP} content=season runs=0`);
});
afterEach(() => expect(group.site.errors).toEqual([]));

const getSeason = async () => (await group.site.store.seasons.getGroup('slack:T1')).season!;
const listPosts = async () =>
  (await Promise.all(range(1, 50).map(group.site.store.dailyPosts.get))).flatMap((post) =>
    post?.messageId ? [post] : [],
  );
const listSlots = async () => (await listPosts()).map(({ season }) => season?.slot);
const listSent = (channel = 'general') =>
  group.platform.posts.filter(({ channelRef }) => channelRef.channel === channel && !channelRef.thread);
const readSent = (channel?: string) => listSent(channel).map(({ reply }) => toPlainText(reply.blocks));
const listActions = (index: number) =>
  listSent()
    .at(index)!
    .reply.blocks.flatMap(listControls)
    .map(({ action }) => action);
const countThreads = () => group.platform.posts.filter(({ channelRef }) => channelRef.thread).length;
const choose = (value: string) =>
  group.attempt(mia, { kind: 'choose', action: 'daily:next-unit:1', values: [value] });
const submitSetup = async (member: GroupMember) => group.perform(member, '/setup', SET_UP_FORM);

async function answer(...members: GroupMember[]): Promise<void> {
  for (const member of members) await group.perform(member, `daily:answer:\\d+:${CORRECT_CHOICE_KEY}`);
}

async function passDays(count: number, ...players: GroupMember[]): Promise<void> {
  for (let day = 0; day < count; day++) {
    await group.advanceMinutes(24 * 60);
    await answer(...players);
  }
}

/** Passes days on which the platform refuses the season's channel. */
async function loseDays(count: number): Promise<void> {
  group.platform.blockedChannels.set('general', 'I can’t see that channel.');
  await passDays(count);
  group.platform.blockedChannels.clear();
  group.site.errors.length = 0;
}

describe('a unit’s week', () => {
  it('has five questions from Monday to Friday, and leads to the rest of the unit', async () => {
    await passDays(8);
    const expected = [...units[0]!.questions, units[1]!.questions[0]!].map(({ id }) => id);
    expect((await listPosts()).map(({ question }) => question)).toEqual(expected);
    const [card, lobby] = ['plan:card:estimation-and-caching', 'mock:lobby:autocomplete'];
    expect(
      range(5).map((day) => listActions(day).filter((action) => !/^(daily|quiz):/.test(action))),
    ).toEqual([
      [card, lobby],
      [card, lobby],
      [card, lobby],
      [card, 'simulate:watch:cache:stampede', lobby],
      [card, 'mock:sketch:url-shortener', lobby, 'leaderboard:season'],
    ]);
    expect(listSent().findLastIndex(({ reply }) => reply.blocks.some(({ kind }) => kind === 'image'))).toBe(
      3,
    );
    expect(readSent()[5]).toContain('Unit 2 of 12: Rate limits');
  });

  it('leaves out the warm-up for a holiday, and doesn’t count a lost post', async () => {
    await group.perform(mia, '/daily post off=2027-01-07');
    await passDays(1);
    await loseDays(1);
    expect(await getSeason()).toMatchObject({ nextSlot: 2, postCount: 1 });
    await passDays(3);
    expect(await listSlots()).toEqual([1, 3, 4]);
  });

  it('fills spare days with the puzzle and a mixed question, whatever filter the channel once had', async () => {
    await group.perform(mia, '/daily post days=mon-sun');
    const { schedules } = group.site.store;
    const schedule = (await schedules.get(1))!;
    await schedules.save({ ...schedule, topic: 'withdrawn' }, schedule.nextDueAt);
    await passDays(7);
    expect((await listPosts()).slice(5)).toMatchObject([
      { puzzle: 'jersey-numbers', season: { slot: 5 } },
      { question: 'mixed', season: { slot: 6 } },
    ]);
  });

  it('counts a post that was sent but not recorded before a day’s outage', async () => {
    vi.spyOn(group.site.store.dailyPosts, 'markPosted').mockRejectedValueOnce(new Error('died'));
    await passDays(1);
    group.site.errors.length = 0;
    const find = group.platform.findByDedupeKey.bind(group.platform);
    group.platform.findByDedupeKey = (...args) => sleep(50).then(() => find(...args));
    await passDays(1);
    expect(await listSlots()).toEqual([0, 1]);
    expect(await getSeason()).toMatchObject({
      postCount: 2,
      startedAt: Date.parse('2027-01-04T09:00-08:00'),
    });
  });

  it('keeps its questions out of other channels and personal questions', async () => {
    await group.perform(inStudy(mia), `${SET_UP} content=questions runs=0`);
    await group.perform(
      createGroupMember('Ana', {}, { channel: '@Ana', isDirect: true }),
      `${SET_UP} runs=0`,
    );
    await passDays(2);
    const others = (await listPosts()).filter(({ season }) => !season);
    expect(others.map(({ question }) => question)).toEqual(['mixed', 'mixed', 'mixed', 'mixed']);
  });
});

describe('an organizer', () => {
  it('chooses a unit to follow the current one', async () => {
    await passDays(1);
    for (const value of ['nothing', units[0]!.id])
      expect(await choose(value)).toMatchObject({ isRejection: true });
    await choose('sagas');
    await passDays(6);
    expect(await group.perform(mia, '/setup schedules')).toMatch(
      inOrder('unit 1 of 12', 'Sagas', '[Cancel]'),
    );
    await passDays(1);
    expect(readSent()[5]).toContain('Unit 2 of 12: Sagas');
    expect((await getSeason()).choice).toBeUndefined();
  });

  it('confirms a restart, and can cancel it until its post', async () => {
    await passDays(8, ana);
    expect(await choose('_restart')).toMatchObject({ isRejection: true });
    await group.attempt(mia, { kind: 'press', action: 'daily:restarted:1' });
    expect((await getSeason()).choice).toBeUndefined();
    for (const step of ['daily:season', 'daily:restart', 'daily:restarted']) await group.perform(mia, step);
    expect(await group.perform(mia, '/setup schedules')).toMatch(inOrder('restarts', '[Cancel]'));
    await group.perform(mia, 'daily:cancel');
    await passDays(1);
    for (const step of ['daily:restart', 'daily:restarted']) await group.perform(mia, step);
    await passDays(2);
    expect(
      readSent()
        .slice(-3)
        .join()
        .match(/Unit \d/g),
    ).toEqual(['Unit 2', 'Unit 1', 'Unit 1']);
    expect(await getSeason()).toMatchObject({
      postCount: 2,
      finishedUnitIds: [],
      startedAt: Date.parse('2027-01-13T09:00-08:00'),
    });
  });

  it.each([
    ['offerSeasonAfter', 'a 12-week season'],
    ['mixedNoticeAfter', 'now gets mixed questions'],
  ])('is told once after an upgrade that set %s', async (column, notice) => {
    await group.perform(mia, '/daily post content=questions');
    const { schedules } = group.site.store;
    const upgraded = { ...(await schedules.get(1))!, [column]: '' };
    await schedules.save(upgraded, upgraded.nextDueAt);
    await passDays(2);
    expect(readSent().map((post) => post.includes(notice))).toEqual([true, false]);
    await group.perform(mia, 'daily:join-season');
    await passDays(1);
    expect(await listSlots()).toEqual([undefined, undefined, 2]);
  });

  it('is refused a topic that the season would ignore', async () => {
    expect(toPlainText((await group.attempt(mia, '/daily post topic=consensus'))!.blocks)).toContain(
      'content=questions',
    );
  });

  it('is asked for the days, with Monday to Friday selected, in a form that fits Discord', () => {
    const event = group.createEvent(mia, { kind: 'press', action: 'daily:start' });
    const mode = group.site.bot.getAckMode(event);
    expect(mode).toMatchObject({
      form: { fields: [{}, {}, {}, {}, { name: 'days', value: ['1', '2', '3', '4', '5'] }] },
    });
    expect(mode.type === 'form' && encodeDiscordForm(mode.form).components).toHaveLength(5);
  });
});

describe('a second channel', () => {
  const OFFER = inOrder('general', 'unit 1 of 12', '[Move the season here]', '[Keep mixed questions]');

  it('gets mixed questions and an offer to move the season, however it asks', async () => {
    await passDays(1);
    const organizer = inStudy(mia);
    expect(await submitSetup(organizer)).toMatch(OFFER);
    expect(readSent('study')).toEqual([]);
    expect(await submitSetup(organizer)).toMatch(OFFER);
    expect(await group.perform(organizer, '/daily post content=season runs=0')).toMatch(OFFER);
    expect(await group.perform(organizer, 'daily:content', { fields: { content: ['season'] } })).toMatch(
      OFFER,
    );
    const joined = await group.attempt(organizer, { kind: 'press', action: 'daily:join-season:2' });
    expect(toPlainText(joined!.blocks)).toMatch(OFFER);
    await group.perform(organizer, 'daily:early');
    expect(await listSlots()).toEqual([0, undefined]);
    expect(await group.site.store.schedules.get(2)).toMatchObject({ content: 'questions' });
  });

  it('takes the position, board, choice and holidays, without a second post that day or a broken streak', async () => {
    await group.perform(mia, '/daily post off=2027-01-14');
    await passDays(5, ana);
    await choose('sagas');
    await group.perform(inStudy(mia), '/daily post at=09:30 timezone=Seattle');
    await group.perform(inStudy(mia), 'daily:move');
    await group.advanceMinutes(30);
    await passDays(3);
    await answer(inStudy(ana));
    expect(await listSlots()).toEqual([0, 1, 2, 3, 4, 1]);
    expect(readSent('study')).toEqual([expect.stringContaining('Unit 2 of 12: Sagas')]);
    expect(await group.perform(ana, '/leaderboard season')).toContain('120');
    const { store } = group.site;
    expect(await loadCurrentStreak(store, (await store.learners.find(ana.user))!, group.now)).toMatchObject({
      lengthDays: 6,
    });
    expect(await store.schedules.get(1)).toMatchObject({ content: 'questions' });
  });

  it('can be given the season by an administrator, but not by its own manager', async () => {
    const manager = inStudy(createGroupMember('Max', { isManager: true, managesChannelOnly: true }));
    await group.perform(manager, SET_UP);
    for (const actor of [manager, mia])
      for (const action of ['daily:move:2', 'daily:restart:2'])
        expect(await group.attempt(actor, { kind: 'press', action })).toMatchObject({ isRejection: true });
    await group.perform(createGroupMember('Ada', { isManager: true }), 'daily:move');
    expect(await getSeason()).toMatchObject({ schedule: 2, isRunning: true });
  });

  it('replaces a post that the first channel had yet to send', async () => {
    await loseDays(1);
    await submitSetup(inStudy(mia));
    await group.perform(inStudy(mia), 'daily:move');
    await group.perform(mia, '/daily post');
    await group.advanceMinutes(61);
    expect(await listPosts()).toMatchObject([{ schedule: 2, season: { slot: 0 } }]);
  });

  it('continues a season that stopped after losing three posts in a row', async () => {
    const readNotices = () => group.platform.directMessages.map(({ reply }) => toPlainText(reply.blocks));
    await passDays(1, ana);
    // A post is lost only once its day is over.
    await loseDays(3);
    expect(await getSeason()).toMatchObject({ isRunning: true });
    expect(readNotices()).toEqual([expect.stringContaining('Move the season here')]);
    await loseDays(1);
    expect(await getSeason()).toMatchObject({ isRunning: false });
    await loseDays(3);
    expect(readNotices().slice(1)).toEqual([
      expect.stringMatching(inOrder('stopped', 'Move the season here')),
    ]);
    expect(await submitSetup(inStudy(mia))).toMatch(OFFER);
    await group.perform(inStudy(mia), 'daily:move');
    expect(await listSlots()).toEqual([0, 1]);
  });
});

describe('recaps', () => {
  it('begin with the second player, and until then each week offers the plan', async () => {
    await passDays(9, ana);
    expect(readSent().join()).not.toMatch(/got it|Top three|streak/);
    expect(readSent()[1]).toContain('[Previous question]');
    expect(range(7).filter((index) => listActions(index).includes('plan:setup'))).toEqual([5]);
    expect(countThreads()).toBe(0);
    await answer(ben);
    await passDays(1);
    expect(readSent()[7]).toMatch(inOrder('2 of 2 got it', 'Top three this week', 'streak'));
    expect(countThreads()).toBe(1);
  });

  it('end once the second player has missed seven posts', async () => {
    await passDays(1, ana, ben);
    await passDays(9, ana);
    expect(
      readSent()
        .slice(6)
        .map((post) => post.includes('got it')),
    ).toEqual([true, false]);
  });

  it('count Sunday evening in the group’s week', async () => {
    await passDays(7, ben);
    await group.advanceMinutes(10 * 60);
    await answer(ana);
    await group.earnPoints(cem);
    await group.advanceMinutes(14 * 60);
    expect(readSent()[5]).toContain('**Top three last week:** Ben (100 points) · Ana (20) · Cem (2)');
  });
});

describe('the ending', () => {
  /** Delivers three closed posts of each earlier unit, which nobody played. */
  async function skipToLastUnit(): Promise<void> {
    const { dailyPosts } = group.site.store;
    for (const [index, { id: unitId }] of units.slice(0, -1).entries())
      for (const slot of [2, 3, 4]) {
        const day = addDays('2026-10-19', 7 * index + slot);
        const season = { unitId, number: index + 1, slot, isFirst: index === 0 && slot === 2 };
        const post = { schedule: 1, day, at: Date.parse(day), season, question: 'mixed', leaseExpiresAt: 0 };
        const [claimed] = await dailyPosts.claim([{ post, nextDueAt: group.now }]);
        await dailyPosts.markPosted(claimed!.id, day);
      }
  }
  beforeEach(async () => {
    await skipToLastUnit();
    // Starting again makes the unplayed posts too old to pause the schedule.
    await group.site.store.schedules.stop(1, group.now);
    await group.perform(mia, '/daily post');
  });

  it('names the season’s winners once, and drops one who hides or is erased', async () => {
    // Cem would win if points from the day before the season counted.
    const earlier = { scope: 'slack:T1', day: '2026-10-20', at: Date.parse('2026-10-20T09:00-07:00') };
    await group.site.store.answers.record(
      createAnswer(await group.getLearnerId(cem), 'before the season', earlier),
      () => ({ grade: 3, points: 500 }),
    );
    await passDays(2, ana, ben, cem);
    await passDays(5, ana);
    // The last question is open until Monday's post, but Monday's practice is too late.
    await group.advanceMinutes(23 * 60);
    await answer(ben);
    await group.earnPoints(cem);
    vi.spyOn(group.site.store.dailyPosts, 'markPosted').mockRejectedValueOnce(new Error('died'));
    await group.advanceMinutes(60);
    group.site.errors.length = 0;
    await group.advanceMinutes(5);
    expect(readSent().slice(5)).toEqual([expect.stringContaining('Ana (100 points) · Ben (60) · Cem (40)')]);
    expect(listActions(5)).toEqual([
      `plan:summary:${Date.parse('2026-10-21')}:${Date.parse('2027-01-11T00:00-08:00')}`,
      'leaderboard:season',
      'run:/assess start',
      'daily:restart:1',
    ]);
    expect(await group.perform(ben, '/daily')).not.toContain('withdrawn');

    await passDays(1, ana);
    expect((await listSlots()).at(-1)).toBeUndefined();
    expect(readSent()[6]).toMatch(inOrder('2 of 2 got it', 'streak is 5 days'));
    const { store } = group.site;
    expect(await loadCurrentStreak(store, (await store.learners.find(ana.user))!, group.now)).toMatchObject({
      lengthDays: 6,
    });
    const readWinners = async () => {
      await group.advanceMinutes(1);
      return toPlainText(listSent()[5]!.edits.at(-1)!.blocks).match(/Ana|Ben|Cem/g);
    };
    await store.learners.setHidden(await group.getLearnerId(ana), true);
    expect(await readWinners()).toEqual(['Ben', 'Cem']);
    for (const step of ['/privacy erase', 'privacy:erased']) await group.perform(ben, step);
    expect(await readWinners()).toEqual(['Cem']);
  });

  it('offers one player the plan in place of winners, and another channel a restart', async () => {
    await passDays(8, ana);
    expect(readSent()[5]).toMatch(inOrder('complete', '[My season]', '[Set up study plan]'));
    expect(readSent()[5]).not.toContain('Ana');
    expect(await submitSetup(inStudy(mia))).toContain('is over');
    for (const step of ['daily:restart', 'daily:restarted']) await group.perform(inStudy(mia), step);
    await passDays(1);
    expect(readSent('study')).toEqual([expect.stringContaining('Unit 1 of 12')]);
    expect(readSent()[6]).not.toContain('Unit');
    expect(await getSeason()).toMatchObject({ isRunning: true, finishedUnitIds: [] });
  });

  it('comes before an automatic pause', async () => {
    await group.perform(mia, '/daily post days=mon-sun');
    await passDays(9);
    expect(readSent().slice(7)).toEqual([
      expect.stringContaining('complete'),
      expect.stringContaining('paused'),
    ]);
  });
});
