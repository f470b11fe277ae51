/** Works out how far a learner is with lessons, a unit's reading and quiz, and exercises, from other features' records. */
import { findBug } from '@quorum/judge/bugs';
import { formatCountWithNoun } from '@quorum/util';
import { sortBy, uniqBy } from 'es-toolkit/array';
import { crossFeatureActions } from '../../bot/links.ts';
import { getProblemCatalog } from '../../content/problems/index.ts';
import type { Unit } from '../../content/syllabus.ts';
import { listExerciseMetadata } from '../../grader/library.ts';
import {
  buildReadLessonActionId,
  buildReadUnitActionId,
  estimateReadingMinutes,
  getCurriculum,
  getQuestionLessons,
  getUnreadPages,
  type Lesson,
} from '../course/index.ts';
import { findDeepDive, isCardLearningOrRelearning } from '../practice/index.ts';
import { planActions } from './actions.ts';
import type { StudyHistory, StudyTaskContext } from './history.ts';
import type { PlanSources } from './services.ts';
import type { StudyTask } from './task.ts';

const MINUTES = { quiz: 5, simulation: 5, easyExercise: 45, exercise: 60, hardExercise: 90 };
export const QUIZ_LENGTH = 5;
/** This is fewer than a whole quiz, because a quiz that was started elsewhere may stray to related lessons. */
const ANSWERS_TO_COMPLETE_LESSON = 3;
/** Design interviews ask for no code, so an exercise gets a day only when there is time to spare. */
const EXERCISE_VALUE = 0.5;
/** An evening of rejected designs must not fill the next day with lessons. */
const MAX_MISTAKE_LESSONS = 2;

/** Lists a lesson's id once for each question, deep dive or exam question on it that the learner is missing. */
export function listMissedLessonIds(
  { cards, examAnswers }: Pick<StudyHistory, 'cards' | 'examAnswers'>,
  sources: PlanSources,
): string[] {
  const course = getCurriculum(sources);
  const findForQuestion = (id: string) => {
    const question = sources.learning.bank.get(id);
    return question && course.findLessonForQuestion(question);
  };
  const missedIds = cards.filter(isCardLearningOrRelearning).map(({ question }) => question);
  const links = missedIds
    .flatMap((id) => findDeepDive(id)?.points ?? [])
    .flatMap(({ learn }) => learn.slice(0, 1));
  const latestExamAnswers = uniqBy(sortBy(examAnswers, ['at']).reverse(), ({ lesson }) => lesson);
  return [
    ...missedIds.map(findForQuestion),
    ...links.map(({ kind, id }) =>
      kind === 'question' ? findForQuestion(id) : course.get(id.replace(/\/.*/, '')),
    ),
    ...latestExamAnswers.filter(({ isRight }) => !isRight).map(({ lesson }) => lesson),
  ].flatMap((lesson) => lesson?.id ?? []);
}

/** Lists the tasks that explain the bugs in the learner's recent designs. */
export const trackRemedies = (lessonTasks: readonly StudyTask[], context: StudyTaskContext): StudyTask[] =>
  listMistakes(context).flatMap((mistake) =>
    lessonTasks
      .filter(({ id }) => id === mistake.lesson.id)
      .flatMap((task) => trackMistake(mistake, task, context.history)),
  );

/** Lists the lessons behind the latest rejection of each problem. Tutorials are left out, because they explain their own. */
function listMistakes(context: StudyTaskContext) {
  const rejections = context.history.unacceptedDesigns.filter(
    ({ verdict }) => verdict.verdict === 'rejected',
  );
  const mistakes = uniqBy(rejections, ({ problem }) => problem).flatMap(
    ({ problem: problemId, verdict, at }) => {
      const problem = getProblemCatalog().find(problemId);
      const bug = findBug(verdict);
      const lesson = bug && getCurriculum(context).get(bug.lesson);
      if (!problem || !lesson) return [];
      const isFixed = context.history.acceptedDesigns.some(
        (design) => design.problem === problemId && design.at > at,
      );
      const note = `“${bug.sectionTitle}” explains the bug ${isFixed ? 'that you fixed ' : ''}in your design for ${problem.title}.`;
      return { lesson, pageId: bug.section, isFixed, at, note };
    },
  );
  return uniqBy(mistakes, ({ lesson }) => lesson).slice(0, MAX_MISTAKE_LESSONS);
}

/** The lesson comes next. If the learner had completed it before, and hasn't fixed the design, a quiz on it does. */
function trackMistake(
  { lesson, pageId, isFixed, at, note }: ReturnType<typeof listMistakes>[number],
  lessonTask: StudyTask,
  history: StudyHistory,
): StudyTask[] {
  if ((lessonTask.completedAt ?? Infinity) > at) {
    const page = lesson.pages.find(({ id }) => id === pageId);
    const isUnread = !history.pageViews.some((view) => view.lesson === lesson.id && view.page === pageId);
    const link = { actionId: buildReadLessonActionId(lesson, page), path: `/learn/${lesson.id}#${pageId}` };
    return [{ ...lessonTask, ...(isUnread && link), isRemedy: true, note }];
  }
  const answers = history.answers.filter(
    (answer) => answer.topic === lesson.topic.id && answer.at > at && answer.mode !== 'review',
  );
  const completedAt = answers.at(-ANSWERS_TO_COMPLETE_LESSON)?.at;
  if (isFixed && completedAt === undefined) return [];
  return [
    {
      kind: 'practice',
      id: lesson.id,
      title: `Refresher quiz: ${lesson.title}`,
      durationMinutes: MINUTES.quiz,
      actionId: planActions.quiz.id({ lessonId: lesson.id }),
      path: `/quiz?lesson=${lesson.id}`,
      note,
      isRemedy: true,
      completedAt,
    },
  ];
}

/** Lists the ids of a lesson's questions, easiest first, without those that the learner has hidden. */
export function listLessonQuestionIds(
  lesson: Lesson,
  hiddenIds: ReadonlySet<string>,
  sources: PlanSources,
): string[] {
  const lessons = getQuestionLessons(sources);
  return sources.learning.bank.questions
    .filter(({ id, topic }) => topic === lesson.topic.id && lessons.get(id) === lesson && !hiddenIds.has(id))
    .sort((a, b) => a.level - b.level)
    .map(({ id }) => id);
}

/** A lesson is completed by passing its quiz, or by reading it to the end and answering some of its questions. */
export function trackLesson(lesson: Lesson, context: StudyTaskContext): StudyTask {
  const { history, learning } = context;
  const readings = history.readPages.filter((reading) => reading.lesson === lesson.id);
  const unreadPages = getUnreadPages(lesson, readings);
  const questionIds = listLessonQuestionIds(lesson, history.hiddenQuestionIds, context);
  const cards = history.cards.filter(
    ({ question }) =>
      questionIds.includes(question) ||
      learning.generators.get(question)?.scenarioId === (lesson.scenario?.id ?? lesson.id),
  );
  const isRead = unreadPages.length === 0;
  const neededCount = Math.min(ANSWERS_TO_COMPLETE_LESSON, questionIds.length);
  const isDone = isRead && cards.length >= neededCount;
  // Only the first few first answers count, so that later quizzes and reviews don't complete the lesson again.
  const firstAnswerTimes = cards
    .map(({ reps, lastReview }) => (reps === 1 && lastReview) || 0)
    .sort((a, b) => a - b)
    .slice(0, neededCount);
  const completedAt = isDone ? Math.max(0, ...readings.map(({ at }) => at), ...firstAnswerTimes) : undefined;
  const pages = isDone ? getUnreadPages(lesson, []) : unreadPages;
  return {
    kind: 'lesson',
    id: lesson.id,
    title: `${isRead && !isDone ? 'Quiz' : 'Lesson'}: ${lesson.title}`,
    durationMinutes: estimateReadingMinutes(pages) + MINUTES.quiz,
    note: isRead
      ? undefined
      : `The time includes a ${MINUTES.quiz}-minute quiz. If you know the subject, pass the quiz instead of reading.`,
    actionId: isRead
      ? planActions.quiz.id({ lessonId: lesson.id })
      : buildReadLessonActionId(lesson, unreadPages[0]),
    path: isRead
      ? `/quiz?lesson=${lesson.id}`
      : `/learn/${lesson.id}${readings.length > 0 ? `#${unreadPages[0]?.id}` : ''}`,
    completedAt,
  };
}

/** Returns the reading and the quiz that prepare for a unit's problems. */
export function trackPreparation(unit: Unit, context: StudyTaskContext): StudyTask[] {
  const { id, title } = unit;
  const { readPages, answers, hiddenQuestionIds } = context.history;
  const sections = unit.sections.flatMap(({ lessonId, pageId }) => {
    const lesson = getCurriculum(context).get(lessonId);
    const page = lesson?.pages.find((one) => one.id === pageId);
    const at = readPages.find((view) => view.lesson === lessonId && view.page === pageId)?.at;
    return lesson && page ? { lesson, page, at } : [];
  });
  const firstAnswers = unit.questions
    .filter((question) => !hiddenQuestionIds.has(question.id))
    .map((question) => answers.find((answer) => answer.question === question.id));
  const unansweredCount = firstAnswers.filter((answer) => !answer).length;
  const quiz: StudyTask = {
    kind: 'quiz',
    id,
    title: `Quiz: ${title}`,
    durationMinutes: Math.ceil((MINUTES.quiz * (unansweredCount || QUIZ_LENGTH)) / QUIZ_LENGTH),
    actionId: planActions.unit.id({ unitId: id }),
    path: `/quiz?unit=${id}`,
    completedAt: findLastTime(firstAnswers),
  };
  const completedAt = findLastTime(sections);
  const left = sections.filter(({ at }) => completedAt !== undefined || at === undefined);
  // A unit of the continuation has only the openings of lessons, which are too short to be a task.
  if (left.length === 0 || !unit.secondProblem) return [quiz];
  const reading: StudyTask = {
    kind: 'reading',
    id,
    title: `Read ${formatCountWithNoun(left.length, 'section')}: ${title}`,
    durationMinutes: estimateReadingMinutes(left.map(({ page }) => page)),
    actionId: buildReadUnitActionId(id),
    path: `/units/${id}`,
    completedAt,
  };
  return [reading, quiz];
}

/** Returns when the last of the steps was done, or `undefined` if one hasn't been. */
function findLastTime(steps: readonly ({ readonly at?: number } | undefined)[]): number | undefined {
  const last = Math.max(0, ...steps.map((step) => step?.at ?? Infinity));
  return last === Infinity ? undefined : last;
}

export function createSimulationTasks({ id, simulation }: Unit, sources: PlanSources): StudyTask[] {
  const lesson = simulation && getCurriculum(sources).get(simulation.scenarioId);
  if (!lesson) return [];
  return [
    {
      kind: 'simulation',
      id,
      title: `Simulation: ${lesson.title}`,
      durationMinutes: MINUTES.simulation,
      actionId: crossFeatureActions.learn.about.id(simulation),
      path: `/simulate/${simulation.scenarioId}?preset=${simulation.preset}`,
    },
  ];
}

export const trackExercises = ({ exerciseAttempts }: StudyHistory): StudyTask[] =>
  listExerciseMetadata().map(({ id, title, level }) => ({
    kind: 'exercise',
    id,
    title: `Exercise: ${title}`,
    durationMinutes: level < 3 ? MINUTES.easyExercise : level > 3 ? MINUTES.hardExercise : MINUTES.exercise,
    actionId: crossFeatureActions.exercise.open.id({ exerciseId: id }),
    path: `/exercises/${id}`,
    value: level > 3 ? undefined : EXERCISE_VALUE,
    completedAt: exerciseAttempts.find(({ exercise, verdict }) => exercise === id && verdict === 'pass')?.at,
  }));
