import { isEqual } from 'es-toolkit';
import { findContract } from '../../catalog/contracts.ts';
import { restrictToInstance } from '../../interpreter/instances.ts';
import type { Machine } from '../../interpreter/machine.ts';
import { describeRows, executeStatement, getTableName, type View } from '../../interpreter/storage.ts';
import { type Cell, getContents, toRecord, type World } from '../../interpreter/world.ts';
import { isLocalTable } from '../../notation/memory.ts';
import { getTable, listColumns } from '../../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listAssignments,
  listExpressions,
  listReferences,
  listTestedColumns,
} from '../../notation/queries.ts';
import type { StatementOf, TableStatement } from '../../notation/syntax.ts';
import type { Fields, Rule } from '../../problem/specification.ts';
import type { CauseKind } from '../../verdict/bugs.ts';
import type { Relevance } from '../relevance.ts';
import { getArguments } from '../step-values.ts';
import { isStatementEvent, listWrittenCells, type StatementEvent, type TraceEvent } from '../trace.ts';
import { classifyDisturbance, isRequest, listLaterStatements } from './kinds.ts';

/** A counterexample, with the part of it that the broken rule could have seen. */
export interface Evidence extends Relevance {
  readonly machine: Machine;
  readonly rule: Rule;
  readonly disturbances: readonly TraceEvent[];
}

export interface Cause {
  readonly at: TraceEvent;
  readonly kind?: CauseKind;
  /** The marked statement or a blamed one is itself what has to change, so no other is a suspect. */
  readonly isMistake?: boolean;
  /** The line to mark, if it isn't the event's own. */
  readonly line?: number;
  /** The other parts of the design that share in the mistake, most blameworthy first. */
  readonly blamed?: readonly ({ readonly line: number } | undefined)[];
  /** The events that the explanation refers to. */
  readonly cited: readonly TraceEvent[];
  /** Returns a sentence, given the step numbers of the cited events. */
  readonly explain: (...numbers: number[]) => string;
}

export type Read = StatementEvent & { readonly event: { readonly statement: StatementOf<'select'> } };

export type Delete = StatementEvent & { readonly event: { readonly statement: StatementOf<'delete'> } };

type TableEvent = StatementEvent & { readonly event: { readonly statement: TableStatement } };

const isTableEvent = (one: StatementEvent): one is TableEvent => isTableStatement(one.event.statement);

export const isRead = (one: TraceEvent): one is Read =>
  isStatementEvent(one) && one.event.statement.verb === 'select';

export const isTableWrite = (one: TraceEvent): one is StatementEvent =>
  isStatementEvent(one) && isTableStatement(one.event.statement) && !isRead(one) && one.event.isFound;

export const findTableName = ({ event: { statement } }: StatementEvent): string | undefined =>
  isTableStatement(statement) ? statement.table : undefined;

export const isNewCall = (one: TraceEvent): boolean =>
  isStatementEvent(one) && one.event.statement.verb === 'call' && one.event.isFound && !one.event.note;

export const takesExit = ({ event: { statement, isFound } }: StatementEvent): boolean =>
  statement.exit !== undefined && statement.verb !== 'loop' && isFound === (statement.verb === 'if');

/** Whether the flow goes on in the same way however a statement turns out. */
export function isUnchecked({ attempt, event: { statement } }: StatementEvent): boolean {
  return !statement.exit && listLaterStatements(attempt?.flow, statement)[0]?.verb !== 'if';
}

export const isSameWork = ({ attempt: a }: TraceEvent, { attempt: b }: TraceEvent): boolean =>
  a !== b && a?.work === b?.work;

/** Whether two events belong to different runs of equal requests, which a server can't tell from a retry. */
const isCopy = (a: TraceEvent, b: TraceEvent): boolean =>
  a.attempt !== b.attempt &&
  isRequest(a) &&
  a.attempt?.flow === b.attempt?.flow &&
  'run' in a.event &&
  'run' in b.event &&
  isEqual(a.event.run.start, b.event.run.start);

/** Returns the arguments of the request that led to an event. A timer's tick has none. */
export function findArguments({ machine, trace }: Evidence, { attempt }: TraceEvent): Fields | undefined {
  const first = trace.find((one) => one.attempt?.origin === attempt?.origin);
  return first && 'run' in first.event && first.event.run.request
    ? getArguments(machine, first.event.run, first.world)
    : undefined;
}

/** Whether two events come from equal requests, whichever flows they are in. */
export function isSameRequest(evidence: Evidence, a: TraceEvent, b: TraceEvent): boolean {
  const fields = findArguments(evidence, a);
  return (
    fields !== undefined &&
    a.attempt?.origin.flow === b.attempt?.origin.flow &&
    isEqual(fields, findArguments(evidence, b))
  );
}

export function findRow({ machine }: Evidence, address: string, world: World): Fields | undefined {
  return toRecord(getContents(world, machine.layout.getRows(getTableName(address))).entries)[address];
}

/** Whether anything later in the flow can depend on a read. Calls and messages take names without listing them. */
export function isResultUsed({ event: { statement }, attempt }: Read): boolean {
  const all = flattenStatements(attempt?.flow.statements ?? []);
  const later = all.slice(all.indexOf(statement) + 1);
  const names = listReferences('name', later.flatMap(listExpressions));
  return (
    statement.exit !== undefined ||
    statement.outputs.some(({ name }) => names.includes(name)) ||
    later.some(({ verb }) => ['if', 'loop', 'call', 'send', 'lease'].includes(verb))
  );
}

export function listWrittenRows(evidence: Evidence, one: TraceEvent): Cell[] {
  const tables = [...evidence.machine.layout.tables.values()];
  return listWrittenCells(one).filter(({ part }) => tables.some((table) => table === part));
}

/** Returns the event at which others can see a write: itself, or the end of its transaction if it has one yet. */
export function findCommit(evidence: Evidence, write: StatementEvent): TraceEvent | undefined {
  const { locked } = evidence.machine.layout;
  if (!listWrittenCells(write).some(({ part }) => part === locked)) return write;
  return evidence.events.find(
    ({ event, attempt, index }) =>
      index > write.index && attempt === write.attempt && ['commit', 'rollback'].includes(event.kind),
  );
}

/** Lists the rows of its table that a write has changed for good. */
export function listCommittedRows(evidence: Evidence, write: StatementEvent): Cell[] {
  const { statement } = write.event;
  const commit = findCommit(evidence, write);
  if (!commit || !isTableStatement(statement)) return [];
  return listWrittenRows(evidence, commit).filter(({ key }) => getTableName(key) === statement.table);
}

export function hasEffect(evidence: Evidence, one: TraceEvent): boolean {
  return isTableWrite(one) ? listCommittedRows(evidence, one).length > 0 : isNewCall(one);
}

/** Returns the last write before an event, or in its move, that changed one of these rows. */
export function findWriter(
  evidence: Evidence,
  rows: readonly Cell[],
  { index, move }: TraceEvent,
): TraceEvent | undefined {
  return evidence.events.findLast(
    (one) =>
      (one.index < index || one.move === move) &&
      isTableWrite(one) &&
      listCommittedRows(evidence, one).some((row) => rows.includes(row)),
  );
}

/** Lists the earlier writes that changed one of the rows that a write changes. */
export function listRowWriters(evidence: Evidence, write: StatementEvent): StatementEvent[] {
  const rows = listCommittedRows(evidence, write);
  return evidence.events
    .filter(isTableWrite)
    .filter((one) => one.index < write.index)
    .filter((one) => listCommittedRows(evidence, one).some((row) => rows.includes(row)));
}

/** Returns a statement of the last run that the rule looks at, if it gets its result because of this write by another. */
export function findVictim(evidence: Evidence, write: StatementEvent): StatementEvent | undefined {
  const last = evidence.observed.at(-1);
  const commit = findCommit(evidence, write);
  if (!last || !commit || last.attempt === write.attempt) return undefined;
  return listAttemptStatements(evidence, last)
    .filter(isTableEvent)
    .filter((one) => one.index > commit.index && one.event.statement.verb !== 'insert')
    .find((one) => {
      const now = evidence.machine.layout.getTime(one.world);
      const [before, after, met] = [commit.world, commit.move.state.world, one.world].map((world) =>
        readCommitted(evidence, one, world, now),
      );
      return !isEqual(before, after) && isEqual(after, met);
    });
}

export function classifyFault(evidence: Evidence, ...kinds: readonly CauseKind[]): CauseKind | undefined {
  return evidence.disturbances.map(classifyDisturbance).find((kind) => kind && kinds.includes(kind));
}

export function listAttemptStatements(evidence: Evidence, { attempt }: TraceEvent): StatementEvent[] {
  return evidence.events.filter(isStatementEvent).filter((one) => one.attempt === attempt);
}

/** @param among By default, only the replies that the rule looks at count. */
export function isRefused(evidence: Evidence, { attempt }: TraceEvent, among = evidence.observed): boolean {
  return among.some(
    (one) => one.attempt === attempt && one.event.kind === 'reply' && one.event.reply.status !== 'ok',
  );
}

/** Whether the rule looks only at two equal requests. Those that it merely counts, as against a quota, aren't retries. */
export function comparesPair(evidence: Evidence, a: TraceEvent, b: TraceEvent): boolean {
  return (
    isCopy(a, b) &&
    evidence.rule.checked === 'at the end' &&
    evidence.observed.every(({ attempt }) => attempt === a.attempt || attempt === b.attempt)
  );
}

/** Returns what a read would get from the committed rows of a world, without caches, replicas or locks. */
export function readCommitted(
  evidence: Evidence,
  { event: { statement, run } }: TableEvent,
  world: World,
  now = evidence.machine.layout.getTime(world),
) {
  const { program, layout } = evidence.machine;
  const table = getTable(program.design, statement.table);
  const committed: Record<string, Fields> = toRecord(getContents(world, layout.getRows(table.name)).entries);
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
  const result = executeStatement(visible, table, statement, { now, names: run.names });
  const { isFound, values } = describeRows(
    view.contract,
    statement,
    typeof result === 'string' ? [] : result.rows,
  );
  return { isFound, values };
}

/** Lists the moves of others that change the result of a read, each by its last event. */
export function listChanges(evidence: Evidence, read: Read): TraceEvent[] {
  return evidence.events.filter(
    (one, index, all) =>
      one.move !== all[index + 1]?.move &&
      one.attempt !== read.attempt &&
      !isEqual(readCommitted(evidence, read, one.world), readCommitted(evidence, read, one.move.state.world)),
  );
}

/** A commit is cited by its write to the table that was read. */
export function findChangingStep(evidence: Evidence, read: Read, change: TraceEvent): TraceEvent {
  const table = getTable(evidence.machine.program.design, read.event.statement.table).name;
  const rows = listWrittenRows(evidence, change).filter(({ key }) => getTableName(key) === table);
  return (change.attempt && findWriter(evidence, rows, change)) || change;
}

/** Whether a write tests a column that is not part of its table's key. */
export function isConditional(evidence: Evidence, { event: { statement } }: StatementEvent): boolean {
  if (!isTableStatement(statement)) return false;
  const { key } = getTable(evidence.machine.program.design, statement.table);
  return listTestedColumns(statement.where).some((column) => !key.includes(column));
}

/** Whether a write neither tests nor uses what the row holds. */
export function isBlind(evidence: Evidence, write: StatementEvent): boolean {
  const values = listAssignments(write.event.statement).map(({ value }) => value);
  return !isConditional(evidence, write) && listReferences('column', values).length === 0;
}
