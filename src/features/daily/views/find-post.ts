/** Finds posts, and a member's part in them. */

import { sortBy, uniq } from 'es-toolkit';
import { canReadChannel, isRequestFromChannel } from '../../../bot/access.ts';
import { UserError } from '../../../bot/command.ts';
import { formatChannelTag } from '../../../chat/index.ts';
import type { Question } from '../../../content/questions/index.ts';
import { getWorkspaceScope, parseWorkspaceScope, type WorkspaceIdentity } from '../../../infra/db/index.ts';
import type { DailyPostArgs } from '../actions.ts';
import { type DailyAnswer, type DailyPost, getPostShuffleSeed, isPostOpen } from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyViewContext, DailyViewServices, DailyViewStore } from '../services.ts';

/** Returns the question as it was posted. */
export async function getPostedQuestion(
  post: DailyPost,
  learning: DailyViewServices['learning'],
): Promise<Question | undefined> {
  const saved = post.generatedQuestion as Question | undefined;
  if (saved) return learning.isRetiredQuestion(saved.id) ? { ...saved, retired: true } : saved;
  return post.question === undefined ? undefined : learning.getQuestion(post.question);
}

export type MemberViewContext = Pick<DailyViewContext, 'user' | 'channelRef' | 'learner'> &
  Pick<DailyViewServices, 'store' | 'learning' | 'workers' | 'scenarios' | 'now' | 'messenger'>;

/** Each check is a call to the platform. */
const MAX_CHECKED_CHANNELS = 10;

/** Finds the newest open post that the member is known to be able to read. */
export async function findReadablePost(context: MemberViewContext) {
  const { store, channelRef, now } = context;
  for (const open of await store.dailyPosts.listOpen(channelRef, now(), MAX_CHECKED_CHANNELS))
    if (await canReadChannel(open.channelRef, context).catch(() => false)) return open;
  return undefined;
}

/** Finds the season's open post, or else the newest that the member can read, unless they have played it. */
export async function findUnplayedPost(
  workspace: WorkspaceIdentity,
  context: MemberViewContext,
): Promise<DailyPost | undefined> {
  const { store, learner, now } = context;
  const open = await store.dailyPosts.listOpen(workspace, now(), MAX_CHECKED_CHANNELS);
  for (const { post, channelRef } of sortBy(open, [({ post }) => !post.season])) {
    if (await store.dailyPosts.findAnswer(post.id, learner.id)) return undefined;
    if (await canReadChannel(channelRef, context).catch(() => false)) return post;
  }
  return undefined;
}

const MAX_OPEN_POSTS = 100;

/** @throws UserError if a closed post's question is open in its workspace, and the member could still answer it there. */
export async function assertNotOpenAgain(
  { id, schedule, question, teamQuestion }: DailyPost,
  context: MemberViewContext,
): Promise<void> {
  const { store, learner, now } = context;
  if (teamQuestion) {
    const open = await findOpenPost({ id: schedule }, context);
    if (open && !(await store.dailyPosts.findAnswer(open.id, learner.id)))
      throw new UserError('This question is open again. Answer it on its new post first.');
    return;
  }
  const workspace = (await store.schedules.get(schedule))?.channelRef ?? context.channelRef;
  for (const { post, channelRef } of await store.dailyPosts.listOpen(workspace, now(), MAX_OPEN_POSTS)) {
    if (post.id === id || post.question !== question) continue;
    if (await store.dailyPosts.findAnswer(post.id, learner.id)) continue;
    if (isRequestFromChannel(channelRef, context) || (await canReadChannel(channelRef, context)))
      throw new UserError(
        `This is today’s question in ${formatChannelTag(channelRef.channel)}. Play it there first.`,
      );
  }
}

export async function loadPost({ postId }: DailyPostArgs, { store }: DailyViewContext): Promise<DailyPost> {
  const post = await store.dailyPosts.get(postId);
  // Only a channel's posts close. A personal question has the buttons of a quiz.
  if (post?.closesAt === undefined) throw createPostNotFoundError();
  return post;
}

export const createPostNotFoundError = () =>
  new UserError('That question is no longer available. Use `/daily` to see today’s question.');

/**
 * Finds an open post that the member can read, whether their group meets here or in Discord or Slack. A season's post
 * comes first, because it is the one that earns the day's points.
 *
 * @throws UserError if the platform can't say whether they may read it. A question of their own would use up those points.
 */
export async function findGroupPost(context: DailyViewContext): Promise<DailyPost | undefined> {
  const { store, learner, channelRef, now } = context;
  const [credited, scopes] = await Promise.all([
    store.answers.findCreditedWorkspace(learner.id, channelRef),
    store.learners.listWorkspaceScopes(learner.id),
  ]);
  const lists = await Promise.all(
    uniq([getWorkspaceScope(credited), ...scopes]).map((scope) =>
      store.dailyPosts.listOpen(parseWorkspaceScope(scope), now(), MAX_CHECKED_CHANNELS),
    ),
  );
  for (const open of sortBy(lists.flat(), [({ post }) => !post.season]).slice(0, MAX_CHECKED_CHANNELS))
    if (await canReadChannel(open.channelRef, context)) return open.post;
  return undefined;
}

/** A member's answer to a post's question. One that came late exists only as its practice session. */
export type Play = DailyAnswer | { readonly isLate: true; readonly session: number };

/** Returns the member's answer, which a crash may have left ungraded, or `undefined` if they haven't played. */
export async function findOwnPlay(
  post: DailyPost,
  { store, learner }: DailyViewContext,
): Promise<Play | undefined> {
  const answer = await store.dailyPosts.findAnswer(post.id, learner.id);
  if (answer) return answer;
  const sessions = await store.practiceSessions.listSince(learner.id, post.at);
  const late = sessions.find(
    ({ filter }) => filter.isLate && filter.shuffleSeed === getPostShuffleSeed(post.id),
  );
  return late && { isLate: true, session: late.id };
}

export async function findOpenPost(
  { id }: Pick<DailySchedule, 'id'>,
  { store, now }: Pick<DailyViewServices, 'store' | 'now'>,
) {
  const post = await store.dailyPosts.findPrevious(id, '9999-12-31');
  return post && isPostOpen(post, now()) ? post : undefined;
}

/** The sender of a request, or the owner of a personal schedule. */
export type GroupMember = Pick<DailyViewContext, 'learner' | 'user' | 'channelRef'>;
type OwnGroupViewStore = Pick<DailyViewStore, 'schedules' | 'seasons' | 'answers'>;

export const hasPosts = async ({ platform, workspaceId }: WorkspaceIdentity, store: OwnGroupViewStore) =>
  (await store.schedules.listByWorkspace(platform, workspaceId)).length > 0;

/** Returns the first of these that has a daily post: the account's workspace, the one that gets its points, and their season's. */
export async function findOwnGroup(
  { learner, user, channelRef }: GroupMember,
  store: OwnGroupViewStore,
): Promise<WorkspaceIdentity | undefined> {
  if (await hasPosts(user, store)) return user;
  const credited = await store.answers.findCreditedWorkspace(learner.id, channelRef);
  if (await hasPosts(credited, store)) return credited;
  return (await store.seasons.listByLearner(learner.id))[0]?.channelRef;
}
