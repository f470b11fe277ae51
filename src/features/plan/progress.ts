import { getWorkspaceScope } from '../../infra/db/index.ts';
import { practicePreferences } from '../practice/index.ts';
import type { ProgressOverview, UnitProgress } from './api.ts';
import { createPlanCutter } from './cut.ts';
import { measureMarks } from './marks.ts';
import { findCurrentUnit } from './next-task.ts';
import { loadStudyState, type StudyState } from './plan.ts';
import type { PlanContext } from './services.ts';

/**
 * A plan's figure is taken as of the learner's last finished task or change of plan. As of today, it would rise whenever a
 * missed day dropped a task. The measure depends only on the date, so finishing a task never switches it.
 */
function measureProgress({
  units,
  list,
  history,
}: StudyState): Pick<ProgressOverview, 'percent' | 'caption'> {
  const { interviewDate = '' } = history.learner;
  const { goal } = practicePreferences.of(history.learner);
  const day = [goal?.startedOn ?? '', goal?.changedOn ?? '', ...list.completedTasks.map((task) => task.day)]
    .filter((one) => one < interviewDate)
    .sort()
    .at(-1);
  return goal && day && history.today <= interviewDate
    ? {
        percent: createPlanCutter({ ...goal, interviewDate }, list, history).measure(day),
        caption: 'of your plan',
      }
    : { percent: measureMarks(units), caption: `of the ${units.length} units` };
}

export function describeUnits(state: StudyState): UnitProgress[] {
  const current = findCurrentUnit(state);
  return state.units.map(({ id, number, title, marks }) => ({
    id,
    number,
    title,
    isCurrent: id === current.id,
    marks: marks.map(({ kind, label, share }) => ({ kind, label, share })),
  }));
}

export async function loadProgress(context: PlanContext) {
  const { learning, learner, channelRef, now } = context;
  const workspace = await context.store.answers.findCreditedWorkspace(learner.id, channelRef);
  const [state, memory] = await Promise.all([
    loadStudyState(context),
    learning.getProgress(learner, getWorkspaceScope(workspace), now()),
  ]);
  const overview: ProgressOverview = {
    ...measureProgress(state),
    units: describeUnits(state),
    topics: memory.topics.map(({ topic, seenCount, questionCount }) => ({
      id: topic.id,
      name: topic.title,
      seen: seenCount,
      total: questionCount,
    })),
    due: state.plan?.dueCount ?? (await learning.countDueReviews(learner, now())),
    hasMissedQuestions: memory.weakestQuestions.length > 0,
    hasPracticedToday: memory.lastPracticedOn === state.history.today,
    streak: { length: memory.streak.lengthDays, freezes: memory.streak.remainingFreezes },
    points: memory.points,
  };
  return { state, memory, overview };
}
