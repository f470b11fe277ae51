/**
 * The meeting state machine. It is pure and depends only on the current time, so the next tick catches up on
 * any that were missed.
 */

import { MINUTE_MS } from '../../../lib/durations.ts';
import { localTimeToEpochMs } from '../../../lib/time/index.ts';
import type { Meeting, MeetingAttendee, MeetingChange } from '../store/meetings.ts';

const REMINDER_LEAD_MS = 60 * MINUTE_MS;
/** After this delay it is too late to start, because people will have left. */
const MAX_START_DELAY_MS = 30 * MINUTE_MS;
/** How long one partner waits for the other to check in. */
const NO_SHOW_TIMEOUT_MS = 10 * MINUTE_MS;
/** How long a team has to find a candidate. */
const VOLUNTEER_TIMEOUT_MS = 30 * MINUTE_MS;
/** After this long, nobody is expected to return for the second interview. */
const ABANDONED_AFTER_MS = 24 * 60 * MINUTE_MS;
/** A longer gap between ticks means that the bot was offline. */
const DOWNTIME_THRESHOLD_MS = 3 * MINUTE_MS;

/**
 * Returns the change that is due at `now`, or undefined if there is none.
 * @param isFinished Reports whether the interview with a given id has ended.
 */
export function getDueMeetingChange(
  meeting: Meeting,
  now: number,
  isFinished: (interviewId: number) => boolean,
): MeetingChange | undefined {
  switch (meeting.stage) {
    case 'agreed':
    case 'reminded':
      return advanceBeforeStart(meeting, now);
    case 'open':
      return meeting.rounds.length === 0
        ? advanceCheckIn(meeting, now)
        : advanceInProgress(meeting, now, isFinished);
    case 'half':
      return advanceInProgress(meeting, now, isFinished);
    case 'over':
      return undefined;
  }
}

/** Returns the change that cancels a meeting because of one guest, and gives the others priority for a new match. */
export function cancelMeetingFor({ guests, revision }: Meeting, guest: MeetingAttendee): MeetingChange {
  const others = guests.filter(({ learner, comes }) => comes && learner !== guest.learner);
  return {
    stage: 'over',
    ended: 'cancelled',
    revision: revision + 1,
    guests: [{ ...guest, comes: false }],
    first: others.map(({ learner }) => learner),
    notices: [guest, ...others].map(({ learner }) => ({ about: 'cancelled', to: learner })),
  };
}

const notifyAttendees = ({ guests }: Meeting, about: 'reminder' | 'moved' | 'away' | 'missed' | 'gone') =>
  guests.filter(({ comes }) => comes).map(({ learner }) => ({ about, to: learner }));

function advanceBeforeStart(meeting: Meeting, now: number): MeetingChange | undefined {
  const { kind, guests, day, minute, timezone, stage, made: createdAt, revision } = meeting;
  // A guest who erased their data is no longer in the list.
  if (guests.length < (kind === 'pair' ? 2 : 1))
    return { ...endMeeting(meeting, 'gone'), notices: notifyAttendees(meeting, 'gone') };
  // A time zone's rules can change after scheduling. The agreed local time takes precedence.
  const at = localTimeToEpochMs(timezone, day, minute) ?? meeting.at;
  if (at !== meeting.at && at > now)
    return { at, revision: revision + 1, notices: notifyAttendees(meeting, 'moved') };
  if (now >= at + MAX_START_DELAY_MS)
    return { ...endMeeting(meeting, 'away'), notices: notifyAttendees(meeting, 'away') };
  if (now >= at) return { stage: 'open', opened: now, seen: now, notices: [{ about: 'opened' }] };
  if (stage === 'agreed' && now >= at - REMINDER_LEAD_MS)
    return {
      stage: 'reminded',
      notices: createdAt > at - REMINDER_LEAD_MS ? [] : notifyAttendees(meeting, 'reminder'),
    };
  return undefined;
}

const endMeeting = ({ guests, revision }: Meeting, ended: 'gone' | 'away' | 'missed'): MeetingChange => ({
  stage: 'over',
  ended,
  revision: revision + 1,
  first: guests.map(({ learner }) => learner),
});

/** Handles a meeting whose guests have been called but whose first interview has not started. */
function advanceCheckIn(meeting: Meeting, now: number): MeetingChange | undefined {
  const { kind, guests, opened = now, seen = now } = meeting;
  const gapMs = now - seen;
  if (gapMs > MAX_START_DELAY_MS)
    return { ...endMeeting(meeting, 'away'), notices: notifyAttendees(meeting, 'away') };
  // Nobody could check in while the bot was offline, so the wait starts over.
  if (gapMs > DOWNTIME_THRESHOLD_MS) return { seen: now, opened: now, notices: [{ about: 'back' }] };
  if (kind === 'team')
    return now - opened < VOLUNTEER_TIMEOUT_MS
      ? { seen: now }
      : { ...endMeeting(meeting, 'missed'), notices: [{ about: 'missed' }] };
  const present = guests.filter(({ came }) => came !== undefined);
  // If both have checked in, something else is delaying them, such as another interview, so they get more
  // time.
  if (now - opened < (present.length === guests.length ? ABANDONED_AFTER_MS : NO_SHOW_TIMEOUT_MS))
    return { seen: now };
  return {
    ...endMeeting(meeting, 'missed'),
    first: present.map(({ learner }) => learner),
    notices: guests.map(({ learner, came }) => ({
      about: came !== undefined ? ('alone' as const) : ('missed' as const),
      to: learner,
    })),
  };
}

function advanceInProgress(
  { kind, stage, rounds, opened = 0 }: Meeting,
  now: number,
  isFinished: (interviewId: number) => boolean,
): MeetingChange | undefined {
  if (!rounds.every(isFinished)) return undefined;
  if (kind === 'team') return { stage: 'over', ended: 'done' };
  if (stage === 'open') return { stage: 'half', notices: [{ about: 'half' }] };
  if (rounds.length > 1) return { stage: 'over', ended: 'done', notices: [{ about: 'over' }] };
  return now - opened > ABANDONED_AFTER_MS ? { stage: 'over', ended: 'done' } : undefined;
}
