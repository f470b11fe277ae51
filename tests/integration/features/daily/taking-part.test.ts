/** By default, nothing in public shows who was right. */

import { createRandomStream } from '@quorum/sim';
import { range } from 'es-toolkit';
import { expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { fullBank, type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion, play } from '../../../support/group/steps.ts';

const SAY = 'Say it in two sentences';
const answer = 'I would measure first, and then cache what is read most often.';

/** It is 10:00 on Monday, March 1, and the season's first post is open. */
async function openSeason(options = '') {
  const group = await TestGroup.open({ startsAt: '2027-03-01T10:00Z' });
  const mia = group.join('Mia', { isManager: true });
  await play(mia, `/daily post at=09:00 timezone=UTC ${options}`, '/daily now');
  return { group, mia, ana: group.join('Ana'), ben: group.join('Ben') };
}

it('pays 10 for playing and 10 for sharing, once each, and tells only the member their accuracy', async () => {
  const { group, ana, ben } = await openSeason();
  expect(await answerPost(ana)).toContain('10 points');
  expect(await answerPost(ben, false)).toContain('10 points');
  expect(await ana.fill(SAY, { answer, audience: 'me' })).not.toContain('earned');
  expect(await ana.fill(SAY, { audience: 'channel' })).toContain('You earned 10 points');
  await ana.press('Delete mine');
  expect(await ana.fill(SAY, { answer })).not.toContain('earned');
  await group.advance({ days: 1 });
  expect(await ben.fill(SAY, { answer })).not.toContain('earned');
  expect(await ana.run('/leaderboard')).toMatch(/^(?!.*right).*\*\*20\*\* Ana.*\*\*10\*\* Ben/s);
  expect(await ben.press('My rank')).toContain('0 of 1 daily question right');
});

it('pays the same for a right and a wrong answer to another channel’s post', async () => {
  const { mia, ana, ben } = await openSeason();
  const inRandom = (member: Member) => member.visit({ channel: 'random' });
  await play(inRandom(mia), '/daily post at=09:00 timezone=UTC content=questions runs=0', '/daily now');
  await answerPost(inRandom(ana));
  await answerPost(inRandom(ben), false);
  expect(await ana.run('/leaderboard')).toMatch(inOrder('**2** Ana', '**2** Ben'));
});

it('keeps a running season’s rule until its next opening, and then tells the organizer once', async () => {
  const { group, mia, ana } = await openSeason('points=right-answers');
  // This is how an upgrade from 6.0 leaves a season.
  await mia.run('/daily post points=taking-part');
  await group.advance({ days: 4 });
  expect(ana.read().at(-1)).toContain('right answers count, so the board shows them');
  expect(await answerPost(ana)).toContain('20 points');
  expect(await ana.fill(SAY, { answer })).not.toContain('earned');
  expect(group.chat.directMessages).toEqual([]);
  vi.spyOn(group.chat, 'post').mockRejectedValueOnce(new Error('Gateway Timeout'));
  await group.advance({ days: 2, hours: 23 });
  await group.advance({ minutes: 5 });
  group.errors.length = 0;
  await group.advance({ days: 1 });
  expect(await answerPost(ana)).toContain('10 points');
  expect(await ana.run('/leaderboard season')).toContain('Ana · 30');
  expect(mia.openDirectMessages().read()).toEqual([expect.stringContaining('no longer shows who was right')]);
});

it('pays once for a question that a member had as their own on the day when the season starts', async () => {
  const group = await TestGroup.open();
  const ana = group.join('Ana');
  await ana.run('/daily');
  expect(await answerQuestion(ana)).toContain('+20 points');
  await group.advance({ minutes: 5 });
  await play(group.join('Mia', { isManager: true }), '/daily post at=09:00 timezone=UTC', '/daily now');
  expect(await answerPost(ana)).not.toContain('earned');
});

it('doesn’t answer an open post in /ask, whole or in part, but still explains its subject', async () => {
  const { group, ana } = await openSeason('points=right-answers');
  const { prompt } = fullBank.get(listUnits()[0]!.questions[3]!.id)!;
  await group.advance({ days: 3 });
  for (const words of [prompt, prompt.slice(prompt.indexOf('You add')).toLowerCase()])
    await expect(ana.run(`/ask ${words}`)).rejects.toThrow('still open');
  expect(await ana.run('/ask how do I stop a cache stampede when a hot key expires?')).toMatch(/stampede/i);
  await group.advance({ days: 1 });
  expect(await ana.run(`/ask ${prompt}`)).toMatch(/cach/i);
});

it.each([1, 2])(
  'shows the same in public whoever was right, apart from splits and bands (seed %i)',
  async (seed) => {
    async function readPublic(world: string): Promise<string[]> {
      const { group } = await openSeason();
      const [activity, results] = [createRandomStream(seed, 'activity'), createRandomStream(seed, world)];
      const members = range(6).map((n) => group.join(`M${n}`));
      const viewer = group.join('Viewer');
      const shown: string[] = [];
      for (const day of range(8)) {
        for (const member of day % 7 < 5 ? members : []) {
          if (activity() < 0.15) continue;
          await answerPost(member, results() < 0.5);
          if (activity() < 0.4) await member.fill(SAY, { answer });
        }
        await play(viewer, '/leaderboard', '/leaderboard season');
        await group.advance({ days: 1 });
        // Messages are edited, so each day's version counts. So does what any member can ask about the others.
        shown.push(
          ...group.chat.messages.filter(({ onlyFor }) => !onlyFor).map(({ blocks }) => toPlainText(blocks)),
        );
        shown.push(
          await viewer.run('/progress group'),
          await viewer.run('/progress member=M1').catch(String),
        );
      }
      return shown.map((one) => one.replace(/\n.*(got it|Needs work|Mixed|Solid|Too few|Hardest).*/g, ''));
    }
    const first = await readPublic('one');
    expect(first.join()).toMatch(inOrder('Closed', 'Last week'));
    expect(await readPublic('another')).toEqual(first);
  },
);
