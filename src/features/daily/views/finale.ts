/** What a channel is told when a season ends. One that repeats says it in its next opening, and one with a date in a finale. */

import { compact } from 'es-toolkit';
import { createSubcommandButton } from '../../../bot/command-buttons.ts';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { crossFeatureActions, WEAK_SPOTS_BUTTON } from '../../../bot/links.ts';
import type { MessageKind } from '../../../bot/outbox.ts';
import { buttons, text } from '../../../chat/index.ts';
import type { SeasonSpan } from '../../season/index.ts';
import { createAnotherSeasonButton } from '../actions.ts';
import type { DailySchedule } from '../rules/schedule.ts';
import type { DailyViewServices } from '../services.ts';
import { NAMING_KINDS } from '../store/stale-messages.ts';
import { hasGroup, loadTopThree } from './boards.ts';

export const WEAK_SPOTS_REMINDER =
  'Before your interview, reread **Weak spots**. It is private, and has what you still miss.';

/** Returns what a message says and offers about a season that has ended by a local date. */
export async function loadEnding(
  { from, to }: SeasonSpan,
  day: string,
  { id, channelRef }: DailySchedule,
  services: DailyViewServices,
) {
  const { leaders, topThree } = await loadTopThree({ from, to }, channelRef, services);
  // A group that has dwindled or has just moved still has its winners.
  const isGroup = leaders.length > 1 || (await hasGroup({ schedule: id, day }, services));
  return {
    isGroup,
    markdown: `**The season is complete.**${isGroup && topThree ? `\n**Winners:** ${topThree}` : ''}`,
    buttons: compact([
      { action: crossFeatureActions.plan.summary.id({ from, to }), label: 'My season' },
      createSubcommandButton('/assess start', 'Take the exam'),
      isGroup && { action: crossFeatureActions.leaderboard.season.id({ from }), label: 'Season leaderboard' },
    ]),
  };
}

/** Its subject is the schedule that it has stopped. */
export const finale: MessageKind<DailyViewServices, SeasonSpan> = {
  name: NAMING_KINDS.finale,
  async render({ subject, details: span }, services) {
    const schedule = await services.store.schedules.get(Number(subject));
    if (!schedule) return undefined;
    const ending = await loadEnding(span, getLocalDate(schedule.timezone, span.to), schedule, services);
    return {
      blocks: [
        text(ending.markdown),
        text(`${WEAK_SPOTS_REMINDER} Good luck!`),
        buttons(
          { ...WEAK_SPOTS_BUTTON, style: 'primary' },
          ...ending.buttons,
          createAnotherSeasonButton(schedule.id),
        ),
      ],
    };
  },
};
