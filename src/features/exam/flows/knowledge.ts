/**
 * Runs one attempt at the knowledge exam. All state is stored and `clock.ts` keeps the time, so a restart
 * never loses an answer, changes a question or costs the candidate time.
 */

import {
  getQuestionKindHandler,
  isGeneratedQuestionId,
  type LearnerResponse,
  type Question,
  type QuestionBank,
  scoreResponse,
  toReviewCardId,
  toStoredResponse,
} from '../../../content/questions/index.ts';
import { JobTimeoutError } from '../../../infra/workers/errors.ts';
import type { LearningService } from '../../practice/index.ts';
import { recordPractice } from '../../practice/index.ts';
import { loadExposure } from '../../season/index.ts';
import { computeFisherInformation, estimateAbility } from '../rules/ability.ts';
import { advanceExamClock } from '../rules/clock.ts';
import {
  EXAM_RULES,
  filterEligibleExamItems,
  findOverexposedItemIds,
  selectNextExamItem,
  shouldEndExam,
} from '../rules/item-selection.ts';
import { buildExamItemPool, getGuessProbability, isQuestionUsableInExam } from '../rules/items.ts';
import type { ExamAccount, ExamAttempt, PresentedExamItem } from '../rules/records.ts';
import { getExamDeadline, getScoredResponses } from '../rules/result.ts';
import type { ExamContext, ExamStore } from '../services.ts';
import { getCachedItemDifficulties } from '../views/difficulty-cache.ts';

interface ClockServices {
  readonly store: ExamStore;
  /** The account that the request came from. */
  readonly user?: ExamAccount;
  now(): number;
}

interface AttemptServices extends ClockServices {
  readonly learning: LearningService;
  random(): number;
}

export interface ExamAttemptWithOpenQuestion {
  readonly attempt: ExamAttempt;
  /** The question of the last item. It is absent once the attempt has ended. */
  readonly question?: Question;
}

/**
 * Returns the attempt's open question. If there is none, it draws the next one or ends the attempt. The caller
 * must have brought the clock up to date with `syncExamClock`.
 */
export async function getOrAdvanceExamProgress(
  attempt: ExamAttempt,
  services: AttemptServices,
): Promise<ExamAttemptWithOpenQuestion> {
  if (attempt.endedAt !== null) return { attempt };
  const last = attempt.items.at(-1);
  const question = last && !last.answer ? await loadQuestion(last.instanceId, services.learning) : undefined;
  if (question) return { attempt, question };
  // An open question that has been removed from the bank or cannot be regenerated is replaced without
  // penalty.
  const answered = attempt.items.filter(({ answer }) => answer);
  const next = await drawNextItem({ ...attempt, items: answered }, services);
  const change = next ? { items: [...answered, next] } : { items: answered, endedAt: services.now() };
  // If two devices draw a question at the same time, the first one wins.
  const updated = await services.store.exams.updateAttempt(attempt.id, ({ items }) =>
    items.at(-1)?.instanceId === last?.instanceId ? change : undefined,
  );
  return getOrAdvanceExamProgress(updated, services);
}

/**
 * Returns the running attempt, or else the newest. After two accounts are merged, the running attempt may be
 * the older one.
 */
export async function syncAndFindLatestAttempt(
  learner: number,
  services: ClockServices,
): Promise<ExamAttempt | undefined> {
  const attempts = await Promise.all(
    (await services.store.exams.listByLearner(learner)).map((one) => syncExamClock(one, services)),
  );
  return attempts.find(({ endedAt }) => endedAt === null) ?? attempts[0];
}

/**
 * Brings the attempt's clock up to date during a request from the candidate. No notice is queued, because the
 * reply shows the new deadline or the result.
 */
export async function syncExamClock(
  attempt: ExamAttempt,
  { store, now, user }: ClockServices,
): Promise<ExamAttempt> {
  if (attempt.endedAt !== null) return attempt;
  return store.exams.updateAttempt(attempt.id, (current) => ({
    ...advanceExamClock(current, now()),
    ...(user && { account: toExamAccount(user) }),
    notice: undefined,
  }));
}

export const toExamAccount = ({ platform, workspaceId, id }: ExamAccount): ExamAccount => ({
  platform,
  workspaceId,
  id,
});

/** Records an answer. Only the first answer to a question counts. */
export function recordExamAnswer(
  { attempt, question }: Required<ExamAttemptWithOpenQuestion>,
  response: LearnerResponse,
  at: number,
  context: Pick<ExamContext, 'store' | 'learner' | 'channelRef'>,
): Promise<ExamAttempt> {
  const { store } = context;
  const answer = {
    response: toStoredResponse(question, response),
    right: scoreResponse(question, response).outcome === 'right',
    at,
  };
  return store.transaction(async () => {
    await recordPractice(context, at);
    return store.exams.updateAttempt(attempt.id, ({ items }) => ({
      items: items.map((item) => (item.id === question.id ? { answer, ...item } : item)),
    }));
  });
}

async function loadQuestion(
  questionId: string,
  { bank, generators }: LearningService,
): Promise<Question | undefined> {
  const question = isGeneratedQuestionId(questionId)
    ? await generators.getQuestion(questionId).catch(ignoreTimeout)
    : bank.get(questionId);
  return question && isQuestionUsableInExam(question) ? question : undefined;
}

async function drawNextItem(
  attempt: ExamAttempt,
  services: AttemptServices,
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
async function findUsedItems({ learner, scope, at }: ExamAttempt, { exams }: ExamStore, bank: QuestionBank) {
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
