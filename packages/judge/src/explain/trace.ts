/**
 * Links the moves of a finished search to each other. The search keeps runs anonymous so that equal states merge, and a
 * reader needs to know which request each step came from.
 */

import { getElementOrThrow } from '@quorum/util';
import { omit } from 'es-toolkit';
import type { Event } from '../interpreter/events.ts';
import type { Machine } from '../interpreter/machine.ts';
import type { Move, State } from '../interpreter/move.ts';
import type { Run } from '../interpreter/run.ts';
import { findClient, findLandingTime, hasStarted, isAbandoned } from '../interpreter/run.ts';
import { type Cell, type Entry, findEntry, getContents, type World } from '../interpreter/world.ts';
import type { Flow } from '../notation/syntax.ts';
import type { ScriptPhase } from '../problem/specification.ts';

/** A request or a timer's tick, with all the work that it leads to. */
export interface Origin {
  /** The flow that it begins with. */
  readonly flow: Flow;
  readonly phase: ScriptPhase;
  /** The client that sent the request. A tick has none. */
  readonly client?: string;
}

/** One run of a flow from its start. A retry or a duplicate is another attempt at the same work. */
interface Attempt {
  readonly flow: Flow;
  readonly origin: Origin;
  /** It is equal for the attempts at one request, message or row. */
  readonly work: string;
  /** The client on whose behalf it runs, if there is just one. */
  readonly client?: string;
}

/** An event, with the move that it is part of. */
export interface TraceEvent<Kind extends Event = Event> {
  readonly event: Kind;
  /** Its position in the trace. */
  readonly index: number;
  readonly phase: ScriptPhase;
  readonly move: Move;
  /** The world before the move. */
  readonly world: World;
  /** Time and failovers belong to no attempt. */
  readonly attempt?: Attempt;
}

export type StatementEvent = TraceEvent<Extract<Event, { kind: 'statement' }>>;

export const isStatementEvent = (one: TraceEvent): one is StatementEvent => one.event.kind === 'statement';

/** Lists the cells that an event's move changed. */
export function listWrittenCells({ world, move }: TraceEvent): Cell[] {
  const listMissing = (from: World, to: World): Entry[] =>
    from.contents.flatMap(({ entries }) => entries.filter((entry) => findEntry(to, entry.cell) !== entry));
  const entries = [...listMissing(move.state.world, world), ...listMissing(world, move.state.world)];
  return [...new Set(entries.map(({ cell }) => cell))];
}

/** A message that is sent twice has two offsets, but asks for the same work. */
const getWork = ({ flow, start, request }: Run): string =>
  JSON.stringify([flow, start.next, omit(start.names, ['offset']), request]);

/** Identifies a run by what the passing of time leaves alone. */
const getSignature = (run: Run): string =>
  JSON.stringify([
    getWork(run),
    run.next,
    run.names,
    hasStarted(run),
    isAbandoned(run),
    findLandingTime(run),
  ]);

/** Lists the signatures of the runs in a state, including those that wait in a lane. */
const listSignatures = ({ layout }: Machine, { runs, world }: State): string[] =>
  [
    ...runs.map(({ value }) => value),
    ...getContents(world, layout.lanes).entries.flatMap(({ value = [] }) => value),
  ].map(getSignature);

/** Removes one copy of a value, and returns whether there was one. */
function removeOne(values: string[], value: string): boolean {
  const index = values.indexOf(value);
  if (index !== -1) values.splice(index, 1);
  return index !== -1;
}

/** Returns the run that a move advances without an event, as it does at the end of a `wait`. */
function findSilentRun(machine: Machine, { runs }: State, move: Move): Run | undefined {
  const remaining = listSignatures(machine, move.state);
  return runs.map(({ value }) => value).find((run) => !removeOne(remaining, getSignature(run)));
}

/** Lists the events of the moves in order. The first move must start from the machine's initial state. */
export function createTrace(
  machine: Machine,
  phases: Partial<Record<ScriptPhase, readonly Move[]>>,
): TraceEvent[] {
  const trace: TraceEvent[] = [];
  const requests = new Map<string, Origin>();
  /** For the runs that exist, the attempts that started or last advanced them, oldest first. */
  const parents = new Map<string, Attempt[]>();

  function takeAttempt(run: Run, phase: ScriptPhase): Attempt {
    const parent = parents.get(getSignature(run))?.shift();
    if (parent && hasStarted(run)) return parent;
    const { flow } = getElementOrThrow(machine.program.flows, run.flow);
    const work = getWork(run);
    if (run.request && !requests.has(work)) requests.set(work, { flow, phase, client: findClient(run) });
    const origin = requests.get(work) ?? parent?.origin ?? { flow, phase };
    return { flow, origin, work, client: origin.client ?? findClient(run) };
  }

  let state = machine.initialState;
  for (const phase of ['before', 'clients', 'later'] as const)
    for (const move of phases[phase] ?? []) {
      const first = move.events.find((event) => 'run' in event);
      const run = move.events.length === 0 ? findSilentRun(machine, state, move) : first?.run;
      const attempt = run && takeAttempt(run, phase);
      if (run && attempt) {
        const others = listSignatures(machine, state);
        removeOne(others, getSignature(run));
        for (const signature of listSignatures(machine, move.state))
          if (!removeOne(others, signature))
            parents.set(signature, [...(parents.get(signature) ?? []), attempt]);
      }
      // A call can time out as a run's very first step, and the search then records no start.
      const starts: Event[] =
        first?.kind.startsWith('time out') && !hasStarted(first.run)
          ? [{ kind: 'start', run: first.run }]
          : [];
      for (const event of [...starts, ...move.events])
        trace.push({ event, index: trace.length, phase, move, world: state.world, attempt });
      state = move.state;
    }
  return trace;
}
