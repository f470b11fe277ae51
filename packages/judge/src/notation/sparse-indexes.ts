/** A sparse index is a partial index whose condition goes without saying: a row must have a value in each of its columns. */
import { difference } from 'es-toolkit';
import { findContract } from '../catalog/contracts.ts';
import { type AccessPath, findStatementPath, implies, isGlobalIndex, listPaths, rankPath } from './access.ts';
import { listConjuncts, listTestedColumns } from './queries.ts';
import type { Condition, FlowDesign, Index, StatementOf, Table } from './syntax.ts';

/** A `select`, or a `for each row`. */
export type Query = Pick<StatementOf<'select'>, 'where' | 'orderBy' | 'isConsistent'>;

/** Sets `requiredColumns` in the stores whose indexes are sparse. An index's own `where` decides for the columns that it tests. */
export function markSparseIndexes(design: FlowDesign): FlowDesign {
  const tables = design.tables.map((table) => {
    if (table.indexes.length === 0 || !findContract(design, table.name)?.sparseIndexes) return table;
    const indexes = table.indexes.map((index) => ({
      ...index,
      requiredColumns: difference(index.key, [...table.key, ...listTestedColumns(index.where)]),
    }));
    return { ...table, indexes };
  });
  return { ...design, tables };
}

export const hasSparseIndexes = ({ indexes }: Table): boolean => indexes[0]?.requiredColumns !== undefined;

export const toNotNullTest = (name: string): Condition => ({
  kind: 'null',
  value: { kind: 'column', name },
  isNegated: true,
});

/** Returns the condition under which a row has an entry in an index. */
export const getEntryCondition = ({
  where,
  requiredColumns = [],
}: Pick<Index, 'where' | 'requiredColumns'>): Condition => ({
  kind: 'and',
  operands: [...listConjuncts(where), ...requiredColumns.map(toNotNullTest)],
});

/** Lists the indexes that suit a query best, or none if one of its best paths has every row that it could match. */
export function listSparsePaths(table: Table, { where, orderBy, isConsistent }: Query): AccessPath[] {
  if (!hasSparseIndexes(table)) return [];
  const paths = listPaths(table, where).filter(
    ({ columns: key, requiredColumns }) =>
      !(isConsistent && requiredColumns && isGlobalIndex(table, { key })),
  );
  const bestRank = Math.max(...paths.map(rankPath));
  const best = paths.filter((path) => rankPath(path) === bestRank);
  const sorted = best.filter(
    ({ columns, equalities }) => orderBy && columns[equalities.length] === orderBy.column,
  );
  const chosen = sorted.length > 0 ? sorted : best;
  return chosen.some((path) => implies(where, getEntryCondition(path))) ? [] : chosen;
}

const effectiveConditions = new WeakMap<Query, Condition | undefined>();

/**
 * Returns a query's condition together with that of the sparse index that it reads. A query names no index, so if
 * several suit it equally, it finds the rows that are in any of them.
 */
export function getEffectiveCondition(table: Table, query: Query): Condition | undefined {
  if (!hasSparseIndexes(table)) return query.where;
  if (!effectiveConditions.has(query)) {
    const operands = listSparsePaths(table, query).map(getEntryCondition);
    effectiveConditions.set(
      query,
      operands.length > 0
        ? { kind: 'and', operands: [...listConjuncts(query.where), { kind: 'or', operands }] }
        : query.where,
    );
  }
  return effectiveConditions.get(query);
}

const indexOrders = new WeakMap<Query, Index | undefined>();

/** Returns the sparse index that a query reads, if any. Without an `order by`, its rows come in the order of that key. */
export function findOrderingIndex(table: Table, query: StatementOf<'select'>): Index | undefined {
  if (query.orderBy || !hasSparseIndexes(table)) return undefined;
  if (!indexOrders.has(query)) {
    const { columns, equalities } = findStatementPath(table, query);
    indexOrders.set(
      query,
      table.indexes.find(({ key }) => key === columns && equalities.length > 0),
    );
  }
  return indexOrders.get(query);
}
