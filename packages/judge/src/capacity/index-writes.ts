/** What a write does to a sparse index, going by the rows that it wrote in the sample. */
import { meanBy } from 'es-toolkit';
import { isTrue } from '../interpreter/values.ts';
import { getPartitionKey, listTerms } from '../notation/queries.ts';
import { getEntryCondition } from '../notation/sparse-indexes.ts';
import type { Index, Table, TableStatement } from '../notation/syntax.ts';
import type { Fields } from '../problem/specification.ts';
import type { RowEstimator } from './rows.ts';
import type { RowWrite } from './sample.ts';

/** A sample has one value for each field and little time passes in it, so it can miss that these columns change. */
function listChangingColumns(statement: TableStatement): string[] {
  if (statement.verb !== 'insert' && statement.verb !== 'update') return [];
  const upsert =
    statement.verb === 'insert' && typeof statement.onConflict === 'object'
      ? statement.onConflict
      : undefined;
  const updates = statement.verb === 'update' ? statement.values : upsert?.set;
  const changing = updates
    ? updates.filter(({ value }) => value.kind !== 'literal')
    : statement.values.filter(({ value }) => upsert && listTerms([value]).some(({ kind }) => kind === 'now'));
  return changing.map(({ column }) => column);
}

/**
 * Counts the writes to an index for the average row that a statement writes. Adding, updating or removing an entry takes
 * one, and changing its key takes two (DynamoDB Developer Guide, "Provisioned throughput considerations for Global
 * Secondary Indexes").
 *
 * @returns All of them as `billed`, and as `perKey` those that one partition key gets even if entries hold only keys.
 */
export function countIndexWrites(
  rows: RowEstimator,
  table: Table,
  index: Index,
  statement: TableStatement,
  writes: readonly RowWrite[] = [],
): { billed: number; perKey: number } {
  const hasEntry = (row: Fields | undefined) =>
    row !== undefined && isTrue(getEntryCondition(index), { now: 0, names: {} }, row);
  const changing = listChangingColumns(statement).filter((column) => index.key.includes(column));
  // A sample's upsert creates its row, but a real one mostly finds it, unless new keys keep coming.
  const findsRow =
    changing.length > 0 && !table.key.some((column) => rows.keepsGettingNewValues(table, column));
  const counts = writes.map(({ after, before = findsRow ? after : undefined }) => {
    const entries = [before, after].filter(hasEntry).length;
    if (entries < 2) return { billed: entries, perKey: entries };
    const isChanged = (column: string) => changing.includes(column) || before?.[column] !== after?.[column];
    if (!index.key.some(isChanged)) return { billed: 1, perKey: 0 };
    return { billed: 2, perKey: getPartitionKey(index).some(isChanged) ? 1 : 2 };
  });
  return {
    billed: meanBy(counts, ({ billed }) => billed) || 0,
    perKey: meanBy(counts, ({ perKey }) => perKey) || 0,
  };
}
