import { afterEach, beforeEach, expect, it } from 'vitest';
import { toPlainText } from '../../../../src/chat/index.ts';
import { readPuzzle } from '../../../../src/content/puzzles.ts';
import { attackJob } from '../../../../src/features/design/jobs.ts';
import type { PuzzleRequest, PuzzleState, PuzzlesApi } from '../../../../src/features/puzzles/api.ts';
import { JobTimeoutError } from '../../../../src/infra/workers/errors.ts';
import { waitForIdleStores } from '../../../support/database/engine.ts';
import { type Member, openSampleGroup, type TestGroup } from '../../../support/group/index.ts';
import { startInterview } from '../../../support/group/steps.ts';
import { LOST_CHARGE_DESIGN } from '../../../support/judge/judged-designs.ts';
import {
  findOwnProblemId,
  LOCKER_PROBLEM,
  WRONG_LOCKER_DESIGN,
} from '../../../support/judge/own-problems.ts';

const puzzle = readPuzzle('shelter-adoption');
const { id, answer } = puzzle;

let group: TestGroup;
let ana: Member;
beforeEach(async () => {
  group = await openSampleGroup();
  ana = group.join('Ana');
});
afterEach(waitForIdleStores);

async function call<Output = PuzzleState>(endpoint: string, input: object, member = ana): Promise<Output> {
  return member.callEndpoint<Output>(endpoint, input);
}

const open = (member = ana) => call('design/puzzle', { id }, member);
const act = async (action: PuzzleRequest['action'], member = ana) =>
  call('design/puzzle-act', { id, revision: (await open(member)).revision, action }, member);
const getRow = async () => (await group.store.puzzlePlays.get(await ana.getLearnerId(), id))!;

const findAction = (prefix: string) =>
  ana.controls.find(({ action }) => `${action}:`.startsWith(`${prefix}:`))!;

const AT_PAR = [
  { kind: 'call', index: answer.requirement },
  { kind: 'move', index: 0 },
  { kind: 'move', index: 1 },
  { kind: 'fix', index: answer.fix },
] as const;

it('scores only the first attempt, which can’t be reset, and reveals the bug only at its end', async () => {
  const sent = [
    await call('design/puzzles', {}),
    await open(),
    await act(AT_PAR[0]),
    await act({ kind: 'give up' }),
  ];
  for (const secret of [puzzle.kind.id, puzzle.takeaway, '"fix":'])
    expect(JSON.stringify(sent)).not.toContain(secret);
  await expect(act({ kind: 'replay' })).rejects.toThrow('Finish your first attempt');
  const { score } = await act({ kind: 'edit', design: puzzle.fixes[answer.fix]!.design });
  expect(score).toEqual({ isCalled: true, movesOverPar: null, isFixed: true });
  await act({ kind: 'replay' });
  for (const action of AT_PAR) await act(action);
  expect(await open()).toMatchObject({ score, isReplay: true, view: { result: { movesOverPar: 0 } } });
});

it('takes only one of several answers that are sent at once', async () => {
  const states = await Promise.all(
    [0, 1, 2].map((index) => call('design/puzzle-act', { id, revision: 0, action: { kind: 'call', index } })),
  );
  expect(states.filter(({ notice }) => !notice)).toHaveLength(1);
  expect(new Set(states.map(({ view }) => view.call?.chosen))).toEqual(new Set([(await getRow()).play.call]));
});

it('resumes an unfinished puzzle, and resets only the moves if it has changed', async () => {
  for (const action of AT_PAR.slice(0, 2)) await act(action);
  expect(await ana.run('/design review easy')).toMatch(/Adopt a dog.*Move 2/s);
  await group.store.puzzlePlays.save({ ...(await getRow()), revision: 3, fingerprint: 'older' });
  expect(await ana.run('/design review')).toMatch(/has been updated.*Good call.*Move 1/s);
});

it('keeps an attack that still wins after the puzzle has changed', async () => {
  for (const action of AT_PAR.slice(0, 3)) await act(action);
  await group.store.puzzlePlays.save({ ...(await getRow()), revision: 4, fingerprint: 'older' });
  expect((await act(AT_PAR[3])).score).toEqual({ isCalled: true, movesOverPar: 0, isFixed: true });
});

it('lists protocol puzzles among the design puzzles, and opens them', async () => {
  await open();
  await group.store.bugHuntSolutions.saveIfBetter({
    learner: await ana.getLearnerId(),
    scope: 'any',
    task: 'same-token',
    moveCount: 1,
    failsAtUs: 1,
    encodedMoves: '',
    at: group.now,
  });
  const { puzzles } = await call<PuzzlesApi['design/puzzles']['output']>('design/puzzles', {});
  expect(new Set(puzzles.map((one) => one.id)).size).toBe(puzzles.length);
  expect(puzzles.filter((one) => one.id === id || one.id === 'same-token')).toMatchObject([
    { type: 'design', level: 'easy', status: 'not-started', path: `/puzzles/${id}` },
    { type: 'protocol', level: 'easy', status: 'finished', path: '/puzzles/protocol/same-token' },
  ]);
  expect(await ana.run('/puzzle list')).toMatch(/Easy puzzles.*finished \*\*1 of/s);
  expect(await ana.choose(ana.controls.find(({ options }) => options)!, 'same-token')).toContain(
    'issue a token twice',
  );
  expect(await ana.run('/puzzle two-leaders')).toContain('Raft: two leaders');
});

it('exports and erases a player’s progress', async () => {
  await act(AT_PAR[0]);
  const { learners, puzzlePlays } = group.store;
  const learner = await ana.getLearnerId();
  expect((await learners.exportData(learner)).puzzlePlays).toMatchObject([{ puzzle: id }]);
  await learners.erase(learner);
  expect(await puzzlePlays.list(learner)).toEqual([]);
});

it('lets a learner break their own rejected design', async () => {
  const problem = findOwnProblemId(await ana.run(`/design problem\n${LOCKER_PROBLEM}`));
  const rejection = await ana.run(`/design submit ${problem}\n${WRONG_LOCKER_DESIGN}`);
  expect(rejection).toMatch(/where it goes wrong.*\[Try to break it yourself\]/s);
  expect(rejection).not.toContain('\n1. ');
  expect(await ana.press('Try to break it yourself')).toContain('Move 1');
  expect(await ana.press(findAction('design:move:1:AA'))).toContain('Move 2');
  expect(await ana.press(findAction('design:move:1:AAE'))).toContain('You broke it in 2 moves');
  expect(await ana.press(findAction('design:steps'))).toContain('**Decisive steps** (7 of 10)');
  expect(await ana.press(findAction('design:trace'))).toContain('\n1. ');
  expect(await call('design/attack', { id: 1, moves: [0, 1] })).toMatchObject({
    attack: { status: 'broken' },
  });
  await expect(call('design/attack', { id: 1, moves: [99] })).rejects.toThrow('isn’t possible');
});

it('offers no attack to an assistant, during an interview, or if the attack is too large', async () => {
  const submit = async (member = ana) =>
    toPlainText((await member.forge(`/design submit payments\n${LOST_CHARGE_DESIGN}`))!.blocks);
  expect(await submit(group.join('Max', {}, { platform: 'mcp' }))).not.toContain('Try to break it');
  await startInterview(ana, 'ticket-sales');
  expect(await submit()).not.toContain('Try to break it');
  group.workers.stub(attackJob, () => Promise.reject(new JobTimeoutError(10_000)));
  expect(await submit(group.join('Ben'))).not.toContain('Try to break it');
});
