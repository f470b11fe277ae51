import { readFileSync } from 'node:fs';
import { judgeDesign } from '@quorum/judge';
import { getFollowUp } from '@quorum/judge/problem';
import {
  type Expression,
  getModel,
  isComparison,
  listOperands,
  type ProblemModel,
  parseProblem,
} from '@quorum/judge/problem-text';
import { formatVerdict, formatVerdictTitle } from '@quorum/judge/report';
import { expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { judgeEdited, loadAllJudgedProblems } from '../../support/judge/judge.ts';

const isReply = (value: Expression) => value.kind === 'column' && value.name === 'reply';

/** Whether the generated words have only values, operations and calls. */
function isPlain(model: ProblemModel, condition: Expression): boolean {
  if (isComparison(condition)) return isReply(condition.left);
  if (condition.kind === 'exists') return !model.views.has(condition.query.table) && !condition.query.where;
  return (
    ['and', 'or', 'not'].includes(condition.kind) &&
    listOperands(condition).every((one) => isPlain(model, one))
  );
}

const comparesReply = (condition: Expression): boolean =>
  condition.kind === 'or'
    ? listOperands(condition).every(comparesReply)
    : isComparison(condition) && ['=', '<=', '>='].includes(condition.kind) && isReply(condition.left);

it('has words for every rule and client of every problem, without a name that the brief lacks', async () => {
  const gaps = new Set<string>();
  for (const { id, specification: original } of await loadAllJudgedProblems()) {
    if (original.sizingOnly) continue;
    const followUps = (original.followUps ?? []).map((_, index) => getFollowUp(original, index + 1)!);
    for (const specification of [original, ...followUps]) {
      for (const name of Object.keys(specification.operations))
        if (!specification.senders?.[name]) gaps.add(`${id}: who sends ${name}`);
      const model = getModel(specification);
      if (!model) {
        for (const rule of specification.scenarios.flatMap(({ rules }) => rules))
          if (!rule.expected) gaps.add(`${id}: ${rule.requirement}`);
        continue;
      }
      for (const { subject, condition, expected, but } of model.checks) {
        if (!expected && !comparesReply(condition)) gaps.add(`${id}:${subject.at.line}: expected`);
        if (!but && !isPlain(model, condition)) gaps.add(`${id}:${subject.at.line}: but`);
      }
    }
  }
  expect([...gaps]).toEqual([]);
});

it('reads like a failed unit test, with arguments that the design ignores', async () => {
  const verdict = await judgeEdited('amazon-locker', '3-check-without-reserving');
  expect(verdict.test).toBe('Races');
  expect(formatVerdict(verdict).split('\n').slice(0, 7)).toEqual([
    'Rejected: wrong answer',
    '',
    'Requirement: A site never has more reservations than compartments.',
    'Expected: The reply `full` once every compartment is reserved.',
    "What happened: C's `reserve` succeeded, but every compartment of site-1 was already reserved for another package.",
    'Scenario: There is a 1-compartment locker at site-1. A asks for room for package-A at site-1. Later, C asks for room for package-C1 at site-1. It fails even with one request at a time.',
    'Clients: A and C each act as a customer.',
  ]);
  // Version 2.0 stored no summary.
  expect(formatVerdict({ ...verdict, summary: undefined })).toContain(`What happened: ${verdict.headline}`);
});

it.each([
  ['tutorial-4-background-work', '4-shared-key', 'Rejected: wrong answer'],
  ['news-feed', '2-celebrities-skipped', 'Rejected: wrong answer'],
  ['tutorial-2-conditions', '1-check-then-write', 'Rejected by the Races test'],
  ['tutorial-3-transactions', '2-no-memory', 'Rejected by the Races test'],
  ['tutorial-6-indexes', '6-search-engine', 'Rejected by the Races test'],
])('tells a wrong answer from a race in %s/%s', async (problem, name, title) => {
  expect(formatVerdictTitle(await judgeEdited(problem, name))).toBe(title);
});

it('tells only of the read of a video that nobody uploaded, and explains a comparison with null', async () => {
  const { specification } = (await loadJudgedProblem('video-upload'))!;
  const text = readFileSync(
    new URL('../../fixtures/video-upload--missing-row.design', import.meta.url),
    'utf8',
  );
  const { headline, counterexample } = judgeDesign(specification, text);
  expect(headline).toBe(
    "C plays video-Z. C's `play` for video-Z returned no `renditions`, but nobody had uploaded video-Z, so it should have been refused.",
  );
  expect(counterexample[0]?.text).toBe('C sends `play` to `api` with `video_id = video-Z`.');
  expect(counterexample.find(({ line }) => line === 25)?.text).toContain('`:status` is null');
});

it.each([
  ['return taken', false],
  ['return ok', true],
])('uses a title only if its requests are sent, when `hold` does nothing but %s', async (reply, isUsed) => {
  const title = "B wants A's second seat.";
  const { specification, designs } = (await loadJudgedProblem('ticket-sales'))!;
  const { text, followUp } = designs.find(({ name }) => name === '1-two-transactions')!;
  const twoSeats = getFollowUp(specification, followUp)!;
  const scenarios = twoSeats.scenarios.filter((scenario) => scenario.title === title);
  const { verdict, headline } = judgeDesign(
    { ...twoSeats, scenarios },
    text.replace('on hold:\n', `$&  if 1 = 1: ${reply}\n`),
  );
  expect(verdict).toBe('rejected');
  expect(headline.startsWith(title), headline).toBe(isUsed);
});

it('does not deny the very request that was refused', () => {
  const { specification } = parseProblem(`operation pick (num, player): can refuse with taken
always "A free number can be picked."
  for each refused pick: exists (attempted pick with the same num where player != this player)`).problem!;
  expect(judgeDesign(specification, 'on pick:\n  return taken').headline).toContain(
    'there is no other `pick` request',
  );
});

const REFUNDS = `operation buy (item): identified by item
call charge (item): to bank, idempotent
call refund (item): to bank, idempotent, does nothing if not exists (charge with the same item)
view payment: charge
always "A payment is refunded."
  for each payment, in the end: exists (refund with the same item)`;

it('does not deny a call that had no effect, or name the view of a row', () => {
  const { specification } = parseProblem(REFUNDS).problem!;
  const { summary } = judgeDesign(specification, 'on buy:\n  call refund (:item)\n  call charge (:item)');
  expect(summary?.happened).toBe(
    '`charge` was called for item-A, but in the end no `refund` call took effect for item-A.',
  );
});

it.each(['    expected "A refund of {iten}."', 'describe buy: "buys {iten}"', 'describe iten: "buys"'])(
  'reports the unknown name in %s',
  (line) => {
    expect(parseProblem(`${REFUNDS}\n${line}`).errors).toMatchObject([
      { line: 7, message: expect.stringContaining('`iten`') },
    ]);
  },
);
