/** Follows a value back through a trace, to the statements that computed, stored, sent and selected it. */
import { uniq } from 'es-toolkit';
import { findTable, listNewNames } from '../../notation/names.ts';
import {
  isTableStatement,
  listExpressions,
  listReferences,
  listTestedColumns,
  usesFound,
} from '../../notation/queries.ts';
import type { Statement } from '../../notation/syntax.ts';
import { readsFrom } from '../relevance.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import {
  type Evidence,
  findCommit,
  findTableName,
  isTableWrite,
  isUnchecked,
  listAttemptStatements,
  listCommittedRows,
} from './evidence.ts';

type Part = { readonly line: number } | undefined;

export const listEarlierStatements = (evidence: Evidence, one: TraceEvent): StatementEvent[] =>
  listAttemptStatements(evidence, one).filter(({ index }) => index < one.index);

/** Lists the statements before an event in its run that could have sent the run another way. */
export const listGuards = (evidence: Evidence, one: TraceEvent): StatementEvent[] =>
  listEarlierStatements(evidence, one).filter((earlier) => !isUnchecked(earlier));

/** Returns the `send` or the write that set off the run of an event. */
export function findSender(evidence: Evidence, { attempt }: TraceEvent): StatementEvent | undefined {
  const trigger = attempt?.flow.trigger;
  const start = evidence.trace.find((one) => one.attempt === attempt)?.index ?? 0;
  return evidence.events.filter(isStatementEvent).findLast((one) => {
    const { statement } = one.event;
    if (one.index > start || one.attempt?.origin !== attempt?.origin) return false;
    return trigger?.kind === 'message'
      ? statement.verb === 'send' && statement.queue === trigger.queue
      : trigger?.kind === 'change' && isTableWrite(one) && findTableName(one) === trigger.table;
  });
}

/** Lists the earlier writes to these columns, in the rows that a statement met. An insert or a delete affects them all. */
export function listSourcesOf(
  evidence: Evidence,
  reader: StatementEvent,
  columns: readonly string[],
): StatementEvent[] {
  const { design } = evidence.machine.program;
  const table = findTable(design, findTableName(reader) ?? '');
  // A cache hit reads no row, so any row may be the one that was cached.
  const isCached = table?.name !== findTableName(reader);
  return evidence.events.filter(isTableWrite).filter((write) => {
    const { statement } = write.event;
    if (write.index >= reader.index || !table || findTableName(write) !== table.name) return false;
    if (statement.verb === 'update' && !statement.values.some(({ column }) => columns.includes(column)))
      return false;
    if (write.attempt === reader.attempt) return true;
    const commit = findCommit(evidence, write);
    if (!commit || commit.index > reader.index || listCommittedRows(evidence, write).length === 0)
      return false;
    return isCached || readsFrom(evidence.machine, reader, commit);
  });
}

/** Returns the statement that last gave a name its value, in this run or in one that led to it. */
export function findDefinition(
  evidence: Evidence,
  user: TraceEvent,
  name: string,
): StatementEvent | undefined {
  const { calls = {} } = evidence.machine.program.specification;
  const own = listEarlierStatements(evidence, user).findLast(({ event }) =>
    listNewNames({ calls }, event.statement).includes(name),
  );
  const sender = own ? undefined : findSender(evidence, user);
  return own ?? (sender?.event.statement.verb === 'send' ? findDefinition(evidence, sender, name) : sender);
}

const listUsedNames = (statement: Statement): string[] => listReferences('name', listExpressions(statement));

/** Lists the columns whose values decide what a statement finds, returns or writes. */
export function listUsedColumns(statement: Statement): string[] {
  if (!isTableStatement(statement)) return [];
  return [
    ...listTestedColumns(statement.where),
    ...listReferences('column', listExpressions(statement)),
    ...statement.outputs.flatMap(({ column }) => column ?? []),
    ...('orderBy' in statement && statement.orderBy ? [statement.orderBy.column] : []),
  ];
}

/** Lists the statements whose values an event uses directly. */
export function listInputs(evidence: Evidence, one: TraceEvent): StatementEvent[] {
  if (!('statement' in one.event) || !one.event.statement) return [];
  const { statement } = one.event;
  const names =
    statement.verb === 'call' && isStatementEvent(one)
      ? [...Object.keys(one.event.values ?? {}), ...listUsedNames(statement)]
      : listUsedNames(statement);
  const definitions = names.flatMap((name) => findDefinition(evidence, one, name) ?? []);
  if (!isStatementEvent(one)) return definitions;
  const tested =
    statement.verb === 'if' && usesFound(statement.condition)
      ? listEarlierStatements(evidence, one)
          .filter(({ event }) => event.statement.verb !== 'if')
          .slice(-1)
      : [];
  const columns = listUsedColumns(statement);
  const readsRows = statement.verb !== 'insert' || columns.length > 0 || !one.event.isFound;
  return [...definitions, ...tested, ...(readsRows ? listSourcesOf(evidence, one, columns) : [])];
}

/**
 * Lists the parts of the design that decided how these events turned out, the nearest first: their statements, those
 * that their values came from, and the timers and starting rows that supplied any.
 */
export function listDecidingParts(evidence: Evidence, events: readonly TraceEvent[]): Part[] {
  const { design } = evidence.machine.program;
  const slice = new Set(events);
  for (const one of slice) for (const input of listInputs(evidence, one)) slice.add(input);
  const statements = [...slice].filter(isStatementEvent);
  return uniq([
    ...statements.map(({ event }) => event.statement),
    ...statements.map(({ attempt }) => (attempt?.flow.forEachRow ? attempt.flow : undefined)),
    ...statements
      .map((one) => findTable(design, findTableName(one) ?? ''))
      .filter((table) => table?.initialRows),
  ]);
}
