/** Moves the workspace's season to another channel, restarts it, and saves the choice of its next unit. */

import { DAY_MS } from '@quorum/util';
import { union } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { deliverDueMessages } from '../../../bot/outbox.ts';
import { type MessageBlock, privateReply, type Reply, text } from '../../../chat/index.ts';
import type { Season, SeasonChoice } from '../../season/index.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import { parseScheduleSettings } from '../rules/settings.ts';
import { findNextUnclaimedOccurrence } from '../rules/timing.ts';
import type { DailyContext } from '../services.ts';
import { moveNotice } from '../views/notices.ts';
import { requireScheduleById } from '../views/setup/find-schedule.ts';
import { buildScheduleReply } from '../views/setup/schedule.ts';
import { buildSeasonStatus, requireSeason } from '../views/setup/season.ts';
import { assertCanPost, postTodaysQuestionNow } from './post-now.ts';
import { saveSchedule } from './setup.ts';

/**
 * Makes a schedule the one that posts the season, and starts it if it is stopped. The old schedule keeps its channel,
 * because its posts are edited through it.
 *
 * @returns The target as it has been saved.
 * @throws UserError if someone else has just moved the season.
 */
function moveSeason(season: Season, target: DailySchedule, context: DailyContext): Promise<DailySchedule> {
  const { store, now } = context;
  return store.transaction(async () => {
    if (!(await store.seasons.move(season, target.id)))
      throw new UserError(
        'Someone else has just moved the season. Use `/setup schedules` to see where it is.',
      );
    const source = await requireScheduleById(season.schedule, context);
    const settings = parseScheduleSettings({ content: 'season' }, target.channelRef, target, context, now());
    const holidays = union(source.holidays, target.holidays).sort();
    const saved = await saveSchedule(
      { ...settings, holidays, countsRightAnswers: source.countsRightAnswers },
      target,
      context,
    );
    if (source.id === target.id) return saved;
    if (!season.isStopped)
      await store.outbox.enqueue({ kind: moveNotice.name, subject: target.id, place: season.channelRef });
    await store.schedules.setSeasonChoice(source.id, undefined);
    await store.schedules.setSeasonChoice(target.id, season.choice);
    // A channel that was already posting something else carries on.
    if (source.content !== 'season') return saved;
    await store.schedules.setContent(source.id, 'questions');
    // Members keep their days off until they have had a day to play the new channel's first regular post.
    const next = findNextUnclaimedOccurrence(saved, now(), new Set([getLocalDate(saved.timezone, now())]));
    await store.schedules.stop(source.id, (next?.at ?? now()) + DAY_MS);
    return saved;
  });
}

/** Sends the notice of a move at once. A failure is left to the scheduler. */
const announceMove = ({ id }: DailySchedule, context: DailyContext): Promise<void> =>
  deliverDueMessages<DailyContext>([moveNotice], context, id).catch(() => undefined);

export async function saveSeasonChoice(
  scheduleId: number,
  choice: SeasonChoice | undefined,
  context: DailyContext,
): Promise<MessageBlock[]> {
  await context.store.schedules.setSeasonChoice(scheduleId, choice);
  return buildSeasonStatus(await requireSeason(context), context);
}

/** Restarts the season with the schedule's next post, and first moves it there. */
export async function restartSeason(scheduleId: number, context: DailyContext): Promise<Reply> {
  const season = await requireSeason(context);
  const target = await requireScheduleById(scheduleId, context);
  const status = await context.store.transaction(async () => {
    await moveSeason(season, target, context);
    return saveSeasonChoice(scheduleId, {}, context);
  });
  await announceMove(target, context);
  return privateReply(...status);
}

export async function moveSeasonAndPost(scheduleId: number, context: DailyContext): Promise<Reply> {
  const season = await requireSeason(context);
  const target = await requireScheduleById(scheduleId, context);
  if (season.schedule !== scheduleId) {
    await assertCanPost(target.channelRef, context);
    const moved = await moveSeason(season, target, context);
    await announceMove(moved, context);
    await postTodaysQuestionNow(moved, context);
  }
  return privateReply(
    text('**The season has moved,** with its position and leaderboard.'),
    ...(await buildScheduleReply(await requireScheduleById(scheduleId, context), context)).blocks,
  );
}
