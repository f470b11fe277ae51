/** Starts the sessions that a learner asks for. */

import { UserError } from '../../../bot/command.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import type { QuizItem, QuizOptions } from '../rules/sessions.ts';
import type { PracticeContext } from '../services.ts';
import { explainEmptyQuiz, listQuizCandidates, type QuizSubject } from '../views/choosing.ts';

const WEAK_DRILL_LENGTH = 10;

/** Asks the questions that the learner is most likely to forget, in one topic or in all. Returns nothing if there are none. */
export async function startWeakDrill(
  context: Pick<PracticeContext, 'learning' | 'learner' | 'channelRef' | 'now'>,
  topicId?: string,
): Promise<QuizItem | undefined> {
  const { learning, learner, channelRef, now } = context;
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
  options: QuizOptions,
  context: PracticeContext,
): Promise<QuizItem> {
  const { learning, learner, now, random, questionGuide } = context;
  const { level, count, from } = options;
  const quiz = subject?.lesson && questionGuide.getLessonQuiz(subject.lesson, context);
  const filter = {
    topic: subject?.topic.id,
    ...quiz?.filter,
    level,
    count,
    ...(from !== 'all' && { source: from }),
  };
  const candidates = listQuizCandidates(subject, from, context);
  // The rest of a topic may fill up a lesson's quiz, but must not take its place.
  const hasMatch = candidates.some((q) => q.level === (level ?? q.level));
  const item = hasMatch && (await learning.startQuiz(learner, filter, now(), random, quiz));
  if (item) return item;
  throw new UserError(await explainEmptyQuiz(subject, options, candidates, context));
}
