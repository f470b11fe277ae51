/** Lets whoever may delete a channel's messages remove an answer there, and stop a member from sharing or allow it again. */

import { canModerateChannel, listUserIds } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionArgs, integerArg } from '../../../bot/action-id.ts';
import {
  type ActionInteraction,
  type AuthorizationPolicy,
  PermissionError,
  UserError,
} from '../../../bot/command.ts';
import { addPlatformDeadline } from '../../../bot/platform-deadline.ts';
import {
  buttons,
  type ChannelRef,
  formatChannelTag,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../chat/index.ts';
import { escapeMemberText } from '../../practice/index.ts';
import { type DailyPostArgs, dailyActions } from '../actions.ts';
import { assertIsMember, requireDiscussion } from '../discussion/discussion.ts';
import { buildModerationMenu, listModeratedMembers } from '../discussion/moderation-menu.ts';
import { buildDiscussionBlocks } from '../discussion/present.ts';
import { changeAnswer } from '../discussion/thread-answers.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { requireScheduleById } from '../setup/resolve-schedule.ts';

type SharingInteraction = ActionInteraction<ActionArgs<(typeof dailyActions)['stop-sharing']>>;

/** An administrator can manage a private channel without belonging to it. */
async function assertIsModerator(channelRef: ChannelRef, context: DailyContext): Promise<void> {
  if (!canModerateChannel(channelRef, context))
    throw new PermissionError(
      'Only an organizer, or someone who can delete messages in that channel, can moderate its answers.',
    );
  await assertIsMember(channelRef, context);
}

const audienceDescription = 'managers and moderators who are members of the channel';

const postModeratorPolicy: AuthorizationPolicy<DailyServices, ActionInteraction<DailyPostArgs>> = {
  audienceDescription,
  check: async ({ args }, context) =>
    assertIsModerator((await requireDiscussion(args, context)).channelRef, context),
};

const scheduleModeratorPolicy: AuthorizationPolicy<
  DailyServices,
  ActionInteraction<{ readonly scheduleId: number }>
> = {
  audienceDescription,
  check: async ({ args }, context) =>
    assertIsModerator((await requireScheduleById(args.scheduleId, context)).channelRef, context),
};

export const moderationHandlers = {
  unshare: { policy: postModeratorPolicy, ackMode: 'private', replacesMessage: true, run: removeAnswer },
  moderate: {
    policy: scheduleModeratorPolicy,
    ackMode: 'private',
    async run({ args: { scheduleId, page }, selectedValues: [selected] }, context) {
      if (!selected)
        return privateReply(
          ...(await buildModerationMenu(await requireScheduleById(scheduleId, context), context, page)),
        );
      const discussion = await requireDiscussion(dailyActions.answers.parse(selected.split(':')), context);
      await assertIsMember(discussion.channelRef, context);
      return privateReply(...(await buildDiscussionBlocks(discussion, context)));
    },
  },
  'stop-sharing': { policy: scheduleModeratorPolicy, ackMode: 'private', run: stopSharing },
  'allow-sharing': { policy: scheduleModeratorPolicy, ackMode: 'private', run: allowSharing },
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;

/** Tries once, because the member may not accept direct messages. Their own view of an answer says the same. */
async function tellMember(
  learner: number,
  channelRef: ChannelRef,
  context: DailyContext,
  ...blocks: readonly MessageBlock[]
): Promise<void> {
  const { platform, workspaceId } = channelRef;
  const [id] = await listUserIds(learner, channelRef, context.store);
  if (id)
    await addPlatformDeadline(context)
      .messenger(platform)
      ?.sendDirect({ platform, workspaceId, id, name: '' }, reply(...blocks))
      .catch(() => undefined);
}

/** Makes an answer private for good. */
async function removeAnswer(
  { args, selectedValues }: ActionInteraction<DailyPostArgs>,
  context: DailyContext,
): Promise<Reply> {
  const { discussions } = context.store;
  const discussion = await requireDiscussion(args, context);
  const { post, channelRef } = discussion;
  const learner = integerArg.catch(0).parse(selectedValues[0]);
  const answer = await discussions.findAnswer(post.id, learner);
  let warning: MessageBlock[] = [];
  if (answer?.isShared) {
    warning = await changeAnswer(post.id, learner, context, () => discussions.removeAnswer(post.id, learner));
    const notice = `An organizer removed your answer from ${formatChannelTag(channelRef.channel)}, so only you can read it: “${escapeMemberText(answer.text)}”`;
    await tellMember(learner, channelRef, context, text(notice), ...warning);
  }
  return privateReply(
    text('That answer was removed, and its author can’t share it again.'),
    ...warning,
    buttons({
      action: dailyActions['stop-sharing'].id({ scheduleId: post.schedule, learner }),
      label: 'Stop its author from sharing',
    }),
    ...(await buildDiscussionBlocks(discussion, context)),
  );
}

/** @throws UserError unless the menu could list the member, so that a forged ID reveals nobody's name. */
async function requireMember({ args, selectedValues }: SharingInteraction, context: DailyContext) {
  const schedule = await requireScheduleById(args.scheduleId, context);
  const learner = args.learner ?? Number(selectedValues[0]);
  const { stopped, authors } = await listModeratedMembers(schedule, context);
  const member = [...stopped, ...authors].find((one) => one.learner === learner);
  if (!member) throw new UserError('That member has no shared answer here, and isn’t stopped from sharing.');
  const { id: scheduleId, channelRef } = schedule;
  return {
    scheduleId,
    channelRef,
    learner,
    name: escapeMemberText(member.name),
    tag: formatChannelTag(channelRef.channel),
  };
}

async function stopSharing(interaction: SharingInteraction, context: DailyContext): Promise<Reply> {
  const { store, now } = context;
  const { scheduleId, channelRef, learner, name, tag } = await requireMember(interaction, context);
  const isNew = await store.transaction(async () => {
    await store.discussions.withholdOpenAnswers(scheduleId, learner);
    return store.sharingStops.add(learner, channelRef, now());
  });
  const notice = `A moderator has stopped you from sharing in ${tag}. You can still play, and write answers for yourself.`;
  if (isNew) await tellMember(learner, channelRef, context, text(notice));
  return privateReply(
    text(
      `**${name}** can no longer share in ${tag}. Their answers to closed questions stay until you remove them. To undo this later, use \`/progress group\` and press **Read answers**.`,
    ),
    buttons({
      action: dailyActions['allow-sharing'].id({ scheduleId, learner }),
      label: 'Allow sharing again',
    }),
  );
}

async function allowSharing(interaction: SharingInteraction, context: DailyContext): Promise<Reply> {
  const { channelRef, learner, name, tag } = await requireMember(interaction, context);
  if (await context.store.sharingStops.remove(learner, channelRef))
    await tellMember(learner, channelRef, context, text(`You can share in ${tag} again.`));
  return privateReply(text(`**${name}** can share in ${tag} again.`));
}
