/**
 * Finds operations on the wrong kind of value, such as `+` between lists, where the text alone shows them. It doesn't show
 * what a request or a message carries, so the interpreter reports the others, in the same words.
 */
import type { Brief } from '../problem/brief.ts';
import { formatExpression } from './format.ts';
import { COPY_NUMBER_COLUMN, findKnownNames, findTable, listColumns, listNewNames } from './names.ts';
import {
  flattenExpression,
  flattenStatements,
  isChoice,
  isTableStatement,
  listAssignments,
  listComparisons,
  listExpressions,
  listFlowConditions,
  listOperands,
} from './queries.ts';
import {
  type Condition,
  type Expression,
  type Flow,
  type FlowDesign,
  LEASES_TABLE,
  type NotationError,
  type Statement,
} from './syntax.ts';

/** Times and durations are numbers, `true` and `false` are text, and IDs and most of a problem's fields are opaque. */
export type ValueKind = 'a number' | 'text' | 'an opaque value' | 'a list';

export type NumberUse = Expression['kind'] | 'sum' | 'delay' | 'copies';

const LIST_ADVICE =
  'To get one value, select it with `sum`, `count`, `max` or `limit 1`, or go through the rows with a loop.';
const OPAQUE_ADVICE =
  'An ID, or a field for which the problem has no numbers, can only be compared with others like it.';
const JOIN_ADVICE =
  'To reply with several values or lists, write `return :a, :b`. A key can have several columns, as in `key (a, b)`.';

const NUMBER_USES: Partial<Record<NumberUse, { readonly need?: string; readonly advice?: string }>> = {
  '+': { need: '`+` only adds numbers', advice: JOIN_ADVICE },
  '%': {
    advice:
      'To spread a hot row or partition, end its table with `split 16 ways`. That also shards its indexes, so a shard column can hold a constant.',
  },
  min: { need: '`min` needs single values' },
  max: { need: '`max` needs single values' },
  sum: { need: '`sum` only adds numbers', advice: 'To count rows, write `count(*)`.' },
  delay: { need: 'a delay needs a duration, such as `5 s`, or a number of seconds' },
  copies: { need: '`starts with` needs a number of rows' },
};

export function describeWrongKind(use: NumberUse, operand: Expression, kind: ValueKind): string {
  const { need = 'arithmetic needs numbers, times or durations', advice } = NUMBER_USES[use] ?? {};
  return [
    `\`${formatExpression(operand)}\` is ${kind}, but ${need}.`,
    kind === 'an opaque value' && OPAQUE_ADVICE,
    advice,
    kind === 'a list' && LIST_ADVICE,
  ]
    .filter(Boolean)
    .join(' ');
}

/** @param operands They have a number among them, and a value of the other kind. */
export const describeMixedKinds = (operands: readonly Expression[], other: ValueKind): string =>
  `Comparing ${operands.map((one) => `\`${formatExpression(one)}\``).join(' with ')} mixes a number and ${other}. ${other === 'an opaque value' ? OPAQUE_ADVICE : 'Use values of one kind, and `null` for one that is missing.'}`;

/** It is undefined for a value that is always null. */
type Inferred = ValueKind | 'unknown' | undefined;

const merge = (a: Inferred, b: Inferred): Inferred => (a && b && a !== b ? 'unknown' : (a ?? b));

/** An editor reads a design on every change, so a longer chain of copies than this is left to the interpreter. */
const MAX_ROUNDS = 10;

/** Where an expression finds its names and its columns. */
interface Place {
  readonly flow?: Flow;
  readonly table?: string;
}

const getPlace = (flow: Flow, statement: Statement): Place => ({
  flow,
  table: isTableStatement(statement) ? statement.table : undefined,
});

/** A column, or a flow's name, has a kind only if everything that sets it agrees, so no path is blamed for another. */
class KindChecker {
  readonly #brief: Brief;
  readonly #design: FlowDesign;
  readonly #kinds = new Map<string, Inferred>();
  readonly #sources: { readonly key: string; infer(): Inferred }[] = [];

  constructor(brief: Brief, design: FlowDesign) {
    this.#brief = brief;
    this.#design = design;
    for (const { name: table, initialRows, loadedFrom } of design.tables) {
      for (const { column, value } of initialRows?.values ?? [])
        this.#addSource('column', column, { table }, () => this.#infer(value, {}));
      if (initialRows?.copies) this.#addSource('column', COPY_NUMBER_COLUMN, { table }, () => 'a number');
      for (const column of loadedFrom ? listColumns(design, loadedFrom) : [])
        this.#addSource('column', column, { table }, () => this.#inferColumn(column, loadedFrom));
    }
    this.#addSource('column', 'name', { table: LEASES_TABLE }, () => 'unknown');
    this.#addSource('column', 'token', { table: LEASES_TABLE }, () => 'a number');
    for (const [flow, names] of findKnownNames(brief, design).fromTrigger) this.#addFlow(flow, names);
    for (let round = 0, hasChanged = true; hasChanged; round++) {
      hasChanged = false;
      for (const { key, infer } of this.#sources) {
        const kind = round < MAX_ROUNDS ? merge(this.#kinds.get(key), infer()) : 'unknown';
        hasChanged ||= kind !== this.#kinds.get(key);
        this.#kinds.set(key, kind);
      }
    }
  }

  #getKey(kind: 'name' | 'column', name: string, { flow, table = '' }: Place): string {
    return kind === 'name' ? `${flow?.line}:${name}` : `${findTable(this.#design, table)?.name}.${name}`;
  }

  #addSource(kind: 'name' | 'column', name: string, place: Place, infer: () => Inferred): void {
    this.#sources.push({ key: this.#getKey(kind, name, place), infer });
  }

  #addFlow(flow: Flow, triggerNames: ReadonlySet<string>): void {
    const { trigger, forEachRow } = flow;
    const addName = (name: string, infer: () => Inferred) => this.#addSource('name', name, { flow }, infer);
    for (const name of triggerNames)
      addName(name, () =>
        trigger.kind === 'change' && name !== 'offset' ? this.#inferColumn(name, trigger.table) : 'unknown',
      );
    for (const name of forEachRow ? listColumns(this.#design, forEachRow.table) : [])
      addName(name, () => this.#inferColumn(name, forEachRow?.table));
    if (flow.lease) addName('token', () => 'a number');
    const statements = flattenStatements(flow.statements);
    for (const [index, statement] of statements.entries()) {
      const place = getPlace(flow, statement);
      for (const { column, value } of listAssignments(statement))
        this.#addSource('column', column, place, () => this.#infer(value, place));
      if (statement.verb === 'compute')
        for (const { name, value } of statement.results) addName(name, () => this.#infer(value, place));
      else if (isTableStatement(statement)) {
        // Without a `limit`, the design may know that only one row can match.
        const isPage =
          'limit' in statement && (statement.limit ?? 1) > 1 && statements[index + 1]?.verb !== 'loop';
        for (const { name, column, aggregate, isVariable, ifNull = null } of statement.outputs) {
          addName(name, () => this.#infer({ kind: 'literal', value: ifNull }, place));
          if (!column || aggregate === 'count' || aggregate === 'sum') addName(name, () => 'a number');
          else if (isPage && !aggregate && !isVariable) addName(name, () => 'a list');
          else addName(name, () => this.#inferColumn(column, place.table));
        }
      } else for (const name of listNewNames(this.#brief, statement)) addName(name, () => 'unknown');
    }
  }

  #inferColumn(name: string, table: string | undefined): Inferred {
    const kind = this.#kinds.get(this.#getKey('column', name, { table }));
    // A list in a key becomes a row for each of its values.
    return kind === 'a list' ? 'unknown' : kind;
  }

  #infer(value: Expression, place: Place): Inferred {
    switch (value.kind) {
      case 'name':
        return place.flow ? this.#kinds.get(this.#getKey('name', value.name, place)) : 'unknown';
      case 'column':
        return this.#inferColumn(value.name, place.table);
      case 'literal':
        return value.value === null ? undefined : typeof value.value === 'number' ? 'a number' : 'text';
      case 'uuid':
      case 'random':
      case 'hash':
        return 'an opaque value';
      default:
        return 'left' in value && isChoice(value)
          ? merge(this.#infer(value.left, place), this.#infer(value.right, place))
          : 'a number';
    }
  }

  *#checkNumber(use: NumberUse, operand: Expression, place: Place): Generator<string> {
    const kind = this.#infer(operand, place);
    if (kind && kind !== 'unknown' && kind !== 'a number') yield describeWrongKind(use, operand, kind);
  }

  /** A real ID can be a number, so it may be tested for equality with one. */
  *#checkComparable(operands: readonly Expression[], isOrdered: boolean, place: Place): Generator<string> {
    const kinds = operands.map((one) => this.#infer(one, place));
    if (!kinds.includes('a number')) return;
    for (const kind of kinds)
      if (kind === 'text' || (kind === 'an opaque value' && isOrdered))
        yield describeMixedKinds(operands, kind);
  }

  *#checkValues(values: readonly Expression[], place: Place): Generator<string> {
    for (const part of values.flatMap(flattenExpression)) {
      if (!('left' in part) || part.kind === 'case' || part.kind === 'coalesce') continue;
      const operands = [part.left, part.right];
      if (isChoice(part)) yield* this.#checkComparable(operands, true, place);
      for (const operand of operands)
        if (!isChoice(part) || this.#infer(operand, place) === 'a list')
          yield* this.#checkNumber(part.kind, operand, place);
    }
  }

  *checkCondition(condition: Condition | undefined, place: Place): Generator<string> {
    yield* this.#checkValues(listOperands(condition), place);
    for (const { left, operator, right } of listComparisons(condition))
      for (const other of right)
        yield* this.#checkComparable([left, other], operator !== '=' && operator !== '!=', place);
  }

  *checkStatement(statement: Statement, place: Place): Generator<string> {
    yield* this.#checkValues(listExpressions(statement), place);
    if ('delay' in statement && statement.delay) yield* this.#checkNumber('delay', statement.delay, place);
    for (const { aggregate, column } of isTableStatement(statement) ? statement.outputs : [])
      if (aggregate === 'sum' && column)
        yield* this.#checkNumber('sum', { kind: 'column', name: column }, place);
  }
}

/** Returns the first such mistake of each line, in a design whose references are all right. */
export function checkKinds(brief: Brief, design: FlowDesign): NotationError[] {
  const checker = new KindChecker(brief, design);
  const errors = new Map<number, NotationError>();
  const report = (line: number, [message]: Iterable<string>) => {
    if (message && !errors.has(line)) errors.set(line, { line, message });
  };
  for (const flow of design.flows) {
    for (const statement of flattenStatements(flow.statements))
      report(statement.line, checker.checkStatement(statement, getPlace(flow, statement)));
    for (const { table, where, line } of listFlowConditions(flow))
      report(line, checker.checkCondition(where, { flow, table }));
  }
  return [...errors.values()];
}
