/** The one measure of progress, which `/progress`, its MCP tool and the web app all show. */
import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { sortBy } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { getWorkspaceScope } from '../../infra/db/index.ts';
import { buildStoryInventory } from '../interview/index.ts';
import type { LearnerProgress } from '../practice/index.ts';
import type { ProgressOverview, UnitProgress } from './api.ts';
import { profileBugs } from './bugs.ts';
import { createPlanCutter } from './cut.ts';
import type { StudyHistory } from './history.ts';
import { measureMarks } from './marks.ts';
import { findCurrentUnit } from './next-task.ts';
import { loadStudyState, type StudyState } from './plan.ts';
import type { PlanContext } from './services.ts';

/** A topic is weak if the learner would recall less than this share of what they were asked about it. */
const WEAK_RECALL = 0.7;
const MAX_WEAKNESSES = 3;

/**
 * A plan's figure is taken as of the learner's last finished task or change of plan. As of today, it would rise whenever a
 * missed day dropped a task. The measure depends only on the date, so finishing a task never switches it.
 */
function measureProgress({
  units,
  list,
  history,
}: StudyState): Pick<ProgressOverview, 'percent' | 'caption'> {
  const { interviewDate = '', preferences: { goal } = {} } = history.learner;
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
    details: listDetails(memory, state.history),
    topics: memory.topics.map(({ topic, seenCount, questionCount }) => ({
      id: topic.id,
      name: topic.title,
      seen: seenCount,
      total: questionCount,
    })),
    due: state.plan?.dueCount ?? (await learning.countDueReviews(learner, now())),
    hasWeakSpots: memory.weakestQuestions.length > 0,
    hasPracticedToday: memory.lastPracticedOn === state.history.today,
    streak: { length: memory.streak.lengthDays, freezes: memory.streak.remainingFreezes },
    points: memory.points,
  };
  return { state, memory, overview };
}

function listDetails(
  { topics, seenCount }: LearnerProgress,
  history: StudyHistory,
): ProgressOverview['details'] {
  const weakTopics = sortBy(
    // The count is rounded as it is shown, or a topic could be weak at "1 of 1".
    topics.filter((one) => Math.round(one.recalledCount) < WEAK_RECALL * one.seenCount),
    [(one) => one.recalledCount - one.seenCount],
  ).slice(0, MAX_WEAKNESSES);
  const bugs = profileBugs(history)
    .filter((bug) => bug.writtenCount > 0 || bug.spottedCount < bug.playedCount)
    .slice(0, MAX_WEAKNESSES);
  const principles = buildStoryInventory(history.savedStories, history.behavioralRounds).covered;
  const recalledCount = Math.round(sumBy(topics, (one) => one.recalledCount));
  return [
    seenCount > 0 && {
      title: 'Memory',
      text: `You would remember about ${recalledCount} of the ${formatCountWithNoun(seenCount, 'question')} that you were asked.`,
      path: '/quiz?mode=review',
    },
    weakTopics.length > 0 && {
      title: 'Weak topics',
      text: `${joinWithAnd(weakTopics.map((one) => `${one.topic.title} (${Math.round(one.recalledCount)} of ${one.seenCount})`))}.`,
      path: '/quiz?mode=weak',
    },
    bugs.length > 0 && {
      title: 'Bugs to watch for',
      text: `${joinWithAnd(bugs.map(({ name }) => name))}.`,
      path: bugs[0]?.path,
    },
    principles.length > 0 && {
      title: 'Stories',
      text: `You have one for ${formatCountWithNoun(principles.length, 'Leadership Principle')}: ${principles.join(' · ')}.`,
      path: '/stories',
    },
  ].filter((detail) => detail !== false);
}
