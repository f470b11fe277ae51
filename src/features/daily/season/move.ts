import { DAY_MS } from '@quorum/util';
import { union } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { formatChannelTag, text } from '../../../chat/index.ts';
import type { Season } from '../../season/index.ts';
import type { DailyContext } from '../services.ts';
import { requireScheduleById } from '../setup/resolve-schedule.ts';
import { parseScheduleSettings, saveSchedule } from '../setup/settings.ts';
import type { DailySchedule } from '../store/schedules.ts';
import { findNextUnclaimedOccurrence } from '../timing.ts';

/**
 * Makes a schedule the one that posts the season, and starts it if it is stopped. The old schedule keeps its channel,
 * because its posts are edited through it.
 *
 * @returns The target as it has been saved.
 * @throws UserError if someone else has just moved the season.
 */
export function moveSeason(
  season: Season,
  target: DailySchedule,
  context: DailyContext,
): Promise<DailySchedule> {
  const { store, now } = context;
  return store.transaction(async () => {
    if (!(await store.seasons.move(season, target.id)))
      throw new UserError(
        'Someone else has just moved the season. Use `/setup schedules` to see where it is.',
      );
    const source = await requireScheduleById(season.schedule, context);
    const settings = parseScheduleSettings({ content: 'season' }, target.channelRef, target, context);
    const holidays = union(source.holidays, target.holidays).sort();
    const saved = await saveSchedule({ ...settings, holidays }, target, context);
    if (source.id === target.id) return saved;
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

/**
 * Tells the channel that a season has left why its posts stop. It tries once, because that channel may be gone.
 *
 * @param season The season as it was before the move.
 */
export async function announceMove(
  season: Season,
  target: DailySchedule,
  { messenger }: DailyContext,
): Promise<void> {
  if (season.schedule === target.id || season.isStopped) return;
  const blocks = [text(`The season has moved to ${formatChannelTag(target.channelRef.channel)}.`)];
  await messenger(season.channelRef.platform)
    ?.post(season.channelRef, { blocks })
    .catch(() => undefined);
}
