import { isEqual } from 'es-toolkit';
import { REPEATED_ROW } from '../../interpreter/repeated-rows.ts';
import { findLandingTime, isAbandoned } from '../../interpreter/run.ts';
import { listBranches } from '../../notation/branches.ts';
import { isLocalTable } from '../../notation/memory.ts';
import { findTable } from '../../notation/names.ts';
import { flattenStatements, listAssignments } from '../../notation/queries.ts';
import type { Statement } from '../../notation/syntax.ts';
import type { CauseKind } from '../../verdict/bugs.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import {
  type Cause,
  classifyFault,
  comparesPair,
  type Evidence,
  findCommit,
  findTableName,
  findWriter,
  hasEffect,
  isBlind,
  isRead,
  isRefused,
  isSameWork,
  isTableWrite,
  isUnchecked,
  listAttemptStatements,
  listCommittedRows,
  listWrittenRows,
  takesExit,
} from './evidence.ts';
import {
  classifyDisturbance,
  classifyGap,
  classifyRepeat,
  isEffect,
  isInTransaction,
  isRequest,
  listLaterStatements,
} from './kinds.ts';

/** A statement breaks a constraint with nothing to handle the error, and goes on doing so. */
export function findRepeatedError(events: readonly TraceEvent[]): Cause | undefined {
  const errors = events
    .filter(isStatementEvent)
    .filter(({ event }) => event.violation === REPEATED_ROW || (event.violation && !event.statement.exit));
  const at = errors.slice(0, -1).find(({ event }) => event.statement === errors.at(-1)?.event.statement);
  if (!at) return undefined;
  const meetsOwnWrite = events
    .filter(isTableWrite)
    .some((one) => one.event.statement === at.event.statement && isSameWork(one, at));
  return {
    at,
    kind: meetsOwnWrite ? (isRequest(at) ? 'refused-retry' : 'duplicate-delivery') : undefined,
    cited: [],
    explain: () =>
      at.event.violation === REPEATED_ROW
        ? 'DynamoDB refuses the whole transaction, and so every retry. Handle equal keys before it, with an `if`.'
        : 'The error causes a retry, which fails in the same way.',
  };
}

/** Lists the pairs of events at which two attempts at the same work ran the same statement. */
function listRepeats(evidence: Evidence): [first: StatementEvent, second: StatementEvent][] {
  const repeated = [
    ...evidence.disturbances,
    ...evidence.events.filter(({ event }) => event.kind === 'retry'),
  ];
  const statements = evidence.events
    .filter(isStatementEvent)
    .filter((one) =>
      repeated.some((other) => other.attempt?.origin === one.attempt?.origin || isSameWork(other, one)),
    );
  return statements.flatMap((second) =>
    statements
      .filter((first) => first.index < second.index && first.event.statement === second.event.statement)
      .filter((first) => isSameWork(first, second))
      .map((first): [StatementEvent, StatementEvent] => [first, second]),
  );
}

/** Returns the first effect after a statement that no attempt at the same work ever has. */
export function findMissingEffect(
  evidence: Evidence,
  { attempt, event }: StatementEvent,
): Statement | undefined {
  const later = listLaterStatements(attempt?.flow, event.statement);
  // The exit of a write or a call is what happens if it fails, and not the next thing to do.
  const fallbacks = later.flatMap((one) =>
    isEffect(one) ? flattenStatements(listBranches(one).flat()) : [],
  );
  const done = evidence.events
    .filter(isStatementEvent)
    .filter((one) => one.attempt?.work === attempt?.work && (!isTableWrite(one) || findCommit(evidence, one)))
    .filter(({ event }) => event.isFound || event.statement.verb !== 'call')
    .map((one) => one.event.statement);
  return later.find(
    (one) => isEffect(one) && evidence.statements.has(one) && !fallbacks.includes(one) && !done.includes(one),
  );
}

/** Returns a transaction's insert that detects a repeat, but doesn't keep the write after it from running. */
function findIgnoredGuard({ trace }: Evidence, write: StatementEvent): StatementEvent | undefined {
  if (!isTableWrite(write) || !isInTransaction(write)) return undefined;
  // An insert into the same table may only be there to create the row.
  return trace
    .filter(isStatementEvent)
    .filter((one) => one.attempt === write.attempt && one.index < write.index && isInTransaction(one))
    .filter(({ event }) => event.statement.verb === 'insert' && !event.isFound)
    .find((one) => isUnchecked(one) && findTableName(one) !== findTableName(write));
}

export function findRepeatedEffect(evidence: Evidence): Cause | undefined {
  const { design, specification } = evidence.machine.program;
  // Writes to the memory of two instances do not add up.
  const repeats = listRepeats(evidence)
    .filter(
      ([a, b]) => a.event.run.instance === b.event.run.instance || !isLocalTable(design, findTableName(a)),
    )
    .filter((pair) => pair.every((one) => hasEffect(evidence, one)));
  const [first, second] = repeats.find(([, one]) => evidence.observed.includes(one)) ?? repeats[0] ?? [];
  if (!first || !second) return undefined;
  const { statement } = second.event;
  const isKeyed =
    statement.verb === 'call' && specification.calls?.[statement.name]?.deduplicates === 'by key';
  const reason = isKeyed && !statement.idempotencyKey ? ', because the call has no `idempotency key`' : '';
  const hasNewKey =
    isKeyed && statement.idempotencyKey && first.event.values?.key !== second.event.values?.key;
  // The repeat may be harmless if the second attempt also leaves some of the work undone.
  const stop = listAttemptStatements(evidence, second).find(takesExit);
  const isDoubtful = !evidence.observed.includes(second) && stop && findMissingEffect(evidence, stop);
  const kind = hasNewKey ? 'new-key-retry' : classifyRepeat(second);
  const guard = findIgnoredGuard(evidence, second);
  if (guard)
    return {
      at: guard,
      kind,
      blamed: [second.event.statement],
      cited: [first, second],
      explain: (step, repeat) =>
        `The run goes on anyway, so step ${repeat} repeats step ${step}, and both take effect.`,
    };
  return {
    at: second,
    kind: isDoubtful ? undefined : kind,
    cited: [first],
    explain: (step) => `It repeats step ${step}, and both take effect${reason}.`,
  };
}

export function findLateEffect(evidence: Evidence): Cause | undefined {
  const at = evidence.events.filter(isStatementEvent).find(({ event }) => isAbandoned(event.run));
  if (!at) return undefined;
  const hasTimedOut = findLandingTime(at.event.run) !== undefined;
  const reason = hasTimedOut
    ? evidence.disturbances.find(
        ({ event, move }) =>
          event.kind.startsWith('time out') &&
          move.state.runs.some(({ value }) => isEqual(value, at.event.run)),
      )
    : evidence.events.find(
        ({ event, attempt }) => event.kind === 'cancel in flight' && attempt === at.attempt,
      );
  const subject = at.event.statement.verb === 'call' ? 'call' : 'attempt';
  return (
    reason && {
      at,
      kind: hasTimedOut ? 'unknown-outcome' : 'early-compensation',
      blamed: hasTimedOut ? at.event.statement.onTimeout : [at.attempt?.flow],
      cited: [reason],
      explain: (step) =>
        `This ${subject} takes effect although ${hasTimedOut ? 'it timed out' : 'the workflow gave up on it'} in step ${step}.`,
    }
  );
}

/** The first attempt crashed or is still running, and the second takes its traces for a reason to stop. */
export function findAbandonedRepeat(evidence: Evidence): Cause | undefined {
  const [first, second] = listRepeats(evidence).find(([a, b]) => !takesExit(a) && takesExit(b)) ?? [];
  if (!first || !second) return undefined;
  const effects = listAttemptStatements(evidence, first).filter(
    (one) => one.index < second.index && hasEffect(evidence, one),
  );
  const marks = effects.filter((one) => findTableName(one) === findTableName(second));
  const kind = classifyAbandonedRepeat(evidence, effects.at(-1), second);
  return {
    at: second,
    kind,
    blamed: kind === 'early-mark' && isRead(second) ? marks.map(({ event }) => event.statement) : [],
    cited: [first],
    explain: (step) => `The first attempt got past this line in step ${step}, but the second stops here.`,
  };
}

function classifyAbandonedRepeat(
  evidence: Evidence,
  done: StatementEvent | undefined,
  second: StatementEvent,
): CauseKind | undefined {
  const fault = classifyFault(evidence, 'failover-loss', 'unfenced-lease');
  if (fault) return undefined;
  if (isRefused(evidence, second)) return 'refused-retry';
  const missing = findMissingEffect(evidence, second);
  return done && missing && classifyGap(evidence.machine.program.design, done, missing, true);
}

export function findLostWrite(evidence: Evidence): Cause | undefined {
  const failover = evidence.disturbances.findLast(
    ({ event }) => 'store' in event || event.kind === 'instance crash',
  );
  const write = failover && findWriter(evidence, listWrittenRows(evidence, failover), failover);
  const table =
    write && isTableWrite(write) && findTable(evidence.machine.program.design, findTableName(write) ?? '');
  return (
    write && {
      at: failover,
      kind: classifyDisturbance(failover),
      // A failover has the line of its store, which is what has to change. An instance's crash has no line.
      blamed: table && failover.event.kind === 'instance crash' ? [write.event.statement, table] : [],
      cited: [write],
      explain: (step) => `The write of step ${step} is lost.`,
    }
  );
}

/** A statement runs on one instance, after another instance has written to its own copy of the table. */
export function findSeparateMemory(evidence: Evidence): Cause | undefined {
  const { design } = evidence.machine.program;
  const accesses = evidence.events
    .filter(isStatementEvent)
    .filter((one) => isLocalTable(design, findTableName(one)));
  for (const at of accesses) {
    const write = accesses.findLast(
      (one) =>
        one.index < at.index &&
        one.event.run.instance !== at.event.run.instance &&
        findTableName(one) === findTableName(at) &&
        hasEffect(evidence, one),
    );
    if (write)
      return {
        at,
        kind: 'local-state',
        blamed: [findTable(design, findTableName(at) ?? '')],
        cited: [write],
        explain: (step) => `This instance has its own memory, and step ${step} wrote to another’s.`,
      };
  }
  return undefined;
}

export function findInterruption(evidence: Evidence): Cause | undefined {
  const crash = evidence.disturbances.find(
    ({ event }) => event.kind === 'crash' || (event.kind === 'time out' && !event.handled),
  );
  const last = evidence.events.findLast(
    (one) => one.attempt === crash?.attempt && (one.event.kind === 'reply' || hasEffect(evidence, one)),
  );
  if (!crash || !last) return undefined;
  const done = listAttemptStatements(evidence, crash).findLast(
    (one) => hasEffect(evidence, one) || one.event.statement.verb === 'send',
  );
  const missing = done && findMissingEffect(evidence, done);
  return {
    at: crash,
    kind: done
      ? missing && classifyGap(evidence.machine.program.design, done, missing, false)
      : 'early-reply',
    // A crash has only the first line of its flow, which says less than the statement that it cuts off.
    line: crash.event.kind === 'crash' ? missing?.line : undefined,
    blamed: ['statement' in last.event ? last.event.statement : undefined],
    cited: [last],
    explain: (step) => `Step ${step} has happened, but the rest of this run never does.`,
  };
}

/** After a pause, a run replaces what a timer has written to the row meanwhile, such as that a hold has expired. */
export function findLateOverwrite(evidence: Evidence): Cause | undefined {
  if (!evidence.disturbances.every(({ event }) => event.kind === 'time')) return undefined;
  const listColumnsOf = ({ event }: StatementEvent) =>
    listAssignments(event.statement).map(({ column }) => column);
  const isTimers = ({ attempt }: TraceEvent) => attempt?.flow.trigger.kind === 'timer';
  const writes = evidence.events
    .filter(isTableWrite)
    .filter(({ event }) => event.statement.verb === 'update');
  for (const at of writes.filter(
    (one) => one.phase === 'clients' && !isTimers(one) && isBlind(evidence, one),
  )) {
    const rows = listCommittedRows(evidence, at);
    const earlier = writes.findLast(
      (one) =>
        isTimers(one) &&
        one.index < at.index &&
        listColumnsOf(one).some((column) => listColumnsOf(at).includes(column)) &&
        listCommittedRows(evidence, one).some((row) => rows.includes(row)),
    );
    if (earlier && evidence.disturbances.length > 0)
      return {
        at,
        kind: 'overwrite',
        cited: [earlier],
        explain: (step) => `It replaces what step ${step} wrote.`,
      };
  }
  return undefined;
}

/** Two clients send equal requests, and the second is refused at a line that the first got past. */
export function findRefusedCopy(evidence: Evidence): Cause | undefined {
  const statements = evidence.events.filter(isStatementEvent);
  for (const { event, attempt } of evidence.observed) {
    if (event.kind !== 'reply' || event.reply.status === 'ok') continue;
    const at = statements.find((one) => one.attempt === attempt && takesExit(one));
    const first = statements.find(
      (one) =>
        one.event.statement === at?.event.statement &&
        !takesExit(one) &&
        isEqual(one.event.run.start, at.event.run.start),
    );
    if (at && first)
      return {
        at,
        kind: comparesPair(evidence, at, first) ? 'refused-retry' : undefined,
        cited: [first],
        explain: (step) => `An equal request got past this line in step ${step}, but this one stops here.`,
      };
  }
  return undefined;
}

/** Two clients send equal requests, both take effect, and the rule compares their different replies. */
export function findRepeatedCopy(evidence: Evidence): Cause | undefined {
  const [one, other] = evidence.observed;
  if (one?.event.kind !== 'reply' || other?.event.kind !== 'reply') return undefined;
  if (!comparesPair(evidence, one, other) || isEqual(one.event.reply, other.event.reply)) return undefined;
  const effects = [one, other]
    .flatMap((reply) => listAttemptStatements(evidence, reply))
    .filter((step) => hasEffect(evidence, step));
  for (const at of effects) {
    const first = effects.find(
      (step) => step.index < at.index && step.event.statement === at.event.statement,
    );
    if (first)
      return {
        at,
        kind: 'unsafe-retry',
        cited: [first],
        explain: (step) => `An equal request did this in step ${step}, and both take effect.`,
      };
  }
  return undefined;
}
