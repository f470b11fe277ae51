/** Puts the cut, the schedule and the reviews together as a plan. */

import { formatCountWithNoun } from '@quorum/util';
import { difference, differenceBy, sortBy } from 'es-toolkit/array';
import { isRestDay } from '../../../bot/learner-days.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import { addDays } from '../../../lib/time/index.ts';
import { interviewPreferences } from '../../interview/index.ts';
import { streakPreferences } from '../../leaderboard/index.ts';
import {
  estimateReviewMinutes,
  practicePreferences,
  type ReviewTally,
  tallyReviews,
} from '../../practice/index.ts';
import type { ProgressOverview } from '../api.ts';
import { createPlanCutter, type PlanCutter } from './cut.ts';
import type { ActiveGoal } from './goal.ts';
import type { StudyHistory } from './history.ts';
import { createRereadTask } from './last-week.ts';
import { OPENING_LESSONS, type StudyList } from './list.ts';
import { describeUnitCount, listCountedUnits, type MarkedUnit, measureMarks } from './marks.ts';
import { planPreferences } from './preferences.ts';
import { buildSchedule, type ScheduledDay } from './schedule.ts';
import { type CompletedStudyTask, getTaskKey, isCompleted, type StudyTask } from './task.ts';
import { BEHAVIORAL_ROUND } from './tasks/behavioral.ts';

export interface StudyPlan {
  readonly goal: ActiveGoal;
  readonly today: string;
  /** One entry per day, from today to the day before the interview. */
  readonly days: readonly ScheduledDay[];
  /** The tasks that more hours would make room for, with the most important first. */
  readonly omittedTasks: readonly StudyTask[];
  /** What the learner has done since the plan started, except for reviews. */
  readonly completedTasks: readonly CompletedStudyTask[];
  readonly completedToday: readonly StudyTask[];
  /** What is left for today, in order, including reviews. */
  readonly openToday: readonly StudyTask[];
  /** The number of reviews that are due today. */
  readonly dueCount: number;
  /** The lessons and readings that a passed exam lets the learner give up, whether or not they fit the plan. */
  readonly tradableTasks: readonly StudyTask[];
  /** Present if planned days have passed without any study. `droppedTasks` is what no longer fits as a result. */
  readonly absence?: { readonly missedDays: number; readonly droppedTasks: readonly StudyTask[] };
}

export interface StudyState {
  readonly history: StudyHistory;
  readonly units: readonly MarkedUnit[];
  readonly list: StudyList;
  /** There is no plan unless an interview is still ahead. */
  readonly plan?: StudyPlan;
}

/** What the learner has to do regardless of the plan. */
export interface Commitments {
  readonly dueToday: ReviewTally;
  readonly dueTodayCount: number;
  /** The mock interviews that they have booked, soonest first. One with a partner has its own title. */
  readonly bookings: readonly { readonly bookedAt: number; readonly title?: string }[];
}

export function buildPlan(
  goal: ActiveGoal,
  list: StudyList,
  history: StudyHistory,
  { dueToday, dueTodayCount: dueCount, bookings }: Commitments,
): StudyPlan {
  const { learner, today, skippedKeys } = history;
  const { dayPlan } = planPreferences.of(learner);
  const { daysOffSchedules } = streakPreferences.of(learner);
  // A change of time zone can move today to before the recorded start.
  const startedOn = goal.startedOn < today ? goal.startedOn : today;
  const cutter = createPlanCutter({ ...goal, startedOn }, list, history);
  const { completedTasks } = cutter;
  const keptCut = cutter.cut(today);
  const absence = findAbsence(goal, list, keptCut, history);
  const schedule = buildSchedule(
    cutter,
    {
      today,
      todayKeys: dayPlan?.day === today ? dayPlan.keys : undefined,
      isReturning: absence !== undefined,
      remedies: list.remedies.filter((task) => !skippedKeys.has(getTaskKey(task))),
      bookings: bookings
        .map((booking) => ({ ...booking, day: history.toDay(booking.bookedAt) }))
        .filter(({ day }) => day >= today && day < goal.interviewDate)
        .filter(({ day }) => !completedTasks.some((task) => task.kind === 'mock' && task.day === day)),
    },
    history,
  );
  const reread = createRereadTask(goal);
  const isReread = schedule.length === 1 && planPreferences.of(learner).rereadOn === today;
  const closing = isReread || skippedKeys.has(getTaskKey(reread)) ? [] : [reread];
  const days = schedule.map((one) =>
    one === schedule.at(-1) ? { ...one, tasks: [...one.tasks, ...closing] } : one,
  );
  const reviewedIds = history.answers
    .filter(({ day, mode }) => day === today && mode === 'review')
    .map(({ question }) => question);
  const review = createReviewTask(dueToday, today);
  const isReviewDue =
    dueCount > 0 &&
    !skippedKeys.has(getTaskKey(review)) &&
    (today === startedOn || !isRestDay(daysOffSchedules, today));
  const isBasic = ({ kind, id }: StudyTask) =>
    kind === 'reading' || (kind === 'lesson' && !OPENING_LESSONS.includes(id));
  return {
    goal,
    today,
    days,
    omittedTasks: difference(cutter.openTasks, [...keptCut.tasks, ...keptCut.surplusMocks]),
    completedTasks,
    completedToday: [
      ...completedTasks.filter(({ day }) => day === today),
      ...(reviewedIds.length > 0 && !isReviewDue
        ? [createReviewTask(tallyReviews(reviewedIds, history.learning.bank), today)]
        : []),
      ...(isReread ? [reread] : []),
    ],
    openToday: sortBy(
      [...(days[0]?.tasks ?? []), ...(isReviewDue ? [review] : [])],
      [(task) => task === reread],
    ),
    dueCount,
    tradableTasks: history.hasPassedExam ? cutter.openTasks.filter(isBasic) : [],
    absence,
  };
}

const createReviewTask = (reviews: ReviewTally, day: string): StudyTask => ({
  kind: 'review',
  id: day,
  title: `Review ${formatCountWithNoun(reviews.quick + reviews.written, 'question')}`,
  durationMinutes: estimateReviewMinutes(reviews),
  actionId: crossFeatureActions.review.start.id(),
  path: '/quiz?mode=review',
});

/** Compares today's cut with the plan that the learner last saw, on the day before they went away. */
function findAbsence(
  goal: ActiveGoal,
  list: StudyList,
  after: ReturnType<PlanCutter['cut']>,
  history: StudyHistory,
): StudyPlan['absence'] {
  const { startedOn } = goal;
  const lastActiveDay = history.toDay(history.lastActiveAt);
  const firstDayAway = addDays(lastActiveDay > startedOn ? lastActiveDay : startedOn, 1);
  if (firstDayAway >= history.today) return undefined;
  // They never saw the repeats if those were chosen since.
  const chosenOn = history.toDay(interviewPreferences.of(history.learner).repeats?.chosenAt ?? 0);
  const cutter = createPlanCutter(goal, chosenOn < firstDayAway ? list : { ...list, repeats: [] }, history);
  const missedDays = buildSchedule(cutter, { today: firstDayAway }, history).filter(
    ({ day, tasks }) => day < history.today && tasks.length > 0,
  ).length;
  const before = cutter.cut(addDays(firstDayAway, -1));
  const droppedTasks = [
    ...difference(before.tasks, after.tasks).filter((task) => !isCompleted(task)),
    ...differenceBy(before.rounds, after.rounds, ({ key }) => key).map(() => BEHAVIORAL_ROUND),
  ];
  return missedDays === 0 ? undefined : { missedDays, droppedTasks };
}

/**
 * A plan's figure is taken as of the learner's last finished task or change of plan. As of today, it would rise whenever a
 * missed day dropped a task. The measure depends only on the date, so finishing a task never switches it.
 */
export function measureProgress({
  units,
  list,
  history,
}: StudyState): Pick<ProgressOverview, 'percent' | 'caption'> {
  const { interviewDate = '' } = history.learner;
  const { goal } = practicePreferences.of(history.learner);
  const day = [goal?.startedOn ?? '', goal?.changedOn ?? '', ...list.completedTasks.map((task) => task.day)]
    .filter((one) => one < interviewDate)
    .sort()
    .at(-1);
  const counted = listCountedUnits(units, history);
  return goal && day && history.today <= interviewDate
    ? {
        percent: createPlanCutter({ ...goal, interviewDate }, list, history).measure(day),
        caption: 'of your plan',
      }
    : { percent: measureMarks(counted), caption: describeUnitCount(counted) };
}
