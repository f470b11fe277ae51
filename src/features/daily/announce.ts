/**
 * Sends the messages that come before a day's question: a unit's opening, its simulation, or last week's board. They are
 * sent under the question's claim, but have rows of their own, so that losing the question doesn't repeat them.
 */

import { MINUTE_MS } from '@quorum/util';
import { compact } from 'es-toolkit';
import { sendDurably, UNLEASED_CLAIM_MS } from '../../bot/durable-sender.ts';
import type { Messenger } from '../../chat/adapter.ts';
import { text } from '../../chat/index.ts';
import { postOnce } from '../../chat/post-once.ts';
import { buildWeeklyBoard, hasGroup, loadWeek } from './group.ts';
import { buildOpening, buildSimulation } from './season/present.ts';
import type { DailyPostingServices } from './services.ts';
import { type Announcement, type AnnouncementKey, NAMING_KINDS } from './store/announcements.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';
import { isTooLateToPostOccurrence } from './timing.ts';

/** A question waits for a failed announcement only if it could still be posted this much later. */
const RETRY_MARGIN_MS = 90 * MINUTE_MS;

/** An empty board is never posted, but a posted one empties if everyone on it hides. */
const EMPTY_BOARD = text('Nobody is on this board anymore.');

const BUILDERS = {
  opening: buildOpening,
  simulation: buildSimulation,
  board: buildWeeklyBoard,
};

const getDedupeKey = ({ day, id }: Announcement): string => `a${day}-${id}`;

const buildMessage = async (
  announcement: Announcement,
  schedule: DailySchedule,
  services: DailyPostingServices,
) => ({
  blocks: await BUILDERS[announcement.kind](announcement, schedule, services),
  dedupeKey: getDedupeKey(announcement),
});

/** Lists what comes before a post, in order, whether or not it has been sent. */
async function listAnnouncements(
  post: DailyPost,
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<AnnouncementKey[]> {
  if (schedule.kind !== 'channel') return [];
  const { store } = services;
  const { season } = post;
  const previous = await store.dailyPosts.findPrevious(schedule.id, post.day);
  const previousDay = previous?.day ?? '';
  if (season) {
    // The post that replaces a lost one follows the same post, and so has the same occasion.
    const occasion = `${season.unitId} after ${previousDay}`;
    const isOpening = season.isFirst || season.unitId !== previous?.season?.unitId;
    return compact<AnnouncementKey | false | undefined>([
      isOpening && { kind: 'opening', occasion },
      season.hasSimulation && { kind: 'simulation', occasion },
    ]);
  }
  const hasBoard =
    previous &&
    (await hasGroup(post, services)) &&
    previous.at < (await loadWeek(post.at, schedule, services)).from;
  return hasBoard ? [{ kind: 'board', occasion: previousDay }] : [];
}

/**
 * Sends each announcement that a claimed post has yet to make.
 *
 * @throws The error of an announcement's first attempt, so that the post is retried and the order is kept. One that
 *   fails again is logged and skipped, so that it can't cost the day its question.
 */
export async function sendAnnouncements(
  post: DailyPost,
  schedule: DailySchedule,
  messenger: Messenger,
  services: DailyPostingServices,
): Promise<void> {
  const { store, now, log, isRushed } = services;
  for (const key of await listAnnouncements(post, schedule, services)) {
    const announcement = await store.announcements.claim(post, key, now() + UNLEASED_CLAIM_MS);
    if (!announcement) continue;
    const isRetry = announcement.attemptCount > 0;
    try {
      const message = await buildMessage(announcement, schedule, services);
      if (message.blocks.length === 0) continue;
      const { messageId } = await postOnce(messenger, schedule.channelRef, message, isRetry);
      await store.announcements.markPosted(announcement.id, messageId);
      // An earlier attempt may name a member who has since hidden, and a rushed one a member who has left.
      const mayBeStale = NAMING_KINDS.includes(key.kind) && (isRetry || isRushed);
      if (!mayBeStale) await store.announcements.finishRefresh(announcement);
    } catch (err) {
      if (!isRetry && !isTooLateToPostOccurrence(schedule, post, now() + RETRY_MARGIN_MS)) throw err;
      log?.warn(
        { err, schedule: schedule.id, kind: key.kind },
        'failed to post an announcement; skipping it',
      );
    }
  }
}

/** Draws an announcement again, after looking for it if its delivery was never confirmed. A failure is logged and retried. */
export async function refreshAnnouncement(
  announcement: Announcement,
  services: DailyPostingServices,
): Promise<void> {
  const { store, now, log } = services;
  const { markPosted, finishRefresh } = store.announcements;
  const schedule = await store.schedules.get(announcement.schedule);
  const messenger = schedule && services.messenger(schedule.channelRef.platform);
  if (!schedule || !messenger) return;
  if (schedule.suspendedAt !== undefined) return finishRefresh(announcement);
  const { channelRef } = schedule;
  await sendDurably<Announcement>(
    { now },
    {
      attemptCount: announcement.attemptCount,
      // An edit is safe to repeat, so the attempt does not need to be recorded.
      claim: async () => announcement,
      async send({ id, kind, messageId }) {
        const posted =
          messageId === null
            ? await messenger.findByDedupeKey(channelRef, getDedupeKey(announcement))
            : { channelRef, messageId };
        if (posted && messageId === null) await markPosted(id, posted.messageId);
        if (posted && NAMING_KINDS.includes(kind)) {
          const { blocks, dedupeKey } = await buildMessage(announcement, schedule, services);
          await messenger.edit(posted, { blocks: blocks.length > 0 ? blocks : [EMPTY_BOARD], dedupeKey });
        }
        await finishRefresh(announcement);
      },
      postpone: finishRefresh,
      giveUp: finishRefresh,
    },
  ).catch((err) => log?.warn({ err, announcementId: announcement.id }, 'failed to update an announcement'));
}
