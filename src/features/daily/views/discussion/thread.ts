/** The thread under a post. It waits until the post closes, because a preview of its messages could give away the key. */

import { escapeMarkdown } from '@quorum/util';
import { listUserIds } from '../../../../bot/access.ts';
import {
  buttons,
  formatChannelTag,
  type MessageBlock,
  type NamedUser,
  type ReplyThread,
  text,
} from '../../../../chat/index.ts';
import { getWorkspaceScope, type OutboxMessage } from '../../../../infra/db/index.ts';
import { takeCurrentMembers } from '../../../leaderboard/index.ts';
import { createReadButton } from '../../actions.ts';
import type { DailyPost } from '../../rules/post.ts';
import type { DailyViewServices } from '../../services.ts';
import { hasGroup } from '../boards.ts';
import { buildOwnAnswerButton } from '../question.ts';
import { type Discussion, loadDiscussion } from './access.ts';

export const MAX_MENTIONED_WRITERS = 5;

const buildOpening = ({ post, followUp }: Discussion, invitation: string): MessageBlock[] => [
  text(`**${followUp}**`),
  text(`${invitation} Reply here.`),
  buttons(createReadButton(post.id)),
];

/** Builds an opening that mentions and counts nobody. */
export const buildLaterOpening = (discussion: Discussion): MessageBlock[] =>
  buildOpening(discussion, 'What would you say?');

/** Those whose answers will follow come first. */
export const listWriters = async ({ post, channelRef }: Discussion, { store }: DailyViewServices) =>
  (await store.discussions.listShared(post.id, getWorkspaceScope(channelRef))).toSorted(
    (a, b) => Number(b.isInThread) - Number(a.isInThread) || a.id - b.id,
  );

/**
 * Returns the title and the opening of a post's thread. A post with a follow-up gets one if anyone shared an answer, and any
 * other post does if a group played it.
 */
export async function planThread(
  post: DailyPost,
  services: DailyViewServices,
): Promise<ReplyThread | undefined> {
  const { store } = services;
  const discussion = await loadDiscussion(post.id, services);
  if (!discussion) {
    if (post.teamQuestion) return undefined;
    if (!(await hasGroup(post, services)) || (await store.dailyPosts.countAnswers(post.id)) === 0)
      return undefined;
    const prompt = post.puzzle
      ? 'Have you seen this bug in a real system?'
      : 'How would you explain this to an interviewer in two sentences?';
    return {
      title: `Discussion: ${post.puzzle ? 'puzzle' : 'question'} for ${post.day}`,
      // On Discord, a message keeps its key in a button.
      firstMessage: [text(prompt), buttons(buildOwnAnswerButton(post))],
    };
  }
  const { title, channelRef } = discussion;
  const writers = await listWriters(discussion, services);
  if (writers.length === 0) return undefined;
  const users: NamedUser[] = [];
  const { members } = await takeCurrentMembers(writers, MAX_MENTIONED_WRITERS, channelRef, services);
  for (const { learner, name } of members) {
    const [id] = await listUserIds(learner, channelRef, store);
    if (id) users.push({ id, name });
  }
  const firstMessage = buildOpening(
    discussion,
    writers.length === 1
      ? 'One of you wrote an answer. What would the others add?'
      : `${writers.length} of you wrote answers. Where do you disagree?`,
  );
  // A mention adds the writers to the thread. A lone writer has nothing new to read.
  if (writers.length > 1 && users.length > 0) firstMessage.unshift({ kind: 'mention', users });
  return { title, firstMessage };
}

export interface ThreadAnswerDetails {
  /** The thread's title, as plain text. */
  readonly title: string;
}

const describeThread = ({ details, channelRef }: OutboxMessage<ThreadAnswerDetails>): string =>
  `“${escapeMarkdown(details.title)}”${channelRef ? ` in ${formatChannelTag(channelRef.channel)}` : ''}`;

export function describeOutdatedThreads(messages: readonly OutboxMessage<ThreadAnswerDetails>[]): string {
  const threads = messages.map(describeThread);
  return `I couldn’t change the answer in ${threads.length === 1 ? 'the thread' : 'the threads'} ${threads.join(', ')}. I’ll keep trying for a day. If it’s still there, ask a moderator to delete it.`;
}
