// @module-tag slow

import { WEEK_MS } from '@quorum/util';
import { describe, expect, it } from 'vitest';
import { listUnits } from '../../../../src/content/syllabus.ts';
import type { ProgressOverview } from '../../../../src/features/plan/api.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';

const TEAM = { points: 30, units: [expect.any(Number)], completedCount: 1 };
const SOLO = { ...TEAM, points: 10 };
const NOTHING = { points: 0, units: [], completedCount: 0 };
const STORY = 'I found the cause of the outage and fixed it myself. '.repeat(12);

/** Reads the three places that must agree: the points, the units with an Interview mark, and the history. */
async function readCredit(member: Member) {
  const { units } = await member.callEndpoint<ProgressOverview>('progress/overview');
  return {
    points: Number(/\*\*(\d+)\*\* total/.exec(await member.run('/progress'))![1]),
    units: units.flatMap(({ number, marks }) => (marks.at(-1)!.share === 1 ? number : [])),
    completedCount: (await member.run('/mock history')).match(/^.*\*\*.* completed$/gm)?.length ?? 0,
  };
}

async function expectCredit(expected: object, ...members: Member[]) {
  for (const member of members) expect(await readCredit(member), member.user.name).toEqual(expected);
}

async function openCard(options = 'problem=web-crawler') {
  const group = await TestGroup.open();
  const [ana, ben, eva] = [group.join('Ana'), group.join('Ben'), group.join('Eva')];
  await ana.run(`/mock start ${options}`);
  await ben.press('Join');
  return { group, ana, ben, eva };
}

async function startPair(options?: string) {
  const pair = await openCard(options);
  await pair.ana.press('Start');
  return pair;
}

const offers = (member: Member, wanted: string) => member.controls.some(({ label }) => label === wanted);

async function leadToLastTopic(group: TestGroup, interviewer: Member, minutesPerTopic: number) {
  await interviewer.press('Interviewer guide');
  while (!offers(interviewer, 'Finish')) {
    await group.advance({ minutes: minutesPerTopic });
    await interviewer.press('Next topic');
  }
}

async function giveFeedback(interviewer: Member) {
  if ((await interviewer.press('Give feedback')) !== 'Your feedback')
    await interviewer.press('Give feedback');
  await interviewer.submit({ hire: 'Hire', worked: 'You compared the options.' });
}

describe('a team’s design interview', () => {
  it.each<[string, (pair: Awaited<ReturnType<typeof startPair>>) => Promise<unknown>]>([
    ['Finish', ({ ben }) => ben.press('Finish')],
    ['/mock end', ({ ana }) => ana.run('/mock end')],
    ['the timer', ({ group }) => group.advance({ hours: 2 })],
  ])('counts for both when a call is ended by %s', async (_way, end) => {
    const pair = await startPair();
    const { group, ana, ben } = pair;
    await leadToLastTopic(group, ben, 4);
    await end(pair);
    await expectCredit(TEAM, ana, ben);
    expect(await ana.press('My debrief')).not.toMatch(/interview again|counts (as|once)/);
    await giveFeedback(ben);
    await expectCredit(TEAM, ana, ben);
  });

  it('counts a call that is led from the prep sheet', async () => {
    const { group, ana, ben } = await openCard();
    await ben.press('Prep sheet');
    await ana.press('Start');
    await ben.press(/^Next: /);
    await group.advance({ minutes: 46 });
    await ana.press('End interview');
    await ana.press(/end/i, 'End the interview now?');
    await expectCredit(TEAM, ana, ben);
  });

  it('earns nothing by clicking through, however late the feedback comes', async () => {
    const { group, ana, ben } = await startPair();
    await leadToLastTopic(group, ben, 0);
    await ben.press('Finish');
    await group.advance({ hours: 1 });
    await giveFeedback(ben);
    await expectCredit(NOTHING, ana, ben);
    expect(await ana.press('My debrief')).toContain('at least 10 minutes');
  });

  it.each([
    [9, NOTHING],
    [10, TEAM],
  ])('leaves out a pause from its %i minutes', async (minutes, expected) => {
    const { group, ana, ben } = await startPair();
    await ben.press('More');
    await ben.press('Pause');
    await group.advance({ minutes: 15 });
    await ben.say('I’m back.');
    await group.advance({ minutes });
    await ana.run('/mock end');
    await expectCredit(expected, ana, ben);
  });

  it('measures up to the last action, which feedback moves to the end', async () => {
    const { group, ana, ben } = await startPair();
    await ben.press('Interviewer guide');
    await group.advance({ hours: 2 });
    await ana.press('My debrief');
    await expectCredit(NOTHING, ana, ben);
    await giveFeedback(ben);
    await expectCredit(TEAM, ana, ben);
  });

  it('is a solo interview until a silent interviewer gives feedback, and then pays once', async () => {
    const { group, ana, ben } = await startPair();
    while (!offers(ana, 'My debrief')) {
      await group.advance({ minutes: 2 });
      await ana.say('I would partition the frontier by host.');
      await ana.press('More');
      await ana.press(/^(Next topic|Finish)$/);
    }
    await expectCredit(SOLO, ana);
    await expectCredit(NOTHING, ben);
    await giveFeedback(ben);
    await expectCredit(TEAM, ana, ben);
  });

  it('changes nothing for someone who was only named', async () => {
    const { group, ana, ben, eva } = await startPair('problem=autocomplete with=@Ben @Eva');
    await leadToLastTopic(group, ben, 2);
    await ben.press('Finish');
    await expectCredit(TEAM, ana, ben);
    await expectCredit(NOTHING, eva);
    expect(await eva.run('/season')).toContain('○ **Interview:** Search autocomplete');
  });

  it('counts neither an observer nor their minutes', async () => {
    const { group, ana, ben, eva } = await startPair();
    await ben.say('Go ahead.');
    await eva.press('More');
    await eva.press('Join as observer');
    await group.advance({ minutes: 20 });
    await eva.say('Is anyone here?');
    await group.advance({ hours: 2 });
    await expectCredit(NOTHING, ana, ben);
    await giveFeedback(ben);
    await expectCredit(NOTHING, eva);
  });

  it('ignores another card that names the interviewer', async () => {
    const { group, ana, ben } = await openCard();
    const start = ana.findControl('Start');
    await ana.run('/mock start problem=payments with=@Ben');
    await ana.press(start);
    await group.advance({ minutes: 12 });
    await ben.say('That was clear.');
    await ana.run('/mock end');
    await expectCredit(TEAM, ana, ben);
  });

  it.each([
    [5, NOTHING],
    [30, TEAM],
  ])('has only the %i minutes before Continue alone', async (minutes, expected) => {
    const { group, ana, ben } = await startPair();
    await group.advance({ minutes });
    await ben.press('More');
    await ben.press('Leave');
    await ana.press('Continue alone');
    await group.advance({ minutes: 15 });
    await ana.run('/mock end');
    await expectCredit(expected, ana, ben);
  });

  it('keeps a mark in the unit that it filled', async () => {
    const { group, ana, ben } = await openCard('problem=payments');
    const openReading = async () => {
      await ben.run('/season');
      await ben.choose('Go to a unit', listUnits()[1]!.id);
      await ben.press('Reading');
    };
    await openReading();
    await ana.press('Start');
    await leadToLastTopic(group, ben, 2);
    await ben.press('Finish');
    await group.advance({ minutes: 5 });
    await openReading();
    await ben.press('◀ Back');
    await expectCredit({ ...TEAM, units: [2] }, ben);
  });

  it.each([
    ['ana', 'after'],
    ['ben', 'after'],
    ['ana', 'before'],
    ['ben', 'before'],
  ] as const)('keeps the other’s credit when %s erases %s the end', async (name, when) => {
    const { group, ...members } = await startPair();
    const { ana, ben } = members;
    await leadToLastTopic(group, ben, 2);
    if (when === 'after') await ben.press('Finish');
    await members[name].run('/privacy erase');
    await members[name].press(/erase|delete/i);
    if (when === 'before' && name === 'ben') await ana.run('/mock end');
    await expectCredit(TEAM, name === 'ana' ? ben : ana);
    await expectCredit(NOTHING, members[name]);
  });

  it('keeps its credit when the account is linked to an older one', async () => {
    const group = await TestGroup.open();
    const [older, ana, ben] = [
      group.join('Ben', {}, { platform: 'slack' }),
      group.join('Ana'),
      group.join('Ben'),
    ];
    await older.run('/help');
    await ana.run('/mock start problem=payments with=@Ben');
    await ana.press('Start');
    await leadToLastTopic(group, ben, 2);
    await ben.press('Finish');
    await older.run(`/settings link ${/\w{4}-\w{4}/.exec(await ben.run('/settings link'))}`);
    await older.press('Link accounts');
    await expectCredit(TEAM, ana, ben);
  });

  it('stays in its own week if the timer ends it in the next', async () => {
    const { group, ana, ben } = await startPair();
    await leadToLastTopic(group, ben, 2);
    await ben.press('More');
    await ben.press('Pause');
    group.now += WEEK_MS + 1;
    await group.advance({ minutes: 2 });
    expect(await ana.run('/progress')).toContain('**0** this week, **30** total');
  });

  it('pays once a week, but fills a unit each time', async () => {
    const { group, ana, ben } = await startPair();
    await leadToLastTopic(group, ben, 2);
    await ben.press('Finish');
    await ben.run('/mock start problem=payments with=@Ana');
    await ben.press('Start');
    await group.advance({ minutes: 10 });
    await ana.say('Thank you.');
    await ben.run('/mock end');
    await expectCredit({ points: 30, units: [...TEAM.units, ...TEAM.units], completedCount: 2 }, ana, ben);

    await group.advance({ days: 7 });
    await ana.run('/mock start problem=chat with=@Ben');
    await ana.press('Start');
    await group.advance({ minutes: 10 });
    await ben.say('Thank you.');
    await ana.run('/mock end');
    expect(await ben.run('/progress')).toContain('**30** this week, **60** total');
  });
});

describe('a round with stories', () => {
  async function hearTwoStories(group: TestGroup, partner: Member, minutesPerStory: number) {
    await partner.press(/guide/i);
    for (const label of ['Next story', /^Next story|design/i]) {
      await group.advance({ minutes: minutesPerStory });
      await partner.press(label);
    }
  }

  it('closes by itself, updates its card, asks for feedback and counts', async () => {
    const { group, ana, ben } = await startPair('round=behavioral');
    await hearTwoStories(group, ben, 6);
    await group.advance({ days: 4 });
    expect(ben.read().join('\n')).not.toContain('is interviewing');
    expect(ben.read().filter((one) => /end of the behavioral round|leave feedback/.test(one))).toEqual([
      'That’s the end of the behavioral round.',
      expect.stringContaining('Please leave feedback'),
    ]);
    await expectCredit(TEAM, ana, ben);
  });

  it('counts a silent call once the partner leaves feedback', async () => {
    const { group, ana, ben } = await startPair('round=behavioral');
    await group.advance({ days: 2 });
    await expectCredit(NOTHING, ana, ben);
    expect(ben.read().join()).toContain('at least 10 minutes');
    await ben.fill('Give feedback', { feedback: 'Lead with the result.' });
    expect(ben.read().join()).not.toContain('at least 10 minutes');
    await expectCredit(TEAM, ana, ben);
  });

  it('earns nothing by clicking through', async () => {
    const { group, ana, ben } = await startPair('round=behavioral');
    await hearTwoStories(group, ben, 0);
    await ana.run('/mock end');
    await expectCredit(NOTHING, ana, ben);
  });

  it('adds up the halves of an Amazon round, which is one interview', async () => {
    const { group, ana, ben } = await startPair('round=amazon');
    await hearTwoStories(group, ben, 3);
    await group.advance({ minutes: 4 });
    await expectCredit(NOTHING, ana, ben);
    await ana.run('/mock end');
    await expectCredit(TEAM, ana, ben);
  });

  it('lists a round that didn’t count in its interviewer’s history', async () => {
    const { group, ana, ben } = await startPair('round=behavioral');
    await hearTwoStories(group, ben, 3);
    expect(await ben.run('/mock history')).toContain('**Behavioral round** in progress');
    await ana.run('/mock end');
    expect(await ben.run('/mock history')).toContain('**Behavioral round** didn’t count');
  });

  it('counts only the stories if the partner left before the design', async () => {
    const { group, ana, ben } = await startPair('round=amazon');
    await group.advance({ minutes: 11 });
    await ben.press('More');
    await ben.press('Leave');
    for (const words of ['next', 'next']) await ana.say(words);
    await ana.run('/mock end');
    expect(await ana.run('/mock history')).toContain('counted for its stories');
    expect(await ben.run('/mock history')).toContain('**Behavioral round** completed');
  });

  it('earns no points if an assistant told the story', async () => {
    const group = await TestGroup.open({ platform: 'mcp' });
    const assistant = group.join('Ana').openDirectMessages();
    await assistant.run('/mock start round=behavioral');
    if (offers(assistant, 'Start')) await assistant.press('Start');
    await assistant.say(STORY);
    await assistant.run('/mock end');
    expect(await assistant.run('/mock history')).toContain('1 story, completed');
    expect(await assistant.run('/progress')).toContain('**0** total');
  });

  it('counts alone when the next round or the timer ends it, and pays once', async () => {
    const group = await TestGroup.open();
    const ana = group.join('Ana');
    for (const expected of [NOTHING, SOLO]) {
      await ana.run('/mock start round=behavioral');
      await ana.press(/^Start/);
      await ana.say(STORY);
      await expectCredit(expected, ana);
    }
    await group.advance({ days: 2 });
    expect(ana.read().filter((one) => one.includes('after a day without activity'))).toHaveLength(1);
    await expectCredit({ points: 10, units: [1, 2], completedCount: 2 }, ana);
  });
});
