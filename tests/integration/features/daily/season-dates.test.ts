/** A season that its organizer fits to the group's interviews. */

import { readFileSync } from 'node:fs';
import { beforeEach, describe, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let mia: Member;
let ana: Member;
let ben: Member;

/** It is 10:00 on Monday, March 1, and the season waits for its organizer. */
beforeEach(async () => {
  group = await TestGroup.open({ startsAt: '2027-03-01T10:00Z' });
  mia = group.join('Mia', { isManager: true });
  [ana, ben] = [group.join('Ana'), group.join('Ben')];
  await mia.run('/setup');
  await mia.submit({ at: '09:00', timezone: 'UTC' });
});

const readChannel = () =>
  group.chat.messages
    .filter(({ onlyFor, channelRef }) => !onlyFor && !channelRef.thread && !channelRef.isDirect)
    .map(({ blocks }) => toPlainText(blocks));
const listOpenedUnits = () =>
  readChannel()
    .flatMap((shown) => /\*\*Unit (\d+)/.exec(shown)?.[1] ?? [])
    .map(Number);
const openUnits = () => play(mia, '/daily post', 'Dates and units');
const changeDate = (date: string) => openUnits().then(() => mia.fill('Date and points', { date }));
const start = (date: string) => mia.fill('Set the date', { date }).then(() => mia.press('Start the season'));

/** Both members play each Monday, which keeps the posts from pausing. */
async function passWeeks(count: number): Promise<void> {
  for (let week = 0; week < count; week++) {
    for (const member of [ana, ben]) await answerPost(member);
    await group.advance({ days: 7 });
  }
}

describe('setup', () => {
  it('asks for the date before the first post, and shows the units that fit', async () => {
    expect(readChannel()).toEqual([]);
    expect(await mia.fill('Set the date', { date: 'April 12' })).toMatch(
      inOrder(
        '6 units',
        'Mon, Apr 12',
        'ends on Sun, Apr 11',
        'Estimation and caching**, until Sun, Mar 7',
        'Consensus and locks**, until Sun, Apr 11',
      ),
    );
    expect(await mia.press('Start the season')).toContain('You’re set up');
    expect(readChannel()[0]).toContain('Unit 1 (1 of 6 this season)');
  });

  it('starts without a date if asked to, even after one was entered', async () => {
    await mia.fill('Set the date', { date: 'April 12' });
    await mia.press('Start without a date');
    expect(readChannel()[0]).toContain('Unit 1 of 13');
  });

  it('gives the same minutes as the guide', () => {
    const [, posts, marks] = /about (\d+) minutes for the posts alone, or (\d+) for/.exec(mia.replyText)!;
    expect(readFileSync('docs/guide/daily-question.md', 'utf8')).toContain(
      `about ${posts} minutes for the posts alone, or ${marks} for all five`,
    );
  });

  it('starts a whole season by itself if nobody answers', async () => {
    await group.advance({ days: 1 });
    expect(await mia.press('Start without a date')).toContain('13 units to go');
    expect(readChannel()).toEqual([expect.stringContaining('Unit 1 of 13'), expect.any(String)]);
  });

  it.each([
    ['soon', 'not a valid date'],
    ['2027-02-01', 'not in the future'],
    ['March 3', 'No unit fits'],
  ])('refuses the date %s, and changes nothing', async (date, cause) => {
    await expect(mia.fill('Set the date', { date, points: 'Right answers count' })).rejects.toThrow(cause);
    expect(await mia.press('Choose the units')).toContain('With no date');
    expect(await mia.run('/daily post')).not.toContain('right answers count');
  });

  it('offers to have right answers count, which the first post then says', async () => {
    await mia.fill('Set the date', { points: 'Right answers count' });
    await mia.press('Start the season');
    expect(readChannel()[1]).toContain('the board shows them');
    expect(await answerPost(ana, false)).toContain('5 points');
  });
});

describe('a season with a date', () => {
  it('ends with its winners and Weak spots, stops, and offers another', async () => {
    await start('in 2 weeks');
    await passWeeks(1);
    expect(readChannel().findLast((shown) => shown.includes('Unit 6'))).toMatch(
      inOrder(
        'builds on *Queues, retries and bulkheads*',
        'last unit',
        '[Study what it builds on]',
        '[Weak spots]',
      ),
    );
    expect(await ana.press('Study what it builds on')).toContain('Unit 5 of 13');
    await answerPost(ana);
    await group.advance({ days: 6 });
    const finale = readChannel().at(-1);
    expect(finale).toMatch(
      inOrder('complete', 'Ana (20 points) · Ben (10)', '[Weak spots]', '[Start another season]'),
    );
    expect(readChannel().join()).not.toContain('Play privately');
    expect(await ana.press('My season')).toContain('of the season’s 2 units');
    expect(await ana.press('Weak spots')).toMatch(/weak spots/i);
    expect(await ana.run('/progress group')).toMatch(inOrder('Failover', 'Sagas', 'has ended'));
    await group.advance({ days: 9 });
    expect(readChannel().at(-1)).toBe(finale);
    expect(await ana.run('/season')).toContain('season has ended');
    expect(await ana.run('/leaderboard season')).toMatch(/Final.*Ana · 20/s);

    await ben.run('/settings public=off');
    await group.advance({ minutes: 1 });
    expect(readChannel().find((shown) => shown.includes('complete'))).not.toContain('Ben');
    await expect(ana.press('Start another season')).rejects.toThrow('Only');
    await play(mia, 'Start another season', 'Start without a date');
    expect(listOpenedUnits()).toEqual([3, 6, 1]);
  });

  it('keeps its finished units and the organizer’s choices when its date changes', async () => {
    await mia.fill('Set the date', { date: 'in 3 weeks' });
    await mia.choose('Leave out units', /^Sagas/);
    await mia.choose('Add units', /^Rate limits/);
    await mia.press('Start the season');
    await passWeeks(1);
    expect(await changeDate('March 29')).toContain('3 units to go');
    await passWeeks(3);
    expect(listOpenedUnits()).toEqual([2, 3, 1, 10]);
    expect(readChannel().at(-1)).toContain('complete');
  });

  it('ends on an earlier date that falls between two posts', async () => {
    await start('in 6 weeks');
    await group.advance({ days: 4 });
    await changeDate('tomorrow');
    await group.advance({ days: 1 });
    expect(readChannel().slice(-2)).toEqual([
      expect.stringContaining('ends on Sat, Mar 6'),
      expect.stringContaining('complete'),
    ]);
  });

  it('tells an organizer whose pause or days off leave no more posts that it is about to end', async () => {
    await start('in 3 weeks');
    await group.advance({ days: 4 });
    const warning = /No questions are left before the last interview, so the season ends 2027-03-07/;
    expect(await mia.run('/daily pause 2027-03-20')).toMatch(warning);
    expect(await mia.run('/daily resume')).toContain('next question will be posted 2027-03-08');
    expect(await mia.run('/daily post off=2027-03-08..2027-03-19')).toMatch(warning);
  });

  it('doesn’t take a day that has just passed for next year’s', async () => {
    await expect(mia.fill('Set the date', { date: 'Feb 20' })).rejects.toThrow(
      'February 20, 2027 is not in the future',
    );
    await expect(mia.fill('Set the date', { date: 'Dec 20' })).rejects.toThrow(
      'December 20, 2026 is not in the future',
    );
    expect(await mia.fill('Set the date', { date: 'Feb 20, 2028' })).toContain('13 units');
  });

  it('names the units that days off, a pause or a restart would cost', async () => {
    await start('in 4 weeks');
    expect(await mia.run('/daily post off=2027-03-15..2027-03-19')).toMatch(
      /no longer has time for \*Idempotency/,
    );
    expect(await mia.run('/daily post at=08:00')).not.toContain('no longer has time');
    expect(await mia.run('/daily pause 2027-03-22')).toMatch(/no longer has time for .*Sagas/);
    await openUnits();
    expect(await mia.press('Restart the season')).toMatch(
      inOrder('keeps its date', 'only *Failover', '[Restart it]'),
    );
  });

  it.each([
    ['in 20 weeks', 0, 'It keeps its date, which leaves time for every unit.\n[Restart from unit 1]'],
    ['in 1 week', 5, 'It keeps its date, which leaves no time for a unit.'],
  ])('says what a restart leaves time for, with a date %s, after %i days', async (date, days, outcome) => {
    await start(date);
    await group.advance({ days });
    await openUnits();
    expect(await mia.press('Restart the season')).toContain(outcome);
  });

  it('tells the channel when its date changes', async () => {
    await start('in 2 weeks');
    await changeDate('in 4 weeks');
    await changeDate('2027-03-29');
    await group.advance({ minutes: 1 });
    expect(readChannel().filter((shown) => shown.includes('date has changed'))).toEqual([
      'The season’s date has changed. It has 4 units to go, and ends on Sun, Mar 28.',
    ]);
  });

  it('takes no new date once it has ended, and offers another season', async () => {
    await start('in 1 week');
    await openUnits();
    const button = mia.findControl('Date and points');
    await passWeeks(1);
    await expect(mia.fill(button, { date: 'in 3 weeks' })).rejects.toThrow('Start another season');
    expect(await mia.press('Dates and units')).toBe('The season has ended.\n[Start another season]');
  });

  it('goes on for good once its date is removed', async () => {
    await start('in 1 week');
    await changeDate('');
    await passWeeks(1);
    expect(listOpenedUnits()).toEqual([3, 1]);
  });

  it('is replaced by a new one if its date passes while it is stopped', async () => {
    await start('in 2 weeks');
    await play(mia, '/daily stop', 'Stop daily questions');
    await group.advance({ days: 21 });
    await mia.run('/setup');
    expect(await mia.submit({ at: '09:00', timezone: 'UTC' })).toContain('last interview?');
  });

  it('is what a member’s progress counts, unless they have a plan, and keeps the other units open', async () => {
    await start('in 4 weeks');
    expect(await ana.run('/progress')).toMatch(/^(?!.*Rate limits).*of the season’s 4 units.*Sagas/s);
    await ana.run('/season');
    expect(await ana.choose('Go to a unit', 'rate-limits')).toContain('[Questions]');
    await ben.callEndpoint('plan/save', { interviewDate: 'in 12 weeks', level: 4, hoursPerWeek: 6 });
    expect(await ben.run('/progress')).toMatch(/of your plan.*Rate limits/s);
  });
});

describe('without a date', () => {
  it('leaves out the first unit and one that is under way, and neither comes back', async () => {
    await mia.press('Choose the units');
    await mia.choose('Leave out units', /^Estimation/, /^Failover/);
    await mia.press('Start the season');
    await openUnits();
    await mia.choose('Leave out units', /^Rate limits/);
    await passWeeks(2);
    expect(listOpenedUnits()).toEqual([2, 4, 5, 6]);
  });

  it('keeps at least one unit, and refuses a menu that is out of date', async () => {
    await mia.press('Choose the units');
    const menu = mia.findControl('Leave out units');
    await expect(mia.choose(menu, ...menu.options!.map(({ value }) => value))).rejects.toThrow(
      'at least one unit',
    );
    await mia.choose(menu, 'sagas');
    await expect(mia.choose(menu, 'sagas')).rejects.toThrow('have changed');
  });
});
