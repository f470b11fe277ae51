/** Finds out whether the bot and other users can read a channel, and write in it. */

import type { webApi } from '@slack/bolt';
import * as z from 'zod';
import type { ChannelAccess, ListeningLimit, WriteRefusal } from '../../src/chat/adapter.ts';
import type { ChannelRef, ChatUser } from '../../src/chat/index.ts';
import { GROUP_CONVERSATION_MESSAGE } from '../../src/chat/platforms.ts';
import { shareLookup } from '../../src/chat/shared-lookups.ts';
import {
  describeSlackError,
  formatMissingScopeError,
  formatNotInChannelError,
  getSlackErrorCode,
  type SlackWebClient,
} from './api.ts';
import { fetchChannel, type SlackChannel } from './channel-info.ts';
import type { SlackBotIdentity } from './register.ts';

const MEMBERS_PER_PAGE = 1000;
const MAX_MEMBER_PAGES = 20;

/**
 * Implements `Messenger.checkCanListen` for Slack. The bot may post in any public channel, but it receives messages and
 * mentions only from the channels that it was invited to.
 */
export async function findListeningLimit(
  channelRef: ChannelRef,
  client: SlackWebClient,
  me: SlackBotIdentity,
): Promise<ListeningLimit | undefined> {
  if (channelRef.isBotAbsent) return { reason: GROUP_CONVERSATION_MESSAGE };
  if (channelRef.isDirect)
    return me.missingScopes.includes('im:history')
      ? { reason: formatMissingScopeError('im:history') }
      : undefined;
  try {
    const channel = await fetchChannel(channelRef.channel, client);
    if (!channel?.is_member) return { reason: formatNotInChannelError(me.name) };
    const scope = channel.is_private ? 'groups:history' : 'channels:history';
    return me.missingScopes.includes(scope)
      ? { reason: formatMissingScopeError(scope), receivesMentions: true }
      : undefined;
  } catch (error) {
    if (getSlackErrorCode(error) === undefined) throw error;
    return { reason: describeSlackError(error, me.name) };
  }
}

/** Resolves to undefined for a deactivated or unknown user. It bypasses the user directory, whose cache can be an hour old. */
export async function findActiveUser(id: string, client: SlackWebClient) {
  const { user } = await client.users.info({ user: id }).catch((error: unknown) => {
    if (/^user_not_(?:found|visible)$/.test(getSlackErrorCode(error) ?? '')) return { user: undefined };
    throw error;
  });
  return user?.deleted ? undefined : user;
}

/** Guests and users of other workspaces see only the channels that they were added to. */
const isOpenTo = (
  user: NonNullable<webApi.UsersInfoResponse['user']>,
  channel: SlackChannel,
  { workspaceId }: ChannelRef,
): boolean => user.team_id === workspaceId && !user.is_restricted && !channel?.is_private;

/** Implements `Messenger.getChannelAccess` for Slack. */
export async function fetchChannelAccess(
  person: ChatUser,
  channelRef: ChannelRef,
  client: SlackWebClient,
): Promise<ChannelAccess> {
  const user = await findActiveUser(person.id, client);
  if (!user) return 'departed';
  const channel = await fetchChannel(channelRef.channel, client);
  if (isOpenTo(user, channel, channelRef)) return 'granted';
  return (await isChannelMember(person, channelRef, client)) ? 'granted' : 'denied';
}

/** Implements `Messenger.isChannelMember` for Slack. */
export async function isChannelMember(
  { id }: Pick<ChatUser, 'id'>,
  { channel }: ChannelRef,
  client: SlackWebClient,
): Promise<boolean> {
  let cursor: string | undefined;
  for (let page = 0; page < MAX_MEMBER_PAGES; page++) {
    const found: webApi.ConversationsMembersResponse = await shareLookup(
      client,
      `members ${channel} ${cursor}`,
      () => client.conversations.members({ channel, limit: MEMBERS_PER_PAGE, cursor }),
    );
    if (found.members?.includes(id)) return true;
    cursor = found.response_metadata?.next_cursor;
    if (!cursor) break;
  }
  return false;
}

/**
 * Matches a posting permission that admits only administrators and listed users. Slack's SDK has no type for it, and its
 * other values are undocumented, so any of them counts as no restriction.
 */
const restrictionSchema = z
  .object({
    type: z.array(z.enum(['admin', 'owner'])).min(1),
    user: z.array(z.string()).default([]),
    subteam: z.tuple([]).optional(),
  })
  .optional()
  .catch(undefined);

const channelRestrictionsSchema = z.object({
  properties: z.object({
    posting_restricted_to: restrictionSchema,
    threads_restricted_to: restrictionSchema,
  }),
});

const readRestrictions = (channel: unknown) => channelRestrictionsSchema.safeParse(channel).data?.properties;

/** Implements `Messenger.findWriteRefusal` for Slack, which can't mute one member except by a channel's posting permissions. */
export async function findWriteRefusal(
  id: string,
  channelRef: ChannelRef,
  client: SlackWebClient,
): Promise<WriteRefusal | undefined> {
  const [user, channel] = await Promise.all([
    findActiveUser(id, client),
    fetchChannel(channelRef.channel, client),
  ]);
  if (!user) return 'departed';
  if (!isOpenTo(user, channel, channelRef) && !(await isChannelMember({ id }, channelRef, client)))
    return 'denied';
  const restriction =
    readRestrictions(channel)?.[channelRef.thread ? 'threads_restricted_to' : 'posting_restricted_to'];
  return restriction && !user.is_admin && !restriction.user.includes(id) ? 'read-only' : undefined;
}

/** Implements `Messenger.checkMembersCanWrite` for Slack. */
export async function findReasonMembersCannotWrite(
  channelRef: ChannelRef,
  userIds: readonly string[] | undefined,
  client: SlackWebClient,
): Promise<string | undefined> {
  const channel = await fetchChannel(channelRef.channel, client);
  const restriction = readRestrictions(channel)?.threads_restricted_to;
  if (!restriction) return undefined;
  const unlisted = userIds?.filter((id) => !restriction.user.includes(id));
  const users = unlisted && (await Promise.all(unlisted.map((id) => findActiveUser(id, client))));
  return !users || users.some((user) => user && !user.is_admin)
    ? 'A channel manager can allow replies in threads under *Posting permissions*, in the channel’s settings.'
    : undefined;
}

/**
 * Checks whether a direct conversation is one that the bot isn't part of, such as one between two users, where a slash
 * command still reaches it. `conversations.info` would need another scope, but reopening a conversation changes nothing.
 */
export const isForeignConversation = async (channel: string, client: SlackWebClient): Promise<boolean> =>
  channel.startsWith('D') &&
  client.conversations.open({ channel }).then(
    () => false,
    (error: unknown) => getSlackErrorCode(error) === 'channel_not_found',
  );
