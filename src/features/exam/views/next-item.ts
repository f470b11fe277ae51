/** Draws a candidate's next question from those that they haven't seen. */

import {
  getQuestionKindHandler,
  isGeneratedQuestionId,
  type Question,
  type QuestionBank,
  toReviewCardId,
} from '../../../content/questions/index.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import { loadExposure } from '../../season/index.ts';
import { computeFisherInformation, estimateAbility } from '../rules/ability.ts';
import {
  EXAM_RULES,
  filterEligibleExamItems,
  findOverexposedItemIds,
  selectNextExamItem,
  shouldEndExam,
} from '../rules/item-selection.ts';
import { buildExamItemPool, getGuessProbability, isQuestionUsableInExam } from '../rules/items.ts';
import type { ExamAttempt, PresentedExamItem } from '../rules/records.ts';
import { getExamDeadline, getScoredResponses } from '../rules/result.ts';
import type { ExamViewServices, ExamViewStore } from '../services.ts';
import { getCachedItemDifficulties } from './difficulty-cache.ts';

export async function loadQuestion(
  questionId: string,
  { bank, generators }: ExamViewServices['learning'],
): Promise<Question | undefined> {
  const question = isGeneratedQuestionId(questionId)
    ? await generators.getQuestion(questionId).catch(ignoreTimeout)
    : bank.get(questionId);
  return question && isQuestionUsableInExam(question) ? question : undefined;
}

/** Returns `undefined` if the exam should end. */
export async function drawNextItem(
  attempt: ExamAttempt,
  services: ExamViewServices,
): Promise<PresentedExamItem | undefined> {
  const { store, learning, random, now } = services;
  const ability = estimateAbility(getScoredResponses(attempt));
  const { excludedIds, usedRuns } = await findUsedItems(attempt, store, learning.bank);
  const exposure = await loadExposure(
    { learner: await store.learners.get(attempt.learner), scope: attempt.scope },
    services,
    now(),
  );
  const unpreferredIds = new Set([
    ...exposure.reservedQuestionIds,
    ...(await exposure.listSeenQuestionIds()),
  ]);
  let pool = filterEligibleExamItems(
    buildExamItemPool(learning, getCachedItemDifficulties(store), unpreferredIds),
    excludedIds,
  );
  if (shouldEndExam(attempt.items, pool, ability)) return undefined;
  for (;;) {
    const item = selectNextExamItem(
      pool,
      attempt.items,
      (one) => computeFisherInformation(one, ability.mean),
      random,
    );
    if (!item) return undefined;
    const questionId = isGeneratedQuestionId(item.id)
      ? await learning.generators.createInstanceId(item.id, random).catch(ignoreTimeout)
      : item.id;
    const question = questionId && !usedRuns.has(questionId) && (await loadQuestion(questionId, learning));
    if (questionId && question) {
      const wordCount = [question.prompt, ...getQuestionKindHandler(question).getParts(question)]
        .join(' ')
        .split(/\s+/).length;
      return {
        ...item,
        guessing: getGuessProbability(question),
        instanceId: questionId,
        wordCount,
        at: now(),
      };
    }
    pool = pool.filter((one) => one !== item);
  }
}

function ignoreTimeout(error: unknown): undefined {
  if (!(error instanceof JobTimeoutError)) throw error;
}

/**
 * Returns the items that this candidate has seen or that are overexposed, and the generated runs that any
 * recent candidate has seen.
 */
async function findUsedItems(
  { learner, scope, at }: ExamAttempt,
  { exams }: ExamViewStore,
  bank: QuestionBank,
) {
  const since = at - EXAM_RULES.repeatWindowMs;
  const getQuestionIds = (attempts: readonly ExamAttempt[]) =>
    attempts.flatMap(({ items }) => items.map(({ instanceId: questionId }) => questionId));
  const latest = await exams.listRecent(EXAM_RULES.exposureWindow);
  const ownAttempts = (await exams.listByLearner(learner)).filter((one) => getExamDeadline(one) >= since);
  const seen = [...(await exams.listSeenQuestions(learner, scope, since)), ...getQuestionIds(ownAttempts)];
  return {
    excludedIds: new Set([
      ...seen.map((id) => bank.get(id)?.twinOf ?? toReviewCardId(id)),
      ...findOverexposedItemIds(latest),
    ]),
    usedRuns: new Set([...seen, ...getQuestionIds(latest)].filter(isGeneratedQuestionId)),
  };
}
