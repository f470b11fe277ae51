/** Sums the points in the answer log, and reads who took part in a workspace's posts. */

import { and, count, countDistinct, desc, eq, gte, isNull, lt, sql } from 'drizzle-orm';
import { learnerTables, selectNameInWorkspace } from '../../../infra/db/repositories/learners.ts';
import { type Database, fetchFirstRowOrThrow } from '../../../infra/db/sql/index.ts';
import { reviewTables } from './review-tables.ts';

/** The points that were credited in a workspace from `from` until just before `to`, in epoch milliseconds. */
export interface Board {
  readonly scope: string;
  readonly channel?: string;
  readonly from?: number;
  readonly to?: number;
}

export interface LeaderboardRow {
  readonly learner: number;
  readonly name: string;
  readonly points: number;
  /** Equal points share a rank. Ties are listed in the order in which the learners joined. */
  readonly rank: number;
}

/** How many visible members played a post, shared an answer to one, and held an interview that counted. */
interface Turnout {
  readonly played: number;
  readonly wrote: number;
  readonly interviewed: number;
}

/** `daily` owns the posts and builds on this feature, so what a board reads from them is described here. Times are epoch milliseconds. */
export interface PostTurnout {
  /** Returns the delivered questions and puzzles whose points count on a board, oldest first. */
  listPosts(board: Board): Promise<readonly { id: number; at: number }[]>;
  /** Returns which of these posts each of these members played. `sharedAnswerId` is null unless they shared an answer to it. */
  listPlays(
    postIds: number[],
    members: number[],
  ): Promise<{ postId: number; learner: number; sharedAnswerId: number | null }[]>;
  /** Returns the IDs of those who have played one of a workspace's posts since a time, latest first. */
  listPlayers(scope: string, since: number): Promise<number[]>;
  countPlayers(board: Board): Promise<Omit<Turnout, 'interviewed'>>;
  /** Counts the posting days in a row on which a visible member played, going back from `to`. */
  countGroupStreak(scope: string, to: number): Promise<number>;
}

export type LeaderboardRepository = ReturnType<typeof createLeaderboardRepository>;

export function createLeaderboardRepository(database: Database, turnout: PostTurnout) {
  const { learners } = learnerTables(database);
  const { reviews } = reviewTables(database);

  const isVisible = eq(learners.hidden, false);

  const isOnBoard = ({ scope, channel, from = 0, to = Number.MAX_SAFE_INTEGER }: Board) =>
    and(
      eq(reviews.scope, scope),
      isNull(reviews.undoneAt),
      gte(reviews.creditedAt, from),
      lt(reviews.creditedAt, to),
      channel === undefined ? undefined : eq(reviews.channel, channel),
    );

  return {
    /** Returns the visible members who have points, best first. */
    async list(board: Board): Promise<readonly LeaderboardRow[]> {
      const rows = await database.read((db) => {
        const totals = db
          .select({
            learner: reviews.learner,
            points: sql`sum(${reviews.points})`.mapWith(Number).as('total'),
          })
          .from(reviews)
          .where(isOnBoard(board))
          .groupBy(reviews.learner)
          .as('totals');
        return db
          .select({
            learner: learners.id,
            name: selectNameInWorkspace(sql`${board.scope}`),
            points: totals.points,
          })
          .from(learners)
          .innerJoin(totals, eq(learners.id, totals.learner))
          .where(isVisible)
          .orderBy(desc(totals.points), learners.id);
      });
      let rank = 0;
      return rows.map((row, index) => {
        if (row.points !== rows[index - 1]?.points) rank = index + 1;
        return { ...row, rank };
      });
    },
    /** Returns a member's points, even if they are hidden. */
    async sumPoints(board: Board, learner: number): Promise<number> {
      // This form reads only the member's own rows. No points are credited to a time after they were earned.
      const points = sql`coalesce(sum(${reviews.points}) filter (where ${isOnBoard(board)}), 0)`.mapWith(
        Number,
      );
      const isOwn = and(eq(reviews.learner, learner), gte(reviews.at, board.from ?? 0));
      return (
        await database.read((db) => fetchFirstRowOrThrow(db.select({ points }).from(reviews).where(isOwn)))
      ).points;
    },
    /** Counts the daily questions and puzzles that earned a member points on a board, and those that they got right. */
    countOwnPosts: (board: Board, learner: number): Promise<{ played: number; right: number }> =>
      database.read((db) =>
        fetchFirstRowOrThrow(
          db
            .select({
              played: count(),
              right: sql`count(*) filter (where ${reviews.score} >= 1)`.mapWith(Number),
            })
            .from(reviews)
            .where(
              and(
                eq(reviews.learner, learner),
                gte(reviews.at, board.from ?? 0),
                isOnBoard(board),
                eq(reviews.pointRule, 'post'),
              ),
            ),
        ),
      ),
    ...turnout,
    async countTurnout(board: Board): Promise<Turnout> {
      const players = await turnout.countPlayers(board);
      const { interviewed } = await database.read((db) =>
        fetchFirstRowOrThrow(
          db
            .select({ interviewed: countDistinct(reviews.learner) })
            .from(reviews)
            .innerJoin(learners, eq(learners.id, reviews.learner))
            .where(and(isOnBoard(board), eq(reviews.pointRule, 'interview'), isVisible)),
        ),
      );
      return { ...players, interviewed };
    },
  };
}
