/** The records of a post and of an answer to it. A `day` is a local date such as `2026-11-22`, and times are epoch milliseconds. */

import type { Puzzle } from '@quorum/judge/puzzle-play';
import { MINUTE_MS } from '@quorum/util';
import { getLearnerStudyDate, isRestDay } from '../../../bot/learner-days.ts';
import { findPuzzle } from '../../../content/puzzles.ts';
import { getShuffledOptionOrder, type Question } from '../../../content/questions/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { getLocalMinuteOfDay } from '../../../lib/time/index.ts';
import type { OpenPost } from '../../leaderboard/index.ts';
import { streakPreferences } from '../../leaderboard/rules/preferences.ts';
import type { SeasonPost } from '../../season/index.ts';
import type { UnitBand } from './bands.ts';
import { findReminderSkipReason } from './reminder.ts';
import type { DailySchedule } from './schedule.ts';
import type { AnswerSplit } from './split.ts';

export interface NewDailyPost {
  readonly schedule: number;
  readonly day: string;
  readonly at: number;
  readonly closesAt?: number;
  readonly question?: string;
  /** The ID of a design review puzzle, which takes the place of a question. */
  readonly puzzle?: string;
  /** Exactly the season's posts have this, including those of its spare days. */
  readonly season?: SeasonPost;
  /** Whether its points are the same for a right and a wrong answer. */
  readonly rewardsTakingPart?: boolean;
  /** The id of the question or generator whose usage count this post increments. */
  readonly usageId?: string;
  readonly generatedQuestion?: unknown;
  readonly session?: number;
  readonly leaseExpiresAt: number;
}

/** A post to claim, and when its schedule is due after it. */
export interface PostClaim {
  readonly post: NewDailyPost;
  readonly nextDueAt?: number;
}

/**
 * One scheduled post. It is claimed and then either posted or dropped. A channel's post is
 * revealed when it closes.
 */
export interface DailyPost extends Omit<NewDailyPost, 'usageId'> {
  readonly id: number;
  /** The number of attempts so far. */
  readonly attemptCount: number;
  readonly messageId?: string;
  readonly dropReason?: string;
  /** The ID of a question of the team's own, which takes the place of `question`. Such a post earns nothing. */
  readonly teamQuestion?: number;
  readonly isDeleted: boolean;
  readonly revealedAt?: number;
  readonly threadOpenedAt?: number;
  readonly split?: AnswerSplit;
  /** How the group did in the unit that ended with this post. */
  readonly unitBand?: UnitBand;
}

export interface DailyAnswer {
  readonly postId: number;
  readonly learner: number;
  readonly response: unknown;
  readonly at: number;
  /** The date in the learner's own time zone. */
  readonly day: string;
  readonly session?: number;
}

/** How a request to post at once has ended. See `postTodaysQuestionNow`. */
export type PostOutcome = 'posted' | 'pending' | 'dropped';

/** How long other processes leave a claim alone. It is longer than any successful post takes. */
export const DAILY_POST_LEASE_MS = 3 * MINUTE_MS;

/** The key is attached to the message and is unique across schedules and dates. */
export const getPostDedupeKey = ({ id, day }: Pick<DailyPost, 'id' | 'day'>): string => `d${day}-${id}`;

/**
 * Returns the seed for shuffling options, so that the order is the same for every reader and after a restart.
 */
export const getPostShuffleSeed = (postId: number): string => `daily ${postId}`;

export const getPostOptionOrder = (question: Question, postId: number): readonly number[] =>
  getShuffledOptionOrder(question, getPostShuffleSeed(postId));

/** Returns `undefined` if the post has a question, or if its puzzle was withdrawn. */
export const getPostedPuzzle = ({ puzzle }: DailyPost): Puzzle | undefined =>
  puzzle === undefined ? undefined : findPuzzle(puzzle);

export const isPostOpen = ({ closesAt = 0 }: DailyPost, now: number): boolean => closesAt > now;

/** Returns what a post's points depend on. */
export const toOpenPost = ({ at, season, rewardsTakingPart }: DailyPost): OpenPost => ({
  at,
  isSeason: season !== undefined,
  rewardsTakingPart,
});

/** Whether a season's post starts a unit, or the season's time in a channel. */
export const isOpening = (season: SeasonPost, previous: DailyPost | undefined): boolean =>
  season.isFirst === true || season.unitId !== previous?.season?.unitId;

/** Between 22:00 and 07:00, a learner gets only the messages that they scheduled for that time. */
function isQuietHoursInTimezone(timezone: string, at: number): boolean {
  const minute = getLocalMinuteOfDay(timezone, at);
  return minute >= 22 * 60 || minute < 7 * 60;
}

/**
 * Returns the reason why a claimed post isn't sent, if there is one.
 * @param owner The learner who owns a personal schedule, unless they have been erased.
 */
export function findSkipReason(
  post: DailyPost,
  schedule: DailySchedule,
  owner: Learner | undefined,
  now: number,
): string | undefined {
  const { kind, topic, minLevel, maxLevel, timezone } = schedule;
  if (kind === 'channel')
    return (post.puzzle ?? post.question) === undefined
      ? `no${topic ? ` ${topic}` : ''} questions exist at levels ${minLevel} to ${maxLevel}`
      : undefined;
  if (owner === undefined) return 'the recipient no longer exists';
  if (isQuietHoursInTimezone(timezone, now) && now > post.at + DAILY_POST_LEASE_MS)
    return 'it was delayed into quiet hours';
  // A plan's days end when the learner's study day does, which can be after midnight.
  const day = kind === 'reminder' ? getLearnerStudyDate(owner, post.at) : post.day;
  if (isRestDay(streakPreferences.of(owner).daysOffSchedules, day)) return 'it is a rest day';
  return kind === 'reminder' ? findReminderSkipReason(owner, post.day, now) : undefined;
}
