/** Reports the operations on the wrong kind of value that only a run shows. `notation/kinds.ts` finds the others. */
import { isEqual } from 'es-toolkit';
import { describeMixedKinds, describeWrongKind, type NumberUse, type ValueKind } from '../notation/kinds.ts';
import { findEnclosingFlow } from '../notation/names.ts';
import { flattenStatements, listExpressions } from '../notation/queries.ts';
import type { Expression, FlowDesign, NotationError } from '../notation/syntax.ts';
import { SearchLimitError } from '../problem/budget.ts';
import type { Value } from '../problem/specification.ts';

/** A design's strings have no hyphen after a letter, as the problem's values do, and don't look like generated IDs. */
const OPAQUE_ID = /\w-|^(uuid|random)\d|^hash\d*\(/;

/** @param value It is neither a number nor null. */
const getKind = (value: Value): ValueKind =>
  typeof value !== 'string' ? 'a list' : OPAQUE_ID.test(value) ? 'an opaque value' : 'text';

/** Returns the line of the first part of a syntax tree that matches. */
function findLine(part: unknown, matches: (part: object) => boolean, outerLine = 1): number | undefined {
  if (typeof part !== 'object' || part === null) return undefined;
  const line = 'line' in part ? Number(part.line) : outerLine;
  if (matches(part)) return line;
  for (const child of Object.values(part)) {
    const found = findLine(child, matches, line);
    if (found) return found;
  }
  return undefined;
}

/** No run can go on from it, so whatever can't follow a run to its end treats it as a limit. */
export class ValueKindError extends SearchLimitError {
  readonly #parts: readonly object[];

  /** @param parts The operation and then its operands, as parts of the design's syntax tree. */
  constructor(message: string, parts: readonly object[]) {
    super(message);
    this.#parts = parts;
  }

  /** @param written The design before its named formulas were copied to where they are used. */
  toNotationError({ flows, tables }: FlowDesign, written: FlowDesign): NotationError {
    // A `CHECK` is negated before it runs, and a variant has copies, so the operation itself may not be in the design.
    const [line = 1] = [Object.is, isEqual].flatMap((isSame) =>
      this.#parts.flatMap((part) => findLine([flows, tables], (one) => isSame(one, part)) ?? []),
    );
    const source = flattenStatements(findEnclosingFlow(written, line)?.statements ?? []).findLast(
      (one) => one.line <= line && findLine(listExpressions(one), (part) => isEqual(part, this.#parts[0])),
    );
    return { line: source?.verb === 'compute' ? source.line : line, message: this.message };
  }
}

export const createWrongKindError = (operation: object, use: NumberUse, operand: Expression, value: Value) =>
  new ValueKindError(describeWrongKind(use, operand, getKind(value)), [operation, operand]);

/** @param values They have a number among them, and a value of another kind. */
export function createMixedKindsError(
  operation: object,
  operands: readonly Expression[],
  values: readonly Value[],
): ValueKindError {
  const other = values.find((value) => value !== null && typeof value !== 'number') ?? '';
  return new ValueKindError(describeMixedKinds(operands, getKind(other)), [operation, ...operands]);
}
