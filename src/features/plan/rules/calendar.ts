/** Divides a learner's hours among the days of their plan. Days are counted from the plan's start, which is day 0. */
import { chunk } from 'es-toolkit/array';
import { clamp, range, sumBy } from 'es-toolkit/math';

interface StudyDay {
  readonly index: number;
  /** The day's share of the time for tasks. It is 0 on a rest day. */
  readonly minutes: number;
}

/** A few hours are better spent in a few sessions of this length than in a few minutes every day. */
const SESSION_MINUTES = 40;
const MIN_SESSIONS_PER_WEEK = 3;
/** A longer plan has a rest day in every week. */
const MAX_DAYS_WITHOUT_REST = 14;
/** With less than a week to go, each day gets at least this much, if the week's hours allow it. */
const MIN_CRAM_MINUTES = 85;
/** A plan adds about 30 questions a week, and this share of its hours is left for reviewing them. */
const REVIEW_SHARE = 0.1;
/** The day before the interview is a light one. */
const LAST_DAY_WEIGHT = 0.6;

/** A plan this short has no reviews to speak of, and no time to build up to its interviews. */
export const isCramPlan = (length: number): boolean => length < 7;

export const getWeeklyTaskMinutes = (hoursPerWeek: number): number => hoursPerWeek * 60 * (1 - REVIEW_SHARE);

/** @param weights For each day of the plan, 1 for an ordinary day, 0.5 for an easy day and 0 for a day off. */
export function buildCalendar(weights: readonly number[], hoursPerWeek: number): StudyDay[] {
  const { length } = weights;
  const weeklyMinutes = getWeeklyTaskMinutes(hoursPerWeek);
  const isCram = isCramPlan(length);
  const maxMinutes = hoursPerWeek * 60;
  const sessionsPerWeek = clamp(
    Math.floor(weeklyMinutes / SESSION_MINUTES),
    MIN_SESSIONS_PER_WEEK,
    length > MAX_DAYS_WITHOUT_REST ? 6 : 7,
  );
  const allDays = weights.map((weight, index) => ({
    weight: index === length - 1 ? weight * LAST_DAY_WEIGHT : weight,
    index,
  }));
  return chunk(allDays, 7).flatMap((week) => {
    const available = week.filter(({ weight }) => weight > 0);
    const wanted = isCram ? sessionsPerWeek : Math.max(2, Math.round((sessionsPerWeek * week.length) / 7));
    const count = Math.min(available.length, wanted);
    // The last week's sessions run up to the interview, and the other weeks end with rest.
    const isLast = week.at(-1)?.index === length - 1;
    const step = isLast && count > 1 ? (available.length - 1) / (count - 1) : available.length / count;
    const positions = range(count).map((session) => Math.floor(session * step + 1e-9));
    const sessions = available.filter((_, position) => positions.includes(position));
    const prorated = ((isCram ? maxMinutes : weeklyMinutes) * week.length) / 7;
    const budget = isCram ? clamp(MIN_CRAM_MINUTES * length, prorated, maxMinutes) : prorated;
    // Holidays must not push their share onto the one day that remains.
    const totalWeight = Math.max(
      Math.min(2, week.length * LAST_DAY_WEIGHT),
      sumBy(sessions, ({ weight }) => weight),
    );
    return week.map((day) => ({
      index: day.index,
      minutes: sessions.includes(day) ? (budget * day.weight) / totalWeight : 0,
    }));
  });
}
