/** Where a season stands. Days are local dates such as `2026-11-22`, and times are epoch milliseconds. */

import { difference } from 'es-toolkit';
import { getLocalDate } from '../../../bot/learner-days.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { getSunday, type PostingDays } from './week.ts';

/** A unit ends on the first Sunday by which it has had this many posts. */
export const MIN_POSTS_PER_UNIT = 3;

/** An organizer's choice of the next unit. Without a unit, the season restarts with the next post. */
export interface SeasonChoice {
  readonly unitId?: string;
}

/** What an organizer has settled about a season's length and units. */
export interface SeasonPlan {
  /** The season has no post on or after this day, and then stops. Without it, the season repeats. */
  readonly lastInterviewOn?: string | undefined;
  /** These go ahead of the syllabus's ranking if not every unit fits, the latest first. */
  readonly addedUnitIds: readonly string[];
  readonly leftOutUnitIds: readonly string[];
}

export const NO_PLAN: SeasonPlan = { addedUnitIds: [], leftOutUnitIds: [] };

/** The time that a finished season's board covers, which excludes `to`. */
export interface SeasonSpan {
  readonly from: number;
  readonly to: number;
  /** The units that it had, if its organizer shortened it. */
  readonly unitIds?: readonly string[];
}

interface SeasonPosition {
  /** Its first post sets this, to the end of the season that it follows or else to the post's own time. */
  readonly startedAt?: number;
  /** The workspace's earlier seasons, oldest first, including any that a restart cut short. */
  readonly pastSpans: readonly SeasonSpan[];
  /** The unit of the latest post. Its week may be over, so ask `listUnitsAhead` for the current one. */
  readonly unitId: string;
  /** The units that came before it, in order. */
  readonly finishedUnitIds: readonly string[];
  /** The first slot that the unit has neither posted nor passed over. */
  readonly nextSlot: number;
  /** How many posts the unit has had. */
  readonly postCount: number;
  /** When the unit's first post was due. */
  readonly unitOpenedAt?: number;
  /** The unit's last Sunday, which its third post settles. */
  readonly unitEndsOn?: string;
  readonly lastPostedOn?: string;
}

export interface Season extends SeasonPosition, PostingDays {
  /** See `getWorkspaceScope`. */
  readonly scope: string;
  /** The ID of the schedule that posts it, which supplies its days and the remaining fields. */
  readonly schedule: number;
  readonly timezone: string;
  readonly channelRef: ChannelRef;
  readonly plan: SeasonPlan;
  /** A choice that has yet to take effect. */
  readonly choice?: SeasonChoice;
  /** Whether it waits for an organizer, because its schedule is stopped or posts something else. */
  readonly isStopped: boolean;
  /** Whether it waits for any member to resume it, because nobody played. */
  readonly isAutoPaused: boolean;
}

/** A unit's place in a season that its organizer has shortened. */
export interface UnitPlace {
  /** It counts from 1. */
  readonly number: number;
  readonly unitCount: number;
}

/** A post's place in the season. */
export interface SeasonPost {
  readonly unitId: string;
  /** The unit's number in the syllabus, from 1. */
  readonly number: number;
  readonly place?: UnitPlace | undefined;
  /** The unit that this one builds on, if the season leaves that out. */
  readonly missingUnitId?: string | undefined;
  /** Slots 0 to 4 are the unit's questions, 5 is its puzzle, and later ones are mixed questions. */
  readonly slot: number;
  /** Whether the post starts a season. */
  readonly isFirst?: boolean;
  /** Whether its unit is the last before the season's date. */
  readonly isLast?: boolean | undefined;
  /** Whether it asks the twin of its slot's question, if there is one. */
  readonly usesTwins?: boolean;
  /** The season that has just finished its units, on the first post of the next. */
  readonly ending?: SeasonSpan;
}

/** A holiday is not a pause. A season with a date has `ended` from its finale until an organizer starts another. */
export function getSeasonStatus(season: Season, now: number): 'running' | 'paused' | 'stopped' | 'ended' {
  const { isStopped, isAutoPaused, pausedUntil, timezone, startedAt, pastSpans } = season;
  if (isStopped) return startedAt === undefined && pastSpans.length > 0 ? 'ended' : 'stopped';
  return isAutoPaused || (pausedUntil && pausedUntil > getLocalDate(timezone, now)) ? 'paused' : 'running';
}

export const isRestartPending = ({ choice }: Season): boolean =>
  choice !== undefined && choice.unitId === undefined;

/**
 * Returns the span of the first season that had not ended by `at`, or else of the latest. The current season's has no
 * `to`. The result is `undefined` if no season has posted yet.
 */
export const findSeasonSpan = (
  { pastSpans, startedAt }: Season,
  at = Infinity,
): { readonly from: number; readonly to?: number } | undefined =>
  pastSpans.find(({ to }) => at < to) ?? (startedAt === undefined ? pastSpans.at(-1) : { from: startedAt });

export const isAwaitingFirstPost = ({ startedAt, isStopped }: Season): boolean =>
  startedAt === undefined && !isStopped;

export const isShortened = ({ plan }: Season): boolean =>
  plan.lastInterviewOn !== undefined || plan.leftOutUnitIds.length > 0;

/** Lists the units that have had a post, in order, without any that an organizer has cut short. */
export const listStartedUnitIds = ({ finishedUnitIds, unitId, postCount, plan }: Season): string[] =>
  difference([...finishedUnitIds, ...(postCount > 0 ? [unitId] : [])], plan.leftOutUnitIds);

/** Ends a season at `at`, and returns the one that follows it. A season that never posted doesn't count. */
export function createNextSeason(season: Season, at: number): Season {
  const { startedAt, pastSpans } = season;
  const units = isShortened(season) && { unitIds: listStartedUnitIds(season) };
  return {
    ...season,
    startedAt: at,
    pastSpans: startedAt === undefined ? pastSpans : [...pastSpans, { from: startedAt, to: at, ...units }],
    finishedUnitIds: [],
    nextSlot: 0,
    postCount: 0,
  };
}

/** Ends a season that has reached its date. The next one has no plan, and starts with its first post. */
export const endSeason = (season: Season, at: number): Season => ({
  ...createNextSeason(season, at),
  startedAt: undefined,
  choice: undefined,
  plan: NO_PLAN,
});

/** Returns the season after a post has been delivered. Nothing else moves it, so a lost post doesn't count. */
export function advanceSeason(
  season: Season,
  { day, at, season: post }: { readonly day: string; readonly at: number; readonly season: SeasonPost },
): Season {
  const isNewUnit = post.isFirst || post.unitId !== season.unitId;
  const postCount = isNewUnit ? 1 : season.postCount + 1;
  const isChoiceApplied = isRestartPending(season) ? post.isFirst : season.choice?.unitId === post.unitId;
  return {
    ...season,
    ...(isNewUnit && { finishedUnitIds: [...season.finishedUnitIds, season.unitId], unitOpenedAt: at }),
    ...(post.isFirst && createNextSeason(season, post.ending?.to ?? at)),
    ...(isChoiceApplied && { choice: undefined }),
    unitId: post.unitId,
    nextSlot: post.slot + 1,
    postCount,
    unitEndsOn: postCount >= MIN_POSTS_PER_UNIT ? getSunday(day) : undefined,
    lastPostedOn: day,
  };
}
