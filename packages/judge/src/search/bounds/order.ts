/**
 * The judge lists rows in the order of their keys, which some stores don't promise. This finds the queries that could
 * depend on that, and reverses them. A design that is right in both orders needs neither.
 */

import { findContract } from '../../catalog/contracts.ts';
import { listEqualities, listUniqueColumns } from '../../notation/access.ts';
import { getTable, listStatements } from '../../notation/names.ts';
import { mapStatements } from '../../notation/queries.ts';
import type { FlowDesign, Statement, StatementOf } from '../../notation/syntax.ts';
import type { Specification } from '../../problem/specification.ts';

/** Lists the queries without an `order by` that can return several rows, from a store that may give them in any order. */
export function listUnorderedQueries({ fields }: Specification, design: FlowDesign): StatementOf<'select'>[] {
  return listStatements(design)
    .filter((statement) => statement.verb === 'select')
    .filter((query) => {
      const table = getTable(design, query.table);
      if (query.orderBy || !findContract(design, table.name)?.arbitraryOrder) return false;
      // A name that a query has read can be a list, but only some fields of a request are.
      const fixedColumns = listEqualities(query.where)
        .filter(({ values }) => values.length === 1)
        .filter(
          ({ values: [value] }) =>
            value?.kind !== 'name' || (fields[value.name] && !fields[value.name]?.list),
        )
        .map(({ column }) => column);
      const isOneRow = [table.key, ...listUniqueColumns(table, query.where)].some((key) =>
        key.every((column) => fixedColumns.includes(column)),
      );
      return !isOneRow && query.outputs.some(({ column, aggregate }) => column && !aggregate);
    });
}

/** Returns the design with these queries in the reverse order of their keys. They keep their text, for the trace. */
export const reverseQueries = (design: FlowDesign, queries: readonly Statement[]): FlowDesign =>
  mapStatements(design, (statement) =>
    statement.verb === 'select' && queries.includes(statement)
      ? {
          ...statement,
          orderBy: { column: getTable(design, statement.table).key[0] ?? '', isDescending: true },
        }
      : statement,
  );
