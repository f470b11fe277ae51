/**
 * Parses a query into a node, and turns that into the judge's statements, which read plain columns from one table.
 * Formulas are computed in a step after the read, and a subquery runs in a step before the statement that has it.
 */
import { cloneDeepWith, isEqual, omit, uniq } from 'es-toolkit';
import { acceptConsistency, acceptFinalConsistency, peekConsistency } from '../consistency.ts';
import { readCondition, readCount, readExpression, readWhere } from '../expressions.ts';
import { isInCase, type Line } from '../lines.ts';
import { listReferences } from '../queries.ts';
import {
  AGGREGATES,
  COMPARISON_OPERATORS,
  type Condition,
  type Consistency,
  type Expression,
  type Output,
  type Statement,
  type StatementBody,
  type StatementOf,
  type TableStatement,
} from '../syntax.ts';
import { NotationSyntaxError, type Slot, TokenReader } from '../token-reader.ts';
import { findWord, isWord, markAsSql, type Token } from '../tokens.ts';
import {
  acceptAllColumns,
  assertOwnQualifiers,
  readColumnList,
  readLimit,
  readLock,
  readOrder,
  readTableName,
} from './clauses.ts';
import type { FlowScope } from './scope.ts';
import { acceptRowCountTest, negate, readColumn } from './values.ts';

/** An entry of a select list. Its name is empty if it has none. */
export type Item = StatementOf<'compute'>['results'][number];

/** A select list, or the list of a `RETURNING`. */
export interface Items {
  readonly items: readonly Item[];
  /** The items under the names that `ORDER BY` can use, which `INTO` doesn't change. */
  readonly sortable?: readonly Item[];
  /** The aggregates that the items use, each under the name that stands for it. */
  readonly aggregates: readonly Output[];
  readonly text: string;
}

/** A statement whose outputs are still a list of items. A query without `FROM` has no statement. */
export interface Query extends Items {
  readonly statement?: TableStatement;
  readonly line: number;
}

export const FOUND: Condition = { kind: 'found', isNegated: false };
export const NULL: Expression = { kind: 'literal', value: null };
export const NO_ITEMS: Items = { items: [], aggregates: [], text: '' };

export const toName = (name: string): Expression => ({ kind: 'name', name });
export const choose = (condition: Condition, left: Expression, right: Expression = NULL): Expression => ({
  kind: 'case',
  condition,
  left,
  right,
});

export const ONE: Expression = { kind: 'literal', value: 1, isDuration: false };
export const ZERO: Expression = { kind: 'literal', value: 0, isDuration: false };

/** Renames the columns or the names in a node. Those for which `rename` returns undefined stay as they are. */
export const replaceReferences = <Node>(
  node: Node,
  from: 'column' | 'name',
  to: 'column' | 'name',
  rename: (name: string) => string | undefined,
): Node =>
  cloneDeepWith(node, (part) => {
    const name = part?.kind === from ? rename(part.name) : undefined;
    if (name === undefined) return undefined;
    const { quoted, isQualified, ...rest } = part;
    return { ...rest, kind: to, name };
  });

/** Reads a statement of a flow. Its expressions can use subqueries, aggregates and the columns of records. */
export class StatementReader extends TokenReader {
  readonly scope: FlowScope;
  /** The position at which the statement in progress starts. */
  start = 0;
  /** The statement's `WITH` query, whose results are named `name.column`. */
  common: { readonly name: string; readonly query: Query } | undefined;
  /** The subquery that the statement uses. `EXISTS` has become `FOUND`, and any other subquery the names of its items. */
  subquery: Query | undefined;
  /** The statement tests the outcome of the one before it. */
  usesOutcome = false;
  /** It is defined only while a select list is read. */
  aggregates: Output[] | undefined;

  constructor(line: Line, scope: FlowScope) {
    super(line);
    this.scope = scope;
  }

  beginStatement(): void {
    this.start = this.position;
    this.common = undefined;
    this.subquery = undefined;
    this.usesOutcome = false;
  }

  /** Gives a statement the text that has been read since its start, or else the text that was rewritten to that. */
  finish<Body extends StatementBody>(body: Body): Body & Pick<Statement, 'text' | 'line'> {
    const { original } = this.line.tokens[this.start] ?? {};
    return { ...body, text: this.getTextFrom(this.start), line: this.firstLine, ...original };
  }

  get firstLine(): number {
    return this.line.tokens[this.start]?.line ?? this.line.number;
  }

  readVariable(): string {
    this.scope.noteSpelling(this.peek());
    return this.acceptToken('name', 'a :name') ?? this.readWord('a new name');
  }

  createName(stem: string): string {
    return this.scope.createName(stem, this.firstLine);
  }

  /** Returns the offset of the first of these words that is outside parentheses and `CASE`, or else of the statement's end. */
  findClause(...words: string[]): number {
    const rest = this.line.tokens.slice(this.position);
    const stops = [...words, ')', ';', 'else'];
    let offset = findWord(rest, stops);
    const isInValue = () => isInCase(rest.slice(0, offset)) || isWord(rest[offset - 1], 'distinct');
    while (offset < rest.length && isInValue()) offset = findWord(rest, stops, offset + 1);
    return offset;
  }

  /** Reads a statement that is part of this one, and has a table of its own. */
  readNested<Result>(read: (reader: StatementReader) => Result): Result {
    const nested = new StatementReader(this.line, this.scope);
    nested.position = this.position;
    nested.beginStatement();
    const result = read(nested);
    if (nested.subquery) this.failSubquery();
    this.skipSql(nested.position - this.position);
    return result;
  }

  failSubquery(): never {
    throw new NotationSyntaxError(
      'This subquery must be a statement of its own, whose result is a `:name`. Another request can then run between the two, unless a lock or an isolation level prevents it.',
      this.lineNumber,
      { kind: 'subquery' },
    );
  }

  /** Two subqueries would share a snapshot, which two steps don't. */
  useSubquery(query: Query): void {
    if (this.subquery) this.failSubquery();
    this.subquery = query;
  }

  override get isAtName(): boolean {
    return super.isAtName || (this.isAt('.', 1) && this.scope.records.has(this.peek()?.value ?? ''));
  }

  override acceptToken(kind: Token['kind'], slot: Slot): string | undefined {
    if (kind !== 'name' || super.isAtName || !this.isAtName) return super.acceptToken(kind, slot);
    const prefix = this.scope.records.get(this.peek()?.value ?? '');
    this.skipSql(2);
    return prefix + this.readWord('a column');
  }

  override acceptQueryTerm(): Expression | undefined {
    if (this.isAt('select') && this.isAt('(', -1)) return this.#readSubquery(1)[0];
    const { aggregates } = this;
    // With several arguments, `min` and `max` are the notation's functions.
    const isAggregate =
      AGGREGATES.some((one) => this.isAt(one)) &&
      this.isAt('(', 1) &&
      !isWord(this.line.tokens[findWord(this.line.tokens, [',', ')'], this.position + 2)], ',');
    if (!aggregates || !isAggregate) return undefined;
    const output = readColumnOrAggregate(this);
    const name = this.createName('aggregate');
    aggregates.push({ ...output, name });
    return toName(name);
  }

  override acceptQueryTest(): Condition | undefined {
    if (!this.isAt('select', 2) || !this.acceptSql('exists ('))
      return this.#acceptRowIn() ?? this.#acceptOutcome();
    const query = this.#readInnerQuery();
    if (this.common && query.aggregates.length > 0)
      this.fail(
        'An aggregate always has a row, so this `EXISTS` is always true. Write `EXISTS (SELECT 1 …)`.',
      );
    this.useSubquery(toExistenceTest(query));
    this.expect(')');
    return FOUND;
  }

  /** A subquery that only lists the results of the `WITH` query is that query. */
  #readInnerQuery(): Query {
    const query = this.readNested(readQuery);
    if (query.statement?.table !== this.common?.name || !this.common) return query;
    return selectFromCommon(this, query, this.common.query);
  }

  /** Returns the names that stand for the subquery's items. */
  #readSubquery(itemCount: number): Expression[] {
    const isList = this.isAt('in', -2) || this.isAt('any', -2);
    const query = this.#readInnerQuery();
    if (query.items.length !== itemCount || query.items.some(({ name }) => name === '*')) this.failSubquery();
    const items = query.items.map(({ value }) => ({
      name: this.createName('result'),
      value,
      ...(!isList && { isVariable: true }),
    }));
    this.useSubquery({ ...query, items });
    return items.map(({ name }) => toName(name));
  }

  /** Reads `(a, b) IN (SELECT a, b …)`. */
  #acceptRowIn(): Condition | undefined {
    if (!this.isAt('(')) return undefined;
    const { tokens } = this.line;
    const close = findWord(tokens, [')'], this.position + 1);
    const isRow = findWord(tokens, [','], this.position + 1) < close;
    if (!isRow || !isWord(tokens[close + 1], 'in', '=') || !isWord(tokens[close + 3], 'select'))
      return undefined;
    const columns = readColumnList(this);
    this.skipSql(1);
    this.expect('(');
    const names = this.#readSubquery(columns.length);
    this.expect(')');
    // Outside a claim, each column would be compared with the values of all rows.
    if (!isWord(tokens[this.start], 'update', 'delete', 'with')) this.failSubquery();
    const operands = columns.map(
      (name, index): Condition => ({
        kind: 'comparison',
        left: { kind: 'column', name },
        operator: '=',
        right: names.slice(index, index + 1),
      }),
    );
    return { kind: 'and', operands };
  }

  /** Reads a test of how the last statement went. After a call, `IF refused` and `WHEN declined` mean `NOT FOUND`. */
  #acceptOutcome(): Condition | undefined {
    const { outcome } = this.scope;
    const isWholeCondition =
      isWord(this.peek(this.isAt('not', -1) ? -2 : -1), 'if', 'elsif', 'elseif', 'elif', 'when') &&
      isWord(this.peek(1), 'then', ':');
    const isRefusal = outcome === 'call' && isWholeCondition && this.acceptSql('refused', 'declined');
    const found = this.isAt('found', Number(this.isAt('not'))) && this.acceptOneOf(['found', 'not found']);
    const test = isRefusal || found ? { ...FOUND, isNegated: found !== 'found' } : acceptRowCountTest(this);
    if (!test) return undefined;
    this.usesOutcome = true;
    return isEqual(test, FOUND) ? this.getOutcome() : negate(this.getOutcome());
  }

  /** Returns the condition that SQL's `FOUND` stands for here. */
  getOutcome(): Condition {
    const { outcome } = this.scope;
    if (outcome === 'lost') this.failOutcome();
    return typeof outcome === 'string' ? FOUND : outcome;
  }

  failOutcome(): never {
    this.fail(
      "The judge can't follow `FOUND` past a subquery, a loop or an insert of several rows. Test it right after a plain statement, or keep it with `matched := FOUND`.",
    );
  }
}

/** Returns the `WITH` query, with the items of a query that only lists its results. */
export function selectFromCommon(reader: StatementReader, query: Query, common: Query): Query {
  const { where, limit, isForUpdate } = query.statement as StatementOf<'select'>;
  // A write can count its own rows, as it does for `ROW_COUNT`.
  const canCount = common.statement?.verb !== 'select' && query.aggregates.every(({ column }) => !column);
  if (where || limit || isForUpdate || (query.aggregates.length > 0 && !canCount)) reader.failSubquery();
  const items = query.items.map((item) => ({
    ...item,
    value: cloneDeepWith(item.value, (part) =>
      part?.kind === 'column' && part.name !== '*' ? findResult(reader, common, part.name) : undefined,
    ),
  }));
  return { ...common, items, aggregates: [...common.aggregates, ...query.aggregates] };
}

/** Returns the value that a `WITH` query gives to one of its columns. */
export function findResult(reader: TokenReader, { items }: Query, name: string): Expression {
  const item = items.find((one) => one.name === name);
  if (!item && !items.some((one) => one.name === '*'))
    reader.fail(`The \`WITH\` query has no column \`${name}\`.`);
  return item?.value ?? { kind: 'column', name };
}

/** Keeps only what decides whether a query has a result. An aggregate always has one. */
export const toExistenceTest = (query: Query): Query => ({
  ...query,
  items: query.aggregates.map(({ name }) => ({ name, value: toName(name), isVariable: true })),
});

/** Reads a column or an aggregate, with the name that it has unless `as` gives another. */
function readColumnOrAggregate(reader: TokenReader): Output {
  const aggregate = reader.isAt('(', 1)
    ? (reader.acceptOneOf(AGGREGATES) ?? reader.failUnexpected())
    : undefined;
  if (aggregate) reader.expect('(');
  const isDistinct = aggregate === 'count' && reader.isAt('distinct') && reader.accept('distinct');
  const countsRows = aggregate === 'count' && !isDistinct && reader.peek()?.kind !== 'word';
  if (countsRows && reader.peek()?.kind === 'number') reader.skipSql(1);
  else if (countsRows) reader.expect('*');
  const isAtFormula =
    reader.isAt('(', 1) || reader.isAt('case') || OPERATORS.some((one) => reader.isAt(one, 1));
  if (aggregate && !countsRows && isAtFormula)
    reader.fail(
      `\`${aggregate}\` takes a plain column. Put a condition in the \`WHERE\`, or store the formula's value in a column.`,
    );
  const column = countsRows ? undefined : readColumn(reader);
  if (aggregate) reader.expect(')');
  return { name: aggregate ?? column ?? '', column, aggregate, ...(isDistinct && { isDistinct }) };
}

const OPERATORS = ['+', '-', '*', '/', '%', '::', '||'];
const PREDICATES = [...COMPARISON_OPERATORS, 'is', 'in', 'between', 'and', 'or'];

/** Reads a value, which can be a condition, as in `SELECT count(*) > 0`. */
export function readValue(reader: StatementReader): Expression {
  const { tokens } = reader.line;
  const end = reader.position + reader.findClause(',', 'as', 'into', 'from', 'where', 'on', 'returning');
  let start = reader.position;
  while (isWord(tokens[start], '(') && !isWord(tokens[start + 1], 'select') && isWord(tokens[end - 1], ')'))
    start++;
  const isCondition =
    isWord(tokens[start], 'exists', 'not') ||
    (isWord(tokens[start], 'found') && start === end - 1) ||
    [reader.position, start].some((from) => {
      const index = findWord(tokens, [...PREDICATES, ')'], from);
      return index < end && !isWord(tokens[index], ')') && !isInCase(tokens.slice(from, index));
    });
  if (!isCondition) return readExpression(reader);
  markAsSql(reader.peek());
  const condition = readCondition(reader);
  const [yes, no] = [
    { kind: 'literal', value: 'true' } as const,
    { kind: 'literal', value: 'false' } as const,
  ];
  return choose(condition, yes, condition.kind === 'found' ? no : choose(negate(condition), no));
}

/** Whether an item is a column or an aggregate by itself, which is all that the notation and its menus have. */
function isAtPlainItem(reader: StatementReader): boolean {
  if (reader.isAtName || ['string', 'number'].includes(reader.peek()?.kind ?? '')) return false;
  const isCall = reader.isAt('(', 1);
  if (isWord(reader.peek(), '(', '-') || (isCall && !isWord(reader.peek(), ...AGGREGATES))) return false;
  const end = reader.findClause(',', 'as', 'into', 'from');
  const rest = reader.line.tokens.slice(reader.position, reader.position + end);
  return findWord(rest, [...OPERATORS, ...PREDICATES, 'when', 'interval'], 1) >= end;
}

function acceptAlias(reader: TokenReader, isOptional: boolean): string | undefined {
  const isBare =
    isOptional &&
    !peekConsistency(reader) &&
    reader.peek()?.kind === 'word' &&
    isWord(reader.peek(1), ',', 'from');
  if (isBare) markAsSql(reader.peek());
  if (!reader.accept('as') && !isBare) return undefined;
  return (
    (reader.isAtName ? reader.acceptToken('name', 'a :name') : undefined) ?? reader.readWord('a new name')
  );
}

/** Returns the name that an item has without `as`: that of its column or its aggregate, even inside `COALESCE`. */
function findOwnName(value: Expression, aggregates: readonly Output[]): string {
  if (value.kind === 'coalesce') return findOwnName(value.left, aggregates);
  if (value.kind === 'column') return value.name;
  if (value.kind !== 'name') return '';
  return aggregates.find(({ name }) => name === value.name)?.aggregate ?? value.name.split('.')[1] ?? '';
}

function readItem(reader: StatementReader, aggregates: Output[]): Item {
  reader.offer('1', 'count ( * )', 'sum (', 'max (');
  if (acceptAllColumns(reader)) return { name: '*', value: { kind: 'column', name: '*' } };
  // It would otherwise pass for a column.
  if (reader.isAt('distinct') && !isWord(reader.peek(1), ',', 'from', 'as')) reader.failUnexpected();
  if (reader.peek()?.kind === 'number' && !isWord(reader.peek(1), ...OPERATORS, 'as'))
    return { name: '', value: { kind: 'literal', value: reader.acceptNumber() ?? 1, isDuration: false } };
  const isPlain = isAtPlainItem(reader);
  if (!isPlain) markAsSql(reader.peek());
  const output = isPlain ? readColumnOrAggregate(reader) : undefined;
  const standIn = output?.aggregate && reader.createName('aggregate');
  if (standIn) aggregates.push({ ...output, name: standIn });
  const value: Expression = standIn
    ? toName(standIn)
    : output
      ? { kind: 'column', name: output.name }
      : readValue(reader);
  // Two columns in a row are more likely to lack a comma than an `AS`.
  return { name: acceptAlias(reader, value.kind !== 'column') ?? findOwnName(value, aggregates), value };
}

/** Reads `INTO a, :b`, which renames the items, or `INTO record`, whose columns the flow reads as `record.column`. */
function readInto(reader: StatementReader, items: readonly Item[]): readonly Item[] {
  if (!reader.acceptSql('into')) return items;
  if (reader.isAt('strict') && reader.peek(1)?.kind !== 'symbol' && !reader.isAt('from', 1))
    reader.failUnexpected();
  const { scope } = reader;
  const names = reader.readList(() => reader.readVariable());
  const [record = ''] = names;
  const fields = (names.length === 1 && scope.fields.get(record)) || [];
  const hasStar = items.some(({ name }) => name === '*');
  // A variable for one value can also have the name of a table or an alias.
  const isOnlyField =
    isEqual(fields, [items[0]?.name]) &&
    !reader.qualifiedColumns.some(({ qualifier }) => qualifier.value === record);
  if (fields.length > 0 && (hasStar || items.length > 1 || isOnlyField || scope.records.has(record))) {
    scope.records.set(record, `${record}_`);
    const known = hasStar ? fields.map((name): Item => ({ name, value: { kind: 'column', name } })) : items;
    return known.map(({ name, value }) => ({ name: `${record}_${name}`, value, isVariable: true }));
  }
  if (names.length !== items.length || hasStar)
    reader.fail('`INTO` needs one name for each column that is listed before it.');
  return items.map(({ value }, index) => ({ ...scope.assign(names[index] ?? ''), value }));
}

/** @param start The position of the keyword before the list. */
export function readItems(reader: StatementReader, start = reader.position - 1): Items {
  const aggregates: Output[] = [];
  reader.aggregates = aggregates;
  const sortable: Item[] = [];
  const listed = reader.readList(() => {
    const item = readItem(reader, aggregates);
    // In SQL, `COALESCE(n, 0)` doesn't have the name of its column.
    if (item.value.kind !== 'coalesce' || !reader.isAt(')', -1)) sortable.push(item);
    return item;
  });
  reader.aggregates = undefined;
  const items = readInto(reader, listed);
  return { items, sortable, aggregates, text: reader.getTextFrom(start) };
}

/** Whether the `select` has no `from`, and isn't an unfinished query, which begins with a column or an aggregate. */
function isAtComputation(reader: StatementReader): boolean {
  if (reader.isAt('from', reader.findClause('from'))) return false;
  const first = reader.peek();
  if (first?.kind === 'number')
    return reader.peek(1)?.kind === 'word' || isWord(reader.peek(1), ...OPERATORS, ',');
  if (
    isWord(first, 'now', 'null') ||
    reader.isAt('into', reader.findClause('into')) ||
    !isAtPlainItem(reader)
  )
    return true;
  const isOfRows = reader.isAt(')', 3) || reader.isAt('count') || reader.peek(3) === undefined;
  return reader.isAt('(', 1) && !isOfRows;
}

/** Reads the values of a `select` without `from`. */
export function readComputedItems(reader: StatementReader): Items {
  const listed = reader.readList(() => ({
    value: readValue(reader),
    name: acceptAlias(reader, false) ?? '',
  }));
  return { items: readInto(reader, listed), aggregates: [], text: reader.getTextFrom(reader.start) };
}

/** As in SQL, `ORDER BY` means an item before it means a column. */
function findSortColumn(reader: TokenReader, name: string, items: readonly Item[] = []): string {
  const columns = items
    .filter((item) => item.name === name)
    .map(({ value }) =>
      value.kind === 'column' && !value.casts
        ? value.name
        : reader.fail(
            `\`ORDER BY\` takes plain columns, and \`${name}\` is a formula. Store its value in a column.`,
          ),
    );
  if (uniq(columns).length > 1)
    reader.fail(`\`ORDER BY ${name}\` is ambiguous, because two results have that name.`);
  return columns[0] ?? name;
}

/** Tells `select consistent balance` from the select of a column that is called `consistent`. */
function acceptConsistencyBeforeItems(reader: TokenReader): Consistency | undefined {
  const end = peekConsistency(reader)?.end;
  if (end === undefined) return undefined;
  const next = reader.peek(end);
  const isBeforeItem =
    next?.kind === 'symbol'
      ? isWord(next, '*') && isWord(reader.peek(end + 1), 'from', 'into')
      : !isWord(next, 'from', 'as', 'into', ...PREDICATES);
  return isBeforeItem ? acceptConsistency(reader) : undefined;
}

/**
 * Reads what follows `select`.
 *
 * @param prefix What the words before `select` have asked for.
 */
export function readSelect(reader: StatementReader, prefix?: Consistency): Query {
  const line = reader.firstLine;
  let consistency = prefix ?? acceptConsistencyBeforeItems(reader);
  function acceptConsistencyBefore(...clauses: string[]): void {
    const phrase = peekConsistency(reader);
    if (phrase && isWord(reader.peek(phrase.end), ...clauses)) consistency ??= acceptConsistency(reader);
  }
  if (isAtComputation(reader)) return { ...readComputedItems(reader), line };
  if (reader.isAt('from')) markAsSql(reader.peek());
  const list = reader.isAt('from') ? NO_ITEMS : readItems(reader);
  consistency ??= acceptConsistency(reader);
  reader.expect('from');
  if (reader.isAt('(') || reader.isAt('(', 1))
    reader.fail(
      '`FROM` takes a table, and not a subquery or a function. Select from the table itself, and use the results as `:names`.',
    );
  const table = readTableName(reader);
  acceptConsistencyBefore('where');
  const where = readWhere(reader);
  acceptConsistencyBefore('order');
  const orderBy = reader.accept('order by')
    ? readOrder(reader, (name) => findSortColumn(reader, name, list.sortable))
    : undefined;
  acceptConsistencyBefore('limit', 'fetch');
  let limit = readLimit(reader);
  acceptConsistencyBefore('for');
  const lock = readLock(reader);
  if (lock.isForUpdate && limit === undefined && reader.acceptSql('limit')) limit = readCount(reader);
  if (limit !== undefined && list.aggregates.length > 0)
    reader.fail(
      'As in SQL, an aggregate such as `count` reads every matching row whatever the `limit`, so leave it out.',
    );
  consistency ??= acceptFinalConsistency(reader);
  const isOnReplica =
    !consistency?.isConsistent &&
    !lock.isForUpdate &&
    !reader.isAt('conflict', 1) &&
    (reader.accept('on replica') || !!reader.acceptSql('from replica'));
  const items = readInto(reader, list.items);
  if (!isOnReplica) consistency ??= acceptConsistency(reader);
  assertOwnQualifiers(reader, table);
  if (reader.subquery) reader.failSubquery();
  const body = { verb: 'select', table, outputs: [], where, orderBy, limit, ...lock, isOnReplica } as const;
  return { ...list, items, statement: reader.finish({ ...body, ...consistency }), line };
}

export function readQuery(reader: StatementReader): Query {
  reader.expect('select');
  return readSelect(reader);
}

/** Returns the output that an item amounts to, if a statement can return it as it is. */
function toOutput({ value, ...result }: Item, aggregates: readonly Output[]): Output | undefined {
  if ('casts' in value) return undefined;
  if (value.kind === 'column') return { ...result, column: value.name };
  if (value.kind === 'name') {
    const aggregate = aggregates.find((one) => one.name === value.name);
    return aggregate && { ...aggregate, ...result };
  }
  if (value.kind !== 'coalesce' || value.right.kind !== 'literal' || value.right.value === null)
    return undefined;
  const output = toOutput({ ...result, value: value.left }, aggregates);
  // If no row matches, `INTO` gives null, and not the constant.
  const isExact = output && output.ifNull === undefined && (output.aggregate || !result.isVariable);
  return isExact ? { ...output, ifNull: value.right.value } : undefined;
}

/** Splits a query into a statement that reads the columns and aggregates of one row, and the items computed from those. */
export function splitFormulas(
  reader: StatementReader,
  statement: TableStatement,
  { items, aggregates }: Items,
): { read: TableStatement; results: readonly Item[] } {
  const values = items.map(({ value }) => value);
  const columns = uniq(listReferences('column', values));
  if (columns.includes('*')) reader.fail('`*` cannot stand beside a formula. List the columns.');
  const operands = [...aggregates, ...columns.map((column) => ({ name: reader.createName(column), column }))];
  const findName = (column: string) =>
    operands.slice(aggregates.length).find((one) => one.column === column)?.name;
  const results = replaceReferences(items, 'column', 'name', findName);
  const outputs = operands.map((output) => ({ ...output, isVariable: true }));
  return { read: { ...statement, outputs, ...(aggregates.length === 0 && { needsOneRow: true }) }, results };
}

/** Returns the statements that give each item of a query its name. */
export function lowerQuery(reader: StatementReader, query: Query): Statement[] {
  const { statement, aggregates, text, line } = query;
  if (!statement) return [{ verb: 'compute', results: query.items, text, line }];
  // `SELECT 1` only asks whether there is a row.
  const items = query.items.filter(
    ({ name, value }) => name || typeof (value.kind === 'literal' && value.value) !== 'number',
  );
  const outputs = items.flatMap((item) => toOutput(item, aggregates) ?? []);
  if (outputs.length === items.length) return [{ ...statement, outputs }];
  const named = items.map((item, index) => ({
    ...item,
    name: item.name || (index > 0 ? `result_${index + 1}` : 'result'),
  }));
  const { read, results } = splitFormulas(reader, statement, { ...query, items: named });
  const formulas = { verb: 'compute', source: statement.table, text, line } as const;
  if (aggregates.length > 0) return [read, { ...formulas, results }];
  // `INTO` takes the first row, and gives null if there is none.
  const first = read.verb === 'select' && named[0]?.isVariable ? omit(read, ['needsOneRow']) : read;
  const orNull = results.map((item) => ({ ...item, value: choose(FOUND, item.value) }));
  return [first, { ...formulas, results: orNull }];
}

/** Returns the statements that run the subquery of a statement that reads no table, which must then follow them. */
export function hoistSubquery(reader: StatementReader): Statement[] {
  if (!reader.subquery) return [];
  if (reader.usesOutcome) reader.failOutcome();
  reader.scope.outcome = 'lost';
  return lowerQuery(reader, reader.subquery).map((statement) => ({ ...statement, isSubquery: true }));
}
