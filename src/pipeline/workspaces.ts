/**
 * Handles the bot being added to or removed from a workspace. `docs/reference/data.md` says which data is
 * retained.
 */

import type { Command, RemovedChannelPredicate } from '../bot/command.ts';
import type { AppLogger, WorkspaceLifecycle } from '../chat/adapter.ts';
import { getDatabaseUnwritableReason } from '../chat/index.ts';
import { createKeyedQueue } from '../chat/ordering.ts';
import { postOnce } from '../chat/post-once.ts';
import { retry } from '../lib/retry.ts';
import type { BotServices } from './services.ts';

/** Platforms send these events only once, so they are retried while the database is unavailable. */
const RETRY_DELAYS_MS = [1_000, 5_000, 30_000, 120_000, 600_000];

export function createWorkspaceHooks(
  commands: readonly Command[],
  services: BotServices,
  log: AppLogger,
): WorkspaceLifecycle {
  const runWithRetry = (work: () => Promise<void>): Promise<void> =>
    retry(work, {
      delayMs: RETRY_DELAYS_MS,
      shouldRetry: (error) => getDatabaseUnwritableReason(error) !== undefined,
      unref: true,
    }).catch((err) => log.error({ err }, 'failed to process a workspace membership change'));
  let queueTail = Promise.resolve();
  /**
   * Changes apply in order, because admins often remove and immediately re-add the bot to change its
   * permissions.
   */
  const enqueue = (work: () => Promise<void>) => {
    queueTail = queueTail.then(() => runWithRetry(work));
    return queueTail;
  };
  const notifyCommands = async (isRemoved: RemovedChannelPredicate) => {
    for (const command of commands) await command.onBotRemoved?.(isRemoved, services);
  };
  const hooks = commands.flatMap((command) => command.schedules ?? []);
  const greetingQueue = createKeyedQueue();
  const { store, now } = services;
  return {
    onAdded: (workspace) =>
      enqueue(async () => {
        await store.workspaces.markAdded([workspace]);
        for (const hook of hooks) await hook.resume(workspace, services);
      }),
    async isNew(workspace) {
      let isJoined = true;
      await enqueue(async () => {
        isJoined = await store.workspaces.isJoined(workspace);
      });
      return !isJoined;
    },
    greet: (channelRef, messenger) =>
      // A platform can deliver the event twice, and the second delivery must find the first one's message.
      greetingQueue(channelRef.channel, '', async () => {
        if (services.allowlist?.isPlaceAllowed(channelRef) === false) return;
        for (const command of commands) {
          const greeting = await command.buildGreeting?.(channelRef, services);
          if (greeting) await postOnce(messenger, channelRef, { ...greeting, dedupeKey: 'greeting' }, true);
        }
      }).catch((error: Error) => log.warn({ reason: error.message }, 'failed to post the greeting')),
    onRemoved: ({ platform, workspaceId }) =>
      enqueue(async () => {
        await store.workspaces.markRemoved({ platform, workspaceId }, now());
        let schedules = 0;
        for (const hook of hooks) schedules += await hook.suspend({ platform, workspaceId }, services);
        await notifyCommands(
          (channelRef) =>
            channelRef.platform === platform &&
            channelRef.workspaceId === workspaceId &&
            !channelRef.isBotAbsent,
        );
        log.info({ platform, workspaceId, schedules }, 'the bot was removed');
      }),
    reconcile: (platform, isMember, joinedSpaces) =>
      enqueue(async () => {
        // This comes first, because the data of a workspace that has added the bot again may be about to expire.
        await store.workspaces.markAdded(joinedSpaces.map((workspaceId) => ({ platform, workspaceId })));
        for (const workspace of await store.workspaces.listJoined(platform))
          if (isMember(workspace) === false) await store.workspaces.markRemoved(workspace, now());
        let schedules = 0;
        for (const hook of hooks) schedules += await hook.reconcile([platform, isMember], services);
        await notifyCommands(
          (channelRef) => channelRef.platform === platform && isMember(channelRef) === false,
        );
        if (schedules > 0) log.info({ platform, schedules }, 'the bot was removed while it was offline');
      }),
  };
}
