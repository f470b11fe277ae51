import type { ActionHandler } from '../../../../bot/command.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../../../bot/command.ts';
import { footnote, type Reply, reply, text } from '../../../../chat/index.ts';
import type { LearnerResponse } from '../../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import type { QuizItemArgs } from '../../actions.ts';
import { offerReviewsOrContinue } from '../../after-verdict.ts';
import { type PresentedQuestion, toPresentedQuestion } from '../../asking.ts';
import { buildDraftAnswerBlocks } from '../../draft.ts';
import { buildFixStepBlocks, offerFix } from '../../fix.ts';
import type { AnsweredQuizItem, QuizItem } from '../../learning.ts';
import {
  type AnswerResultOptions,
  buildAnswerResultBlocks,
  buildSessionFinishedBlocks,
  buildStoryVerdictBlocks,
} from '../../present.ts';
import { offerSayIt } from '../../say-it.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';
import { buildSessionSummary, type SessionSummary } from '../../session-summary.ts';
import { renderFullQuestionRun, renderQuizItem, saveQuestionRun } from '../../show.ts';
import type { FsrsGrade } from '../../store/cards.ts';
import type { PracticeSession, PracticeSessionItem } from '../../store/sessions.ts';
import { buildWeeklyRatingPrompt } from './rating.ts';

/**
 * Both the authorization check and the handler need the item, and on Postgres each lookup is a round trip.
 */
const sessionItemCache = new WeakMap<ActionInteraction, PracticeSessionItem | undefined>();

async function lookUpSessionItem(
  interaction: ActionInteraction<QuizItemArgs>,
  { store }: Pick<PracticeContext, 'store'>,
): Promise<PracticeSessionItem | undefined> {
  const { sessionId, position } = interaction.args;
  if (!sessionItemCache.has(interaction))
    sessionItemCache.set(interaction, await store.practiceSessions.getItem(sessionId, position));
  return sessionItemCache.get(interaction);
}

async function requireSessionItem(
  interaction: ActionInteraction<QuizItemArgs>,
  context: PracticeContext,
): Promise<PracticeSessionItem> {
  const sessionItem = await lookUpSessionItem(interaction, context);
  if (!sessionItem) throw createQuestionNotFoundError();
  return sessionItem;
}

export const quizItemOwnerPolicy: AuthorizationPolicy<PracticeServices, ActionInteraction<QuizItemArgs>> = {
  audienceDescription: 'the person taking the quiz',
  prefetch: lookUpSessionItem,
  async check(interaction, context) {
    if ((await requireSessionItem(interaction, context)).session.learner !== context.learner.id)
      throw new UserError('This question belongs to someone else’s quiz. Use `/quiz` to start your own.');
  },
};

/** Creates a handler for an action on one of the user's own quiz items. */
export function createQuizItemHandler<Args extends QuizItemArgs>(
  run: (
    item: QuizItem,
    interaction: ActionInteraction<Args>,
    context: PracticeContext,
  ) => Promise<Reply> | Reply,
): ActionHandler<PracticeServices, Args> {
  return {
    policy: quizItemOwnerPolicy,
    ackMode: 'update',
    async run(interaction, context) {
      const sessionItem = await requireSessionItem(interaction, context);
      const item = await context.learning.loadItem(sessionItem, context.now());
      return item === undefined
        ? skipWithdrawnQuestion(sessionItem, context)
        : run(item, interaction, context);
    },
  };
}

/**
 * Works like `createQuizItemHandler` but skips reading the answer log. Use it for actions that move on or
 * that submit an answer.
 */
export const createPresentedQuestionHandler = <Args extends QuizItemArgs>(
  run: (
    item: PresentedQuestion,
    context: PracticeContext,
    interaction: ActionInteraction<Args>,
  ) => Promise<Reply> | Reply,
): ActionHandler<PracticeServices, Args> => ({
  policy: quizItemOwnerPolicy,
  ackMode: 'update',
  async run(interaction, context) {
    const sessionItem = await requireSessionItem(interaction, context);
    const question = await context.learning.getQuestion(sessionItem.question);
    return question
      ? run(toPresentedQuestion(sessionItem, question), context, interaction)
      : skipWithdrawnQuestion(sessionItem, context);
  },
});

/** Shows an item in its current state: unanswered, drafted or answered. */
export async function showQuizItem(
  item: QuizItem,
  context: PracticeContext,
  notice?: string,
  placed?: readonly number[],
): Promise<Reply> {
  if (item.review) return showAnswerResult(item, context);
  if (item.sessionItem.draft !== undefined)
    return reply(...buildDraftAnswerBlocks(item, context.model?.name));
  return reply(...(await renderQuizItem(item, context, notice, placed)));
}

export const ALREADY_ANSWERED_MESSAGE = 'You already answered this question. Only your first answer counts.';

export async function submitAnswerAndShowResult(
  item: PresentedQuestion,
  response: LearnerResponse,
  context: PracticeContext,
): Promise<Reply> {
  const answered = await submitQuizResponse(item, response, context);
  if (answered.review.eventKey !== context.eventKey)
    return showAnswerResult(answered, context, { notice: ALREADY_ANSWERED_MESSAGE });
  if (!item.sessionItem.session.filter.isInStory) return showAnswerResult(answered, context);
  const runBlocks = await renderFullQuestionRun(item.question, context);
  return reply(...buildStoryVerdictBlocks(answered, runBlocks, offerSayIt(answered)));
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

export function requireAnsweredQuizItem(item: QuizItem, { learning }: PracticeContext): AnsweredQuizItem {
  if (item.review === undefined) throw new UserError('Answer the question first.');
  return learning.toAnsweredItem({ ...item, review: item.review });
}

/** A summary asks for one thing at most, so the rating waits for a review that has nothing else to ask. */
async function closeSession(session: PracticeSession, context: PracticeContext): Promise<SessionSummary> {
  const summary = await buildSessionSummary(session, context);
  if (summary.followUpBlocks.length > 0) return summary;
  return { ...summary, followUpBlocks: await buildWeeklyRatingPrompt(session, context) };
}

export async function showAnswerResult(
  item: QuizItem,
  context: PracticeContext,
  options: Pick<AnswerResultOptions, 'notice' | 'isCorrecting'> = {},
): Promise<Reply> {
  const answered = requireAnsweredQuizItem(item, context);
  const { session } = answered.sessionItem;
  const isNewDailyAnswer = session.filter.post !== undefined && answered.review.eventKey === context.eventKey;
  const [runActionId, runBlocks, sessionSummary] = await Promise.all([
    saveQuestionRun(answered.question, context),
    renderFullQuestionRun(answered.question, context),
    answered.isLastInSession ? closeSession(session, context) : undefined,
  ]);
  const section =
    answered.outcome === 'right'
      ? undefined
      : context.questionGuide.findSectionLink(answered.question, context);
  return reply(
    ...runBlocks,
    ...buildAnswerResultBlocks(answered, context.now(), {
      runActionId,
      sessionSummary,
      ...(isNewDailyAnswer
        ? {
            fixBlocks: buildFixStepBlocks(answered, context.learning.bank),
            nextButton: await offerReviewsOrContinue(answered.question, undefined, context),
          }
        : {
            fixButton: offerFix(answered, context.learning.bank),
            nextButton: await context.planAdvisor.findReviewPuzzleButton(
              answered.question.id,
              context.learner,
              context.now(),
            ),
          }),
      sectionButton: section?.button,
      followUpButton: offerSayIt(answered),
      ...options,
    }),
  );
}

/** Continues the session when its current question no longer exists. */
async function skipWithdrawnQuestion(
  sessionItem: PracticeSessionItem,
  context: PracticeContext,
): Promise<Reply> {
  const { length: answeredCount } = await context.learning.listSessionReviews(sessionItem.session);
  const wasOnlyQuestion =
    answeredCount === 0 && sessionItem.position === sessionItem.session.questions.length - 1;
  const following = await (wasOnlyQuestion ? startAnotherPracticeSession : showNextQuestion)(
    { sessionItem },
    context,
  );
  return {
    ...following,
    blocks: [footnote('That question was withdrawn.'), ...following.blocks],
  };
}

/** Presents the question after this one, or returns `undefined` at the end of the session. */
export async function presentNextItem(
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

export async function showNextQuestion(
  item: Pick<QuizItem, 'sessionItem'>,
  context: PracticeContext,
): Promise<Reply> {
  const following = await presentNextItem(item.sessionItem, context);
  if (following) return showQuizItem(following, context);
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
  return following ? showQuizItem(following, context) : reply(text('There are no questions left.'));
}

export const createQuestionNotFoundError = () =>
  new UserError('That question is no longer available. Use `/quiz` to get a new one.');
