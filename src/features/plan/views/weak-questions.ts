/** Gathers what Weak spots says about questions: the missed ones, the weak topics and how much is remembered. */

import { formatCountWithNoun } from '@quorum/util';
import { sortBy } from 'es-toolkit/array';
import { sumBy } from 'es-toolkit/math';
import { getOverviewLessonId, type Lesson } from '../../../content/lessons/curriculum.ts';
import { getQuestionKindHandler, type Question } from '../../../content/questions/index.ts';
import { createLessonFinder } from '../../course/index.ts';
import type { QuestionRecall } from '../../practice/index.ts';
import type { MissedQuestion, WeakSpots } from '../api.ts';
import type { StudyHistory } from '../rules/history.ts';
import type { PlanViewContext } from '../services.ts';

/** A group of questions is weak if the learner would recall less than this share of them. */
const WEAK_RECALL = 0.7;
/** One lost question says little about a lesson, unless the bank's whole topic is weak. */
const MIN_LOST_QUESTIONS = 2;
const MAX_TOPICS = 5;

export interface Miss {
  readonly cardId: string;
  /** The title of the question's lesson. */
  readonly subject: string;
}

/** The count is rounded as it is shown, or a topic could be weak at "1 of 1". */
const countRecalled = (recalls: readonly QuestionRecall[]): number =>
  Math.round(sumBy(recalls, ({ recall }) => recall));

const isWeak = (recalls: readonly QuestionRecall[]): boolean =>
  countRecalled(recalls) < WEAK_RECALL * recalls.length;

/** A topic's overview has the questions that belong to none of its other lessons. */
const nameLesson = ({ id, title, topic }: Lesson): string =>
  id === getOverviewLessonId(topic.id) ? topic.title : title;

/**
 * Groups questions by lesson, starting with the one that has lost the most. The bank's topics are too broad to name: one of
 * them has both capacity estimation and the Leadership Principles. They stand in only for a question without a lesson.
 */
function groupBySubject(recalls: readonly QuestionRecall[], context: PlanViewContext) {
  const findLesson = createLessonFinder(context);
  const groups = Map.groupBy(recalls, ({ id, topic }) => findLesson(id) ?? topic);
  const subjects = [...groups].map(([subject, questions]) => ({
    ...(typeof subject === 'string'
      ? { name: context.learning.bank.resolveTopic(subject).title, query: `topic=${subject}` }
      : { name: nameLesson(subject), query: `lesson=${subject.id}` }),
    questions,
    lostCount: questions.length - countRecalled(questions),
  }));
  return sortBy(subjects, [({ lostCount }) => -lostCount]);
}

/** There are no misses during an exam, which could ask the same questions. */
export async function loadQuestionSpots(
  { answers }: StudyHistory,
  context: PlanViewContext,
): Promise<Pick<WeakSpots, 'topics' | 'memory'> & { readonly misses: readonly Miss[] }> {
  const { store, learning, learner, now } = context;
  const [recalls, isTakingExam] = await Promise.all([
    learning.listRecalls(learner, now(), answers),
    store.exams.isTakingExam(learner.id, now()),
  ]);
  const subjects = groupBySubject(recalls, context);
  const isInWeakTopic = ({ topic }: QuestionRecall) => isWeak(recalls.filter((one) => one.topic === topic));
  const weakSubjects = subjects.filter(
    ({ questions, lostCount }) =>
      isWeak(questions) && (lostCount >= MIN_LOST_QUESTIONS || questions.some(isInWeakTopic)),
  );
  const misses = subjects.flatMap(({ name, questions }) =>
    questions.flatMap(({ id, isMissed }) => (isMissed ? { cardId: id, subject: name } : [])),
  );
  return {
    topics: weakSubjects.slice(0, MAX_TOPICS).map(({ name, query, questions }) => ({
      name,
      detail: `You would remember ${countRecalled(questions)} of ${formatCountWithNoun(questions.length, 'question')}.`,
      path: `/quiz?mode=weak&${query}`,
    })),
    misses: isTakingExam ? [] : misses,
    memory:
      recalls.length > 0
        ? `You would remember about ${countRecalled(recalls)} of the ${formatCountWithNoun(recalls.length, 'question')} that you were asked.`
        : undefined,
  };
}

function formatAnswer(question: Question): string {
  const { formatFlashcardBack, isOrdering } = getQuestionKindHandler(question);
  const lines = formatFlashcardBack(question);
  if (lines.length === 1) return `**Answer:** ${lines[0]}`;
  // The steps of an ordering are numbered already.
  return ['**Answer:**', ...lines.map((line) => (isOrdering ? line : `- ${line}`))].join('\n');
}

/** Words each question as it was asked, which may have been its twin or one run of a generator. */
export async function loadMissedQuestions(
  misses: readonly Miss[],
  { store, learning, learner }: PlanViewContext,
): Promise<MissedQuestion[]> {
  const missed: MissedQuestion[] = [];
  // They are generated one at a time, so that a long list can't fill the learner's share of the worker pool.
  for (const { cardId, subject } of misses) {
    const { session, position = 0 } = (await store.answers.findLatest(learner.id, cardId)) ?? {};
    const asked = session === undefined ? undefined : await store.practiceSessions.getItem(session, position);
    const question =
      (asked && (await learning.getQuestion(asked.question))) ?? (await learning.getQuestion(cardId));
    missed.push({
      id: cardId,
      subject,
      prompt:
        question?.prompt ?? 'This question’s run has changed, so you will get a new one when you practice.',
      answer: question ? formatAnswer(question) : '',
      explanation: question?.explanation.split('\n\n')[0] ?? '',
      path: question && asked && `/quiz?session=${session}&question=${position + 1}`,
    });
  }
  return missed;
}
