/** Works out from a design's conditions at which moments they can change, which is where the clock has to stop. */

import { range, uniq, uniqBy } from 'es-toolkit';
import { listStatements } from '../notation/names.ts';
import {
  flattenExpression,
  hasNow,
  listComparisons,
  listExpressions,
  listFlowConditions,
  listOperands,
  listTerms,
} from '../notation/queries.ts';
import type { ArithmeticOperator, Condition, Expression, FlowDesign } from '../notation/syntax.ts';
import { type Specification, START_TIME } from '../problem/specification.ts';
import { OPERATIONS } from './values.ts';

/** A value as the function `slope * now + offset`, in which every stored time counts as 0. */
interface Line {
  readonly slope: number;
  readonly offset: number;
}

/** The names that a design gives to times and durations. One of them can reach another flow in a message. */
type NamedTimes = ReadonlyMap<string, readonly Line[]>;

const NO_NAMES: NamedTimes = new Map();

/** A scenario is too small for a count, such as the attempts in a backoff, to go further. */
const LIKELY_FACTORS = [1, 2, 3];
const MAX_LINES = 8;

const isAboutTime = (expressions: readonly Expression[], named: NamedTimes) =>
  hasNow(expressions) ||
  listTerms(expressions).some(
    (term) => (term.kind === 'literal' && term.isDuration) || (term.kind === 'name' && named.has(term.name)),
  );

function combineLines(kind: ArithmeticOperator | 'case', one: Line, other: Line): Line[] {
  if (kind === 'case') return [one, other];
  if (one.slope === 0 && other.slope === 0)
    return [{ slope: 0, offset: OPERATIONS[kind](one.offset, other.offset) }];
  switch (kind) {
    case '+':
    case '-':
      return [
        {
          slope: OPERATIONS[kind](one.slope, other.slope),
          offset: OPERATIONS[kind](one.offset, other.offset),
        },
      ];
    case '*':
      return [
        { slope: one.slope * other.offset + one.offset * other.slope, offset: one.offset * other.offset },
      ];
    case '/':
    case 'floor':
      return [{ slope: one.slope / other.offset, offset: one.offset / other.offset }];
    case 'abs':
      return [one, { slope: -one.slope, offset: -one.offset }];
    case 'round':
    case '%':
      return [one];
    default:
      return [one, other];
  }
}

/** Lists the lines that an expression can follow. An unknown value adds 0, or multiplies by a small count. */
function listLines(expression: Expression, named: NamedTimes, ifUnknown: readonly number[] = [0]): Line[] {
  if (expression.kind === 'now') return [{ slope: 1, offset: 0 }];
  if (expression.kind === 'literal')
    return [{ slope: 0, offset: typeof expression.value === 'number' ? expression.value : 0 }];
  if (!('left' in expression))
    return [
      ...((expression.kind === 'name' && named.get(expression.name)) || []),
      ...ifUnknown.map((offset) => ({ slope: 0, offset })),
    ];
  const { kind, left, right } = expression;
  const isScaling = kind === '*' || kind === '/' || kind === 'floor';
  const [lefts = [], rights = []] = [left, right].map((part) =>
    listLines(part, named, hasNow([part]) ? [0] : isScaling ? LIKELY_FACTORS : ifUnknown),
  );
  const lines = lefts.flatMap((one) => rights.flatMap((other) => combineLines(kind, one, other)));
  return uniqBy(
    lines.filter(({ offset }) => Number.isFinite(offset)),
    ({ slope, offset }) => `${slope} ${offset}`,
  ).slice(0, MAX_LINES);
}

/**
 * Lists the ages of a stored time, in seconds, at which a condition can change, however it is written. That is 300 for
 * `at < now - 5 min`, and -300 for `at < now + 5 min`.
 */
export function listAges(condition: Condition | undefined, named = NO_NAMES): number[] {
  return listComparisons(condition).flatMap((comparison) => {
    const operands = listOperands(comparison);
    if (!isAboutTime(operands, named)) return [];
    return comparison.right
      .flatMap((right) => listLines({ kind: '-', left: comparison.left, right }, named))
      .map(({ slope, offset }) => (slope === 0 ? Math.abs(offset) : -offset / slope));
  });
}

function findNamedTimes(design: FlowDesign): NamedTimes {
  const named = new Map<string, readonly Line[]>();
  for (const statement of listStatements(design))
    for (const { name, value } of statement.verb === 'compute' ? statement.results : [])
      if (isAboutTime([value], named))
        named.set(name, [...(named.get(name) ?? []), ...listLines(value, named)]);
  return named;
}

/** Returns the fields of a `Program` that have these names. */
export function findTimeOffsets(design: FlowDesign) {
  const named = findNamedTimes(design);
  const ages = design.flows.map((flow) =>
    uniq(listFlowConditions(flow).flatMap(({ where }) => listAges(where, named))),
  );
  return {
    timeOffsets: uniq([0, ...ages.flat()]),
    windowedTimers: new Map(
      design.flows.flatMap(({ trigger }, index) =>
        trigger.kind === 'timer' && ages[index]?.[1] !== undefined ? [[index, trigger.periodSeconds]] : [],
      ),
    ),
  };
}

/** After this many, a row has left both the current bucket and the one before, which is as far as designs look back. */
const BUCKETS_FOLLOWED = 3;

/** Lists the ends of the design's time buckets, and the end of the first period that a field of the problem numbers. */
export function listBucketEnds(design: FlowDesign, { fields }: Specification): number[] {
  const expressions = [
    ...listStatements(design).flatMap(listExpressions),
    ...design.flows.flatMap(({ forEachRow }) => listOperands(forEachRow?.where)),
  ];
  const lengths = expressions
    .flatMap(flattenExpression)
    .flatMap((part) => (part.kind === 'floor' && hasNow([part.left]) ? listLines(part.right, NO_NAMES) : []))
    .map(({ offset }) => offset);
  const getEnd = (seconds: number, count: number) => (Math.floor(START_TIME / seconds) + count) * seconds;
  return [
    ...uniq(lengths)
      .filter((seconds) => seconds > 0)
      .flatMap((seconds) => range(1, BUCKETS_FOLLOWED + 1).map((count) => getEnd(seconds, count))),
    ...Object.values(fields).flatMap(({ periodSeconds }) => (periodSeconds ? getEnd(periodSeconds, 1) : [])),
  ];
}

export function measuresTime(design: FlowDesign): boolean {
  const kinds = listStatements(design)
    .flatMap(listExpressions)
    .flatMap(flattenExpression)
    .map(({ kind }) => kind);
  return kinds.includes('now') && (kinds.includes('*') || kinds.includes('/'));
}
