/**
 * Exports a booked lobby as an iCalendar scheduling message (RFC 5546): a REQUEST (§3.2.2) creates or moves the event,
 * and a CANCEL (§3.2.5) removes it. Every file about one lobby has the same UID, and the one with the highest
 * SEQUENCE wins. Not every calendar applies imported updates, so recipients are also told in text.
 *
 * Times are in UTC, which calendars convert to their owner's time zone.
 */

import { HOUR_MS } from '@quorum/util';
import { compact } from 'es-toolkit';
import ical, {
  ICalAlarmType,
  ICalAttendeeStatus,
  ICalCalendarMethod,
  ICalEventBusyStatus,
  ICalEventStatus,
} from 'ical-generator';
import type { ChatUser, MessageBlock } from '../../../chat/index.ts';
import type { Lobby } from '../rules/lobby.ts';

const ALARM_LEAD_SECONDS = 15 * 60;
/**
 * The organizer and attendees need addresses, but the bot knows nobody's email. This domain is reserved (RFC 2606),
 * so a calendar that ignores `RSVP=FALSE` cannot send a stranger any mail.
 */
const ADDRESS_DOMAIN = 'quorum.invalid';

interface CalendarDetails {
  readonly title: string;
  readonly startsAt: number;
  readonly isCancellation: boolean;
  /** The address of the lobby's channel. */
  readonly channelUrl: string | undefined;
  /** The address of the place to meet. */
  readonly meetingUrl: string | undefined;
}

/** Creates the calendar file for one person. */
export function createCalendarFile(
  { id, at, revision, calendarId, stage, setup }: Lobby,
  recipient: ChatUser,
  { title, startsAt, isCancellation, channelUrl, meetingUrl }: CalendarDetails,
  now: number,
): Extract<MessageBlock, { kind: 'file' }> {
  const description = `${setup.isMutual ? 'You will each interview the other. ' : ''}At the start time, Quorum will notify you where this was booked.`;
  const calendar = ical({
    prodId: { company: 'Quorum', product: 'Mock interviews' },
    method: isCancellation ? ICalCalendarMethod.CANCEL : ICalCalendarMethod.REQUEST,
  });
  const event = calendar.createEvent({
    id: calendarId ?? `quorum-lobby-${at.toString(36)}-${id}`,
    sequence: revision,
    stamp: new Date(now),
    start: new Date(startsAt),
    // A round and its feedback take an hour.
    end: new Date(startsAt + (setup.isMutual ? 2 : 1) * HOUR_MS),
    summary: title,
    description: compact([meetingUrl && `Where to meet: ${meetingUrl}`, description, channelUrl]).join(
      '\n\n',
    ),
    location: meetingUrl ?? channelUrl,
    url: meetingUrl ?? channelUrl,
    organizer: { name: 'Quorum', email: `organizer@${ADDRESS_DOMAIN}` },
    attendees: [
      {
        name: recipient.name,
        email: getCalendarAddress(recipient),
        status: isCancellation ? ICalAttendeeStatus.DECLINED : ICalAttendeeStatus.ACCEPTED,
        rsvp: false,
      },
    ],
    busystatus: isCancellation ? ICalEventBusyStatus.FREE : ICalEventBusyStatus.BUSY,
  });
  // A CANCEL that removes only one attendee must not have a status, and no CANCEL may have an alarm.
  if (stage === 'closed') event.status(ICalEventStatus.CANCELLED);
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

/** The address comes from the chat account, because a learner's id changes when accounts are linked. */
const getCalendarAddress = ({ platform, id }: ChatUser): string =>
  `${platform}-${id.replace(/[^\w-]/g, '')}@${ADDRESS_DOMAIN}`;
