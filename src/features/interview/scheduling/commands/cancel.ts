/** Handles a guest who cannot attend. The others are notified, and a partner is offered a new match. */

import { type ActionInteraction, UserError } from '../../../../bot/command.ts';
import { offerConfirmation } from '../../../../bot/confirmation.ts';
import { buttons, formatTimeTag, privateReply, type Reply, text } from '../../../../chat/index.ts';
import type { MeetingIdArgs } from '../../actions.ts';
import { mockInterviewActions } from '../../actions.ts';
import type { InterviewContext } from '../../services.ts';
import type { Meeting, MeetingAttendee, MeetingChange } from '../../store/meetings.ts';
import { deliverMeetingNotices } from '../deliver.ts';
import { cancelMeetingFor } from '../index.ts';
import { findOwnMeetingAttendee, loadMeetingById } from './access.ts';

/**
 * Checks that a meeting can still be changed.
 * @throws UserError if it has ended or was canceled.
 */
export function assertMeetingNotOver({ stage, endReason }: Meeting): void {
  if (stage === 'over')
    throw new UserError(endReason === 'done' ? 'This session has ended.' : 'This session was canceled.');
}

/** Asks for confirmation first if withdrawing would cancel the meeting for others. */
export async function withdrawFromMeeting(
  interaction: ActionInteraction<MeetingIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const meeting = await loadMeetingById(interaction, context);
  assertMeetingNotOver(meeting);
  const guest = findOwnMeetingAttendee(meeting, context);
  if (meeting.kind === 'team' && !guest?.isHost) return declineTeamMeeting(meeting, context);

  const consequence =
    meeting.kind === 'pair'
      ? 'Your partner will be notified right away and can be matched with someone else.'
      : 'All attendees will be notified.';
  return privateReply(
    text(`Cancel the session scheduled for ${formatTimeTag(meeting.at)}? ${consequence}`),
    buttons(
      await offerConfirmation(
        { action: mockInterviewActions.off.id({ meetingId: meeting.id }), label: 'Cancel session' },
        context,
      ),
    ),
  );
}

/** Returns the change that records a guest's answer to a team's invitation and updates their calendar. */
export function changeAttendance(
  { revision, guests }: Meeting,
  guest: MeetingAttendee,
  isAttending: boolean,
): MeetingChange {
  const change = { guests: [{ ...guest, isAttending, invited: false }] };
  if (guest.isAttending === isAttending) return change;
  // A calendar applies an update only if its revision is newer than that of the file it already has.
  const mayHaveFile = guests.includes(guest) && !guest.invited;
  return {
    ...change,
    revision: mayHaveFile ? revision + 1 : revision,
    notices: [{ kind: isAttending ? 'agreed' : 'withdrawn', recipient: guest.learner }],
  };
}

async function declineTeamMeeting({ id }: Meeting, context: InterviewContext): Promise<Reply> {
  await context.store.meetings.update(id, context.now(), (meeting) => {
    const guest = findOwnMeetingAttendee(meeting, context);
    return guest && changeAttendance(meeting, guest, false);
  });
  await deliverMeetingNotices(context, id).catch(() => undefined);
  return privateReply(
    text('You’re marked as not attending. If your plans change, press *Attend* on the announcement.'),
  );
}

export async function handleCancelMeeting(
  interaction: ActionInteraction<MeetingIdArgs>,
  context: InterviewContext,
): Promise<Reply> {
  const { id, kind } = await loadMeetingById(interaction, context);
  await context.store.meetings.update(id, context.now(), (meeting) => {
    const guest = findOwnMeetingAttendee(meeting, context);
    if (!guest) return undefined;
    // This is the same interaction, redelivered after a restart.
    if (meeting.endReason === 'cancelled' && !guest.isAttending) return undefined;
    assertMeetingNotOver(meeting);
    return cancelMeetingFor(meeting, guest);
  });
  await deliverMeetingNotices(context, id).catch(() => undefined);
  return privateReply(
    text(
      'The session is canceled, and everyone else has been notified. Remove it from your calendar, or open the cancellation that I sent you by direct message.',
    ),
    ...(kind === 'pair'
      ? [
          buttons({
            action: mockInterviewActions['again-with'].id({ meetingId: id }),
            label: 'Find another time',
          }),
        ]
      : []),
  );
}
