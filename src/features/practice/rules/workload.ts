/**
 * Decides how many due reviews belong to today. Only the daily limit spreads a backlog. No due date is moved,
 * so the memory model still knows how late each review is, and each day takes the cards most at risk.
 */

import {
  getLearnerStudyDate,
  getLearnerTimezone,
  getLocalDate,
  isRestDay,
  type ZonedLearner,
} from '../../../bot/learner-days.ts';
import type { QuestionBank } from '../../../content/questions/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { addDays, countDaysBetween, getIsoWeekday } from '../../../lib/time/index.ts';
import { streakPreferences } from '../../leaderboard/index.ts';
import type { ReviewCard } from './answer-log.ts';
import { practicePreferences } from './preferences.ts';
import { isWrittenReview } from './written-reviews.ts';

/** The default daily limit, which takes about twenty minutes, and the highest that a learner can choose. */
export const DAILY_REVIEW_LIMITS = { standard: 40, max: 500 };
const QUICK_REVIEWS_PER_MINUTE = 2;
/** `maxShare` is of a day's time for reviews. */
export const WRITTEN_REVIEWS = { minutes: 3, maxPerDay: 3, maxShare: 0.5 };
/** The largest share of a day's study time that reviews may take. */
const REVIEW_SHARE_OF_STUDY_TIME = 0.2;
const FINAL_REVIEW_DAYS = 7;
const MAX_LOOKAHEAD_DAYS = 365;

/** Numbers of reviews. Any that isn't written is quick. */
export interface ReviewTally {
  readonly quick: number;
  readonly written: number;
}

const NO_REVIEWS: ReviewTally = { quick: 0, written: 0 };

export interface ReviewWorkload {
  /** The number of due reviews within today's limit. */
  readonly dueTodayCount: number;
  /** The same reviews, by kind. */
  readonly dueToday: ReviewTally;
  /** The number of due reviews that are deferred to later days. */
  readonly backlogCount: number;
  /** The fewest days that would clear the backlog, if no card came due again. It is `Infinity` if a year wouldn't. */
  readonly daysToClearBacklog: number;
  /** The number of reviews that come due later today, within its limit. */
  readonly laterTodayCount: number;
  /** The next day on which reviews come due, where 1 means tomorrow, and how many its limit allows. */
  readonly nextDue?: { readonly inDays: number; readonly count: number };
}

/** Unless the learner has set a limit, a study plan derives it from their hours per week. */
export function getDailyReviewLimit(learner: Learner, day: string): number {
  const { interviewDate, easyDays } = learner;
  const { goal, maxDailyReviews } = practicePreferences.of(learner);
  const hoursPerWeek = interviewDate !== undefined && interviewDate >= day ? goal?.hoursPerWeek : undefined;
  const defaultLimit =
    hoursPerWeek === undefined
      ? DAILY_REVIEW_LIMITS.standard
      : Math.floor(((hoursPerWeek * 60) / 7) * REVIEW_SHARE_OF_STUDY_TIME * QUICK_REVIEWS_PER_MINUTE);
  const limit = maxDailyReviews ?? defaultLimit;
  return easyDays?.includes(getIsoWeekday(day)) ? Math.ceil(limit / 2) : limit;
}

/** In the week before an interview, every card is reviewed once, even if it would come due only later. */
export function isFinalReviewDue({ lastReview }: ReviewCard, learner: Learner, today: string): boolean {
  if (learner.interviewDate === undefined || today >= learner.interviewDate) return false;
  const firstDay = addDays(learner.interviewDate, -FINAL_REVIEW_DAYS);
  return today >= firstDay && getLearnerStudyDate(learner, lastReview ?? 0) < firstDay;
}

export const tallyReviews = (cardIds: readonly string[], bank: QuestionBank): ReviewTally => {
  const written = cardIds.filter((id) => isWrittenReview(id, bank)).length;
  return { quick: cardIds.length - written, written };
};

/** Returns whole minutes, rounded up. */
export const estimateReviewMinutes = ({ quick, written }: ReviewTally): number =>
  Math.ceil(quick / QUICK_REVIEWS_PER_MINUTE) + written * WRITTEN_REVIEWS.minutes;

const countAll = ({ quick, written }: ReviewTally): number => quick + written;

const add = (a: ReviewTally, b = NO_REVIEWS): ReviewTally => ({
  quick: a.quick + b.quick,
  written: a.written + b.written,
});

const subtract = (a: ReviewTally, b: ReviewTally): ReviewTally =>
  add(a, { quick: -b.quick, written: -b.written });

/**
 * Returns those of the due reviews that a day still has time for. Its limit counts quick ones, so a written one uses several.
 * Under a limit of 12, half of the time is too short for a written one, and the learner has to ask for those.
 */
function fitToLimit(due: ReviewTally, limit: number, done = NO_REVIEWS): ReviewTally {
  const cost = WRITTEN_REVIEWS.minutes * QUICK_REVIEWS_PER_MINUTE;
  const room = Math.max(0, limit - done.quick - cost * done.written);
  const maxWritten = Math.min(
    WRITTEN_REVIEWS.maxPerDay,
    Math.floor((limit * WRITTEN_REVIEWS.maxShare) / cost),
  );
  const written = Math.min(due.written, Math.max(0, maxWritten - done.written), Math.floor(room / cost));
  return { quick: Math.min(due.quick, room - cost * written), written };
}

/**
 * `due` counts the reviews due now, and `done` those finished today. `forecast` has the other cards, with their due
 * times in epoch milliseconds. A learner who asks on a rest day still gets reviews.
 */
export function computeReviewWorkload(
  learner: Learner,
  reviews: {
    readonly due: ReviewTally;
    readonly done: ReviewTally;
    readonly forecast: readonly { readonly at: number; readonly isWritten: boolean }[];
  },
  now: number,
): ReviewWorkload {
  const { due, done, forecast } = reviews;
  const date = getLearnerStudyDate(learner, now);
  const getLimit = (daysAhead: number) => getDailyReviewLimit(learner, addDays(date, daysAhead));
  const arrivals = new Map<number, ReviewTally>();
  for (const { at, isWritten } of forecast) {
    const daysAhead = countDaysBetween(date, getLearnerStudyDate(learner, at));
    arrivals.set(
      daysAhead,
      add({ quick: Number(!isWritten), written: Number(isWritten) }, arrivals.get(daysAhead)),
    );
  }
  const dueToday = fitToLimit(due, getLimit(0), done);
  const laterToday = fitToLimit(arrivals.get(0) ?? NO_REVIEWS, getLimit(0), add(done, dueToday));
  const backlog = subtract(due, dueToday);
  let days = 0;
  let remaining = countAll(backlog) > 0 ? add(backlog, arrivals.get(0)) : NO_REVIEWS;
  while (countAll(remaining) > 0 && days < MAX_LOOKAHEAD_DAYS) {
    remaining = add(remaining, arrivals.get(++days));
    if (!isRestDay(streakPreferences.of(learner).daysOffSchedules, addDays(date, days)))
      remaining = subtract(remaining, fitToLimit(remaining, getLimit(days)));
  }
  const nextDue = [...arrivals]
    .map(([inDays, tally]) => ({ inDays, count: countAll(fitToLimit(tally, getLimit(inDays))) }))
    .filter(({ inDays, count }) => inDays > 0 && count > 0)
    .sort((a, b) => a.inDays - b.inDays)[0];
  return {
    dueTodayCount: countAll(dueToday),
    dueToday,
    backlogCount: countAll(backlog),
    daysToClearBacklog: countAll(remaining) > 0 ? Infinity : days,
    laterTodayCount: countAll(laterToday),
    ...(nextDue && { nextDue }),
  };
}

/** Counts the days from today to a local date. The result is negative for a past date. */
export const countDaysUntil = (learner: ZonedLearner, date: string, now: number): number =>
  countDaysBetween(getLocalDate(getLearnerTimezone(learner), now), date);
