import {
  type APIChannel,
  type APIGuild,
  type APIOverwrite,
  type APITextChannel,
  ChannelType,
  Constants,
  DiscordAPIError,
  PermissionFlagsBits,
  PermissionsBitField,
} from 'discord.js';
import { memoize } from 'es-toolkit/function';
import type { ChannelAccess, ListeningLimit, WriteRefusal } from '../../src/chat/adapter.ts';
import type { ChannelRef, ChatUser } from '../../src/chat/index.ts';
import { type DiscordApi, hasDiscordErrorCode } from './api.ts';
import type { DiscordApplication } from './application.ts';
import { type GuildCache, isThreadChannel } from './guilds.ts';
import { DISCORD_ERROR_CODES } from './limits.ts';

type ChannelReader = Pick<DiscordApi, 'getChannel'>;

const TEXT_CHANNEL_TYPES: readonly ChannelType[] = Constants.GuildTextBasedChannelTypes;
const VOICE_CHANNEL_TYPES: readonly ChannelType[] = Constants.VoiceBasedChannelTypes;
const CREATE_THREADS_PERMISSION = [PermissionFlagsBits.CreatePublicThreads, 'Create Public Threads'] as const;

/** Implements `Messenger.checkCanPost` for Discord. */
export async function findReasonCannotPost(
  channelRef: ChannelRef,
  api: ChannelReader,
  guilds: GuildCache,
  required = getRequiredPostingPermissions(channelRef),
): Promise<string | undefined> {
  try {
    const guild = channelRef.isDirect ? undefined : await guilds.get(channelRef.workspaceId);
    // A thread has its parent's permissions, so both are read in one trip.
    const [channel, parent] = await Promise.all([
      api.getChannel(channelRef.thread ?? channelRef.channel),
      channelRef.thread === undefined ? undefined : api.getChannel(channelRef.channel),
    ]);
    if (!guild) return undefined;
    if (!('guild_id' in channel) || channel.guild_id !== channelRef.workspaceId)
      return 'That channel belongs to another server.';
    if (!TEXT_CHANNEL_TYPES.includes(channel.type)) return `#${channel.name} is not a text channel.`;
    if (isThreadChannel(channel) && channel.thread_metadata?.locked)
      return `The thread “${channel.name}” is locked.`;
    if (guild.botPermissions & PermissionFlagsBits.Administrator) return undefined;
    const permissionSource = (
      isThreadChannel(channel) && channel.parent_id
        ? (parent ?? (await api.getChannel(channel.parent_id)))
        : channel
    ) as APITextChannel;
    const granted = applyPermissionOverwrites(
      guild.botPermissions,
      permissionSource.permission_overwrites ?? [],
      [[channelRef.workspaceId], guild.roleIds, [guilds.botUserId]],
    );
    const missing = required.filter(([bit]) => (granted & bit) === 0n);
    if (missing.length === 0) return undefined;
    const names = missing.map(([, name]) => name).join(', ');
    const plural = missing.length > 1 ? 's' : '';
    return `I'm missing the ${names} permission${plural} in #${channel.name}. A server manager can fix this in the channel's settings.`;
  } catch (error) {
    if (hasDiscordErrorCode(error, DISCORD_ERROR_CODES.unknownChannel, DISCORD_ERROR_CODES.missingAccess))
      return "I can't see that channel. Either it doesn't exist or I don't have the View Channel permission.";
    if (error instanceof DiscordAPIError && error.status === 404) return 'I am not a member of that server.';
    throw error;
  }
}

/** A voice or stage channel has a text chat too, but it cannot have threads. */
const THREAD_PARENT_TYPES: readonly ChannelType[] = [ChannelType.GuildText, ChannelType.GuildAnnouncement];

/** Implements `Messenger.checkCanListen` for Discord, where the bot follows only threads and direct messages. */
export async function findListeningLimit(
  channelRef: ChannelRef,
  { getChannel }: ChannelReader,
  guilds: GuildCache,
  intent: DiscordApplication['messageContentIntent'],
): Promise<ListeningLimit | undefined> {
  if (channelRef.isDirect) return undefined;
  if (channelRef.isBotAbsent) return { reason: 'I haven’t been added to this server or group chat.' };
  // The checks share one read. It isn't kept, because a manager tries again right after changing a permission.
  const api = { getChannel: memoize(getChannel) };
  // Commands are answered through a webhook, which needs no permissions, but messages are answered in the thread.
  const reason =
    (channelRef.thread ? undefined : await findReasonCannotOpenThread(channelRef, api, guilds)) ??
    (await findReasonCannotPost(channelRef, api, guilds, getRequiredPostingPermissions({ thread: 'any' })));
  if (reason !== undefined) return { reason };
  return intent.canReadMessages
    ? undefined
    : { reason: 'Discord shows me only the messages that mention me.', receivesMentions: true };
}

async function findReasonCannotOpenThread(
  channelRef: ChannelRef,
  api: ChannelReader,
  guilds: GuildCache,
): Promise<string | undefined> {
  const reason = await findReasonCannotPost(channelRef, api, guilds, [CREATE_THREADS_PERMISSION]);
  if (reason !== undefined) return reason;
  return THREAD_PARENT_TYPES.includes((await api.getChannel(channelRef.channel)).type)
    ? undefined
    : 'This kind of channel has no threads, which a regular text channel would have.';
}

/** Resolves to undefined for a user who is not in the server. Looking up a single member needs no privileged intent. */
export const findGuildMember = (guild: string, user: string, api: DiscordApi) =>
  api.getMember(guild, user).catch((error: unknown) => {
    if (hasDiscordErrorCode(error, DISCORD_ERROR_CODES.unknownMember, DISCORD_ERROR_CODES.unknownUser))
      return undefined;
    throw error;
  });

/** Implements `Messenger.isMemberOfAny` for Discord, which shows the bot no members of a server that it isn't in. */
export async function isInAnyGuild(
  user: string,
  workspaceIds: readonly string[],
  api: DiscordApi,
): Promise<boolean> {
  const guilds = workspaceIds.filter((id) => /^\d+$/.test(id));
  const results = await Promise.allSettled(guilds.map((guild) => findGuildMember(guild, user, api)));
  if (results.some((result) => result.status === 'fulfilled' && result.value)) return true;
  const { unknownGuild, missingAccess } = DISCORD_ERROR_CODES;
  for (const result of results)
    if (result.status === 'rejected' && !hasDiscordErrorCode(result.reason, unknownGuild, missingAccess))
      throw result.reason;
  return false;
}

/**
 * Implements `Messenger.getChannelAccess` for Discord. A thread has its channel's permissions, and a private one is
 * visible only to its members and to those who can manage threads.
 *
 * @see https://docs.discord.com/developers/topics/threads#permissions
 */
export async function fetchChannelAccess(
  user: ChatUser,
  channelRef: ChannelRef,
  api: DiscordApi,
): Promise<ChannelAccess> {
  const member = await findGuildMember(channelRef.workspaceId, user.id, api);
  if (!member) return 'departed';
  const [guild, channel, thread] = await Promise.all([
    api.getGuild(channelRef.workspaceId),
    api.getChannel(channelRef.channel),
    findThread(channelRef, api),
  ]);
  // Nobody can tell any more who could read a deleted thread.
  if (channelRef.thread !== undefined && !thread) return 'denied';
  const granted = computePermissions(user.id, member.roles, guild, channel);
  if (!(granted & PermissionFlagsBits.ViewChannel)) return 'denied';
  if (thread?.type !== ChannelType.PrivateThread || granted & PermissionFlagsBits.ManageThreads)
    return 'granted';
  return (await api.isThreadMember(thread.id, user.id)) ? 'granted' : 'denied';
}

/**
 * Implements `Messenger.checkCanNotify` for Discord. It bypasses the cache, because an organizer tries again right after
 * changing the role.
 */
export async function findReasonCannotNotify(
  roleId: string,
  { workspaceId, channel }: ChannelRef,
  api: DiscordApi,
  botUserId: string,
): Promise<string | undefined> {
  const guild = await api.getGuild(workspaceId);
  const role = guild.roles.find(({ id }) => id === roleId);
  if (!role) return 'It no longer exists, so choose another.';
  if (role.mentionable) return undefined;
  const [bot, place] = await Promise.all([api.getMember(workspaceId, botUserId), api.getChannel(channel)]);
  return computePermissions(botUserId, bot.roles, guild, place) & PermissionFlagsBits.MentionEveryone
    ? undefined
    : 'In **Server Settings**, open **Roles**, choose the role, and turn on **Allow anyone to @mention this role**.';
}

/** A role with any of these is for staff, who can usually write where other members can't. */
const STAFF_PERMISSIONS =
  PermissionFlagsBits.Administrator |
  PermissionFlagsBits.ManageGuild |
  PermissionFlagsBits.ManageChannels |
  PermissionFlagsBits.ManageMessages |
  PermissionFlagsBits.ManageThreads;

/**
 * Implements `Messenger.checkMembersCanWrite` for Discord. Listing a server's members takes a privileged intent, so
 * without `userIds`, each role that is neither a bot's nor for staff stands for an ordinary member.
 */
export async function findReasonMembersCannotWrite(
  { workspaceId, channel: channelId, thread }: ChannelRef,
  userIds: readonly string[] | undefined,
  api: DiscordApi,
): Promise<string | undefined> {
  const [guild, channel, ...members] = await Promise.all([
    api.getGuild(workspaceId),
    api.getChannel(channelId),
    ...(userIds ?? []).map((id) => findGuildMember(workspaceId, id, api)),
  ]);
  if (thread === undefined && !THREAD_PARENT_TYPES.includes(channel.type)) return undefined;
  const { ViewChannel, SendMessagesInThreads } = PermissionFlagsBits;
  const isReadOnly = (granted: bigint) => !(granted & SendMessagesInThreads);
  const ordinaryRoles = guild.roles
    .filter(({ managed }) => !managed)
    .map(({ id }) => computePermissions('', [id], guild, channel))
    .filter((granted) => granted & ViewChannel && !(granted & STAFF_PERMISSIONS));
  const isBlocked = userIds
    ? members.some((one) => one && isReadOnly(computePermissions(one.user.id, one.roles, guild, channel)))
    : ordinaryRoles.length > 0 && ordinaryRoles.every(isReadOnly);
  return isBlocked
    ? `Members need the Send Messages in Threads permission in #${channel.name}. A server manager can fix this in the channel's settings.`
    : undefined;
}

/**
 * Implements `Messenger.findWriteRefusal` for Discord.
 *
 * @param now In epoch milliseconds.
 * @see https://docs.discord.com/developers/topics/permissions#permissions-for-timed-out-members
 */
export async function findWriteRefusal(
  userId: string,
  { workspaceId, channel: channelId, thread }: ChannelRef,
  api: DiscordApi,
  now: number,
): Promise<WriteRefusal | undefined> {
  const [member, guild, channel] = await Promise.all([
    findGuildMember(workspaceId, userId, api),
    api.getGuild(workspaceId),
    api.getChannel(channelId),
  ]);
  if (!member) return 'departed';
  const { Administrator, ViewChannel, SendMessages, SendMessagesInThreads } = PermissionFlagsBits;
  const granted = computePermissions(userId, member.roles, guild, channel);
  if (granted & Administrator) return undefined;
  if (!(granted & ViewChannel)) return 'denied';
  if (Date.parse(member.communication_disabled_until ?? '') > now) return 'timed-out';
  const isInThread = thread !== undefined && !VOICE_CHANNEL_TYPES.includes(channel.type);
  const needed = isInThread ? SendMessagesInThreads : SendMessages;
  const everyone = computePermissions('', [], guild, channel);
  // Many mute roles deny only Send Messages. That counts in threads too, unless it is how a private channel admits readers.
  const muting = everyone & ViewChannel ? needed | SendMessages : needed;
  // A pending member has yet to accept the server's rules.
  if (member.pending || everyone & muting & ~granted) return 'muted';
  return granted & needed ? undefined : 'read-only';
}

/** Returns a member's permission bits in a channel. */
function computePermissions(
  userId: string,
  roleIds: readonly string[],
  guild: APIGuild,
  channel: APIChannel,
): bigint {
  const base = guild.roles
    .filter(({ id }) => id === guild.id || roleIds.includes(id))
    .reduce((bits, role) => bits | BigInt(role.permissions), 0n);
  if (guild.owner_id === userId || base & PermissionFlagsBits.Administrator) return PermissionsBitField.All;
  const overwrites = ('permission_overwrites' in channel && channel.permission_overwrites) || [];
  return applyPermissionOverwrites(base, overwrites, [[guild.id], roleIds, [userId]]);
}

/** Resolves to undefined if the reference has no thread, or if the thread was deleted. */
async function findThread({ thread }: ChannelRef, api: DiscordApi) {
  if (thread === undefined) return undefined;
  return api.getChannel(thread).catch((error: unknown) => {
    if (hasDiscordErrorCode(error, DISCORD_ERROR_CODES.unknownChannel)) return undefined;
    throw error;
  });
}

/**
 * Applies a channel's permission overwrites to the base permissions.
 *
 * @param layers The ids of @everyone, the roles and the member. Later layers win, and within a layer, allow
 *   beats deny.
 * @see https://docs.discord.com/developers/topics/permissions#permission-overwrites
 */
export function applyPermissionOverwrites(
  base: bigint,
  overwrites: readonly APIOverwrite[],
  layers: readonly (readonly string[])[],
): bigint {
  return layers.reduce((bits, ids) => {
    const combine = (field: 'allow' | 'deny') =>
      overwrites.reduce(
        (sum, overwrite) => (ids.includes(overwrite.id) ? sum | BigInt(overwrite[field]) : sum),
        0n,
      );
    return (bits & ~combine('deny')) | combine('allow');
  }, base);
}

function getRequiredPostingPermissions(
  place: Pick<ChannelRef, 'thread'>,
): readonly (readonly [bigint, string])[] {
  const bit = PermissionFlagsBits;
  return [
    [bit.ViewChannel, 'View Channel'],
    place.thread
      ? [bit.SendMessagesInThreads, 'Send Messages in Threads']
      : [bit.SendMessages, 'Send Messages'],
    [bit.AttachFiles, 'Attach Files'],
    [bit.ReadMessageHistory, 'Read Message History'],
    ...(place.thread ? [] : [CREATE_THREADS_PERMISSION]),
  ];
}

export const REQUIRED_PERMISSIONS = [
  ...new Map([...getRequiredPostingPermissions({}), ...getRequiredPostingPermissions({ thread: 'any' })]),
];

/** Returns the link that adds the bot to a server, with the permissions that it needs. */
export const getInviteUrl = (application: string): string =>
  `https://discord.com/oauth2/authorize?client_id=${application}&scope=bot+applications.commands&permissions=${REQUIRED_PERMISSIONS.reduce((all, [bit]) => all | bit, 0n)}`;
