/** The subset of SQL that the engine runs. A database has one table, whose primary key is the text column `id`. */

import { formatCountWithNoun } from '@quorum/util';

export type Value = string | number | boolean;
export type Row = { readonly id: string } & Readonly<Record<string, Value>>;

/** Every listed column must equal its value, or be at least `atLeast`. */
export type RowPredicate = Readonly<Record<string, Value | { readonly atLeast: number }>>;
/** Each listed column gets its value, or has `add` added to it. */
export type ColumnAssignments = Readonly<Record<string, Value | { readonly add: number }>>;

export type SqlStatement =
  | {
      readonly kind: 'select';
      readonly columns: readonly string[];
      readonly where: RowPredicate;
      readonly forUpdate?: boolean;
    }
  | { readonly kind: 'update'; readonly set: ColumnAssignments; readonly where: RowPredicate }
  | { readonly kind: 'insert'; readonly row: Row }
  | { readonly kind: 'commit' }
  | { readonly kind: 'rollback'; readonly shouldRetry?: boolean };

/** The errors that abort a transaction, by PostgreSQL's SQLSTATE. */
export const ERROR_NAMES = {
  '40001': 'serialization failure',
  '40P01': 'deadlock detected',
  '23505': 'duplicate key',
  '25P03': 'idle for too long',
  '08006': 'connection lost',
} as const;
export type SqlState = keyof typeof ERROR_NAMES;

export interface StatementResult {
  /** The selected columns of the rows that a `SELECT` found, ordered by id. */
  readonly rows?: readonly Readonly<Record<string, Value>>[];
  /** The number of rows that an `UPDATE` or `INSERT` wrote. */
  readonly count?: number;
  readonly error?: SqlState;
}

export const matchesPredicate = (row: Row | undefined, where: RowPredicate): boolean =>
  row !== undefined &&
  Object.entries(where).every(([column, test]) =>
    typeof test === 'object' ? Number(row[column]) >= test.atLeast : row[column] === test,
  );

export const applyAssignments = (row: Row, set: ColumnAssignments): Row => ({
  ...row,
  ...Object.fromEntries(
    Object.entries(set).map(([column, value]) => [
      column,
      typeof value === 'object' ? Number(row[column]) + value.add : value,
    ]),
  ),
});

export const sortById = (rows: readonly Row[]): Row[] => rows.toSorted((a, b) => (a.id < b.id ? -1 : 1));

export const selectColumns = (rows: readonly Row[], columns: readonly string[]): Record<string, Value>[] =>
  sortById(rows).map((row) =>
    Object.fromEntries(Object.entries(row).filter(([name]) => columns.includes(name))),
  );

/** Formats a statement as SQL that PostgreSQL accepts. */
export function formatSql(statement: SqlStatement, table: string): string {
  switch (statement.kind) {
    case 'select':
      return `SELECT ${statement.columns.join(', ')} FROM ${table}${formatWhere(statement.where)}${statement.forUpdate ? ' FOR UPDATE' : ''}`;
    case 'update':
      return `UPDATE ${table} SET ${Object.entries(statement.set).map(formatAssignment).join(', ')}${formatWhere(statement.where)}`;
    case 'insert':
      return `INSERT INTO ${table} VALUES (${Object.values(statement.row).map(formatLiteral).join(', ')})`;
    default:
      return statement.kind.toUpperCase();
  }
}

const formatLiteral = (value: Value) => (typeof value === 'string' ? `'${value}'` : String(value));

const formatAssignment = ([column, value]: [string, ColumnAssignments[string]]) =>
  typeof value === 'object'
    ? `${column} = ${column} ${value.add < 0 ? '-' : '+'} ${Math.abs(value.add)}`
    : `${column} = ${formatLiteral(value)}`;

const formatWhere = (where: RowPredicate) =>
  Object.keys(where).length === 0 ? '' : ` WHERE ${formatPredicate(where)}`;

export function formatPredicate(where: RowPredicate): string {
  const conditions = Object.entries(where).map(([column, test]) => {
    if (typeof test === 'object') return `${column} >= ${test.atLeast}`;
    return test === true ? column : `${column} = ${formatLiteral(test)}`;
  });
  return conditions.join(' AND ');
}

/** Formats a result in a few words, such as `alice, bob`, `1 row` or `deadlock detected (40P01)`. */
export function formatResult({ rows, count, error }: StatementResult): string {
  if (error) return `${ERROR_NAMES[error]} (${error})`;
  if (count !== undefined) return formatCountWithNoun(count, 'row');
  if (rows === undefined) return 'done';
  const tuples = rows.map((row) => Object.values(row));
  return (
    tuples.map((values) => (values.length > 1 ? `(${values.join(', ')})` : values[0])).join(', ') || 'no rows'
  );
}

/** Formats a row as `tv: stock = 10, version = 1`. */
export const formatRow = ({ id, ...columns }: Row): string =>
  `${id}: ${Object.entries(columns)
    .map(([column, value]) => `${column} = ${value}`)
    .join(', ')}`;
