/** Merges two histories of the same question when accounts are linked. */

import {
  type FsrsCardState,
  isAchievementId,
  isBugCardId,
  type ReplayedCardHistory,
  type Review,
} from './answer-log.ts';
import { isDeepDiveId } from './deep-dives.ts';
import { applyGradeToCard, type FsrsMemoryModel, scheduleCardOnceMissed } from './fsrs.ts';
import { isNewOrDue } from './scoring.ts';

/**
 * Returns a function that replays the reviews of one question, oldest first, to rebuild its card. It removes
 * the points for practice that was neither new nor due in the merged history. Grades and other points do not change.
 */
export const createReviewReplayer =
  (model: FsrsMemoryModel) =>
  (log: readonly Review[]): ReplayedCardHistory => {
    let card: FsrsCardState | undefined;
    let wasUndone = false;
    const reviews: ReplayedCardHistory['reviews'][number][] = [];
    for (const [i, review] of log.entries()) {
      if (review.undoneAt !== undefined) {
        wasUndone = true;
        continue;
      }
      const isAchievement = isAchievementId(review.question);
      const isRepeat = isAchievement
        ? i > log.findIndex(({ response }) => response === review.response)
        : !isNewOrDue({ card, isFirstAttempt: i === 0, wasUndone }, review.at);
      reviews.push({
        id: review.id,
        points: isRepeat && review.pointRule === 'practice' ? 0 : review.points,
        ...(card !== undefined && { cardBefore: card }),
      });
      if (isBugCardId(review.question) || isDeepDiveId(review.question))
        card = scheduleCardOnceMissed(model, card, review);
      else if (!isAchievement) card = applyGradeToCard(model, card, review, review.grade);
      wasUndone = false;
    }
    return { ...(card !== undefined && { card }), reviews };
  };
