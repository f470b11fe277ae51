/** The causes in which background work is right, but comes too late. */
import { flattenStatements } from '../../notation/queries.ts';
import type { Flow } from '../../notation/syntax.ts';
import { formatSpokenDuration } from '../../units/spoken-duration.ts';
import {
  type Cause,
  type Evidence,
  findChangingStep,
  isNewCall,
  isRead,
  isTableWrite,
  listAttemptStatements,
  listChanges,
} from './evidence.ts';
import { isRequest } from './kinds.ts';

const MIN_SLOW_PERIOD_SECONDS = 60;

const getInterval = ({ trigger, batchSeconds = 0 }: Flow): number =>
  trigger.kind === 'timer' ? trigger.periodSeconds : batchSeconds;

/** Lists the flows that the rule depends on, and that collect their work for longer than the scenario's deadline. */
export function listLateBatches({ machine, statements }: Evidence): Flow[] {
  const { withinSeconds = Infinity } = machine.environment.situation;
  return machine.program.design.flows.filter(
    (flow) =>
      (flow.batchSeconds ?? 0) > withinSeconds &&
      flattenStatements(flow.statements).some((one) => statements.has(one)),
  );
}

/** The deadline passes while work that the rule depends on waits for a tick or for the end of a batch. */
export function findLongInterval(evidence: Evidence): Cause | undefined {
  const { machine, events, observed, rule, statements, trace } = evidence;
  const at = events.findLast(({ event }) => event.kind === 'time');
  const end = trace.findLast(({ phase }) => phase !== 'later');
  if (!at || !end || rule.checked !== 'at the end') return undefined;
  const timers = machine
    .listLateTimers(end.move.state.world)
    .filter((flow) => flattenStatements(flow.statements).some((one) => statements.has(one)));
  // A timer that ticks often may be late only because its rows come due too late.
  const [flow] = [
    ...timers.filter((one) => getInterval(one) >= MIN_SLOW_PERIOD_SECONDS),
    ...listLateBatches(evidence),
  ];
  return (
    flow && {
      at,
      kind: 'long-interval',
      isMistake: true,
      line: flow.line,
      cited: observed.slice(-1),
      explain: () =>
        `\`${flow.text}\` can leave its work waiting for ${formatSpokenDuration(getInterval(flow))}, which is too long.`,
    }
  );
}

/** A request is answered, and the next one reads before the background work of the first has written. */
export function findUnfinishedWork(evidence: Evidence): Cause | undefined {
  const last = evidence.observed.at(-1);
  if (last?.event.kind !== 'reply') return undefined;
  const start = evidence.events.find(({ attempt }) => attempt === last.attempt)?.index ?? 0;
  for (const read of listAttemptStatements(evidence, last).filter(isRead))
    for (const change of listChanges(evidence, read).filter(({ index }) => index > read.index)) {
      const at = findChangingStep(evidence, read, change);
      const reply = evidence.events.find(
        ({ event, attempt }) => event.kind === 'reply' && attempt?.origin === at.attempt?.origin,
      );
      // A request that has made a call may have announced the work, and then that is the mistake.
      if (!reply || reply.index > start || listAttemptStatements(evidence, reply).some(isNewCall)) continue;
      if (isTableWrite(at) && !isRequest(at))
        return {
          at,
          blamed: [at.attempt?.flow],
          cited: [reply, read],
          explain: (replied, missed) =>
            `This write comes after the reply in step ${replied}, so the read in step ${missed} misses it.`,
        };
    }
  return undefined;
}
