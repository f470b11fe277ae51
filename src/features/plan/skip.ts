import { uniqBy } from 'es-toolkit/array';
import { UserError } from '../../bot/command.ts';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import { practicePreferences } from '../practice/index.ts';
import { BEHAVIORAL_ROUND } from './behavioral-tasks.ts';
import { listRoundKeys } from './cut.ts';
import { createRereadTask } from './last-week.ts';
import { listSuggestions } from './next-task.ts';
import { loadStudyPlan, loadStudyState, type StudyState } from './plan.ts';
import { createFinalRound } from './problem-tasks.ts';
import { planPreferences } from './rules/preferences.ts';
import type { PlanContext } from './services.ts';
import { getTaskKey, isCompleted, type StudyTask } from './task.ts';

/**
 * Skips a task or brings it back, and fills today's list again. Doing either twice changes nothing.
 *
 * @returns The context with the updated learner.
 * @throws UserError if the task to skip is not one of the learner's open tasks, or is booked.
 */
export async function setTaskSkipped(
  key: string,
  isSkipped: boolean,
  context: PlanContext,
): Promise<PlanContext> {
  const { learner } = context;
  const tasks = isSkipped ? listSkippableTasks(await loadStudyState(context)) : [];
  const task = tasks.find((one) => getTaskKey(one) === key);
  if (task?.bookedAt !== undefined)
    throw new UserError(
      'That interview is booked. Cancel it on its card first, or press *I can’t attend* on its reminder.',
    );
  if (isSkipped === (planPreferences.of(learner).skippedTasks ?? []).includes(key)) return context;
  if (isSkipped && !task)
    throw new UserError(
      'That task is no longer in your plan. Open the plan again to see your current tasks.',
    );
  return saveSkips([key], isSkipped, context);
}

/** Like `setTaskSkipped`, but a task that has been finished since it was offered needs no skipping, and is no error. */
export async function passOverTask(key: string, context: PlanContext): Promise<PlanContext> {
  const isOpen = listSuggestions(await loadStudyState(context)).some((task) => getTaskKey(task) === key);
  return isOpen ? saveSkips([key], true, context) : context;
}

/**
 * Skips the lessons and readings of a learner who has passed the knowledge exam, so that more problems fit. For anyone
 * else, it changes nothing.
 */
export async function tradeBasics(context: PlanContext): Promise<PlanContext> {
  const tasks = (await loadStudyPlan(context))?.tradableTasks ?? [];
  return tasks.length === 0 ? context : saveSkips(tasks.map(getTaskKey), true, context);
}

async function saveSkips(
  keys: readonly string[],
  areSkipped: boolean,
  context: PlanContext,
): Promise<PlanContext> {
  const { store, learner, now } = context;
  const updated = await store.transaction(async () => {
    // This write locks the learner, so two skips at once can't overwrite each other.
    await store.learners.updatePreferences(learner.id, planPreferences.change({ dayPlan: null }));
    const locked = await store.learners.get(learner.id);
    const { skippedTasks = [] } = planPreferences.of(locked);
    const { goal } = practicePreferences.of(locked);
    await store.learners.updatePreferences(
      learner.id,
      planPreferences.change({
        skippedTasks: [...skippedTasks.filter((key) => !keys.includes(key)), ...(areSkipped ? keys : [])],
      }),
      practicePreferences.change({
        goal: goal && { ...goal, changedOn: getLearnerStudyDate(learner, now()) },
      }),
    );
    return store.learners.get(learner.id);
  });
  return { ...context, learner: updated ?? learner };
}

function listSkippableTasks(state: StudyState): StudyTask[] {
  const goal = state.plan?.goal;
  const planned = goal
    ? [
        ...listRoundKeys(goal).map((key, index) => ({
          ...BEHAVIORAL_ROUND,
          key,
          title: `Behavioral round ${index + 1}`,
        })),
        createFinalRound(goal.interviewDate, goal.level),
        createRereadTask(goal),
        ...state.list.repeats.filter((task) => !isCompleted(task)),
      ]
    : [];
  return uniqBy(
    [...listSuggestions(state), ...planned, ...state.list.tasks.filter((task) => !isCompleted(task))],
    getTaskKey,
  );
}

export const listSkippedTasks = (state: StudyState): StudyTask[] =>
  listSkippableTasks(state).filter((task) => state.history.skippedKeys.has(getTaskKey(task)));
