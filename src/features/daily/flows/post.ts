/**
 * Posts once per schedule and local date, even across crashes. First a claim is written with the content and
 * a lease, then the message is sent, and then its id is recorded. A process that finds an expired claim
 * searches the channel's history before sending again.
 */

import { MINUTE_MS } from '@quorum/util';
import { pick } from 'es-toolkit';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { computeRetryDelayMs, deliverMessage } from '../../../bot/outbox.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import { isGeneratedQuestionId, toReviewCardId } from '../../../content/questions/index.ts';
import type { LearningService } from '../../practice/index.ts';
import type { SeasonPost } from '../../season/index.ts';
import {
  DAILY_POST_LEASE_MS,
  type DailyPost,
  findSkipReason,
  getPostDedupeKey,
  getPostedPuzzle,
  isOpening,
  type NewDailyPost,
  type PostClaim,
} from '../rules/post.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import {
  computePostClosingTime,
  findNextUnclaimedOccurrence,
  getDueTime,
  isTooLateToPostOccurrence,
  type ScheduleOccurrence,
} from '../rules/timing.ts';
import type { DailyPostingServices } from '../services.ts';
import { ANNOUNCEMENTS, listAnnouncements } from '../views/announcements.ts';
import type { Announcement } from '../views/boards.ts';
import { computeNextDueTime, findFinale, getClaimedDays } from '../views/due-time.ts';
import { getPostedQuestion } from '../views/find-post.ts';
import { pointsNotice } from '../views/notices.ts';
import { loadSeasonContent, pickPuzzle, pickQuestion } from '../views/pick.ts';
import { buildChannelPost } from '../views/post.ts';
import { buildPersonalQuestion, buildReminder } from '../views/reminder.ts';
import { closePreviousPost, settleUnitBands } from './closing.ts';
import { reportBlockedChannel, stopIfChannelIsGone } from './pauses.ts';
import { followGroupTimezone } from './personal.ts';
import { recordReminder } from './reminder.ts';

/** The retry delay when the bot lacks permission to post, which a person has to fix. */
const BLOCKED_RETRY_DELAY_MS = 60 * MINUTE_MS;

/** After this long, we stop checking whether an unconfirmed message was posted. */
const MAX_POST_AGE_MS = 3 * 24 * 60 * MINUTE_MS;

/**
 * Returns the post to claim for a due schedule, and the following due time. It opens a personal question's practice
 * session. The post is absent if nothing is due yet, and has no question if none matches the schedule's topic and levels.
 * @param isEarly Starts today's post ahead of its time.
 */
export async function startDailyPost(
  stored: DailySchedule,
  services: DailyPostingServices,
  isEarly = false,
): Promise<Partial<PostClaim>> {
  const schedule = await moveReminderToOwnerZone(stored, services);
  const now = services.now();
  const claimedDays = await getClaimedDays(schedule, services);
  const today = getLocalDate(schedule.timezone, now);
  const due: ScheduleOccurrence | undefined = isEarly
    ? claimedDays.has(today)
      ? undefined
      : { day: today, at: now }
    : findNextUnclaimedOccurrence(schedule, now, claimedDays);
  const finale = await findFinale(schedule, services);
  if (due === undefined || due.at > now || (finale && due.day >= finale.day))
    return { nextDueAt: getDueTime(due, finale) };
  const following = findNextUnclaimedOccurrence(schedule, now, new Set([...claimedDays, due.day]));
  const nextDueAt = getDueTime(following, finale);
  const planned = await loadSeasonContent(schedule, due.day, services);
  const common = {
    schedule: schedule.id,
    ...due,
    ...(planned.season && { season: planned.season }),
    rewardsTakingPart: await rewardsTakingPart(schedule, due.day, planned.season, services),
    leaseExpiresAt: now + DAILY_POST_LEASE_MS,
  };
  if (schedule.kind === 'reminder') return { post: common, nextDueAt };
  const closesAt = Math.round(computePostClosingTime(now, schedule.closeAfterMinutes, nextDueAt));
  const puzzle = planned.puzzle ?? (await pickPuzzle(schedule, due.day, services.store));
  if (puzzle !== undefined) return { post: { ...common, closesAt, puzzle }, nextDueAt };
  const assigned = planned.question && services.learning.bank.get(planned.question);
  const owner = schedule.owner === undefined ? undefined : await services.store.learners.get(schedule.owner);
  const personal = owner && {
    learner: owner,
    unitQuestions:
      schedule.generatedPercent < 100 ? await services.planAdvisor.savePlanAndListQuestions(owner, now) : [],
  };
  const picked = assigned
    ? { instanceId: assigned.id, question: assigned }
    : await pickQuestion(schedule, due.day, services, personal);
  if (picked === undefined) return { post: common, nextDueAt };
  const { instanceId, question } = picked;
  const post: NewDailyPost = {
    ...common,
    question: instanceId,
    usageId: toReviewCardId(instanceId),
    ...(isGeneratedQuestionId(instanceId) && { generatedQuestion: question }),
    ...(schedule.kind === 'channel' && { closesAt }),
  };
  if (schedule.kind === 'channel' || schedule.owner === undefined) return { post, nextDueAt };
  const filter = { post: { at: now, isSeason: false } };
  const item = owner && (await services.learning.startDrill(owner, [instanceId], now, filter));
  return { post: item ? { ...post, session: item.sessionItem.session.id } : common, nextDueAt };
}

/** A season changes its rule for points only at an opening, so that a week's board has one rule. */
async function rewardsTakingPart(
  { id, kind, countsRightAnswers }: DailySchedule,
  day: string,
  season: SeasonPost | undefined,
  { store }: DailyPostingServices,
): Promise<boolean> {
  const previous = season && (await store.dailyPosts.findPrevious(id, day));
  if (season && !isOpening(season, previous)) return previous?.rewardsTakingPart === true;
  return kind === 'channel' && !countsRightAnswers;
}

/** A learner can get a time zone without choosing one, from a browser or a linked account. Their reminder follows it, and until then their group's. */
async function moveReminderToOwnerZone(
  schedule: DailySchedule,
  { store }: DailyPostingServices,
): Promise<DailySchedule> {
  if (schedule.kind !== 'reminder' || schedule.owner === undefined) return schedule;
  const { user, channelRef } = schedule;
  const learner = await store.learners.get(schedule.owner);
  const owner = learner && user ? await followGroupTimezone({ learner, user, channelRef }, store) : learner;
  const timezone = owner?.timezone ?? owner?.preferences?.group?.timezone;
  if (timezone === undefined || timezone === schedule.timezone) return schedule;
  await store.schedules.setTimezone(schedule.id, timezone);
  return { ...schedule, timezone };
}

/** Returns whether the post's question or puzzle no longer exists. */
const isWithdrawn = async (post: DailyPost, learning: LearningService): Promise<boolean> =>
  (post.puzzle ?? post.question) !== undefined &&
  !(getPostedPuzzle(post) ?? (await getPostedQuestion(post, learning)));

/**
 * Sends a claimed post once. Platform errors schedule a retry, and only database errors reject.
 * It shares only the outbox's backoff, because posts are claimed in batches and are given up on by the clock.
 */
export async function deliverDailyPost(post: DailyPost, services: DailyPostingServices): Promise<void> {
  const { store, now, messenger, log } = services;
  const schedule = await store.schedules.get(post.schedule);
  const platformMessenger = schedule && messenger(schedule.channelRef.platform);
  if (schedule === undefined || platformMessenger === undefined) return;
  const { channelRef } = schedule;
  const drop = async (reason: string) => {
    await store.dailyPosts.drop(post.id, reason);
    await stopIfChannelIsGone(schedule, post, services);
  };
  if (schedule.suspendedAt !== undefined) return drop('the bot was removed');
  if (now() > post.at + MAX_POST_AGE_MS) return drop('the post could not be confirmed in time');
  try {
    // An interrupted attempt may have succeeded. `sendDirect` looks for a direct message by itself.
    const isRetry = post.attemptCount > 0;
    const earlierPost =
      isRetry && schedule.user === undefined
        ? await platformMessenger.findByDedupeKey(channelRef, getPostDedupeKey(post))
        : undefined;
    if (earlierPost !== undefined) {
      await store.dailyPosts.markPosted(post.id, earlierPost.messageId);
      // Members may have played it in the meantime.
      if ((await store.dailyPosts.countAnswers(post.id)) > 0) await store.dailyPosts.markStale(post.id);
      return;
    }
    if (schedule.nextDueAt === undefined) return await drop('the schedule was stopped');
    if (post.season && !(await store.seasons.findBySchedule(schedule.id)))
      return await drop('the season has moved');
    if (isTooLateToPostOccurrence(schedule, post, now())) return await drop('it was too late to post');
    if (await isWithdrawn(post, services.learning)) {
      // The question was withdrawn after it was claimed, so release the date to get another one.
      await store.dailyPosts.release(post.id);
      await store.schedules.updateDueTimes([
        { id: schedule.id, nextDueAt: await computeNextDueTime(schedule, services) },
      ]);
      return;
    }
    const owner = schedule.owner === undefined ? undefined : await store.learners.get(schedule.owner);
    const skipReason = findSkipReason(post, schedule, owner, now());
    if (skipReason !== undefined) {
      if (schedule.kind === 'channel') await store.schedules.setLastError(schedule.id, skipReason);
      return await drop(skipReason);
    }
    let content: MessageBlock[] | string;
    let previous: DailyPost | undefined;
    if (!owner) {
      previous = await closePreviousPost(post, services);
      if (post.season && isOpening(post.season, previous))
        await settleUnitBands(schedule, post.season, services);
      content = await buildChannelPost(post, schedule, services);
    } else if (schedule.kind === 'reminder') {
      const plan = await services.planAdvisor.savePlanAndListTasks(owner, now());
      content = await buildReminder(owner, schedule, post.day, plan, services);
    } else content = await buildPersonalQuestion(post, services);
    if (typeof content === 'string') return await drop(content);
    await sendAnnouncements(post, schedule, services);
    const message = { blocks: content, dedupeKey: getPostDedupeKey(post) };
    const posted = schedule.user
      ? await platformMessenger.sendDirect(schedule.user, message, isRetry)
      : await platformMessenger.post(channelRef, message);
    if (schedule.kind === 'reminder' && schedule.owner !== undefined)
      await recordReminder(schedule.owner, post.day, posted !== undefined, store.learners);
    if (posted === undefined) {
      // Only the learner can fix this, so it isn't retried before the next scheduled day.
      await store.schedules.setLastError(schedule.id, 'I can’t send you direct messages.');
      return await drop('direct messages are closed');
    }
    await store.dailyPosts.markPosted(post.id, posted.messageId);
    if (previous && !previous.rewardsTakingPart && post.rewardsTakingPart)
      await store.outbox.enqueue({ kind: pointsNotice.name, subject: schedule.id, place: channelRef });
    if (schedule.lastError !== undefined) await store.schedules.setLastError(schedule.id, undefined);
  } catch (error) {
    const reason = await platformMessenger.checkCanPost(channelRef).catch(() => undefined);
    if (reason !== undefined && isTooLateToPostOccurrence(schedule, post, now())) return drop(reason);
    const retryDelayMs =
      reason === undefined ? computeRetryDelayMs(post.attemptCount) : BLOCKED_RETRY_DELAY_MS;
    await store.dailyPosts.renewLease(post, now() + retryDelayMs);
    log?.warn(
      { err: error, schedule: schedule.id, day: post.day, why: reason },
      'failed to post a daily question; will retry',
    );
    if (reason !== undefined) await reportBlockedChannel(schedule, reason, services);
  }
}

/** A question waits for a failed announcement only if it could still be posted this much later. */
const RETRY_MARGIN_MS = 90 * MINUTE_MS;

/**
 * Sends each announcement that a claimed post has yet to make.
 *
 * @throws The error of an announcement in the post's first attempt, so that the post is retried and the order is kept.
 *   One that fails again is logged and skipped, so that it can't cost the day its question.
 */
async function sendAnnouncements(
  post: DailyPost,
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<void> {
  const { store, now, log } = services;
  const { id: subject, channelRef: place } = schedule;
  const details: Announcement = pick(post, ['schedule', 'day', 'at', 'season']);
  const canWait =
    post.attemptCount === 0 && !isTooLateToPostOccurrence(schedule, post, now() + RETRY_MARGIN_MS);
  const aheadOfPost = { ...services, isAheadOfPost: true } as const;
  for (const key of await listAnnouncements(post, schedule, services)) {
    const message = await store.outbox.enqueue({ ...key, subject, place, details });
    await deliverMessage<typeof aheadOfPost>(ANNOUNCEMENTS, message, aheadOfPost).catch((err) => {
      if (canWait) throw err;
      log?.warn({ err, schedule: subject, kind: key.kind }, 'failed to post an announcement; skipping it');
    });
  }
}
