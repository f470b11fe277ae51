/** Executes one atomic step of one run, and describes it for a counterexample. */

import { getElementOrThrow, requireDefined } from '@quorum/util';

import { isEqual, omit, pick, zip } from 'es-toolkit';
import { findContract, type WriteLoss } from '../catalog/contracts.ts';
import { getSize } from '../catalog/index.ts';
import { findStatementPath } from '../notation/access.ts';
import { formatExpression } from '../notation/format.ts';
import { findSequenceStore } from '../notation/ids.ts';
import { findCache, findStore, getComponent, getTable, isOrdered, listColumns } from '../notation/names.ts';
import {
  type Cache,
  type Component,
  type Flow,
  type FlowDesign,
  findLease,
  findRefusingKey,
  findWorkflow,
  getKeyId,
  type IdExpression,
  isTableStatement,
  LEASES_TABLE,
  RETRY_STATUS,
  receivesFrom,
  type Statement,
  type StatementOf,
  type Table,
  type TableStatement,
} from '../notation/syntax.ts';
import {
  CLIENT_SUFFIX,
  getReplyKey,
  type History,
  NO_REPLY,
  type Reply,
  type ThirdPartyCall,
} from '../problem/history.ts';
import type { Fields, Value } from '../problem/specification.ts';
import { TIMING } from '../problem/timing.ts';
import type { WorldAccess } from './access.ts';
import type { CallLog, Environment } from './environment.ts';
import { IdGenerator, isFromSequence } from './ids.ts';
import { findRoute, getOtherInstance, placeOnInstance, restrictToInstance } from './instances.ts';
import { END, type Instruction, type Placement } from './instruction.ts';
import { Snapshots } from './isolation.ts';
import {
  type CacheEntry,
  type DelayCause,
  GENERATION,
  type LastWrite,
  type RowChanges,
  type RowWrite,
  type WorldLayout,
} from './layout.ts';
import { getInstruction, type Program } from './program.ts';
import { normalizeRun, type Run } from './state.ts';
import {
  assumeLatestFill,
  createCacheEntry,
  executeStatement,
  getAddress,
  getEntryId,
  getTableName,
  type Interruption,
  isInvalidated,
  listAwaitedRows,
  listCacheChain,
  listRows,
  readOutputs,
  type StatementResult,
  toStoreScope,
  type View,
} from './storage.ts';
import { CLOCK_TICK_SECONDS, evaluate, FOUND, isTrue, nameHash, type Scope, toSingle } from './values.ts';
import { abandonAttempt, Execution, findWait } from './workflows.ts';
import type { Part } from './world.ts';

export const RETRY_DELAY_SECONDS = 1;

export type RunFault =
  | 'duplicate'
  | 'crash and retry'
  | 'crash'
  | 'time out and retry'
  | 'time out'
  | 'lose lease';

/** Something that happened. `run` is the run as it was before the step. */
export type Event =
  | {
      readonly kind: 'time';
      readonly seconds: number;
      /** Why work was held up meanwhile, and whether that work was a flow's, replication or both. */
      readonly delay?: {
        readonly cause: DelayCause;
        readonly holdsWork: boolean;
        readonly holdsReplication: boolean;
      };
    }
  | { readonly kind: WriteLoss; readonly store: Component }
  | {
      readonly kind: 'instance crash';
      readonly service: Component;
      readonly instance: number;
      /** The runs that it had, including the messages that waited in its memory. */
      readonly runs: readonly Run[];
      /** Whether the clients that were waiting for it send their requests again. */
      readonly isRetried: boolean;
    }
  /** `instance` is the new owner of `value`. */
  | {
      readonly kind: 'rebalance';
      readonly service: Component;
      readonly instance: number;
      readonly value: string;
    }
  | ({ readonly run: Run } & (
      | {
          readonly kind:
            | RunFault
            | 'tick'
            | 'start'
            | 'slow clock'
            | 'commit'
            | 'deadlock'
            | 'acquire lease'
            | 'retry'
            | 'schedule'
            | 'cancel'
            | 'cancel in flight';
        }
      /** After a serialization failure, the transaction starts again. `at` is where that happened, unless it was the commit. */
      | { readonly kind: 'rollback'; readonly isAborted?: true; readonly at?: Statement }
      | { readonly kind: 'for each row'; readonly rows: readonly Fields[] }
      /** The run's next code will be this one, which exists already. */
      | { readonly kind: 'collision'; readonly code: string }
      /** The values are keyed by the text of their functions. */
      | { readonly kind: 'generate ids'; readonly statement: Statement; readonly values: Fields }
      | { readonly kind: 'wait'; readonly statement: TableStatement }
      | {
          readonly kind: 'fill cache';
          readonly statement: StatementOf<'select'>;
          readonly isRefused: boolean;
        }
      | { readonly kind: 'reply'; readonly statement: Statement; readonly reply: Reply }
      | {
          readonly kind: 'statement';
          readonly statement: Statement;
          /** A row matched, the call was accepted or the `if` was true. */
          readonly isFound: boolean;
          /** The values that were read or written. */
          readonly values?: Fields;
          /** The constraint that refused the write with an error. */
          readonly violation?: string;
          /** The columns of the key on which a write collided with another row. */
          readonly refusedBy?: readonly string[];
          readonly note?:
            | 'cache hit'
            | 'outdated cache hit'
            | 'stale'
            | 'snapshot'
            | 'repeated'
            | 'ignored'
            | 'incomplete'
            | 'older timestamp';
        }
    ));

/** Returns the client on whose behalf a run works, if its names belong to just one. */
export function findClient({ request, start }: Run): string | undefined {
  const letters = new Set(
    Array.from(
      (request?.script ?? JSON.stringify(start.names)).matchAll(CLIENT_SUFFIX),
      ([, letter]) => letter,
    ),
  );
  return letters.size === 1 ? [...letters][0] : undefined;
}

/**
 * Other keys share a key's partition of the log, so its offsets are far apart. They must stay well below `START_TIME`, or
 * the clock would take them for times.
 */
const OFFSET_GAP = 1_000_000;

/** The names always come in the instruction's order, so that equal runs have equal JSON. */
function keepLiveNames(known: Fields, { liveNames }: Instruction): Fields {
  const names: Record<string, Value> = {};
  for (const name of liveNames) if (Object.hasOwn(known, name)) names[name] = known[name] ?? null;
  return names;
}

export function createRun(program: Program, flow: number, known: Fields, next = 0): Run {
  const names = keepLiveNames(known, getInstruction(program, { flow, next }));
  return { flow, next, names, start: { next, names } };
}

/** Returns the run that answers a request, or undefined if the script has ended or the design has no flow for it. */
export function createRequestRun(
  program: Program,
  environment: Environment,
  position: NonNullable<Run['request']>,
  findReply?: (key: string) => Reply | undefined,
  previousReply: readonly Value[] = [],
): Run | undefined {
  const request = environment.findRequest(position);
  const flow = program.flows.findIndex(
    ({ flow: { trigger } }) => trigger.kind === 'operation' && trigger.operation === request?.operation,
  );
  if (!request || flow === -1) return undefined;
  const getReply = (name: string) => findReply?.(getReplyKey(request.client, name))?.values ?? [];
  const fields = {
    ...environment.getFields(request.client),
    ...(typeof request.fields === 'function' ? request.fields(previousReply, getReply) : request.fields),
  };
  const { fields: given } = requireDefined(
    program.specification.operations[request.operation],
    `the operation ${request.operation}`,
  );
  return { ...createRun(program, flow, pick(fields, given)), request: position };
}

const restart = ({ flow, start, request, lane, tick }: Run): Run => ({
  flow,
  ...start,
  start,
  request,
  lane,
  tick,
});

/** What stays the same for all the steps of a search. */
export interface StepContext {
  readonly program: Program;
  readonly environment: Environment;
  readonly layout: WorldLayout;
}

/** A step in progress. All that it does to the world goes through the access that it was given. */
export class Step implements Scope, CallLog {
  /** The runs that take the acting run's place: itself unless it has ended, and those that it started. */
  readonly runs: Run[] = [];
  readonly events: Event[] = [];
  /** The step made a read that could also have returned older rows. */
  couldBeStale = false;
  readonly world: WorldAccess;
  readonly #program: Program;
  readonly #environment: Environment;
  readonly #layout: WorldLayout;
  readonly #before: Run;
  readonly #flow: Flow;
  readonly #placement: Placement | undefined;
  readonly #run: { -readonly [Key in keyof Run]: Run[Key] };
  readonly #ids: IdGenerator;
  #isStale = false;
  /** The statement in progress reads a clock that is behind. */
  #isClockSlow = false;
  /** A condition has failed in a transaction that this cancels. Such a transaction begins and ends within one step. */
  #isCanceled = false;

  constructor({ program, environment, layout }: StepContext, world: WorldAccess, run: Run) {
    this.#program = program;
    this.#environment = environment;
    this.#layout = layout;
    this.world = world;
    this.#ids = new IdGenerator(world, layout);
    this.#before = run;
    this.#run = normalizeRun(run);
    const { flow, placement } = getElementOrThrow(program.flows, run.flow);
    this.#flow = flow;
    this.#placement = placement;
  }

  get trueTime(): number {
    return this.world.get(this.#layout.clock) ?? 0;
  }

  get now(): number {
    return this.trueTime - (this.#isClockSlow ? TIMING.clockSkewSeconds : 0);
  }

  /** A call that was slow began on time. */
  get callStartTime(): number {
    const delay = this.#before.isHeldUp && this.world.get(this.#layout.delays, 'slow work');
    return this.trueTime - (delay?.seconds ?? 0);
  }

  get names(): Fields {
    return this.#run.names;
  }

  generateId(id: IdExpression, inputs: readonly Value[]): Value {
    const instruction = getInstruction(this.#program, this.#run);
    const name = instruction.kind === 'statement' ? instruction.earlyIds?.get(id) : undefined;
    if (name) return this.names[name] ?? null;
    switch (id.kind) {
      case 'uuid':
        return this.#ids.createOpaqueId('uuid', findClient(this.#run));
      case 'random':
        return this.#ids.resolveCode(
          this.#ids.createOpaqueId('random', findClient(this.#run)),
          id.length,
          false,
        );
      case 'hash':
        return this.#ids.resolveCode(nameHash(inputs, id.length), id.length, true);
      case 'nextval':
        return 'statement' in instruction
          ? this.#ids.advanceSequence(`${id.sequence ?? ''} in ${this.#findShard(instruction.statement)}`)
          : null;
      default:
        return this.#ids.createTimeOrderedId(
          this.trueTime - (this.#run.hasSlowClock ? TIMING.clockSkewSeconds : 0),
        );
    }
  }

  /** Names the server whose sequence a statement uses. In a sharded store, any two partitions can be on different ones. */
  #findShard(statement: Statement): string {
    const { design } = this.#program;
    const store = requireDefined(findSequenceStore(design, statement), 'the store of a sequence');
    if (!isTableStatement(statement) || getSize(store, 'shards') <= 1) return store.name;
    const { partition } = findStatementPath(getTable(design, statement.table), statement);
    const scope = { now: this.now, names: this.names };
    return `${store.name} ${partition?.flatMap(({ values }) => values).map((value) => evaluate(value, scope))}`;
  }

  /** Gives names to values. A timer that finds no work takes its IDs back, or each of its ticks would be a new state. */
  #compute(results: StatementOf<'compute'>['results']) {
    const earlierCount = this.#ids.draws.length;
    const values = Object.fromEntries(results.map(({ name, value }) => [name, evaluate(value, this)]));
    this.#run.names = { ...this.#run.names, ...values };
    const draws = this.#ids.draws.slice(earlierCount);
    if (this.#flow.trigger.kind === 'timer' && draws.length > 0)
      this.#run.unusedDraws = [...(this.#run.unusedDraws ?? []), ...draws];
    return { values, draws };
  }

  #executeComputation(statement: StatementOf<'compute'>): void {
    const { values, draws } = this.#compute(statement.results);
    const store = findSequenceStore(this.#program.design, statement);
    // A failover would abort an open transaction, whose number nobody has seen.
    if (store && !this.#run.locks)
      this.#rememberLastWrite(store.name, { draws: draws.filter(isFromSequence) });
    this.events.push({ kind: 'statement', run: this.#before, statement, isFound: true, values });
  }

  get history(): History {
    const { replies, notes } = this.#layout;
    return this.#environment.createHistory({
      replies: Object.fromEntries(this.world.list(replies)),
      calls: Object.fromEntries(this.calls),
      notes: Object.fromEntries(this.world.list(notes)),
    });
  }

  get calls(): ReadonlyMap<string, ThirdPartyCall> {
    return this.world.list(this.#layout.calls);
  }

  addNote(key: string, note: Fields): void {
    if (!this.world.get(this.#layout.notes, key)) this.world.set(this.#layout.notes, key, note);
  }

  #observeRequest(event: 'sent' | 'answered'): void {
    const { observer } = this.#environment.situation;
    const request = observer && this.#run.request && this.#environment.findRequest(this.#run.request);
    if (request) observer.observeRequest(event, getReplyKey(request.client, request.as), this);
  }

  findCall(id: string): ThirdPartyCall | undefined {
    return this.world.get(this.#layout.calls, id);
  }

  recordCall(id: string, call: ThirdPartyCall): void {
    this.world.set(this.#layout.calls, id, call);
    this.#environment.situation.observer?.observeCall(id, call, this);
  }

  /** Runs the next instruction and those joined to it. Returns false if the run must wait for a lock or a lease. */
  advance(isStale: boolean): boolean {
    this.#isStale = isStale;
    if (this.#placement && !this.#run.hasStarted && !this.#enterInstance(this.#placement)) return false;
    if (!this.#run.hasStarted) {
      this.events.push({ kind: 'start', run: this.#before });
      this.#observeRequest('sent');
    }
    this.#run.hasStarted = true;
    this.#run.isRetry = undefined;
    this.#run.isHeldUp = undefined;
    this.#run.landsBy = undefined;
    if (this.#run.execution ? this.#runEngine() : this.#fallAsleep()) return this.#endStep();
    do {
      const next = this.#execute(getInstruction(this.#program, this.#run));
      const { awaitedRows, snapshot } = this.#before;
      if (next === 'blocked' && this.#run.awaitedRows === awaitedRows && this.#run.snapshot === snapshot)
        return false;
      // Beginning to wait is a step of its own, because it fixes the rows that the statement can match.
      if (next === 'blocked') break;
      this.#run.next = next;
      if (this.#hasLanded()) this.#run.next = END;
    } while (this.#run.next !== END && getInstruction(this.#program, this.#run).isJoined);
    return this.#endStep();
  }

  /** Begins a `wait` outside a workflow, and returns whether it did. The step after that ends it. */
  #fallAsleep(): boolean {
    const statement = findWait(getInstruction(this.#program, this.#run));
    if (!statement) return false;
    if (this.#run.isScheduled) {
      this.#run.isScheduled = undefined;
      this.#run.wakesAt = undefined;
      return false;
    }
    this.#isClockSlow = this.#run.hasSlowClock === true && this.#program.ownClockReads.has(statement);
    const seconds = this.#evaluateDelay(statement);
    this.events.push({ kind: 'statement', run: this.#before, statement, isFound: true, values: { seconds } });
    if (seconds === 0) return false;
    this.#run.isScheduled = true;
    this.#run.wakesAt = this.trueTime + seconds;
    return true;
  }

  #endStep(): true {
    if (this.#run.next === END) this.#finish();
    else {
      this.#run.names = keepLiveNames(this.#run.names, getInstruction(this.#program, this.#run));
      this.runs.unshift(this.#run);
    }
    return true;
  }

  /** Returns the lane that a run occupies on its instance, if its flow is `one at a time`. */
  #findTurn(): string | undefined {
    const placement = this.#placement;
    return placement?.isSerial ? `${findRoute(placement, this.#run)}|@${this.#run.instance}` : undefined;
  }

  /** The first instance to get a key becomes its owner. Returns false if the run must wait for its turn. */
  #enterInstance(placement: Placement): boolean {
    const { owners, lanes } = this.#layout;
    const route = findRoute(placement, this.#run);
    if (route && !this.world.get(owners, route)) this.world.set(owners, route, this.#run.instance);
    const turn = this.#findTurn();
    if (!turn) return true;
    if (this.world.get(lanes, turn)) return false;
    this.world.set(lanes, turn, []);
    return true;
  }

  /** A consumer that loses its partition loses the key too. Returns that consumer's instance, if the run is routed. */
  #takeKeyFromOwner(): number | undefined {
    const placement = this.#placement;
    const route = placement && placement.host.instances.length > 1 && findRoute(placement, this.#run);
    if (!route) return undefined;
    const owner = this.world.get(this.#layout.owners, route) ?? 1;
    this.world.set(this.#layout.owners, route, getOtherInstance(owner));
    return owner;
  }

  /** Work that comes from memory is tried again on the same instance, and any other is routed anew. */
  #restart(run: Run): Run {
    return this.#placement?.isVolatile ? { ...restart(run), instance: run.instance } : restart(run);
  }

  /** Whether the run is an abandoned attempt that has done its one statement or transaction. */
  #hasLanded(): boolean {
    if (!this.#run.isAbandoned || this.#run.next === END) return false;
    const { transaction, kind } = getInstruction(this.#program, this.#run);
    return transaction === undefined && kind !== 'fill cache';
  }

  #getExecution(address = this.#run.execution ?? ''): Execution {
    return new Execution(this.#layout, this.world, address);
  }

  /**
   * Lets a workflow's engine act before the next instruction, and returns whether it did. Scheduling a step is separate
   * from its effect, because a cancellation can arrive in between.
   */
  #runEngine(): boolean {
    const instruction = getInstruction(this.#program, this.#run);
    const { onCancel } = instruction;
    const wait = findWait(instruction);
    const isInFlight = this.#run.isScheduled && !wait;
    const isCanceledAtOnce = this.#flow.workflow?.cancellation === 'at once';
    const canStop = onCancel !== undefined && (!isInFlight || isCanceledAtOnce);
    if (canStop && this.#getExecution().isCanceled) {
      if (isInFlight) this.runs.push(abandonAttempt(this.#run));
      this.events.push({ kind: isInFlight ? 'cancel in flight' : 'cancel', run: this.#before });
      this.#run.next = onCancel;
    } else if (!this.#run.isScheduled && (wait || onCancel !== undefined)) {
      this.#run.isScheduled = true;
      // Only here does a trace need to show that a step began earlier than it took effect.
      if (!wait && isCanceledAtOnce) this.events.push({ kind: 'schedule', run: this.#before });
      const seconds = wait ? this.#evaluateDelay(wait) : 0;
      this.#run.wakesAt = seconds > 0 ? this.trueTime + seconds : undefined;
      return true;
    }
    this.#run.isScheduled = undefined;
    this.#run.wakesAt = undefined;
    return this.#run.next === onCancel;
  }

  injectFault(kind: RunFault): void {
    const run = this.#before;
    this.events.push({ kind, run });
    // If there is only one fault, no store can fail over anymore.
    if (this.#environment.maxFaults === 1)
      for (const { store } of this.#program.failovers)
        this.world.set(this.#layout.beforeLastWrite, store.name, undefined);
    if (kind === 'duplicate') {
      // The copy of an ordered message belongs to a consumer that has lost its partition, so it holds up no other.
      this.runs.push(run, {
        ...run,
        lane: undefined,
        instance: run.lane ? this.#takeKeyFromOwner() : undefined,
      });
    } else if (kind === 'lose lease') {
      this.#releaseLease(1);
      this.runs.push(this.#run);
    } else {
      if (kind === 'time out' || kind === 'time out and retry')
        this.runs.push({ ...abandonAttempt(run), landsBy: this.now + TIMING.lateCallSeconds });
      this.#rollBack();
      // Otherwise the clock stands still between steps, which spares the search many states.
      if (this.#program.hasTimeInKey) this.world.set(this.#layout.clock, '', this.now + CLOCK_TICK_SECONDS);
      // A workflow tries only the one step again.
      if (run.execution) return void this.runs.push(run);
      if (kind === 'crash and retry' || kind === 'time out and retry') this.#startAgain(this.#restart(run));
      else this.#reply({ status: NO_REPLY, values: [] });
      this.#finish();
    }
  }

  /** Aborts the run's transaction, which then starts again. */
  breakDeadlock(): void {
    this.#run.next = this.#restartTransaction();
    this.events.push({ kind: 'deadlock', run: this.#before });
    this.runs.push(this.#run);
  }

  get #snapshots(): Snapshots {
    return new Snapshots(this.#layout, this.world);
  }

  /** Rolls the open transaction back, and returns the index of its beginning. */
  #restartTransaction(): number {
    const { snapshot } = this.#run;
    if (snapshot) this.#run.names = this.#snapshots.get(snapshot).names;
    this.#rollBack();
    return getInstruction(this.#program, this.#run).transaction ?? 0;
  }

  /** The service catches a serialization failure, so all that the flow sees is its transaction starting again. */
  #abort(at?: Statement): number {
    this.events.push({ kind: 'rollback', run: this.#before, isAborted: true, at });
    return this.#restartTransaction();
  }

  #count(counter: string): number {
    const count = (this.world.get(this.#layout.counters, counter) ?? 0) + 1;
    this.world.set(this.#layout.counters, counter, count);
    return count;
  }

  /** Returns the index of the next instruction. */
  #execute(instruction: Instruction): number | 'blocked' {
    const run = this.#before;
    switch (instruction.kind) {
      case 'for each row': {
        const { table: name, where } = requireDefined(this.#flow.forEachRow, 'the rows of the flow');
        const table = getTable(this.#program.design, name);
        const lagging = this.#program.laggingFanOuts.has(this.#flow) ? this.#readLagging(table) : undefined;
        const view = this.#restrictView(table, this.#createView(table, lagging));
        const rows = listRows(view.listRows(), table, where, toStoreScope(view.contract, this));
        this.runs.push(
          ...rows.map((row) => ({
            ...createRun(this.#program, run.flow, { ...this.#run.names, ...row }, instruction.next),
            instance: run.instance,
          })),
        );
        this.events.push({ kind: 'for each row', run, rows });
        return END;
      }
      case 'acquire lease':
        return this.#acquireLease() ? instruction.next : 'blocked';
      case 'generate ids': {
        const results = [...(instruction.earlyIds ?? [])].map(([value, name]) => ({ name, value }));
        const named = this.#compute(results).values;
        const values = Object.fromEntries(
          results.map(({ name, value }) => [formatExpression(value), named[name] ?? null]),
        );
        this.events.push({ kind: 'generate ids', run, statement: instruction.statement, values });
        return instruction.next;
      }
      case 'commit':
        if (this.#isCanceled) this.#cancelTransaction();
        else if (!this.#commitTransaction()) return this.#abort();
        return instruction.next;
      case 'leave transaction': {
        const commits = instruction.keepsWrites && (this.#run.locks?.length || this.#run.snapshot);
        if (commits && !this.#commitTransaction()) return this.#abort();
        this.#abandonTransaction();
        return instruction.next;
      }
      case 'fill cache': {
        const { statement } = instruction;
        const isRefused = !this.#fillAfterMiss(statement, this.#run.loaded ?? []);
        this.#run.loaded = undefined;
        this.events.push({ kind: 'fill cache', run, statement, isRefused });
        return instruction.next;
      }
      default:
        return this.#executeStatement(instruction, instruction.statement);
    }
  }

  /** Returns false if a serializable transaction must abort instead. */
  #commitTransaction(): boolean {
    // A transaction can only lock a lease. Writing back what it read would undo a release in the meantime.
    const written = (this.#run.locks ?? []).filter((address) => getTableName(address) !== LEASES_TABLE);
    const changes = Object.fromEntries(
      written.map((address) => [address, this.world.get(this.#layout.locked, address) ?? null]),
    );
    const { snapshot } = this.#run;
    const writes = this.#program.hasSnapshots ? this.#listWrites() : [];
    if (snapshot && this.#snapshots.isDangerous(snapshot, writes)) return false;
    if (snapshot) this.#snapshots.announceCommit(snapshot, writes);
    this.#rollBack();
    for (const { address } of writes) this.#snapshots.preserveRow(address);
    this.#commit(changes);
    this.events.push({ kind: 'commit', run: this.#before });
    return true;
  }

  /** Lists what the open transaction has written, without the rows that it has only locked. */
  #listWrites(): RowWrite[] {
    const { locked, written } = this.#layout;
    return (this.#run.locks ?? []).flatMap((address) => {
      const earlier = this.world.get(written, address);
      return earlier ? { address, versions: earlier.concat(this.world.get(locked, address) ?? []) } : [];
    });
  }

  #abandonTransaction(): void {
    if (this.#run.locks?.length) this.events.push({ kind: 'rollback', run: this.#before });
    this.#rollBack();
  }

  #cancelTransaction(): void {
    this.#rollBack();
    this.#isCanceled = false;
    this.#run.names = { ...this.#run.names, [FOUND]: 0 };
    this.events.push({ kind: 'rollback', run: this.#before });
  }

  #executeStatement(instruction: Instruction, statement: Statement): number | 'blocked' {
    this.#isClockSlow = this.#run.hasSlowClock === true && this.#program.ownClockReads.has(statement);
    if (statement.verb === 'transaction') this.#run.locks = [];
    else if (statement.verb === 'compute') this.#executeComputation(statement);
    else if (statement.verb === 'compensate') return instruction.next;
    else if (statement.verb === 'loop') return this.#takeNextRow(instruction, statement);
    else if (statement.verb === 'wait' && !this.#run.execution) return instruction.next;
    else if (statement.verb === 'send' && !statement.command) this.#send(statement);
    else if (statement.verb === 'return' && this.#run.execution) return instruction.next;
    else if (statement.verb === 'return') return this.#return(statement) ? instruction.next : END;
    else {
      const result = this.#attempt(statement);
      if (result === 'blocked') return result;
      if (result === 'aborted') return this.#abort(statement);
      const { isFound, values, note, outputs, violation, refusedBy } = result;
      if (statement.verb === 'call' || (isFound && statement.verb !== 'select' && statement.verb !== 'if'))
        this.#run.unusedDraws = undefined;
      // The event of the write already tells which key refused it.
      if (!findRefusingKey(statement))
        this.events.push({
          kind: 'statement',
          run: this.#before,
          statement,
          isFound,
          values,
          note,
          violation,
          refusedBy,
        });
      const refusal = refusedBy ? getKeyId(refusedBy) : 0;
      const exit = statement.exit?.map(findRefusingKey).some((key) => !key || getKeyId(key) === refusal)
        ? instruction.exit
        : undefined;
      if (violation && exit === undefined) return this.#fail(instruction);
      if (exit !== undefined && isFound === (statement.verb === 'if')) {
        // After an error, a transaction accepts no more statements, and even `COMMIT` rolls back.
        if (violation && this.#run.locks) {
          if (
            getInstruction(this.#program, { flow: this.#run.flow, next: exit }).kind !== 'leave transaction'
          )
            return this.#fail(instruction);
          this.#abandonTransaction();
        }
        if (statement.verb !== 'if') this.#run.names = { ...this.#run.names, [FOUND]: refusal };
        return exit;
      }
      if (instruction.startsLoop && isTableStatement(statement))
        this.#run.remainingRows = result.rows?.map((row) => readOutputs(statement.outputs, [row]));
      if (instruction.canCancel && !isFound) this.#isCanceled = true;
      if (statement.verb !== 'if')
        this.#run.names = { ...this.#run.names, ...outputs, [FOUND]: Number(isFound) };
      const following = getInstruction(this.#program, { flow: this.#run.flow, next: instruction.next });
      if (following.kind === 'fill cache' && !this.#run.loaded) return following.next;
    }
    return instruction.next;
  }

  #takeNextRow({ next, exit = next }: Instruction, statement: Statement): number {
    const [row, ...others] = this.#run.remainingRows ?? [];
    this.#run.remainingRows = others.length > 0 ? others : undefined;
    this.#run.names = { ...this.#run.names, ...row };
    this.events.push({
      kind: 'statement',
      run: this.#before,
      statement,
      isFound: row !== undefined,
      values: row,
    });
    return row ? exit : next;
  }

  /** An error that nothing handles aborts the transaction and the flow, and the client or the queue tries again. */
  #fail({ transaction }: Instruction): number {
    this.#abandonTransaction();
    if (this.#run.execution) return this.#retryStep(transaction ?? this.#run.next);
    if (!this.#run.isAbandoned) this.#retry();
    return END;
  }

  /** A workflow tries only the step that failed again, which begins at `index`. */
  #retryStep(index: number): number {
    this.#run.wakesAt = this.trueTime + RETRY_DELAY_SECONDS;
    this.#run.isRetry = true;
    this.#run.isScheduled = true;
    this.events.push({ kind: 'retry', run: this.#before });
    return index;
  }

  /** Runs a statement that can have an exit. */
  #attempt(statement: Statement): Outcome | Interruption {
    if (isTableStatement(statement)) return this.#access(statement);
    if (statement.verb === 'call') return this.#call(statement);
    if (statement.verb === 'send') return { isFound: this.#sendCommand(statement) };
    // A signal that has arrived wins, even if the timer fired before it.
    if (statement.verb === 'wait')
      return { isFound: !statement.signal || this.#getExecution().takeSignal(statement.signal) };
    return { isFound: statement.verb === 'if' && isTrue(statement.condition, this) };
  }

  /** Returns whether the engine accepts a `start`, a `signal` or a `cancel`. */
  #sendCommand({ queue, command, signal = '' }: StatementOf<'send'>): boolean {
    const { design } = this.#program;
    const { names } = this.#run;
    const flow = requireDefined(findWorkflow(design, queue), `the workflow ${queue}`);
    const workflow = requireDefined(flow.workflow, `the workflow ${queue}`);
    const execution = this.#getExecution(Execution.getAddress(workflow, names));
    if (command === 'signal') return execution.addSignal(flow, signal);
    if (command === 'cancel') return execution.cancel();
    if (!execution.start(workflow, names)) return false;
    const run = createRun(this.#program, design.flows.indexOf(flow), names);
    this.runs.push({ ...run, execution: execution.address });
    return true;
  }

  #access(statement: TableStatement): Outcome | Interruption {
    const { design, laggingReads } = this.#program;
    if (findCache(design, statement.table)) {
      const outcome = this.#accessCache(statement);
      if (outcome) return outcome;
    }
    const table = getTable(design, statement.table);
    const lagging = laggingReads.has(statement) ? this.#readLagging(table) : undefined;
    const view = this.#createSnapshotView(table) ?? this.#createView(table, lagging);
    const rollBackToSavepoint = this.world.createSavepoint();
    const result = this.#executeInView(view, table, statement);
    if (result === 'blocked') {
      const awaitedRows =
        view.candidates || view.snapshot ? undefined : listAwaitedRows(view, table, statement, this);
      this.#run.awaitedRows ??= awaitedRows;
      if (awaitedRows || view.snapshot) this.events.push({ kind: 'wait', run: this.#before, statement });
      return result;
    }
    if (result === 'aborted' || this.#isCollisionAnAbort(table, result)) return 'aborted';
    this.#run.awaitedRows = undefined;
    // An id that was never stored must not make this state differ from the one before.
    if (result.rows.length === 0 && !this.#ids.mustRemember) rollBackToSavepoint();
    if (this.#run.snapshot) this.#snapshots.recordRead(this.#run.snapshot, statement, this);
    const outcome = { ...describeRows(design, statement, result.rows), refusedBy: result.refusedBy };
    if (result.violation) return { ...outcome, violation: result.violation };
    // A count of 0 is a result like any other, so a cache stores it.
    if (outcome.isFound && findCache(design, statement.table) && statement.verb === 'select') {
      this.#run.loaded = result.rows;
      for (const cache of listCacheChain(design, statement.table))
        if (cache.hasLeases) this.#storeEntry(this.#layout.fillLeases, cache, statement, result.rows);
    }
    if (this.#isClockSlow && this.#hasLaterTimestamp(table, result.changes))
      return { ...outcome, note: 'older timestamp' };

    if (this.#run.locks) this.#holdChanges(view, table, result);
    else {
      if (this.#program.hasSnapshots && !result.isLockOnly)
        for (const address of Object.keys(result.changes)) this.#snapshots.preserveRow(address);
      this.#commit(result.changes);
    }
    if (view.snapshot && statement.verb === 'select') return { ...outcome, note: 'snapshot' };
    return lagging ? { ...outcome, note: 'stale' } : outcome;
  }

  /** Returns undefined at read committed. The first statement of a transaction takes the snapshot, even if it then waits. */
  #createSnapshotView(table: Table): View | undefined {
    const { flow } = this.#run;
    const next = this.#program.hasSnapshots
      ? getInstruction(this.#program, this.#run).transaction
      : undefined;
    const start = next === undefined ? undefined : getInstruction(this.#program, { flow, next });
    if (start?.kind !== 'statement' || start.statement.verb !== 'transaction' || !start.statement.isolation)
      return undefined;
    this.#run.snapshot ??= this.#snapshots.take(start.statement, keepLiveNames(this.#run.names, start));
    const { replaced } = this.#snapshots.get(this.#run.snapshot);
    const { findRow, listRows } = this.#createView(table, replaced);
    const isOutdated = (address: string) => address in replaced && !this.#run.locks?.includes(address);
    return { ...this.#createView(table), snapshot: { findRow, listRows, isOutdated } };
  }

  /** If serializable transactions check a key and then both take it, PostgreSQL reports a serialization failure. */
  #isCollisionAnAbort(table: Table, { refusedRows }: StatementResult): boolean {
    const { snapshot } = this.#run;
    if (!snapshot || !refusedRows) return false;
    const attempts = refusedRows.map((row) => ({ address: getAddress(table, row), versions: [row] }));
    return this.#snapshots.isDangerous(snapshot, attempts);
  }

  /** Returns the run's instance if the table is in its memory. */
  #findInstance({ name }: Table): number | undefined {
    return this.#placement?.host.tables.includes(name) ? this.#run.instance : undefined;
  }

  #restrictView(table: Table, view: View): View {
    const instance = this.#findInstance(table);
    return instance ? restrictToInstance(view, instance) : view;
  }

  #executeInView(view: View, table: Table, statement: TableStatement): StatementResult | Interruption {
    const result = executeStatement(this.#restrictView(table, view), table, statement, this);
    const instance = this.#findInstance(table);
    return instance && typeof result !== 'string'
      ? { ...result, changes: placeOnInstance(result.changes, instance) }
      : result;
  }

  /** Whether a write meets a row that was written so recently that a slow clock gives the new write an earlier timestamp. */
  #hasLaterTimestamp({ name }: Table, changes: RowChanges): boolean {
    return (
      this.#program.timestampedTables.has(name) &&
      Object.keys(changes).some(
        (address) => (this.world.get(this.#layout.writeTimes, address) ?? 0) > this.now,
      )
    );
  }

  /** Keeps what a statement has locked and written until its transaction ends. */
  #holdChanges(view: View, table: Table, { changes, isLockOnly }: StatementResult): void {
    const { locked, written } = this.#layout;
    for (const [address, row] of Object.entries(changes)) {
      const previous = view.findRow(address);
      if (!isLockOnly) {
        const versions = this.world.get(written, address) ?? [];
        this.world.set(
          written,
          address,
          previous && (table.uniqueKeys.length > 0 || this.#run.snapshot)
            ? [...versions, previous]
            : versions,
        );
      }
      const deleted =
        !previous &&
        view.contract?.transactions?.isInteractive &&
        this.world.get(this.#layout.getRows(table.name), address);
      this.world.set(locked, address, deleted ? { ...row, [GENERATION]: Number(!deleted[GENERATION]) } : row);
      if (!this.#run.locks?.includes(address)) this.#run.locks = [...(this.#run.locks ?? []), address];
    }
  }

  /** Returns the older versions of a table's rows if this step sees them. If it doesn't, the copy has caught up. */
  #readLagging(table: Table): RowChanges | undefined {
    const older = [...this.world.list(this.#layout.lagging)].filter(
      ([address]) => getTableName(address) === table.name,
    );
    if (older.length === 0) return undefined;
    this.couldBeStale = true;
    if (this.#isStale) return Object.fromEntries(older.map(([address, { row }]) => [address, row]));
    for (const [address] of older) this.world.set(this.#layout.lagging, address, undefined);
    return undefined;
  }

  #createView(table: Table, lagging: RowChanges = {}): View {
    const { world } = this;
    const { design } = this.#program;
    const { locked, written } = this.#layout;
    const committed = this.#layout.getRows(table.name);
    const ownLocks = this.#run.locks ?? [];
    function findRow(address: string): Fields | undefined {
      if (ownLocks.includes(address)) return world.get(locked, address) ?? undefined;
      return (address in lagging ? lagging[address] : world.get(committed, address)) ?? undefined;
    }
    return {
      contract: findContract(design, table.name),
      candidates: this.#run.awaitedRows,
      findRow,
      listRows() {
        const rows = world.list(committed);
        for (const address of [...Object.keys(lagging), ...ownLocks]) {
          const row = getTableName(address) === table.name ? findRow(address) : undefined;
          if (row) rows.set(address, row);
          else rows.delete(address);
        }
        return rows.values();
      },
      listColumns: () => listColumns(design, table.name),
      hasParent: ({ columns, parent: name, parentColumns }, row) => {
        const parent = getTable(design, name);
        const pairs = zip(columns, parentColumns.length > 0 ? parentColumns : parent.key);
        return [...this.#createView(parent).listRows()].some((one) =>
          pairs.every(([own, theirs]) => row[own] === one[theirs]),
        );
      },
      isLocked: (address) => !ownLocks.includes(address) && world.get(locked, address) !== undefined,
      isWritten: (address) => !ownLocks.includes(address) && world.get(written, address) !== undefined,
      isDeleted(address) {
        const row = ownLocks.includes(address) ? undefined : world.get(locked, address);
        return (
          row === null ||
          (row !== undefined && row[GENERATION] !== world.get(committed, address)?.[GENERATION])
        );
      },
      listContestedRows: () =>
        [...world.list(written)].flatMap(([address, versions]) =>
          getTableName(address) === table.name && !ownLocks.includes(address)
            ? versions.concat(world.get(locked, address) ?? [])
            : [],
        ),
    };
  }

  /** Returns undefined after a miss in every cache of the chain. */
  #accessCache(statement: TableStatement): Outcome | undefined {
    if (statement.verb === 'delete') return this.#invalidate(statement);
    if (statement.verb !== 'select') return undefined;
    const chain = listCacheChain(this.#program.design, statement.table);
    for (const [level, cache] of (statement.missesCache ? [] : chain).entries()) {
      const entry = this.world.get(this.#layout.cached, getEntryId(cache, statement, this));
      if (!entry) continue;
      for (const nearer of chain.slice(0, level))
        this.#storeEntry(this.#layout.cached, nearer, statement, entry.rows);
      return {
        ...describeRows(this.#program.design, statement, entry.rows),
        note: entry.isOutdated ? 'outdated cache hit' : 'cache hit',
      };
    }
    return undefined;
  }

  #invalidate(statement: StatementOf<'delete'>): Outcome {
    const removeFrom = (part: Part<CacheEntry>) => {
      const removed = [...this.world.list(part)].filter(([, entry]) => isInvalidated(entry, statement, this));
      for (const [id] of removed) this.world.set(part, id, undefined);
      return Object.fromEntries(removed);
    };
    const cached = removeFrom(this.#layout.cached);
    const fillLeases = removeFrom(this.#layout.fillLeases);
    const store = findStore(this.#program.design, statement.table);
    // Without a replica, a failover leaves an empty cache, which has nothing to invalidate.
    if (store?.size.replicas && !isEqual([cached, fillLeases], [{}, {}]))
      this.#rememberLastWrite(store.name, { cached, fillLeases });
    this.#ageCaches(statement.table);
    return { isFound: Object.keys(cached).length > 0 };
  }

  #storeEntry(
    part: Part<CacheEntry>,
    cache: Cache,
    statement: StatementOf<'select'>,
    rows: readonly Fields[],
  ): void {
    const entry = createCacheEntry(this.#program.design, cache, statement, rows, this);
    this.world.set(part, getEntryId(cache, statement, this), entry);
  }

  /** Returns false if a cache refuses the rows, because an invalidation or a later miss has canceled their lease. */
  #fillAfterMiss(statement: StatementOf<'select'>, rows: readonly Fields[]): boolean {
    let isAccepted = true;
    for (const cache of listCacheChain(this.#program.design, statement.table)) {
      const id = getEntryId(cache, statement, this);
      if (cache.hasLeases && !isEqual(this.world.get(this.#layout.fillLeases, id)?.rows, rows))
        isAccepted = false;
      else {
        if (cache.hasLeases) this.world.set(this.#layout.fillLeases, id, undefined);
        this.#storeEntry(this.#layout.cached, cache, statement, rows);
      }
    }
    return isAccepted;
  }

  #rememberLastWrite(store: string, replaced: LastWrite): void {
    const { beforeLastWrite } = this.#layout;
    if (
      this.#program.failovers.some((one) => one.store.name === store) &&
      this.world.get(beforeLastWrite, store)
    )
      this.world.set(beforeLastWrite, store, { ...replaced, writtenAt: this.trueTime });
  }

  #commit(writes: RowChanges): void {
    const { design, laggingTables, timestampedTables } = this.#program;
    const { lagging, writeTimes } = this.#layout;
    const oldRows: Record<string, Fields | null> = {};
    let store: string | undefined;
    for (const [address, row] of Object.entries(writes)) {
      const table = getTableName(address);
      const rows = this.#layout.getRows(table);
      const old = this.world.get(rows, address) ?? null;
      // A write that changes nothing appears in no change stream.
      if (isEqual(row, old)) continue;
      this.world.set(rows, address, row ?? undefined);
      if (laggingTables.has(table) && this.world.get(lagging, address) === undefined)
        this.world.set(lagging, address, { row: old, writtenAt: this.trueTime });
      if (timestampedTables.has(table)) this.world.set(writeTimes, address, this.now);
      oldRows[address] = old;
      store = getTable(design, table).store;
      this.#ageCaches(table, old, row);
      if (row) this.#publishChange(table, address, row);
    }
    // A commit stays in one store.
    if (store) this.#rememberLastWrite(store, { rows: oldRows });
  }

  #publishChange(table: string, address: string, row: Fields): void {
    const step = this;
    const scope = {
      get now() {
        return step.now;
      },
      names: row,
    };
    for (const [index, { trigger }] of this.#program.design.flows.entries())
      if (trigger.kind === 'change' && trigger.table === table && isTrue(trigger.where, scope, row))
        this.#deliver(index, row, address);
  }

  /** This matters only to a scenario with a deadline. A batch or a timer could have made the change a whole period later. */
  #ageCaches(source: string, old?: Fields | null, row?: Fields | null): void {
    const { design, uncachedColumns } = this.#program;
    if (this.#environment.situation.withinSeconds === undefined || design.caches.length === 0) return;
    const uncached = uncachedColumns.get(source) ?? [];
    if (old && row && isEqual(omit(old, uncached), omit(row, uncached))) return;
    const { trigger, batchSeconds = 0 } = this.#flow;
    // A cache can also be filled with the old rows until its source has finished a refresh. That begins a whole interval
    // later at worst, and all that we assume about its duration is that it isn't zero.
    const refreshSeconds = findContract(design, source)?.lag?.seconds;
    const lagSeconds = refreshSeconds === undefined ? 0 : refreshSeconds + CLOCK_TICK_SECONDS;
    const delaySeconds = batchSeconds + (trigger.kind === 'timer' ? trigger.periodSeconds : 0) + lagSeconds;
    for (const [id, entry] of this.world.list(this.#layout.cached))
      this.world.set(
        this.#layout.cached,
        id,
        assumeLatestFill(design, entry, source, this.now + delaySeconds),
      );
  }

  #rollBack(): void {
    for (const address of this.#run.locks ?? []) {
      this.world.set(this.#layout.locked, address, undefined);
      this.world.set(this.#layout.written, address, undefined);
    }
    if (this.#run.snapshot) this.#snapshots.release(this.#run.snapshot);
    this.#run.snapshot = undefined;
    this.#run.locks = undefined;
    this.#run.awaitedRows = undefined;
  }

  #evaluateDelay({ delay }: StatementOf<'send' | 'wait'>): number {
    const seconds = delay && toSingle(evaluate(delay, this));
    return typeof seconds === 'number' ? Math.max(0, seconds) : 0;
  }

  #send(statement: StatementOf<'send'>): void {
    const { design, flows } = this.#program;
    const { names } = this.#run;
    const key = getComponent(design, statement.queue)
      .key?.map((name) => names[name])
      .join('|');
    this.#run.unusedDraws = undefined;
    const delaySeconds = this.#evaluateDelay(statement);
    for (const [index, { flow }] of flows.entries())
      if (receivesFrom(flow, statement.queue)) this.#deliver(index, names, key, delaySeconds);
    this.events.push({ kind: 'statement', run: this.#before, statement, isFound: true });
  }

  /** Starts a run for a message or a change, or queues it behind the earlier ones that have the same key. */
  #deliver(index: number, names: Fields, key: string | undefined, delaySeconds = 0): void {
    const { flow, instructions, placement } = getElementOrThrow(this.#program.flows, index);
    const lane = isOrdered(this.#program.design, flow) ? `${index}|${key}` : undefined;
    const offset: Fields =
      lane && instructions[0]?.liveNames.has('offset') ? { offset: this.#count(lane) * OFFSET_GAP } : {};
    // A batch can close at once or at the end of its window. Only a window that outlasts the scenario is certain to matter.
    const { batchSeconds = 0 } = flow;
    const waitSeconds =
      delaySeconds +
      (batchSeconds > (this.#environment.situation.withinSeconds ?? Infinity) ? batchSeconds : 0);
    const run = {
      ...createRun(this.#program, index, { ...names, ...offset }),
      lane,
      instance: placement?.isLocalMessage ? this.#run.instance : undefined,
      wakesAt: waitSeconds > 0 ? this.trueTime + waitSeconds : undefined,
      tick: flow.trigger.kind === 'message' ? this.#run.tick : undefined,
    };
    const waiting = lane === undefined ? undefined : this.world.get(this.#layout.lanes, lane);
    if (lane) this.world.set(this.#layout.lanes, lane, waiting ? [...waiting, run] : []);
    if (!waiting) this.runs.push(run);
  }

  #call(statement: StatementOf<'call'>): Outcome {
    const { name, idempotencyKey } = statement;
    const { fields, returns = [] } = requireDefined(
      this.#program.specification.calls?.[name],
      `the call ${name}`,
    );
    const known = Object.fromEntries(fields.map((field) => [field, toSingle(this.#run.names[field])]));
    // The Paths test knows only that some message has each field, and a call without one must not count as made.
    if (this.#program.uncertainFields.get(statement)?.some((field) => !Object.hasOwn(this.names, field)))
      return { isFound: false, values: known, note: 'incomplete' };
    const parts = idempotencyKey?.map((part) => evaluate(part, this));
    const key = !parts || parts.includes(null) ? null : parts.join(', ');
    const { outcome, isAccepted } = this.#environment.call(this, name, known, key);
    const outputs = Object.fromEntries(
      returns.map((output) => [output, isAccepted ? `${output} of ${Object.values(known)[0]}` : null]),
    );
    return {
      isFound: isAccepted,
      outputs,
      values: { ...known, ...(key !== null && { key }) },
      note: outcome === 'repeated' || outcome === 'ignored' ? outcome : undefined,
    };
  }

  /** Returns whether the run goes on, which it can after a reply. */
  #return(statement: StatementOf<'return'>): boolean {
    const { status, values } = statement;
    if (status !== RETRY_STATUS) {
      const reply = { status, values: values.map((value) => evaluate(value, this)) };
      if (this.#reply(reply)) this.events.push({ kind: 'reply', run: this.#before, statement, reply });
      return this.#run.request !== undefined;
    }
    this.#retry();
    return false;
  }

  #retry(): void {
    // A timer needs no retry, because it picks the row up again.
    if (this.#flow.trigger.kind !== 'timer' && !this.#run.hasReplied) {
      this.#startAgain({
        ...this.#restart(this.#run),
        wakesAt: this.now + RETRY_DELAY_SECONDS,
        isRetry: true,
      });
      this.events.push({ kind: 'retry', run: this.#before });
    }
  }

  /** The new run takes over the lane, so that later messages stay behind it. */
  #startAgain(run: Run): void {
    this.runs.push(run);
    this.#run.lane = undefined;
  }

  /** A client acts on the first reply that it gets. Returns whether this is that reply. */
  #reply(reply: Reply): boolean {
    const position = this.#run.request;
    const request = position && this.#environment.findRequest(position);
    if (!request) return false;
    this.#run.hasReplied = true;
    const key = getReplyKey(request.client, request.as);
    if (this.world.get(this.#layout.replies, key)) return false;
    this.world.set(this.#layout.replies, key, reply);
    this.#observeRequest('answered');
    const next =
      reply.status === 'ok' &&
      createRequestRun(
        this.#program,
        this.#environment,
        { ...position, index: position.index + 1 },
        (other) => this.world.get(this.#layout.replies, other),
        reply.values,
      );
    if (next) this.runs.push(next);
    return true;
  }

  #acquireLease(): boolean {
    const name = toSingle(this.#run.names[findLease(this.#flow)?.name ?? '']);
    const address = getAddress(getTable(this.#program.design, LEASES_TABLE), { name });
    const leases = this.#layout.getRows(LEASES_TABLE);
    const { token = 1, isHeld } = this.world.get(leases, address) ?? {};
    if (isHeld || this.world.get(this.#layout.locked, address) !== undefined) return false;
    this.world.set(leases, address, { name, token, isHeld: 1 });
    this.#run.lease = address;
    this.#run.names = { ...this.#run.names, token };
    this.events.push({ kind: 'acquire lease', run: this.#before });
    return true;
  }

  /** The token changes only when a holder is replaced against its will, since only then can two believe that they hold it. */
  #releaseLease(tokenIncrease = 0): void {
    const { lease } = this.#run;
    if (!lease) return;
    const leases = this.#layout.getRows(LEASES_TABLE);
    const { name = null, token } = this.world.get(leases, lease) ?? {};
    this.world.set(leases, lease, { name, token: Number(token) + tokenIncrease });
    this.#run.lease = undefined;
  }

  #finish(): void {
    this.#ids.undo(this.#run.unusedDraws ?? []);
    const { workflow } = this.#flow;
    if (workflow && this.#run.execution) this.#getExecution().close(workflow, this.trueTime);
    this.#releaseLease();
    const turn = this.#run.hasStarted && this.#findTurn();
    if (turn) this.world.set(this.#layout.lanes, turn, undefined);
    const { lane } = this.#run;
    if (!lane) return;
    const [next, ...waiting] = this.world.get(this.#layout.lanes, lane) ?? [];
    this.world.set(this.#layout.lanes, lane, next ? waiting : undefined);
    if (next) this.runs.push(next);
  }
}

type Outcome = Pick<
  Extract<Event, { kind: 'statement' }>,
  'isFound' | 'values' | 'note' | 'violation' | 'refusedBy'
> & {
  readonly outputs?: Fields;
  readonly rows?: readonly Fields[];
};

/** Returns the outcome of a statement that has read or written these rows. */
export function describeRows(
  design: FlowDesign,
  statement: TableStatement,
  rows: readonly Fields[],
): Outcome {
  const outputs = readOutputs(
    statement.outputs,
    rows,
    findContract(design, getTable(design, statement.table).name),
  );
  // As in SQL, a count or a sum has a result even if no row matches.
  const isFound = rows.length > 0 || statement.outputs.some(({ aggregate }) => aggregate !== undefined);
  const written =
    statement.verb === 'select' || statement.verb === 'delete'
      ? undefined
      : pick(
          rows[0] ?? {},
          statement.values.map(({ column }) => column),
        );
  const emptyLists = statement.outputs.flatMap(({ name, aggregate }) =>
    rows.length === 0 && !aggregate ? [[name, []]] : [],
  );
  return {
    isFound,
    rows,
    outputs: { ...outputs, ...Object.fromEntries(emptyLists) },
    values: written ?? outputs,
  };
}
