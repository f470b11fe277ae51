import { setTimeout as sleep } from 'node:timers/promises';
import { DAY_MS, MINUTE_MS } from '@quorum/util';
import { range } from 'es-toolkit';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { encodeDiscordForm } from '../../../../adapters/discord/form.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { loadCurrentStreak } from '../../../../src/features/leaderboard/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { sampleBank } from '../../../support/app/test-app.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { answerPost, earnPoints, eraseData, play } from '../../../support/group/steps.ts';

const inStudy = (member: Member) => member.visit({ channel: 'study' });
const units = listUnits();
const SET_UP = '/daily post at=09:00 timezone=Seattle';

/** Every question has the same answer. */
const bank = createQuestionBank(
  [...units.flatMap(({ questions }) => questions), { id: 'mixed' }].map(({ id }) => ({
    ...sampleBank.get('one-vote')!,
    id,
  })),
);
let group: TestGroup;
let mia: Member;
let ana: Member;
let ben: Member;
let cem: Member;

/** The season is set up late on Sunday morning, so its first post is on Monday, January 4. */
beforeEach(async () => {
  group = await openSampleGroup({ bank, startsAt: '2027-01-03T09:01-08:00' });
  mia = group.join('Mia', { isManager: true, managesChannelOnly: true });
  [ana, ben, cem] = [group.join('Ana'), group.join('Ben'), group.join('Cem')];

  await mia.run(`${SET_UP} content=season runs=0`);
});

const getSeason = async () => (await group.store.seasons.getGroup('slack:T1')).season!;
const listPosts = async () =>
  (await Promise.all(range(1, 70).map(group.store.dailyPosts.get))).flatMap((post) =>
    post?.messageId ? [post] : [],
  );
const listSlots = async () => (await listPosts()).map(({ season }) => season?.slot);
const listAll = (channel = 'general') =>
  group.chat.posts.filter(({ channelRef }) => channelRef.channel === channel && !channelRef.thread);
const readOpenings = (channel?: string) =>
  listAll(channel)
    .map(({ blocks }) => toPlainText(blocks))
    .filter((shown) => /Unit \d+ of/.test(shown));
const listActions = (index: number) =>
  listAll()
    .at(index)!
    .reply.blocks.flatMap((block) => (block.kind === 'buttons' ? block.buttons : []))
    .map(({ action }) => action);
const countThreads = () => group.chat.posts.filter(({ channelRef }) => channelRef.thread).length;
const openSeasonMenu = () => play(mia, '/daily post', 'Dates and units');
const choose = (unitId: string) => openSeasonMenu().then(() => mia.choose('Choose the next unit', unitId));
const submitSetup = (member: Member) =>
  member.run('/setup').then(() => member.submit({ at: '09:00', timezone: 'Seattle', content: 'season' }));

async function answer(...members: Member[]): Promise<void> {
  for (const member of members) await answerPost(member);
}

async function passDays(count: number, ...players: Member[]): Promise<void> {
  for (let day = 0; day < count; day++) {
    await group.advance({ days: 1 });
    await answer(...players);
  }
}

/** Passes days on which the platform refuses the season's channel. */
async function loseDays(count: number): Promise<void> {
  group.chat.blockedChannels.set('general', 'I can’t see that channel.');
  await passDays(count);
  group.chat.blockedChannels.clear();
  group.errors.length = 0;
}

describe('a unit’s week', () => {
  it('has five questions from Monday to Friday, and leads to the rest of the unit', async () => {
    await passDays(8);
    const expected = [...units[0]!.questions, units[1]!.questions[0]!].map(({ id }) => id);
    expect((await listPosts()).map(({ question }) => question)).toEqual(expected);
    const [card, lobby] = ['plan:card:estimation-and-caching', 'mock:lobby:autocomplete'];
    expect(
      range(6).map((index) => listActions(index).filter((action) => !action.startsWith('daily:'))),
    ).toEqual([[lobby, 'mock:pool:on'], [card], [card], [card], [lobby], ['mock:sketch:url-shortener']]);
    expect(readOpenings()[1]).toContain(`Unit 2 of ${units.length}: Rate limits`);
  });

  it('leaves out the warm-up for a holiday, and doesn’t count a lost post', async () => {
    await mia.run('/daily post off=2027-01-07');
    await passDays(1);
    await loseDays(1);
    expect(await getSeason()).toMatchObject({ nextSlot: 2, postCount: 1 });
    await passDays(3);
    expect(await listSlots()).toEqual([1, 3, 4]);
  });

  it('fills spare days with the puzzle and a mixed question, whatever filter the channel once had', async () => {
    await group.restart({ bank: sampleBank });
    await mia.run('/daily post content=questions topic=clocks');
    await mia.run('/daily post content=season days=mon-sun');
    await group.restart({ bank });
    await passDays(7);
    expect((await listPosts()).slice(5)).toMatchObject([
      { puzzle: 'station-elevator', season: { slot: 5 } },
      { question: 'mixed', season: { slot: 6 } },
    ]);
    await group.restart({ bank: sampleBank });
    expect(await mia.run('/daily post content=questions')).toContain('clocks, all levels');
  });

  it('counts a post that was sent but not recorded before a day’s outage', async () => {
    vi.spyOn(group.store.dailyPosts, 'markPosted').mockRejectedValueOnce(new Error('died'));
    await group.advance({ days: 1, minutes: -1 });
    group.errors.length = 0;
    const find = group.chat.findByDedupeKey.bind(group.chat);
    group.chat.findByDedupeKey = (...args) => sleep(50).then(() => find(...args));
    group.now += DAY_MS - MINUTE_MS;
    await group.advance({ minutes: 1 });
    expect(await listSlots()).toEqual([0, 1]);
    expect(await getSeason()).toMatchObject({
      postCount: 2,
      startedAt: Date.parse('2027-01-04T09:00-08:00'),
    });
  });

  it('keeps its questions out of other channels and personal questions', async () => {
    await inStudy(mia).run(`${SET_UP} content=questions runs=0`);
    await ana.openDirectMessages().run(`${SET_UP} runs=0`);
    await passDays(2);
    const others = (await listPosts()).filter(({ season }) => !season);
    expect(others.map(({ question }) => question)).toEqual(['mixed', 'mixed', 'mixed', 'mixed']);
  });
});

describe('an organizer', () => {
  it('chooses a unit to follow the current one', async () => {
    await passDays(1);
    for (const value of ['nothing', '_restart', units[0]!.id])
      expect(await mia.forge({ kind: 'choose', action: 'daily:next-unit:1', values: [value] })).toMatchObject(
        { isRejection: true },
      );
    await choose('sagas');
    await passDays(6);
    expect(await mia.run('/setup schedules')).toMatch(
      inOrder(`unit 1 of ${units.length}`, 'Sagas', '[Cancel]'),
    );
    await passDays(1);
    expect(readOpenings()[1]).toContain(
      `Unit ${units.findIndex(({ id }) => id === 'sagas') + 1} of ${units.length}: Sagas`,
    );
    expect((await getSeason()).choice).toBeUndefined();
  });

  it('confirms a restart, and can cancel it until its post', async () => {
    await passDays(8, ana);

    await mia.forge({ kind: 'press', action: 'daily:restarted:1' });
    expect((await getSeason()).choice).toBeUndefined();
    await play(mia, 'Dates and units', 'Restart the season', 'Restart from unit 1');
    expect(await mia.run('/setup schedules')).toMatch(inOrder('restarts', '[Cancel]'));
    await mia.press('Cancel');
    await passDays(1);
    await play(mia, '/daily post', 'Dates and units', 'Restart the season', 'Restart from unit 1');
    await passDays(2);
    expect(
      readOpenings()
        .join()
        .match(/Unit \d/g),
    ).toEqual(['Unit 1', 'Unit 2', 'Unit 1']);
    expect(await getSeason()).toMatchObject({
      postCount: 2,
      finishedUnitIds: [],
      startedAt: Date.parse('2027-01-13T09:00-08:00'),
    });
  });

  it('is refused a topic that the season would ignore', async () => {
    await expect(mia.run('/daily post topic=consensus')).rejects.toThrow('content=questions');
  });

  it('is asked for the days, with Monday to Friday selected, in a form that fits Discord', async () => {
    await mia.run('/setup');
    expect(mia.form.fields).toMatchObject([
      {},
      {},
      {},
      {},
      { name: 'days', value: ['1', '2', '3', '4', '5'] },
    ]);
    expect(encodeDiscordForm(mia.form).components).toHaveLength(5);
  });
});

describe('a second channel', () => {
  const OFFER = inOrder(
    'general',
    `unit 1 of ${units.length}`,
    '[Move the season here]',
    '[Keep mixed questions]',
  );

  it('gets mixed questions and an offer to move the season, however it asks', async () => {
    await passDays(1);
    const organizer = inStudy(mia);
    expect(await submitSetup(organizer)).toMatch(OFFER);
    expect(listAll('study')).toEqual([]);
    expect(await submitSetup(organizer)).toMatch(OFFER);
    expect(await organizer.run('/daily post content=season runs=0')).toMatch(OFFER);
    expect(await organizer.fill('Content', { content: ['season'] })).toMatch(OFFER);
    await organizer.press('Keep mixed questions');
    expect(await listSlots()).toEqual([0, undefined]);
    expect(await group.store.schedules.get(2)).toMatchObject({ content: 'questions' });
  });

  it('takes the position, board, choice and holidays, without a second post that day or a broken streak', async () => {
    await mia.run('/daily post off=2027-01-14');
    await passDays(5, ana);
    await choose('sagas');
    await inStudy(mia).run('/daily post at=09:30 timezone=Seattle');
    await inStudy(mia).press('Move the season here');
    await group.advance({ minutes: 30 });
    await passDays(3);
    await answer(inStudy(ana));
    expect(await listSlots()).toEqual([0, 1, 2, 3, 4, 1]);
    expect(readOpenings('study')).toEqual([
      expect.stringContaining(
        `Unit ${units.findIndex(({ id }) => id === 'sagas') + 1} of ${units.length}: Sagas`,
      ),
    ]);
    expect(await ana.run('/leaderboard season')).toContain('Ana · 60');
    const { store } = group;
    expect(await loadCurrentStreak(store, (await store.learners.find(ana.user))!, group.now)).toMatchObject({
      lengthDays: 6,
    });
    expect(await store.schedules.get(1)).toMatchObject({ content: 'questions' });
  });

  it('can be given the season by an administrator, but not by its own manager', async () => {
    const manager = inStudy(group.join('Max', { isManager: true, managesChannelOnly: true }));
    await manager.run(SET_UP);
    for (const actor of [manager, mia])
      for (const action of ['daily:move:2', 'daily:restart:2'])
        expect(await actor.forge({ kind: 'press', action })).toMatchObject({ isRejection: true });
    await play(
      inStudy(group.join('Ada', { isManager: true })),
      '/daily post content=season',
      'Move the season here',
    );
    expect(await getSeason()).toMatchObject({ schedule: 2, isStopped: false });
  });

  it('replaces a post that the first channel had yet to send', async () => {
    await loseDays(1);
    await submitSetup(inStudy(mia));
    await inStudy(mia).press('Move the season here');
    await mia.run('/daily post');
    await group.advance({ minutes: 61 });
    expect(await listPosts()).toMatchObject([{ schedule: 2, season: { slot: 0 } }]);
  });

  it('continues a season that stopped after losing three posts in a row', async () => {
    const readNotices = () => group.chat.directMessages.map(({ reply }) => toPlainText(reply.blocks));
    await passDays(1, ana);
    // A post is lost only once its day is over.
    await loseDays(3);
    expect(await getSeason()).toMatchObject({ isStopped: false });
    expect(readNotices()).toEqual([expect.stringContaining('Move the season here')]);
    await loseDays(1);
    expect(await getSeason()).toMatchObject({ isStopped: true });
    await loseDays(3);
    expect(readNotices().slice(1)).toEqual([
      expect.stringMatching(inOrder('stopped', 'Move the season here')),
    ]);
    expect(await submitSetup(inStudy(mia))).toMatch(OFFER);
    await inStudy(mia).press('Move the season here');
    expect(await listSlots()).toEqual([0, 1]);
  });
});

describe('boards and threads', () => {
  it('begin with the second player, and until then each later unit offers the plan', async () => {
    await passDays(9, ana);
    expect(readOpenings().join()).not.toMatch(/Ana|streak/);
    expect(readOpenings().map((shown) => shown.includes('[Set up study plan]'))).toEqual([false, true]);
    expect(countThreads()).toBe(0);
    await answer(ben);
    await passDays(6);
    expect(readOpenings()[2]).toMatch(inOrder('Last week', 'Ana', 'Ben'));
    expect(countThreads()).toBe(1);
  });

  it('end once the second player has missed seven posts', async () => {
    await passDays(1, ana, ben);
    await passDays(7);
    await answer(ana);
    await passDays(7);
    expect(readOpenings().map((shown) => shown.includes('Ana'))).toEqual([false, true, false]);
  });

  it('count Sunday evening in the group’s week', async () => {
    await passDays(7, ben);
    await group.advance({ hours: 10 });
    await answer(ana);
    await earnPoints(cem);
    await group.advance({ hours: 14 });
    expect(readOpenings()[1]).toMatch(inOrder('**50** Ben', '**10** Ana', '**2** Cem'));
  });
});

describe('the ending', { tags: 'slow' }, () => {
  // Nobody plays before the last unit, so the organizer starts the posts again before they pause themselves.
  beforeEach(async () => {
    // These points come before the season, so they don't count.
    await earnPoints(cem);
    for (let week = 1; week < units.length; week++) {
      await group.advance({ days: 7 });
      await play(mia, '/daily stop', 'Stop daily questions', '/daily post');
    }
    // The clocks have gone forward, so this is Sunday at 10:01.
    // From here on, the tests count only the last unit's posts.
    group.chat.posts.length = 0;
  });

  it('names the season’s winners once, and drops one who hides or is erased', async () => {
    await passDays(2, ana, ben, cem, group.join('Dev'));
    await passDays(5, ana);
    // The last question is open until Monday's post, but Monday's practice is too late.
    await group.advance({ hours: 22 });
    await answer(ben);
    await earnPoints(cem);
    vi.spyOn(group.store.dailyPosts, 'markPosted').mockRejectedValueOnce(new Error('died'));
    await group.advance({ minutes: 60 });
    group.errors.length = 0;
    await group.advance({ minutes: 5 });
    expect(readOpenings().slice(1)).toEqual([
      expect.stringContaining('Ana (50 points) · Ben (30) · Cem, Dev (20 each)'),
    ]);
    expect(readOpenings()[1]!.match(/(?<=\[).*?(?=])/g)).toEqual([
      'Interview each other',
      'Pair me every week',
      'My season',
      'Take the exam',
      'Season leaderboard',
    ]);
    expect(ben.findControl('My season').action).toBe(
      `plan:summary:${Date.parse('2027-01-04T09:00-08:00')}:${Date.parse('2027-04-05T00:00-07:00')}`,
    );
    expect(await ben.press('Season leaderboard')).toMatch(/Final.*Cem · 20.*January 4 to April 4/s);

    await answer(ana);
    const { store } = group;
    expect(await loadCurrentStreak(store, (await store.learners.find(ana.user))!, group.now)).toMatchObject({
      lengthDays: 6,
    });
    const readWinners = async () => {
      await group.advance({ minutes: 1 });
      return [...new Set(readOpenings()[1]!.match(/Ana|Ben|Cem/g))];
    };
    await ana.run('/settings public=off');
    expect(await readWinners()).toEqual(['Ben', 'Cem']);
    await eraseData(ben);
    expect(await readWinners()).toEqual(['Cem']);
  });

  it('offers one player the plan in place of winners', async () => {
    await passDays(7, ana);
    await passDays(1);
    expect(readOpenings()[1]).toMatch(inOrder('complete', 'Unit 1 of', '[My season]', '[Set up study plan]'));
    expect(readOpenings()[1]).not.toContain('Ana');
  });

  it('comes before an automatic pause', async () => {
    await mia.run('/daily post days=mon-sun');
    await passDays(9);
    expect(
      listAll()
        .slice(-3)
        .map(({ reply }) => toPlainText(reply.blocks)),
    ).toEqual([
      expect.stringContaining('complete'),
      expect.stringContaining('Play privately'),
      expect.stringContaining('paused'),
    ]);
  });
});
