/** Finds today's post for a member, wherever they ask for it. */

import { capitalize } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { crossFeatureActions } from '../../../bot/links.ts';
import {
  buttons,
  formatChannelTag,
  formatTimeTag,
  privateReply,
  type Reply,
  text,
} from '../../../chat/index.ts';
import { renderQuizItem } from '../../practice/index.ts';
import { dailyActions } from '../actions.ts';
import { buildResumeButton } from '../auto-pause.ts';
import { findOwnQuestions, startOwnQuestion } from '../own-question.ts';
import { findReadablePost } from '../post-content.ts';
import { postTodaysQuestionNow } from '../post-now.ts';
import type { DailyContext } from '../services.ts';
import { resolveNamedOrCurrentChannel } from '../setup/resolve-schedule.ts';
import { getPostNoun } from '../setup/settings.ts';
import type { DailySchedule } from '../store/schedules.ts';
import { buildDeletionWarning } from '../update.ts';
import { showPostOrVerdict } from './answers.ts';

const buildQuizButton = () => buttons({ action: crossFeatureActions.quiz.start.id(), label: 'Start a quiz' });

/**
 * Shows the channel's current post, or the member's verdict if they have played it. For a manager, it sends a schedule's
 * first post, and offers to send a later one early.
 */
export async function showOrPostTodaysQuestion(context: DailyContext): Promise<Reply> {
  const { store, channelRef, chatEvent, now } = context;
  const schedule = channelRef.isDirect
    ? undefined
    : await store.schedules.findByChannel(resolveNamedOrCurrentChannel(undefined, context));
  if (!schedule) return showQuestionWithoutSchedule(context);
  if (schedule.autoPausedAt !== undefined)
    return privateReply(
      text('The daily posts are paused here because nobody played.'),
      buttons(buildResumeButton(schedule)),
    );
  const day = getLocalDate(schedule.timezone, now());
  const todays = await store.dailyPosts.findByDay(schedule.id, day);
  // The season has no question here on a day when it posted before moving.
  const isElsewhere = !todays && (await store.seasons.findBySchedule(schedule.id))?.lastPostedOn === day;
  if (isElsewhere) return showQuestionWithoutSchedule(context);
  const warning = context.user.isManager ? await buildDeletionWarning(schedule, context) : [];
  if (todays?.messageId !== undefined)
    return privateReply(...warning, ...(await showPostOrVerdict(todays, context)));
  const previous = await store.dailyPosts.findPrevious(schedule.id, day);
  // Slack can be slow to report a role. It is worth waiting for only while there is no question to show.
  const user = (!todays && !previous && (await chatEvent.resolvePermissions?.())) || context.user;
  const canPost = user.isManager && !todays && schedule.nextDueAt !== undefined;
  if (canPost && !previous) return postEarly(schedule, context);
  const offer = canPost
    ? [buttons({ action: dailyActions.early.id({ scheduleId: schedule.id }), label: 'Post a new one now' })]
    : [];
  if (previous && (previous.closesAt ?? 0) > now())
    return privateReply(...warning, ...(await showPostOrVerdict(previous, context)), ...offer);
  if (schedule.nextDueAt === undefined) return showQuestionWithoutSchedule(context);
  if (todays)
    throw new UserError(
      todays.dropReason
        ? `Today’s question was skipped. ${capitalize(todays.dropReason).replace(/\.?$/, '.')}`
        : 'Today’s question is on its way.',
    );
  return privateReply(
    text(`The next ${getPostNoun(schedule)} will be posted ${formatTimeTag(schedule.nextDueAt)}.`),
    ...(canPost ? offer : [buildQuizButton()]),
  );
}

/** Prefers the member's unanswered personal question, then another channel's post, and then a question of their own. */
async function showQuestionWithoutSchedule(context: DailyContext): Promise<Reply> {
  const { store, channelRef, learning, learner, now } = context;
  const schedule = await store.schedules.findByOwner(learner.id, 'personal');
  const post =
    schedule && (await store.dailyPosts.findByDay(schedule.id, getLocalDate(schedule.timezone, now())));
  const personal = post?.session === undefined ? undefined : await learning.findItem(post.session, 0, now());
  if (personal && !personal.review) return privateReply(...(await renderQuizItem(personal, context)));
  const open = await findReadablePost(context);
  if (open && channelRef.isDirect) return privateReply(...(await showPostOrVerdict(open.post, context)));
  if (open)
    return privateReply(
      text(
        `Today’s ${open.post.puzzle ? 'puzzle' : 'question'} is in ${formatChannelTag(open.channelRef.channel)}.`,
      ),
      buildQuizButton(),
    );
  const item = (await findOwnQuestions(context)).open ?? (await startOwnQuestion(context));
  if (!item) throw new UserError('There are no questions yet.');
  return privateReply(...(await renderQuizItem(item, context)));
}

export async function postEarly(schedule: DailySchedule, context: DailyContext): Promise<Reply> {
  if (schedule.nextDueAt === undefined) throw new UserError('That schedule has been stopped.');
  const outcome = await postTodaysQuestionNow(schedule, context);
  const subject = `Today’s ${getPostNoun(schedule)}`;
  if (outcome === 'posted')
    return privateReply(text(`${subject} has been posted. The next one will follow the regular schedule.`));
  if (outcome === 'dropped') throw new UserError(`${subject} was skipped.`);
  const reason = (await context.store.schedules.get(schedule.id))?.lastError;
  return privateReply(
    text(
      reason
        ? `I couldn’t post it. ${reason} I’ll keep trying until the end of the day.`
        : `${subject} is on its way.`,
    ),
  );
}
