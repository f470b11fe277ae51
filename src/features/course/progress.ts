/** Works out where a learner is in the course and recommends one thing to do next. */

import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { splitActionId } from '../../bot/action-id.ts';
import { crossFeatureActions } from '../../bot/links.ts';
import type { Curriculum, Lesson } from '../../content/lessons/curriculum.ts';
import type { LessonPage } from '../../content/lessons/pages.ts';
import {
  getQuestionKindHandler,
  type QuestionBank,
  type QuestionTopic,
} from '../../content/questions/index.ts';
import { isCardLearningOrRelearning, type ReviewCard } from '../practice/index.ts';
import { learnActions } from './actions.ts';
import type { LessonPageView } from './store/page-views.ts';

export interface CourseProgress {
  readonly course: Curriculum;
  readonly bank: QuestionBank;
  /** The pages that the learner has opened, most recent first. */
  readonly pageViews: readonly LessonPageView[];
  readonly cards: readonly ReviewCard[];
  /** The number of questions that are due for review now. */
  readonly dueReviewCount: number;
  readonly unsolvedExercises: readonly {
    readonly id: string;
    readonly title: string;
    readonly lesson: string;
  }[];
}

export const getUnreadPages = (lesson: Lesson, readings: readonly LessonPageView[]): LessonPage[] =>
  lesson.pages.filter(
    (page) => page.isRequired && !readings.some((r) => r.lesson === lesson.id && r.page === page.id),
  );

/** Returns the page that was opened last, or the first page if there is none or it no longer exists. */
export function getLastOpenedPage(lesson: Lesson, readings: readonly LessonPageView[]): LessonPage {
  const last = readings.find((reading) => reading.lesson === lesson.id);
  return lesson.pages.find((page) => page.id === last?.page) ?? getElementOrThrow(lesson.pages, 0);
}

export const getLastOpenedLesson = ({ course, pageViews }: CourseProgress): Lesson | undefined =>
  course.get(pageViews[0]?.lesson ?? '');

/** A question counts as learned if it was recalled the last time it was asked, as in `/progress`. */
export function getTopicProgress(topic: QuestionTopic, { course, bank, pageViews, cards }: CourseProgress) {
  const lessons = course.lessons.filter((lesson) => lesson.topic === topic);
  const seenCards = cards.filter((card) => bank.get(card.question)?.topic === topic.id);
  return {
    lessons,
    read: lessons.filter((lesson) => getUnreadPages(lesson, pageViews).length === 0).length,
    questions: bank.filter({ topic: topic.id }).length,
    seen: seenCards.length,
    learned: seenCards.filter((card) => !isCardLearningOrRelearning(card)).length,
  };
}

const PLACEMENT_TOPIC_COUNT = 6;
/** Its questions are filed under design, but say nothing about how well someone designs. */
const BEHAVIORAL_LESSON_ID = 'leadership-principles';

/**
 * Picks one single-choice question of medium difficulty for each of the first topics in which the learner has
 * answered nothing.
 */
export function selectPlacementQuestions(progress: CourseProgress, random: () => number): string[] {
  return progress.course.topics
    .map((topic) => ({
      topic,
      candidates: progress.bank
        .filter({ topic: topic.id, level: 3 })
        .filter((q) => getQuestionKindHandler(q).selectionMode === 'one')
        .filter((q) => !q.id.startsWith(BEHAVIORAL_LESSON_ID)),
    }))
    .filter(({ candidates }) => candidates.length > 0)
    .slice(0, PLACEMENT_TOPIC_COUNT)
    .filter(({ topic }) => getTopicProgress(topic, progress).seen === 0)
    .map(({ candidates }) => getElementOrThrow(candidates, Math.floor(random() * candidates.length)).id);
}

export interface CourseRecommendation {
  readonly label: string;
  /** One sentence that explains the recommendation. */
  readonly reason: string;
  readonly actionId: string;
}

export const buildReadLessonActionId = (lesson: Lesson, page?: LessonPage): string =>
  learnActions.read.id({ lessonId: lesson.id, pageId: page?.id });
export const buildTopicQuizActionId = (topicId: string): string => learnActions.quiz.id({ topicId });
export const buildLessonQuizActionId = ({ id, scenario, topic, isFundamental }: Lesson): string =>
  scenario
    ? crossFeatureActions.simulate.quiz.id({ scenarioId: scenario.id })
    : learnActions.quiz.id({ topicId: topic.id, lessonId: isFundamental && id });

/**
 * Returns the first recommendation that applies. Misses from the placement quiz alone lead to reading rather
 * than to a review.
 */
export const recommendNextCourseStep = (progress: CourseProgress): CourseRecommendation =>
  recommendPlacement(progress) ??
  recommendReview(progress, PLACEMENT_TOPIC_COUNT + 1) ??
  recommendFinishingLesson(progress) ??
  recommendRemedialLesson(progress) ??
  recommendReview(progress, 1) ??
  recommendNextLesson(progress) ??
  recommendExercise(progress) ?? {
    label: 'Try new questions',
    reason:
      'You have read every lesson and have no reviews due. When the questions feel easy, try a mock interview with `/mock`.',
    actionId: crossFeatureActions.quiz.start.id(),
  };

/** Like `recommendNextCourseStep`, but considers only lessons. Returns `undefined` once all of them are read. */
export function recommendNextReading(progress: CourseProgress) {
  for (const recommend of [recommendFinishingLesson, recommendRemedialLesson, recommendNextLesson]) {
    const step = recommend(progress);
    const { command, name, segments } = splitActionId(step?.actionId ?? '');
    const page = command === 'learn' && name === 'read' && learnActions.read.parse(segments);
    if (step && page) return { label: step.label, reason: step.reason, ...page };
  }
  return undefined;
}

/** Returns `undefined` once the learner has taken the quiz or started reading. */
export function recommendPlacement(progress: CourseProgress): CourseRecommendation | undefined {
  const { length } = selectPlacementQuestions(progress, () => 0);
  if (length === 0 || progress.pageViews.length > 0 || progress.cards.length >= PLACEMENT_TOPIC_COUNT)
    return undefined;
  return {
    label: 'Take the placement quiz',
    reason: `Answer ${formatCountWithNoun(length, 'question')}, one per topic, to find the best place to start.`,
    actionId: learnActions.place.id(),
  };
}

function recommendReview(
  { dueReviewCount }: CourseProgress,
  minDue: number,
): CourseRecommendation | undefined {
  const reason = 'Reviewing a question just before you would forget it helps you remember it longer.';
  return dueReviewCount < minDue
    ? undefined
    : {
        label: `Review ${formatCountWithNoun(dueReviewCount, 'question')}`,
        reason,
        actionId: crossFeatureActions.review.start.id(),
      };
}

/** Recommends reading the current lesson to its end and then taking its quiz. */
function recommendFinishingLesson(progress: CourseProgress): CourseRecommendation | undefined {
  const { pageViews, cards } = progress;
  const lesson = getLastOpenedLesson(progress);
  if (!lesson) return undefined;
  const unreadPages = getUnreadPages(lesson, pageViews);
  const currentPage = getLastOpenedPage(lesson, pageViews);
  const hasUnreadAhead = unreadPages.some(
    (page) => lesson.pages.indexOf(page) > lesson.pages.indexOf(currentPage),
  );
  if (unreadPages.length > 0)
    return {
      label: `Continue ${lesson.title}`,
      reason: `You left off at “${currentPage.title}” and ${hasUnreadAhead ? 'have' : 'skipped'} ${formatCountWithNoun(unreadPages.length, 'page')}${hasUnreadAhead ? ' left' : ''}.`,
      actionId: buildReadLessonActionId(lesson, hasUnreadAhead ? currentPage : unreadPages[0]),
    };
  const startedAt = Math.min(...pageViews.filter((r) => r.lesson === lesson.id).map((r) => r.at));
  if (cards.some((card) => (card.lastReview ?? 0) >= startedAt)) return undefined;
  return {
    label: `Quiz on ${lesson.title}`,
    reason: 'You finished the lesson, and a short quiz will help it stick.',
    actionId: buildLessonQuizActionId(lesson),
  };
}

/** Recommends the unread lesson that covers the most missed questions. */
function recommendRemedialLesson({
  course,
  bank,
  cards,
  pageViews,
}: CourseProgress): CourseRecommendation | undefined {
  const lessonsOfMisses = cards
    .filter(isCardLearningOrRelearning)
    .flatMap((card) => bank.get(card.question) ?? [])
    .map(course.findLessonForQuestion);
  const countMisses = (lesson: Lesson) => lessonsOfMisses.filter((one) => one === lesson).length;
  const [lesson] = course.lessons
    .filter((one) => countMisses(one) > 0 && getUnreadPages(one, pageViews).length > 0)
    .sort((a, b) => countMisses(b) - countMisses(a));
  return (
    lesson &&
    recommendReading(
      lesson,
      `You missed or were unsure about ${formatCountWithNoun(countMisses(lesson), 'question')} that this lesson covers.`,
    )
  );
}

function recommendNextLesson(progress: CourseProgress): CourseRecommendation | undefined {
  const unfinished = progress.course.lessons.filter(
    (lesson) => getUnreadPages(lesson, progress.pageViews).length > 0,
  );
  const inSameTopic = unfinished.find((lesson) => lesson.topic === getLastOpenedLesson(progress)?.topic);
  if (inSameTopic)
    return recommendReading(inSameTopic, `It’s the next lesson in ${inSameTopic.topic.title}.`);
  const untried = unfinished.find((lesson) => getTopicProgress(lesson.topic, progress).learned === 0);
  if (untried)
    return recommendReading(untried, 'You haven’t answered any questions on this topic correctly yet.');
  return unfinished[0] && recommendReading(unfinished[0], 'It’s the first lesson that you haven’t read yet.');
}

const recommendReading = (lesson: Lesson, reason: string): CourseRecommendation => ({
  label: `Read ${lesson.title}`,
  reason,
  actionId: buildReadLessonActionId(lesson),
});

const recommendExercise = ({
  unsolvedExercises: [first],
}: CourseProgress): CourseRecommendation | undefined =>
  first && {
    label: `Exercise: ${first.title}`,
    reason:
      'You have read every lesson. Now put them into practice by testing your own code against failures.',
    actionId: crossFeatureActions.exercise.open.id({ exerciseId: first.id }),
  };
