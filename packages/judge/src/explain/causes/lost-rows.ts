/** The causes in which requests take turns, and a table loses what one of them stored: it expires, is dropped or is replaced. */
import { isEqual } from 'es-toolkit';
import { EXPIRES } from '../../interpreter/layout.ts';
import { getAddress } from '../../interpreter/storage.ts';
import { listLookupColumns } from '../../notation/access.ts';
import { isManualCache } from '../../notation/manual-caches.ts';
import { getTable } from '../../notation/names.ts';
import {
  findTtl,
  hasNow,
  isIncrement,
  isTableStatement,
  listOperands,
  usesFound,
} from '../../notation/queries.ts';
import type { Statement } from '../../notation/syntax.ts';
import { formatSpokenDuration } from '../../units/spoken-duration.ts';
import { readsFrom } from '../relevance.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import {
  type Cause,
  type Evidence,
  findArguments,
  findCommit,
  findRow,
  findTableName,
  findVictim,
  hasEffect,
  isBlind,
  isRead,
  isRefused,
  isSameRequest,
  isSameWork,
  isTableWrite,
  isUnchecked,
  listAttemptStatements,
  listRowWriters,
  readCommitted,
} from './evidence.ts';
import { isRequest } from './kinds.ts';

/** A row that lives for less than this is mostly a lock, a hold or a window, which is meant to expire. */
const MIN_RECORD_SECONDS = 3600;

/** Whether an event is a timer's delete of rows that it picks by their age. */
function isSweep({ event, attempt }: TraceEvent): boolean {
  if (event.kind !== 'statement' || event.statement.verb !== 'delete') return false;
  const conditions = [event.statement.where, attempt?.flow.forEachRow?.where];
  return attempt?.flow.trigger.kind === 'timer' && hasNow(conditions.flatMap(listOperands));
}

/** Returns the cause if the row that a write stored has aged out, and a later statement needed it. */
function checkExpiry(evidence: Evidence, write: StatementEvent): Cause | undefined {
  const { layout, program } = evidence.machine;
  const { statement, writtenRows: [row] = [] } = write.event;
  if (!row || !isTableStatement(statement) || isManualCache(program.design, statement.table))
    return undefined;
  const table = getTable(program.design, statement.table);
  const address = getAddress(table, row);
  const removal = evidence.trace.find(
    (one) =>
      one.index > write.index &&
      (isSweep(one) ||
        (one.event.kind === 'time' &&
          findTtl(statement) &&
          findRow(evidence, address, one.world)?.[EXPIRES] === row[EXPIRES])) &&
      findRow(evidence, address, one.world) &&
      !findRow(evidence, address, one.move.state.world),
  );
  if (!removal) return undefined;
  const age = layout.getTime(removal.move.state.world) - layout.getTime(write.world);
  const needsRow = (one: StatementEvent): boolean => {
    const { statement: later, isFound, writtenRows = [] } = one.event;
    if (isRead(one))
      return (
        age >= MIN_RECORD_SECONDS &&
        !isFound &&
        readCommitted(evidence, one, removal.world, layout.getTime(one.world)).isFound
      );
    if (later.verb !== 'insert' || !writtenRows.some((other) => getAddress(table, other) === address))
      return false;
    if (isIncrement(later)) return age >= MIN_RECORD_SECONDS;
    return !isUnchecked(one) && isSameRequest(evidence, write, one);
  };
  const miss = evidence.events
    .filter(isStatementEvent)
    .filter((one) => one.index > removal.index && findTableName(one) === table.name)
    .find((one) => !findRow(evidence, address, one.world) && needsRow(one));
  if (!miss) return undefined;
  const common = { kind: 'retention', isMistake: true } as const;
  if (isSweep(removal))
    return {
      ...common,
      at: removal,
      cited: [write, miss],
      explain: (written, missed) =>
        `It deletes the row of step ${written}, which step ${missed} still needs.`,
    };
  const ttl = findTtl(statement) ?? age;
  return {
    ...common,
    at: write,
    blamed: table.ttlSeconds === ttl ? [table] : [],
    cited: [miss],
    explain: (step) =>
      `This row expires after ${formatSpokenDuration(ttl)}, but step ${step} still needs it.`,
  };
}

/** A TTL or a cleanup removes a record, so that a read misses it, a counter starts over or a repeat passes for new. */
export function findEarlyExpiry(evidence: Evidence): Cause | undefined {
  for (const write of evidence.events.filter(isTableWrite)) {
    const cause = checkExpiry(evidence, write);
    if (cause) return cause;
  }
  return undefined;
}

/** An insert meets the row of a different request, so its own work ends there, although nobody is refused. */
export function findDroppedInsert(evidence: Evidence): Cause | undefined {
  const statements = evidence.events.filter(isStatementEvent);
  const at = statements.findLast(({ event }) => event.statement.verb === 'insert' && event.refusedBy);
  if (at?.event.statement.verb !== 'insert' || isRefused(evidence, at)) return undefined;
  const { statement } = at.event;
  // Background work is right to skip a copy that is out of date.
  if (statement.where && !isRequest(at)) return undefined;
  const later = evidence.trace.filter(isStatementEvent).filter(({ index }) => index > at.index);
  // A run that goes on has only made sure that the row exists, and any later write may as well be the mistake.
  const endsRun = (next: Statement) =>
    next.verb === 'return' || (next.verb === 'if' && usesFound(next.condition));
  const goesOn = later.some((one) => one.attempt === at.attempt && !endsRun(one.event.statement));
  if (goesOn || later.some((one) => hasEffect(evidence, one))) return undefined;
  const table = getTable(evidence.machine.program.design, statement.table);
  const key = at.event.refusedBy ?? [];
  const first = statements
    .filter(isTableWrite)
    .findLast(
      (one) =>
        one.event.statement === statement &&
        readsFrom(evidence.machine, at, findCommit(evidence, one) ?? one),
    );
  // A message has only the names that its flow uses, so the work of different requests can look the same.
  const isSameSource = first?.attempt?.origin === at.attempt?.origin || !findArguments(evidence, at);
  if (!first || (isSameSource ? isSameWork(first, at) : isSameRequest(evidence, first, at))) return undefined;
  return {
    at,
    blamed: statement.where ? [] : [table],
    cited: [first],
    explain: (step) =>
      statement.where
        ? `The row of step ${step} fails the condition, so this write is dropped, and nobody is told.`
        : `This is different work from step ${step}, but it has the same \`${key.join(', ')}\`, so it is dropped.`,
  };
}

/** Whether another table decides what a read looks up, or what comes of it, so that the mistake may as well be there. */
function dependsOnOtherTable(evidence: Evidence, read: StatementEvent): boolean {
  const written = evidence.events.filter(isTableWrite).map(findTableName);
  return listAttemptStatements(evidence, read)
    .filter((one) => findTableName(one) && findTableName(one) !== findTableName(read))
    .some((one) =>
      one.index < read.index ? one.event.isFound && written.includes(findTableName(one)) : !isRead(one),
    );
}

/** A write replaces the row of an earlier request, or brings back one that was deleted, and the wrong reply comes from it. */
export function findReplacedRow(evidence: Evidence): Cause | undefined {
  for (const at of evidence.events.filter(isTableWrite).toReversed()) {
    const { statement, values } = at.event;
    const earlier = listRowWriters(evidence, at).at(-1);
    if (
      statement.verb === 'delete' ||
      !isTableStatement(statement) ||
      !earlier ||
      earlier.attempt?.origin === at.attempt?.origin
    )
      continue;
    const read = findVictim(evidence, at);
    // A query that ignores the key may be the mistake itself.
    const [partition = ''] = getTable(evidence.machine.program.design, statement.table).key;
    if (!read || !isRead(read) || !listLookupColumns(read.event.statement.where).includes(partition))
      continue;
    // A refused request should have replaced nothing, whatever the other tables hold.
    if (dependsOnOtherTable(evidence, read) && !isRefused(evidence, at, evidence.events)) continue;
    if (earlier.event.statement.verb === 'delete' && isRequest(earlier) && !isRequest(at))
      return {
        at,
        kind: 'missing-tombstone',
        blamed: [earlier.event.statement],
        cited: [earlier, read],
        explain: (step) => `It brings back the row that step ${step} deleted.`,
      };
    // Background work mostly passes on what others got wrong, and a write that can be refused has considered the old row.
    if (
      isRequest(at) &&
      isUnchecked(at) &&
      earlier.event.statement === statement &&
      !isIncrement(statement) &&
      !isEqual(earlier.event.values, values)
    )
      return {
        at,
        kind: isBlind(evidence, at) ? 'overwrite' : undefined,
        cited: [earlier, read],
        explain: (step, missed) =>
          `It replaces what step ${step} wrote, so the read in step ${missed} misses that.`,
      };
  }
  return undefined;
}
