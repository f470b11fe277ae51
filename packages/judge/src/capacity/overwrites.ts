/**
 * A store has one row for each key, and one value in each column of a row. This finds the records that compete for such
 * a place, which a single visit never shows. Where the problem's figures don't decide, each has a place of its own.
 */
import { difference } from 'es-toolkit';
import type { Program } from '../interpreter/program.ts';
import { listLookupColumns } from '../notation/access.ts';
import type { Lineage } from '../notation/lineage.ts';
import { COPY_NUMBER_COLUMN, listStatements } from '../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listTestedColumns,
} from '../notation/queries.ts';
import type { Condition, Statement, Table } from '../notation/syntax.ts';
import type { Specification } from '../problem/specification.ts';
import { getModel } from '../problem/text/model.ts';

/** Whether the problem may want only totals of a field, as of units sold, or totals for each of its values, as for an ad. */
function allowsTotals(specification: Specification, field: string): boolean {
  const model = getModel(specification);
  if (!model) return true;
  const isSummed = model.nodes.some((node) => {
    const output = 'output' in node ? node.output : undefined;
    const operand = output?.kind === 'aggregate' && output.name === 'sum' ? output.operand : undefined;
    return operand?.kind === 'column' && operand.name === field;
  });
  return (
    isSummed ||
    model
      .list('operation')
      .some(({ fields, identifier, returns = [] }) => !identifier && [...fields, ...returns].includes(field))
  );
}

/** Whether a condition spares only the request's own value, as `id != :id` does. */
const isAllButOwn = (condition: Condition): boolean =>
  condition.kind === 'comparison' &&
  condition.operator === '!=' &&
  condition.right.every(({ kind }) => kind === 'name');

/** Counts the records of a field that have the same values of the `given` fields. */
function countRecordsWith(specification: Specification, field: string, given: readonly string[]): number {
  // A value that is part of the key can be replaced only by itself. Alone, though, it doesn't say whose it was.
  if (given.includes(field) && (given.some((name) => name !== field) || allowsTotals(specification, field)))
    return 1;
  const { fields, operations } = specification;
  const countValues = (name: string) => fields[name]?.distinct ?? 1;
  const listStatedCounts = (owner: string, names: readonly string[]) =>
    names.flatMap((name) => fields[owner]?.has?.[name] ?? []);
  const identifiers = Object.entries(operations).flatMap(([name, operation]) => {
    if (!operation.fields.includes(field)) return [];
    const stated = getModel(specification)?.operations.get(name)?.identifier;
    const ids = operation.fields.filter((one) => fields[one]?.days && countValues(one) >= countValues(field));
    return stated ? [stated] : ids.map((id) => [id]);
  });
  // Without an ID, a request may be meant to replace a value, as a `put` is. There only has to be room for all of them.
  if (identifiers.length === 0)
    return given.reduce((count, name) => count / countValues(name), countValues(field));
  const counts = identifiers.flatMap((identifier) => {
    const missing = difference(identifier, given);
    if (missing.length === 0) return 1;
    const total = Math.max(
      ...identifier.map((name) => countValues(name) * Math.max(1, ...listStatedCounts(name, identifier))),
    );
    return [total, ...given.map((name) => listStatedCounts(name, missing)[0] ?? total / countValues(name))];
  });
  return Math.min(...counts);
}

/**
 * Says how one record of a field displaces another in a table, as a clause. Returns undefined if none does.
 *
 * @param columns The table's columns that hold the field.
 */
export function findDisplacement(
  { specification, design }: Program,
  lineage: Lineage,
  { name: table, key }: Table,
  field: string,
  columns: readonly string[],
): string | undefined {
  const statements = listStatements(design).filter(isTableStatement);
  const listSources = (name: string) =>
    lineage.traceSources({ kind: 'column', name }, undefined, table).columns;
  const isSummed = (source: { table: string; column: string }) =>
    source.table !== table &&
    statements.some(
      (one) =>
        one.table === source.table &&
        one.outputs.some(({ aggregate, column }) => aggregate === 'sum' && column === source.column),
    );
  const isTotal = (column: string) =>
    lineage.isUnbounded(table, column) || listSources(column).some(isSummed);
  if (columns.some(isTotal) && allowsTotals(specification, field)) return undefined;

  const listFields = (column: string) =>
    lineage.listColumnOrigins(table, column).filter((origin) => origin in specification.fields);
  const isOwnNumber = (column: string) =>
    (lineage.isUnbounded(table, column) && !lineage.findBucket(table, column)?.isTime) ||
    listSources(column).some((source) => source.column === COPY_NUMBER_COLUMN);
  const isRemainder = (column: string) =>
    statements
      .flatMap((one) => (one.table === table ? listAssignments(one) : []))
      .some((one) => one.column === column && one.value.kind === '%');
  function isShared(lookups: readonly string[]): boolean {
    const varied = lookups.filter((column) => !isRemainder(column));
    if (varied.some(isOwnNumber)) return false;
    return Math.floor(countRecordsWith(specification, field, varied.flatMap(listFields))) > columns.length;
  }
  if (
    key.every((column) => lineage.listColumnOrigins(table, column).length === 0) &&
    !statements.some((one) => one.table === table && one.verb === 'insert')
  )
    return 'nothing inserts its rows, and here an `update` creates none';
  if (isShared(key))
    return `it has only one row for each \`${key.join(', ')}\`, so it can't keep the \`:${field}\` of every request`;

  const storesField = (one: Statement) => listAssignments(one).some(({ column }) => columns.includes(column));
  for (const flow of design.flows) {
    const own = flattenStatements(flow.statements)
      .filter(isTableStatement)
      .filter((one) => one.table === table);
    for (const one of own) {
      if (one.verb !== 'delete' && !(one.verb === 'update' && storesField(one))) continue;
      const conditions = listConjuncts(one.where);
      // Another flow may be meant to remove records, as when an account is closed.
      if (!own.some(storesField) && !conditions.some(isAllButOwn)) continue;
      // A condition on anything else, such as a status, can spare the rows that must be kept.
      const lookups = listLookupColumns(one.where);
      const isSelective = conditions.some((condition) =>
        listTestedColumns(condition).some(
          (column) =>
            !(lookups.includes(column) || (isAllButOwn(condition) && key.includes(column))) ||
            listFields(column).length === 0,
        ),
      );
      if (!isSelective && isShared(lookups))
        return `line ${one.line} ${one.verb === 'delete' ? 'deletes' : 'overwrites'} the rows of earlier requests too`;
    }
  }
  return undefined;
}
