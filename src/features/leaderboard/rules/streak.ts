/** Streaks: how many days in a row a learner has practiced. */

import { DAY_MS, HOUR_MS } from '@quorum/util';
import { range } from 'es-toolkit';

/** The learner's dates that lie wholly between these two times are days off in a group in which they play. */
export interface GroupDaysOff {
  readonly after: number;
  readonly before: number;
}

export interface PracticeDay {
  readonly day: string;
  readonly firstAnswerAt: number;
  readonly lastAnswerAt: number;
}

/** A streak earns one freeze day for every this many days. */
const DAYS_PER_FREEZE = 7;
const MAX_FREEZES = 2;

export interface StudyStreak {
  /**
   * The number of consecutive days with practice. Frozen days and days off keep the streak but do not add
   * to it.
   */
  readonly lengthDays: number;
  /** The number of unused freeze days. */
  readonly remainingFreezes: number;
}

/**
 * A day with an answer, counted from the epoch, and the times of its first and last answers in epoch
 * milliseconds.
 */
interface ActiveDay {
  readonly dayNumber: number;
  readonly firstAnswerAt: number;
  readonly lastAnswerAt: number;
}

/** Whether a day between two active days is a day off. */
type DayOffTest = (dayNumber: number, from: ActiveDay, to: ActiveDay) => boolean;

interface DaysOff {
  /** Whether the learner's settings or plan make it a rest day. */
  isOwn(dayNumber: number): boolean;
  readonly groups: readonly GroupDaysOff[];
}

export function createDayOffTest(
  { isOwn, groups }: DaysOff,
  toDayNumber: (at: number) => number,
): DayOffTest {
  const gaps = groups.map(({ after, before }) => ({
    after,
    before,
    afterDay: toDayNumber(after),
    beforeDay: toDayNumber(before),
  }));
  return (day, from, to) =>
    // Active days keep their dates when the learner changes time zones, so their times are compared too.
    gaps.some(
      ({ after, afterDay, before, beforeDay }) =>
        (afterDay < day || after <= from.lastAnswerAt) && (day < beforeDay || to.firstAnswerAt <= before),
    ) || isOwn(day);
}

/** These are the identity values for `Math.min` and `Math.max`, so any real time replaces them. */
const UNKNOWN_TIMES = { firstAnswerAt: Number.POSITIVE_INFINITY, lastAnswerAt: Number.NEGATIVE_INFINITY };

/**
 * Counts the consecutive days with practice. The current day does not break a streak. Every seventh day
 * earns a freeze day, up to two, and a missed day uses one. The streak is derived from the log alone, so
 * merged accounts need no special handling.
 * @param days The learner's local dates, each in the zone they were in. A date skipped by crossing the date
 *   line is not a missed day.
 */
export function computeStreak(
  days: readonly PracticeDay[],
  today: string,
  now = Number.POSITIVE_INFINITY,
  isDayOff: DayOffTest = () => false,
): StudyStreak {
  const byDay = new Map<string, ActiveDay>();
  for (const { day, firstAnswerAt, lastAnswerAt } of days) {
    // A date after today comes either from before a westward flight or from a wrong clock.
    if (day > today && lastAnswerAt > now) continue;
    const existing = byDay.get(day) ?? UNKNOWN_TIMES;
    byDay.set(day, {
      dayNumber: Date.parse(day) / DAY_MS,
      firstAnswerAt: Math.min(existing.firstAnswerAt, firstAnswerAt),
      lastAnswerAt: Math.max(existing.lastAnswerAt, lastAnswerAt),
    });
  }
  const sorted = [...byDay.values()].sort((a, b) => a.dayNumber - b.dayNumber);
  return countConsecutiveDays(sorted, Date.parse(today) / DAY_MS, now, isDayOff);
}

const UTC_OFFSET_HOURS = range(-11, 15);
/** Practice that resumes within this many hours belongs to the same sitting. */
const MAX_BREAK_HOURS = 3;

/**
 * For a learner without a time zone, uses the UTC offset that gives the longest streak. `hours` are the hours
 * since the epoch that have an answer. Every hour is midnight somewhere, so a sitting adds only the day on
 * which it began. A day that it runs into keeps the streak, like a day off.
 */
export function computeStreakInBestZone(
  hours: readonly number[],
  now: number,
  daysOff: DaysOff,
): StudyStreak {
  const sorted = hours.filter((hour) => hour * HOUR_MS <= now).sort((a, b) => a - b);
  const sittingStarts = sorted.filter((hour, i) => hour - (sorted[i - 1] ?? -Infinity) > MAX_BREAK_HOURS);
  const activeHours = new Set(sorted);
  const earlyHours = range(MAX_BREAK_HOURS);
  return UTC_OFFSET_HOURS.map((offsetHours) => {
    const toDayNumber = (at: number) => Math.floor((at / HOUR_MS + offsetHours) / 24);
    const days: ActiveDay[] = [];
    for (const hour of sittingStarts) {
      const dayNumber = toDayNumber(hour * HOUR_MS);
      if (days.at(-1)?.dayNumber !== dayNumber)
        days.push({
          dayNumber,
          firstAnswerAt: UNKNOWN_TIMES.firstAnswerAt,
          lastAnswerAt: UNKNOWN_TIMES.lastAnswerAt,
        });
    }
    // A sitting that runs into a day has practice in that day's first hours.
    const isRunInto = (day: number) =>
      earlyHours.some((hour) => activeHours.has(day * 24 - offsetHours + hour));
    const isDayOff = createDayOffTest(daysOff, toDayNumber);
    return countConsecutiveDays(
      days,
      toDayNumber(now),
      now,
      (day, from, to) => isRunInto(day) || isDayOff(day, from, to),
    );
  }).reduce((best, streak) => (streak.lengthDays > best.lengthDays ? streak : best));
}

/** `days` must be sorted and free of duplicates. */
function countConsecutiveDays(
  days: readonly ActiveDay[],
  today: number,
  now: number,
  isDayOff: DayOffTest,
): StudyStreak {
  let lengthDays = 0;
  let remainingFreezes = 0;
  /** Treats the days between two active days as missed, as far as that much time really passed. */
  const applyGap = (from: ActiveDay, to: ActiveDay) => {
    if (to.dayNumber === from.dayNumber + 1) return;
    // A day can have 23 hours when daylight saving time starts.
    const fullDaysBetween = Math.floor((to.firstAnswerAt - from.lastAnswerAt + HOUR_MS) / DAY_MS);
    let missedCount = 0;
    for (
      let day = Math.max(from.dayNumber + 1, to.dayNumber - fullDaysBetween);
      day < to.dayNumber && missedCount <= remainingFreezes;
      day++
    )
      if (!isDayOff(day, from, to)) missedCount++;
    if (missedCount <= remainingFreezes) {
      remainingFreezes -= missedCount;
    } else {
      lengthDays = 0;
      remainingFreezes = 0;
    }
  };
  let last: ActiveDay | undefined;
  for (const active of days) {
    if (last !== undefined) applyGap(last, active);
    last = active;
    lengthDays++;
    if (lengthDays % DAYS_PER_FREEZE === 0) remainingFreezes = Math.min(MAX_FREEZES, remainingFreezes + 1);
  }
  if (last !== undefined && last.dayNumber < today)
    applyGap(last, { dayNumber: today, firstAnswerAt: now, lastAnswerAt: now });
  return { lengthDays, remainingFreezes };
}
