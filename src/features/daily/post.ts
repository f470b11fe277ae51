/**
 * Posts once per schedule and local date, even across crashes. First a claim is written with the content and
 * a lease, then the message is sent, and then its id is recorded. A process that finds an expired claim
 * searches the channel's history before sending again.
 */

import { MINUTE_MS } from '@quorum/util';
import { getLearnerStudyDate, getLocalDate, isRestDay } from '../../bot/learner-days.ts';
import { computeRetryDelayMs } from '../../bot/outbox.ts';
import { buttons, footnote, type MessageBlock } from '../../chat/index.ts';
import { isGeneratedQuestionId, toReviewCardId } from '../../content/questions/index.ts';
import { addDays, getLocalMinuteOfDay } from '../../lib/time/index.ts';
import { streakPreferences } from '../leaderboard/index.ts';
import { type LearningService, renderQuizItem } from '../practice/index.ts';
import { sendAnnouncements } from './announce.ts';
import { reportBlockedChannel, stopIfChannelIsGone } from './blocked-channel.ts';
import { gradeLeftoverAnswers } from './grading.ts';
import { followGroupTimezone } from './own-group.ts';
import { pickQuestion } from './pick.ts';
import { buildOpenPost, getPostedQuestion } from './post-content.ts';
import { getPostDedupeKey } from './present.ts';
import { getPostedPuzzle, pickPuzzle } from './puzzle.ts';
import { buildOptOutButtons, buildReminder, recordReminder } from './reminder.ts';
import { loadSeasonContent } from './season/next-post.ts';
import type { DailyPostingServices, DailyStore } from './services.ts';
import type { DailyPost, NewDailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';
import {
  computePostClosingTime,
  findNextUnclaimedOccurrence,
  isTooLateToPostOccurrence,
  type ScheduleOccurrence,
  type ScheduleTiming,
} from './timing.ts';

/** How long other processes leave a claim alone. It is longer than any successful post takes. */
export const DAILY_POST_LEASE_MS = 3 * MINUTE_MS;
/** The retry delay when the bot lacks permission to post, which a person has to fix. */
const BLOCKED_RETRY_DELAY_MS = 60 * MINUTE_MS;

/** After this long, we stop checking whether an unconfirmed message was posted. */
const MAX_POST_AGE_MS = 3 * 24 * 60 * MINUTE_MS;

export interface PreparedDailyPost {
  /** This is absent if nothing is due yet. */
  readonly post?: NewDailyPost;
  readonly nextDueAt: number | undefined;
}

/** A schedule that has never been saved has no id. */
type ScheduleWithOptionalId = ScheduleTiming &
  Pick<DailySchedule, 'content'> & { readonly id: number | undefined };

interface ClaimedDayServices extends Pick<DailyPostingServices, 'now'> {
  readonly store: Pick<DailyStore, 'dailyPosts' | 'seasons'>;
}

/** Returns the dates from yesterday on that have already been claimed. */
async function getClaimedDays(
  { id, timezone, content }: ScheduleWithOptionalId,
  { store, now }: ClaimedDayServices,
): Promise<ReadonlySet<string>> {
  if (id === undefined) return new Set();
  const days = await store.dailyPosts.listClaimedDays(id, addDays(getLocalDate(timezone, now()), -1));
  // A season that has moved doesn't post twice on a date, or go back a day in a time zone that is behind.
  const last = content === 'season' && (await store.seasons.findBySchedule(id))?.lastPostedOn;
  return last ? new Set([...days, addDays(last, -1), last]) : days;
}

/** Returns when a schedule is next due, in epoch milliseconds, given what it has already posted. */
export async function computeNextDueTime(
  schedule: ScheduleWithOptionalId,
  services: ClaimedDayServices,
): Promise<number | undefined> {
  return findNextUnclaimedOccurrence(schedule, services.now(), await getClaimedDays(schedule, services))?.at;
}

/**
 * Builds the post to claim for a due schedule and computes the following due time. The post has no question
 * if none matches the schedule's topic and levels.
 * @param isEarly Prepares today's post ahead of its time.
 */
export async function prepareDailyPost(
  stored: DailySchedule,
  services: DailyPostingServices,
  isEarly = false,
): Promise<PreparedDailyPost> {
  const schedule = await moveReminderToOwnerZone(stored, services);
  const now = services.now();
  const claimedDays = await getClaimedDays(schedule, services);
  const today = getLocalDate(schedule.timezone, now);
  const due: ScheduleOccurrence | undefined = isEarly
    ? claimedDays.has(today)
      ? undefined
      : { day: today, at: now }
    : findNextUnclaimedOccurrence(schedule, now, claimedDays);
  if (due === undefined || due.at > now) return { nextDueAt: due?.at };
  const nextDueAt = findNextUnclaimedOccurrence(schedule, now, new Set([...claimedDays, due.day]))?.at;
  const planned = await loadSeasonContent(schedule, due.day, services);
  const common = {
    schedule: schedule.id,
    ...due,
    ...(planned.season && { season: planned.season }),
    leaseExpiresAt: now + DAILY_POST_LEASE_MS,
  };
  if (schedule.kind === 'reminder') return { post: common, nextDueAt };
  const closesAt = Math.round(computePostClosingTime(now, schedule.closeAfterMinutes, nextDueAt));
  const puzzle = planned.puzzle ?? (await pickPuzzle(schedule, due.day, services.store));
  if (puzzle !== undefined) return { post: { ...common, closesAt, puzzle }, nextDueAt };
  const assigned = planned.question && services.learning.bank.get(planned.question);
  const picked = assigned
    ? { instanceId: assigned.id, question: assigned }
    : await pickQuestion(schedule, due.day, services);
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
  const owner = await services.store.learners.get(schedule.owner);
  const item =
    owner &&
    (await services.learning.startDrill(owner, [instanceId], now, {
      post: { at: now, isSeason: false },
    }));
  return { post: item ? { ...post, session: item.sessionItem.session.id } : common, nextDueAt };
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
    const content = await buildPostContent(post, schedule, services);
    if (typeof content === 'string') {
      if (schedule.kind === 'channel' && post.question === undefined)
        await store.schedules.setLastError(schedule.id, content);
      return await drop(content);
    }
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

/** Returns the blocks to send, or the reason why nothing is sent. */
async function buildPostContent(
  post: DailyPost,
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<MessageBlock[] | string> {
  const { store, learning, now } = services;
  const { kind, owner } = schedule;
  if (kind === 'channel') {
    if ((post.puzzle ?? post.question) === undefined)
      return `no${schedule.topic ? ` ${schedule.topic}` : ''} questions exist at levels ${schedule.minLevel} to ${schedule.maxLevel}`;
    // A channel has one open question, so a post that comes early ends the previous one.
    const previous = await store.dailyPosts.findPrevious(schedule.id, post.day);
    if (previous && (previous.closesAt ?? 0) > now())
      await store.dailyPosts.setClosingTime(previous.id, now());
    if (previous && previous.revealedAt === undefined) await gradeLeftoverAnswers(previous, services);
    return buildChannelPost(post, schedule, services);
  }
  const learner = owner === undefined ? undefined : await store.learners.get(owner);
  if (learner === undefined) return 'the recipient no longer exists';
  if (isQuietHoursInTimezone(schedule.timezone, now()) && now() > post.at + DAILY_POST_LEASE_MS)
    return 'it was delayed into quiet hours';
  // A plan's days end when the learner's study day does, which can be after midnight.
  const day = kind === 'reminder' ? getLearnerStudyDate(learner, post.at) : post.day;
  if (isRestDay(streakPreferences.of(learner).daysOffSchedules, day)) return 'it is a rest day';
  if (kind === 'reminder') return buildReminder(learner, schedule, post.day, services);
  const item = post.session === undefined ? undefined : await learning.findItem(post.session, 0, now());
  if (item === undefined) return 'no questions are left';
  return [
    footnote('Your question of the day'),
    ...(await renderQuizItem(item, services)),
    buttons(...buildOptOutButtons('personal')),
  ];
}

/** Between 22:00 and 07:00, a learner gets only the messages that they scheduled for that time. */
function isQuietHoursInTimezone(timezone: string, at: number): boolean {
  const minute = getLocalMinuteOfDay(timezone, at);
  return minute >= 22 * 60 || minute < 7 * 60;
}

/** Builds an open post as its channel sees it. */
export const buildChannelPost = async (
  post: DailyPost,
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<MessageBlock[]> => [
  ...(schedule.mention === undefined
    ? []
    : [{ kind: 'mention', users: [], group: schedule.mention } as const]),
  ...(await buildOpenPost(post, services)),
];
