/** Reads who took part in a workspace's posts. `src/app/store` passes this to the boards. */

import { and, countDistinct, desc, eq, exists, gte, inArray, isNotNull, lt, sql } from 'drizzle-orm';
import { takeWhile } from 'es-toolkit';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import { parseWorkspaceScope } from '../../../infra/db/scope.ts';
import { type Database, fetchFirstRowOrThrow } from '../../../infra/db/sql/index.ts';
import type { Board, PostTurnout } from '../../leaderboard/store/leaderboards.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import { matchWorkspace } from './schedules.ts';
import { dailyAnswerTables, dailyPostTables, discussionTables } from './tables.ts';

export function createPostTurnout(database: Database): PostTurnout {
  const { learners } = learnerTables(database);
  const { schedules } = scheduleTables(database);
  const { dailyPosts } = dailyPostTables(database);
  const { dailyAnswers } = dailyAnswerTables(database);
  const { writtenAnswers } = discussionTables(database);
  const isVisiblePlayer = and(eq(learners.id, dailyAnswers.learner), eq(learners.hidden, false));
  const isSharedAnswer = and(
    eq(writtenAnswers.postId, dailyAnswers.postId),
    eq(writtenAnswers.learner, dailyAnswers.learner),
    eq(writtenAnswers.isShared, true),
  );
  const isPostsSchedule = eq(schedules.id, dailyPosts.schedule);

  function isPostOnBoard({ scope, from = 0, to = Number.MAX_SAFE_INTEGER }: Omit<Board, 'channel'>) {
    return and(
      matchWorkspace(database, parseWorkspaceScope(scope)),
      eq(schedules.kind, 'channel'),
      isNotNull(dailyPosts.messageId),
      gte(dailyPosts.at, from),
      lt(dailyPosts.at, to),
    );
  }

  async function listPosts(board: Board): Promise<readonly { id: number; at: number }[]> {
    const posts = await database.read((db) =>
      db
        .select({ id: dailyPosts.id, at: dailyPosts.at, channelRef: schedules.channelRef })
        .from(dailyPosts)
        .innerJoin(schedules, isPostsSchedule)
        .where(isPostOnBoard(board))
        .orderBy(dailyPosts.at),
    );
    return posts.filter(
      ({ channelRef }) => board.channel === undefined || channelRef.channel === board.channel,
    );
  }

  return {
    listPosts,
    listPlays: (postIds: number[], members: number[]) =>
      database.read((db) =>
        db
          .select({
            postId: dailyAnswers.postId,
            learner: dailyAnswers.learner,
            sharedAnswerId: writtenAnswers.id,
          })
          .from(dailyAnswers)
          .leftJoin(writtenAnswers, isSharedAnswer)
          .where(and(inArray(dailyAnswers.postId, postIds), inArray(dailyAnswers.learner, members))),
      ),
    async listPlayers(scope: string, since: number): Promise<number[]> {
      const rows = await database.read((db) =>
        db
          .select({ learner: dailyAnswers.learner })
          .from(dailyAnswers)
          .innerJoin(dailyPosts, eq(dailyPosts.id, dailyAnswers.postId))
          .innerJoin(schedules, isPostsSchedule)
          .where(and(isPostOnBoard({ scope }), gte(dailyAnswers.at, since)))
          .groupBy(dailyAnswers.learner)
          .orderBy(sql`max(${dailyAnswers.at}) desc`, dailyAnswers.learner),
      );
      return rows.map(({ learner }) => learner);
    },
    async countPlayers(board) {
      const postIds = (await listPosts(board)).map(({ id }) => id);
      return database.read((db) =>
        fetchFirstRowOrThrow(
          db
            .select({
              played: countDistinct(dailyAnswers.learner),
              wrote: countDistinct(writtenAnswers.learner),
            })
            .from(dailyAnswers)
            .innerJoin(learners, isVisiblePlayer)
            .leftJoin(writtenAnswers, isSharedAnswer)
            .where(inArray(dailyAnswers.postId, postIds)),
        ),
      );
    },
    countGroupStreak: (scope: string, to: number): Promise<number> =>
      database.read(async (db) => {
        const players = db
          .select({ id: learners.id })
          .from(dailyAnswers)
          .innerJoin(learners, isVisiblePlayer)
          .where(eq(dailyAnswers.postId, dailyPosts.id));
        const days = await db
          .select({ playedCount: sql`count(*) filter (where ${exists(players)})`.mapWith(Number) })
          .from(dailyPosts)
          .innerJoin(schedules, isPostsSchedule)
          .where(isPostOnBoard({ scope, to }))
          .groupBy(dailyPosts.day)
          .orderBy(desc(dailyPosts.day));
        return takeWhile(days, ({ playedCount }) => playedCount > 0).length;
      }),
  };
}
