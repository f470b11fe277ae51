/** Reads, once each, the records from which the marks, the plan and progress are derived. */

import { memoize } from 'es-toolkit/function';
import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { findFlawedDesign } from '../../../content/problems/judged-targets.ts';
import { isGeneratedQuestionId } from '../../../content/questions/generated.ts';
import { PREDICTION_SLOT } from '../../../content/syllabus.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { createLessonFinder, listReadPages } from '../../course/index.ts';
import { hasPassedKnowledgeExam } from '../../exam/index.ts';
import { getTargetLevel } from '../../interview/index.ts';
import { type Exposure, loadExposure } from '../../season/index.ts';
import type { StudyHistory } from '../rules/history.ts';
import { planPreferences } from '../rules/preferences.ts';
import type { StudyViewContext } from '../services.ts';

const MAX_BEHAVIORAL_ROUNDS = 200;
const MAX_REJECTED_DESIGNS = 100;

export async function loadStudyHistory(context: StudyViewContext): Promise<StudyHistory> {
  const { store, learning, scenarios, learner, channelRef } = context;
  const { id } = learner;
  const now = context.now();
  const workspace = channelRef && (await store.answers.findCreditedWorkspace(id, channelRef));
  const [
    exposure,
    pageViews,
    answers,
    hiddenQuestionIds,
    acceptedDesigns,
    unacceptedDesigns,
    viewedAnswerIds,
    exerciseAttempts,
    attendance,
    behavioralRounds,
    savedStories,
    puzzlePlays,
    sketches,
    exams,
  ] = await Promise.all([
    loadExposure({ learner, scope: workspace && getWorkspaceScope(workspace) }, context, now),
    store.pageViews.listByLearner(id),
    store.answers.listSummaries(id),
    store.questionReports.listSetAside(id),
    store.designSubmissions.listAccepted(id),
    store.designSubmissions.listUnaccepted(id, 0, MAX_REJECTED_DESIGNS),
    store.designSubmissions.listViewedProblems(id),
    store.exerciseAttempts.listByLearner(id),
    store.attendance.listByLearner(id),
    store.behavioralRounds.listByLearner(id, MAX_BEHAVIORAL_ROUNDS),
    store.savedStories.listByLearner(id),
    store.puzzlePlays.list(id),
    store.sketches.listByLearner(id),
    store.exams.listByLearner(id),
  ]);
  const finishedPuzzles = puzzlePlays
    .flatMap(({ puzzle, finishedAt }) => (finishedAt === null ? [] : { id: puzzle, at: finishedAt }))
    .sort((a, b) => a.at - b.at);
  const logs = {
    acceptedDesigns,
    // The bug in a colleague's unchanged design is not the learner's.
    unacceptedDesigns: unacceptedDesigns.filter(
      (design) => design.text.trim() !== findFlawedDesign(design)?.trim(),
    ),
    exerciseAttempts,
    interviews: attendance.filter(({ countedAs }) => countedAs),
    storyRounds: attendance.filter(({ hasStories }) => hasStories),
    behavioralRounds,
    savedStories,
    finishedPuzzles,
    sketches,
  };
  const readPages = listReadPages(pageViews, answers, context);
  const firstReadings = indexEarliest(readPages, ({ lesson, page }) => `${lesson}#${page}`);
  const firstAnswers = indexEarliest(answers, ({ question }) => question);
  const findLesson = createLessonFinder(context);
  const toDay = memoize((at: number) => getLearnerStudyDate(learner, at));
  return {
    ...logs,
    learning,
    scenarios,
    learner,
    level: getTargetLevel(learner),
    skippedKeys: new Set(planPreferences.of(learner).skippedTasks),
    now,
    today: toDay(now),
    toDay,
    exposure,
    predictionPost: await findPredictionPost(exposure, context),
    isSeasonElsewhere:
      channelRef !== undefined &&
      !channelRef.isDirect &&
      exposure.season?.scope !== getWorkspaceScope(channelRef),
    seenProblems: await exposure.listSeenProblems(),
    answers,
    firstAnswers,
    unlistedAnswers: Map.groupBy(firstAnswers.values(), ({ question }) =>
      isGeneratedQuestionId(question) || context.learning.isRetiredQuestion(question)
        ? findLesson(question)
        : undefined,
    ),
    readPages,
    findReadingTime: (lessonId: string, pageId: string) => firstReadings.get(`${lessonId}#${pageId}`)?.at,
    hiddenQuestionIds,
    viewedAnswerIds,
    puzzlePlays,
    hasPassedExam: hasPassedKnowledgeExam(exams),
    lastActiveAt: Math.max(
      answers.at(-1)?.at ?? 0,
      ...exams.map(({ endedAt }) => endedAt ?? 0),
      ...[pageViews, ...Object.values(logs)].flatMap((log) => log.map(({ at }) => at)),
    ),
  };
}

async function findPredictionPost({ season }: Exposure, { store }: StudyViewContext) {
  return season?.lastPostedOn && season.nextSlot === PREDICTION_SLOT + 1
    ? store.dailyPosts.findByDay(season.schedule, season.lastPostedOn)
    : undefined;
}

function indexEarliest<Row extends { readonly at: number }>(
  rows: readonly Row[],
  getKey: (row: Row) => string,
): Map<string, Row> {
  const earliest = new Map<string, Row>();
  for (const row of rows) {
    const key = getKey(row);
    if (row.at < (earliest.get(key)?.at ?? Infinity)) earliest.set(key, row);
  }
  return earliest;
}
