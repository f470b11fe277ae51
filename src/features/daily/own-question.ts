/** The daily question of a member who has no group's post to play. Chat and the web app share it. */

import { DAY_MS } from '@quorum/util';
import { getLearnerStudyDate } from '../../bot/learner-days.ts';
import { getQuestionCardId } from '../../content/questions/index.ts';
import type { QuizItem } from '../practice/index.ts';
import type { DailyContext } from './services.ts';

/**
 * Returns the first of today's own questions that the member `answered`, and the latest if it is still `open`. They can
 * have several, because `/daily` offers another once one is answered.
 */
export async function findOwnQuestions(
  context: DailyContext,
): Promise<{ readonly answered?: QuizItem; readonly open?: QuizItem }> {
  const { store, learning, learner, now } = context;
  const today = getLearnerStudyDate(learner, now());
  const sessions = (await store.practiceSessions.listSince(learner.id, now() - DAY_MS)).filter(
    ({ mode, filter, at }) => mode !== 'daily' && filter.post && getLearnerStudyDate(learner, at) === today,
  );
  let answered: QuizItem | undefined;
  for (const { id } of sessions)
    if (!answered && (await store.answers.findByItem(id, 0)))
      answered = await learning.findItem(id, 0, now());
  const latest = sessions.at(-1);
  const item = latest && (await learning.findItem(latest.id, 0, now()));
  return { answered, open: item && (await isWorthAsking(item, context)) ? item : undefined };
}

/** The unit's quiz has the same questions, so the member may have answered this one there in the meantime. */
async function isWorthAsking(
  { question, sessionItem, review }: QuizItem,
  { store, learner }: DailyContext,
): Promise<boolean> {
  if (review) return false;
  const card = getQuestionCardId(question);
  const [latest, hiddenIds] = await Promise.all([
    store.answers.findLatest(learner.id, card),
    store.questionReports.listSetAside(learner.id),
  ]);
  return (latest?.at ?? 0) <= sessionItem.at && !hiddenIds.has(card) && !hiddenIds.has(question.id);
}

/** Asks the next question of the member's unit, or else any other. Returns `undefined` if there is none. */
export async function startOwnQuestion(context: DailyContext): Promise<QuizItem | undefined> {
  const { learning, learner, now, random } = context;
  const filter = { count: 1, post: { at: now(), isSeason: false } };
  const [next] = await context.planAdvisor.savePlanAndListQuestions(learner, now());
  return next
    ? learning.openSession(learner, 'quiz', [next.id], filter, now())
    : learning.startQuiz(learner, filter, now(), random);
}
