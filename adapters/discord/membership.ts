/**
 * Notifies the bot when a server adds or removes it. See
 * https://docs.discord.com/developers/events/gateway-events#guild-delete.
 */
import { HOUR_MS } from '@quorum/util';
import {
  type APITextChannel,
  ChannelType,
  GatewayDispatchEvents as Event,
  type GatewayDispatchPayload,
  type GatewayGuildCreateDispatchData,
  type GatewayReadyDispatchData,
  PermissionFlagsBits,
} from 'discord.js';
import { sortBy } from 'es-toolkit/array';
import type { Messenger, WorkspaceLifecycle, WorkspaceRef } from '../../src/chat/adapter.ts';
import { getShardForGuild } from './gateway/assignment.ts';
import { summarizeGuild } from './guilds.ts';
import { applyPermissionOverwrites } from './permissions.ts';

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

/** Returns the server's channel for welcomes if the bot may write there, and otherwise the first one where it may. */
function findGreetingChannel(guild: GatewayGuildCreateDispatchData, botUserId: string): string | undefined {
  const member = guild.members.find(({ user }) => user.id === botUserId);
  if (!member) return undefined;
  const { botPermissions } = summarizeGuild(guild, member);
  const { Administrator, ViewChannel, SendMessages, ReadMessageHistory } = PermissionFlagsBits;
  // The history shows whether the greeting has been posted before.
  const required = ViewChannel | SendMessages | ReadMessageHistory;
  const canWrite = ({ permission_overwrites: overwrites = [] }: APITextChannel) => {
    const granted = applyPermissionOverwrites(botPermissions, overwrites, [
      [guild.id],
      member.roles,
      [botUserId],
    ]);
    return botPermissions & Administrator || (granted & required) === required;
  };
  const channels = guild.channels.filter(
    ({ id, type }) => type === ChannelType.GuildText && id !== guild.rules_channel_id,
  ) as APITextChannel[];
  return sortBy(channels, [({ id }) => id !== guild.system_channel_id, 'position']).find(canWrite)?.id;
}

export function createGuildJoinLeaveHandler(
  workspaces: WorkspaceLifecycle | undefined,
  messenger: Messenger,
  botUserId: string,
  now: () => number,
) {
  /** READY already listed these servers, so their GUILD_CREATE does not mean that the bot was added. */
  const expectedGuilds = new Set<string>();

  async function handleGuildCreate(guild: GatewayGuildCreateDispatchData): Promise<void> {
    const workspace = { platform: 'discord', workspaceId: guild.id } as const;
    const [isNew] = expectedGuilds.delete(guild.id)
      ? // An operator may add the bot to a server first, and start it afterward.
        [now() - Date.parse(guild.joined_at) < HOUR_MS]
      : await Promise.all([workspaces?.isNew(workspace), workspaces?.onAdded(workspace)]);
    const channel = isNew && !guild.unavailable && findGreetingChannel(guild, botUserId);
    if (channel) await workspaces?.greet({ ...workspace, channel }, messenger);
  }

  return ({ t, d }: GatewayDispatchPayload): Promise<void> | undefined => {
    if (t === Event.Ready) {
      for (const { id } of d.guilds) expectedGuilds.add(id);
      return workspaces?.reconcile(
        'discord',
        createBotInGuildCheck(d),
        d.guilds.map(({ id }) => id),
      );
    }
    if (t === Event.GuildCreate) return handleGuildCreate(d);
    if (t !== Event.GuildDelete || d.unavailable) return undefined;
    expectedGuilds.delete(d.id);
    return workspaces?.onRemoved({ platform: 'discord', workspaceId: d.id });
  };
}
