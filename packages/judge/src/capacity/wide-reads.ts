/** Says why a statement goes through many rows, in terms of its table's keys and indexes. */
import { joinWithAnd, joinWithOr } from '@quorum/util';
import { difference, uniq } from 'es-toolkit';
import { asksForNull, listBounds, listLookupColumns, listPathBounds } from '../notation/access.ts';
import { formatConflictTarget } from '../notation/format.ts';
import { listTestedColumns } from '../notation/queries.ts';
import type { Condition, Table } from '../notation/syntax.ts';
import { formatAmount } from '../units/rounding.ts';
import type { CounterexampleStep } from '../verdict/index.ts';
import { type Cause, quoteSource } from './explanation.ts';
import type { Plan } from './planner.ts';
import { type Access, MANY_ROWS } from './stores.ts';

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
    ? 'its `where` doesn’t narrow down any key or index. A column must stand alone, and be equal to a value or in a range'
    : `no key or index starts with ${joinWithOr(quoteEach(filtered))}`;
}

function explainNullSearch({ indexes }: Table, where: Condition | undefined): string | undefined {
  const bound = listBounds(where).find(
    ({ column, test }) =>
      asksForNull(test) && indexes.some((index) => index.requiredColumns?.includes(column)),
  );
  return (
    bound &&
    `an index on \`${bound.column}\` is sparse, and has no entry for a row without one. Index a column that is set only on the rows that you want`
  );
}

function explainSort({ pieces }: Table, { keys, unsortedBy }: Plan): string {
  if (keys > 1) return `it must sort the rows of all its ${formatAmount(keys)} keys by \`${unsortedBy}\``;
  const reason = `no key or index has them in the order of \`${unsortedBy}\``;
  return pieces ? `${reason}. An index can’t sort by the sum of a counter’s pieces` : reason;
}

/** Says why a statement goes through many rows, if they are most of its cost. */
export function describeWideRead(access: Access | undefined): Cause | undefined {
  if (!access?.wideRead) return undefined;
  const { statement, table, plan } = access.wideRead;
  const { path } = plan;
  const common = { line: statement.line, facts: [describeKeys(table)] };
  const rows = `${formatAmount(plan.examined)} rows of \`${table.name}\``;
  const filtered = uniq(listTestedColumns(statement.where));
  const unsorted = plan.unsortedBy && explainSort(table, plan);
  if (path.columns.length === 0) {
    // An index on a column that is compared with a constant would not find one request's rows.
    const lookups = uniq(listLookupColumns(statement.where));
    const why =
      (filtered.length === 0 && unsorted) ||
      explainNullSearch(table, statement.where) ||
      explainScan(table, lookups.length > 0 ? lookups : filtered);
    const reason = `${quoteSource(statement)} scans all ${rows} each time, because ${why}.`;
    return { ...common, kind: filtered.length > 0 ? 'scan' : 'wide-read', reason };
  }
  const used = [...listPathBounds(path).map(({ column }) => column), ...listTestedColumns(path.indexWhere)];
  const unused = difference(filtered, used);
  const why =
    unsorted ||
    explainNullSearch(table, statement.where) ||
    (unused.length > 0
      ? `${formatKey(path.columns)} doesn’t narrow them down by ${joinWithOr(quoteEach(unused))}`
      : 'it goes through every row that matches');
  return {
    ...common,
    kind: plan.keys >= MANY_ROWS ? 'fan-out' : 'wide-read',
    reason: `${quoteSource(statement)} ${access.writtenRows > plan.examined / 2 ? 'writes' : 'reads'} ${rows} each time, because ${why}.`,
  };
}
