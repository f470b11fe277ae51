/** Handles written answers to a post's follow-up. They earn no points, and nothing grades them. */

import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import type { ActionArgs } from '../../../bot/action-id.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../../bot/command.ts';
import { getFormDraft } from '../../../bot/form-drafts.ts';
import { createRefusalError, findOwnPublishRefusal } from '../../../bot/publishing.ts';
import {
  type ChatUser,
  type Form,
  type FormField,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import {
  buildSayItForm,
  escapeMemberText,
  MAX_MEMBER_TEXT_LENGTH,
  readMemberText,
} from '../../practice/index.ts';
import { type DailyPostArgs, dailyActions } from '../actions.ts';
import { assertIsMember, loadAccess, requireDiscussion } from '../discussion/discussion.ts';
import {
  buildDiscussionBlocks,
  getAnswerTextName,
  getAudience,
  getAudienceName,
} from '../discussion/present.ts';
import { changeAnswer } from '../discussion/thread-answers.ts';
import { enqueueWithheldAnswer, getAnswerPlace } from '../discussion/withheld-answers.ts';
import type { DailyContext, DailyServices } from '../services.ts';

type DiscussionPolicy = AuthorizationPolicy<DailyServices, ActionInteraction<DailyPostArgs>>;

type SayArgs = ActionArgs<typeof dailyActions.say>;

const createAudienceField = (audience = 'channel'): FormField => ({
  name: 'audience',
  kind: 'one',
  label: 'Who can read it?',
  hint: 'When the question closes, a shared answer may be posted in its thread.',
  required: true,
  options: [
    { value: 'channel', label: 'This channel, with my name' },
    { value: 'me', label: 'Only me' },
  ],
  value: [audience],
});

const memberPolicy: DiscussionPolicy = {
  audienceDescription: 'current members of the channel',
  check: async ({ args }, context) =>
    assertIsMember((await requireDiscussion(args, context)).channelRef, context),
};

const showDiscussion = async (args: DailyPostArgs, context: DailyContext, page?: number) =>
  buildDiscussionBlocks(await requireDiscussion(args, context), context, page);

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
    run: async ({ args }, context) => privateReply(...(await showDiscussion(args, context))),
  },
  // These replace their message instead of editing it, so that a forged press can't put answers in a public one.
  'answer-page': {
    policy: memberPolicy,
    ackMode: 'private',
    replacesMessage: true,
    run: async ({ args }, context) => privateReply(...(await showDiscussion(args, context, args.page))),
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
        ...(await showDiscussion(args, context)),
      );
    },
  },
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;

/** It opens on the member's earlier answer and its audience, from whichever button, so that rewording changes no audience. */
function buildAnswerForm(
  { args }: ActionInteraction<SayArgs>,
  { learning }: DailyServices,
  user: ChatUser,
): Form {
  const followUp = learning.bank.get(args.questionId ?? '')?.followUp;
  const earlier = getFormDraft(user, getAnswerTextName(args.postId))?.text || undefined;
  // The button may be older than the answer's latest change.
  const known = getFormDraft(user, getAudienceName(args.postId))?.text;
  const editing = known === 'channel' || known === 'me' ? known : args.editing;
  const form = buildSayItForm(dailyActions.say.id({ ...args, editing, notice: 'thread' }), followUp, earlier);
  return { ...form, fields: [...form.fields, createAudienceField(editing)] };
}

async function saveWrittenAnswer(
  { args, fields }: ActionInteraction<SayArgs>,
  context: DailyContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const discussion = await requireDiscussion(args, context);
  const { hasPlayed, ownAnswer, isRemoved } = await loadAccess(discussion, context);
  if (!hasPlayed) throw new UserError('Play the question first. Use `/daily` to see today’s.');
  const typed = readMemberText(fields.answer);
  const audience = String(fields.audience) === 'channel' ? 'channel' : 'me';
  // A blank form changes only the earlier answer's audience. Sharing is the default, so it must have opened on Only me to publish that.
  const isMoved =
    ownAnswer && audience !== getAudience(ownAnswer) && (audience === 'me' || args.editing === 'me');
  const answer = typed || (isMoved && ownAnswer.text);
  if (!answer)
    return privateReply(...(await buildDiscussionBlocks(discussion, context, ownAnswer ? 0 : 'none')));

  // What a hidden member writes stays private even if they show themselves later.
  const isOffered = audience === 'channel' && !learner.hidden && !isRemoved;
  const place = getAnswerPlace(discussion.channelRef);
  const refusal = isOffered ? await findOwnPublishRefusal(place, context) : undefined;
  // Saving this edit as private would cost the answer its place in the thread, for good. The error gives the text back.
  if (refusal === 'unchecked' && ownAnswer?.isInThread) throw createRefusalError(refusal);
  const warning = await changeAnswer(args.postId, learner.id, context, () =>
    store.transaction(async () => {
      await store.discussions.saveAnswer(args.postId, {
        learner: learner.id,
        text: answer,
        isShared: isOffered && !refusal,
        mayBePosted: isOffered && (!refusal || refusal === 'unchecked') && args.notice === 'thread',
        refusal,
        at: now(),
      });
      if (refusal === 'unchecked') await enqueueWithheldAnswer(args.postId, learner.id, place, context);
    }),
  );
  // The form may have opened without the earlier answer, so that is given back instead of vanishing.
  const replaced = ownAnswer?.text !== answer && ownAnswer?.text;
  return privateReply(
    ...(replaced ? [text(`This replaces your earlier answer: “${escapeMemberText(replaced)}”`)] : []),
    ...warning,
    ...(await buildDiscussionBlocks(discussion, context)),
  );
}
