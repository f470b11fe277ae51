/**
 * Lists the ways in which things can go wrong in a state: faults of a run, an instance or a store, and the accidents that
 * need no failure, such as clock skew. `injectFault` in `step.ts` says what a run's fault does, and `clock.ts` has pauses.
 */

import { getElementOrThrow } from '@quorum/util';
import { partition, uniq } from 'es-toolkit';
import { getContract } from '../catalog/contracts.ts';
import { findStore } from '../notation/names.ts';
import type { Component } from '../notation/syntax.ts';
import { READER } from '../problem/history.ts';
import type { Fields } from '../problem/specification.ts';
import { type Location, WorldAccess } from './access.ts';
import { hasExpired } from './clock.ts';
import type { RunFault } from './events.ts';
import { Frame } from './frame.ts';
import { getCodeLength, IdGenerator } from './ids.ts';
import { getOtherInstance } from './instances.ts';
import type { Host } from './instruction.ts';
import { INSTANCE } from './layout.ts';
import { type Machine, replaceRun } from './machine.ts';
import type { Move, State } from './move.ts';
import { getInstruction } from './program.ts';
import { ruleOutFailovers } from './replication.ts';
import { hasStarted, hasStepInFlight, type InternedRun, isAbandoned, type Run } from './run.ts';
import { injectFault } from './step.ts';
import { getTableName } from './storage.ts';
import { TIMESTAMP_COUNT, TIMESTAMP_STEP_SECONDS } from './timestamps.ts';
import { findEntry, getContents } from './world.ts';

function callsThirdParty({ program }: Machine, run: Run): boolean {
  const instruction = getInstruction(program, run);
  const statement = instruction.kind === 'statement' ? instruction.statement : undefined;
  return statement?.verb === 'call' && Boolean(program.specification.calls?.[statement.name]?.party);
}

/** A step that is in flight can time out. Nothing retries one that a cancellation has abandoned, so it can be lost. */
function findWorkflowFault(machine: Machine, run: Run): RunFault | undefined {
  if (isAbandoned(run)) return 'crash';
  const { isWorkflowStep, onCancel } = getInstruction(machine.program, run);
  const isInFlight = hasStepInFlight(run) || onCancel === undefined;
  return isWorkflowStep && isInFlight ? 'time out and retry' : undefined;
}

/** Without `on timeout`, a call that never arrives needs no move, because it is the same as a crash just before the call. */
function addHandledTimeouts(machine: Machine, moves: Move[], state: State, run: InternedRun): void {
  machine.addMoves(moves, state, run, 'handle late call');
  if (!machine.program.losesNoCalls) machine.addMoves(moves, state, run, 'handle lost call');
}

export function listRunFaults(machine: Machine, state: State, runs: readonly InternedRun[]): Move[] {
  const moves: Move[] = [];
  for (const run of runs) {
    const { hasReplied, request, lease, instance } = run.value;
    // A fault could only make the added reader fill the cache at another moment, which the search tries anyway.
    if (request?.script.endsWith(READER)) continue;
    const isHandled = getInstruction(machine.program, run.value).onTimeout !== undefined;
    if (run.value.execution || isAbandoned(run.value)) {
      const fault = findWorkflowFault(machine, run.value);
      if (fault === 'time out and retry' && isHandled) addHandledTimeouts(machine, moves, state, run);
      else if (fault) machine.addMoves(moves, state, run, fault);
      continue;
    }
    const isTimer = machine.isTimer(run);
    const canTimeOut = callsThirdParty(machine, run.value);
    const { placement } = getElementOrThrow(machine.program.flows, run.value.flow);
    if (!hasStarted(run.value) && !placement?.isVolatile && !placement?.isOnEveryInstance)
      machine.addMoves(moves, state, run, 'duplicate');
    // A run that is on an instance crashes together with it, which `listInstanceFaults` covers.
    const canCrash = hasStarted(run.value) && !instance;
    if (canCrash && !isTimer && !hasReplied) machine.addMoves(moves, state, run, 'crash and retry');
    if (canCrash && (isTimer || request)) machine.addMoves(moves, state, run, 'crash');
    if (canTimeOut && isHandled) addHandledTimeouts(machine, moves, state, run);
    else if (canTimeOut) {
      if (!isTimer && !hasReplied) machine.addMoves(moves, state, run, 'time out and retry');
      if (isTimer || request) machine.addMoves(moves, state, run, 'time out');
    }
    if (
      lease &&
      !getContents(state.world, machine.layout.locked).entries.some(({ cell }) => cell.key === lease)
    )
      machine.addMoves(moves, state, run, 'lose lease');
  }
  return moves;
}

/** Lists the ways in which an instance can crash, or lose a key to another. */
export function listInstanceFaults(machine: Machine, state: State): Move[] {
  return machine.program.hosts.flatMap((host) => [
    ...host.instances.flatMap((instance) => listInstanceCrashes(machine, state, host, instance)),
    ...listRebalances(machine, state, host),
  ]);
}

/** The instance that replaces it has the same number and the same keys, and only the rows that tables start with. */
function listInstanceCrashes(machine: Machine, { world, runs }: State, host: Host, instance: number): Move[] {
  const getPlacement = (run: InternedRun) =>
    getElementOrThrow(machine.program.flows, run.value.flow).placement;
  const [ended, others] = partition(
    runs,
    (run) => run.value.instance === instance && getPlacement(run)?.host === host,
  );
  const hasClient = ended.some(({ value }) => value.request && !value.hasReplied);
  return (hasClient ? [false, true] : [false]).flatMap((isRetried): Move[] => {
    const access = new WorldAccess(machine.worlds, world);
    const retries = ended.flatMap((run) => {
      const { request, hasReplied } = run.value;
      const isLost = request
        ? hasReplied || !isRetried
        : machine.isTimer(run) || getPlacement(run)?.isVolatile;
      const frame = new Frame(machine, access, run.value);
      injectFault(frame, isLost ? 'crash' : 'crash and retry');
      return frame.runs.map((one) => machine.runs.intern(one));
    });
    for (const table of host.tables) resetRows(machine, access, table, (row) => row[INSTANCE] === instance);
    machine.loadMemory(access, host, instance);
    const changes = access.listChanges();
    if (ended.length === 0 && changes.length === 0) return [];
    const { service } = host;
    return [
      {
        state: { world: machine.worlds.write(world, changes), runs: [...others, ...retries] },
        events: [
          { kind: 'instance crash', service, instance, runs: ended.map(({ value }) => value), isRetried },
        ],
      },
    ];
  });
}

/** The old owner keeps its rows and its messages, and finishes its runs, so for a while a key can have two. */
function listRebalances(machine: Machine, { world, runs }: State, { service, instances }: Host): Move[] {
  if (instances.length === 1) return [];
  const prefix = `${service.name}|`;
  return getContents(world, machine.layout.owners)
    .entries.filter(({ cell }) => cell.key.startsWith(prefix))
    .map(({ cell, value: owner = 1 }) => {
      const instance = getOtherInstance(owner);
      return {
        state: { world: machine.worlds.write(world, [machine.worlds.getEntry(cell, instance)]), runs },
        events: [{ kind: 'rebalance', service, instance, value: cell.key.slice(prefix.length) }],
      };
    });
}

/** Replaces the rows that are lost with those of them that the table starts with. */
function resetRows(
  machine: Machine,
  access: WorldAccess,
  table: string,
  isLost: (row: Fields) => boolean,
): void {
  const rows = machine.layout.getRows(table);
  for (const [address, row] of access.list(rows)) if (isLost(row)) access.set(rows, address, undefined);
  for (const { cell, value } of getContents(machine.initialState.world, rows).entries)
    if (value && isLost(value)) access.set(rows, cell.key, value);
}

/** Lists the ways in which a store can fail over and lose writes that it has acknowledged. */
export function listFailovers(machine: Machine, { world, runs }: State): Move[] {
  if (getContents(world, machine.layout.beforeLastWrite).entries.length === 0) return [];
  // A failover would abort the open transactions, which is the same as one that comes before they begin.
  const hasTransactions =
    getContents(world, machine.layout.locked).entries.length > 0 ||
    getContents(world, machine.layout.snapshots).entries.length > 0;
  return machine.writeLosses.flatMap(({ store, kind, memo }) => {
    if (hasTransactions && getContract(store)?.transactions?.isInteractive) return [];
    let changes = memo.find(world);
    if (!changes) {
      const reads: Location[] = [];
      const access = new WorldAccess(machine.worlds, world, reads);
      if (kind === 'lose last write') loseLastWrite(machine, access, store);
      else loseAllWrites(machine, access, store);
      if (machine.environment.maxFaults > 1) access.set(machine.layout.beforeLastWrite, store.name, {});
      else ruleOutFailovers(machine, access);
      changes = memo.add(world, reads, access.listChanges());
    }
    return { state: { world: machine.worlds.write(world, changes), runs }, events: [{ kind, store }] };
  });
}

function loseLastWrite(machine: Machine, access: WorldAccess, store: Component): void {
  const now = access.get(machine.layout.clock) ?? 0;
  const {
    rows = {},
    cached = {},
    fillLeases = {},
    draws = [],
  } = access.get(machine.layout.beforeLastWrite, store.name) ?? {};
  new IdGenerator(access, machine.layout).undo(draws);
  for (const [id, entry] of Object.entries(cached))
    access.set(machine.layout.cached, id, entry.expires > now ? entry : undefined);
  for (const [id, entry] of Object.entries(fillLeases)) access.set(machine.layout.fillLeases, id, entry);
  for (const [address, row] of Object.entries(rows))
    access.set(
      machine.layout.getRows(getTableName(address)),
      address,
      row && !hasExpired(row, now) ? row : undefined,
    );
}

function loseAllWrites(machine: Machine, access: WorldAccess, store: Component): void {
  const isInStore = (table: string) => findStore(machine.program.design, table) === store;
  for (const table of machine.layout.tables.keys())
    if (isInStore(table)) resetRows(machine, access, table, () => true);
  for (const part of [machine.layout.cached, machine.layout.fillLeases])
    for (const [id, { cache }] of access.list(part)) if (isInStore(cache)) access.set(part, id, undefined);
}

/** Lists the ways in which one of these runs can begin on a server whose clock is behind. */
export function listSkews(machine: Machine, { world, runs }: State, ready: readonly InternedRun[]): Move[] {
  return ready
    .filter(({ value }) => !hasStarted(value) && machine.program.flowsWithOwnClock.has(value.flow))
    .map((run) => ({
      state: {
        world,
        runs: replaceRun(runs, run, [machine.runs.intern({ ...run.value, hasSlowClock: true })]),
      },
      events: [{ kind: 'slow clock', run: run.value }],
    }));
}

/** Lists the ways in which a code that one of these runs is about to make can be equal to an earlier one. */
export function listCollisions(
  machine: Machine,
  { world, runs }: State,
  ready: readonly InternedRun[],
): Move[] {
  const { collidingLengths } = machine.program;
  if (collidingLengths.size === 0) return [];
  const { codes } = machine.layout;
  const earlier = getContents(world, codes).entries;
  if (earlier.length === 0) return [];
  return ready.flatMap(({ value: run }) =>
    machine.listReads(world, run).flatMap((cell) => {
      if (cell.kind !== 'cell' || cell.part !== codes || findEntry(world, cell)) return [];
      const length = getCodeLength(cell.key);
      const candidates = earlier.filter(
        (one) => collidingLengths.has(length) && getCodeLength(one.cell.key) === length,
      );
      return uniq(candidates.flatMap(({ value }) => value ?? [])).map(
        (code): Move => ({
          state: { world: machine.changeWorld(world, (access) => access.set(codes, cell.key, code)), runs },
          events: [{ kind: 'collision', run, code }],
        }),
      );
    }),
  );
}

/** Lists the ways in which one of these runs can get the same timestamp as another that has yet to use it. */
export function listEqualTimestamps(
  machine: Machine,
  { world, runs }: State,
  ready: readonly InternedRun[],
): Move[] {
  if (machine.program.timestamps.size === 0) return [];
  const { counters } = machine.layout;
  const count = new WorldAccess(machine.worlds, world).get(counters, TIMESTAMP_COUNT) ?? 0;
  const latest = machine.layout.getTime(world) + count * TIMESTAMP_STEP_SECONDS;
  const holders = count > 0 ? runs.filter(({ value }) => Object.values(value.names).includes(latest)) : [];
  if (holders.length === 0) return [];
  const rewound = machine.changeWorld(world, (access) =>
    access.set(counters, TIMESTAMP_COUNT, count - 1 || undefined),
  );
  return ready
    .filter((run) => holders.some((holder) => holder !== run))
    .flatMap((run) => machine.listSteps({ world: rewound, runs }, [run]))
    .flatMap(({ state, events }) => {
      const taken = events.find((event) => event.kind === 'timestamp');
      return taken ? { state, events: [...events, { kind: 'equal timestamp', run: taken.run }] } : [];
    });
}
