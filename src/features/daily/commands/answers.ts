/** Handles the buttons, menus and forms of a channel's post. */

import { canReadChannel, isRequestFromChannel } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import {
  type ActionHandler,
  type ActionInteraction,
  type AuthorizationPolicy,
  UserError,
} from '../../../bot/command.ts';
import { type MessageBlock, privateReply, type Reply, reply } from '../../../chat/index.ts';
import {
  createAnswerFromOptionHashes,
  getQuestionKindHandler,
  type Question,
} from '../../../content/questions/index.ts';
import { buildAnswerFormById, parseAnswerForm, parseOrderingProgress } from '../../practice/index.ts';
import { type DailyPostArgs, dailyActions } from '../actions.ts';
import { gradeOwnAnswer } from '../flows/grading.ts';
import {
  gradeAndShowPost,
  gradeAndShowPrevious,
  gradeAndShowSolution,
  playPostedPuzzle,
  saveAnswer,
} from '../flows/play.ts';
import { acceptReminder } from '../flows/reminder.ts';
import { type DailyPost, getPostOptionOrder, getPostShuffleSeed } from '../rules/post.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { getPostedQuestion, loadPost } from '../views/find-post.ts';
import {
  buildOptionsChangedNotice,
  buildOrderingPrompt,
  buildWithdrawnPostBlocks,
} from '../views/question.ts';

/** Slack's Home tab counts as a direct message, and private replies with an image arrive there too. */
export const postReaderPolicy: AuthorizationPolicy<DailyServices, DailyPostArgs> = {
  audienceDescription: 'current members of the channel, there or in a direct message',
  async check(args, context) {
    const { store, channelRef } = context;
    const post = await loadPost(args, context);
    const postChannel = (await store.schedules.get(post.schedule))?.channelRef;
    if (postChannel && isRequestFromChannel(postChannel, context)) return;
    assertSenderCan('answer-channel-question', context);
    if (postChannel && channelRef.isDirect && (await canReadChannel(postChannel, context))) return;
    throw new UserError('That question was posted in another channel. Use `/daily` to see today’s question.');
  },
};

export const canSeePostPolicy: AuthorizationPolicy<DailyServices, ActionInteraction<DailyPostArgs>> = {
  audienceDescription: postReaderPolicy.audienceDescription,
  check: ({ args }, context) => postReaderPolicy.check(args, context),
};

export const dailyAnswerHandlers = {
  answer: createPostHandler((post, question, interaction, context) => {
    const response = createAnswerFromOptionHashes(question, [interaction.args.optionKey]);
    return saveAnswer(post, question, response, context);
  }),
  choose: createPostHandler((post, question, { selectedValues }, context) => {
    if (selectedValues.length === 0) throw new UserError('Select at least one option.');
    const response = createAnswerFromOptionHashes(question, selectedValues);
    return saveAnswer(post, question, response, context);
  }),
  /** Opens a form, which is built from the id's arguments alone. */
  write: {
    policy: canSeePostPolicy,
    ackMode: 'form',
    form({ args: { postId, questionId } }, { learning }) {
      const action = dailyActions.written.id({ postId });
      return buildAnswerFormById(questionId, learning.bank, getPostShuffleSeed(postId), action);
    },
    // An ordering question is answered in a private message, because the post is shared by everyone.
    run: createPostHandler(async (post, question, _interaction, context) => {
      if (await gradeOwnAnswer(post, question, context))
        return privateReply(...(await gradeAndShowPost(post, context)));
      return privateReply(
        ...(getQuestionKindHandler(question).selectionMode === 'each'
          ? buildOrderingPrompt(post, question, [])
          : buildOptionsChangedNotice(post, question)),
      );
    }).run,
  },
  order: {
    ...createPostHandler<ActionArgs<typeof dailyActions.order>>(async (post, question, { args }, context) => {
      const displayOrder = getPostOptionOrder(question, post.id);
      const order = parseOrderingProgress({ question, displayOrder }, args);
      if (!order) return reply(...buildOptionsChangedNotice(post, question));
      if (order.answer) return reply(...(await saveAnswer(post, question, order.answer, context)).blocks);
      return reply(...buildOrderingPrompt(post, question, order.placed));
    }),
    ackMode: 'update',
  },
  written: createPostHandler((post, question, { fields }, context) => {
    const response = parseAnswerForm(question, fields);
    if (typeof response === 'string') throw new UserError(response);
    return saveAnswer(post, question, response, context);
  }),
  mine: createPrivateHandler((post, context) => gradeAndShowPost(post, context, { isDetailed: true })),
  previous: createPrivateHandler(gradeAndShowPrevious),
  play: createPrivateHandler(playPostedPuzzle),
  solution: createPrivateHandler(gradeAndShowSolution),
  remind: createPrivateHandler(acceptReminder),
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;

function createPrivateHandler(
  show: (post: DailyPost, context: DailyContext) => Promise<MessageBlock[]>,
): ActionHandler<DailyServices, DailyPostArgs> {
  return {
    policy: canSeePostPolicy,
    ackMode: 'private',
    run: async (interaction, context) =>
      privateReply(...(await show(await loadPost(interaction.args, context), context))),
  };
}

function createPostHandler<Args extends DailyPostArgs>(
  run: (
    post: DailyPost,
    question: Question,
    interaction: ActionInteraction<Args>,
    context: DailyContext,
  ) => Promise<Reply> | Reply,
): ActionHandler<DailyServices, Args> {
  return {
    policy: canSeePostPolicy,
    ackMode: 'private',
    async run(interaction, context) {
      const post = await loadPost(interaction.args, context);
      const question = await getPostedQuestion(post, context.learning);
      if (question === undefined) return privateReply(...buildWithdrawnPostBlocks(post));
      return run(post, question, interaction, context);
    },
  };
}
