/** Puts repetition inside the daily habit: the day's question leads to the reviews that are due. */

import { createContinueButton, crossFeatureActions } from '../../bot/links.ts';
import type { Button } from '../../chat/index.ts';
import type { Question } from '../../content/questions/index.ts';
import type { PracticeViewContext, ReviewPuzzleSource } from './services.ts';

/**
 * Returns the button that goes on from a daily question: today's reviews while any are left, or else **Continue**, which
 * also ends the reviews. A design review has a second step already, so it always gets **Continue**, or else
 * the button for its unit's puzzle.
 */
export async function offerReviewsOrContinue(
  question: Question,
  unitId: string | undefined,
  {
    learning,
    learner,
    now,
    planAdvisor,
  }: Pick<PracticeViewContext, 'learning' | 'learner' | 'now'> & { readonly planAdvisor: ReviewPuzzleSource },
): Promise<Button> {
  if (learning.bank.getFix(question.id))
    return (
      (await planAdvisor.findReviewPuzzleButton(question.id, learner, now())) ?? createContinueButton(unitId)
    );
  const count = await learning.countDueReviews(learner, now());
  return count === 0
    ? createContinueButton(unitId)
    : {
        action: crossFeatureActions.review.start.id(),
        label: `Review: ${count} left today`,
        style: 'primary',
      };
}
