import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { buildWeekBoardBlocks } from '../../../../src/features/leaderboard/index.ts';
import { getWeekSpan } from '../../../../src/features/season/index.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, holdInterview, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
let cho: Member;
let mia: Member;
beforeEach(async () => {
  // It is still Sunday in UTC.
  group = await TestGroup.open({ startsAt: '2027-03-01T08:30+09:00' });
  [ana, ben, cho] = [group.join('Ana'), group.join('Ben'), group.join('Cho')];
  mia = group.join('Mia', { isManager: true });
  await play(mia, '/daily post at=08:00 timezone=Tokyo days=mon,wed,fri', '/daily now');
});

const readLastWeek = async () =>
  toPlainText(
    await buildWeekBoardBlocks(
      mia.channelRef,
      getWeekSpan('Asia/Tokyo', group.now - 7 * DAY_MS),
      group.services,
    ),
  );

it('marks right and wrong answers alike, on the day of the post, and neither names nor counts hidden members', async () => {
  expect(await readLastWeek()).toBe('');
  await cho.run('/settings public=off');
  await answerPost(cho);
  await group.advance({ days: 2 });
  await answerPost(ana);
  await group.advance({ days: 1 });
  await answerPost(ben, false);
  expect(await ana.run('/leaderboard')).toContain('\n➖🟦 **10** Ana\n➖🟦 **10** Ben\nMon, Wed ·');
  await group.advance({ days: 1 });
  await answerPost(ben, false);
  await holdInterview(ana, 'metrics', cho);
  await group.advance({ days: 3 });
  expect(await readLastWeek()).toMatchInlineSnapshot(`
    "**Last week:** 2 played, 1 interviewed. Group streak: 2 days.
    ➖🟦➖ **40** Ana 👑
    ➖🟦🟦 **20** Ben
    Mon, Wed, Fri · 🟦 played · ⭐ shared an answer"
  `);
  expect(await play(cho, '/leaderboard', 'My rank')).toMatch(/^You’re hidden.*$/);
});

it('keeps the group’s streak over downtime, until nobody plays', async () => {
  await answerPost(ana);
  group.now += 4 * DAY_MS;
  await group.advance({ minutes: 2 });
  await answerPost(ben);
  await group.advance({ days: 3 });
  expect(await readLastWeek()).toContain('Group streak: 2 days');
  await answerPost(ana);
  await group.advance({ days: 7 });
  expect(await readLastWeek()).toMatch(/1 played\.\n/);
});

it('keeps the week of a My rank button', async () => {
  await answerPost(ana);
  await ana.run('/leaderboard');
  const button = ana.findControl('My rank');
  for (const phrase of ['for last week', 'for March 1 to 7, 2027']) {
    await group.advance({ days: 7 });
    await answerPost(ana, false);
    expect(await ana.press(button)).toContain(`${phrase}, with 10 points`);
    expect(ana.replyText).toContain('🟦➖➖ **10** **You**');
  }
});

it('shows two neighbors on each side, without hidden or former members', async () => {
  await mia.run('/daily post points=right-answers');
  await group.advance({ days: 7 });
  const members = [...'ABCDEFGHJKMNOPQR'].map((letter) => group.join(`Neighbor${letter}`));
  for (const [index, member] of members.entries()) await answerPost(member, index < 10);
  group.chat.isWorkspaceMember = async ({ id }) => id !== 'NeighborN';
  await members[13]!.run('/settings public=off');
  // The first reply doesn't wait to hear who has left, but it already leaves out the hidden member.
  expect(await play(members[12]!, '/leaderboard', 'My rank')).toMatch(/NeighborN\n.*You.*\n.*NeighborQ/);
  const shown = await play(members[12]!, '/leaderboard', 'My rank');
  expect(shown.match(/Neighbor.|You(?=\*)/g)).toEqual([
    'NeighborK',
    'NeighborM',
    'You',
    'NeighborQ',
    'NeighborR',
  ]);
});

it('merges the channels’ posts of a day, unless the board is one channel’s', async () => {
  await play(
    mia.visit({ channel: 'random' }),
    '/daily post at=08:00 timezone=Tokyo content=questions runs=0',
    '/daily now',
  );
  await answerPost(ana);
  await group.advance({ days: 1 });
  expect(await ana.run('/leaderboard')).toContain('\n🟦➖ **10** Ana');
  expect(await ana.run('/leaderboard week of=channel')).toContain('\n🟦 **10** Ana');
});

it('gives a star only while an answer is shared', async () => {
  for (const member of [ana, ben, cho]) await answerPost(member);
  const answer = 'I’d measure first.';
  await ana.fill('Say it in two sentences', { answer });
  await ben.fill('Say it in two sentences', { answer, audience: 'Only me' });
  await cho.fill('Say it in two sentences', { answer });
  await cho.press('Delete mine');
  expect(await ana.run('/leaderboard')).toContain('⭐ **20** Ana\n🟦 **20** Cho\n🟦 **10** Ben');
  await group.advance({ days: 7 });
  expect(await readLastWeek()).toContain('3 played, 1 shared an answer.');
});
