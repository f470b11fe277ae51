/**
 * Notifies the bot when a server adds or removes it. See
 * https://docs.discord.com/developers/events/gateway-events#guild-delete.
 */
import {
  GatewayDispatchEvents as Event,
  type GatewayDispatchPayload,
  type GatewayReadyDispatchData,
} from 'discord.js';
import type { WorkspaceLifecycle, WorkspaceRef } from '../../src/chat/adapter.ts';
import { getShardForGuild } from './gateway/assignment.ts';

/**
 * Builds a membership check from a READY event, which also lists unavailable servers. The check returns
 * undefined for other shards' servers.
 */
export function createBotInGuildCheck({ guilds, shard: [id, total] = [0, 1] }: GatewayReadyDispatchData) {
  const joined = new Set(guilds.map((guild) => guild.id));
  return ({ workspaceId, isDirect, isBotAbsent }: WorkspaceRef): boolean | undefined =>
    isBotAbsent || getShardForGuild(isDirect ? undefined : workspaceId, total) !== id
      ? undefined
      : isDirect || joined.has(workspaceId);
}

export function createGuildJoinLeaveHandler(workspaces: WorkspaceLifecycle | undefined) {
  /** READY already listed these servers, so their GUILD_CREATE does not mean that the bot was added. */
  const expectedGuilds = new Set<string>();
  return ({ t, d }: GatewayDispatchPayload): Promise<void> | undefined => {
    if (t === Event.Ready) {
      for (const { id } of d.guilds) expectedGuilds.add(id);
      return workspaces?.reconcile(
        'discord',
        createBotInGuildCheck(d),
        d.guilds.map(({ id }) => id),
      );
    }
    if (t === Event.GuildCreate && !expectedGuilds.delete(d.id))
      return workspaces?.onAdded({ platform: 'discord', workspaceId: d.id });
    if (t !== Event.GuildDelete || d.unavailable) return undefined;
    expectedGuilds.delete(d.id);
    return workspaces?.onRemoved({ platform: 'discord', workspaceId: d.id });
  };
}
