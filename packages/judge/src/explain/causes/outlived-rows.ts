/** The causes in which requests take turns, and a row is found after its time, or is gone while it is still needed. */
import { isEqual, without } from 'es-toolkit';
import { getAddress } from '../../interpreter/storage.ts';
import { getTable, listStatements } from '../../notation/names.ts';
import { isTableStatement, listAssignments } from '../../notation/queries.ts';
import type { Statement } from '../../notation/syntax.ts';
import { formatValue } from '../stored-values.ts';
import type { StatementEvent } from '../trace.ts';
import { listGuards, listSourcesOf } from './data-flow.ts';
import {
  type Cause,
  type Evidence,
  findCommit,
  findRow,
  findTableName,
  isRefused,
  isTableWrite,
  isUnchecked,
  listAttemptStatements,
  listRowWriters,
  type Read,
  readCommitted,
} from './evidence.ts';
import { isRequest } from './kinds.ts';
import { listReturnedLookups } from './wrong-replies.ts';

/** The request that breaks the rule gets past an insert, only because another request has deleted the row with that key. */
export function findReusedKey(evidence: Evidence): Cause | undefined {
  const last = evidence.observed.at(-1);
  if (!last || isRefused(evidence, last)) return undefined;
  for (const insert of listAttemptStatements(evidence, last).filter(isTableWrite)) {
    const { statement } = insert.event;
    if (statement.verb !== 'insert' || isUnchecked(insert)) continue;
    const at = listRowWriters(evidence, insert).at(-1);
    if (at?.event.statement.verb !== 'delete' || !isRequest(at) || at.attempt === insert.attempt) continue;
    const { key } = getTable(evidence.machine.program.design, statement.table);
    return {
      at,
      kind: 'missing-tombstone',
      blamed: [insert, ...listGuards(evidence, insert)].map(({ event }) => event.statement),
      cited: [insert],
      explain: (step) =>
        `It deletes the row, so the insert in step ${step} treats the same \`${key.join(', ')}\` as new.`,
    };
  }
  return undefined;
}

/** Whether a write has changed the result of a read. */
function changesResult(evidence: Evidence, write: StatementEvent, read: Read): boolean {
  const commit = findCommit(evidence, write) ?? write;
  const now = evidence.machine.layout.getTime(read.world);
  return !isEqual(
    readCommitted(evidence, read, commit.world, now),
    readCommitted(evidence, read, commit.move.state.world, now),
  );
}

/** Lists the design's statements that write a table, whether or not they ran. */
const listTableWrites = ({ machine }: Evidence, table: string): Statement[] =>
  listStatements(machine.program.design).filter(
    (one) => isTableStatement(one) && one.table === table && one.verb !== 'select',
  );

/** A value that is part of a copy's key has changed at its source. The copy gets a second row, and a read finds the first. */
export function findLeftoverRow(evidence: Evidence): Cause | undefined {
  const writes = evidence.events.filter(isTableWrite);
  const listWritesFor = ({ attempt }: StatementEvent) =>
    writes.filter((one) => one.attempt?.origin === attempt?.origin);
  for (const { read } of listReturnedLookups(evidence)) {
    const at = writes.findLast((one) => one.index < read.index && findTableName(one) === findTableName(read));
    if (at?.event.statement.verb !== 'insert') continue;
    const table = getTable(evidence.machine.program.design, at.event.statement.table);
    const first = writes.findLast(
      (one) => one.index < at.index && one.event.statement === at.event.statement,
    );
    const [oldRow, newRow] = [first, at].map((one) => one?.event.writtenRows?.[0]);
    if (!first || !oldRow || !newRow || !findRow(evidence, getAddress(table, oldRow), read.world)) continue;
    const [column, ...others] = table.key.filter((name) => !isEqual(oldRow[name], newRow[name]));
    if (!column || others.length > 0 || table.key.length === 1) continue;
    const hasValue = ({ event }: StatementEvent, row: typeof oldRow) =>
      isEqual(event.writtenRows?.[0]?.[column], row[column]);
    const change = listWritesFor(at).find(
      (one) =>
        hasValue(one, newRow) &&
        listRowWriters(evidence, one).some(
          (old) => hasValue(old, oldRow) && listWritesFor(first).includes(old),
        ),
    );
    if (change && changesResult(evidence, first, read))
      return {
        at,
        blamed: [...without(listTableWrites(evidence, table.name), at.event.statement), table],
        cited: [first, read],
        explain: (written, found) =>
          `It adds a row for the new \`${column}\`, but the row of step ${written} stays, and step ${found} finds it.`,
      };
  }
  return undefined;
}

/** Another request has marked a row, as in `status = 'canceled'`, and a read returns the row's value as before. */
export function findIgnoredMark(evidence: Evidence): Cause | undefined {
  for (const { read, column } of listReturnedLookups(evidence)) {
    // A query that picks among rows may as well have picked the wrong one.
    if (read.event.statement.orderBy || read.event.statement.limit !== undefined) continue;
    const source = listSourcesOf(evidence, read, [column]).at(-1);
    const mark = evidence.events
      .filter(isTableWrite)
      .findLast((one) => source && one.index < read.index && listRowWriters(evidence, one).includes(source));
    if (!source || mark?.event.statement.verb !== 'update' || !isRequest(mark)) continue;
    if (mark.attempt?.origin === source.attempt?.origin || changesResult(evidence, mark, read)) continue;
    for (const { column: marked, value } of listAssignments(mark.event.statement))
      if (value.kind === 'literal' && value.value !== null)
        return {
          at: read,
          blamed: [mark.event.statement],
          cited: [mark],
          explain: (step) =>
            `Step ${step} has set \`${marked}\` to ${formatValue(value.value)}, but this read still returns the row’s \`${column}\`.`,
        };
  }
  return undefined;
}
