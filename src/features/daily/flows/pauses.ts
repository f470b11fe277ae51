/**
 * The reasons why a schedule stops by itself:
 * - Neither platform tells a deleted channel from a hidden one, so a schedule that can't post keeps trying for a few
 *   posts, and then stops.
 * - A channel's schedule pauses when nobody plays, says so once, and waits for any member to resume it.
 * - Schedules are suspended when a workspace removes the bot, and they resume when it is added again.
 */

import type { WorkspaceMembership } from '../../../chat/adapter.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import type { DailyPost } from '../rules/post.ts';
import { type DailySchedule, MAX_LOST_POSTS } from '../rules/schedule.ts';
import type { DailyPostingServices } from '../services.ts';
import { computeNextDueTime } from '../views/due-time.ts';
import { blockedNotice, pauseNotice } from '../views/notices.ts';

/** Records why posting fails, and tells the schedule's creator if the reason is new. */
export const reportBlockedChannel = (
  { id, kind, nextDueAt, channelRef }: DailySchedule,
  reason: string,
  { store }: DailyPostingServices,
): Promise<void> =>
  store.transaction(async () => {
    const details = { reason };
    if ((await store.schedules.setLastError(id, reason)) && kind === 'channel' && nextDueAt !== undefined)
      await store.outbox.enqueue({ kind: blockedNotice.name, subject: id, place: channelRef, details });
  });

/** Stops a schedule that has just lost its third post in a row, if the platform still refuses its channel. */
export async function stopIfChannelIsGone(
  schedule: DailySchedule,
  lost: DailyPost,
  services: DailyPostingServices,
): Promise<void> {
  const { store, messenger, now } = services;
  const { id, kind, channelRef, nextDueAt, restartedAt = 0 } = schedule;
  if (kind !== 'channel' || nextDueAt === undefined) return;
  if ((await store.dailyPosts.countLostInARow(lost, restartedAt)) < MAX_LOST_POSTS) return;
  const reason = await messenger(channelRef.platform)
    ?.checkCanPost(channelRef)
    .catch(() => undefined);
  if (reason === undefined) return;
  const details = { reason, hasStopped: true };
  await store.transaction(async () => {
    if (await store.schedules.stopIfRunning(id, now()))
      await store.outbox.enqueue({ kind: blockedNotice.name, subject: id, place: channelRef, details });
  });
}

/** Stops a due schedule until any member resumes it, and enqueues the notice. */
export const pauseIdleSchedule = ({ id, channelRef }: DailySchedule, { store, now }: DailyPostingServices) =>
  store.transaction(async () => {
    if (await store.schedules.pauseAutomatically(id, now()))
      await store.outbox.enqueue({ kind: pauseNotice.name, subject: id, place: channelRef });
  });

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
