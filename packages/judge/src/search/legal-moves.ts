/** Which moves a run of a scenario may make. The search tries them all, and a player of `puzzle/attack.ts` chooses among them. */

import type { DelayLimits } from '../interpreter/clock.ts';
import {
  listCollisions,
  listEqualTimestamps,
  listFailovers,
  listInstanceFaults,
  listRunFaults,
  listSkews,
} from '../interpreter/faults.ts';
import type { Machine } from '../interpreter/machine.ts';
import type { Move, State } from '../interpreter/move.ts';
import { type InternedRun, isAsleep } from '../interpreter/run.ts';
import {
  findMissedWindow,
  findUsefulTick,
  getEndTime,
  getLastState,
  listLateTicks,
  runScripts,
} from '../interpreter/sequential.ts';
import type { Rule, Scenario } from '../problem/specification.ts';
import { TIMING } from '../problem/timing.ts';

/** The disturbances that a run has had, as bits. */
export const FAULT = 1;
export const PAUSE = 2;
/** Slow work, an early or late tick, clock skew, a stale poll or a collision of two codes or two timestamps. Every rule must hold under it, since nothing has failed. */
export const JITTER = 4;

/** The disturbances under which each kind of rule must hold. */
export const TOLERATED: Record<Rule['holds'], number> = {
  normally: JITTER,
  'without faults': JITTER | PAUSE,
  always: JITTER | PAUSE | FAULT,
};

export const listApplicableRules = ({ rules }: Scenario, disturbances: number): Rule[] =>
  rules.filter(({ holds }) => !(disturbances & ~TOLERATED[holds]));

/** Runs the earlier requests, and returns the state in which the concurrent ones are about to begin. */
export function setUpScenario(machine: Machine): { before: Move[]; state: State } {
  const before = runScripts(machine, machine.initialState, 'before');
  const state = machine.startScripts(
    machine.outlastClockSkew(getLastState(machine.initialState, before)),
    machine.environment.listScripts('clients'),
  );
  return { before, state };
}

function getDelayLimits(machine: Machine, disturbances: number): DelayLimits {
  const pauseSeconds = disturbances & FAULT ? TIMING.retryWindowSeconds : machine.clock.maxPauseSeconds;
  return { endTime: getEndTime(machine), pauseSeconds };
}

/**
 * Lists the moves that need no further disturbance. Returns undefined once all work has finished.
 *
 * @param independent A run whose next step may as well come first, so that no other is listed.
 */
export function listMoves(
  machine: Machine,
  state: State,
  ready: readonly InternedRun[],
  disturbances: number,
  independent?: InternedRun,
): Move[] | undefined {
  const moves = machine.listSteps(state, independent ? [independent] : ready);
  if (moves.length === 0) moves.push(...machine.listDeadlockBreaks(state));
  // Runs can be blocked by one that sleeps, and then only time can help them.
  const isIdle =
    ready.length === 0 || (moves.length === 0 && state.runs.some(({ value }) => isAsleep(value)));
  if (isIdle && !findUsefulTick(machine, state)) {
    const wait = machine.clock.waitForDeadline(state, getEndTime(machine));
    if (!wait) return undefined;
    moves.push(wait);
  } else if (!independent) {
    moves.push(...machine.listTicks(state));
    const miss = isIdle && findMissedWindow(machine, state);
    if (miss) moves.push(miss);
  }
  if (independent || disturbances === 0) return moves;
  const cause = disturbances & PAUSE ? 'pause' : disturbances & JITTER ? 'slow work' : undefined;
  moves.push(...machine.clock.listLongerDelays(state, cause, ready, getDelayLimits(machine, disturbances)));
  return moves;
}

/**
 * Lists the moves that add the disturbance `bit` to those that the run has had.
 *
 * @param independent A run whose next step may as well come before any disturbance but its own.
 */
export function listDisturbances(
  machine: Machine,
  state: State,
  ready: readonly InternedRun[],
  disturbances: number,
  bit: number,
  independent?: InternedRun,
): Move[] {
  const next = independent ? [independent] : ready;
  if (bit !== FAULT) {
    const limits = getDelayLimits(machine, disturbances | bit);
    const delays = independent
      ? []
      : machine.clock.listDelays(state, bit === PAUSE ? 'pause' : 'slow work', ready, limits);
    if (bit === PAUSE) return delays;
    return [
      ...delays,
      ...(independent ? [] : [...machine.listStaleTicks(state), ...machine.listTicks(state, 'early')]),
      ...(ready.length === 0 ? listLateTicks(machine, state) : []),
      ...listSkews(machine, state, next),
      ...listCollisions(machine, state, next),
      ...listEqualTimestamps(machine, state, next),
    ];
  }
  if (machine.clock.hasHadLongPause(state.world)) return [];
  // An instance can crash or lose a key before the independent step, which may be one of its own.
  const instanceFaults = listInstanceFaults(machine, state);
  return [
    ...listRunFaults(machine, state, next),
    ...(independent ? [] : listFailovers(machine, state)),
    ...instanceFaults,
  ];
}
