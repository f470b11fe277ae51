/** Multiplies the sampled visits by the problem's rates and row counts, which gives the work of every statement. */

import { requireDefined } from '@quorum/util';
import { isEqual, maxBy, sum, sumBy, uniqBy } from 'es-toolkit';
import { findContract, getContract, needsConsensus } from '../catalog/contracts.ts';
import { type Catalog, getSize } from '../catalog/index.ts';
import { listCacheChain } from '../interpreter/caches.ts';
import type { Program } from '../interpreter/program.ts';
import {
  type AccessPath,
  type ColumnBound,
  findStatementPath,
  isGlobalIndex,
  listLookupColumns,
} from '../notation/access.ts';
import { findEnclosingLoop, findLoopQuery, listTransactionPaths } from '../notation/branches.ts';
import { findSequenceStore } from '../notation/ids.ts';
import type { Lineage } from '../notation/lineage.ts';
import { listAllCaches, listManualCaches, type ManualCache } from '../notation/manual-caches.ts';
import { isPartitioned, runsOnEveryInstance } from '../notation/memory.ts';
import { findStore, getComponent, getTable, hasCounter, listNewNames } from '../notation/names.ts';
import {
  type Cache,
  type Component,
  type Expression,
  type Flow,
  type FlowDesign,
  findLease,
  flattenStatements,
  getPartitionKey,
  isIncrement,
  isNull,
  isTableStatement,
  listAssignments,
  type Statement,
  type StatementOf,
  sendsNames,
  type Table,
  type TableStatement,
  toRowQuery,
} from '../notation/syntax.ts';
import type { CallSpecification, Traffic } from '../problem/specification.ts';
import {
  estimateMisses,
  getDistinctRate,
  getHottestShare,
  getPopularity,
  type Popularity,
  spreadOverKeys,
} from './popularity.ts';
import { RowEstimator } from './rows.ts';
import { type FlowSample, mixCacheOutcomes, type VisitSample } from './sample.ts';
import { type Access, countShards, getAccessCost } from './stores.ts';
import { findWideRead } from './wide-reads.ts';

export const GB = 1e9;

/** We assume that a row that the design deletes again, such as an outbox entry, lives this long. */
const TRANSIENT_ROW_SECONDS = 60;

/** After a timer or a batch, work happens at most once in an interval for each value of a key, however popular it is. */
interface Pace {
  /** The names that hold the key. */
  readonly key: readonly string[];
  readonly intervalSeconds: number;
}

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
  readonly localTables: readonly LocalTable[];
  readonly maxDatabaseReadsPerSecond?: number;
}

/** Returns the transaction that a statement is in. If that branches, it has the statements of its longest such path. */
function findLongestTransaction(flow: Flow, statement: Statement): StatementOf<'transaction'> | undefined {
  const paths = flattenStatements(flow.statements)
    .filter((one) => one.verb === 'transaction')
    .flatMap((one) => listTransactionPaths(one.statements).map((statements) => ({ ...one, statements })));
  return maxBy(
    paths.filter(({ statements }) => statements.includes(statement)),
    ({ statements }) => statements.length,
  );
}

/** Whether a statement can start a flow, or give its timer a row to pick up. */
export function canTrigger(statement: Statement, { trigger, forEachRow }: Flow): boolean {
  if (trigger.kind === 'message') return statement.verb === 'send' && statement.queue === trigger.queue;
  const table =
    trigger.kind === 'change' ? trigger.table : trigger.kind === 'timer' ? forEachRow?.table : undefined;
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

/** Lists the names that these columns are equal to. */
const listBoundNames = (bounds: readonly ColumnBound[]): string[] =>
  bounds.flatMap(({ values: [value, other] }) => (value?.kind === 'name' && !other ? value.name : []));

/** Whether a serializable transaction adds a row to those that a query has read, so that two with the same values conflict. */
const readsWhereItInserts = (
  transaction: StatementOf<'transaction'> | undefined,
  query: TableStatement,
  { isUnique, equalities }: AccessPath,
): boolean =>
  transaction?.isolation === 'serializable' &&
  query.verb === 'select' &&
  !isUnique &&
  equalities.length > 0 &&
  transaction.statements.some(
    (one) =>
      one.verb === 'insert' &&
      one.table === query.table &&
      equalities.every(({ column, values }) =>
        one.values.some(
          (given) => given.column === column && values.some((value) => isEqual(value, given.value)),
        ),
      ),
  );

interface LoopSize {
  /** How often the sample reached the loop. */
  readonly entries: number;
  /** How many real rows each row that the sample went through stands for. */
  readonly scale: number;
}

/**
 * A loop that the sample ran to its end goes through all the rows that the problem's figures give its query. One that
 * returned early has as many as it had there.
 *
 * @param listLengths The names of the query are changed to hold one value each.
 */
function sizeLoop(
  flow: Flow,
  loop: Statement,
  counts: FlowSample['statements'],
  listLengths: Map<string, number>,
): LoopSize {
  const query = requireDefined(findLoopQuery(flow.statements, loop), 'the query of a loop');
  const { runs = 0, found = 0 } = counts.get(loop) ?? {};
  const matched = Math.max(...query.outputs.map(({ name }) => listLengths.get(name) ?? 1));
  for (const { name } of query.outputs) listLengths.set(name, 1);
  const completions = runs - found;
  return {
    entries: counts.get(query)?.runs ?? 1,
    scale: found > 0 ? Math.max(1, (completions * matched) / found) : 1,
  };
}

/** Works out the demand of one kind of traffic. */
class TrafficEstimator {
  readonly #program: Program;
  readonly #lineage: Lineage;
  readonly #rows: RowEstimator;
  readonly #catalog: Catalog;
  readonly #traffic: Traffic;
  /** How long each `wait` outside a workflow sleeps. */
  readonly #sleepsMs = new Map<Statement, number>();
  readonly #invalidatedCaches = new Set<string>();
  /** For the statements that run only after a hand-filled cache has missed: that cache, and the keys that miss it. */
  readonly #misses = new Map<Statement, { cache: Cache; popularity: Popularity }>();

  constructor(program: Program, lineage: Lineage, rows: RowEstimator, catalog: Catalog, traffic: Traffic) {
    this.#program = program;
    this.#lineage = lineage;
    this.#rows = rows;
    this.#catalog = catalog;
    this.#traffic = traffic;
  }

  /** All the traffic of a moment goes to the current bucket, so a bucket spreads nothing. */
  #getColumnPopularity(table: string, columns: readonly string[]): Popularity {
    const origins = columns
      .filter((column) => !this.#lineage.findBucket(table, column))
      .flatMap((column) => this.#lineage.listColumnOrigins(table, column));
    return getPopularity(this.#program.specification, this.#traffic, origins);
  }

  #listNameOrigins(flow: Flow, name: string): string[] {
    return this.#lineage.listOrigins(flow, { kind: 'name', name });
  }

  #getNamePopularity(flow: Flow, names: readonly string[]): Popularity {
    const origins = names.flatMap((name) => this.#listNameOrigins(flow, name));
    return getPopularity(this.#program.specification, this.#traffic, origins);
  }

  /** Returns the most executions per second that can agree on some names. At a pace, they differ in the rest of its key. */
  #getPacedRate(flow: Flow, names: readonly string[], { pace }: Rate): number {
    if (!pace) return Infinity;
    const others = pace.key.filter((name) => !names.includes(name));
    const counts = others.map((name) => sumBy(this.#getNamePopularity(flow, [name]), ({ count }) => count));
    return counts.reduce((product, count) => product * count, 1) / pace.intervalSeconds;
  }

  /** Returns the executions per second that have the most popular value of some names. */
  #getHottestRate(flow: Flow, names: readonly string[], rate: Rate): number {
    return Math.min(
      rate.perSecond * getHottestShare(this.#getNamePopularity(flow, names)),
      this.#getPacedRate(flow, names, rate),
    );
  }

  /** A column can be looked up by another field than the one it holds, such as a reader's own posts by author. */
  #getHottestShareOfValues(flow: Flow, values: readonly Expression[]): number {
    const { specification } = this.#program;
    return Math.max(
      ...values.map((value) =>
        getHottestShare(getPopularity(specification, this.#traffic, this.#lineage.listOrigins(flow, value))),
      ),
    );
  }

  /** Returns the demand of a visit. Each hand-filled cache gets its hit rate from the lookups that the earlier ones leave. */
  estimateVisit({ flows, cacheOutcomes }: VisitSample, isIncluded: (flow: Flow) => boolean): FlowDemand[] {
    const missRates = new Map<string, number>();
    const estimate = () =>
      this.estimateFlows(
        (cacheOutcomes ? mixCacheOutcomes(cacheOutcomes, missRates) : flows).filter(({ flow }) =>
          isIncluded(flow),
        ),
        this.#traffic.perSecond,
      );
    let demands = estimate();
    for (const manual of cacheOutcomes ? listManualCaches(this.#program.design) : []) {
      const lookup = demands
        .flatMap(({ steps }) => steps)
        .find(({ statement }) => statement === manual.lookup);
      if (!lookup?.accesses[0] || missRates.has(manual.table) || this.#invalidatedCaches.has(manual.table))
        continue;
      const { missRate, missed } = this.#estimateManualMisses(manual, lookup.accesses[0]);
      missRates.set(manual.table, missRate);
      for (const statement of [...manual.loads, ...manual.writes])
        this.#misses.set(statement, { cache: manual.cache, popularity: missed });
      demands = estimate();
    }
    return demands;
  }

  /** Returns the share of the lookups that miss a hand-filled cache and any declared ones in front of it. */
  #estimateManualMisses({ lookup, cache }: ManualCache, { perSecond, keys, bytes, rowBytes }: Access) {
    let result = { missRate: 1, missed: spreadOverKeys(this.#getEntryPopularity(lookup), keys) };
    for (const one of [...listCacheChain(this.#program.design, lookup.table), cache]) {
      const entryBytes = one === cache ? Math.max(rowBytes, bytes / keys) : bytes / keys;
      const { missRate, missed } = this.#estimateMisses(
        one,
        result.missed,
        perSecond * keys * result.missRate,
        entryBytes,
      );
      result = { missRate: result.missRate * missRate, missed };
    }
    return result;
  }

  /** Returns how a read spreads over the entries of a cache. */
  #getEntryPopularity(statement: TableStatement): Popularity {
    const { name } = getTable(this.#program.design, statement.table);
    return (
      this.#misses.get(statement)?.popularity ??
      this.#getColumnPopularity(name, listLookupColumns(statement.where))
    );
  }

  /** Counts the instances that each have their own copy of a timer. */
  #countTimerCopies(flow: Flow): number {
    const { design } = this.#program;
    if (!runsOnEveryInstance(design, flow)) return 1;
    return getComponent(design, flow.service).size.instances ?? this.#catalog.localCopies;
  }

  /** Counts the copies of a timer that can each find the same row. */
  #countRowCopies(flow: Flow): number {
    return isPartitioned(this.#program.design, flow.forEachRow?.table) ? 1 : this.#countTimerCopies(flow);
  }

  /** @param perSecond How many real executions per second one execution in the sample stands for. */
  estimateFlows(samples: readonly FlowSample[], perSecond: number): FlowDemand[] {
    for (const statement of samples.flatMap(({ statements }) => [...statements.keys()]))
      if (statement.verb === 'delete') this.#invalidatedCaches.add(statement.table);
    const weights = new Map<Statement, number>();
    const earlierSteps: StepDemand[] = [];
    return samples.map((sample) => {
      // A flow inherits the fan-out or the batching of the statement that triggered it.
      const causes = [...weights].filter(([statement]) => canTrigger(statement, sample.flow));
      const demand = this.#estimateFlow(
        sample,
        causes.length > 0 ? Math.max(...causes.map(([, weight]) => weight)) : perSecond,
        earlierSteps.filter(({ statement }) => canTrigger(statement, sample.flow)),
      );
      earlierSteps.push(...demand.steps);
      // What exceeds a flow's rate stays in its backlog, so the flows that it triggers are spared a spike.
      const passedShare = Math.min(1, (sample.flow.maxRunsPerSecond ?? Infinity) / demand.runsPerSecond);
      for (const { statement, perSecond: executions } of demand.steps)
        weights.set(statement, (passedShare * executions) / (sample.statements.get(statement)?.runs ?? 1));
      return demand;
    });
  }

  /** Returns the demand of a timer that has work in every period, and of the flows that it triggers. */
  estimateEndlessTick(samples: readonly FlowSample[]): FlowDemand[] {
    const { flow } = requireDefined(samples[0], 'the timer');
    const query = toRowQuery(flow);
    const rows = query ? this.#rows.estimate(query, this.#traffic, () => 1).matched : 1;
    const runs = rows * this.#countRowCopies(flow);
    return this.estimateFlows(samples, flow.trigger.kind === 'timer' ? runs / flow.trigger.periodSeconds : 0);
  }

  /** Returns the query with which a timer looks for rows, which runs in every period whether or not it finds any. */
  estimatePolling(flow: Flow): FlowDemand[] {
    const query = toRowQuery(flow);
    if (!query || flow.trigger.kind !== 'timer') return [];
    const perSecond = this.#countTimerCopies(flow) / flow.trigger.periodSeconds;
    const steps = [
      this.#estimateStep(
        flow,
        query,
        { perSecond, foundShare: 1, isBulk: false, isAfterReply: false },
        new Map(),
      ),
    ];
    return [
      {
        traffic: this.#traffic,
        flow,
        triggersPerSecond: perSecond,
        runsPerSecond: perSecond,
        serialRunsPerSecond: 0,
        routedRunsPerSecond: 0,
        isBulk: false,
        isPolling: true,
        steps,
      },
    ];
  }

  #estimateFlow(
    { flow, triggers, rows, statements }: FlowSample,
    weight: number,
    causes: readonly StepDemand[],
  ): FlowDemand {
    const { trigger, forEachRow, batchSeconds } = flow;
    const listLengths = new Map(
      Object.entries(this.#program.specification.fields).map(([name, { list }]) => [name, list?.length ?? 1]),
    );
    const copies = this.#countRowCopies(flow);
    let triggersPerSecond = triggers * weight;
    if (trigger.kind === 'timer' && forEachRow && weight <= this.#traffic.perSecond) {
      // A row that changes many times in one period is picked up once, even if a batch has combined some of the changes.
      const popularity = this.#getColumnPopularity(
        forEachRow.table,
        getTable(this.#program.design, forEachRow.table).key,
      );
      triggersPerSecond = Math.min(
        triggersPerSecond,
        copies *
          getDistinctRate(popularity, (triggers * this.#traffic.perSecond) / copies, trigger.periodSeconds),
      );
    }
    const pace = findPace(this.#program.design, flow, causes, copies);
    const query = trigger.kind === 'timer' ? undefined : toRowQuery(flow);
    const steps = query
      ? [
          this.#estimateStep(
            flow,
            query,
            { perSecond: triggersPerSecond, foundShare: 1, isBulk: false, isAfterReply: false },
            listLengths,
          ),
        ]
      : [];
    const rowsPerTrigger = !query
      ? 1
      : rows === 0
        ? 0
        : this.#rows.estimate(query, this.#traffic, (one) => countValues(listLengths, one)).matched;
    const runsPerSecond = triggersPerSecond * rowsPerTrigger;
    const isBulk = batchSeconds !== undefined || rowsPerTrigger > 1;
    for (const [statement, { sleepSeconds }] of statements)
      if (sleepSeconds !== undefined) this.#sleepsMs.set(statement, sleepSeconds * 1000);
    const loops = new Map<Statement | undefined, LoopSize>();
    for (const [statement, { runs, found, isAfterReply }] of statements) {
      if (statement.verb === 'loop') {
        loops.set(statement, sizeLoop(flow, statement, statements, listLengths));
        continue;
      }
      const loop = loops.get(findEnclosingLoop(flow.statements, statement));
      const executions = runs * (loop?.scale ?? 1);
      const perSecond = (runsPerSecond * executions) / (query ? rows : triggers);
      const usage = {
        perSecond,
        pace: loop ? undefined : pace,
        foundShare: found / runs,
        isBulk,
        isAfterReply,
      };
      const step = this.#estimateStep(flow, statement, usage, listLengths);
      steps.push(loop ? { ...step, repeats: executions / loop.entries } : step);
    }
    // A row changes only as often as it is written, which a batch may have reduced far more than the average.
    const maxChangesPerSecond =
      trigger.kind === 'change'
        ? sumBy(causes, ({ accesses }) => accesses[0]?.hottestRowPerSecond ?? 0)
        : Infinity;
    const orderedPerSecond = Math.min(
      this.#getHottestLaneRate(flow, { perSecond: triggersPerSecond, pace }),
      maxChangesPerSecond,
    );
    const getHottestRuns = (name: string | undefined) =>
      name ? this.#getHottestRate(flow, [name], { perSecond: runsPerSecond, pace }) : 0;
    const leasedPerSecond = getHottestRuns(findLease(flow)?.name);
    const routedRunsPerSecond = getHottestRuns(flow.routing?.name);
    return {
      traffic: this.#traffic,
      flow,
      triggersPerSecond,
      runsPerSecond,
      serialRunsPerSecond: Math.max(
        orderedPerSecond,
        leasedPerSecond,
        flow.routing?.isSerial ? routedRunsPerSecond : 0,
      ),
      routedRunsPerSecond,
      isBulk,
      steps,
    };
  }

  #getHottestLaneRate(flow: Flow, rate: Rate): number {
    const { design } = this.#program;
    const { trigger } = flow;
    if (trigger.kind === 'change')
      return (
        rate.perSecond *
        getHottestShare(this.#getColumnPopularity(trigger.table, getTable(design, trigger.table).key))
      );
    const key = trigger.kind === 'message' ? getComponent(design, trigger.queue).key : undefined;
    return key ? this.#getHottestRate(flow, key, rate) : 0;
  }

  /** @param listLengths The lengths of the names that hold lists. The statement's outputs are added. */
  #estimateStep(
    flow: Flow,
    statement: Statement,
    usage: Usage,
    listLengths: Map<string, number>,
  ): StepDemand {
    const { specification, design, flows } = this.#program;
    const { perSecond, isAfterReply } = usage;
    const step = {
      statement,
      perSecond,
      isAfterReply,
      accesses: [],
      transitions: listTransitions(flow, statement),
    };
    if (statement.verb === 'send') {
      const queue = getComponent(design, statement.queue);
      const receivers = flows.filter(
        ({ flow: receiver }) => sendsNames(statement) && canTrigger(statement, receiver),
      );
      const names = new Set(receivers.flatMap(({ instructions }) => [...(instructions[0]?.liveNames ?? [])]));
      const bytes = sumBy([...names], (name) =>
        this.#rows.getBytes(this.#lineage.listContents(flow, { kind: 'name', name })),
      );
      const hottestKeyPerSecond = queue.key ? this.#getHottestRate(flow, queue.key, usage) : 0;
      return {
        ...step,
        latencyMs:
          queue.type === 'local'
            ? 0
            : statement.command
              ? this.#catalog.roundTripMs
              : this.#catalog.sendLatencyMs,
        send: { queue, bytes, hottestKeyPerSecond },
        pace: usage.pace,
      };
    }
    if (statement.verb === 'call') {
      const call = requireDefined(specification.calls?.[statement.name], `the call ${statement.name}`);
      return { ...step, latencyMs: call.medianMs, call };
    }
    const sleepMs = this.#sleepsMs.get(statement);
    if (sleepMs !== undefined) return { ...step, latencyMs: sleepMs };
    if (statement.verb === 'compute') {
      for (const { name, value } of statement.results) listLengths.set(name, countValues(listLengths, value));
      const store = findSequenceStore(design, statement);
      if (!store) return { ...step, latencyMs: 0 };
      const access = toSequenceAccess(store, perSecond);
      return { ...step, latencyMs: getAccessCost(access, this.#catalog).latencyMs, accesses: [access] };
    }
    // The leases have no store of their own, so checking one costs only a round trip.
    if (!isTableStatement(statement) || !findStore(design, statement.table))
      return { ...step, latencyMs: this.#catalog.roundTripMs };

    const accesses = this.#listAccesses(flow, statement, usage, listLengths);
    const executions = accesses[0]?.perSecond ?? 0;
    const totalMs = sumBy(
      accesses,
      (access) => access.perSecond * getAccessCost(access, this.#catalog).latencyMs,
    );
    const latencyMs = executions > 0 ? totalMs / executions : 0;
    const pace = this.#findChangePace(flow, statement, usage);
    return { ...step, perSecond: executions, latencyMs, accesses, pace };
  }

  /** A row changes once in an interval if a batch combines its writes, or if its key includes that of the flow's pace. */
  #findChangePace(flow: Flow, statement: TableStatement, { pace }: Rate): Pace | undefined {
    const table = getTable(this.#program.design, statement.table);
    const { isUnique, equalities } = findStatementPath(table, statement);
    const isPaced = pace?.key.every((name) => listBoundNames(equalities).includes(name));
    const intervalSeconds = Math.max(flow.batchSeconds ?? 0, pace && isPaced ? pace.intervalSeconds : 0);
    return isUnique && intervalSeconds > 0 && !table.pieces ? { key: table.key, intervalSeconds } : undefined;
  }

  /** Counts the consumers that each collect a batch of their own with inserts for the same partition key. */
  #countCollectors({ trigger, service }: Flow, partitionNames: readonly string[]): number {
    const { design } = this.#program;
    const source = trigger.kind === 'message' ? getComponent(design, trigger.queue) : undefined;
    if (source?.key?.every((name) => partitionNames.includes(name))) return 1;
    return source?.type === 'stream'
      ? getSize(source, 'partitions')
      : (getComponent(design, service).size.instances ?? 1);
  }

  #listAccesses(
    flow: Flow,
    statement: TableStatement,
    usage: Usage,
    listLengths: Map<string, number>,
  ): Access[] {
    const { perSecond, foundShare, isBulk } = usage;
    const { design } = this.#program;
    const table = getTable(design, statement.table);
    const store = getComponent(design, table.store);
    const { path, keys, examined, matched } = this.#rows.estimate(statement, this.#traffic, (one) =>
      countValues(listLengths, one),
    );
    const outputs = 'outputs' in statement ? statement.outputs : [];
    for (const { name, aggregate } of outputs) listLengths.set(name, aggregate ? 1 : matched);

    const isWrite = statement.verb !== 'select';
    const isLocking = isWrite || statement.isForUpdate === true;
    const popularity = this.#getColumnPopularity(
      table.name,
      path.equalities.map(({ column }) => column),
    );
    const partitionKey = getPartitionKey(table);
    const hasSortKey = table.key.length > partitionKey.length;
    const partitionPopularity = this.#getColumnPopularity(table.name, partitionKey);
    const partitionShare = path.partition
      ? Math.min(
          getHottestShare(partitionPopularity),
          ...path.partition
            .filter(({ column }) => !this.#lineage.findBucket(table.name, column))
            .map(({ values }) => this.#getHottestShareOfValues(flow, values)),
        )
      : 0;
    const transaction = findLongestTransaction(flow, statement);
    // Each writer that skips locked rows gets a different row.
    const rowShare = readsWhereItInserts(transaction, statement, path)
      ? getHottestShare(popularity)
      : isLocking && !('skipsLocked' in statement && statement.skipsLocked)
        ? getHottestShare(this.#getColumnPopularity(table.name, table.key))
        : 0;
    // A counter can be split into pieces, and so can a partition with many rows. Any other row has to stay whole.
    const { pieces = 1 } = table;
    const rowPieces = isIncrement(statement) ? pieces : 1;
    const readPieces =
      isWrite || (path.isUnique && hasSortKey && !hasCounter(design, table.name)) ? 1 : pieces;

    const window = path.isUnique ? flow.batchSeconds : undefined;
    const executions = window ? getDistinctRate(popularity, perSecond, window) : perSecond;
    const partitionNames = listBoundNames(path.partition ?? []);
    const hottestRow = Math.min(
      perSecond * rowShare,
      this.#getPacedRate(flow, listBoundNames(path.equalities), usage),
      window ? 1 / window : Infinity,
    );
    // The writes that the hottest row is spared come off the hottest partition, which is taken to hold it.
    const sparedPerSecond = rowShare <= partitionShare ? perSecond * rowShare - hottestRow : 0;
    const rowPopularity = this.#getColumnPopularity(table.name, table.key.slice(partitionKey.length));
    const hottestPartition = Math.min(
      executions,
      perSecond * partitionShare - sparedPerSecond,
      this.#getPacedRate(flow, partitionNames, usage),
      window ? getDistinctRate(rowPopularity, perSecond, window) : Infinity,
    );
    // An insert with an `else` needs an answer of its own, so it cannot share a write with other rows.
    const sharesWrites = window && executions > 0 && statement.verb === 'insert' && !statement.exit;
    const rowsPerWrite = sharesWrites
      ? Math.max(1, executions / getDistinctRate(partitionPopularity, perSecond / pieces, window) / pieces)
      : 1;
    // The hottest partition has far more rows in a batch than the average one, but every consumer writes its own.
    const hottestRowsPerWrite = sharesWrites
      ? Math.max(1, (hottestPartition * window) / pieces / this.#countCollectors(flow, partitionNames))
      : 1;
    const rowBytes = this.#rows.getRowBytes(table);
    const resultRows = outputs.some(({ aggregate }) => aggregate) ? 1 : matched;
    const inTransaction = transaction?.statements.filter(isTableStatement);
    let access: Access = {
      store,
      table: table.name,
      source: table,
      isWrite,
      perSecond: executions,
      keys,
      rows: Math.max(examined, keys),
      shards: path.partition ? countVisited(countShards(store), keys) : countShards(store),
      rowBytes,
      bytes: isWrite
        ? rowBytes
        : resultRows *
          sumBy(outputs, ({ column }) =>
            this.#rows.getBytes(this.#lineage.listColumnContents(table.name, column ?? '')),
          ),
      hottestPartitionPerSecond: hottestPartition / (isWrite && hasSortKey ? pieces : rowPieces),
      hottestRowPerSecond: (hottestRow * foundShare) / rowPieces,
      laterStatements: inTransaction && inTransaction.length - 1 - inTransaction.indexOf(statement),
      lockedSleepMs: sumBy(
        transaction?.statements.slice(
          transaction.isolation ? 0 : transaction.statements.indexOf(statement),
        ) ?? [],
        (one) => this.#sleepsMs.get(one) ?? 0,
      ),
      earlierStatements: transaction?.isolation && inTransaction?.indexOf(statement),
      isBulk,
      rowsPerWrite,
      hottestRowsPerWrite,
      isConditional: isWrite && needsConsensus(design, table),
      isOnReplica: this.#program.laggingReads.has(statement) && getContract(store)?.lag?.reads !== 'all',
      indexKeyShares: this.#getIndexKeyShares(table, statement, path, foundShare),
      largestPartitionBytes:
        statement.verb === 'insert'
          ? (this.#rows.countPartitionRows(table, partitionShare, executions) * rowBytes) / pieces
          : undefined,
      indexes: table.indexes.length + table.uniqueKeys.length,
    };
    access = { ...access, wideRead: findWideRead(table, statement, path, access, this.#catalog) };
    const miss = this.#misses.get(statement);
    if (miss) access = limitToMisses(access, this.#countCopies(miss.cache) / miss.cache.ttlSeconds);
    const caches = listCacheChain(design, statement.table);
    if (isWrite && caches[0]) return [this.#toCacheAccess(caches[0], { ...access, bytes: 0 })];

    // A list that is empty in the sample has rows in reality, but a single row that is missing stays so.
    const isMissing = foundShare === 0 && matched <= keys;
    // A cache never hits if the read finds no row to store, or if the same visit invalidates it.
    const usedCaches = caches.map((cache) =>
      isMissing || this.#invalidatedCaches.has(cache.name) ? { ...cache, ttlSeconds: 0 } : cache,
    );
    const entryPopularity = this.#getEntryPopularity(statement);
    const accesses = this.#readThrough(
      usedCaches,
      access,
      spreadOverKeys(entryPopularity, keys),
      perSecond * getHottestShare(entryPopularity),
    );
    // A cache holds the combined result, so only a read that reaches the table visits all the pieces.
    return accesses.map((one) => (one.table === table.name ? visitPieces(one, readPieces) : one));
  }

  /** A global index has partitions of its own. A write reaches it if it adds, moves or removes the row's entry. */
  #getIndexKeyShares(
    table: Table,
    statement: TableStatement,
    path: AccessPath,
    foundShare: number,
  ): Record<string, number> {
    if (findContract(this.#program.design, table.name)?.lag?.reads !== 'global indexes') return {};
    const assignments = listAssignments(statement);
    const isUsed = (columns: readonly string[]) => {
      if (statement.verb === 'select') return columns === path.columns;
      if (statement.verb === 'update') return assignments.some(({ column }) => columns.includes(column));
      // An index is sparse, so it has no entry for a row that lacks one of its columns.
      const isSet = (one: string) =>
        assignments.some(({ column, value }) => column === one && !isNull(value));
      return statement.verb === 'delete' || columns.every(isSet);
    };
    const usedShare = (statement.verb === 'select' ? 1 : foundShare) / (table.pieces ?? 1);
    return Object.fromEntries(
      table.indexes
        .filter((index) => isGlobalIndex(table, index) && isUsed(index.key))
        .map((index) => [
          index.key.join(', '),
          usedShare * getHottestShare(this.#getColumnPopularity(table.name, getPartitionKey(index))),
        ]),
    );
  }

  #toCacheAccess(cache: Cache, access: Access): Access {
    const store = getComponent(this.#program.design, cache.store);
    return {
      ...access,
      store,
      table: cache.name,
      cache,
      wideRead: undefined,
      rows: access.keys,
      shards: countVisited(countShards(store), access.keys),
      hottestRowPerSecond: 0,
      indexes: 0,
    };
  }

  #getPlace(cache: Cache) {
    return getContract(getComponent(this.#program.design, cache.store))?.cache?.place ?? 'server';
  }

  /** Counts the copies of a cache, each of which has misses of its own. */
  #countCopies(cache: Cache): number {
    const { cdnEdges, localCopies } = this.#catalog;
    // An origin shield gathers the misses of all edges, so the origin sees only those of a single cache.
    const edges = getSize(getComponent(this.#program.design, cache.store), 'shield') > 0 ? 1 : cdnEdges;
    const copies = isPartitioned(this.#program.design, cache.name) ? 1 : localCopies;
    return { instance: copies, edge: edges, server: 1 }[this.#getPlace(cache)];
  }

  /** The caches in a store have equal shares of the memory that its other tables leave. */
  #estimateMisses(cache: Cache, popularity: Popularity, keysPerSecond: number, entryBytes: number) {
    const { design } = this.#program;
    const store = getComponent(design, cache.store);
    const caches = listAllCaches(design).filter((one) => one.store === store.name);
    const tableBytes = sumBy(design.tables, (table) =>
      table.store === store.name && !caches.some(({ name }) => name === table.name)
        ? this.#rows.getTableBytes(table)
        : 0,
    );
    // Instances that are routed to hold different entries, so their memory adds up.
    const host = this.#program.hosts.find(({ tables }) => tables.includes(cache.name));
    const owners = (isPartitioned(design, cache.name) && host?.service.size.instances) || 1;
    const memory = {
      edge: Infinity,
      instance: this.#catalog.localGb * owners * GB,
      server: getSize(store, 'gigabytes') * countShards(store) * GB - tableBytes,
    }[this.#getPlace(cache)];
    const maxEntries = memory / caches.length / (entryBytes + CACHE_ENTRY_BYTES);
    return estimateMisses(popularity, keysPerSecond / this.#countCopies(cache), cache.ttlSeconds, maxEntries);
  }

  /** Each cache passes its misses on to the next, and the last one to the table. */
  #readThrough(
    [cache, ...behind]: readonly Cache[],
    read: Access,
    popularity: Popularity,
    hottestPerSecond: number,
  ): Access[] {
    if (!cache) return [read];
    const { missRate, missed } = this.#estimateMisses(
      cache,
      popularity,
      read.perSecond * read.keys,
      read.bytes / read.keys,
    );
    const anyMiss = Math.max(1e-12, 1 - (1 - missRate) ** read.keys);
    const scale = missRate / anyMiss;
    const keys = Math.max(1, read.keys * scale);
    const hottestMisses = Math.min(hottestPerSecond, this.#countCopies(cache) / cache.ttlSeconds);
    const miss: Access = {
      ...read,
      perSecond: read.perSecond * anyMiss,
      // The most popular keys are the ones that hit.
      indexKeyShares: undefined,
      keys,
      rows: (read.rows * keys) / read.keys,
      bytes: (read.bytes * keys) / read.keys,
      shards: read.keys > 1 ? countVisited(countShards(read.store), keys) : read.shards,
      hottestPartitionPerSecond: Math.min(
        read.hottestPartitionPerSecond,
        read.perSecond * anyMiss,
        read.hottestPartitionPerSecond * (hottestMisses / hottestPerSecond),
      ),
    };
    const fill = this.#toCacheAccess(cache, { ...miss, isWrite: true });
    const lookup = this.#toCacheAccess(cache, {
      ...read,
      hitRate: 1 - missRate,
      hottestPartitionPerSecond: hottestPerSecond,
    });
    return [
      lookup,
      ...this.#readThrough(behind, miss, missed, hottestMisses),
      ...(this.#getPlace(cache) === 'server' ? [fill] : []),
    ];
  }
}

const CACHE_ENTRY_BYTES = 100;

interface Rate {
  readonly perSecond: number;
  readonly pace?: Pace;
}

interface Usage extends Rate {
  readonly foundShare: number;
  readonly isBulk: boolean;
  readonly isAfterReply: boolean;
}

/** A sequence takes no row lock and seldom writes to the log, so it costs about as much as a read of one hot key. */
const toSequenceAccess = (store: Component, perSecond: number): Access => ({
  store,
  table: 'nextval()',
  isWrite: false,
  perSecond,
  keys: 1,
  rows: 1,
  shards: 1,
  rowBytes: 8,
  bytes: 8,
  hottestPartitionPerSecond: perSecond,
  hottestRowPerSecond: 0,
  indexes: 0,
});

const countValues = (listLengths: ReadonlyMap<string, number>, expression: Expression) =>
  (expression.kind === 'name' && listLengths.get(expression.name)) || 1;

/** Returns the expected number of shards that this many random keys fall on. */
const countVisited = (shards: number, keys: number) => shards * (1 - (1 - 1 / shards) ** keys);

/** The most popular keys are the ones that hit, so each of them misses only when its entry expires. */
const limitToMisses = (access: Access, missesPerKeyPerSecond: number): Access => ({
  ...access,
  indexKeyShares: undefined,
  hottestPartitionPerSecond: Math.min(access.hottestPartitionPerSecond, missesPerKeyPerSecond),
  hottestRowPerSecond: Math.min(access.hottestRowPerSecond, missesPerKeyPerSecond),
});

function visitPieces(read: Access, pieces: number): Access {
  if (pieces === 1) return read;
  const keys = read.keys * pieces;
  const shards = Math.max(read.shards, countVisited(countShards(read.store), keys));
  return { ...read, keys, rows: Math.max(read.rows, keys), shards };
}

/** Limits the tables whose rows don't stay by the rate at which they arrive and the time for which they live. */
function findMaxRows(
  { specification, design }: Program,
  visits: readonly VisitSample[],
  flows: readonly FlowDemand[],
): Map<string, number> {
  const steps = flows.flatMap(({ traffic, steps: own }) => own.map((step) => ({ ...step, traffic })));
  const listUpdateTtls = (table: string, samples: readonly VisitSample[]) =>
    samples
      .flatMap((visit) => visit.flows.flatMap(({ statements }) => [...statements]))
      .flatMap(
        ([one, { found }]) =>
          (one.verb === 'update' && one.table === table && found > 0 && one.ttlSeconds) || [],
      );
  return new Map(
    design.tables.flatMap(({ name, initialRows, loadedFrom }) => {
      const isTransient = !visits.some(({ rowHistories }) =>
        rowHistories.get(name)?.some(({ final }) => final),
      );
      const counts = steps.flatMap(({ statement, perSecond, traffic }) => {
        if (statement.verb !== 'insert' || statement.table !== name) return [];
        // Only an update in the same visit is certain to give a new row its TTL, but any other can extend it.
        const ownVisits = visits.filter((visit) => visit.traffic === traffic);
        const firstSeconds =
          statement.ttlSeconds ??
          listUpdateTtls(name, ownVisits)[0] ??
          (isTransient ? TRANSIENT_ROW_SECONDS : Infinity);
        const seconds = Math.max(firstSeconds, ...listUpdateTtls(name, visits));
        // A peak doesn't last for more than an hour or so.
        return (perSecond * seconds) / (seconds > 3600 ? specification.peakToAverage : 1);
      });
      const total = sum(counts);
      return initialRows || loadedFrom || counts.length === 0 || !Number.isFinite(total)
        ? []
        : [[name, total] as const];
    }),
  );
}

/** A `delete` that names no key empties a whole cache, so its entries last only until the next one. */
function shortenFlushedCaches(program: Program, visits: readonly VisitSample[]): Program {
  const caches = program.design.caches.map((cache) => {
    const isFlush = (statement: Statement) =>
      statement.verb === 'delete' &&
      statement.table === cache.name &&
      listLookupColumns(statement.where).length === 0;
    const flushesPerSecond = sumBy(visits, ({ traffic, flows }) =>
      flows.some(({ statements }) => [...statements.keys()].some(isFlush)) ? traffic.perSecond : 0,
    );
    return { ...cache, ttlSeconds: Math.min(cache.ttlSeconds, 1 / flushesPerSecond) };
  });
  return { ...program, design: { ...program.design, caches } };
}

export function estimateDemand(
  program: Program,
  lineage: Lineage,
  visits: readonly VisitSample[],
  catalog: Catalog,
): Demand {
  const { specification, design } = program;
  const endlessTicks = uniqBy(
    visits.flatMap((visit) => visit.endlessTicks),
    (samples) => samples[0]?.flow,
  );
  const isEndless = (flow: Flow) => endlessTicks.some(([timer]) => timer?.flow === flow);

  function estimateFlows(rows: RowEstimator): FlowDemand[] {
    const createEstimator = (traffic: Traffic) =>
      new TrafficEstimator(shortenFlushedCaches(program, visits), lineage, rows, catalog, traffic);
    // A timer's own work belongs to no visit, so no visit's hot keys, ranges or deadline apply to it.
    const timers = createEstimator({ name: 'timers', perSecond: 0, clients: [] });
    return [
      ...visits.flatMap((visit) =>
        createEstimator(visit.traffic).estimateVisit(visit, (flow) => !isEndless(flow)),
      ),
      ...endlessTicks.flatMap((samples) => timers.estimateEndlessTick(samples)),
      ...design.flows.flatMap((flow) => timers.estimatePolling(flow)),
    ];
  }

  // The sizes of short-lived tables depend on the rates, and some rates on the sizes, so this takes two passes.
  const maxRows = findMaxRows(
    program,
    visits,
    estimateFlows(new RowEstimator(specification, design, lineage, visits)),
  );
  const rows = new RowEstimator(specification, design, lineage, visits, maxRows);
  // A cache evicts what doesn't fit, so it needs no room of its own.
  const cacheNames = listAllCaches(design).map(({ name }) => name);
  return {
    flows: estimateFlows(rows),
    maxDatabaseReadsPerSecond: specification.maxDatabaseReadsPerSecond,
    tableBytes: new Map(
      design.tables.map((table) => [
        table.name,
        cacheNames.includes(table.name) ? 0 : rows.getTableBytes(table),
      ]),
    ),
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
