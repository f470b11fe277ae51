/**
 * Runs one attempt at the knowledge exam. All state is stored and `rules/clock.ts` keeps the time, so a restart
 * never loses an answer, changes a question or costs the candidate time.
 */

import { getElementOrThrow } from '@quorum/util';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import { UserError } from '../../../bot/command.ts';
import { recordFeedbackRating } from '../../../bot/rating.ts';
import { type Reply, reply, text } from '../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  type LearnerResponse,
  type Question,
  scoreResponse,
  toStoredResponse,
} from '../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { recordPractice } from '../../practice/index.ts';
import type { ExamAttemptArgs, ExamItemArgs } from '../actions.ts';
import type { KnowledgeExam } from '../api.ts';
import { advanceExamClock, grantExtraTime } from '../rules/clock.ts';
import { EXAM_RULES } from '../rules/item-selection.ts';
import type { ExamAccount, ExamAttempt, ExamAttemptWithOpenQuestion } from '../rules/records.ts';
import type { ExamContext, ExamServices, ExamStore } from '../services.ts';
import {
  ALREADY_RUNNING_NOTICE,
  DOUBLE_TAP_NOTICE,
  describeExam,
  describeLateAnswer,
  describeRepeatedAnswer,
  describeWaitAfterErasure,
  loadOwnAttempt,
  REPLACED_QUESTION_NOTICE,
  showExamIntroduction,
  showExamProgress,
} from '../views/knowledge.ts';
import { drawNextItem, loadQuestion } from '../views/next-item.ts';
import { canManageAttempt, isUnmanagedPlace } from '../views/oversight.ts';
import { buildResultBlocks, findRetakeTime } from '../views/result.ts';

interface ClockServices {
  readonly store: ExamStore;
  /** The account that the request came from. */
  readonly user?: ExamAccount;
  now(): number;
}

/**
 * Returns the attempt's open question. If there is none, it draws the next one or ends the attempt. The caller
 * must have brought the clock up to date with `syncExamClock`.
 */
export async function advanceExam(
  attempt: ExamAttempt,
  services: ExamServices,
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
  return advanceExam(updated, services);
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

const toExamAccount = ({ platform, workspaceId, id }: ExamAccount): ExamAccount => ({
  platform,
  workspaceId,
  id,
});

/** Records an answer. Only the first answer to a question counts. */
function recordExamAnswer(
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

/** The caller must check the waiting period. Concurrent calls return the same attempt. */
export function startExamAttempt({
  store,
  learner,
  channelRef,
  user,
  now,
}: ExamContext): Promise<ExamAttempt> {
  const at = now();
  return store.exams.startAttempt(
    {
      learner: learner.id,
      scope: getWorkspaceScope(channelRef),
      at,
      account: toExamAccount(user),
      isUnmanaged: isUnmanagedPlace(channelRef),
    },
    at - EXAM_RULES.cooldownMs,
  );
}

export async function rateExam(
  args: ExamAttemptArgs & { readonly stars: number },
  context: ExamContext,
): Promise<Reply> {
  const attempt = await syncExamClock(await loadOwnAttempt(args, context), context);
  if (attempt.endedAt === null) throw new UserError('You can rate the exam after you finish it.');
  // The rating omits whether the exam was passed, because in a small group that would identify the rater.
  return recordFeedbackRating(
    { kind: 'exam', activityId: String(attempt.id), description: 'knowledge part' },
    args.stars,
    context,
  );
}

/** The response, a message describing valid input, or undefined if the chosen option no longer exists. */
export type ParsedExamResponse = LearnerResponse | string | undefined;

/**
 * Records an answer, and moves on to the next question or ends the exam. `isTap` says that one press gave the answer.
 *
 * @returns The attempt as it is now. If the answer didn't count, `notice` says why, in Markdown.
 * @throws UserError if the response is invalid.
 */
export async function answerExamQuestion(
  { attemptId, questionNumber, isTap }: ExamItemArgs & { readonly isTap: boolean },
  readResponse: (question: Question) => ParsedExamResponse,
  context: ExamContext,
): Promise<ExamAttemptWithOpenQuestion & { readonly notice?: string }> {
  const at = context.now();
  const previous = await syncExamClock(await loadOwnAttempt({ attemptId }, context), context);
  const progress = await advanceExam(previous, context);
  const { attempt, question } = progress;
  const decline = (notice: string) => ({ ...progress, notice });
  if (!question) {
    if (attempt.items[questionNumber - 1]?.answer) return progress;
    return decline(describeLateAnswer(attempt));
  }
  const openItem = getElementOrThrow(attempt.items, -1);
  if (openItem.instanceId !== previous.items.at(-1)?.instanceId) return decline(REPLACED_QUESTION_NOTICE);
  if (questionNumber !== attempt.items.length) return decline(describeRepeatedAnswer(questionNumber));
  if (isTap && Math.abs(at - openItem.at) < EXAM_RULES.doubleTapWindowMs) return decline(DOUBLE_TAP_NOTICE);
  const response = readResponse(question);
  if (response === undefined) return decline(ANSWER_OPTIONS_CHANGED_MESSAGE);
  if (typeof response === 'string') throw new UserError(response);
  const answered = await recordExamAnswer({ attempt, question }, response, at, context);
  const next = await advanceExam(answered, context);
  // An answer from another device may have been stored since the attempt was read.
  const wasOvertaken = answered.items[questionNumber - 1]?.answer?.at !== at;
  return wasOvertaken && next.question ? { ...next, notice: describeRepeatedAnswer(questionNumber) } : next;
}

export async function resumeOrIntroduceExam(context: ExamContext): Promise<Reply> {
  return (await resumeExamOrReportWait(context)) ?? showExamIntroduction(context);
}

/** Returns undefined if the learner is free to start an attempt. */
async function resumeExamOrReportWait(context: ExamContext): Promise<Reply | undefined> {
  assertSenderCan('take-knowledge-exam', context);
  const { store, learner, now } = context;
  const lastAttempt = await syncAndFindLatestAttempt(learner.id, context);
  if (lastAttempt?.endedAt === null)
    return showExamProgress(await advanceExam(lastAttempt, context), context, ALREADY_RUNNING_NOTICE);
  const retakeAt = await findRetakeTime(learner.id, store);
  if (retakeAt <= now()) return undefined;
  if (lastAttempt) return reply(...(await buildResultBlocks(lastAttempt, context)));
  return reply(text(describeWaitAfterErasure(retakeAt)));
}

export async function beginExam(context: ExamContext): Promise<Reply> {
  const current = await resumeExamOrReportWait(context);
  if (current) return current;
  const attempt = await startExamAttempt(context);
  return showExamProgress(
    await advanceExam(attempt, context),
    context,
    attempt.items.length > 0 ? ALREADY_RUNNING_NOTICE : undefined,
  );
}

export async function syncAndDescribeExam(context: ExamContext): Promise<KnowledgeExam> {
  const attempt = await syncAndFindLatestAttempt(context.learner.id, context);
  return describeExam(attempt ? await advanceExam(attempt, context) : {}, context);
}

/** Grants extra time for future attempts, and for a running one that the requester may manage, which it returns. */
export async function saveExtraTime(
  learner: number,
  extraMs: number,
  context: ExamContext,
): Promise<ExamAttempt | undefined> {
  const { store, channelRef, now } = context;
  const running = (await store.exams.listByLearner(learner)).find(({ endedAt }) => endedAt === null);
  const managed = running && (await canManageAttempt(running, context)) ? running : undefined;
  return store.transaction(async () => {
    await store.exams.setAccommodation(learner, getWorkspaceScope(channelRef), extraMs);
    return (
      managed && store.exams.updateAttempt(managed.id, (current) => grantExtraTime(current, extraMs, now()))
    );
  });
}
