/** The exam covers more than the units do, so a candidate is told first what they haven't studied. */

import { formatCountWithNoun } from '@quorum/util';
import { compact, partition, uniqBy } from 'es-toolkit';
import { listUnits } from '../../../content/syllabus.ts';
import { getCurriculum, getLessonQuestions, getUnreadPages, listReadPages } from '../../course/index.ts';
import type { KnowledgeExam } from '../api.ts';
import type { ExamViewContext } from '../services.ts';

/** A topic counts as studied after this many of its questions, after all that the units ask, or after one whole lesson. */
const MIN_ANSWERED_QUESTIONS = 3;

/** Returns `undefined` if the learner has studied every topic, and has read or answered something from every lesson. */
export async function describeUnstudied(context: ExamViewContext): Promise<KnowledgeExam['unstudied']> {
  const { store, learner, learning } = context;
  const [pageViews, answers] = await Promise.all([
    store.pageViews.listByLearner(learner.id),
    store.answers.listSummaries(learner.id),
  ]);
  const readPages = listReadPages(pageViews, answers, context);
  const answeredIds = new Set(answers.map(({ question }) => question));
  const isAnswered = ({ id }: { readonly id: string }) => answeredIds.has(id);
  const answered = [...learning.bank.allQuestions, ...learning.generators.all].filter(isAnswered);
  const { lessons } = getCurriculum(context);
  const finished = lessons.filter((lesson) => getUnreadPages(lesson, readPages).length === 0);
  const unitQuestions = Map.groupBy(
    listUnits().flatMap(({ questions }) => questions),
    ({ id }) => learning.bank.get(id)?.topic,
  );
  const [inStudiedTopics, inOtherTopics] = partition(
    lessons,
    ({ topic }) =>
      finished.some((lesson) => lesson.topic === topic) ||
      unitQuestions.get(topic.id)?.every(isAnswered) ||
      answered.filter((question) => question.topic === topic.id).length >= MIN_ANSWERED_QUESTIONS,
  );
  const topics = uniqBy(inOtherTopics, ({ topic }) => topic).map(({ id, topic }) => ({
    id,
    title: topic.title,
  }));
  const untouched = inStudiedTopics.filter(
    (lesson) =>
      !readPages.some((page) => page.lesson === lesson.id) &&
      !getLessonQuestions(context).get(lesson)?.some(isAnswered),
  );
  if (topics.length + untouched.length === 0) return undefined;
  return {
    text: compact([
      // Some titles contain commas.
      topics.length > 0 &&
        `The exam covers ${formatCountWithNoun(topics.length, 'topic')} that you haven’t studied here: ${topics.map(({ title }) => title).join('; ')}.`,
      untouched.length > 0 &&
        `${topics.length > 0 ? 'It also' : 'The exam'} draws on ${formatCountWithNoun(untouched.length, 'lesson')} that you haven’t started, in topics that you have studied.`,
    ]).join(' '),
    topics: topics.length > 0 ? topics : untouched.slice(0, 1).map(({ id, title }) => ({ id, title })),
  };
}
