/** Describes the plan and a unit's card for the web app. */

import { stripMarkdown } from '@quorum/util';
import { chunk } from 'es-toolkit/array';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import { formatDay } from '../../../lib/time/format.ts';
import { addDays, countDaysBetween } from '../../../lib/time/index.ts';
import { describeReminder } from '../../daily/index.ts';
import { getTargetLevel, LEVEL_NAMES } from '../../interview/index.ts';
import { countDaysUntil } from '../../practice/index.ts';
import type { PlanOverview, PlanTask, UnitCard, WholePlan } from '../api.ts';
import { DEFAULT_GOAL, HOURS_PER_WEEK } from '../rules/goal.ts';
import { findCurrentUnit } from '../rules/next-task.ts';
import type { StudyPlan, StudyState } from '../rules/plan.ts';
import { getTaskKey, isCompleted, type StudyTask } from '../rules/task.ts';
import type { PlanViewContext } from '../services.ts';
import { buildCard } from './card.ts';
import {
  describeChanges,
  describeGoal,
  describeTimeBudget,
  describeTrade,
  WELCOME_BACK_TEXT,
} from './plan.ts';

const SUGGESTED_PLAN_DAYS = 28;

export async function loadPlanOverview(
  plan: StudyPlan | undefined,
  context: PlanViewContext,
): Promise<PlanOverview> {
  const { learner } = context;
  const now = context.now();
  const reminder = await context.store.schedules.findByOwner(learner.id, 'reminder');
  const { interviewDate, level, hoursPerWeek } = plan?.goal ?? {
    ...DEFAULT_GOAL,
    level: getTargetLevel(learner),
    interviewDate: addDays(getLearnerStudyDate(learner, now), SUGGESTED_PLAN_DAYS),
  };
  return {
    plan: plan && {
      daysLeft: countDaysUntil(learner, interviewDate, now),
      completed: plan.completedToday.map(describeTask),
      open: plan.openToday.map(describeTask),
      description: describeGoal(plan.goal),
      welcome: plan.absence && WELCOME_BACK_TEXT,
      tradeOffer: describeTrade(plan),
      note: describeChanges(plan).map(stripMarkdown).join(' ') || undefined,
    },
    isInterviewToday: learner.interviewDate === getLearnerStudyDate(learner, now),
    reminder: reminder?.nextDueAt === undefined ? undefined : describeReminder(reminder, learner, now),
    goal: { interviewDate, level, hoursPerWeek },
    levels: INTERVIEW_LEVELS.map((one) => ({ level: one, name: LEVEL_NAMES[one] })),
    hoursRange: HOURS_PER_WEEK,
  };
}

export function describeWholePlan(plan: StudyPlan | undefined): WholePlan {
  if (!plan) return { weeks: [] };
  const { today, goal, completedTasks, completedToday, openToday } = plan;
  const pastDays = Array.from({ length: countDaysBetween(goal.startedOn, today) }, (_, offset) => ({
    day: addDays(goal.startedOn, offset),
    tasks: [],
  }));
  const days = [...pastDays, ...plan.days].map(({ day, tasks }) => {
    const isToday = day === today;
    return {
      label: formatDay(day),
      isToday,
      completed: (isToday ? completedToday : completedTasks.filter((task) => task.day === day)).map(
        describeTask,
      ),
      open: (isToday ? openToday : tasks).map(describeTask),
    };
  });
  return { weeks: chunk(days, 7), footnote: stripMarkdown(describeTimeBudget(plan)) };
}

export function describeUnitCard(state: StudyState, unitId: string | undefined): UnitCard {
  const { unit, extras, seasonNote, next } = buildCard(state, unitId);
  return {
    id: unit.id,
    number: unit.number,
    title: unit.title,
    isCurrent: unit === findCurrentUnit(state),
    marks: unit.marks.map(({ task, isWaiting, ...mark }) => ({
      ...mark,
      path: isWaiting ? undefined : task.path,
    })),
    extras: extras.map((task) => ({ label: task.title, path: task.path, isDone: isCompleted(task) })),
    seasonNote,
    next: next && describeTask(next),
  };
}

export function describeTask(task: StudyTask): PlanTask {
  const { kind, unitId, title, durationMinutes, path, note, label, bookedAt } = task;
  return {
    kind,
    key: getTaskKey(task),
    unitId,
    title,
    minutes: durationMinutes,
    path,
    note,
    label,
    bookedAt,
  };
}
