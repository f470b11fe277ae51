/** Records, reads, regrades and undoes answers. Times are epoch milliseconds. */

import { and, count, desc, eq, getTableColumns, isNull, ne, type SQL, sql } from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import { learnerTables, lockLearners } from '../../../infra/db/repositories/learners.ts';
import { parseWorkspaceScope, type WorkspaceIdentity } from '../../../infra/db/scope.ts';
import {
  type Database,
  type DatabaseConnection,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  type GroupCommit,
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import type { GroupDaysOff } from '../../leaderboard/index.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import {
  type FsrsCardState,
  type FsrsGrade,
  type NewAnswer,
  type Review,
  STREAK_MODE,
} from '../rules/answer-log.ts';
import {
  activityTables,
  type DailyActivity,
  rebuildDailyActivity,
  subtractFromDailyActivity,
} from './activity.ts';
import { deleteCard, saveCards } from './cards.ts';
import type { AnswerSubmission, RecordAnswerResult } from './recording.ts';
import { type ReviewRow, rowToReview, selectReview } from './reviews.ts';

export type AnswerSummary = Pick<Review, 'question' | 'topic' | 'mode' | 'session' | 'day' | 'at' | 'score'>;

/** The queries that involve answers to daily questions, whose tables belong to a feature that depends on this one. */
interface CrossFeatureQueries {
  selectUngraded(db: DatabaseConnection, learner: number): Promise<readonly Pick<Review, 'day' | 'at'>[]>;
  selectGroupDaysOff(db: DatabaseConnection, learner: number, now: number): Promise<readonly GroupDaysOff[]>;
  recomputeDates(tx: Transaction, learner: number, toLocalDate: (at: number) => string): Promise<void>;
}

export type AnswerRepository = ReturnType<typeof createAnswerRepository>;

export function createAnswerRepository(
  database: Database,
  answerQueue: GroupCommit<AnswerSubmission, RecordAnswerResult>,
  crossFeature: CrossFeatureQueries,
) {
  const { reviews } = reviewTables(database);
  const { learners } = learnerTables(database);
  const { activity } = activityTables(database);
  const { learner: _learner, ...activityColumns } = getTableColumns(activity);

  const selectByPosition = prepareQuery((db) =>
    db
      .select()
      .from(reviews)
      .where(and(equalsPlaceholder(reviews.session), equalsPlaceholder(reviews.position))),
  );
  const selectBySession = prepareQuery((db) =>
    db.select().from(reviews).where(equalsPlaceholder(reviews.session)).orderBy(reviews.position),
  );
  const selectNewest = prepareQuery((db) =>
    db
      .select()
      .from(reviews)
      .where(and(equalsPlaceholder(reviews.learner), ne(reviews.mode, STREAK_MODE)))
      .orderBy(desc(reviews.at), desc(reviews.id))
      .limit(sql.placeholder('limit')),
  );
  const selectLatestOfCard = prepareQuery((db) =>
    db
      .select()
      .from(reviews)
      .where(
        and(
          equalsPlaceholder(reviews.learner),
          equalsPlaceholder(reviews.question),
          isNull(reviews.undoneAt),
        ),
      )
      // `id + 0` keeps Postgres from scanning the whole log in primary key order.
      .orderBy(sql`id + 0 desc`)
      .limit(1),
  );
  const selectActivity = prepareQuery((db) =>
    db
      .select(activityColumns)
      .from(activity)
      .where(equalsPlaceholder(activity.learner))
      .orderBy(desc(activity.day))
      .limit(sql.placeholder('limit')),
  );
  const selectActiveHours = prepareQuery((db) => {
    const hour = sql`${reviews.at} / 3600000`.mapWith(Number);
    return db.selectDistinct({ hour }).from(reviews).where(equalsPlaceholder(reviews.learner)).orderBy(hour);
  });

  // A workspace that has expired keeps no channels in the log, and one of Discord's group chats is its own channel.
  const selectGroupScope = prepareQuery((db) => {
    const selectLatest = (condition: SQL) => sql`(select scope from reviews
      where learner = learners.id and channel <> '' and scope <> 'discord:' || channel and ${condition}
      order by at desc, id desc limit 1)`;
    return db
      .select({
        scope: sql<string | null>`coalesce(${selectLatest(sql`mode = 'daily'`)}, ${selectLatest(sql`true`)})`,
      })
      .from(learners)
      .where(equalsPlaceholder(learners.id));
  });

  const readReviews = async (query: (db: DatabaseConnection) => Promise<ReviewRow[]>) =>
    (await database.read(query)).map(rowToReview);

  /** Locks the review's learner, and returns the review unless it was undone or its question was answered again. */
  async function lockIfLatest(tx: Transaction, id: number): Promise<ReviewRow | undefined> {
    const review = await fetchFirstRow(selectReview(tx, { id }));
    if (!review) return undefined;
    await lockLearners(tx, [review.learner]);
    const latest = await fetchFirstRow(selectLatestOfCard(tx, review));
    return latest?.id === id ? latest : undefined;
  }

  return {
    /**
     * Writes the log row, card and daily activity in one transaction. If the event or item
     * was already answered, it returns the earlier review and flags it as not new. `decide` must be pure
     * because it may run more than once.
     */
    record: (answer: NewAnswer, decide: AnswerSubmission[1]): Promise<RecordAnswerResult> =>
      answerQueue.add([answer, decide]),
    /**
     * Returns the workspace for which practice in a conversation counts. In Discord's direct messages and on the browser's
     * pages, that is the member's group: where they last answered a channel's daily post, or else last practiced in a
     * channel. Anywhere else, or without a group, it is the conversation's own.
     */
    async findCreditedWorkspace(learner: number, channelRef: ChannelRef): Promise<WorkspaceIdentity> {
      if (!channelRef.isDirect || !PLATFORM_TRAITS[channelRef.platform].creditsMembersGroup)
        return channelRef;
      const [row] = await database.read((db) => selectGroupScope(db, { id: learner }));
      return row?.scope ? parseWorkspaceScope(row.scope) : channelRef;
    },
    /** Returns the local date and the time of each answer to a daily question that has not been graded yet. */
    listUngraded: (learner: number) => database.read((db) => crossFeature.selectUngraded(db, learner)),
    listGroupDaysOff: (learner: number, now: number) =>
      database.read((db) => crossFeature.selectGroupDaysOff(db, learner, now)),
    /** Recomputes the date of every answer and the daily activity, once the learner's time zone is known. */
    async recomputeDates(learner: number, toLocalDate: (at: number) => string): Promise<void> {
      // Queued answers have to be in the log before its dates are rewritten.
      await answerQueue.flush();
      await database.transaction((tx) => crossFeature.recomputeDates(tx, learner, toLocalDate));
    },
    /** Returns the learner's latest answer to a question that was not undone. */
    findLatest: (learner: number, question: string): Promise<Review | undefined> =>
      fetchFirstRow(readReviews((db) => selectLatestOfCard(db, { learner, question }))),
    findByItem: (session: number, position: number): Promise<Review | undefined> =>
      fetchFirstRow(readReviews((db) => selectByPosition(db, { session, position }))),
    /** Returns every answer of a session, in order. */
    listBySession: (session: number): Promise<readonly Review[]> =>
      readReviews((db) => selectBySession(db, { session })),
    /** Returns the learner's answers, oldest first. With a limit, it returns only the most recent ones. */
    listByLearner: async (
      learner: number,
      limit: number = Number.MAX_SAFE_INTEGER,
    ): Promise<readonly Review[]> =>
      (await readReviews((db) => selectNewest(db, { learner, limit }))).reverse(),
    /** Returns all of the learner's answers that weren't undone, oldest first. It skips the costly decoding of whole rows. */
    async listSummaries(learner: number): Promise<readonly AnswerSummary[]> {
      const rows = await database.read((db) =>
        db.execute<AnswerSummary>(sql`select question, topic, mode, session, day, at, score from reviews
          where learner = ${learner} and mode <> ${STREAK_MODE} and "undoneAt" is null order by at, id`),
      );
      // Postgres returns its integers as strings.
      return rows.map(({ question, topic, mode, session, day, at, score }) => ({
        question,
        topic,
        mode,
        day,
        score,
        at: Number(at),
        session: session ? Number(session) : undefined,
      }));
    },
    /** Recomputes everyone's daily activity from the log, and returns the number of rows in the log. */
    rebuildActivity: (): Promise<number> =>
      database.transaction(
        async (tx) => {
          // Every transaction that changes the activity locks a learner first, so this blocks all of them.
          if (tx.dialect === 'postgres') await tx.execute(sql`lock table learners in exclusive mode`);
          await rebuildDailyActivity(tx);
          return (await fetchFirstRowOrThrow(tx.select({ total: count() }).from(reviews))).total;
        },
        { isLongRunning: true },
      ),
    /** Returns the days with any practice, most recent first. */
    listActivity: (learner: number, limit: number): Promise<readonly DailyActivity[]> =>
      database.read((db) => selectActivity(db, { learner, limit })),
    /** Returns the hours since the epoch in which the learner practiced, in order. Undone answers count too. */
    listActiveHours: async (learner: number): Promise<readonly number[]> =>
      (await database.read((db) => selectActiveHours(db, { learner }))).map(({ hour }) => hour),
    /**
     * Changes the grade and the card but not the points. Returns `stale` and changes nothing if the answer was
     * undone or the question has been answered again.
     */
    regrade: (
      id: number,
      decide: (review: Review) => { readonly grade: FsrsGrade; readonly card: FsrsCardState },
    ): Promise<Review | 'stale'> =>
      database.transaction(async (tx) => {
        const row = await lockIfLatest(tx, id);
        if (!row) return 'stale';
        const { learner, question, topic } = row;
        const { grade, card } = decide(rowToReview(row));
        await tx.update(reviews).set({ grade }).where(eq(reviews.id, id));
        await saveCards(tx, [{ ...card, learner, question, topic }]);
        return rowToReview({ ...row, grade });
      }),
    /** Restores the previous card and removes the points. The log row stays and is marked as undone. */
    undo: (id: number, now: number): Promise<Review | 'stale'> =>
      database.transaction(async (tx) => {
        const row = await lockIfLatest(tx, id);
        if (!row) return 'stale';
        const review = rowToReview({ ...row, undoneAt: now });
        const { learner, question, topic, cardBefore } = review;
        await tx.update(reviews).set({ undoneAt: now }).where(eq(reviews.id, id));
        if (cardBefore) await saveCards(tx, [{ ...cardBefore, learner, question, topic }]);
        else await deleteCard(tx, learner, question);
        await subtractFromDailyActivity(tx, row);
        return review;
      }),
  };
}
