/** A write that changes no value reaches the change stream of every store but DynamoDB. */
import { judgeDesign } from '@quorum/judge';
import { parseProblem } from '@quorum/judge/problem-text';
import { expect, it } from 'vitest';

const { specification } = parseProblem(`
problem "Newsletter"
operation subscribe (address): "Someone subscribes."
call welcome (address): "Sends the welcome message."

when nothing fails "An address is welcomed once."
  for each welcome: (select count(*) from welcome with the same address) <= 1

load 10/s of subscribe`).problem!;

const judge = (store: string, write: string, consumer = 'call welcome') =>
  judgeDesign(
    specification,
    `table readers in ${store}, key (address)
on subscribe:
  ${write}
  return ok
on change in readers:
  ${consumer}`,
  );

const INSERT = 'insert into readers (:address, is_sent = 0) on conflict';
const ONCE = 'An address is welcomed once.';

it.each([
  ['postgres', ONCE],
  ['cassandra', ONCE],
  ['s3', ONCE],
  ['dynamodb', null],
])('follows %s on whether an upsert of the same row is a change', (store, requirement) => {
  expect(judge(store, `${INSERT} do update`).requirement).toBe(requirement);
});

it('says in a counterexample that such a write is delivered', () => {
  const { counterexample } = judge('postgres', `${INSERT} do update`);
  expect(counterexample.map(({ text }) => text)).toContainEqual(
    expect.stringContaining('No value changes, but PostgreSQL reports the write as a change.'),
  );
});

it('delivers both upserts of requests that race past a check', () => {
  const check = 'select 1 from readers where address = :address\n  if found: return ok';
  expect(judge('postgres', `${check}\n  ${INSERT} do update`).requirement).toBe(ONCE);
});

it.each([
  `${INSERT} do nothing`,
  `${INSERT} do update where is_sent = 1`,
  `transaction:\n    select 1 from readers where address = :address for update\n    ${INSERT} do nothing`,
])('delivers nothing for a row that is skipped or only locked: %s', (write) => {
  expect(judge('postgres', write).verdict).toBe('accepted');
});

it('finds that a flow that always updates its own row never stops', () => {
  const mark = 'update readers set is_sent = 1 where address = :address';
  expect(judge('postgres', `${INSERT} do nothing`, mark).requirement).toBe(
    'Background work finishes once the requests stop.',
  );
  expect(judge('postgres', `${INSERT} do nothing`, `${mark} and is_sent = 0`).verdict).toBe('accepted');
  expect(judge('dynamodb', `${INSERT} do nothing`, mark).verdict).toBe('accepted');
});
