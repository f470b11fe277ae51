/** Finds the group that a member studies with, even from a direct message, which on Discord belongs to no server. */

import type { RequestContext } from '../../bot/command.ts';
import { getWorkspaceScope, type Learner, type WorkspaceIdentity } from '../../infra/db/index.ts';
import type { DailyStore } from './services.ts';

/** The sender of a request, or the owner of a personal schedule. */
export type GroupMember = Pick<RequestContext, 'learner' | 'user' | 'channelRef'>;
export type OwnGroupStore = Pick<DailyStore, 'schedules' | 'seasons' | 'answers' | 'learners'>;

/** Returns the first of these that has a daily post: the account's workspace, the one that gets its points, and their season's. */
export async function findOwnGroup(
  { learner, user, channelRef }: GroupMember,
  store: OwnGroupStore,
): Promise<WorkspaceIdentity | undefined> {
  const hasPosts = async ({ platform, workspaceId }: WorkspaceIdentity) =>
    (await store.schedules.listByWorkspace(platform, workspaceId)).length > 0;
  if (await hasPosts(user)) return user;
  const credited = await store.answers.findCreditedWorkspace(learner.id, channelRef);
  if (await hasPosts(credited)) return credited;
  return (await store.seasons.listByLearner(learner.id))[0]?.channelRef;
}

/**
 * Saves the group's time zone for a member who has none, and returns the updated learner. It is kept apart from a zone
 * of their own, so that they are still asked for one, and so that their streak doesn't depend on a guess.
 */
export async function followGroupTimezone(member: GroupMember, store: OwnGroupStore): Promise<Learner> {
  const { learner } = member;
  const workspace = learner.timezone === undefined && (await findOwnGroup(member, store));
  if (!workspace) return learner;
  const { timezone: groupTimezone } = await store.seasons.getGroup(getWorkspaceScope(workspace));
  if (groupTimezone !== learner.preferences?.groupTimezone)
    await store.learners.updatePreferences(learner.id, { groupTimezone });
  return { ...learner, preferences: { ...learner.preferences, groupTimezone } };
}
