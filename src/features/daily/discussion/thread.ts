/** The thread under a post. It waits until the post closes, because a preview of its messages could give away the key. */

import { listUserIds } from '../../../bot/access.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import { addPlatformDeadline } from '../../../bot/platform-deadline.ts';
import { buttons, type MessageBlock, type NamedUser, type ReplyThread, text } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import { takeCurrentMembers } from '../../leaderboard/index.ts';
import { createReadButton } from '../actions.ts';
import { hasGroup } from '../group.ts';
import { buildOwnAnswerButton } from '../present.ts';
import type { DailyPostingServices } from '../services.ts';
import type { DailyPost } from '../store/daily-posts.ts';
import { type Discussion, loadDiscussion } from './discussion.ts';
import { THREAD_OPENING, threadAnswer } from './thread-answers.ts';
import { withholdIfRefused } from './withheld-answers.ts';

const MAX_MENTIONED_WRITERS = 5;

const buildOpening = ({ question }: Discussion, postId: number, invitation: string): MessageBlock[] => [
  text(`**${question.followUp}**`),
  text(`${invitation} Reply here.`),
  buttons(createReadButton(postId)),
];

/** Those whose answers will follow come first. */
const listWriters = async ({ post, channelRef }: Discussion, { store }: DailyPostingServices) =>
  (await store.discussions.listShared(post.id, getWorkspaceScope(channelRef))).toSorted(
    (a, b) => Number(b.isInThread) - Number(a.isInThread) || a.id - b.id,
  );

/**
 * Withholds the answers that a thread may no longer show, so that it neither counts them nor opens only for them. A
 * failure doesn't hold up the closing, because each answer is checked again before it is posted.
 */
export async function withholdRefusedAnswers(postId: number, services: DailyPostingServices): Promise<void> {
  const discussion = await loadDiscussion(postId, services);
  if (!discussion) return;
  const hurried = addPlatformDeadline(services);
  const writers = (await listWriters(discussion, services)).slice(0, MAX_MENTIONED_WRITERS);
  await Promise.allSettled(
    writers.map(({ learner }) => withholdIfRefused(postId, learner, discussion.channelRef, hurried)),
  );
}

/**
 * Returns the title and the opening of a post's thread. A post with a follow-up gets one if anyone shared an answer, and any
 * other post does if a group played it.
 */
export async function planThread(
  post: DailyPost,
  services: DailyPostingServices,
): Promise<ReplyThread | undefined> {
  const { store } = services;
  const discussion = await loadDiscussion(post.id, services);
  if (!discussion) {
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
    post.id,
    writers.length === 1
      ? 'One of you wrote an answer. What would the others add?'
      : `${writers.length} of you wrote answers. Where do you disagree?`,
  );
  // A mention adds the writers to the thread. A lone writer has nothing new to read.
  if (writers.length > 1 && users.length > 0) firstMessage.unshift({ kind: 'mention', users });
  return { title, firstMessage };
}

/**
 * A thread's opening and its answers are one kind of message, which keeps them in order. The first change to the answers
 * replaces the opening with one that mentions and counts nobody, so that a withdrawal or an erasure leaves no trace in it.
 */
export const threadMessage: MessageKind<DailyPostingServices> = {
  ...threadAnswer,
  async render(message, services) {
    if (message.occasion !== THREAD_OPENING) return threadAnswer.render(message, services);
    const postId = Number(message.subject);
    if (message.messageId === null) {
      const post = await services.store.dailyPosts.get(postId);
      const thread = post && (await planThread(post, services));
      return thread && { blocks: thread.firstMessage };
    }
    const discussion = await loadDiscussion(postId, services);
    return discussion && { blocks: buildOpening(discussion, postId, 'What would you say?'), isFinal: true };
  },
};
