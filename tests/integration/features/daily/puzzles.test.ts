import type { Puzzle } from '@quorum/judge/puzzle-play';
import { HOUR_MS } from '@quorum/util';
import { beforeEach, expect, it, vi } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { findPuzzle, listPuzzles } from '../../../../src/content/puzzles.ts';
import { buildPuzzleSolutionBlocks } from '../../../../src/features/daily/views/puzzle.ts';
import { loadCurrentStreak } from '../../../../src/features/leaderboard/index.ts';
import type { Control } from '../../../support/group/chat.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { linkAccounts } from '../../../support/group/steps.ts';
import { getPuzzleSolution } from '../../../support/judge/daily-puzzles.ts';
import { sampleSweep } from '../../../support/runner/sweep.ts';

const shelter = findPuzzle('shelter-adoption')!;
const sibling = listPuzzles().find((one) => one !== shelter && one.kind.id === shelter.kind.id)!;
let group: TestGroup;
let manager: Member;
let lastFix: Control;
let ana: Member;
let ben: Member;

beforeEach(async () => {
  group = await openSampleGroup();
  manager = group.join('Mia', { isManager: true });
  ana = group.join('Ana');
  ben = group.join('Ben');
  for (const user of [ana, ben]) await user.run('/settings timezone=UTC');
});

/** Has the scheduler deliver a known puzzle, which stays open for an hour. */
async function postPuzzle(puzzle = shelter.id) {
  const { now, store } = group;
  await manager.run('/daily post at=23:00 content=puzzles points=right-answers');
  const day = new Date(now).toISOString().slice(0, 10);
  const post = { schedule: 1, day, at: now, closesAt: now + HOUR_MS, puzzle, leaseExpiresAt: now };
  const [claimed] = await store.dailyPosts.claim([{ post, nextDueAt: now + 1000 * HOUR_MS }]);
  await group.tick();
  await store.schedules.updateDueTimes([{ id: 1, nextDueAt: undefined }]);
  // It takes a second player to make a group.
  await manager.press('Play');
  return claimed!;
}

const pressPlay = (user: Member) => user.press('Play');
const open = (user: Member, { id } = shelter) => user.run(`/design review ${id}`);

async function finish(user: Member, puzzle: Puzzle = shelter, mistake?: 'call' | 'give up'): Promise<string> {
  const { call, wrongCall, moves, fix } = getPuzzleSolution(puzzle);
  await user.press(mistake === 'call' ? wrongCall : call);
  if (mistake === 'give up') await user.press('Give up');
  else for (const move of moves) await user.press(move);
  await user.press('Fix it');
  lastFix = user.findControl(fix);
  return user.press(lastFix);
}

async function getStanding(user: Member) {
  const { store } = group;
  const learner = await user.loadLearner();
  return {
    points: await store.leaderboards.sumPoints({ scope: 'slack:T1' }, learner.id),
    streak: (await loadCurrentStreak(store, learner, group.now)).lengthDays,
  };
}

const readChannel = () =>
  group.chat.posts.map(({ reply, edits }) => toPlainText((edits.at(-1) ?? reply).blocks)).join('\n');

it('counts only the first attempt, once it is finished', async () => {
  await postPuzzle();
  await pressPlay(ana);
  expect(await getStanding(ana)).toEqual({ points: 0, streak: 0 });
  expect(await finish(ana, shelter, 'call')).toContain('You earned 5 points.');
  await ana.press(lastFix);
  await pressPlay(ana);
  expect(ana.findControl('Continue')).toHaveProperty('style', 'primary');
  await ana.press('Play again');
  expect(await finish(ana)).not.toContain('streak');
  expect(await getStanding(ana)).toEqual({ points: 5, streak: 1 });
  expect(readChannel()).not.toContain(shelter.kind.name);
  await group.advance({ days: 1 });
  await ana.press('Play again');
  await finish(ana);
  expect(await getStanding(ana)).toEqual({ points: 5, streak: 1 });
});

it('counts as practice once the attack is shown, wherever and whenever the attempt began', async () => {
  await postPuzzle();
  await pressPlay(ana);
  const seeAnswer = () => ben.forgePress('daily:solution:1');
  expect(await seeAnswer()).not.toContain('The shortest attack');
  await group.advance({ minutes: 60 });
  expect(await seeAnswer()).toContain('The shortest attack');
  expect(await pressPlay(ben)).toContain('counts as practice');
  ben = ben.openDirectMessages();
  await open(ben);
  for (const user of [ana, ben]) {
    expect(await finish(user)).toContain('You earned 10 points');
    expect(await getStanding(user)).toEqual({ points: 10, streak: 1 });
  }
  expect(group.chat.posts.filter(({ channelRef }) => !channelRef.thread)).toHaveLength(1);
});

it('judges a puzzle that was played before it was posted on its first replay', async () => {
  for (const user of [ana, ben]) await open(user);
  await finish(ana, shelter, 'call');
  await finish(ben);
  group.now += 24 * HOUR_MS;
  await postPuzzle();
  for (const user of [ana, ben]) expect(await pressPlay(user)).toContain('before it was posted');
  expect(await getStanding(ana)).toEqual({ points: 10, streak: 1 });
  for (const [user, mistake] of [[ana], [ben, 'call'], [ben]] as const) {
    await user.press('Play again');
    await finish(user, shelter, mistake);
  }
  expect(await getStanding(ana)).toEqual({ points: 30, streak: 2 });
  expect(await getStanding(ben)).toEqual({ points: 15, streak: 2 });
});

it('pays nothing for guesses, and brings the missed kind back unnamed in another puzzle', async () => {
  for (const user of [ana, ben]) await open(user);
  await finish(ben);
  expect(await finish(ana, shelter, 'give up')).not.toContain('earned');
  expect(await getStanding(ana)).toEqual({ points: 0, streak: 1 });
  expect(await ana.run('/review')).not.toContain('puzzle is due');
  group.now += 100 * 24 * HOUR_MS;
  expect(await ben.run('/review')).not.toContain('puzzle is due');
  expect(await ana.run('/design review')).toContain(sibling.title);
  expect(await ana.run('/review')).toContain('puzzle is due');
  expect(JSON.stringify(ana.reply).toLowerCase()).not.toContain(shelter.kind.id);
  expect(await ana.press('Play the puzzle')).toContain(sibling.title);
  await finish(ana, sibling);
  group.now += HOUR_MS;
  expect(await ana.run('/review')).not.toContain('puzzle is due');
});

it('credits an attempt that an earlier version saved just before a failure when it is next opened', async () => {
  vi.spyOn(group.store, 'transaction').mockImplementation((work) => work());
  await open(ana);
  vi.spyOn(group.store.answers, 'record').mockRejectedValueOnce(new Error('disk full'));
  await expect(finish(ana)).rejects.toThrow('Something went wrong');
  expect(group.errors.splice(0)).toHaveLength(1);
  for (let i = 0; i < 2; i++) expect(await open(ana)).toContain('You earned 10 points');
  expect(await getStanding(ana)).toEqual({ points: 10, streak: 1 });
});

it('counts only those who played in the channel, and names nobody', async () => {
  await postPuzzle();
  ben = ben.visit({ channel: 'random' });
  for (const user of [ana, ben]) {
    await open(user);
    await finish(user);
  }
  await group.advance({ minutes: 60 });
  expect(readChannel()).toContain('Closed · 2 played');
  expect(readChannel()).not.toMatch(/Ana|Ben/);
});

it('pays once for each puzzle when accounts are linked', async () => {
  const other = group.join('Ana', {}, { platform: 'discord' });
  for (const [user, puzzle] of [
    [ana, shelter],
    [other, shelter],
    [other, sibling],
  ] as const) {
    await open(user, puzzle);
    await finish(user, puzzle);
  }
  await linkAccounts(ana, other);
  for (const puzzle of [shelter, sibling]) await open(ana, puzzle);
  const { id } = await ana.loadLearner();
  const { answers, cards } = group.store;
  expect((await answers.listByLearner(id)).map(({ points }) => points > 0)).toEqual([true, false, true]);
  expect(await cards.listByLearner(id)).toEqual([]);
});

it('doesn’t credit an attempt if an assistant made any of its moves', async () => {
  const assistant = group.join('Ana', {}, { platform: 'mcp', isDirect: true });
  await linkAccounts(ana, assistant);
  await postPuzzle();
  expect(await assistant.forgePress('daily:play:1')).toContain('an assistant can’t send it');
  const { call, moves, fix } = getPuzzleSolution(shelter);
  await open(assistant);
  await assistant.press(call);
  await pressPlay(ana);
  for (const move of moves) await ana.press(move);
  await ana.press('Fix it');
  expect(await ana.press(fix)).not.toContain('earned');
  expect(await getStanding(ana)).toEqual({ points: 0, streak: 1 });
});

it('keeps a puzzle’s answer, and who solved it, out of the channel', async () => {
  await postPuzzle();
  await manager.run('/daily post at=23:00');
  await pressPlay(ana);
  await finish(ana);
  await group.advance({ minutes: 1 });
  expect(readChannel()).toContain('so the board shows them · 2 played');
  await group.advance({ hours: 29 });
  expect(group.chat.posts.filter(({ channelRef }) => !channelRef.thread)).toHaveLength(2);
  for (const part of ['Ana', 'got it', 'The shortest attack', shelter.takeaway, shelter.kind.name])
    expect(readChannel()).not.toContain(part);
});

it('refuses settings that puzzles can’t follow', async () => {
  const reply = await manager.forge('/daily post at=09:00 content=puzzles topic=consensus');
  expect(toPlainText(reply!.blocks)).toContain('Puzzles have no topics');
  await expect(ana.openDirectMessages().run('/daily post at=09:00 content=puzzles')).rejects.toThrow(
    'are for channels',
  );
});

it('fits the whole attack in one Discord message, with each sentence once', async () => {
  for (const puzzle of sampleSweep(listPuzzles(), 3)) {
    const blocks = await buildPuzzleSolutionBlocks(puzzle, group);
    const sentences = toPlainText(blocks)
      .replace(/^\d+\. .*\n/gm, '')
      .split(/(?<=\.)\s+/);
    expect(sentences, puzzle.id).toEqual([...new Set(sentences)]);
    expect(toPlainText(blocks), puzzle.id).toMatch(new RegExp(`\n${puzzle.answer.par}\\. .*[^…]\n`));
    expect(toPlainText(blocks).length, puzzle.id).toBeLessThan(1900);
  }
});
