/** Lets whoever may delete a channel's messages remove an answer there, and stop a member from sharing or allow it again. */

import { canModerateChannel } from '../../../bot/access.ts';
import type { ActionHandlers } from '../../../bot/action-handlers.ts';
import { type ActionInteraction, type AuthorizationPolicy, PermissionError } from '../../../bot/command.ts';
import { type ChannelRef, privateReply } from '../../../chat/index.ts';
import { type DailyPostArgs, dailyActions, type ScheduleArgs } from '../actions.ts';
import { gradeAndShowDiscussion } from '../flows/discussion/answers.ts';
import { allowSharing, removeAnswer, stopSharing } from '../flows/discussion/moderation.ts';
import type { DailyContext, DailyServices } from '../services.ts';
import { assertIsMember, requireDiscussion } from '../views/discussion/access.ts';
import { buildModerationMenu, requireModeratedSchedule } from '../views/discussion/moderation.ts';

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

const scheduleModeratorPolicy: AuthorizationPolicy<DailyServices, ActionInteraction<ScheduleArgs>> = {
  audienceDescription,
  check: async ({ args }, context) =>
    assertIsModerator((await requireModeratedSchedule(args.scheduleId, context)).channelRef, context),
};

export const moderationHandlers = {
  unshare: { policy: postModeratorPolicy, ackMode: 'private', replacesMessage: true, run: removeAnswer },
  moderate: {
    policy: scheduleModeratorPolicy,
    ackMode: 'private',
    async run({ args: { scheduleId, page }, selectedValues: [selected] }, context) {
      if (!selected)
        return privateReply(
          ...(await buildModerationMenu(await requireModeratedSchedule(scheduleId, context), context, page)),
        );
      const discussion = await requireDiscussion(dailyActions.answers.parse(selected.split(':')), context);
      await assertIsMember(discussion.channelRef, context);
      return privateReply(...(await gradeAndShowDiscussion(discussion, context)));
    },
  },
  'stop-sharing': { policy: scheduleModeratorPolicy, ackMode: 'private', run: stopSharing },
  'allow-sharing': { policy: scheduleModeratorPolicy, ackMode: 'private', run: allowSharing },
} satisfies Partial<ActionHandlers<typeof dailyActions, DailyServices>>;
