/** The course's home screen and its topic screens. */

import { formatCountWithNoun, truncateAtWord } from '@quorum/util';
import {
  createContinueButton,
  crossFeatureActions,
  fitButtonLabel,
  SET_UP_PLAN_BUTTON,
} from '../../../bot/links.ts';
import { offerSubjects, type Subject } from '../../../bot/subjects.ts';
import {
  type Button,
  buttons,
  footnote,
  heading,
  type MessageBlock,
  type Reply,
  reply,
  type SelectOption,
  text,
} from '../../../chat/index.ts';
import type { QuestionTopic } from '../../../content/questions/index.ts';
import { listUnits } from '../../../content/syllabus.ts';
import { countDaysUntil } from '../../practice/index.ts';
import { askActions, buildReadLessonActionId, learnActions } from '../actions.ts';
import { getCurriculum, type Lesson } from '../rules/curriculum.ts';
import { getLastOpenedPage, getUnreadPages } from '../rules/read-pages.ts';
import type { CourseViewContext } from '../services.ts';
import { loadReadPages } from './progress.ts';

export const ALL_TOPICS_BUTTON: Button = { action: learnActions.home.id(), label: 'All topics' };

export const buildSelectMenuIfNotEmpty = (
  action: string,
  placeholder: string,
  options: readonly SelectOption[],
): MessageBlock[] =>
  options.length === 0 ? [] : [{ kind: 'select', action, placeholder, options: options.slice(0, 25) }];

export async function buildCourseHome(context: CourseViewContext): Promise<Reply> {
  const { store, learning, learner, chatEvent, now } = context;
  const [pageViews, dueReviewCount] = await Promise.all([
    store.pageViews.listByLearner(learner.id),
    learning.countDueReviews(learner, now()),
  ]);
  const course = getCurriculum(context);
  const lastLesson = course.get(pageViews[0]?.lesson ?? '');
  const daysToInterview = learner.interviewDate ? countDaysUntil(learner, learner.interviewDate, now()) : 0;
  const shortcuts: Button[] = [
    ...(lastLesson
      ? [
          {
            action: buildReadLessonActionId(lastLesson, getLastOpenedPage(lastLesson, pageViews)),
            label: 'Resume reading',
          },
        ]
      : []),
    ...(dueReviewCount > 0
      ? [{ action: crossFeatureActions.review.start.id(), label: `Review ${dueReviewCount} due` }]
      : []),
    daysToInterview > 0
      ? { action: crossFeatureActions.plan.today.id(), label: 'Today’s plan' }
      : SET_UP_PLAN_BUTTON,
  ];
  return reply(
    heading(
      daysToInterview > 0
        ? `Your course: ${formatCountWithNoun(daysToInterview, 'day')} until your interview`
        : 'Your course',
    ),
    text(
      `Each of the ${listUnits().length} units has a simulation, a reading, questions, a problem and an interview. **Continue** shows your next task, and the topics have every lesson.`,
    ),
    buttons(createContinueButton(), ...shortcuts),
    ...buildSelectMenuIfNotEmpty(
      crossFeatureActions.plan.card.id(),
      'Open a unit',
      listUnits().map(({ id, title }, index) => ({ value: id, label: `${index + 1}. ${title}` })),
    ),
    ...buildSelectMenuIfNotEmpty(
      learnActions.topic.id(),
      'Open a topic',
      course.topics.map(({ id, title }) => ({ value: id, label: title })),
    ),
    buttons(
      { action: crossFeatureActions.mock.answers.id(), label: 'Model answers' },
      { action: askActions.form.id(), label: 'Ask a question' },
      { action: 'type:/progress', label: 'My progress' },
    ),
    ...(chatEvent.kind === 'home'
      ? [footnote('Units, quizzes and exercises open in the Messages tab.')]
      : []),
  );
}

export async function buildTopicProgress(topic: QuestionTopic, context: CourseViewContext): Promise<Reply> {
  const readPages = await loadReadPages(context);
  const lessons = getCurriculum(context).lessons.filter((lesson) => lesson.topic === topic);
  const unread = lessons.filter((lesson) => getUnreadPages(lesson, readPages).length > 0);
  const describeReadState = (lesson: Lesson) => {
    const unreadCount = getUnreadPages(lesson, readPages).length;
    if (unreadCount === 0) return '✓ read';
    return unreadCount === getUnreadPages(lesson, []).length
      ? formatCountWithNoun(lesson.pages.length, 'page')
      : `${formatCountWithNoun(unreadCount, 'page')} left`;
  };
  const summarizeLesson = ({ scenario }: Lesson) =>
    truncateAtWord(
      scenario?.summary ?? 'An introduction to the topic and how to discuss it in an interview.',
      160,
    );
  const getTitle = (lesson: Lesson) => lesson.scenario?.title ?? 'Overview';
  const createLessonButton = (lesson: Lesson): Button => ({
    action: buildReadLessonActionId(lesson),
    label: fitButtonLabel(getTitle(lesson)),
    ...(lesson === unread[0] && { style: 'primary' }),
  });
  return reply(
    heading(topic.title),
    text(
      lessons
        .map(
          (lesson) => `- **${getTitle(lesson)}** (${describeReadState(lesson)}): ${summarizeLesson(lesson)}`,
        )
        .join('\n'),
    ),
    footnote(`${lessons.length - unread.length} of ${formatCountWithNoun(lessons.length, 'lesson')} read`),
    buttons(...lessons.map(createLessonButton)),
    buttons({ action: learnActions.quiz.id({ topicId: topic.id }), label: 'Quiz me' }, ALL_TOPICS_BUTTON),
  );
}

export const offerLessons = (candidates: readonly Subject[]): Reply =>
  offerSubjects(
    'a lesson',
    candidates.flatMap(({ lesson, page, title }) =>
      lesson
        ? {
            action: buildReadLessonActionId(lesson, page),
            label: page && page !== lesson.pages[0] ? `${page.title} · ${title}` : title,
          }
        : [],
    ),
    ALL_TOPICS_BUTTON,
  );
