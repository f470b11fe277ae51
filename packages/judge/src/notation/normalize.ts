/**
 * Gives a design one form for the many ways of writing the same thing, so that no test depends on spelling. Statements
 * keep their text, which is what a verdict quotes.
 *
 * No term moves across a comparison. Arithmetic on a column can keep a store from using an index, and it changes what a
 * null does.
 */
import { isEqual, mapValues, memoize, sortBy, uniqWith } from 'es-toolkit';
import { findContract } from '../catalog/contracts.ts';
import type { Brief } from '../problem/brief.ts';
import { formatCondition, formatExpression } from './format.ts';
import { inlineNamedValues, markClockReadings } from './named-values.ts';
import { findTable } from './names.ts';
import { type Comparison, listConjuncts, listOperands, listTerms, mapStatements } from './queries.ts';
import { toNotNullTest } from './sparse-indexes.ts';
import { type Condition, type Expression, type FlowDesign, MIRRORED_OPERATORS } from './syntax.ts';
import { splitShardedIndexes } from './write-sharding.ts';

/** What a division gives can depend on the store. */
const OPERATIONS: Partial<Record<Expression['kind'], (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
};

function foldConstants(expression: Extract<Expression, { left: Expression }>): Expression {
  const { kind, left, right } = expression;
  if (left.kind !== 'literal' || right.kind !== 'literal') return expression;
  if (typeof left.value !== 'number' || typeof right.value !== 'number') return expression;
  const value = OPERATIONS[kind]?.(left.value, right.value) ?? Number.NaN;
  return Number.isFinite(value)
    ? {
        kind: 'literal',
        value: Number(value.toPrecision(15)),
        isDuration: Boolean(left.isDuration || right.isDuration),
      }
    : expression;
}

const has = (expressions: readonly Expression[], kind: Expression['kind']) =>
  listTerms(expressions).some((term) => term.kind === kind);

const isPlain = ({ right, isIn, isNotIn }: Comparison) => right.length === 1 && !isIn && !isNotIn;

/** Puts the subject of a comparison on the left: a column if it has one, or else a name. */
function orient(comparison: Comparison): Comparison {
  const { left, operator, right } = comparison;
  if (!isPlain(comparison)) return comparison;
  const [first = left] = sortBy(
    [left, ...right].map((side) => ({ side })),
    [
      ({ side }) => !has([side], 'column'),
      ({ side }) => !has([side], 'name'),
      ({ side }) => side.kind === 'literal',
      ({ side }) => 'left' in side,
      ({ side }) => formatExpression(side),
    ],
  ).map(({ side }) => side);
  return first === left
    ? comparison
    : { ...comparison, left: first, operator: MIRRORED_OPERATORS[operator], right: [left] };
}

/** Whether a test adds nothing to these others, as with `1 = 1`, or `x is not null` beside `x > 0`. */
function isRedundant(test: Condition, others: readonly Condition[]): boolean {
  if (test.kind === 'comparison')
    return (
      test.operator === '=' &&
      test.left.kind === 'literal' &&
      test.left.value !== null &&
      isEqual(test.right, [test.left])
    );
  if (test.kind !== 'null' || !test.isNegated) return false;
  return others.some(
    (other) =>
      other.kind === 'comparison' &&
      !other.isNotIn &&
      (isPlain(other) ? listOperands(other) : [other.left]).some((operand) => isEqual(operand, test.value)),
  );
}

/** Turns each half of `x between 5 and 5` into `x = 5`. */
function closeRange(test: Condition, _index: number, others: readonly Condition[]): Condition {
  const isEnd =
    test.kind === 'comparison' && ['<=', '>='].includes(test.operator) && test.right[0]?.kind === 'literal';
  return isEnd &&
    others.some((other) => isEqual(other, { ...test, operator: MIRRORED_OPERATORS[test.operator] }))
    ? { ...test, operator: '=' }
    : test;
}

function simplify({ kind, operands }: Extract<Condition, { kind: 'and' | 'or' }>): Condition {
  const all = operands.flatMap((one) => (one.kind === kind ? one.operands : one));
  const needed = kind === 'and' ? all.map(closeRange).filter((test) => !isRedundant(test, all)) : all;
  // A step that never gets to a test of the time doesn't depend on the clock, so those come last.
  const tests = sortBy(uniqWith(needed.length > 0 ? needed : all, isEqual), [
    (test) => has(listOperands(test), 'now'),
    formatCondition,
  ]);
  const [only, second] = tests;
  return only && !second ? only : { kind, operands: tests };
}

/** Normalizes any part of a design whose own parts are normal already. */
function normalizeNode(node: Condition | Expression): Condition | Expression {
  if (node.kind === 'comparison') return orient(node);
  if (node.kind === 'and' || node.kind === 'or') return simplify(node);
  return 'left' in node ? foldConstants(node) : node;
}

/** `key is not null` selects no fewer rows, so it is simplified away, but in DynamoDB it makes a write conditional. */
const markRequiredRows = (design: FlowDesign): FlowDesign =>
  mapStatements(design, (statement) => {
    if (statement.verb !== 'update' && statement.verb !== 'delete') return statement;
    const testsExistence =
      findContract(design, statement.table)?.updateOfMissingRow &&
      listConjuncts(statement.where).some((test) =>
        findTable(design, statement.table)?.key.some((column) => isEqual(test, toNotNullTest(column))),
      );
    return testsExistence ? { ...statement, requiresRow: true } : statement;
  });

/** @param design A design that has no mistakes. */
export function normalizeDesign(brief: Pick<Brief, 'calls'>, design: FlowDesign): FlowDesign {
  // A node that stands in two places stays one node, because a call such as `uuid()` is known by its identity.
  const visit = memoize((node: unknown): unknown => {
    if (typeof node !== 'object' || node === null) return node;
    if (Array.isArray(node)) return node.map((one) => visit(one));
    return normalizeNode(mapValues(node, (one) => visit(one)) as Condition | Expression);
  });
  const normal = visit(
    markClockReadings(inlineNamedValues(brief, splitShardedIndexes(markRequiredRows(design)))),
  ) as FlowDesign;
  // A `CHECK` passes if it is unknown, so it needs the tests for null that a `WHERE` can do without.
  const tables = normal.tables.map((table, index) => ({ ...table, checks: design.tables[index]?.checks }));
  return { ...normal, tables };
}
