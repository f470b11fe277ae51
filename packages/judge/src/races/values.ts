/** Evaluates expressions and conditions on the values that a run can see. */
import type { Assignment, ComparisonOperator, Condition, Expression } from '../notation/syntax.ts';
import type { Fields, Value } from '../problem/specification.ts';

/** The name under which a run remembers whether its last read, write or call succeeded. */
export const FOUND = '$found';

export interface Scope {
  readonly now: number;
  readonly names: Fields;
  /** The row whose columns are in scope. */
  readonly row?: Fields;
  readonly createUuid?: () => string;
}

export const isList = (value: Value): value is readonly Value[] => Array.isArray(value);

/** Where one value is needed, such as in a key, a list stands for its first. */
export const toSingle = (value: Value | undefined): Value =>
  value !== undefined && isList(value) ? toSingle(value[0]) : (value ?? null);

export function evaluate(expression: Expression, scope: Scope): Value {
  switch (expression.kind) {
    case 'name':
      return scope.names[expression.name] ?? null;
    case 'column':
      return scope.row?.[expression.name] ?? null;
    case 'literal':
      return expression.value;
    case 'now':
      return scope.now;
    case 'uuid':
      return scope.createUuid?.() ?? null;
    default: {
      // A counter that doesn't exist yet counts as 0, as it does in DynamoDB and Redis.
      const [left, right] = [expression.left, expression.right].map(
        (one) => toSingle(evaluate(one, scope)) ?? 0,
      );
      if (typeof left !== 'number' || typeof right !== 'number') return null;
      return expression.kind === '+' ? left + right : left - right;
    }
  }
}

export const evaluateAssignments = (assignments: readonly Assignment[], scope: Scope): Fields =>
  Object.fromEntries(assignments.map(({ column, value }) => [column, evaluate(value, scope)]));

/** As in SQL, nothing compares to null. Ids are opaque, so only numbers and times have an order. */
function compare(left: Value, operator: ComparisonOperator, right: Value): boolean {
  if (left === null || right === null) return false;
  if (operator === '=' || operator === '!=') return (left === right) === (operator === '=');
  if (typeof left !== 'number' || typeof right !== 'number') return false;
  return { '<': left < right, '<=': left <= right, '>': left > right, '>=': left >= right }[operator];
}

/** A real clock has moved on by the time a stored time is compared, so a deadline of `now` has already passed. */
export const CLOCK_TICK_SECONDS = 0.0001;

export function isTrue(condition: Condition | undefined, scope: Scope): boolean {
  if (!condition) return true;
  switch (condition.kind) {
    case 'and':
      return condition.operands.every((operand) => isTrue(operand, scope));
    case 'or':
      return condition.operands.some((operand) => isTrue(operand, scope));
    case 'found':
      return (scope.names[FOUND] === 1) !== condition.isNegated;
    case 'null':
      return (evaluate(condition.value, scope) === null) !== condition.isNegated;
    default: {
      const later = { ...scope, now: scope.now + CLOCK_TICK_SECONDS };
      const lefts = [evaluate(condition.left, later)].flat();
      const rights = condition.right.flatMap((expression) => evaluate(expression, later));
      const { operator } = condition;
      // With several values, `!=` means that none is equal, and any other operator needs only one match.
      return operator === '!='
        ? lefts.every((left) => rights.every((right) => compare(left, operator, right)))
        : lefts.some((left) => rights.some((right) => compare(left, operator, right)));
    }
  }
}

/** Orders the values of a key or of an `order by` column. */
export function compareForSorting(left: Value | undefined, right: Value | undefined): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right;
  return String(left) < String(right) ? -1 : String(left) > String(right) ? 1 : 0;
}
