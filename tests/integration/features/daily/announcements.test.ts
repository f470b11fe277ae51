import { DAY_MS } from '@quorum/util';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { listControls } from '../../../support/group/chat.ts';
import { type Member, TestGroup } from '../../../support/group/index.ts';
import { answerPost, eraseData, play } from '../../../support/group/steps.ts';

let group: TestGroup;
let mia: Member;
let ana: Member;
let ben: Member;

// This is a Sunday, so each day that passes ends with that day's post.
beforeEach(async () => {
  group = await TestGroup.open({ startsAt: '2027-02-28T09:01Z' });
  [mia, ana, ben] = [group.join('Mia', { isManager: true }), group.join('Ana'), group.join('Ben')];
  await mia.run('/daily post at=09:00 timezone=UTC content=season runs=0');
});

const listSent = () => group.chat.posts.filter(({ channelRef }) => !channelRef.thread);
const read = (index: number) => toPlainText(listSent().at(index)!.blocks);
const listLabels = (index: number) => listControls(listSent().at(index)!).map(({ label }) => label);
const KINDS = {
  opening: /Unit \d+ of/,
  board: /My rank/,
  Q: /Play privately/,
};
const readKinds = (messages = listSent()) =>
  messages
    .map(
      ({ reply }) =>
        Object.entries(KINDS).find(([, pattern]) => pattern.test(toPlainText(reply.blocks)))?.[0],
    )
    .join(' ');

async function playMonday(): Promise<void> {
  await group.advance({ days: 1 });
  await answerPost(ana);
  await answerPost(ben, false);
}

it('gives a question two other buttons and the role, and leaves the rest to its unit’s messages', async () => {
  await mia.run('/daily post mention=<@&123456789012345678>');
  await playMonday();
  expect(await ana.press('Details')).toContain('[Report]');
  await group.advance({ days: 4 });
  expect(listLabels(-1)).toEqual(['A', 'B', 'C', 'D', 'Previous', 'Sketch it']);
  await group.advance({ days: 3 });
  expect(readKinds()).toBe('opening Q Q Q Q Q opening Q');
  expect(readKinds(listSent().filter(({ notified }) => notified.length > 0))).toBe('Q Q Q Q Q Q');
  expect(listLabels(1)).toEqual(['Play for practice', 'See the answer', 'Study this unit']);
  expect(read(1)).toMatch(inOrder('**A**', 'Closed · 2 played'));
  expect(listLabels(4)).toEqual(['Play for practice', 'See the answer', 'Interview each other']);
  expect(listLabels(6)).toEqual(['Interview each other', 'Pair me every week', 'My rank']);
  const naming = listSent().filter(({ reply, edits }) =>
    [reply, ...edits].some(({ blocks }) => /\b(Ana|Ben|got it)\b/.test(toPlainText(blocks))),
  );
  expect(readKinds(naming)).toBe('opening');
});

it.each([
  ['days=mon,wed,fri', 'opening Q Q Q opening Q'],
  ['days=thu,fri', 'opening Q Q'],
  ['off=2027-03-01', 'opening Q Q Q Q opening Q'],
])('follows the unit’s posts with %s', async (option, expected) => {
  await mia.run(`/daily post ${option}`);
  await group.advance({ days: 8 });
  expect(readKinds()).toBe(expected);
});

it('posts the board once a week without a season, unless nobody is on it', async () => {
  await playMonday();
  await mia.run('/daily post content=questions days=tue,thu');
  await group.advance({ days: 15 });
  expect(readKinds().replace('opening Q ', '')).toBe('Q Q board Q Q Q');
  expect(read(4)).toMatch(inOrder('Last week', 'Ana', 'Ben', '[My rank]'));
  for (const member of [ana, ben]) await member.run('/settings public=off');
  await group.advance({ minutes: 1 });
  expect(read(4)).toBe('Nobody is on this board anymore.');
});

it('shows a closing time only if it comes before the next post', async () => {
  await group.advance({ days: 1 });
  expect(read(-1)).toContain('Play privately\n');
  await mia.run('/daily post close=8 hours');
  await group.advance({ days: 1 });
  expect(read(-1)).toContain('Play privately · closes 2027-03-02 17:00');
});

describe('the second unit’s opening', () => {
  beforeEach(async () => {
    await playMonday();
    await answerPost(group.join('Cem'));
    await group.advance({ days: 6, minutes: -1 });
    group.chat.posts.length = 0;
  });

  /** Makes the platform refuse the next `count` messages that match. */
  function refuse(pattern: RegExp, count: number): void {
    const post = group.chat.post.bind(group.chat);
    let left = count;
    group.chat.post = (channelRef, reply) =>
      pattern.test(toPlainText(reply.blocks)) && left-- > 0
        ? Promise.reject(new Error('refused'))
        : post(channelRef, reply);
  }

  /** Loses the confirmation of the next post. */
  function dieAfterPosting(): void {
    const post = group.chat.post.bind(group.chat);
    vi.spyOn(group.chat, 'post').mockImplementationOnce(async (...args) => {
      await post(...args);
      throw new Error('died');
    });
  }

  it('drops a member who hides or is erased, even if the first edit fails', async () => {
    await group.advance({ days: 2 });
    await ana.run('/settings public=off');
    await group.advance({ minutes: 1 });
    expect(read(0).match(/Ana|Ben|Cem/g)).toEqual(['Ben', 'Cem']);
    await eraseData(ben);
    const edit = vi.spyOn(group.chat, 'edit').mockRejectedValue(new Error('refused'));
    await group.advance({ minutes: 1 });
    edit.mockRestore();
    group.errors.length = 0;
    await group.advance({ minutes: 1 });
    expect(read(0).match(/Ana|Ben|Cem/g)).toEqual(['Cem']);
  });

  it.each([
    ['stays ahead of the question if it fails once', KINDS.opening, 1, 'opening Q'],
    ['is skipped if it keeps failing', KINDS.opening, 99, 'Q'],
    ['is not repeated when the question is retried', KINDS.Q, 1, 'opening Q'],
  ])('%s', async (_title, pattern, count, expected) => {
    refuse(pattern, count);
    await group.advance({ days: 1, minutes: 1 });
    expect(readKinds()).toBe(expected);
    group.errors.length = 0;
  });

  it.each([0, 1])('is found, and redrawn, if it was not recorded before %i days of outage', async (days) => {
    dieAfterPosting();
    await group.advance({ days: 1 });
    expect(readKinds()).toBe('opening');
    group.errors.length = 0;
    await ana.run('/settings public=off');
    group.now += days * DAY_MS;
    await group.advance({ minutes: 5 });
    expect(readKinds()).toBe('opening Q');
    expect(read(0).match(/Ana|Ben|Cem/g)).toEqual(['Ben', 'Cem']);
  });

  it('drops a member who has left soon afterward, if a rush left no time to check', async () => {
    for (let i = 0; i < 20; i++)
      await group
        .join(`Max ${i}`, { isManager: true }, { workspaceId: `W${i}` })
        .run('/daily post at=08:59 timezone=UTC content=puzzles');
    group.chat.maxPostsPerSecond = 100_000;
    group.chat.isWorkspaceMember = async ({ id }) => id !== 'Ben';
    group.now += DAY_MS;
    await group.advance({ minutes: 1 });
    const opening = ana.findControl('My rank').message;
    expect(toPlainText(opening.blocks)).toContain('Ben');
    await group.advance({ minutes: 3 });
    expect(toPlainText(opening.blocks).match(/Ana|Ben|Cem/g)).toEqual(['Ana', 'Cem']);
  });

  it('is redrawn even if it was never recorded and no question followed', async () => {
    dieAfterPosting();
    await group.advance({ days: 1 });
    group.errors.length = 0;
    await play(mia, '/daily stop', 'Stop daily questions');
    await group.advance({ minutes: 5 });
    await ana.run('/settings public=off');
    await group.advance({ minutes: 1 });
    expect(readKinds()).toBe('opening');
    expect(read(0).match(/Ana|Ben|Cem/g)).toEqual(['Ben', 'Cem']);
  });
});
