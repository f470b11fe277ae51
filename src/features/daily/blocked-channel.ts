/**
 * A channel that the bot can't post in. Neither platform tells a deleted channel from a hidden one, so its schedule
 * keeps trying for a few posts, and then stops.
 */

import type { MessageKind } from '../../bot/outbox.ts';
import { footnote, formatChannelTag, text } from '../../chat/index.ts';
import type { DailyPostingServices } from './services.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';

const MAX_LOST_POSTS = 3;

/** Records why posting fails, and tells the schedule's creator if the reason is new. */
export const reportBlockedChannel = (
  { id, kind, nextDueAt, channelRef }: DailySchedule,
  reason: string,
  { store }: DailyPostingServices,
): Promise<void> =>
  store.transaction(async () => {
    if ((await store.schedules.setLastError(id, reason)) && kind === 'channel' && nextDueAt !== undefined)
      await store.outbox.enqueue({
        kind: blockedNotice.name,
        subject: id,
        place: channelRef,
        details: { reason },
      });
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

/** A direct message to the creator of a schedule. */
export const blockedNotice: MessageKind<DailyPostingServices, { reason: string; hasStopped?: true }> = {
  name: 'blocked-channel',
  async render({ subject, details: { reason, hasStopped } }, { store }) {
    const schedule = await store.schedules.get(Number(subject));
    const isTrue = hasStopped ? schedule?.nextDueAt === undefined : schedule?.lastError === reason;
    const to = schedule && isTrue && (await store.schedules.findCreator(schedule));
    if (!to) return undefined;
    const channel = formatChannelTag(schedule.channelRef.channel);
    const news = hasStopped
      ? `I’ve stopped the question of the day in ${channel}, because I couldn’t post the last ${MAX_LOST_POSTS}. ${reason} Once that is fixed, use \`/daily post\` there to continue.`
      : `I couldn’t post the question of the day in ${channel}. ${reason} I’ll retry every hour, and stop if ${MAX_LOST_POSTS} posts in a row are lost.`;
    const advice = `If the channel is gone, use \`/setup\` in another one${schedule.content === 'season' ? ', and press **Move the season here**. It keeps its position and leaderboard' : ''}.`;
    return { to, blocks: [text(news), footnote(advice)], isFinal: true };
  },
};
