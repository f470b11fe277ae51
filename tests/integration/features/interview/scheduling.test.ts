import { beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { eraseData, play, startInterview } from '../../../support/group/steps.ts';

const TOMORROW = Date.parse('2026-12-18T18:00:00Z');
let group: TestGroup;
let ana: Member;
let ben: Member;
let cho: Member;
beforeEach(async () => {
  group = await openSampleGroup({ timezone: 'America/Los_Angeles' });
  [ana, ben, cho] = [group.join('Ana'), group.join('Ben'), group.join('Cho')];
});

async function propose(member: Member, time = '10am', day = '2026-12-18') {
  await member.press('Propose a time');
  return member.fill('Choose a time', { day, time });
}

const loadLobby = async (id = 1) => (await group.store.lobbies.get(id))!;
const listPosts = (channel: string) =>
  group.chat.messages.filter(({ channelRef, onlyFor }) => !onlyFor && channelRef.channel === channel);
const readPosts = (channel = 'general') => listPosts(channel).map(({ blocks }) => toPlainText(blocks));
const readCalendars = (name: string) =>
  listPosts(`@${name}`).flatMap(({ reply }) =>
    reply.blocks.flatMap((block) => (block.kind === 'file' ? Buffer.from(block.bytes).toString() : [])),
  );

async function pairUp(...members: Member[]) {
  for (const member of members) await play(member, '/season', 'Interview in this channel');
}

async function book() {
  await pairUp(ana, ben);
  await propose(ben);
  await ana.press('Accept');
}

it('makes two pairs and one waiting card of five members, and tells whoever was waiting', async () => {
  await Promise.all(['A', 'B', 'C', 'D', 'E', 'E', 'B'].map((name) => pairUp(group.join(name))));
  expect((await group.store.lobbies.listOpen()).map(({ interviewers }) => interviewers.length)).toEqual([
    1, 1, 0,
  ]);
  expect(readPosts().filter((post) => /^@\w\n.*has joined/.test(post))).toHaveLength(2);
  expect(readPosts().filter((post) => post.includes('[Join]'))).toHaveLength(1);
});

it('gives the unit’s problem only to a candidate who hasn’t seen it', async () => {
  await pairUp(ana, ben);
  await ana.press('Start');
  await ben.say('Let’s begin.');
  await pairUp(ben);
  expect((await loadLobby()).setup.problem).toBe('autocomplete');
  expect((await loadLobby(2)).setup.problem).not.toBe('autocomplete');
  await cho.run('/mock start autocomplete');
  await expect(ana.press('Join')).rejects.toThrow('being interviewed');
});

it.each([2, 3])('defaults to the Amazon round in every third unit: %i', async (number) => {
  await ana.run('/season');
  await ana.choose('Go to a unit', listUnits()[number - 1]!.id);
  await ana.press('Interview in this channel');
  expect(readPosts()[0]!.includes('Amazon round')).toBe(number === 3);
});

it('books, reminds and calls two members, one without direct messages, and closes if nobody starts', async () => {
  group.chat.usersBlockingDms.add('Ben');
  await book();
  expect(readCalendars('Ana')).toEqual([
    expect.stringMatching(inOrder('20261218T180000Z', '20261218T200000Z')),
  ]);
  await group.advance({ hours: 23 });
  expect(readPosts().at(-1)).toMatch(inOrder('@Ben', 'Reminder', 'Prep sheet'));
  expect(readPosts('@Ana').at(-1)).toContain('Reminder');
  await group.advance({ minutes: 60 });
  expect(readPosts().at(-1)).toMatch(inOrder('@Ana', '@Ben', 'time to start'));
  expect(group.chat.posts.at(-1)!.channelRef.thread).toBeDefined();
  await group.advance({ minutes: 120 });
  expect(readPosts().at(-1)).toMatch(inOrder('@Ben', 'didn’t start'));
  expect(readPosts('@Ana').at(-1)).toContain('didn’t start');
  await group.advance({ days: 8 });
  expect(await loadLobby()).toBeUndefined();
});

it('keeps an agreed time until the other side accepts the latest proposal', async () => {
  await book();
  await expect(propose(ana, '9am', '2026-12-17')).rejects.toThrow('past');
  await propose(ana, '11am');
  const acceptEarlier = ben.findControl('Accept');
  await propose(ana, '12:00');
  await expect(ben.press(acceptEarlier)).rejects.toThrow('no longer');
  await expect(ana.press('Accept')).rejects.toThrow('Your partner');
  expect((await loadLobby()).startsAt).toBe(TOMORROW);
  await ben.press('Accept');
  const [first, second] = readCalendars('Ben');
  expect(second).toMatch(inOrder(/UID:\S+/.exec(first!)![0], 'SEQUENCE:2', 'DTSTART:20261218T200000Z'));
});

it('refuses a skipped hour, and books at once for a candidate who is alone', async () => {
  group.now = Date.UTC(2027, 2, 10);
  await ana.run('/mock start chat');
  await expect(propose(ana, '02:30', '2027-03-14')).rejects.toThrow('daylight saving');
  await propose(ana, '10am', '2027-03-20');
  await group.advance({ days: 8 });
  await ben.press('Join');
  for (const name of ['Ana', 'Ben'])
    expect(readCalendars(name)).toEqual([expect.stringContaining('20270320T170000Z')]);
});

it('keeps the card when an interviewer leaves, and cancels it when the bot can’t post', async () => {
  await book();
  await ben.openDirectMessages().press('I can’t attend');
  expect(readPosts().at(-1)).toMatch(inOrder('@Ana', 'has left'));
  expect(readPosts()[0]).toMatch(inOrder('has scheduled', 'Booked for'));
  group.chat.blockedChannels.set('general', 'The channel is archived.');
  for (const minutes of [24 * 60, 1]) await group.advance({ minutes });
  for (const name of ['Ana', 'Ben']) expect(readCalendars(name).at(-1)).toContain('METHOD:CANCEL');
});

it('tells whoever loses a seat, remembers the level, and expires without a tick', async () => {
  await ana.run('/mock start');
  for (const member of [ben, cho]) await member.press('Join');
  await ana.press('More');
  await ana.choose(/^Level/, '3');
  expect(await ana.choose(/^Round/, 'behavioral')).not.toContain('Cho');
  expect(readPosts('@Cho').join()).toContain('no longer have a seat');
  expect(await cho.press('More')).toContain('full');
  group.now += 30 * 86_400_000;
  await expect(ana.press('Start')).rejects.toThrow('expired');
  expect(await ana.run('/mock start')).toContain('SDE II level');
});

it('swaps roles again after the first card for it was canceled', async () => {
  await startInterview(ana, 'chat', ben);
  await ana.run('/mock end');
  const button = ben.findControl('Swap roles');
  const swap = () => ben.press(button);
  await swap();
  await ben.press('More', 'has the next turn');
  expect(await ben.press('Cancel')).toContain('has closed');
  expect(await swap()).toContain('has the next turn');
});

it('never gives an erased interview’s ID to another', async () => {
  await startInterview(ana, 'chat', ben);
  const next = ben.findControl('Next topic');
  await eraseData(ana);
  await startInterview(cho, 'chat', ben);
  await expect(ben.press(next)).rejects.toThrow('no longer exists');
});
