/** Reads one date. */
import { formatLongDate, WEEKDAY_NAMES } from '../format.ts';
import { addDays, getIsoWeekday } from '../index.ts';
import { findNamedZones } from '../zone-names.ts';
import { listCalendarDates } from './calendar-date.ts';
import { type Choice, type Reading, type Refusal, readPhrase } from './reading.ts';
import { findRelativeDate } from './relative-date.ts';
import { listMinutes } from './time-of-day.ts';

/** Without a year, a day this recent is taken to be past, and any other to be its next occurrence. */
const RECENT_DAYS = 90;

export const toDateChoice = (day: string): Choice<string> => ({
  value: day,
  label: `\`${WEEKDAY_NAMES[getIsoWeekday(day) - 1]}, ${formatLongDate(day)}\``,
});

/**
 * Reads `2027-03-14`, `Friday, March 12`, `14.03.2027`, `next Friday` or `in six weeks` as `YYYY-MM-DD`. `3/4` has two
 * readings, and so does a date with the wrong weekday.
 *
 * @param today The local date of the person who typed it.
 */
export const readDate = (input: string, today: string): Reading<string> =>
  readPhrase(input, (phrase) => listDates(phrase, today), describeRefusal(today));

/** Works like `readDate`, for the day of an appointment, whose time may follow, as in `Feb 10 at 2pm`. */
export const readAppointmentDate = (input: string, today: string): Reading<string> =>
  readPhrase(
    input,
    (phrase) => {
      const [, day = phrase, time] =
        /^(.+?),? (?:at |@ ?|(?=\d\d?(?::\d\d| ?[ap]\.?m)))(.+)$/.exec(phrase) ?? [];
      return listDates(time && isTimeOfDay(time) ? day : phrase, today);
    },
    describeRefusal(today),
  );

function isTimeOfDay(text: string): boolean {
  const [, time = text, zone = ''] = /^(.+) \(?([a-z]{2,4})\)?$/.exec(text) ?? [];
  return listMinutes(findNamedZones(zone).length > 0 ? time : text).length > 0;
}

function listDates(phrase: string, today: string): Choice<string>[] {
  const relative = findRelativeDate(phrase, today);
  return (relative ? [relative] : listCalendarDates(phrase, addDays(today, -RECENT_DAYS))).map(toDateChoice);
}

const describeRefusal = (today: string): Refusal => ({
  verdict: 'is not a valid date',
  advice: `Use YYYY-MM-DD, such as \`${addDays(today, 28)}\`, a month and day, or a period such as \`in 4 weeks\`.`,
});
