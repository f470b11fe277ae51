/** A channel's schedule pauses when nobody plays, says so once, and waits for any member to resume it. */

import { getLocalDate } from '../../bot/learner-days.ts';
import type { MessageKind } from '../../bot/outbox.ts';
import { type Button, buttons, text } from '../../chat/index.ts';
import { dailyActions } from './actions.ts';
import { loadSeasonContent } from './season/next-post.ts';
import type { DailyPostingServices } from './services.ts';
import type { DailySchedule } from './store/schedules.ts';

const MAX_UNPLAYED_POSTS = 7;

export const buildResumeButton = ({ id }: Pick<DailySchedule, 'id'>): Button => ({
  action: dailyActions.resume.id({ scheduleId: id }),
  label: 'Resume',
  style: 'primary',
});

/** Whether nobody has played a channel's latest posts. A season's first post is sent even so. */
export async function isScheduleIdle(
  schedule: DailySchedule,
  services: DailyPostingServices,
): Promise<boolean> {
  const { store, now } = services;
  if (schedule.owner !== undefined) return false;
  const posts = await store.dailyPosts.listLatestTurnout(schedule.id, MAX_UNPLAYED_POSTS);
  const first = posts[MAX_UNPLAYED_POSTS - 1];
  if (!first || first.at < (schedule.restartedAt ?? 0)) return false;
  if (posts.some(({ playerCount }) => playerCount > 0)) return false;
  const { season } = await loadSeasonContent(schedule, getLocalDate(schedule.timezone, now()), services);
  return !season?.isFirst;
}

/** Stops a due schedule until any member resumes it, and enqueues the notice. */
export const pauseIdleSchedule = ({ id, channelRef }: DailySchedule, { store, now }: DailyPostingServices) =>
  store.transaction(async () => {
    if (await store.schedules.pauseAutomatically(id, now()))
      await store.outbox.enqueue({ kind: pauseNotice.name, subject: id, place: channelRef });
  });

export const pauseNotice: MessageKind<DailyPostingServices> = {
  name: 'pause-notice',
  async render({ subject }, { store }) {
    const schedule = await store.schedules.get(Number(subject));
    if (schedule?.autoPausedAt === undefined) return undefined;
    const notice = `Nobody played the last ${MAX_UNPLAYED_POSTS} posts, so I’ve paused them. Anyone here can pick up where you left off.`;
    return { blocks: [text(notice), buttons(buildResumeButton(schedule))], isFinal: true };
  },
};
