/** Evaluates expressions and conditions on the values that a run can see. */
import { FULL_HASH_LENGTH } from '../notation/ids.ts';
import {
  type ArithmeticOperator,
  type Assignment,
  type ComparisonOperator,
  type Condition,
  type Expression,
  getKeyId,
  type IdExpression,
} from '../notation/syntax.ts';
import { SearchLimitError } from '../problem/budget.ts';
import type { Fields, Value } from '../problem/specification.ts';

/** The name under which a run remembers whether its last read, write or call succeeded: 1, 0 or the id of the key that refused it. */
export const FOUND = '$found';

/** `now` may be a getter that records the read, so it must be read only when it is needed, and a scope never copied. */
export interface Scope {
  readonly now: number;
  readonly names: Fields;
  /** Arithmetic on a null column gives null, as the contract of the table's store says. */
  readonly doNullsPropagate?: boolean;
  /** Returns the value of one `now`, which can have been read earlier. Without this, they are all `now`. */
  readClock?(read: Expression): number;
  /** @param inputs The values of a hash's inputs. */
  generateId?(id: IdExpression, inputs: readonly Value[]): Value;
}

export const isList = (value: Value): value is readonly Value[] => Array.isArray(value);

const NO_VALUES: readonly Value[] = [];

/** A query that finds no rows gives an empty list. It counts as null, except that every value is `not in` it. */
const isEmptyList = (value: Value = null): boolean => isList(value) && value.length === 0;

const toList = (value: Value): readonly Value[] => (isList(value) ? value : [value]);

/** Where one value is needed, such as in a key, a list stands for its first. */
export const toSingle = (value: Value | undefined): Value =>
  value !== undefined && isList(value) ? toSingle(value[0]) : (value ?? null);

export const OPERATIONS: Readonly<Record<ArithmeticOperator, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '/': (left, right) => left / right,
  min: Math.min,
  max: Math.max,
  floor: (left, right) => Math.floor(left / right),
  coalesce: (left) => left,
};

/** A hash of hashes can double in size with each statement, which is faster than the search's budget can notice. */
const MAX_HASH_NAME_LENGTH = 500;

/**
 * Returns the value of a hash that collides with no other, such as `hash7(url-A)`.
 *
 * @throws SearchLimitError if hashes are nested too deeply.
 */
export function nameHash(inputs: readonly Value[], length: number): string {
  const name = `hash${length === FULL_HASH_LENGTH ? '' : length}(${inputs.join(', ')})`;
  if (name.length > MAX_HASH_NAME_LENGTH)
    throw new SearchLimitError('The hashes are nested too deeply for the judge to follow.');
  return name;
}

/**
 * @param row The row whose columns are in scope.
 * @param elapsedSeconds This is added to `now`.
 */
export function evaluate(expression: Expression, scope: Scope, row?: Fields, elapsedSeconds = 0): Value {
  switch (expression.kind) {
    case 'name': {
      const value = scope.names[expression.name] ?? null;
      return isEmptyList(value) ? null : value;
    }
    case 'column':
      return row?.[expression.name] ?? null;
    case 'literal':
      return expression.value;
    case 'now':
      return (scope.readClock?.(expression) ?? scope.now) + elapsedSeconds;
    case 'uuid':
    case 'uuidv7':
    case 'snowflake':
    case 'nextval':
    case 'random':
      return scope.generateId?.(expression, NO_VALUES) ?? null;
    case 'hash': {
      const inputs = expression.inputs.map((input) => evaluate(input, scope, row));
      if (inputs.includes(null)) return null;
      return scope.generateId?.(expression, inputs) ?? nameHash(inputs, expression.length);
    }
    case 'case':
      return evaluate(
        isTrue(expression.condition, scope, row) ? expression.left : expression.right,
        scope,
        row,
        elapsedSeconds,
      );
    case 'coalesce':
      return (
        evaluate(expression.left, scope, row, elapsedSeconds) ??
        evaluate(expression.right, scope, row, elapsedSeconds)
      );
    default: {
      const operands = [expression.left, expression.right];
      const values = operands.map((one) => toSingle(evaluate(one, scope, row, elapsedSeconds)));
      // As in PostgreSQL's `least` and `greatest`, a null is left out.
      if ((expression.kind === 'min' || expression.kind === 'max') && values.includes(null))
        return values[0] ?? values[1] ?? null;
      // A counter that doesn't exist yet counts as 0 in DynamoDB and Redis, and so does a name in a service's own code.
      const [left, right] = operands.map(
        (one, index) =>
          values[index] ?? ('left' in one || (scope.doNullsPropagate && one.kind === 'column') ? null : 0),
      );
      if (typeof left !== 'number' || typeof right !== 'number') return null;
      const result = OPERATIONS[expression.kind](left, right);
      return Number.isFinite(result) ? result : null;
    }
  }
}

export function evaluateAssignments(assignments: readonly Assignment[], scope: Scope, row?: Fields): Fields {
  const values: Record<string, Value> = {};
  for (const { column, value } of assignments) values[column] = evaluate(value, scope, row);
  return values;
}

/** As in SQL, nothing compares to null. Ids are opaque, so only numbers and times have an order. */
function compare(left: Value, operator: ComparisonOperator, right: Value): boolean {
  if (left === null || right === null) return false;
  if (operator === '=' || operator === '!=') return (left === right) === (operator === '=');
  if (typeof left !== 'number' || typeof right !== 'number') return false;
  return { '<': left < right, '<=': left <= right, '>': left > right, '>=': left >= right }[operator];
}

/** A real clock has moved on by the time a stored time is compared, so a deadline of `now` has already passed. */
export const CLOCK_TICK_SECONDS = 0.0001;

export function isTrue(condition: Condition | undefined, scope: Scope, row?: Fields): boolean {
  if (!condition) return true;
  switch (condition.kind) {
    case 'and':
      return condition.operands.every((operand) => isTrue(operand, scope, row));
    case 'or':
      return condition.operands.some((operand) => isTrue(operand, scope, row));
    case 'found':
      if (condition.refusedBy) return scope.names[FOUND] === getKeyId(condition.refusedBy);
      return (scope.names[FOUND] === 1) !== condition.isNegated;
    case 'null':
      return (evaluate(condition.value, scope, row) === null) !== condition.isNegated;
    default: {
      const listValues = (expression: Expression) =>
        toList(evaluate(expression, scope, row, CLOCK_TICK_SECONDS));
      const lefts = listValues(condition.left);
      const operands = condition.isNotIn
        ? condition.right.filter((one) => one.kind !== 'name' || !isEmptyList(scope.names[one.name]))
        : condition.right;
      const rights = NO_VALUES.concat(...operands.map(listValues));
      const { operator } = condition;
      // With several values, `!=` means that none is equal, and any other operator needs only one match.
      return operator === '!='
        ? lefts.every((left) => rights.every((right) => compare(left, operator, right)))
        : lefts.some((left) => rights.some((right) => compare(left, operator, right)));
    }
  }
}

/** Orders the values of a key or of an `order by` column. As in PostgreSQL, null comes last. */
export function compareForSorting(left: Value | undefined, right: Value | undefined): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  const nullOrder = Number((left ?? null) === null) - Number((right ?? null) === null);
  if (nullOrder !== 0 || (left ?? null) === null) return nullOrder;
  return String(left) < String(right) ? -1 : String(left) > String(right) ? 1 : 0;
}
