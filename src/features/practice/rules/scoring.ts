/** Derives an answer's spaced-repetition grade, and whether its question was new or due. */

import { MINUTE_MS } from '@quorum/util';
import {
  type AnswerOutcome,
  getQuestionKindHandler,
  type Question,
} from '../../../content/questions/index.ts';
import type { FsrsCardState, FsrsGrade, PriorAnswerState } from './answer-log.ts';

/** After this long the learner was probably away, so the response time says nothing about recall. */
const MAX_RESPONSE_TIME_MS = 30 * MINUTE_MS;
const READING_WORDS_PER_MINUTE = 200;

/** Returns `undefined` if the time is not meaningful. */
export function measureResponseTimeMs(shownAt: number, answeredAt: number): number | undefined {
  const elapsedMs = answeredAt - shownAt;
  return elapsedMs >= 0 && elapsedMs <= MAX_RESPONSE_TIME_MS ? elapsedMs : undefined;
}

/**
 * Estimates how long an unhurried person needs. Returns `undefined` for free text, where typing dominates.
 */
function estimateResponseTimeMs(question: Question): number | undefined {
  const { thinkingSecondsPerLevel, getParts } = getQuestionKindHandler(question);
  if (thinkingSecondsPerLevel === undefined) return undefined;
  const wordCount = [question.prompt, ...getParts(question)].join(' ').split(/\s+/).length;
  return (wordCount / READING_WORDS_PER_MINUTE) * MINUTE_MS + thinkingSecondsPerLevel * question.level * 1000;
}

/**
 * A wrong answer is graded "again". A partial or hinted answer, or one that takes over three times as long as
 * expected, is "hard". An answer in under half the expected time is "easy" if the card is in the review
 * state. Any other correct answer is "good".
 */
export function deriveFsrsGrade(
  question: Question,
  outcome: AnswerOutcome,
  elapsedMs: number | undefined,
  wasHinted: boolean,
  card: FsrsCardState | undefined,
): FsrsGrade {
  if (outcome === 'wrong') return 1;
  if (outcome === 'partial' || wasHinted) return 2;
  const expectedMs = estimateResponseTimeMs(question);
  if (expectedMs === undefined || elapsedMs === undefined) return 3;
  if (elapsedMs > 3 * expectedMs) return 2;
  return card?.state === 2 && elapsedMs < expectedMs / 2 ? 4 : 3;
}

/** A card that is still being learned counts as due only after a night has passed. */
const MIN_RELEARNING_GAP_MS = 12 * 60 * MINUTE_MS;

/** After an undo, the learner has just seen the solution, so the question is neither. */
export function isNewOrDue({ card, isFirstAttempt, wasUndone }: PriorAnswerState, now: number): boolean {
  if (isFirstAttempt) return true;
  if (wasUndone || card === undefined || card.due > now) return false;
  return card.state === 2 || now - (card.lastReview ?? now) >= MIN_RELEARNING_GAP_MS;
}
