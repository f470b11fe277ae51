import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { judgeDesign } from '@quorum/judge';
import { getFollowUp } from '@quorum/judge/problem';
import { parseProblem } from '@quorum/judge/problem-text';
import { formatVerdict, listKeySteps } from '@quorum/judge/report';
import { memoize } from 'es-toolkit';
import { expect, it } from 'vitest';
import { loadJudgedProblem } from '../../../src/content/problems/judged.ts';
import { buildSequenceView } from '../../../src/infra/render/judge/sequence.ts';
import { judgeSampled } from '../../support/judge/judge.ts';

const INSTALLMENTS = `problem "Three installments"
field part: tested with 1 or 2 or 3
operation pay (loan, part): "One of a loan's three installments is paid.", identified by loan and part
operation paid (loan): returns a number
always "Each installment counts once."
  for each paid: reply = (select count(*) from pay with the same loan)
load 10/s of pay
load 10/s of paid, after an earlier pay`;

const THREE_FLAGS = `table loans in postgres, key (loan)
on pay:
  insert into loans (:loan, a = 0, b = 0, c = 0) on conflict do nothing
  if :part = 1: update loans set a = 1 where loan = :loan
  if :part = 2: update loans set b = 1 where loan = :loan
  if :part = 3: update loans set c = 1 where loan = :loan
on paid:
  select a, b, c from loans where loan = :loan else return 0
  return :a + :b + :c`;

const readSlip = (file: string) =>
  readFileSync(new URL(`../../fixtures/slips/${file}`, import.meta.url), 'utf8');

async function judgeEdited(name: string, edit = (text: string) => text) {
  const { specification } = (await loadJudgedProblem(basename(name).split('--')[0]!))!;
  const verdict = judgeDesign(specification, edit(readSlip(`${name}.design`)));
  const steps = listKeySteps(verdict);
  return { verdict, steps, story: steps.map(({ shortText, text }) => shortText ?? text).join('\n') };
}

const judgeSlip = memoize((name: string) => judgeEdited(name));

it.each([
  ['news-feed--oldest-first', /C sends 20 more `post` requests/],
  ['tutorial-3-transactions--balance-overwritten', /^`balances` starts with .*balance = 0/],
  ['news-feed--fan-out-misspelled-kind', /skips this branch, with `kind = ordinary`/],
  ['url-shortener--first-click-not-counted', /n = 0` to `counts`.*Time passes: 1 minute.*gets `n = 0`/s],
])('shows the faulty line of %s, and blames no other', async (name, expected) => {
  const { verdict, steps, story } = await judgeSlip(name);
  expect(steps.map(({ line }) => line)).toContain(JSON.parse(readSlip(`${name}.json`)).line);
  expect(steps.filter(({ cause }) => cause)).toEqual([]);
  expect(story).toMatch(expected);
  expect(steps.at(-1)?.event?.kind).toBe('reply');
  expect(buildSequenceView(verdict)?.rows.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['request', 'write', 'reply']),
  );
});

it.each([
  'digital-wallet--duplicate-falls-through',
  'hotel-booking--restock-outside-transaction',
  'url-shortener--delete-frees-the-code',
])('marks the faulty line of %s', async (name) => {
  const { steps } = await judgeSlip(name);
  expect(steps.find(({ cause }) => cause)?.line).toBe(JSON.parse(readSlip(`${name}.json`)).line);
});

it.each([
  ['distributed-cache--no-leases', /`shared` keeps an entry for up to/s],
  ['online-auction--no-row-lock', /skips this branch, with `amount = 20`/],
])('shows the other suspects beside the marked step of %s', async (name, expected) => {
  const { steps, story } = await judgeSlip(name);
  expect(steps.some(({ cause }) => cause)).toBe(true);
  expect(story).toMatch(expected);
  expect(steps.length).toBeLessThanOrEqual(10);
});

it('shows the delete, and the write that takes its key', async () => {
  const { verdict, steps, story } = await judgeSlip('url-shortener--delete-frees-the-code');
  expect(story).toMatch(/deletes from `links`.*\(for C\) writes `code = code-A/s);
  expect(steps.at(-1)?.event?.kind).toBe('reply');
  expect(buildSequenceView(verdict)?.rows.map(({ kind }) => kind)).toEqual(
    expect.arrayContaining(['request', 'write', 'reply']),
  );
});

it('leaves out refused requests that change nothing', async () => {
  expect((await judgeSlip('url-shortener--delete-frees-the-code')).story).not.toContain('taken');
});

it('gives the rows of folded requests to the step that counts them', async () => {
  const { steps } = await judgeSlip('news-feed--oldest-first');
  const { changes } = steps.find(({ text }) => text.includes('20 more'))!;
  expect(changes?.filter(({ table }) => table === 'posts')).toHaveLength(20);
});

it('shows a request whose first step times out, and a call that had no effect', async () => {
  const { story } = await judgeSlip('../hotel-booking--refund-before-late-charge');
  expect(story).toMatch(/A sends `pay`.*times out.*`refund`.*has no effect/s);
});

it.each([
  ['sessions', '1-tokens-only', /`logout`.*Once the allowed lag of 1 minute is over, C sends `check`/s],
  ['ticket-sales', '2-sell-one-at-a-time', /nobody had a ticket.*C gets the reply `taken`/s],
  ['promo-codes', '3-redis-counter', /12 minutes later, C applies.*Along the way: `memory` fails over/],
])('tells %s %s so that its opening agrees with its steps', async (id, name, expected) => {
  const { specification, designs } = (await loadJudgedProblem(id))!;
  const { text, followUp } = designs.find((design) => design.name === name)!;
  const verdict = judgeSampled(followUp ? getFollowUp(specification, followUp)! : specification, text);
  expect(formatVerdict(verdict)).toMatch(expected);
});

it('blames an insert that drops different work with the same key', async () => {
  const { steps } = await judgeSlip('leaderboard--one-result-per-match');
  expect(steps.filter(({ cause }) => cause)).toMatchObject([{ line: 9, citedLines: [3] }]);
});

it('says that a handler never ran', async () => {
  const { steps } = await judgeEdited('news-feed--fan-out-misspelled-kind', (text) =>
    text.replace('on change in posts', "on change in posts where kind = 'normal'"),
  );
  expect(steps.at(-1)).toMatchObject({ line: 12, shortText: 'So far, this handler has never run.' });
});

it('shows an argument that the design ignores', async () => {
  const { story } = await judgeSlip('url-shortener--first-click-not-counted');
  expect(story).toContain('sends `clicks` to `api` with `code = code-A, owner = owner-A`');
});

it('points out an untested value, and sees no overwrite in writes to different columns', () => {
  const steps = listKeySteps(judgeSampled(parseProblem(INSTALLMENTS).problem!.specification, THREE_FLAGS));
  expect(JSON.stringify(steps)).toContain('part = 4` (this `part` is outside the tested values: 1, 2, 3)');
  expect(steps.filter(({ cause }) => cause)).toEqual([]);
});
