/** Starts the sessions that a learner asks for, and explains why when there is nothing to ask. */

import { formatTimeUntil } from '@quorum/util';
import * as z from 'zod';
import { UserError } from '../../bot/command.ts';
import type { Subject } from '../../bot/subjects.ts';
import { getWorkspaceScope } from '../../infra/db/index.ts';
import { loadExposure } from '../season/index.ts';
import type { QuizItem } from './learning.ts';
import type { PracticeContext, PracticeServices } from './services.ts';
import { getDueTime } from './written-reviews.ts';

/**
 * The most questions in a review, and in one that goes beyond the daily limit. A review is long enough for a whole day, so
 * that it asks as many as its button said.
 */
export const REVIEW_LENGTHS = { standard: 100, extra: 10 };

/** Naming the kind of bug would give the puzzle away. */
export const DUE_PUZZLE_MESSAGE = 'A design review puzzle is due.';

export const quizOptionsSchema = z.object({
  topic: z
    .string()
    .optional()
    .describe('A topic or lesson, in your own words (default: all topics)')
    .meta({ hasAutocomplete: true, takesFollowingWords: true, takesPhrase: true }),
  level: z.coerce
    .number()
    .int()
    .min(1)
    .max(5)
    .optional()
    .describe('Difficulty: 1 (recall), 2 (understand), 3 (apply), 4 (analyze) or 5 (design judgment)'),
  count: z.coerce.number().int().min(1).max(20).default(5).describe('Number of questions'),
  from: z
    .enum(['all', 'bank', 'runs'])
    .default('all')
    .describe('Use the question bank, questions generated from simulation runs, or both'),
});

type QuizSubject = Pick<Subject, 'topic' | 'lesson'>;

/** Lists a subject's own questions and generators, from the source that the `from` option names. */
export function listQuizCandidates(
  subject: QuizSubject | undefined,
  from: unknown,
  content: Pick<PracticeServices, 'learning' | 'scenarios' | 'questionGuide'>,
) {
  const { learning, questionGuide } = content;
  const quiz = subject?.lesson && questionGuide.getLessonQuiz(subject.lesson, content);
  const topic = quiz ? undefined : subject?.topic.id;
  return [
    ...(from === 'runs' ? [] : learning.bank.filter({ topic })),
    ...(from === 'bank' ? [] : learning.generators.filter({ topic })),
  ].filter(({ id }) => quiz?.isPreferred(id) ?? true);
}

const WEAK_DRILL_LENGTH = 10;

/** Asks the questions that the learner is most likely to forget, in one topic or in all. Returns nothing if there are none. */
export async function startWeakDrill(
  {
    learning,
    learner,
    channelRef,
    now,
  }: Pick<PracticeContext, 'learning' | 'learner' | 'channelRef' | 'now'>,
  topicId?: string,
): Promise<QuizItem | undefined> {
  const { weakestQuestions } = await learning.getProgress(learner, getWorkspaceScope(channelRef), now());
  const ids = weakestQuestions.flatMap(({ question: { id, topic } }) =>
    !topicId || topic === topicId ? id : [],
  );
  return learning.startDrill(learner, ids.slice(0, WEAK_DRILL_LENGTH), now());
}

/**
 * Starts a quiz on a lesson, on a topic or, without a subject, on everything.
 *
 * @throws UserError if no question matches.
 */
export async function startQuizOrThrow(
  subject: QuizSubject | undefined,
  { level, count, from }: Omit<z.output<typeof quizOptionsSchema>, 'topic'>,
  context: PracticeContext,
): Promise<QuizItem> {
  const { learning, learner, now, random, store, questionGuide } = context;
  const quiz = subject?.lesson && questionGuide.getLessonQuiz(subject.lesson, context);
  const filter = {
    topic: subject?.topic.id,
    ...quiz?.filter,
    level,
    count,
    ...(from !== 'all' && { source: from }),
  };
  const candidates = listQuizCandidates(subject, from, context);
  const matching = candidates.filter((q) => q.level === (level ?? q.level));
  // The rest of a topic may fill up a lesson's quiz, but must not take its place.
  const item = matching.length > 0 && (await learning.startQuiz(learner, filter, now(), random, quiz));
  if (item) return item;
  const levels = [...new Set(candidates.map((q) => q.level))].sort();
  const suspendedIds = await store.questionReports.listSetAside(learner.id);
  const { reservedQuestionIds } = await loadExposure({ learner }, context, now());
  if (matching.some(({ id }) => reservedQuestionIds.has(id)))
    throw new UserError(
      'The matching questions are still to come in your group’s season. Try another level or topic.',
    );
  if (matching.some(({ id }) => suspendedIds.has(id)))
    throw new UserError('You’ve hidden all of the matching questions. You can restore them in `/settings`.');
  const about = subject ? ` on ${subject.lesson?.title ?? subject.topic.id}` : '';
  throw new UserError(
    levels.length === 0
      ? `There are no ${from === 'runs' ? 'generated ' : ''}questions${about} yet.`
      : `There are no level ${level} questions${about}. Available levels: ${levels.join(', ')}.`,
  );
}

/** Says when the next review is due. Returns `undefined` if the learner has no cards. */
export async function describeNextReview({
  store,
  learning,
  learner,
  now,
}: PracticeContext): Promise<string | undefined> {
  const suspendedIds = await store.questionReports.listSetAside(learner.id);
  const cards = (await store.cards.listByLearner(learner.id)).filter(
    ({ question }) => learning.isKnownQuestion(question) && !suspendedIds.has(question),
  );
  if (cards.length === 0) return undefined;
  const earliestDue = Math.min(...cards.map((card) => getDueTime(card, learner, learning.bank)));
  return `No reviews are due. You have ${cards.length} scheduled, and the next one is due ${formatTimeUntil(earliestDue - now())}.`;
}
