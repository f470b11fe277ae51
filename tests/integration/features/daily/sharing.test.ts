import { beforeEach, describe, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData, linkAccounts, play } from '../../../support/group/steps.ts';
import { FAIL_OVER, SHED_LOAD, WAIT } from '../../../support/group/written-answers.ts';

const SAY = 'Say it in two sentences';
const READ = 'Read the answers';
const REMOVE = /^Remove an answer/;
const STOP = 'Stop a member from sharing';
const ALLOW = 'Allow a member to share again';
const ADVERT = 'Buy my interview course today, and get a second free';
const BEN = `**Ben:** ${WAIT}`;

let group: TestGroup;
let ana: Member;
let ben: Member;
let max: Member;

beforeEach(async () => {
  group = await TestGroup.open();
  ana = group.join('Ana');
  ben = group.join('Ben');
  max = group.join('Max', { isModerator: true });
  await group.join('Olga', { isManager: true }).run('/daily post at=09:00 timezone=UTC content=season');
  await group.advance({ hours: 2 });
});

const write = (member: Member, answer: string, audience = 'channel') =>
  answerPost(member).then(() => member.fill(SAY, { answer, audience }));
const close = () => group.advance({ hours: 23 });
const listThread = () =>
  group.chat.messages.filter(({ channelRef, onlyFor }) => channelRef.thread && !onlyFor);
const readAnswers = () =>
  listThread()
    .slice(1)
    .map(({ blocks }) => toPlainText(blocks));
const listWaiting = () =>
  group.store.outbox.listDue(['thread-answer', 'withheld-answer', 'daily-post'], Number.MAX_SAFE_INTEGER);
const openMenu = (member: Member) => play(member, '/progress group', 'Read answers');
const exportData = async (member: Member) => group.store.learners.exportData(await member.getLearnerId());
const silencePlatform = () =>
  vi.spyOn(group.chat, 'findWriteRefusal').mockRejectedValue(new Error('Service Unavailable'));

describe('the form', () => {
  it('shares a private answer if the channel is chosen, from whichever button', async () => {
    await write(ana, FAIL_OVER, 'me');
    await ana.press(SAY);
    expect(ana.form.fields).toMatchObject([{ value: FAIL_OVER }, { value: ['me'] }]);
    expect(await ana.submit({ audience: 'channel' })).toContain('is shared with the channel');
    expect(await write(ben, WAIT)).toContain(`**Ana:** ${FAIL_OVER}`);
  });

  it('shares the earlier answer if it is left blank, but only by a deliberate choice', async () => {
    await write(ana, FAIL_OVER, 'me');
    const fields = { answer: '', audience: 'channel' };
    await ana.forge({ kind: 'submit', action: 'daily:say:post:1', fields });
    expect(ana.replyText).toContain('Only you can read');
    expect(await ana.fill(SAY, fields)).toContain('is shared with the channel');
  });

  it('opens on the answer’s present audience from an older message, and empty once it is deleted', async () => {
    await write(ana, FAIL_OVER);
    const older = ana.findControl('Edit mine');
    await ana.fill(older, { audience: 'me' });
    expect(await ana.fill(older, { answer: SHED_LOAD })).toContain('Only you can read');
    await play(ana, 'Delete mine', SAY);
    expect(ana.form.fields).toMatchObject([{ value: undefined }, { value: ['channel'] }]);
  });
});

describe('an author who can’t write in the channel', () => {
  it('keeps their answer private, and can share it once they can write again', async () => {
    group.chat.writeRefusals.set('Ana', 'muted');
    expect(await write(ana, ADVERT)).toMatch(
      /Buy my.*Only you can read.*permission to write in the channel/s,
    );
    expect(await write(ben, WAIT)).not.toContain(ADVERT);
    group.chat.writeRefusals.clear();
    expect(await ana.fill('Edit mine', { audience: 'channel' })).toContain('is shared with the channel');
  });

  it('is left out of the thread and its count, and told why', async () => {
    await write(ana, ADVERT);
    await write(ben, WAIT);
    group.chat.writeRefusals.set('Ana', 'timed-out');
    await close();
    expect(readAnswers()).toEqual([BEN]);
    expect(toPlainText(listThread()[0]!.blocks)).toMatch(/^(?!.*Ana).*One of you/s);
    expect(await ben.press(READ)).not.toContain(ADVERT);
    expect(
      ana.read().filter((one) => /didn’t post your answer.*timed you out.*Buy my/.test(one)),
    ).toHaveLength(1);
  });

  it('can’t change an answer that is already in the thread', async () => {
    await write(ana, FAIL_OVER);
    await close();
    group.chat.writeRefusals.set('Ana', 'muted');
    await ana.fill('Edit mine', { answer: ADVERT });
    await group.advance({ minutes: 2 });
    expect(ben.read().join() + (await ben.press('Previous'))).not.toContain(ADVERT);
  });

  it('doesn’t get around it by linking a second account', async () => {
    group.chat.writeRefusals.set('Ana', 'muted');
    const second = group.join('Anna');
    await linkAccounts(ana, second);
    await write(second, ADVERT);
    await write(ben, WAIT);
    await close();
    expect(readAnswers()).toEqual([BEN]);
  });
});

describe('while the platform doesn’t say who can write', () => {
  it.each([
    ['shares it afterward', undefined, true],
    ['tells a muted author afterward', 'muted', false],
  ] as const)('holds a new answer, and %s', async (_, refusal, isShared) => {
    await write(ben, WAIT);
    group.chat.writeRefusals.set('Ana', 'muted');
    const lookup = silencePlatform();
    expect(await write(ana, FAIL_OVER)).toMatch(/Fail over.*for now.*keep trying/s);
    await group.advance({ minutes: 1 });
    expect(await play(ben, '/daily', READ)).not.toContain(FAIL_OVER);
    lookup.mockResolvedValue(refusal);
    await group.advance({ minutes: 3 });
    expect(ana.read().at(-1)?.includes('didn’t post your answer')).toBe(!isShared);
    await close();
    expect(readAnswers().includes(`**Ana:** ${FAIL_OVER}`)).toBe(isShared);
  });

  it('never shares a held answer that its author has made private since', async () => {
    group.chat.writeRefusals.set('Ana', 'muted');
    const lookup = silencePlatform();
    await write(ana, FAIL_OVER);
    await ana.fill('Edit mine', { audience: 'me' });
    lookup.mockResolvedValue(undefined);
    await group.advance({ minutes: 2 });
    expect(await write(ben, WAIT)).not.toContain(FAIL_OVER);
  });

  it('closes the post, and posts each answer only once its author has been checked', async () => {
    await write(ana, ADVERT);
    await write(ben, WAIT);
    const lookup = silencePlatform();
    await close();
    expect(ben.read().join()).toContain('Closed');
    expect(readAnswers()).toEqual([]);
    lookup.mockImplementation(async (id) => (id === 'Ana' ? 'departed' : undefined));
    for (const _ of [1, 2, 3]) await group.advance({ minutes: 1 });
    expect(readAnswers()).toEqual([BEN]);
    expect(JSON.stringify(await exportData(ana))).toContain(ADVERT);
  });
});

describe('a moderator', () => {
  beforeEach(async () => {
    await write(ana, ADVERT);
    await write(max, 'Mine.', 'me');
  });

  it('removes an answer, stops its author, and allows them again when no answer is left', async () => {
    await max.choose(REMOVE, 'Ana');
    await max.press('Stop its author from sharing');
    expect(ana.read().at(-1)).toContain('stopped you from sharing');
    await ana.press('Delete mine');
    await group.advance({ days: 1 });
    expect(await write(ana, ADVERT)).toMatch(/Only you can read.*stopped you from sharing/);
    expect(await write(ben, WAIT)).not.toContain(ADVERT);
    await openMenu(max);
    await max.choose(ALLOW, 'Ana');
    await ana.fill('Edit mine', { answer: FAIL_OVER, audience: 'channel' });
    await close();
    expect(readAnswers()).toEqual([`**Ana:** ${FAIL_OVER}`, BEN]);
  });

  it('takes a stopped member’s answer out of the open question, and keeps their other work out too', async () => {
    await openMenu(max);
    await max.choose(STOP, 'Ana');
    expect(await write(ben, WAIT)).not.toContain(ADVERT);
    await expect(ana.run(`/mock start question=${ADVERT}`)).rejects.toThrow('stopped you from sharing');
    await ana.forge({ kind: 'command', name: 'leaderboard', private: true });
    await expect(ana.press('Share with channel')).rejects.toThrow('stopped you from sharing');
    await max.press('Allow sharing again');
    expect(await ana.press('Share with channel')).toContain('Shared by Ana');
  });

  it('has no say in another channel, and learns no name from a forged ID', async () => {
    const stop = async (member: Member) => `daily:stop-sharing:1:${await member.getLearnerId()}`;
    for (const intruder of [ben, max.visit({ channel: 'random' })])
      expect(await intruder.forgePress(await stop(ana))).toContain('Only an organizer');
    expect(await max.forgePress(await stop(ben))).not.toContain('Ben');
    expect(await group.store.sharingStops.list(max.channelRef)).toEqual([]);
  });

  it('reaches every stopped member, however many there are', async () => {
    for (let i = 1; i <= 26; i++)
      await group.store.sharingStops.add(await group.join(`Member ${i}`).getLearnerId(), max.channelRef, i);
    await openMenu(max);
    await max.press('More members');
    expect(await max.choose(ALLOW, 'Member 1')).toContain('can share');
  });

  it('leaves a stop that follows a linked account, is exported, and is erased', async () => {
    const older = group.join('Ben', {}, { platform: 'slack' });
    await group.store.learners.getOrCreate(older.user, 0);
    await openMenu(max);
    await max.choose(STOP, 'Ana');
    await linkAccounts(older, ana);
    expect((await exportData(older)).sharingStops).toMatchObject([{ channel: 'general' }]);
    expect(await ana.fill('Edit mine', { audience: 'channel' })).toContain('stopped you from sharing');
    await eraseData(ana);
    expect(await group.store.sharingStops.list(max.channelRef)).toEqual([]);
  });

  it('leaves no stop once the workspace has expired', async () => {
    await openMenu(max);
    await max.choose(STOP, 'Ana');
    await group.bot.workspaces!.onRemoved(max.channelRef);
    await group.store.workspaces.deleteExpired(max.channelRef, group.now);
    expect(await exportData(ana)).toHaveProperty('learners');
    expect(await exportData(ana)).not.toHaveProperty('sharingStops');
  });
});

it('cancels a deleted thread’s waiting messages as soon as one member deletes their answer', async () => {
  await write(ana, FAIL_OVER);
  await write(ben, WAIT);
  const post = group.chat.post.bind(group.chat);
  vi.spyOn(group.chat, 'post').mockImplementation((place, reply) =>
    listThread().length > 0 && place.thread
      ? Promise.reject(new Error('Gateway Timeout'))
      : post(place, reply),
  );
  await close();
  group.chat.deleteThread(listThread()[0]!.channelRef.thread!);
  expect(await ana.press('Delete mine')).not.toContain('moderator');
  expect((await listWaiting()).filter(({ messageId }) => messageId === null)).toEqual([]);
});

it('stops trying to create a thread after a day, so that no later edit opens it', {
  tags: 'slow',
}, async () => {
  const sendEdit = group.chat.edit.bind(group.chat);
  const edit = vi
    .spyOn(group.chat, 'edit')
    .mockImplementation((posted, { thread, ...reply }) => sendEdit(posted, reply));
  await write(ana, FAIL_OVER);
  await close();
  for (let i = 0; i < 54; i++) await group.advance({ minutes: 30 });
  expect(await listWaiting()).toEqual([]);
  edit.mockRestore();
  await ana.fill('Edit mine', { answer: SHED_LOAD });
  await group.advance({ minutes: 2 });
  expect(listThread()).toEqual([]);
});
