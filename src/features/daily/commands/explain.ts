/** Answers a mention about a daily post, such as "why is C wrong?" The answer is always private. */

import { DAY_MS } from '@quorum/util';
import type { PostedMessage } from '../../../chat/adapter.ts';
import { privateReply, type Reply, text } from '../../../chat/index.ts';
import type { Question } from '../../../content/questions/index.ts';
import { isSeparateRequest, loadAnswerPolicy, WITHHELD_ANSWER_MESSAGE } from '../../course/index.ts';
import { gradeAndShowPost, gradeAndShowSolution } from '../flows/play.ts';
import { type DailyPost, getPostOptionOrder, isPostOpen } from '../rules/post.ts';
import type { DailyContext } from '../services.ts';
import { getPostedQuestion } from '../views/find-post.ts';
import { buildWithdrawnPostBlocks } from '../views/question.ts';
import { buildSolutionBlocks } from '../views/verdict.ts';

const PLAY_FIRST = privateReply(text('That one is still open. Play it first, and then ask me again.'));
const WITHHELD = privateReply(text(WITHHELD_ANSWER_MESSAGE));

/** Returns `undefined` unless the post is this channel's daily post, or the learner's personal question. */
export async function explainDailyPost(
  { channelRef, messageId }: PostedMessage,
  message: string,
  context: DailyContext,
): Promise<Reply | undefined> {
  const { store, learner, learning, now } = context;
  if (isSeparateRequest(message)) return undefined;
  const schedule = channelRef.isDirect
    ? await store.schedules.findByOwner(learner.id, 'personal')
    : await store.schedules.findByChannel(channelRef);
  const post = schedule && (await store.dailyPosts.findByMessage(schedule.id, messageId));
  if (!post) return undefined;
  if (await store.exams.isTakingExam(learner.id, now())) return WITHHELD;
  if (post.session === undefined) return explainChannelPost(post, context);
  const item = await learning.findItem(post.session, 0, now());
  if (!item?.review) return item && PLAY_FIRST;
  return (await isWithheld(item.question, post.at, context))
    ? WITHHELD
    : explain(item.question, item.displayOrder);
}

async function explainChannelPost(post: DailyPost, context: DailyContext): Promise<Reply> {
  const answer = await context.store.dailyPosts.findAnswer(post.id, context.learner.id);
  const isClosed = !isPostOpen(post, context.now());
  if (!isClosed && !answer) return PLAY_FIRST;
  if (post.puzzle)
    return privateReply(
      ...(await (isClosed ? gradeAndShowSolution(post, context) : gradeAndShowPost(post, context))),
    );
  const question = await getPostedQuestion(post, context.learning);
  if (!question) return privateReply(...buildWithdrawnPostBlocks(post));
  return isClosed && (await isWithheld(question, answer?.at, context))
    ? WITHHELD
    : explain(question, getPostOptionOrder(question, post.id));
}

/** Applies the policy of `/ask`, except that for a day, it would count a player's own answer as a quiz in progress. */
async function isWithheld(
  question: Question,
  playedAt: number | undefined,
  context: DailyContext,
): Promise<boolean> {
  const now = context.now();
  return playedAt !== undefined && now - playedAt <= DAY_MS
    ? (await context.store.dailyPosts.listOpenQuestions(now)).includes(question.id)
    : !(await loadAnswerPolicy(context))({ question });
}

const explain = (question: Question, displayOrder: readonly number[]): Reply =>
  privateReply(...buildSolutionBlocks(question, displayOrder));
