/** Runs one visit of each kind of traffic, to see which statements it causes. Nothing is guessed from the text. */

import { getElementOrThrow } from '@quorum/util';
import { isEqual, uniqBy } from 'es-toolkit';
import type { Event } from '../interpreter/events.ts';
import { copyToAllInstances } from '../interpreter/instances.ts';
import { passLongDeadlines } from '../interpreter/long-deadlines.ts';
import { Machine } from '../interpreter/machine.ts';
import type { Move, State } from '../interpreter/move.ts';
import type { Program } from '../interpreter/program.ts';
import {
  finishRuns,
  getEndTime,
  getLastState,
  runScripts,
  runUntilQuiet,
} from '../interpreter/sequential.ts';
import { getAddress } from '../interpreter/storage.ts';
import { getContents, toRecord, type World } from '../interpreter/world.ts';
import { findTransaction } from '../notation/branches.ts';
import { listManualCaches } from '../notation/manual-caches.ts';
import { isTableStatement } from '../notation/queries.ts';
import { hasSparseIndexes } from '../notation/sparse-indexes.ts';
import type { Flow, Statement } from '../notation/syntax.ts';
import type { SearchBudget } from '../problem/budget.ts';
import { getReplyKey } from '../problem/history.ts';
import { type Fields, getLastCheckTime, START_TIME, type Traffic } from '../problem/specification.ts';

export interface FlowSample {
  readonly flow: Flow;
  /** How often the trigger fired. For a timer with `for each row`, this counts the rows that it picked up. */
  triggers: number;
  /** The rows that `for each row` found after a message or a change. */
  rows: number;
  /** The statements in the order in which they first ran. */
  readonly statements: Map<Statement, StatementCounts>;
}

/** A row on both sides of a write. It is undefined where it doesn't exist. */
export interface RowWrite {
  readonly before: Fields | undefined;
  readonly after: Fields | undefined;
}

interface StatementCounts {
  readonly runs: number;
  /** How many of the runs found a row. */
  readonly found: number;
  readonly isAfterReply: boolean;
  /** The names that the first run knew. */
  readonly names: Fields;
  /** Whether it found a row in a transaction that was then rolled back. */
  readonly isRolledBack?: true;
  /** What it wrote, if its table has sparse indexes. */
  readonly writes: readonly RowWrite[];
  /** The longest that it slept, if it is a `wait` outside a workflow. */
  readonly sleepSeconds?: number;
}

export interface CacheOutcome {
  /** Whether each table has the visit's rows. */
  readonly hits: ReadonlyMap<string, boolean>;
  readonly flows: readonly FlowSample[];
}

export interface VisitSample {
  readonly traffic: Traffic;
  /** The flows in the order in which they first ran. */
  readonly flows: readonly FlowSample[];
  /** If it reads caches that are filled by hand, the same visit with each combination of hits and misses. */
  readonly cacheOutcomes?: readonly CacheOutcome[];
  /** One tick of each timer that still has work when all is quiet, and therefore has it in every period. */
  readonly endlessTicks: readonly (readonly FlowSample[])[];
  /** The operations of the visit's requests that succeeded. */
  readonly servedOperations: readonly string[];
  /** What happens to the rows of each table. */
  readonly rowHistories: ReadonlyMap<string, readonly RowHistory[]>;
  /** The time at which all is quiet, in seconds. */
  readonly endTime: number;
}

/** A row as it is between two writes. */
export interface RowVersion {
  /** It is undefined once the row is gone. */
  readonly row: Fields | undefined;
  /** In seconds. */
  readonly time: number;
  /** The flow that wrote it. What the visit's setup left has none, and neither has an expiry. */
  readonly writer?: Flow;
}

export interface RowHistory {
  readonly versions: readonly RowVersion[];
  /** Whether the setup left the row there, in which case that is the first version. */
  readonly isFromSetup: boolean;
  /** Whether the visit makes a difference to the row. The expiry of a hold that the setup took would happen anyway. */
  readonly isWritten: boolean;
}

/** Returns the versions of each row of a table, by its address. */
function listVersions({ layout, program }: Machine, table: string, start: State, moves: readonly Move[]) {
  const histories = new Map<string, RowVersion[]>();
  for (const { state, events } of [{ state: start, events: [] }, ...moves]) {
    const rows = toRecord(getContents(state.world, layout.getRows(table)).entries);
    const writer = program.flows[events.findLast((event) => 'run' in event)?.run.flow ?? -1]?.flow;
    for (const address of new Set([...histories.keys(), ...Object.keys(rows)])) {
      const versions = histories.get(address) ?? [];
      if (versions.at(-1)?.row === rows[address]) continue;
      histories.set(address, [
        ...versions,
        { row: rows[address], time: layout.getTime(state.world), writer },
      ]);
    }
  }
  return histories;
}

/** @param setupMoves What would have happened without the visit. */
function listRowHistories(
  machine: Machine,
  table: string,
  start: State,
  moves: readonly Move[],
  setupMoves: readonly Move[],
): RowHistory[] {
  const withoutVisit = listVersions(machine, table, start, setupMoves);
  const listRows = (versions: readonly RowVersion[] = []) => versions.map(({ row }) => row);
  return [...listVersions(machine, table, start, moves)].map(([address, versions]) => ({
    versions,
    isFromSetup: versions[0]?.writer === undefined,
    isWritten: !isEqual(listRows(versions), listRows(withoutVisit.get(address))),
  }));
}

/** @param world The world before the statement. */
function listRowWrites(
  { program, layout }: Machine,
  world: World,
  { statement, writtenRows = [] }: Extract<Event, { kind: 'statement' }>,
): RowWrite[] {
  if (!isTableStatement(statement)) return [];
  const { table } = program.resolveTable(statement.table);
  if (!hasSparseIndexes(table)) return [];
  const stored = toRecord(getContents(world, layout.getRows(table.name)).entries);
  return writtenRows.map((row) => ({
    before: stored[getAddress(table, row)],
    after: statement.verb === 'delete' ? undefined : row,
  }));
}

function countEvents(machine: Machine, from: State, moves: readonly Move[]): FlowSample[] {
  const { program } = machine;
  const samples = new Map<number, FlowSample>();
  const uncommitted: Statement[] = [];
  const steps = moves.flatMap(({ events }, index) =>
    events.map((event) => ({ event, world: (moves[index - 1]?.state ?? from).world })),
  );
  for (const { event, world } of steps) {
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
    if (event.kind === 'commit') uncommitted.length = 0;
    if (event.kind === 'rollback')
      for (const statement of uncommitted.splice(0)) {
        const counts = sample.statements.get(statement);
        if (counts) sample.statements.set(statement, { ...counts, isRolledBack: true });
      }
    if (event.kind !== 'statement' || event.statement.verb === 'if') continue;
    if (event.isFound && findTransaction(sample.flow.statements, event.statement))
      uncommitted.push(event.statement);
    const counts: StatementCounts = sample.statements.get(event.statement) ?? {
      runs: 0,
      found: 0,
      isAfterReply: hasReplied,
      names: event.run.names,
      writes: [],
    };
    sample.statements.set(event.statement, {
      ...counts,
      runs: counts.runs + 1,
      found: counts.found + Number(event.isFound),
      writes: [...counts.writes, ...listRowWrites(machine, world, event)],
      ...(event.statement.verb === 'wait' &&
        event.values && { sleepSeconds: Math.max(counts.sleepSeconds ?? 0, Number(event.values.seconds)) }),
    });
  }
  return [...samples.values()];
}

/** A visit can resume a workflow that the setup started, so its work is the steps that would not have run anyway. */
function subtractSetupSteps(sample: FlowSample, setup: FlowSample | undefined): FlowSample[] {
  const statements = [...sample.statements].flatMap(([statement, counts]) => {
    const runs = counts.runs - (setup?.statements.get(statement)?.runs ?? 0);
    return runs > 0 ? [[statement, { ...counts, runs, found: Math.min(counts.found, runs) }] as const] : [];
  });
  if (statements.length === 0) return [];
  return [{ ...sample, triggers: Math.max(1, sample.triggers), statements: new Map(statements) }];
}

/** Keeps the share of a flow's runs that the visit added to those of the setup, if it added any. */
function subtractSetup(sample: FlowSample, setupFlows: readonly FlowSample[]): FlowSample[] {
  const setup = setupFlows.find(({ flow }) => flow === sample.flow);
  if (sample.flow.workflow) return subtractSetupSteps(sample, setup);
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

/** Every cache doubles the number of runs. Any further ones hit or miss as they do in a single visit. */
const MAX_SAMPLED_CACHES = 4;

/** Returns the state with the rows that a table has in another world, or with none. */
function replaceRows(
  { layout, worlds, program }: Machine,
  state: State,
  table: string,
  source?: World,
): State {
  const listEntries = (world: World) => getContents(world, layout.getRows(table)).entries;
  const removals = listEntries(state.world).map(({ cell }) => worlds.getEntry(cell, undefined));
  // In a service's memory, the rows must be there whichever instance gets the visit.
  const rows = copyToAllInstances(program.hosts, table, toRecord(source ? listEntries(source) : []));
  const additions = Object.entries(rows).map(([address, row]) =>
    worlds.getEntry(worlds.getCell(layout.getRows(table), address), row ?? undefined),
  );
  return { ...state, world: worlds.write(state.world, [...removals, ...additions]) };
}

/**
 * Runs a visit with its hand-filled caches empty, to see what it stores in them, and then with and without those rows.
 *
 * @param countVisit Returns the work of the moves, without that of the setup.
 */
function sampleCacheOutcomes(
  machine: Machine,
  start: State,
  countVisit: (moves: readonly Move[]) => FlowSample[],
): CacheOutcome[] | undefined {
  const caches = listManualCaches(machine.program.design);
  if (caches.length === 0) return undefined;
  const run = (state: State) => runUntilQuiet(machine, state, getEndTime(machine));
  const coldMoves = run(caches.reduce((state, { table }) => replaceRows(machine, state, table), start));
  const fills = caches.flatMap(({ table, writes }) => {
    const isFill = ({ events }: Move) =>
      events.some((event) => event.kind === 'statement' && writes.some((one) => one === event.statement));
    const world = coldMoves.findLast(isFill)?.state.world;
    return world ? { table, world } : [];
  });
  if (fills.length === 0) return undefined;
  let outcomes = [{ hits: new Map<string, boolean>(), state: start }];
  for (const { table, world } of uniqBy(fills, (fill) => fill.table).slice(0, MAX_SAMPLED_CACHES))
    outcomes = outcomes.flatMap(({ hits, state }) =>
      [false, true].map((isHit) => ({
        hits: new Map(hits).set(table, isHit),
        state: replaceRows(machine, state, table, isHit ? world : undefined),
      })),
    );
  return outcomes.map(({ hits, state }) => ({ hits, flows: countVisit(run(state)) }));
}

/**
 * Returns the average visit.
 *
 * @param missRates The share (0 to 1) of the lookups that miss each table. The default is 1.
 */
export function mixCacheOutcomes(
  outcomes: readonly CacheOutcome[],
  missRates: ReadonlyMap<string, number>,
): FlowSample[] {
  const mixed = new Map<Flow, FlowSample>();
  for (const { hits, flows } of outcomes) {
    const share = [...hits].reduce((product, [table, isHit]) => {
      const missRate = missRates.get(table) ?? 1;
      return product * (isHit ? 1 - missRate : missRate);
    }, 1);
    if (share === 0) continue;
    for (const { flow, triggers, rows, statements } of flows) {
      const sample: FlowSample = mixed.get(flow) ?? { flow, triggers: 0, rows: 0, statements: new Map() };
      mixed.set(flow, sample);
      sample.triggers += share * triggers;
      sample.rows += share * rows;
      for (const [statement, counts] of statements) {
        const { runs = 0, found = 0, writes = [] } = sample.statements.get(statement) ?? {};
        sample.statements.set(statement, {
          ...counts,
          runs: runs + share * counts.runs,
          found: found + share * counts.found,
          writes: [...writes, ...counts.writes],
        });
      }
    }
  }
  return [...mixed.values()];
}

/** @throws EndlessWorkError if the visit's work never finishes. */
export function sampleVisit(program: Program, traffic: Traffic, budget: SearchBudget): VisitSample {
  const machine = new Machine(program, traffic, budget, false);
  const prepared = getLastState(machine.initialState, runScripts(machine, machine.initialState, 'before'));
  const start = machine.startScripts(prepared, machine.environment.listScripts('clients'));
  const moves = runUntilQuiet(machine, start, getEndTime(machine));
  const end = getLastState(start, moves);
  // What the setup would have caused anyway, such as the expiry of its hold, is not the visit's work.
  const setupMoves = runUntilQuiet(machine, prepared, getEndTime(machine));
  const setupFlows = countEvents(machine, prepared, setupMoves);
  const countVisit = (visitMoves: readonly Move[]) =>
    countEvents(machine, start, visitMoves).flatMap((sample) => subtractSetup(sample, setupFlows));
  const ticks = uniqBy(machine.listTicks(end), ({ state }) => state.runs.at(-1)?.value.flow);
  const { replies } = machine.getHistory(end.world).observations;
  return {
    traffic,
    servedOperations: traffic.clients.flatMap(([client, ...requests]) =>
      requests.flatMap((request) => {
        const { operation, as = operation } = typeof request === 'string' ? { operation: request } : request;
        return replies[getReplyKey(client, as)]?.status === 'ok' ? operation : [];
      }),
    ),
    flows: countVisit(moves),
    cacheOutcomes: sampleCacheOutcomes(machine, start, countVisit),
    endlessTicks: ticks.map(({ state }) => countEvents(machine, state, finishRuns(machine, state))),
    rowHistories: new Map(
      program.design.tables.map(({ name }) => [
        name,
        listRowHistories(machine, name, start, moves, setupMoves),
      ]),
    ),
    endTime: machine.layout.getTime(end.world),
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
