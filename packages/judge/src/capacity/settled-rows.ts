/** Estimates how many rows stay for good in the part of an index that a statement reads, from the sampled visits. */
import { DAY_MS } from '@quorum/util';
import { isSubset, sumBy } from 'es-toolkit';
import { isTrue } from '../interpreter/values.ts';
import { type AccessPath, listApplicableIndexes, listPathBounds } from '../notation/access.ts';
import type { Lineage } from '../notation/lineage.ts';
import {
  type Condition,
  type Expression,
  listConjuncts,
  listOperands,
  listTerms,
  listTestedColumns,
  type Table,
} from '../notation/syntax.ts';
import { type Fields, START_TIME, type Value } from '../problem/specification.ts';
import type { VisitSample } from './sample.ts';

/** After a day, a row's deadlines have passed, but it is not yet old enough to be purged. */
const NEXT_DAY = { now: START_TIME + DAY_MS / 1000, names: {} };

const usesOnly = (test: Condition, ...kinds: Expression['kind'][]) =>
  listTerms(listOperands(test)).every(({ kind }) => kinds.includes(kind));
const isConstantTest = (test: Condition) => usesOnly(test, 'column', 'literal');
const passesAll = (tests: readonly Condition[], row: Fields) =>
  tests.every((test) => isTrue(test, NEXT_DAY, row));

/** Lists the tests that a row must pass for the path to reach it, including those of a partial index. */
function listPathTests(table: Table, path: AccessPath, where: Condition | undefined): Condition[] {
  if (path.indexWhere) return listConjuncts(path.indexWhere);
  const columns = listPathBounds(path).map(({ column }) => column);
  return [
    ...listConjuncts(where).filter((test) => listTestedColumns(test).some((one) => columns.includes(one))),
    ...[
      ...listApplicableIndexes(table, where).filter(({ key }) => isSubset(path.columns, key)),
      ...table.uniqueKeys.filter((key) => key.columns === path.columns),
    ].flatMap((index) => listConjuncts(index.where)),
  ];
}

/** Returns the constants in the rows of a pool (`starts with 100 rows`), unless one of these columns varies. */
function findPoolRow({ initialRows }: Table, columns: readonly string[]): Fields | undefined {
  if (!initialRows?.copies) return undefined;
  const row: Record<string, Value> = {};
  for (const { column, value } of initialRows.values) {
    if (value.kind === 'literal') row[column] = value.value;
    else if (columns.includes(column)) return undefined;
  }
  return row;
}

/**
 * Returns the share (0 to 1) of a table's rows that pile up in the part of an index that constants or the time select,
 * such as `status = 'paid'` or `due < now`. A status doesn't count if some visit takes a row from it out of that part,
 * because rows only wait in it. A pool's first status does count, because the whole pool is stocked in advance.
 */
export function getSettledShare(
  table: Table,
  path: AccessPath,
  where: Condition | undefined,
  visits: readonly VisitSample[],
  lineage: Lineage,
): number {
  const tests = listPathTests(table, path, where);
  if (!tests.every((test) => usesOnly(test, 'column', 'literal', 'now'))) return 0;
  const isTimed = !tests.every(isConstantTest);
  const filters = listConjuncts(where).filter(isConstantTest);
  // A row that comes due is dealt with then, unless the rest of the condition passes over it every time.
  const isSelected = (row: Fields | undefined) =>
    row !== undefined && passesAll(tests, row) && !(isTimed && passesAll(filters, row));
  if (isSelected(findPoolRow(table, tests.flatMap(listTestedColumns)))) return 1;

  const sampled = visits.flatMap(({ rowHistories, traffic: { perSecond } }) =>
    (rowHistories.get(table.name) ?? []).map((row) => ({ ...row, perSecond })),
  );
  // How often a row is read says nothing about how many there are like it.
  const written = sampled.filter(({ isWritten }) => isWritten);
  const rows = written.length > 0 ? written : sampled;
  // Times and IDs differ between visits, so only constants tell one status from another.
  const getStatus = (row: Fields) =>
    Object.entries(row)
      .filter(
        ([column, value]) =>
          value !== null && lineage.listColumnOrigins(table.name, column).includes(`'${value}'`),
      )
      .sort()
      .join();
  const waiting = new Set(
    rows.flatMap(({ versions, final }) =>
      isSelected(final) ? [] : versions.filter(isSelected).map(getStatus),
    ),
  );
  const selected = sumBy(rows, ({ final, perSecond }) =>
    final && isSelected(final) && !waiting.has(getStatus(final)) ? perSecond : 0,
  );
  return selected && selected / sumBy(rows, ({ final, perSecond }) => (final ? perSecond : 0));
}
