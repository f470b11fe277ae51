/** Pure date arithmetic that decides when a schedule is due. */

import { formatTruncatedInlineCode, MINUTE_MS, readSetting, WEEK_MS } from '@quorum/util';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { addDays, getIsoWeekday, localTimeToEpochMs } from '../../../lib/time/index.ts';
import { isScheduledOn, type PostingDays } from '../../season/index.ts';
import type { ScheduleSettings } from './schedule.ts';

export type ScheduleTiming = PostingDays & Pick<ScheduleSettings, 'minuteOfDay' | 'timezone' | 'updatedAt'>;

export interface ScheduleOccurrence {
  /** The local date. */
  readonly day: string;
  /** The due time in epoch milliseconds. It is in the past if the post is overdue. */
  readonly at: number;
}

/** A post scheduled just before midnight may be sent this late even though the date has changed. */
const MIDNIGHT_GRACE_MS = 15 * MINUTE_MS;
/** This is longer than any gap between posts that does not come from a pause. */
const MAX_LOOKAHEAD_DAYS = 400;

/**
 * Returns the first unclaimed occurrence. Today's counts even if its time has passed, so a missed post is
 * made up once during the same day. Occurrences from before the schedule was set up are skipped.
 */
export function findNextUnclaimedOccurrence(
  timing: ScheduleTiming,
  now: number,
  claimedDays: ReadonlySet<string>,
): ScheduleOccurrence | undefined {
  const today = getLocalDate(timing.timezone, now);
  const paused = timing.pausedUntil;
  let day = addDays(today, -1);
  // A long pause is skipped at once instead of day by day.
  if (paused !== undefined && paused > today) day = paused;
  for (let i = 0; i < MAX_LOOKAHEAD_DAYS; i++, day = addDays(day)) {
    if (claimedDays.has(day) || !isScheduledOn(timing, day)) continue;
    const at = localTimeToEpochMs(timing.timezone, day, timing.minuteOfDay);
    if (at === undefined || at < timing.updatedAt) continue;
    if (day < today && at < now - MIDNIGHT_GRACE_MS) continue;
    return { day, at };
  }
  return undefined;
}

/** A schedule wakes for its season's finale, even on a day without a post. */
export const getDueTime = (
  next: ScheduleOccurrence | undefined,
  finale: ScheduleOccurrence | undefined,
): number | undefined => next && Math.min(next.at, finale?.at ?? Infinity);

/** Returns whether the occurrence's day is over, after which it is no longer posted. */
export function isTooLateToPostOccurrence(
  timing: ScheduleTiming,
  { day, at }: ScheduleOccurrence,
  now: number,
): boolean {
  return getLocalDate(timing.timezone, now) > day && now > at + MIDNIGHT_GRACE_MS;
}

/** A question closes at the next post or after the configured time, and after a week at the latest. */
export function computePostClosingTime(
  postedAt: number,
  closeAfterMinutes = Infinity,
  next = Infinity,
): number {
  return Math.min(postedAt + WEEK_MS, next, postedAt + closeAfterMinutes * MINUTE_MS);
}

/**
 * Interpolates the level across the week, from the lowest on the first scheduled weekday to the highest on
 * the last.
 */
export function getQuestionLevelForDay(
  day: string,
  { weekdays, minLevel, maxLevel }: Pick<ScheduleSettings, 'weekdays' | 'minLevel' | 'maxLevel'>,
): number {
  const days = [...weekdays].sort((a, b) => a - b);
  const dayIndex = Math.max(0, days.indexOf(getIsoWeekday(day)));
  return days.length < 2
    ? minLevel
    : minLevel + Math.round((dayIndex / (days.length - 1)) * (maxLevel - minLevel));
}

/** Parses a range of levels such as `2-4` or `3`. Returns an error message if it is invalid. */
export function parseLevelRange(input: string): readonly [number, number] | string {
  const match = /^([1-5])(?:\s*(?:-|–|\.\.|to)\s*([1-5]))?$/.exec(input.trim());
  const low = Number(match?.[1]);
  const high = Number(match?.[2] ?? match?.[1]);
  if (match === null || low > high)
    return `${formatTruncatedInlineCode(input)} is not a valid level. Enter a level from 1 to 5 or a range, such as \`3\` or \`2-4\`.`;
  return [low, high];
}

/**
 * Parses a duration such as `30m`, `8h`, `1d` or `90` into minutes. `next` means until the next post. Returns
 * an error message if it is invalid.
 */
export function parseAnswerWindow(input: string): { readonly minutes?: number } | string {
  const normalized = input.trim().toLowerCase();
  if (/^(next|next post|none)?$/.test(normalized)) return {};
  const range = { unit: 'minutes', min: 5, max: 7 * 1440 };
  const { value: minutes, problem } = readSetting(input, range);
  if (minutes === undefined)
    return `${formatTruncatedInlineCode(input)} is not a valid duration. ${problem}Enter 5 minutes to 7 days, such as \`30m\`, \`8h\` or \`2d\`, or use \`next\` to keep it open until the next question.`;
  return { minutes: Math.round(minutes) };
}
