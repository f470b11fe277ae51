/**
 * Exports a meeting as an iCalendar scheduling message (RFC 5546): a REQUEST (§3.2.2) creates or moves the event,
 * and a CANCEL (§3.2.5) removes it. Every file about one meeting has the same UID, and the one with the highest
 * SEQUENCE wins. Not every calendar applies imported updates, so recipients are also told in text.
 *
 * Times are in UTC, which calendars convert to their owner's time zone.
 */

import { HOUR_MS, MINUTE_MS } from '@quorum/util';
import ical, {
  ICalAlarmType,
  ICalAttendeeStatus,
  ICalCalendarMethod,
  ICalEventBusyStatus,
  ICalEventStatus,
} from 'ical-generator';
import type { ChatUser, MessageBlock } from '../../../chat/index.ts';
import type { Meeting, MeetingAttendee } from '../store/meetings.ts';

/** A pair holds two interviews. A team holds one and then discusses it. */
const DURATION_MS = { pair: 90 * MINUTE_MS, team: HOUR_MS } as const;
const ALARM_LEAD_SECONDS = 15 * 60;
/**
 * The organizer and attendees need addresses, but the bot knows nobody's email. This domain is reserved (RFC 2606),
 * so a calendar that ignores `RSVP=FALSE` cannot send a stranger any mail.
 */
const ADDRESS_DOMAIN = 'quorum.invalid';

interface CalendarDetails {
  readonly title: string;
  readonly description: string;
  /** The address of the meeting's channel. */
  readonly channelUrl: string | undefined;
}

/**
 * Creates the calendar file for one guest. It is a cancellation if the meeting was called off or if the guest
 * is no longer attending.
 */
export function createCalendarFile(
  { id, createdAt, kind, at, revision, endReason, guests }: Meeting,
  recipient: MeetingAttendee,
  { title, description, channelUrl }: CalendarDetails,
  now: number,
): Extract<MessageBlock, { kind: 'file' }> {
  const isCalledOff = endReason !== undefined && endReason !== 'done';
  const isCancellation = isCalledOff || !recipient.isAttending;
  const calendar = ical({
    prodId: { company: 'Quorum', product: 'Mock interviews' },
    method: isCancellation ? ICalCalendarMethod.CANCEL : ICalCalendarMethod.REQUEST,
  });
  const event = calendar.createEvent({
    id: `quorum-${createdAt.toString(36)}-${id}`,
    sequence: revision,
    stamp: new Date(now),
    start: new Date(at),
    end: new Date(at + DURATION_MS[kind]),
    summary: title,
    description: channelUrl ? `${description}\n\n${channelUrl}` : description,
    location: channelUrl,
    url: channelUrl,
    organizer: { name: 'Quorum', email: `organizer@${ADDRESS_DOMAIN}` },
    attendees: (isCancellation ? [recipient] : guests.filter(({ isAttending }) => isAttending)).map(
      toAttendee,
    ),
    busystatus: isCancellation ? ICalEventBusyStatus.FREE : ICalEventBusyStatus.BUSY,
  });
  // A CANCEL that removes only one attendee must not have a status, and no CANCEL may have an alarm.
  if (isCalledOff) event.status(ICalEventStatus.CANCELLED);
  if (!isCancellation)
    event
      .status(ICalEventStatus.CONFIRMED)
      .createAlarm({ type: ICalAlarmType.display, trigger: ALARM_LEAD_SECONDS, description: title });
  return {
    kind: 'file',
    name: isCancellation ? 'mock-interview-canceled.ics' : 'mock-interview.ics',
    // RFC 5545 ends every line with CRLF, but the library leaves it off the last one.
    bytes: new TextEncoder().encode(`${calendar.toString().trimEnd()}\r\n`),
    title: isCancellation ? 'Calendar cancellation' : 'Calendar invitation',
  };
}

const toAttendee = ({ user, isAttending }: MeetingAttendee) => ({
  name: user.name,
  email: getCalendarAddress(user),
  status: isAttending ? ICalAttendeeStatus.ACCEPTED : ICalAttendeeStatus.DECLINED,
  rsvp: false,
});

/** The address comes from the chat account, because a learner's id changes when accounts are linked. */
const getCalendarAddress = ({ platform, id }: ChatUser): string =>
  `${platform}-${id.replace(/[^\w-]/g, '')}@${ADDRESS_DOMAIN}`;
