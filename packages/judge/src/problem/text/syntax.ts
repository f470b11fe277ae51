/** The parsed form of a problem's text. `docs/reference/problem-format.md` says what each part means. */
import type {
  CallSpecification,
  Fields,
  OperationSpecification,
  Rule,
  Specification,
  Traffic,
  Value,
} from '../specification.ts';

/** A place in the text. Both numbers start at 1. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

export interface ProblemMessage extends Position {
  /** Complete sentences, with inline code in backticks. */
  readonly message: string;
}

export class ProblemTextError extends Error {
  readonly at: Position;

  constructor(message: string, at: Position) {
    super(message);
    this.at = at;
  }
}

/** The column that has what an operation returned. */
export const REPLY = 'reply';

/** The table that has a row for each item of the nearest enclosing reply. No declared table can have this name. */
export const REPLY_TABLE = 'the reply';

/** The column of that table that has the numbers which belong to no field. */
export const NUMBER = 'number';

/** The column that has when a request was sent or a call began, unless a field has this name. */
export const TIME = 'time';

/** The column that has when a request got its reply, unless a field has this name. */
export const REPLY_TIME = 'reply_time';

/** The `reply_time` of a request that has had no reply. It is finite, so that a rule can calculate with it. */
export const NO_REPLY_TIME = 1e12;

export const AGGREGATES = ['count', 'sum', 'min', 'max', 'last'] as const;
export const COMPARISONS = ['=', '!=', '<', '<=', '>', '>=', 'in', 'contains'] as const;
export type Comparison = (typeof COMPARISONS)[number];

export type Expression = { readonly at: Position; readonly formula?: string } & (
  | { readonly kind: 'literal'; readonly value: Value }
  | { readonly kind: 'true' }
  /** `this name` belongs to the outermost row, `table.name` to the nearest of that table, and any other to the nearest that has it. */
  | { readonly kind: 'column'; readonly name: string; readonly table?: string; readonly isOutermost?: true }
  | { readonly kind: 'not'; readonly operand: Expression }
  | { readonly kind: 'floor'; readonly operand: Expression }
  | {
      readonly kind: Comparison | 'and' | 'or' | '+' | '-' | '*' | '/' | 'coalesce';
      readonly left: Expression;
      readonly right: Expression;
    }
  | {
      readonly kind: 'aggregate';
      readonly name: (typeof AGGREGATES)[number];
      readonly operand?: Expression;
      readonly isDistinct: boolean;
    }
  | { readonly kind: 'every'; readonly query: Query; readonly output: Expression }
  | { readonly kind: 'exists'; readonly query: Query }
  | {
      readonly kind: 'select';
      readonly output: Expression;
      readonly isDistinct: boolean;
      readonly query: Query;
    }
);

export interface Query {
  readonly at: Position;
  readonly table: string;
  readonly alias?: string;
  /** `attempted` selects the rows of every outcome. `acknowledged` leaves out a success that got no reply. */
  readonly outcome: 'successful' | 'acknowledged' | 'refused' | 'attempted';
  readonly refusal?: string;
  readonly relation?: 'other' | 'earlier' | 'later' | 'processed';
  readonly sameFields: readonly string[];
  readonly windowSeconds?: number;
  readonly where?: Expression;
  /** The condition as it was written. */
  readonly whereText?: string;
  readonly groupBy?: readonly string[];
  readonly having?: Expression;
  /** Without `by`, this is the order in which the rows took effect. */
  readonly order?: { readonly by?: Expression; readonly isDescending: boolean };
  readonly limit?: number;
  /** Any lag is `Infinity`. */
  readonly lagSeconds?: number;
}

/** A sentence in which each `{name}` has been read as a field or a formula. */
export type Template = readonly (string | Expression)[];

export const getPlaceholderName = (part: Expression): string =>
  part.formula ?? ('name' in part ? part.name : '');

export interface Check {
  readonly subject: Query;
  /** How long after its row the check is made. It is `Infinity` for one in the end, and absent for one that is made at once. */
  readonly afterSeconds?: number;
  readonly lagSeconds?: number;
  readonly condition: Expression;
  /** What a rejection says was expected. */
  readonly expected?: Template;
  /** The clause that says what was wrong with the row, in place of one that is generated from the condition. */
  readonly but?: Template;
}

/** A name that a declaration uses, and that must be declared somewhere. */
export interface Reference {
  readonly kind: 'field' | 'operation' | 'call' | 'party' | 'data';
  readonly name: string;
  readonly at: Position;
}

export interface RequestText {
  readonly operation: string;
  readonly fields: Fields;
}

/** A line of a scenario that the author wrote. Several senders run at the same time. */
type StoryLine =
  | { readonly waitSeconds: number }
  | {
      readonly senders: readonly { readonly client: 'A' | 'B' | 'C'; readonly requests: RequestText[] }[];
      /** A repeat of a line has new identifiers. A counterexample shows only the last. */
      readonly repeat?: 'omitted' | 'last';
    };

/** Further rows of existing data, which have these values, and made-up ones for their other fields. */
export interface ExtraRows {
  readonly table: string;
  readonly count: number;
  readonly fields: Fields;
}

/** `a record of each OPERATION keeps its FIELD`. */
export interface RecordsText {
  readonly operation: string;
  readonly field: string;
}

type Mutable<Part> = { -readonly [Key in keyof Part]: Part[Key] };

/** What each kind of declaration says. */
export interface Bodies {
  problem: { title: string };
  field: Mutable<Specification['fields'][string]> & {
    examples?: Value[];
    owners: string[];
    /** No write has one of its values long after the first, as with the date. */
    isPeriod?: boolean;
    sameValuesAs?: string;
  };
  examples: { fields: string[]; rows: Fields[] };
  data: { description?: string; fields: string[]; identifier: string[]; rows?: Fields[] };
  operation: Mutable<OperationSpecification> & {
    identifier?: readonly string[];
    predecessor?: string;
    /** The fields to which it gives another value than the data or its predecessor has. */
    changedFields?: string[];
    /** What the reply has. With `field`, `returns` names it. */
    result?: 'number' | 'value' | 'field';
    /** Each item of the reply also has a number that the design chooses, such as a position. */
    hasNumber?: boolean;
    /** The field in which later requests send its result back, and the most characters that the design may use for it. */
    gives?: { readonly field: string; readonly maxLength: number };
    /** A client sends it only once this call has taken effect, with the same values. */
    awaitedCall?: string;
    /** A client sends it only if this is true of the answered requests and the calls so far. */
    sendingCondition?: Expression;
    retrySeconds?: number;
  };
  call: Mutable<CallSpecification> & { canBeRefused?: true; refusedIf?: Expression; ignoredIf?: Expression };
  /** How a rejection tells a request, which has a `sender`, or a row of the existing data. */
  describe: { sender?: string; template: Template };
  /** A table with a row for each time at which the work that a request has asked for comes due. */
  schedule: {
    operation: string;
    /** The operation's field that has the time of the first run, and the field that has each run's own. */
    startField: string;
    timeField: string;
    periodSeconds: number;
    followedRuns: number;
  };
  view: { queries: Query[] };
  rule: {
    holds: Rule['holds'];
    promiseDays?: number;
    checks: Check[];
    copies?: Rule['copies'];
    records?: RecordsText;
  };
  scenario: {
    fields: Fields;
    refusedCall?: string;
    hasFaults: boolean;
    extraRows: ExtraRows[];
    lines: StoryLine[];
  };
  load: Mutable<Omit<Traffic, 'clients'>> & { requests: RequestText[]; given: RequestText[] };
  /** A part of the specification that needs no translation. The lists and the retentions of several add up. */
  setting: { values: Partial<Specification> };
  'follow-up': { change: string };
  drop: object;
  /** The parser puts a formula in wherever its name is used. */
  let: object;
}

export type Declaration<Kind extends keyof Bodies = keyof Bodies> = {
  [One in Kind]: Bodies[One] & {
    readonly kind: One;
    /** A follow-up replaces the declaration of the same kind and name. A rule's name is its sentence. */
    readonly name: string;
    readonly at: Position;
    readonly references: readonly Reference[];
  };
}[Kind];

const listQueryExpressions = ({ where, having, order }: Query): Expression[] =>
  [where, having, order?.by].filter((one) => one !== undefined);

/** Lists the operands of an expression, without those of its query. */
export const listOperands = (expression: Expression): Expression[] =>
  'left' in expression
    ? [expression.left, expression.right]
    : 'operand' in expression && expression.operand
      ? [expression.operand]
      : [];

export const hasAggregate = (expression: Expression): boolean =>
  expression.kind === 'aggregate' || listOperands(expression).some(hasAggregate);

/** Lists the expressions and queries directly inside one. */
export const listChildren = (node: Expression | Query): (Expression | Query)[] =>
  !('kind' in node)
    ? listQueryExpressions(node)
    : 'output' in node
      ? [node.output, node.query]
      : node.kind === 'exists'
        ? [node.query]
        : listOperands(node);

export type ComparisonExpression = Extract<Expression, { left: Expression }> & { readonly kind: Comparison };

export const isComparison = (expression: Expression): expression is ComparisonExpression =>
  (COMPARISONS as readonly string[]).includes(expression.kind);

export const isCount = (expression: Expression): boolean =>
  expression.kind === 'select' &&
  expression.output.kind === 'aggregate' &&
  expression.output.name === 'count';
