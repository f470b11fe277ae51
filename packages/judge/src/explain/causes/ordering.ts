import { memoize } from 'es-toolkit';
import { compareForSorting, isList } from '../../interpreter/values.ts';
import { listEqualities } from '../../notation/access.ts';
import {
  isIncrement,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listReferences,
} from '../../notation/queries.ts';
import type { Statement } from '../../notation/syntax.ts';
import { readsFrom } from '../relevance.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import {
  type Cause,
  type Delete,
  type Evidence,
  findChangingStep,
  findCommit,
  findTableName,
  isBlind,
  isNewCall,
  isRead,
  isResultUsed,
  isTableWrite,
  listAttemptStatements,
  listChanges,
  listRowWriters,
  readCommitted,
  takesExit,
} from './evidence.ts';
import { isEffect, isRequest, isUnconditional, listLaterStatements } from './kinds.ts';

const isEmptyDelete = (one: TraceEvent): one is Delete =>
  isStatementEvent(one) && one.event.statement.verb === 'delete' && !one.event.isFound;

/** A request replaces what another client wrote meanwhile, or what a request that was sent after it wrote. */
export function findOverwrite(evidence: Evidence): Cause | undefined {
  const writes = evidence.events
    .filter(isTableWrite)
    .filter(({ attempt }) => attempt?.origin.client && attempt.origin.phase === 'clients');
  const getStart = (write: TraceEvent) =>
    evidence.events.findIndex(({ attempt }) => attempt?.origin === write.attempt?.origin);
  for (const write of writes.toReversed()) {
    const { statement } = write.event;
    const rowWriters = listRowWriters(evidence, write);
    const earlier = writes.findLast((one) => rowWriters.includes(one));
    if (
      !earlier ||
      (earlier.attempt?.client === write.attempt?.client && getStart(earlier) <= getStart(write))
    )
      continue;
    if (earlier.event.statement.verb === 'delete')
      return {
        at: write,
        kind: 'missing-tombstone',
        blamed: [earlier.event.statement],
        cited: [earlier],
        explain: (step) => `It brings back the row that step ${step} deleted.`,
      };
    // A compare-and-set has seen the value that it replaces.
    const isCompared = listAssignments(statement).some(
      ({ column }) =>
        isTableStatement(statement) &&
        listEqualities(statement.where).some(
          (one) => one.column === column && listReferences('name', one.values).length > 0,
        ),
    );
    // A run that has looked since is right to fill a column that was emptied.
    const hasLooked = listAttemptStatements(evidence, write).some(
      (one) => isRead(one) && findTableName(one) === findTableName(write) && one.index > earlier.index,
    );
    const written = listAssignments(earlier.event.statement)
      .filter(({ value }) => !hasLooked || value.kind !== 'literal' || value.value !== null)
      .map(({ column }) => column);
    const isReplaced =
      statement.verb !== 'update' || statement.values.some(({ column }) => written.includes(column));
    if (isTableStatement(statement) && isReplaced && !isIncrement(statement) && !isCompared)
      return {
        at: write,
        kind: isBlind(evidence, write) ? 'overwrite' : undefined,
        cited: [earlier],
        explain: (step) => `It replaces what step ${step} wrote.`,
      };
  }
  return undefined;
}

/** A delete finds nothing, and another client then writes the row that it would have removed. */
export function findEarlyDelete(evidence: Evidence): Cause | undefined {
  const concurrent = evidence.events.filter(({ attempt }) => attempt?.origin.phase === 'clients');
  for (const early of concurrent.filter(isEmptyDelete)) {
    const at = concurrent
      .filter(isTableWrite)
      .find(
        (write) =>
          write.index > early.index &&
          write.attempt?.client !== early.attempt?.client &&
          findTableName(write) === findTableName(early) &&
          readCommitted(evidence, early, write.move.state.world).isFound,
      );
    if (at)
      return {
        at,
        kind: 'missing-tombstone',
        blamed: [early.event.statement],
        cited: [early],
        explain: (step) => `It writes the row that step ${step} came too early to delete.`,
      };
  }
  return undefined;
}

/** A reader asks for the rows after a position, and a row with a lower position than it got then becomes visible. */
export function findSkippedRow(evidence: Evidence): Cause | undefined {
  for (const read of evidence.events.filter(isRead)) {
    const { statement, values = {} } = read.event;
    const cursors = listConjuncts(statement.where).flatMap((one) =>
      one.kind === 'comparison' && one.operator === '>' && listReferences('name', one.right).length > 0
        ? listReferences('column', [one.left])
        : [],
    );
    const { name = '', column = '' } =
      statement.outputs.find((one) => cursors.includes(one.column ?? '')) ?? {};
    const value = values[name];
    if (value === undefined || value === null) continue;
    const positions = isList(value) ? value : [value];
    const at = listChanges(evidence, read)
      .filter(({ index }) => index > read.index)
      .map((change) => findChangingStep(evidence, read, change))
      .filter(isTableWrite)
      .find(({ event }) => {
        const written = event.values?.[column];
        return written !== undefined && positions.some((one) => compareForSorting(written, one) < 0);
      });
    if (at)
      return {
        at,
        kind: 'skipping-cursor',
        blamed: [statement],
        cited: [read],
        explain: (step) =>
          `This row becomes visible only after step ${step} has read one with a higher \`${column}\`.`,
      };
  }
  return undefined;
}

/** Two rows commit in one order, and have their timestamps in the other. */
export function findLateTimestamp(evidence: Evidence): Cause | undefined {
  const writes = evidence.events.filter(isTableWrite);
  const stamped = evidence.events.flatMap((taken) => {
    const time = taken.event.kind === 'timestamp' ? taken.event.time : undefined;
    const write =
      time &&
      writes.find(
        (one) => one.attempt === taken.attempt && Object.values(one.event.values ?? {}).includes(time),
      );
    const commit = write && findCommit(evidence, write);
    return write && commit ? { taken, write, commit } : [];
  });
  for (const { taken, write, commit } of stamped) {
    const other = stamped.find(
      (one) =>
        one.taken.index > taken.index &&
        one.commit.index < commit.index &&
        findTableName(one.write) === findTableName(write),
    );
    if (other)
      return {
        at: write,
        kind: 'timestamp-order',
        cited: [taken, other.write],
        explain: (read, written) =>
          `Its time comes from step ${read}, so it doesn’t sort after the row of step ${written}.`,
      };
  }
  return undefined;
}

/** A run lets others know of a write that it has yet to commit, and one of them looks for it. */
export function findEarlyPublication(evidence: Evidence): Cause | undefined {
  const statements = evidence.events.filter(isStatementEvent);
  for (const read of statements.filter(isRead).filter((one) => isResultUsed(one) && !one.event.note)) {
    const { table } = read.event.statement;
    const own = listAttemptStatements(evidence, read).filter(({ index }) => index < read.index);
    const trigger = read.attempt?.flow.trigger;
    const isAnnouncement = (one: StatementEvent): boolean => {
      const { statement } = one.event;
      if (one.attempt?.origin === read.attempt?.origin)
        return statement.verb === 'send'
          ? trigger?.kind === 'message' && trigger.queue === statement.queue
          : trigger?.kind === 'change' && trigger.table !== table && trigger.table === findTableName(one);
      // Another request follows a reference, and finds nothing at its end.
      return (
        !read.event.isFound &&
        evidence.observed.some(({ attempt }) => attempt === read.attempt) &&
        isTableWrite(one) &&
        findTableName(one) !== table &&
        own.some(
          (earlier) =>
            isRead(earlier) &&
            earlier.event.isFound &&
            readsFrom(evidence.machine, earlier, findCommit(evidence, one) ?? one),
        )
      );
    };
    const isPending = (one: StatementEvent, write: Statement): boolean => {
      if (!isEffect(write) || !isTableStatement(write) || write.table !== table) return false;
      const made = listAttemptStatements(evidence, one).find(({ event }) => event.statement === write);
      if (!made)
        return (
          isUnconditional(one.attempt?.flow, write) && !listAttemptStatements(evidence, one).some(takesExit)
        );
      return listChanges(evidence, read).some(
        (change) => change.attempt === one.attempt && change.index > read.index,
      );
    };
    const at = statements.findLast(
      (one) =>
        one.index < read.index &&
        one.phase === 'clients' &&
        one.attempt !== read.attempt &&
        isAnnouncement(one) &&
        listLaterStatements(one.attempt?.flow, one.event.statement).some((write) => isPending(one, write)),
    );
    if (at)
      return {
        at,
        kind: 'publish-before-commit',
        cited: [read],
        explain: (step) =>
          `This leads to the read in step ${step}, before this run has written to \`${table}\`.`,
      };
  }
  return undefined;
}

/** A consumer's update finds no row, because the run that sent its message has yet to insert it. */
export function findEarlyUpdate(evidence: Evidence): Cause | undefined {
  const statements = evidence.events.filter(isStatementEvent);
  for (const update of statements.filter(
    ({ event }) => event.statement.verb === 'update' && !event.isFound,
  )) {
    const trigger = update.attempt?.flow.trigger;
    const at = statements.find(
      ({ event: { statement }, attempt }) =>
        statement.verb === 'send' &&
        trigger?.kind === 'message' &&
        trigger.queue === statement.queue &&
        attempt?.origin === update.attempt?.origin,
    );
    const insert =
      at &&
      listAttemptStatements(evidence, at).find(
        (one) =>
          one.index > update.index &&
          isTableWrite(one) &&
          one.event.statement.verb === 'insert' &&
          findTableName(one) === findTableName(update),
      );
    if (insert)
      return {
        at,
        kind: 'publish-before-commit',
        cited: [update, insert],
        explain: (updateStep, insertStep) =>
          `This leads to the update in step ${updateStep}, before step ${insertStep} has inserted the row.`,
      };
  }
  return undefined;
}

/** A client's requests each start background work on the same thing, and the later one's work comes first. */
export function findOvertakenMessage(evidence: Evidence): Cause | undefined {
  const getStart = (one: TraceEvent) =>
    evidence.events.findIndex(({ attempt }) => attempt?.origin === one.attempt?.origin);
  const effects = evidence.events
    .filter(isStatementEvent)
    .filter((one) => one.attempt?.flow.trigger.kind === 'message' && one.attempt.origin.client)
    .filter((one) => evidence.observed.includes(one) || (findTableName(one) && !isRead(one)));
  // Additions give the same result in any order.
  const ordered = effects.filter(
    ({ event: { statement } }) => !isTableStatement(statement) || !isIncrement(statement),
  );
  for (const at of ordered) {
    const trigger = at.attempt?.flow.trigger;
    const overtaker = ordered.find(
      (one) =>
        one.index < at.index &&
        one.attempt?.client === at.attempt?.client &&
        findTableName(one) === findTableName(at) &&
        getStart(one) > getStart(at),
    );
    if (overtaker)
      return {
        at,
        kind: 'out-of-order',
        blamed: evidence.machine.program.design.components.filter(
          ({ name, key }) => !key && trigger?.kind === 'message' && trigger.queue === name,
        ),
        cited: [overtaker],
        explain: (step) => `This comes after step ${step}, although its request was sent first.`,
      };
  }
  return undefined;
}

/** A call tells the outside of a request's write, and a reply then lacks that write because it isn't committed yet. */
export function findEarlyCall(evidence: Evidence): Cause | undefined {
  const reads = evidence.observed
    .filter(({ event }) => event.kind === 'reply')
    .flatMap((one) => listAttemptStatements(evidence, one))
    .filter(isRead);
  const listOwnChanges = memoize((read: (typeof reads)[number]) => listChanges(evidence, read));
  for (const at of evidence.observed.filter(isNewCall))
    for (const read of reads.filter(({ index }) => index > at.index)) {
      const changes = listOwnChanges(read).filter(
        (one) => one.index > read.index && one.attempt?.origin === at.attempt?.origin,
      );
      const change = changes.find((one) => isRequest(one) || one.attempt === at.attempt);
      if (change)
        return {
          at,
          kind: 'publish-before-commit',
          cited: [read, findChangingStep(evidence, read, change)],
          explain: (readStep, writeStep) =>
            `This call comes before the write in step ${writeStep}, so the read in step ${readStep} misses it.`,
        };
      const trigger = at.attempt?.flow.trigger;
      for (const late of changes) {
        const send = listAttemptStatements(evidence, late).find(
          ({ event: { statement }, index }) =>
            index < at.index &&
            statement.verb === 'send' &&
            trigger?.kind === 'message' &&
            trigger.queue === statement.queue,
        );
        if (send)
          return {
            at: send,
            kind: 'publish-before-commit',
            cited: [at, findChangingStep(evidence, read, late), read],
            explain: (callStep, writeStep, readStep) =>
              `This leads to the call in step ${callStep} before the write in step ${writeStep}, so the read in step ${readStep} misses that write.`,
          };
      }
    }
  return undefined;
}
