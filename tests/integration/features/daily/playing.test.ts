import { DAY_MS } from '@quorum/util';
import { beforeEach, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { buildTodaysPostBlocks } from '../../../../src/features/daily/index.ts';
import { inOrder } from '../../../support/app/replies.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { answerPost, answerQuestion, earnPoints, eraseData } from '../../../support/group/steps.ts';

let group: TestGroup;
let mia: Member;
let ana: Member;
let ben: Member;
let cy: Member;

// The first post comes on a Thursday, and later ones have other questions.
beforeEach(async () => {
  group = await openSampleGroup();
  mia = group.join('Mia', { isManager: true });
  [ana, ben, cy] = [group.join('Ana'), group.join('Ben'), group.join('Cy')];
  for (const line of ['post at=18:00 level=2 runs=0 days=mon-fri', 'now', 'post level=3-5'])
    await mia.run(`/daily ${line}`);
});

const listPosts = () => group.chat.posts.filter(({ channelRef }) => !channelRef.thread);
const readPosts = () => listPosts().map(({ reply, edits }) => toPlainText((edits.at(-1) ?? reply).blocks));
const listReviews = async (member: Member) => group.store.answers.listByLearner(await member.getLearnerId());

it('puts an answer on the leaderboard at once', async () => {
  expect(await answerPost(ana)).toContain('You earned 10 points');
  expect(await ben.run('/leaderboard')).toContain('**10** Ana');
});

it('gives simultaneous presses the verdict of one answer', async () => {
  const texts = await Promise.all(
    ['A', 'B', 'C'].map(async (letter) => {
      const device = ana.visit({});
      await device.press(letter);
      return device.replyText;
    }),
  );
  expect(texts.filter((text) => !text.includes('already played'))).toHaveLength(1);
  expect(new Set(texts.map((text) => text.slice(text.indexOf('**')))).size).toBe(1);
  expect(await listReviews(ana)).toHaveLength(1);
});

/** Ana's request fails before her answer is credited, and Ben's fails afterward. */
async function failAnswersHalfway(): Promise<void> {
  const { answers, dailyPosts } = group.store;
  vi.spyOn(answers, 'record').mockRejectedValueOnce(new Error('died'));
  vi.spyOn(dailyPosts, 'claimGradingSession').mockRejectedValueOnce(new Error('died'));
  for (const member of [ana, ben]) await answerPost(member).catch(() => {});
  expect(group.errors.splice(0)).toHaveLength(2);
}

it('credits an answer once if its request fails halfway', async () => {
  await failAnswersHalfway();
  await group.advance({ minutes: 1 });
  for (const member of [ana, ben]) {
    expect(await listReviews(member)).toMatchObject([{ points: 10 }]);
    expect(await member.run('/daily now')).toContain('10 points');
  }
});

it('credits ungraded answers once, for their own day, if the post closed during an outage', async () => {
  await failAnswersHalfway();
  group.now += DAY_MS;
  await group.advance({ minutes: 2 });
  for (const member of [ana, ben])
    expect(await listReviews(member)).toMatchObject([{ points: 10, day: '2026-12-17' }]);
});

it('edits the post once for a burst of answers', async () => {
  await Promise.all(Array.from({ length: 20 }, (_, i) => answerPost(group.join(`Member ${i}`))));
  for (const minutes of [1, 1]) await group.advance({ minutes });
  expect(listPosts()[0]!.edits).toHaveLength(1);
  expect(readPosts()[0]).toContain('Play privately · 20 played');
});

it('updates the post a minute after a database outage', async () => {
  await answerPost(ana);
  const outage = Object.assign(new Error('away'), { code: 'POSTGRES_AWAY' });
  vi.spyOn(group.store.dailyPosts, 'countAnswers').mockRejectedValueOnce(outage);
  await group.advance({ minutes: 1 });
  expect(listPosts()[0]!.edits).toHaveLength(0);
  group.errors.splice(0);
  await group.advance({ minutes: 1 });
  expect(listPosts()[0]!.edits).toHaveLength(1);
});

it('removes members who hide, erase their data or leave, even if they never played', async () => {
  for (const member of [ana, ben]) await answerPost(member);
  await earnPoints(cy);
  await group.advance({ days: 4 });
  expect(readPosts()[2]).toMatch(inOrder('Last week', 10, 'Ana', 10, 'Ben', 2, 'Cy'));
  await cy.run('/settings public=off');
  await group.advance({ minutes: 1 });
  expect(readPosts()[2]).toMatch(inOrder('Ana', 'Ben'));
  expect(readPosts()[2]).not.toContain('Cy');
  group.chat.isWorkspaceMember = async ({ id }) => id !== 'Ben';
  await eraseData(ana);
  await group.advance({ minutes: 1 });
  expect(readPosts().join()).not.toMatch(/Ana|Ben|Cy/);
  expect(listPosts()).toHaveLength(4);
});

it('logs the day of a written answer, whenever it is graded', async () => {
  await mia.run('/daily post level=5');
  await group.advance({ days: 1 });
  await ana.fill('Answer', { words: 'The votes are split.' });
  expect(await group.store.answers.listActivity(await ana.getLearnerId(), 9)).toMatchObject([
    { day: '2026-12-18' },
  ]);
});

it('names nobody in the last post before a pause, and shows that week’s board afterward', async () => {
  for (const member of [ana, ben]) await answerPost(member);
  await mia.run('/daily pause 2027-01-07');
  await group.advance({ days: 1 });
  expect(await mia.run('/daily now')).toContain('2027-01-07');
  expect(readPosts()).toEqual([expect.not.stringMatching(/got it|Ana|Ben/)]);
  await group.advance({ days: 20 });
  expect(readPosts()[1]).toMatch(inOrder('Before the break', 'Ana', 'Ben'));
});

it('shows yesterday’s post while it is open, and closes it if the next one comes early', async () => {
  await group.advance({ hours: 12 });
  expect(await mia.run('/daily now')).toContain('How many votes');
  expect(readPosts()).toHaveLength(1);
  await mia.press('Post a new one now');
  expect(readPosts()[1]).toContain('Previous');
  await ana.press('Previous');
  expect(await answerQuestion(ana)).toContain('had closed, so it counts as practice. You earned 2 points');
});

it('pays in full for a question that was just answered elsewhere', async () => {
  await earnPoints(ana);
  expect(await answerPost(ana)).toMatch(inOrder('Correct', '10 points'));
});

it('offers today’s post elsewhere, but only to those who can read its channel', async () => {
  const atHome = group.join('Ana', {}, { channel: 'D1', isDirect: true });
  const learner = await group.store.learners.getOrCreate(ana.user, group.now);
  const build = () => buildTodaysPostBlocks({ ...group.services, ...atHome, learner });
  await atHome.forge({ kind: 'home' });
  await atHome.press('A');
  expect(await listReviews(ana)).toMatchObject([{ channel: 'general' }]);
  expect(toPlainText(await build()).match(/\[.*?]/g)).toEqual(['[My result]']);
  expect(await group.join('Ana', {}, { channel: 'random' }).run('/daily now')).toContain('#general');
  group.chat.nonMembers.add('Ana');
  expect(await build()).toEqual([]);
});
