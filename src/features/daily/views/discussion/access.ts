/** A discussion is a post's follow-up with the answers that the channel's members wrote. This decides who may read them. */

import { escapeMarkdown } from '@quorum/util';
import { assertCanReadChannel, canModerateChannel } from '../../../../bot/access.ts';
import { assertSenderCan } from '../../../../bot/assistant-policy.ts';
import type { ChannelRef } from '../../../../chat/index.ts';
import type { Question } from '../../../../content/questions/index.ts';
import type { DailyPost } from '../../rules/post.ts';
import type { DailyViewContext, DailyViewServices } from '../../services.ts';
import { createPostNotFoundError, findOwnPlay, getPostedQuestion } from '../find-post.ts';
import { findTeamQuestion, TEAM_QUESTION_TITLE } from '../team-questions/post.ts';

export interface Discussion {
  readonly post: DailyPost;
  /** It is absent if the post has a question of the team's own. */
  readonly question?: Question;
  /** These two are Markdown. */
  readonly followUp: string;
  readonly strongAnswer: string | undefined;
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
  const channelRef = (await store.schedules.get(post.schedule))?.channelRef;
  if (!channelRef) return undefined;
  const common = { post, channelRef, closesAt: post.closesAt };
  const own = await findTeamQuestion(post, { store });
  // Its thread repeats none of its text, so that editing or deleting the question has to change only the post.
  if (own)
    return {
      ...common,
      title: TEAM_QUESTION_TITLE,
      followUp: 'How would you answer it in two sentences?',
      strongAnswer: escapeMarkdown(own.strongAnswer),
    };
  const question = await getPostedQuestion(post, learning);
  if (!question?.followUp) return undefined;
  const { subject: title = `Question for ${post.day}`, followUp, strongAnswer } = question;
  return { ...common, question, title, followUp, strongAnswer };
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
