/** Saves what later visits must not recompute: today's list, the rest days and the last week's repeats. */

import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import type { Learner } from '../../../infra/db/index.ts';
import type { PreferenceChange } from '../../../infra/db/preferences.ts';
import { countDaysBetween } from '../../../lib/time/index.ts';
import { interviewPreferences } from '../../interview/index.ts';
import { streakPreferences } from '../../leaderboard/index.ts';
import { recordPractice } from '../../practice/index.ts';
import { findActiveGoal } from '../rules/goal.ts';
import type { StudyPlan, StudyState } from '../rules/plan.ts';
import { planPreferences } from '../rules/preferences.ts';
import { getTaskKey } from '../rules/task.ts';
import type { PlanContext, StudyContext } from '../services.ts';
import { loadStudyState } from '../views/state.ts';

/** Loads the learner's state and saves the plan's new choices, so that results change only later days. */
export async function updateStudyState(context: StudyContext): Promise<StudyState> {
  const { store, learner } = context;
  const state = await loadStudyState(context);
  const { repeats } = interviewPreferences.of(state.history.learner);
  const changes = [
    // Even an empty choice is saved, so that later results can't change that week's tasks.
    ...(repeats === interviewPreferences.of(learner).repeats
      ? []
      : [interviewPreferences.change({ repeats })]),
    ...(state.plan ? listDayChanges(state.plan, learner) : []),
  ];
  if (changes.length > 0) await store.learners.updatePreferences(learner.id, ...changes);
  return state;
}

/** Like `updateStudyState`, but it reads nothing for a learner who has no plan. */
export const updateStudyPlan = async (context: StudyContext): Promise<StudyPlan | undefined> =>
  findActiveGoal(context.learner, context.now()) && (await updateStudyState(context)).plan;

/** A day's list is saved once. Only future rest days are replaced, so a change of plan neither repairs nor breaks a streak. */
function listDayChanges({ days: [first, ...later], today }: StudyPlan, learner: Learner): PreferenceChange[] {
  const { dayPlan } = planPreferences.of(learner);
  const { planRestDays: savedDays = [] } = streakPreferences.of(learner);
  // A booking is left out, because it is saved by itself and can be canceled.
  const keys = first?.tasks.filter(({ bookedAt }) => bookedAt === undefined).map(getTaskKey) ?? [];
  const planRestDays = [
    ...savedDays.filter((day) => day <= today),
    ...later.filter(({ tasks }) => tasks.length === 0).map(({ day }) => day),
  ];
  return [
    ...(dayPlan?.day !== today && keys.length > 0
      ? [planPreferences.change({ dayPlan: { day: today, keys } })]
      : []),
    ...(planRestDays.join() !== savedDays.join() ? [streakPreferences.change({ planRestDays })] : []),
  ];
}

/** Opening Weak spots on a plan's last day completes its last task, and keeps the streak like any other. */
export async function recordReread(context: PlanContext): Promise<void> {
  const { store, learner } = context;
  const now = context.now();
  const [goal, today] = [findActiveGoal(learner, now), getLearnerStudyDate(learner, now)];
  if (!goal || countDaysBetween(today, goal.interviewDate) > 1) return;
  await store.learners.updatePreferences(learner.id, planPreferences.change({ rereadOn: today }));
  await recordPractice(context, now);
}
