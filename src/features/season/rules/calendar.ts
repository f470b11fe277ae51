/**
 * Fits the units to calendar weeks. A unit ends on the first Sunday by which it has had three posts. With fewer than
 * five, it leaves out its first questions, so that it still ends with the design review. A season with a date keeps the
 * units that there is time for, and is fitted again before each post, so that no holiday or outage makes it late. Any other
 * starts over after its last unit.
 */

import { getElementOrThrow } from '@quorum/util';
import { clamp, intersection, sortBy, union } from 'es-toolkit';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { findUnit, listRankedUnitIds, listUnits, type Unit } from '../../../content/syllabus.ts';
import { addDays, getIsoWeekday } from '../../../lib/time/index.ts';
import {
  createNextSeason,
  isRestartPending,
  isShortened,
  listStartedUnitIds,
  MIN_POSTS_PER_UNIT,
  type Season,
  type SeasonPost,
  type SeasonSpan,
  type UnitPlace,
} from './position.ts';
import { getEndOfDay, getSunday, isScheduledOn } from './week.ts';

export const DESIGN_REVIEW_SLOT = 4;
export const PUZZLE_SLOT = 5;

/** This is longer than any pause. */
const MAX_UNIT_DAYS = 400;

export interface UnitWeek {
  readonly unit: Unit;
  /** Its number in the syllabus, from 1. */
  readonly number: number;
  readonly place?: UnitPlace | undefined;
  /** A Sunday, or the day of the last interview. Until the unit's third post, it is an estimate, which assumes that no post is lost. */
  readonly endsOn: string;
  /** How many of the unit's leading questions were passed over, or posted before the latest post. */
  readonly releasedCount: number;
  readonly isFirstSeason: boolean;
  /** Every second season posts the other question of each pair. */
  readonly usesTwins: boolean;
}

type DayTest = (day: string) => boolean;

export const isUnderWay = ({ id }: Unit, { unitId, postCount }: Season): boolean =>
  id === unitId && postCount > 0;

/** Lists the units that are neither over on a day nor left out. A chosen unit follows the one under way. */
function listOpenUnits(season: Season, day: string): Unit[] {
  const { finishedUnitIds, unitEndsOn = day, choice, plan } = season;
  const isOver = (unit: Unit) =>
    isUnderWay(unit, season) ? unitEndsOn < day : finishedUnitIds.includes(unit.id);
  const open = listUnits().filter((unit) => !isOver(unit) && !plan.leftOutUnitIds.includes(unit.id));
  return sortBy(open, [(unit) => (isUnderWay(unit, season) ? 0 : unit.id === choice?.unitId ? 1 : 2)]);
}

/** Returns the last day of a unit that had `postCount` posts before `firstDay`, and how many it has left from that day. */
function projectUnit({ plan }: Season, postCount: number, firstDay: string, isPostingDay: DayTest) {
  let endsOn = firstDay;
  let postsLeft = 0;
  for (let i = 0; i < MAX_UNIT_DAYS; i++, endsOn = addDays(endsOn)) {
    if (plan.lastInterviewOn && endsOn >= plan.lastInterviewOn)
      return { endsOn: plan.lastInterviewOn, postsLeft };
    if (isPostingDay(endsOn)) postsLeft++;
    if (postCount + postsLeft >= MIN_POSTS_PER_UNIT && getIsoWeekday(endsOn) === 7) break;
  }
  return { endsOn, postsLeft };
}

/** Gives the open units their weeks from a day on. If the date leaves too few, the most important units get them. */
function fitUnits(season: Season, day: string, isPostingDay: DayTest) {
  const { unitId, postCount, choice, plan } = season;
  const open = listOpenUnits(season, day);
  const weeks: ReturnType<typeof projectUnit>[] = [];
  for (const unit of open) {
    const previous = weeks.at(-1);
    const madeCount = isUnderWay(unit, season) ? postCount : 0;
    const week = projectUnit(season, madeCount, previous ? addDays(previous.endsOn) : day, isPostingDay);
    // A season that starts late still has one unit.
    const fewest = !previous && postCount === 0 ? 1 : MIN_POSTS_PER_UNIT;
    if (plan.lastInterviewOn && madeCount === 0 && week.postsLeft < fewest) break;
    weeks.push(week);
  }
  const ranking = [postCount > 0 && unitId, choice?.unitId, ...plan.addedUnitIds, ...listRankedUnitIds()];
  const kept = sortBy(open, [({ id }) => ranking.indexOf(id)]).slice(0, weeks.length);
  return intersection(open, kept).map((unit, i) => ({ unit, ...getElementOrThrow(weeks, i) }));
}

/** Like `fitUnits`, with where each unit stands. A season that has no time left stays at its last unit until it ends. */
function describeUnits(season: Season, day: string, isPostingDay: DayTest) {
  const { unitId, unitEndsOn = day, pastSpans } = season;
  const weeks = fitUnits(season, day, isPostingDay);
  const last = {
    unit: findUnit(unitId) ?? getElementOrThrow(listUnits(), 0),
    endsOn: unitEndsOn,
    postsLeft: 0,
  };
  const shown = weeks.length > 0 ? weeks : [last];
  const unitIds = union(
    listStartedUnitIds(season),
    shown.map(({ unit }) => unit.id),
  );
  return shown.map(({ unit, ...week }) => ({
    ...week,
    unit,
    number: listUnits().indexOf(unit) + 1,
    place: isShortened(season)
      ? { number: unitIds.indexOf(unit.id) + 1, unitCount: unitIds.length }
      : undefined,
    missingUnitId: unit.buildsOn && !unitIds.includes(unit.buildsOn) ? unit.buildsOn : undefined,
    nextSlot: isUnderWay(unit, season) ? season.nextSlot : 0,
    isFirstSeason: pastSpans.length === 0,
    usesTwins: pastSpans.length % 2 === 1,
  }));
}

/** Returns the span of a season that repeats, if its last unit's Sunday is before the day. */
function findEnding(season: Season, day: string): SeasonSpan | undefined {
  if (season.plan.lastInterviewOn || listOpenUnits(season, day).length > 0) return undefined;
  const { timezone, startedAt = 0, unitEndsOn = addDays(getSunday(day), -7) } = season;
  return { from: startedAt, to: getEndOfDay(timezone, unitEndsOn) };
}

const createComingPostTest =
  (season: Season): DayTest =>
  (day) =>
    day > (season.lastPostedOn ?? '') && isScheduledOn(season, day);

/**
 * Lists the current unit, and then the rest of its season. The list is never empty, because a season that repeats has the
 * next one's units once its last Sunday has passed.
 *
 * @param now Epoch milliseconds.
 */
export function listUnitsAhead(season: Season, now: number): UnitWeek[] {
  const today = getLocalDate(season.timezone, now);
  const current = findEnding(season, today) ? createNextSeason(season, now) : season;
  return describeUnits(current, today, createComingPostTest(season)).map(({ nextSlot, ...week }) => ({
    ...week,
    // An automatic pause begins when the latest post closes.
    releasedCount: clamp(nextSlot - (season.isAutoPaused ? 0 : 1), 0, week.unit.questions.length),
  }));
}

/** Whether any unit is under way, or has time for its three posts. `now` is in epoch milliseconds. */
export function hasUnitsLeft(season: Season, now: number): boolean {
  const [next] = fitUnits(season, getLocalDate(season.timezone, now), createComingPostTest(season));
  return next !== undefined && (season.postCount > 0 || next.postsLeft >= MIN_POSTS_PER_UNIT);
}

/** Lists the past and coming units of a shortened season. Any other has them all. `now` is in epoch milliseconds. */
export const listSeasonUnitIds = (season: Season, now: number): string[] | undefined =>
  isShortened(season)
    ? union(
        listStartedUnitIds(season),
        listUnitsAhead(season, now).map(({ unit }) => unit.id),
      )
    : undefined;

/**
 * Returns the day on which a season with a date names its winners: its last Sunday, or Monday if that Sunday has a post, and
 * at the latest the day of the last interview. `now` is in epoch milliseconds.
 */
export function findFinaleDay(season: Season, now: number): string | undefined {
  const { lastInterviewOn } = season.plan;
  if (!lastInterviewOn) return undefined;
  const weeks = listUnitsAhead(isRestartPending(season) ? createNextSeason(season, now) : season, now);
  const { endsOn } = getElementOrThrow(weeks, weeks.length - 1);
  if (endsOn >= lastInterviewOn) return lastInterviewOn;
  return isScheduledOn(season, endsOn) ? addDays(endsOn) : endsOn;
}

/** Decides what the season posts on a local date. */
export function planSeasonPost(season: Season, day: string): SeasonPost {
  const ending = findEnding(season, day);
  const isFirst = ending !== undefined || season.startedAt === undefined || isRestartPending(season);
  const current = isFirst ? createNextSeason(season, getEndOfDay(season.timezone, addDays(day, -1))) : season;
  // An organizer can post on a day off, and that post counts.
  const weeks = describeUnits(current, day, (other) => other === day || isScheduledOn(season, other));
  const { unit, number, place, missingUnitId, nextSlot, postsLeft, usesTwins } = getElementOrThrow(weeks, 0);
  const slot = Math.max(nextSlot, unit.questions.length - postsLeft);
  const isLast = season.plan.lastInterviewOn ? weeks.length === 1 : undefined;
  return { unitId: unit.id, number, place, missingUnitId, slot, isFirst, isLast, usesTwins, ending };
}

/** Returns text such as `2 of 13`, or `6 (3 of 4 this season)` if the season is shortened. */
export const formatUnitNumber = ({ number, place }: Pick<UnitWeek, 'number' | 'place'>): string =>
  place
    ? `${number} (${place.number} of ${place.unitCount} this season)`
    : `${number} of ${listUnits().length}`;
