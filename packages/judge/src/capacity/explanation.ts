/** How a rejection by Capacity, Load or Faults marks the line that is responsible. */
import { truncateAtWord } from '@quorum/util';
import { omit } from 'es-toolkit';
import type { CauseKind } from '../verdict/bugs.ts';
import type { CounterexampleStep, TestFailure } from '../verdict/index.ts';

const MAX_QUOTE_LENGTH = 100;

export interface Cause {
  readonly kind: CauseKind;
  readonly line: number;
  /** Complete sentences, which never give the fix. */
  readonly reason: string;
  /** Facts about the other lines that take part, such as a table's key. */
  readonly facts?: readonly CounterexampleStep[];
}

export type Explanation = Pick<TestFailure, 'counterexample' | 'causeKind'>;

/** Quotes a statement or a trigger as the learner wrote it. */
export const quoteSource = ({ text }: { readonly text: string }): string =>
  `\`${truncateAtWord(text.replaceAll('`', '').replace(/\s+/g, ' '), MAX_QUOTE_LENGTH)}\``;

/** Adds a cause's facts to the steps, and marks a fact or step on its line. There must be one. */
export function markCause(steps: readonly CounterexampleStep[], cause: Cause | undefined): Explanation {
  if (!cause) return { counterexample: steps };
  const all = [...steps, ...(cause.facts ?? [])];
  const isOnLine = ({ line }: CounterexampleStep) => line === cause.line;
  const marked = cause.facts?.find(isOnLine) ?? steps.find(isOnLine);
  return {
    counterexample: all.map((step) => (step === marked ? { ...step, cause: cause.reason } : step)),
    causeKind: cause.kind,
  };
}

/** Returns the steps of an overload that is only the effect of another cause. */
export const removeMark = (steps: readonly CounterexampleStep[]): CounterexampleStep[] =>
  steps.map((step) => omit(step, ['cause']));
