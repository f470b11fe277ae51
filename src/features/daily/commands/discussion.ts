/** Handles written answers and members' own questions. They earn no points, and nothing grades them. */

import { assertCanReadChannel, canManageChannel, listUserIds } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionArgs, integerArg } from '../../../bot/action-id.ts';
import { assertSenderCan } from '../../../bot/assistant-policy.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  PermissionError,
  UserError,
} from '../../../bot/command.ts';
import { offerConfirmation } from '../../../bot/confirmation.ts';
import { getFormDraft } from '../../../bot/form-drafts.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import {
  buttons,
  type ChannelRef,
  type ChatEvent,
  type ChatUser,
  type Form,
  type FormField,
  formatChannelTag,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import {
  buildSayItForm,
  escapeMemberText,
  MAX_MEMBER_TEXT_LENGTH,
  readMemberText,
} from '../../practice/index.ts';
import { dailyActions } from '../actions.ts';
import { type Discussion, getLoadedPrompt, loadAccess, loadDiscussion } from '../discussion/discussion.ts';
import { drawGroupQuestion } from '../discussion/group-question.ts';
import { buildDiscussionBlocks, buildDiscussionMenu, getAnswerTextName } from '../discussion/present.ts';
import { assertCanPost } from '../post-now.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { requireScheduleById, scheduleManagerPolicy } from '../setup/resolve-schedule.ts';
import { isStopped } from '../setup/settings.ts';
import type { DiscussionKey } from '../store/discussions.ts';

type DiscussionPolicy = AuthorizationPolicy<DailyServices, ActionInteraction<DiscussionKey>>;

type SayArgs = ActionArgs<typeof dailyActions.say>;

const createAudienceField = (audience = 'channel'): FormField => ({
  name: 'audience',
  kind: 'one',
  label: 'Who can read it?',
  required: true,
  options: [
    { value: 'channel', label: 'This channel, with my name' },
    { value: 'me', label: 'Only me' },
  ],
  value: [audience],
});

async function requireDiscussion(key: DiscussionKey | undefined, context: DailyContext): Promise<Discussion> {
  const discussion = key && (await loadDiscussion(key, context));
  if (!discussion)
    throw new UserError('That question is no longer available. Use `/daily` to see today’s question.');
  return discussion;
}

async function assertIsMember(channelRef: ChannelRef, context: DailyContext): Promise<void> {
  assertSenderCan('join-discussion', context);
  await assertCanReadChannel(channelRef, context);
}

const memberPolicy: DiscussionPolicy = {
  audienceDescription: 'current members of the channel',
  check: async ({ args }, context) =>
    assertIsMember((await requireDiscussion(args, context)).channelRef, context),
};

const organizerPolicy: DiscussionPolicy = {
  audienceDescription: 'managers who are members of the channel',
  async check({ args }, context) {
    const { channelRef } = await requireDiscussion(args, context);
    await assertIsMember(channelRef, context);
    if (!canManageChannel(channelRef, context))
      throw new PermissionError('Only its author or an organizer can remove that.');
  },
};

const askerOrOrganizerPolicy: DiscussionPolicy = {
  audienceDescription: 'the member who asked, and the channel’s managers',
  async check(interaction, context) {
    const { isAsker } = await loadAccess(await requireDiscussion(interaction.args, context), context);
    await (isAsker ? memberPolicy : organizerPolicy).check(interaction, context);
  },
};

const showDiscussion = async (key: DiscussionKey, context: DailyContext, page?: number | 'none') =>
  buildDiscussionBlocks(await requireDiscussion(key, context), context, page);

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
      await context.store.discussions.deleteAnswer(args, context.learner.id);
      return privateReply(text('Your answer was deleted.'), ...(await showDiscussion(args, context)));
    },
  },
  unshare: {
    policy: organizerPolicy,
    ackMode: 'private',
    replacesMessage: true,
    async run({ args, selectedValues: [author] }, context) {
      await removeAnswer(args, integerArg.catch(0).parse(author), context);
      return privateReply(
        text('That answer was removed. Only its author can still read it.'),
        ...(await showDiscussion(args, context)),
      );
    },
  },
  moderate: {
    policy: scheduleManagerPolicy,
    ackMode: 'private',
    async run({ args: { scheduleId }, selectedValues: [selected] }, context) {
      const discussion =
        selected && (await requireDiscussion(dailyActions.answers.parse(selected.split(':')), context));
      // An administrator can manage the schedule of a private channel without belonging to it.
      await assertIsMember(
        (discussion || (await requireScheduleById(scheduleId, context))).channelRef,
        context,
      );
      return privateReply(
        ...(await (discussion
          ? buildDiscussionBlocks(discussion, context)
          : buildDiscussionMenu(scheduleId, context))),
      );
    },
  },
  ask: {
    policy: {
      audienceDescription: 'current members of the channel',
      check: async ({ args }, context) =>
        assertIsMember((await requireScheduleById(args.scheduleId, context)).channelRef, context),
    },
    ackMode: 'form',
    maxFieldLength: MAX_MEMBER_TEXT_LENGTH,
    form: ({ args }) => ({
      action: dailyActions.ask.id(args),
      title: 'Ask the group',
      about:
        'Ask an open question, such as one that stumped you. I’ll post it with your name. A channel gets one a day.',
      submit: 'Post',
      fields: [
        {
          name: 'question',
          kind: 'paragraph',
          label: 'Your question',
          required: true,
          maxLength: MAX_MEMBER_TEXT_LENGTH,
        },
        {
          name: 'answer',
          kind: 'paragraph',
          label: 'Your own answer',
          hint: 'Optional. Others read it after writing theirs.',
          maxLength: MAX_MEMBER_TEXT_LENGTH,
        },
      ],
    }),
    run: askGroup,
  },
  withdraw: {
    policy: askerOrOrganizerPolicy,
    ackMode: 'private',
    run: async ({ args }, context) =>
      privateReply(
        text(
          'Remove this question, and delete everyone’s answers to it? The channel still gets only one question a day.',
        ),
        buttons(
          await offerConfirmation({ action: dailyActions.withdrawn.id(args), label: 'Remove it' }, context),
        ),
      ),
  },
  withdrawn: {
    policy: askerOrOrganizerPolicy,
    ackMode: 'update',
    requiresConfirmation: true,
    async run({ args: { id } }, context) {
      await context.store.discussions.removeQuestion(id);
      await drawGroupQuestion({ id, attemptCount: 0 }, context);
      return reply(text('The question and its answers were removed.'));
    },
  },
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;

function buildAnswerForm(
  { args }: ActionInteraction<SayArgs>,
  { learning, store }: DailyServices,
  user: ChatUser,
  event: ChatEvent,
): Form {
  const followUp = learning.bank.get(args.questionId ?? '')?.followUp;
  const earlier = args.editing && getFormDraft(user, getAnswerTextName(args))?.text;
  const form = buildSayItForm(dailyActions.say.id(args), followUp, earlier);
  return {
    ...form,
    ...(args.kind === 'group' && {
      about: getLoadedPrompt(args.id, event, store) ?? 'Answer the question that a member asked the group.',
    }),
    fields: [...form.fields, createAudienceField(args.editing)],
  };
}

async function saveWrittenAnswer(
  { args, fields }: ActionInteraction<SayArgs>,
  context: DailyContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const discussion = await requireDiscussion(args, context);
  const { hasPlayed, canWrite, ownAnswer } = await loadAccess(discussion, context);
  if (!hasPlayed) throw new UserError('Play the question first. Use `/daily` to see today’s.');
  if (!canWrite) throw new UserError('That question has closed, but you can still reply in its thread.');
  const answer = readMemberText(fields.answer);
  // Sharing is the default of every other form, so only one that opened on Only me can publish a private answer.
  const staysPrivate = ownAnswer?.isShared === false && args.editing !== 'me';
  // What a hidden member writes stays private even if they show themselves later.
  const isShared = String(fields.audience) === 'channel' && !staysPrivate && !learner.hidden;
  if (answer)
    await store.discussions.saveAnswer(args, { learner: learner.id, text: answer, isShared, at: now() });
  else if (ownAnswer && !isShared) await store.discussions.unshareAnswer(args, learner.id);
  // The form may have opened without the earlier answer, so that is given back instead of vanishing.
  const replaced = answer && ownAnswer?.text !== answer && ownAnswer?.text;
  return privateReply(
    ...(replaced ? [text(`This replaces your earlier answer: “${escapeMemberText(replaced)}”`)] : []),
    // The question may have been removed in the meantime, so it is loaded again.
    ...(await showDiscussion(args, context, answer || ownAnswer ? 0 : 'none')),
  );
}

/** Makes an answer private, and tries once to tell its author, who may not accept direct messages. */
async function removeAnswer(key: DiscussionKey, author: number, context: DailyContext): Promise<void> {
  const { store, outbox } = context;
  const { channelRef } = await requireDiscussion(key, context);
  const answer = await store.discussions.findAnswer(key, author);
  if (!answer?.isShared) return;
  await store.discussions.unshareAnswer(key, author);
  const { platform, workspaceId, channel } = channelRef;
  const [id] = await listUserIds(author, channelRef, store);
  const notice = `An organizer removed your answer from ${formatChannelTag(channel)}, so only you can read it: “${escapeMemberText(answer.text)}”`;
  if (id)
    await outbox(platform)
      ?.sendDirect({ platform, workspaceId, id, name: '' }, reply(text(notice)))
      .catch(() => undefined);
}

async function askGroup(
  { args, fields }: ActionInteraction<{ scheduleId: number }>,
  context: DailyContext,
): Promise<Reply> {
  const { store, learner, now } = context;
  const schedule = await requireScheduleById(args.scheduleId, context);
  const prompt = readMemberText(fields.question);
  const answer = readMemberText(fields.answer);
  if (!prompt)
    throw new UserError('Write a question, such as “How would you move a live table to a new shard key?”');
  if (learner.hidden)
    throw new UserError(
      'A question is posted with your name, and you’re hidden. To ask, first press **Show on leaderboards** in `/settings`.',
    );
  if (isStopped(schedule))
    throw new UserError('I no longer post in that channel. Use `/daily` to find today’s question.');
  await assertCanPost(schedule.channelRef, context);
  const authored = { learner: learner.id, at: now() };
  const day = getLocalDate(schedule.timezone, now());
  const question = await store.discussions.addQuestion({ ...authored, schedule: schedule.id, day, prompt });
  // A request that runs again after a crash finds its own question.
  if (question.learner !== learner.id || question.prompt !== prompt)
    throw new UserError('This channel has had its question for today. Please ask yours tomorrow.');
  if (answer)
    await store.discussions.saveAnswer(
      { kind: 'group', id: question.id },
      { ...authored, text: answer, isShared: true },
    );
  await drawGroupQuestion(question, context);
  const isPosted = (await store.discussions.findVisibleQuestion(question.id))?.messageId;
  return privateReply(
    text(
      `Your question is ${isPosted ? 'in' : 'on its way to'} ${formatChannelTag(schedule.channelRef.channel)}, and stays open for a week. Answers notify nobody, so press **Read the answers** on it to see what people wrote, or to remove it.`,
    ),
  );
}
