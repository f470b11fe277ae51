/** Runs one visit of each kind of traffic, to see which statements it causes. Nothing is guessed from the text. */

import { getElementOrThrow } from '@quorum/util';
import { uniqBy } from 'es-toolkit';
import type { Flow, Statement } from '../notation/syntax.ts';
import { type Fields, getLastCheckTime, START_TIME, type Traffic } from '../problem/specification.ts';
import { passLongDeadlines } from '../races/bounds/expiry.ts';
import { Machine } from '../races/machine.ts';
import type { Move } from '../races/move.ts';
import type { Program } from '../races/program.ts';
import { finishRuns, getEndTime, getLastState, runScripts, runUntilQuiet } from '../races/sequential.ts';
import type { SearchBudget } from '../races/state.ts';
import { getTableName } from '../races/storage.ts';

export interface FlowSample {
  readonly flow: Flow;
  /** How often the trigger fired. For a timer with `for each row`, this counts the rows that it picked up. */
  triggers: number;
  /** The rows that `for each row` found after a message or a change. */
  rows: number;
  /** The statements in the order in which they first ran, with how often each ran and how often it found a row. */
  readonly statements: Map<Statement, { runs: number; found: number; readonly isAfterReply: boolean }>;
}

export interface VisitSample {
  readonly traffic: Traffic;
  /** The flows in the order in which they first ran. */
  readonly flows: readonly FlowSample[];
  /** One tick of each timer that still has work when all is quiet, and therefore has it in every period. */
  readonly endlessTicks: readonly (readonly FlowSample[])[];
  /** The tables that have rows at the end. */
  readonly filledTables: ReadonlySet<string>;
}

function countEvents(program: Program, moves: readonly Move[]): FlowSample[] {
  const samples = new Map<number, FlowSample>();
  for (const event of moves.flatMap(({ events }) => events)) {
    if (!('run' in event)) continue;
    const { flow: index, start, hasReplied = false } = event.run;
    const sample = samples.get(index) ?? {
      flow: getElementOrThrow(program.flows, index).flow,
      triggers: 0,
      rows: 0,
      statements: new Map(),
    };
    samples.set(index, sample);
    if (event.kind === 'start' && start.next === 0) sample.triggers++;
    if (event.kind === 'for each row') sample.rows += event.rows.length;
    if (event.kind !== 'statement' || event.statement.verb === 'if') continue;
    const counts = sample.statements.get(event.statement) ?? { runs: 0, found: 0, isAfterReply: hasReplied };
    sample.statements.set(event.statement, {
      ...counts,
      runs: counts.runs + 1,
      found: counts.found + Number(event.isFound),
    });
  }
  return [...samples.values()];
}

/** Keeps the share of a flow's runs that the visit added to those of the setup, if it added any. */
function subtractSetup(sample: FlowSample, setupFlows: readonly FlowSample[]): FlowSample[] {
  const setup = setupFlows.find(({ flow }) => flow === sample.flow);
  if (!setup) return [sample];
  const triggers = sample.triggers - setup.triggers;
  if (triggers <= 0) return [];
  const share = triggers / sample.triggers;
  const statements = new Map(
    [...sample.statements].map(([statement, counts]) => [
      statement,
      { ...counts, runs: counts.runs * share, found: counts.found * share },
    ]),
  );
  return [{ ...sample, triggers, rows: sample.rows * share, statements }];
}

/** @throws EndlessWorkError if the visit's work never finishes. */
export function sampleVisit(program: Program, traffic: Traffic, budget: SearchBudget): VisitSample {
  const machine = new Machine(program, traffic, budget, false);
  const prepared = getLastState(machine.initialState, runScripts(machine, machine.initialState, 'before'));
  const start = machine.startScripts(prepared, machine.environment.listScripts('clients'));
  const moves = runUntilQuiet(machine, start, getEndTime(machine));
  const end = getLastState(start, moves);
  // What the setup would have caused anyway, such as the expiry of its hold, is not the visit's work.
  const setupFlows = countEvents(program, runUntilQuiet(machine, prepared, getEndTime(machine)));
  const ticks = uniqBy(machine.listTicks(end), ({ state }) => state.runs.at(-1)?.value.flow);
  return {
    traffic,
    flows: countEvents(program, moves).flatMap((sample) => subtractSetup(sample, setupFlows)),
    endlessTicks: ticks.map(({ state }) => countEvents(program, finishRuns(machine, state))),
    filledTables: new Set(Object.keys(machine.layout.describe(end.world).rows).map(getTableName)),
  };
}

/**
 * Returns the rows, by address, that are left of one visit when this many days are nearly over.
 *
 * @throws EndlessWorkError if the visit's work never finishes.
 */
export function listRowsLeftAfter(
  program: Program,
  traffic: Traffic,
  days: number,
  budget: SearchBudget,
): Readonly<Record<string, Fields>> {
  const machine = new Machine(program, { ...traffic, withinSeconds: undefined }, budget, false);
  const endTime = getLastCheckTime(days);
  const prepared = getLastState(machine.initialState, runScripts(machine, machine.initialState, 'before'));
  const start = machine.startScripts(prepared, machine.environment.listScripts('clients'));
  const quiet = getLastState(start, runUntilQuiet(machine, start, getEndTime(machine, START_TIME, endTime)));
  const waits = [...passLongDeadlines(machine, quiet, endTime)].flat();
  return machine.layout.describe(getLastState(quiet, waits).world).rows;
}
