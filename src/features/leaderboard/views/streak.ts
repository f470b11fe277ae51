/** Reads the days of practice that `rules/streak.ts` counts. */

import { DAY_MS, HOUR_MS } from '@quorum/util';
import { memoize } from 'es-toolkit';
import { getLearnerStudyDate, isRestDay } from '../../../bot/learner-days.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { formatIsoDate } from '../../../lib/time/index.ts';
import { streakPreferences } from '../rules/preferences.ts';
import {
  computeStreak,
  computeStreakInBestZone,
  createDayOffTest,
  type StudyStreak,
} from '../rules/streak.ts';
import type { LeaderboardViewStore } from '../services.ts';

/** Only this many days are read, so a longer streak is shown as this length. */
const MAX_STREAK_DAYS = 1000;

/** Every streak that is shown comes from here. It includes answers to daily questions that have not been graded. */
export async function loadCurrentStreak(
  store: Pick<LeaderboardViewStore, 'answers'>,
  { id, timezone, preferences }: Pick<Learner, 'id' | 'timezone' | 'preferences'>,
  now: number,
): Promise<StudyStreak> {
  // A finished board asks about its own last moment, which later practice must not change.
  const ungraded = (await store.answers.listUngraded(id)).filter(({ at }) => at <= now);
  const daysOff = {
    // Without a time zone, each day is asked about once for every zone.
    isOwn: memoize((dayNumber: number) => {
      const day = formatIsoDate(dayNumber * DAY_MS);
      const { planRestDays, daysOffSchedules } = streakPreferences.of({ preferences });
      return planRestDays?.includes(day) || isRestDay(daysOffSchedules, day);
    }),
    groups: await store.answers.listGroupDaysOff(id, now),
  };
  if (timezone === undefined) {
    const hours = await store.answers.listActiveHours(id);
    return computeStreakInBestZone(
      [...hours, ...ungraded.map(({ at }) => Math.floor(at / HOUR_MS))],
      now,
      daysOff,
    );
  }
  const days = (await store.answers.listActivity(id, MAX_STREAK_DAYS)).filter(
    ({ firstAnswerAt }) => firstAnswerAt <= now,
  );
  const toDate = (at: number) => getLearnerStudyDate({ timezone, preferences }, at);
  return computeStreak(
    [...days, ...ungraded.map(({ day, at }) => ({ day, firstAnswerAt: at, lastAnswerAt: at }))],
    toDate(now),
    now,
    createDayOffTest(daysOff, (at) => Date.parse(toDate(at)) / DAY_MS),
  );
}

/** Returns the length in days of a row's streak at `at` (epoch milliseconds), which is 0 for a counted tie. */
export async function loadStreakDays(
  { learner }: { readonly learner?: number },
  at: number,
  store: LeaderboardViewStore,
): Promise<number> {
  const owner = learner === undefined ? undefined : await store.learners.get(learner);
  return owner ? (await loadCurrentStreak(store, owner, at)).lengthDays : 0;
}
