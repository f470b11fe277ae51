/** Works out which tasks are open and which are completed from the records that the other features keep. */
import { findBug } from '@quorum/judge/bugs';
import { uniqBy } from 'es-toolkit/array';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import { crossFeatureActions } from '../../bot/links.ts';
import { FREQUENCY_SCORES, scoreFrequency } from '../../content/frequency.ts';
import { getOverviewLessonId } from '../../content/lessons/curriculum.ts';
import { getProblemCatalog, type InterviewLevel } from '../../content/problems/index.ts';
import { listExerciseMetadata } from '../../grader/library.ts';
import type { Learner } from '../../infra/db/index.ts';
import {
  buildReadLessonActionId,
  buildTopicQuizActionId,
  getCurriculum,
  getUnreadPages,
  type Lesson,
} from '../course/index.ts';
import { findDeepDive, isCardLearningOrRelearning } from '../practice/index.ts';
import { planActions } from './actions.ts';
import { createBehavioralRounds, trackBehavioralRounds } from './behavioral-tasks.ts';
import type { StudyHistory, StudyTaskContext, TrackedTask } from './history.ts';
import { findLessonForResource, rankProblems, rateExamResults, rateLesson } from './priorities.ts';
import { trackProblems, trackPuzzles, trackTutorials } from './problem-tasks.ts';
import {
  type CompletedStudyTask,
  getTaskKey,
  isCoreLesson,
  type StudyScheduleInput,
  type StudyTask,
} from './schedule.ts';
import type { PlanSources } from './services.ts';

const MINUTES = { page: 1.5, quiz: 5, easyExercise: 45, exercise: 60, hardExercise: 90 };
export const QUIZ_LENGTH = 5;
/** This is fewer than a whole quiz, because a quiz that was started elsewhere may stray to related lessons. */
const ANSWERS_TO_COMPLETE_LESSON = 3;
/** A topic needs extra practice if the learner has seen a quiz's worth of it and gets more than this share wrong. */
const WEAK_TOPIC_MISS_RATE = 0.4;
/** An evening of rejected designs must not fill the next day with lessons. */
const MAX_MISTAKE_LESSONS = 2;

/** Lists everything that could be in the learner's plan, by priority, and everything that they have completed. */
export async function collectTasks(
  learner: Learner,
  level: InterviewLevel,
  history: StudyHistory,
  sources: PlanSources,
  now: number,
): Promise<Pick<StudyScheduleInput, 'openTasks' | 'completedTasks' | 'getBehavioralRound'>> {
  const toDay = (at: number) => getLearnerStudyDate(learner, at);
  const { problems: catalog } = getProblemCatalog();
  const problems = await rankProblems(level, catalog, getCurriculum(sources), sources.learning.bank);
  const context = { ...sources, history, level, problems, today: toDay(now), toDay };
  const tutorials = await trackTutorials(history);
  const mistakes = listMistakes(context);
  const lessons = rankLessons(context);
  const coreLessonIds = lessons.filter(isCoreLesson).map(({ lesson }) => lesson.id);
  const getExtraPrerequisites = (problemId: string) =>
    [
      ...(tutorials.priority === 'excluded' ? [] : [tutorials]),
      ...mistakes
        .filter((one) => one.problemId === problemId)
        .map(({ lesson }) => ({ kind: 'lesson', id: lesson.id })),
    ].map(getTaskKey);
  const tasks: TrackedTask[] = [
    ...trackPuzzles(context, tutorials.priority),
    tutorials,
    ...lessons.flatMap(({ lesson, priority }) => {
      const task = { ...trackLesson(lesson, context), priority };
      const mistake = mistakes.find((one) => one.lesson === lesson);
      return mistake
        ? trackMistake(mistake, task, history)
        : { ...task, prerequisites: listOverviewKeys(lesson, context) };
    }),
    ...(await trackProblems(context, coreLessonIds, getExtraPrerequisites)),
    ...lessons.flatMap(({ lesson, rating }) => trackExercises(lesson, rating, context)),
    ...trackPractice(context),
    ...trackBehavioralRounds(context, learner.interviewDate),
  ];
  return {
    openTasks: tasks.filter(({ completedAt }) => completedAt === undefined),
    completedTasks: tasks.flatMap(({ completedAt, ...task }): CompletedStudyTask[] =>
      completedAt === undefined ? [] : [{ ...task, day: toDay(completedAt) }],
    ),
    getBehavioralRound: createBehavioralRounds(
      level,
      history.behavioralRounds.map(({ state }) => state),
    ),
  };
}

/** Sorts the lessons by how often interviews need them, raised by missed questions and deep dives. */
function rankLessons(context: StudyTaskContext) {
  const { history, level, learning, problems } = context;
  const course = getCurriculum(context);
  const recommended = history.cards
    .filter(isCardLearningOrRelearning)
    .flatMap(({ question }) => findDeepDive(question)?.points ?? [])
    .filter((point) => point.level <= level)
    .map(({ learn: [resource] }) => resource && findLessonForResource(resource, course, learning.bank));
  return course.lessons
    .map((lesson) => {
      const rating = rateLesson(lesson, level, problems);
      const { seen, missed } = countResults(lesson.topic.id, history);
      // The 4 keeps a single miss from raising a lesson by more than a fifth of a step.
      const weakness = missed / (seen + 4);
      const isStarted = history.pageViews.some((reading) => reading.lesson === lesson.id);
      const raised =
        rating +
        weakness +
        Number(isStarted) / 2 +
        Number(recommended.includes(lesson)) +
        rateExamResults(lesson, history.examAnswers);
      const priority = rating === 0 && recommended.includes(lesson) ? undefined : getLessonPriority(rating);
      // No result moves a lesson ahead of those that every interview needs. Of these, the ones for all levels lead.
      const essentialRank = Number.MAX_VALUE / (lesson.frequency === 'always' ? 1 : 2);
      return { lesson, rating, priority, rank: priority === 'essential' ? essentialRank : raised };
    })
    .sort((a, b) => b.rank - a.rank);
}

/** A scenario's lesson comes after its topic's overview, unless interviews need the overview less often. */
function listOverviewKeys(lesson: Lesson, context: StudyTaskContext): string[] {
  const overview = getCurriculum(context).get(getOverviewLessonId(lesson.topic.id));
  const score = ({ frequency }: Lesson) => scoreFrequency(frequency, context.level);
  return overview && lesson.scenario && !lesson.isFundamental && score(overview) >= Math.max(1, score(lesson))
    ? [getTaskKey({ kind: 'lesson', id: overview.id })]
    : [];
}

function getLessonPriority(rating: number): StudyTask['priority'] {
  if (rating >= FREQUENCY_SCORES.always) return 'essential';
  if (rating >= FREQUENCY_SCORES.usually) return 'core';
  return rating > 0 ? undefined : 'excluded';
}

/** Lists the lessons behind the latest rejection of each problem. Tutorials are left out, because they explain their own. */
function listMistakes(context: StudyTaskContext) {
  const rejections = context.history.unacceptedDesigns.filter(
    ({ verdict }) => verdict.verdict === 'rejected',
  );
  const mistakes = uniqBy(rejections, ({ problem }) => problem).flatMap(
    ({ problem: problemId, verdict, at }) => {
      const ranked = context.problems.find(({ problem }) => problem.id === problemId);
      const bug = findBug(verdict);
      const lesson = bug && getCurriculum(context).get(bug.lesson);
      if (!ranked || !lesson) return [];
      const note = `“${bug.sectionTitle}” explains the bug in your design for ${ranked.problem.title}.`;
      return { lesson, pageId: bug.section, problemId, at, note };
    },
  );
  return uniqBy(mistakes, ({ lesson }) => lesson).slice(0, MAX_MISTAKE_LESSONS);
}

/** The lesson comes next. If the learner had completed it before, and hasn't fixed the design, a quiz on it does. */
function trackMistake(
  { lesson, pageId, problemId, at, note }: ReturnType<typeof listMistakes>[number],
  lessonTask: TrackedTask,
  history: StudyHistory,
): TrackedTask[] {
  if ((lessonTask.completedAt ?? Infinity) > at) {
    const page = lesson.pages.find(({ id }) => id === pageId);
    const isUnread = !history.pageViews.some((view) => view.lesson === lesson.id && view.page === pageId);
    const link = { actionId: buildReadLessonActionId(lesson, page), path: `/learn/${lesson.id}#${pageId}` };
    return [{ ...lessonTask, ...(isUnread && link), priority: 'urgent', note }];
  }
  const isFixed = history.acceptedDesigns.some((design) => design.problem === problemId && design.at > at);
  const answers = history.answers.filter(
    (answer) => answer.topic === lesson.topic.id && answer.at > at && answer.mode !== 'review',
  );
  return [
    lessonTask,
    {
      kind: 'practice',
      id: getTaskKey(lessonTask),
      title: `Refresher quiz: ${lesson.title}`,
      lessonTitle: lesson.title,
      durationMinutes: MINUTES.quiz,
      actionId: planActions.quiz.id({ lessonId: lesson.id }),
      path: `/quiz?lesson=${lesson.id}`,
      note,
      priority: isFixed ? 'excluded' : 'urgent',
      completedAt: answers.at(-ANSWERS_TO_COMPLETE_LESSON)?.at,
    },
  ];
}

function countResults(topic: string, { cards }: StudyHistory) {
  const inTopic = cards.filter((card) => card.topic === topic);
  return { seen: inTopic.length, missed: inTopic.filter(isCardLearningOrRelearning).length };
}

/** Matching every question to its lesson takes over 20 ms, which is too long to repeat for each view of a plan. */
const questionIdsByLesson = new WeakMap<Lesson, readonly string[]>();

/** Lists the ids of a lesson's questions, easiest first, without those that the learner has hidden. */
export function listLessonQuestionIds(
  lesson: Lesson,
  hiddenIds: ReadonlySet<string>,
  sources: PlanSources,
): string[] {
  let ids = questionIdsByLesson.get(lesson);
  if (!ids) {
    const { findLessonForQuestion } = getCurriculum(sources);
    ids = sources.learning.bank
      .filter({ topic: lesson.topic.id })
      .filter((question) => findLessonForQuestion(question) === lesson)
      .sort((a, b) => a.level - b.level)
      .map(({ id }) => id);
    questionIdsByLesson.set(lesson, ids);
  }
  return ids.filter((id) => !hiddenIds.has(id));
}

/** A lesson is completed by reading it to the end and answering some of its questions. */
function trackLesson(lesson: Lesson, context: StudyTaskContext): TrackedTask {
  const { history, learning, today, toDay } = context;
  const readings = history.pageViews.filter((reading) => reading.lesson === lesson.id);
  const unreadPages = getUnreadPages(lesson, readings);
  const questionIds = listLessonQuestionIds(lesson, history.hiddenQuestionIds, context);
  const cards = history.cards.filter(
    ({ question }) =>
      questionIds.includes(question) ||
      learning.generators.get(question)?.scenarioId === (lesson.scenario?.id ?? lesson.id),
  );
  const isRead = unreadPages.length === 0;
  const neededCount = Math.min(ANSWERS_TO_COMPLETE_LESSON, questionIds.length);
  const isCompleted = isRead && cards.length >= neededCount;
  // Only the first few first answers count, so that later quizzes and reviews don't complete the lesson again.
  const firstAnswerTimes = cards
    .map(({ reps, lastReview }) => (reps === 1 && lastReview) || 0)
    .sort((a, b) => a - b)
    .slice(0, neededCount);
  const completedAt = isCompleted
    ? Math.max(0, ...readings.map(({ at }) => at), ...firstAnswerTimes)
    : undefined;
  const day = completedAt === undefined ? today : toDay(completedAt);
  const pageCount = unreadPages.length + readings.filter(({ at }) => toDay(at) === day).length;
  return {
    kind: 'lesson',
    id: lesson.id,
    title: `${isRead && !isCompleted ? 'Quiz' : 'Lesson'}: ${lesson.title}`,
    durationMinutes: Math.round(pageCount * MINUTES.page) + MINUTES.quiz,
    actionId: isRead
      ? planActions.quiz.id({ lessonId: lesson.id })
      : buildReadLessonActionId(lesson, unreadPages[0]),
    path: isRead
      ? `/quiz?lesson=${lesson.id}`
      : `/learn/${lesson.id}${readings.length > 0 ? `#${unreadPages[0]?.id}` : ''}`,
    completedAt,
  };
}

/** An exercise is worth its time only if it isn't one of the hard ones, and interviews usually need its lesson. */
function trackExercises(lesson: Lesson, rating: number, context: StudyTaskContext): TrackedTask[] {
  return listExerciseMetadata()
    .filter((exercise) => getCurriculum(context).get(exercise.lesson) === lesson)
    .map(({ id, title, level }) => ({
      kind: 'exercise',
      id,
      title: `Exercise: ${title}`,
      durationMinutes: level < 3 ? MINUTES.easyExercise : level > 3 ? MINUTES.hardExercise : MINUTES.exercise,
      actionId: crossFeatureActions.exercise.open.id({ exerciseId: id }),
      path: `/exercises/${id}`,
      priority: level > 3 || rating < FREQUENCY_SCORES.usually ? 'excluded' : undefined,
      prerequisites: [getTaskKey({ kind: 'lesson', id: lesson.id })],
      completedAt: context.history.exerciseAttempts.find(
        ({ exercise, verdict }) => exercise === id && verdict === 'pass',
      )?.at,
    }));
}

/** Each weak topic gets an extra quiz, which comes back every day until the topic improves. */
function trackPractice({ learning, history, today }: StudyTaskContext): TrackedTask[] {
  return learning.bank.topics.map(({ id, title }) => {
    const { seen, missed } = countResults(id, history);
    const isWeak = seen >= QUIZ_LENGTH && missed / seen > WEAK_TOPIC_MISS_RATE;
    const answers = history.answers.filter(
      ({ topic, day, mode }) => topic === id && day === today && mode !== 'review',
    );
    return {
      kind: 'practice',
      id,
      title: `Extra practice: ${title}`,
      durationMinutes: MINUTES.quiz,
      actionId: buildTopicQuizActionId(id),
      path: `/quiz?topic=${id}`,
      priority: isWeak ? 'urgent' : 'excluded',
      completedAt: answers[QUIZ_LENGTH - 1]?.at,
    };
  });
}
