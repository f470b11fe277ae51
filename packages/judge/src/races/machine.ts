/** Lists what can happen next in a state: a step of a run, a timer's tick, the passing of time or a fault. */

import { getElementOrThrow } from '@quorum/util';
import { pickBy, range, uniq } from 'es-toolkit';
import { COPY_NUMBER_COLUMN, findStore, getTable } from '../notation/names.ts';
import { listReferences } from '../notation/syntax.ts';
import type { Observations } from '../problem/history.ts';
import { type Fields, type Situation, START_TIME } from '../problem/specification.ts';
import { Environment } from './environment.ts';
import { getInstruction, type Program } from './program.ts';
import {
  EXPIRES,
  type Interned,
  Interner,
  type Run,
  type SearchBudget,
  type State,
  type World,
} from './state.ts';
import { createRequestRun, createRun, type Event, type RedisFault, type RunFault, Step } from './step.ts';
import { applyChanges, getAddress, getTableName, listRows } from './storage.ts';
import { evaluate, evaluateAssignments } from './values.ts';

/** A pause is at most this long, so a design may rely on undoing something again an hour later. */
const MAX_PAUSE_SECONDS = 15 * 60;

/** After this many waits that are short beside the time that has passed, each wait doubles that time, so polling ends. */
const MAX_SHORT_WAITS = 6;
const SHORT_WAITS = 'short waits';

/** Three clients cannot use up more copies of a row than this. */
const MAX_COPIES = 8;

export interface Move {
  readonly state: State;
  readonly events: readonly Event[];
}

/** The effect of a step. It depends only on the acting run, the world and the observations, so it is computed once. */
interface Transition {
  readonly world: Interned<World>;
  /** This is absent if the step observed nothing, in which case the transition holds for any observations. */
  readonly observations?: Interned<Observations>;
  readonly runs: readonly Interned<Run>[];
  readonly events: readonly Event[];
}

function getOrCompute<Key, Value>(map: Map<Key, Value>, key: Key, compute: () => Value): Value {
  let value = map.get(key);
  if (value === undefined) {
    value = compute();
    map.set(key, value);
  }
  return value;
}

export class Machine {
  readonly program: Program;
  readonly environment: Environment;
  readonly interner: Interner;
  readonly initialState: State;
  readonly budget: SearchBudget;
  readonly #transitions = new Map<string, readonly Transition[]>();
  readonly #ticks = new Map<Interned<World>, readonly Interned<Run>[]>();
  /** Many states begin with the same tick, so they share its events. */
  readonly #tickEvents = new Map<Interned<Run>, readonly Event[]>();
  readonly #deadlines = new Map<Interned<World>, readonly number[]>();
  readonly #changedWorlds = new Map<string, Interned<World>>();

  /** @param canFail Whether faults will be injected, in which case the world must remember what Redis could lose. */
  constructor(program: Program, situation: Situation, budget: SearchBudget, canFail: boolean) {
    this.program = program;
    this.budget = budget;
    this.environment = new Environment(program.specification, situation);
    this.interner = new Interner(budget);
    const usesRedis = program.design.components.some(({ type }) => type === 'redis');
    const world = {
      now: START_TIME,
      rows: this.#createInitialRows(),
      locked: {},
      lagging: {},
      cached: {},
      lanes: {},
      counters: {},
    };
    this.initialState = {
      world: this.interner.intern<World>({
        ...world,
        beforeLastRedisWrite: canFail && usesRedis ? {} : null,
      }),
      observations: this.interner.intern<Observations>({ replies: {}, calls: {} }),
      runs: [],
    };
  }

  #createInitialRows(): World['rows'] {
    const rows: Record<string, Fields> = {};
    for (const table of this.program.design.tables) {
      if (!table.initialRows) continue;
      const { copies, values } = table.initialRows;
      const names = listReferences('name', [
        ...values.map(({ value }) => value),
        ...(copies ? [copies] : []),
      ]);
      for (const existing of this.environment.listExistingRows(names)) {
        const scope = { now: START_TIME, names: existing };
        for (const copy of range(copies ? Math.min(MAX_COPIES, Number(evaluate(copies, scope)) || 0) : 1)) {
          const row = {
            ...evaluateAssignments(values, scope),
            ...(copies && { [COPY_NUMBER_COLUMN]: copy + 1 }),
          };
          rows[getAddress(table, row)] = row;
        }
      }
    }
    return rows;
  }

  /** Has the clients of these scripts send their first requests. */
  startScripts(state: State, scripts: readonly string[]): State {
    const runs = scripts.flatMap(
      (script) => createRequestRun(this.program, this.environment, { script, index: 0 }) ?? [],
    );
    return { ...state, runs: [...state.runs, ...runs.map((run) => this.interner.intern(run))] };
  }

  /** Lists the runs that wait neither for a time nor for a call. Equal runs are listed once. */
  listReadyRuns({ runs, world, observations }: State): Interned<Run>[] {
    return runs.filter((run, index) => {
      const { wakesAt = 0, request, hasStarted } = run.value;
      if (wakesAt > world.value.now || runs.indexOf(run) < index) return false;
      const awaited = request && !hasStarted ? this.environment.findRequest(request)?.afterCall : undefined;
      return !awaited || this.environment.createHistory(observations.value).countCalls(awaited) > 0;
    });
  }

  #move(state: State, run: Interned<Run>, action: string, act: (createStep: () => Step) => Step[]): Move[] {
    const computeTransitions = (): Transition[] =>
      act(
        () =>
          new Step(this.program, this.environment, state.world.value, state.observations.value, run.value),
      ).map((step) => {
        this.budget.spend(600);
        return {
          world: step.world === state.world.value ? state.world : this.interner.intern(step.world),
          observations: step.hasObserved ? this.interner.intern(step.observations) : undefined,
          runs: step.runs.map((one) => this.interner.intern(one)),
          // A copy has no spare capacity.
          events: step.events.slice(),
        };
      });
    const key = `${action} ${run.id} ${state.world.id}`;
    let transitions = this.#transitions.get(key) ?? this.#transitions.get(`${key} ${state.observations.id}`);
    if (!transitions) {
      transitions = computeTransitions();
      this.#transitions.set(
        transitions.some((one) => one.observations) ? `${key} ${state.observations.id}` : key,
        transitions,
      );
    }
    return transitions.map(({ world, observations = state.observations, runs, events }) => ({
      state: { world, observations, runs: state.runs.toSpliced(state.runs.indexOf(run), 1).concat(runs) },
      events,
    }));
  }

  /** Lists the ways in which a run can take its next step. There are none if it is blocked, and two if it can read stale rows. */
  listSteps(state: State, run: Interned<Run>): Move[] {
    return this.#move(state, run, 'step', (createStep) => {
      const fresh = createStep();
      if (!fresh.advance(false)) return [];
      const stale = createStep();
      return fresh.couldBeStale && stale.advance(true) ? [fresh, stale] : [fresh];
    });
  }

  /** When every ready run is blocked, PostgreSQL aborts one of the transactions. */
  listDeadlockBreaks(state: State): Move[] {
    return this.listReadyRuns(state)
      .filter(({ value }) => value.locks)
      .flatMap((run) =>
        this.#move(state, run, 'deadlock', (createStep) => {
          const step = createStep();
          step.breakDeadlock();
          return [step];
        }),
      );
  }

  /** Lists the runs that the timers would start now, one for each matching row. */
  listDueTicks(world: Interned<World>): readonly Interned<Run>[] {
    return getOrCompute(this.#ticks, world, () =>
      this.program.flows.flatMap(({ flow: { trigger, forEachRow } }, flow) => {
        // A timer can fire at any moment, because its phase is unknown, but one that outlasts the scenario may never.
        if (
          trigger.kind !== 'timer' ||
          trigger.periodSeconds > (this.environment.situation.withinSeconds ?? Infinity)
        )
          return [];
        const table = forEachRow && getTable(this.program.design, forEachRow.table);
        const { rows, now } = world.value;
        return (table ? listRows(rows, table, forEachRow.where, { now, names: {} }) : [{}]).map((row) =>
          this.interner.intern<Run>({
            ...createRun(this.program, flow, row),
            tick: `${flow}|${table ? getAddress(table, row) : ''}`,
          }),
        );
      }),
    );
  }

  /** A timer doesn't overlap itself on a row unless it pauses, and two of its messages show what more would. */
  listTicks(state: State): Move[] {
    return this.listDueTicks(state.world).flatMap((run) => {
      const { tick, flow } = run.value;
      const all = [...state.runs.map(({ value }) => value), ...Object.values(state.world.value.lanes).flat()];
      const related = all.filter((other) => other.tick === tick);
      if (related.length > 1 || related[0]?.flow === flow) return [];
      return {
        state: { world: state.world, observations: state.observations, runs: state.runs.concat(run) },
        events: getOrCompute(this.#tickEvents, run, (): Event[] => [{ kind: 'tick', run: run.value }]),
      };
    });
  }

  /** Lists the future times at which something is due, earliest first. */
  #listDeadlines({ world, runs }: State): number[] {
    const { rows, cached, now } = world.value;
    const stored = getOrCompute(this.#deadlines, world, () => [
      ...Object.values(rows)
        .flatMap(Object.values)
        .filter((value) => typeof value === 'number' && value > START_TIME / 2)
        .flatMap((time) => this.program.timeOffsets.map((offset) => time + offset)),
      ...Object.values(cached).map(({ expires }) => expires),
    ]);
    return uniq([...stored, ...runs.map(({ value }) => value.wakesAt ?? 0)])
      .filter((time) => time > now)
      .sort((a, b) => a - b);
  }

  #changeWorld(
    world: Interned<World>,
    change: string,
    apply: (world: World) => Partial<World>,
  ): Interned<World> {
    return getOrCompute(this.#changedWorlds, `${change} ${world.id}`, () =>
      this.interner.intern({ ...world.value, ...apply(world.value) }),
    );
  }

  #passTime(state: State, now: number, wait: 'pause' | 'short' | 'long'): Move {
    const world = this.#changeWorld(state.world, `${now} ${wait}`, ({ rows, cached, counters }) => ({
      now,
      rows: pickBy(rows, (row) => !(Number(row[EXPIRES]) <= now)) as World['rows'],
      cached: pickBy(cached, ({ expires }) => expires > now) as World['cached'],
      lagging: {},
      // The replicas have caught up, so a failover can no longer lose just the last write.
      beforeLastRedisWrite: state.world.value.beforeLastRedisWrite && {},
      counters:
        wait === 'short' ? { ...counters, [SHORT_WAITS]: (counters[SHORT_WAITS] ?? 0) + 1 } : counters,
    }));
    const runs = state.runs.map((run) => {
      const { wakesAt = Infinity, flow, tick } = run.value;
      const isTimer = getElementOrThrow(this.program.flows, flow).flow.trigger.kind === 'timer';
      if (wakesAt > now && !isTimer) return run;
      return this.interner.intern<Run>({
        ...run.value,
        wakesAt: undefined,
        tick: isTimer ? undefined : tick,
      });
    });
    return {
      state: { ...state, world, runs },
      events: [{ kind: 'time', seconds: now - state.world.value.now, isPause: wait === 'pause' }],
    };
  }

  /** Lets time pass until the next deadline, if one comes by `endTime`. This is for a state in which nothing else can happen. */
  waitForDeadline(state: State, endTime: number): Move | undefined {
    const { now, counters } = state.world.value;
    const [deadline = Infinity] = this.#listDeadlines(state);
    if (deadline > endTime) return undefined;
    const doubled = now + (now - START_TIME);
    if (deadline > doubled) return this.#passTime(state, deadline, 'long');
    return (counters[SHORT_WAITS] ?? 0) < MAX_SHORT_WAITS
      ? this.#passTime(state, deadline, 'short')
      : this.#passTime(state, Math.min(doubled, endTime), 'long');
  }

  /** Lists the pauses in which a deadline passes while work is in progress. */
  listPauses(state: State): Move[] {
    return this.#listDeadlines(state)
      .filter((deadline) => deadline - state.world.value.now <= MAX_PAUSE_SECONDS)
      .map((deadline) => this.#passTime(state, deadline, 'pause'));
  }

  listRunFaults(state: State, run: Interned<Run>): Move[] {
    const { hasStarted, hasReplied, request, lease, flow } = run.value;
    const isTimer = getElementOrThrow(this.program.flows, flow).flow.trigger.kind === 'timer';
    const faults: RunFault[] = [];
    if (!hasStarted) faults.push('duplicate');
    if (hasStarted && !isTimer && !hasReplied) faults.push('crash and retry');
    if (hasStarted && (isTimer || request)) faults.push('crash');
    if (lease && !(lease in state.world.value.locked)) faults.push('lose lease');
    return faults.flatMap((fault) =>
      this.#move(state, run, fault, (createStep) => {
        const step = createStep();
        step.injectFault(fault);
        step.world = { ...step.world, beforeLastRedisWrite: null };
        return [step];
      }),
    );
  }

  /** Redis replicates asynchronously, so a failover can lose the last write, or all of them if there was no replica. */
  listRedisFaults(state: State): Move[] {
    if (!state.world.value.beforeLastRedisWrite) return [];
    const isInRedis = (table: string) => findStore(this.program.design, table)?.type === 'redis';
    const keep = (rows: World['rows'], inRedis: boolean) =>
      pickBy(rows, (_, address) => isInRedis(getTableName(address)) === inRedis) as World['rows'];
    const losses: Record<RedisFault, (world: World) => Partial<World>> = {
      'lose last write': ({ rows, beforeLastRedisWrite, now }) => ({
        rows: pickBy(
          applyChanges(rows, beforeLastRedisWrite ?? {}),
          (row) => !(Number(row[EXPIRES]) <= now),
        ) as World['rows'],
      }),
      'lose all writes': ({ rows, cached }) => ({
        rows: { ...keep(rows, false), ...keep(this.initialState.world.value.rows, true) },
        cached: pickBy(cached, ({ cache }) => !isInRedis(cache)) as World['cached'],
      }),
    };
    return (Object.keys(losses) as RedisFault[]).map((kind) => ({
      state: {
        ...state,
        world: this.#changeWorld(state.world, kind, (world) => ({
          ...losses[kind](world),
          beforeLastRedisWrite: null,
        })),
      },
      events: [{ kind }],
    }));
  }

  /** Whether a run's next step commutes with everything that the others can do, so that it may as well come first. */
  isIndependent(state: State, run: Interned<Run>): boolean {
    const instruction = getInstruction(this.program, run.value);
    if (instruction.kind !== 'statement' || !instruction.isIndependent) return false;
    // Of two copies of a request, the first to reply is the one that the client hears.
    const { request } = run.value;
    return (
      instruction.statement.verb !== 'return' ||
      !request ||
      state.runs.filter(
        ({ value }) => value.request?.script === request.script && value.request.index === request.index,
      ).length === 1
    );
  }
}
