/** Finds the times at which something in a problem's rules changes, which is where scenarios stop the clock. */
import { groupBy, sortBy, uniq } from 'es-toolkit';
import type { Rule } from '../specification.ts';
import type { ProblemModel } from './model.ts';
import { type Check, type Expression, isCount, listOperands, type Query } from './syntax.ts';

export interface Timing {
  readonly seconds: number;
  /** Something must still last at this time, as opposed to having happened by then. */
  readonly isWindow: boolean;
  /** It counts from a scheduled run instead of the requests: 0 is the next to come due, and 1 is the one after that. */
  readonly runIndex?: number;
  /** The strengths of the rules that state it. */
  readonly holds: readonly Rule['holds'][];
  /** Which kinds of later request show whether the design got it right. */
  readonly needsReads: boolean;
  readonly needsWrites: boolean;
}

/** Whether raising each operand raises the result (1) or lowers it (-1), where true is higher than false. */
const OPERAND_SIGNS: Partial<Record<Expression['kind'], readonly number[]>> = {
  not: [-1],
  and: [1, 1],
  or: [1, 1],
  '+': [1, 1],
  '-': [1, -1],
  '<': [-1, 1],
  '<=': [-1, 1],
  '>': [1, -1],
  '>=': [1, -1],
};

/** Lists, for each use of a query, whether more rows help a condition (1), hurt it (-1) or can do either (0). */
function listSigns(model: ProblemModel, expression: Expression, query: Query): number[] {
  if (!('query' in expression))
    return listOperands(expression).flatMap((operand, index) =>
      listSigns(model, operand, query).map((sign) => sign * (OPERAND_SIGNS[expression.kind]?.[index] ?? 0)),
    );
  if (expression.query !== query) return model.listNodes([expression]).includes(query) ? [0] : [];
  return [Number(!query.groupBy && (expression.kind === 'exists' || isCount(expression)))];
}

/** Returns how close to a window's end nothing is tested. It is more than the clocks' skew, and lets a design use either `<` or `<=`. */
export const getMarginSeconds = (windowSeconds: number): number =>
  Math.min(60, Math.max(0.25, windowSeconds / 60));

/** Returns how long after a window's end or a deadline it is certainly over. */
export const getLateness = (seconds: number): number => Math.min(1, getMarginSeconds(seconds));

/** A row that must be absent is tested just before it leaves its window, and one that is an excuse, just after. */
function listWindowEnds(model: ProblemModel, check: Check, query: Query) {
  const { windowSeconds } = query;
  if (!windowSeconds) return [];
  const { where, ...source } = check.subject;
  const signs = [
    ...(query === check.subject || model.listNodes([source]).includes(query) ? [0] : []),
    // The fewer rows a check selects, the easier it is to meet.
    ...(where ? listSigns(model, where, query).map((sign) => -sign) : []),
    ...listSigns(model, check.condition, query),
  ];
  const margin = getMarginSeconds(windowSeconds);
  return [
    ...(signs.some((sign) => sign <= 0) ? [{ seconds: windowSeconds - margin, isWindow: true }] : []),
    ...(signs.some((sign) => sign >= 0)
      ? [{ seconds: windowSeconds + getLateness(windowSeconds), isWindow: false }]
      : []),
  ];
}

/** A deadline of a schedule is tried for the next run, and for the last that is followed. */
const listRunIndexes = ({ schedule, listSources }: ProblemModel, { subject }: Check) =>
  schedule && listSources(subject.table).includes(schedule.name)
    ? uniq([0, schedule.followedRuns - 1])
    : [undefined];

export function listTimings(model: ProblemModel): Timing[] {
  const uses = model.rules.flatMap(({ checks, holds }) =>
    checks.flatMap((check) => {
      const queries = model.listQueries(check);
      const deadlines = [
        check.afterSeconds,
        check.lagSeconds,
        ...queries.map(({ lagSeconds }) => lagSeconds),
      ];
      return [
        ...deadlines.map((seconds = Infinity) => ({ seconds, isWindow: false })),
        ...queries.flatMap((query) => listWindowEnds(model, check, query)),
      ].flatMap((time) =>
        listRunIndexes(model, check).map((runIndex) => ({
          ...time,
          runIndex,
          holds,
          check,
          isRead: model.isRead(check.subject.table),
        })),
      );
    }),
  );
  const finite = sortBy(uses, ['seconds']).filter(({ seconds }) => seconds > 0 && seconds < Infinity);
  // With a schedule, no scenario is without a deadline, so the longest has the disturbances of all the rules.
  const longestSeconds = model.schedule && finite.at(-1)?.seconds;
  return Object.values(
    groupBy(finite, ({ seconds, isWindow, runIndex }) => `${seconds} ${isWindow} ${runIndex}`),
  ).flatMap((same) =>
    same.slice(0, 1).map(({ seconds, isWindow, runIndex }) => ({
      seconds,
      isWindow,
      runIndex,
      holds: (seconds === longestSeconds ? model.rules : same).map(({ holds }) => holds),
      needsReads: same.some(({ isRead }) => isRead),
      needsWrites: same.some(({ isRead, check }) => !isRead && check.afterSeconds === undefined),
    })),
  );
}
