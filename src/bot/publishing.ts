/**
 * Decides whether the bot may publish a member's text or work. It posts under its own name and with its own permissions,
 * so it has to apply the member's.
 */

import type { WriteRefusal } from '../chat/adapter.ts';
import { type ChannelRef, footnote, type MessageBlock } from '../chat/index.ts';
import { PLATFORM_TRAITS } from '../chat/platforms.ts';
import type { SharingStopRepository } from '../infra/db/index.ts';
import { type ChannelAccessServices, isSameChannel, listUserIds } from './access.ts';
import { type RequestContext, UserError } from './command.ts';
import { addPlatformDeadline } from './platform-deadline.ts';

/** `stopped` is a moderator's decision in Quorum, and `unchecked` means that the platform gave no answer. */
export type PublishRefusal = WriteRefusal | 'stopped' | 'unchecked';

export interface PublishingServices extends ChannelAccessServices {
  readonly store: ChannelAccessServices['store'] & {
    readonly sharingStops: Pick<SharingStopRepository, 'has'>;
  };
}

type PublishingContext = PublishingServices &
  Pick<RequestContext, 'user' | 'channelRef' | 'learner' | 'chatEvent'>;

/** Returns the place to check for text that is bound for a thread, which may not exist yet. */
export const toThreadPlace = (channelRef: ChannelRef): ChannelRef => ({ thread: 'any', ...channelRef });

const isGroupPlace = ({ isDirect, isBotAbsent }: ChannelRef): boolean => !isDirect && !isBotAbsent;

async function askPlatform(
  learner: number,
  place: ChannelRef,
  { store, messenger }: PublishingServices,
): Promise<WriteRefusal | undefined> {
  const findWriteRefusal = messenger(place.platform)?.findWriteRefusal;
  if (!findWriteRefusal) return undefined;
  const userIds = await listUserIds(learner, place, store);
  const refusals = await Promise.all(userIds.map((id) => findWriteRefusal(id, place)));
  // Linking a second account doesn't lift a mute, and an old account that has left doesn't silence a new one.
  const muting = refusals.find(isSilenced);
  return muting ?? (refusals.includes(undefined) ? undefined : (refusals[0] ?? 'departed'));
}

/**
 * Says why the bot may not publish for a learner in a channel or thread right now, or returns `undefined` if it may. Use
 * it just before posting what they shared earlier.
 *
 * @throws Whatever the platform threw.
 */
export async function findPublishRefusal(
  learner: number,
  place: ChannelRef,
  services: PublishingServices,
): Promise<PublishRefusal | undefined> {
  if (!isGroupPlace(place)) return undefined;
  return (await services.store.sharingStops.has(learner, place))
    ? 'stopped'
    : askPlatform(learner, place, services);
}

/** Says why the requester couldn't write in a place themselves. It waits out an outage, as posting there would. */
export async function findOwnWriteRefusal(
  place: ChannelRef,
  context: PublishingContext,
): Promise<PublishRefusal | undefined> {
  const { user, channelRef, learner, chatEvent } = context;
  if (!isGroupPlace(place)) return undefined;
  const isCleared =
    chatEvent.kind === 'message'
      ? place.thread === channelRef.thread
      : PLATFORM_TRAITS[place.platform].reportsRestrictions && !user.isRestricted;
  if (isCleared && isSameChannel(place, channelRef)) return undefined;
  return askPlatform(learner.id, place, context).catch(() => 'unchecked');
}

const findRequesterRefusal = async (
  place: ChannelRef,
  context: PublishingContext,
): Promise<PublishRefusal | undefined> =>
  (await context.store.sharingStops.has(context.learner.id, place))
    ? 'stopped'
    : findOwnWriteRefusal(place, context);

/** Does what `findPublishRefusal` does, for a requester who has asked to share something. It waits for the platform only briefly. */
export const findOwnPublishRefusal = (
  place: ChannelRef,
  context: PublishingContext,
): Promise<PublishRefusal | undefined> => findRequesterRefusal(place, addPlatformDeadline(context));

/** Whether moderators have silenced this member, as opposed to keeping a channel read-only for everyone. */
export const isSilenced = (refusal: PublishRefusal | undefined): refusal is 'muted' | 'timed-out' =>
  refusal === 'muted' || refusal === 'timed-out';

/** Each is a clause for the member that can follow "because". It names no channel, because the web app shows it too. */
export const REFUSAL_REASONS: Readonly<Record<PublishRefusal, string>> = {
  departed: 'you’re no longer a member of the group',
  denied: 'you don’t have access to the channel',
  'timed-out': 'a moderator has timed you out',
  muted: 'you don’t have permission to write in the channel',
  'read-only': 'you don’t have permission to write in the channel or its threads',
  stopped: 'a moderator has stopped you from sharing in the channel',
  unchecked: 'I couldn’t check just now that you can write in the channel',
};

/** Explains a reply that would otherwise have been public. */
export const buildRefusalNote = (refusal: PublishRefusal): MessageBlock =>
  footnote(`Only you can see this, because ${REFUSAL_REASONS[refusal]}.`);

export const createRefusalError = (refusal: PublishRefusal): UserError =>
  new UserError(
    `I can’t post that for you, because ${REFUSAL_REASONS[refusal]}.${refusal === 'unchecked' ? ' Try again in a minute.' : ''}`,
  );

/**
 * Guards a request that does nothing but post. It waits out an outage, because the post would have to as well.
 *
 * @throws UserError if the bot may not publish for the requester.
 */
export async function assertCanPublish(place: ChannelRef, context: PublishingContext): Promise<void> {
  const refusal = await findRequesterRefusal(place, context);
  if (refusal) throw createRefusalError(refusal);
}

/** A process announces on this topic that it has changed a workspace's home channel. */
export const HOME_CHANNEL_TOPIC = 'home channel';
