/** Tells a wrong answer from a race: a wrong answer also comes when the requests are handled one at a time. */

import { isEqual, sortBy } from 'es-toolkit';
import type { Move } from '../interpreter/move.ts';
import { hasStarted, type Run } from '../interpreter/run.ts';
import { findUsefulTick, getEndTime, isUndecidable } from '../interpreter/sequential.ts';
import type { Violation } from '../search/index.ts';
import { setUpScenario } from '../search/legal-moves.ts';
import { Referee } from '../search/referee.ts';
import { describeTrigger, hasOnlyReplyLeft, NO_FAULT } from './trigger.ts';

/** A run that is longer than this would explain less than the one that the search found. */
const MAX_MOVES = 200;

/** Whether nothing failed or lagged, and each request and its background work finished before the next began. */
export function isWrongAnswer(violation: Violation): boolean {
  const { machine, moves } = violation;
  if (describeTrigger(violation) !== NO_FAULT) return false;
  return moves.every(({ events }, index) =>
    events.every((event) => {
      if (event.kind === 'time') return !event.delay && !event.lateTick;
      if (event.kind === 'tick') return !event.isStale;
      if (event.kind === 'statement') return event.note !== 'stale';
      if (event.kind === 'for each row') return !event.isStale;
      const state = moves[index - 1]?.state;
      if (!state || event.kind !== 'start') return true;
      const ready = machine.listReadyRuns(state).map(({ value }) => value);
      if (ready.some((run) => hasStarted(run) && !hasOnlyReplyLeft(machine.program, run))) return false;
      const isAwaited = (run: Run) => run.request && hasStarted(run) && !run.hasReplied;
      return (
        !event.run.request ||
        (ready.every(({ request }) => request) && !state.runs.some(({ value }) => isAwaited(value)))
      );
    }),
  );
}

/** Sends the requests in the same order, each once all is quiet, and returns the violation that this ends in, if any. */
function replayInTurn(violation: Violation): Violation | undefined {
  const { machine, scenario } = violation;
  const sent = violation.moves.flatMap(({ events }) => events.filter((event) => event.kind === 'start'));
  function getTurn({ request }: Run): number {
    const index = sent.findIndex((event) => 'run' in event && isEqual(event.run.request, request));
    return index === -1 ? sent.length : index;
  }
  const referee = new Referee(machine, scenario.rules);
  const moves: Move[] = [];
  let { state } = setUpScenario(machine);
  while (moves.length < MAX_MOVES) {
    const broken = referee.check(state, 0);
    if (broken) return { ...violation, broken, moves, later: [] };
    const ready = sortBy(machine.listReadyRuns(state), [({ value }) => getTurn(value)]);
    const findStep = (isWanted: (run: Run) => boolean): Move | undefined =>
      machine.listSteps(
        state,
        ready.filter(({ value }) => isWanted(value)),
      )[0];
    const move =
      findStep(hasStarted) ??
      findStep(({ request }) => !request) ??
      findUsefulTick(machine, state) ??
      findStep(() => true) ??
      machine.clock.waitForDeadline(state, getEndTime(machine));
    if (!move) {
      const { failure } = referee.finish(state, 0);
      return failure && { ...violation, ...failure, moves: [...moves, ...failure.moves] };
    }
    moves.push(move);
    state = move.state;
  }
  return undefined;
}

/**
 * The shortest run that a search finds can overlap its requests for no reason. If the same requirement breaks without
 * that, this returns the run that shows it. Otherwise, it returns the violation as it is.
 */
export function removeNeedlessOverlap(violation: Violation): Violation {
  const requirement = violation.broken?.rule.requirement;
  if (!requirement || describeTrigger(violation) !== NO_FAULT || isWrongAnswer(violation)) return violation;
  try {
    const replayed = replayInTurn(violation);
    return replayed?.broken?.rule.requirement === requirement && isWrongAnswer(replayed)
      ? replayed
      : violation;
  } catch (error) {
    if (isUndecidable(error)) return violation;
    throw error;
  }
}
