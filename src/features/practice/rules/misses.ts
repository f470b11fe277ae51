/** The one definition of a miss, which a quiz's tally, the order of reviews and Weak spots share. */

import type { Review } from './answer-log.ts';

/**
 * An answer is a miss unless it is fully right. A hint, a slow answer or a changed grade only moves the next review, so a
 * card's state can't tell.
 */
export const isMiss = ({ score }: Pick<Review, 'score'>): boolean => score < 1;

/**
 * Lists the IDs of the cards whose latest answer is a miss, starting with the one that was answered longest ago.
 *
 * @param answers Oldest first, without those that were undone.
 */
export function listMissedIds(answers: readonly Pick<Review, 'question' | 'score'>[]): string[] {
  const missedIds = new Set<string>();
  for (const answer of answers) {
    missedIds.delete(answer.question);
    if (isMiss(answer)) missedIds.add(answer.question);
  }
  return [...missedIds];
}
