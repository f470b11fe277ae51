import { type APIUser, OverwriteType, PermissionFlagsBits } from 'discord.js';
import type { DiscordJson, FakeDiscordChannel, FakeDiscordGuild } from './entities.ts';
import type { FakeDiscordState } from './state.ts';

/** Builds a channel object as Discord sends it. */

export function buildChannelPayload(world: FakeDiscordState, channel: FakeDiscordChannel): DiscordJson {
  if (channel.person)
    return { id: channel.id, type: channel.type, recipients: [world.users.get(channel.person)], flags: 0 };
  const thread =
    channel.parent !== undefined
      ? {
          parent_id: channel.parent,
          owner_id: world.bot.id,
          message_count: 0,
          member_count: 1,
          thread_metadata: {
            archived: channel.archived ?? false,
            locked: channel.locked ?? false,
            auto_archive_duration: 1440,
            archive_timestamp: new Date(0).toISOString(),
          },
        }
      : {
          position: 0,
          parent_id: null,
          permission_overwrites: [
            ...(channel.allowedRoles
              ? buildPrivateChannelOverwrites(channel.guild!, channel.allowedRoles)
              : []),
            ...(channel.deniedToMembers
              ? buildReadOnlyOverwrites(world, channel, channel.deniedToMembers)
              : []),
            ...(channel.denied ? [buildDenial(world.bot.id, channel.denied)] : []),
            ...Object.entries(channel.deniedTo ?? {}).map(([id, bits]) => ({
              ...buildDenial(id, bits),
              type: world.users.has(id) ? OverwriteType.Member : OverwriteType.Role,
            })),
            ...(channel.hiddenFrom ?? []).map((id) => buildDenial(id, PermissionFlagsBits.ViewChannel)),
          ],
        };
  return {
    id: channel.id,
    type: channel.type,
    guild_id: channel.guild,
    name: channel.name,
    flags: 0,
    ...thread,
  };
}

export function buildRolePayload(role: FakeDiscordGuild['roles'][number], position: number): DiscordJson {
  const { id, name, isMentionable: mentionable = false } = role;
  const appearance = { color: 0, colors: { primary_color: 0 }, hoist: false, icon: null, mentionable };
  return {
    id,
    name,
    permissions: String(role.permissions),
    position,
    managed: role.isManaged ?? false,
    flags: 0,
    ...appearance,
  };
}

export function buildMemberPayload(guild: FakeDiscordGuild, user: APIUser): DiscordJson {
  const timeoutEnd = guild.timeouts.get(user.id);
  return {
    user,
    nick: null,
    avatar: null,
    roles: guild.members.get(user.id) ?? [],
    joined_at: new Date(0).toISOString(),
    communication_disabled_until: timeoutEnd === undefined ? null : new Date(timeoutEnd).toISOString(),
    deaf: false,
    mute: false,
    flags: 0,
  };
}

/** Builds the response of `GET /guilds/{id}`. The gateway event adds channels, threads and members. */
export function buildGuildPayload(guild: FakeDiscordGuild): DiscordJson {
  return {
    id: guild.id,
    name: guild.name,
    owner_id: guild.owner,
    icon: null,
    splash: null,
    discovery_splash: null,
    roles: guild.roles.map(buildRolePayload),
    emojis: [],
    stickers: [],
    features: [],
    afk_channel_id: null,
    afk_timeout: 300,
    system_channel_id: null,
    system_channel_flags: 0,
    rules_channel_id: null,
    public_updates_channel_id: null,
    safety_alerts_channel_id: null,
    verification_level: 0,
    default_message_notifications: 0,
    explicit_content_filter: 0,
    mfa_level: 0,
    nsfw_level: 0,
    premium_tier: 0,
    premium_progress_bar_enabled: false,
    preferred_locale: 'en-US',
    vanity_url_code: null,
    description: null,
    banner: null,
  };
}

export function buildGuildCreatePayload(
  world: FakeDiscordState,
  guild: FakeDiscordGuild,
  channels: readonly FakeDiscordChannel[],
): DiscordJson {
  return {
    ...buildGuildPayload(guild),
    joined_at: new Date(0).toISOString(),
    large: false,
    unavailable: false,
    member_count: guild.members.size,
    members: [buildMemberPayload(guild, world.bot)],
    channels: channels
      .filter((channel) => !channel.parent)
      .map((channel) => buildChannelPayload(world, channel)),
    threads: channels
      .filter((channel) => channel.parent)
      .map((channel) => buildChannelPayload(world, channel)),
    presences: [],
    voice_states: [],
    stage_instances: [],
    guild_scheduled_events: [],
    soundboard_sounds: [],
  };
}

/** A private channel denies View Channel to @everyone, whose id is the guild's, and allows it to some roles. */
function buildPrivateChannelOverwrites(guildId: string, roleIds: readonly string[]) {
  const view = String(PermissionFlagsBits.ViewChannel);
  return [
    { id: guildId, type: OverwriteType.Role, allow: '0', deny: view },
    ...roleIds.map((id) => ({ id, type: OverwriteType.Role, allow: view, deny: '0' })),
  ];
}

function buildReadOnlyOverwrites(world: FakeDiscordState, { guild }: FakeDiscordChannel, bits: bigint) {
  const botRole = world.guilds.get(guild!)!.roles.find(({ isManaged }) => isManaged)!;
  return [
    { id: guild, type: OverwriteType.Role, allow: '0', deny: String(bits) },
    { id: botRole.id, type: OverwriteType.Role, allow: String(bits), deny: '0' },
  ];
}

const buildDenial = (id: string, bits: bigint) => ({
  id,
  type: OverwriteType.Member,
  allow: '0',
  deny: String(bits),
});
