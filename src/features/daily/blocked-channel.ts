/**
 * A channel that the bot can't post in. Neither platform tells a deleted channel from a hidden one, so its schedule
 * keeps trying for a few posts, and then stops.
 */

import { footnote, formatChannelTag, text } from '../../chat/index.ts';
import type { DailyPostingServices } from './services.ts';
import type { DailyPost } from './store/daily-posts.ts';
import type { DailySchedule } from './store/schedules.ts';

const MAX_LOST_POSTS = 3;

/** Records why posting fails, and tells the schedule's creator if the reason is new. */
export async function reportBlockedChannel(
  schedule: DailySchedule,
  reason: string,
  services: DailyPostingServices,
): Promise<void> {
  if (!(await services.store.schedules.setLastError(schedule.id, reason))) return;
  if (schedule.kind !== 'channel' || schedule.nextDueAt === undefined) return;
  await notifyCreator(
    schedule,
    `I couldn’t post the question of the day in ${formatChannelTag(schedule.channelRef.channel)}. ${reason} I’ll retry every hour, and stop if ${MAX_LOST_POSTS} posts in a row are lost.`,
    services,
  );
}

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
  if (reason === undefined || !(await store.schedules.stopIfRunning(id, now()))) return;
  await notifyCreator(
    schedule,
    `I’ve stopped the question of the day in ${formatChannelTag(channelRef.channel)}, because I couldn’t post the last ${MAX_LOST_POSTS}. ${reason} Once that is fixed, use \`/daily post\` there to continue.`,
    services,
  );
}

async function notifyCreator(
  schedule: DailySchedule,
  message: string,
  { store, messenger, log }: DailyPostingServices,
): Promise<void> {
  const advice = `If the channel is gone, use \`/setup\` in another one${schedule.content === 'season' ? ', and press **Move the season here**. It keeps its position and leaderboard' : ''}.`;
  try {
    const creator = await store.schedules.findCreator(schedule);
    if (creator)
      await messenger(creator.platform)?.sendDirect(creator, { blocks: [text(message), footnote(advice)] });
  } catch (error) {
    log?.warn({ err: error, schedule: schedule.id }, 'failed to notify the schedule’s creator');
  }
}
