/** Starts the sessions that a learner asks for. */

import { UserError } from '../../../bot/command.ts';
import type { QuestionRecall } from '../rules/answer-log.ts';
import type { QuizItem, QuizOptions } from '../rules/sessions.ts';
import type { PracticeContext } from '../services.ts';
import { explainEmptyQuiz, listQuizCandidates, type QuizSubject } from '../views/choosing.ts';

const WEAK_DRILL_LENGTH = 10;
/** A question may have been forgotten once the chance of recalling it is below this. */
const FADING_RECALL = 0.9;

/** Asks the missed questions of a subject, or else those that may have been forgotten. Returns nothing if it has neither. */
export async function startWeakDrill(
  { learning, learner, now }: Pick<PracticeContext, 'learning' | 'learner' | 'now'>,
  isInSubject: (question: QuestionRecall) => boolean = () => true,
): Promise<QuizItem | undefined> {
  const recalls = (await learning.listRecalls(learner, now())).filter(isInSubject);
  const missed = recalls.filter(({ isMissed }) => isMissed);
  const weakest = missed.length > 0 ? missed : recalls.filter(({ recall }) => recall < FADING_RECALL);
  const ids = weakest.slice(0, WEAK_DRILL_LENGTH).map(({ id }) => id);
  return learning.startDrill(learner, ids, now());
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
