/** Removes an answer, and stops a member from sharing or allows it again. The member is told each time. */

import { findChatUser } from '../../../../bot/access.ts';
import { integerArg } from '../../../../bot/action-id.ts';
import type { ActionInteraction } from '../../../../bot/command.ts';
import { addPlatformDeadline } from '../../../../bot/platform-deadline.ts';
import {
  type ChannelRef,
  type MessageBlock,
  privateReply,
  type Reply,
  reply,
  text,
} from '../../../../chat/index.ts';
import type { DailyPostArgs, SharingArgs } from '../../actions.ts';
import type { DailyContext } from '../../services.ts';
import { requireDiscussion } from '../../views/discussion/access.ts';
import {
  buildRemovalNotice,
  buildRemovedBlocks,
  buildStoppedNotice,
  buildStoppedReply,
  requireMember,
} from '../../views/discussion/moderation.ts';
import { gradeAndShowDiscussion } from './answers.ts';
import { changeAnswer } from './thread.ts';

/** Tries once, because the member may not accept direct messages. Their own view of an answer says the same. */
async function tellMember(
  learner: number,
  channelRef: ChannelRef,
  context: DailyContext,
  ...blocks: readonly MessageBlock[]
): Promise<void> {
  const user = await findChatUser(learner, channelRef, context.store);
  if (user)
    await addPlatformDeadline(context)
      .messenger(user.platform)
      ?.sendDirect(user, reply(...blocks))
      .catch(() => undefined);
}

/** Makes an answer private for good. */
export async function removeAnswer(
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
    await tellMember(learner, channelRef, context, buildRemovalNotice(answer.text, channelRef), ...warning);
  }
  return privateReply(
    ...buildRemovedBlocks(post, learner, warning),
    ...(await gradeAndShowDiscussion(discussion, context)),
  );
}

export async function stopSharing(
  interaction: ActionInteraction<SharingArgs>,
  context: DailyContext,
): Promise<Reply> {
  const { store, now } = context;
  const member = await requireMember(interaction, context);
  const { channelRef, learner } = member;
  const isNew = await store.transaction(async () => {
    await store.discussions.withholdOpenAnswers(await store.schedules.listIdsInChannel(channelRef), learner);
    return store.sharingStops.add(learner, channelRef, now());
  });
  if (isNew) await tellMember(learner, channelRef, context, buildStoppedNotice(member));
  return buildStoppedReply(member);
}

export async function allowSharing(
  interaction: ActionInteraction<SharingArgs>,
  context: DailyContext,
): Promise<Reply> {
  const { channelRef, learner, name, tag } = await requireMember(interaction, context);
  if (await context.store.sharingStops.remove(learner, channelRef))
    await tellMember(learner, channelRef, context, text(`You can share in ${tag} again.`));
  return privateReply(text(`**${name}** can share in ${tag} again.`));
}
