/** The cause of last resort, which is a fault itself, with the lines of the work that it cut off or held up. */
import { isEqual, partition, uniqBy } from 'es-toolkit';
import { hasStarted } from '../../interpreter/run.ts';
import { isLocalComponent, isLocalTable } from '../../notation/memory.ts';
import { findTable, getComponent } from '../../notation/names.ts';
import type { Flow, Statement } from '../../notation/syntax.ts';
import { isStatementEvent, type StatementEvent, type TraceEvent } from '../trace.ts';
import { findSender, listEarlierStatements } from './data-flow.ts';
import { type Cause, type Evidence, findTableName, hasEffect, takesExit } from './evidence.ts';
import { findMissingEffect } from './faults.ts';
import { classifyDisturbance, classifyGap, isEffect } from './kinds.ts';

type Blame = Pick<Cause, 'blamed' | 'kind'>;

/** Blames the message that an instance held only in its memory, or else the last thing that one of its runs had done. */
function blameCrash(evidence: Evidence, crash: TraceEvent): Blame {
  if (crash.event.kind !== 'instance crash') return {};
  const { design } = evidence.machine.program;
  const { runs, instance } = crash.event;
  const earlier = evidence.events.filter(isStatementEvent).filter(({ index }) => index < crash.index);
  const queues = runs.flatMap(({ flow }) => {
    const trigger = design.flows[flow]?.trigger;
    return trigger?.kind === 'message' && isLocalComponent(design, trigger.queue) ? trigger.queue : [];
  });
  for (const { event } of earlier.toReversed())
    if (event.statement.verb === 'send' && queues.includes(event.statement.queue))
      return { blamed: [event.statement, getComponent(design, event.statement.queue)] };
  const isCutOff = ({ event: { run } }: StatementEvent) =>
    runs.some((one) => hasStarted(one) && one.flow === run.flow && isEqual(one.start, run.start));
  const done = earlier.findLast(
    (one) => isCutOff(one) && (hasEffect(evidence, one) || one.event.statement.verb === 'send'),
  );
  const missing = done && findMissingEffect(evidence, done);
  if (done && missing && !isLocalTable(design, findTableName(done)))
    return { kind: classifyGap(design, done, missing, false), blamed: [done.event.statement, missing] };
  const reply = evidence.events.findLast(
    ({ event, index }) =>
      index < crash.index &&
      event.kind === 'reply' &&
      runs.some((run) => run.request && isEqual(run.request, event.run.request)),
  );
  if (reply?.event.kind === 'reply') return { kind: 'early-reply', blamed: [reply.event.statement] };
  return done
    ? { blamed: [done.event.statement] }
    : blameMemory(
        evidence,
        earlier.filter(({ event }) => event.run.instance === instance),
      );
}

/** Blames the last of these statements that uses a table in an instance's memory, and that table. */
function blameMemory({ machine }: Evidence, statements: readonly StatementEvent[]): Blame {
  const { design } = machine.program;
  const last = statements.findLast((one) => isLocalTable(design, findTableName(one)));
  return { blamed: last && [last.event.statement, findTable(design, findTableName(last) ?? '')] };
}

/** Returns the timer, the delayed `send` or the `wait` that has made a statement run when it does. */
function findSchedule(evidence: Evidence, one: StatementEvent): Flow | Statement | undefined {
  if (one.attempt?.flow.trigger.kind === 'timer') return one.attempt.flow;
  const wait = listEarlierStatements(evidence, one).findLast(({ event }) => event.statement.verb === 'wait');
  const statement = (wait ?? findSender(evidence, one))?.event.statement;
  return statement && 'delay' in statement && statement.delay ? statement : undefined;
}

/** Blames the work that came due during a pause, with its delay, and then each write that the pause made late. */
function blamePause(evidence: Evidence, pause: TraceEvent): Blame {
  const later = evidence.events.filter(isStatementEvent).filter(({ index }) => index > pause.index);
  const effects = later.filter((one) => one.phase === pause.phase && isEffect(one.event.statement));
  const [due, others] = partition(effects, (one) => findSchedule(evidence, one) !== undefined);
  const heldUp = others.filter((one) =>
    evidence.trace.some(
      ({ attempt, index }) => index < pause.index && attempt?.origin === one.attempt?.origin,
    ),
  );
  const writes = heldUp.filter(findTableName);
  const late = uniqBy(writes.length > 0 ? writes : heldUp, ({ attempt }) => attempt?.origin);
  const blamed = [
    ...due.flatMap((one) => [one.event.statement, findSchedule(evidence, one)]),
    ...late.map(({ event }) => event.statement),
  ];
  // If no effect is late, the pause has made a check fail.
  return { blamed: blamed.length > 0 ? blamed : [later.find(takesExit)?.event.statement] };
}

function blameDisturbance(evidence: Evidence, at: TraceEvent): Blame {
  switch (at.event.kind) {
    case 'instance crash':
      return blameCrash(evidence, at);
    case 'rebalance':
      return blameMemory(evidence, evidence.events.filter(isStatementEvent));
    case 'time':
      return blamePause(evidence, at);
    default:
      // Any other fault has the line of its store, its statement or its flow.
      return {};
  }
}

export function findDisturbance(evidence: Evidence): Cause | undefined {
  const at = evidence.disturbances.at(-1);
  return (
    at && {
      at,
      kind: classifyDisturbance(at),
      ...blameDisturbance(evidence, at),
      cited: [],
      explain: () => 'Without this, the requirement holds.',
    }
  );
}
