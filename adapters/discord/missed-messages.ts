import type { GatewayMessageCreateDispatchData } from 'discord.js';
import type { AppLogger, Inbox, WorkspaceRef } from '../../src/chat/adapter.ts';
import { type DiscordApi, toRedactedErrorLogFields } from './api.ts';
import { hasAttachment } from './decode.ts';

/**
 * Fetches the messages sent in the bot's threads while it was disconnected. Discord replays them to a resumed
 * session but not to a new one. See https://docs.discord.com/developers/events/gateway#resuming.
 */
export async function fetchMissedMessages(
  inbox: Inbox,
  api: DiscordApi,
  log: AppLogger,
  isMember: (channelRef: WorkspaceRef) => boolean | undefined,
): Promise<readonly GatewayMessageCreateDispatchData[]> {
  const found: GatewayMessageCreateDispatchData[] = [];
  for (const { channelRef, since } of await inbox.listFollowedThreads('discord')) {
    if (!isMember(channelRef)) continue;
    const recent = await api
      .listRecentMessages(channelRef.thread ?? channelRef.channel)
      .catch((error: unknown) => {
        log.info(
          { ...toRedactedErrorLogFields(error), thread: channelRef.thread },
          'failed to fetch missed messages in a thread',
        );
        return [];
      });
    for (const message of recent.filter(({ timestamp }) => Date.parse(timestamp) >= since).toReversed()) {
      const isEmpty = message.content === '' && !hasAttachment(message);
      if (message.author.bot || isEmpty || (await inbox.hasEvent({ id: message.id, channelRef }))) continue;
      found.push({ ...message, ...(!channelRef.isDirect && { guild_id: channelRef.workspaceId }) });
    }
  }
  return found;
}
