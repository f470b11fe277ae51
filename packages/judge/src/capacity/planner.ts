/**
 * Decides what a statement reads: which key or index applies, which range of it, and where the statement stops. Like a
 * database's planner, it prices every path and takes the cheapest. It estimates from the problem's figures for the
 * fields (`rows.ts`), and from the shares of statuses and times that the sampled visits leave (`statistics.ts`).
 */
import { difference, isEqual, isSubset, minBy, sumBy, uniq, uniqBy, without } from 'es-toolkit';
import {
  type AccessPath,
  type ColumnBound,
  followColumns,
  getRowCondition,
  implies,
  listBounds,
  listPathBounds,
  listPaths,
} from '../notation/access.ts';
import { COPY_NUMBER_COLUMN, getComponent, getTable, listCounterColumns } from '../notation/names.ts';
import {
  listConjuncts,
  listOperands,
  listReferences,
  listSortKeys,
  listTestedColumns,
} from '../notation/queries.ts';
import { listSparsePaths, toNotNullTest } from '../notation/sparse-indexes.ts';
import type {
  ComponentType,
  Condition,
  Expression,
  Flow,
  Order,
  Table,
  TableStatement,
} from '../notation/syntax.ts';
import { START_TIME } from '../problem/specification.ts';
import { listUsualTests, needsOnlyRow, toCondition } from './conditions.ts';
import type { TrafficContext } from './hot-keys.ts';
import { type Cohort, filterCohorts, lacksAny, walkCohorts } from './statistics.ts';

/** A search returns one page unless it has a limit. */
const SEARCH_PAGE_ROWS = 20;

export interface Plan {
  /** If it combines several indexes, this is the one that reads the most. */
  readonly path: AccessPath;
  /** The number of separate lookups, which is more than 1 for `in (...)`. */
  readonly keys: number;
  /** The rows that the store must look at, and those that the statement returns, adds up or writes. */
  readonly examined: number;
  readonly matched: number;
  /** It has a limit, but must read the whole range, because the path doesn't have the rows in the order of this column. */
  readonly unsortedBy?: string;
  /** PostgreSQL's index has every column that the statement needs, so the rows themselves aren't read. */
  readonly isCovered?: boolean;
}

/** The lengths of the names that hold lists. */
export type ListLengths = ReadonlyMap<string, number>;

interface PlanContext extends TrafficContext {
  readonly table: Table;
  readonly storeType: ComponentType;
  readonly listLengths: ListLengths;
  readonly statement: TableStatement;
}

/** How many rows a statement needs, and from which end. */
interface Goal {
  readonly limit: number;
  readonly order: readonly Order[];
}

const NULL: Expression = { kind: 'literal', value: null };

const NO_GOAL: Goal = { limit: Infinity, order: [] };

const multiply = (factors: readonly number[]) => factors.reduce((product, factor) => product * factor, 1);
const sumShares = (cohorts: readonly Cohort[]) => sumBy(cohorts, ({ share }) => share);

export const countValues = (listLengths: ListLengths, expression: Expression): number =>
  (expression.kind === 'name' && listLengths.get(expression.name)) || 1;

const countLookups = ({ listLengths }: PlanContext, bounds: readonly ColumnBound[]) =>
  multiply(bounds.map(({ values }) => sumBy(values, (value) => countValues(listLengths, value))));

/** PostgreSQL searches an index only for a column that stands alone on its side. For another store, the client does the arithmetic. */
function listSearchableBounds({ storeType }: PlanContext, tests: readonly Condition[]): ColumnBound[] {
  const isBare = (side: Expression) =>
    side.kind === 'column' ? !side.hidesIndex : listReferences('column', [side]).length === 0;
  const bounds = listBounds(toCondition(tests));
  if (storeType !== 'postgres') return bounds;
  // An index has its nulls in one place, and goes on to its next column within them.
  return bounds
    .filter(({ test }) => listOperands(test).every(isBare))
    .map((bound) =>
      bound.test.kind === 'null' && !bound.test.isNegated
        ? { ...bound, isRange: false, values: [NULL] }
        : bound,
    );
}

/** The rows that pass some tests. */
interface Selection {
  /** Their number if the cohorts were the whole table. */
  readonly scale: number;
  /** A table that no visit touches has none, and then the figures alone decide. */
  readonly cohorts?: readonly Cohort[];
}

const countSelected = ({ scale, cohorts }: Selection) => scale * (cohorts ? sumShares(cohorts) : 1);

/** A formula that must equal a field, as in `coalesce(owner, 0) = :owner`, passes one row in as many as that has values. */
function getFormulaShare({ program }: PlanContext, test: Condition): number {
  if (test.kind !== 'comparison' || test.operator !== '=' || listBounds(test).length > 0) return 1;
  const [field] = listOperands(test).flatMap((side) =>
    side.kind === 'name' ? (program.specification.fields[side.name] ?? []) : [],
  );
  return field ? Math.min(1, (field.list?.length ?? 1) / field.distinct) : 1;
}

/** Estimates the rows that pass some tests. A test about which nothing is known is taken to pass them all. */
function select(context: PlanContext, tests: readonly Condition[]): Selection {
  const { rows, table, traffic } = context;
  const statistics = rows.getStatistics(table);
  const measured = tests.filter((test) => statistics.canMeasure(test));
  const stated = tests.filter((test) => rows.findStatedShare(table, test) !== undefined);
  const others = difference(tests, [...measured, ...stated]);
  const given = uniqBy(
    listBounds(toCondition(others)).filter(
      ({ isRange, column }) => !isRange && rows.canCountBy(table, column),
    ),
    ({ column }) => column,
  );
  const columns = given.map(({ column }) => column);
  const scale =
    Math.min(rows.countRows(table), rows.countRowsWith(table, columns, traffic)) *
    countLookups(context, given) *
    multiply(tests.map((test) => rows.findStatedShare(table, test) ?? getFormulaShare(context, test)));
  const hasValues = columns.map(toNotNullTest);
  const all = rows.listCohorts(table);
  // The rows that no cohort stands for pass no measured test, but they do have keys.
  const selection = all[0]
    ? {
        scale: measured[0] ? scale : scale / sumShares(all),
        cohorts: filterCohorts(all, [...measured, ...hasValues]),
      }
    : { scale: measured[0] ? 0 : scale };
  // An `or` of different columns passes no more rows than its operands do together.
  const plain = tests.filter(({ kind }) => kind !== 'or');
  const unions = others.flatMap((test) =>
    test.kind === 'or'
      ? sumBy(test.operands, (one) => countSelected(select(context, [...plain, ...listConjuncts(one)])))
      : [],
  );
  return {
    ...selection,
    scale: scale * (Math.min(1, Math.min(...unions) / countSelected(selection)) || 0),
  };
}

/** Returns the share of its range that a path covers, as far as neither the figures nor the table's statistics can tell. */
function getUnknownShare({ rows, table, traffic }: PlanContext, path: AccessPath): number {
  const isKnown = (test: Condition) =>
    rows.getStatistics(table).canMeasure(test) || rows.findStatedShare(table, test) !== undefined;
  const { equalities, range, indexWhere } = path;
  const isCounted = equalities.some(({ column }) => rows.canCountBy(table, column));
  const statuses = [...equalities.map(({ test }) => test), ...listConjuncts(indexWhere)];
  if (!isCounted && !statuses.every(isKnown)) return 0;
  // A range of constants that the usual row is in, such as `amount > 0`, rules out next to nothing.
  const isBroad = (test: Condition) =>
    needsOnlyRow(test) && filterCohorts(rows.listCohorts(table), [test]).length > 0;
  return listConjuncts(range?.test).every((test) => isKnown(test) || isBroad(test))
    ? 1
    : (traffic.rangeShare ?? 0);
}

const holdsTimes = ({ rows, table }: PlanContext, column: string) =>
  rows.listCohorts(table).some(({ row }) => typeof row[column] === 'number' && row[column] > START_TIME / 2);

/** Returns where a cohort's rows of some age are in the order of a column, or without one, in the table. Nulls come last. */
function createPositioner(
  context: PlanContext,
  column: string | undefined,
): (cohort: Cohort, age: number) => number {
  const { lineage, table } = context;
  if (column && holdsTimes(context, column))
    return ({ row, time }, age) => Number(row[column] ?? 10 * START_TIME) - time - age;
  // Rows are stored and numbered as they arrive, and a pool is used up from its start.
  if (!column || column === COPY_NUMBER_COLUMN || lineage.isUnbounded(table.name, column))
    return ({ isUnused }, age) => (isUnused ? age : -age);
  // Any other order has nothing to do with age, so every cohort is spread over the whole range.
  return ({ row, minAge, maxAge }, age) =>
    Number((row[column] ?? null) === null) + (age - minAge) / (maxAge - minAge);
}

const findOptions = ({ indexOptions }: Table, { columns }: AccessPath) =>
  indexOptions?.find(({ key }) => isEqual(key, columns));

/** An index can be read forward or backward, but not both ways at once. Only SQL can state directions, so any other fits. */
function hasWholeOrder(table: Table, path: AccessPath, order: readonly Order[]): boolean {
  const descending = findOptions(table, path)?.descending ?? [];
  const directions = order.map(({ column, isDescending }) => isDescending === descending.includes(column));
  return (
    order.every(({ column }) => path.columns.includes(column)) &&
    (!table.columns || uniq(directions).length === 1)
  );
}

function isCovering({ table, storeType, statement }: PlanContext, path: AccessPath): boolean {
  if (storeType !== 'postgres' || statement.verb !== 'select') return false;
  const included = findOptions(table, path)?.included ?? [];
  const needed = [
    ...[...statement.outputs, ...listSortKeys(statement.orderBy)].flatMap(({ column }) => column ?? []),
    ...difference(listTestedColumns(statement.where), listTestedColumns(path.indexWhere)),
  ];
  return path.columns.length > 0 && isSubset([...path.columns, ...included], needed);
}

function planPath(context: PlanContext, tests: readonly Condition[], path: AccessPath, goal: Goal): Plan {
  const { program, table, storeType } = context;
  const lookups = countLookups(context, path.equalities);
  const rangeTests = [...listPathBounds(path).map(({ test }) => test), path.indexWhere].flatMap(
    listConjuncts,
  );
  const walked = select(context, rangeTests);
  const wanted = select(context, uniq([...rangeTests, ...tests]));
  const walkedRows = countSelected(walked);
  const inRange = path.isUnique ? lookups : Math.max(lookups, walkedRows * getUnknownShare(context, path));
  const density = walkedRows > 0 ? Math.min(1, countSelected(wanted) / walkedRows) : 1;
  const matched = Math.min(goal.limit, Math.max(1, inRange * density));
  const whole = { path, keys: lookups, examined: inRange, matched, isCovered: isCovering(context, path) };
  if (goal.limit === Infinity) return whole;

  // PostgreSQL walks the keys of a list one after another. For another store, the client merges a page from each.
  const isFixed = (column: string, bounds: readonly ColumnBound[]) =>
    bounds.some(
      (one) =>
        one.column === column &&
        !one.isRange &&
        (storeType !== 'postgres' || (countLookups(context, [one]) === 1 && one.test.kind !== 'null')),
    );
  const sortKeys = goal.order.filter(({ column }) => !isFixed(column, listBounds(toCondition(tests))));
  const [order] = sortKeys;
  if (path.isUnique) {
    const keys = order && storeType === 'postgres' ? lookups : Math.min(lookups, goal.limit);
    return { ...whole, keys, examined: keys };
  }
  const column = path.columns.find((one) => !isFixed(one, path.equalities));
  // The pieces of a counter are in an index one by one, so nothing has their sums in order.
  const isSum =
    table.pieces && order && listCounterColumns(program.design, table.name).includes(order.column);
  if (order && (order.column !== column || isSum)) return { ...whole, unsortedBy: order.column };

  const needed = goal.limit * (storeType === 'postgres' ? 1 : lookups);
  const getPosition = createPositioner(context, column);
  const sign = order?.isDescending ? -1 : 1;
  const share = needed / (inRange * density);
  const passed =
    share < 1 && density < 1 && walked.cohorts && wanted.cohorts
      ? walkCohorts(
          walked.cohorts,
          wanted.cohorts,
          share * sumShares(wanted.cohorts),
          (one, age) => sign * getPosition(one, age),
        ) / sumShares(walked.cohorts)
      : Math.min(1, share);
  // If the path has only the first column of the order, PostgreSQL must read and sort all the rows that tie in it.
  const sortsTies = order && storeType === 'postgres' && !hasWholeOrder(table, path, sortKeys);
  const ties = sortsTies ? inRange / context.rows.countColumnValues(table, order.column) : 0;
  return { ...whole, examined: Math.max(lookups, inRange * passed, ties) };
}

/** PostgreSQL 18 can skip a column of an index that the condition leaves open, with one search for each of its values. */
function planSkipScan(context: PlanContext, tests: readonly Condition[], path: AccessPath): Plan[] {
  const { rows, table, catalog, storeType } = context;
  const skipped = path.columns[path.equalities.length];
  if (storeType !== 'postgres' || skipped === undefined) return [];
  const bounds = followColumns(without(path.columns, skipped), listSearchableBounds(context, tests));
  const longer = { ...path, range: undefined, ...bounds };
  if (listPathBounds(longer).length === path.equalities.length) return [];
  const plan = planPath(context, tests, longer, NO_GOAL);
  const searches = Math.min(
    plan.keys * rows.countColumnValues(table, skipped),
    planPath(context, tests, path, NO_GOAL).examined,
  );
  return [
    { ...plan, examined: plan.examined + (searches * catalog.postgresKeyCpuMs) / catalog.postgresRowCpuMs },
  ];
}

/** Each operand of an `or` can use an index of its own, and the results are combined before any limit applies. */
function planUnion(context: PlanContext, tests: readonly Condition[], operands: readonly Condition[]): Plan {
  const plain = tests.filter(({ kind }) => kind !== 'or');
  const plans = operands.map((one) => planTests(context, [...plain, ...listConjuncts(one)], NO_GOAL));
  const sum = (name: 'keys' | 'examined' | 'matched') => sumBy(plans, (plan) => plan[name]);
  const { path } = plans.reduce((a, b) => (b.examined > a.examined ? b : a));
  return { path, keys: sum('keys'), examined: sum('examined'), matched: sum('matched') };
}

/** Lists the columns of a sparse index that some of the rows that pass these tests lack. */
function listMissingColumns(context: PlanContext, tests: readonly Condition[], path: AccessPath): string[] {
  return (path.requiredColumns ?? []).filter(
    (column) =>
      !implies(toCondition(tests), toNotNullTest(column)) &&
      select(context, tests).cohorts?.some((one) => lacksAny(one, [column])),
  );
}

function planTests(context: PlanContext, tests: readonly Condition[], goal: Goal): Plan {
  const paths = listPaths(context.table, toCondition(tests), listSearchableBounds(context, tests)).filter(
    (path) => listMissingColumns(context, tests, path).length === 0,
  );
  const unique = paths.find(({ isUnique }) => isUnique);
  if (unique && countLookups(context, unique.equalities) === 1)
    return { path: unique, keys: 1, examined: 1, matched: 1 };
  const plans = [
    // Of paths that are equally good, the first is taken, which should be one that narrows something down.
    ...paths.filter((path) => listPathBounds(path).length > 0 || path.indexWhere),
    ...paths.filter(
      (path) => listPathBounds(path).length === 0 && !path.indexWhere && (goal.order[0] || !path.columns[0]),
    ),
  ].map((path) => planPath(context, tests, path, goal));
  const others = [
    ...paths.flatMap((path) => planSkipScan(context, tests, path)),
    ...tests.flatMap((test) => (test.kind === 'or' ? planUnion(context, tests, test.operands) : [])),
  ];
  const all = [...plans, ...others];
  // Every path finds the same rows, so the one that narrows them down the most knows best how many they are.
  const matched = Math.min(...all.map((plan) => plan.matched));
  return { ...(minBy(all, ({ examined, isCovered }) => examined / (isCovered ? 2 : 1)) as Plan), matched };
}

/** `EXISTS` needs any one row, and `min` and `max` need the first in their column's order. */
function findGoal(statement: TableStatement): Goal {
  const isExists = statement.verb === 'select' && statement.isSubquery && statement.outputs.length === 0;
  const limit = isExists ? 1 : ('limit' in statement && statement.limit) || Infinity;
  const order = listSortKeys('orderBy' in statement ? statement.orderBy : undefined);
  const [first, ...others] = statement.outputs;
  const isExtreme = statement.outputs.every(
    ({ aggregate, column }) => (aggregate === 'min' || aggregate === 'max') && column === first?.column,
  );
  return first?.column && isExtreme
    ? { limit: 1 + others.length, order: [{ column: first.column, isDescending: first.aggregate === 'max' }] }
    : { limit, order };
}

/** A time up to which a query reads is recent, so all older rows are in the range. A write would use those rows up. */
function readUpToNow(context: PlanContext, test: Condition): Condition {
  if (context.statement.verb !== 'select' || test.kind !== 'comparison' || !test.operator.startsWith('<'))
    return test;
  const [end] = test.right;
  const isGiven = end?.kind === 'name' && end.name in context.program.specification.fields;
  const isTime = isGiven && test.left.kind === 'column' && holdsTimes(context, test.left.name);
  return isTime ? { ...test, right: [{ kind: 'now' }] } : test;
}

export function planStatement(
  given: TrafficContext,
  flow: Flow,
  statement: TableStatement,
  listLengths: ListLengths,
): Plan {
  const table = getTable(given.program.design, statement.table);
  const storeType = getComponent(given.program.design, table.store).type;
  const context = { ...given, table, storeType, listLengths, statement };
  const where = getRowCondition(statement);
  if (statement.verb === 'insert') {
    const [scan, path = scan] = listPaths(table, where);
    // An insert with a list in its key writes a row for each value, and several lists go side by side.
    const keys = Math.max(1, ...path.equalities.map((bound) => countLookups(context, [bound])));
    return { path, keys, examined: keys, matched: keys };
  }
  const goal = findGoal(statement);
  const tests = listUsualTests(flow, where).map((test) => readUpToNow(context, test));
  // A query that is bound to one sparse index asks only for the rows in it, as it does in the Races test.
  const [sparse, rival] = listSparsePaths(table, statement);
  const missing = sparse && !rival ? listMissingColumns(context, tests, sparse) : [];
  const plan = planTests(context, [...tests, ...missing.map(toNotNullTest)], goal);
  const { path } = plan;
  // The query of a `for each row` has no outputs, and goes through every page.
  const isFanOut =
    statement.verb === 'select' && statement.outputs.length === 0 && path.equalities.length > 0;
  if (storeType === 'opensearch' && !path.isUnique && !isFanOut) {
    const rows = Number.isFinite(goal.limit) ? goal.limit : SEARCH_PAGE_ROWS;
    return { path, keys: 1, examined: rows, matched: rows };
  }
  // Redis keeps the size of a set, and a sorted set can count a range without walking it, unless the rows
  // must also pass a condition on another column.
  const isFreeCount =
    storeType === 'redis' &&
    listTestedColumns(where).every((column) => listPathBounds(path).some((one) => one.column === column)) &&
    statement.outputs.some(({ aggregate, isDistinct }) => aggregate === 'count' && !isDistinct);
  return isFreeCount ? { ...plan, examined: plan.keys } : plan;
}
