/** Finds the DynamoDB updates that don't say whether they create a missing item. */
import { findContract } from '../catalog/contracts.ts';
import { findTable, listStatements } from './names.ts';
import { listConjuncts, usesFound } from './queries.ts';
import type { FlowDesign, Statement, StatementOf } from './syntax.ts';

/** An `else`, a test of `found` or any condition besides the key shows that the item is meant to exist. */
export function mayMeanUpsert(design: FlowDesign, statement: Statement): statement is StatementOf<'update'> {
  if (
    statement.verb !== 'update' ||
    statement.exit ||
    statement.requiresRow ||
    !findContract(design, statement.table)?.updateOfMissingRow
  )
    return false;
  const all = listStatements(design);
  const next = all[all.indexOf(statement) + 1];
  return (
    listConjuncts(statement.where).length === findTable(design, statement.table)?.key.length &&
    !(next?.verb === 'if' && usesFound(next.condition))
  );
}
