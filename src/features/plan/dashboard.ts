/** Describes the plan and the learner's recent results for the web app's dashboard. */

import { stripMarkdown } from '@quorum/util';
import { chunk } from 'es-toolkit/array';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import { getProblemCatalog, INTERVIEW_LEVELS } from '../../content/problems/index.ts';
import { listExerciseMetadata } from '../../grader/library.ts';
import { addDays, countDaysBetween } from '../../lib/time/index.ts';
import { describeReminder } from '../daily/index.ts';
import { listExamScores } from '../exam/index.ts';
import { isCompletedInterview, LEVEL_NAMES } from '../interview/index.ts';
import { countDaysUntil } from '../practice/index.ts';
import type { PlanOverview, PlanTask, RecentScore, WholePlan } from './api.ts';
import { DEFAULT_GOAL, HOURS_PER_WEEK } from './goal.ts';
import { loadStudyPlan } from './plan.ts';
import type { StudyTask } from './schedule.ts';
import type { PlanContext, PlanSources } from './services.ts';
import { describeChanges, describeGoal, describeTimeBudget, formatDay, warnsOfShortfalls } from './views.ts';

const SUGGESTED_PLAN_DAYS = 28;
const MAX_SCORES = 7;
/** Frequent quizzes must not push the rarer kinds of result off the list. */
const MAX_SCORES_PER_KIND = 3;
/** This many answers cover the latest sessions even if each is as long as a review can be. */
const ANSWER_HISTORY_LENGTH = 100 * MAX_SCORES_PER_KIND;

export async function loadPlanOverview(context: PlanContext): Promise<PlanOverview> {
  const { learner } = context;
  const now = context.now();
  const plan = await loadStudyPlan(learner, context, now);
  const reminder = await context.store.schedules.findByOwner(learner.id, 'reminder');
  const { interviewDate, level, hoursPerWeek } = plan?.goal ?? {
    ...DEFAULT_GOAL,
    interviewDate: addDays(getLearnerStudyDate(learner, now), SUGGESTED_PLAN_DAYS),
  };
  return {
    plan: plan && {
      daysLeft: countDaysUntil(learner, interviewDate, now),
      completed: plan.completedToday.map(describeTask),
      open: plan.openToday.map(describeTask),
      description: describeGoal(plan.goal),
      note: describeChanges(plan).map(stripMarkdown).join(' ') || undefined,
    },
    isInterviewToday: learner.interviewDate === getLearnerStudyDate(learner, now),
    reminder: reminder?.nextDueAt === undefined ? undefined : describeReminder(reminder, learner, now),
    goal: { interviewDate, level, hoursPerWeek },
    levels: INTERVIEW_LEVELS.map((one) => ({ level: one, name: LEVEL_NAMES[one] })),
    hoursRange: HOURS_PER_WEEK,
  };
}

export async function loadWholePlan(
  context: PlanSources & Pick<PlanContext, 'learner' | 'now'>,
): Promise<WholePlan> {
  const plan = await loadStudyPlan(context.learner, context, context.now());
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
  // The same page shows the overview's note, which must not be repeated.
  const budget = describeTimeBudget(plan, { omitReadiness: warnsOfShortfalls(plan) });
  return { weeks: chunk(days, 7), footnote: stripMarkdown(budget) };
}

const describeTask = ({ kind, title, durationMinutes, path, note, bookedAt }: StudyTask): PlanTask => ({
  kind,
  title,
  minutes: durationMinutes,
  path,
  note,
  bookedAt,
});

export async function listRecentScores(context: PlanContext): Promise<RecentScore[]> {
  const listers = [listQuizScores, listCompletedInterviews, listExerciseScores, listExamResults];
  const byKind = await Promise.all(listers.map((list) => list(context)));
  const takeNewest = (scores: readonly RecentScore[], count: number) =>
    scores.toSorted((a, b) => b.at - a.at).slice(0, count);
  return takeNewest(
    byKind.flatMap((scores) => takeNewest(scores, MAX_SCORES_PER_KIND)),
    MAX_SCORES,
  );
}

async function listQuizScores({ store, learner, learning }: PlanContext): Promise<RecentScore[]> {
  const answers = (await store.answers.listByLearner(learner.id, ANSWER_HISTORY_LENGTH)).filter(
    ({ session, mode, undoneAt }) => session !== undefined && mode !== 'daily' && undoneAt === undefined,
  );
  return [...new Set(answers.map(({ session }) => session))].map((sessionId) => {
    const own = answers.filter(({ session }) => session === sessionId);
    const topic = learning.bank.topics.find(({ id }) => own.every((answer) => answer.topic === id));
    return {
      kind: 'quiz',
      title: own[0]?.mode === 'review' ? 'Review' : `Quiz: ${topic?.title ?? 'mixed topics'}`,
      result: `${own.filter(({ score }) => score >= 1).length} of ${own.length}`,
      at: Math.max(...own.map(({ at }) => at)),
      path: `/quiz?session=${sessionId}`,
    };
  });
}

async function listCompletedInterviews({ store, learner }: PlanContext): Promise<RecentScore[]> {
  const interviews = await store.interviews.listByLearner(learner.id, 2 * MAX_SCORES_PER_KIND);
  return interviews.filter(isCompletedInterview).map(({ id, state, at }) => ({
    kind: 'interview',
    title: `Interview: ${getProblemCatalog().find(state.problem)?.title ?? state.problem}`,
    result: 'Completed',
    at,
    path: `/interviews/${id}`,
  }));
}

/** Each exercise appears once, with its latest pass or else its latest attempt. A later failure never hides a pass. */
async function listExerciseScores({ store, learner }: PlanContext): Promise<RecentScore[]> {
  const attempts = await store.exerciseAttempts.listByLearner(learner.id);
  return listExerciseMetadata().flatMap(({ id, title }): RecentScore[] => {
    const own = attempts.filter(({ exercise }) => exercise === id);
    const latest = own.findLast(({ verdict }) => verdict === 'pass') ?? own.at(-1);
    if (!latest) return [];
    const passed = latest.verdict === 'pass';
    const result = `${passed ? 'Passed' : 'Not passed'}${latest.isGradedLocally ? ' locally' : ''}`;
    return [
      {
        kind: 'exercise',
        title: `Exercise: ${title}`,
        result,
        passed,
        at: latest.at,
        path: `/exercises/${id}`,
      },
    ];
  });
}

async function listExamResults({ store, learner }: PlanContext): Promise<RecentScore[]> {
  return listExamScores(await store.exams.listByLearner(learner.id)).map(({ at, score, passed }) => ({
    kind: 'exam',
    title: 'Knowledge exam',
    result: `${score}, ${passed ? 'passed' : 'not passed'}`,
    passed,
    at,
    path: '/exam',
  }));
}
