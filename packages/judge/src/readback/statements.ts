/** Puts one read or write into words, whatever comes before or after it. */
import { formatThousands, joinWithAnd, joinWithOr } from '@quorum/util';
import { isEqual, partition } from 'es-toolkit';
import { findContract, findLag } from '../catalog/contracts.ts';
import { findStatementPath, isConditionalWrite, listBreakableKeys } from '../notation/access.ts';
import { findCache, getTable } from '../notation/names.ts';
import { findConflictKey, listConjuncts, raisesErrors } from '../notation/queries.ts';
import {
  type Condition,
  type FlowDesign,
  LEASES_TABLE,
  type Order,
  type Output,
  type StatementOf,
  type TableStatement,
  type UniqueKey,
} from '../notation/syntax.ts';
import { formatSpokenDuration } from '../units/spoken-duration.ts';
import { joinParts, type Part, quote } from './sentence.ts';
import {
  describeChanges,
  describeCondition,
  describePeriod,
  describeRow,
  describeString,
  describeValue,
  isList,
  joinPhrases,
  listValues,
  type Scope,
} from './values.ts';

/** A step in words. */
export interface Action {
  /** What follows "it", without a period: "reads the `seats` row". */
  readonly predicate: string;
  /** Further complete sentences. */
  readonly details?: readonly Part[];
  /** The clause that follows "If" when the step takes its `else`. */
  readonly failure?: string;
  /** It is a write that the row's state can keep from happening. */
  readonly isConditional?: boolean;
  /** The names that it makes known come from any number of rows. */
  readonly givesLists?: boolean;
}

export interface StatementContext {
  readonly design: FlowDesign;
  readonly scope: Scope;
  readonly isInTransaction: boolean;
  /** Others can write between this step and a later one that has an effect, so a reader will wonder about locks. */
  readonly isLockRelevant: boolean;
}

export type Query = Exclude<TableStatement, { verb: 'insert' }>;

/** Returns the column and the value of a condition such as `seat = :seat`. */
export function findEquality(condition: Condition, scope: Scope) {
  if (condition.kind !== 'comparison' || condition.operator !== '=' || condition.isIn) return undefined;
  const { left, right } = condition;
  const [value] = right;
  return left.kind === 'column' && value && right.length === 1 && !isList(value, scope)
    ? { column: left.name, value }
    : undefined;
}

/** Describes which rows meet all the conditions: "for the request’s `event` where `status` is “free”". */
function describeFilter(conditions: readonly Condition[], scope: Scope): string {
  const findNamesake = (condition: Condition) => {
    const { column, value } = findEquality(condition, scope) ?? {};
    return value?.kind === 'name' && value.name === column ? value : undefined;
  };
  const namesakes = conditions.flatMap((one) => findNamesake(one) ?? []);
  const operands = conditions.filter((one) => !findNamesake(one));
  return joinParts(
    ' ',
    namesakes.length > 0 && `for ${joinPhrases(listValues(namesakes, scope))}`,
    operands.length > 0 && `where ${describeCondition({ kind: 'and', operands }, scope)}`,
  );
}

/** If the condition gives a whole key, the rest of it is a guard on that one row. */
function describeRows(query: Query, { design, scope }: StatementContext) {
  const conditions = listConjuncts(query.where);
  const { columns, isUnique } = findStatementPath(getTable(design, query.table), query);
  const getColumn = (condition: Condition) => findEquality(condition, scope)?.column ?? '';
  const [keys, guards] = partition(conditions, (one) => columns.includes(getColumn(one)));
  const isByKey = isUnique && columns.every((column) => keys.map(getColumn).includes(column));
  const limit = query.verb === 'delete' ? undefined : query.limit;
  const table = quote(getTable(design, query.table).name);
  if (isByKey && limit !== 0)
    return {
      isOne: true,
      rows: `the ${table} row ${describeFilter(keys, scope)}`,
      guard:
        guards.length > 0 &&
        `${query.verb === 'select' ? 'provided that' : 'but only if'} ${describeCondition({ kind: 'and', operands: guards }, { ...scope, hasRow: true })}`,
    };
  const amount =
    limit === undefined
      ? `all ${table} rows`
      : limit === 1
        ? `one ${table} row`
        : `up to ${formatThousands(limit)} ${table} rows`;
  return { isOne: limit === 1, rows: joinParts(' ', amount, describeFilter(conditions, scope)) };
}

function describeOutput({ name, column = '', aggregate, isDistinct, ifNull }: Output): string {
  const alias = joinParts(
    ' ',
    ifNull !== undefined &&
      `(or ${typeof ifNull === 'string' ? describeString(ifNull) : ifNull} if that is empty)`,
    name !== (aggregate ?? column) && `(as ${quote(name)})`,
  );
  switch (aggregate) {
    case undefined:
      return joinParts(' ', quote(column), alias);
    case 'count':
      return joinParts(
        ' ',
        'the count',
        column !== '' && `of ${isDistinct ? 'different ' : ''}${quote(column)} values`,
        alias,
      );
    case 'sum':
      return joinParts(' ', `the sum of ${quote(column)}`, alias);
    case 'max':
      return joinParts(' ', `the highest ${quote(column)}`, alias);
    case 'min':
      return joinParts(' ', `the lowest ${quote(column)}`, alias);
  }
}

export const describeOutputs = (outputs: readonly Output[]) => joinWithAnd(outputs.map(describeOutput));

const describeReturning = (outputs: readonly Output[]) =>
  outputs.length > 0 && `The same write gives back ${describeOutputs(outputs)}.`;

function describeStaleness(select: StatementOf<'select'>, design: FlowDesign): Part {
  if (findCache(design, select.table)) return `through the cache ${quote(select.table)}, which may be stale`;
  const lag = findLag(design, select);
  if (!lag) return select.isConsistent && 'with strong consistency';
  if (lag === 'replica') return 'on a replica, which may be stale';
  if (lag === 'plain read') return 'with an eventually consistent read, which may be stale';
  const { seconds } = findContract(design, select.table)?.lag ?? {};
  return `in a ${lag}, which may be stale${seconds ? ` (it is refreshed ${describePeriod(seconds)})` : ''}`;
}

/** Returns the name of the lease if this is the usual check of a fencing token. */
export function findFencedLease({ table, where, outputs }: StatementOf<'select'>, scope: Scope) {
  const equalities = listConjuncts(where).map((one) => findEquality(one, scope));
  const findValue = (column: string) => equalities.find((one) => one?.column === column)?.value;
  const token = findValue('token');
  const hasOwnToken = token?.kind === 'name' && token.name === 'token';
  return table === LEASES_TABLE && outputs.length === 0 && equalities.length === 2 && hasOwnToken
    ? findValue('name')
    : undefined;
}

export const describeOrder = ({ column, isDescending, thenBy = [] }: Order): string =>
  [`${isDescending ? 'highest' : 'lowest'} ${quote(column)} first`, ...thenBy.map(describeOrder)].join(
    ', then ',
  );

function describeSelect(select: StatementOf<'select'>, context: StatementContext): Action {
  const { design, scope, isInTransaction, isLockRelevant } = context;
  const { outputs, orderBy, isForUpdate, skipsLocked } = select;
  const { isOne, rows, guard } = describeRows(select, context);
  const them = isOne ? 'it' : 'them';
  const staleness = describeStaleness(select, design);
  const lock = isForUpdate
    ? `and locks ${them} ${isInTransaction ? 'until the transaction ends' : 'only for this step'}${select.allowsKeyShare ? ` (new rows can still refer to ${them})` : ''}`
    : isLockRelevant && !staleness && `without locking ${them}`;
  const lease = findFencedLease(select, scope);
  if (lease)
    return {
      predicate: joinParts(
        ', ',
        `checks by its fencing token that the lease on ${describeValue(lease, scope)} is still its own`,
        lock,
      ),
      failure: 'it has lost the lease',
    };
  const isAggregate = outputs.some(({ aggregate }) => aggregate);
  const reading =
    outputs.length > 0
      ? `reads ${describeOutputs(outputs)} ${isAggregate ? (outputs.some(({ column }) => column) ? 'across' : 'of') : 'from'} ${rows}`
      : `${isForUpdate || !isOne ? 'finds' : 'looks for'} ${rows}`;
  return {
    predicate: joinParts(
      ', ',
      reading,
      guard,
      orderBy && describeOrder(orderBy),
      skipsLocked && 'skipping rows that others have locked',
      staleness,
      lock,
    ),
    failure: isAggregate ? 'that has no result (it always has one)' : 'there is no such row',
    givesLists: !isOne && !isAggregate,
  };
}

const describeMatch = ({ columns, where }: UniqueKey, scope: Scope): string =>
  joinParts(
    ' ',
    `the same ${joinWithAnd(columns.map(quote))}`,
    where && `(if in both rows ${describeCondition(where, scope)})`,
  );

/** A write that would break a unique constraint matches no row. */
function describeUniqueViolation(write: TableStatement, { design, scope }: StatementContext): Part {
  const keys = listBreakableKeys(getTable(design, write.table), write).filter(
    (key) => !isEqual(key, findConflictKey(write)),
  );
  return keys.length > 0 && `another row has ${joinWithOr(keys.map((key) => describeMatch(key, scope)))}`;
}

/** Says what follows if a constraint refuses a write with one of SQL's errors. */
function describeError(write: TableStatement, design: FlowDesign): Part {
  const table = getTable(design, write.table);
  const { columns = [], checks = [], foreignKeys = [], uniqueKeys } = table;
  const hasConstraints =
    checks.length + foreignKeys.length > 0 || columns.some(({ isRequired }) => isRequired);
  const hasKeys = uniqueKeys.length > 0 || (write.verb === 'insert' && !write.onConflict);
  if (!hasConstraints && !(hasKeys && raisesErrors(table, write))) return undefined;
  return write.exit
    ? hasConstraints && 'A write that would break a constraint of the table counts as writing nothing.'
    : 'If that would break a key or a constraint, the flow fails with an error, undoes any open transaction, and is tried again.';
}

function describeInsert(insert: StatementOf<'insert'>, context: StatementContext): Action {
  const { design, scope } = context;
  const { table, values, ttlSeconds, onConflict, where, outputs, exit } = insert;
  const { key, uniqueKeys } = getTable(design, table);
  const target = findConflictKey(insert);
  const error = describeError(insert, design);
  const row = joinParts(
    ', ',
    `a row into ${quote(table)} with ${describeRow(values, scope)}`,
    ttlSeconds !== undefined && `to expire after ${formatSpokenDuration(ttlSeconds)}`,
  );
  const returning = describeReturning(outputs);
  if (typeof onConflict !== 'object') {
    // Only an insert with a random key may leave out what happens if the key is taken.
    const isConditional = onConflict !== undefined || exit !== undefined;
    const match = (target ? [target] : [{ columns: key }, ...uniqueKeys])
      .map((one) => describeMatch(one, scope))
      .join(' or ');
    return {
      predicate: isConditional
        ? `atomically inserts ${row}, unless one with ${match} exists`
        : `inserts ${row}`,
      details: [error, returning],
      failure: 'one exists',
      isConditional,
    };
  }
  const update = joinParts(
    ', ',
    onConflict.set ? describeChanges(onConflict.set, scope) : 'overwrites it with these values',
    onConflict.set && ttlSeconds !== undefined && 'keeping its expiry',
    where && `but only if ${describeCondition(where, { ...scope, hasRow: true })}`,
  );
  const violation = describeUniqueViolation(insert, context);
  return {
    predicate: `inserts ${row}`,
    details: [
      `If one with ${describeMatch(target ?? { columns: key }, scope)} exists, the same atomic write instead ${update}.`,
      violation && `Nothing is written if ${violation}.`,
      error,
      returning,
    ],
    failure: 'nothing is written',
    isConditional: Boolean(where || violation),
  };
}

function describeUpdate(update: StatementOf<'update'>, context: StatementContext): Action {
  const { isOne, rows, guard } = describeRows(update, context);
  const violation = describeUniqueViolation(update, context);
  const target = joinParts(
    ', ',
    rows,
    guard,
    update.orderBy && describeOrder(update.orderBy),
    update.skipsLocked && 'skipping rows that others have locked',
  );
  return {
    predicate: `atomically updates ${target}`,
    details: [
      `In that write, it ${describeChanges(update.values, context.scope)}.`,
      update.ttlSeconds !== undefined &&
        `What it updates then expires after ${formatSpokenDuration(update.ttlSeconds)}.`,
      violation && `Nothing is written if ${violation}.`,
      describeError(update, context.design),
      describeReturning(update.outputs),
    ],
    failure: violation ? 'nothing is written' : 'no row matches',
    isConditional: true,
    givesLists: !isOne,
  };
}

function describeDelete(deletion: StatementOf<'delete'>, context: StatementContext): Action {
  const { design, scope } = context;
  const { table, where } = deletion;
  if (findCache(design, table))
    return {
      predicate: joinParts(
        ' ',
        `removes from the cache ${quote(table)} all entries`,
        describeFilter(listConjuncts(where), scope),
      ),
      failure: 'there are none',
    };
  const { isOne, rows, guard } = describeRows(deletion, context);
  return {
    predicate: joinParts(', ', `${guard ? 'atomically ' : ''}deletes ${rows}`, guard),
    details: [describeReturning(deletion.outputs)],
    givesLists: !isOne,
    failure: 'no row matches',
    isConditional: isConditionalWrite(design, deletion),
  };
}

export function describeTableStatement(statement: TableStatement, context: StatementContext): Action {
  switch (statement.verb) {
    case 'select':
      return describeSelect(statement, context);
    case 'insert':
      return describeInsert(statement, context);
    case 'update':
      return describeUpdate(statement, context);
    case 'delete':
      return describeDelete(statement, context);
  }
}
