/** Multiplies the sampled visits by the problem's rates and row counts, which gives the work of every statement. */

import { requireDefined } from '@quorum/util';
import { groupBy, memoize, sumBy, uniqBy } from 'es-toolkit';
import { isOrdered } from '../catalog/contracts.ts';
import type { Catalog } from '../catalog/index.ts';
import type { Program } from '../interpreter/program.ts';
import { findEnclosingLoop, findLoopQuery } from '../notation/branches.ts';
import { findSequenceStore } from '../notation/ids.ts';
import type { Lineage } from '../notation/lineage.ts';
import { listAllCaches, listManualCaches } from '../notation/manual-caches.ts';
import { isPartitioned, runsOnEveryInstance } from '../notation/memory.ts';
import { findStore, getComponent, getTable, listNewNames } from '../notation/names.ts';
import {
  findLease,
  flattenStatements,
  isTableStatement,
  sendsNames,
  toRowQuery,
} from '../notation/queries.ts';
import type {
  Component,
  Flow,
  FlowDesign,
  Statement,
  StatementOf,
  Table,
  TableStatement,
} from '../notation/syntax.ts';
import type { CallSpecification, Traffic } from '../problem/specification.ts';
import { estimateAccesses, findLongestTransaction, listBoundNames, type Usage } from './accesses.ts';
import { type CacheContext, estimateManualMisses, shortenFlushedCaches } from './caches.ts';
import { estimateDiskReads } from './disk.ts';
import { getColumnPopularity, getHottestRate, type Pace, type TrafficContext } from './hot-keys.ts';
import { countValues, type ListLengths, type Plan, planStatement } from './planner.ts';
import { getDistinctRate, getHottestShare } from './popularity.ts';
import { type Inflow, RowEstimator } from './rows.ts';
import { type FlowSample, mixCacheOutcomes, type VisitSample } from './sample.ts';
import { TableStatistics } from './statistics.ts';
import { type Access, getAccessCost } from './stores.ts';
import { listThrottles } from './throttles.ts';

/** The work of one statement for one kind of traffic. */
export interface StepDemand {
  /** The query of a `for each row` appears as a `select`. */
  readonly statement: Statement;
  /** The executions per second at the peak, after a batch has combined them. */
  readonly perSecond: number;
  /** The mean time that one execution takes when nothing is busy. */
  readonly latencyMs: number;
  readonly isAfterReply: boolean;
  /** How often a run that gets to it executes it, one after another, if it is in a loop. */
  readonly repeats?: number;
  /** What it asks of stores. A read through caches has an access for each level, and one for each fill. */
  readonly accesses: readonly Access[];
  readonly send?: { readonly queue: Component; readonly bytes: number; readonly hottestKeyPerSecond: number };
  readonly call?: CallSpecification;
  /** The workflows in which each execution makes a state transition. That time is not part of `latencyMs`, because no worker is busy in it. */
  readonly transitions?: readonly string[];
  /** The rows that it adds to its table per second. */
  readonly insertsPerSecond?: number;
  /** The pace of the messages or changes that it causes. */
  readonly pace?: Pace;
}

/** The work of one flow for one kind of traffic. */
export interface FlowDemand {
  readonly traffic: Traffic;
  readonly flow: Flow;
  /** How often the trigger fires per second at the peak. */
  readonly triggersPerSecond: number;
  /** The runs per second, which is more than that if `for each row` finds several rows. */
  readonly runsPerSecond: number;
  /** The runs per second that must wait for one another, because they have the most popular lease or ordering key. */
  readonly serialRunsPerSecond: number;
  /** The runs per second that go to one instance, because they have the most popular value of its routing key. */
  readonly routedRunsPerSecond: number;
  /** Its runs share requests to the stores, because they are batched or are the rows of a fan-out. */
  readonly isBulk: boolean;
  /** It is only the query with which a timer looks for rows. */
  readonly isPolling?: boolean;
  readonly steps: readonly StepDemand[];
}

/** A table in the memory of a service. */
interface LocalTable {
  readonly table: Table;
  readonly service: string;
  /** Each row is on one instance. Otherwise, any instance may come to hold every row. */
  readonly isPartitioned: boolean;
}

export interface Demand {
  /** A flow comes after the flows that trigger it. */
  readonly flows: readonly FlowDemand[];
  readonly tableBytes: ReadonlyMap<string, number>;
  /** For the tables that are as large as they are because nothing removes their rows, the days for which they grow. */
  readonly growthDays: ReadonlyMap<string, number | undefined>;
  readonly localTables: readonly LocalTable[];
  readonly maxDatabaseReadsPerSecond?: number;
}

/** Whether a statement can start a flow, or give its timer a row to pick up. */
export function canTrigger(statement: Statement, { trigger, forEachRow }: Flow): boolean {
  if (trigger.kind === 'message') return statement.verb === 'send' && statement.queue === trigger.queue;
  const table =
    trigger.kind === 'change' ? trigger.table : trigger.kind === 'timer' ? forEachRow?.table : undefined;
  if (statement.verb === 'delete')
    return trigger.kind === 'change' && trigger.hasDeletes === true && statement.table === table;
  if (statement.verb === 'update' && trigger.kind === 'change' && trigger.isInsertOnly) return false;
  return (statement.verb === 'insert' || statement.verb === 'update') && statement.table === table;
}

/** A step is a transition of its own workflow, and a command is one of its target. A transaction is one step. */
function listTransitions(flow: Flow, statement: Statement): string[] {
  const { workflow } = flow;
  const transaction = workflow && findLongestTransaction(flow, statement);
  const isContinuation = transaction?.statements
    .filter(isTableStatement)
    .slice(1)
    .some((later) => later === statement);
  return [
    ...(workflow && !isContinuation ? [workflow.name] : []),
    ...(statement.verb === 'send' && statement.command ? [statement.queue] : []),
  ];
}

/** A timer picks each row up once in a period, and another flow keeps the pace of the one statement that triggers it. */
function findPace(
  design: FlowDesign,
  flow: Flow,
  causes: readonly StepDemand[],
  timerCopies: number,
): Pace | undefined {
  const { trigger, forEachRow, statements } = flow;
  const pace =
    trigger.kind === 'timer'
      ? forEachRow && {
          key: getTable(design, forEachRow.table).key,
          intervalSeconds: trigger.periodSeconds / timerCopies,
        }
      : !forEachRow && causes.length === 1
        ? causes[0]?.pace
        : undefined;
  // A name that the flow reads anew can have the same value in every run.
  const isReplaced = flattenStatements(statements).some((one) =>
    listNewNames({ calls: {} }, one).some((name) => pace?.key.includes(name)),
  );
  return isReplaced ? undefined : pace;
}

/** A row changes once in an interval if a batch combines its writes, or if its key includes that of the flow's pace. */
function findChangePace(
  table: Table,
  { path }: Plan,
  { flow, pace }: Usage,
  transactionsPerBatch = 1,
): Pace | undefined {
  const isPaced = pace?.key.every((name) => listBoundNames(path.equalities).includes(name));
  const intervalSeconds = Math.max(
    (flow.batchSeconds ?? 0) / transactionsPerBatch,
    pace && isPaced ? pace.intervalSeconds : 0,
  );
  return path.isUnique && intervalSeconds > 0 && !table.pieces
    ? { key: table.key, intervalSeconds }
    : undefined;
}

/** A sequence takes no row lock and seldom writes to the log, so it costs about as much as a read of one hot key. */
const toSequenceAccess = (store: Component, perSecond: number): Access => ({
  store,
  table: 'nextval()',
  isWrite: false,
  perSecond,
  keys: 1,
  rows: 1,
  writtenRows: 0,
  shards: 1,
  rowBytes: 8,
  bytes: 8,
  hottestPartitionPerSecond: perSecond,
  hottestRowPerSecond: 0,
  indexes: 0,
});

/** Returns the rate of a statement's first access, and the mean time that all of them add up to. */
function sumAccesses(accesses: readonly Access[], catalog: Catalog) {
  const perSecond = accesses[0]?.perSecond ?? 0;
  const totalMs = sumBy(accesses, (access) => access.perSecond * getAccessCost(access, catalog).latencyMs);
  return { accesses, perSecond, latencyMs: perSecond > 0 ? totalMs / perSecond : 0 };
}

/** What sets one kind of statement apart. */
type StepEstimate = Partial<StepDemand> &
  Pick<StepDemand, 'latencyMs'> & {
    /** The lengths of the names that it sets. */
    readonly lengths?: readonly (readonly [name: string, length: number])[];
  };

function estimateSend(context: TrafficContext, statement: StatementOf<'send'>, usage: Usage): StepEstimate {
  const { program, lineage, rows, catalog } = context;
  const { flow, pace } = usage;
  const queue = getComponent(program.design, statement.queue);
  const receivers = program.flows.filter((one) => sendsNames(statement) && canTrigger(statement, one.flow));
  const names = new Set(receivers.flatMap(({ instructions }) => [...(instructions[0]?.liveNames ?? [])]));
  const bytes = sumBy([...names], (name) =>
    rows.getBytes(lineage.listContents(flow, { kind: 'name', name })),
  );
  const hottestKeyPerSecond = queue.key ? getHottestRate(context, flow, queue.key, usage) : 0;
  const remoteMs = statement.command ? catalog.roundTripMs : catalog.sendLatencyMs;
  return {
    latencyMs: queue.type === 'local' ? 0 : remoteMs,
    send: { queue, bytes, hottestKeyPerSecond },
    pace,
  };
}

/** A row is deleted only once, so a statement can't keep deleting more rows than arrive. */
function limitDeletion(
  { rows }: TrafficContext,
  statement: TableStatement,
  { perSecond }: Usage,
  plan: Plan,
): Plan {
  const insertRate = statement.verb === 'delete' && rows.getInsertRate(statement.table);
  if (!insertRate) return plan;
  const matched = Math.min(plan.matched, Math.max(plan.keys, insertRate / perSecond));
  return { ...plan, matched, examined: plan.examined - plan.matched + matched };
}

function estimateTableStatement(
  context: CacheContext,
  statement: TableStatement,
  usage: Usage,
): StepEstimate {
  const plan = limitDeletion(
    context,
    statement,
    usage,
    planStatement(context, usage.flow, statement, usage.listLengths),
  );
  const work = sumAccesses(estimateAccesses(context, statement, plan, usage), context.catalog);
  return {
    ...work,
    pace: findChangePace(
      getTable(context.program.design, statement.table),
      plan,
      usage,
      work.accesses[0]?.transactionsPerBatch,
    ),
    insertsPerSecond: statement.verb === 'insert' ? work.perSecond * plan.keys * usage.foundShare : 0,
    lengths: statement.outputs.map(({ name, aggregate }) => [name, aggregate ? 1 : plan.matched]),
  };
}

function estimateStatement(context: CacheContext, statement: Statement, usage: Usage): StepEstimate {
  const { program, catalog } = context;
  if (statement.verb === 'send') return estimateSend(context, statement, usage);
  if (statement.verb === 'call') {
    const call = requireDefined(program.specification.calls?.[statement.name], `the call ${statement.name}`);
    return { latencyMs: call.medianMs, call };
  }
  const { sleepSeconds } = usage.sampled.get(statement) ?? {};
  if (sleepSeconds !== undefined) return { latencyMs: sleepSeconds * 1000 };
  if (statement.verb === 'compute') {
    const store = findSequenceStore(program.design, statement);
    return {
      ...(store ? sumAccesses([toSequenceAccess(store, usage.perSecond)], catalog) : { latencyMs: 0 }),
      lengths: statement.results.map(({ name, value }) => [name, countValues(usage.listLengths, value)]),
    };
  }
  // The leases have no store of their own, so checking one costs only a round trip.
  return isTableStatement(statement) && findStore(program.design, statement.table)
    ? estimateTableStatement(context, statement, usage)
    : { latencyMs: catalog.roundTripMs };
}

/** Returns the work of a statement, and the lengths of the lists after it. */
function estimateStep(context: CacheContext, statement: Statement, usage: Usage) {
  const { flow, perSecond, isAfterReply } = usage;
  const { lengths = [], ...estimate } = estimateStatement(context, statement, usage);
  const transitions = listTransitions(flow, statement);
  const step: StepDemand = { statement, perSecond, isAfterReply, accesses: [], transitions, ...estimate };
  return { step, listLengths: new Map([...usage.listLengths, ...lengths]) };
}

/** Returns the work of the query of a `for each row`. */
const estimateRowQuery = (
  context: CacheContext,
  flow: Flow,
  query: TableStatement,
  perSecond: number,
  listLengths: ListLengths,
): StepDemand =>
  estimateStep(context, query, {
    flow,
    sampled: new Map(),
    listLengths,
    perSecond,
    foundShare: 1,
    isBulk: false,
    isAfterReply: false,
  }).step;

interface LoopSize {
  /** The names that have another value in each round. */
  readonly names: readonly string[];
  /** How often the sample reached the loop. */
  readonly entries: number;
  /** How many real rows each row that the sample went through stands for. */
  readonly scale: number;
}

/**
 * A loop that the sample ran to its end goes through all the rows that the problem's figures give its query. One that
 * returned early has as many as it had there. Inside it, the names of the query hold one value each.
 */
function sizeLoop(
  { flow, sampled, listLengths }: Pick<Usage, 'flow' | 'sampled' | 'listLengths'>,
  loop: Statement,
) {
  const query = requireDefined(findLoopQuery(flow.statements, loop), 'the query of a loop');
  const { runs = 0, found = 0 } = sampled.get(loop) ?? {};
  const matched = Math.max(...query.outputs.map(({ name }) => listLengths.get(name) ?? 1));
  const completions = runs - found;
  const size: LoopSize = {
    names: query.outputs.map(({ name }) => name),
    entries: sampled.get(query)?.runs ?? 1,
    scale: found > 0 ? Math.max(1, (completions * matched) / found) : 1,
  };
  return {
    size,
    listLengths: new Map([...listLengths, ...query.outputs.map(({ name }) => [name, 1] as const)]),
  };
}

/** @param run Its rate is the real executions per second that one execution in the sample stands for. */
function estimateSteps(context: CacheContext, run: Omit<Usage, 'foundShare' | 'isAfterReply'>): StepDemand[] {
  const steps: StepDemand[] = [];
  const loops = new Map<Statement | undefined, LoopSize>();
  const throttles = listThrottles(context, run);
  let { listLengths } = run;
  for (const [statement, { runs, found, isAfterReply }] of run.sampled) {
    if (statement.verb === 'loop') {
      const loop = sizeLoop({ ...run, listLengths }, statement);
      loops.set(statement, loop.size);
      listLengths = loop.listLengths;
      continue;
    }
    const loop = loops.get(findEnclosingLoop(run.flow.statements, statement));
    const executions = runs * (loop?.scale ?? 1);
    const throttle = throttles.find(({ guarded }) => guarded.includes(statement));
    const estimate = estimateStep(context, statement, {
      ...run,
      listLengths,
      perSecond: run.perSecond * executions * (throttle?.passedShare ?? 1),
      pace: loop ? undefined : (throttle?.pace ?? run.pace),
      loop: loop && { names: loop.names, rounds: executions / loop.entries },
      foundShare: found / runs,
      isAfterReply,
    });
    steps.push(loop ? { ...estimate.step, repeats: executions / loop.entries } : estimate.step);
    listLengths = estimate.listLengths;
  }
  return steps;
}

/** Counts the instances that each have their own copy of a timer. */
function countTimerCopies({ program: { design }, catalog }: TrafficContext, flow: Flow): number {
  if (!runsOnEveryInstance(design, flow)) return 1;
  return getComponent(design, flow.service).size.instances ?? catalog.localCopies;
}

/** Counts the copies of a timer that can each find the same row. */
const countRowCopies = (context: TrafficContext, flow: Flow): number =>
  isPartitioned(context.program.design, flow.forEachRow?.table) ? 1 : countTimerCopies(context, flow);

const getKeyPopularity = (context: TrafficContext, table: string) =>
  getColumnPopularity(context, table, getTable(context.program.design, table).key);

/** A row that changes many times in one period is picked up once, even if a batch has combined some of the changes. */
function getTriggerRate(context: TrafficContext, { flow, triggers }: FlowSample, weight: number): number {
  const { trigger, forEachRow } = flow;
  const { perSecond } = context.traffic;
  if (trigger.kind !== 'timer' || !forEachRow || weight > perSecond) return triggers * weight;
  const copies = countRowCopies(context, flow);
  const popularity = getKeyPopularity(context, forEachRow.table);
  const rowsPerSecond = getDistinctRate(popularity, (triggers * perSecond) / copies, trigger.periodSeconds);
  return Math.min(triggers * weight, copies * rowsPerSecond);
}

/** Returns the triggers per second that come in order, because they are for the same row or have the same key. */
function getOrderedRate(
  context: TrafficContext,
  flow: Flow,
  causes: readonly StepDemand[],
  rate: Pick<Usage, 'perSecond' | 'pace'>,
): number {
  const { trigger } = flow;
  if (!isOrdered(context.program.design, flow)) return 0;
  if (trigger.kind === 'change')
    // A row changes only as often as it is written, which a batch may have reduced far more than the average.
    return Math.min(
      rate.perSecond * getHottestShare(getKeyPopularity(context, trigger.table)),
      sumBy(causes, ({ accesses }) => accesses[0]?.hottestRowPerSecond ?? 0),
    );
  const key =
    trigger.kind === 'message' ? getComponent(context.program.design, trigger.queue).key : undefined;
  return key ? getHottestRate(context, flow, key, rate) : 0;
}

/** @param weight How many real executions per second one execution in the sample stands for. */
function estimateFlow(
  context: CacheContext,
  sample: FlowSample,
  weight: number,
  causes: readonly StepDemand[],
): FlowDemand {
  const { program, traffic } = context;
  const { flow, triggers, rows, statements: sampled } = sample;
  const listLengths = new Map(
    Object.entries(program.specification.fields).map(([name, { list }]) => [name, list?.length ?? 1]),
  );
  const triggersPerSecond = getTriggerRate(context, sample, weight);
  const pace = findPace(program.design, flow, causes, countRowCopies(context, flow));
  const query = flow.trigger.kind === 'timer' ? undefined : toRowQuery(flow);
  const rowsPerTrigger = query ? rows && planStatement(context, flow, query, listLengths).matched : 1;
  const runsPerSecond = triggersPerSecond * rowsPerTrigger;
  const isBulk = flow.batchSeconds !== undefined || rowsPerTrigger > 1;
  const perSecond = runsPerSecond / (query ? rows : triggers);
  const getHottestRuns = (name: string | undefined) =>
    name ? getHottestRate(context, flow, [name], { perSecond: runsPerSecond, pace }) : 0;
  const routedRunsPerSecond = getHottestRuns(flow.routing?.name);
  return {
    traffic,
    flow,
    triggersPerSecond,
    runsPerSecond,
    serialRunsPerSecond: Math.max(
      getOrderedRate(context, flow, causes, { perSecond: triggersPerSecond, pace }),
      getHottestRuns(findLease(flow)?.name),
      flow.routing?.isSerial ? routedRunsPerSecond : 0,
    ),
    routedRunsPerSecond,
    isBulk,
    steps: [
      ...(query ? [estimateRowQuery(context, flow, query, triggersPerSecond, listLengths)] : []),
      ...estimateSteps(context, { flow, sampled, listLengths, perSecond, pace, isBulk }),
    ],
  };
}

/** @param perSecond How many real executions per second one execution of the first flow stands for. */
function estimateFlows(
  context: CacheContext,
  samples: readonly FlowSample[],
  perSecond: number,
): FlowDemand[] {
  const weights = new Map<Statement, number>();
  const demands: FlowDemand[] = [];
  for (const sample of samples) {
    // A flow inherits the fan-out or the batching of the statement that triggered it.
    const causes = demands
      .flatMap(({ steps }) => steps)
      .filter((one) => canTrigger(one.statement, sample.flow));
    const inherited = causes.map(({ statement }) => weights.get(statement) ?? 0);
    const demand = estimateFlow(context, sample, causes[0] ? Math.max(...inherited) : perSecond, causes);
    // What exceeds a flow's rate stays in its backlog, so the flows that it triggers are spared a spike.
    const passedShare = Math.min(1, (sample.flow.maxRunsPerSecond ?? Infinity) / demand.runsPerSecond);
    for (const { statement, perSecond: executions } of demand.steps)
      weights.set(statement, (passedShare * executions) / (sample.statements.get(statement)?.runs ?? 1));
    demands.push(demand);
  }
  return demands;
}

function createCacheContext(context: TrafficContext, samples: readonly FlowSample[]): CacheContext {
  const deletes = samples
    .flatMap(({ statements }) => [...statements.keys()])
    .filter((one) => one.verb === 'delete');
  return { ...context, invalidatedCaches: new Set(deletes.map(({ table }) => table)), misses: new Map() };
}

/** Returns the demand of a visit. Each hand-filled cache gets its hit rate from the lookups that the earlier ones leave. */
function estimateVisit(
  given: TrafficContext,
  { flows, cacheOutcomes }: VisitSample,
  isIncluded: (flow: Flow) => boolean,
): FlowDemand[] {
  const missRates = new Map<string, number>();
  const mixSamples = () =>
    (cacheOutcomes ? mixCacheOutcomes(cacheOutcomes, missRates) : flows).filter(({ flow }) =>
      isIncluded(flow),
    );
  let context = createCacheContext(given, mixSamples());
  let demands = estimateFlows(context, mixSamples(), given.traffic.perSecond);
  for (const manual of cacheOutcomes ? listManualCaches(given.program.design) : []) {
    const lookup = demands.flatMap(({ steps }) => steps).find(({ statement }) => statement === manual.lookup);
    if (!lookup?.accesses[0] || missRates.has(manual.table) || context.invalidatedCaches.has(manual.table))
      continue;
    const { missRate, missed } = estimateManualMisses(context, manual, lookup.accesses[0]);
    const miss = { cache: manual.cache, popularity: missed };
    const misses = [...manual.loads, ...manual.writes].map((statement) => [statement, miss] as const);
    missRates.set(manual.table, missRate);
    context = { ...context, misses: new Map([...context.misses, ...misses]) };
    demands = estimateFlows(context, mixSamples(), given.traffic.perSecond);
  }
  return demands;
}

/** Returns the demand of a timer that has work in every period, and of the flows that it triggers. */
function estimateEndlessTick(context: TrafficContext, samples: readonly FlowSample[]): FlowDemand[] {
  const { flow } = requireDefined(samples[0], 'the timer');
  const query = toRowQuery(flow);
  const runs =
    (query ? planStatement(context, flow, query, new Map()).matched : 1) * countRowCopies(context, flow);
  const perSecond = flow.trigger.kind === 'timer' ? runs / flow.trigger.periodSeconds : 0;
  return estimateFlows(createCacheContext(context, samples), samples, perSecond);
}

/** Returns the query with which a timer looks for rows, which runs in every period whether or not it finds any. */
function estimatePolling(context: TrafficContext, flow: Flow): FlowDemand[] {
  const query = toRowQuery(flow);
  if (!query || flow.trigger.kind !== 'timer') return [];
  const perSecond = countTimerCopies(context, flow) / flow.trigger.periodSeconds;
  return [
    {
      traffic: context.traffic,
      flow,
      triggersPerSecond: perSecond,
      runsPerSecond: perSecond,
      serialRunsPerSecond: 0,
      routedRunsPerSecond: 0,
      isBulk: false,
      isPolling: true,
      steps: [estimateRowQuery(createCacheContext(context, []), flow, query, perSecond, new Map())],
    },
  ];
}

function estimateAllFlows(
  context: Omit<TrafficContext, 'traffic'>,
  visits: readonly VisitSample[],
): FlowDemand[] {
  const endlessTicks = uniqBy(
    visits.flatMap((visit) => visit.endlessTicks),
    (samples) => samples[0]?.flow,
  );
  const isOfVisit = (flow: Flow) => !endlessTicks.some(([timer]) => timer?.flow === flow);
  // A timer's own work belongs to no visit, so no visit's hot keys, ranges or deadline apply to it.
  const timers = { ...context, traffic: { name: 'timers', perSecond: 0, clients: [] } };
  return [
    ...visits.flatMap((visit) => estimateVisit({ ...context, traffic: visit.traffic }, visit, isOfVisit)),
    ...endlessTicks.flatMap((samples) => estimateEndlessTick(timers, samples)),
    ...context.program.design.flows.flatMap((flow) => estimatePolling(timers, flow)),
  ];
}

const listInflows = (flows: readonly FlowDemand[]): Inflow[] =>
  flows.flatMap(({ traffic, steps }) =>
    steps.flatMap(({ statement, insertsPerSecond: perSecond }) =>
      perSecond && statement.verb === 'insert' ? { table: statement.table, traffic, perSecond } : [],
    ),
  );

/** All the statements on a database share its memory, so their reads from disk are known only once all of them are. */
function addDiskReads(
  flows: readonly FlowDemand[],
  tableBytes: Demand['tableBytes'],
  catalog: Catalog,
): FlowDemand[] {
  const visits = Object.values(groupBy(flows, ({ traffic }) => traffic.name)).map((own) =>
    own.flatMap(({ steps }) => steps.flatMap(({ accesses }) => accesses)),
  );
  const diskReads = estimateDiskReads(visits, tableBytes, catalog);
  function addToStep(step: StepDemand): StepDemand {
    if (!step.accesses.some((access) => diskReads.has(access))) return step;
    const accesses = step.accesses.map((access) => ({ ...access, diskReads: diskReads.get(access) }));
    return { ...step, ...sumAccesses(accesses, catalog) };
  }
  return flows.map((flow) => ({ ...flow, steps: flow.steps.map(addToStep) }));
}

export function estimateDemand(
  program: Program,
  lineage: Lineage,
  visits: readonly VisitSample[],
  catalog: Catalog,
): Demand {
  const { specification, design } = program;
  const context = { program: shortenFlushedCaches(program, visits), lineage, catalog };
  const getStatistics = memoize(
    (table: Table) => new TableStatistics(specification, design, lineage, table, visits),
  );
  // The sizes of the tables depend on the rates, and some rates on the sizes, so this takes two passes.
  const stated = new RowEstimator(specification, design, lineage, getStatistics);
  const inflows = listInflows(estimateAllFlows({ ...context, rows: stated }, visits));
  const rows = new RowEstimator(specification, design, lineage, getStatistics, inflows);
  // A cache evicts what doesn't fit, so it needs no room of its own.
  const tables = design.tables.filter(
    (table) => !listAllCaches(design).some(({ name }) => name === table.name),
  );
  const tableBytes = new Map(tables.map((table) => [table.name, rows.getTableBytes(table)]));
  return {
    flows: addDiskReads(estimateAllFlows({ ...context, rows }, visits), tableBytes, catalog),
    maxDatabaseReadsPerSecond: specification.maxDatabaseReadsPerSecond,
    tableBytes,
    growthDays: new Map(tables.map((table) => [table.name, rows.getSize(table).growthDays])),
    localTables: program.hosts.flatMap(({ service, tables }) =>
      tables.map((name) => ({
        table: getTable(design, name),
        service: service.name,
        isPartitioned: isPartitioned(design, name),
      })),
    ),
  };
}

/** Returns how long one run keeps its thread, its lease or its place in an ordered queue, in milliseconds. */
export function getRunDurationMs({ steps, runsPerSecond, isBulk }: FlowDemand, catalog: Catalog): number {
  // The runs of a batch share their round trips, which leaves each only its part of the stores' work. Calls and sleeps are not batched.
  const getMs = (step: StepDemand) =>
    isBulk && !step.call && step.statement.verb !== 'wait'
      ? sumBy(step.accesses, (access) => getAccessCost(access, catalog).cpuMs)
      : step.latencyMs;
  return runsPerSecond > 0 ? sumBy(steps, (step) => step.perSecond * getMs(step)) / runsPerSecond : 0;
}
