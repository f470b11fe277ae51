/**
 * The days off that a member's groups give their streak. They come from the posts that were made and not from a
 * schedule's settings, so no edit can change the past. Times are epoch milliseconds.
 */

import { DAY_MS } from '@quorum/util';
import { and, eq, inArray, isNull } from 'drizzle-orm';
import { groupBy } from 'es-toolkit';
import { type DatabaseConnection, equalsPlaceholder, prepareQuery } from '../../../infra/db/sql/index.ts';
import { countDaysBetween } from '../../../lib/time/index.ts';
import type { GroupDaysOff } from '../../leaderboard/index.ts';
import { dailyAnswerTables, dailyPostTables } from './tables.ts';

/** A member plays in a schedule for as long as they have played one of this many latest posts. */
const RECENT_POST_COUNT = 7;

/** A personal question never has a row in `dailyAnswers`, so this finds only the posts of channels. */
const selectPostsOfPlayedSchedules = prepareQuery((db) => {
  const { dailyPosts } = dailyPostTables(db);
  const { dailyAnswers } = dailyAnswerTables(db);
  const { schedule, day, at, closesAt, daysOffEndAt } = dailyPosts;
  const isOwnAnswer = and(eq(dailyAnswers.postId, dailyPosts.id), equalsPlaceholder(dailyAnswers.learner));
  const played = db
    .select({ schedule })
    .from(dailyPosts)
    .innerJoin(dailyAnswers, isOwnAnswer)
    .where(isNull(dailyPosts.teamQuestion));
  return db
    .select({ schedule, day, at, closesAt, daysOffEndAt, playedAt: dailyAnswers.at })
    .from(dailyPosts)
    .leftJoin(dailyAnswers, isOwnAnswer)
    .where(inArray(schedule, played))
    .orderBy(schedule, day);
});

type PostTimes = Awaited<ReturnType<typeof selectPostsOfPlayedSchedules>>[number];

/** Returns the gaps between the posts of each schedule, for as long as it ran and the learner played in it. */
export async function selectGroupDaysOff(
  db: DatabaseConnection,
  learner: number,
  now: number,
): Promise<GroupDaysOff[]> {
  const rows = await selectPostsOfPlayedSchedules(db, { learner });
  return Object.values(groupBy(rows, ({ schedule }) => schedule)).flatMap((posts) =>
    posts.flatMap((post, i) => {
      const next = posts[i + 1];
      if (next && countDaysBetween(post.day, next.day) === 1) return [];
      const recent = posts.slice(Math.max(0, i + 1 - RECENT_POST_COUNT), i + 1);
      const [playingSince] = recent.flatMap(({ playedAt }) => playedAt ?? []);
      if (playingSince === undefined) return [];
      return {
        after: Math.max(post.at, playingSince),
        before: post.daysOffEndAt ?? (next ? getReturnTime(next, now) : now),
      };
    }),
  );
}

/** The first post after days off may arrive late at night where the member lives, so they have 24 hours to play it. */
function getReturnTime({ at, closesAt, playedAt }: PostTimes, now: number): number {
  const returnedAt = playedAt ?? now;
  return returnedAt < Math.min(at + DAY_MS, closesAt ?? at) ? returnedAt : at;
}
