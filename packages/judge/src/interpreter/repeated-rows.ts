/** Finds a row that a transaction names twice. The Paths test sees that only if both keys are written in the same way. */
import { findStatementPath } from '../notation/access.ts';
import { isTableStatement } from '../notation/queries.ts';
import type { Expression, Table, TableStatement } from '../notation/syntax.ts';
import { copyFields } from '../problem/fields.ts';
import type { Frame } from './frame.ts';
import { END, type Instruction } from './instruction.ts';
import { evaluate, FOUND, isTrue } from './values.ts';

/** This is not a constraint, but an error that no `else` handles. */
export const REPEATED_ROW = 'repeated row';

const keys = new WeakMap<TableStatement, readonly Expression[]>();

function getKey(table: Table, statement: TableStatement): readonly Expression[] {
  const key =
    keys.get(statement) ?? findStatementPath(table, statement).equalities.flatMap(({ values }) => values);
  keys.set(statement, key);
  return key;
}

/**
 * Returns the statement that names a row for the second time. The store validates the whole request before it tests any
 * condition, so this looks ahead from the transaction's beginning, along the path on which every statement succeeds.
 */
export function findRepeatedRow(frame: Frame, beginning: Instruction): TableStatement | undefined {
  const names = copyFields(frame.names);
  // This scope makes no IDs, so a key with a new one has a null. The step depends on the clock only if a key does.
  const scope = { names, now: Number.NaN, readClock: () => frame.now };
  const addresses: string[] = [];
  for (let index = beginning.next; index !== END; ) {
    const instruction = frame.getInstruction(index);
    if (instruction.kind === 'commit' || instruction.kind === 'leave transaction') break;
    index = instruction.next;
    if (instruction.kind !== 'statement') continue;
    const { statement } = instruction;
    if (statement.verb === 'if' && isTrue(statement.condition, scope)) index = instruction.exit ?? index;
    else if (statement.verb === 'compute')
      for (const { name, value } of statement.results) names[name] = evaluate(value, scope);
    else if (isTableStatement(statement)) {
      const { table } = frame.program.resolveTable(statement.table);
      const key = getKey(table, statement).map((value) => evaluate(value, scope));
      const address = `${table.name}|${key.join('|')}`;
      if (!key.includes(null) && addresses.includes(address)) return statement;
      addresses.push(address);
      names[FOUND] = 1;
      for (const { name } of statement.outputs) names[name] = null;
    }
  }
  return undefined;
}
