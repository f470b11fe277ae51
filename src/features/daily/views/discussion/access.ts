/** A discussion is a post's follow-up with the answers that the channel's members wrote. This decides who may read them. */

import { assertCanReadChannel, canModerateChannel } from '../../../../bot/access.ts';
import { assertSenderCan } from '../../../../bot/assistant-policy.ts';
import type { ChannelRef } from '../../../../chat/index.ts';
import type { Question } from '../../../../content/questions/index.ts';
import type { DailyPost } from '../../rules/post.ts';
import type { DailyViewContext, DailyViewServices } from '../../services.ts';
import { createPostNotFoundError, findOwnPlay, getPostedQuestion } from '../find-post.ts';

export interface Discussion {
  readonly post: DailyPost;
  readonly question: Question;
  readonly channelRef: ChannelRef;
  /** Plain text that names it in a menu. */
  readonly title: string;
  /** In epoch milliseconds. */
  readonly closesAt: number;
}

/** Returns `undefined` if the post or its question is gone, or if it has no follow-up. */
export async function loadDiscussion(
  postId: number,
  { store, learning }: DailyViewServices,
): Promise<Discussion | undefined> {
  const post = await store.dailyPosts.get(postId);
  if (post?.closesAt === undefined) return undefined;
  const question = await getPostedQuestion(post, learning);
  const channelRef = (await store.schedules.get(post.schedule))?.channelRef;
  if (!question?.followUp || !channelRef) return undefined;
  const title = question.subject ?? `Question for ${post.day}`;
  return { post, question, channelRef, title, closesAt: post.closesAt };
}

/** @throws UserError if `loadDiscussion` finds none. */
export async function requireDiscussion(
  args: { readonly postId: number } | undefined,
  context: DailyViewContext,
): Promise<Discussion> {
  const discussion = args && (await loadDiscussion(args.postId, context));
  if (!discussion) throw createPostNotFoundError();
  return discussion;
}

/** @throws UserError unless the requester is a person who can read the channel. */
export async function assertIsMember(channelRef: ChannelRef, context: DailyViewContext): Promise<void> {
  assertSenderCan('join-discussion', context);
  await assertCanReadChannel(channelRef, context);
}

/**
 * Works out what a member of the discussion's channel may do.
 *
 * A follow-up can give away the key, so while the discussion is open, a member plays first. They also write before they
 * read, even if only for themselves, unless they moderate. Anyone may read a closed one. Its post can still be played
 * for practice, so whoever has played may write.
 */
export async function loadAccess({ post, channelRef, closesAt }: Discussion, context: DailyViewContext) {
  const { store, learner, now } = context;
  const isOpen = closesAt > now();
  const isModerator = canModerateChannel(channelRef, context);
  const ownAnswer = await store.discussions.findAnswer(post.id, learner.id);
  const play = await findOwnPlay(post, context);
  const isRemoved = await store.discussions.hasRemoval(post.id, learner.id);
  const canRead = !isOpen || (play !== undefined && (ownAnswer !== undefined || isModerator));
  return { isOpen, isModerator, ownAnswer, play, isRemoved, canRead };
}

export type DiscussionAccess = Awaited<ReturnType<typeof loadAccess>>;
