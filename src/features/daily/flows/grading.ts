/** Saves answers and adds them to the answer log, which gives them their points. */

import { getLearnerStudyDate } from '../../../bot/learner-days.ts';
import { createContinueButton } from '../../../bot/links.ts';
import {
  fromStoredResponse,
  getQuestionKindHandler,
  type LearnerResponse,
  type Question,
  toQuestionAnswer,
  toStoredResponse,
} from '../../../content/questions/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { recordPractice } from '../../practice/index.ts';
import { type DailyAnswer, type DailyPost, getPostShuffleSeed, toOpenPost } from '../rules/post.ts';
import type { DailyContext, DailyPostingServices } from '../services.ts';
import { assertNotOpenAgain, findOwnPlay, getPostedQuestion, type Play } from '../views/find-post.ts';

interface GradedAnswer {
  /** The id of the practice session that holds the result, unless its author has been erased. */
  readonly session?: number;
  /** Only the call that grades it has this sentence, and only if the answer reached the weekly limit for points. */
  readonly pointsNotice?: string;
}

/**
 * Grades an answer once, however many callers try. It counts for the post's channel and for the time when it was given.
 * A free-text answer becomes a draft for its author to grade. A late answer exists only as its session, so it is only
 * practice and stays out of the group's results.
 */
async function gradeDailyAnswer(
  post: DailyPost,
  question: Question,
  answer: DailyAnswer & { readonly isLate?: true },
  { store, learning }: Pick<DailyPostingServices, 'store' | 'learning'>,
): Promise<GradedAnswer> {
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
      post: answer.isLate ? undefined : toOpenPost(post),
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

export const gradePlay = async (
  post: DailyPost,
  question: Question,
  play: Play,
  context: DailyContext,
): Promise<GradedAnswer> => ('isLate' in play ? play : gradeDailyAnswer(post, question, play, context));

/** Grades the member's answer unless it has been graded. Returns `undefined` if they haven't played. */
export async function gradeOwnAnswer(
  post: DailyPost,
  question: Question,
  context: DailyContext,
): Promise<GradedAnswer | undefined> {
  const play = await findOwnPlay(post, context);
  return play && gradePlay(post, question, play, context);
}

function createAnswer({ id }: DailyPost, response: unknown, { learner, now }: DailyContext): DailyAnswer {
  const at = now();
  return { postId: id, learner: learner.id, response, at, day: getLearnerStudyDate(learner, at) };
}

/** Saves an answer that is never graded. Returns `undefined` if the post has closed. */
export const recordPlay = (post: DailyPost, response: string, context: DailyContext) =>
  context.store.dailyPosts.saveAnswer(createAnswer(post, response, context), context.now());

/** Saves a member's answer, and returns whether it is their first. `gradeOwnAnswer` grades one that was on time. */
export async function recordAnswer(
  post: DailyPost,
  question: Question,
  response: LearnerResponse,
  context: DailyContext,
): Promise<boolean> {
  const answer = createAnswer(post, toStoredResponse(question, response), context);
  const saved = await context.store.dailyPosts.saveAnswer(answer, answer.at);
  const isLate = !saved && !(await gradeOwnAnswer(post, question, context));
  if (isLate) {
    await assertNotOpenAgain(post, context);
    await gradeDailyAnswer(post, question, { ...answer, isLate }, context);
  }
  return saved?.isNew === true || isLate;
}
