/** Maintains each learner's totals per day. Callers hold the lock on the learner's row. */

import { DAY_MS } from '@quorum/util';
import { eq, sql } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  assumeFilled,
  bindSqlInteger,
  buildBatchTableSql,
  defineTables,
  getUpsertIncomingValue,
  insertBatchInto,
  prepareBatchQuery,
  sqlGreatest,
  sqlLeast,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import { STREAK_MODE } from '../rules/answer-log.ts';
import type { ReviewRow } from './reviews.ts';

export interface DailyActivity {
  readonly day: string;
  /** It is 0 on a day with only other practice. */
  readonly answers: number;
  readonly right: number;
  readonly points: number;
  readonly firstAnswerAt: number;
  readonly lastAnswerAt: number;
}

export const activityTables = defineTables((schema) => {
  const { table, integer, text, primaryKey } = schema;

  /** Each learner's totals per local date. */
  const activity = table(
    'activity',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      day: text().notNull(),
      answers: integer().notNull(),
      right: integer().notNull(),
      points: integer().notNull(),
      /** The times of the day's first and last answers. They are null only while an undo deletes the row. */
      firstAnswerAt: assumeFilled(integer()),
      lastAnswerAt: assumeFilled(integer()),
    },
    (t) => [primaryKey(t.learner, t.day)],
  );

  return { activity };
});

type CountedReview = Pick<ReviewRow, 'learner' | 'day' | 'at' | 'points' | 'score' | 'mode'>;

const addToTotals = prepareBatchQuery((db) => {
  const { activity } = activityTables(db);
  const { answers, right, points, firstAnswerAt, lastAnswerAt } = activity;
  return insertBatchInto(db, activity).onConflictDoUpdate({
    target: [activity.learner, activity.day],
    set: {
      answers: sql`${answers} + ${getUpsertIncomingValue(answers)}`,
      right: sql`${right} + ${getUpsertIncomingValue(right)}`,
      points: sql`${points} + ${getUpsertIncomingValue(points)}`,
      firstAnswerAt: sqlLeast(db, firstAnswerAt, getUpsertIncomingValue(firstAnswerAt)),
      lastAnswerAt: sqlGreatest(db, lastAnswerAt, getUpsertIncomingValue(lastAnswerAt)),
    },
  });
});

const updateReviewDates = prepareBatchQuery((db) => {
  const { reviews } = reviewTables(db);
  return db
    .update(reviews)
    .set({ day: sql`batch.day` })
    .from(buildBatchTableSql(db, { id: reviews.id, day: reviews.day }))
    .where(eq(reviews.id, sql`batch.id`));
});

const toTotals = ({ learner, day, at, points, score, mode }: CountedReview, sign: 1 | -1) => ({
  learner,
  day,
  answers: mode === STREAK_MODE ? 0 : sign,
  right: score >= 1 ? sign : 0,
  points: sign * points,
  firstAnswerAt: at,
  lastAnswerAt: at,
});

/** Adds reviews to the totals. Each must belong to a different learner. */
export async function addToDailyActivity(tx: Transaction, reviews: readonly CountedReview[]): Promise<void> {
  await addToTotals(
    tx,
    reviews.map((review) => toTotals(review, 1)),
  );
}

/** Subtracts a review that has already been marked as undone in the log. */
export async function subtractFromDailyActivity(tx: Transaction, review: CountedReview): Promise<void> {
  const { learner, day, at } = review;
  const isSameDay = sql`learner = ${learner} and day = ${day}`;
  await addToTotals(tx, [toTotals(review, -1)]);
  // All answers of one local date lie within two days of each other, so the index on time can find them.
  await tx.execute(sql`update activity set ("firstAnswerAt", "lastAnswerAt") = (
      select min(at), max(at) from reviews
      where ${isSameDay} and "undoneAt" is null and at between ${bindSqlInteger(at - 2 * DAY_MS)} and ${bindSqlInteger(at + 2 * DAY_MS)})
    where ${isSameDay}`);
  await tx.execute(sql`delete from activity where ${isSameDay} and answers = 0 and "firstAnswerAt" is null`);
}

/** Recomputes the totals from the review log, for one learner or for everyone. */
export async function rebuildDailyActivity(tx: Transaction, learner?: number): Promise<void> {
  const isIncluded = learner === undefined ? sql`true` : sql`learner = ${learner}`;
  await tx.execute(sql`delete from activity where ${isIncluded}`);
  await tx.execute(sql`insert into activity (learner, day, answers, "right", points, "firstAnswerAt", "lastAnswerAt")
    select learner, day, count(*) filter (where mode <> ${STREAK_MODE}), count(*) filter (where score >= 1), sum(points), min(at), max(at)
    from reviews where "undoneAt" is null and ${isIncluded} group by learner, day`);
}

/** Recomputes the local date of each of the learner's reviews, and then the totals. */
export async function recomputeReviewDatesAndActivity(
  tx: Transaction,
  learner: number,
  toLocalDate: (at: number) => string,
): Promise<void> {
  const { reviews } = reviewTables(tx);
  const rows = await tx
    .select({ id: reviews.id, at: reviews.at, oldDay: reviews.day })
    .from(reviews)
    .where(eq(reviews.learner, learner));
  const changed = rows
    .map((row) => ({ ...row, day: toLocalDate(row.at) }))
    .filter(({ day, oldDay }) => day !== oldDay);
  await updateReviewDates(tx, changed);
  await rebuildDailyActivity(tx, learner);
}
