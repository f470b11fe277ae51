/** The pool for weekly pairs, and a booking's place to meet. */

import { range } from 'es-toolkit';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import type { ChatMessage } from '../../../support/group/chat.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData, play } from '../../../support/group/steps.ts';

const LINK = 'https://meet.example/abc-def';
let group: TestGroup;
let mia: Member;

/** It is 10:00 on Monday, March 1, and the first unit has opened. */
async function openGroup(platform: 'slack' | 'discord' = 'slack') {
  group = await TestGroup.open({ platform, startsAt: '2027-03-01T10:00Z' });
  mia = group.join('Mia', { isManager: true });
  await play(mia, '/daily post at=09:00 timezone=UTC', '/daily now');
}
beforeEach(() => openGroup());

const listPublic = () =>
  group.chat.messages.filter(({ onlyFor, channelRef }) => !onlyFor && !channelRef.isDirect);
const read = (message?: ChatMessage) => toPlainText(message?.blocks ?? []);
const listPairings = () => listPublic().filter((one) => read(one).includes('interview pairs'));
const listPairs = (message = listPairings().at(-1)) =>
  [...read(message).matchAll(/^- (\w+) and (\w+)$/gm)].map(([, a, b]) => [a!, b!].sort());
const listDirect = ({ user }: Member) =>
  group.chat.directMessages.filter(({ person }) => person.id === user.id);
const readDirect = (member: Member) => toPlainText(listDirect(member).flatMap(({ reply }) => reply.blocks));
const readFiles = (blocks: ChatMessage['blocks']) =>
  blocks
    .flatMap((one) => (one.kind === 'file' ? Buffer.from(one.bytes).toString().replaceAll('\r\n ', '') : []))
    .join();

async function joinPool(...names: string[]): Promise<Member[]> {
  const members = names.map((name) => group.join(name));
  for (const member of members) await member.press('Pair me every week');
  return members;
}

async function passWeek(...responding: Member[]): Promise<void> {
  await answerPost(mia);
  await group.advance({ days: 7 });
  for (const member of responding) await member.press('My pair');
}

describe('the pool', () => {
  it('pairs eight members for four weeks without a repeat, in one message each week', async () => {
    const members = await joinPool(...range(8).map((n) => `M${n}`));
    await group.advance({ minutes: 5 });
    expect(listPairings()).toEqual([]);
    for (const _ of range(4)) await passWeek(...members);
    expect(listPairings().map(({ notified }) => notified.length)).toEqual([8, 8, 8, 8]);
    expect(new Set(listPairings().flatMap((one) => listPairs(one).map(String))).size).toBe(16);
    expect(await group.store.lobbies.listUnfinished()).toEqual([]);
  });

  it('gives each member of an odd group two partners in turn', async () => {
    const members = await joinPool('Ana', 'Ben', 'Cy');
    const doubled = [];
    for (const _ of range(3)) {
      await passWeek(...members);
      doubled.push(
        ...members.filter(({ replyText }) => replyText.includes('two partners')).map(({ user }) => user.id),
      );
    }
    expect(doubled.sort()).toEqual(['Ana', 'Ben', 'Cy']);
    expect(listPairings().map(({ notified }) => notified.length)).toEqual([3, 3, 3]);
  });

  it('tells a member who is alone, in the channel if they take no direct messages', async () => {
    const [ana] = await joinPool('Ana');
    await passWeek();
    expect(readDirect(ana!)).toContain('nobody to pair you with');
    group.chat.usersBlockingDms.add('Ana');
    await passWeek();
    expect(listPublic().filter((one) => read(one).includes('nobody to pair'))).toMatchObject([
      { notified: ['Ana'] },
    ]);
    expect(listPairings()).toEqual([]);
  });

  it('drops a member who ignores two pairings in a row, and lets them return from the notice', async () => {
    await openGroup('discord');
    const [ana, ...others] = await joinPool('Ana', 'Ben', 'Cy', 'Di');
    await passWeek(...others);
    await passWeek(ana!, ...others);
    await passWeek(...others);
    await passWeek(...others);
    expect(listPairs().flat()).toContain('Ana');
    await passWeek(...others);
    expect(listPairs().flat()).not.toContain('Ana');
    expect(await ana!.press('Pair me every week', 'stopped pairing you')).toContain('You’re in');
    await passWeek();
    expect(listPairs().flat()).toContain('Ana');
  });

  it('counts using the pair’s card as a response', async () => {
    const [ana, ben] = await joinPool('Ana', 'Ben');
    await passWeek();
    await passWeek(ana!);
    await ana!.fill('Propose a time');
    await ben!.press('Accept');
    await passWeek();
    expect(listPairings()).toHaveLength(3);
  });

  it('counts leading the interview as a response', async () => {
    const [ana, ben] = await joinPool('Ana', 'Ben');
    await passWeek();
    await passWeek(ana!);
    await ana!.press('Start now');
    await ben!.say('Tell me about the scale.');
    await ana!.run('/mock end');
    await passWeek();
    expect(listPairings()).toHaveLength(3);
  });

  it('pairs nobody who is hidden, has left, can’t write or has stopped', async () => {
    const [, , hidden, , , stopped] = await joinPool('Ana', 'Ben', 'Hidden', 'Left', 'Muted', 'Stopped');
    await hidden!.run('/settings public=off');
    await expect(hidden!.press('Pair me every week')).rejects.toThrow('you’re hidden');
    group.chat.writeRefusals.set('Left', 'departed').set('Muted', 'muted');
    await play(stopped!, '/settings', 'Stop pairing me');
    await passWeek();
    expect(listPairs()).toEqual([['Ana', 'Ben']]);
    expect(await stopped!.run('/settings')).toContain('[Pair me every week]');
  });

  it('waits for a platform that can’t say who may write', async () => {
    await joinPool('Ana', 'Ben');
    await group.advance({ days: 6, hours: 23 });
    const check = vi.spyOn(group.chat, 'findWriteRefusal').mockRejectedValue(new Error('Unavailable'));
    await group.advance({ minutes: 40 });
    expect(group.errors.splice(0).length).toBeGreaterThan(0);
    check.mockRestore();
    await group.advance({ minutes: 1 });
    expect(listPairs()).toEqual([['Ana', 'Ben']]);
  });

  it('goes on without the one member whom the platform can’t check', async () => {
    await joinPool('Ana', 'Ben', 'Cy');
    vi.spyOn(group.chat, 'findWriteRefusal').mockImplementation(async (id) =>
      id === 'Cy' ? Promise.reject(new Error('Unavailable')) : undefined,
    );
    await passWeek();
    group.errors.splice(0);
    expect(listPairs()).toEqual([['Ana', 'Ben']]);
  });

  it('removes a pair from the message when one of them erases their data, and tells the other', async () => {
    const members = await joinPool('Ana', 'Ben', 'Cy', 'Di');
    await passWeek();
    const partner = listPairs().find((pair) => pair.includes('Ana'))![1];
    await members[0]!.run('/privacy export');
    expect(Object.keys(JSON.parse(members[0]!.readFile('.json')).tables)).toEqual(
      expect.arrayContaining(['pairingPool', 'pairSeats']),
    );
    await eraseData(members[0]!);
    await group.advance({ minutes: 1 });
    expect(read(listPairings()[0])).not.toContain('Ana');
    expect(listPairs()).toHaveLength(1);
    expect(await members.find(({ user }) => user.id === partner)!.press('My pair')).toMatch(
      inOrder('no longer taking part', '[Interview each other]'),
    );
  });

  it('says at once that a card reached nobody, and offers the pool', async () => {
    const ana = group.join('Ana');
    expect(await ana.press('Interview each other')).toMatch(
      inOrder('had nobody to ask', '[Pair me every week]'),
    );
    await play(ana, 'More', 'Cancel');
    await answerPost(mia);
    expect(await ana.press('Interview each other')).not.toContain('nobody to ask');
  });
});

describe('a pair', () => {
  let ana: Member;
  let ben: Member;
  async function formPair() {
    [ana, ben] = (await joinPool('Ana', 'Ben')) as [Member, Member];
    await ben.run('/settings timezone=Asia/Kolkata');
    await passWeek(ana);
  }
  beforeEach(formPair);

  it('books in four steps, and has no card before the proposal', async () => {
    expect(ana.replyText).toContain(
      'Your partner is **Ben**. It’s 15:30 on Mon, Mar 8 for them (Kolkata time).',
    );
    const before = listPublic().length;
    await expect(ana.fill('Propose a time', { time: 'whenever' })).rejects.toThrow();
    await expect(ana.fill('Propose a time', { link: 'my usual room' })).rejects.toThrow(
      'can’t read that as a link',
    );
    expect(listPublic()).toHaveLength(before);
    await ana.fill('Propose a time');
    expect(
      listPublic()
        .slice(before)
        .flatMap(({ notified }) => notified),
    ).toEqual(['Ben']);
    expect(await ben.press('Accept')).toMatch(
      inOrder('**Ana** and **Ben** will interview each other', 'Booked for'),
    );
    expect(await ben.run('/mock status')).toMatch(
      inOrder('card is in #general', 'Booked for', '[Propose a time]'),
    );
  });

  it('shares one card if both propose, and can start without a time', async () => {
    await ben.press('My pair');
    const start = ben.findControl('Start now');
    await ana.fill('Propose a time');
    expect(await ben.press(start)).toContain('The interview has started');
    expect(await group.store.lobbies.listUnfinished()).toMatchObject([
      { stage: 'started', learner: await ben.getLearnerId() },
    ]);
  });

  it('gives the link to its participants, and to the channel only a button', async () => {
    await openGroup('discord');
    await formPair();
    await ana.choose('Select your local time', 'UTC');
    group.chat.usersBlockingDms.add('Ben');
    await ana.fill('Propose a time', { link: '<meet.example/abc-def>' });
    await ben.press('Accept');
    expect(readFiles(listDirect(ana)[0]!.reply.blocks)).toContain(`LOCATION:${LINK}`);
    expect(await ben.press('Where to meet', 'is booked for')).toContain(LINK);
    expect(readFiles(ben.reply!.blocks)).toContain(`LOCATION:${LINK}`);
    await group.advance({ days: 1, hours: 8 });
    expect(readDirect(ana)).toMatch(inOrder('is booked', LINK, 'Reminder', LINK));
    expect(await ana.press('Where to meet', 'time to start')).toContain(LINK);
    await expect(mia.press('Where to meet')).rejects.toThrow('You aren’t on this card');
    const shown = listPublic().flatMap(({ reply, edits }) =>
      [reply, ...edits].flatMap(({ blocks }) => blocks),
    );
    expect(`${toPlainText(shown)}${readFiles(shown)}`).not.toContain('meet.example');
  });

  it('remembers a link for next time, and keeps it through a counterproposal and a restart', async () => {
    await ana.fill('Propose a time', { link: LINK });
    await ben.press('Propose a time');
    expect(await ben.fill('Choose a time', { time: '20:00' })).toContain(LINK);
    const forgetful = {
      kind: 'submit',
      action: 'mock:lobby-propose:1:UTC',
      fields: { day: '2027-03-10', time: '11:00' },
    };
    expect(toPlainText((await ben.forge(forgetful))!.blocks)).toContain(LINK);
    await passWeek(ana, ben);
    const readLink = async (member: Member) => {
      await member.press('Propose a time', 'Your partner');
      return member.form.fields.find(({ name }) => name === 'link')!.value;
    };
    expect([await readLink(ana), await readLink(ben)]).toEqual([LINK, undefined]);
  });

  it('updates the calendars when only the link changes, and erases it with whoever gave it', async () => {
    await ana.fill('Propose a time', { day: '2027-03-12', time: '12:00' });
    await ben.press('Accept');
    await ana.press('Propose a time', 'Booked for');
    expect(await ana.fill('Choose a time', { link: LINK })).toContain('It’s booked for 2027-03-12 12:00');
    expect(readFiles(listDirect(ben).at(-1)!.reply.blocks)).toMatch(inOrder('SEQUENCE:2', LINK));
    await eraseData(ana);
    expect(JSON.stringify(await group.store.lobbies.listUnfinished())).not.toContain(LINK);
  });

  it('keeps a link that the partner gave while the form was open', async () => {
    await ana.fill('Propose a time');
    await play(ben, 'Propose a time', 'Choose a time');
    await ana.press('Propose a time', 'will interview');
    await ana.fill('Choose a time', { link: LINK });
    expect(await ben.submit({ time: '20:00' })).toContain(LINK);
  });

  it('opens no card with a partner who has since left', async () => {
    group.chat.writeRefusals.set('Ben', 'departed');
    await expect(ana.fill('Propose a time')).rejects.toThrow('no longer taking part');
  });

  it('takes a voice channel on Discord in place of the link', async () => {
    await openGroup('discord');
    await formPair();
    await ana.choose('Select your local time', 'UTC');
    await expect(ana.fill('Propose a time', { link: LINK, voice: '42' })).rejects.toThrow('not both');
    await ana.fill('Propose a time', { link: LINK });
    await ben.press('Propose a time');
    expect(await ben.fill('Choose a time', { voice: '42' })).toContain('**Where to meet:** #42');
  });
});
