/**
 * Assigns tasks to the days before an interview. Dates are the learner's local dates, as `YYYY-MM-DD`.
 *
 * Mock interviews get their dates first. The other tasks then fill each day up to its share of the weekly hours. A
 * missed day is never made up, so the tasks at the end of each list are left out instead.
 */

import { sum, sumBy } from 'es-toolkit/math';
import { addDays, countDaysBetween } from '../../lib/time/index.ts';
import { REVIEW_SHARE_OF_STUDY_TIME } from '../practice/index.ts';

export interface StudyTask {
  readonly kind: 'lesson' | 'design' | 'exercise' | 'practice' | 'review' | 'mock' | 'behavioral';
  /** The id of the lesson, problem, exercise or topic. It is empty if the task has none. */
  readonly id: string;
  readonly title: string;
  /** An estimate of how long the task takes. */
  readonly durationMinutes: number;
  /** The action id of the button that starts or resumes the task. */
  readonly actionId: string;
  /** The id of a lesson that has to come first. */
  readonly prerequisiteTaskId?: string;
  /** When a mock interview is booked for, in epoch milliseconds. */
  readonly bookedAt?: number;
}

export interface CompletedStudyTask extends StudyTask {
  readonly day: string;
}

export interface StudyScheduleInput {
  readonly today: string;
  /** The plan's weeks are counted from this day. */
  readonly startedOn: string;
  readonly interviewDate: string;
  readonly hoursPerWeek: number;
  /** Returns 1 for an ordinary day, 0.5 for an easy day and 0 for a day off. */
  getDayWeight(day: string): number;
  /** The lessons, designs, exercises and practice that are still open. Within a kind, the most important is first. */
  readonly openTasks: readonly StudyTask[];
  /** What the learner has done since the plan started, except for reviews. */
  readonly completedTasks: readonly CompletedStudyTask[];
  /** Returns the mock interview to take after this many others. */
  getMock(index: number): StudyTask;
  readonly behavioralRound: StudyTask;
  /** The mock interviews that the learner has booked, soonest first. A meeting has its own title. */
  readonly bookings: readonly { readonly day: string; readonly bookedAt: number; readonly title?: string }[];
}

export interface ScheduledDay {
  readonly day: string;
  /** The open tasks, in order. Reviews are not listed, but every day leaves time for them. */
  readonly tasks: readonly StudyTask[];
}

export interface StudySchedule {
  /** One entry per day, from today to the day before the interview. */
  readonly days: readonly ScheduledDay[];
  /** The tasks for which there is no time. */
  readonly omittedTasks: readonly StudyTask[];
}

/** How the time is divided among the kinds of task. Practice is offered only for a weak topic. */
const TIME_SHARES = { practice: 0.2, lesson: 0.6, design: 0.25, exercise: 0.15 } as const;
const DAYS_BEFORE_FIRST_MOCK = 4;
/** The behavioral round comes this far through the plan, which leaves time to rework the stories. */
const BEHAVIORAL_ROUND_POSITION = 0.6;

export const sumMinutes = (tasks: readonly StudyTask[]): number =>
  sumBy(tasks, ({ durationMinutes }) => durationMinutes);

const listDays = (first: string, count: number): string[] =>
  Array.from({ length: count }, (_, offset) => addDays(first, offset));

/**
 * Builds the schedule. A week's tasks stay within the weekly hours. A single day can exceed its share, because a
 * task is never split.
 */
export function buildSchedule(input: StudyScheduleInput): StudySchedule {
  const { today, startedOn, interviewDate, completedTasks, getDayWeight } = input;
  const dates = listDays(today, countDaysBetween(today, interviewDate));
  const interviews = scheduleInterviews(input, dates);
  const weeklyMinutes = input.hoursPerWeek * 60 * (1 - REVIEW_SHARE_OF_STUDY_TIME);
  const open = [...input.openTasks];
  const assigned: CompletedStudyTask[] = [...completedTasks, ...interviews];

  const days = dates.map((day) => {
    const week = listDays(addDays(startedOn, 7 * Math.floor(countDaysBetween(startedOn, day) / 7)), 7);
    // Holidays must not push their share onto the few days that remain, so a week counts as at least two days.
    const weekWeight = Math.max(2, sum(week.map(getDayWeight)));
    const dailyMinutes = (weeklyMinutes * getDayWeight(day)) / weekWeight;
    const canFit = ({ durationMinutes }: StudyTask) => {
      const usedToday = sumMinutes(assigned.filter((task) => task.day === day));
      const usedThisWeek = sumMinutes(assigned.filter((task) => week.includes(task.day)));
      return (
        usedThisWeek + durationMinutes <= weeklyMinutes &&
        (usedToday === 0 || usedToday + durationMinutes / 2 <= dailyMinutes)
      );
    };
    const tasks: StudyTask[] = [];
    while (dailyMinutes > 0) {
      const task = chooseNextTask(open, assigned, canFit);
      if (!task) break;
      open.splice(open.indexOf(task), 1);
      assigned.push({ ...task, day });
      tasks.push(task);
    }
    return { day, tasks: [...tasks, ...interviews.filter((task) => task.day === day)] };
  });
  const hasBehavioralRound = assigned.some(({ kind }) => kind === 'behavioral');
  return { days, omittedTasks: hasBehavioralRound ? open : [input.behavioralRound, ...open] };
}

/**
 * The first task is always a design, because it shows what the lessons are for. After that, the kind that is furthest
 * behind its share of the time goes next, as in weighted fair queueing.
 */
function chooseNextTask(
  open: readonly StudyTask[],
  assigned: readonly StudyTask[],
  canFit: (task: StudyTask) => boolean,
): StudyTask | undefined {
  const firstDesign = open.find(({ kind }) => kind === 'design');
  if (firstDesign && !assigned.some(({ kind }) => kind === 'design')) return firstDesign;
  const isReady = ({ prerequisiteTaskId }: StudyTask) =>
    !open.some(({ kind, id }) => kind === 'lesson' && id === prerequisiteTaskId);
  const [next] = Object.entries(TIME_SHARES)
    .flatMap(([kind, share]) => {
      const task = open.find((one) => one.kind === kind && isReady(one));
      const spent = sumMinutes(assigned.filter((one) => one.kind === kind));
      return task ? { task, finishTime: (spent + task.durationMinutes) / share } : [];
    })
    .sort((a, b) => a.finishTime - b.finishTime);
  // Filling the gap with a shorter task would let short tasks crowd out long ones.
  return next && canFit(next.task) ? next.task : undefined;
}

/** Each mock interview is dated from the one before it, so skipping one never leaves two to catch up on. */
function scheduleInterviews(input: StudyScheduleInput, dates: readonly string[]): CompletedStudyTask[] {
  const { startedOn, interviewDate, completedTasks } = input;
  const length = countDaysBetween(startedOn, interviewDate);
  const bookings = input.bookings.filter(({ day }) => dates.includes(day));
  const scheduled: CompletedStudyTask[] = [];
  const findFreeDay = (target: string, after = '') => {
    const taken = [...scheduled, ...bookings, ...completedTasks.filter(isInterview)].map(({ day }) => day);
    const free = dates.filter((day) => day > after && input.getDayWeight(day) > 0 && !taken.includes(day));
    return free.findLast((day) => day <= target) ?? free[0];
  };

  const pastMockDays = completedTasks.filter(({ kind }) => kind === 'mock').map(({ day }) => day);
  let previous = pastMockDays.sort().at(-1);
  while (true) {
    const interval = getDaysBetweenMocks(input, previous ?? startedOn);
    const target = previous
      ? addDays(previous, interval)
      : addDays(startedOn, Math.min(DAYS_BEFORE_FIRST_MOCK, Math.floor(length / 2)));
    const isBooked = bookings[0] !== undefined && bookings[0].day < addDays(target, interval);
    const booking = isBooked ? bookings.shift() : undefined;
    const day = booking?.day ?? (target < interviewDate ? findFreeDay(target, previous) : undefined);
    if (day === undefined) break;
    scheduled.push({ ...input.getMock(scheduled.length), day, ...booking });
    previous = day;
  }

  const day = findFreeDay(addDays(startedOn, Math.floor(length * BEHAVIORAL_ROUND_POSITION)));
  if (day && !completedTasks.some(({ kind }) => kind === 'behavioral'))
    scheduled.push({ ...input.behavioralRound, day });
  return scheduled;
}

export const isInterview = ({ kind }: StudyTask): boolean => kind === 'mock' || kind === 'behavioral';

/** Mock interviews are half as frequent while the interview is more than eight weeks away. */
function getDaysBetweenMocks({ hoursPerWeek, interviewDate }: StudyScheduleInput, day: string): number {
  const days = hoursPerWeek >= 10 ? 4 : hoursPerWeek >= 4 ? 7 : 14;
  return countDaysBetween(day, interviewDate) > 8 * 7 ? 2 * days : days;
}
