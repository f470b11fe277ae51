import { type AbilityEstimate, estimateAbility, type ScoredIrtResponse } from './ability.ts';
import { EXAM_RULES } from './item-selection.ts';
import type { ExamAttempt, PresentedExamItem } from './records.ts';

export interface ExamResult extends AbilityEstimate {
  readonly answerCount: number;
  /** True if the exam has ended with enough answers for a result. */
  readonly isComplete: boolean;
  readonly passed: boolean;
  /** True if the pass mark is within one standard error of the estimate. */
  readonly isBorderline: boolean;
}

export const getExamDeadline = ({ at, outageMs, extraMs }: ExamAttempt): number =>
  at + EXAM_RULES.timeLimitMs + outageMs + extraMs;

export const getScoredResponses = ({ items }: ExamAttempt): (PresentedExamItem & ScoredIrtResponse)[] =>
  items.flatMap((item) => (item.answer ? [{ ...item, right: item.answer.right }] : []));

/** An unanswered question counts as wrong, so that waiting is never better than choosing "I don't know". */
export function computeExamResult(attempt: ExamAttempt): ExamResult {
  const { mean, standardError } = estimateAbility(
    attempt.items.map((item) => ({ ...item, right: item.answer?.right ?? false })),
  );
  const answerCount = getScoredResponses(attempt).length;
  const isComplete = attempt.endedAt !== null && !attempt.voided && answerCount >= EXAM_RULES.minAnswers;
  return {
    mean,
    standardError,
    answerCount,
    isComplete,
    passed: isComplete && mean >= EXAM_RULES.passMark,
    isBorderline: Math.abs(mean - EXAM_RULES.passMark) < standardError,
  };
}

/** Any passing score counts here, even one that doesn't qualify for a certificate. */
export const hasPassedKnowledgeExam = (attempts: readonly ExamAttempt[]): boolean =>
  attempts.some((attempt) => computeExamResult(attempt).passed);
