/** Lists the ways in which a store can find the rows that a condition selects. `capacity/planner.ts` picks the cheapest. */
import { isEqual, maxBy } from 'es-toolkit';
import { getTable } from './names.ts';
import type { Comparison } from './queries.ts';
import {
  getPartitionKey,
  isNull,
  listAssignments,
  listConjuncts,
  listNonlinearParts,
  listReferences,
  listTestedColumns,
} from './queries.ts';
import type {
  Condition,
  Expression,
  FlowDesign,
  Index,
  Statement,
  Table,
  TableStatement,
  UniqueKey,
} from './syntax.ts';

/** What a condition says about a column for every row that it matches. */
export interface ColumnBound {
  readonly column: string;
  readonly isRange: boolean;
  readonly values: readonly Expression[];
  /** The part of the condition that says so, which is about no other column. */
  readonly test: Condition;
}

/** Whether a column takes part in arithmetic other than `+` and `-`. */
export const computesFromColumn = (expressions: readonly Expression[]): boolean =>
  listReferences('column', expressions.flatMap(listNonlinearParts)).length > 0;

export function listBounds(condition: Condition | undefined): ColumnBound[] {
  if (!condition || condition.kind === 'found') return [];
  if (condition.kind === 'null')
    return condition.value.kind === 'column'
      ? [{ column: condition.value.name, isRange: true, values: [], test: condition }]
      : [];
  if (condition.kind !== 'comparison') {
    const [first = [], ...others] = condition.operands.map(listBounds);
    if (condition.kind === 'and') return [first, ...others].flat();
    // An `or` bounds only the columns that all its operands do.
    return first.flatMap(({ column }): ColumnBound | [] => {
      const bounds = [first, ...others].map((operand) => operand.find((bound) => bound.column === column));
      if (!bounds.every((bound) => bound !== undefined)) return [];
      return {
        column,
        isRange: bounds.some(({ isRange }) => isRange),
        values: bounds.flatMap(({ values }) => values),
        test: { kind: 'or', operands: bounds.map(({ test }) => test) },
      };
    });
  }
  const { left, operator, right } = condition;
  const [leftColumns, rightColumns] = [listReferences('column', [left]), listReferences('column', right)];
  const [column, otherColumn] = [...leftColumns, ...rightColumns];
  // The rows that `!=` matches are on both sides of its value, so it leaves no range.
  if (column === undefined || otherColumn !== undefined || operator === '!=') return [];
  // An index can't find rows by a function of a column, as in `floor(at / 1 day) = :day`.
  if (computesFromColumn([left, ...right])) return [];
  const values = leftColumns.length > 0 ? right : [left];
  return [{ column, isRange: operator !== '=', values, test: condition }];
}

/** Lists the columns whose values a condition gives, whether or not a key or index has them. */
export const listEqualities = (where: Condition | undefined): ColumnBound[] =>
  listBounds(where).filter(({ isRange }) => !isRange);

/** Lists the columns that a condition sets equal to a name. */
export const listLookupColumns = (where: Condition | undefined): string[] =>
  listEqualities(where)
    .filter(({ values }) => listReferences('name', values).length > 0)
    .map(({ column }) => column);

export interface AccessPath {
  /** The columns of the key or index that is used. A scan has none. */
  readonly columns: readonly string[];
  readonly isPrimaryKey: boolean;
  /** The leading columns whose values are given. */
  readonly equalities: readonly ColumnBound[];
  /** The next column, if the condition limits it to a range. */
  readonly range?: ColumnBound;
  /** The condition of a partial index, which has only the rows that meet it. */
  readonly indexWhere?: Condition;
  /** A sparse index has only the rows with a value in each of these. */
  readonly requiredColumns?: readonly string[];
  /** Each combination of the given values identifies at most one row. */
  readonly isUnique: boolean;
  /** The values of the columns of the table's partition key, if the condition gives them all. */
  readonly partition?: readonly ColumnBound[];
}

/** Lists the bounds by which a path narrows down the rows. */
export const listPathBounds = ({ equalities, range }: AccessPath): readonly ColumnBound[] =>
  range ? [...equalities, range] : equalities;

/** Whether a comparison with numbers leaves only a part of another's range, as `n > 5` does of `n >= 0`. */
function isNarrower(known: Comparison, { operator, right: [end] }: Comparison): boolean {
  const toNumber = (value?: Expression) =>
    value?.kind === 'literal' && typeof value.value === 'number' ? value.value : Number.NaN;
  if (known.operator !== '=' && known.operator[0] !== operator[0]) return false;
  return known.right.every((value) => {
    const margin = (toNumber(value) - toNumber(end)) * (operator.startsWith('>') ? 1 : -1);
    return margin > 0 || (margin === 0 && (operator.endsWith('=') || !known.operator.endsWith('=')));
  });
}

/** Whether a row that passes one test must pass another. Like a query planner, this sees only the plain cases. */
function impliesTest(known: Condition, wanted: Condition): boolean {
  if (isEqual(known, wanted)) return true;
  if (known.kind === 'or') return known.operands.every((one) => implies(one, wanted));
  if (wanted.kind === 'or') return wanted.operands.some((one) => implies(known, one));
  if (known.kind !== 'comparison') return false;
  if (wanted.kind === 'null') return wanted.isNegated && isEqual(known.left, wanted.value);
  if (wanted.kind !== 'comparison' || !isEqual(known.left, wanted.left)) return false;
  if (wanted.operator !== '=' && wanted.operator !== '!=') return isNarrower(known, wanted);
  if (known.operator !== '=') return false;
  const isListed = (value: Expression) => wanted.right.some((one) => isEqual(one, value));
  return wanted.operator === '='
    ? known.right.every(isListed)
    : wanted.operator === '!=' && known.right.every((value) => value.kind === 'literal' && !isListed(value));
}

export const implies = (known: Condition | undefined, wanted: Condition | undefined): boolean =>
  listConjuncts(wanted).every((test) => listConjuncts(known).some((one) => impliesTest(one, test)));

/** Lists the columns of each unique constraint that holds among the rows that a condition selects. */
export const listUniqueColumns = (table: Table, where?: Condition): (readonly string[])[] =>
  table.uniqueKeys.filter((key) => implies(where, key.where)).map(({ columns }) => columns);

/** Whether a test is certain to fail on a row that has been given this value in this column. */
function rulesOut(column: string, value: Expression, test: Condition): boolean {
  const left = { kind: 'column', name: column } as const;
  if (value.kind !== 'literal')
    return value.kind === 'now' && isEqual(test, { kind: 'null', value: left, isNegated: false });
  if (test.kind === 'null') return isEqual(test.value, left) && test.isNegated === isNull(value);
  if (
    test.kind !== 'comparison' ||
    !isEqual(test.left, left) ||
    test.right.some(({ kind }) => kind !== 'literal')
  )
    return false;
  return test.operator === (test.right.some((one) => isEqual(one, value)) ? '!=' : '=');
}

/** Lists the unique constraints, besides the key, on which a write could collide with another row. */
export function listBreakableKeys(table: Table, statement: TableStatement): UniqueKey[] {
  const assignments = listAssignments(statement);
  // An upsert with `set` has two sets of values, and only one of them is written.
  const hasOneOutcome = statement.verb !== 'insert' || assignments.length === statement.values.length;
  return table.uniqueKeys.filter(({ columns, where }) => {
    const leavesIndex = listConjuncts(where).some((test) =>
      assignments.some(({ column, value }) => rulesOut(column, value, test)),
    );
    if (leavesIndex && hasOneOutcome) return false;
    // A null collides with nothing.
    if (assignments.some(({ column, value }) => columns.includes(column) && !isNull(value))) return true;
    const tested = listTestedColumns(where);
    const wasInIndex = statement.verb === 'update' && implies(statement.where, where);
    return !wasInIndex && assignments.some(({ column }) => tested.includes(column));
  });
}

/** Whether an index has partitions of its own, because it doesn't start with the table's partition key, or states a longer one. */
export const isGlobalIndex = (table: Table, { key, partitionKeyLength = 1 }: Index): boolean =>
  partitionKeyLength > getPartitionKey(table).length ||
  getPartitionKey(table).some((column, position) => key[position] !== column);

/** Whether a write to one row takes effect only if the row that is there allows it, or tells by its exit that there was none. */
export function isConditionalWrite(design: FlowDesign, statement: Statement): boolean {
  if (statement.verb === 'insert')
    return typeof statement.onConflict !== 'object' || statement.where !== undefined;
  if (statement.verb !== 'delete') return statement.verb === 'update';
  const { key } = getTable(design, statement.table);
  const columns = listTestedColumns(statement.where);
  return (
    statement.exit !== undefined || statement.requiresRow || columns.some((column) => !key.includes(column))
  );
}

/** Returns the condition that finds a statement's rows. An insert goes straight to its key. */
export const getRowCondition = (statement: TableStatement): Condition | undefined =>
  statement.verb === 'insert'
    ? {
        kind: 'and',
        operands: statement.values.map(({ column, value }) => ({
          kind: 'comparison',
          left: { kind: 'column', name: column },
          operator: '=',
          right: [value],
        })),
      }
    : statement.where;

/** Whether a test looks for rows without a value, which a sparse index can't lead to. */
export const asksForNull = (test: Condition): boolean =>
  'operands' in test ? test.operands.some(asksForNull) : test.kind === 'null' && !test.isNegated;

/** Follows the columns of a key or an index for as long as the bounds narrow them down. */
export function followColumns(
  columns: readonly string[],
  bounds: readonly ColumnBound[],
): Pick<AccessPath, 'equalities' | 'range'> {
  const equalities: ColumnBound[] = [];
  for (const column of columns) {
    const own = bounds.filter((bound) => bound.column === column);
    const equality = own.find(({ isRange }) => !isRange);
    if (!equality) {
      const test = { kind: 'and', operands: own.map((bound) => bound.test) } as const;
      return { equalities, range: own[0] && { ...own[0], test } };
    }
    equalities.push(equality);
  }
  return { equalities };
}

/**
 * Lists a scan, and then a path through each key or index that holds all the rows that a condition selects.
 *
 * @param bounds Those of the condition's bounds that the store can search by.
 */
export function listPaths(
  table: Table,
  where: Condition | undefined,
  bounds = listBounds(where),
): [scan: AccessPath, ...AccessPath[]] {
  const findPartition = (index: Index) => {
    const { equalities } = followColumns(getPartitionKey(index), bounds);
    return equalities.length === getPartitionKey(index).length ? equalities : undefined;
  };
  const partition = findPartition(table);
  const uniqueIndexes: Index[] = [
    table,
    ...table.uniqueKeys.map(({ columns, where }) => ({ key: columns, where })),
  ];
  const paths = [...uniqueIndexes, ...table.indexes]
    // The columns of a composite partition key are hashed together, so some of them alone lead nowhere.
    .filter((index) => implies(where, index.where) && (!index.partitionKeyLength || findPartition(index)))
    .map((index): AccessPath => {
      const { requiredColumns } = index;
      const usable = requiredColumns
        ? bounds.filter(({ column, test }) => !(requiredColumns.includes(column) && asksForNull(test)))
        : bounds;
      const { equalities, range } = followColumns(index.key, usable);
      return {
        columns: index.key,
        isPrimaryKey: index === table,
        equalities,
        range,
        indexWhere: index.where,
        requiredColumns,
        // A null collides with nothing, so any number of rows can have one.
        isUnique:
          equalities.filter(({ test }) => test.kind !== 'null').length === index.key.length &&
          uniqueIndexes.includes(index),
        partition,
      };
    });
  return [{ columns: [], isPrimaryKey: false, equalities: [], isUnique: false, partition }, ...paths];
}

/** Returns a number that is higher for a path that narrows the rows down further. */
export function rankPath({ isUnique, isPrimaryKey, equalities, range, indexWhere }: AccessPath): number {
  if (isUnique) return Infinity;
  // A column that is compared with a constant, such as a status, has few values, so its index loses a tie.
  const isByConstant =
    !isPrimaryKey && equalities.some(({ values }) => values.every(({ kind }) => kind === 'literal'));
  return equalities.length + (range ? 0.5 : 0) + (indexWhere ? 0.4 : 0) - (isByConstant ? 0.25 : 0);
}

/**
 * Chooses a whole key if the statement gives one, and otherwise the key or index with the longest usable prefix. This
 * needs no figures, and is enough to tell what a store supports and which rows it locks.
 */
export function findStatementPath(table: Table, statement: TableStatement): AccessPath {
  const paths = listPaths(table, getRowCondition(statement));
  return maxBy(paths, rankPath) ?? paths[0];
}
