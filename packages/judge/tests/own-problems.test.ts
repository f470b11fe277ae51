import { describe, expect, it } from 'vitest';
import { formatProblemAudit } from '../src/explain/report.ts';
import { auditProblem, judgeDesign } from '../src/index.ts';
import { createBrief, locateErrors } from '../src/notation/index.ts';
import { parseProblem } from '../src/problem/text/index.ts';

function readProblem(text: string) {
  const { problem, errors } = parseProblem(text);
  expect(errors).toEqual([]);
  return problem!.specification;
}

const REMINDERS_TEXT = `problem "Reminders"
operation remind (reminder): identified by reminder
call email (reminder): to mailer
always "A reminder is sent at most once."
  for each email: not exists (earlier email with the same reminder)
when nothing fails "A reminder is sent."
  for each successful remind, in the end: exists (email with the same reminder)`;
const REMINDERS = readProblem(REMINDERS_TEXT);

const deduplicateIn = (store: string) => `# The comments and blank lines are not in a mutant's text.

store: ${store}
table sent in store, key (reminder)

on remind:
  # Only the first attempt gets past this.
  insert into sent (:reminder) else return ok
  call email
  return ok`;
const IN_POSTGRES = deduplicateIn('postgres, standby');

describe('the audit of a problem', () => {
  it('has a counterexample for a rule that another always hides, on the lines of the accepted design', () => {
    const specification = readProblem(`${REMINDERS_TEXT}
always "Nobody ends up with two emails."
  for each email, in the end: (select count(*) from email with the same reminder) = 1`);
    const { rules, triedCount, totalCount } = auditProblem(specification, IN_POSTGRES);
    expect(triedCount).toBe(totalCount);
    expect(rules.map(({ isApplied }) => isApplied)).toEqual([true, true, true]);
    for (const { requirement, example } of rules) expect(example?.verdict.requirement).toBe(requirement);
    const calls = rules[2]!.example!.verdict.counterexample.filter(({ event }) => event?.kind === 'call');
    expect(calls.map(({ line }) => line)).toEqual([9, 9]);
  });

  it('shows what survives a missing rule, and which rule applies to nothing', () => {
    const specification = readProblem(
      REMINDERS_TEXT.replace('by reminder', 'by reminder, can refuse with muted').replace(
        'each successful remind',
        'each refused remind',
      ),
    );
    const audit = auditProblem(specification, IN_POSTGRES);
    expect(audit.rules.map(({ isApplied }) => isApplied)).toEqual([true, false]);
    expect(formatProblemAudit(audit)).toMatch(/applied to no request.*- Line 9: drop `call email`/s);
  });

  it('claims nothing when it is stopped', () => {
    const audit = auditProblem(REMINDERS, IN_POSTGRES, { shouldStop: () => true });
    expect(audit).toMatchObject({
      triedCount: 0,
      survivors: [],
      rules: [{ isApplied: true }, { isApplied: true }],
    });
    expect(formatProblemAudit(audit)).toContain('ran out of time');
  });
});

it.each([
  ['an unexpected word', 'insert ^onto sent (:reminder)'],
  ['a line that ends early', 'call^'],
  ['an unknown table', 'delete from ^snet where reminder = :reminder'],
  ['an unknown column', 'select ^sender from sent where reminder = :reminder'],
  ['an unknown name', 'delete from sent where reminder = ^:remainder'],
  ['an invisible character', 'call em^\u200bail'],
])('finds the column of %s', (_, marked) => {
  const text = IN_POSTGRES.replace('call email', marked.replace('^', ''));
  expect(locateErrors(createBrief(REMINDERS), text)).toMatchObject([
    { line: 9, column: 3 + marked.indexOf('^') },
  ]);
});

it('leaves time for a short TTL between later requests, although a long one could use up a promise', () => {
  const specification = readProblem(`problem "Guest book"
operation sign (entry, book): identified by entry
operation total (book): returns a number
when nothing fails "The total is at most five seconds old.", holds for 1 day
  for each total, allowing 5 s of lag: reply = (select count(*) from sign with the same book)`);
  const design = `db: postgres, standby
table entries in db, key (book, entry)
table visits in redis, key (book)
cache recent of entries in redis, ttl 1 s
on sign:
  insert into entries (:book, :entry) on conflict do nothing
  return ok
on total:
  insert into visits (:book) on conflict do nothing ttl 18 h
  select count(*) as signed from recent where book = :book
  return :signed`;
  expect(judgeDesign(specification, design)).toMatchObject({
    verdict: 'accepted',
    errors: [],
    requirement: null,
  });
});

it('takes the values that requests are tested with from the rows of its data', () => {
  const problem = readProblem(`problem "Doctors on call"
data doctors (ward, doctor): identified by ward and doctor, tested with ('east', 'ann'), ('east', 'bob')
operation leave (ward, doctor): identified by ward and doctor, can refuse with needed
always "A ward keeps a doctor."
  for each leave: (select count(*) from leave with the same ward) <= 1
when nothing fails "Only the last doctor must stay."
  for each refused leave: exists (leave with the same ward)`);
  const judge = (level: string) =>
    judgeDesign(
      problem,
      `db: postgres, standby
table shifts in db, key (ward, doctor), starts with (:ward, :doctor, state = 'on')
on leave:
  transaction ${level}:
    select 1 from shifts where ward = :ward and state = 'on' and doctor != :doctor else return needed
    update shifts set state = 'off' where ward = :ward and doctor = :doctor`,
    ).verdict;
  expect([judge('serializable'), judge('repeatable read')]).toEqual(['accepted', 'rejected']);
});
