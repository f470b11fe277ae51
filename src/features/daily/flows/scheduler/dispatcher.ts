/** Sends everything that is due on one platform, within its rate limit. */

import { deliverMessage } from '../../../../bot/outbox.ts';
import type { AppLogger } from '../../../../chat/adapter.ts';
import type { Platform } from '../../../../chat/index.ts';
import type { OutboxMessage } from '../../../../infra/db/index.ts';
import { DAILY_POST_LEASE_MS, type DailyPost, type PostClaim } from '../../rules/post.ts';
import type { DailySchedule, DueTime } from '../../rules/schedule.ts';
import type { DailyPostingServices } from '../../services.ts';
import { ANNOUNCEMENTS } from '../../views/announcements.ts';
import { isScheduleIdle } from '../../views/due-time.ts';
import { finale } from '../../views/finale.ts';
import { blockedNotice, dateNotice, moveNotice, pauseNotice, pointsNotice } from '../../views/notices.ts';
import { endSeasonIfDue } from '../closing.ts';
import { threadMessage } from '../discussion/thread.ts';
import { withheldAnswer } from '../discussion/withheld-answers.ts';
import { pauseIdleSchedule } from '../pauses.ts';
import { deliverDailyPost, startDailyPost } from '../post.ts';
import { dailyPostMessage } from '../update.ts';
import { EXPIRED_CLAIM_BATCH_SIZE } from './leadership.ts';
import { createRateLimitedMessenger, createWorkQueues, type WorkQueues } from './pacing.ts';

export interface DailyDispatcherServices extends DailyPostingServices {
  readonly log: AppLogger;
  readonly platform: Platform;
  /** When this returns true, no new work starts. Unsent claims expire and are picked up later. */
  isStopped(): boolean;
  /**
   * Returns true once the next minute has begun, since its questions take priority over retries and edits.
   */
  hasNewTick(): boolean;
}

/** A batch of claims blocks the event loop for a few milliseconds. */
const BATCH_SIZE = 20;
/** Reminders are claimed before they are held, so no more are held than can be sent well within their lease. */
const MAX_HELD_REMINDERS = 200;
/** This limit applies to each work queue. */
const MAX_CONCURRENT_POSTS = 64;
/** Editing a post may render images, which competes with interactive requests. */
const MAX_CONCURRENT_MESSAGES = 2;

const MESSAGE_KINDS = [
  dailyPostMessage,
  threadMessage,
  withheldAnswer,
  ...ANNOUNCEMENTS,
  finale,
  pauseNotice,
  blockedNotice,
  moveNotice,
  pointsNotice,
  dateNotice,
];

/** No work is still in progress when this settles. It rejects on database errors. */
export async function dispatchDuePosts(baseServices: DailyDispatcherServices): Promise<void> {
  const { store, now, log, platform, isStopped, hasNewTick } = baseServices;
  const platformMessenger = baseServices.messenger(platform);
  const limitedMessenger = platformMessenger && createRateLimitedMessenger(platformMessenger);
  const services = { ...baseServices, messenger: () => limitedMessenger };
  const isLimitPerWorkspace = platformMessenger?.postLimitScope !== undefined;
  const postQueues = createWorkQueues(MAX_CONCURRENT_POSTS, isStopped, isLimitPerWorkspace);
  const messageQueues = createWorkQueues(MAX_CONCURRENT_MESSAGES, isStopped, isLimitPerWorkspace);
  const findWorkspaceId = async ({ schedule }: DailyPost) =>
    isLimitPerWorkspace ? (await store.schedules.get(schedule))?.channelRef.workspaceId : undefined;
  // Asking whether each named member has left takes more calls than the post itself. In a rush, that is left to the
  // announcement's first refresh.
  const rushedMessenger = limitedMessenger && { ...limitedMessenger, isWorkspaceMember: undefined };
  const rushedServices =
    platformMessenger?.maxPostsPerSecond && !isLimitPerWorkspace
      ? { ...services, messenger: () => rushedMessenger, isRushed: true }
      : services;
  let postCount = 0;
  const enqueuePost = async (post: DailyPost) =>
    postQueues.add(await findWorkspaceId(post), () =>
      deliverDailyPost(post, ++postCount > BATCH_SIZE ? rushedServices : services).catch((err) =>
        log.error(
          { err, postId: post.id },
          'failed to post a daily question; it will be retried when its claim expires',
        ),
      ),
    );
  // A reminder brings the open question, so it waits for the posts that are due in the same minute.
  const heldReminders: DailyPost[] = [];
  const releaseReminders = async () => {
    await postQueues.waitUntilIdle();
    for (const post of heldReminders.splice(0)) await enqueuePost(post);
  };
  /** Returns whether more expired claims may remain. */
  const retryExpiredClaims = async () => {
    const expired = await store.dailyPosts.listExpiredClaims(platform, now(), EXPIRED_CLAIM_BATCH_SIZE);
    for (const post of expired) {
      const leaseExpiresAt = now() + DAILY_POST_LEASE_MS;
      if (!isStopped() && (await store.dailyPosts.renewLease(post, leaseExpiresAt)))
        await enqueuePost({ ...post, leaseExpiresAt, attemptCount: post.attemptCount + 1 });
    }
    // A season continues from its last delivered post, so one that a crash left unconfirmed must be settled first.
    if (expired.some(({ season, closesAt = 0 }) => season && closesAt <= now()))
      await postQueues.waitUntilIdle();
    return expired.length === EXPIRED_CLAIM_BATCH_SIZE;
  };
  const closeDue = () => store.dailyPosts.closeDue(platform, now(), BATCH_SIZE);
  const kinds = MESSAGE_KINDS.map(({ name }) => name);
  const listDue = () => store.outbox.listDue(kinds, now(), { platform, limit: BATCH_SIZE });
  try {
    let hasBacklog = await retryExpiredClaims();
    // Yesterday's post should close before today's appears, but only one batch goes first so that a large
    // backlog cannot delay the questions.
    await deliverBatches(closeDue, messageQueues, { ...services, hasNewTick: () => true });
    for await (const post of claimDuePosts(services)) {
      if (post.question ?? post.puzzle) await enqueuePost(post);
      else heldReminders.push(post);
      if (heldReminders.length === MAX_HELD_REMINDERS) await releaseReminders();
    }
    await releaseReminders();
    await postQueues.waitUntilIdle();
    while (hasBacklog && !isStopped() && !hasNewTick()) {
      hasBacklog = await retryExpiredClaims();
      await postQueues.waitUntilIdle();
    }
    await deliverBatches(closeDue, messageQueues, services);
    await deliverBatches(listDue, messageQueues, services);
  } finally {
    await Promise.all([postQueues.waitUntilIdle(), messageQueues.waitUntilIdle()]);
  }
}

async function* claimDuePosts(services: DailyDispatcherServices): AsyncGenerator<DailyPost> {
  const { store, now, log, platform, isStopped } = services;
  const failed = new Set<DailySchedule['id']>();
  while (!isStopped()) {
    const due = (await store.schedules.listDue(platform, now(), BATCH_SIZE + failed.size)).filter(
      (s) => !failed.has(s.id),
    );
    const claims: PostClaim[] = [];
    const updates: DueTime[] = [];
    for (const schedule of due) {
      try {
        if (await endSeasonIfDue(schedule, services)) continue;
        if (await isScheduleIdle(schedule, services)) {
          await pauseIdleSchedule(schedule, services);
          continue;
        }
        const { post, nextDueAt } = await startDailyPost(schedule, services);
        if (post !== undefined) claims.push({ post, nextDueAt });
        else updates.push({ id: schedule.id, nextDueAt });
      } catch (error) {
        failed.add(schedule.id);
        log.error({ err: error, schedule: schedule.id }, 'failed to prepare a scheduled post');
      }
    }
    if (updates.length > 0) await store.schedules.updateDueTimes(updates);
    if (claims.length > 0) yield* await store.dailyPosts.claim(claims);
    if (due.length < BATCH_SIZE) break;
  }
}

/** Delivers batches from the outbox until they run out or the next minute begins. It always delivers at least one. */
async function deliverBatches(
  takeBatch: () => Promise<readonly OutboxMessage[]>,
  queues: WorkQueues,
  services: DailyDispatcherServices,
): Promise<void> {
  const { log, isStopped, hasNewTick } = services;
  const tried = new Set<number>();
  const deliverInOrder = async (messages: readonly OutboxMessage[]) => {
    for (const message of messages) {
      const { kind, subject } = message;
      await deliverMessage(MESSAGE_KINDS, message, services).catch((err) =>
        log.warn({ err, kind, subject }, 'failed to send or update a message; will retry'),
      );
    }
  };
  while (!isStopped()) {
    const due = (await takeBatch()).filter(({ id }) => !tried.has(id));
    for (const { id } of due) tried.add(id);
    // A thread's answers share a task, or each would find that the one before it hasn't been posted.
    for (const messages of Map.groupBy(due, ({ kind, subject }) => `${kind} ${subject}`).values())
      await queues.add(messages[0]?.workspaceId, () => deliverInOrder(messages));
    await queues.waitUntilIdle();
    if (due.length === 0 || hasNewTick()) break;
  }
}
