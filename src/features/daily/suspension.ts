/** Schedules are suspended when a workspace removes the bot, and they resume when it is added again. */
import type { WorkspaceMembership } from '../../chat/adapter.ts';
import type { WorkspaceIdentity } from '../../infra/db/index.ts';
import { computeNextDueTime } from './post.ts';
import type { DailyPostingServices } from './services.ts';

export async function resumeWorkspaceSchedules(
  workspace: WorkspaceIdentity,
  services: DailyPostingServices,
): Promise<void> {
  const { store, now } = services;
  for (const schedule of await store.schedules.resume(workspace, now()))
    await store.schedules.updateDueTimes([
      { id: schedule.id, nextDueAt: await computeNextDueTime(schedule, services) },
    ]);
}

/**
 * Suspends or resumes schedules to match the workspaces that the bot belongs to. Returns how many were
 * suspended.
 */
export async function syncSchedulesWithWorkspaces(
  [platform, isMemberOf]: WorkspaceMembership,
  services: DailyPostingServices,
): Promise<number> {
  const { store, now } = services;
  let suspendedCount = 0;
  for (const { channelRef, suspendedAt } of await store.schedules.listChannelSchedules(platform)) {
    const isMember = isMemberOf(channelRef);
    if (isMember && suspendedAt !== undefined) await resumeWorkspaceSchedules(channelRef, services);
    if (isMember === false && suspendedAt === undefined)
      suspendedCount += await store.schedules.suspend(channelRef, now());
  }
  return suspendedCount;
}
