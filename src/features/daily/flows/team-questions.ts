/** Posts a team's own question, and takes a member's choice. Such a post earns nothing, so nothing here is graded. */

import { deliverMessage } from '../../../bot/outbox.ts';
import { addPlatformDeadline } from '../../../bot/platform-deadline.ts';
import { assertCanPublish } from '../../../bot/publishing.ts';
import { type ChannelRef, formatTimeTag, type MessageBlock, text } from '../../../chat/index.ts';
import { ANSWER_OPTIONS_CHANGED_MESSAGE } from '../../../content/questions/index.ts';
import type { OutboxMessage } from '../../../infra/db/index.ts';
import { getChoiceKey } from '../rules/team-question.ts';
import type { DailyContext } from '../services.ts';
import { createPostNotFoundError, loadPost } from '../views/find-post.ts';
import { findTeamQuestion } from '../views/team-questions/post.ts';
import { recordPlay } from './grading.ts';
import { gradeAndShowPost } from './play.ts';
import { assertCanPost } from './post-now.ts';
import { dailyPostMessage, deliverNow, repost } from './update.ts';

/** Posts a question in a channel, and returns a sentence for the organizer. */
export async function postTeamQuestion(
  id: number,
  channelRef: ChannelRef,
  context: DailyContext,
): Promise<string> {
  const { store, now } = context;
  await Promise.all([assertCanPost(channelRef, context), assertCanPublish(channelRef, context)]);
  const { postId, isNew } = await store.teamQuestions.post(id, channelRef, now());
  // Only an edit tells whether someone has deleted the message.
  if (!isNew) await store.dailyPosts.markStale(postId);
  const found = await deliverNow(postId, context);
  const post = found?.isDeleted ? await repost(postId, channelRef, context) : found;
  if (post?.messageId === undefined || post.isDeleted)
    return 'I couldn’t post it just now, but I’ll keep trying.';
  const closing = `closes ${formatTimeTag(post.closesAt ?? post.at)}`;
  return isNew || found?.isDeleted
    ? `I’ve posted it, and it ${closing}.`
    : `It’s already open in this channel. You can post it again once it ${closing}.`;
}

/** Edits a question's newest post at once, and leaves the others and any failure to the scheduler. */
export async function editNewestPost(edits: readonly OutboxMessage[], context: DailyContext): Promise<void> {
  const newest = edits.at(-1);
  if (newest)
    await deliverMessage([dailyPostMessage], newest, addPlatformDeadline(context)).catch(() => undefined);
}

export async function saveTeamChoice(
  postId: number,
  key: string,
  context: DailyContext,
): Promise<MessageBlock[]> {
  const post = await loadPost({ postId }, context);
  if (post.teamQuestion === undefined) throw createPostNotFoundError();
  const question = await findTeamQuestion(post, context);
  const isOffered = question?.choices.some((choice) => getChoiceKey(choice) === key);
  const saved = isOffered ? await recordPlay(post, key, context) : undefined;
  const isRepeat = saved?.isNew === false && !context.chatEvent.crashedAttemptCount;
  return [
    ...(question && !isOffered ? [text(`**${ANSWER_OPTIONS_CHANGED_MESSAGE}**`)] : []),
    ...(isRepeat ? [text('You’ve already answered, and your first answer is final.')] : []),
    ...(await gradeAndShowPost(post, context)),
  ];
}
