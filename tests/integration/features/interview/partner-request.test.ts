// @module-tag slow

import { beforeEach, describe, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { createChoiceBank } from '../../../support/app/test-app.ts';
import { listControls } from '../../../support/group/chat.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import {
  answerPost,
  earnPoints,
  eraseData,
  linkAccounts,
  play,
  visitThread,
} from '../../../support/group/steps.ts';

let group: TestGroup;
let ana: Member;
let ben: Member;
let cho: Member;

const listPublic = () =>
  group.chat.messages.filter(({ onlyFor, channelRef }) => !onlyFor && !channelRef.isDirect);
const listRequests = () =>
  listPublic().filter(({ reply }) => toPlainText(reply.blocks).includes('looking for a partner'));
const listAsked = () => listRequests().map(({ notified }) => [...notified].sort());
const readRequest = () => toPlainText(listRequests().at(-1)!.blocks);
const findCard = () =>
  listPublic().findLast(({ reply }) => toPlainText(reply.blocks).includes('is setting up'))!;
const readCard = () => toPlainText(findCard().blocks);
const readThread = () =>
  toPlainText(
    listPublic().flatMap(({ channelRef, blocks }) =>
      channelRef.thread === findCard().messageId ? blocks : [],
    ),
  );
const findNotice = ({ user }: Member) => listPublic().findLast(({ notified }) => notified.includes(user.id))!;
const listNoticeLabels = (member: Member) => listControls(findNotice(member)).map(({ label }) => label);
const pressInNotice = (member: Member, label: string) =>
  member.press(listControls(findNotice(member)).find((control) => control.label === label)!);

const seekPartner = (member: Member) => play(member, '/season', 'Interview in this channel');
const cancelCard = (member: Member) => play(member, 'More', 'Cancel');

async function addPlayers(...names: string[]): Promise<Member[]> {
  const players = names.map((name) => group.join(name));
  for (const [index, player] of players.entries()) await answerPost(player, index % 2 === 0);
  return players;
}

async function openGroup(platform: 'discord' | 'slack' | 'page') {
  group = await openSampleGroup({ platform, bank: createChoiceBank() });
  await group
    .join('Mia', { isManager: true })
    .run('/daily post at=19:00 timezone=UTC content=questions days=mon-sun runs=0');
  await group.advance({ hours: 2 });
  [ana, ben, cho] = (await addPlayers('Ana', 'Ben', 'Cho')) as [Member, Member, Member];
}

it.each(['discord', 'slack', 'page'] as const)(
  'asks recent players in the thread, where one can join: %s',
  async (platform) => {
    await openGroup(platform);
    await seekPartner(ana);
    expect(listAsked()).toEqual([['Ben', 'Cho']]);
    expect(findNotice(ben).channelRef.thread).toBe(findCard().messageId);
    await pressInNotice(ben, 'Join');
    expect(readCard()).toContain('**Ana** and **Ben** will interview each other');
    expect(readRequest()).toBe('I asked for a partner here, and someone took the seat.\n[Stop asking me]');
    expect(listNoticeLabels(ana)).toEqual(['Start', 'Prep sheet', 'Propose a time']);
    await pressInNotice(ana, 'Start');
    expect(readCard()).toContain('in progress');
  },
);

describe('on Slack', () => {
  beforeEach(() => openGroup('slack'));

  it('asks nobody for a card from /mock start', async () => {
    await ana.run('/mock start');
    expect(listAsked()).toEqual([]);
  });

  it('pairs those who ask in a thread with those who ask in its channel', async () => {
    await group.advance({ days: 1 });
    await seekPartner(visitThread(ana));
    expect(findCard().channelRef.thread).toBeUndefined();
    await seekPartner(ben);
    expect(readCard()).toContain('**Ana** and **Ben** will interview each other');
  });

  it('leaves out whoever is hidden, seated, outside the channel or has only practiced in private', async () => {
    const [dev, eva] = await addPlayers('Dev', 'Eva', 'Fay', 'Gus');
    await dev!.run('/settings public=off');
    await eva!.visit({ channel: 'other' }).run('/mock start @Cho');
    group.chat.nonMembers.add('Fay');
    await earnPoints(group.join('Hal'));
    await seekPartner(ana);
    expect(listAsked()).toEqual([['Ben', 'Gus']]);
  });

  it('asks five at most, and nobody twice when two cards open at once', async () => {
    await addPlayers('Dev', 'Eva', 'Fay', 'Gus', 'Hal', 'Ida', 'Jon', 'Kim', 'Lea');
    const openers = [ana, ben.visit({ channel: 'other' })];
    for (const opener of openers) await opener.run('/season');
    await Promise.all(openers.map((opener) => opener.press('Interview in this channel')));
    expect(listAsked().map(({ length }) => length)).toEqual([5, 5]);
    expect(new Set(listAsked().flat()).size).toBe(10);
  });

  it('asks again after a week, and only those who have played since', async () => {
    await seekPartner(ana);
    await group.advance({ days: 6 });
    expect(readRequest()).toContain('no longer open');
    await answerPost(ben);
    await seekPartner(ana);
    await cancelCard(ana);
    await group.advance({ days: 1, minutes: 1 });
    await seekPartner(ana);
    expect(listAsked()).toEqual([['Ben', 'Cho'], ['Ben']]);
  });

  it('stops asking after one press, until the member turns it on again in their settings', async () => {
    await seekPartner(ana);
    await pressInNotice(ben, 'Stop asking me');
    expect(ben.messages.at(-1)).toMatchObject({
      onlyFor: 'Ben',
      channelRef: { thread: findCard().messageId },
    });
    await group.advance({ days: 4 });
    for (const player of [ben, cho]) await answerPost(player);
    await group.advance({ days: 4 });
    await seekPartner(ana);
    await cancelCard(ana);
    expect(await ben.run('/settings')).toContain('partner: **off**');
    await ben.press('Ask me to be a partner', 'Your settings');
    await seekPartner(ana);
    expect(listAsked().slice(1)).toEqual([['Cho'], ['Ben']]);
  });

  it('exports the choice and the time, and keeps both when accounts are linked', async () => {
    await seekPartner(ana);
    await pressInNotice(ben, 'Stop asking me');
    const preferences = { declinesPartnerRequests: true, partnerRequestedAt: group.now };
    await ben.run('/privacy export');
    expect(ben.readFile('.json')).toMatch(/"partnerRequestedAt".*"declinesPartnerRequests"/s);
    await group.advance({ hours: 1 });
    await cancelCard(ana);
    const [other] = await addPlayers('Dev');
    await seekPartner(ana);
    const partnerRequestedAt = group.now;
    await linkAccounts(ben, other!);
    expect((await other!.loadLearner()).preferences).toMatchObject({ ...preferences, partnerRequestedAt });
  });

  it('asks the same members once if the first post fails', async () => {
    const post = group.chat.post.bind(group.chat);
    const spy = vi
      .spyOn(group.chat, 'post')
      .mockImplementation((place, reply) =>
        place.thread ? Promise.reject(new Error('Bad Gateway')) : post(place, reply),
      );
    await seekPartner(ana);
    spy.mockRestore();
    await group.restart();
    await group.advance({ minutes: 5 });
    expect(listAsked()).toEqual([['Ben', 'Cho']]);
  });

  it('removes a member who hides from the request, which says that they played', async () => {
    await seekPartner(ana);
    await cho.run('/settings public=off');
    await group.advance({ minutes: 1 });
    expect(readRequest()).toMatch(/^@Ben\n.*I asked 1 member /s);
  });

  it('removes an erased member from the request, and from the news that they have left', async () => {
    await seekPartner(ana);
    await eraseData(cho);
    await group.advance({ minutes: 1 });
    expect(readRequest()).toMatch(/^@Ben\n.*\[Join\]/s);
    await pressInNotice(ben, 'Join');
    await play(ben, 'More', 'Leave');
    expect(readThread()).toContain('**Ben** has left');
    await eraseData(ben);
    await group.advance({ minutes: 1 });
    expect(readThread()).not.toMatch(/Ben|Cho/);
    expect(listNoticeLabels(ana)).toEqual(['Start', 'Propose a time']);
  });

  describe('a pair', () => {
    beforeEach(async () => {
      await seekPartner(ana);
      await ben.press('Join');
    });

    it('finds Accept in whichever notice is the latest', async () => {
      await pressInNotice(ana, 'Propose a time');
      await ana.fill('Choose a time', { day: '2026-12-19', time: '10:00' });
      await ana.press('More');
      await ana.choose(/^Level/, 'SDE II');
      expect(listNoticeLabels(ben)).toEqual(['Accept', 'Prep sheet', 'Start', 'Propose a time']);
      await pressInNotice(ben, 'Accept');
      expect(readCard()).toContain('Booked for');
      expect(listNoticeLabels(ben)).toEqual([]);
    });

    it('has a thread whose title fits either one’s interview', () => {
      expect(findCard().threadTitle).toBe('Mock interview');
    });

    it('can take a waiting turn from its notice', async () => {
      await ana.press('Start alone');
      await pressInNotice(ben, 'Take my turn');
      expect(readCard()).toMatch(/^\*\*Ben\*\* is setting up/);
      expect(findCard().channelRef.thread).toBeUndefined();
      expect(listNoticeLabels(ben)).toEqual([]);
    });

    it.each(['Ana', 'Ben'])(
      'is named after skipping the second turn, until %s erases their data',
      async (name) => {
        await play(ana, 'Start', '/mock end');
        await group.advance({ days: 20 });
        expect(readCard()).toMatch(/^\*\*Ben\*\* interviewed \*\*Ana\*\*: \*.+\*\.\nThis card has closed/);
        await eraseData(name === 'Ana' ? ana : ben);
        await group.advance({ minutes: 1 });
        expect(readCard()).not.toContain(name);
        expect(readThread()).not.toMatch(/(Ana|Ben)\*\* (has joined|is looking)/);
      },
    );

    it('loses the name of a first turn’s interviewer who is no longer on the card', async () => {
      await play(ana, 'Start', '/mock end');
      await group.advance({ minutes: 1 });
      await ana.press('More', 'has the next turn');
      await ana.press('Leave');
      await cho.press('Join');
      await play(ben, 'Start', '/mock end');
      expect(readCard()).toMatch(/Ben\*\* interviewed \*\*Ana.*\n\*\*Cho\*\* interviewed \*\*Ben/);
      await eraseData(ana);
      await group.advance({ minutes: 1 });
      expect(readCard()).toMatch(/^\*\*Cho\*\* interviewed \*\*Ben[^\n]*$/);
    });
  });
});
