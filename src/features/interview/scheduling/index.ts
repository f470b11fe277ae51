/**
 * Scheduling: people find a partner for a mock interview and meet at a set time.
 *
 * Reading order:
 * 1. `availability.ts` describes when someone is free, and `match.ts` pairs people up. `matchmaking.ts`
 *    and `venue.ts` check with the platform that they can meet.
 * 2. `lifecycle.ts` works out what is due for a meeting, even after downtime, and `tick.ts` applies it once a
 *   minute.
 * 3. `deliver.ts` is the notification outbox. `notices.ts` words the notifications, and `calendar.ts` writes
 *   the invite.
 * 4. `commands/` is the chat interface.
 */

export {
  formatAvailability,
  toHoursOfWeek,
  toWeeklyAvailability,
} from './availability.ts';
export { createCalendarFile } from './calendar.ts';
export { formatLocalDateTime, formatMeetingDay, formatTimeInAttendeeZones } from './format-time.ts';
export { cancelMeetingFor, getDueMeetingChange } from './lifecycle.ts';
export { matchPracticePartners } from './match.ts';
