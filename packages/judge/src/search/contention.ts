/** Finds what a design makes requests contend for, beyond what the problem's rules name. */
import { isSubset, uniq, uniqBy } from 'es-toolkit';
import type { Program } from '../interpreter/program.ts';
import { listLookupColumns } from '../notation/access.ts';
import { type Lineage, traceLineage } from '../notation/lineage.ts';
import { getTable, listStatements } from '../notation/names.ts';
import { flattenStatements, isTableStatement } from '../notation/queries.ts';
import { getPromiseDays, type Scenario } from '../problem/specification.ts';
import { getModel } from '../problem/text/model.ts';
import { listScenarios } from '../problem/text/scenarios.ts';
import { ProblemTextError } from '../problem/text/syntax.ts';

/** Lists the sets of fields by which statements find the rows of tables that some flow writes. */
function listRowKeys({ design, specification }: Program, lineage: Lineage): string[][] {
  const accesses = listStatements(design).filter(isTableStatement);
  const written = accesses
    .filter(({ verb }) => verb !== 'select')
    .map(({ table }) => getTable(design, table));
  return accesses.flatMap((statement) => {
    const table = getTable(design, statement.table);
    if (!written.includes(table)) return [];
    const keys =
      statement.verb === 'insert'
        ? [table.key, ...table.uniqueKeys.map(({ columns }) => columns)]
        : statement.where
          ? [listLookupColumns(statement.where)]
          : [];
    return keys.flatMap((columns) => {
      const origins = columns.flatMap((column) => lineage.listColumnOrigins(table.name, column));
      const fields = uniq(origins.filter((origin) => origin in specification.fields));
      // No two requests share a row that has a made-up key, and all share one whose key is a constant.
      return fields.length > 0 ||
        (statement.verb !== 'select' && origins.every((origin) => origin.startsWith("'")))
        ? [fields]
        : [];
    });
  });
}

/** A third party keeps a row for each idempotency key. */
const listIdempotencyKeys = ({ design, specification }: Program, lineage: Lineage): string[][] =>
  design.flows.flatMap((flow) =>
    flattenStatements(flow.statements).flatMap((one) => {
      const origins = (one.verb === 'call' ? (one.idempotencyKey ?? []) : []).flatMap((part) =>
        lineage.listOrigins(flow, part),
      );
      const fields = origins.filter((origin) => origin in specification.fields);
      return fields.length > 0 ? [fields] : [];
    }),
  );

/** Lists the problem's own scenarios, and then races between requests that share only a row of this design. */
export function listAllScenarios(
  program: Program,
  lineage = traceLineage(program.specification, program.design),
): readonly Scenario[] {
  const { specification } = program;
  const { scenarios } = specification;
  const model = getModel(specification);
  if (!model) return scenarios;
  const keys = uniqBy(
    [...listRowKeys(program, lineage), ...listIdempotencyKeys(program, lineage)].map((fields) =>
      model.addDetermined(fields).sort(),
    ),
    String,
  ).filter(
    (key) =>
      !model.isIdentifying(key) &&
      !model.keys.some((known) => isSubset(known, key) && !model.isIdentifying(known)),
  );
  try {
    return [...scenarios, ...listScenarios(model, getPromiseDays(specification), keys)];
  } catch (error) {
    // Simulation still covers what is too much to search.
    if (error instanceof ProblemTextError) return scenarios;
    throw error;
  }
}
