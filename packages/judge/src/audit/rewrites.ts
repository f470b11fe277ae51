/**
 * Three mistakes that candidates make, and that no dropped or swapped part gives: an atomic statement as a read and a write,
 * an outbox as a second write, and a cleanup without its owner's check.
 */
import { difference, partition, uniq } from 'es-toolkit';
import { formatCondition } from '../notation/format.ts';
import { findTable, listColumns } from '../notation/names.ts';
import {
  flattenStatements,
  isTableStatement,
  listConjuncts,
  listOperands,
  listReferences,
  mapBranches,
} from '../notation/queries.ts';
import type {
  Assignment,
  Condition,
  Expression,
  Flow,
  FlowDesign,
  Statement,
  StatementOf,
  TableStatement,
} from '../notation/syntax.ts';
import type { Mutation } from './mutation.ts';

type Rewrite = Mutation<FlowDesign>;

const toOldName = (column: string) => `old_${column}`;
const toName = (name: string): Expression => ({ kind: 'name', name });

const equals = (column: string, value: Expression): Condition => ({
  kind: 'comparison',
  left: { kind: 'column', name: column },
  operator: '=',
  right: [value],
});

const joinConditions = (operands: readonly Condition[]): Condition | undefined =>
  operands.length > 1 ? { kind: 'and', operands } : operands[0];

/** Returns the column that a condition compares with one value by `=`, if it does. */
const findEqualColumn = (condition: Condition): string | undefined =>
  condition.kind === 'comparison' && condition.operator === '=' && condition.left.kind === 'column'
    ? condition.left.name
    : undefined;

/** Splits a write's condition into what finds its row by the key, and what checks that row. */
const splitCondition = (where: Condition | undefined, key: readonly string[]) =>
  partition(listConjuncts(where), (one) => key.includes(findEqualColumn(one) ?? ''));

/** Puts other statements in the place of each one, at any depth. */
function replaceStatements(
  design: FlowDesign,
  replace: (statement: Statement) => readonly Statement[] | undefined,
): FlowDesign {
  const map = (block: readonly Statement[]): Statement[] =>
    block.flatMap(
      (one) =>
        replace(one) ?? {
          ...one,
          ...mapBranches(one, map),
          ...(one.verb === 'transaction' && { statements: map(one.statements) }),
        },
    );
  return {
    ...design,
    flows: design.flows.map((flow) => ({ ...flow, statements: map(flow.statements) })),
    namedSteps: design.namedSteps.map((steps) => ({ ...steps, statements: map(steps.statements) })),
  };
}

const createRewrite = (
  design: FlowDesign,
  target: Statement,
  change: string,
  others: readonly Statement[],
): Rewrite => ({
  kind: 'rewrite',
  change,
  line: target.line,
  node: replaceStatements(design, (one) => (one === target ? others : undefined)),
});

/** Makes an expression use the values that were read, in place of the row's own. */
function useOldValues(value: Expression): Expression {
  if (value.kind === 'column') return toName(toOldName(value.name));
  return 'left' in value
    ? { ...value, left: useOldValues(value.left), right: useOldValues(value.right) }
    : value;
}

/** @param columns If there are none, it only looks for a row. */
const createRead = (
  { table, line }: TableStatement,
  where: Condition | undefined,
  columns: readonly string[] = [],
): StatementOf<'select'> & Statement => ({
  verb: 'select',
  table,
  where,
  outputs: columns.map((column) => ({ column, name: toOldName(column) })),
  line,
  text: '',
});

const createBranch = (
  line: number,
  exit: readonly Statement[],
  otherwise?: readonly Statement[],
): Statement => ({
  verb: 'if',
  condition: { kind: 'found', isNegated: false },
  exit,
  otherwise,
  line,
  text: '',
});

const listUsedColumns = (values: readonly Assignment[]) =>
  listReferences(
    'column',
    values.map(({ value }) => value),
  );

function splitUpdate(update: StatementOf<'update'>, key: readonly string[]): Statement[] | undefined {
  const [byKey, checks] = splitCondition(update.where, key);
  const picked = difference(
    key,
    byKey.flatMap((one) => findEqualColumn(one) ?? []),
  );
  const used = listUsedColumns(update.values);
  if (picked.length > 0 ? update.limit !== 1 : checks.length + used.length === 0) return undefined;
  const write: Statement = {
    ...update,
    values: update.values.map((one) => ({ ...one, value: useOldValues(one.value) })),
    where: joinConditions([...byKey, ...picked.map((column) => equals(column, toName(toOldName(column))))]),
    orderBy: undefined,
    limit: undefined,
    skipsLocked: undefined,
    exit: undefined,
  };
  const read = {
    ...createRead(update, update.where, uniq([...picked, ...used])),
    orderBy: update.orderBy,
    limit: update.limit,
  };
  return [read, createBranch(update.line, [write], update.exit)];
}

function splitInsert(insert: StatementOf<'insert'>, key: readonly string[]): Statement[] | undefined {
  const { values, onConflict, exit, line } = insert;
  const [keyValues, others] = partition(values, ({ column }) => key.includes(column));
  if (keyValues.length < key.length) return undefined;
  const byKey = keyValues.map(({ column, value }) => equals(column, value));
  const overwrite: Statement = {
    ...insert,
    onConflict: others.length > 0 ? {} : 'nothing',
    where: undefined,
    exit: undefined,
  };
  const lookUp = createRead(insert, joinConditions(byKey));
  if (typeof onConflict !== 'object') return exit && [lookUp, createBranch(line, exit, [overwrite])];
  const where = joinConditions([...byKey, ...listConjuncts(insert.where)]);
  const steps = splitUpdate({ ...insert, verb: 'update', values: onConflict.set ?? others, where }, key);
  return steps && [lookUp, createBranch(line, steps, [overwrite])];
}

function splitAtomicWrite(design: FlowDesign, write: TableStatement, key: readonly string[]): Rewrite[] {
  const steps =
    write.verb === 'update' ? splitUpdate(write, key) : write.verb === 'insert' && splitInsert(write, key);
  return steps ? [createRewrite(design, write, 'read first, and then write without the check', steps)] : [];
}

/** A cleanup deletes a row or resets it. Its owner's check is whatever compares that row with the run's own values or the time. */
function dropOwnerCheck(design: FlowDesign, write: TableStatement, key: readonly string[]): Rewrite[] {
  const isReset =
    write.verb === 'update' &&
    listReferences(
      'name',
      write.values.map(({ value }) => value),
    ).length === 0;
  if (write.verb !== 'delete' && !isReset) return [];
  const [byKey, checks] = splitCondition(write.where, key);
  const [constant, owned] = partition(checks, (one) =>
    listOperands(one).every(({ kind }) => kind === 'column' || kind === 'literal'),
  );
  const check = joinConditions(owned);
  if (!check || byKey.length < key.length) return [];
  const cleanup = { ...write, where: joinConditions([...byKey, ...constant]) };
  return [createRewrite(design, write, `clean up without checking \`${formatCondition(check)}\``, [cleanup])];
}

const writesTo = (statement: Statement, table: string): boolean =>
  statement.verb === 'transaction'
    ? flattenStatements(statement.statements).some((one) => writesTo(one, table))
    : (statement.verb === 'insert' || statement.verb === 'update') && statement.table === table;

/** The flows that write a table send a message afterward, and the reader of its changes looks the row up. */
function replaceChangeStream(design: FlowDesign, flow: Flow): Rewrite[] {
  const { trigger, line } = flow;
  const table = trigger.kind === 'change' && !trigger.hasDeletes && findTable(design, trigger.table);
  if (!table) return [];
  const queue = `${table.name}_events`;
  const own = flattenStatements(flow.statements);
  const sending = replaceStatements(design, (one) =>
    writesTo(one, table.name) && !own.includes(one)
      ? [one, { verb: 'send', queue, line: one.line, text: '' }]
      : undefined,
  );
  const lookUp: Statement = {
    verb: 'select',
    table: table.name,
    outputs: listColumns(design, table.name).map((column) => ({ column, name: column })),
    where: joinConditions([
      ...table.key.map((column) => equals(column, toName(column))),
      ...listConjuncts(trigger.where),
    ]),
    exit: [{ verb: 'return', status: 'ok', values: [], line, text: '' }],
    line,
    text: '',
  };
  const consumer: Flow = {
    ...flow,
    trigger: { kind: 'message', queue },
    statements: [lookUp, ...flow.statements],
  };
  const node = { ...sending, flows: sending.flows.with(design.flows.indexOf(flow), consumer) };
  return [
    { kind: 'rewrite', change: 'send a message after each write, in place of the change stream', line, node },
  ];
}

/** An outbox is a table that a transaction inserts into beside another, and that a change stream or a timer reads. */
function moveOutboxWrites(design: FlowDesign, transaction: StatementOf<'transaction'>): Rewrite[] {
  const isRead = (table: string) =>
    design.flows.some(
      ({ trigger, forEachRow }) => (trigger.kind === 'change' ? trigger.table : forEachRow?.table) === table,
    );
  return transaction.statements.flatMap((insert) => {
    const statements = transaction.statements.filter((one) => one !== insert);
    if (insert.verb !== 'insert' || insert.exit || !isRead(insert.table) || statements.length === 0)
      return [];
    const change = `write \`${insert.table}\` after the transaction`;
    return createRewrite(design, transaction, change, [{ ...transaction, statements }, insert]);
  });
}

export function listRewrites(design: FlowDesign): Rewrite[] {
  const statements = [...design.flows, ...design.namedSteps].flatMap((part) =>
    flattenStatements(part.statements),
  );
  return [
    ...statements.flatMap((one) => {
      if (one.verb === 'transaction') return moveOutboxWrites(design, one);
      const key = isTableStatement(one) && findTable(design, one.table)?.key;
      return key ? [...splitAtomicWrite(design, one, key), ...dropOwnerCheck(design, one, key)] : [];
    }),
    ...design.flows.flatMap((flow) => replaceChangeStream(design, flow)),
  ];
}
