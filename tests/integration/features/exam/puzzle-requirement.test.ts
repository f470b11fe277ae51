import { NEW_PLAY } from '@quorum/judge/puzzle-play';
import { HOUR_MS } from '@quorum/util';
import { expect, it } from 'vitest';
import { listPuzzles } from '../../../../src/content/puzzles.ts';
import { evaluateCertificateRequirements } from '../../../../src/features/exam/views/requirements.ts';
import { recordPractice } from '../../../../src/features/practice/index.ts';
import { openSampleGroup } from '../../../support/group/index.ts';

const puzzle = listPuzzles()[0]!;
const BROKEN = { isCalled: false, movesOverPar: 2, isFixed: false };

it.each([
  ['counts a puzzle that was broken before the post closed', BROKEN, 0.5, true, true],
  ['counts a puzzle that only another workspace revealed', BROKEN, 2, false, true],
  ['ignores a puzzle whose attack had been shown', BROKEN, 2, true, false],
  ['ignores an attack that was given up', { ...BROKEN, movesOverPar: null }, 0.5, true, false],
  ['ignores an assistant’s attack', { ...BROKEN, usedAssistant: true as const }, 0.5, true, false],
])('%s, beside a protocol puzzle', async (_name, score, hoursLater, isMember, counts) => {
  const group = await openSampleGroup();
  const { now } = group;
  const { store } = group;
  const manager = group.join('Mia', { isManager: true });
  await manager.run('/daily post at=23:00 content=puzzles');
  const post = {
    schedule: 1,
    day: '2026-01-01',
    at: now,
    closesAt: now + HOUR_MS,
    puzzle: puzzle.id,
    leaseExpiresAt: now,
  };
  const [claimed] = await store.dailyPosts.claim([{ post, nextDueAt: undefined }]);
  await store.dailyPosts.markPosted(claimed!.id, 'm1');

  const ana = group.join('Ana');
  await ana.run('/assess');
  const learner = await ana.loadLearner();
  const finishedAt = now + hoursLater * HOUR_MS;
  // Joining the workspace afterward must not take a puzzle away.
  await recordPractice({ learner, channelRef: manager.channelRef, store }, isMember ? now : finishedAt + 1);
  await store.puzzlePlays.save({
    learner: learner.id,
    puzzle: puzzle.id,
    fingerprint: '',
    revision: 1,
    eventKey: '',
    updatedAt: finishedAt,
    play: NEW_PLAY,
    isReplay: false,
    score,
    finishedAt,
  });
  const solution = {
    scope: 'page:page',
    task: 'late-write',
    encodedMoves: '',
    at: 1,
    moveCount: 1,
    failsAtUs: 1,
  };
  await store.bugHuntSolutions.saveIfBetter({ ...solution, learner: learner.id });

  const requirements = await evaluateCertificateRequirements(learner.id, store);
  expect(requirements.find(({ next }) => next.path === '/practice?kind=puzzle')).toMatchObject({
    isMet: counts,
    evidence: counts ? ['late-write', puzzle.title] : ['late-write'],
  });
});
