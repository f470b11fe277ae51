/** Adds saved answers to the answer log, which gives them their points. */

import { createContinueButton } from '../../bot/links.ts';
import {
  fromStoredResponse,
  getQuestionKindHandler,
  type Question,
  toQuestionAnswer,
} from '../../content/questions/index.ts';
import { getWorkspaceScope } from '../../infra/db/index.ts';
import { recordPractice } from '../practice/index.ts';
import { getPostedQuestion } from './post-content.ts';
import { getPostShuffleSeed } from './present.ts';
import type { DailyContext, DailyPostingServices } from './services.ts';
import type { DailyAnswer } from './store/daily-answers.ts';
import type { DailyPost } from './store/daily-posts.ts';

/**
 * Grades an answer once, however many callers try. It counts for the post's channel and for the time when it was given.
 * A free-text answer becomes a draft for its author to grade. A late answer exists only as its session, so it is only
 * practice and stays out of the group's results.
 *
 * @returns The id of the practice session that holds the result, unless its author has been erased, and the first time
 *   a sentence if it reached the weekly limit for points.
 */
export async function gradeDailyAnswer(
  post: DailyPost,
  question: Question,
  answer: DailyAnswer & { readonly isLate?: true },
  { store, learning }: Pick<DailyPostingServices, 'store' | 'learning'>,
): Promise<{ readonly session?: number; readonly pointsNotice?: string }> {
  if (answer.session !== undefined) return { session: answer.session };
  const [schedule, learner] = await Promise.all([
    store.schedules.get(post.schedule),
    store.learners.get(answer.learner),
  ]);
  if (!schedule || !learner) return {};
  const item = await learning.startPostedSession(
    learner.id,
    post.question ?? question.id,
    question,
    {
      shuffleSeed: getPostShuffleSeed(post.id),
      isLate: answer.isLate,
      post: answer.isLate ? undefined : { at: post.at, isSeason: post.season !== undefined },
      nextButton: createContinueButton(post.season?.unitId),
    },
    answer.at,
  );
  let session = item.sessionItem.session.id;
  let pointsNotice: string | undefined;
  const response = fromStoredResponse(question, answer.response);
  const { manualGrading } = getQuestionKindHandler(question);
  const writtenAnswer = toQuestionAnswer(question, response);
  if (manualGrading && writtenAnswer) {
    await learning.saveDraft(item, manualGrading.getText(writtenAnswer));
    // Its grade may come on a later day, and must not take this one out of the streak.
    await recordPractice({ learner, channelRef: schedule.channelRef, store }, answer.at);
  }
  // If the chosen option no longer exists, the session stays unanswered and asks the question again.
  else if (response.kind !== 'removed-option') {
    const answered = await learning.submitAnswer(item, response, {
      learner,
      scope: getWorkspaceScope(schedule.channelRef),
      channel: schedule.channelRef.channel,
      eventKey: `daily ${post.id} ${learner.id}`,
      now: answer.at,
      day: answer.day,
    });
    session = answered.review.session ?? session;
    pointsNotice = answered.pointsNotice;
  }
  if (answer.isLate) return { session, pointsNotice };
  return { session: await store.dailyPosts.claimGradingSession(post.id, learner.id, session), pointsNotice };
}

/** Grades the answers that a crash left ungraded. */
export async function gradeLeftoverAnswers(post: DailyPost, services: DailyPostingServices): Promise<void> {
  const question = await getPostedQuestion(post, services.learning);
  if (question === undefined) return;
  const answers = await services.store.dailyPosts.listAnswers(post.id);
  await Promise.all(answers.map((answer) => gradeDailyAnswer(post, question, answer, services)));
}

/** Returns the session that holds the member's answer, whether it was on time or late, or `undefined` if there is none. */
export async function findOwnResult(
  post: DailyPost,
  question: Question,
  context: DailyContext,
): Promise<{ readonly session?: number; readonly pointsNotice?: string } | undefined> {
  const { store, learner } = context;
  const answer = await store.dailyPosts.findAnswer(post.id, learner.id);
  if (answer) return gradeDailyAnswer(post, question, answer, context);
  const sessions = await store.practiceSessions.listSince(learner.id, post.at);
  const late = sessions.find(
    ({ filter }) => filter.isLate && filter.shuffleSeed === getPostShuffleSeed(post.id),
  );
  return late && { session: late.id };
}
