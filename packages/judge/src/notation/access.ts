/** Works out how a store finds the rows that a condition selects: by key, by index or by scanning. */
import { isEqual, maxBy, partition as partitionBy, union } from 'es-toolkit';
import { getTable } from './names.ts';
import {
  type Condition,
  type Expression,
  type FlowDesign,
  getPartitionKey,
  type Index,
  isNull,
  listAssignments,
  listConjuncts,
  listNonlinearParts,
  listReferences,
  listTestedColumns,
  type Statement,
  type Table,
  type TableStatement,
  type UniqueKey,
} from './syntax.ts';

/** What a condition says about a column for every row that it matches. */
export interface ColumnBound {
  readonly column: string;
  readonly isRange: boolean;
  /** It only rules some values out, with `!=` or `is not null`. */
  readonly isExclusion?: boolean;
  readonly values: readonly Expression[];
}

/** Whether a column takes part in arithmetic other than `+` and `-`. */
export const computesFromColumn = (expressions: readonly Expression[]): boolean =>
  listReferences('column', expressions.flatMap(listNonlinearParts)).length > 0;

function listBounds(condition: Condition | undefined): ColumnBound[] {
  if (!condition || condition.kind === 'found') return [];
  if (condition.kind === 'null')
    return condition.value.kind === 'column'
      ? [{ column: condition.value.name, isRange: true, isExclusion: condition.isNegated, values: [] }]
      : [];
  if (condition.kind !== 'comparison') {
    const [first = [], ...others] = condition.operands.map(listBounds);
    if (condition.kind === 'and') return [first, ...others].flat();
    // An `or` bounds only the columns that all its operands do.
    return first.flatMap(({ column }) => {
      const bounds = [first, ...others].map((operand) => operand.find((bound) => bound.column === column));
      if (!bounds.every((bound) => bound !== undefined)) return [];
      return {
        column,
        isRange: bounds.some(({ isRange }) => isRange),
        isExclusion: bounds.some(({ isExclusion }) => isExclusion),
        values: bounds.flatMap(({ values }) => values),
      };
    });
  }
  const { left, operator, right } = condition;
  const [leftColumns, rightColumns] = [listReferences('column', [left]), listReferences('column', right)];
  const [column, otherColumn] = [...leftColumns, ...rightColumns];
  if (column === undefined || otherColumn !== undefined) return [];
  // An index can't find rows by a function of a column, as in `floor(at / 1 day) = :day`.
  if (computesFromColumn([left, ...right])) return [];
  const values = leftColumns.length > 0 ? right : [left];
  return [{ column, isRange: operator !== '=', isExclusion: operator === '!=', values }];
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
  /** The condition of a partial index that is read in full, which then gives the bounds in place of the statement's. */
  readonly indexWhere?: Condition;
  /** Each combination of the given values identifies at most one row. */
  readonly isUnique: boolean;
  /** The values of the columns of the table's partition key, if the condition gives them all. */
  readonly partition?: readonly ColumnBound[];
}

/** Lists the bounds by which a path narrows down the rows. */
export const listPathBounds = ({ equalities, range }: AccessPath): readonly ColumnBound[] =>
  range ? [...equalities, range] : equalities;

/** Whether a row that passes one test must pass another. Like a query planner, this sees only the plain cases. */
function impliesTest(known: Condition, wanted: Condition): boolean {
  if (isEqual(known, wanted)) return true;
  if (known.kind === 'or') return known.operands.every((one) => implies(one, wanted));
  if (wanted.kind === 'or') return wanted.operands.some((one) => implies(known, one));
  if (known.kind !== 'comparison') return false;
  if (wanted.kind === 'null') return wanted.isNegated && isEqual(known.left, wanted.value);
  if (wanted.kind !== 'comparison' || known.operator !== '=' || !isEqual(known.left, wanted.left))
    return false;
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

/** Lists the indexes that hold every row that a condition selects. */
export const listApplicableIndexes = (table: Table, where: Condition | undefined): Index[] =>
  table.indexes.filter((index) => implies(where, index.where));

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

/**
 * An insert goes straight to its key.
 * @param isCrowded Tells which paths lead to much of the table, as a planner's statistics would. They are the last resort.
 */
export const findStatementPath = (
  table: Table,
  statement: TableStatement,
  isCrowded?: (path: AccessPath) => boolean,
): AccessPath =>
  statement.verb === 'insert'
    ? choosePath(
        table,
        statement.values.map(({ column, value }) => ({ column, isRange: false, values: [value] })),
      )
    : choosePath(table, listBounds(statement.where), statement.where, isCrowded);

/** Whether a write to one row takes effect only if the row that is there allows it, or tells by its exit that there was none. */
export function isConditionalWrite(design: FlowDesign, statement: Statement): boolean {
  if (statement.verb === 'insert')
    return typeof statement.onConflict !== 'object' || statement.where !== undefined;
  if (statement.verb !== 'delete') return statement.verb === 'update';
  const { key } = getTable(design, statement.table);
  const columns = listTestedColumns(statement.where);
  return statement.exit !== undefined || columns.some((column) => !key.includes(column));
}

/** Chooses a whole key if the bounds give one, and otherwise the key or index with the longest usable prefix. */
function choosePath(
  table: Table,
  allBounds: readonly ColumnBound[],
  where?: Condition,
  isCrowded?: (path: AccessPath) => boolean,
): AccessPath {
  // A partial index serves an exclusion, so that counts as a range. On a column of the key, it leaves nearly every row.
  const bounds = allBounds.filter(({ column, isExclusion }) => !(isExclusion && table.key.includes(column)));
  const findBound = (column: string | undefined, isRange: boolean) =>
    bounds.find((bound) => bound.column === column && bound.isRange === isRange);
  const partitionBounds = getPartitionKey(table).map((column) => findBound(column, false));
  const partition = partitionBounds.every((bound) => bound !== undefined) ? partitionBounds : undefined;
  // The columns of a composite partition key are hashed together, so some of them alone lead nowhere.
  const listUsable = (indexes: readonly Index[]) =>
    indexes
      .filter(
        (one) => !one.partitionKeyLength || getPartitionKey(one).every((column) => findBound(column, false)),
      )
      .map(({ key }) => key);
  const [fullyRead, searched] = partitionBy(
    listApplicableIndexes(table, where),
    (index) =>
      index.where !== undefined &&
      !index.partitionKeyLength &&
      !bounds.some(({ column }) => column === index.key[0]),
  );
  // A range in a partial index skips the other rows, as if its key started with the columns that its condition fixes.
  const indexes = searched.map((index) =>
    index.where && !index.partitionKeyLength && !findBound(index.key[0], false)
      ? {
          key: union(
            listEqualities(index.where).map(({ column }) => column),
            index.key,
          ),
        }
      : index,
  );
  const paths = [...listUsable([table]), ...listUniqueColumns(table, where), ...listUsable(indexes)].map(
    (columns): AccessPath => {
      const unbound = columns.findIndex((column) => !findBound(column, false));
      return {
        columns,
        isPrimaryKey: columns === table.key,
        equalities: (unbound === -1 ? columns : columns.slice(0, unbound)).flatMap(
          (column) => findBound(column, false) ?? [],
        ),
        range: findBound(columns[unbound], true),
        isUnique: unbound === -1 && !indexes.some(({ key }) => key === columns),
        partition,
      };
    },
  );
  for (const { key, where: indexWhere } of fullyRead) {
    const [[range], equalities] = partitionBy(listBounds(indexWhere), ({ isRange }) => isRange);
    paths.push({
      columns: key,
      isPrimaryKey: false,
      equalities,
      range,
      indexWhere,
      isUnique: false,
      partition,
    });
  }
  // A column that is compared with a constant, such as a status, has few values, so its index loses a tie.
  const isByConstant = ({ isPrimaryKey, equalities }: AccessPath) =>
    !isPrimaryKey && equalities.some(({ values }) => values.every(({ kind }) => kind === 'literal'));
  const usable = paths.filter((path) => listPathBounds(path).length > 0);
  const best = maxBy(usable, (path) => {
    if (path.isUnique) return Infinity;
    if (isCrowded?.(path)) return 0;
    return path.equalities.length + (path.range ? 0.5 : 0) - (isByConstant(path) ? 0.25 : 0);
  });
  return best ?? { columns: [], isPrimaryKey: false, equalities: [], isUnique: false, partition };
}
