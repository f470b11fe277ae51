/** Finds the pairs of requests whose race is worth a scenario. Most can end only as they would if they took turns. */
import type { Machine } from '../../interpreter/machine.ts';
import type { State } from '../../interpreter/move.ts';
import { listMoves } from '../legal-moves.ts';
import { StateSet } from '../state-set.ts';
import { getStateShape } from './shapes.ts';

/** A race with more states than this is left to the search. */
const MAX_STATES = 300;

/**
 * Whether the work in a state can end only as in one of these others, before any time passes. This needs no rules, and its
 * steps are memoized for all the stories, so it costs a small part of what a scenario does.
 */
export function endsOnlyAs(machine: Machine, start: State, endings: readonly State[]): boolean {
  const isAlike = (a: State, b: State) =>
    machine.getHistory(a.world) === machine.getHistory(b.world) &&
    getStateShape(machine, a) === getStateShape(machine, b);
  const states = new StateSet(machine);
  states.add(start, 0, 0);
  for (let node = 0; node < states.size; node++) {
    if (states.size > MAX_STATES) return false;
    const state = states.getState(node);
    const ready = machine.listReadyRuns(state);
    const independent = ready.find((run) => machine.isIndependent(state, run));
    const moves = listMoves(machine, state, ready, 0, independent)?.filter(
      ({ events }) => events[0]?.kind !== 'time',
    );
    if (!moves?.length && !endings.some((ending) => isAlike(ending, state))) return false;
    for (const move of moves ?? []) states.add(move.state, 0, 0);
  }
  return true;
}
