/** Asks a platform whether the holder of a token or a session is still a member. */

import { HOUR_MS } from '@quorum/util';
import type { ChannelRef } from '../../../chat/index.ts';
import type { AccountViewContext } from '../services.ts';

export const MEMBERSHIP_CHECK_INTERVAL_MS = HOUR_MS;

/**
 * Checks whether someone has left the workspace where they asked for a credential. A platform that gives no answer locks
 * nobody out of their own work.
 */
export async function hasLeftWorkspace(
  { chatUserId, channelRef }: { readonly chatUserId: string; readonly channelRef: ChannelRef },
  messenger: AccountViewContext['messenger'],
): Promise<boolean> {
  const { platform, workspaceId, channel, isBotAbsent } = channelRef;
  // A direct message on Discord belongs to no server, and the bot can't see the members of one that it isn't in.
  if (platform === 'discord' && (workspaceId === channel || isBotAbsent)) return false;
  const access = await messenger(platform)
    ?.getChannelAccess?.({ platform, workspaceId, id: chatUserId, name: '' }, channelRef)
    .catch(() => undefined);
  return access === 'departed';
}
