import {
  flattenStatements,
  isTableStatement,
  listAssignments,
  listFlowConditions,
  listOperands,
  listTerms,
} from '../notation/queries.ts';
import type { Flow } from '../notation/syntax.ts';

/**
 * Whether some flows test a value that they also compute, as a loop with a limit does. Such a loop may be counting toward
 * its end, so it is worth following for much longer. This decides only that, and so needn't be exact.
 */
export function canCountToEnd(flows: readonly Flow[]): boolean {
  const statements = flows.flatMap((flow) => flattenStatements(flow.statements));
  const computed = statements
    .flatMap((one) =>
      one.verb === 'compute'
        ? one.results
        : listAssignments(one).map(({ column, value }) => ({ name: column, value })),
    )
    .flatMap(({ name, value }) => ('left' in value ? name : []));
  const readBack = statements
    .flatMap((one) => (isTableStatement(one) ? one.outputs : []))
    .flatMap(({ name, column = '' }) => (computed.includes(column) ? name : []));
  return listTerms(flows.flatMap(listFlowConditions).flatMap(({ where }) => listOperands(where))).some(
    (term) => 'name' in term && [...computed, ...readBack].includes(term.name),
  );
}
