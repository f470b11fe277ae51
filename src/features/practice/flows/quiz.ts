/** Takes a learner through a session: it records each answer, opens the next question and closes the session. */

import { UserError } from '../../../bot/command.ts';
import { footnote, type Reply, reply, text } from '../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  getQuestionKindHandler,
  type LearnerResponse,
  type Question,
} from '../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { simulateActions } from '../../run-view/index.ts';
import type { QuizResponse } from '../api.ts';
import type { FsrsGrade } from '../rules/answer-log.ts';
import { practicePreferences } from '../rules/preferences.ts';
import { parseAnswerGradingForm, parseQuizAnswer } from '../rules/responses.ts';
import {
  ALREADY_ANSWERED_MESSAGE,
  type AnsweredQuizItem,
  assertDraftIsEditable,
  isFlashcard,
  isRevealed,
  type PracticeSession,
  type PracticeSessionItem,
  type PresentedQuestion,
  type QuizItem,
  REVEALED_FLASHCARD_DRAFT,
} from '../rules/sessions.ts';
import type { PracticeContext } from '../services.ts';
import { findFeedbackModel } from '../views/ai-feedback.ts';
import { buildDraftAnswerBlocks } from '../views/draft.ts';
import { renderQuizItem } from '../views/question.ts';
import {
  type AnswerResultOptions,
  buildQuizResultBlocks,
  buildSessionFinishedBlocks,
  buildStoryVerdictBlocks,
  requireAnsweredQuizItem,
} from '../views/result.ts';
import { findQuestionRun, renderFullQuestionRun } from '../views/run-images.ts';
import {
  buildSetupOffer,
  buildWeeklyRatingPrompt,
  describeSession,
  type SessionSummary,
} from '../views/session-summary.ts';

/** Goes on with an item from its current state: unanswered, drafted or answered. */
export async function resumeQuestion(
  item: QuizItem,
  context: PracticeContext,
  notice?: string,
  placed?: readonly number[],
): Promise<Reply> {
  if (item.review) return finishQuestion(item, context);
  if (item.sessionItem.draft !== undefined)
    return reply(...buildDraftAnswerBlocks(item, findFeedbackModel(context)));
  return reply(...(await renderQuizItem(item, context, notice, placed)));
}

export async function submitAnswerAndShowResult(
  item: PresentedQuestion,
  response: LearnerResponse,
  context: PracticeContext,
): Promise<Reply> {
  const answered = await submitQuizResponse(item, response, context);
  if (answered.review.eventKey !== context.eventKey)
    return finishQuestion(answered, context, { notice: ALREADY_ANSWERED_MESSAGE });
  if (!item.sessionItem.session.filter.isInStory) return finishQuestion(answered, context);
  const runBlocks = await renderFullQuestionRun(item.question, context);
  return reply(...buildStoryVerdictBlocks(answered, runBlocks));
}

export const submitQuizResponse = async (
  item: PresentedQuestion,
  response: LearnerResponse,
  context: PracticeContext,
  grade?: FsrsGrade,
): Promise<AnsweredQuizItem> =>
  context.learning.submitAnswer(item, response, {
    learner: context.learner,
    scope: getWorkspaceScope(
      await context.store.answers.findCreditedWorkspace(context.learner.id, context.channelRef),
    ),
    ...(context.channelRef.isDirect !== true && { channel: context.channelRef.channel }),
    eventKey: context.eventKey,
    now: context.now(),
    ...(grade !== undefined && { grade }),
  });

/** Saves the first session with an answer as the one that offers setup, and returns whether it is this one. */
async function claimSetupOffer(
  { id }: PracticeSession,
  { store, learner }: PracticeContext,
): Promise<boolean> {
  const { planOfferedSessionId } = practicePreferences.of(learner);
  if (planOfferedSessionId !== undefined) return planOfferedSessionId === id;
  await store.learners.updatePreferences(
    learner.id,
    practicePreferences.change({ planOfferedSessionId: id }),
  );
  return true;
}

/** A summary asks for one thing at most, so the rating waits for a review that has nothing else to ask. */
async function closeSession(session: PracticeSession, context: PracticeContext): Promise<SessionSummary> {
  const { answers, ...summary } = await describeSession(session, context, { showsPoints: true });
  const offer =
    answers.length > 0 && (await claimSetupOffer(session, context)) ? buildSetupOffer(context) : [];
  return {
    ...summary,
    followUpBlocks: offer.length > 0 ? offer : await buildWeeklyRatingPrompt(session, context),
  };
}

/** Saves an answered question's run for its button, closes the session after its last question, and returns the result. */
export async function finishQuestion(
  item: QuizItem,
  context: PracticeContext,
  options: Pick<AnswerResultOptions, 'notice' | 'isCorrecting'> = {},
): Promise<Reply> {
  const answered = requireAnsweredQuizItem(item, context);
  const { session } = answered.sessionItem;
  const [runActionId, runBlocks, sessionSummary] = await Promise.all([
    saveQuestionRun(answered.question, context),
    renderFullQuestionRun(answered.question, context),
    answered.isLastInSession ? closeSession(session, context) : undefined,
  ]);
  const result = await buildQuizResultBlocks(answered, context, { runActionId, sessionSummary, ...options });
  return reply(...runBlocks, ...result);
}

/** Marks the question after this one as shown and returns it, or returns `undefined` at the end of the session. */
export async function openNextItem(
  { session, position }: PracticeSessionItem,
  { store, learning, learner, now }: PracticeContext,
): Promise<QuizItem | undefined> {
  for (let nextPosition = position + 1; nextPosition < session.questions.length; nextPosition++) {
    const sessionItem = await store.practiceSessions.markShown(session.id, nextPosition, now());
    const [following, suspendedIds] = await Promise.all([
      sessionItem && learning.loadItem(sessionItem, now()),
      store.questionReports.listSetAside(learner.id),
    ]);
    // Skip questions that were removed or set aside after the session began.
    if (following && !suspendedIds.has(following.question.id)) return following;
  }
  return undefined;
}

export async function advanceSession(
  item: Pick<QuizItem, 'sessionItem'>,
  context: PracticeContext,
): Promise<Reply> {
  const following = await openNextItem(item.sessionItem, context);
  if (following) return resumeQuestion(following, context);
  return reply(...buildSessionFinishedBlocks(item, await closeSession(item.sessionItem.session, context)));
}

export async function startAnotherPracticeSession(
  item: Pick<QuizItem, 'sessionItem'>,
  context: PracticeContext,
): Promise<Reply> {
  const { learning, learner, now, random } = context;
  const { mode, filter } = item.sessionItem.session;
  const following =
    (mode === 'review' ? await learning.startReview(learner, filter.count ?? 20, now()) : undefined) ??
    (await learning.startQuiz(learner, mode === 'quiz' && !filter.post ? filter : {}, now(), random));
  return following ? resumeQuestion(following, context) : reply(text('There are no questions left.'));
}

/** Saves the question's run, and returns the id of the action that opens it, or `undefined` if there is no valid run. */
export async function saveQuestionRun(
  question: Question,
  services: Pick<PracticeContext, 'scenarios' | 'now'> & {
    readonly store: Pick<PracticeContext['store'], 'runs'>;
  },
): Promise<string | undefined> {
  const { scenarios, store, now } = services;
  const { run, outcomes } = question;
  // The verdict has shown a prediction's run, and opening that in the channel would spoil it for the others.
  if (run && outcomes) return simulateActions.watch.id({ scenarioId: run.scenario, preset: run.preset });
  const runConfig = findQuestionRun(question, scenarios);
  return runConfig && simulateActions.open.id({ runId: await store.runs.save(runConfig, now()) });
}

/**
 * Records the response to an unanswered item, or saves it as a draft if it needs self-grading.
 * @throws UserError if the response is invalid or doesn't fit the question.
 */
export async function saveWebResponse(
  item: QuizItem,
  response: QuizResponse,
  context: PracticeContext,
): Promise<QuizItem> {
  const { question } = item;
  const kind = getQuestionKindHandler(question);
  const submit = (answer: LearnerResponse | undefined) => {
    if (!answer) throw new UserError(ANSWER_OPTIONS_CHANGED_MESSAGE);
    return submitQuizResponse(item, answer, context);
  };
  // Someone who has seen the solution must not earn points with it.
  if (isRevealed(item))
    return response.type === 'recalled'
      ? submitQuizResponse(item, { kind: 'recalled' }, context, response.grade)
      : item;
  if (response.type === 'skip') return submit({ kind: 'none' });
  if (response.type === 'reveal' && isFlashcard(item) && item.sessionItem.draft === undefined)
    return context.learning.saveDraft(item, REVEALED_FLASHCARD_DRAFT);
  if (response.type === 'covered' && item.sessionItem.draft !== undefined)
    return submit(parseAnswerGradingForm(item, { covered: response.keys }));
  const answer = parseQuizAnswer(question, response);
  if (!kind.manualGrading) return submit(answer);
  assertDraftIsEditable(item);
  return context.learning.saveDraft(item, kind.manualGrading.getText(answer));
}

/** Continues the session when its current question no longer exists. */
export async function skipWithdrawnQuestion(
  sessionItem: PracticeSessionItem,
  context: PracticeContext,
): Promise<Reply> {
  const { length: answeredCount } = await context.learning.listSessionReviews(sessionItem.session);
  const wasOnlyQuestion =
    answeredCount === 0 && sessionItem.position === sessionItem.session.questions.length - 1;
  const moveOn = wasOnlyQuestion ? startAnotherPracticeSession : advanceSession;
  const following = await moveOn({ sessionItem }, context);
  return {
    ...following,
    blocks: [footnote('That question was withdrawn.'), ...following.blocks],
  };
}
