/** Evaluates conditions and queries over what a check can see. */
import { requireDefined } from '@quorum/util';
import { groupBy, range, sum, uniq } from 'es-toolkit';
import { SearchLimitError } from '../budget.ts';
import type { Fields, Value } from '../specification.ts';
import { listReplyColumns, type ProblemModel } from './model.ts';
import {
  type Comparison,
  type Expression,
  hasAggregate,
  isComparison,
  type Query,
  REPLY,
  REPLY_TABLE,
} from './syntax.ts';

/** A request, a call or a row of the existing data. */
export interface Row {
  readonly table: string;
  /** A request that took effect without saying so has no `reply`. */
  readonly values: Fields;
  /** `ok`, or the refusal. It is absent for a request that neither took effect nor was refused. */
  readonly status?: string;
  /** Its place in the order in which the requests took effect. */
  readonly position: number;
  /** When the scenario plans it, in seconds from the start. A call has the time of the request before it. */
  readonly seconds: number;
  /** A request's key in the history, who sent it, what it shares with its retries, and whether its effect is only assumed. */
  readonly request?: {
    readonly key: string;
    readonly client: string;
    readonly identity: string;
    readonly isAssumed: boolean;
  };
}

/** The point in a run from which a check looks back. */
export interface Moment {
  /** The request or call that has just happened, if any. */
  readonly current?: Row;
  /** Lists the rows of an operation, a call or data that may have happened by now, in order. */
  listRows(table: string): readonly Row[];
  /** Whether a row overlaps the current one, and may therefore be missed. */
  isUncertain(row: Row): boolean;
  /** Whether a row is certainly this old. `Infinity` means that all work has finished since. */
  isAtLeast(row: Row, seconds: number): boolean;
  isYoungerThan(row: Row, seconds: number): boolean;
}

/** Picks one of `count` alternatives. */
export type Choose = (count: number) => number;

/** Calls `attempt` with every combination of the choices that it asks for, until it returns true. */
export function canSatisfy(attempt: (choose: Choose) => boolean): boolean {
  const trail: { index: number; readonly count: number }[] = [];
  while (true) {
    let depth = 0;
    const choose: Choose = (count) => {
      if (depth === trail.length) trail.push({ index: 0, count });
      return trail[depth++]?.index ?? 0;
    };
    if (attempt(choose)) return true;
    trail.length = trail.findLastIndex(({ index, count }) => index + 1 < count) + 1;
    const last = trail.at(-1);
    if (!last) return false;
    last.index++;
  }
}

/** A row, within the rows that enclose it. */
export interface Scope {
  readonly row: Row;
  readonly query: Pick<Query, 'table' | 'alias'>;
  /** The rows that an aggregate covers. */
  readonly group?: readonly Row[];
  readonly parent?: Scope;
  readonly lagSeconds?: number;
}

/** Adds a value's items to a list, without nulls or nesting. Every check does this for many rows, and `flatMap` is slow. */
function addItems(list: (string | number)[], value: Value): (string | number)[] {
  if (typeof value !== 'object') list.push(value);
  else for (const item of value ?? []) addItems(list, item);
  return list;
}

export const toList = (value: Value): (string | number)[] => addItems([], value);

/** Returns the items of `list` that `other` has too seldom. */
export function subtract<Item>(list: readonly Item[], other: readonly Item[]): Item[] {
  const rest = [...other];
  return list.filter((item) => !rest.includes(item) || !rest.splice(rest.indexOf(item), 1));
}

function compareScalars(left: string | number = 0, right: string | number = 0): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  return Number(String(left) > String(right)) - Number(String(left) < String(right));
}

const NO_ROW: Row = { table: '', values: {}, position: 0, seconds: 0 };

/** Numbers that were added up in different orders can differ in their last digits. */
const TOLERANCE = 1e-9;

function areEqual(left: Value, right: Value, isOrdered: boolean): boolean {
  if (left === right) return true;
  if (typeof left === 'string' && typeof right === 'string') return false;
  const [a, b] = [toList(left), toList(right)];
  if (a.length <= 1 && b.length <= 1) return Math.abs(compareScalars(a[0], b[0])) < TOLERANCE;
  if (a.length !== b.length) return false;
  return isOrdered ? a.every((item, index) => item === b[index]) : subtract(a, b).length === 0;
}

/** One attempt to satisfy a check, with one choice for each row that it may or may not see. */
export class Evaluation {
  /** The check looked at a reply that nobody got, which could have been whatever it needs. */
  hasReadLostReply = false;
  /** The rows that its queries found. */
  readonly foundRows = new Set<Row>();
  readonly model: ProblemModel;
  readonly #moment: Moment;
  readonly #choose: Choose;
  readonly #spend: () => void;
  readonly #choices = new Map<Row, Map<string, boolean>>();

  /** @param spend Called for each unit of work. It throws when there has been too much. */
  constructor(model: ProblemModel, moment: Moment, choose: Choose, spend: () => void) {
    this.model = model;
    this.#moment = moment;
    this.#choose = choose;
    this.#spend = spend;
  }

  /** Decides whether a row that is in doubt counts. The same doubt always gets the same answer. */
  #decide(row: Row, doubt: string): boolean {
    const choices = this.#choices.get(row) ?? new Map<string, boolean>();
    const isCounted = choices.get(doubt) ?? this.#choose(2) === 0;
    this.#choices.set(row, choices.set(doubt, isCounted));
    return isCounted;
  }

  #isSeen(row: Row, windowSeconds?: number, lagSeconds?: number): boolean {
    const moment = this.#moment;
    if (row === moment.current || row.table === REPLY_TABLE) return true;
    if (windowSeconds) {
      if (moment.isAtLeast(row, windowSeconds)) return false;
      if (!moment.isYoungerThan(row, windowSeconds) && !this.#decide(row, `${windowSeconds}`)) return false;
    }
    const canBeMissed = moment.isUncertain(row) || (lagSeconds && !moment.isAtLeast(row, lagSeconds));
    return !canBeMissed || this.#decide(row, 'missed');
  }

  #isRelated(row: Row, { relation }: Query, anchor: Row | undefined): boolean {
    if (!relation || !anchor) return true;
    if (relation === 'later') return row.position > anchor.position;
    if (relation === 'other') return (row.request?.identity ?? row) !== (anchor.request?.identity ?? anchor);
    return anchor === this.#moment.current ? row !== anchor : row.position < anchor.position;
  }

  /** @param isWanted A test that is applied as early as possible, so that no choice is spent on the other rows. */
  #listCandidates(query: Query, lagSeconds: number | undefined, isWanted: (row: Row) => boolean): Row[] {
    const { table, outcome, refusal } = query;
    const view = this.model.views.get(table);
    if (view)
      return uniq(
        view.queries.flatMap((part) =>
          this.select(part, undefined, lagSeconds, isWanted).map(({ row }) => row),
        ),
      ).sort((a, b) => a.position - b.position);
    const hasOutcome = ({ status, request }: Row) =>
      outcome === 'refused'
        ? status !== undefined && status !== 'ok' && status === (refusal ?? status)
        : outcome === 'attempted' || (status === 'ok' && !(outcome === 'acknowledged' && request?.isAssumed));
    return this.#moment.listRows(table).filter((row) => hasOutcome(row) && isWanted(row));
  }

  /** Pairs up the columns of the nearest enclosing reply by position. A column that is too short ends in nulls. */
  #listReplyRows(scope: Scope | undefined): Row[] {
    const { row, query, parent } = requireDefined(scope, 'a row with a reply');
    if (!this.model.listColumns(query.table).includes(REPLY)) return this.#listReplyRows(parent);
    this.hasReadLostReply ||= row.request?.isAssumed === true;
    const columns = (row.values[REPLY_TABLE] ?? []) as readonly (readonly Value[])[];
    const names = listReplyColumns(this.model.operations.get(row.table));
    return range(Math.max(0, ...columns.map(({ length }) => length))).map((index) => {
      const values: Record<string, Value> = {};
      for (const [column, name] of names.entries()) values[name] = columns[column]?.[index] ?? null;
      return { ...row, table: REPLY_TABLE, values };
    });
  }

  /** Returns a query's rows, or for each of its groups, the last row. */
  select(
    query: Query,
    parent: Scope | undefined,
    outerLagSeconds = parent?.lagSeconds,
    isWanted: (row: Row) => boolean = () => true,
    output?: Expression,
  ): Scope[] {
    const { sameFields, where, groupBy: keys, having, limit, lagSeconds = outerLagSeconds } = query;
    const needsAllRows = keys !== undefined || limit !== undefined;
    const same = sameFields.map((name) => this.readColumn({ name }, parent));
    const isCandidate = (row: Row) => {
      this.#spend();
      return (
        (needsAllRows || isWanted(row)) &&
        this.#isRelated(row, query, parent?.row) &&
        sameFields.every((name, index) => areEqual(row.values[name] ?? null, same[index] ?? null, true))
      );
    };
    this.#spend();
    const candidates =
      query.table === REPLY_TABLE
        ? this.#listReplyRows(parent).filter(isCandidate)
        : this.#listCandidates(query, lagSeconds, isCandidate);
    let scopes = candidates
      .map((row): Scope => ({ row, query, parent, lagSeconds }))
      .filter(
        (scope) =>
          (!where || this.isTrue(where, scope)) && this.#isSeen(scope.row, query.windowSeconds, lagSeconds),
      );
    for (const { row } of scopes) this.foundRows.add(row);
    if (keys)
      scopes = Object.values(
        groupBy(scopes, ({ row }) => JSON.stringify(keys.map((key) => row.values[key]))),
      ).flatMap((members) =>
        members.slice(-1).map((last) => ({ ...last, group: members.map(({ row }) => row) })),
      );
    if (having) scopes = scopes.filter((scope) => this.isTrue(having, scope));
    if (query.order || limit) scopes = this.#sort(scopes, query, output).slice(0, limit);
    return needsAllRows ? scopes.filter(({ row }) => isWanted(row)) : scopes;
  }

  /** Rows that are tied may come in any order, so they get the one that the reply has. */
  #sort(scopes: readonly Scope[], { order }: Query, output: Expression | undefined): Scope[] {
    const reply: unknown[] = toList(this.#moment.current?.values[REPLY] ?? null);
    const sign = order?.isDescending ? -1 : 1;
    const ranked = scopes.map((scope) => {
      const key = order && (order.by ? this.#getScalar(order.by, scope) : scope.row.position);
      return { scope, key, place: reply.length };
    });
    const compareKeys = (a: (typeof ranked)[number], b: typeof a) => sign * compareScalars(a.key, b.key);
    // The rows that sort first get the first pick, because a later one can have the same value.
    for (const one of ranked.sort(compareKeys)) {
      const place = output ? reply.indexOf(this.getValue(output, one.scope)) : -1;
      if (place === -1) continue;
      reply[place] = undefined;
      one.place = place;
    }
    return ranked.sort((a, b) => compareKeys(a, b) || a.place - b.place).map(({ scope }) => scope);
  }

  readColumn(column: { name: string; table?: string; isOutermost?: true }, scope: Scope | undefined): Value {
    const { name, table, isOutermost } = column;
    const { row, query, parent } = requireDefined(scope, `a row with ${name}`);
    const isOwner = table
      ? table === (query.alias ?? query.table)
      : !isOutermost &&
        (row.table === REPLY_TABLE ? name in row.values : this.model.listColumns(query.table).includes(name));
    if (!isOwner && parent) return this.readColumn(column, parent);
    this.hasReadLostReply ||= name === REPLY && row.request?.isAssumed === true;
    return row.values[name] ?? null;
  }

  #getScalar(expression: Expression, scope: Scope): string | number | undefined {
    const value = this.getValue(expression, scope);
    if (typeof value !== 'object') return value;
    const values = uniq(toList(value));
    if (values.length <= 1) return values[0];
    throw new SearchLimitError(
      `Line ${expression.at.line} of the problem needs one value, and got several. Its query needs a condition, or an aggregate such as \`max\`.`,
    );
  }

  #aggregate({ name, operand, isDistinct }: Extract<Expression, { kind: 'aggregate' }>, scope: Scope): Value {
    const all = toList(
      (scope.group ?? []).map((row) => (operand ? this.getValue(operand, { ...scope, row }) : 1)),
    );
    const values = isDistinct ? uniq(all) : all;
    if (name === 'count') return values.length;
    if (name === 'sum') return sum(values.map(Number));
    return (name === 'last' ? values : values.sort(compareScalars)).at(name === 'min' ? 0 : -1) ?? null;
  }

  getValue(expression: Expression, scope: Scope): Value {
    this.#spend();
    switch (expression.kind) {
      case 'literal':
        return expression.value;
      case 'column':
        return this.readColumn(expression, scope);
      case 'aggregate':
        return this.#aggregate(expression, scope);
      case 'coalesce': {
        const value = this.getValue(expression.left, scope);
        return toList(value).length > 0 ? value : this.getValue(expression.right, scope);
      }
      case 'select': {
        const { query, output, isDistinct } = expression;
        if (hasAggregate(output) && !query.groupBy) {
          const group = this.select(query, scope).map(({ row }) => row);
          return this.getValue(output, { ...scope, row: NO_ROW, query, group, parent: scope });
        }
        // As in SQL, duplicates go before the limit is applied.
        const source = isDistinct && query.limit ? { ...query, limit: Infinity } : query;
        const rows = this.select(source, scope, undefined, undefined, output);
        const values = toList(rows.map((row) => this.getValue(output, row)));
        return isDistinct ? uniq(values).slice(0, query.limit) : values;
      }
      case '+':
      case '-':
      case '*':
      case '/': {
        const a = Number(this.#getScalar(expression.left, scope) ?? 0);
        const b = Number(this.#getScalar(expression.right, scope) ?? 0);
        return { '+': a + b, '-': a - b, '*': a * b, '/': b === 0 ? null : a / b }[expression.kind];
      }
      default:
        throw new Error(`${expression.kind} is not a value`);
    }
  }

  #compare(kind: Comparison, left: Expression, right: Expression, scope: Scope): boolean {
    if (kind === 'contains') return this.#compare('in', right, left, scope);
    if (kind === 'in' || kind === '=' || kind === '!=') {
      const [a, b] = [this.getValue(left, scope), this.getValue(right, scope)];
      if (kind === 'in') return subtract(uniq(toList(a)), toList(b)).length === 0;
      const isOrdered = [left, right].some((side) => side.kind === 'select' && side.query.order);
      return areEqual(a, b, isOrdered) === (kind === '=');
    }
    const order = compareScalars(this.#getScalar(left, scope), this.#getScalar(right, scope));
    return { '<': order < 0, '<=': order <= 0, '>': order > 0, '>=': order >= 0 }[kind];
  }

  isTrue(condition: Expression, scope: Scope): boolean {
    switch (condition.kind) {
      case 'true':
        return true;
      case 'not':
        return !this.isTrue(condition.operand, scope);
      case 'and':
        return this.isTrue(condition.left, scope) && this.isTrue(condition.right, scope);
      case 'or':
        return this.isTrue(condition.left, scope) || this.isTrue(condition.right, scope);
      case 'every':
        return this.select(condition.query, scope).every((one) => this.isTrue(condition.output, one));
      case 'exists':
        return this.select(condition.query, scope).length > 0;
      default:
        if (!isComparison(condition)) throw new Error(`${condition.kind} is not a condition`);
        return this.#compare(condition.kind, condition.left, condition.right, scope);
    }
  }
}
