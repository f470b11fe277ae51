/** Finds the group that a member studies with, even from a direct message, which on Discord belongs to no server. */

import type { RequestContext } from '../../bot/command.ts';
import { getLocalDate } from '../../bot/learner-days.ts';
import {
  getWorkspaceScope,
  type Learner,
  parseWorkspaceScope,
  type WorkspaceIdentity,
} from '../../infra/db/index.ts';
import { datePreferences } from '../../infra/db/preferences.ts';
import type { DailyStore } from './services.ts';

/** The sender of a request, or the owner of a personal schedule. */
export type GroupMember = Pick<RequestContext, 'learner' | 'user' | 'channelRef'>;
type OwnGroupStore = Pick<DailyStore, 'schedules' | 'seasons' | 'answers' | 'learners'>;

const hasPosts = async ({ platform, workspaceId }: WorkspaceIdentity, store: OwnGroupStore) =>
  (await store.schedules.listByWorkspace(platform, workspaceId)).length > 0;

/** Returns the first of these that has a daily post: the account's workspace, the one that gets its points, and their season's. */
export async function findOwnGroup(
  { learner, user, channelRef }: GroupMember,
  store: OwnGroupStore,
): Promise<WorkspaceIdentity | undefined> {
  if (await hasPosts(user, store)) return user;
  const credited = await store.answers.findCreditedWorkspace(learner.id, channelRef);
  if (await hasPosts(credited, store)) return credited;
  return (await store.seasons.listByLearner(learner.id))[0]?.channelRef;
}

/**
 * Saves the group's time zone for a member who has none, and returns the updated learner. It is kept apart from a zone
 * of their own, so that they are still asked for one, and so that their streak doesn't depend on a guess. A member of
 * several groups stays with the first for as long as it posts.
 */
export async function followGroupTimezone(member: GroupMember, store: OwnGroupStore): Promise<Learner> {
  const { learner } = member;
  if (learner.timezone !== undefined) return learner;
  const saved = learner.preferences?.group;
  const followed = saved && parseWorkspaceScope(saved.scope);
  const workspace =
    followed && (await hasPosts(followed, store)) ? followed : await findOwnGroup(member, store);
  if (!workspace) return learner;
  const scope = getWorkspaceScope(workspace);
  const { timezone } = await store.seasons.getGroup(scope);
  if (scope === saved?.scope && timezone === saved.timezone) return learner;
  const group = { scope, timezone };
  // The dates come first, so that the next request repeats both steps after a crash.
  if (!saved) await store.answers.recomputeDates(learner.id, (at) => getLocalDate(timezone, at));
  await store.learners.updatePreferences(learner.id, datePreferences.change({ group }));
  return datePreferences.apply(learner, { group });
}
