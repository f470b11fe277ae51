import { DAY_MS } from '@quorum/util';
import { union } from 'es-toolkit';
import { UserError } from '../../../bot/command.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { deliverDueMessages, type MessageKind } from '../../../bot/outbox.ts';
import { formatChannelTag, text } from '../../../chat/index.ts';
import type { Season } from '../../season/index.ts';
import type { DailyContext, DailyPostingServices } from '../services.ts';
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

/** Tells the channel that a season has left why its posts stop. Its subject is the schedule that took the season. */
export const moveNotice: MessageKind<DailyPostingServices> = {
  name: 'season-moved',
  async render({ subject }, { store }) {
    const season = await store.seasons.findBySchedule(Number(subject));
    if (!season) return undefined;
    return {
      blocks: [text(`The season has moved to ${formatChannelTag(season.channelRef.channel)}.`)],
      isFinal: true,
    };
  },
  // A season often moves because its channel is gone.
  onUndeliverable: async () => {},
};

/** Sends the notice of a move at once. A failure is left to the scheduler. */
export const announceMove = ({ id }: DailySchedule, context: DailyContext): Promise<void> =>
  deliverDueMessages([moveNotice], context, id).catch(() => undefined);
