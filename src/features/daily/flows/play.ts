/** What follows a press on a post. A member's first answer is final, and gets its verdict at once, in private. */

import { type MessageBlock, privateReply, type Reply, text } from '../../../chat/index.ts';
import {
  ANSWER_OPTIONS_CHANGED_MESSAGE,
  type LearnerResponse,
  type Question,
} from '../../../content/questions/index.ts';
import {
  buildDraftAnswerBlocks,
  buildQuestionBlocks,
  findFeedbackModel,
  saveQuestionRun,
} from '../../practice/index.ts';
import { buildPuzzleMessage, enterDailyPost, resumePuzzle } from '../../puzzles/index.ts';
import { type DailyPost, getPostedPuzzle, isPostOpen } from '../rules/post.ts';
import type { DailyContext } from '../services.ts';
import { loadAccess, loadDiscussion } from '../views/discussion/access.ts';
import { assertNotOpenAgain, createPostNotFoundError, getPostedQuestion } from '../views/find-post.ts';
import { buildClosedPost, buildOpenPost } from '../views/post.ts';
import { buildPuzzleSolutionBlocks, describePuzzleEntry } from '../views/puzzle.ts';
import {
  buildLateQuestionBlocks,
  buildOptionsChangedNotice,
  buildWithdrawnPostBlocks,
} from '../views/question.ts';
import { buildTeamResult } from '../views/team-questions/post.ts';
import { buildDetailedVerdict, buildSolution, buildVerdict } from '../views/verdict.ts';
import { gradeAndShowDiscussion } from './discussion/answers.ts';
import { gradeOwnAnswer, recordAnswer } from './grading.ts';
import { claimReminderOffer } from './reminder.ts';
import { updateSplit } from './split.ts';

/** Shows a post's written answers if the member has played and has any to read, or else their verdict. */
export async function gradeAndShowPrevious(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  const discussion = await loadDiscussion(post.id, context);
  if (discussion) {
    const { play, ownAnswer } = await loadAccess(discussion, context);
    if (play && (ownAnswer || (await context.store.discussions.countShared(post.id)) > 0))
      return gradeAndShowDiscussion(discussion, context);
  }
  return gradeAndShowPost(post, context, { isDetailed: true });
}

/** Enters the member in the post if it is open, and shows its puzzle where they left it. */
export async function playPostedPuzzle(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  if (post.puzzle === undefined) throw createPostNotFoundError();
  if (!getPostedPuzzle(post)) return buildWithdrawnPostBlocks(post);
  const { store, learner, now } = context;
  const isEntered = await enterDailyPost(post.id, now(), context);
  const state = await resumePuzzle(post.puzzle, context);
  const finishedAt = (await store.puzzlePlays.get(learner.id, post.puzzle))?.finishedAt;
  const notice = state.notice ?? describePuzzleEntry(post, isEntered, finishedAt);
  return buildPuzzleMessage({ ...state, notice }, {}, context);
}

/** @param response It is absent if the member chose an option that the question no longer has. */
export async function saveAnswer(
  post: DailyPost,
  question: Question,
  response: LearnerResponse | undefined,
  context: DailyContext,
): Promise<Reply> {
  if (!response) return privateReply(...buildOptionsChangedNotice(post, question));
  const isFirst = await recordAnswer(post, question, response, context);
  // A request that runs again after a crash finds its own answer.
  const isRepeat = !isFirst && !context.chatEvent.crashedAttemptCount;
  return privateReply(
    ...(isRepeat ? [text('You’ve already played, and your first answer is final.')] : []),
    ...(await gradeAndShowPost(post, context)),
  );
}

/** Shows a closed post's solution, or the member's own result if they answered. An open post gives nothing away. */
export async function gradeAndShowSolution(post: DailyPost, context: DailyContext): Promise<MessageBlock[]> {
  if (isPostOpen(post, context.now())) return gradeAndShowPost(post, context);
  const puzzle = getPostedPuzzle(post);
  if (puzzle) return buildPuzzleSolutionBlocks(puzzle, context);
  const question = await getPostedQuestion(post, context.learning);
  if (!question || (await gradeOwnAnswer(post, question, context)))
    return gradeAndShowPost(post, context, { isDetailed: true });
  await assertNotOpenAgain(post, context);
  return buildSolution(post, question, await saveQuestionRun(question, context), context);
}

/** Shows the member's verdict, grading their answer if necessary, or the post as it stands if they haven't played. */
export async function gradeAndShowPost(
  post: DailyPost,
  context: DailyContext,
  { isDetailed = false } = {},
): Promise<MessageBlock[]> {
  const { store, learner, learning, now } = context;
  if (post.teamQuestion) return (await buildTeamResult(post, context)) ?? buildOpenPost(post, context);
  if (post.puzzle) {
    if (await store.dailyPosts.findAnswer(post.id, learner.id)) return playPostedPuzzle(post, context);
    return isPostOpen(post, now()) ? buildOpenPost(post, context) : buildClosedPost(post, context);
  }
  const question = await getPostedQuestion(post, learning);
  if (!question) return buildWithdrawnPostBlocks(post);
  const result = await gradeOwnAnswer(post, question, context);
  if (!result)
    return isPostOpen(post, now())
      ? buildOpenPost(post, context)
      : buildLateQuestionBlocks(post, question, context);
  const { session, pointsNotice } = result;
  const item = session === undefined ? undefined : await learning.findItem(session, 0, now(), question);
  if (!item) throw createPostNotFoundError();
  if (!item.review)
    return item.sessionItem.draft === undefined
      ? buildQuestionBlocks(item, ANSWER_OPTIONS_CHANGED_MESSAGE)
      : buildDraftAnswerBlocks(item, findFeedbackModel(context));
  const answered = { ...learning.toAnsweredItem({ ...item, review: item.review }), pointsNotice };
  const verdict = { post, question, answered, split: await updateSplit(post, context) };
  return isDetailed || item.review.undoneAt !== undefined
    ? buildDetailedVerdict(verdict, await saveQuestionRun(question, context), context)
    : buildVerdict(verdict, await claimReminderOffer(post, context), context);
}
