/**
 * Building blocks for authorization policies. The user's permissions and channel arrive with each event and
 * are never stored.
 */

import type { Messenger } from '../chat/adapter.ts';
import { isGuest } from '../chat/guest-sessions.ts';
import { type ChannelRef, type ChatUser, type MessageBlock, type Platform, text } from '../chat/index.ts';
import { GROUP_CONVERSATION_MESSAGE, PLATFORM_TRAITS } from '../chat/platforms.ts';
import {
  getWorkspaceScope,
  type LearnerRepository,
  toPlatformIdentity,
  type WorkspaceIdentity,
} from '../infra/db/index.ts';
import { assertSenderCan } from './assistant-policy.ts';
import { type AuthorizationPolicy, PermissionError, type RequestContext, UserError } from './command.ts';
import type { ReadOnly } from './read-only.ts';

type AccessContext = Pick<RequestContext, 'user' | 'channelRef'>;

/** @throws UserError if the request comes from a conversation that the bot can never be added to. */
export function assertBotCanJoin({ platform, isBotAbsent }: ChannelRef): void {
  if (isBotAbsent && PLATFORM_TRAITS[platform].isAbsentOnlyFromGroupChats)
    throw new UserError(GROUP_CONVERSATION_MESSAGE);
}

export const isSameChannel = (one: ChannelRef, other: ChannelRef): boolean =>
  getWorkspaceScope(one) === getWorkspaceScope(other) && one.channel === other.channel;

/** Whether this is a thread that some members of its channel may be unable to read. */
const mayBePrivateThread = ({ platform, thread, isPrivateThread }: ChannelRef): boolean =>
  thread !== undefined && (isPrivateThread ?? PLATFORM_TRAITS[platform].hasMembersOnlyThreads) === true;

/**
 * Whether the place that the request comes from proves that the user can read this channel or thread. Anywhere in the
 * channel does, except that a thread that may be private needs a request from the thread itself.
 */
export const isRequestFromChannel = (channel: ChannelRef, { channelRef }: AccessContext): boolean =>
  isSameChannel(channel, channelRef) &&
  (channel.thread === channelRef.thread || !mayBePrivateThread(channel));

export interface ChannelAccessServices {
  readonly store: { readonly learners: Pick<LearnerRepository, 'listIdentities'> };
  messenger(platform: Platform): Messenger | undefined;
}

/** Lists the user ids that a learner may have in a workspace. Linked accounts can make it more than one. */
export async function listUserIds(
  learner: number,
  { platform, workspaceId }: WorkspaceIdentity,
  { learners }: ChannelAccessServices['store'],
): Promise<string[]> {
  const { userIdScope } = toPlatformIdentity({ platform, workspaceId, id: '' });
  return (await learners.listIdentities(learner))
    .filter((identity) => identity.platform === platform && identity.userIdScope === userIdScope)
    .map(({ userId }) => userId);
}

/** Returns a learner's first account in a workspace, for addressing them. Its name is empty. */
export async function findChatUser(
  learner: number,
  { platform, workspaceId }: WorkspaceIdentity,
  store: ChannelAccessServices['store'],
): Promise<ChatUser | undefined> {
  const [id] = await listUserIds(learner, { platform, workspaceId }, store);
  return id === undefined ? undefined : { platform, workspaceId, id, name: '' };
}

/**
 * Whether the learner can read a channel or thread right now. If the request comes from somewhere else, such as a direct
 * message or a linked account, this asks the platform, because buttons outlast membership.
 *
 * @throws UserError if the platform cannot be asked.
 */
export async function canReadChannel(
  channel: ChannelRef,
  context: Pick<RequestContext, 'user' | 'channelRef' | 'learner'> & ReadOnly<ChannelAccessServices>,
): Promise<boolean> {
  if (isRequestFromChannel(channel, context)) return true;
  if (channel.isDirect || channel.isBotAbsent) return false;
  const { platform, workspaceId } = channel;
  const messenger = context.messenger(platform);
  const throwUnverified = (): never => {
    throw new UserError(
      'I couldn’t check that you still have access to that channel. Try again in a minute, or do this in the channel itself.',
    );
  };
  for (const id of await listUserIds(context.learner.id, channel, context.store)) {
    if (!messenger) return throwUnverified();
    const access = await messenger
      .getChannelAccess?.({ platform, workspaceId, id, name: context.user.name }, channel)
      .catch(throwUnverified);
    if (access === undefined || access === 'granted') return true;
  }
  return false;
}

/** Asks the platform whether a mention in this channel would notify a user. It rejects if the platform gives no answer. */
export async function canBeNotified(
  user: ChatUser,
  channelRef: ChannelRef,
  services: Pick<ChannelAccessServices, 'messenger'>,
): Promise<boolean> {
  const messenger = services.messenger(channelRef.platform);
  const access = (await messenger?.getChannelAccess?.(user, channelRef)) ?? 'granted';
  return access === 'granted' && ((await messenger?.isChannelMember?.(user, channelRef)) ?? true);
}

/**
 * Warns if members can't write in a channel's threads, where interviews and discussions take place. It refuses nothing,
 * because buttons and calls still work, and it says nothing if the platform gives no answer.
 *
 * @param learners Whom to check. By default, it checks whether any ordinary member can write.
 */
export async function buildThreadWarning(
  channelRef: ChannelRef,
  { store, messenger }: ReadOnly<ChannelAccessServices>,
  learners?: readonly number[],
): Promise<MessageBlock[]> {
  const platformMessenger = messenger(channelRef.platform);
  if (channelRef.isDirect || channelRef.isBotAbsent || !platformMessenger?.checkMembersCanWrite) return [];
  const accounts =
    learners && (await Promise.all(learners.map((one) => listUserIds(one, channelRef, store))));
  const userIds = accounts?.flatMap((ids) => ids.slice(0, 1));
  const remedy = await platformMessenger.checkMembersCanWrite(channelRef, userIds).catch(() => undefined);
  return remedy ? [text(`⚠ **Not everyone can write in this channel’s threads.** ${remedy}`)] : [];
}

/** @throws UserError unless `canReadChannel` allows it. */
export async function assertCanReadChannel(...args: Parameters<typeof canReadChannel>): Promise<void> {
  if (!(await canReadChannel(...args))) throw new UserError('You no longer have access to that channel.');
}

/**
 * Whether the user administers the workspace with this scope (see `getWorkspaceScope`) and is acting within
 * it.
 */
export const isWorkspaceAdmin = (scope: string, { user, channelRef }: AccessContext): boolean =>
  user.isManager === true && !user.managesChannelOnly && scope === getWorkspaceScope(channelRef);

export const canManageChannel = (channel: ChannelRef, context: AccessContext): boolean =>
  isSameChannel(channel, context.channelRef)
    ? context.user.isManager === true || context.channelRef.isDirect === true
    : isWorkspaceAdmin(getWorkspaceScope(channel), context);

/** Whoever may delete messages in a channel may also moderate what the bot publishes there for its members. */
export const canModerateChannel = (channel: ChannelRef, context: AccessContext): boolean =>
  canManageChannel(channel, context) ||
  (context.user.isModerator === true && isSameChannel(channel, context.channelRef));

export const adminsOnlyPolicy: AuthorizationPolicy<unknown, unknown> = {
  audienceDescription: 'administrators of this server or workspace',
  check(_input, context) {
    if (!isWorkspaceAdmin(getWorkspaceScope(context.channelRef), context))
      throw new PermissionError(
        `This command is only for ${this.audienceDescription}. Use \`/help\` to see what you can do.`,
      );
  },
};

/**
 * Guards what can't be undone, so that someone who gets hold of a link or token can neither keep the account nor destroy it.
 *
 * @throws UserError if the request comes from a guest session or from an assistant with a token.
 */
export function assertFullAccountAccess(context: AccessContext): void {
  if (isGuest(context.user))
    throw new UserError('You signed in with a link, so please do this in Discord or Slack instead.');
  assertSenderCan('manage-account', context);
}
