/** The tables of posts and of who took part in them. `season/store/schedule-tables.ts` defines this feature's schedules. */

import { sql } from 'drizzle-orm';
import type { PublishRefusal } from '../../../bot/publishing.ts';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { defineTables } from '../../../infra/db/sql/index.ts';
import type { SeasonPost } from '../../season/rules/position.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import type { UnitBand } from '../rules/bands.ts';
import type { AnswerSplit } from '../rules/split.ts';

export const dailyPostTables = defineTables((schema) => {
  const { table, id, integer, text, json, flag, primaryKey, index, uniqueIndex } = schema;
  const { schedules } = scheduleTables(schema);

  /**
   * One row per schedule and local date, which guarantees a single post. It is inserted before anything is sent, and
   * gets the message ID afterward. It is deleted only if its question is withdrawn before it was posted.
   */
  const dailyPosts = table(
    'daily_posts',
    {
      id: id(),
      schedule: integer()
        .notNull()
        .references(() => schedules.id, { onDelete: 'cascade' }),
      /** The local date. */
      day: text().notNull(),
      at: integer().notNull(),
      closesAt: integer(),
      /** The ID of a written or generated question, or null for a puzzle, a team's question or a daily reminder. */
      question: text(),
      puzzle: text(),
      /** The ID of a question of the team's own. It outlasts the question. */
      teamQuestion: integer(),
      season: json<SeasonPost>(),
      /** Whether its points are the same for a right and a wrong answer. */
      rewardsTakingPart: flag(),
      /** A copy of a generated question, so that it stays the same when the simulator changes. */
      generatedQuestion: json<unknown>(),
      /** The practice session of a personal question. */
      session: integer(),
      /** When the lease of the process that is working on this post expires. */
      leaseExpiresAt: integer().notNull(),
      attemptCount: integer().notNull().default(0),
      messageId: text(),
      /** The reason why this post will never be sent. */
      dropReason: text(),
      /** Whether someone has deleted its message. */
      isDeleted: flag(),
      /** When it closed, and began to offer the explanation. */
      revealedAt: integer(),
      /** When the discussion thread was opened, or the post closed without needing one. */
      threadOpenedAt: integer(),
      split: json<AnswerSplit>(),
      /** How the group did in the unit that ended with this post. */
      unitBand: text().$type<UnitBand>(),
      /** When a stop ended the days off that follow this post. If it is null, they last until the next post. */
      daysOffEndAt: integer(),
    },
    (t) => [
      uniqueIndex('daily_posts_day').on(t.schedule, t.day),
      index('daily_posts_claimed')
        .on(t.leaseExpiresAt)
        .where(sql`"messageId" is null and "dropReason" is null`),
      index('daily_posts_puzzle').on(t.puzzle).where(sql`puzzle is not null`),
      index('daily_posts_team_question').on(t.teamQuestion).where(sql`"teamQuestion" is not null`),
      index('daily_posts_open').on(t.closesAt).where(sql`"revealedAt" is null and "messageId" is not null`),
    ],
  );

  /** Counts how often a schedule has asked each question, so that choosing the next one never scans `dailyPosts`. */
  const questionUsage = table(
    'question_usage',
    {
      schedule: integer()
        .notNull()
        .references(() => schedules.id, { onDelete: 'cascade' }),
      question: text().notNull(),
      count: integer().notNull(),
      lastUsedOn: text().notNull(),
    },
    (t) => [primaryKey(t.schedule, t.question)],
  );

  return { dailyPosts, questionUsage };
});

export const dailyAnswerTables = defineTables((schema) => {
  const { table, integer, text, json, flag, primaryKey, index } = schema;
  const { dailyPosts } = dailyPostTables(schema);

  /**
   * Each member's first answer to a channel's question, which then becomes a review. For a
   * puzzle, a row says only that the member takes part.
   */
  const dailyAnswers = table(
    'daily_answers',
    {
      postId: integer()
        .notNull()
        .references(() => dailyPosts.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      response: json<unknown>().notNull(),
      at: integer().notNull(),
      day: text().notNull(),
      /** The practice session in which the answer was graded. */
      session: integer(),
      /** Whether the post's `split` includes this answer. */
      isInSplit: flag(),
    },
    (t) => [primaryKey(t.postId, t.learner), index('daily_answers_learner').on(t.learner)],
  );

  return { dailyAnswers };
});

export const discussionTables = defineTables((schema) => {
  const { table, id, integer, text, boolean, flag, primaryKey, index, uniqueIndex } = schema;
  const { dailyPosts } = dailyPostTables(schema);

  /** What a member wrote in reply to a post's follow-up. */
  const writtenAnswers = table(
    'written_answers',
    {
      id: id(),
      postId: integer()
        .notNull()
        .references(() => dailyPosts.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      text: text().notNull(),
      /** Whether the channel may read it, which also requires that its author is not hidden. */
      isShared: boolean().notNull(),
      /** Whether the form that shared it said that it may be posted in the thread. The form of version 5.0 didn't. */
      mayBePosted: flag(),
      /** Whether it has a place in the post's thread. Only closing sets this, so a withdrawn answer never returns. */
      isInThread: flag(),
      /** Why it is private although its author chose to share it. An `unchecked` one is shared once the platform allows. */
      refusal: text().$type<PublishRefusal>(),
      at: integer().notNull(),
    },
    (t) => [
      uniqueIndex('written_answers_post').on(t.postId, t.learner),
      index('written_answers_learner').on(t.learner),
    ],
  );

  /** The members whose answer an organizer has removed. It outlasts the answer, which could be deleted and written again. */
  const answerRemovals = table(
    'answer_removals',
    {
      postId: integer()
        .notNull()
        .references(() => dailyPosts.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
    },
    (t) => [primaryKey(t.postId, t.learner), index('answer_removals_learner').on(t.learner)],
  );

  return { writtenAnswers, answerRemovals };
});
