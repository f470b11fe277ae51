/**
 * Counts how the group's answers split, without giving away anyone's.
 *
 * A live count would reveal each new answer to whoever looks before and after it. Answers therefore join the split in
 * batches, each of which is anonymous by itself. The totals are stored, so that they don't move when someone
 * hides or erases their data.
 */

import { clamp, countBy, maxBy, mergeWith } from 'es-toolkit';
import {
  fromStoredResponse,
  getOptionKeys,
  type Question,
  scoreResponse,
} from '../../../content/questions/index.ts';

/** Anonymous totals of a post's answers. */
export interface AnswerSplit {
  readonly total: number;
  readonly correct: number;
  /** How many chose each wrong option, by its key. Some wrong answers may be left out. */
  readonly wrongByOption: Readonly<Record<string, number>>;
}

/** Batches grow with the split, because a larger one can more often be broken down by option. */
export const FIRST_BATCH_SIZE = 5;
const LARGEST_BATCH_SIZE = 20;
const EMPTY_SPLIT: AnswerSplit = { total: 0, correct: 0, wrongByOption: {} };

/** Checks that the values still differ when any one of them is taken away. */
const isMixed = (values: readonly unknown[]): boolean =>
  values.length - Math.max(0, ...Object.values(countBy(values, String))) >= 2;

/**
 * If a batch joined an open post's split as soon as it was mixed, its last answer would be known to be in the minority.
 * Each answer therefore tosses a coin that no member can see: whether it arrived on an even millisecond.
 */
export const isChanceToRelease = (batch: readonly { readonly at: number }[]): boolean =>
  (maxBy(batch, ({ at }) => at)?.at ?? 0) % 2 === 0;

/** Returns the split with a batch of stored responses, or `undefined` if the batch isn't anonymous yet. */
export function addBatchToSplit(
  stored: readonly unknown[],
  question: Question,
  split: AnswerSplit = EMPTY_SPLIT,
): AnswerSplit | undefined {
  const responses = stored
    .map((one) => fromStoredResponse(question, one))
    .filter(({ kind }) => kind !== 'removed-option');
  if (responses.length < clamp(split.total, FIRST_BATCH_SIZE, LARGEST_BATCH_SIZE)) return undefined;
  const results = responses.map((response) => scoreResponse(question, response).outcome === 'right');
  if (!isMixed(results)) return undefined;
  const wrongKeys = responses.flatMap((response, index) =>
    response.kind === 'choice' && !results[index] ? [getOptionKeys(question)[response.option]] : [],
  );
  // Points can reveal who was right, so the others must be anonymous among themselves.
  const wrongCounts = isMixed(wrongKeys) ? countBy(wrongKeys, String) : {};
  return {
    total: split.total + responses.length,
    correct: split.correct + results.filter(Boolean).length,
    wrongByOption: mergeWith(
      { ...split.wrongByOption },
      wrongCounts,
      (before, added) => (before ?? 0) + added,
    ),
  };
}
