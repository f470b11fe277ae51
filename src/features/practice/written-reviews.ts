/** The reviews that ask for an answer in the learner's own words: which they are, when they are due, and which come first. */
import { sortBy } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { getNextStudyDateStart, type ZonedLearner } from '../../bot/learner-days.ts';
import type { QuestionBank } from '../../content/questions/index.ts';
import { findDeepDive, isDeepDiveId } from './deep-dives.ts';
import type { AnswerSummary } from './store/answers.ts';
import type { ReviewCard } from './store/cards.ts';

/**
 * The questions of interviews and sketches are written, and so are the bank's free-text ones. A review lets the learner
 * reveal one of those instead, but working out its answer takes minutes either way.
 */
export const isWrittenReview = (cardId: string, bank: QuestionBank): boolean =>
  isDeepDiveId(cardId) || bank.get(cardId)?.kind === 'text';

/**
 * Returns when a card is due, in epoch milliseconds. A written one waits for the next day, because on the same day the
 * learner would only repeat the answer that they have just read.
 */
export const getDueTime = (
  { question, due, lastReview }: ReviewCard,
  learner: ZonedLearner,
  bank: QuestionBank,
): number =>
  lastReview !== null && isWrittenReview(question, bank)
    ? Math.max(due, getNextStudyDateStart(learner, lastReview))
    : due;

/**
 * Puts the cards of the weakest problem first. That is the one with the largest share of its assessed points in questions
 * that are still missed. The bank's cards have no problem, and so follow. Among equals, the missed ones come first.
 *
 * @param answers The learner's whole log, oldest first.
 */
export function sortByWeakestProblem(
  cardIds: readonly string[],
  answers: readonly AnswerSummary[],
): string[] {
  const latestScores = new Map(answers.map(({ question, score }) => [question, score]));
  const isMissed = (id: string) => (latestScores.get(id) ?? 0) < 1;
  const assessed = [...latestScores.keys()].flatMap((id) => {
    const deepDive = findDeepDive(id);
    return deepDive ? { id, problem: deepDive.problem, pointCount: deepDive.points.length } : [];
  });
  const missedShares = new Map<string, number>();
  for (const questions of Map.groupBy(assessed, ({ problem }) => problem).values()) {
    const missedCount = sumBy(questions, ({ id, pointCount }) => (isMissed(id) ? pointCount : 0));
    const totalCount = sumBy(questions, ({ pointCount }) => pointCount);
    for (const { id } of questions) missedShares.set(id, missedCount / Math.max(1, totalCount));
  }
  const ranked = cardIds.map((id) => ({ id, share: missedShares.get(id) ?? 0 }));
  return sortBy(ranked, [({ share }) => -share, ({ id }) => Number(!isMissed(id))]).map(({ id }) => id);
}
