/** The players of a channel's post, and their answers. */

import {
  and,
  count,
  countDistinct,
  desc,
  eq,
  gt,
  inArray,
  isNotNull,
  isNull,
  lte,
  or,
  sql,
} from 'drizzle-orm';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  lockRows,
  pipelineQueries,
  placeholderFor,
  placeholdersFor,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import type { DailyAnswer } from '../rules/post.ts';
import type { AnswerSplit } from '../rules/split.ts';
import { matchWorkspace } from './schedules.ts';
import { markPostsStale } from './stale-messages.ts';
import { dailyAnswerTables, dailyPostTables } from './tables.ts';

export type DailyAnswerRepository = ReturnType<typeof createDailyAnswerRepository>;

export function createDailyAnswerRepository(database: Database) {
  const { dailyPosts } = dailyPostTables(database);
  const { dailyAnswers } = dailyAnswerTables(database);
  const { learners } = learnerTables(database);
  const { schedules } = scheduleTables(database);
  const isAnswer = and(equalsPlaceholder(dailyAnswers.postId), equalsPlaceholder(dailyAnswers.learner));

  const selectOpenPost = prepareQuery((db) =>
    db
      .select({ id: dailyPosts.id })
      .from(dailyPosts)
      .where(
        and(
          equalsPlaceholder(dailyPosts.id, 'postId'),
          gt(dailyPosts.closesAt, placeholderFor(dailyPosts.closesAt, 'now')),
          isNull(dailyPosts.revealedAt),
        ),
      ),
  );
  const selectAnswer = prepareQuery((db) => db.select().from(dailyAnswers).where(isAnswer));
  const insertAnswer = prepareQuery((db) =>
    db
      .insert(dailyAnswers)
      .values(placeholdersFor(dailyAnswers, 'postId', 'learner', 'response', 'at', 'day')),
  );
  const claimSession = prepareQuery((db) =>
    db
      .update(dailyAnswers)
      .set({ session: sql`coalesce(session, ${placeholderFor(dailyAnswers.session)})` })
      .where(isAnswer)
      .returning({ session: dailyAnswers.session }),
  );
  const selectAnswers = prepareQuery((db) =>
    db
      .select()
      .from(dailyAnswers)
      .where(equalsPlaceholder(dailyAnswers.postId))
      .orderBy(dailyAnswers.at, dailyAnswers.learner),
  );
  const selectSplit = prepareQuery((db) =>
    db.select({ split: dailyPosts.split }).from(dailyPosts).where(equalsPlaceholder(dailyPosts.id, 'postId')),
  );
  const selectOutsideSplit = prepareQuery((db) =>
    db
      .select({ learner: dailyAnswers.learner, response: dailyAnswers.response, at: dailyAnswers.at })
      .from(dailyAnswers)
      .innerJoin(learners, eq(learners.id, dailyAnswers.learner))
      .where(
        and(
          equalsPlaceholder(dailyAnswers.postId),
          eq(dailyAnswers.isInSplit, false),
          eq(learners.hidden, false),
        ),
      ),
  );
  const selectCount = prepareQuery((db) =>
    db.select({ total: count() }).from(dailyAnswers).where(equalsPlaceholder(dailyAnswers.postId)),
  );
  const isDeliveredPost = and(equalsPlaceholder(dailyPosts.schedule), isNotNull(dailyPosts.messageId));
  const selectPlayerCount = prepareQuery((db) => {
    const day = placeholderFor(dailyPosts.day);
    // A post counts itself before it is delivered, so that its announcement is drawn the same way afterward.
    const isItself = eq(dailyPosts.day, day);
    const posts = db
      .select({ id: dailyPosts.id })
      .from(dailyPosts)
      .where(
        and(equalsPlaceholder(dailyPosts.schedule), lte(dailyPosts.day, day), or(isDeliveredPost, isItself)),
      )
      .orderBy(desc(dailyPosts.day))
      .limit(sql.placeholder('limit'));
    return db
      .select({ total: countDistinct(dailyAnswers.learner) })
      .from(dailyAnswers)
      .where(inArray(dailyAnswers.postId, posts));
  });
  const selectLatestTurnout = prepareQuery((db) =>
    db
      .select({
        at: dailyPosts.at,
        playerCount:
          sql`(select count(*) from daily_answers where daily_answers."postId" = daily_posts.id)`.mapWith(
            Number,
          ),
      })
      .from(dailyPosts)
      .where(isDeliveredPost)
      .orderBy(desc(dailyPosts.day))
      .limit(sql.placeholder('limit')),
  );

  return {
    /**
     * Saves a learner's first answer and marks the post as stale. A later answer is not new, and changes nothing.
     * Returns `undefined` if the post has closed.
     */
    saveAnswer: (
      answer: Omit<DailyAnswer, 'session'>,
      now: number,
    ): Promise<{ readonly isNew: boolean } | undefined> =>
      database.transaction(async (tx) => {
        const { postId, learner } = answer;
        const [, post, previous] = await pipelineQueries([
          lockRows(tx, dailyPosts.id, [postId]),
          fetchFirstRow(selectOpenPost(tx, { postId, now })),
          fetchFirstRow(selectAnswer(tx, { postId, learner })),
        ]);
        if (!post) return undefined;
        if (!previous)
          await pipelineQueries([insertAnswer(tx, answer), markPostsStale(tx, eq(dailyPosts.id, postId))]);
        return { isNew: !previous };
      }),
    async findAnswer(postId: number, learner: number): Promise<DailyAnswer | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectAnswer(db, { postId, learner })));
      return row && toDailyAnswer(row);
    },
    /** Returns all answers in the order in which they were given. */
    async listAnswers(postId: number): Promise<readonly DailyAnswer[]> {
      return (await database.read((db) => selectAnswers(db, { postId }))).map(toDailyAnswer);
    },
    /** Returns the time and the number of players of a schedule's latest delivered posts, newest first. */
    listLatestTurnout: (schedule: number, limit: number) =>
      database.read((db) => selectLatestTurnout(db, { schedule, limit })),
    /** Counts the members who played any of a schedule's last `limit` posts, up to and including that of `day`. */
    countPlayers: (schedule: number, day: string, limit: number): Promise<number> =>
      database.read(
        async (db) => (await fetchFirstRowOrThrow(selectPlayerCount(db, { schedule, day, limit }))).total,
      ),
    /** Returns the posts of a puzzle that the learner entered or that are in the workspace, oldest first. */
    async listPuzzlePosts(puzzle: string, learner: number, workspace: WorkspaceIdentity) {
      const rows = await database.read((db) =>
        db
          .select({
            id: dailyPosts.id,
            at: dailyPosts.at,
            closesAt: dailyPosts.closesAt,
            channelRef: schedules.channelRef,
            season: dailyPosts.season,
            rewardsTakingPart: dailyPosts.rewardsTakingPart,
            entrant: dailyAnswers.learner,
          })
          .from(dailyPosts)
          .innerJoin(schedules, eq(schedules.id, dailyPosts.schedule))
          .leftJoin(
            dailyAnswers,
            and(eq(dailyAnswers.postId, dailyPosts.id), eq(dailyAnswers.learner, learner)),
          )
          .where(
            and(
              eq(dailyPosts.puzzle, puzzle),
              isNotNull(dailyPosts.messageId),
              or(isNotNull(dailyAnswers.learner), matchWorkspace(database, workspace)),
            ),
          )
          .orderBy(dailyPosts.id),
      );
      return rows.map(({ entrant, closesAt, season, ...post }) => ({
        ...post,
        closesAt: closesAt ?? 0,
        isEntered: entrant !== null,
        isSeason: season !== null,
      }));
    },
    /**
     * Offers `addBatch` the answers that a post's split doesn't include yet, except those of hidden members. It
     * returns the split with all of them, or `undefined` to wait for more. The result is the split as it then stands.
     */
    extendSplit: (
      postId: number,
      addBatch: (
        split: AnswerSplit | undefined,
        batch: readonly Pick<DailyAnswer, 'response' | 'at'>[],
      ) => AnswerSplit | undefined,
    ): Promise<AnswerSplit | undefined> =>
      database.transaction(async (tx) => {
        const [, post, batch] = await pipelineQueries([
          lockRows(tx, dailyPosts.id, [postId]),
          fetchFirstRow(selectSplit(tx, { postId })),
          selectOutsideSplit(tx, { postId }),
        ]);
        const previous = post?.split ?? undefined;
        const split = addBatch(previous, batch);
        if (!split) return previous;
        const members = batch.map(({ learner }) => learner);
        await tx.update(dailyPosts).set({ split }).where(eq(dailyPosts.id, postId));
        await tx
          .update(dailyAnswers)
          .set({ isInSplit: true })
          .where(and(eq(dailyAnswers.postId, postId), inArray(dailyAnswers.learner, members)));
        return split;
      }),
    /** Lists the answers that a post's split doesn't include, except those of hidden members. */
    listOutsideSplit: (postId: number) => database.read((db) => selectOutsideSplit(db, { postId })),
    countAnswers: (postId: number): Promise<number> =>
      database.read(async (db) => (await fetchFirstRowOrThrow(selectCount(db, { postId }))).total),
    /** Records the session in which an answer is graded, unless it has one already. Returns the one that it has now. */
    async claimGradingSession(postId: number, learner: number, session: number): Promise<number | undefined> {
      const row = await database.write((db) => fetchFirstRow(claimSession(db, { postId, learner, session })));
      return row?.session ?? undefined;
    },
  };
}

function toDailyAnswer({
  session,
  isInSplit: _isInSplit,
  ...row
}: RowOf<typeof dailyAnswerTables, 'dailyAnswers'>): DailyAnswer {
  return { ...row, ...(session !== null && { session }) };
}

/** Selects the date and time of a `learner`'s ungraded answers, such as free text, which still count toward a streak. */
export const selectUngradedDailyAnswers = prepareQuery((db) => {
  const { dailyAnswers } = dailyAnswerTables(db);
  const { dailyPosts } = dailyPostTables(db);
  return db
    .select({ day: dailyAnswers.day, at: dailyAnswers.at })
    .from(dailyAnswers)
    .innerJoin(dailyPosts, eq(dailyPosts.id, dailyAnswers.postId))
    .where(
      and(
        equalsPlaceholder(dailyAnswers.learner),
        isNull(dailyPosts.puzzle),
        isNull(dailyPosts.teamQuestion),
        sql`not exists (select 1 from reviews where reviews.session = daily_answers.session)`,
      ),
    )
    .orderBy(dailyAnswers.at);
});

/** Recomputes the date of each of the learner's answers. The caller holds the lock on the learner's row. */
export async function recomputeDailyAnswerDates(
  tx: Transaction,
  learner: number,
  toLocalDate: (at: number) => string,
): Promise<void> {
  const { dailyAnswers } = dailyAnswerTables(tx);
  const isLearners = eq(dailyAnswers.learner, learner);
  for (const { postId, at } of await tx.select().from(dailyAnswers).where(isLearners))
    await tx
      .update(dailyAnswers)
      .set({ day: toLocalDate(at) })
      .where(and(isLearners, eq(dailyAnswers.postId, postId)));
}
