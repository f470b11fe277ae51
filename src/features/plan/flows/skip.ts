/** Takes tasks off a learner's list, and brings them back. */

import { UserError } from '../../../bot/command.ts';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { practicePreferences } from '../../practice/index.ts';
import { listSkippableTasks, listSuggestions } from '../rules/next-task.ts';
import { planPreferences } from '../rules/preferences.ts';
import { getTaskKey } from '../rules/task.ts';
import type { PlanContext } from '../services.ts';
import { updateStudyPlan, updateStudyState } from './plan.ts';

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
  const tasks = isSkipped ? listSkippableTasks(await updateStudyState(context)) : [];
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
  const isOpen = listSuggestions(await updateStudyState(context)).some((task) => getTaskKey(task) === key);
  return isOpen ? saveSkips([key], true, context) : context;
}

/**
 * Skips the lessons and readings of a learner who has passed the knowledge exam, so that more problems fit. For anyone
 * else, it changes nothing.
 */
export async function tradeBasics(context: PlanContext): Promise<PlanContext> {
  const tasks = (await updateStudyPlan(context))?.tradableTasks ?? [];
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
