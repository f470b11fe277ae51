import { beforeEach, describe, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { loadExposure } from '../../../../src/features/season/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { fullBank, type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { play } from '../../../support/group/steps.ts';

let group: TestGroup;
let mia: Member;
let ana: Member;

// The first post is on Monday, January 4.
beforeEach(async () => {
  group = await openSampleGroup({ bank: fullBank, platform: 'discord', startsAt: '2027-01-04T09:00Z' });
  [mia, ana] = [group.join('Mia', { isManager: true }), group.join('Ana')];
  await play(mia, '/daily post at=09:00 content=season', '/daily now');
});

describe('/season', () => {
  it('gives a chosen unit its number in the syllabus', async () => {
    await mia.press('Dates and units');
    await mia.choose('Choose the next unit', listUnits()[7]!.id);
    await group.advance({ days: 7 });
    expect(await ana.run('/season')).toMatch(inOrder('Unit 8 of', 'Your group is on unit 8,'));
  });

  it('allows for holidays, and says when a pause ends', async () => {
    await mia.run('/daily post off=2027-01-05,2027-01-06,2027-01-07');
    expect(await ana.run('/season')).toContain('until Sun, Jan 17');
    await mia.run('/daily pause until=2027-02-01');
    await group.advance({ days: 8 });
    expect(await ana.run('/season')).toMatch(inOrder('paused at unit 1', 'resumes on Mon, Feb 1'));
    expect(await mia.run('/setup schedules')).toContain('The season is paused');
    await group.advance({ days: 20 });
    expect(await ana.run('/season')).toContain('until Sun, Feb 7');
  });

  it('offers to resume a season that nobody played, which keeps its reservations', async () => {
    await group.advance({ days: 9 });
    const { reservedProblemIds } = await loadExposure({ scope: 'discord:T1' }, group.services, group.now);
    expect(reservedProblemIds.size).toBe(listUnits().length - 1);
    expect(await ana.visit({ channel: 'random' }).run('/season')).not.toContain('[Resume]');
    expect(await ana.run('/season')).toMatch(
      inOrder('paused at unit 2', '[Resume]', '0 of 5 answered, 3 still to be posted'),
    );
    expect(await play(ana, 'Resume', '/season')).toContain('Your group is on unit 2');
  });

  it('says whose season it shows in a server without one', async () => {
    await ana.run('/help');
    expect(await group.join('Ana', {}, { workspaceId: 'T2' }).run('/season')).toContain(
      'There is no season here. Your other group is on unit 1',
    );
    expect(await ana.openDirectMessages().run('/season')).toContain('Your group is on unit 1');
  });
});

it('tells the old channel once where the season went', async () => {
  await play(
    mia.visit({ channel: 'study' }),
    '/daily post at=09:00',
    'Move the season here',
    'Move the season here',
  );
  expect(
    ana.messages.map(({ blocks }) => toPlainText(blocks)).filter((text) => text.includes('has moved')),
  ).toEqual([expect.stringContaining('study')]);
});

it('brings the season back to the channel in which it is restarted', async () => {
  await mia.press('Dates and units');
  await play(mia.visit({ channel: 'study' }), '/daily post at=09:00', 'Move the season here');
  await play(mia, 'Restart the season', 'Restart from unit 1');
  await group.advance({ days: 1 });
  expect(ana.read().at(-2)).toContain('Unit 1 of');
  expect(ana.visit({ channel: 'study' }).read().at(-1)).toContain('has moved');
});
