/**
 * Lets a candidate answer a topic that their interview never reached, before they read its strong answer. The answer is a
 * quiz of one question, like a review of a deep dive, so it changes nothing in the interview's assessment.
 */

import { requireDefined } from '@quorum/util';
import { compact } from 'es-toolkit';
import { formatDeepDiveCardId, type QuizItem } from '../../practice/index.ts';
import { mockInterviewActions } from '../actions.ts';
import type { InterviewContext } from '../services.ts';
import type { InterviewRecord } from '../store/interviews.ts';

/** Lists the questions that were opened from an interview's debrief, with whatever the candidate wrote for them. */
export async function listLateQuestions(
  { id, learner, at }: InterviewRecord,
  { store, learning, now }: InterviewContext,
): Promise<QuizItem[]> {
  const sessions = await store.practiceSessions.listSince(learner, at);
  const own = sessions.filter(({ filter }) => filter.interviewId === id);
  return compact(await Promise.all(own.map((session) => learning.findItem(session.id, 0, now()))));
}

/** Two presses at once can each open a question, so one that has an answer is preferred. */
export function findLateQuestion(
  items: readonly QuizItem[],
  problemId: string,
  topic: string,
): QuizItem | undefined {
  const own = items.filter(({ question }) => question.id === formatDeepDiveCardId(problemId, topic));
  return own.find(({ sessionItem }) => sessionItem.draft !== undefined) ?? own[0];
}

/**
 * Returns a topic's question at the interview's level, in the state in which the candidate left it.
 *
 * @param topic The ID of a row that `canAnswer`.
 */
export async function openLateQuestion(
  record: InterviewRecord,
  topic: string,
  context: InterviewContext,
): Promise<QuizItem> {
  const { id: interviewId, state } = record;
  const opened = findLateQuestion(await listLateQuestions(record, context), state.problem, topic);
  if (opened) return opened;
  const filter = {
    interviewId,
    skipButton: {
      action: mockInterviewActions.review.id({ interviewId, topic, view: 'answer' }),
      label: 'Show the strong answer',
    },
    nextButton: { action: mockInterviewActions.card.id({ interviewId }), label: 'My debrief' },
  };
  const question = `${formatDeepDiveCardId(state.problem, topic)}#${state.level}`;
  const item = await context.learning.openSession(
    context.learner,
    'drill',
    [question],
    filter,
    context.now(),
  );
  return requireDefined(item, `the question ${question}`);
}
