import { uniq, uniqBy, without } from 'es-toolkit';
import type { CounterexampleStep } from '../../verdict/index.ts';
import { type Relevance, readsFrom } from '../relevance.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import { listEarlierStatements } from './data-flow.ts';
import { findUnrepeatedCheck } from './earlier-checks.ts';
import {
  type Cause,
  type Evidence,
  findChangingStep,
  findCommit,
  findTableName,
  isNewCall,
  isRead,
  isTableWrite,
  isUnchecked,
  listAttemptStatements,
  listChanges,
  listCommittedRows,
} from './evidence.ts';
import {
  findAbandonedRepeat,
  findInterruption,
  findLateEffect,
  findLateOverwrite,
  findLostWrite,
  findRefusedCopy,
  findRepeatedCopy,
  findRepeatedEffect,
  findRepeatedError,
  findSeparateMemory,
} from './faults.ts';
import { findMissingStateCheck, findOverdraft, findSecondCall } from './guards.ts';
import { findDisturbance } from './interrupted-work.ts';
import { isEffect } from './kinds.ts';
import { findLongInterval, findUnfinishedWork } from './late-work.ts';
import { findDroppedInsert, findEarlyExpiry, findReplacedRow } from './lost-rows.ts';
import {
  findCoarseKey,
  findIgnoredRefusal,
  findIgnoredResult,
  findMissingElse,
  findMissingRow,
  findPartialRefusal,
  findSharedKey,
  findSkippedCall,
  findUncompensatedCall,
  findUnindexedRow,
} from './omissions.ts';
import {
  findEarlyCall,
  findEarlyDelete,
  findEarlyPublication,
  findEarlyUpdate,
  findLateTimestamp,
  findOvertakenMessage,
  findOverwrite,
  findSkippedRow,
} from './ordering.ts';
import { findIgnoredMark, findLeftoverRow, findReusedKey } from './outlived-rows.ts';
import { findKeptDeadline, findMissingOwnerCheck } from './second-uses.ts';
import {
  findDoubleCall,
  findOutdatedCheck,
  findOutdatedPick,
  findOutdatedRefusal,
  findReadSkew,
  findStaleEntry,
  findStalePoll,
  findStaleRead,
  findTornRead,
  findWriteSkew,
} from './stale-reads.ts';
import { findLostCall, findTimeoutAsFailure } from './timeouts.ts';
import { findSecondAddition, findStoredPick, findWrongRefusal } from './wrong-replies.ts';

/**
 * A fault explains more than the order of steps does, so the patterns that need one come first. Only a missing owner
 * check comes before them, because it is the mistake whichever fault has made the write late.
 *
 * @returns Undefined if no pattern fits. There is no fallback, because a guess mostly marks a correct line.
 */
export function findCause(evidence: Evidence): Cause | undefined {
  return (
    findMissingOwnerCheck(evidence) ??
    findStalePoll(evidence) ??
    findRepeatedEffect(evidence) ??
    findTimeoutAsFailure(evidence) ??
    findLateEffect(evidence) ??
    findLostCall(evidence) ??
    findAbandonedRepeat(evidence) ??
    findLostWrite(evidence) ??
    findInterruption(evidence) ??
    findSeparateMemory(evidence) ??
    findMissingRow(evidence, 'never created') ??
    findOutdatedCheck(evidence, 'fill cache') ??
    findTornRead(evidence) ??
    findStaleRead(evidence) ??
    findSkippedRow(evidence) ??
    findEarlyPublication(evidence) ??
    findEarlyUpdate(evidence) ??
    findOutdatedCheck(evidence) ??
    findOutdatedPick(evidence) ??
    findWriteSkew(evidence) ??
    findDoubleCall(evidence) ??
    findUnindexedRow(evidence) ??
    findSkippedCall(evidence) ??
    findRepeatedError(evidence.events) ??
    findLateOverwrite(evidence) ??
    findDisturbance(evidence) ??
    findOverwrite(evidence) ??
    findOutdatedRefusal(evidence) ??
    findRefusedCopy(evidence) ??
    findEarlyDelete(evidence) ??
    findStaleEntry(evidence) ??
    findRepeatedCopy(evidence) ??
    findReadSkew(evidence) ??
    findOvertakenMessage(evidence) ??
    findSharedKey(evidence) ??
    findPartialRefusal(evidence) ??
    findLateTimestamp(evidence) ??
    findMissingRow(evidence) ??
    findIgnoredResult(evidence) ??
    findIgnoredRefusal(evidence) ??
    findEarlyCall(evidence) ??
    findKeptDeadline(evidence) ??
    (evidence.disturbances.length === 0 ? findCauseWithoutFault(evidence) : undefined)
  );
}

/** These patterns also fit the traces of other bugs, so they count only if nothing else does and nothing has failed. */
function findCauseWithoutFault(evidence: Evidence): Cause | undefined {
  return (
    findLongInterval(evidence) ??
    findEarlyExpiry(evidence) ??
    findUnfinishedWork(evidence) ??
    findMissingStateCheck(evidence) ??
    findOverdraft(evidence) ??
    findSecondCall(evidence) ??
    findUncompensatedCall(evidence) ??
    findCoarseKey(evidence) ??
    findMissingElse(evidence) ??
    findReplacedRow(evidence) ??
    findDroppedInsert(evidence) ??
    findUnrepeatedCheck(evidence) ??
    findSecondAddition(evidence) ??
    findStoredPick(evidence) ??
    findWrongRefusal(evidence) ??
    findReusedKey(evidence) ??
    findLeftoverRow(evidence) ??
    findIgnoredMark(evidence)
  );
}

/** Marks a step as the cause, given the step numbers of the cited events. */
export function markAsCause(
  step: CounterexampleStep,
  { explain, line = step.line, blamed = [] }: Cause,
  numbers: readonly number[],
): CounterexampleStep {
  const citedLines = without(uniq(blamed.flatMap((part) => part?.line ?? [])), line ?? 0);
  return { ...step, cause: explain(...numbers), line, ...(citedLines.length > 0 && { citedLines }) };
}

const MAX_DECISIVE_WRITES = 6;

/** Lists the events that explain a cause: those that it cites, the reads behind their writes, the faults, and their requests. */
export function listDecisiveEvents({ at, cited }: Cause, evidence: Evidence): TraceEvent[] {
  const { events, observed, disturbances } = evidence;
  const reads = [at, ...cited]
    .filter(isTableWrite)
    .flatMap(
      (write) =>
        listEarlierStatements(evidence, write).findLast(
          (one) => isRead(one) && findTableName(one) === findTableName(write),
        ) ?? [],
    );
  const decisive = uniq([at, ...cited, ...reads, ...disturbances]);
  // One or two steps say too little without what led to them and what came of them.
  const context =
    decisive.length > 2
      ? []
      : [...decisive.flatMap((one) => listEarlierStatements(evidence, one).slice(-1)), ...observed.slice(-1)];
  // A pause only exposes a mistake, which is then among the writes.
  const hasEffect = decisive.some((one) => isTableWrite(one) || isNewCall(one));
  const writes = hasEffect ? [] : events.filter(isTableWrite).slice(-MAX_DECISIVE_WRITES);
  const origins = decisive.map(({ attempt }) => attempt?.origin);
  const requests = uniqBy(
    events.filter(
      ({ event, attempt }) =>
        event.kind === 'start' && event.run.request && origins.includes(attempt?.origin),
    ),
    ({ attempt }) => attempt?.origin,
  );
  // A headline may say that such a call never took effect.
  const ignored = observed.filter(({ event }) => event.kind === 'statement' && event.note === 'ignored');
  return [...decisive, ...context, ...writes, ...requests, ...ignored.slice(-1)];
}

/** Returns the last write by another run to the rows that a statement meets. */
function findSource(evidence: Evidence, one: StatementEvent): TraceEvent | undefined {
  const change =
    isRead(one) &&
    listChanges(evidence, one)
      .filter(({ index }) => index < one.index)
      .map((last) => findChangingStep(evidence, one, last))
      .findLast(isTableWrite);
  if (change) return change;
  const rows = isTableWrite(one) ? listCommittedRows(evidence, one) : [];
  return evidence.events
    .filter(isTableWrite)
    .filter((write) => write.index < one.index && write.attempt !== one.attempt)
    .filter((write) => findTableName(write) === findTableName(one))
    .findLast((write) =>
      rows.length > 0
        ? listCommittedRows(evidence, write).some((row) => rows.includes(row))
        : readsFrom(evidence.machine, one, findCommit(evidence, write) ?? write),
    );
}

/** Lists the earlier writes whose values the marked step meets, itself or through the reads that it relies on. */
export function listSourceWrites({ at, cited }: Cause, evidence: Evidence): TraceEvent[] {
  if (!isStatementEvent(at)) return [];
  // A branch or a call has no rows, so it meets those of the access before it.
  const access = listAttemptStatements(evidence, at).findLast(
    (one) => one.index <= at.index && findTableName(one),
  );
  const reads = cited.filter(isRead).filter(({ attempt }) => attempt === at.attempt);
  return [...(access ? [access] : []), ...reads].flatMap((one) => findSource(evidence, one) ?? []);
}

/** Suspects are added only while the key steps stay this few. */
const MAX_KEY_STEPS = 10;

/**
 * Lists one run of each other statement that may be the mistake, because a pattern finds only where the harm is done.
 * The ignored failures and the guards of the work involved come first. A cause that has no kind or cites nothing is
 * weak evidence, so it also gets the other statements that the failure depends on, latest first.
 */
export function listSuspects(
  { kind, cited, isMistake }: Cause,
  { trace, events }: Relevance,
  decisive: readonly TraceEvent[],
): TraceEvent[] {
  if (isMistake) return [];
  const isInvolved = (one: TraceEvent) =>
    decisive.some(({ attempt }) => attempt?.origin === one.attempt?.origin);
  const statements = events.filter(isStatementEvent).toReversed();
  const ignored = trace
    .filter(isStatementEvent)
    .filter((one) => isEffect(one.event.statement) && !one.event.isFound && isUnchecked(one));
  const guards = statements.filter((one) => !isUnchecked(one));
  const suspects = [
    ...[...ignored, ...guards].filter(isInvolved),
    ...(kind && cited.length > 0 ? [] : statements),
  ];
  const shown = new Set(decisive.filter(isStatementEvent).map(({ event }) => event.statement));
  return uniqBy(suspects, ({ event }) => event.statement)
    .filter(({ event }) => !shown.has(event.statement))
    .slice(0, Math.max(0, MAX_KEY_STEPS - uniq(decisive).length));
}
