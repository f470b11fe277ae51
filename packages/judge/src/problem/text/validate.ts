/** Finds the mistakes that the grammar can't, and what an author has probably forgotten. */
import { findClosestMatch, joinWithOr } from '@quorum/util';
import { difference, round, sum, uniq } from 'es-toolkit';
import { FAILED_STATUS, RETRY_STATUS } from '../../notation/syntax.ts';
import { START_TIME } from '../specification.ts';
import { listReplyColumns, MAX_EXAMPLES, type ProblemModel } from './model.ts';
import { SUCCEEDS } from './scenarios.ts';
import {
  type Bodies,
  type Check,
  type Declaration,
  type Expression,
  getPlaceholderName,
  NUMBER,
  type Position,
  type ProblemMessage,
  ProblemTextError,
  type Query,
  REPLY,
  REPLY_TABLE,
  REPLY_TIME,
  TIME,
} from './syntax.ts';

/** The scenarios grow with the square of the operations, and every rule is checked in all of them. */
const MAX_COUNTS: Partial<Record<keyof Bodies, number>> = {
  operation: 12,
  call: 12,
  data: 8,
  view: 16,
  rule: 24,
  load: 16,
  scenario: 24,
};
const MAX_FIELDS = 30;
const MAX_DATA_ROWS = 100;
const MAX_WRITTEN_REQUESTS = 100;

function fail(at: Position, message: string): never {
  throw new ProblemTextError(message, at);
}

function assertKnown(name: string, known: readonly string[], at: Position, complaint: string): void {
  if (known.includes(name)) return;
  const closest = findClosestMatch(name, [...known]);
  const options = known.length > 0 ? ` Use ${joinWithOr(uniq(known).map((one) => `\`${one}\``))}.` : '';
  fail(at, `${complaint} \`${name}\`.${closest ? ` Did you mean \`${closest}\`?` : options}`);
}

/** Checks what everything else relies on: that the problem is small enough, and that nothing is defined by itself. */
export function validateStructure(model: ProblemModel): void {
  for (const [kind, most] of Object.entries(MAX_COUNTS)) {
    const excess = model.declarations.filter((one) => one.kind === kind)[most];
    if (excess) fail(excess.at, `A problem can have at most ${most} ${kind} declarations. Split it in two.`);
  }
  const { at = { line: 1, column: 1 } } = model.declarations[0] ?? {};
  if (model.fieldNames.length > MAX_FIELDS) fail(at, `A problem can have at most ${MAX_FIELDS} fields.`);
  if (model.operations.size === 0)
    fail(at, 'A problem needs an operation, such as `operation save (user, item)`.');
  if (model.rules.length + model.list('load').length === 0)
    fail(at, 'There is nothing to judge yet. Add a rule, or a load such as `load 100/s of save`.');
  const tables = model.listTables();
  for (const table of tables) {
    const repeated = 'fields' in table && table.fields.find((one, index, all) => all.indexOf(one) < index);
    if (repeated) fail(table.at, `\`${table.name}\` has the field \`${repeated}\` twice.`);
    if (tables.find(({ name }) => name === table.name) !== table)
      fail(table.at, `\`${table.name}\` is the name of two tables. Rename one.`);
  }
  const [, another] = model.list('schedule');
  if (another) fail(another.at, 'A problem can have only one schedule.');
  for (const { name, at, queries } of model.views.values())
    if (model.listNodes(queries).some((node) => !('kind' in node) && node.table === name))
      fail(at, `The view \`${name}\` is defined by itself.`);
  for (const { name, at, predecessor } of model.operations.values()) {
    const earlier = new Set([predecessor]);
    for (const one of earlier) earlier.add(model.operations.get(one ?? '')?.predecessor);
    if (earlier.has(name)) fail(at, `\`${name}\` comes only after itself, so it could never be sent.`);
  }
}

/** The rows that enclose an expression, innermost first. */
type Scope = readonly (Pick<Query, 'table' | 'alias'> & {
  readonly columns: readonly string[];
  readonly canAggregate?: boolean;
  /** Everything that the check sees came before this row. */
  readonly isLatest?: boolean;
})[];

type ValueType = 'condition' | 'number' | 'text' | 'any';

const UNORDERED_CALLS =
  'Calls have no order or age here. Compare their `time`, or to say that one comes first, check it in a `for each` of the other.';

class QueryValidator {
  readonly #model: ProblemModel;

  constructor(model: ProblemModel) {
    this.#model = model;
  }

  validateCheck(check: Check): void {
    const { subject, condition, afterSeconds = Infinity } = check;
    const model = this.#model;
    const isImmediate = model.isImmediate(check);
    const scope = this.validateQuery(subject, [], isImmediate);
    this.validateCondition(condition, scope);
    for (const part of [...(check.expected ?? []), ...(check.but ?? [])])
      if (typeof part !== 'string') this.#getValueType(part, scope);
    if (model.isRead(subject.table) && afterSeconds < Infinity)
      fail(subject.at, 'A reply doesn’t change with time. For a stale read, write `allowing 5 s of lag`.');
    const { schedule } = model;
    const waits = [check.afterSeconds, ...[check, ...model.listQueries(check)].map((one) => one.lagSeconds)];
    if (schedule && waits.includes(Infinity))
      fail(
        subject.at,
        `The work of \`${schedule.name}\` never finishes, so this needs a time, as in \`within 1 min\`.`,
      );
    if (schedule && isImmediate && model.listSources(subject.table).includes(schedule.name))
      fail(
        subject.at,
        'Nothing has been done for a run when it comes due. Add a time, as in `within 1 min`.',
      );
    if (isImmediate && model.listSources(subject.table).every((source) => model.data.has(source)))
      fail(subject.at, 'Nothing happens before existing data, so check it `in the end`.');
  }

  validateQuery(query: Query, outer: Scope, isLatest = false): Scope {
    const model = this.#model;
    const { table, at, relation, refusal, sameFields, groupBy = [], where, having, order } = query;
    const tables = model.listTables().map(({ name }) => name);
    if (table !== REPLY_TABLE) assertKnown(table, tables, at, 'There is no operation, call, data or view');
    const hasOutcomes =
      model.operations.has(table) || model.calls.has(table) || table === model.schedule?.name;
    if (query.outcome !== 'successful' && !hasOutcomes)
      fail(at, `Only an operation or a call can be ${query.outcome}.`);
    if (refusal)
      assertKnown(refusal, model.operations.get(table)?.refusals ?? [], at, `\`${table}\` has no refusal`);
    const [anchor] = outer;
    if (!anchor && (relation || sameFields.length > 0))
      fail(at, `\`${relation ?? 'with the same'}\` compares with an enclosing row, and there is none here.`);
    const columns = table === REPLY_TABLE ? this.#listReplyColumns(query, outer) : model.listColumns(table);
    for (const field of [...sameFields, ...groupBy])
      assertKnown(field, columns, at, `\`${table}\` has no field`);
    for (const name of sameFields) this.#findOwner({ kind: 'column', name, at }, outer);

    if (relation === 'later' && anchor?.isLatest)
      fail(at, 'This check sees only what came before its row. Add `, in the end` to see what comes later.');
    const comparesOrder = relation && relation !== 'other' && !anchor?.isLatest;
    const needsOrder = comparesOrder || query.windowSeconds || (order && !order.by);
    if (needsOrder && model.hasCalls(table)) fail(at, UNORDERED_CALLS);

    const row = { table, alias: query.alias, columns, isLatest };
    if (where) this.validateCondition(where, [row, ...outer]);
    const scope = [{ ...row, canAggregate: groupBy.length > 0 }, ...outer];
    if (having) this.validateCondition(having, scope);
    if (order?.by) this.#getValueType(order.by, scope);
    return scope;
  }

  #listReplyColumns({ at, relation, windowSeconds, lagSeconds }: Query, scope: Scope): string[] {
    const model = this.#model;
    const { table = '' } = scope.find(({ columns }) => columns.includes(REPLY)) ?? {};
    const columns = model.listSources(table).flatMap((one) => listReplyColumns(model.operations.get(one)));
    if (columns.length === 0)
      fail(at, '`the reply` needs an enclosing row of an operation that returns a field.');
    if (relation ?? windowSeconds ?? lagSeconds) fail(at, 'The rows of `the reply` all come at once.');
    return columns;
  }

  validateCondition(expression: Expression, scope: Scope): void {
    if (this.#getType(expression, scope) !== 'condition')
      fail(expression.at, 'This must be a condition, such as `exists (…)` or a comparison.');
  }

  #findOwner({ name, table, isOutermost, at }: Extract<Expression, { kind: 'column' }>, scope: Scope) {
    const getName = (row: Scope[number]) => row.alias ?? row.table;
    if (table) assertKnown(table, scope.map(getName), at, 'No enclosing row is from');
    const named = scope.filter((row) => getName(row) === table).slice(0, 1);
    const candidates = isOutermost ? scope.slice(-1) : table ? named : scope;
    const known = candidates.flatMap(({ columns }) => columns);
    if (name === REPLY && !known.includes(name))
      fail(at, 'Only an operation with `returns` has a `reply`. For a refusal, write `refused with`.');
    assertKnown(name, known, at, `\`${candidates[0]?.table}\` has no field`);
    return candidates.find(({ columns }) => columns.includes(name));
  }

  #getValueType(expression: Expression, scope: Scope): ValueType {
    const type = this.#getType(expression, scope);
    return type === 'condition' ? fail(expression.at, 'This must be a value, not a condition.') : type;
  }

  #requireNumber(expression: Expression, scope: Scope): 'number' {
    if (this.#getValueType(expression, scope) !== 'text') return 'number';
    const column = this.#model.listNodes([expression]).find((one) => 'kind' in one && one.kind === 'column');
    const advice = column ? ` Give it values, as in \`field ${column.name}: tested with 1 or 2\`.` : '';
    return fail(expression.at, `This must be a number.${advice}`);
  }

  #validateComparison(left: Expression, right: Expression, scope: Scope): void {
    const types = [left, right].map((side) => this.#getValueType(side, scope));
    if (types.includes('number')) this.#requireNumber(types[0] === 'text' ? left : right, scope);
    if (left.kind !== 'column') return;
    const isSame = right.kind === 'column' && right.name === left.name;
    if (isSame && this.#findOwner(left, scope) === this.#findOwner(right, scope))
      fail(
        left.at,
        `This compares \`${left.name}\` with itself. Write \`this ${left.name}\` for the outermost row’s, or name a table with \`as\`.`,
      );
    if (right.kind === 'literal' && typeof right.value === 'string' && left.name !== REPLY)
      if (!this.#model.listExamples(left.name).includes(right.value))
        fail(right.at, `No scenario has this value. Add it to \`field ${left.name}: tested with …\`.`);
  }

  #getType(expression: Expression, scope: Scope): ValueType {
    switch (expression.kind) {
      case 'true':
        return 'condition';
      case 'literal':
        if (typeof expression.value === 'object') return 'any';
        return typeof expression.value === 'number' ? 'number' : 'text';
      case 'column':
        this.#findOwner(expression, scope);
        if (difference([NUMBER, TIME, REPLY_TIME], this.#model.fieldNames).includes(expression.name))
          return 'number';
        return expression.name === REPLY ? 'any' : this.#model.isNumeric(expression.name) ? 'number' : 'text';
      case 'not':
        this.validateCondition(expression.operand, scope);
        return 'condition';
      case 'and':
      case 'or':
        for (const side of [expression.left, expression.right]) this.validateCondition(side, scope);
        return 'condition';
      case 'exists':
        this.validateQuery(expression.query, scope);
        return 'condition';
      case 'every':
        this.validateCondition(expression.output, this.validateQuery(expression.query, scope));
        return 'condition';
      case 'select':
        return this.#getValueType(
          expression.output,
          this.validateQuery(expression.query, scope).map((row) => ({ ...row, canAggregate: true })),
        );
      case 'aggregate': {
        const { name, operand, at } = expression;
        if (!scope[0]?.canAggregate) fail(at, `Use \`${name}\` in a query: \`(select ${name}(…) from …)\`.`);
        if (name === 'last' && this.#model.hasCalls(scope[0].table)) fail(at, UNORDERED_CALLS);
        if (operand && name === 'sum') return this.#requireNumber(operand, scope);
        const type = operand && this.#getValueType(operand, scope);
        return name === 'count' || !type ? 'number' : type;
      }
      case 'floor':
        return this.#requireNumber(expression.operand, scope);
      case 'coalesce':
        this.#getValueType(expression.right, scope);
        return this.#getValueType(expression.left, scope);
      case '+':
      case '-':
      case '*':
      case '/':
        this.#requireNumber(expression.left, scope);
        return this.#requireNumber(expression.right, scope);
      default:
        this.#validateComparison(expression.left, expression.right, scope);
        return 'condition';
    }
  }
}

/** The words that a design or a rule already uses for something else. */
const RESERVED = {
  field: [REPLY, 'now', 'null', 'found', 'offset'],
  operation: ['change', 'message', 'conflict'],
  refusal: ['ok', RETRY_STATUS, FAILED_STATUS],
};

function assertNotReserved(kind: keyof typeof RESERVED, names: readonly string[], at: Position): void {
  const name = names.find((one) => RESERVED[kind].includes(one));
  if (name) fail(at, `\`${name}\` is reserved. Choose another name for the ${kind}.`);
}

function validateExamples(model: ProblemModel, fields: readonly string[], at: Position): void {
  for (const field of fields) {
    const [set, another] = model.exampleSets.filter((one) => one.fields.includes(field));
    if (another)
      fail(
        at,
        `\`${field}\` gets its values twice. Use one \`tested with\`, \`same values as\` or \`examples\`.`,
      );
    if (set && set.rows.length > MAX_EXAMPLES) fail(at, `A field can have at most ${MAX_EXAMPLES} examples.`);
    if (uniq(model.listExamples(field).map((value) => typeof value)).length > 1)
      fail(at, `The values of \`${field}\` must be all numbers or all text.`);
  }
}

function validateClockField(model: ProblemModel, { name, at, examples }: Declaration<'field'>): void {
  if (String(examples) !== '1')
    fail(at, `\`${name}\` gets its values from the clock. Remove \`tested with\`.`);
  // A retry or a row of data would have to keep an earlier value.
  if (model.listDependencies().some(({ key, fields }) => [...key, ...fields].includes(name)))
    fail(
      at,
      `\`${name}\` changes with the clock, so it can’t belong to data, to another field or to an operation that is \`identified by\` something.`,
    );
}

function validateSchedule(model: ProblemModel, schedule: Declaration<'schedule'>): void {
  const { name, at, operation, startField, timeField } = schedule;
  const { fields = [], identifier } = model.operations.get(operation) ?? {};
  assertKnown(startField, fields, at, `\`${operation}\` has no field`);
  assertNotReserved('field', [timeField], at);
  if (fields.includes(timeField) || model.listExamples(timeField).length > 0)
    fail(
      at,
      `\`${timeField}\` gets its values from the schedule. Choose a field that \`${operation}\` doesn’t have, and that is not \`tested with\` anything.`,
    );
  if (!identifier || identifier.includes(startField))
    fail(
      at,
      `\`${operation}\` must be \`identified by\` something other than \`${startField}\`, so that a retry asks for the same runs.`,
    );
  const starts = model.listExamples(startField);
  if (starts.length === 0 || !starts.every((start) => typeof start === 'number' && start >= START_TIME))
    fail(at, `The first run needs times, as in \`field ${startField}: tested with now or now + 10 min\`.`);
  if (
    model.rules.length > 0 &&
    !model.checks.some(({ subject }) => model.listSources(subject.table).includes(name))
  )
    fail(at, `No check says when a run is late. Add one such as \`for each ${name}, within 1 min: …\`.`);
}

/** @throws ProblemTextError at the declaration's first mistake. */
export function validateDeclaration(model: ProblemModel, declaration: Declaration): void {
  const { at, name } = declaration;
  const known = {
    field: model.fieldNames,
    operation: [...model.operations.keys()],
    call: [...model.calls.keys()],
    data: [...model.data.keys()],
    party: model.list('call').flatMap(({ party }) => party ?? []),
  };
  for (const { kind, name, at } of declaration.references) {
    const complaint = kind === 'field' ? 'No operation, call or data has the field' : `There is no ${kind}`;
    assertKnown(name, known[kind], at, complaint);
  }
  if (declaration.references.filter(({ kind }) => kind === 'operation').length > MAX_WRITTEN_REQUESTS)
    fail(at, `A scenario or a load can list at most ${MAX_WRITTEN_REQUESTS} requests.`);
  const validator = new QueryValidator(model);
  switch (declaration.kind) {
    case 'operation':
    case 'data':
      assertNotReserved('field', declaration.fields, at);
      for (const field of declaration.identifier ?? [])
        assertKnown(field, declaration.fields, at, `\`${name}\` has no field`);
      if (declaration.kind === 'data') {
        if ((declaration.rows?.length ?? 0) > MAX_DATA_ROWS)
          fail(at, `Data can be tested with at most ${MAX_DATA_ROWS} rows.`);
        break;
      }
      assertNotReserved('operation', [name], at);
      if (declaration.sendingCondition)
        validator.validateCondition(declaration.sendingCondition, [
          { table: name, columns: declaration.fields, isLatest: true },
        ]);
      assertNotReserved('refusal', declaration.refusals ?? [], at);
      if (declaration.gives && (!declaration.result || (declaration.returns && !declaration.hasNumber)))
        fail(at, '`gives` needs `returns a value`, `returns a number` or `returns … and a number`.');
      break;
    case 'call':
      assertNotReserved('field', declaration.fields, at);
      for (const condition of [declaration.refusedIf, declaration.ignoredIf].filter((one) => !!one)) {
        validator.validateCondition(condition, [
          { table: name, columns: declaration.fields, isLatest: true },
        ]);
        for (const node of model.listNodes([condition]))
          if (!('kind' in node) && !model.calls.has(node.table) && !model.views.has(node.table))
            fail(node.at, 'A third party knows only of calls.');
      }
      break;
    case 'field':
      if (declaration.sameValuesAs === name) fail(at, '`same values as` needs another field.');
      if (round(sum(Object.values(declaration.shares ?? {})), 9) > 1)
        fail(at, `The shares of \`${name}\` add up to more than 100%.`);
      validateExamples(model, [name, declaration.sameValuesAs ?? name], at);
      if (declaration.periodSeconds) validateClockField(model, declaration);
      break;
    case 'examples':
      validateExamples(model, declaration.fields, at);
      break;
    case 'let':
      if ([...model.fieldNames, REPLY].includes(name))
        fail(at, `\`${name}\` is a field. Give the formula another name.`);
      break;
    case 'describe': {
      assertKnown(name, [...known.operation, ...model.data.keys()], at, 'There is no operation or data');
      const { fields = [] } = model.operations.get(name) ?? model.data.get(name) ?? {};
      for (const part of declaration.template)
        if (typeof part !== 'string')
          assertKnown(getPlaceholderName(part), fields, part.at, `\`${name}\` has no field`);
      break;
    }
    case 'schedule':
      validateSchedule(model, declaration);
      break;
    case 'view':
      for (const query of declaration.queries) validator.validateQuery(query, []);
      break;
    case 'rule':
      if (name === SUCCEEDS) fail(at, 'Every problem has this rule already. Choose another sentence.');
      for (const check of declaration.checks) validator.validateCheck(check);
      break;
  }
}

/** Lists what is valid, but leaves a part of the problem unjudged or impossible. */
export function* listWarnings(model: ProblemModel): Generator<ProblemMessage> {
  const loads = model.list('load');
  for (const { name, at } of model.operations.values())
    if (loads.length > 0 && !loads.some(({ requests }) => requests.some((one) => one.operation === name)))
      yield { ...at, message: `No load sends \`${name}\`, so its capacity and latency are not checked.` };
  if (model.rules.length === 0) return;

  const queries = uniq(model.checks.flatMap((check) => model.listQueries(check)));
  for (const { name, at } of [...model.operations.values(), ...model.calls.values()])
    if (
      name !== model.schedule?.operation &&
      !queries.some(({ table }) => table === name || model.operations.get(table)?.predecessor === name)
    )
      yield { ...at, message: `No rule mentions \`${name}\`, so nothing checks what it does.` };
  for (const { name, at, refusals = [] } of model.operations.values()) {
    const allowed = model.checks.flatMap(({ subject }) =>
      subject.table === name && subject.outcome === 'refused' ? (subject.refusal ?? refusals) : [],
    );
    for (const refusal of difference(refusals, allowed))
      yield {
        ...at,
        message: `No check says when \`${refusal}\` is right, so it never is. Add \`for each ${name} refused with ${refusal}: …\`.`,
      };
  }
  for (const { table, outcome, at } of queries) {
    const call = model.calls.get(table);
    if (
      outcome === 'refused' &&
      !(call?.canBeRefused ?? call?.refusedIf ?? model.operations.get(table)?.refusals)
    )
      yield { ...at, message: `\`${table}\` is never refused, so this applies to nothing.` };
  }
}
