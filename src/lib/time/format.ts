/** Formats times of day, weekdays and dates. */
import { addDays } from './index.ts';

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

/** Turns the digits that a form's menu of weekdays submits into names, as a person would type them. */
export const nameWeekdayDigits = (digits: string): string =>
  digits.replace(/[1-7]/g, (digit) => SHORT_WEEKDAY_NAMES[Number(digit) - 1] ?? digit);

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

/** Collapses consecutive dates into ranges, in the notation that `readDateList` accepts. */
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
