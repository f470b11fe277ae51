/**
 * The answer log. `leaderboard` owns the table, because a board is a sum of its points. `practice` writes the rows and
 * gives the grades and cards in them their meaning. `merge.ts` lowers points when accounts are linked.
 */

import { sql } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { defineTables } from '../../../infra/db/sql/index.ts';
import type { PointRule } from '../rules/points.ts';

export const reviewTables = defineTables((schema) => {
  const { table, id, integer, real, text, json, boolean, index, uniqueIndex } = schema;

  /**
   * The review log, with one row for every answer. Rows are deleted only with their learner, so grades can be
   * undone and the rollups (`cards` and `activity`) can be rebuilt. They are updated in the same transaction as the log.
   */
  const reviews = table(
    'reviews',
    {
      id: id(),
      learner: defineLearnerForeignKey(schema).notNull(),
      question: text().notNull(),
      topic: text().notNull(),
      level: integer().notNull(),
      /** The key of the event that contained the answer. It is unique, so a redelivered event counts once. */
      eventKey: text().notNull(),
      session: integer(),
      position: integer(),
      mode: text().notNull(),
      /** The workspace whose leaderboard the answer counts for, such as `discord:1234`. */
      scope: text().notNull(),
      /** The channel whose leaderboard the answer counts for. It is empty in a direct message. */
      channel: text().notNull().default(''),
      /** The learner's local date, such as `2026-11-22`. */
      day: text().notNull(),
      at: integer().notNull(),
      /** The response time in milliseconds, or null where it would not be meaningful. */
      responseTimeMs: integer(),
      hinted: boolean().notNull(),
      response: json<unknown>().notNull(),
      /** The score ranges from 0 to 1. */
      score: real().notNull(),
      /** The FSRS grade, from 1 (again) to 4 (easy). */
      grade: integer().notNull(),
      /** The grade that was derived from the answer, before any correction. */
      derivedGrade: integer().notNull(),
      points: integer().notNull(),
      /** The rule that gave the points, whose limit they count toward. It is null for points from version 3.0 or earlier. */
      pointRule: text().$type<PointRule>(),
      /** The time at which the points count on a board, which for a daily post is when it was posted. It is null without points. */
      creditedAt: integer(),
      /** The FSRS card before this answer, or null if there was none. */
      cardBefore: json<unknown>(),
      /** When the answer was undone. */
      undoneAt: integer(),
    },
    (t) => [
      uniqueIndex('reviews_event').on(t.eventKey),
      uniqueIndex('reviews_session_item').on(t.session, t.position).where(sql`session is not null`),
      index('reviews_card').on(t.learner, t.question),
      index('reviews_at').on(t.learner, t.at),
      // This finds a member's group without reading what they did alone.
      index('reviews_in_channel').on(t.learner, t.at).where(sql`channel <> ''`),
      // A leaderboard is summed from this index alone.
      index('reviews_board')
        .on(t.scope, t.creditedAt, t.learner, t.channel, t.points)
        .where(sql`"creditedAt" is not null and "undoneAt" is null`),
    ],
  );

  return { reviews };
});
