/** What a plan's last week brings back: the weakest problems, and then Weak spots. */

import { interviewPreferences, type ProblemResult } from '../../interview/index.ts';
import { progressActions } from '../actions.ts';
import { type ActiveGoal, findActiveGoal, isInLastWeek } from './goal.ts';
import type { StudyHistory } from './history.ts';
import type { StudyTask } from './task.ts';
import { getProblemTitle, trackProblem } from './tasks/problems.ts';

const MAX_REPEATS = 2;

/** A problem is weak if at least a third of its assessed points are still missed. */
export const isWeak = ({ missed, assessedCount }: ProblemResult): boolean =>
  3 * missed.length >= assessedCount;

/** The repeats are chosen on the first request in the last week of a plan that is longer than a week. */
export function needsRepeats({ learner, today, now }: StudyHistory): boolean {
  const goal = findActiveGoal(learner, now);
  if (!goal || interviewPreferences.of(learner).repeats) return false;
  return isInLastWeek(today, goal.interviewDate) && !isInLastWeek(goal.startedOn, goal.interviewDate);
}

/**
 * Chooses the problems to sketch again.
 *
 * @param results The learner's problems, weakest first.
 * @returns The history, whose learner has the choice.
 */
export function chooseRepeats(history: StudyHistory, results: readonly ProblemResult[]): StudyHistory {
  const problemIds = results
    .filter(isWeak)
    .slice(0, MAX_REPEATS)
    .map(({ problem }) => problem.id);
  const repeats = { chosenAt: history.now, problemIds };
  return { ...history, learner: interviewPreferences.apply(history.learner, { repeats }) };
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
