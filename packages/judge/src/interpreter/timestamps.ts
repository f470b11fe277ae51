/**
 * Which clock each `now` reads, and when.
 *
 * The clock stands still between steps, so times from different steps are equal. That is harmless for a deadline, but not
 * for a design that puts rows in order by the time at which they were written. There, each reading is a timestamp, a few
 * microseconds after the one before. It is taken before its row commits, so timestamps can commit out of order, and two
 * that are taken together can be equal.
 */
import { union } from 'es-toolkit';
import { type Contract, findContract } from '../catalog/contracts.ts';
import { listInTransaction } from '../notation/branches.ts';
import { findTable, listStatements } from '../notation/names.ts';
import {
  flattenStatements,
  hasSqlMeaning,
  isTableStatement,
  listAssignments,
  listComparisons,
  listExpressions,
  listOperands,
  listReferences,
  listSortKeys,
  listTerms,
} from '../notation/queries.ts';
import type { Condition, Expression, FlowDesign, Statement, TableStatement } from '../notation/syntax.ts';

export const listClockReads = (statement: Statement) =>
  listTerms(listExpressions(statement)).filter((term) => term.kind === 'now');

/** Returns the rules of the store whose clock a statement reads, or undefined if it reads that of its own server. */
export function findSharedClock(design: FlowDesign, statement: Statement): Contract['clock'] {
  const findClock = ({ table }: TableStatement) => {
    const clock = findContract(design, table)?.clock;
    return clock?.isShared ? clock : undefined;
  };
  if (isTableStatement(statement)) return findClock(statement);
  const block = listStatements(design)
    .map((one) => (one.verb === 'transaction' ? listInTransaction(one.statements) : []))
    .find((inside) => inside.includes(statement));
  const access = block?.find(isTableStatement);
  // A transaction that is one request runs on its store's server from beginning to end, as a Redis script does.
  if (access && !findContract(design, access.table)?.transactions?.isInteractive) return findClock(access);
  // In SQL, `now()` is the database's function wherever it stands.
  const accesses = hasSqlMeaning(design) ? listStatements(design).filter(isTableStatement) : [];
  return accesses.map(findClock).find((clock) => clock?.isFixedInTransaction);
}

/** Lists the columns that a condition compares with another moment, as opposed to with a deadline that it computes. */
const listComparedColumns = (condition: Condition | undefined): string[] =>
  listComparisons(condition)
    .map(listOperands)
    .filter((operands) => operands.every(({ kind }) => kind === 'column' || kind === 'name'))
    .flatMap((operands) => listReferences('column', operands));

/** Whether it matters to some key or statement whether two values in a column differ, or which is the later. */
function isOrderedColumn(design: FlowDesign, name: string, column: string): boolean {
  const table = findTable(design, name);
  if (!table) return false;
  const accesses = listStatements(design)
    .filter(isTableStatement)
    .filter((one) => findTable(design, one.table) === table);
  return [
    ...table.key,
    ...table.uniqueKeys.flatMap(({ columns }) => columns),
    ...accesses.flatMap((one) => [
      ...listSortKeys('orderBy' in one ? one.orderBy : undefined).map((key) => key.column),
      ...one.outputs.flatMap((output) =>
        output.aggregate === 'max' || output.aggregate === 'min' ? output.column : [],
      ),
      ...listComparedColumns(one.where),
    ]),
  ].includes(column);
}

/** Lists each `now` that a value can be, in any unit. One that has something added to it is a deadline. */
function listMoments(
  value: Expression,
  named: ReadonlyMap<string, readonly Expression[]>,
): readonly Expression[] {
  if (value.kind === 'now') return [value];
  if (value.kind === 'name') return named.get(value.name) ?? [];
  if (!('left' in value) || ['+', '-', '%', 'floor'].includes(value.kind)) return [];
  return [value.left, value.right].flatMap((part) => listMoments(part, named));
}

/** Lists each `now` that puts rows in order, with its write. Timers are left out, or one that writes the time would never be done. */
export function listOrderingTimes(design: FlowDesign) {
  const times: { moment: Expression; statement: TableStatement; column: string }[] = [];
  for (const { statements } of design.flows.filter(({ trigger }) => trigger.kind !== 'timer')) {
    const named = new Map<string, readonly Expression[]>();
    for (const statement of flattenStatements(statements)) {
      for (const { name, value } of statement.verb === 'compute' ? statement.results : [])
        named.set(name, union(named.get(name) ?? [], listMoments(value, named)));
      if (!isTableStatement(statement)) continue;
      for (const { column, value } of listAssignments(statement))
        for (const moment of listMoments(value, named))
          if (isOrderedColumn(design, statement.table, column)) times.push({ moment, statement, column });
    }
  }
  return times;
}

/** Returns each `now` that is a timestamp. Other stores' times stay equal until the clock moves, as a coarse clock's do. */
export const findTimestamps = (design: FlowDesign): Set<Expression> =>
  new Set(
    listOrderingTimes(design)
      .filter(({ statement }) => findContract(design, statement.table)?.clock?.isFixedInTransaction)
      .map(({ moment }) => moment),
  );

/** The counter of the timestamps so far. */
export const TIMESTAMP_COUNT = 'timestamps';

/** Timestamps are this far apart, so that a plain reading of the clock fits between two of them. */
export const TIMESTAMP_STEP_SECONDS = 2e-6;

/** Later ones are all equal. This keeps them within one `CLOCK_TICK_SECONDS`, so that no deadline can tell them apart. */
export const MAX_TIMESTAMPS = 45;

/** Returns the time that the clock showed when a timestamp was taken. */
export const toClockTime = (timestamp: number): number => Math.floor(timestamp * 1e4 + 0.005) / 1e4;
