/** The reviews that ask for an answer in the learner's own words: which they are, when they are due, and which come first. */
import { union } from 'es-toolkit/array';
import { getNextStudyDateStart, type ZonedLearner } from '../../../bot/learner-days.ts';
import {
  getQuestionKindHandler,
  type Question,
  type QuestionBank,
} from '../../../content/questions/index.ts';
import type { ReviewCard } from './answer-log.ts';
import { findDeepDive, isDeepDiveId } from './deep-dives.ts';

/**
 * The questions of interviews and sketches are written, and so are the bank's free-text ones. A review lets the learner
 * reveal one of those instead, but working out its answer takes minutes either way.
 */
export const isWrittenQuestion = (question: Question): boolean =>
  getQuestionKindHandler(question).manualGrading !== undefined;

export function isWrittenReview(cardId: string, bank: QuestionBank): boolean {
  const question = bank.get(cardId);
  return question ? isWrittenQuestion(question) : isDeepDiveId(cardId);
}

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
 * Puts the cards of these problems first, in their order. The other cards follow as they were.
 *
 * @param problemIds The problems that have missed points, weakest first.
 */
export const sortByWeakestProblem = (cardIds: readonly string[], problemIds: readonly string[]): string[] =>
  union(
    problemIds.flatMap((problemId) => cardIds.filter((id) => findDeepDive(id)?.problem.id === problemId)),
    cardIds,
  );
