/** Deals the tasks that made the cut to the days before the interview. */
import { intersection, minBy, pull, union, uniq, uniqBy } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { countDaysBetween } from '../../../lib/time/index.ts';
import { getWholeMinutes, type PlanCutter } from './cut.ts';
import type { StudyHistory } from './history.ts';
import { OPENING_LESSONS, sortByUnit } from './list.ts';
import { isClearOfMocks, isMock } from './mock-spacing.ts';
import {
  type CompletedStudyTask,
  getTaskKey,
  isCompleted,
  isProblemTask,
  listReading,
  prependReading,
  type StudyTask,
  sumMinutes,
} from './task.ts';
import { createBehavioralRounds } from './tasks/behavioral.ts';
import { createMock } from './tasks/problems.ts';

export interface ScheduledDay {
  readonly day: string;
  /** The open tasks, in order. Reviews are not listed, but every day leaves time for them. */
  readonly tasks: readonly StudyTask[];
}

interface ScheduleOptions {
  readonly today: string;
  readonly remedies?: readonly StudyTask[];
  /** The mock interviews that the learner has booked, soonest first. One with a partner has its own title. */
  readonly bookings?: readonly { readonly day: string; readonly bookedAt: number; readonly title?: string }[];
  /** The keys of the tasks that the learner has already been given for today. */
  readonly todayKeys?: readonly string[];
  /** The learner is back from an absence, so the day opens with a short task. */
  readonly isReturning?: boolean;
}

const SHORT_TASK_MINUTES = 10;
/** These kinds can be done early, because they build only on the earlier tasks of their own unit. */
const MOVABLE_KINDS = ['simulation', 'reading', 'quiz', 'lesson', 'sketch'];

/** This lesson explains how to tell a story, so it comes before the first behavioral round. */
const isBehavioralLesson = ({ kind, id }: StudyTask) => kind === 'lesson' && id === 'leadership-principles';

/** Returns one entry per day, from today to the day before the interview. */
export function buildSchedule(
  { cut, finalRound, essentials, completedTasks }: PlanCutter,
  { today, remedies = [], bookings = [], todayKeys, isReturning }: ScheduleOptions,
  history: StudyHistory,
): ScheduledDay[] {
  const { tasks, rounds, finalDay, pastDays, days, budget, pace, mockDeadlines } = cut(today);
  const isReplaced = (task: StudyTask) =>
    remedies.some(({ kind, id }) => kind === task.kind && id === task.id);
  const openTasks = sortByUnit(tasks.filter((task) => !isCompleted(task) && !isReplaced(task)));
  const opening = listOpeningTasks(openTasks, completedTasks);
  const queue = union(opening, openTasks);
  const closing = finalRound && !isCompleted(finalRound) ? [finalRound] : [];
  // Each booking takes the next interview that the plan would have had.
  const mocks = [...queue, ...closing].filter(({ kind }) => kind === 'mock').slice(0, bookings.length);
  const booked = bookings.map((booking, index) => ({
    ...(mocks[index] ?? createMock(undefined, history.level)),
    ...booking,
  }));
  const openRounds = rounds.filter(({ isTaken }) => !isTaken);
  const appointments = [
    ...describeRounds(openRounds, history),
    ...pull(closing, mocks).map((task) => ({ ...task, day: finalDay })),
    ...booked,
  ];
  pull(queue, mocks);

  // A missed last week can't be made up for, so a plan of more than two weeks has the essentials before it.
  const essentialsDay =
    pastDays.length + days.length > 14 && days.slice(0, -7).findLast(({ isSession }) => isSession)?.day;
  const sessions = days.filter(({ isSession }) => isSession).map(({ day }) => day);
  const firstMockDay = findFirstMockDay(sessions, completedTasks, today);
  const waitingRemedies = [...remedies];
  const mockDays = [...completedTasks, ...appointments].filter(isMock).map(({ day }) => day);
  let laterMinutes = budget;
  return days.map(({ day, isSession, freeMinutes }) => {
    laterMinutes -= freeMinutes;
    const fixed = appointments.filter((task) => task.day === day);
    const dealt: StudyTask[] = [];
    const deal = (task: StudyTask | undefined) => {
      if (!task) return;
      dealt.push(task);
      if (isMock(task)) mockDays.push(day);
      for (const source of [queue, waitingRemedies]) pull(source, [task]);
    };
    if (isSession && day === today && todayKeys) {
      for (const key of todayKeys)
        deal([...waitingRemedies, ...queue].find((task) => getTaskKey(task) === key));
    } else if (isSession) {
      if (day === today && isReturning)
        deal(minBy(queue, (task) => Math.max(SHORT_TASK_MINUTES, task.durationMinutes)));
      deal(waitingRemedies[0]);
      const openingLeft = intersection(queue, opening);
      const dueTasks = [
        ...(day === firstMockDay && canCatchUp(openingLeft) ? openingLeft : []),
        ...(day === essentialsDay ? intersection(queue, essentials) : []),
        ...(fixed.some(({ kind }) => kind === 'behavioral') ? queue.filter(isBehavioralLesson) : []),
        ...booked
          .filter((mock) => day === sessions.findLast((one) => one <= mock.day))
          .flatMap((mock) => listReading(mock, queue)),
      ];
      for (const task of prependReading(dueTasks, queue)) deal(task);
      const laterDeadlineCount = mockDeadlines.filter((one) => one > day).length;
      if (mockDeadlines.includes(day) && queue.filter(isMock).length > laterDeadlineCount)
        for (const task of listNextMockTasks(queue, opening)) deal(task);
      // A day takes tasks until the rest fit the days after it, so someone who follows the plan never loses one.
      const room = pace * laterMinutes - sumBy(booked, (task) => (task.day > day ? task.durationMinutes : 0));
      const getExcess = () => sumBy(queue, getWholeMinutes) - Math.max(0, Math.round(room));
      while (getExcess() > 0) {
        // Filling a day with later tasks would leave the first mock's preparation to the day of the mock.
        const preparation = intersection(queue, opening).filter(({ kind }) => kind !== 'mock');
        const allowed = isClearOfMocks(day, mockDays) ? queue : queue.filter((task) => !isMock(task));
        if (allowed.length === 0) break;
        const choices = preparation.length > 0 ? preparation : allowed;
        const isEmpty = dealt.length + fixed.length === 0 && !completedTasks.some((task) => task.day === day);
        deal(isEmpty ? allowed[0] : chooseFitting(choices, getExcess()));
      }
    }
    if (day === finalDay) dealt.push(...queue.splice(0));
    return { day, tasks: [...dealt, ...fixed] };
  });
}

/** Returns the next task unless it would run well over these minutes, and otherwise the ready task that best fills them. */
function chooseFitting(queue: readonly StudyTask[], minutes: number): StudyTask | undefined {
  if (queue[0] && getWholeMinutes(queue[0]) <= minutes + SHORT_TASK_MINUTES) return queue[0];
  const ready = uniqBy(queue, (task) => task.unitId ?? task).filter(
    (task, index) =>
      index === 0 || (MOVABLE_KINDS.includes(task.kind) && listReading(task, queue).length === 0),
  );
  return minBy(ready, (task) => Math.abs(getWholeMinutes(task) - minutes));
}

function describeRounds(
  rounds: readonly { key: string; day: string }[],
  { learner, level, behavioralRounds, savedStories }: StudyHistory,
) {
  const createRound = createBehavioralRounds(
    level,
    behavioralRounds.map(({ state }) => state),
    savedStories.length,
  );
  const countDaysLeft = ({ day }: { day: string }) => countDaysBetween(day, learner.interviewDate ?? day);
  return rounds.map(({ key, day }, index) => ({
    ...createRound(countDaysLeft({ day }), rounds.slice(0, index).map(countDaysLeft)),
    key,
    day,
  }));
}

/** A plan's first mock interview is brought forward, because its debrief shows what the other days should work on. */
const FIRST_MOCK_STUDY_DAY = 4;
/** Someone who has more than this left on that day has fallen behind, and gets the interview as soon as their hours allow. */
const MAX_CATCH_UP_MINUTES = 135;

/**
 * Lists the first mock interview with what leads up to it, in order: the opening lessons, a first problem, and the
 * interview's own simulation and reading. The list is empty if the plan has no mock, or the learner has taken one.
 *
 * @param queue The open tasks, in the order of the units.
 */
function listOpeningTasks(queue: readonly StudyTask[], completed: readonly StudyTask[]): StudyTask[] {
  const mock = queue.find(({ kind }) => kind === 'mock');
  if (!mock || completed.some(({ kind }) => kind === 'mock')) return [];
  const firstProblemIndex = completed.some(isProblemTask) ? -1 : queue.findIndex(isProblemTask);
  const tasks = queue.filter((task, index) =>
    task.kind === 'lesson'
      ? OPENING_LESSONS.includes(task.id)
      : index <= firstProblemIndex || (task.kind === 'simulation' && task.unitId === mock.unitId),
  );
  return prependReading([...tasks, mock], queue);
}

/** Lists the next mock interview with what is left of its preparation, in order. */
function listNextMockTasks(queue: readonly StudyTask[], opening: readonly StudyTask[]): StudyTask[] {
  const mock = queue.find(isMock);
  if (!mock) return [];
  if (opening.includes(mock)) return intersection(queue, opening);
  const simulations = queue.filter(({ kind, unitId }) => kind === 'simulation' && unitId === mock.unitId);
  return prependReading([...simulations, mock], queue);
}

/**
 * Returns the learner's fourth study day, or `undefined` if it has passed. A day that they missed doesn't count.
 *
 * @param sessions The days that have time for tasks, from today on.
 */
function findFirstMockDay(
  sessions: readonly string[],
  completed: readonly CompletedStudyTask[],
  today: string,
): string | undefined {
  const studiedDays = uniq(completed.map(({ day }) => day)).filter((day) => day < today);
  return sessions[FIRST_MOCK_STUDY_DAY - 1 - studiedDays.length];
}

const canCatchUp = (tasks: readonly StudyTask[]): boolean => sumMinutes(tasks) <= MAX_CATCH_UP_MINUTES;
