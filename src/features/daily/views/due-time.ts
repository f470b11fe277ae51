/** Works out when a schedule is next due, given the dates on which it has posted, and whether it should pause instead. */

import { getLocalDate } from '../../../bot/learner-days.ts';
import { addDays, localTimeToEpochMs } from '../../../lib/time/index.ts';
import { findFinaleDay, getEndOfDay } from '../../season/index.ts';
import { type DailySchedule, MAX_UNPLAYED_POSTS } from '../rules/schedule.ts';
import {
  findNextUnclaimedOccurrence,
  getDueTime,
  type ScheduleOccurrence,
  type ScheduleTiming,
} from '../rules/timing.ts';
import type { DailyViewServices, DailyViewStore } from '../services.ts';
import { loadSeasonContent } from './pick.ts';

/** A schedule that has never been saved has no id. */
type ScheduleWithOptionalId = ScheduleTiming &
  Pick<DailySchedule, 'content'> & { readonly id: number | undefined };

interface DueTimeViewServices extends Pick<DailyViewServices, 'now'> {
  readonly store: Pick<DailyViewStore, 'dailyPosts' | 'seasons'>;
}

/** Returns the dates from yesterday on that have already been claimed. */
export async function getClaimedDays(
  { id, timezone, content }: ScheduleWithOptionalId,
  { store, now }: DueTimeViewServices,
): Promise<ReadonlySet<string>> {
  if (id === undefined) return new Set();
  const days = await store.dailyPosts.listClaimedDays(id, addDays(getLocalDate(timezone, now()), -1));
  // A season that has moved doesn't post twice on a date, or go back a day in a time zone that is behind.
  const last = content === 'season' && (await store.seasons.findBySchedule(id))?.lastPostedOn;
  return last ? new Set([...days, addDays(last, -1), last]) : days;
}

/** Returns when a schedule's season names its winners, if it has a date. The schedule's settings may be unsaved. */
export async function findFinale(
  schedule: ScheduleWithOptionalId,
  { store, now }: DueTimeViewServices,
): Promise<ScheduleOccurrence | undefined> {
  const { id, content, timezone, weekdays, holidays, pausedUntil, minuteOfDay } = schedule;
  const season = id !== undefined && content === 'season' && (await store.seasons.findBySchedule(id));
  const day = season && findFinaleDay({ ...season, timezone, weekdays, holidays, pausedUntil }, now());
  if (!day) return undefined;
  return { day, at: localTimeToEpochMs(timezone, day, minuteOfDay) ?? getEndOfDay(timezone, day) };
}

/** Returns when a schedule is next due for a post or its finale, in epoch milliseconds, given what it has already posted. */
export async function computeNextDueTime(
  schedule: ScheduleWithOptionalId,
  services: DueTimeViewServices,
): Promise<number | undefined> {
  const next = findNextUnclaimedOccurrence(
    schedule,
    services.now(),
    await getClaimedDays(schedule, services),
  );
  return getDueTime(next, await findFinale(schedule, services));
}

/** Whether nobody has played a channel's latest posts. A season's first post is sent even so. */
export async function isScheduleIdle(schedule: DailySchedule, services: DailyViewServices): Promise<boolean> {
  const { store, now } = services;
  if (schedule.owner !== undefined) return false;
  const posts = await store.dailyPosts.listLatestTurnout(schedule.id, MAX_UNPLAYED_POSTS);
  const first = posts[MAX_UNPLAYED_POSTS - 1];
  if (!first || first.at < (schedule.restartedAt ?? 0)) return false;
  if (posts.some(({ playerCount }) => playerCount > 0)) return false;
  const { season } = await loadSeasonContent(schedule, getLocalDate(schedule.timezone, now()), services);
  return !season?.isFirst;
}
