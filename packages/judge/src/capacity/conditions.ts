/** Brings a condition to the form in which the planner and the table's statistics can estimate it. */
import { cloneDeepWith } from 'es-toolkit';
import { computesFromColumn } from '../notation/access.ts';
import {
  flattenStatements,
  listConjuncts,
  listOperands,
  listTerms,
  listTestedColumns,
} from '../notation/queries.ts';
import type { Condition, Expression, Flow } from '../notation/syntax.ts';

/** Each level of `or` multiplies the plans. A deeper one is taken to pass every row. */
const MAX_OR_DEPTH = 2;

const hasOnly = (expressions: readonly Expression[], ...kinds: Expression['kind'][]) =>
  listTerms(expressions).every(({ kind }) => kinds.includes(kind));

/** Whether a row and the time are enough to evaluate a test, and that can't raise an error. */
export function needsOnlyRow(test: Condition): boolean {
  if ('operands' in test) return test.operands.every(needsOnlyRow);
  const operands = listOperands(test);
  return (
    test.kind !== 'found' && hasOnly(operands, 'column', 'literal', 'now') && !computesFromColumn(operands)
  );
}

/** An optional filter, as in `:a is null or a = :a`, usually has its value. */
function simplify(condition: Condition | undefined, depth: number): Condition[] {
  return listConjuncts(condition).flatMap((test) => {
    if (test.kind !== 'or') return test;
    const given = test.operands.filter(
      (one) => one.kind !== 'null' || one.isNegated || listTestedColumns(one).length > 0,
    );
    if (given.length < 2) return simplify(given[0], depth);
    if (depth === MAX_OR_DEPTH) return [];
    return { ...test, operands: given.map((one) => toCondition(simplify(one, depth + 1))) };
  });
}

export const toCondition = (tests: readonly Condition[]): Condition =>
  tests[0] && tests.length === 1 ? tests[0] : { kind: 'and', operands: tests };

/** Replaces each name for a time, such as a cutoff, by its formula. */
export function inlineTimes<Part>({ statements }: Flow, part: Part): Part {
  const times = flattenStatements(statements)
    .flatMap((one) => (one.verb === 'compute' ? one.results : []))
    .filter(({ value }) => hasOnly([value], 'now', 'literal'));
  const findFormula = (node: Expression | undefined) =>
    times.find(({ name }) => node?.kind === 'name' && node.name === name)?.value;
  return times.length > 0 ? cloneDeepWith(part, findFormula) : part;
}

/** Lists the tests that a row must pass in the usual run. */
export const listUsualTests = (flow: Flow, where: Condition | undefined): Condition[] =>
  simplify(inlineTimes(flow, where), 0);
