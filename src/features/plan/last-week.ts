/** What a plan's last week brings back: the weakest problems, and then Weak spots. */

import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import { countDaysBetween } from '../../lib/time/index.ts';
import { interviewPreferences, loadProblemResults, type ProblemResult } from '../interview/index.ts';
import { recordPractice } from '../practice/index.ts';
import { progressActions } from './actions.ts';
import { type ActiveGoal, findActiveGoal, isInLastWeek } from './goal.ts';
import type { StudyHistory, StudyRequest } from './history.ts';
import { getProblemTitle, trackProblem } from './problem-tasks.ts';
import { planPreferences } from './rules/preferences.ts';
import type { PlanContext } from './services.ts';
import type { StudyTask } from './task.ts';

const MAX_REPEATS = 2;

/** A problem is weak if at least a third of its assessed points are still missed. */
export const isWeak = ({ missed, assessedCount }: ProblemResult): boolean =>
  3 * missed.length >= assessedCount;

/**
 * Chooses the problems to sketch again, on the first request in the last week of a plan that is longer than a week. The
 * choice is saved even if it is empty, so that later results can't change that week's tasks.
 *
 * @returns The history, whose learner has the choice.
 */
export async function chooseRepeats(history: StudyHistory, { store }: StudyRequest): Promise<StudyHistory> {
  const { learner, today, now } = history;
  const goal = findActiveGoal(learner, now);
  const isLastWeek = (day: string) => goal && isInLastWeek(day, goal.interviewDate);
  if (!goal || interviewPreferences.of(learner).repeats || !isLastWeek(today) || isLastWeek(goal.startedOn))
    return history;
  const problemIds = (await loadProblemResults(history, store))
    .filter(isWeak)
    .slice(0, MAX_REPEATS)
    .map(({ problem }) => problem.id);
  const repeats = { chosenAt: now, problemIds };
  await store.learners.updatePreferences(learner.id, interviewPreferences.change({ repeats }));
  return { ...history, learner: interviewPreferences.apply(learner, { repeats }) };
}

/** A repeat is done once its points have been ticked again, however many the learner had. */
export function trackRepeats(history: StudyHistory): StudyTask[] {
  const { chosenAt = 0, problemIds = [] } = interviewPreferences.of(history.learner).repeats ?? {};
  return problemIds.map((id) => {
    const sketch = history.sketches.find(({ problem }) => problem === id);
    return {
      ...trackProblem(id, history),
      key: `repeat_${history.toDay(chosenAt)}_${id}`,
      title: `Sketch again: ${getProblemTitle(id)}`,
      note: 'This is one of your weakest problems. Improve on your last design, and then tick the points that you had this time.',
      completedAt: [sketch?.at, sketch?.retickedAt].find((at) => at && at >= chosenAt) ?? undefined,
    };
  });
}

export const createRereadTask = ({ interviewDate }: ActiveGoal): StudyTask => ({
  kind: 'reread',
  id: interviewDate,
  title: 'Reread Weak spots',
  durationMinutes: 10,
  actionId: progressActions.weak.id(),
  path: '/weak-spots',
  note: 'It has your advice, the points that you still miss and your own notes.',
});

/** Opening Weak spots on a plan's last day completes its last task, and keeps the streak like any other. */
export async function recordReread(context: PlanContext): Promise<void> {
  const { store, learner } = context;
  const now = context.now();
  const [goal, today] = [findActiveGoal(learner, now), getLearnerStudyDate(learner, now)];
  if (!goal || countDaysBetween(today, goal.interviewDate) > 1) return;
  await store.learners.updatePreferences(learner.id, planPreferences.change({ rereadOn: today }));
  await recordPractice(context, now);
}
