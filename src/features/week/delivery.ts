/**
 * Sends each post of a week once, and keeps it up to date. As with daily questions, a lease is written first, then the
 * message is sent, and then its id is recorded. A later attempt searches the channel's history before it sends again.
 */
import { hash } from 'node:crypto';
import { HOUR_MS, MINUTE_MS, WEEK_MS } from '@quorum/util';
import { groupBy, memoize } from 'es-toolkit';
import { listUserIds } from '../../bot/access.ts';
import type { Outbox } from '../../chat/adapter.ts';
import { footnote, formatChannelTag, type Platform, type Reply, text } from '../../chat/index.ts';
import { createKeyedQueue } from '../../chat/ordering.ts';
import { postOnce } from '../../chat/post-once.ts';
import { createRateLimitedOutbox, runAllDespiteErrors } from '../daily/index.ts';
import { buildProblemPost, buildResultsPost } from './posts.ts';
import type { WeekServices } from './services.ts';
import type { WeekPostKind } from './store/tables.ts';
import type { Week, WeekPost } from './store/weeks.ts';
import { buildLegacySummaryPost } from './summary.ts';

/** How long other processes leave a post alone. It is longer than any successful attempt takes. */
const LEASE_MS = 3 * MINUTE_MS;
/** The attempts are limited because the message may have been deleted. */
const MAX_EDIT_ATTEMPTS = 6;
/** The number of workspaces that are served at once, so that a throttled one does not delay the others. */
const MAX_CONCURRENT_SCHEDULES = 8;

const POST_BUILDERS: Readonly<Record<WeekPostKind, (week: Week, services: WeekServices) => Promise<Reply>>> =
  {
    problem: buildProblemPost,
    results: buildResultsPost,
    summary: buildLegacySummaryPost,
  };

/** A rate limit can hold a message for longer than its lease, and the next tick must not send it again meanwhile. */
const enqueue = createKeyedQueue();

/** Sends or updates the due posts of one schedule or of all. It rejects with the first error, after trying them all. */
export async function deliverDuePosts(services: WeekServices, schedule?: number): Promise<void> {
  const getOutbox = memoize((platform: Platform) => {
    const outbox = services.outbox(platform);
    return outbox && createRateLimitedOutbox(outbox);
  });
  const due = await services.store.weeks.listDuePosts(services.now(), schedule);
  const lanes = Object.values(groupBy(due, (post) => post.schedule % MAX_CONCURRENT_SCHEDULES)).map((posts) =>
    runAllDespiteErrors(
      posts.map((post) => async () => {
        const outbox = getOutbox(post.platform);
        if (outbox) await enqueue(String(post.schedule), '', () => deliverPost(post, outbox, services));
      }),
    ),
  );
  await Promise.allSettled(lanes);
  await Promise.all(lanes);
}

async function deliverPost(due: WeekPost, outbox: Outbox, services: WeekServices): Promise<void> {
  const { store, now } = services;
  const post = await store.weeks.claimPost(due, now() + LEASE_MS);
  const week = post && (await store.weeks.get(post.week));
  if (!post || !week) return;
  const { channelRef } = week;
  const isObsolete =
    post.kind === 'problem'
      ? week.closedAt !== null
      : post.kind === 'summary' || now() > (week.closedAt ?? 0) + WEEK_MS;
  // Discord ignores a repeated key even in another channel, and a week can be moved.
  const dedupeKey = `w${post.kind[0]}${week.id}-${hash('sha256', channelRef.channel).slice(0, 6)}`;
  const isRetry = post.attemptCount > 1;
  if (post.messageId === null && isObsolete) {
    // An interrupted attempt may have posted the problem, which must then say that the week has closed.
    const existing = isRetry && (await outbox.findByDedupeKey(channelRef, dedupeKey).catch(() => undefined));
    if (!existing) return store.weeks.postponePost(post, null);
  }
  try {
    const { blocks, thread } = await POST_BUILDERS[post.kind](week, services);
    const messageId =
      post.messageId ??
      (await postOnce(outbox, channelRef, { blocks, thread, dedupeKey }, isRetry)).messageId;
    // A message that an earlier attempt posted may be out of date too.
    if (post.messageId !== null || isRetry)
      await outbox.edit({ channelRef, messageId }, { blocks, dedupeKey });
    await store.weeks.completePost(post, messageId);
    if (post.messageId === null) await store.weeks.updateSchedule(week.schedule, { lastError: null });
  } catch (error) {
    const reason = await outbox.checkCanPost(channelRef).catch(() => undefined);
    const delayMs = reason ? HOUR_MS : Math.min(HOUR_MS, MINUTE_MS * 2 ** (post.attemptCount - 1));
    const isAbandoned = post.messageId !== null && post.attemptCount >= MAX_EDIT_ATTEMPTS;
    await store.weeks.postponePost(post, isAbandoned ? null : now() + delayMs);
    if (reason === undefined) throw error;
    await reportBlockedChannel(week, reason, outbox, services);
  }
}

/** Tells the organizer once that posting fails. If they cannot be reached, `/week` still shows the problem. */
async function reportBlockedChannel(week: Week, reason: string, outbox: Outbox, { store }: WeekServices) {
  const schedule = await store.weeks.getSchedule(week.schedule);
  if (schedule?.lastError !== null || schedule.channelRef.channel !== week.channelRef.channel) return;
  await store.weeks.updateSchedule(schedule.id, { lastError: reason });
  const { platform, workspaceId, learner } = schedule;
  const [id] = learner === null ? [] : await listUserIds(learner, schedule, store);
  if (id === undefined) return;
  await outbox.sendDirect(
    { platform, workspaceId, id, name: '' },
    {
      blocks: [
        text(
          `I couldn’t post the problem of the week or its results in ${formatChannelTag(week.channelRef.channel)}. ${reason}`,
        ),
        footnote(
          'I’ll retry every hour. To move the week, with its submissions, run `/setup week` in another channel.',
        ),
      ],
    },
  );
}
