/** A channel's schedule pauses when nobody plays, says so once, and waits for any member to resume it. */

import { sendDurably } from '../../bot/durable-sender.ts';
import { getLocalDate } from '../../bot/learner-days.ts';
import { type Button, buttons, type Platform, text } from '../../chat/index.ts';
import { postOnce } from '../../chat/post-once.ts';
import { dailyActions } from './actions.ts';
import { loadSeasonContent } from './season/next-post.ts';
import type { DailyPostingServices } from './services.ts';
import type { DailySchedule } from './store/schedules.ts';

const MAX_UNPLAYED_POSTS = 7;
/** The rest wait for the next minute, so that notices can't hold up its questions. */
const MAX_NOTICES_PER_TICK = 20;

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

/** Announces a platform's automatic pauses. A failed notice is logged and retried at a later tick. */
export async function sendDuePauseNotices(platform: Platform, services: DailyPostingServices): Promise<void> {
  const { store, now, log } = services;
  const messenger = services.messenger(platform);
  if (!messenger) return;
  for (const schedule of await store.schedules.listDuePauseNotices(platform, now(), MAX_NOTICES_PER_TICK)) {
    const { id, channelRef, autoPausedAt = 0, pauseNoticeAttemptCount: attemptCount = 0 } = schedule;
    const notice = {
      blocks: [
        text(
          `Nobody played the last ${MAX_UNPLAYED_POSTS} posts, so I’ve paused them. Anyone here can pick up where you left off.`,
        ),
        buttons(buildResumeButton(schedule)),
      ],
      dedupeKey: `pause-${id}-${autoPausedAt.toString(36)}`,
    };
    await sendDurably<DailySchedule>(
      { now },
      {
        attemptCount,
        claim: (until) => store.schedules.updatePauseNotice(schedule, until, attemptCount + 1),
        async send(claimed) {
          await postOnce(messenger, channelRef, notice, attemptCount > 0);
          await store.schedules.updatePauseNotice(claimed, null);
        },
        postpone: (claimed, until) => store.schedules.updatePauseNotice(claimed, until),
        giveUp: (claimed) => store.schedules.updatePauseNotice(claimed, null),
      },
    ).catch((err) => log?.warn({ err, schedule: id }, 'failed to announce an automatic pause'));
  }
}
