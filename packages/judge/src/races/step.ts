/** Executes one atomic step of one run, and describes it for a counterexample. */

import { getElementOrThrow, requireDefined } from '@quorum/util';
import { omit, pick, pickBy } from 'es-toolkit';
import { findStatementPath } from '../notation/access.ts';
import { findCache, findStore, getComponent, getTable, isOrdered } from '../notation/names.ts';
import {
  type Flow,
  isTableStatement,
  LEASES_TABLE,
  RETRY_STATUS,
  receivesFrom,
  type Statement,
  type StatementOf,
  type TableStatement,
} from '../notation/syntax.ts';
import { getReplyKey, NO_REPLY, type Observations, type Reply } from '../problem/history.ts';
import type { Fields, Value } from '../problem/specification.ts';
import type { Environment } from './environment.ts';
import { END, getInstruction, type Instruction, type Program } from './program.ts';
import { CLIENT_SUFFIX, type RowChanges, type Run, type World } from './state.ts';
import {
  applyChanges,
  assumeLatestFill,
  executeStatement,
  fillCaches,
  getAddress,
  getEntryId,
  getTableName,
  invalidateCache,
  listCacheChain,
  listRows,
  omitUnchanged,
  readOutputs,
} from './storage.ts';
import { CLOCK_TICK_SECONDS, evaluate, FOUND, isTrue, type Scope, toSingle } from './values.ts';

const RETRY_DELAY_SECONDS = 1;

export type RunFault = 'duplicate' | 'crash and retry' | 'crash' | 'lose lease';
export type RedisFault = 'lose last write' | 'lose all writes';

/** Something that happened. `run` is the run as it was before the step. */
export type Event =
  | { readonly kind: 'time'; readonly seconds: number; readonly isPause: boolean }
  | { readonly kind: RedisFault }
  | ({ readonly run: Run } & (
      | {
          readonly kind:
            | RunFault
            | 'tick'
            | 'start'
            | 'commit'
            | 'rollback'
            | 'deadlock'
            | 'acquire lease'
            | 'retry';
        }
      | { readonly kind: 'for each row'; readonly rows: readonly Fields[] }
      | { readonly kind: 'wait'; readonly statement: TableStatement }
      | { readonly kind: 'fill cache'; readonly statement: StatementOf<'select'> }
      | { readonly kind: 'reply'; readonly statement: Statement; readonly reply: Reply }
      | {
          readonly kind: 'statement';
          readonly statement: Statement;
          /** A row matched, the call was accepted or the `if` was true. */
          readonly isFound: boolean;
          /** The values that were read or written. */
          readonly values?: Fields;
          readonly note?: 'cache hit' | 'outdated cache hit' | 'stale' | 'repeated' | 'ignored';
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

export function createRun(program: Program, flow: number, known: Fields, next = 0): Run {
  const names = pick(known, [...getInstruction(program, { flow, next }).liveNames]);
  return { flow, next, names, start: { next, names } };
}

/** Returns the run that answers a request, or undefined if the script has ended or the design has no flow for it. */
export function createRequestRun(
  program: Program,
  environment: Environment,
  position: NonNullable<Run['request']>,
  previousReply: readonly Value[] = [],
): Run | undefined {
  const request = environment.findRequest(position);
  const flow = program.flows.findIndex(
    ({ flow: { trigger } }) => trigger.kind === 'operation' && trigger.operation === request?.operation,
  );
  if (!request || flow === -1) return undefined;
  const fields = {
    ...environment.getFields(request.client),
    ...(typeof request.fields === 'function' ? request.fields(previousReply) : request.fields),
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

/** A step in progress. Its methods replace `world` and `observations`, and never change the values that it was given. */
export class Step {
  world: World;
  observations: Observations;
  /** The runs that take the acting run's place: itself unless it has ended, and those that it started. */
  readonly runs: Run[] = [];
  readonly events: Event[] = [];
  /** The step made a read that could also have returned older rows. */
  couldBeStale = false;
  /** The step read or changed the observations. */
  hasObserved = false;
  readonly #program: Program;
  readonly #environment: Environment;
  readonly #before: Run;
  readonly #flow: Flow;
  #run: Run;
  #isStale = false;

  constructor(
    program: Program,
    environment: Environment,
    world: World,
    observations: Observations,
    run: Run,
  ) {
    this.#program = program;
    this.#environment = environment;
    this.world = world;
    this.observations = observations;
    this.#before = run;
    this.#run = run;
    this.#flow = getElementOrThrow(program.flows, run.flow).flow;
  }

  /** Runs the next instruction and those joined to it. Returns false if the run must wait for a lock or a lease. */
  advance(isStale: boolean): boolean {
    this.#isStale = isStale;
    if (!this.#run.hasStarted) this.events.push({ kind: 'start', run: this.#before });
    this.#update({ hasStarted: true, isRetry: undefined });
    do {
      const next = this.#execute(getInstruction(this.#program, this.#run));
      if (next === 'blocked' && this.#run.awaitedRows === this.#before.awaitedRows) return false;
      // Beginning to wait is a step of its own, because it fixes the rows that the statement can match.
      if (next === 'blocked') break;
      this.#update({ next });
    } while (this.#run.next !== END && getInstruction(this.#program, this.#run).isJoined);

    if (this.#run.next === END) this.#finish();
    else
      this.runs.unshift({
        ...this.#run,
        names: pick(this.#run.names, [...getInstruction(this.#program, this.#run).liveNames]),
      });
    return true;
  }

  injectFault(kind: RunFault): void {
    const run = this.#run;
    this.events.push({ kind, run });
    if (kind === 'duplicate') {
      // The copy of an ordered message belongs to a consumer that has lost its partition, so it holds up no other.
      this.runs.push(run, { ...run, lane: undefined });
    } else if (kind === 'lose lease') {
      this.#releaseLease(1);
      this.runs.push(this.#run);
    } else {
      this.#rollBack();
      // Otherwise the clock stands still between steps, which spares the search many states.
      if (this.#program.hasTimeInKey)
        this.world = { ...this.world, now: this.world.now + CLOCK_TICK_SECONDS };
      if (kind === 'crash and retry') this.#startAgain(restart(run));
      else this.#reply({ status: NO_REPLY, values: [] });
      this.#finish();
    }
  }

  /** Aborts the run's transaction, which then starts again. */
  breakDeadlock(): void {
    const { transaction = 0 } = getInstruction(this.#program, this.#run);
    this.#rollBack();
    this.events.push({ kind: 'deadlock', run: this.#before });
    this.runs.push({ ...this.#run, next: transaction });
  }

  #update(changes: Partial<Run>): void {
    this.#run = { ...this.#run, ...changes };
  }

  #count(counter: string): number {
    const count = (this.world.counters[counter] ?? 0) + 1;
    this.world = { ...this.world, counters: { ...this.world.counters, [counter]: count } };
    return count;
  }

  get #scope(): Scope {
    const createUuid = () => {
      const client = findClient(this.#run);
      const suffix = client ? `-${client}` : '';
      return `uuid${this.#count(`uuid${suffix}`)}${suffix}`;
    };
    return { now: this.world.now, names: this.#run.names, createUuid };
  }

  /** Returns the index of the next instruction. */
  #execute(instruction: Instruction): number | 'blocked' {
    const run = this.#before;
    switch (instruction.kind) {
      case 'for each row': {
        const { table, where } = requireDefined(this.#flow.forEachRow, 'the rows of the flow');
        const rows = listRows(this.world.rows, getTable(this.#program.design, table), where, this.#scope);
        this.runs.push(
          ...rows.map((row) =>
            createRun(this.#program, run.flow, { ...this.#run.names, ...row }, instruction.next),
          ),
        );
        this.events.push({ kind: 'for each row', run, rows });
        return END;
      }
      case 'acquire lease':
        return this.#acquireLease() ? instruction.next : 'blocked';
      case 'commit': {
        const changes = pick(this.world.locked, Object.keys(this.#run.locks ?? {}));
        this.#rollBack();
        this.#commit(changes);
        this.events.push({ kind: 'commit', run });
        return instruction.next;
      }
      case 'fill cache': {
        const { statement } = instruction;
        this.#fill(statement, this.#run.loaded ?? []);
        this.#update({ loaded: undefined });
        this.events.push({ kind: 'fill cache', run, statement });
        return instruction.next;
      }
      default:
        return this.#executeStatement(instruction, instruction.statement);
    }
  }

  #executeStatement(instruction: Instruction, statement: Statement): number | 'blocked' {
    if (statement.verb === 'transaction') this.#update({ locks: {} });
    else if (statement.verb === 'send') this.#send(statement);
    else if (statement.verb === 'return') return this.#return(statement) ? instruction.next : END;
    else {
      const result = isTableStatement(statement)
        ? this.#access(statement)
        : statement.verb === 'call'
          ? this.#call(statement)
          : { isFound: isTrue(statement.condition, this.#scope) };
      if (result === 'blocked') return result;
      const { outputs, ...description } = { outputs: {}, ...result };
      this.events.push({ kind: 'statement', run: this.#before, statement, ...description });
      if (instruction.exit !== undefined && result.isFound === (statement.verb === 'if')) {
        if (Object.keys(this.#run.locks ?? {}).length > 0)
          this.events.push({ kind: 'rollback', run: this.#before });
        this.#rollBack();
        return instruction.exit;
      }
      if (statement.verb !== 'if')
        this.#update({ names: { ...this.#run.names, ...outputs, [FOUND]: Number(result.isFound) } });
      const following = getInstruction(this.#program, { flow: this.#run.flow, next: instruction.next });
      if (following.kind === 'fill cache' && !this.#run.loaded) return following.next;
    }
    return instruction.next;
  }

  #access(statement: TableStatement): Outcome | 'blocked' {
    const { design, laggingReads } = this.#program;
    if (findCache(design, statement.table)) {
      const outcome = this.#accessCache(statement);
      if (outcome) return outcome;
    }
    const table = getTable(design, statement.table);
    const lagging = laggingReads.has(statement)
      ? pickBy(this.world.lagging, (_, address) => getTableName(address) === table.name)
      : {};
    const isLagging = Object.keys(lagging).length > 0;
    this.couldBeStale ||= isLagging;
    if (isLagging && !this.#isStale)
      this.world = { ...this.world, lagging: omit(this.world.lagging, Object.keys(lagging)) };

    const { rows, locked, counters } = this.world;
    const { awaitedRows } = this.#run;
    const ownLocks = Object.keys(this.#run.locks ?? {});
    const view = {
      candidates: awaitedRows,
      rows: { ...rows, ...(this.#isStale && (lagging as RowChanges)), ...pick(locked, ownLocks) },
      locked: omit(locked, ownLocks),
    };
    const result = executeStatement(view, table, statement, this.#scope);
    if (result === 'blocked') {
      if (!awaitedRows && !findStatementPath(table, statement).isUnique)
        this.#beginWaiting(
          statement,
          listRows(view.rows, table, statement.where, this.#scope).map((row) => getAddress(table, row)),
        );
      return result;
    }
    this.#update({ awaitedRows: undefined });
    // An id that was never stored must not make this state differ from the one before.
    if (result.rows.length === 0) this.world = { ...this.world, counters };
    const outcome = describeRows(statement, result.rows);
    // A count of 0 is a result like any other, so a cache stores it.
    if (outcome.isFound && findCache(design, statement.table)) this.#update({ loaded: result.rows });

    if (this.#run.locks) {
      this.world = { ...this.world, locked: { ...locked, ...result.changes } };
      this.#update({
        locks: Object.fromEntries(
          [...ownLocks, ...Object.keys(result.changes)].map((address) => [address, true]),
        ),
      });
    } else this.#commit(result.changes);
    return {
      ...outcome,
      note: isLagging && this.#isStale ? 'stale' : undefined,
    };
  }

  #beginWaiting(statement: TableStatement, addresses: readonly string[]): void {
    this.#update({ awaitedRows: Object.fromEntries(addresses.map((address) => [address, true])) });
    this.events.push({ kind: 'wait', run: this.#before, statement });
  }

  /** Returns undefined after a miss in every cache of the chain. */
  #accessCache(statement: TableStatement): Outcome | undefined {
    if (statement.verb === 'delete') {
      const cached = invalidateCache(this.world.cached, statement, this.#scope);
      const isFound = Object.keys(cached).length < Object.keys(this.world.cached).length;
      this.world = { ...this.world, cached };
      this.#ageCaches(statement.table);
      return { isFound };
    }
    if (statement.verb !== 'select') return undefined;
    for (const [level, cache] of listCacheChain(this.#program.design, statement.table).entries()) {
      const entry = this.world.cached[getEntryId(cache, statement, this.#scope)];
      if (!entry) continue;
      this.#fill(statement, entry.rows, level);
      return {
        ...describeRows(statement, entry.rows),
        note: entry.isOutdated ? 'outdated cache hit' : 'cache hit',
      };
    }
    return undefined;
  }

  #fill(statement: StatementOf<'select'>, rows: readonly Fields[], levels?: number): void {
    const { design } = this.#program;
    const caches = listCacheChain(design, statement.table).slice(0, levels);
    this.world = {
      ...this.world,
      cached: fillCaches(design, this.world.cached, caches, statement, rows, this.#scope),
    };
  }

  #commit(writes: RowChanges): void {
    const { design, laggingReads } = this.#program;
    const { rows, lagging, beforeLastRedisWrite } = this.world;
    const changes = omitUnchanged(rows, writes);
    const listOldRows = (isIncluded: (table: string) => boolean): RowChanges =>
      Object.fromEntries(
        Object.keys(changes).flatMap((address) =>
          isIncluded(getTableName(address)) ? [[address, rows[address] ?? null]] : [],
        ),
      );
    const oldInRedis = listOldRows((table) => findStore(design, table)?.type === 'redis');
    this.world = {
      ...this.world,
      rows: applyChanges(rows, changes),
      lagging: {
        ...listOldRows((table) =>
          [...laggingReads].some((read) => isTableStatement(read) && read.table === table),
        ),
        ...lagging,
      },
      beforeLastRedisWrite:
        beforeLastRedisWrite && Object.keys(oldInRedis).length > 0 ? oldInRedis : beforeLastRedisWrite,
    };
    for (const address of Object.keys(changes)) this.#ageCaches(getTableName(address));
    for (const [address, row] of Object.entries(changes))
      for (const [index, { trigger }] of design.flows.entries())
        if (
          row &&
          trigger.kind === 'change' &&
          trigger.table === getTableName(address) &&
          isTrue(trigger.where, { now: this.world.now, names: row, row })
        )
          this.#deliver(index, row, address);
  }

  /** This matters only to a scenario with a deadline. A batch or a timer could have made the change a whole period later. */
  #ageCaches(source: string): void {
    if (this.#environment.situation.withinSeconds === undefined) return;
    const { trigger, batchSeconds = 0 } = this.#flow;
    const changedAt = this.world.now + batchSeconds + (trigger.kind === 'timer' ? trigger.periodSeconds : 0);
    this.world = {
      ...this.world,
      cached: assumeLatestFill(this.#program.design, this.world.cached, source, changedAt),
    };
  }

  #rollBack(): void {
    this.world = { ...this.world, locked: omit(this.world.locked, Object.keys(this.#run.locks ?? {})) };
    this.#update({ locks: undefined, awaitedRows: undefined });
  }

  #send(statement: StatementOf<'send'>): void {
    const { design, flows } = this.#program;
    const { names } = this.#run;
    const key = getComponent(design, statement.queue)
      .key?.map((name) => names[name])
      .join('|');
    for (const [index, { flow }] of flows.entries())
      if (receivesFrom(flow, statement.queue)) this.#deliver(index, names, key, statement.delaySeconds);
    this.events.push({ kind: 'statement', run: this.#before, statement, isFound: true });
  }

  /** Starts a run for a message or a change, or queues it behind the earlier ones that have the same key. */
  #deliver(index: number, names: Fields, key: string | undefined, delaySeconds = 0): void {
    const { flow, instructions } = getElementOrThrow(this.#program.flows, index);
    const lane = isOrdered(this.#program.design, flow) ? `${index}|${key}` : undefined;
    const offset: Fields =
      lane && instructions[0]?.liveNames.has('offset') ? { offset: this.#count(lane) } : {};
    // A batch can close at once or at the end of its window. Only a window that outlasts the scenario is certain to matter.
    const { batchSeconds = 0 } = flow;
    const waitSeconds =
      delaySeconds +
      (batchSeconds > (this.#environment.situation.withinSeconds ?? Infinity) ? batchSeconds : 0);
    const run = {
      ...createRun(this.#program, index, { ...names, ...offset }),
      lane,
      wakesAt: waitSeconds > 0 ? this.world.now + waitSeconds : undefined,
      tick: flow.trigger.kind === 'message' ? this.#run.tick : undefined,
    };
    const waiting = lane === undefined ? undefined : this.world.lanes[lane];
    if (lane)
      this.world = {
        ...this.world,
        lanes: { ...this.world.lanes, [lane]: waiting ? [...waiting, run] : [] },
      };
    if (!waiting) this.runs.push(run);
  }

  #call(statement: StatementOf<'call'>): Outcome {
    const { name, idempotencyKey } = statement;
    const { fields, returns = [] } = requireDefined(
      this.#program.specification.calls?.[name],
      `the call ${name}`,
    );
    const known = Object.fromEntries(fields.map((field) => [field, toSingle(this.#run.names[field])]));
    const parts = idempotencyKey?.map((part) => evaluate(part, this.#scope));
    const key = !parts || parts.includes(null) ? null : parts.join(', ');
    const { observations, outcome, isAccepted } = this.#environment.call(
      this.observations,
      name,
      known,
      key,
      this.world.now,
    );
    this.observations = observations;
    this.hasObserved = true;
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
      const reply = { status, values: values.map((value) => evaluate(value, this.#scope)) };
      if (this.#reply(reply)) this.events.push({ kind: 'reply', run: this.#before, statement, reply });
      return this.#run.request !== undefined;
    }
    // A timer needs no retry, because it picks the row up again.
    if (this.#flow.trigger.kind !== 'timer' && !this.#run.hasReplied) {
      this.#startAgain({
        ...restart(this.#run),
        wakesAt: this.world.now + RETRY_DELAY_SECONDS,
        isRetry: true,
      });
      this.events.push({ kind: 'retry', run: this.#before });
    }
    return false;
  }

  /** The new run takes over the lane, so that later messages stay behind it. */
  #startAgain(run: Run): void {
    this.runs.push(run);
    this.#update({ lane: undefined });
  }

  /** A client acts on the first reply that it gets. Returns whether this is that reply. */
  #reply(reply: Reply): boolean {
    const position = this.#run.request;
    const request = position && this.#environment.findRequest(position);
    if (!request) return false;
    this.#update({ hasReplied: true });
    this.hasObserved = true;
    const key = getReplyKey(request.client, request.as);
    if (key in this.observations.replies) return false;
    this.observations = { ...this.observations, replies: { ...this.observations.replies, [key]: reply } };
    const next =
      reply.status === 'ok' &&
      createRequestRun(
        this.#program,
        this.#environment,
        { ...position, index: position.index + 1 },
        reply.values,
      );
    if (next) this.runs.push(next);
    return true;
  }

  #acquireLease(): boolean {
    const name = toSingle(this.#run.names[this.#flow.lease ?? '']);
    const address = getAddress(getTable(this.#program.design, LEASES_TABLE), { name });
    const { token = 1, isHeld } = this.world.rows[address] ?? {};
    if (isHeld || address in this.world.locked) return false;
    this.world = { ...this.world, rows: { ...this.world.rows, [address]: { name, token, isHeld: 1 } } };
    this.#update({ lease: address, names: { ...this.#run.names, token } });
    this.events.push({ kind: 'acquire lease', run: this.#before });
    return true;
  }

  /** The token changes only when a holder is replaced against its will, since only then can two believe that they hold it. */
  #releaseLease(tokenIncrease = 0): void {
    const { lease } = this.#run;
    if (!lease) return;
    const { name = null, token } = this.world.rows[lease] ?? {};
    this.world = {
      ...this.world,
      rows: { ...this.world.rows, [lease]: { name, token: Number(token) + tokenIncrease } },
    };
    this.#update({ lease: undefined });
  }

  #finish(): void {
    this.#releaseLease();
    const { lane } = this.#run;
    if (!lane) return;
    const [next, ...waiting] = this.world.lanes[lane] ?? [];
    this.world = {
      ...this.world,
      lanes: next ? { ...this.world.lanes, [lane]: waiting } : omit(this.world.lanes, [lane]),
    };
    if (next) this.runs.push(next);
  }
}

type Outcome = Pick<Extract<Event, { kind: 'statement' }>, 'isFound' | 'values' | 'note'> & {
  readonly outputs?: Fields;
};

function describeRows(statement: TableStatement, rows: readonly Fields[]): Outcome {
  if (statement.verb === 'delete') return { isFound: rows.length > 0 };
  const outputs = readOutputs(statement.outputs, rows);
  // As in SQL, a count or a sum has a result even if no row matches.
  const isFound = rows.length > 0 || statement.outputs.some(({ aggregate }) => aggregate !== undefined);
  const written =
    statement.verb === 'select'
      ? undefined
      : pick(
          rows[0] ?? {},
          statement.values.map(({ column }) => column),
        );
  return { isFound, outputs, values: written ?? outputs };
}
