/**
 * Cuts the list where the time runs out. Dates are the learner's local dates, as `YYYY-MM-DD`.
 *
 * Time is first set aside for the behavioral rounds and the final round. The plan is then the longest prefix of the list
 * that fits, without the mock interviews for which there are too few days. A missed day shortens it, in the order of
 * `triage.ts`. Working ahead never lengthens it, or it could never be finished.
 */

import {
  difference,
  dropRightWhile,
  intersection,
  partition,
  pull,
  sortBy,
  takeRight,
  takeWhile,
  unionBy,
} from 'es-toolkit/array';
import { clamp, range, sumBy } from 'es-toolkit/math';
import { isRestDay } from '../../../bot/learner-days.ts';
import { addDays, countDaysBetween, getIsoWeekday } from '../../../lib/time/index.ts';
import { interviewPreferences } from '../../interview/index.ts';
import { streakPreferences } from '../../leaderboard/index.ts';
import { buildCalendar, getWeeklyTaskMinutes } from './calendar.ts';
import type { ActiveGoal } from './goal.ts';
import type { StudyHistory } from './history.ts';
import { OPENING_LESSONS, type StudyList, sortByUnit } from './list.ts';
import { isClearOfMocks, isMock, listMockDeadlines } from './mock-spacing.ts';
import { getTaskKey, isCompleted, isNotationTask, isProblemTask, type StudyTask } from './task.ts';
import { createFinalRound } from './tasks/problems.ts';
import { sortForTriage } from './triage.ts';

/** The time that is set aside for a behavioral round. It is fixed, so that the stories told can't move the cut. */
const ROUND_MINUTES = { first: 80, later: 45 };
/** This spacing keeps the rounds within a quarter of the time. */
const ROUNDS = { everyMinutes: 240, everyDays: 3, max: 20 };
/** With less time than this in all, the first problem and the final round leave none for a behavioral round. */
const MIN_MINUTES_FOR_ROUND = 180;
/** An Amazon round is the final one if it is at most this many days before the interview, or follows every other task. */
const FINAL_ROUND_DAYS = 7;
/** With more sessions than this, the last one is kept for acting on the final round's feedback. */
const FEW_SESSIONS = 4;
/** Dealing runs a day over by at most one task. Anything beyond that is the learner's own extra work. */
const MAX_OVERRUN_MINUTES = 60;

export const getWholeMinutes = (task: StudyTask): number => task.wholeMinutes ?? task.durationMinutes;

/** Lists the keys of the behavioral rounds. They depend only on the goal, so a skip outlasts a change of rest days. */
export function listRoundKeys({ startedOn, interviewDate, hoursPerWeek }: ActiveGoal): string[] {
  const length = countDaysBetween(startedOn, interviewDate);
  const minutes = (getWeeklyTaskMinutes(hoursPerWeek) * length) / 7;
  if (Math.max(minutes, 60 * hoursPerWeek) < MIN_MINUTES_FOR_ROUND) return [];
  const wanted = Math.min((minutes - ROUND_MINUTES.first) / ROUNDS.everyMinutes, length / ROUNDS.everyDays);
  return range(clamp(Math.floor(wanted), 1, ROUNDS.max)).map(
    (index) => `behavioral_${startedOn}_${index + 1}`,
  );
}

export function createPlanCutter(goal: ActiveGoal, list: StudyList, history: StudyHistory) {
  const { startedOn, interviewDate } = goal;
  const { skippedKeys, toDay } = history;
  const calendar = buildDays(goal, history);
  const sessions = calendar.filter(({ minutes }) => minutes > 0).map(({ day }) => day);
  const roundDays = list.completedTasks.flatMap(({ kind, day }) =>
    kind === 'behavioral' && day >= startedOn ? day : [],
  );
  let finalRound = createFinalRound(interviewDate, history.level);
  const hasFinalRound = !skippedKeys.has(getTaskKey(finalRound));

  /** Returns the rounds and the days from this one on, each with the minutes that the rounds leave. They may be negative. */
  function divideTime(from: string, takenDays = roundDays) {
    const rounds = placeRounds(goal, sessions, takenDays, skippedKeys, from);
    const finalDay =
      sessions.slice(sessions.length > FEW_SESSIONS ? -2 : -1).find((day) => day >= from) ?? from;
    const reserved = [...rounds, { day: finalDay, minutes: hasFinalRound ? finalRound.durationMinutes : 0 }];
    const allDays = calendar.map(({ day, minutes }) => ({
      day,
      isSession: minutes > 0,
      // Nothing new comes after the final round.
      freeMinutes:
        day > finalDay ? 0 : minutes - sumBy(reserved, (one) => (one.day === day ? one.minutes : 0)),
    }));
    const [pastDays, days] = partition(allDays, ({ day }) => day < from);
    return { rounds, finalDay, pastDays, days, budget: sumBy(days, ({ freeMinutes }) => freeMinutes) };
  }

  const isLeftOn = (day: string) => (task: StudyTask) =>
    task.completedAt === undefined || toDay(task.completedAt) >= day;
  const { budget, finalDay: plannedFinalDay } = divideTime(startedOn, []);
  const allMockDeadlines = listMockDeadlines(sessions, plannedFinalDay);
  const wanted = list.tasks.filter((task) => !skippedKeys.has(getTaskKey(task))).filter(isLeftOn(startedOn));
  const candidates = difference(wanted, wanted.filter(isMock).slice(allMockDeadlines.length));
  const firstProblem = candidates.find(isProblemTask);
  const base = takePrefix(candidates, budget, firstProblem);
  const essentials = takeWhile(list.tasks, ({ id }) => id !== OPENING_LESSONS[1]);
  // A learner with a problem to repeat has already done a first problem, so the plan keeps their weakest one instead.
  const [weakest] = list.repeats;
  const exceptions = {
    firstProblem: weakest ? undefined : firstProblem,
    firstDesign: base.find(({ kind }) => kind === 'design'),
    repeats: list.repeats,
    // The behavioral rounds need the lesson that follows the essentials.
    essentials: list.tasks.slice(0, essentials.length + 1),
  };

  /** Returns the plan as it stood on the morning of a day, so its `tasks` include those completed since. */
  function cut(day: string) {
    const time = divideTime(day);
    const doneByDay = Map.groupBy(base, ({ completedAt }) => completedAt && toDay(completedAt));
    // A session that ran over makes the next one shorter. Otherwise, dropped tasks would creep back into its time.
    let overrun = 0;
    for (const past of time.pastDays.filter(({ isSession }) => isSession))
      overrun = clamp(
        overrun + sumBy(doneByDay.get(past.day) ?? [], getWholeMinutes) - past.freeMinutes,
        0,
        MAX_OVERRUN_MINUTES,
      );
    const minutes = time.budget - overrun;
    const left = base.filter(isLeftOn(day));
    const mockDays = list.completedTasks.flatMap((task) =>
      isMock(task) && task.day >= startedOn && task.day < day ? task.day : [],
    );
    const mockDeadlines = allMockDeadlines.filter((one) => one >= day && isClearOfMocks(one, mockDays));
    const surplusMocks = left.filter(isMock).slice(mockDeadlines.length);
    const ranked = sortForTriage(difference(left, surplusMocks), exceptions);
    const tasks = intersection(left, takePrefix(ranked, minutes, weakest ?? firstProblem));
    /** The share of each day's free time that the tasks need. Working ahead frees days instead of lowering it. */
    const pace = Math.min(1, Math.max(getShare(base, budget), getShare(tasks, minutes)));
    return { ...time, tasks, pace, mockDeadlines, surplusMocks };
  }

  // An interview on any other problem completes the one that the plan had next.
  for (const { at, problem, isAmazonRound } of history.interviews) {
    const day = toDay(at);
    if (!problem || day < startedOn) continue;
    const isLate =
      day >= addDays(interviewDate, -FINAL_ROUND_DAYS) ||
      base.every(({ completedAt = Infinity }) => completedAt <= at);
    const own = base.find(({ kind, completedAt }) => kind === 'mock' && completedAt === at);
    const { tasks, finalDay } = cut(day);
    const next = own ?? sortByUnit(tasks).find((task) => task.kind === 'mock' && !isCompleted(task));
    // A unit's Amazon round can fall in the last week too, and must not use up the final one.
    const isForUnit = next?.isAmazonRound && (own !== undefined || day < finalDay);
    if (isAmazonRound && isLate && !isForUnit && !isCompleted(finalRound))
      finalRound = { ...finalRound, completedAt: at };
    else if (next) base[base.indexOf(next)] = { ...next, completedAt: at };
  }

  // A weak problem takes the time of the least important new sketch.
  const chosenAt = interviewPreferences.of(history.learner).repeats?.chosenAt;
  if (chosenAt !== undefined) {
    const repeats = list.repeats.filter((task) => !skippedKeys.has(getTaskKey(task)));
    const newSketches = cut(toDay(chosenAt)).tasks.filter(
      ({ kind, completedAt = Infinity }) => kind === 'sketch' && completedAt > chosenAt,
    );
    // After an unfinished interview, the problem itself may still be among them, and then it is the one to go.
    const ranked = sortBy(newSketches, [({ id }) => repeats.some((task) => task.id === id)]);
    base.splice(base.findIndex(isProblemTask) + 1, 0, ...repeats);
    pull(base, takeRight(ranked, repeats.length));
  }

  return {
    cut,
    /** The head of the list, which has the subjects that no plan should lose. */
    essentials,
    /** What the learner has done since the plan started, whether or not it was planned. */
    completedTasks: list.completedTasks.filter(({ day }) => day >= startedOn),
    finalRound: hasFinalRound ? finalRound : undefined,
    /** The open tasks, whether or not they fit, with the most important first. */
    openTasks: unionBy(base, candidates, getTaskKey).filter((task) => !isCompleted(task)),
    /** Returns the percentage of the tasks and rounds that is done, rounded down, without those that were dropped by this day. */
    measure(day: string): number {
      const { tasks, rounds } = cut(day);
      const counted = [
        ...base.filter((task) => isCompleted(task) || tasks.includes(task)),
        ...(hasFinalRound ? [finalRound] : []),
      ];
      const doneCount = counted.filter(isCompleted).length + rounds.filter(({ isTaken }) => isTaken).length;
      return Math.floor((100 * doneCount) / Math.max(1, counted.length + rounds.length));
    },
  };
}

export type PlanCutter = ReturnType<typeof createPlanCutter>;

const getShare = (tasks: readonly StudyTask[], minutes: number): number =>
  sumBy(tasks, getWholeMinutes) / Math.max(1, minutes);

/**
 * @param required It is kept even if it doesn't fit, with whatever precedes it. For a plan's first problem, this means that
 *   the final round is never a learner's first.
 */
function takePrefix(
  tasks: readonly StudyTask[],
  budget: number,
  required: StudyTask | undefined,
): StudyTask[] {
  const lastRequired = required ? tasks.indexOf(required) : -1;
  let minutes = 0;
  const prefix = takeWhile([...tasks.entries()], ([index, task]) => {
    minutes += getWholeMinutes(task);
    return index <= lastRequired || minutes <= Math.round(budget);
  }).map(([, task]) => task);
  // The notation is no use without a design.
  return prefix.some(({ kind }) => kind === 'design') ? prefix : dropRightWhile(prefix, isNotationTask);
}

function buildDays({ startedOn, interviewDate, hoursPerWeek }: ActiveGoal, { learner }: StudyHistory) {
  const weights = range(countDaysBetween(startedOn, interviewDate)).map((index) => {
    const day = addDays(startedOn, index);
    // Someone who creates a plan on a day off wants to start anyway.
    if (index > 0 && isRestDay(streakPreferences.of(learner).daysOffSchedules, day)) return 0;
    return learner.easyDays?.includes(getIsoWeekday(day)) ? 0.5 : 1;
  });
  return buildCalendar(weights, hoursPerWeek).map(({ index, minutes }) => ({
    day: addDays(startedOn, index),
    minutes,
  }));
}

/** Stories improve with time between tellings, so the rounds are evenly spaced. A missed one waits until the next is due. */
function placeRounds(
  goal: ActiveGoal,
  sessions: readonly string[],
  takenDays: readonly string[],
  skippedKeys: ReadonlySet<string>,
  from: string,
) {
  const keys = listRoundKeys(goal);
  const last = sessions.length - 1;
  const first = clamp(last - 1, 0, 2);
  const rounds = keys.map((key, index) => ({
    key,
    minutes: index === 0 ? ROUND_MINUTES.first : ROUND_MINUTES.later,
    day: sessions[first + Math.round((index * (last - first)) / (keys.length - 1 || 1))] ?? from,
  }));
  const unmatchedDays = [...takenDays];
  return rounds
    .filter(({ key }) => !skippedKeys.has(key))
    .flatMap((round) => {
      const end = rounds.find(({ day }) => day > round.day)?.day ?? goal.interviewDate;
      const takenOn = (unmatchedDays[0] ?? end) < end ? unmatchedDays.shift() : undefined;
      if (takenOn) return { ...round, day: takenOn > round.day ? takenOn : round.day, isTaken: true };
      const day = sessions.find((one) => one >= round.day && one >= from && one < end);
      return day ? { ...round, day, isTaken: false } : [];
    });
}
