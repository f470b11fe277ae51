/** Runs a design in one fixed order, without faults. This sets a scenario up, observes its result and measures traffic. */

import { uniq } from 'es-toolkit';
import { SearchLimitError } from '../problem/budget.ts';
import { START_TIME } from '../problem/specification.ts';
import { DEFAULT_HORIZON_SECONDS } from '../problem/timing.ts';
import type { Machine } from './machine.ts';
import type { Move, State } from './move.ts';
import { isAsleep, isRetrying } from './run.ts';

/** A right design needs a few dozen moves. This is reached only by work that feeds itself. */
const MAX_MOVES = 1000;

/** Work that outlasts `MAX_MOVES`, and may never finish. `moves` leads into the loop. */
export class EndlessWorkError extends Error {
  readonly moves: readonly Move[];

  constructor(moves: readonly Move[]) {
    super(
      'The work goes on for more steps than the judge can follow. Give its loop a lower limit or a delay.',
    );
    this.moves = moves;
  }
}

/** Whether an error means that the judge can't follow a design to its end, as opposed to a bug in the judge. */
export const isUndecidable = (error: unknown): error is Error =>
  error instanceof SearchLimitError || error instanceof EndlessWorkError;

export const getLastState = (start: State, moves: readonly Move[]): State => moves.at(-1)?.state ?? start;

const RESERVED_SECONDS_PER_SCRIPT = 600;

/**
 * Returns a promise's end, less some time for each later script that has not begun. The rules of a text problem assume that
 * work settles between those scripts, which it can't once the clock has run out.
 */
export function reserveTime(
  machine: Machine,
  promiseEnd = machine.environment.firstPromiseEnd,
  begunCount = 0,
): number {
  const { observer, later = [] } = machine.environment.situation;
  if (!observer || later.length === 0) return promiseEnd;
  const seconds = Math.min(RESERVED_SECONDS_PER_SCRIPT, (promiseEnd - START_TIME) / (4 * later.length));
  return promiseEnd - (later.length - begunCount) * seconds;
}

/**
 * Returns the time at which the clock stops for work that begins at `now`, or by default with the concurrent requests.
 *
 * @param promiseEnd The time after which data may rightly have expired.
 */
export function getEndTime(machine: Machine, now?: number, promiseEnd?: number): number {
  const { withinSeconds, startSeconds = 0 } = machine.environment.situation;
  if (withinSeconds !== undefined) return START_TIME + withinSeconds;
  return Math.min(
    (now ?? START_TIME + startSeconds) + DEFAULT_HORIZON_SECONDS,
    promiseEnd ?? reserveTime(machine),
  );
}

function runUntilStuck(
  machine: Machine,
  start: State,
  findOtherMove?: (state: State) => Move | undefined,
): Move[] {
  const moves: Move[] = [];
  for (let state = start; moves.length < MAX_MOVES; state = getLastState(start, moves)) {
    machine.budget.spend(0);
    const move =
      findFirstStep(machine, state) ?? machine.listDeadlockBreaks(state)[0] ?? findOtherMove?.(state);
    if (!move) return moves;
    moves.push(move);
  }
  throw new EndlessWorkError(moves);
}

export function findFirstStep(machine: Machine, state: State): Move | undefined {
  for (const run of machine.listReadyRuns(state)) {
    const move = machine.listSteps(state, [run])[0];
    if (move) return move;
  }
  return undefined;
}

/** Runs the work that is ready to its end, without timers. */
export const finishRuns = (machine: Machine, state: State): Move[] => runUntilStuck(machine, state);

/** A timer that only polls, or copies the same rows again, changes nothing. */
function isUseful(machine: Machine, state: State, tick: Move): boolean {
  const { world, runs } = getLastState(tick.state, finishRuns(machine, tick.state));
  return world !== state.world || runs.length !== state.runs.length;
}

export const findUsefulTick = (machine: Machine, state: State): Move | undefined =>
  machine.listTicks(state).find((tick) => isUseful(machine, state, tick));

/** A window that is exactly as long as the period has a tick in it. */
const PERIOD_MARGIN_SECONDS = 0.001;

/**
 * A timer's next tick can be a whole period away, so it can miss a window that closes sooner. Returns the wait in which
 * that happens, if every useful tick can be missed. This is for a state in which only timers have anything to do.
 */
export function findMissedWindow(machine: Machine, state: State): Move | undefined {
  const { program, clock, layout } = machine;
  if (program.windowedTimers.size === 0) return undefined;
  const getRun = (tick: Move) => tick.state.runs.at(-1)?.value;
  let missedTimer: number | undefined;
  for (const tick of machine.listTicks(state)) {
    if (!isUseful(machine, state, tick)) continue;
    missedTimer = getRun(tick)?.flow;
    const periodSeconds = program.windowedTimers.get(missedTimer ?? -1) ?? 0;
    const wait = clock.waitUntil(state, layout.getTime(state.world) + periodSeconds - PERIOD_MARGIN_SECONDS);
    if (!wait) return undefined;
    const later = { world: wait.state.world, runs: [] };
    const isCertain = machine
      .listTicks(later)
      .some((one) => getRun(one)?.tick === getRun(tick)?.tick && isUseful(machine, later, one));
    if (isCertain) return undefined;
  }
  const wait = clock.waitForDeadline(state, getEndTime(machine));
  return wait && { ...wait, events: wait.events.map((event) => ({ ...event, missedTimer })) };
}

/**
 * A timer's phase is unknown, so its next tick can come anywhere in its period. Lists the waits in which it comes at each
 * deadline in that period, or at its end. This is for a state in which no run is ready.
 */
export function listLateTicks(machine: Machine, state: State): Move[] {
  const { program, clock, layout } = machine;
  const ticks = machine.listTicks(state).filter((tick) => isUseful(machine, state, tick));
  // Another timer's work comes first, and leads to a state in which this one is alone.
  const [flow, another] = uniq(ticks.map((tick) => tick.state.runs.at(-1)?.value.flow));
  const { trigger } = program.design.flows[flow ?? -1] ?? {};
  if (flow === undefined || another !== undefined || trigger?.kind !== 'timer') return [];
  const now = layout.getTime(state.world);
  const endTime = getEndTime(machine);
  const hasDeadline = machine.environment.situation.withinSeconds !== undefined;
  const latest = Math.min(
    now + trigger.periodSeconds - PERIOD_MARGIN_SECONDS,
    hasDeadline ? endTime : (now + endTime) / 2,
  );
  const times = [...clock.listDeadlines(state).filter((time) => time < latest), latest];
  return times.flatMap((time) => {
    const world = machine.changeWorld(state.world, (access) =>
      access.set(layout.lateTicks, String(flow), time),
    );
    const wait = clock.waitUntil({ ...state, world }, Math.min(...times));
    const lateTick = { flow, seconds: time - now };
    return wait ? { ...wait, events: wait.events.map((event) => ({ ...event, lateTick })) } : [];
  });
}

/**
 * Runs until nothing is left to do by `endTime`.
 *
 * @throws EndlessWorkError if that never happens.
 */
export const runUntilQuiet = (machine: Machine, start: State, endTime: number): Move[] =>
  runUntilStuck(
    machine,
    start,
    (state) => findUsefulTick(machine, state) ?? machine.clock.waitForDeadline(state, endTime),
  );

/**
 * Lets the design work until a stated time, unless that has come already.
 *
 * @param dueSeconds What comes due in this many last seconds is left undone.
 */
export function runUntil(machine: Machine, start: State, time: number, dueSeconds = 0): Move[] {
  const moves = runUntilQuiet(machine, start, time - dueSeconds);
  const state = getLastState(start, moves);
  return time < machine.layout.getTime(state.world)
    ? moves
    : [...moves, machine.clock.waitForRequest(state, time)];
}

/** A request may be told to retry while its service loads what it needs. This many of its retries come exactly on time. */
const PROMPT_RETRIES = 3;

/**
 * Like `runUntilQuiet`, for a script that runs alone. The clock would otherwise stretch the wait for a retry, as it
 * does for polling, and what the first attempt loaded could expire meanwhile.
 *
 * @param retryEndTime The time until which the script's first retries are waited for.
 */
export function finishScript(machine: Machine, start: State, endTime: number, retryEndTime: number): Move[] {
  let retryCount = 0;
  function wait(state: State): Move | undefined {
    const sleeper = state.runs.find(({ value }) => value.request && !value.hasReplied && isAsleep(value));
    if (sleeper) return machine.clock.waitForDeadline(state, Math.max(endTime, retryEndTime));
    const wakesAt = state.runs.find(({ value }) => value.request && isRetrying(value))?.value.phase.wakesAt;
    const isPrompt = wakesAt !== undefined && wakesAt <= retryEndTime && retryCount++ < PROMPT_RETRIES;
    return machine.clock.waitForDeadline(state, isPrompt ? wakesAt : endTime);
  }
  return runUntilStuck(machine, start, (state) => findUsefulTick(machine, state) ?? wait(state));
}

/** Runs the scripts that come before or after the concurrent ones. Before, time passes only for a request that waits or retries. */
export function runScripts(
  machine: Machine,
  start: State,
  phase: 'before' | 'later',
  promiseEnd?: number,
): Move[] {
  const moves: Move[] = [];
  // An unlucky order can keep a retry losing for days. It gets a fair chance before a text problem's rules see the outcome.
  if (machine.environment.situation.observer && start.runs.some(({ value }) => isRetrying(value))) {
    const now = machine.layout.getTime(start.world);
    moves.push(
      ...runUntilQuiet(machine, start, getEndTime(machine, now, reserveTime(machine, promiseEnd, 1))),
    );
  }
  for (const [index, script] of machine.environment.listScripts(phase).entries()) {
    const ownEnd = reserveTime(machine, promiseEnd, phase === 'later' ? index + 1 : 0);
    const { atSeconds, waitSeconds } = machine.environment.findRequest({ script, index: 0 }) ?? {};
    const quietAt = machine.layout.getTime(getLastState(start, moves).world);
    if (waitSeconds && quietAt + waitSeconds < getEndTime(machine, quietAt, promiseEnd))
      moves.push(...runUntil(machine, getLastState(start, moves), quietAt + waitSeconds));
    if (atSeconds) moves.push(...runUntil(machine, getLastState(start, moves), START_TIME + atSeconds));
    const state = machine.startScripts(getLastState(start, moves), [script]);
    const now = machine.layout.getTime(state.world);
    const endTime = getEndTime(machine, now, ownEnd);
    moves.push(...finishScript(machine, state, phase === 'before' ? now : endTime, endTime));
  }
  const { startSeconds, dueSeconds } = machine.environment.situation;
  if (phase === 'before' && startSeconds)
    moves.push(...runUntil(machine, getLastState(start, moves), START_TIME + startSeconds, dueSeconds));
  return moves;
}
