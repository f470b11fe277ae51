/** Authorization policies for meetings. */
import { assertCanReadChannel, isRequestFromChannel } from '../../../../bot/access.ts';
import { type ActionInteraction, type AuthorizationPolicy, UserError } from '../../../../bot/command.ts';
import type { MeetingIdArgs } from '../../actions.ts';
import type { InterviewContext, InterviewServices } from '../../services.ts';
import type { Meeting, MeetingAttendee } from '../../store/meetings.ts';

export async function loadMeetingById(
  { args }: ActionInteraction<MeetingIdArgs>,
  { store }: InterviewContext,
): Promise<Meeting> {
  const meeting = await store.meetings.get(args.meetingId);
  if (!meeting) throw new UserError('That session no longer exists. Use `/mock pair` to find a partner.');
  return meeting;
}

export const findOwnMeetingAttendee = (
  { guests }: Meeting,
  { learner }: InterviewContext,
): MeetingAttendee | undefined => guests.find((guest) => guest.learner === learner.id);

const createMeetingPolicy = (
  description: string,
  isAllowed: (meeting: Meeting, guest: MeetingAttendee | undefined, isInChannel: boolean) => boolean,
): AuthorizationPolicy<InterviewServices, ActionInteraction<MeetingIdArgs>> => ({
  audienceDescription: description,
  async check(interaction, context) {
    const meeting = await loadMeetingById(interaction, context);
    if (
      !isAllowed(
        meeting,
        findOwnMeetingAttendee(meeting, context),
        isRequestFromChannel(meeting.channelRef, context),
      )
    )
      throw new UserError(`Only ${description} can do that. Use \`/mock pair\` to find your own partner.`);
  },
});

export const meetingAttendeePolicy = createMeetingPolicy(
  'the attendees',
  (_meeting, guest) => guest !== undefined,
);

const hostOrPartnerPolicy = createMeetingPolicy(
  'the two partners or the organizer',
  ({ kind }, guest) => guest !== undefined && (kind === 'pair' || guest.isHost),
);

/** A partner who has left the channel may still cancel, but a former member may not cancel a team's meeting. */
export const meetingHostOrPartnerPolicy: typeof hostOrPartnerPolicy = {
  audienceDescription: hostOrPartnerPolicy.audienceDescription,
  async check(interaction, context) {
    await hostOrPartnerPolicy.check(interaction, context);
    const { kind, channelRef } = await loadMeetingById(interaction, context);
    if (kind === 'team') await assertCanReadChannel(channelRef, context);
  },
};

export const meetingPartnerPolicy = createMeetingPolicy(
  'the two partners in this channel',
  ({ kind }, guest, isInChannel) => kind === 'pair' && guest !== undefined && isInChannel,
);

export const teamMeetingPolicy = createMeetingPolicy(
  'people in the team’s channel',
  ({ kind }, _guest, isInChannel) => kind === 'team' && isInChannel,
);
