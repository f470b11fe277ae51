/** What every button under a question shares: it must be the learner's own, and the question may have been withdrawn. */

import {
  type ActionHandler,
  type ActionInteraction,
  type AuthorizationPolicy,
  UserError,
} from '../../../../bot/command.ts';
import type { Reply } from '../../../../chat/index.ts';
import type { QuizItemArgs } from '../../actions.ts';
import { skipWithdrawnQuestion } from '../../flows/quiz.ts';
import {
  createQuestionNotFoundError,
  type PracticeSessionItem,
  type PresentedQuestion,
  type QuizItem,
  toPresentedQuestion,
} from '../../rules/sessions.ts';
import type { PracticeContext, PracticeServices } from '../../services.ts';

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

type ItemAction<Item, Args> = (
  item: Item,
  context: PracticeContext,
  interaction: ActionInteraction<Args>,
) => Promise<Reply> | Reply;

/** Creates a handler for an action on one of the user's own quiz items. */
export function createQuizItemHandler<Args extends QuizItemArgs>(
  run: ItemAction<QuizItem, Args>,
  ackMode: 'update' | 'private' | 'form' = 'update',
): ActionHandler<PracticeServices, Args> {
  return {
    policy: quizItemOwnerPolicy,
    ackMode,
    async run(interaction, context) {
      const sessionItem = await requireSessionItem(interaction, context);
      const item = await context.learning.loadItem(sessionItem, context.now());
      return item ? run(item, context, interaction) : skipWithdrawnQuestion(sessionItem, context);
    },
  };
}

/**
 * Works like `createQuizItemHandler` but skips reading the answer log. Use it for actions that move on or
 * that submit an answer.
 */
export const createPresentedQuestionHandler = <Args extends QuizItemArgs>(
  run: ItemAction<PresentedQuestion, Args>,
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

export const reviewSessionOwnerPolicy: AuthorizationPolicy<
  PracticeServices,
  ActionInteraction<{ readonly sessionId: number }>
> = {
  audienceDescription: 'the person who did the review',
  async check(interaction, context) {
    const { session } = (await context.store.practiceSessions.getItem(interaction.args.sessionId, 0)) ?? {};
    if (session?.learner !== context.learner.id || session.mode !== 'review')
      throw new UserError('This review belongs to someone else. Use `/review` to start your own.');
  },
};
