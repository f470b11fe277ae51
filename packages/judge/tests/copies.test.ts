import { expect, it } from 'vitest';
import { judgeDesign } from '../src/index.ts';
import { parseProblem } from '../src/problem/text/index.ts';

const SHOPS = `
problem "Shops"
operation save (shop, name)
operation show (shop): returns name
always "A shop ends up with its latest name."
  for each show, in the end: reply = (select last(name) from save with the same shop)
  the copies of name agree for each shop`;

const createDesign = (ending: string) => `
db: postgres, standby
search: opensearch
table shops in db, key (shop)
table documents in search, key (shop)
table old_names in db, key (shop, at)
on show:
  select name from documents where shop = :shop
  return :name
on save:
  insert into shops (:shop, :name) on conflict do update
${ending}`;

const judge = (problem: string, ending: string) =>
  judgeDesign(parseProblem(problem).problem!.specification, createDesign(ending));

const WRITE_BOTH = '  insert into documents (:shop, :name) on conflict do update';
const FOLLOW_CHANGES = `on change in shops:
  insert into documents (:shop, :name, version = :offset) on conflict do update where version < :offset`;

it('rejects an index that drifts from a table that no request reads', () => {
  const { headline, counterexample } = judge(SHOPS, WRITE_BOTH);
  expect(headline).toMatch(/`shops` has name-\w, but `documents` has name-\w/);
  expect(counterexample.some(({ text }) => text.includes('insert into shops'))).toBe(true);
});

it('compares no copies unless a rule asks for it', () => {
  expect(judge(SHOPS.replace(/\n.*copies.*/, ''), WRITE_BOTH).verdict).toBe('accepted');
});

it('accepts an index that follows the changes, beside a log that a crash can leave behind', () => {
  const log = '  insert into old_names (:shop, at = uuid(), :name) on conflict do nothing';
  expect(judge(SHOPS, `${log}\n${FOLLOW_CHANGES}`).verdict).toBe('accepted');
});
