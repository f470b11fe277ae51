/**
 * Settles what SQL leaves to the types of values: whether `/` drops its remainder, whether a stored value is rounded,
 * what a cast does, and whether a quoted constant is a number. It checks no types, and knows only the few sorts below.
 */
import { SECONDS_PER_DAY } from '@quorum/util';
import { omit } from 'es-toolkit';
import { findStatementPath } from '../access.ts';
import { formatExpression } from '../format.ts';
import { isTimeOrderedId, listIds } from '../ids.ts';
import { findStore, findTable, listStatements } from '../names.ts';
import {
  hasSqlMeaning,
  isChoice,
  isTableStatement,
  listExpressions,
  listOperands,
  listTerms,
  mapStatements,
} from '../queries.ts';
import type {
  Assignment,
  Condition,
  Expression,
  Flow,
  FlowDesign,
  Output,
  Statement,
  StatementOf,
  Table,
  TableStatement,
} from '../syntax.ts';
import { collectError, NotationSyntaxError } from '../token-reader.ts';
import { addCast, hideIndex, toNumber, truncateTime } from './values.ts';

/**
 * A parameter, an ID and a quoted constant have no sort of their own. A `number` is computed from one of those, so it is
 * taken for an integer, but may have a fraction. A duration is a `time`.
 */
type Sort = 'integer' | 'number' | 'fraction' | 'time' | 'boolean' | 'text';

const SORTS_OF_TYPES: readonly (readonly [RegExp, Sort])[] = [
  [/^((tiny|small|medium|big)?(int|serial)|integer)\d?\b/, 'integer'],
  [/^(numeric|decimal|real|double|float\d?|money)\b/, 'fraction'],
  [/^(timestamp(tz)?|date(time)?|interval)\b/, 'time'],
  [/^bool(ean)?\b/, 'boolean'],
  [/^(text|varchar|char(acter)?)\b/, 'text'],
];

const findSort = (type = ''): Sort | undefined =>
  type.endsWith(']') ? undefined : SORTS_OF_TYPES.find(([pattern]) => pattern.test(type))?.[1];

const isNumber = (sort: Sort | undefined) => sort === 'integer' || sort === 'number' || sort === 'fraction';

export const isNumberType = (type: string): boolean => isNumber(findSort(type));

export const isTimeType = (type: string): boolean => findSort(type) === 'time';

/** Returns the decimal places that a type keeps, if it rounds. */
function findScale(type = ''): number | undefined {
  const sizes = /^(?:numeric|decimal) ?\( ?\d+ ?(?:, ?(\d+))?/.exec(type);
  return findSort(type) === 'integer' ? 0 : sizes ? Number(sizes[1] ?? 0) : undefined;
}

/** Returns the sort in which SQL combines or compares values. */
const mergeSorts = (sorts: readonly (Sort | undefined)[]): Sort | undefined =>
  (['time', 'fraction', 'number', 'integer', 'text', 'boolean'] as const).find((sort) =>
    sorts.includes(sort),
  );

const BOOLEAN_SPELLINGS = { true: /^(t|true|y|yes|on|1)$/i, false: /^(f|false|n|no|off|0)$/i };

const NUMBER = /^-?\d+(\.\d+)?$/;

interface SortedValue {
  readonly value: Expression;
  readonly sort?: Sort;
}

const isOfUnknownSort = ({ value, sort }: SortedValue) => !sort && value.kind !== 'literal';

/** Resolves the values of one line. Its methods throw a `NotationSyntaxError` for what the judge can't model. */
class ValueResolver {
  readonly #design: FlowDesign;
  readonly #line: number;
  readonly #table: Table | undefined;
  readonly #names: ReadonlyMap<string, Sort | undefined>;

  constructor(design: FlowDesign, line: number, table = '', names = new Map<string, Sort | undefined>()) {
    this.#design = design;
    this.#line = line;
    this.#table = findTable(design, table);
    this.#names = names;
  }

  fail(message: string): never {
    throw new NotationSyntaxError(message, this.#line);
  }

  findType(column: string | undefined): string | undefined {
    return this.#table?.columns?.find(({ name }) => name === column)?.type;
  }

  /** As in PostgreSQL, a quoted constant takes the sort of what it is used with. */
  #convertConstant(value: Expression, sort: Sort | undefined): Expression {
    if (value.kind !== 'literal' || typeof value.value !== 'string' || !sort || sort === 'text') return value;
    const text = value.value;
    if (sort === 'time')
      this.fail(
        `The judge doesn't read \`'${text}'\` as a time. Use \`now()\`, an \`INTERVAL\` or \`NULL\`.`,
      );
    if (sort === 'boolean') {
      const [truth] = Object.entries(BOOLEAN_SPELLINGS).find(([, pattern]) => pattern.test(text)) ?? [];
      return { kind: 'literal', value: truth ?? this.fail(`\`'${text}'\` is neither true nor false.`) };
    }
    return (sort === 'integer' ? /^-?\d+$/ : NUMBER).test(text)
      ? toNumber(Number(text))
      : this.fail(`\`'${text}'\` is not ${sort === 'integer' ? 'an integer' : 'a number'}.`);
  }

  #cast({ value: operand, sort: from }: SortedValue, type: string): SortedValue {
    const sort = findSort(type);
    const value = this.#convertConstant(operand, sort);
    const isConstant = value.kind === 'literal' && (value.value === null || value !== operand);
    const changesSort =
      from && sort && from !== sort && [from, sort].some((one) => one === 'text' || one === 'boolean');
    const changesColumn = sort === 'text' && value.kind === 'column' && this.findType(value.name) === 'uuid';
    const cutsText = sort === 'text' && type.includes('(');
    if (!isConstant && (changesSort || changesColumn || cutsText))
      this.fail(
        `The judge doesn't model the cast of \`${formatExpression(value)}\` to \`${type}\`, which changes how it compares. Leave the cast out.`,
      );
    if (type === 'date') return { value: truncateTime(value, SECONDS_PER_DAY), sort };
    const scale = findScale(type);
    // A parameter or an ID, or a formula of those, is taken to have the type that it is cast to.
    const mayHaveFraction = from
      ? from === 'fraction' || from === 'time'
      : value.kind === 'column' || 'left' in value;
    return {
      value:
        scale !== undefined && mayHaveFraction
          ? { kind: 'round', left: value, right: toNumber(scale) }
          : from && sort && from !== sort
            ? hideIndex(value)
            : value,
      sort: sort ?? from,
    };
  }

  /** Resolves values that SQL brings to one sort. */
  #resolveTogether(expressions: readonly Expression[], areNumbers = false) {
    const parts = expressions.map((one) => this.resolve(one));
    const sort =
      mergeSorts(parts.map((part) => part.sort)) ??
      (areNumbers && hasSqlMeaning(this.#design) ? 'number' : undefined);
    const quoted = parts.find(({ value }) => value.kind === 'literal' && NUMBER.test(`${value.value}`));
    if (!sort && quoted && hasSqlMeaning(this.#design) && parts.some(isOfUnknownSort))
      this.fail(
        `The judge can't tell whether \`${formatExpression(quoted.value)}\` is a number here. Leave out its quotes, or add \`::text\`.`,
      );
    return {
      values: parts.map(({ value }) => this.#convertConstant(value, sort)),
      sort: sort === 'integer' && parts.some(isOfUnknownSort) ? ('number' as const) : sort,
    };
  }

  resolve({ casts = [], ...expression }: Expression): SortedValue {
    return casts.reduce((value, type) => this.#cast(value, type), this.#resolveBody(expression));
  }

  #resolveBody(value: Expression): SortedValue {
    if (value.kind === 'name') return { value, sort: this.#names.get(value.name) };
    if (value.kind === 'column')
      return { value: omit(value, ['isQualified']), sort: findSort(this.findType(value.name)) };
    if (value.kind === 'now' || (value.kind === 'literal' && value.isDuration))
      return { value, sort: 'time' };
    if (value.kind === 'literal' && typeof value.value === 'number')
      return { value, sort: Number.isInteger(value.value) && !value.isDecimal ? 'integer' : 'fraction' };
    if (value.kind === 'literal' && (value.value === 'true' || value.value === 'false'))
      return { value, sort: 'boolean' };
    if (value.kind === 'hash')
      return { value: { ...value, inputs: value.inputs.map((input) => this.resolve(input).value) } };
    if (!('left' in value)) return { value };
    const { values, sort } = this.#resolveTogether([value.left, value.right], !isChoice(value));
    const [left = value.left, right = value.right] = values;
    if (value.kind === 'case')
      return { value: { ...value, condition: this.resolveCondition(value.condition), left, right }, sort };
    const divides = value.kind === '/' || value.kind === 'floor';
    if ((divides || value.kind === '%') && right.kind === 'literal' && right.value === 0)
      this.fail(`\`${formatExpression(value)}\` divides by zero.`);
    const isInteger = divides && hasSqlMeaning(this.#design) && (sort === 'integer' || sort === 'number');
    // Even for an integer, PostgreSQL's `floor` and `round` return a type that has fractions.
    const hasFractions = value.kind === 'floor' || value.kind === 'round' || (divides && !isInteger);
    return {
      value: { ...value, left, right, ...(isInteger && { isInteger }) },
      sort: hasFractions ? mergeSorts([sort, 'fraction']) : sort,
    };
  }

  resolveCondition(condition: Condition): Condition {
    if (condition.kind === 'found') return condition;
    if (condition.kind === 'null') return { ...condition, value: this.resolve(condition.value).value };
    if (condition.kind !== 'comparison')
      return { ...condition, operands: condition.operands.map((one) => this.resolveCondition(one)) };
    // `sql/check.ts` explains a value that stands alone as a condition, and isn't true or false.
    if ('isCondition' in condition.left) return { ...condition, left: this.resolve(condition.left).value };
    const [left = condition.left, ...right] = this.#resolveTogether(listOperands(condition)).values;
    return { ...condition, left, right };
  }

  resolveWhere<Part extends { readonly where?: Condition }>(part: Part): Part {
    return part.where ? { ...part, where: this.resolveCondition(part.where) } : part;
  }

  resolveAssignments(assignments: readonly Assignment[]): Assignment[] {
    return assignments.map(({ column, value: expression }) => {
      const type = this.findType(column);
      const resolved = this.resolve(expression);
      const value = this.#convertConstant(resolved.value, findSort(type));
      if (type === 'date' && listTerms([value]).some(({ kind }) => kind === 'now'))
        return { column, value: truncateTime(value, SECONDS_PER_DAY) };
      const scale = findScale(type);
      // The judge's time-ordered IDs have fractions, and any parameter or column may hold one.
      const isRounded =
        scale !== undefined &&
        resolved.sort !== 'integer' &&
        (resolved.sort === 'fraction' || !this.#hasTimeOrderedIds());
      return { column, value, ...(isRounded && { scale }) };
    });
  }

  #hasTimeOrderedIds(): boolean {
    return listIds(listStatements(this.#design).flatMap(listExpressions)).some(isTimeOrderedId);
  }

  resolveOutput(output: Output): { output: Output; sort?: Sort } {
    const { name, aggregate, column, ifNull } = output;
    const type = aggregate === 'count' ? 'bigint' : (this.findType(column) ?? '');
    const declared = findSort(output.type);
    if (findSort(type) === 'fraction' && (findScale(type) ?? Infinity) > (findScale(output.type) ?? Infinity))
      this.fail(
        `\`${name}\` is declared as \`${output.type}\`, which would round \`${column}\`. Give it the column's type, and use \`round\`.`,
      );
    // The sum of a `BIGINT` column is a `NUMERIC`.
    const sort = aggregate === 'sum' && /^big|^\w+8/.test(type) ? 'fraction' : findSort(type);
    if (ifNull === undefined) return { output, sort: isNumber(declared) ? declared : sort };
    const fallback = this.resolve({ kind: 'literal', value: ifNull });
    const value = this.#convertConstant(fallback.value, sort);
    return {
      output: { ...output, ifNull: value.kind === 'literal' ? (value.value ?? ifNull) : ifNull },
      sort: isNumber(declared) ? declared : sort && mergeSorts([sort, fallback.sort]),
    };
  }
}

/** PostgreSQL can't tell whether a bare column of `DO UPDATE` means the existing row or the proposed one. */
function assertIsUnambiguous(resolver: ValueResolver, insert: StatementOf<'insert'>): void {
  const { table, onConflict, conflictTarget, where } = insert;
  if (typeof onConflict !== 'object' || !conflictTarget) return;
  const values = [...(onConflict.set ?? []).map(({ value }) => value), ...listOperands(where)];
  for (const term of listTerms(values))
    if (term.kind === 'column' && !term.isQualified && resolver.findType(term.name))
      resolver.fail(
        `In \`DO UPDATE\`, \`${term.name}\` is ambiguous. Write \`${table}.${term.name}\` for the existing row, or \`EXCLUDED.${term.name}\` for the new one.`,
      );
}

/** Without `GROUP BY`, an aggregate makes one row, which has no columns. */
function assertIsOneRow(resolver: ValueResolver, { outputs, orderBy }: StatementOf<'select'>): void {
  const column = outputs.find(({ aggregate }) => !aggregate)?.column ?? orderBy?.column;
  if (column && outputs.some(({ aggregate }) => aggregate))
    resolver.fail(
      `A query that has an aggregate cannot also use \`${column}\`. For the row with the highest value, write \`ORDER BY … DESC LIMIT 1\`.`,
    );
}

/** Whether `INTO` keeps only the first of several rows that a query can find. */
function keepsFirstRow(table: Table, query: StatementOf<'select'>): boolean {
  if (
    query.needsOneRow ||
    query.isSubquery ||
    !query.outputs[0]?.isVariable ||
    query.outputs.some(({ aggregate }) => aggregate)
  )
    return false;
  const isLookup = (condition: Condition | undefined): boolean =>
    condition?.kind === 'comparison'
      ? !condition.isIn
      : condition?.kind !== 'or' && (condition?.kind !== 'and' || condition.operands.every(isLookup));
  return !(findStatementPath(table, query).isUnique && isLookup(query.where));
}

function resolveTableStatement(
  design: FlowDesign,
  resolver: ValueResolver,
  original: TableStatement,
): TableStatement {
  const table = findTable(design, original.table);
  const statement = resolver.resolveWhere(original);
  if (statement.verb === 'select' && hasSqlMeaning(design)) assertIsOneRow(resolver, statement);
  if (statement.verb === 'select')
    return table && keepsFirstRow(table, statement) ? { ...statement, limit: 1 } : statement;
  if (statement.verb === 'delete') return statement;
  const values = resolver.resolveAssignments(statement.values);
  if (statement.verb === 'update') return { ...statement, values };
  if (original.verb === 'insert' && (findStore(design, original.table)?.type ?? table?.store) === 'postgres')
    assertIsUnambiguous(resolver, original);
  const { onConflict, conflictTarget } = statement;
  const set = typeof onConflict === 'object' && onConflict.set;
  return {
    ...statement,
    values,
    ...(set && { onConflict: { set: resolver.resolveAssignments(set) } }),
    ...(typeof conflictTarget === 'object' &&
      'columns' in conflictTarget && { conflictTarget: resolver.resolveWhere(conflictTarget) }),
  };
}

/** @param names The sorts of the names that the flow knows, to which this adds the statement's results. */
function resolveStatement(
  design: FlowDesign,
  statement: Statement,
  names: Map<string, Sort | undefined>,
): Statement {
  const resolver = new ValueResolver(
    design,
    statement.line,
    'table' in statement ? statement.table : '',
    names,
  );
  const resolve = (value: Expression) => resolver.resolve(value).value;
  // A variable has one type, so it has fractions if any of its values does.
  const addName = (name: string, sort: Sort | undefined) =>
    names.set(name, isNumber(sort) ? mergeSorts([sort, names.get(name)].filter(isNumber)) : sort);
  if (isTableStatement(statement)) {
    const resolved = resolveTableStatement(design, resolver, statement);
    const results = statement.outputs.map((output) => resolver.resolveOutput(output));
    for (const { output, sort } of results) addName(output.name, sort);
    return { ...resolved, outputs: results.map(({ output }) => output) };
  }
  switch (statement.verb) {
    case 'compute': {
      const results = statement.results.map((result) => {
        const { value, type = '' } = result;
        return { ...result, ...resolver.resolve(isNumberType(type) ? addCast(value, type) : value) };
      });
      for (const { name, sort } of results) addName(name, sort);
      return { ...statement, results: results.map((result) => omit(result, ['sort'])) };
    }
    case 'if':
      return { ...statement, condition: resolver.resolveCondition(statement.condition) };
    case 'return':
      return { ...statement, values: statement.values.map(resolve) };
    case 'call':
      return statement.idempotencyKey
        ? { ...statement, idempotencyKey: statement.idempotencyKey.map(resolve) }
        : statement;
    case 'send':
    case 'wait':
      return statement.delay ? { ...statement, delay: resolve(statement.delay) } : statement;
    default:
      return statement;
  }
}

function resolveTable(design: FlowDesign, table: Table): Table {
  const resolver = new ValueResolver(design, table.line, table.name);
  const { checks, initialRows } = table;
  return {
    ...table,
    uniqueKeys: table.uniqueKeys.map((key) => resolver.resolveWhere(key)),
    indexes: table.indexes.map((index) => resolver.resolveWhere(index)),
    ...(checks && { checks: checks.map((check) => resolver.resolveCondition(check)) }),
    ...(initialRows && {
      initialRows: { ...initialRows, values: resolver.resolveAssignments(initialRows.values) },
    }),
  };
}

/**
 * @param design A design in which every insert has its defaults, and every bare word is known to be a name or a column.
 * @param errors A line that has a mistake adds to these, and is left as it was.
 */
export function applySqlMeaning(design: FlowDesign, errors: NotationSyntaxError[]): FlowDesign {
  // A message carries its sender's names, and with them their sorts.
  const sent = new Map<string, Sort | undefined>();
  function resolveFlow(flow: Flow): Flow {
    const names = new Map(flow.trigger.kind === 'message' ? sent : []);
    const resolveRows = <Rows extends { table: string; where?: Condition }>(rows: Rows): Rows => {
      for (const { name, type } of findTable(design, rows.table)?.columns ?? [])
        names.set(name, findSort(type));
      return (
        collectError(errors, () =>
          new ValueResolver(design, flow.line, rows.table, names).resolveWhere(rows),
        ) ?? rows
      );
    };
    const trigger = flow.trigger.kind === 'change' ? resolveRows(flow.trigger) : flow.trigger;
    const heading = {
      ...flow,
      trigger,
      ...(flow.forEachRow && { forEachRow: resolveRows(flow.forEachRow) }),
    };
    const [resolved = flow] = mapStatements({ ...design, flows: [heading] }, (statement) => {
      if (statement.verb === 'send') for (const [name, sort] of names) sent.set(name, sort);
      return collectError(errors, () => resolveStatement(design, statement, names)) ?? statement;
    }).flows;
    return resolved;
  }
  // Senders go first, wherever they are written.
  const isReceiver = ({ trigger }: Flow) => Number(trigger.kind === 'message');
  const flows = new Map(
    design.flows.toSorted((a, b) => isReceiver(a) - isReceiver(b)).map((flow) => [flow, resolveFlow(flow)]),
  );
  return {
    ...design,
    tables: design.tables.map((table) => collectError(errors, () => resolveTable(design, table)) ?? table),
    flows: design.flows.map((flow) => flows.get(flow) ?? flow),
  };
}
