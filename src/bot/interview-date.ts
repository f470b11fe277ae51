/** Reads the date of an interview, for a member's plan and for a group's season. */

import { getUnitSeconds, SECONDS_PER_DAY, stripMarkdown } from '@quorum/util';
import { addDays, countDaysBetween } from '../lib/time/index.ts';
import { formatLongDate, parseIsoDate } from '../lib/time/parse-and-format.ts';
import { UserError } from './command.ts';
import { getLearnerTimezone, getLocalDate, type ZonedLearner } from './learner-days.ts';

const MAX_DAYS_UNTIL_INTERVIEW = 366;
const RECENT_DAYS = 90;
const MONTHS = 'january february march april may june july august september october november december'.split(
  ' ',
);

/**
 * Parses `2027-03-14`, `March 14`, `tomorrow` or `in 4 weeks` in the learner's time zone. Dates such as `3/4` are
 * refused, because they mean different days in different countries.
 *
 * @returns The date as `YYYY-MM-DD`.
 * @throws UserError unless the date is valid, after today and within a year.
 */
export function parseInterviewDate(input: string, learner: ZonedLearner, now: number): string {
  const today = getLocalDate(getLearnerTimezone(learner), now);
  const words = input.trim().toLowerCase();
  const parsed = parseIsoDate(parseRelativeDate(words, today) ?? parseMonthAndDay(words, today) ?? words);
  if (typeof parsed === 'string')
    throw new UserError(
      `${quoteInput(input)} is not a valid date. Use YYYY-MM-DD, such as \`${addDays(today, 28)}\`, a month and day, or a period such as \`in 4 weeks\`.`,
    );
  const daysLeft = countDaysBetween(today, parsed.day);
  if (daysLeft < 1)
    throw new UserError(`${formatLongDate(parsed.day)} is not in the future. Enter a date after today.`);
  if (daysLeft > MAX_DAYS_UNTIL_INTERVIEW)
    throw new UserError(
      `${formatLongDate(parsed.day)} is more than a year away. Enter a date within the next year, or how long you want to study for now, such as \`12 weeks\`.`,
    );
  return parsed.day;
}

function parseRelativeDate(words: string, today: string): string | undefined {
  const namedOffset = ['yesterday', 'today', 'tomorrow'].indexOf(words);
  if (namedOffset >= 0) return addDays(today, namedOffset - 1);
  const [, count, unit = ''] = /^(?:in )?(\d{1,3}|a) ?(day|week|month|year)s?$/.exec(words) ?? [];
  if (count === undefined) return undefined;
  return addDays(today, (count === 'a' ? 1 : Number(count)) * (getUnitSeconds(unit) / SECONDS_PER_DAY));
}

/** Without a year, a day from the last three months is taken to be past, and any other to be its next occurrence. */
function parseMonthAndDay(words: string, today: string): string | undefined {
  const monthFirst = words.replace(/(\d)(?:st|nd|rd|th)\b/, '$1').replace(/^(\d{1,2}) ([a-z]+)/, '$2 $1');
  const [, name = '', day, year] = /^([a-z]{3,})\.? (\d{1,2})(?:,? (\d{4}))?$/.exec(monthFirst) ?? [];
  const month = MONTHS.findIndex((one) => one.startsWith(name)) + 1;
  if (day === undefined || month === 0) return undefined;
  const monthAndDay = `${String(month).padStart(2, '0')}-${day.padStart(2, '0')}`;
  const earliest = addDays(today, -RECENT_DAYS);
  return `${year ?? Number(earliest.slice(0, 4)) + Number(monthAndDay < earliest.slice(5))}-${monthAndDay}`;
}

export const quoteInput = (input: string): string => `\`${stripMarkdown(input).trim().slice(0, 20) || ' '}\``;
