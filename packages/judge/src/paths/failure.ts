/** The Paths test's rejections. */

import { getWrittenVerb } from '../notation/queries.ts';
import type { Statement } from '../notation/syntax.ts';
import type { CauseKind } from '../verdict/bugs.ts';
import type { TestFailure } from '../verdict/index.ts';

export const reject = (
  headline: string,
  text: string,
  line?: number,
  causeKind?: CauseKind,
): TestFailure => ({
  headline,
  counterexample: [{ text, line }],
  causeKind,
});

/** Why a store refuses something. It has a kind only if a lesson explains that limit. */
export interface Reason {
  readonly text: string;
  readonly kind?: CauseKind;
  /** The real store may run it, and the design may be right, so it gets no verdict. The text says what to write. */
  readonly isUnmodeled?: boolean;
}

export const refuse = (
  headline: string,
  statement: Statement,
  { text, kind, isUnmodeled }: Reason,
): TestFailure =>
  isUnmodeled
    ? {
        isUndecided: true,
        headline: `The judge doesn’t model the \`${getWrittenVerb(statement)}\` on line ${statement.line} as it is written, so it can’t tell whether the design is right.`,
        counterexample: [{ text, line: statement.line }],
      }
    : reject(headline, text, statement.line, kind);
