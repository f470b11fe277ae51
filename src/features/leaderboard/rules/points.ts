/** Every rule for points. Limits apply to each workspace separately, in its time zone. Times are epoch milliseconds. */

import { formatCountWithNoun } from '@quorum/util';
import { sumBy } from 'es-toolkit';
import { getLocalDate } from '../../../bot/learner-days.ts';
import { type Group, getSeasonStatus, getWeekSpan } from '../../season/index.ts';

export type PointRule = 'post' | 'share' | 'interview' | 'practice';

/** A daily question or puzzle that is still open. */
export interface OpenPost {
  readonly at: number;
  readonly isSeason: boolean;
  /** Set if its points must not show who was right. */
  readonly rewardsTakingPart?: boolean;
}

/** What a member did. With none of its optional fields, it earns nothing. */
export interface Work {
  readonly at: number;
  /** Present if it was their first try at a post. */
  readonly post?: OpenPost & { readonly isRight: boolean };
  /** Present if they shared a written answer to a post that they played. */
  readonly sharedPost?: OpenPost;
  /**
   * - `interview`: One with another member, which reached its deep dives or a whole story.
   * - `answer`: A right answer to a question that was new or due.
   * - `task`: A problem, puzzle, solo interview or exercise stage that they finished for the first time.
   */
  readonly kind?: 'interview' | 'answer' | 'task';
}

/** What the answer log stores about a row's points. */
export interface Credit {
  readonly points: number;
  readonly pointRule?: PointRule;
  readonly creditedAt?: number;
}

/** A credit that counts toward a limit. Its `points` are 0 if it was undone. */
export type EarlierCredit = Required<Credit>;

/** What a member is told. */
export interface Award {
  readonly points: number;
  /** True only for the award that filled the week's limit for practice. */
  readonly hasReachedLimit: boolean;
}

const POINTS = {
  playedPost: 10,
  sharedAnswer: 10,
  rightPost: 20,
  triedPost: 5,
  interview: 30,
  answer: 2,
  task: 10,
};
const DAILY_LIMITS = { post: POINTS.rightPost, share: POINTS.sharedAnswer };
const WEEKLY_LIMITS = { interview: POINTS.interview, practice: 40 };

/** A team's interview counts once this many unpaused minutes separate Start from its last action. */
export const TEAM_INTERVIEW_MINUTES = 10;

export const POINT_RULES: readonly string[] = [
  `The season’s post earns ${POINTS.playedPost} points while it is open, right or wrong, and ${POINTS.sharedAnswer} more if you share your two sentences. Without a season, your first daily question or puzzle of each day counts instead.`,
  `A post that says that right answers count earns ${POINTS.rightPost} if your first try is right, and otherwise ${POINTS.triedPost}. So does a daily question of your own.`,
  `An interview with another member earns ${POINTS.interview} each, once a week, if you both take part and it lasts ${TEAM_INTERVIEW_MINUTES} minutes.`,
  `Other practice earns ${POINTS.answer} for a right answer that is new or due, and ${POINTS.task} for first finishing a problem, puzzle, solo interview or exercise stage, up to ${WEEKLY_LIMITS.practice} a week.`,
  'With equal points, the longer streak ranks higher.',
];

export const LIMIT_NOTICE = `That brings you to this week’s limit of ${WEEKLY_LIMITS.practice} points for practice.`;

/** Applies the first rule that fits. `earlier` has the member's recent credits in the workspace. */
export function decideAward(
  { at, post, sharedPost, kind }: Work,
  { timezone, season }: Group,
  earlier: readonly EarlierCredit[],
): Award & Credit {
  const isSeasonRunning = season && getSeasonStatus(season, at) === 'running';
  const earns = (rule: PointRule, { at: postedAt, isSeason }: OpenPost) =>
    (isSeason || !isSeasonRunning) && getRoom(rule, postedAt, timezone, earlier) > 0;
  if (sharedPost?.rewardsTakingPart && earns('share', sharedPost))
    return {
      points: POINTS.sharedAnswer,
      pointRule: 'share',
      creditedAt: sharedPost.at,
      hasReachedLimit: false,
    };
  if (post && earns('post', post)) {
    const points = post.rewardsTakingPart
      ? POINTS.playedPost
      : post.isRight
        ? POINTS.rightPost
        : POINTS.triedPost;
    return { points, pointRule: 'post', creditedAt: post.at, hasReachedLimit: false };
  }
  const pointRule = kind === 'interview' ? 'interview' : 'practice';
  const room = getRoom(pointRule, at, timezone, earlier);
  const points = kind ? Math.min(POINTS[kind], room) : 0;
  if (points === 0) return { points, hasReachedLimit: false };
  return { points, pointRule, creditedAt: at, hasReachedLimit: pointRule === 'practice' && points === room };
}

/** Returns how many more points a rule allows at a time. A post that was undone still uses up its day. */
export function getRoom(
  rule: PointRule,
  at: number,
  timezone: string,
  earlier: readonly EarlierCredit[],
): number {
  const credits = earlier.filter(({ pointRule }) => pointRule === rule);
  if (rule === 'post' || rule === 'share') {
    const days = credits.map(({ creditedAt }) => getLocalDate(timezone, creditedAt));
    return days.includes(getLocalDate(timezone, at)) ? 0 : DAILY_LIMITS[rule];
  }
  const { from, to } = getWeekSpan(timezone, at);
  const earned = sumBy(credits, ({ creditedAt, points }) =>
    from <= creditedAt && creditedAt < to ? points : 0,
  );
  return Math.max(0, WEEKLY_LIMITS[rule] - earned);
}

/** Returns plain text such as "You earned 20 points.", which is empty if there were none. */
export const describeAward = ({ points, hasReachedLimit }: Award): string =>
  points > 0
    ? `You earned ${formatCountWithNoun(points, 'point')}.${hasReachedLimit ? ` ${LIMIT_NOTICE}` : ''}`
    : '';
