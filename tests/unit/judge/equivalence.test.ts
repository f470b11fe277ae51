/** A verdict depends on what a design does, and not on its spelling, its names or the sentences of its problem. */

import { judgeDesign } from '@quorum/judge';
import { createBrief, formatFlowDesign, normalizeDesign, readFlowDesign } from '@quorum/judge/notation';
import { getFollowUp, type Specification } from '@quorum/judge/problem';
import { parseProblem } from '@quorum/judge/problem-text';
import type { Verdict } from '@quorum/judge/verdict';
import { requireDefined } from '@quorum/util';
import { cloneDeepWith, pick } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { describeRaces, REWRITES, rewriteDesign } from '../../support/judge/equivalent-designs.ts';
import { loadAllJudgedProblems } from '../../support/judge/judge.ts';

const listed = (await loadAllJudgedProblems()).flatMap(({ id, specification, designs }) =>
  designs.map(({ folder, name, followUp, text }) => ({
    path: `${id}/${folder}/${name}`,
    specification: getFollowUp(specification, followUp) ?? specification,
    text,
  })),
);
const findDesign = (start: string) =>
  requireDefined(
    listed.find(({ path }) => path.startsWith(start)),
    start,
  );

const summarize = (verdict: Verdict) => pick(verdict, ['verdict', 'test', 'causeKind', 'monthlyCost']);

describe('a normalized condition', () => {
  const brief = createBrief(findDesign('payments/').specification);
  function normalize(where: string): string {
    const { design, errors } = readFlowDesign(
      brief,
      `table t in postgres, key (id)
on buy:
  select 5 as five
  insert into t (id = :reader, n = 1) on conflict do nothing
  delete from t where ${where}`,
    );
    expect(errors).toEqual([]);
    return formatFlowDesign(normalizeDesign(brief, design));
  }

  it.each([
    ['id = :reader and n < 5', '5 > n and (:reader = id)'],
    ['id = :reader and n < 5', 'not (n >= :five or id != :reader)'],
    ['n >= 1 and n <= 10', 'n between 1 and 2 * :five'],
    ['n = 5', 'n between 5 and 5'],
    ['n < 5', '1 = 1 and n is not null and n < 5 and n < 5'],
  ])('is the same for `%s` and `%s`', (plain, other) => {
    expect(normalize(other)).toBe(normalize(plain));
  });

  it.each([
    ['n < 4', 'n + 1 < 5'],
    ['n < 5', 'n is not null or n < 5'],
    ['n not in (:book)', 'n is not null and n not in (:book)'],
  ])('differs for `%s` and `%s`', (plain, other) => {
    expect(normalize(other)).not.toBe(normalize(plain));
  });
});

describe('a listed design', { tags: 'slow' }, () => {
  it('is read as the same design when it is respelled', () => {
    const different = listed
      .filter((_, index) => index % 4 === 0)
      .filter(({ specification, text }) => !rewriteDesign(specification, text, REWRITES.respelled).isSame);
    expect(different.map(({ path }) => path)).toEqual([]);
  });

  // `npm run bench -- judge-rewrites` tries them all.
  it.each([
    ['rearranged', 'job-scheduler/rejected/5'],
    ['rearranged', 'food-delivery/follow-up/1'],
    ['with named times', 'job-scheduler/rejected/5'],
  ] as const)('gets the same Races verdict %s: %s', (kind, path) => {
    const { specification, text } = findDesign(path);
    const rewritten = rewriteDesign(specification, text, REWRITES[kind]);
    expect(rewritten.isSame).toBe(false);
    expect(describeRaces(judgeDesign(specification, rewritten.text, { effort: 0.1 }))).toBe(
      describeRaces(judgeDesign(specification, text, { effort: 0.1 })),
    );
  });

  it.each([
    'payments/accepted/1',
    'payments/rejected/3',
    'food-delivery/follow-up/1',
    'ticket-sales/rejected/1',
    'url-shortener/rejected/1',
  ])('gets the same verdict with other names, and with other sentences in its problem: %s', (path) => {
    const { specification, text } = findDesign(path);
    const renamed = rewriteDesign(specification, text, REWRITES.renamed).text;
    expect(summarize(judgeDesign(reword(specification), renamed, { effort: 0.1 }))).toEqual(
      summarize(judgeDesign(specification, text, { effort: 0.1 })),
    );
  });
});

/** Replaces each sentence of a problem with one that is full of numbers. A scenario's rules are known by theirs, so those stay. */
function reword(specification: Specification): Specification {
  const numbers = 'At most 2, three, 90 or 100 are allowed.';
  return {
    ...cloneDeepWith({ ...specification, scenarios: [] }, (value) =>
      typeof value === 'string' && / .*\.$/.test(value) ? numbers : undefined,
    ),
    model: specification.model,
    scenarios: specification.scenarios.map((scenario) => ({ ...scenario, title: numbers })),
  };
}

describe('a number in a design', { tags: 'slow' }, () => {
  it('is scaled down, whatever numbers the sentences have', () => {
    const { specification, text } = findDesign('best-sellers/accepted/1');
    const capped = text.replace('units + :quantity', '$& where units < 90');
    expect(judgeDesign(reword(specification), capped).headline).toContain('scales the number 90');
  });

  it.each(['min(units + :quantity, 100)', 'case when units < 100 then units + :quantity else units end'])(
    'is scaled down if it caps a counter as %s',
    (value) => {
      const { specification, text } = findDesign('best-sellers/accepted/1');
      const capped = text.replace('units + :quantity', value);
      expect(judgeDesign(specification, capped).headline).toContain('scales the number 100');
    },
  );

  it('stays as it is if a rule has the same limit, although no scenario reaches it', () => {
    const parsed = parseProblem(`problem "Tips"
field amount: tested with 5
operation tip (tip_id, amount): "A guest leaves a tip.", identified by tip_id, can refuse with too_large
always "Only a large tip is refused."
  for each refused tip: amount > 500`);
    const design = `table tips in postgres, key (tip_id)
on tip:
  if :amount > 500: return too_large
  insert into tips (:tip_id, :amount) on conflict do nothing`;
    const problem = requireDefined(parsed.problem, 'the problem').specification;
    expect(judgeDesign(problem, design).verdict).toBe('accepted');
    expect(judgeDesign({ ...problem, limits: [] }, design).verdict).toBe('rejected');
  });
});
