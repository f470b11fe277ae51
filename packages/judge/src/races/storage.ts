/**
 * What the stores do. Each statement is atomic. A transaction runs at read committed: its writes and `for update`
 * lock their rows, and others wait for the lock and then evaluate their condition on the committed row.
 */
import { isEqual, mapValues, omit, pickBy, sumBy } from 'es-toolkit';
import { findStatementPath } from '../notation/access.ts';
import { findCache, getTable } from '../notation/names.ts';
import {
  type Cache,
  type Condition,
  type FlowDesign,
  listOperands,
  listReferences,
  type Output,
  type StatementOf,
  type Table,
  type TableStatement,
} from '../notation/syntax.ts';
import type { Fields, Value } from '../problem/specification.ts';
import { type CacheEntry, EXPIRES, type RowChanges, SearchLimitError, type World } from './state.ts';
import { compareForSorting, evaluate, evaluateAssignments, isTrue, type Scope, toSingle } from './values.ts';

export const getAddress = (table: Pick<Table, 'name' | 'key'>, row: Fields): string =>
  [table.name, ...table.key.map((column) => toSingle(row[column]))].join('|');

export const getTableName = (address: string): string => address.slice(0, address.indexOf('|'));

export const applyChanges = (rows: World['rows'], changes: RowChanges): World['rows'] =>
  pickBy({ ...rows, ...changes }, (row) => row !== null) as World['rows'];

/** Lists the matching rows in the order of their keys. */
export function listRows(
  rows: RowChanges,
  table: Table,
  where: Condition | undefined,
  scope: Scope,
): Fields[] {
  return Object.entries(rows)
    .flatMap(([address, row]) =>
      row && getTableName(address) === table.name && isTrue(where, { ...scope, row }) ? [row] : [],
    )
    .sort((a, b) => table.key.reduce((order, column) => order || compareForSorting(a[column], b[column]), 0));
}

/** What one run sees of the stores. */
export interface View {
  /** The committed rows, and the run's own uncommitted writes. */
  readonly rows: RowChanges;
  /** If the statement has been waiting for a lock, it can match only the rows that it matched when it began. */
  readonly candidates?: Readonly<Record<string, true>>;
  /** The rows that other runs have locked. */
  readonly locked: RowChanges;
}

export interface StatementResult {
  /** The rows that were read, or the new versions of those that were written. */
  readonly rows: readonly Fields[];
  /** The rows that were written or locked. */
  readonly changes: RowChanges;
}

function selectRows(
  view: View,
  table: Table,
  statement: Exclude<TableStatement, { verb: 'insert' }>,
  scope: Scope,
): Fields[] {
  const rows = listRows(view.rows, table, statement.where, scope).filter(
    (row) => view.candidates?.[getAddress(table, row)] ?? !view.candidates,
  );
  if (statement.verb === 'delete') return rows;
  const order = statement.verb === 'select' ? statement.orderBy : undefined;
  if (order) rows.sort((a, b) => compareForSorting(a[order.column], b[order.column]));
  // As when an index is read backward, ties come in the reverse order of their keys.
  if (order?.isDescending) rows.reverse();
  return rows
    .filter((row) => !(statement.skipsLocked && getAddress(table, row) in view.locked))
    .slice(0, statement.limit);
}

function insertRow(
  view: View,
  table: Table,
  statement: StatementOf<'insert'>,
  scope: Scope,
): Fields[] | 'blocked' {
  const { values, ttlSeconds, onConflict, where } = statement;
  const row = {
    ...evaluateAssignments(values, scope),
    ...(ttlSeconds && { [EXPIRES]: scope.now + ttlSeconds }),
  };
  const address = getAddress(table, row);
  if (address in view.locked) return 'blocked';
  const existing = view.rows[address];
  if (!existing) return [row];
  if (typeof onConflict !== 'object' || !isTrue(where, { ...scope, row: existing })) return [];
  return [
    {
      ...existing,
      ...(onConflict.set ? evaluateAssignments(onConflict.set, { ...scope, row: existing }) : row),
    },
  ];
}

function violatesUniqueKey(rows: RowChanges, table: Table, row: Fields): boolean {
  const address = getAddress(table, row);
  return table.uniqueKeys.some((columns) =>
    Object.entries(rows).some(
      ([otherAddress, other]) =>
        other &&
        otherAddress !== address &&
        getTableName(otherAddress) === table.name &&
        columns.every((column) => (row[column] ?? null) !== null && row[column] === other[column]),
    ),
  );
}

/** Runs a statement on a table, or says that it must wait for a lock. A write that violates a unique key matches no row. */
export function executeStatement(
  view: View,
  table: Table,
  statement: TableStatement,
  scope: Scope,
): StatementResult | 'blocked' {
  const matched =
    statement.verb === 'insert'
      ? insertRow(view, table, statement, scope)
      : selectRows(view, table, statement, scope);
  if (matched === 'blocked') return matched;
  if (statement.verb === 'select' && !statement.isForUpdate) return { rows: matched, changes: {} };
  if (matched.some((row) => getAddress(table, row) in view.locked)) return 'blocked';
  const rows =
    statement.verb === 'update'
      ? matched.map((row) => ({ ...row, ...evaluateAssignments(statement.values, { ...scope, row }) }))
      : matched;
  const changes = Object.fromEntries(
    rows.map((row) => [getAddress(table, row), statement.verb === 'delete' ? null : row]),
  );
  if (statement.verb === 'insert' || statement.verb === 'update') {
    if (rows.some((row) => violatesUniqueKey(view.locked, table, row))) return 'blocked';
    if (rows.some((row) => violatesUniqueKey({ ...view.rows, ...changes }, table, row)))
      return { rows: [], changes: {} };
  }
  return { rows, changes };
}

/** Leaves out the writes that would change nothing, which appear in no change stream. */
export const omitUnchanged = (rows: World['rows'], changes: RowChanges): RowChanges =>
  pickBy(changes, (row, address) => !isEqual(row, rows[address] ?? null)) as RowChanges;

/** Lists that are stored and read again can double with each statement, which is faster than the search's budget can notice. */
const MAX_LIST_LENGTH = 1000;

/**
 * A column of one row is a value, and a column of several rows is a list.
 *
 * @throws SearchLimitError if a list is too long.
 */
export function readOutputs(outputs: readonly Output[], rows: readonly Fields[]): Fields {
  const read = ({ column = '', aggregate }: Output): Value => {
    const values = rows.map((row) => row[column] ?? null);
    const numbers = values.filter((value) => typeof value === 'number');
    if (aggregate === 'count') return rows.length;
    if (aggregate === 'sum') return numbers.reduce((total, value) => total + value, 0);
    if (aggregate === 'max') return numbers.length > 0 ? Math.max(...numbers) : null;
    if (values.length <= 1) return values[0] ?? null;
    const list = values.flat();
    if (list.length > MAX_LIST_LENGTH)
      throw new SearchLimitError(`The list of \`${column}\` grows too long for the judge to follow.`);
    return list;
  };
  return Object.fromEntries(outputs.map((output) => [output.name, read(output)]));
}

/** Lists a cache and the caches behind it, nearest first. A table has none. */
export function listCacheChain(design: FlowDesign, name: string): Cache[] {
  const cache = findCache(design, name);
  return cache ? [cache, ...listCacheChain(design, cache.source)] : [];
}

/** Identifies a query's entry in a cache by the statement and the values that it was given. */
export const getEntryId = (cache: Cache, statement: StatementOf<'select'>, scope: Scope): string =>
  [
    cache.name,
    statement.text.toLowerCase().replace(/^.*? from \S+/, ''),
    ...listReferences('name', listOperands(statement.where)).map((name) => scope.names[name]),
  ].join('|');

export function fillCaches(
  design: FlowDesign,
  cached: World['cached'],
  caches: readonly Cache[],
  statement: StatementOf<'select'>,
  rows: readonly Fields[],
  scope: Scope,
): World['cached'] {
  const { equalities } = findStatementPath(getTable(design, statement.table), statement);
  const key = Object.fromEntries(
    equalities.map(({ column, values }) => [column, values.flatMap((value) => evaluate(value, scope))]),
  );
  const entries = caches.map((cache): [string, CacheEntry] => [
    getEntryId(cache, statement, scope),
    { cache: cache.name, key, rows, expires: scope.now + cache.ttlSeconds },
  ]);
  return { ...cached, ...Object.fromEntries(entries) };
}

/** Removes the entries whose key or rows match the condition. */
export function invalidateCache(
  cached: World['cached'],
  statement: StatementOf<'delete'>,
  scope: Scope,
): World['cached'] {
  const matching = Object.entries(cached).filter(
    ([, { cache, key, rows }]) =>
      cache === statement.table && [key, ...rows].some((row) => isTrue(statement.where, { ...scope, row })),
  );
  return omit(
    cached,
    matching.map(([id]) => id),
  );
}

/**
 * Other readers can refill a cache at the worst moment, just before its source changes. This gives the entries above
 * `source` the expiry that they would then have, so that staleness adds up along a chain.
 *
 * @param source A table that was written, or a cache that was invalidated.
 * @param changedAt The latest time at which that could have happened, in seconds.
 */
export function assumeLatestFill(
  design: FlowDesign,
  cached: World['cached'],
  source: string,
  changedAt: number,
): World['cached'] {
  return mapValues(cached, (entry): CacheEntry => {
    const chain = listCacheChain(design, entry.cache);
    const above = chain.slice(0, chain.findIndex((cache) => cache.source === source) + 1);
    // A second write doesn't make an entry older, but an invalidation can end its wait for the cache below.
    if (above.length === 0 || (entry.isOutdated && !findCache(design, source))) return entry;
    return { ...entry, expires: changedAt + sumBy(above, ({ ttlSeconds }) => ttlSeconds), isOutdated: true };
  });
}
