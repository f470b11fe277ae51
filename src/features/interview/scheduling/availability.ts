/**
 * Availability is the set of local hours of the week at which someone can start, from 0 (Monday 00:00) to 167
 * (Sunday 23:00).
 */
import { getIsoWeekday } from '../../../lib/time/index.ts';
import { ALL_DAYS_OF_WEEK, formatTimeOfDay, formatWeekdays } from '../../../lib/time/parse-and-format.ts';

/** Availability as entered in the form. Hours run from 0 to 23, and days from 1 (Monday) to 7 (Sunday). */
export interface WeeklyAvailability {
  /** The hours that apply from Monday to Friday. */
  readonly workdayHours: readonly number[];
  readonly weekendHours: readonly number[];
  /** The days on which the person is never available. */
  readonly daysOff: readonly number[];
}

const isWeekend = (day: number) => day > 5;

const listHoursOnDay = (hoursOfWeek: readonly number[], day: number): number[] =>
  hoursOfWeek.filter((hour) => Math.floor(hour / 24) === day - 1).map((hour) => hour % 24);

export const toHoursOfWeek = ({
  workdayHours,
  weekendHours,
  daysOff,
}: WeeklyAvailability): readonly number[] =>
  ALL_DAYS_OF_WEEK.flatMap((day) =>
    daysOff.includes(day)
      ? []
      : (isWeekend(day) ? weekendHours : workdayHours).map((hour) => (day - 1) * 24 + hour),
  ).sort((a, b) => a - b);

/** Converts hours of the week back to the form's representation. */
export function toWeeklyAvailability(hoursOfWeek: readonly number[]): WeeklyAvailability {
  const getHoursOnAny = (days: readonly number[]) =>
    [...new Set(days.flatMap((day) => listHoursOnDay(hoursOfWeek, day)))].sort((a, b) => a - b);
  const hours = { workdayHours: getHoursOnAny([1, 2, 3, 4, 5]), weekendHours: getHoursOnAny([6, 7]) };
  return {
    ...hours,
    daysOff: ALL_DAYS_OF_WEEK.filter(
      (day) =>
        listHoursOnDay(hoursOfWeek, day).length === 0 &&
        (isWeekend(day) ? hours.weekendHours : hours.workdayHours).length > 0,
    ),
  };
}

/** Formats hours of the week, as in `Mon–Fri 18:00–20:00; Sat, Sun 10:00`. */
export function formatAvailability(hoursOfWeek: readonly number[]): string {
  const days = new Map<string, number[]>();
  for (const day of ALL_DAYS_OF_WEEK) {
    const hours = listHoursOnDay(hoursOfWeek, day);
    if (hours.length > 0)
      days.set(formatHourRanges(hours), [...(days.get(formatHourRanges(hours)) ?? []), day]);
  }
  return [...days].map(([hours, weekdays]) => `${formatWeekdays(weekdays)} ${hours}`).join('; ');
}

function formatHourRanges(hours: readonly number[]): string {
  const ranges: [number, number][] = [];
  for (const hour of hours) {
    const last = ranges.at(-1);
    if (last?.[1] === hour - 1) last[1] = hour;
    else ranges.push([hour, hour]);
  }
  return ranges
    .map(([from, to]) =>
      from === to ? formatTimeOfDay(from * 60) : `${formatTimeOfDay(from * 60)}–${formatTimeOfDay(to * 60)}`,
    )
    .join(', ');
}

/** Returns the hour of the week for a local date and an hour of that day. */
export const getHourOfWeek = (day: string, hour: number): number => (getIsoWeekday(day) - 1) * 24 + hour;
