/** Gets a member today's post, or a question of their own, wherever they ask for it. */

import { UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { privateReply, type Reply } from '../../../chat/index.ts';
import { type QuizItem, renderQuizItem } from '../../practice/index.ts';
import type { DailyView } from '../api.ts';
import { type DailyPost, isPostOpen } from '../rules/post.ts';
import type { DailyContext } from '../services.ts';
import { findReadablePost, getPostedQuestion } from '../views/find-post.ts';
import { buildDeletionWarning } from '../views/post.ts';
import { resolveNamedOrCurrentChannel } from '../views/setup/find-schedule.ts';
import {
  buildAutoPausedReply,
  buildEarlyPostOffer,
  buildNextPostReply,
  buildPostElsewhereReply,
  buildPostView,
  describeUndeliveredPost,
  findOwnQuestions,
} from '../views/today.ts';
import { gradeOwnAnswer } from './grading.ts';
import { gradeAndShowPost } from './play.ts';
import { postEarly } from './post-now.ts';
import { refreshOpenPost } from './update.ts';

/**
 * Shows the channel's current post, or the member's verdict if they have played it. For a manager, it sends a schedule's
 * first post, and offers to send a later one early.
 */
export async function askOrPostTodaysQuestion(context: DailyContext): Promise<Reply> {
  const { store, channelRef, chatEvent, now } = context;
  const schedule = channelRef.isDirect
    ? undefined
    : await store.schedules.findByChannel(resolveNamedOrCurrentChannel(undefined, context));
  if (!schedule) return askQuestionWithoutSchedule(context);
  if (schedule.autoPausedAt !== undefined) return buildAutoPausedReply(schedule);
  const day = getLocalDate(schedule.timezone, now());
  const todays = await store.dailyPosts.findByDay(schedule.id, day);
  // The season has no question here on a day when it posted before moving.
  const isElsewhere = !todays && (await store.seasons.findBySchedule(schedule.id))?.lastPostedOn === day;
  if (isElsewhere) return askQuestionWithoutSchedule(context);
  const warning =
    context.user.isManager && (await refreshOpenPost(schedule, context))
      ? buildDeletionWarning(schedule)
      : [];
  if (todays?.messageId !== undefined)
    return privateReply(...warning, ...(await gradeAndShowPost(todays, context)));
  const previous = await store.dailyPosts.findPrevious(schedule.id, day);
  // Slack can be slow to report a role. It is worth waiting for only while there is no question to show.
  const user = (!todays && !previous && (await chatEvent.resolvePermissions?.())) || context.user;
  const canPost = user.isManager && !todays && schedule.nextDueAt !== undefined;
  if (canPost && !previous) return postEarly(schedule, context);
  const offer = canPost ? [buildEarlyPostOffer(schedule)] : [];
  if (previous && isPostOpen(previous, now()))
    return privateReply(...warning, ...(await gradeAndShowPost(previous, context)), ...offer);
  if (schedule.nextDueAt === undefined) return askQuestionWithoutSchedule(context);
  if (todays) throw new UserError(describeUndeliveredPost(todays));
  return buildNextPostReply(schedule, schedule.nextDueAt, context, offer[0]);
}

/** Prefers the member's unanswered personal question, then another channel's post, and then a question of their own. */
async function askQuestionWithoutSchedule(context: DailyContext): Promise<Reply> {
  const { store, channelRef, learning, learner, now } = context;
  const schedule = await store.schedules.findByOwner(learner.id, 'personal');
  const post =
    schedule && (await store.dailyPosts.findByDay(schedule.id, getLocalDate(schedule.timezone, now())));
  const personal = post?.session === undefined ? undefined : await learning.findItem(post.session, 0, now());
  if (personal && !personal.review) return privateReply(...(await renderQuizItem(personal, context)));
  const open = await findReadablePost(context);
  if (open && channelRef.isDirect) return privateReply(...(await gradeAndShowPost(open.post, context)));
  if (open) return buildPostElsewhereReply(open.post, open.channelRef);
  const item = (await findOwnQuestions(context)).open ?? (await startOwnQuestion(context));
  if (!item) throw new UserError('There are no questions yet.');
  return privateReply(...(await renderQuizItem(item, context)));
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

/** Grades the member's answer if necessary, and describes the post for the web app. */
export async function gradeAndDescribePost(post: DailyPost, context: DailyContext): Promise<DailyView> {
  const question = await getPostedQuestion(post, context.learning);
  const result = question && (await gradeOwnAnswer(post, question, context));
  return buildPostView(post, question, result?.session, context);
}
