/**
 * Parses and formats times of day, weekdays and dates. The parsers return an error message as a string for
 * invalid input.
 */
import { addDays, formatIsoDate } from './index.ts';

/**
 * Parses `9`, `9:30`, `09.30`, `9h30`, `9 pm` or `noon` into minutes after midnight, or returns an error
 * message.
 */
export function parseTimeOfDay(input: string): number | string {
  const normalized = input.trim().toLowerCase();
  if (normalized === 'noon') return 12 * 60;
  if (normalized === 'midnight') return 0;
  const errorMessage = `\`${input.trim().slice(0, 20)}\` isn't a valid time. Use a format like 09:00 or 21:30.`;
  const match = /^(\d{1,2})(?:[:.h](\d{2}))?\s*(am|pm|a\.m\.|p\.m\.)?$/.exec(normalized);
  if (match === null) return errorMessage;
  const [, hourText = '', minuteText = '0', meridiem] = match;
  const minute = Number(minuteText);
  let hour = Number(hourText);
  if (meridiem !== undefined) {
    if (hour < 1 || hour > 12) return errorMessage;
    hour = (hour % 12) + (meridiem.startsWith('p') ? 12 : 0);
  }
  return hour > 23 || minute > 59 ? errorMessage : hour * 60 + minute;
}

/** Formats minutes after midnight, so that 540 becomes `09:00`. */
export const formatTimeOfDay = (minute: number): string =>
  `${String(Math.floor(minute / 60)).padStart(2, '0')}:${String(minute % 60).padStart(2, '0')}`;

export const WEEKDAY_NAMES = [
  'Monday',
  'Tuesday',
  'Wednesday',
  'Thursday',
  'Friday',
  'Saturday',
  'Sunday',
] as const;
export const SHORT_WEEKDAY_NAMES = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'] as const;
export const ALL_DAYS_OF_WEEK: readonly number[] = [1, 2, 3, 4, 5, 6, 7];

/**
 * Parses `mon-fri`, `mon wed fri`, `weekdays`, `every day` or `1,3,5` into weekdays from 1 (Monday) to 7
 * (Sunday), or returns an error message.
 */
export function parseWeekdays(input: string): readonly number[] | string {
  const normalized = input.trim().toLowerCase();
  if (/^(all|daily|every ?day|always)?$/.test(normalized)) return ALL_DAYS_OF_WEEK;
  const formatError = (part: string) =>
    `\`${part.slice(0, 20)}\` isn't a day of the week. Use a format like \`mon-fri\`, \`mon wed fri\`, or \`every day\`.`;
  const days = new Set<number>();
  const parseWeekday = (part: string): number => {
    if (/^[1-7]$/.test(part)) return Number(part);
    return part.length < 2
      ? 0
      : SHORT_WEEKDAY_NAMES.findIndex((n) => part.startsWith(n.toLowerCase().slice(0, part.length))) + 1;
  };
  for (const part of normalized
    .replace(/\s*[-–]\s*/g, '-')
    .split(/[\s,;+]+|\band\b/)
    .filter((p) => p !== '')) {
    if (/^(weekdays?|workdays?)$/.test(part)) for (const weekday of [1, 2, 3, 4, 5]) days.add(weekday);
    else if (/^weekends?$/.test(part)) for (const weekday of [6, 7]) days.add(weekday);
    else {
      const [from = 0, to = from, ...extra] = part.split('-').map(parseWeekday);
      if (from === 0 || to === 0 || extra.length > 0) return formatError(part);
      for (let weekday = from; ; weekday = (weekday % 7) + 1) {
        days.add(weekday);
        if (weekday === to) break;
      }
    }
  }
  return days.size === 0 ? formatError(normalized) : [...days].sort((a, b) => a - b);
}

/** Formats sorted weekdays as `every day`, `Mon–Fri` or `Mon, Wed, Fri`. */
export function formatWeekdays(weekdays: readonly number[]): string {
  if (weekdays.length === 7) return 'every day';
  const [first] = weekdays;
  const last = weekdays.at(-1);
  if (first && last && weekdays.length > 2 && last - first === weekdays.length - 1)
    return `${SHORT_WEEKDAY_NAMES[first - 1]}–${SHORT_WEEKDAY_NAMES[last - 1]}`;
  return weekdays.map((weekday) => SHORT_WEEKDAY_NAMES[weekday - 1]).join(', ');
}

/** Formats `2027-03-14` as `March 14, 2027`. */
export const formatLongDate = (day: string): string =>
  new Date(day).toLocaleDateString('en-US', {
    day: 'numeric',
    month: 'long',
    year: 'numeric',
    timeZone: 'UTC',
  });

const DAY_FORMAT = new Intl.DateTimeFormat('en-US', {
  weekday: 'short',
  month: 'short',
  day: 'numeric',
  timeZone: 'UTC',
});

/** Formats `2027-03-14` as `Sun, Mar 14`. */
export const formatDay = (day: string): string => DAY_FORMAT.format(new Date(day));

/** Parses a date such as `2026-12-25`, or returns an error message. */
export function parseIsoDate(input: string): { readonly day: string } | string {
  const normalized = input.trim();
  const match =
    /^\d{4}-\d{2}-\d{2}$/.test(normalized) &&
    !Number.isNaN(Date.parse(normalized)) &&
    formatIsoDate(Date.parse(normalized));
  return match === normalized
    ? { day: normalized }
    : `\`${normalized.slice(0, 20)}\` isn't a valid date. Use a format like 2026-12-25.`;
}

/** The limit applies to each schedule. */
const MAX_HOLIDAYS = 200;

/**
 * Parses dates, ranges and yearly dates, such as `2026-12-24..2027-01-02, 05-01`, into a sorted list, or
 * returns an error message.
 */
export function parseDatesAndRanges(input: string): readonly string[] | string {
  const days = new Set<string>();
  for (const part of input.split(/[\s,;]+/).filter((p) => p !== '' && !/^(none|off)$/i.test(p))) {
    const yearly = /^(\d{2}-\d{2})$/.exec(part)?.[1];
    if (yearly !== undefined) {
      // Validating against the leap year 2024 allows February 29.
      if (typeof parseIsoDate(`2024-${yearly}`) === 'string')
        return `\`${part}\` isn't a valid date. Enter the month and day, such as 12-25.`;
      days.add(yearly);
      continue;
    }
    const [from = '', to = from, ...extra] = part.split('..');
    const [start, end] = [parseIsoDate(from), parseIsoDate(to)];
    if (typeof start === 'string' || typeof end === 'string' || extra.length > 0)
      return `\`${part.slice(0, 30)}\` isn't a valid date. Enter a date (2026-12-25), a range (2026-12-24..2027-01-02), or a yearly date (12-25).`;
    if (end.day < start.day) return `The range \`${part}\` ends before it starts.`;
    for (let day = start.day; day <= end.day && days.size <= MAX_HOLIDAYS; day = addDays(day)) days.add(day);
    if (days.size > MAX_HOLIDAYS)
      return `You can set at most ${MAX_HOLIDAYS} days off. For a longer break, pause until a specific date.`;
  }
  return [...days].sort();
}

/** Collapses consecutive dates into ranges, in the notation that `parseDatesAndRanges` accepts. */
export function formatDateRanges(days: readonly string[]): readonly string[] {
  const ranges: { from: string; to: string }[] = [];
  for (const day of [...days].sort()) {
    const last = ranges.at(-1);
    if (last !== undefined && day.length === 10 && last.to.length === 10 && addDays(last.to) === day)
      last.to = day;
    else ranges.push({ from: day, to: day });
  }
  return ranges.map(({ from, to }) => (from === to ? from : `${from}..${to}`));
}
