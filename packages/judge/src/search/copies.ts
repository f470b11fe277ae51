/**
 * Compares the tables that store the same field. No request can see that an index has drifted from its database of
 * record if requests read only the index, so this looks at the rows themselves.
 */

import { intersection, uniq } from 'es-toolkit';
import type { Machine } from '../interpreter/machine.ts';
import type { Program } from '../interpreter/program.ts';
import { getContents, type World } from '../interpreter/world.ts';
import { traceLineage } from '../notation/lineage.ts';
import { listColumns } from '../notation/names.ts';
import { getOrCompute } from '../problem/memo.ts';
import type { Copies, Finding, Value } from '../problem/specification.ts';

/** A table that has a field's current value, with the columns that can hold that and its key. */
interface Copy {
  readonly table: string;
  readonly keyColumn: string;
  readonly columns: readonly string[];
}

/** A table whose key has a version or a time is a log, which may rightly have only old values. */
function listCopies({ specification, design }: Program, { field, key }: Copies): Copy[] {
  const lineage = traceLineage(specification, design);
  return lineage.listTablesWith(field).flatMap(({ name: table, key: keyColumns }) => {
    const holds = (column: string, wanted: string) =>
      lineage.listColumnContents(table, column).includes(wanted);
    const keyColumn = keyColumns.find((column) => holds(column, key));
    const isLog = keyColumns.some((column) => lineage.isUnbounded(table, column) || holds(column, field));
    const columns = listColumns(design, table).filter((column) => holds(column, field));
    return keyColumn && !isLog ? { table, keyColumn, columns } : [];
  });
}

const copiesByProgram = new WeakMap<Program, Map<Copies, readonly Copy[]>>();

/** Finds a key for which no value is in all the tables that have one. A table may keep old values beside it. */
export function findDisagreement(
  { program, layout }: Machine,
  world: World,
  copies: Copies,
): Finding | undefined {
  const known = getOrCompute(copiesByProgram, program, () => new Map());
  const tables: readonly Copy[] = getOrCompute(known, copies, () => listCopies(program, copies));
  if (tables.length < 2) return undefined;
  const cells = tables.flatMap(({ table, keyColumn, columns }) =>
    getContents(world, layout.getRows(table)).entries.flatMap(({ value: row }) =>
      columns.flatMap((column) => (row?.[column] ? { table, key: row[keyColumn], value: row[column] } : [])),
    ),
  );
  for (const key of uniq(cells.map((cell) => cell.key))) {
    const own = cells.filter((cell) => cell.key === key);
    const names = uniq(own.map(({ table }) => table));
    const listValues = (name: string): Value[] =>
      uniq(own.filter(({ table }) => table === name).map(({ value }) => value));
    if (names.map(listValues).reduce((common, values) => intersection(common, values)).length > 0) continue;
    const holdings = names.map((name) => `\`${name}\` has ${listValues(name).join(', ')}`);
    return {
      message: `All work has finished, and for ${key}, ${holdings.join(', but ')}.`,
      expected: `Every table that stores the \`${copies.field}\` of ${key} ends up with the same one.`,
      replyKeys: [],
      callNames: [],
      tables: names,
    };
  }
  return undefined;
}
