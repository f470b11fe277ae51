/** An operation on the wrong kind of value is a mistake in the text, whether the text or only a run shows it. */
import { judgeDesign } from '@quorum/judge';
import { createBrief, readFlowDesign } from '@quorum/judge/notation';
import { describe, expect, it } from 'vitest';
import { runJudge } from '../../../src/cli/design-judgment.ts';
import { COUNTER_PROBLEM, createCounterDesign, INCREMENT } from '../../support/judge/counter-problem.ts';

/** The statement is on line 10, where `:ks` is a list that only a run shows, and `:page` one that the text does. */
const createDesign = (
  statement: string,
) => `table counters in postgres, key (counter), starts with (:counter, n = 0)
table t in postgres, key (k)
on add:
  ${INCREMENT}
  insert into t (k = 1, word = 'a', id = :add_id, mixed = 1) on conflict do nothing
  insert into t (k = 2, word = 'b', id = :add_id, mixed = 'none') on conflict do nothing
  select k as ks from t where k in (1, 2)
  select k as page from t where k in (1, 2) order by k limit 20
  select word from t where k = 1
  ${statement}
on total:
  select n from counters where counter = :counter
  return :n`;

const read = (statement: string) => readFlowDesign(createBrief(COUNTER_PROBLEM), createDesign(statement));
const judge = (statement: string) => judgeDesign(COUNTER_PROBLEM, createDesign(statement), { effort: 0 });
const createError = (text: string, line = 10) => [{ line, message: expect.stringContaining(text) }];

const FORMULAS = [
  'X + 1',
  'null + X',
  '1 - X',
  '-X',
  'X * 2',
  '2 / X',
  'X % 2',
  'mod(2, X)',
  'floor(X)',
  'ceil(X)',
  'round(X)',
  'round(1, X)',
  'abs(X)',
  'min(X, 1)',
  'greatest(1, X)',
];
const USES = [...FORMULAS.map((one) => `select ${one} as result`), 'wait X'];

describe('the text shows', () => {
  it.each([
    [':page', 'a list'],
    [':word', 'text'],
    ['(uuid())', 'an opaque value'],
  ])('that %s is no number', (value, kind) => {
    for (const use of USES) expect(read(use.replace('X', value)).errors, use).toEqual(createError(kind));
  });

  it.each([
    ['return :page + :page', '`return :a, :b`'],
    ["select 'user' + :word as name", '`key (a, b)`'],
    ['select sum(word) as total from t', '`word` is text, but `sum`'],
    ['if :word < now: return', 'mixes a number and text'],
    ["delete from t where k in (1, 'two')", 'mixes a number and text'],
    ['if hash(:add_id) > 5: return', 'mixes a number and an opaque value'],
  ])('the mistake in %s', (statement, text) => {
    expect(read(statement).errors).toEqual(createError(text));
  });
});

describe('a run shows', () => {
  it.each([
    [':ks', 'a list'],
    [':add_id', 'an opaque value'],
  ])('that %s is no number', (value, kind) => {
    for (const use of USES) expect(judge(use.replace('X', value)).errors, use).toEqual(createError(kind));
  });

  it.each([
    ['select :add_id % 16 as slot', '`split 16 ways`', 10],
    ['select sum(id) as total from t where k = 1', '`sum` only adds numbers', 10],
    ['select max(mixed) as top from t where k in (1, 2)', 'mixes a number and text', 10],
    ['if 5 < :add_id: return', 'mixes a number and an opaque value', 10],
    ['send to a after :add_id\non message in a:\n  return', 'a delay needs', 10],
    ['return\non change in t where id > 0:\n  return', 'mixes', 11],
    ['return\nevery 1 s, for each row in t where mixed < now:\n  return', 'mixes', 11],
    [
      'return\ntable u in postgres, key (counter, n), starts with :counter rows (:counter)',
      'number of rows',
      11,
    ],
    ['INSERT INTO u VALUES (:add_id);\nCREATE TABLE u (v INT PRIMARY KEY CHECK (v > 0));', 'mixes', 11],
  ])('the mistake in %j', (statement, text, line) => {
    expect(judge(statement)).toMatchObject({ verdict: 'not-judged', errors: createError(text, line) });
  });

  it('one that takes three clients, which the command line reports too', () => {
    const design = createCounterDesign(`select :add_id + 1 as next\n  if :next = 0: return\n  ${INCREMENT}`);
    expect(runJudge(COUNTER_PROBLEM, 'counter', design, {}).errors).toMatchObject(
      createError('`:add_id`', 12),
    );
  });
});

it.each([
  "select k from t where k in (1, 2) and mixed = 'none'",
  "if :add_id = 0 or min(:word, 'z') > 'y' or 3 in (:page): return",
  "select k from t where k in (1, 2) and word = 'a'\n  select :k + null as result",
  'for each row in (select k from t where k in (1, 2) limit 20):\n    select :k + 1 as next',
])('%j has no such mistake', (statement) => {
  expect(judge(statement)).toMatchObject({ verdict: 'accepted', errors: [] });
});
