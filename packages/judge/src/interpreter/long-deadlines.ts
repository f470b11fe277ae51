/**
 * Checks a scenario again after each long TTL, delay and sweep age, for as long as its rules are promised.
 *
 * The times come from what the design has stored, and not straight from its text, so ages that add up are found too,
 * such as a purge 30 days after a soft delete that itself waits for 30 days.
 */

import { getPromiseEnd, type Rule, START_TIME } from '../problem/specification.ts';
import type { Machine } from './machine.ts';
import type { Move, State } from './move.ts';
import { getLastState, reserveTime, runScripts, runUntilQuiet } from './sequential.ts';

/** What a deadline sets off, such as a sweeper's message and its retries, gets this long to finish. */
const SETTLING_SECONDS = 3600;

/** A design that keeps renewing something has deadlines without end. */
const MAX_WAITS = 32;

/**
 * Lets each deadline up to `endTime` pass in turn, starting from a state in which all is quiet.
 *
 * @returns For each deadline, the moves from the previous quiet state to the next.
 * @throws EndlessWorkError if the work that a deadline sets off never finishes.
 */
export function* passLongDeadlines(machine: Machine, quiet: State, endTime: number): Generator<Move[]> {
  let state = quiet;
  for (let waits = 0; waits < MAX_WAITS; waits++) {
    const deadline = machine.clock.findNextDeadline(state);
    if (deadline === undefined || deadline > endTime) return;
    // The timers have been running all along, so they get a turn just before the deadline, and may renew what is due.
    const approach = machine.clock.waitUntil(state, deadline - 1);
    const moves = approach ? [approach] : [];
    const settledAt = Math.min(deadline + SETTLING_SECONDS, endTime);
    moves.push(...runUntilQuiet(machine, getLastState(state, moves), settledAt));
    state = getLastState(state, moves);
    yield moves;
  }
}

interface Recheck {
  /** The seconds from the start of the scenario to the moment of the check. */
  readonly seconds: number;
  /** The moves from the end of the concurrent work to the moment of the check. */
  readonly waits: readonly Move[];
  /** The moves of the later requests. */
  readonly later: readonly Move[];
  /** The rules that are still promised. */
  readonly rules: readonly Rule[];
}

/** Makes a scenario's later requests after each deadline that is left. A scenario whose clock stops has none. */
export function* listRechecks(machine: Machine, quiet: State, rules: readonly Rule[]): Generator<Recheck> {
  if (machine.environment.situation.withinSeconds !== undefined) return;
  const getEnd = (rule: Rule) => getPromiseEnd(machine.program.specification, rule);
  const waits: Move[] = [];
  for (const moves of passLongDeadlines(
    machine,
    quiet,
    reserveTime(machine, Math.max(...rules.map(getEnd))),
  )) {
    waits.push(...moves);
    const state = getLastState(quiet, waits);
    const now = machine.layout.getTime(state.world);
    const promised = rules.filter((rule) => reserveTime(machine, getEnd(rule)) >= now);
    // The later requests take time as well, which must not carry them past the end of a promise.
    const later = runScripts(machine, state, 'later', Math.min(...promised.map(getEnd)));
    yield { seconds: now - START_TIME, waits: [...waits], later, rules: promised };
  }
}
