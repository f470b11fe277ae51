/** Turns proposed pairs into meetings, once the platform confirms that both partners can meet in the channel. */

import type { Outbox } from '../../../chat/adapter.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import type { InterviewServices } from '../services.ts';
import type { Meeting, NewMeeting } from '../store/meetings.ts';
import { matchPracticePartners } from './index.ts';
import { findMeetingObstacle } from './venue.ts';

/** Whether a learner can meet in a channel, keyed by `getAccessKey`. It has no entry until the platform is asked. */
type KnownAccess = Map<string, boolean>;
const getAccessKey = (learner: number, { channel }: ChannelRef): string => `${learner} ${channel}`;

/** Each round rules out the pairs that cannot meet. Whatever is left over waits for the next tick. */
const MAX_ROUNDS = 10;

/**
 * Matches the workspace's waiting partners, and takes anyone who has left the workspace off the waiting list.
 *
 * The platform is asked only about proposed pairs, because this runs every minute. Those calls cannot be made inside
 * the transaction, so each round creates the meetings that are confirmed and then checks the other proposals.
 *
 * @returns The new meetings, whose notices have not been sent yet.
 * @throws Error if the platform does not answer. The unconfirmed partners keep waiting.
 */
export async function matchWaitingPartners(
  workspace: WorkspaceIdentity,
  services: Pick<InterviewServices, 'store' | 'now' | 'outbox'>,
): Promise<readonly Meeting[]> {
  const { store, now } = services;
  const outbox = services.outbox(workspace.platform);
  if (!outbox) return [];
  const access: KnownAccess = new Map();
  const mayAttend = (learner: number, channelRef: ChannelRef) =>
    access.get(getAccessKey(learner, channelRef)) ?? true;
  const isConfirmed = ({ guests, channelRef }: NewMeeting) =>
    guests.every(({ learner }) => access.get(getAccessKey(learner, channelRef)));
  const created: Meeting[] = [];
  for (let round = 0; round < MAX_ROUNDS; round++) {
    let unconfirmed: readonly NewMeeting[] = [];
    const confirmed = await store.meetings.createMatches(workspace, now(), (waiting, getLastMeetingTime) => {
      const proposals = matchPracticePartners(waiting, getLastMeetingTime, mayAttend, now());
      unconfirmed = proposals.filter((proposal) => !isConfirmed(proposal));
      return proposals.filter(isConfirmed);
    });
    created.push(...confirmed);
    if (unconfirmed.length === 0) break;
    for (const proposal of unconfirmed) await checkProposal(proposal, access, outbox, services);
  }
  return created;
}

async function checkProposal(
  { guests, channelRef }: NewMeeting,
  access: KnownAccess,
  outbox: Outbox,
  { store }: Pick<InterviewServices, 'store'>,
): Promise<void> {
  const isUsable = (await findMeetingObstacle(channelRef, outbox)) === undefined;
  for (const { learner, user } of guests) {
    const status = isUsable ? ((await outbox.getChannelAccess?.(user, channelRef)) ?? 'granted') : 'denied';
    access.set(getAccessKey(learner, channelRef), status === 'granted');
    const departed = status === 'departed' && (await store.partners.get(learner, channelRef));
    if (departed) await store.partners.save({ ...departed, waitingSince: undefined });
  }
}
