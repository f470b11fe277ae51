/** The causes that are found by following a wrong reply back to where its value or its refusal came from. */
import { maxBy, uniq, uniqBy } from 'es-toolkit';
import { findTable } from '../../notation/names.ts';
import {
  addsToColumn,
  flattenStatements,
  hasNow,
  listAssignments,
  listExpressions,
  listReferences,
} from '../../notation/queries.ts';
import type { Flow } from '../../notation/syntax.ts';
import type { StatementEvent, TraceEvent } from '../trace.ts';
import {
  findDefinition,
  listDecidingParts,
  listGuards,
  listInputs,
  listSourcesOf,
  listUsedColumns,
} from './data-flow.ts';
import {
  type Cause,
  type Evidence,
  findTableName,
  isRead,
  isRefused,
  isTableWrite,
  listAttemptStatements,
  listRowWriters,
  type Read,
  takesExit,
} from './evidence.ts';
import { isEffect } from './kinds.ts';

const hasEffects = ({ statements }: Flow): boolean => flattenStatements(statements).some(isEffect);

/** A read, with the column from which it takes a value. */
interface Lookup {
  readonly read: Read;
  readonly column: string;
}

/** Lists the reads whose values these names have at an event. */
function listLookups(evidence: Evidence, user: TraceEvent, names: readonly string[]): Lookup[] {
  return names.flatMap((name) => {
    const read = findDefinition(evidence, user, name);
    if (!read || !isRead(read) || !read.event.isFound) return [];
    const column = read.event.statement.outputs.find((output) => output.name === name)?.column;
    return column ? { read, column } : [];
  });
}

/** Lists the reads whose values are in the last reply that the rule looks at. */
export function listReturnedLookups(evidence: Evidence): Lookup[] {
  const reply = evidence.observed.at(-1);
  if (reply?.event.kind !== 'reply' || reply.event.statement.verb !== 'return') return [];
  return listLookups(evidence, reply, listReferences('name', reply.event.statement.values));
}

/**
 * Whether every request since the first addition has made one too, other than the read. Otherwise, the sum may be wrong
 * because an addition is missing, or because another operation should have taken one back.
 */
function areOnlyAdditions(evidence: Evidence, first: StatementEvent, read: Read): boolean {
  const origins = uniq(
    evidence.events.flatMap(({ attempt }) => (attempt?.origin.client ? attempt.origin : [])),
  );
  const adders = evidence.events
    .filter(isTableWrite)
    .filter(({ event }) => event.statement === first.event.statement)
    .map(({ attempt }) => attempt?.origin);
  // A timer's tick is not a request, so the requests behind it have to be counted.
  const since = origins.slice(
    Math.max(
      0,
      origins.findIndex((origin) => adders.includes(origin)),
    ),
  );
  const requests = since.filter(({ flow }) => flow !== read.attempt?.flow && hasEffects(flow));
  return uniqBy(requests, ({ flow }) => flow).length === 1 && requests.length === uniq(adders).length;
}

/** Two different requests each add to one row, and the wrong reply has the sum. */
export function findSecondAddition(evidence: Evidence): Cause | undefined {
  for (const { read, column } of listReturnedLookups(evidence)) {
    const writes = listSourcesOf(evidence, read, [column]);
    const at = writes.at(-1);
    if (!at) continue;
    const { statement } = at.event;
    const first = listRowWriters(evidence, at).findLast(
      (one) => one.event.statement === statement && one.attempt?.origin !== at.attempt?.origin,
    );
    const adds = listAssignments(statement).some(
      (one) => one.column === column && addsToColumn(one.value, column),
    );
    if (!first || !adds || !areOnlyAdditions(evidence, first, read)) continue;
    const guards = listGuards(evidence, at);
    // The keys decide which requests count as the same, and which share a row.
    const keys = [...guards.filter(({ event }) => event.statement.verb === 'insert'), at].map((one) =>
      findTable(evidence.machine.program.design, findTableName(one) ?? ''),
    );
    return {
      at,
      blamed: [...listDecidingParts(evidence, [...guards.toReversed(), read]), ...keys],
      cited: [first, read],
      explain: (added, returned) =>
        `Step ${added} did the same to \`${column}\` for another request, so step ${returned} reads a value that counts both.`,
    };
  }
  return undefined;
}

/** Whether a query takes the first rows in some order. */
const isPick = ({ event: { statement } }: Read): boolean =>
  statement.limit !== undefined && statement.orderBy !== undefined;

/** A query picks a row, a write stores its value, and the wrong reply has that value. */
export function findStoredPick(evidence: Evidence): Cause | undefined {
  for (const { read, column } of listReturnedLookups(evidence)) {
    const write = listSourcesOf(evidence, read, [column]).at(-1);
    if (!write) continue;
    const values = listAssignments(write.event.statement).flatMap((one) =>
      one.column === column ? one.value : [],
    );
    const at = listLookups(evidence, write, listReferences('name', values))
      .map((lookup) => lookup.read)
      .find((one) => isPick(one) && one.event.statement.limit === 1);
    if (at)
      return {
        at,
        blamed: listDecidingParts(evidence, [write, read, ...listGuards(evidence, write)]),
        cited: [write, read],
        explain: (stored, returned) =>
          `It picks the value that step ${stored} stores and step ${returned} reads.`,
      };
  }
  return undefined;
}

/** Whether a write stores a time in a column that a guard tests, and the guard looks at the clock. */
function setsDeadline({ event: write }: StatementEvent, checks: readonly StatementEvent[]): boolean {
  const expressions = checks.flatMap(({ event }) => listExpressions(event.statement));
  const columns = checks.flatMap(({ event }) => listUsedColumns(event.statement));
  return (
    hasNow(expressions) &&
    listAssignments(write.statement).some(({ column, value }) => columns.includes(column) && hasNow([value]))
  );
}

/**
 * A guard refuses a request because of what that request itself has written, or of a deadline that is still to come. A
 * guard that meets any other write is mostly right, and what is missing is the work that should have undone the write.
 */
export function findWrongRefusal(evidence: Evidence): Cause | undefined {
  const reply = evidence.observed.at(-1);
  if (reply?.event.kind !== 'reply' || !isRefused(evidence, reply)) return undefined;
  const at = listAttemptStatements(evidence, reply).findLast(takesExit);
  if (!at) return undefined;
  const checks = [at, ...listInputs(evidence, at).filter(isRead)];
  const writes = checks.flatMap((one) => listInputs(evidence, one)).filter(isTableWrite);
  const write = maxBy(writes, ({ index }) => index);
  if (!write) return undefined;
  const isOwn = writes.every(({ attempt }) => attempt === at.attempt);
  if (!isOwn && !setsDeadline(write, checks)) return undefined;
  return {
    at,
    // Nothing but the check and the write that it meets can have caused the refusal.
    isMistake: true,
    blamed: listDecidingParts(evidence, [write, at]),
    cited: [write],
    explain: (step) => `The request is refused here, after this check meets what step ${step} wrote.`,
  };
}
