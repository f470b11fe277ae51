/** Finds the reads of one run that divide a table's keys among them, so that only one can get the hottest. */
import { intersection, isEqual, sortBy } from 'es-toolkit';
import { canLag } from '../catalog/contracts.ts';
import { listEqualities } from '../notation/access.ts';
import { listReferences } from '../notation/queries.ts';
import type { Flow, Statement, TableStatement } from '../notation/syntax.ts';
import type { CacheContext } from './caches.ts';
import type { Rate } from './hot-keys.ts';
import type { FlowSample } from './sample.ts';
import { listThrottles } from './throttles.ts';

/**
 * Counts the other reads that look up other keys of the same kind, in the same table or cache. Two reads have the same
 * keys if they share a name, or if their names shared a value in the sample.
 *
 * @param keyColumns The columns in which their keys must differ.
 */
export function countSiblingReads(
  context: CacheContext,
  statement: TableStatement,
  keyColumns: readonly string[],
  usage: Rate & { readonly flow: Flow; readonly sampled: FlowSample['statements'] },
): number {
  const { program, lineage, misses } = context;
  const { flow, sampled } = usage;
  if (statement.verb !== 'select') return 0;
  const describeLookup = (read: TableStatement) => ({
    canLag: canLag(program.design, read),
    columns: sortBy(listEqualities(read.where), ['column']).map(({ column, values }) => ({
      column,
      origins: new Set(values.flatMap((value) => lineage.listOrigins(flow, value))),
    })),
  });
  function listKeys(read: TableStatement, column: string): unknown[] {
    const bounds = listEqualities(read.where).filter((one) => one.column === column);
    const names = bounds.flatMap(({ values }) => listReferences('name', values));
    return names.flatMap((name) => [`:${name}`, sampled.get(read)?.names[name] ?? []].flat());
  }
  function hasOtherKeys(read: TableStatement, column: string): boolean {
    const own = listKeys(statement, column);
    return own.length > 0 && intersection(own, listKeys(read, column)).length === 0;
  }
  const candidates = [...sampled.keys()].filter(
    (read): read is typeof statement =>
      read.verb === 'select' &&
      read.table === statement.table &&
      keyColumns.some((column) => hasOtherKeys(read, column)),
  );
  if (candidates.length === 0) return 0;
  const lookup = describeLookup(statement);
  const throttled = listThrottles(context, usage).flatMap(({ guarded }) => guarded);
  // A read that most runs skip takes next to nothing off the others.
  const isRare = (read: Statement) => misses.has(read) || throttled.includes(read);
  return candidates.filter((read) => isEqual(describeLookup(read), lookup) && !isRare(read)).length;
}
