import { createBrief, isCopyOf, outlineDesign, readFlowDesign } from '@quorum/judge/notation';
import type { Specification } from '@quorum/judge/problem';
import { describe, expect, it } from 'vitest';
import { requireJudgedTarget } from '../../../../src/content/problems/judged-targets.ts';
import { listWeeklyProblems } from '../../../../src/features/week/lifecycle.ts';
import { rankEntries } from '../../../../src/features/week/ranking.ts';
import { createUnlistedDesign, RIGHT_DESIGN } from '../../../support/judged-designs.ts';

/** Returns each tier's rank and costs. */
function rankCosts(current: readonly number[], outdated: readonly number[] = []) {
  const entries = [...outdated, ...current].map((monthlyCost, learner) => ({
    week: 1,
    learner,
    shownAs: null,
    hasSubmitted: true,
    failures: [],
    pendingDesigns: null,
    design: {
      text: '',
      outline: [],
      monthlyCost,
      ...(learner < outdated.length && { isOutdated: true as const }),
    },
  }));
  return rankEntries(entries).tiers.map(({ rank, entries }) => [
    rank,
    entries.map((e) => e.design.monthlyCost),
  ]);
}

it('ties costs within 10% of the cheapest in a tier, without chaining', () => {
  expect(rankCosts([121, 100, 110, 111, 123, 100])).toEqual([
    [1, [100, 100, 110]],
    [4, [111, 121]],
    [6, [123]],
  ]);
});

it('ranks a design that no longer passes without pushing anyone down', () => {
  expect(rankCosts([100, 200], [74, 150, 300])).toEqual([
    [1, [100, 74]],
    [2, [200, 150]],
    [5, [300]],
  ]);
});

describe('recognizing a copy', async () => {
  function outline(specification: Specification, text: string) {
    const { design, errors } = readFlowDesign(createBrief(specification), text);
    expect(errors).toEqual([]);
    return outlineDesign(specification, design);
  }
  const { specification, answers } = await requireJudgedTarget('payments');
  const listed = answers[0]!.text;
  const isCopy = (text: string) => isCopyOf(outline(specification, text), outline(specification, listed));

  it.each(
    Object.entries({
      'renamed components, tables, columns and states': listed
        .replace(/\bdb\b/g, 'main')
        .replaceAll('payments', 'ledger')
        .replaceAll('status', 'phase')
        .replaceAll('paid', 'done'),
      'reordered flows': listed.split('\n\n').reverse().join('\n\n'),
      'reordered conditions': listed.replace(
        "reader = :reader and status = 'paid'",
        "status = 'paid' and :reader = reader",
      ),
      'other comments and spacing': listed.replaceAll('\n  ', ' # Mine.\n\n    '),
      'a smaller database': listed.replace('8 vCPUs', '4 vCPUs'),
      'a column more': listed.replace(':book,', ':book, note = 1,'),
      'a longer key': listed.replace('key (purchase_id)', 'key (purchase_id, book)'),
      'an idle table and flow': `${listed}\ntable junk in db, key (x)\nevery 1 h:\n  delete from junk where x = 1`,
      'a redundant statement': listed.replace(
        '  return ok',
        '  select book from payments where purchase_id = :purchase_id\n  return ok',
      ),
    }),
  )('sees through %s', (_disguise, text) => {
    expect(text).not.toBe(listed);
    expect(isCopy(text)).toBe(true);
  });

  it('sees through a renamed key', () => {
    const original = answers[1]!.text;
    const renamed = original
      .replace('key (reader', 'key (owner')
      .replace('(:reader', '(owner = :reader')
      .replace('where reader', 'where owner');
    expect(outline(specification, renamed)).toEqual(outline(specification, original));
  });

  it('tells other designs apart', { tags: 'slow' }, async () => {
    expect([RIGHT_DESIGN, createUnlistedDesign(8)].filter(isCopy)).toEqual([]);
    for (const { id } of await listWeeklyProblems()) {
      const target = await requireJudgedTarget(id);
      // The first two must differ in structure. A later one can be one of them without its cache or its replicas.
      const outlines = target.answers.slice(0, 2).map(({ text }) => outline(target.specification, text));
      for (const original of outlines)
        expect(
          outlines.filter((one) => isCopyOf(one, original)),
          id,
        ).toHaveLength(1);
    }
  });
});
