import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, expect, it, vi } from 'vitest';
import { getListedDesign } from '../../support/app/interviews.ts';
import { type Member, TestGroup } from '../../support/group/index.ts';
import { play } from '../../support/group/steps.ts';

const ADVERT = 'Buy my interview course';
const START = '/mock start problem=ticket-sales';
const WHY = /permission to write in the channel/;

let group: TestGroup;
let ana: Member;
let ben: Member;

beforeEach(async () => {
  group = await TestGroup.open();
  ana = group.join('Ana');
  ben = group.join('Ben');
});

const mute = () => group.chat.writeRefusals.set('Ana', 'muted');

it('answers a muted member’s command in private, and asks the platform nothing about anyone else', async () => {
  const lookup = vi.spyOn(group.chat, 'findWriteRefusal');
  await ben.run('/leaderboard');
  expect(lookup).not.toHaveBeenCalled();
  const before = ben.read();
  mute();
  expect(await ana.run('/leaderboard')).toMatch(WHY);
  expect(ben.read()).toEqual(before);
});

it('shares nothing for a muted member, and keeps the button for later [AUTH-16]', async () => {
  await ana.forge({ kind: 'command', name: 'leaderboard', private: true });
  mute();
  await expect(ana.press('Share with channel')).rejects.toThrow(WHY);
  const elsewhere = ana.openDirectMessages();
  expect(await elsewhere.forgePress(ana.findControl('Share with channel').action)).toMatch(WHY);
  expect(ben.read()).toEqual([]);
  group.chat.writeRefusals.clear();
  await ana.press('Share with channel');
  expect(ben.read().join()).toContain('Shared by Ana');
});

it('shares a reply even if the platform is slow to say who may write', { tags: 'slow' }, async () => {
  await ana.forge({ kind: 'command', name: 'leaderboard', private: true });
  vi.spyOn(group.chat, 'findWriteRefusal').mockImplementation(() => sleep(3000, undefined));
  await ana.openDirectMessages().forgePress(ana.findControl('Share with channel').action);
  expect(ben.read().join()).toContain('Shared by Ana');
});

it('posts no card for a muted member, and in a read-only channel only one without their words', async () => {
  mute();
  await expect(ana.run(START)).rejects.toThrow(WHY);
  group.chat.writeRefusals.set('Ana', 'read-only');
  await expect(ana.run(`/mock start question=${ADVERT}`)).rejects.toThrow(WHY);
  await ana.run(START);
  const fields = { question: ADVERT };
  await ana.forge({ kind: 'submit', action: 'mock:lobby-pick:1', fields });
  expect(ana.replyText).toMatch(WHY);
  expect(ana.replyText).toContain(ADVERT);
  expect(ben.read().join()).toMatch(/^(?!.*Buy my).*is setting up/s);
});

it('checks again before it retries a card with a member’s own question', async () => {
  vi.spyOn(group.chat, 'post').mockRejectedValueOnce(new Error('Gateway Timeout'));
  await ana.run(`/mock start question=${ADVERT}`);
  mute();
  await group.advance({ minutes: 2 });
  expect(ben.read()).toEqual([]);
});

it.each([
  ['a solo interview', START, false],
  ['a pair’s interview', START, true],
  ['a behavioral round', '/mock start round=behavioral', false],
])('repeats a muted candidate’s answer only to them, in %s', async (_, command, hasPartner) => {
  await ana.run(command);
  if (hasPartner) await ben.press('Join');
  await ana.press(/^Start/);
  mute();
  const action = command === START ? 'mock:said:1' : 'mock:star-answer:1:0';
  const inThread = ana.visit({ thread: ana.messages.findLast((one) => one.threadTitle)!.messageId });
  for (const place of [inThread, ana.openDirectMessages()]) {
    await place.forge({ kind: 'submit', action, fields: { words: ADVERT } });
    expect(place.replyText).toContain(ADVERT);
  }
  expect(inThread.replyText).toMatch(WHY);
  expect(ben.read().join()).not.toContain(ADVERT);
});

it('relays nothing from a muted candidate’s browser to the thread', async () => {
  await play(ana, START, /^Start/);
  mute();
  const before = ben.read();
  const { message } = await ana.callEndpoint<{ message: string }>('mock/move', {
    interviewId: 1,
    type: 'next',
  });
  expect(message).toMatch(WHY);
  expect(ben.read()).toEqual(before);
});

it('takes no design for a pair’s card from a muted candidate', async () => {
  await ana.run(START);
  await ben.press('Join');
  await ana.press(/^Start/);
  mute();
  const text = await getListedDesign('ticket-sales', 'accepted');
  await expect(ana.callEndpoint('mock/submit-design', { interviewId: 1, text })).rejects.toThrow(WHY);
});
