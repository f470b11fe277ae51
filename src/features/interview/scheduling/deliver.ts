/**
 * Delivers meeting notices through a transactional outbox. Each notice is saved with the change that it
 * reports, then leased, sent and deleted. A retry first checks whether the message was already posted.
 */

import { sendDurably } from '../../../bot/durable-sender.ts';
import type { Outbox } from '../../../chat/adapter.ts';
import { type MessageBlock, mention } from '../../../chat/index.ts';
import { postOnce } from '../../../chat/post-once.ts';
import type { InterviewServices } from '../services.ts';
import type { Meeting, MeetingNotice } from '../store/meetings.ts';
import {
  buildMeetingAttendeeNotice,
  buildMeetingChannelNotice,
  buildMeetingThreadOpening,
} from './notices.ts';

/** These attempts span about four and a half hours. */
const MAX_ATTEMPTS = 15;

/**
 * Delivers the due notices of one meeting, or of all meetings.
 * @throws Error if a notice could not be sent. It stays queued for a retry.
 */
export async function deliverMeetingNotices(services: InterviewServices, meetingId?: number): Promise<void> {
  const due = await services.store.meetings.listDueNotices(services.now(), meetingId);
  const meetingIds = [...new Set(due.map((notice) => notice.meeting))];
  const failures = (
    await Promise.allSettled(
      meetingIds.map(async (id) => {
        for (const notice of due) if (notice.meeting === id) await deliverNotice(notice, services);
      }),
    )
  ).filter((result) => result.status === 'rejected');
  if (failures[0])
    throw new Error(`Failed to deliver ${failures.length} meeting notices`, { cause: failures[0].reason });
}

async function deliverNotice(notice: MeetingNotice, services: InterviewServices): Promise<void> {
  const { meetings } = services.store;
  const meeting = await meetings.get(notice.meeting);
  const outbox = meeting && services.outbox(meeting.channelRef.platform);
  if (!meeting || !outbox) return;
  await sendDurably(services, {
    leaseName: `notice ${notice.id}`,
    attemptCount: notice.attemptCount,
    maxAttempts: MAX_ATTEMPTS,
    claim: async (leaseExpiresAt) =>
      (await meetings.leaseNotice(notice, leaseExpiresAt)) ? { ...notice, leaseExpiresAt } : undefined,
    send: () => sendNotice(notice, meeting, outbox, services),
    postpone: meetings.leaseNotice,
    giveUp: meetings.deleteNotice,
  });
}

async function sendNotice(
  notice: MeetingNotice,
  meeting: Meeting,
  outbox: Outbox,
  services: InterviewServices,
): Promise<void> {
  try {
    await (notice.recipient === undefined
      ? sendToChannel(notice, meeting, outbox, services)
      : sendToGuest(notice, meeting, outbox, services));
    await services.store.meetings.deleteNotice(notice);
  } catch (error) {
    const channelRef = notice.kind === 'opened' ? meeting.channelRef : (meeting.thread ?? meeting.channelRef);
    const blockedReason =
      notice.recipient === undefined
        ? await outbox.checkCanPost(channelRef).catch(() => undefined)
        : undefined;
    if (blockedReason !== undefined) return cancelBlockedMeeting(meeting, blockedReason, services);
    throw error;
  }
}

const getDedupeKey = ({ id }: MeetingNotice): string => `meet ${id}`;

/**
 * Sends a direct message. If the guest blocks those, it mentions them in the meeting's channel instead,
 * unless the notice is about their own absence.
 */
async function sendToGuest(
  notice: MeetingNotice,
  meeting: Meeting,
  outbox: Outbox,
  services: InterviewServices,
): Promise<void> {
  const recipient = meeting.guests.find(({ learner }) => learner === notice.recipient);
  const blocks = recipient && buildMeetingAttendeeNotice(notice.kind, meeting, recipient, services);
  if (!recipient || !blocks) return;
  const isRetry = notice.attemptCount > 0;
  const dedupeKey = getDedupeKey(notice);
  if (await outbox.sendDirect(recipient.user, { blocks, dedupeKey }, isRetry)) return;
  if (notice.kind === 'no-show' || !recipient.isAttending) return;
  const channelRef = meeting.thread ?? meeting.channelRef;
  await postOnce(outbox, channelRef, { blocks: [mention(recipient.user), ...blocks], dedupeKey }, isRetry);
}

async function sendToChannel(
  notice: MeetingNotice,
  meeting: Meeting,
  outbox: Outbox,
  services: InterviewServices,
): Promise<void> {
  if (notice.kind === 'opened') return openMeetingThread(notice, meeting, outbox, services);
  const blocks: MessageBlock[] | undefined = buildMeetingChannelNotice(notice.kind, meeting);
  if (!blocks) return;
  const channelRef =
    notice.kind === 'announced' ? meeting.channelRef : (meeting.thread ?? meeting.channelRef);
  await postOnce(outbox, channelRef, { blocks, dedupeKey: getDedupeKey(notice) }, notice.attemptCount > 0);
}

/**
 * Posts in the channel, opens a thread under the post, and mentions the guests there. A retry skips the steps
 * that already succeeded.
 */
async function openMeetingThread(
  notice: MeetingNotice,
  meeting: Meeting,
  outbox: Outbox,
  { store, now }: InterviewServices,
): Promise<void> {
  const { blocks, title, first } = buildMeetingThreadOpening(meeting);
  const { id, channelRef } = meeting;
  const isRetry = notice.attemptCount > 0;
  const dedupeKey = getDedupeKey(notice);
  let { thread } = meeting;
  if (!thread) {
    const saveThread = async (threadChannel: Meeting['channelRef']) => {
      thread = threadChannel;
      await store.meetings.update(id, now(), () => ({ thread: threadChannel }));
    };
    const reply = { blocks, dedupeKey, thread: { title, firstMessage: [], onOpened: saveThread } };
    await postOnce(outbox, channelRef, reply, isRetry);
  }
  // If a thread cannot be created, the meeting takes place in the channel.
  await postOnce(outbox, thread ?? channelRef, { blocks: first, dedupeKey: `${dedupeKey} call` }, isRetry);
}

/**
 * Cancels a meeting whose channel or thread the bot can no longer post in, and notifies the guests
 * individually.
 */
async function cancelBlockedMeeting(
  { id }: Meeting,
  blockedReason: string,
  services: InterviewServices,
): Promise<void> {
  await services.store.meetings.update(id, services.now(), ({ stage, revision, guests }) =>
    stage === 'over'
      ? undefined
      : {
          stage: 'over',
          endReason: 'cannot-post',
          failureReason: blockedReason,
          revision: revision + 1,
          prioritizedLearnerIds: guests.map(({ learner }) => learner),
          notices: guests
            .filter(({ isAttending }) => isAttending)
            .map(({ learner }) => ({ kind: 'cannot-post', recipient: learner })),
        },
  );
  await deliverMeetingNotices(services, id);
}
