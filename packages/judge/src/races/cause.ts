/**
 * Finds the step of a counterexample at which things went wrong, from what the steps read and wrote. Each finder knows one
 * general pattern, and states only facts about the trace. None knows a problem, and none says how to repair the design.
 */
import { joinWithAnd } from '@quorum/util';
import { isEqual, partition, uniq } from 'es-toolkit';
import { findContract } from '../contracts.ts';
import { endsFlow } from '../notation/branches.ts';
import { isLocalTable } from '../notation/memory.ts';
import { getTable, listColumns } from '../notation/names.ts';
import {
  flattenStatements,
  isIncrement,
  isTableStatement,
  listExpressions,
  listReferences,
  type StatementOf,
} from '../notation/syntax.ts';
import type { Fields, Rule } from '../problem/specification.ts';
import { restrictToInstance } from './instances.ts';
import type { Machine } from './machine.ts';
import type { Relevance } from './relevance.ts';
import { describeRows } from './step.ts';
import { executeStatement, getTableName, type View } from './storage.ts';
import { isStatementEvent, listWrittenCells, type StatementEvent, type TraceEvent } from './trace.ts';
import { type Cell, getContents, toRecord, type World } from './world.ts';

export interface Cause {
  readonly at: TraceEvent;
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
  return at && { at, cited: [], explain: () => 'The error causes a retry, which fails in the same way.' };
}

class CauseFinder {
  readonly #machine: Machine;
  readonly #events: readonly TraceEvent[];
  readonly #observed: readonly TraceEvent[];
  readonly #callNames: ReadonlySet<string>;
  readonly #disturbances: readonly TraceEvent[];
  readonly #rule: Rule;

  constructor(
    machine: Machine,
    rule: Rule,
    { events, observed, callNames }: Relevance,
    disturbances: readonly TraceEvent[],
  ) {
    this.#machine = machine;
    this.#events = events;
    this.#observed = observed;
    this.#callNames = callNames;
    this.#rule = rule;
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
      this.#findOutdatedCheck('fill cache') ??
      this.#findStaleRead() ??
      this.#findOutdatedCheck() ??
      this.#findSkippedCall() ??
      findRepeatedError(this.#events) ??
      this.#findDisturbance() ??
      this.#findOverwrite() ??
      this.#findOutdatedRefusal() ??
      this.#findRefusedCopy() ??
      this.#findEarlyDelete() ??
      this.#findMissingReturn() ??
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
    return {
      at: second,
      cited: [first],
      explain: (step) => `It repeats step ${step}, and both take effect${reason}.`,
    };
  }

  #findLateEffect(): Cause | undefined {
    const at = this.#events.filter(isStatementEvent).find(({ event }) => event.run.isAbandoned);
    if (!at) return undefined;
    const hasTimedOut = at.event.run.landsBy !== undefined;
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
        cited: [first],
        explain: (step) => `The first attempt got past this line in step ${step}, but the second stops here.`,
      }
    );
  }

  #findLostWrite(): Cause | undefined {
    const failover = this.#disturbances.findLast(
      ({ event }) => 'store' in event || event.kind === 'instance crash',
    );
    const write = failover && this.#findWriter(this.#listWrittenRows(failover), failover);
    return write && { at: failover, cited: [write], explain: (step) => `The write of step ${step} is lost.` };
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
        cited: [last],
        explain: (step) => `Step ${step} has happened, but the rest of this run never does.`,
      }
    );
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
      hasParent: () => true,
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
          cited: [read, this.#findChangingStep(read, change)],
          explain: (readStep, changeStep) =>
            `It ${kind ? 'caches the result of' : 'relies on'} the read in step ${readStep}, which ${changeStep < readStep ? `missed the uncommitted write of step ${changeStep}` : `step ${changeStep} has made stale`}.`,
        };
    }
    return undefined;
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
          cited: [],
          explain: () => `The run takes this exit, so it never reaches \`${call.text}\`.`,
        };
    }
    return undefined;
  }

  #findDisturbance(): Cause | undefined {
    const at = this.#disturbances.at(-1);
    return at && { at, cited: [], explain: () => 'Without this, the requirement holds.' };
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
          cited: [earlier],
          explain: (step) => `It brings back the row that step ${step} deleted.`,
        };
      if (isTableStatement(statement) && !isIncrement(statement))
        return { at: write, cited: [earlier], explain: (step) => `It replaces what step ${step} wrote.` };
    }
    return undefined;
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
          cited: [first],
          explain: (step) => `An equal request got past this line in step ${step}, but this one stops here.`,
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
