/** Runs once a minute to match waiting partners, advance meetings and send notices. */

import { DAY_MS } from '@quorum/util';
import { isInterviewOver } from '../interview.ts';
import type { InterviewServices } from '../services.ts';
import type { Meeting, MeetingAttendee } from '../store/meetings.ts';
import { deliverMeetingNotices } from './deliver.ts';
import { cancelMeetingFor, getDueMeetingChange } from './index.ts';
import { matchWaitingPartners } from './matchmaking.ts';

/** Finished meetings are deleted after this long. */
const RETENTION_MS = 90 * DAY_MS;

export async function matchPartnersAndAdvanceMeetings(services: InterviewServices): Promise<void> {
  const { store, now, outbox } = services;
  const failures: unknown[] = [];
  // One unreachable workspace must not hold up the other workspaces or any meeting.
  for (const workspace of await store.partners.listMatchableWorkspaces())
    await matchWaitingPartners(workspace, services).catch((error: unknown) => failures.push(error));
  for (const meeting of await store.meetings.listActive()) {
    if (!outbox(meeting.channelRef.platform)) continue;
    const finishedIds = await findFinishedInterviewIds(meeting, services);
    const absent = await findPartnerWithoutAccess(meeting, services);
    await store.meetings.update(meeting.id, now(), (stored) =>
      absent && stored.stage === 'agreed'
        ? cancelMeetingFor(stored, absent)
        : getDueMeetingChange(stored, now(), (id) => finishedIds.has(id)),
    );
  }
  await deliverMeetingNotices(services);
  await store.meetings.deleteEndedBefore(now() - RETENTION_MS);
  if (failures.length > 0)
    throw new Error(`Failed to match partners in ${failures.length} workspaces`, { cause: failures[0] });
}

/**
 * Returns a partner who has left or lost access to the channel since the match. The platform is asked once, when the
 * reminder is due. If it does not answer, the meeting goes ahead, and the check-in reveals any absence.
 */
async function findPartnerWithoutAccess(
  meeting: Meeting,
  { outbox, now }: InterviewServices,
): Promise<MeetingAttendee | undefined> {
  const { kind, channelRef, guests } = meeting;
  if (kind !== 'pair' || getDueMeetingChange(meeting, now(), () => false)?.stage !== 'reminded')
    return undefined;
  for (const guest of guests) {
    const access = await outbox(channelRef.platform)
      ?.getChannelAccess?.(guest.user, channelRef)
      .catch(() => undefined);
    if (access === 'departed' || access === 'denied') return guest;
  }
  return undefined;
}

/** Returns the meeting's interviews that have ended or were erased along with their candidate. */
async function findFinishedInterviewIds(
  { interviewIds }: Meeting,
  { store }: InterviewServices,
): Promise<ReadonlySet<number>> {
  const finishedIds = new Set<number>();
  for (const id of interviewIds) {
    const interview = await store.interviews.get(id);
    if (!interview || isInterviewOver(interview.state)) finishedIds.add(id);
  }
  return finishedIds;
}
