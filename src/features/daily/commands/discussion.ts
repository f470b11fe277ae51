/** Handles written answers to a post's follow-up. They earn no points, and nothing grades them. */

import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionInteraction, AuthorizationPolicy } from '../../../bot/command.ts';
import { privateReply, text } from '../../../chat/index.ts';
import { MAX_MEMBER_TEXT_LENGTH } from '../../practice/index.ts';
import type { DailyPostArgs, dailyActions } from '../actions.ts';
import {
  gradeAndShowDiscussion,
  requestAnswerFeedback,
  saveWrittenAnswer,
} from '../flows/discussion/answers.ts';
import { changeAnswer } from '../flows/discussion/thread.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { assertIsMember, requireDiscussion } from '../views/discussion/access.ts';
import { buildAnswerForm } from '../views/discussion/answers.ts';

const memberPolicy: AuthorizationPolicy<DailyServices, ActionInteraction<DailyPostArgs>> = {
  audienceDescription: 'current members of the channel',
  check: async ({ args }, context) =>
    assertIsMember((await requireDiscussion(args, context)).channelRef, context),
};

const gradeAndShowById = async (args: DailyPostArgs, context: DailyContext, page?: number) =>
  gradeAndShowDiscussion(await requireDiscussion(args, context), context, page);

export const discussionHandlers = {
  say: {
    policy: memberPolicy,
    ackMode: 'form',
    maxFieldLength: MAX_MEMBER_TEXT_LENGTH,
    form: buildAnswerForm,
    run: saveWrittenAnswer,
  },
  answers: {
    policy: memberPolicy,
    ackMode: 'private',
    run: async ({ args }, context) => privateReply(...(await gradeAndShowById(args, context))),
  },
  feedback: {
    policy: memberPolicy,
    ackMode: 'private',
    run: ({ args }, context) => requestAnswerFeedback(args, context),
  },
  // These replace their message instead of editing it, so that a forged press can't put answers in a public one.
  'answer-page': {
    policy: memberPolicy,
    ackMode: 'private',
    replacesMessage: true,
    run: async ({ args }, context) => privateReply(...(await gradeAndShowById(args, context, args.page))),
  },
  'delete-answer': {
    policy: memberPolicy,
    ackMode: 'private',
    replacesMessage: true,
    async run({ args }, context) {
      const { store, learner } = context;
      const warning = await changeAnswer(args.postId, learner.id, context, () =>
        store.discussions.deleteAnswer(args.postId, learner.id),
      );
      return privateReply(
        text('Your answer was deleted.'),
        ...warning,
        ...(await gradeAndShowById(args, context)),
      );
    },
  },
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;
