/** Says why a statement goes through many rows, in terms of its table's keys and indexes. */
import { joinWithAnd, joinWithOr } from '@quorum/util';
import { difference, uniq } from 'es-toolkit';
import type { Catalog } from '../catalog/index.ts';
import { type AccessPath, listLookupColumns, listPathBounds } from '../notation/access.ts';
import { formatConflictTarget } from '../notation/format.ts';
import { listTestedColumns, type Table, type TableStatement } from '../notation/syntax.ts';
import { formatAmount } from '../units/rounding.ts';
import type { CounterexampleStep } from '../verdict/index.ts';
import { type Cause, quoteSource } from './explanation.ts';
import { type Access, getAccessCost } from './stores.ts';

/** Fewer rows or keys than this are ordinary work, and are not blamed. */
export const MANY_ROWS = 50;

export const formatKey = (columns: readonly string[]) => `\`(${columns.join(', ')})\``;
const quoteEach = (names: readonly string[]) => names.map((name) => `\`${name}\``);

export function describeKeys({ name, key, indexes, uniqueKeys, line }: Table): CounterexampleStep {
  const others = quoteEach(
    [...indexes.map((one) => ({ ...one, columns: one.key })), ...uniqueKeys].map(formatConflictTarget),
  );
  const rest = others.length > 0 ? `, and is indexed by ${joinWithAnd(others)}` : ' and no index';
  return { text: `\`${name}\` has the key ${formatKey(key)}${rest}.`, line };
}

function explainScan(table: Table, filtered: readonly string[]): string {
  if (filtered.length === 0) return 'no `where` narrows it down';
  const keys = [
    table.key,
    ...table.indexes.map(({ key }) => key),
    ...table.uniqueKeys.map((one) => one.columns),
  ];
  return keys.some(([first = '']) => filtered.includes(first))
    ? 'its `where` doesn’t give the values that any key or index needs'
    : `no key or index starts with ${joinWithOr(quoteEach(filtered))}`;
}

/** Says why a statement goes through many rows, if they are most of its cost. */
export function findWideRead(
  table: Table,
  statement: TableStatement,
  path: AccessPath,
  access: Access,
  catalog: Catalog,
): Cause | undefined {
  const limit = ('limit' in statement && statement.limit) || 0;
  if (access.rows / access.keys <= Math.max(MANY_ROWS, limit)) return undefined;
  const cost = getAccessCost(access, catalog);
  const bytes = Math.min(access.bytes, access.keys * access.rowBytes);
  const least = getAccessCost({ ...access, rows: access.keys, bytes }, catalog);
  if ((['cpuMs', 'units', 'latencyMs'] as const).every((one) => cost[one] <= 3 * least[one]))
    return undefined;
  const common = { line: statement.line, facts: [describeKeys(table)] };
  const rows = `${formatAmount(access.rows)} rows of \`${table.name}\``;
  const filtered = uniq(listTestedColumns(statement.where));
  const order = 'orderBy' in statement ? statement.orderBy?.column : undefined;
  const unsorted = order && limit && `no key or index has them in the order of \`${order}\``;
  if (path.columns.length === 0) {
    // An index on a column that is compared with a constant would not find one request's rows.
    const lookups = uniq(listLookupColumns(statement.where));
    const why =
      (filtered.length === 0 && unsorted) || explainScan(table, lookups.length > 0 ? lookups : filtered);
    const reason = `${quoteSource(statement)} scans all ${rows} each time, because ${why}.`;
    return { ...common, kind: filtered.length > 0 ? 'scan' : 'wide-read', reason };
  }
  const used = (path.indexWhere ? [] : listPathBounds(path)).map(({ column }) => column);
  const unused = difference(filtered, used);
  const why =
    unsorted ||
    (unused.length > 0
      ? `${formatKey(path.columns)} doesn’t narrow them down by ${joinWithOr(quoteEach(unused))}`
      : 'it goes through every row that matches');
  return {
    ...common,
    kind: 'wide-read',
    reason: `${quoteSource(statement)} reads ${rows} each time, because ${why}.`,
  };
}
