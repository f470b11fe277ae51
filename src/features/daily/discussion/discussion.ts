/** A discussion is an open question with the answers that a channel's members wrote. This decides who may read them. */

import { DAY_MS } from '@quorum/util';
import { LRUCache } from 'lru-cache';
import { canManageChannel, isRequestFromChannel } from '../../../bot/access.ts';
import { disambiguateName, escapeDisplayName } from '../../../chat/display-names.ts';
import type { ChannelRef, ChatEvent } from '../../../chat/index.ts';
import type { Question } from '../../../content/questions/index.ts';
import { escapeMemberText } from '../../practice/index.ts';
import { findOwnResult } from '../grading.ts';
import { getPostedQuestion } from '../post-content.ts';
import type { DailyContext, DailyPostingServices } from '../services.ts';
import type { DailyPost } from '../store/daily-posts.ts';
import type { DiscussionKey } from '../store/discussions.ts';

const GROUP_QUESTION_OPEN_MS = 7 * DAY_MS;

/** Each store has its own, because the example group's questions have the same IDs as real ones. */
const questionCaches = new WeakMap<DailyPostingServices['store'], LRUCache<number, Discussion>>();

/** A form opens with no time for a query, so it repeats a member's question only if this process has loaded that. */
function getLoadedQuestions(store: DailyPostingServices['store']): LRUCache<number, Discussion> {
  const cache = questionCaches.get(store) ?? new LRUCache({ max: 5000, ttl: GROUP_QUESTION_OPEN_MS });
  questionCaches.set(store, cache);
  return cache;
}

/** No policy guards the opening of a form, so this returns a question only for a request from its own channel. */
export function getLoadedPrompt(
  id: number,
  request: ChatEvent,
  store: DailyPostingServices['store'],
): string | undefined {
  const question = getLoadedQuestions(store).get(id);
  return question && isRequestFromChannel(question.channelRef, request) ? question.prompt : undefined;
}

interface DiscussionBase {
  readonly id: number;
  readonly channelRef: ChannelRef;
  /** Plain text that names it in a menu. */
  readonly title: string;
  /** Markdown with a heading and the open question. */
  readonly prompt: string;
  /** In epoch milliseconds. */
  readonly closesAt: number;
}

export type Discussion = DiscussionBase &
  (
    | { readonly kind: 'post'; readonly post: DailyPost; readonly question: Question }
    | { readonly kind: 'group'; readonly asker: number }
  );

/** Returns `undefined` if the question is gone, or if the post has no follow-up. */
export async function loadDiscussion(
  { kind, id }: DiscussionKey,
  { store, learning }: DailyPostingServices,
): Promise<Discussion | undefined> {
  const loadChannel = async (schedule: number) => (await store.schedules.get(schedule))?.channelRef;
  if (kind === 'group') {
    const asked = await store.discussions.findVisibleQuestion(id);
    const channelRef = asked && (await loadChannel(asked.schedule));
    getLoadedQuestions(store).delete(id);
    if (!asked?.prompt || !channelRef) return undefined;
    const name = escapeDisplayName(disambiguateName({ id: asked.learner, name: asked.name }));
    const prompt = `**${name} asks the group:**\n${escapeMemberText(asked.prompt)}`;
    const closesAt = asked.at + GROUP_QUESTION_OPEN_MS;
    const discussion = { kind, id, channelRef, title: asked.prompt, prompt, closesAt, asker: asked.learner };
    getLoadedQuestions(store).set(id, discussion);
    return discussion;
  }
  const post = await store.dailyPosts.get(id);
  if (post?.closesAt === undefined) return undefined;
  const question = await getPostedQuestion(post, learning);
  const channelRef = await loadChannel(post.schedule);
  if (!question?.followUp || !channelRef) return undefined;
  const title = question.subject ?? `Question for ${post.day}`;
  const prompt = `**${title}**\n*${question.followUp}*`;
  return { kind, id, channelRef, title, prompt, closesAt: post.closesAt, post, question };
}

/**
 * Works out what a member of the discussion's channel may do.
 *
 * A follow-up can give away the key, so a member plays first. While the discussion is open, they also write before they
 * read, even if only for themselves. A moderator needn't write, or play a post that no longer earns points.
 */
export async function loadAccess(discussion: Discussion, context: DailyContext) {
  const { store, learner, now } = context;
  const isOpen = discussion.closesAt > now();
  const isOrganizer = canManageChannel(discussion.channelRef, context);
  const isAsker = discussion.kind === 'group' && discussion.asker === learner.id;
  const ownAnswer = await store.discussions.findAnswer(discussion, learner.id);
  const hasPlayed =
    discussion.kind === 'group' ||
    (await findOwnResult(discussion.post, discussion.question, context)) !== undefined;
  const canRead = isOpen
    ? hasPlayed && (ownAnswer !== undefined || isOrganizer || isAsker)
    : hasPlayed || isOrganizer;
  // A closed post can still be played for practice, and so can its follow-up.
  const canWrite = hasPlayed && (isOpen || discussion.kind === 'post');
  return { isOpen, isOrganizer, isAsker, ownAnswer, hasPlayed, canRead, canWrite };
}
