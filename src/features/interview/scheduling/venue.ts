/** Checks that a meeting can take place in a channel before anyone is promised one. */

import { UserError } from '../../../bot/command.ts';
import type { Outbox } from '../../../chat/adapter.ts';
import { type ChannelRef, formatChannelTag } from '../../../chat/index.ts';
import type { InterviewContext } from '../services.ts';

/** Explains why the bot could not open and follow a meeting's thread, or resolves to undefined if it could. */
export async function findMeetingObstacle(
  channelRef: ChannelRef,
  outbox: Outbox,
): Promise<string | undefined> {
  const reason = await outbox.checkCanPost(channelRef);
  if (reason !== undefined) return reason;
  const limit = await outbox.checkCanListen?.(channelRef);
  return limit?.receivesMentions ? undefined : limit?.reason;
}

/**
 * Returns the request's channel, in which a meeting's thread can be opened.
 * @throws UserError in a direct message, or wherever else the bot cannot hold a meeting.
 */
export async function requireMeetingChannel(context: InterviewContext, command: string): Promise<ChannelRef> {
  const { thread: _, ...channelRef } = context.channelRef;
  if (channelRef.isDirect)
    throw new UserError(
      `\`${command}\` doesn’t work in direct messages. Use it in a shared channel, or use \`/mock start\` for a solo interview.`,
    );
  if (channelRef.isBotAbsent)
    throw new UserError(
      'I can’t create threads here because I haven’t been added to this server. Ask an admin to add me, or use `/mock start` for a solo interview.',
    );
  const outbox = context.outbox(channelRef.platform);
  const obstacle = outbox && (await findMeetingObstacle(channelRef, outbox));
  if (obstacle !== undefined)
    throw new UserError(`I can’t hold an interview in ${formatChannelTag(channelRef.channel)}. ${obstacle}`);
  return channelRef;
}
