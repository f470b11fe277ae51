/**
 * Fits the units to calendar weeks. A unit ends on the first Sunday by which it has had three posts. With fewer than
 * five, it leaves out its first questions, so that it still ends with the design review. After the last unit, the
 * next season starts.
 */

import { getElementOrThrow } from '@quorum/util';
import { clamp, sortBy } from 'es-toolkit';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { listUnits, type Unit } from '../../../content/syllabus.ts';
import { addDays, getIsoWeekday } from '../../../lib/time/index.ts';
import {
  createNextSeason,
  isRestartPending,
  MIN_POSTS_PER_UNIT,
  type Season,
  type SeasonPost,
  type SeasonSpan,
} from './position.ts';
import { getEndOfDay, getSunday, isScheduledOn } from './week.ts';

export const DESIGN_REVIEW_SLOT = 4;
export const PUZZLE_SLOT = 5;

/** This is longer than any pause. */
const MAX_UNIT_DAYS = 400;

const UNSTARTED_UNIT = { nextSlot: 0, postCount: 0 };

export interface UnitWeek {
  readonly unit: Unit;
  /** Its number in the syllabus, from 1. */
  readonly number: number;
  /** A Sunday. Until the unit's third post, it is an estimate, which assumes that no post is lost. */
  readonly endsOn: string;
  /** How many of the unit's leading questions were passed over, or posted before the latest post. */
  readonly releasedCount: number;
  readonly isFirstSeason: boolean;
  /** Every second season posts the other question of each pair. */
  readonly usesTwins: boolean;
}

/** Lists the units that aren't over on a day, with how far each has come. A chosen unit follows the one under way. */
function listOpenUnits(season: Season, day: string) {
  const { unitId, finishedUnitIds, unitEndsOn = day, choice, pastSpans } = season;
  const isUnderWay = ({ id }: Unit) => id === unitId && season.postCount > 0;
  const isOver = (unit: Unit) => (isUnderWay(unit) ? unitEndsOn < day : finishedUnitIds.includes(unit.id));
  const open = listUnits().filter((unit) => !isOver(unit));
  return sortBy(open, [(unit) => (isUnderWay(unit) ? 0 : unit.id === choice?.unitId ? 1 : 2)]).map((unit) => {
    const { nextSlot, postCount } = isUnderWay(unit) ? season : UNSTARTED_UNIT;
    return {
      unit,
      number: listUnits().indexOf(unit) + 1,
      nextSlot,
      postCount,
      isFirstSeason: pastSpans.length === 0,
      usesTwins: pastSpans.length % 2 === 1,
    };
  });
}

/** Returns the last Sunday of a unit that had `postCount` posts before a day, and how many it has left from that day. */
function projectUnit(postCount: number, firstDay: string, isPostingDay: (day: string) => boolean) {
  let endsOn = firstDay;
  let postsLeft = 0;
  for (let i = 0; i < MAX_UNIT_DAYS; i++, endsOn = addDays(endsOn)) {
    if (isPostingDay(endsOn)) postsLeft++;
    if (postCount + postsLeft >= MIN_POSTS_PER_UNIT && getIsoWeekday(endsOn) === 7) break;
  }
  return { endsOn, postsLeft };
}

/** Returns the season's span if its last unit's Sunday is before the day. */
function findEnding(season: Season, day: string): SeasonSpan | undefined {
  if (listOpenUnits(season, day).length > 0) return undefined;
  const { timezone, startedAt = 0, unitEndsOn = addDays(getSunday(day), -7) } = season;
  return { from: startedAt, to: getEndOfDay(timezone, unitEndsOn) };
}

/**
 * Lists the current unit, and then the rest of its season. Once the last unit's Sunday has passed, these are the next
 * season's, so the list is never empty.
 *
 * @param now Epoch milliseconds.
 */
export function listUnitsAhead(season: Season, now: number): UnitWeek[] {
  const { timezone, lastPostedOn = '', isAutoPaused } = season;
  const today = getLocalDate(timezone, now);
  const units = listOpenUnits(findEnding(season, today) ? createNextSeason(season, now) : season, today);
  const isPostingDay = (day: string) => day > lastPostedOn && isScheduledOn(season, day);
  let firstDay = today;
  return units.map(({ nextSlot, postCount, ...week }) => {
    const { endsOn } = projectUnit(postCount, firstDay, isPostingDay);
    firstDay = addDays(endsOn);
    // An automatic pause begins when the latest post closes.
    const releasedCount = clamp(nextSlot - (isAutoPaused ? 0 : 1), 0, week.unit.questions.length);
    return { ...week, endsOn, releasedCount };
  });
}

/** Decides what the season posts on a local date. */
export function planSeasonPost(season: Season, day: string): SeasonPost {
  const ending = findEnding(season, day);
  const isFirst = ending !== undefined || season.startedAt === undefined || isRestartPending(season);
  const current = isFirst ? createNextSeason(season, getEndOfDay(season.timezone, addDays(day, -1))) : season;
  const { unit, number, nextSlot, postCount, usesTwins } = getElementOrThrow(listOpenUnits(current, day), 0);
  // An organizer can post on a day off, and that post counts.
  const { postsLeft } = projectUnit(postCount, day, (other) => other === day || isScheduledOn(season, other));
  const slot = Math.max(nextSlot, unit.questions.length - postsLeft);
  return { unitId: unit.id, number, slot, isFirst, usesTwins, ending };
}
