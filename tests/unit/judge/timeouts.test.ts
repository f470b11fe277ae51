/** A call's `on timeout` runs when the call gets no answer, whether or not it takes effect. */
import { judgeDesign } from '@quorum/judge';
import { findBug } from '@quorum/judge/bugs';
import { parseProblem } from '@quorum/judge/problem-text';
import { openAttack } from '@quorum/judge/puzzle';
import type { Verdict } from '@quorum/judge/verdict';
import { describe, expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';

const PROBLEM = `
problem "Donations"
operation give (gift): identified by gift, can refuse with declined
call charge (gift): to bank, accepts an idempotency key, can be refused

always "A gift is charged at most once."
  for each charge: not exists (earlier charge with the same gift)
always "A gift that is declined is not charged."
  for each give refused with declined, in the end: not exists (charge with the same gift)
always "A gift that is acknowledged is charged, unless the bank refuses."
  for each acknowledged give, in the end:
    exists (charge with the same gift) or exists (refused charge with the same gift)

load 10/s of give`;
const { specification } = parseProblem(PROBLEM).problem!;

const CHARGE = 'call charge idempotency key :gift';
const inRequest = (steps: string) =>
  `on give:\n  ${CHARGE}\n    else return declined\n    on timeout: ${steps}\n  return ok`;
const inWorker = (steps: string) =>
  `on give:\n  send to gifts\non message in gifts:\n  ${CHARGE} on timeout: ${steps}`;
const inWorkflow = (steps: string) =>
  `on give:\n  start giving\nworkflow giving, id (:gift):\n  ${CHARGE} on timeout: ${steps}`;

const HAND_OVER = `${inRequest('send to gifts')}\non message in gifts:\n  ${CHARGE}`;

const judge = (design: string): Verdict => {
  const verdict = judgeDesign(specification, design);
  expect(verdict.errors).toEqual([]);
  return verdict;
};
const tell = ({ counterexample }: Verdict) =>
  counterexample.map(({ text, cause = '' }) => `${text} ${cause}`).join('\n');

describe('a call that times out', () => {
  it('can still take effect', () => {
    const verdict = judge(inRequest('return declined'));
    expect(verdict.requirement).toBe('A gift that is declined is not charged.');
    expect(findBug(verdict)).toMatchObject({ name: 'Timeout treated as a failure', lesson: 'saga' });
    expect(tell(verdict)).toMatch(
      /takes the branch `on timeout`\. The call is still on its way\..*but it takes effect in step \d/,
    );
  });

  it('is marked at the line of the call', () => {
    const marked = ['return declined', 'select 1 as ignored'].map((steps) =>
      judge(inRequest(steps)).counterexample.find(({ cause }) => cause),
    );
    expect(marked).toMatchObject([{ line: 2 }, { line: 2 }]);
  });

  it('can be lost', () => {
    const verdict = judge(inRequest('select 1 as ignored'));
    expect(verdict.causeKind).toBe('unknown-outcome');
    expect(tell(verdict)).toContain('The call never arrives.');
    expect(verdict.counterexample.find(({ cause }) => cause)?.citedLines).toEqual([4]);
  });

  it.each([
    ['falls through', inRequest('select 1 as ignored'), true],
    ['returns', `${inRequest('return ok')}\n  ${CHARGE}`, false],
    ['ends the flow', inWorker('select 1 as ignored'), false],
  ])('is said to go on as after a success only if its branch does: one that %s', (_, design, goesOn) => {
    const verdict = judge(design);
    expect(verdict.causeKind).toBe('unknown-outcome');
    expect(tell(verdict).includes('`on timeout` has no `return`')).toBe(goesOn);
  });

  it('is not said to give up if a write in its branch has set `found`', () => {
    const design = `table gifts in postgres, key (gift)
on give:
  ${CHARGE} on timeout: insert into gifts (:gift) on conflict do update
  if not found: return declined`;
    expect(judge(design).causeKind).toBe('unknown-outcome');
  });

  it('takes effect twice if it is repeated with another key', () => {
    expect(judge(inRequest('call charge idempotency key uuid()')).requirement).toBe(
      'A gift is charged at most once.',
    );
  });

  it('leaves `found` false', () => {
    const design = `on give:\n  ${CHARGE} on timeout: select 1 as ignored\n  if not found: return declined`;
    expect(judge(design).causeKind).toBe('timeout-as-failure');
  });

  it('does not take the `else`', () => {
    expect(judge(`on give:\n  ${CHARGE} else return declined`).verdict).toBe('accepted');
  });
});

it.each([
  ['a worker', inWorker('return')],
  ['a workflow', inWorkflow('return failed')],
  ['named steps', `${inWorker('run quit')}\nsteps quit:\n  return`],
  [
    'the run for a row',
    `table gifts in postgres, key (gift)
on give:
  insert into gifts (:gift) on conflict do nothing
on change in gifts, for each row in gifts where gift = :gift:
  ${CHARGE} on timeout: return`,
  ],
])('finds that %s gives up after a timeout', (_, design) => {
  expect(judge(design).causeKind).toBe('timeout-as-failure');
});

it.each([
  ['has the client retry', inRequest('return retry')],
  ['calls again', inRequest(`\n      ${CHARGE} else return declined`)],
  ['has the message come again', inWorker('return retry')],
  ['calls again in a workflow', inWorkflow(CHARGE)],
  ['hands the call to a worker', HAND_OVER],
])('accepts a design that %s', (_, design) => {
  expect(judge(design).verdict).toBe('accepted');
});

it('takes `on timeout` for what happens in an outage', () => {
  const problem = parseProblem(`${PROBLEM}\nsurvive an outage of bank for 1 min while serving give`).problem!;
  const judgeOutage = (design: string) => judgeDesign(problem.specification, design);
  expect(judgeOutage(inRequest('return retry')).causeKind).toBe('blocking-call');
  expect(judgeOutage(HAND_OVER).verdict).toBe('accepted');
});

it('lets the player of a puzzle choose whether the call arrives', () => {
  const design = inRequest('return declined');
  const { scenario } = judge(design);
  const title = specification.scenarios.find((one) => scenario?.startsWith(one.title))!.title;
  const labels = openAttack(specification, design, title)!
    .play([0])
    .choices.map(({ label }) => label)
    .join('\n');
  expect(labels).toContain('call times out, still arrives');
  expect(labels).toContain('call times out, never arrives');
});

describe('in the payment system', async () => {
  const payments = (await loadJudgedProblem('payments'))!.specification;
  const mark = (status: string) =>
    `update payments set status = '${status}' where purchase_id = :purchase_id`;
  const createDesign = (onTimeout: string) => `
db: postgres, 8 vCPUs, standby
table payments in db, key (purchase_id), index (reader), index (status)

on buy:
  insert into payments (:purchase_id, :reader, :book, status = 'pending') on conflict do nothing
  return ok

on change in payments where status = 'pending':
  call charge idempotency key :purchase_id
    else return
    on timeout: ${onTimeout}
  run complete

every 10 s, for each row in payments where status = 'unknown':
  call charge idempotency key :purchase_id else ${mark('declined')}; return
  run complete

steps complete:
  call unlock
  ${mark('paid')}

on receipts:
  select count(*) from payments where reader = :reader and status = 'paid'
  return :count`;

  it('rejects a timeout that is recorded as a decline', () => {
    const design = createDesign(`${mark('declined')}; return`).replace(/every 10 s.*\n.*\n.*\n/, '');
    expect(judgeDesign(payments, design)).toMatchObject({ test: 'Races', causeKind: 'timeout-as-failure' });
  });

  it('shows the charge going through, although a lost call would break it sooner', () => {
    const design = createDesign(`${mark('declined')}; return`).replace(/every 10 s.*\n.*\n.*\n/, '');
    expect(tell(judgeDesign(payments, design))).toContain('The call is still on its way.');
  });

  it.each(['return retry', `${mark('unknown')} and status = 'pending'; return`])(
    'accepts `on timeout: %s`',
    (steps) => {
      expect(judgeDesign(payments, createDesign(steps)).verdict).toBe('accepted');
    },
  );
});
