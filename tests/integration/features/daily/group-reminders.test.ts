import { beforeEach, expect, it } from 'vitest';
import { getLearnerTimezone } from '../../../../src/bot/learner-days.ts';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
let mia: Member;
beforeEach(async () => {
  group = await TestGroup.open({ startsAt: '2027-03-01T09:10-08:00' });
  [ana, mia] = [group.join('Ana'), group.join('Mia', { isManager: true })];
  await play(mia, '/daily post at=09:00 timezone=Seattle', '/daily now');
});

const listReminders = () =>
  ana.messages.filter(({ blocks }) => toPlainText(blocks).includes('[Unsubscribe]'));
const readReminder = () => toPlainText(listReminders().at(-1)!.blocks);

it('brings the question that is posted in the same minute, to be played in the reminder', async () => {
  await answerPost(ana, false);
  await ana.run('/settings remind=09:00');
  await group.advance({ days: 1 });
  expect(readReminder()).toContain(listUnits()[0]!.title);
  expect(readReminder()).toMatch(/1 review due.*\[Review now\]/s);
  expect(await answerQuestion(ana, true, listReminders()[0])).toContain('10 points');
  expect(await ana.run('/leaderboard')).toContain('🟦🟦 **20** Ana');
});

it('leaves out a question that was played, or whose channel the member can’t read', async () => {
  await ana.run('/settings remind=10:00');
  await group.advance({ days: 1 });
  expect(readReminder()).toContain('haven’t played');
  await answerPost(ana, false);
  await group.advance({ days: 1 });
  group.chat.nonMembers.add('Ana');
  await group.advance({ hours: 1 });
  expect(listReminders().filter(({ blocks }) => toPlainText(blocks).includes('haven’t played'))).toHaveLength(
    1,
  );
  expect(readReminder()).toMatch(/^\*\*You have 1 review due/);
});

it('gives a plan’s reminder the group’s time zone, and leads from the question to the plan', async () => {
  await ana.run('/plan');
  expect(await ana.fill('Set up study plan', { interview: 'in 3 weeks', remind: '10:00' })).toContain(
    '10:00 (America/Los_Angeles)',
  );
  await group.advance({ hours: 1 });
  expect(readReminder()).toMatch(/haven’t played.*tasks? left.*\[Today’s plan\]/s);
});

it('follows the group’s time zone, even from a direct message, until the member chooses one', async () => {
  await ana.run('/leaderboard');
  expect(await ana.openDirectMessages().run('/settings remind=10:00')).toContain(
    '10:00 (America/Los_Angeles)',
  );
  await mia.run('/daily post timezone=Honolulu');
  await group.advance({ hours: 2 });
  expect(listReminders()).toHaveLength(0);
  await group.advance({ hours: 1 });
  expect(listReminders()).toHaveLength(1);
  await ana.run('/settings timezone=Tokyo');
  await group.advance({ hours: 5 });
  expect(listReminders()).toHaveLength(2);
});

it('counts a plan’s days in the group’s time zone, and reminds on the evening before the interview', async () => {
  // It is Monday evening in Seattle, and Tuesday in UTC.
  await group.advance({ hours: 8 });
  await answerPost(ana);
  await ana.run('/plan');
  await ana.fill('Set up study plan', { interview: '2027-03-02', remind: '18:00' });
  await group.advance({ hours: 1 });
  expect(readReminder()).toMatch(/1 day until|tomorrow/);
  expect(await ana.run('/plan')).toMatch(/(1 day until|tomorrow).*your group’s time/s);
  expect(await mia.run('/settings')).toContain('Time zone: **America/Los_Angeles** (your group’s');
});

it('offers the group’s time first wherever it asks for the member’s', async () => {
  expect(await play(ana, '/mock start chat @Mia', 'Propose a time')).toContain('your group’s time');
  await ana.run('/quiz count=1 from=bank');
  expect(await ana.press('I don’t know')).toContain('your group’s time');
  await ana.run('/progress weak');
  expect(await ana.choose('Go to a page', 'last')).toContain('your group’s time');
});

it('keeps the first group’s time zone for a member of two, and uses it for a personal question', async () => {
  await ana.run('/help');
  await group
    .join('Kei', { isManager: true }, { workspaceId: 'T2' })
    .run('/daily post at=09:00 timezone=Tokyo');
  expect(await group.join('Ana', {}, { workspaceId: 'T2' }).run('/settings')).toContain(
    '**America/Los_Angeles**',
  );
  expect(await ana.openDirectMessages().run('/daily post at=10:00')).toContain('10:00** America/Los_Angeles');
});

it('moves earlier answers to the dates of the member’s first group', async () => {
  await group.advance({ hours: 8 });
  await play(ana.openDirectMessages(), '/quiz from=bank', 'I don’t know');
  await ana.run('/help');
  expect(await group.store.answers.listByLearner(await ana.getLearnerId())).toMatchObject([
    { day: '2027-03-01' },
  ]);
});

it('dates Anki cards in the group’s time zone', async () => {
  await mia.run('/daily post timezone=Pacific/Auckland');
  await play(ana, '/quiz from=bank');
  await answerQuestion(ana);
  await group.store.cards.capDueDates(await ana.getLearnerId(), Date.parse('2027-03-01T17:11Z'));
  await ana.run('/privacy export');
  const file = ana.reply?.blocks.findLast((block) => block.kind === 'file');
  expect(new TextDecoder().decode(file?.bytes)).toContain('quorum::due::2027-03-02');
});

it('gives the group’s time zone to a member who only presses buttons', async () => {
  await mia.run('/daily post timezone=Tokyo');
  const cho = group.join('Cho');
  await cho.press('Study this unit');
  expect(getLearnerTimezone(await cho.loadLearner())).toBe('Asia/Tokyo');
});
