/** Loads everything that the card, progress and the plan show. */

import { formatCountWithNoun } from '@quorum/util';
import { difference, differenceBy, sortBy } from 'es-toolkit/array';
import { isRestDay } from '../../bot/learner-days.ts';
import { crossFeatureActions } from '../../bot/links.ts';
import { addDays } from '../../lib/time/index.ts';
import { interviewPreferences } from '../interview/index.ts';
import { streakPreferences } from '../leaderboard/index.ts';
import {
  estimateReviewMinutes,
  practicePreferences,
  type ReviewTally,
  tallyReviews,
} from '../practice/index.ts';
import { BEHAVIORAL_ROUND } from './behavioral-tasks.ts';
import { createPlanCutter, type PlanCutter } from './cut.ts';
import { type ActiveGoal, findActiveGoal } from './goal.ts';
import { loadStudyHistory, type StudyHistory, type StudyRequest } from './history.ts';
import { chooseRepeats, createRereadTask } from './last-week.ts';
import { buildStudyList, OPENING_LESSONS, type StudyList } from './list.ts';
import { type MarkedUnit, markUnits } from './marks.ts';
import { planPreferences } from './rules/preferences.ts';
import { buildSchedule, type ScheduledDay } from './schedule.ts';
import { type CompletedStudyTask, getTaskKey, isCompleted, type StudyTask } from './task.ts';

export interface StudyPlan {
  readonly goal: ActiveGoal;
  readonly today: string;
  /** One entry per day, from today to the day before the interview. */
  readonly days: readonly ScheduledDay[];
  /** The tasks for which there is no time, with the most important first. */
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

/** With a plan, this also saves its rest days and, once a day, that day's list, so that results change only later days. */
export async function loadStudyState(request: StudyRequest): Promise<StudyState> {
  const history = await chooseRepeats(await loadStudyHistory(request), request);
  const units = markUnits(history);
  const list = await buildStudyList(units, history);
  const goal = findActiveGoal(request.learner, history.now);
  return { history, units, list, plan: goal && (await buildPlan(goal, list, history, request)) };
}

/** Like `loadStudyState`, but it reads nothing for a learner who has no plan. */
export const loadStudyPlan = async (request: StudyRequest): Promise<StudyPlan | undefined> =>
  findActiveGoal(request.learner, request.now()) && (await loadStudyState(request)).plan;

async function buildPlan(
  goal: ActiveGoal,
  list: StudyList,
  history: StudyHistory,
  request: StudyRequest,
): Promise<StudyPlan> {
  const { learner, now, today, skippedKeys } = history;
  const { dayPlan } = planPreferences.of(learner);
  const { daysOffSchedules } = streakPreferences.of(learner);
  const [{ dueToday, dueTodayCount: dueCount }, bookings] = await Promise.all([
    request.learning.getReviewLoad(learner, now),
    loadBookings(request),
  ]);
  // A change of time zone can move today to before the recorded start.
  const startedOn = goal.startedOn < today ? goal.startedOn : today;
  const cutter = createPlanCutter({ ...goal, startedOn }, list, history);
  const { completedTasks } = cutter;
  const keptCut = cutter.cut(today);
  const absence = practicePreferences.of(learner).goal && findAbsence(goal, list, keptCut, history);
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
  await saveDays(days, today, request);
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
    omittedTasks: cutter.openTasks.filter((task) => !keptCut.tasks.includes(task)),
    completedTasks,
    completedToday: [
      ...completedTasks.filter(({ day }) => day === today),
      ...(reviewedIds.length > 0 && !isReviewDue
        ? [createReviewTask(tallyReviews(reviewedIds, request.learning.bank), today)]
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

async function loadBookings({ store, learner }: StudyRequest) {
  const bookings = (await store.lobbies.listOpen(learner.id)).flatMap(
    ({ learner: candidate, setup, startsAt, interviewers }) =>
      // An interviewer gets a turn as the candidate only on a mutual card.
      startsAt !== null && setup.round !== 'behavioral' && (candidate === learner.id || setup.isMutual)
        ? {
            bookedAt: startsAt,
            ...(interviewers.length > 0 && { title: 'Mock interview with your partner' }),
          }
        : [],
  );
  return bookings.sort((a, b) => a.bookedAt - b.bookedAt);
}

/** Only future rest days are replaced, so a change of plan neither repairs nor breaks a streak. */
async function saveDays(
  [first, ...later]: readonly ScheduledDay[],
  today: string,
  { store, learner }: StudyRequest,
): Promise<void> {
  const { dayPlan } = planPreferences.of(learner);
  const { planRestDays: savedDays = [] } = streakPreferences.of(learner);
  // A booking is left out, because it is saved by itself and can be canceled.
  const keys = first?.tasks.filter(({ bookedAt }) => bookedAt === undefined).map(getTaskKey) ?? [];
  const planRestDays = [
    ...savedDays.filter((day) => day <= today),
    ...later.filter(({ tasks }) => tasks.length === 0).map(({ day }) => day),
  ];
  const changes = [
    ...(dayPlan?.day !== today && keys.length > 0
      ? [planPreferences.change({ dayPlan: { day: today, keys } })]
      : []),
    ...(planRestDays.join() !== savedDays.join() ? [streakPreferences.change({ planRestDays })] : []),
  ];
  if (changes.length > 0) await store.learners.updatePreferences(learner.id, ...changes);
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
