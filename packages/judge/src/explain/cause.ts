/**
 * Finds the step of a counterexample at which things went wrong, from what the steps read and wrote. Each finder knows one
 * general pattern, and states only facts about the trace. None knows a problem, and none says how to repair the design.
 * A finder names the kind of bug only if its pattern leaves no doubt about it.
 */

import { joinWithAnd } from '@quorum/util';
import { isEqual, partition, uniq } from 'es-toolkit';
import { findContract } from '../catalog/contracts.ts';
import { restrictToInstance } from '../interpreter/instances.ts';
import type { Machine } from '../interpreter/machine.ts';
import { findLandingTime, isAbandoned } from '../interpreter/run.ts';
import { describeRows, executeStatement, getTableName, type View } from '../interpreter/storage.ts';
import { compareForSorting, isList } from '../interpreter/values.ts';
import { type Cell, getContents, toRecord, type World } from '../interpreter/world.ts';
import { endsFlow } from '../notation/branches.ts';
import { listManualFills } from '../notation/manual-caches.ts';
import { isLocalTable } from '../notation/memory.ts';
import { findStore, getTable, listColumns } from '../notation/names.ts';
import {
  flattenStatements,
  isIncrement,
  isTableStatement,
  listAssignments,
  listConjuncts,
  listExpressions,
  listReferences,
  listTestedColumns,
  type Statement,
  type StatementOf,
} from '../notation/syntax.ts';
import type { Fields, Rule } from '../problem/specification.ts';
import type { CauseKind } from '../verdict/bugs.ts';
import {
  changesCache,
  classifyDisturbance,
  classifyGap,
  classifyRepeat,
  classifyStaleRead,
  isEffect,
  isInTransaction,
  isRequest,
  isUnconditional,
  listLaterStatements,
  writesBack,
} from './cause-kinds.ts';
import { type Relevance, readsFrom } from './relevance.ts';
import { isStatementEvent, listWrittenCells, type StatementEvent, type TraceEvent } from './trace.ts';

export interface Cause {
  readonly at: TraceEvent;
  readonly kind?: CauseKind;
  /** The events that the explanation refers to. */
  readonly cited: readonly TraceEvent[];
  /** Returns a sentence, given the step numbers of the cited events. */
  readonly explain: (...numbers: number[]) => string;
}

type Read = StatementEvent & { readonly event: { readonly statement: StatementOf<'select'> } };

type Delete = StatementEvent & { readonly event: { readonly statement: StatementOf<'delete'> } };

const isEmptyDelete = (one: TraceEvent): one is Delete =>
  isStatementEvent(one) && one.event.statement.verb === 'delete' && !one.event.isFound;

const isRead = (one: TraceEvent): one is Read =>
  isStatementEvent(one) && one.event.statement.verb === 'select';

const isTableWrite = (one: TraceEvent): one is StatementEvent =>
  isStatementEvent(one) && isTableStatement(one.event.statement) && !isRead(one) && one.event.isFound;

const findTableName = ({ event: { statement } }: StatementEvent): string | undefined =>
  isTableStatement(statement) ? statement.table : undefined;

const isNewCall = (one: TraceEvent): boolean =>
  isStatementEvent(one) && one.event.statement.verb === 'call' && one.event.isFound && !one.event.note;

const takesExit = ({ event: { statement, isFound } }: StatementEvent): boolean =>
  statement.exit !== undefined && statement.verb !== 'loop' && isFound === (statement.verb === 'if');

const isSameWork = ({ attempt: a }: TraceEvent, { attempt: b }: TraceEvent): boolean =>
  a !== b && a?.work === b?.work;

/** Whether two events belong to different runs of equal requests, which a server can't tell from a retry. */
const isCopy = (a: TraceEvent, b: TraceEvent): boolean =>
  a.attempt !== b.attempt &&
  isRequest(a) &&
  a.attempt?.flow === b.attempt?.flow &&
  'run' in a.event &&
  'run' in b.event &&
  isEqual(a.event.run.start, b.event.run.start);

/** Whether anything later in the flow can depend on a read. Calls and messages take names without listing them. */
function isResultUsed({ event: { statement }, attempt }: Read): boolean {
  const all = flattenStatements(attempt?.flow.statements ?? []);
  const later = all.slice(all.indexOf(statement) + 1);
  const names = listReferences('name', later.flatMap(listExpressions));
  return (
    statement.exit !== undefined ||
    statement.outputs.some(({ name }) => names.includes(name)) ||
    later.some(({ verb }) => ['if', 'loop', 'call', 'send', 'lease'].includes(verb))
  );
}

/** A statement breaks a constraint with nothing to handle the error, and goes on doing so. */
export function findRepeatedError(events: readonly TraceEvent[]): Cause | undefined {
  const errors = events
    .filter(isStatementEvent)
    .filter(({ event }) => event.violation && !event.statement.exit);
  const at = errors.slice(0, -1).find(({ event }) => event.statement === errors.at(-1)?.event.statement);
  if (!at) return undefined;
  const meetsOwnWrite = events
    .filter(isTableWrite)
    .some((one) => one.event.statement === at.event.statement && isSameWork(one, at));
  return {
    at,
    kind: meetsOwnWrite ? (isRequest(at) ? 'refused-retry' : 'duplicate-delivery') : undefined,
    cited: [],
    explain: () => 'The error causes a retry, which fails in the same way.',
  };
}

class CauseFinder {
  readonly #machine: Machine;
  readonly #events: readonly TraceEvent[];
  readonly #observed: readonly TraceEvent[];
  readonly #callNames: ReadonlySet<string>;
  readonly #disturbances: readonly TraceEvent[];
  readonly #rule: Rule;
  /** Every event, including those that can't affect what the rule looks at. */
  readonly #trace: readonly TraceEvent[];
  readonly #slice: ReadonlySet<Statement>;

  constructor(
    machine: Machine,
    rule: Rule,
    { events, observed, callNames, statements, trace }: Relevance,
    disturbances: readonly TraceEvent[],
  ) {
    this.#machine = machine;
    this.#events = events;
    this.#observed = observed;
    this.#callNames = callNames;
    this.#rule = rule;
    this.#slice = statements;
    this.#trace = trace;
    this.#disturbances = disturbances;
  }

  /** A fault explains more than the order of steps does, so the patterns that need one come first. */
  find(): Cause | undefined {
    return (
      this.#findRepeatedEffect() ??
      this.#findLateEffect() ??
      this.#findAbandonedRepeat() ??
      this.#findLostWrite() ??
      this.#findInterruption() ??
      this.#findSeparateMemory() ??
      this.#findMissingRow('never created') ??
      this.#findOutdatedCheck('fill cache') ??
      this.#findStaleRead() ??
      this.#findSkippedRow() ??
      this.#findEarlyPublication() ??
      this.#findEarlyUpdate() ??
      this.#findOutdatedCheck() ??
      this.#findOutdatedPick() ??
      this.#findWriteSkew() ??
      this.#findDoubleCall() ??
      this.#findSkippedCall() ??
      findRepeatedError(this.#events) ??
      this.#findLateOverwrite() ??
      this.#findDisturbance() ??
      this.#findOverwrite() ??
      this.#findOutdatedRefusal() ??
      this.#findRefusedCopy() ??
      this.#findEarlyDelete() ??
      this.#findMissingReturn() ??
      this.#findStaleEntry() ??
      this.#findRepeatedCopy() ??
      this.#findReadSkew() ??
      this.#findOvertakenMessage() ??
      this.#findSharedKey() ??
      this.#findPartialRefusal() ??
      this.#findLateTimestamp() ??
      this.#findMissingRow() ??
      this.#findIgnoredResult() ??
      this.#findIgnoredRefusal() ??
      this.#findEarlyCall() ??
      this.#findSymptom()
    );
  }

  #listWrittenRows(one: TraceEvent): Cell[] {
    const tables = [...this.#machine.layout.tables.values()];
    return listWrittenCells(one).filter(({ part }) => tables.some((table) => table === part));
  }

  /** Returns the event at which others can see a write: itself, or the end of its transaction if it has one yet. */
  #findCommit(write: StatementEvent): TraceEvent | undefined {
    const { locked } = this.#machine.layout;
    if (!listWrittenCells(write).some(({ part }) => part === locked)) return write;
    return this.#events.find(
      ({ event, attempt, index }) =>
        index > write.index && attempt === write.attempt && ['commit', 'rollback'].includes(event.kind),
    );
  }

  /** Lists the rows of its table that a write has changed for good. */
  #listCommittedRows(write: StatementEvent): Cell[] {
    const { statement } = write.event;
    const commit = this.#findCommit(write);
    if (!commit || !isTableStatement(statement)) return [];
    return this.#listWrittenRows(commit).filter(({ key }) => getTableName(key) === statement.table);
  }

  #hasEffect(one: TraceEvent): boolean {
    return isTableWrite(one) ? this.#listCommittedRows(one).length > 0 : isNewCall(one);
  }

  /** Returns the last write before an event, or in its move, that changed one of these rows. */
  #findWriter(rows: readonly Cell[], { index, move }: TraceEvent): TraceEvent | undefined {
    return this.#events.findLast(
      (one) =>
        (one.index < index || one.move === move) &&
        isTableWrite(one) &&
        this.#listCommittedRows(one).some((row) => rows.includes(row)),
    );
  }

  /** Lists the pairs of events at which two attempts at the same work ran the same statement. */
  #listRepeats(): [first: StatementEvent, second: StatementEvent][] {
    const repeated = [...this.#disturbances, ...this.#events.filter(({ event }) => event.kind === 'retry')];
    const statements = this.#events
      .filter(isStatementEvent)
      .filter((one) =>
        repeated.some((other) => other.attempt?.origin === one.attempt?.origin || isSameWork(other, one)),
      );
    return statements.flatMap((second) =>
      statements
        .filter((first) => first.index < second.index && first.event.statement === second.event.statement)
        .filter((first) => isSameWork(first, second))
        .map((first): [StatementEvent, StatementEvent] => [first, second]),
    );
  }

  #classifyFault(...kinds: readonly CauseKind[]): CauseKind | undefined {
    return this.#disturbances.map(classifyDisturbance).find((kind) => kind && kinds.includes(kind));
  }

  #listStatements({ attempt }: TraceEvent): StatementEvent[] {
    return this.#events.filter(isStatementEvent).filter((one) => one.attempt === attempt);
  }

  #isRefused({ attempt }: TraceEvent): boolean {
    return this.#observed.some(
      (one) => one.attempt === attempt && one.event.kind === 'reply' && one.event.reply.status !== 'ok',
    );
  }

  /** Whether the rule looks only at two equal requests. Those that it merely counts, as against a quota, aren't retries. */
  #comparesPair(a: TraceEvent, b: TraceEvent): boolean {
    return (
      isCopy(a, b) &&
      this.#rule.checked === 'at the end' &&
      this.#observed.every(({ attempt }) => attempt === a.attempt || attempt === b.attempt)
    );
  }

  /** Returns the first effect after a statement that no attempt at the same work ever has. */
  #findMissingEffect({ attempt, event }: StatementEvent): Statement | undefined {
    const later = listLaterStatements(attempt?.flow, event.statement);
    // The exit of a write or a call is what happens if it fails, and not the next thing to do.
    const fallbacks = later.flatMap((one) => (isEffect(one) ? flattenStatements(one.exit ?? []) : []));
    const done = this.#events
      .filter(isStatementEvent)
      .filter((one) => one.attempt?.work === attempt?.work && (!isTableWrite(one) || this.#findCommit(one)))
      .filter(({ event }) => event.isFound || event.statement.verb !== 'call')
      .map((one) => one.event.statement);
    return later.find(
      (one) => isEffect(one) && this.#slice.has(one) && !fallbacks.includes(one) && !done.includes(one),
    );
  }

  #findRepeatedEffect(): Cause | undefined {
    const { design, specification } = this.#machine.program;
    // Writes to the memory of two instances do not add up.
    const repeats = this.#listRepeats()
      .filter(
        ([a, b]) => a.event.run.instance === b.event.run.instance || !isLocalTable(design, findTableName(a)),
      )
      .filter((pair) => pair.every((one) => this.#hasEffect(one)));
    const [first, second] = repeats.find(([, one]) => this.#observed.includes(one)) ?? repeats[0] ?? [];
    if (!first || !second) return undefined;
    const { statement } = second.event;
    const isKeyed =
      statement.verb === 'call' && specification.calls?.[statement.name]?.deduplicates === 'by key';
    const reason = isKeyed && !statement.idempotencyKey ? ', because the call has no `idempotency key`' : '';
    const hasNewKey =
      isKeyed && statement.idempotencyKey && first.event.values?.key !== second.event.values?.key;
    // The repeat may be harmless if the second attempt also leaves some of the work undone.
    const stop = this.#listStatements(second).find(takesExit);
    const isDoubtful = !this.#observed.includes(second) && stop && this.#findMissingEffect(stop);
    const kind = hasNewKey ? 'new-key-retry' : classifyRepeat(second);
    return {
      at: second,
      kind: isDoubtful ? undefined : kind,
      cited: [first],
      explain: (step) => `It repeats step ${step}, and both take effect${reason}.`,
    };
  }

  #findLateEffect(): Cause | undefined {
    const at = this.#events.filter(isStatementEvent).find(({ event }) => isAbandoned(event.run));
    if (!at) return undefined;
    const hasTimedOut = findLandingTime(at.event.run) !== undefined;
    const reason = hasTimedOut
      ? this.#disturbances.find(
          ({ event, move }) =>
            event.kind.startsWith('time out') &&
            move.state.runs.some(({ value }) => isEqual(value, at.event.run)),
        )
      : this.#events.find(
          ({ event, attempt }) => event.kind === 'cancel in flight' && attempt === at.attempt,
        );
    const subject = at.event.statement.verb === 'call' ? 'call' : 'attempt';
    return (
      reason && {
        at,
        kind: hasTimedOut ? 'unknown-outcome' : 'early-compensation',
        cited: [reason],
        explain: (step) =>
          `This ${subject} takes effect although ${hasTimedOut ? 'it timed out' : 'the workflow gave up on it'} in step ${step}.`,
      }
    );
  }

  /** The first attempt crashed or is still running, and the second takes its traces for a reason to stop. */
  #findAbandonedRepeat(): Cause | undefined {
    const [first, second] = this.#listRepeats().find(([a, b]) => !takesExit(a) && takesExit(b)) ?? [];
    return (
      first &&
      second && {
        at: second,
        kind: this.#classifyAbandonedRepeat(first, second),
        cited: [first],
        explain: (step) => `The first attempt got past this line in step ${step}, but the second stops here.`,
      }
    );
  }

  #classifyAbandonedRepeat(first: StatementEvent, second: StatementEvent): CauseKind | undefined {
    const fault = this.#classifyFault('failover-loss', 'unfenced-lease');
    if (fault) return undefined;
    if (this.#isRefused(second)) return 'refused-retry';
    const done = this.#listStatements(first).findLast(
      (one) => one.index < second.index && this.#hasEffect(one),
    );
    const missing = this.#findMissingEffect(second);
    return done && missing && classifyGap(this.#machine.program.design, done, missing, true);
  }

  #findLostWrite(): Cause | undefined {
    const failover = this.#disturbances.findLast(
      ({ event }) => 'store' in event || event.kind === 'instance crash',
    );
    const write = failover && this.#findWriter(this.#listWrittenRows(failover), failover);
    return (
      write && {
        at: failover,
        kind: classifyDisturbance(failover),
        cited: [write],
        explain: (step) => `The write of step ${step} is lost.`,
      }
    );
  }

  /** A statement runs on one instance, after another instance has written to its own copy of the table. */
  #findSeparateMemory(): Cause | undefined {
    const { design } = this.#machine.program;
    const accesses = this.#events
      .filter(isStatementEvent)
      .filter((one) => isLocalTable(design, findTableName(one)));
    for (const at of accesses) {
      const write = accesses.findLast(
        (one) =>
          one.index < at.index &&
          one.event.run.instance !== at.event.run.instance &&
          findTableName(one) === findTableName(at) &&
          this.#hasEffect(one),
      );
      if (write)
        return {
          at,
          kind: 'local-state',
          cited: [write],
          explain: (step) => `This instance has its own memory, and step ${step} wrote to another’s.`,
        };
    }
    return undefined;
  }

  #findInterruption(): Cause | undefined {
    const crash = this.#disturbances.find(({ event }) => event.kind === 'crash' || event.kind === 'time out');
    const last = this.#events.findLast(
      (one) => one.attempt === crash?.attempt && (one.event.kind === 'reply' || this.#hasEffect(one)),
    );
    return (
      crash &&
      last && {
        at: crash,
        kind: this.#classifyInterruption(crash),
        cited: [last],
        explain: (step) => `Step ${step} has happened, but the rest of this run never does.`,
      }
    );
  }

  #classifyInterruption(crash: TraceEvent): CauseKind | undefined {
    const done = this.#listStatements(crash).findLast(
      (one) => this.#hasEffect(one) || one.event.statement.verb === 'send',
    );
    if (!done) return 'early-reply';
    const missing = this.#findMissingEffect(done);
    return missing && classifyGap(this.#machine.program.design, done, missing, false);
  }

  /** Returns what a read would get from the committed rows of a world, without caches, replicas or locks. */
  #readCommitted({ event: { statement, run } }: Read | Delete, world: World) {
    const { program, layout } = this.#machine;
    const table = getTable(program.design, statement.table);
    const committed: Record<string, Fields> = toRecord(
      getContents(world, layout.getRows(table.name)).entries,
    );
    const view: View = {
      contract: findContract(program.design, table.name),
      findRow: (address) => committed[address],
      listRows: () => Object.values(committed),
      listColumns: () => listColumns(program.design, table.name),
      findParent: () => undefined,
      isLocked: () => false,
      isWritten: () => false,
      isDeleted: () => false,
      listContestedRows: () => [],
    };
    const { instance } = run;
    const visible =
      instance && isLocalTable(program.design, table.name) ? restrictToInstance(view, instance) : view;
    const result = executeStatement(visible, table, statement, {
      now: layout.getTime(world),
      names: run.names,
    });
    const { isFound, values } = describeRows(
      program.design,
      statement,
      typeof result === 'string' ? [] : result.rows,
    );
    return { isFound, values };
  }

  /** Lists the moves of others that change the result of a read, each by its last event. */
  #listChanges(read: Read): TraceEvent[] {
    return this.#events.filter(
      (one, index, all) =>
        one.move !== all[index + 1]?.move &&
        one.attempt !== read.attempt &&
        !isEqual(this.#readCommitted(read, one.world), this.#readCommitted(read, one.move.state.world)),
    );
  }

  /** A commit is cited by its write to the table that was read. */
  #findChangingStep(read: Read, change: TraceEvent): TraceEvent {
    const table = getTable(this.#machine.program.design, read.event.statement.table).name;
    const rows = this.#listWrittenRows(change).filter(({ key }) => getTableName(key) === table);
    return (change.attempt && this.#findWriter(rows, change)) || change;
  }

  /** A cache or a replica returns something other than what the table holds. */
  #findStaleRead(): Cause | undefined {
    for (const read of this.#events.filter(isRead)) {
      const { note, values, isFound } = read.event;
      if (!note) continue;
      const isCurrent = isEqual({ isFound, values }, this.#readCommitted(read, read.world));
      const change = this.#listChanges(read).findLast(({ index }) => index < read.index);
      if (change && !isCurrent)
        return {
          at: read,
          kind:
            note === 'snapshot'
              ? this.#findWriteSkew()?.kind
              : classifyStaleRead(this.#machine.program.design, read),
          cited: [this.#findChangingStep(read, change)],
          explain: (step) => `This read is stale: it misses step ${step}.`,
        };
    }
    return undefined;
  }

  /** A run reads, something else changes the result, and the run then acts as if it hadn't. */
  #findOutdatedCheck(kind?: 'fill cache'): Cause | undefined {
    // A harmless race can come before the one that matters, so the runs that the rule looks at are tried first.
    const reads = partition(
      this.#events.filter(isRead).filter((read) => kind || isResultUsed(read)),
      (read) => this.#observed.some(({ attempt }) => attempt === read.attempt),
    ).flat();
    for (const read of reads) {
      const change = this.#listChanges(read).find(({ index }) => index > read.index);
      if (!change) continue;
      const later = this.#events.filter((one) => {
        const commit = isTableWrite(one) ? this.#findCommit(one) : one;
        const isOwn = one.attempt === read.attempt && one.index > read.index;
        return isOwn && commit && commit.event.kind !== 'rollback' && commit.index > change.index;
      });
      const action = kind
        ? later.find(({ event }) => event.kind === kind && event.statement === read.event.statement)
        : this.#chooseAction(read, later);
      if (action)
        return {
          at: action,
          kind: this.#classifyOutdatedCheck(read, this.#findChangingStep(read, change), action),
          cited: [read, this.#findChangingStep(read, change)],
          explain: (readStep, changeStep) =>
            `It ${kind ? 'caches the result of' : 'relies on'} the read in step ${readStep}, which ${changeStep < readStep ? `missed the uncommitted write of step ${changeStep}` : `step ${changeStep} has made stale`}.`,
        };
    }
    return undefined;
  }

  #classifyOutdatedCheck(read: Read, change: TraceEvent, action: TraceEvent): CauseKind | undefined {
    const { design } = this.#machine.program;
    // The search tries no other orders for the setup, so nothing shows that a race in it matters.
    if (action.phase === 'before') return undefined;
    const statements = this.#events.filter(isStatementEvent);
    if (!isStatementEvent(action) || changesCache(design, action.event.statement)) {
      // Without an invalidation after the write, the entry would be stale whenever it was filled.
      const isInvalidated = statements.some(
        (one) =>
          one.index >= change.index &&
          one.attempt?.flow !== read.attempt?.flow &&
          changesCache(design, one.event.statement),
      );
      return isInvalidated ? 'stale-refill' : 'stale-cache';
    }
    const fault = this.#classifyFault('unfenced-lease', 'clock-skew', 'id-collision');
    if (fault) return fault;
    if (!isTableWrite(action) || !isTableWrite(change)) return 'check-then-act';
    const rows = this.#listCommittedRows(action);
    // A write of the value that the other run has just written changes no row.
    const overwrites = this.#listStatements(change).some((one) =>
      rows.length === 0
        ? one.event.statement === action.event.statement
        : this.#listCommittedRows(one).some((row) => rows.includes(row)),
    );
    if (overwrites && writesBack(read.attempt?.flow, read.event.statement, action.event.statement))
      return 'lost-update';
    if (!isInTransaction(read)) return 'check-then-act';
    const isInsert = (one: StatementEvent) =>
      one.event.statement.verb === 'insert' && findTableName(one) === findTableName(read);
    if (
      isInsert(action) &&
      isInsert(change) &&
      (!overwrites || (read.event.statement.isForUpdate && !read.event.isFound))
    )
      return 'missing-row-lock';
    return (!overwrites && this.#findWriteSkew()?.kind) || 'check-then-act';
  }

  /** A check most likely guards a write to the table that it read, or else a call that the rule looks at. */
  #chooseAction(read: Read, events: readonly TraceEvent[]): TraceEvent | undefined {
    const actions = events.filter(isStatementEvent).filter((one) => isTableWrite(one) || isNewCall(one));
    return (
      actions.find(
        ({ event: { statement } }) => 'table' in statement && statement.table === read.event.statement.table,
      ) ??
      actions.find((one) => this.#observed.includes(one)) ??
      actions[0]
    );
  }

  /** A run takes an exit before a call that the rule looks for, and nothing else makes that call for its client. */
  #findSkippedCall(): Cause | undefined {
    if (this.#rule.checked !== 'at the end') return undefined;
    for (const at of this.#events.filter(isStatementEvent).filter(takesExit).toReversed()) {
      const { statement } = at.event;
      if (!endsFlow(statement.exit)) continue;
      const all = flattenStatements(at.attempt?.flow.statements ?? []);
      const skipped = all.slice(all.indexOf(statement) + flattenStatements([statement]).length);
      const made = this.#observed
        .filter(isStatementEvent)
        .filter(({ attempt, event }) => attempt?.client === at.attempt?.client && event.isFound);
      const call = skipped.find(
        (one) =>
          one.verb === 'call' &&
          this.#callNames.has(one.name) &&
          !made.some(({ event }) => event.statement.verb === 'call' && event.statement.name === one.name),
      );
      if (call && at.phase === 'clients')
        return {
          at,
          kind: this.#lacksCompensation(at) ? 'missing-compensation' : undefined,
          cited: [],
          explain: () => `The run takes this exit, so it never reaches \`${call.text}\`.`,
        };
    }
    return undefined;
  }

  /** Whether a step fails after a call that the rule looks at, and its exit only ends the run. */
  #lacksCompensation(failed: StatementEvent): boolean {
    const { statement } = failed.event;
    return (
      isEffect(statement) &&
      !flattenStatements(statement.exit ?? []).some(isEffect) &&
      this.#listStatements(failed).some(
        (one) => one.index < failed.index && isNewCall(one) && this.#observed.includes(one),
      )
    );
  }

  #findDisturbance(): Cause | undefined {
    const at = this.#disturbances.at(-1);
    return (
      at && {
        at,
        kind: classifyDisturbance(at),
        cited: [],
        explain: () => 'Without this, the requirement holds.',
      }
    );
  }

  /** A request replaces what another client wrote meanwhile, or what a request that was sent after it wrote. */
  #findOverwrite(): Cause | undefined {
    const writes = this.#events
      .filter(isTableWrite)
      .filter(({ attempt }) => attempt?.origin.client && attempt.origin.phase === 'clients');
    const getStart = (write: TraceEvent) =>
      this.#events.findIndex(({ attempt }) => attempt?.origin === write.attempt?.origin);
    for (const write of writes.toReversed()) {
      const { statement } = write.event;
      const rows = this.#listCommittedRows(write);
      const earlier = writes.findLast(
        (one) => one.index < write.index && this.#listCommittedRows(one).some((row) => rows.includes(row)),
      );
      if (
        !earlier ||
        (earlier.attempt?.client === write.attempt?.client && getStart(earlier) <= getStart(write))
      )
        continue;
      if (earlier.event.statement.verb === 'delete')
        return {
          at: write,
          kind: 'missing-tombstone',
          cited: [earlier],
          explain: (step) => `It brings back the row that step ${step} deleted.`,
        };
      if (isTableStatement(statement) && !isIncrement(statement))
        return {
          at: write,
          kind: this.#isBlind(write) ? 'overwrite' : undefined,
          cited: [earlier],
          explain: (step) => `It replaces what step ${step} wrote.`,
        };
    }
    return undefined;
  }

  /** After a pause, a run replaces what a timer has written to the row meanwhile, such as that a hold has expired. */
  #findLateOverwrite(): Cause | undefined {
    if (!this.#disturbances.every(({ event }) => event.kind === 'time')) return undefined;
    const listColumnsOf = ({ event }: StatementEvent) =>
      listAssignments(event.statement).map(({ column }) => column);
    const isTimers = ({ attempt }: TraceEvent) => attempt?.flow.trigger.kind === 'timer';
    const writes = this.#events.filter(isTableWrite).filter(({ event }) => event.statement.verb === 'update');
    for (const at of writes.filter(
      (one) => one.phase === 'clients' && !isTimers(one) && this.#isBlind(one),
    )) {
      const rows = this.#listCommittedRows(at);
      const earlier = writes.findLast(
        (one) =>
          isTimers(one) &&
          one.index < at.index &&
          listColumnsOf(one).some((column) => listColumnsOf(at).includes(column)) &&
          this.#listCommittedRows(one).some((row) => rows.includes(row)),
      );
      if (earlier && this.#disturbances.length > 0)
        return {
          at,
          kind: 'overwrite',
          cited: [earlier],
          explain: (step) => `It replaces what step ${step} wrote.`,
        };
    }
    return undefined;
  }

  /** Whether a write tests a column that is not part of its table's key. */
  #isConditional({ event: { statement } }: StatementEvent): boolean {
    if (!isTableStatement(statement)) return false;
    const { key } = getTable(this.#machine.program.design, statement.table);
    return listTestedColumns(statement.where).some((column) => !key.includes(column));
  }

  /** Whether a write neither tests nor uses what the row holds. */
  #isBlind(write: StatementEvent): boolean {
    const values = listAssignments(write.event.statement).map(({ value }) => value);
    return !this.#isConditional(write) && listReferences('column', values).length === 0;
  }

  /** A delete finds nothing, and another client then writes the row that it would have removed. */
  #findEarlyDelete(): Cause | undefined {
    const concurrent = this.#events.filter(({ attempt }) => attempt?.origin.phase === 'clients');
    for (const early of concurrent.filter(isEmptyDelete)) {
      const at = concurrent
        .filter(isTableWrite)
        .find(
          (write) =>
            write.index > early.index &&
            write.attempt?.client !== early.attempt?.client &&
            findTableName(write) === findTableName(early) &&
            this.#readCommitted(early, write.move.state.world).isFound,
        );
      if (at)
        return {
          at,
          kind: 'missing-tombstone',
          cited: [early],
          explain: (step) => `It writes the row that step ${step} came too early to delete.`,
        };
    }
    return undefined;
  }

  /** A request is refused because of a change that its earlier read was too early to see, such as its own retry's. */
  #findOutdatedRefusal(): Cause | undefined {
    for (const { event, attempt } of this.#observed) {
      if (event.kind !== 'reply' || event.reply.status === 'ok') continue;
      const own = this.#events.filter(isStatementEvent).filter((one) => one.attempt === attempt);
      const at = own.find(takesExit);
      for (const read of own.filter(isRead)) {
        const change =
          at && this.#listChanges(read).find(({ index }) => index > read.index && index < at.index);
        if (change)
          return {
            at,
            kind: isSameWork(at, change) || this.#comparesPair(at, change) ? 'refused-retry' : undefined,
            cited: [read, this.#findChangingStep(read, change)],
            explain: (readStep, changeStep) =>
              `The run gets here because the read in step ${readStep} did not see step ${changeStep}.`,
          };
      }
    }
    return undefined;
  }

  /** Two clients send equal requests, and the second is refused at a line that the first got past. */
  #findRefusedCopy(): Cause | undefined {
    const statements = this.#events.filter(isStatementEvent);
    for (const { event, attempt } of this.#observed) {
      if (event.kind !== 'reply' || event.reply.status === 'ok') continue;
      const at = statements.find((one) => one.attempt === attempt && takesExit(one));
      const first = statements.find(
        (one) =>
          one.event.statement === at?.event.statement &&
          !takesExit(one) &&
          isEqual(one.event.run.start, at.event.run.start),
      );
      if (at && first)
        return {
          at,
          kind: this.#comparesPair(at, first) ? 'refused-retry' : undefined,
          cited: [first],
          explain: (step) => `An equal request got past this line in step ${step}, but this one stops here.`,
        };
    }
    return undefined;
  }

  /** A reader asks for the rows after a position, and a row with a lower position than it got then becomes visible. */
  #findSkippedRow(): Cause | undefined {
    for (const read of this.#events.filter(isRead)) {
      const { statement, values = {} } = read.event;
      const cursors = listConjuncts(statement.where).flatMap((one) =>
        one.kind === 'comparison' && one.operator === '>' && listReferences('name', one.right).length > 0
          ? listReferences('column', [one.left])
          : [],
      );
      const { name = '', column = '' } =
        statement.outputs.find((one) => cursors.includes(one.column ?? '')) ?? {};
      const value = values[name];
      if (value === undefined || value === null) continue;
      const positions = isList(value) ? value : [value];
      const at = this.#listChanges(read)
        .filter(({ index }) => index > read.index)
        .map((change) => this.#findChangingStep(read, change))
        .filter(isTableWrite)
        .find(({ event }) => {
          const written = event.values?.[column];
          return written !== undefined && positions.some((one) => compareForSorting(written, one) < 0);
        });
      if (at)
        return {
          at,
          kind: 'skipping-cursor',
          cited: [read],
          explain: (step) =>
            `This row becomes visible only after step ${step} has read one with a higher \`${column}\`.`,
        };
    }
    return undefined;
  }

  /** Two rows commit in one order, and have their timestamps in the other. */
  #findLateTimestamp(): Cause | undefined {
    const writes = this.#events.filter(isTableWrite);
    const stamped = this.#events.flatMap((taken) => {
      const time = taken.event.kind === 'timestamp' ? taken.event.time : undefined;
      const write =
        time &&
        writes.find(
          (one) => one.attempt === taken.attempt && Object.values(one.event.values ?? {}).includes(time),
        );
      const commit = write && this.#findCommit(write);
      return write && commit ? { taken, write, commit } : [];
    });
    for (const { taken, write, commit } of stamped) {
      const other = stamped.find(
        (one) =>
          one.taken.index > taken.index &&
          one.commit.index < commit.index &&
          findTableName(one.write) === findTableName(write),
      );
      if (other)
        return {
          at: write,
          kind: 'timestamp-order',
          cited: [taken, other.write],
          explain: (read, written) =>
            `Its time comes from step ${read}, so it doesn’t sort after the row of step ${written}.`,
        };
    }
    return undefined;
  }

  /** A run lets others know of a write that it has yet to commit, and one of them looks for it. */
  #findEarlyPublication(): Cause | undefined {
    const statements = this.#events.filter(isStatementEvent);
    for (const read of statements.filter(isRead).filter((one) => isResultUsed(one) && !one.event.note)) {
      const { table } = read.event.statement;
      const own = this.#listStatements(read).filter(({ index }) => index < read.index);
      const trigger = read.attempt?.flow.trigger;
      const isAnnouncement = (one: StatementEvent): boolean => {
        const { statement } = one.event;
        if (one.attempt?.origin === read.attempt?.origin)
          return statement.verb === 'send'
            ? trigger?.kind === 'message' && trigger.queue === statement.queue
            : trigger?.kind === 'change' && trigger.table !== table && trigger.table === findTableName(one);
        // Another request follows a reference, and finds nothing at its end.
        return (
          !read.event.isFound &&
          this.#observed.some(({ attempt }) => attempt === read.attempt) &&
          isTableWrite(one) &&
          findTableName(one) !== table &&
          own.some(
            (earlier) =>
              isRead(earlier) &&
              earlier.event.isFound &&
              readsFrom(this.#machine, earlier, this.#findCommit(one) ?? one),
          )
        );
      };
      const isPending = (one: StatementEvent, write: Statement): boolean => {
        if (!isEffect(write) || !isTableStatement(write) || write.table !== table) return false;
        const made = this.#listStatements(one).find(({ event }) => event.statement === write);
        if (!made)
          return isUnconditional(one.attempt?.flow, write) && !this.#listStatements(one).some(takesExit);
        return this.#listChanges(read).some(
          (change) => change.attempt === one.attempt && change.index > read.index,
        );
      };
      const at = statements.findLast(
        (one) =>
          one.index < read.index &&
          one.phase === 'clients' &&
          one.attempt !== read.attempt &&
          isAnnouncement(one) &&
          listLaterStatements(one.attempt?.flow, one.event.statement).some((write) => isPending(one, write)),
      );
      if (at)
        return {
          at,
          kind: 'publish-before-commit',
          cited: [read],
          explain: (step) =>
            `This leads to the read in step ${step}, before this run has written to \`${table}\`.`,
        };
    }
    return undefined;
  }

  /** A consumer's update finds no row, because the run that sent its message has yet to insert it. */
  #findEarlyUpdate(): Cause | undefined {
    const statements = this.#events.filter(isStatementEvent);
    for (const update of statements.filter(
      ({ event }) => event.statement.verb === 'update' && !event.isFound,
    )) {
      const trigger = update.attempt?.flow.trigger;
      const at = statements.find(
        ({ event: { statement }, attempt }) =>
          statement.verb === 'send' &&
          trigger?.kind === 'message' &&
          trigger.queue === statement.queue &&
          attempt?.origin === update.attempt?.origin,
      );
      const insert =
        at &&
        this.#listStatements(at).find(
          (one) =>
            one.index > update.index &&
            isTableWrite(one) &&
            one.event.statement.verb === 'insert' &&
            findTableName(one) === findTableName(update),
        );
      if (insert)
        return {
          at,
          kind: 'publish-before-commit',
          cited: [update, insert],
          explain: (updateStep, insertStep) =>
            `This leads to the update in step ${updateStep}, before step ${insertStep} has inserted the row.`,
        };
    }
    return undefined;
  }

  /** A timer picks a row, a request changes it, and the timer's run then writes to it all the same. */
  #findOutdatedPick(): Cause | undefined {
    const writes = this.#events.filter(isTableWrite);
    for (const at of writes) {
      const pick = this.#events.find(
        ({ event, attempt }) => event.kind === 'tick' && attempt?.origin === at.attempt?.origin,
      );
      const query = at.attempt?.flow.forEachRow;
      if (!pick || !query || query.table !== findTableName(at)) continue;
      const rows = this.#listCommittedRows(at);
      const tested = listTestedColumns(query.where);
      const change = writes.find(
        (one) =>
          isRequest(one) &&
          (this.#findCommit(one)?.index ?? 0) > pick.index &&
          one.index < at.index &&
          listAssignments(one.event.statement).some(({ column }) => tested.includes(column)) &&
          this.#listCommittedRows(one).some((row) => rows.includes(row)),
      );
      if (change)
        return {
          at,
          kind: 'check-then-act',
          cited: [pick, change],
          explain: (pickStep, changeStep) =>
            `It relies on the row as it was in step ${pickStep}, but step ${changeStep} has changed it.`,
        };
    }
    return undefined;
  }

  /** Two transactions write different rows, and each reads without seeing what the other writes. */
  #findWriteSkew(): Cause | undefined {
    const misses = this.#events
      .filter(isRead)
      .filter((read) => isInTransaction(read) && isResultUsed(read))
      .flatMap((read) => {
        const since =
          (read.event.note === 'snapshot' && this.#listStatements(read).find(isInTransaction)) || read;
        return this.#listChanges(read)
          .filter(({ index }) => index > since.index)
          .map((change) => this.#findChangingStep(read, change))
          .filter(isTableWrite)
          .map((write) => ({ read, write, rows: this.#listCommittedRows(write) }));
      });
    for (const { read, write, rows } of misses.toReversed()) {
      const other = misses.find(
        (one) =>
          one.read.attempt === write.attempt &&
          one.write.attempt === read.attempt &&
          !one.rows.some((row) => rows.includes(row)),
      );
      if (other)
        return {
          at: read,
          kind: 'write-skew',
          cited: [write, other.read, other.write],
          explain: (writeStep, readStep, ownStep) =>
            `This read misses the write of step ${writeStep}, and the read in step ${readStep} misses that of step ${ownStep}.`,
        };
    }
    return undefined;
  }

  /** Two runs pass the same check and make the same call, before either has recorded it. */
  #findDoubleCall(): Cause | undefined {
    const at = this.#observed.filter(isStatementEvent).findLast(isNewCall);
    if (!at || this.#rule.checked !== 'at every step') return undefined;
    const first = this.#observed
      .filter(isStatementEvent)
      .find((one) => one.attempt !== at.attempt && one.event.statement === at.event.statement);
    const later = listLaterStatements(at.attempt?.flow, at.event.statement)
      .filter(isTableStatement)
      .filter(isEffect);
    const check = this.#listStatements(at)
      .filter(isRead)
      .find((read) => isResultUsed(read) && later.some(({ table }) => table === findTableName(read)));
    if (!first || !check) return undefined;
    const isRecorded = this.#listStatements(first).some(
      (one) =>
        one.index < check.index && one.index > first.index && findTableName(one) === findTableName(check),
    );
    if (isRecorded || !isEqual(first.event.values, at.event.values)) return undefined;
    return {
      at,
      kind: this.#classifyFault('unfenced-lease') ?? 'check-then-act',
      cited: [check, first],
      explain: (checkStep, callStep) =>
        `It relies on the read in step ${checkStep}, which came before the call in step ${callStep} was recorded.`,
    };
  }

  /** A reply comes from a table that the flow fills like a cache, and the source has changed since the entry was loaded. */
  #findStaleEntry(): Cause | undefined {
    const { design } = this.#machine.program;
    for (const at of this.#observed.flatMap((one) => this.#listStatements(one)).filter(isRead)) {
      const { statement, isFound } = at.event;
      const fill =
        at.attempt && listManualFills(design, at.attempt.flow).find(({ lookup }) => lookup === statement);
      if (!fill || !isFound) continue;
      const write = this.#events
        .filter(isTableWrite)
        .findLast((one) => findTableName(one) === fill.table && readsFrom(this.#machine, at, one));
      if (!write || !fill.writes.some((one) => one === write.event.statement)) continue;
      for (const load of this.#listStatements(write).filter(isRead)) {
        if (!fill.loads.includes(load.event.statement)) continue;
        const change = this.#listChanges(load).find(({ index }) => index > load.index && index < at.index);
        if (change)
          return {
            at,
            kind: 'stale-cache',
            cited: [this.#findChangingStep(load, change)],
            explain: (step) => `This read is stale: it misses step ${step}.`,
          };
      }
    }
    return undefined;
  }

  /** Two clients send equal requests, both take effect, and the rule compares their different replies. */
  #findRepeatedCopy(): Cause | undefined {
    const [one, other] = this.#observed;
    if (one?.event.kind !== 'reply' || other?.event.kind !== 'reply') return undefined;
    if (!this.#comparesPair(one, other) || isEqual(one.event.reply, other.event.reply)) return undefined;
    const effects = [one, other]
      .flatMap((reply) => this.#listStatements(reply))
      .filter((step) => this.#hasEffect(step));
    for (const at of effects) {
      const first = effects.find(
        (step) => step.index < at.index && step.event.statement === at.event.statement,
      );
      if (first)
        return {
          at,
          kind: 'unsafe-retry',
          cited: [first],
          explain: (step) => `An equal request did this in step ${step}, and both take effect.`,
        };
    }
    return undefined;
  }

  /** Of two reads behind one reply, the first is from before another run's change, and the second from after it. */
  #findReadSkew(): Cause | undefined {
    for (const reply of this.#observed.filter(({ event }) => event.kind === 'reply')) {
      const own = this.#listStatements(reply);
      if (own.some((one) => isEffect(one.event.statement))) continue;
      const reads = own.filter(isRead);
      for (const first of reads)
        for (const at of reads.filter(({ index }) => index > first.index)) {
          const isBetween = ({ index }: TraceEvent) => index > first.index && index < at.index;
          const seen = this.#listChanges(at).filter(isBetween);
          const change = this.#listChanges(first).find((one) => one.attempt && seen.includes(one));
          if (change)
            return {
              at,
              kind: 'read-skew',
              cited: [first, this.#findChangingStep(at, change)],
              explain: (readStep, changeStep) =>
                `This read sees the change of step ${changeStep}, but the read in step ${readStep} did not.`,
            };
        }
    }
    return undefined;
  }

  /** A client's requests each start background work on the same thing, and the later one's work comes first. */
  #findOvertakenMessage(): Cause | undefined {
    const getStart = (one: TraceEvent) =>
      this.#events.findIndex(({ attempt }) => attempt?.origin === one.attempt?.origin);
    const effects = this.#events
      .filter(isStatementEvent)
      .filter((one) => one.attempt?.flow.trigger.kind === 'message' && one.attempt.origin.client)
      .filter((one) => this.#observed.includes(one) || (findTableName(one) && !isRead(one)));
    // Additions give the same result in any order.
    const ordered = effects.filter(
      ({ event: { statement } }) => !isTableStatement(statement) || !isIncrement(statement),
    );
    for (const at of ordered) {
      const overtaker = ordered.find(
        (one) =>
          one.index < at.index &&
          one.attempt?.client === at.attempt?.client &&
          findTableName(one) === findTableName(at) &&
          getStart(one) > getStart(at),
      );
      if (overtaker)
        return {
          at,
          kind: 'out-of-order',
          cited: [overtaker],
          explain: (step) => `This comes after step ${step}, although its request was sent first.`,
        };
    }
    return undefined;
  }

  /** A call is taken for a repeat of one that another request made with different arguments. */
  #findSharedKey(): Cause | undefined {
    const calls = this.#observed.filter(isStatementEvent);
    for (const at of calls.filter(({ event }) => event.note === 'repeated')) {
      const { statement, values } = at.event;
      const first = calls.find(
        (one) =>
          isNewCall(one) && one.event.statement === statement && isEqual(one.event.values?.key, values?.key),
      );
      if (first && values?.key !== undefined && !isEqual(first.event.values, values))
        return {
          at,
          kind: 'shared-key',
          cited: [first],
          explain: (step) =>
            `This is a different call from the one in step ${step}, but it has the same key.`,
        };
    }
    return undefined;
  }

  /** A request is refused halfway, and a later one reads what it had written by then. */
  #findPartialRefusal(): Cause | undefined {
    const statements = this.#events.filter(isStatementEvent);
    for (const reply of this.#events) {
      if (reply.event.kind !== 'reply' || reply.event.reply.status === 'ok') continue;
      const own = this.#listStatements(reply);
      const at = own.findLast(takesExit);
      const write = own.filter(isTableWrite).findLast((one) => this.#hasEffect(one));
      if (
        !at ||
        !write ||
        write.index > at.index ||
        !isEffect(at.event.statement) ||
        !isTableStatement(at.event.statement)
      )
        continue;
      const { design } = this.#machine.program;
      const isSameStore =
        findStore(design, at.event.statement.table) === findStore(design, findTableName(write) ?? '');
      if (
        statements.some(
          (one) =>
            one.attempt !== reply.attempt && one.index > at.index && readsFrom(this.#machine, one, write),
        )
      )
        return {
          at,
          kind: isSameStore ? 'partial-write' : 'missing-compensation',
          cited: [write],
          explain: (step) => `The request is refused here, but nothing undoes step ${step}.`,
        };
    }
    return undefined;
  }

  /** Whether the flow goes on in the same way however a statement turns out. */
  #isUnchecked({ attempt, event: { statement } }: StatementEvent): boolean {
    return !statement.exit && listLaterStatements(attempt?.flow, statement)[0]?.verb !== 'if';
  }

  /** An update matches nothing, because its table has no rows at all, or none with its key. */
  #findMissingRow(scope?: 'never created'): Cause | undefined {
    const { program, layout } = this.#machine;
    const all = program.design.flows.flatMap((flow) => flattenStatements(flow.statements));
    const statements = this.#events.filter(isStatementEvent);
    const at = statements.find((one) => {
      const { statement, isFound, violation } = one.event;
      if (statement.verb !== 'update' || isFound || violation) return false;
      const { table } = statement;
      if (scope)
        return (
          getContents(one.world, layout.getRows(table)).entries.length === 0 &&
          !all.some((other) => other.verb === 'insert' && other.table === table)
        );
      const isCreatedLater = statements.some(
        (other) => other.index > one.index && isTableWrite(other) && findTableName(other) === table,
      );
      return this.#isUnchecked(one) && !this.#isConditional(one) && !isCreatedLater;
    });
    return (
      at && {
        at,
        kind: 'missing-row',
        cited: [],
        explain: () =>
          scope
            ? `No flow ever inserts into \`${findTableName(at)}\`, so this update has no row to change.`
            : 'The row doesn’t exist, so this update changes nothing.',
      }
    );
  }

  /** A run's last write is refused because of another client's, and the run goes on as if it had succeeded. */
  #findIgnoredResult(): Cause | undefined {
    // Nothing may depend on such a write, which is the bug, so it need not be among the relevant events.
    const statements = this.#trace.filter(isStatementEvent);
    const isImmediate = this.#rule.checked === 'at every step';
    // An operation that never refuses may well mean its write to be skipped, as for an old version.
    const canRefuse = ({ attempt }: TraceEvent) =>
      attempt?.flow.trigger.kind === 'operation' &&
      this.#machine.program.specification.operations[attempt.flow.trigger.operation]?.refusals?.length;
    for (const result of isImmediate ? this.#observed.slice(-1) : this.#observed.filter(canRefuse)) {
      const own = statements.filter(
        ({ attempt, index }) => attempt === result.attempt && index < result.index,
      );
      // An insert that finds its key taken is often meant to do nothing, so it is blamed only for an immediate violation.
      const verbs = isImmediate ? ['insert', 'update'] : ['update'];
      const at = own.findLast(({ event }) => verbs.includes(event.statement.verb) && !event.isFound);
      if (!at || !this.#isUnchecked(at) || this.#isRefused(result)) continue;
      // A run may create a row if it is missing, and only then use it.
      const isUsed = own.some((one) => one.index > at.index && findTableName(one) === findTableName(at));
      const isContested = statements
        .filter(isTableWrite)
        .some(
          (one) => one.event.statement === at.event.statement && one.attempt?.client !== at.attempt?.client,
        );
      if (isContested && !isUsed)
        return {
          at,
          kind: 'ignored-result',
          cited: [],
          explain: () => 'This write changes nothing, but the run goes on as if it had succeeded.',
        };
    }
    return undefined;
  }

  /** A third party refuses a call that the rule looks at, and the run goes on as if it had accepted. */
  #findIgnoredRefusal(): Cause | undefined {
    const at = this.#observed
      .filter(isStatementEvent)
      .find(
        (one) =>
          !one.event.isFound &&
          !one.event.note &&
          this.#isUnchecked(one) &&
          isUnconditional(one.attempt?.flow, one.event.statement),
      );
    return (
      at && {
        at,
        kind: 'ignored-result',
        cited: [],
        explain: () => 'The call is refused, but the run goes on as if it had succeeded.',
      }
    );
  }

  /** A call tells the outside of a request's write, and a reply then lacks that write because it isn't committed yet. */
  #findEarlyCall(): Cause | undefined {
    const reads = this.#observed
      .filter(({ event }) => event.kind === 'reply')
      .flatMap((one) => this.#listStatements(one))
      .filter(isRead);
    for (const at of this.#observed.filter(isNewCall))
      for (const read of reads.filter(({ index }) => index > at.index)) {
        const change = this.#listChanges(read).find(
          (one) => one.index > read.index && isRequest(one) && one.attempt?.origin === at.attempt?.origin,
        );
        if (change)
          return {
            at,
            kind: 'publish-before-commit',
            cited: [read, this.#findChangingStep(read, change)],
            explain: (readStep, writeStep) =>
              `This call comes before the write in step ${writeStep}, so the read in step ${readStep} misses it.`,
          };
      }
    return undefined;
  }

  /** The rule looks at the reply of a flow that ends with a read and does nothing with it. */
  #findMissingReturn(): Cause | undefined {
    for (const at of this.#observed) {
      const last = at.attempt?.flow.statements.at(-1);
      if (at.event.kind !== 'reply' || at.event.reply.values.length > 0) continue;
      if (last?.verb !== 'select' || last.exit || last.outputs.length === 0) continue;
      const names = last.outputs.map(({ name }) => `:${name}`).join(', ');
      return {
        at,
        cited: [],
        explain: () => `This reply has no value, because no \`return ${names}\` follows line ${last.line}.`,
      };
    }
    return undefined;
  }

  /**
   * No pattern fits a design that is wrong in any order of events. What is left is the reply or the call that breaks
   * the rule, if only one can be to blame.
   */
  #findSymptom(): Cause | undefined {
    const answers = this.#observed.filter(
      ({ event }) => event.kind === 'reply' && event.reply.values.length > 0,
    );
    const isImmediate = this.#rule.checked === 'at every step';
    const at = isImmediate ? this.#observed.at(-1) : answers.length === 1 ? answers[0] : undefined;
    if (!at) return undefined;
    if (at.event.kind !== 'reply')
      return { at, cited: [], explain: () => 'This call breaks the requirement.' };
    const reads = this.#events.filter(
      (one) => isRead(one) && one.attempt === at.attempt && one.index < at.index,
    );
    return {
      at,
      cited: reads,
      explain: (...steps) =>
        steps.length === 0
          ? 'This reply breaks the requirement.'
          : `This reply breaks the requirement, and is based on ${steps.length > 1 ? 'steps' : 'step'} ${joinWithAnd(steps.map(String))}.`,
    };
  }
}

const MAX_DECISIVE_WRITES = 6;

/** Lists the events that explain a cause: those that it cites, the reads behind their writes, and the faults. */
export function listDecisiveEvents(
  { at, cited }: Cause,
  { events, observed }: Relevance,
  disturbances: readonly TraceEvent[],
): TraceEvent[] {
  const listEarlier = ({ attempt, index }: TraceEvent) =>
    events.filter(isStatementEvent).filter((one) => one.attempt === attempt && one.index < index);
  const reads = [at, ...cited]
    .filter(isTableWrite)
    .flatMap(
      (write) =>
        listEarlier(write).findLast((one) => isRead(one) && findTableName(one) === findTableName(write)) ??
        [],
    );
  const decisive = uniq([at, ...cited, ...reads, ...disturbances]);
  // One or two steps say too little without what led to them and what came of them.
  const context =
    decisive.length > 2
      ? []
      : [...decisive.flatMap((one) => listEarlier(one).slice(-1)), ...observed.slice(-1)];
  // A pause or a wrong reply only exposes a mistake, which is then among the writes.
  const hasEffect = decisive.some((one) => isTableWrite(one) || isNewCall(one));
  const writes = hasEffect ? [] : events.filter(isTableWrite).slice(-MAX_DECISIVE_WRITES);
  return [...decisive, ...context, ...writes];
}

/** Returns undefined if nothing in the trace stands out. */
export const findCause = (
  machine: Machine,
  rule: Rule,
  relevance: Relevance,
  disturbances: readonly TraceEvent[],
): Cause | undefined => new CauseFinder(machine, rule, relevance, disturbances).find();
