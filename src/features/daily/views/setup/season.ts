/** What an organizer is told about the workspace's season. */

import { getElementOrThrow, joinWithAnd } from '@quorum/util';
import { difference } from 'es-toolkit';
import { UserError } from '../../../../bot/command.ts';
import {
  buttons,
  type ChannelRef,
  formatChannelTag,
  type MessageBlock,
  text,
} from '../../../../chat/index.ts';
import { listUnits, type Unit } from '../../../../content/syllabus.ts';
import { getWorkspaceScope } from '../../../../infra/db/index.ts';
import {
  createNextSeason,
  formatUnitNumber,
  getSeasonStatus,
  hasUnitsLeft,
  isRestartPending,
  listUnitsAhead,
  type Season,
} from '../../../season/index.ts';
import { createAnotherSeasonButton, createRestartButton, dailyActions } from '../../actions.ts';
import type { DailySchedule } from '../../rules/schedule.ts';
import type { DailyViewContext } from '../../services.ts';

export const loadSeason = async ({ store, channelRef }: DailyViewContext): Promise<Season | undefined> =>
  (await store.seasons.getGroup(getWorkspaceScope(channelRef))).season;

/** Returns a predicate for "the season", such as `is at unit 2 of 13, **Rate limits**`. */
export function describePosition(season: Season, now: number): string {
  const week = getElementOrThrow(listUnitsAhead(season, now), 0);
  const status = getSeasonStatus(season, now);
  if (status === 'ended') return 'has ended';
  return `is ${status === 'running' ? '' : `${status} `}at unit ${formatUnitNumber(week)}, **${week.unit.title}**`;
}

/** Says where the season stands, and what has been chosen to come next. */
export function buildSeasonStatus(season: Season, { now, user }: DailyViewContext): MessageBlock[] {
  const chosen = listUnitsAhead(season, now()).find(({ unit }) => unit.id === season.choice?.unitId);
  const pending = isRestartPending(season)
    ? ' **It restarts with the next post.**'
    : chosen && ` The next unit to start is **${chosen.unit.title}**.`;
  const status = text(`The season ${describePosition(season, now())}.${pending ?? ''}`);
  const control = pending
    ? { action: dailyActions.cancel.id({ scheduleId: season.schedule }), label: 'Cancel' }
    : getSeasonStatus(season, now()) === 'ended'
      ? createAnotherSeasonButton(season.schedule)
      : season.isStopped && createRestartButton(season.schedule);
  return control && user.isManager ? [status, buttons(control)] : [status];
}

/** Tells someone who asked for the season why their schedule won't post it. Returns no blocks if it will. */
export async function buildSeasonConflict(
  { id: scheduleId, channelRef }: DailySchedule,
  context: DailyViewContext,
): Promise<MessageBlock[]> {
  const season = await loadSeason(context);
  if (!season || season.schedule === scheduleId) return [];
  const outcome = `${formatChannelTag(channelRef.channel)} gets mixed questions`;
  // Setup has held back the channel's first post for this answer.
  const hasPosted = (await context.store.dailyPosts.listLatestTurnout(scheduleId, 1)).length > 0;
  const keep = {
    action: dailyActions[hasPosted ? 'manage' : 'early'].id({ scheduleId }),
    label: 'Keep mixed questions',
  };
  return [
    text(
      `**Your group already has a season,** in ${formatChannelTag(season.channelRef.channel)}, so ${outcome}. The season ${describePosition(season, context.now())}. Its organizer or an administrator can move it, with its position and leaderboard.`,
    ),
    buttons(
      { action: dailyActions.move.id({ scheduleId }), label: 'Move the season here', style: 'primary' },
      keep,
    ),
  ];
}

/** @throws UserError if the workspace has no season, or if `scheduleId` is given and the season isn't there. */
export async function requireSeason(context: DailyViewContext, scheduleId?: number): Promise<Season> {
  const season = await loadSeason(context);
  if (!season || season.schedule !== (scheduleId ?? season.schedule))
    throw new UserError(
      'That channel isn’t following the season. Change its content under `/setup schedules`.',
    );
  return season;
}

export const formatUnitTitles = (units: readonly Unit[]): string =>
  joinWithAnd(units.map(({ title }) => `*${title}*`));

export const listUnitsLeft = (season: Season, now: number): Unit[] =>
  listUnitsAhead(season, now).map(({ unit }) => unit);

/** Names the units that a change to the posting days has crowded out of a season with a date. */
export function buildLostUnitsWarning(
  before: Season | undefined,
  after: Season | undefined,
  now: number,
): MessageBlock[] {
  const lost =
    before && after?.plan.lastInterviewOn
      ? difference(listUnitsLeft(before, now), listUnitsLeft(after, now))
      : [];
  if (lost.length === 0) return [];
  return [
    text(
      `⚠ The season no longer has time for ${formatUnitTitles(lost)}. You can choose its units, or change its date, under **Dates and units** in \`/setup schedules\`.`,
    ),
  ];
}

function describeTimeLeft(season: Season, now: number): string {
  if (!hasUnitsLeft(season, now)) return 'no time for a unit';
  const units = listUnitsLeft(season, now);
  return units.length < listUnits().length
    ? `time for only ${formatUnitTitles(units)}`
    : 'time for every unit';
}

/** Returns the question that confirms a restart, and the label of the button that answers it. */
export function describeRestart(season: Season, { channel }: ChannelRef, now: number) {
  const restarted = createNextSeason(season, now);
  const units = listUnitsLeft(restarted, now);
  const fit = season.plan.lastInterviewOn
    ? ` It keeps its date, which leaves ${describeTimeLeft(restarted, now)}.`
    : '';
  return {
    question: `The season ${describePosition(season, now)}. Restart it for everyone with the next post in ${formatChannelTag(channel)}? It asks the other question of each pair, and its leaderboard starts from zero. Members keep their progress and their all-time points.${fit}`,
    label: units[0] === listUnits()[0] ? 'Restart from unit 1' : 'Restart it',
  };
}
