import { afterEach, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { listUnits } from '../../../../src/content/syllabus.ts';
import mock from '../../../../src/features/interview/commands/index.ts';
import { createGroupMember, type GroupMember, TestStudyGroup } from '../../../support/group.ts';
import { expectRejection, inOrder } from '../../../support/replies.ts';

const [ana, ben, cho] = [createGroupMember('Ana'), createGroupMember('Ben'), createGroupMember('Cho')];
const TOMORROW = Date.parse('2026-12-18T18:00:00Z');
let group: TestStudyGroup;
beforeEach(async () => {
  group = await TestStudyGroup.open([mock]);
});
afterEach(() => expect(group.site.errors).toEqual([]));

const press = (member: GroupMember, action: string) =>
  group.attempt(member, { kind: 'press', action: `mock:${action}` });
const propose = (member: GroupMember, time = '10am', day = '2026-12-18') =>
  group.attempt(member, {
    kind: 'submit',
    action: 'mock:lobby-propose:1:America/Los_Angeles',
    fields: { day, time },
  });
const loadLobby = async (id = 1) => (await group.site.store.lobbies.get(id))!;
const listPosts = (channel: string) =>
  group.platform.posts.filter(({ channelRef }) => channelRef.channel === channel);
const readPosts = (channel = 'general') =>
  listPosts(channel).map(({ reply, edits }) => toPlainText((edits.at(-1) ?? reply).blocks));
const readCalendars = (name: string) =>
  listPosts(`@${name}`).flatMap(({ reply }) =>
    reply.blocks.flatMap((block) => (block.kind === 'file' ? Buffer.from(block.bytes).toString() : [])),
  );

async function pairUp(...members: GroupMember[]) {
  for (const member of members) await press(member, 'lobby:autocomplete');
}

async function book() {
  await pairUp(ana, ben);
  await propose(ben);
  await press(ana, `lobby-accept:1:${TOMORROW}`);
}

it('makes two pairs and one waiting card of five members, and tells whoever was waiting', async () => {
  await Promise.all(['A', 'B', 'C', 'D', 'E', 'E', 'B'].map((name) => pairUp(createGroupMember(name))));
  expect((await group.site.store.lobbies.listOpen()).map(({ interviewers }) => interviewers.length)).toEqual([
    1, 1, 0,
  ]);
  expect(readPosts().filter((post) => /^@\w\n.*has joined/.test(post))).toHaveLength(2);
  expect(readPosts().filter((post) => post.includes('[Join]'))).toHaveLength(3);
});

it('gives the unit’s problem only to a candidate who hasn’t seen it', async () => {
  await pairUp(ana, ben);
  expectRejection(await press(ben, 'lobby-start:1'), 'Propose a time');
  await press(ana, 'lobby-start:1');
  await pairUp(ben);
  expect((await loadLobby()).setup.problem).toBe('autocomplete');
  expect((await loadLobby(2)).setup.problem).not.toBe('autocomplete');
  await press(cho, 'book:autocomplete');
  expectRejection(await press(ana, 'lobby-join:3'), 'being interviewed');
});

it.each([2, 3])('suggests the Amazon round in every third unit: %i', async (number) => {
  await press(ana, `lobby:${listUnits()[number - 1]!.secondProblem}`);
  expect(readPosts()[0]!.includes('try the Amazon round')).toBe(number === 3);
});

it('books, reminds and calls two members, one without direct messages, and closes if nobody starts', async () => {
  group.platform.usersBlockingDms.add('Ben');
  await book();
  expect(readCalendars('Ana')).toEqual([
    expect.stringMatching(inOrder('20261218T180000Z', '20261218T200000Z')),
  ]);
  await group.advanceMinutes(23 * 60);
  expect(readPosts().at(-1)).toMatch(inOrder('@Ben', 'Reminder', 'Prep sheet'));
  expect(readPosts('@Ana').at(-1)).not.toContain('Prep sheet');
  await group.advanceMinutes(60);
  expect(readPosts().at(-1)).toMatch(inOrder('@Ana', '@Ben', 'time to start'));
  expect(group.platform.posts.at(-1)!.channelRef.thread).toBeDefined();
  await group.advanceMinutes(120);
  expect(readPosts().at(-1)).toContain('has closed');
  expect(readPosts('@Ana').at(-1)).toContain('didn’t start');
  await group.advanceMinutes(8 * 24 * 60);
  expect(await loadLobby()).toBeUndefined();
});

it('keeps an agreed time until the other side accepts the latest proposal', async () => {
  await book();
  expectRejection(await propose(ana, '9am', '2026-12-17'), 'past');
  for (const time of ['11am', '12:00']) await propose(ana, time);
  const latest = TOMORROW + 7_200_000;
  expectRejection(await press(ben, `lobby-accept:1:${TOMORROW + 3_600_000}`), 'no longer');
  expectRejection(await press(ana, `lobby-accept:1:${latest}`), 'An interviewer');
  expect((await loadLobby()).startsAt).toBe(TOMORROW);
  await press(ben, `lobby-accept:1:${latest}`);
  const [first, second] = readCalendars('Ben');
  expect(second).toMatch(inOrder(/UID:\S+/.exec(first!)![0], 'SEQUENCE:2', 'DTSTART:20261218T200000Z'));
});

it('refuses a skipped hour, and books at once for a candidate who is alone', async () => {
  group.now = Date.UTC(2027, 2, 10);
  await press(ana, 'book:chat');
  expectRejection(await propose(ana, '02:30', '2027-03-14'), 'daylight saving');
  await propose(ana, '10am', '2027-03-20');
  await group.advanceMinutes(8 * 24 * 60);
  await press(ben, 'lobby-join:1');
  for (const name of ['Ana', 'Ben'])
    expect(readCalendars(name)).toEqual([expect.stringContaining('20270320T170000Z')]);
});

it('keeps the card when an interviewer leaves, and cancels it when the bot can’t post', async () => {
  await book();
  await press(createGroupMember('Ben', {}, { channel: '@Ben', isDirect: true }), 'lobby-withdraw:1');
  expect(readPosts().at(-1)).toMatch(inOrder('@Ana', 'has left', 'has scheduled', 'Booked for'));
  group.platform.blockedChannels.set('general', 'The channel is archived.');
  for (const minutes of [24 * 60, 1]) await group.advanceMinutes(minutes);
  for (const name of ['Ana', 'Ben']) expect(readCalendars(name).at(-1)).toContain('METHOD:CANCEL');
});

it('tells whoever loses a seat, remembers the level, and expires without a tick', async () => {
  await group.perform(ana, '/mock start');
  for (const member of [ben, cho]) await press(member, 'lobby-join:1');
  await group.perform(ana, 'mock:lobby-level', { values: ['4'] });
  expect(await group.perform(ana, 'mock:lobby-round', { values: ['behavioral'] })).toContain('one seat');
  expect(readPosts('@Cho').join()).toContain('no longer have a seat');
  expectRejection(await press(cho, 'lobby-join:1'), 'full');
  group.now += 30 * 86_400_000;
  expectRejection(await press(ana, 'lobby-start:1'), 'expired');
  expect(await group.perform(ana, '/mock start')).toContain('Level: Senior');
});

it('swaps roles again after the first card for it was canceled', async () => {
  await group.startInterview(ana, 'chat', ben);
  await group.perform(ana, '/mock end');
  const { channelRef } = (await group.site.store.interviews.get(1))!;
  const swap = () => press({ ...ben, channelRef }, 'swap-roles:1');
  await swap();
  expectRejection(await swap(), 'already has a candidate');
  await press(ben, 'lobby-leave:2');
  expect(toPlainText((await swap())!.blocks)).toContain('is setting up');
});

it('never gives an erased interview’s ID to another', async () => {
  await group.startInterview(ana, 'chat', ben);
  await group.site.store.learners.erase(await group.getLearnerId(ana));
  await group.startInterview(cho, 'chat', ben);
  expectRejection(await press(ben, 'next:1'), 'no longer exists');
});
