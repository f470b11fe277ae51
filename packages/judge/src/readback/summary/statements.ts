/** Summarizes one read or write as an instruction. */
import { formatThousands, joinWithOr } from '@quorum/util';
import { isEqual, partition } from 'es-toolkit';
import { findLag } from '../../catalog/contracts.ts';
import { listBreakableKeys } from '../../notation/access.ts';
import { findCache, getTable } from '../../notation/names.ts';
import { findConflictKey, listConjuncts } from '../../notation/queries.ts';
import type { Assignment, Condition, StatementOf, TableStatement } from '../../notation/syntax.ts';
import { formatSpokenDuration } from '../../units/spoken-duration.ts';
import { joinColumns } from '../data.ts';
import { joinParts, type Part, quote } from '../sentence.ts';
import {
  describeOrder,
  describeOutputs,
  findEquality,
  findFencedLease,
  type Query,
  type StatementContext,
} from '../statements.ts';
import {
  describeChange,
  describeCondition,
  describeRow,
  isNamesake,
  joinPhrases,
  type Scope,
} from '../values.ts';

export interface Instruction {
  /** It starts in lowercase and has no final period: "call `charge`". */
  readonly text: string;
  /** The words that introduce its `else`: "If the row exists". */
  readonly failure?: string;
  /** It is a write that is meant to do nothing at times. */
  readonly isConditional?: boolean;
}

/** Returns the column of a condition such as `seat = :seat`. */
function findMatchedColumn(condition: Condition, scope: Scope): string | undefined {
  const { column, value } = findEquality(condition, scope) ?? {};
  return value?.kind === 'name' && value.name === column ? column : undefined;
}

export function summarizeConditions(conditions: readonly Condition[], scope: Scope): string {
  const matched = conditions.flatMap((one) => findMatchedColumn(one, scope) ?? []);
  const others = conditions
    .filter((one) => !findMatchedColumn(one, scope))
    .map((one) =>
      one.kind === 'or' && conditions.length > 1
        ? `(${describeCondition(one, scope)})`
        : describeCondition(one, scope),
    );
  return joinParts(
    ' and ',
    matched.length > 0 && `${joinColumns(matched)} ${matched.length > 1 ? 'match' : 'matches'}`,
    ...others,
  );
}

/** Finding a row by its whole key goes without saying, so only the other conditions remain. */
function summarizeRows(query: Query, { design, scope }: StatementContext) {
  const { key } = getTable(design, query.table);
  const conditions = listConjuncts(query.where);
  const matched = conditions.map((one) => findMatchedColumn(one, scope));
  const isByKey = key.every((column) => matched.includes(column));
  const rest = conditions.filter((_, index) => !isByKey || !key.includes(matched[index] ?? ''));
  const isGuarded = isByKey && rest.length > 0 && query.verb !== 'select';
  const { limit, orderBy, skipsLocked }: Partial<StatementOf<'select' | 'update'>> =
    query.verb === 'delete' ? {} : query;
  const table = findCache(design, query.table) ? `the cache ${quote(query.table)}` : quote(query.table);
  const amount =
    limit === undefined
      ? (conditions.length === 0 || (!isByKey && query.verb === 'update')) && 'all rows of'
      : `${limit === 1 ? 'one row' : `up to ${formatThousands(limit)} rows`} of`;
  const filter = summarizeConditions(rest, scope);
  return {
    guard: isGuarded && `but only if ${filter}`,
    isUnconditional: isByKey && rest.length === 0,
    rows: joinParts(
      ', ',
      joinParts(
        ' ',
        amount || (isByKey && query.verb === 'update' && 'its row of'),
        table,
        filter && !isGuarded && `where ${filter}`,
      ),
      orderBy && describeOrder(orderBy),
      skipsLocked && 'skipping locked rows',
    ),
  };
}

function summarizeChanges(values: readonly Assignment[], scope: Scope): string {
  const [saved, computed] = partition(values, isNamesake);
  return joinPhrases([
    ...computed.map((one) => describeChange(one, scope).join(' ')),
    ...(saved.length > 0 ? [`save ${joinColumns(saved.map(({ column }) => column))}`] : []),
  ]);
}

const describeExpiry = (seconds: number | undefined): Part =>
  seconds !== undefined && `expiring in ${formatSpokenDuration(seconds)}`;

const describeReturning = ({ outputs }: TableStatement): Part =>
  outputs.length > 0 && `and get back ${describeOutputs(outputs)}`;

function summarizeSelect(select: StatementOf<'select'>, context: StatementContext): Instruction {
  const { outputs, isForUpdate, isOnReplica } = select;
  const { scope, isInTransaction, isLockRelevant } = context;
  const lock = isForUpdate
    ? joinParts(' ', 'with a lock', !isInTransaction && 'that ends with this step')
    : isLockRelevant && 'without a lock';
  if (findFencedLease(select, scope))
    return {
      text: joinParts(', ', 'check the lease’s fencing token', lock),
      failure: 'If the lease is lost',
    };
  const { rows } = summarizeRows(select, context);
  const reading =
    outputs.length > 0
      ? `read ${describeOutputs(outputs)} from`
      : select.limit === undefined
        ? 'look for a row in'
        : 'look for';
  return {
    text: joinParts(
      ', ',
      `${reading} ${rows}`,
      isOnReplica && 'on a replica',
      select.isConsistent && 'strongly consistent',
      findLag(context.design, select) === 'plain read' && 'eventually consistent',
      lock,
    ),
    failure: 'If there’s none',
  };
}

function summarizeInsert(insert: StatementOf<'insert'>, { design, scope }: StatementContext): Instruction {
  const { table, values, onConflict, where, ttlSeconds, exit } = insert;
  const row = describeRow(
    values.filter((one) => !isNamesake(one)),
    scope,
  );
  const text = joinParts(
    ', ',
    joinParts(' with ', `insert into ${quote(table)}`, row),
    describeExpiry(ttlSeconds),
    describeReturning(insert),
  );
  const { key, uniqueKeys } = getTable(design, table);
  const target = findConflictKey(insert);
  const isUpsert = typeof onConflict === 'object';
  const keys = (target ? [target] : [{ columns: key }, ...(isUpsert ? [] : uniqueKeys)]).map(
    ({ columns }) => columns,
  );
  const conflict = isEqual(keys, [key])
    ? 'the row exists'
    : `a row has the same ${joinWithOr(keys.map(joinColumns))}`;
  if (!isUpsert)
    return onConflict && !exit
      ? { text: `${text}, unless ${conflict}`, isConditional: true }
      : { text, failure: `If ${conflict}` };
  const update = joinParts(
    ' only if ',
    onConflict.set ? summarizeChanges(onConflict.set, scope) : 'overwrite it',
    summarizeConditions(listConjuncts(where), scope),
  );
  return {
    text: `${text}. If ${conflict}, ${update}`,
    failure: 'If nothing is written',
    isConditional: where !== undefined,
  };
}

export function summarizeTableStatement(statement: TableStatement, context: StatementContext): Instruction {
  if (statement.verb === 'select') return summarizeSelect(statement, context);
  if (statement.verb === 'insert') return summarizeInsert(statement, context);
  const { design, scope } = context;
  const { rows, guard, isUnconditional } = summarizeRows(statement, context);
  const isUpdate = statement.verb === 'update';
  const canCollide = isUpdate && listBreakableKeys(getTable(design, statement.table), statement).length > 0;
  // A reader overlooks a missing condition unless its absence is stated.
  const manner = isUnconditional && !findCache(design, statement.table) ? 'unconditionally ' : '';
  const write = isUpdate
    ? `in ${rows}, ${manner}${summarizeChanges(statement.values, scope)}`
    : `${manner}delete ${manner ? 'its row ' : ''}from ${rows}`;
  const failure = guard ? 'Otherwise' : 'If no row matches';
  return {
    text: joinParts(
      ', ',
      write,
      isUpdate && describeExpiry(statement.ttlSeconds),
      describeReturning(statement),
      guard,
    ),
    failure: canCollide ? 'If no row matches or a unique key is taken' : failure,
    isConditional: Boolean(guard),
  };
}
