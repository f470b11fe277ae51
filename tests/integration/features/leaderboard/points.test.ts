import { readFileSync } from 'node:fs';
import { HOUR_MS, MINUTE_MS } from '@quorum/util';
import { beforeEach, describe, expect, it } from 'vitest';
import { createQuestionBank } from '../../../../src/content/questions/bank.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { sampleBank } from '../../../support/app/test-app.ts';
import { createAnswer } from '../../../support/database/store.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  answerPost,
  answerQuestion,
  earnPoints,
  holdInterview,
  linkAccounts,
  openUnit,
  play,
  startInterview,
} from '../../../support/group/steps.ts';

const scope = 'slack:T1';
const copyQuestion = (id: string) => ({ ...sampleBank.get('one-vote')!, id });
const advanceTo = (time: number) => group.advance({ minutes: (time - group.now) / MINUTE_MS });
const SEATTLE_MONDAY = Date.parse('2026-12-21T00:00-08:00');

let group: TestGroup;
let ana: Member;
let ben: Member;
let cho: Member;
let mia: Member;
let sketchCount: number;
beforeEach(async () => {
  sketchCount = 0;
  group = await openSampleGroup();
  [ana, ben, cho] = [group.join('Ana'), group.join('Ben'), group.join('Cho')];
  mia = group.join('Mia', { isManager: true });
});

/** An upgraded database has points without a rule, which no play can earn any longer. */
async function giveOldPoints(member: Member, points: number) {
  const row = { scope, channel: member.channelRef.channel, at: group.now };
  await group.store.answers.record(
    createAnswer(await member.getLearnerId(), `old ${member.user.id}`, row),
    () => ({ grade: 3, points }),
  );
}

/** Sketches another problem, which is worth 10 points. */
async function sketch(member: Member) {
  await openUnit(member, listUnits()[sketchCount++]!.id);
  return play(member, 'Sketch the problem', 'Read the answer', 'Check my sketch', 'None of these');
}

async function pressInPrivate(member: Member, label: string) {
  await play(member, '/leaderboard', label);
  expect(member.reply?.private).toBe(true);
  return member.replyText;
}
const showRank = (member: Member) => pressInPrivate(member, 'My rank');

async function readPoints(span = {}) {
  const rows = await group.store.leaderboards.list({ scope, ...span });
  return Object.fromEntries(rows.map(({ name, points }) => [name, points]));
}

async function postInSeattle(
  channel = 'general',
  options = 'content=questions level=2 runs=0 points=right-answers',
) {
  const organizer = mia.visit({ channel });
  for (const line of [`post at=23:00 timezone=Seattle ${options}`, 'now'])
    await organizer.run(`/daily ${line}`);
}

describe('the board', () => {
  it('is the same for everyone, with ties broken by streak and a member’s rank in private', async () => {
    await earnPoints(ana);
    await group.advance({ days: 1 });
    for (const member of [ana, ben]) await sketch(member);
    for (const member of [ben, cho]) await earnPoints(member);
    const board = await cho.run('/leaderboard');
    expect(board).toMatchInlineSnapshot(`
      "Leaderboard: this week
      Ana · 12 points
      Ben · 12 points
      Cho · 2 points
      December 14 to 20, 2026 · 3 learners with points
      [My rank] [All time] [How points work]
      Cho used \`/quorum leaderboard\`"
    `);
    expect(await ben.run('/leaderboard')).toBe(board.replace('Cho used', 'Ben used'));
    expect(await showRank(ana)).toBe(
      'You’re **#1** of 3 this week, with 12 points. Your streak is **2 days**.\n**You** · 12 points\nBen · 12 points\nCho · 2 points',
    );
    const table = 'Rank · Member · Points · Streak\n1 · Ana · 12 · 2 days\n2 · Ben · 12\n3 · Cho · 2';
    expect(await ben.run('/leaderboard all')).toContain(table);
    expect(await ben.press('My rank')).toContain(table);
    await ana.run('/settings public=off');
    expect(await showRank(ana)).toContain('hidden');
  });

  it('has the same rules as the guide', async () => {
    expect(readFileSync('docs/guide/standing.md', 'utf8')).toContain(
      await pressInPrivate(ana, 'How points work'),
    );
  });

  it('limits the week’s board to a channel', async () => {
    await earnPoints(ana);
    await sketch(ana.visit({ channel: 'random' }));
    expect(await ana.forgePress('leaderboard:period:week:channel')).toMatch(
      /this week in this channel.*Ana · 2 points/s,
    );
  });

  it.each([
    [12, /(2 · M\d+ · 20\n){12}All/],
    [25, /Ana · 30\n(2 · M\d+ · 20\n){9}2 · 16 others · 20\nAll/],
  ])('lists or counts all of a tie of %i', async (count, expected) => {
    await postInSeattle();
    await answerPost(ana);
    for (const member of [ana, ben]) await sketch(member);
    for (let i = 0; i < count; i++) await answerPost(group.join(`M${i}`));
    expect(await ben.run('/leaderboard all')).toMatch(expected);
    expect(await ben.run('/leaderboard')).toContain(`M8\nand ${count - 8} more (${count - 9} also with 20)`);
    expect(await showRank(ben)).toContain(`You’re **#${count + 2}** of ${count + 2}`);
  });

  it('of the season runs from its first post, whatever the quarter', async () => {
    await sketch(ana);
    expect(await ana.run('/leaderboard season')).toMatch(/No season.*\[This week\]/s);
    await group.advance({ hours: 1 });
    await postInSeattle('general', 'content=season');
    await sketch(ana);
    await group.advance({ days: 20 });
    await sketch(ana);
    const board = /this season.*Ana · 20\nSince December 17, 2026/s;
    expect(await ana.run('/leaderboard season')).toMatch(board);
    expect(await pressInPrivate(ana, 'This season')).toMatch(board);
  });
});

describe('a post', () => {
  it('pays into its own week in the group’s time zone, whatever was seen before', async () => {
    await earnPoints(ben);
    await advanceTo(SEATTLE_MONDAY - 5 * HOUR_MS);
    await postInSeattle();
    await answerPost(ana);
    expect(await ana.run('/leaderboard')).toMatch(/: this week.*\*20\*\* Ana.*14 to 20/s);
    await advanceTo(SEATTLE_MONDAY);
    await answerPost(ben);
    await answerPost(cho, false);
    expect(await readPoints({ to: SEATTLE_MONDAY })).toEqual({ Ben: 22, Ana: 20, Cho: 5 });
    expect(await ana.run('/leaderboard')).toMatch(/: last week.*\*22\*\* Ben/s);
  });

  it('counts once a day without a season, even after an undo', async () => {
    const tryOwnQuestion = async () => {
      await ana.run('/daily now');
      return ana.press('I don’t know');
    };
    expect(await tryOwnQuestion()).toContain('+5 points');
    await ana.press('Undo');
    await tryOwnQuestion();
    expect(await readPoints()).toEqual({});
    await group.advance({ hours: 6 });
    expect(await tryOwnQuestion()).toContain('+5 points');
  });

  it('of your own is practice after a day', async () => {
    await ana.run('/daily now');
    await group.advance({ days: 1 });
    await ana.press('I don’t know');
    expect(await readPoints()).toEqual({});
  });

  it('of the season counts unless another has that day, and makes other channels’ posts practice', async () => {
    const inRandom = (name: string) => group.join(name, {}, { channel: 'random' });
    await postInSeattle('random');
    await answerPost(inRandom('Ana'));
    await group.advance({ hours: 1 });
    await group.restart({
      bank: createQuestionBank([
        ...sampleBank.questions,
        ...listUnits()[0]!.questions.map(({ id }) => copyQuestion(id)),
      ]),
    });
    await postInSeattle('general', 'content=season');
    await answerPost(inRandom('Ben'));
    for (const member of [ana, ben]) await answerPost(member);
    expect(await readPoints()).toEqual({ Ana: 22, Ben: 12 });
  });

  it('of the season pays once, even if simultaneous presses have left spare sessions', async () => {
    const { learning } = group.services;
    const learner = await group.store.learners.getOrCreate(ana.user, group.now);
    const question = learning.bank.get('one-vote')!;
    const post = { at: group.now, isSeason: true };
    for (const days of [0, 0, 16]) {
      await group.advance({ days });
      const item = await learning.startPostedSession(
        learner.id,
        question.id,
        question,
        { shuffleSeed: 'post', post },
        post.at,
      );
      await ana.forge({ kind: 'press', action: `quiz:skip:${item.sessionItem.session.id}:0` });
      expect(await readPoints()).toEqual({ Ana: 5 });
    }
  });
});

describe('practice', () => {
  it('stops at 40 in the group’s week, apart from other points, and says so once', async () => {
    await postInSeattle();
    await giveOldPoints(ana, 100);
    await holdInterview(ana, 'metrics', ben);
    for (let i = 0; i < 3; i++) expect(await sketch(ana)).toMatch(/earned 10 points(?!.*limit of 40)/s);
    await earnPoints(ana);
    expect(await sketch(ana)).toMatch(inOrder('earned 8 points', 'limit of 40'));
    await answerPost(ana);
    await advanceTo(SEATTLE_MONDAY - MINUTE_MS);
    expect(await sketch(ana)).not.toMatch(/earned|limit of 40/);
    expect(await readPoints()).toEqual({ Ana: 190, Ben: 30 });
    const atWork = ana.visit({ workspaceId: 'T2' });
    await linkAccounts(ana, atWork);
    expect(await sketch(atWork)).toContain('earned 10 points');
    await group.advance({ minutes: 1 });
    expect(await sketch(ana)).toContain('earned 10 points');
  });

  it('mentions the limit with the twentieth right answer', async () => {
    await group.restart({
      bank: createQuestionBank(Array.from({ length: 20 }, (_, i) => copyQuestion(`q${i}`))),
    });
    await ana.run('/quiz count=20');
    for (let i = 0; i < 19; i++) {
      expect(await answerQuestion(ana)).not.toContain('limit');
      await ana.press('Next');
    }
    expect(await answerQuestion(ana)).toMatch(/\+2 points.*limit of 40/s);
  });

  it('keeps a streak over the plan’s rest day', async () => {
    await ana.run('/plan');
    await ana.fill('Set up study plan', { interview: 'in 4 weeks' });
    // The plan rests on every seventh day.
    await group.advance({ days: 5 });
    for (const member of [ana, ben]) await earnPoints(member);
    await group.advance({ days: 2 });
    expect(await showRank(ana)).toContain('**1 day**');
    expect(await showRank(ben)).toContain('starts a streak');
  });
});

describe('an interview', () => {
  it('alone is practice, once for each problem', async () => {
    for (const [problem, total] of [
      ['chat', 10],
      ['chat', 10],
      ['payments', 20],
    ] as const) {
      await startInterview(ana, `problem=${problem}`);
      for (let isLastTopic = false; !isLastTopic; ) {
        await ana.say('I would partition the data by user, and keep a replica of each partition.');
        isLastTopic = !(await ana.press('More')).includes('[Next topic]');
        await ana.press(isLastTopic ? 'Finish' : 'Next topic');
      }
      expect(await readPoints()).toEqual({ Ana: total });
    }
    expect((await ana.run('/mock history')).match(/^.*\*\*.* completed$/gm)).toHaveLength(3);
  });

  it('keeps an observer’s streak, and pays them nothing', async () => {
    await earnPoints(cho);
    await group.advance({ days: 1 });
    await startInterview(ana, 'problem=chat', ben);
    expect(await showRank(cho)).toContain('**1 day**');
    await play(cho, 'More', 'Join as observer');
    await group.advance({ minutes: 10 });
    await ben.say('Thanks, that’s all.');
    await ana.run('/mock end');
    expect(await readPoints()).toEqual({ Ana: 30, Ben: 30, Cho: 2 });
    expect(await showRank(cho)).toContain('**2 days**');
  });
});

it('applies every limit to linked accounts, and spares older points through a link and a rebuild', async () => {
  await postInSeattle();
  const second = group.join('U2', { name: 'Ana' });
  for (const member of [ana, second]) {
    await earnPoints(member);
    await answerPost(member, member === ana);
    await giveOldPoints(member, 500);
    for (let i = 0; i < 3; i++) await sketch(member);
    await holdInterview(member, 'metrics', ben);
  }
  await linkAccounts(ana, second);
  await group.store.answers.rebuildActivity();
  expect(await readPoints()).toEqual({ Ana: 1000 + 20 + 30 + 40, Ben: 30 });
});
