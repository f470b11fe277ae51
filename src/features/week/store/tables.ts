/** The tables of the problem of the week. Times are epoch milliseconds. */
import { and, eq, inArray, isNotNull, isNull, or, type SQLWrapper, sql } from 'drizzle-orm';
import type { ChannelRef, Platform } from '../../../chat/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import { defineTables, type Transaction } from '../../../infra/db/sql/index.ts';
import { markPostsForRefresh } from '../../daily/store/daily-answers.ts';
import { dailyPostTables } from '../../daily/store/daily-posts.ts';

/** A member's best accepted design of a week. It is a copy, because the design feature prunes old submissions. */
export interface EnteredDesign {
  readonly text: string;
  /** US dollars per month, once right-sized if that was possible. */
  readonly monthlyCost: number;
  /** The result of `outlineDesign`, by which later copies are recognized. It is empty if it isn't known. */
  readonly outline: readonly string[];
  /** Present if an earlier version of the judge accepted it, and this one doesn't. */
  readonly isOutdated?: true;
  /**
   * `copy` means that it matches a published design, `help` that its author had seen the answer, `author` that they wrote
   * the problem, `unsized` that it could not be right-sized, and `no-load` that the problem has no load, so that no design
   * has a cost. `pending` stands in for a `PendingDesign`. The others are the submission's `origin`.
   */
  readonly unrankedReason?:
    | 'copy'
    | 'help'
    | 'author'
    | 'unsized'
    | 'no-load'
    | 'pending'
    | 'translated'
    | 'assistant';
}

/** An accepted design that has yet to be right-sized and compared with the published ones. */
export interface PendingDesign {
  readonly submissionId: number;
  readonly text: string;
  /** When it arrived. */
  readonly at: number;
  /** US dollars per month, with the sizes that it states. */
  readonly monthlyCost: number;
  readonly origin?: 'translated' | 'assistant';
  /** Whether its author had seen an answer by then. */
  readonly hadHelp: boolean;
  /** Present if an earlier version of the judge accepted it. */
  readonly predatesUpgrade?: true;
  /** Marks the entered design itself, as its author wrote it before an upgrade that changed the prices. */
  readonly isRepricing?: true;
}

/** A way in which a design was rejected, in the problem's own words. It has nothing from the design. */
export interface Failure {
  readonly test: string;
  readonly description: string;
}

/** Stands for one of the `weekPosts` where a daily post's id is expected. */
export const LEGACY_POST = 0;

export const weekTables = defineTables((schema) => {
  const { table, id, permanentId, integer, text, json, boolean, primaryKey, index, uniqueIndex } = schema;

  /** Says which channel's scheduled posts carry a workspace's contest. A workspace has at most one. */
  const weekSchedules = table(
    'week_schedules',
    {
      id: id(),
      platform: text().$type<Platform>().notNull(),
      workspaceId: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      /** The organizer who turned it on, or null if a season did. */
      learner: integer().references(() => learnerTables(schema).learners.id, { onDelete: 'set null' }),
      /** Without a season, weeks close at the first post from this day on, from 1 (Monday) to 7 (Sunday). */
      weekday: integer().notNull(),
      /** The organizer's choice for the next week. */
      nextProblem: text(),
      /** Whether another week opens when the current one closes. */
      isActive: boolean().notNull(),
    },
    (t) => [uniqueIndex('week_schedules_workspace').on(t.platform, t.workspaceId)],
  );

  const weeks = table(
    'weeks',
    {
      id: permanentId(),
      schedule: integer()
        .notNull()
        .references(() => weekSchedules.id, { onDelete: 'cascade' }),
      problem: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      opensAt: integer().notNull(),
      /** The deadline for submitting a design and for agreeing to show it. */
      closesAt: integer().notNull(),
      /** When the results were released, which can be a little after the deadline. */
      closedAt: integer(),
      /** The ids of the daily posts that announce it and its results. If one isn't delivered, the next replaces it. */
      openingPost: integer(),
      resultsPost: integer(),
    },
    (t) => [index('weeks_schedule').on(t.schedule, t.closedAt), index('weeks_problem').on(t.problem)],
  );

  const weekReference = () =>
    integer()
      .notNull()
      .references(() => weeks.id, { onDelete: 'cascade' });

  /** The members who took part in a week, opened one of its designs or are named in its summary. */
  const weekEntries = table(
    'week_entries',
    {
      week: weekReference(),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** The name under which the member agreed to have their design shown, or null without their consent. */
      shownAs: text(),
      hasSubmitted: boolean().notNull(),
      /** Each is listed once, however often the member ran into it. */
      failures: json<readonly Failure[]>().notNull(),
      design: json<EnteredDesign>(),
      /** The work that remains from saved submissions, oldest first, or null if there is none. */
      pendingDesigns: json<readonly PendingDesign[]>(),
    },
    (t) => [
      primaryKey(t.week, t.learner),
      index('week_entries_learner').on(t.learner),
      index('week_entries_pending').on(t.week).where(sql`"pendingDesigns" is not null`),
    ],
  );

  /** The messages that version 2.0 sent for its weeks. A row stays until its message has lost its names. */
  const weekPosts = table(
    'week_posts',
    {
      week: weekReference(),
      kind: text().notNull(),
      messageId: text(),
      /** Where the message is, which stays the same if its week moves. */
      channelRef: json<ChannelRef>(),
      /** When to rewrite it, or null while it is up to date. */
      dueAt: integer(),
      attemptCount: integer().notNull(),
    },
    (t) => [primaryKey(t.week, t.kind), index('week_posts_due').on(t.dueAt)],
  );

  return { weekSchedules, weeks, weekEntries, weekPosts };
});

/** Has the posts about these weeks updated at the next tick. A closed post has no names or counts. */
export async function markWeekPostsStale(tx: Transaction, weekIds: SQLWrapper | number[]): Promise<void> {
  const { weeks, weekPosts } = weekTables(tx);
  for (const id of [weeks.openingPost, weeks.resultsPost])
    await markPostsForRefresh(tx, tx.select({ id }).from(weeks).where(inArray(weeks.id, weekIds)));
  // In version 2.0, a week's results were in the post of the week that followed it.
  const followers = sql`(select later.id from weeks later
    join weeks earlier on earlier.schedule = later.schedule and earlier."closedAt" = later."opensAt"
    where ${inArray(sql`earlier.id`, weekIds)})`;
  await tx
    .update(weekPosts)
    .set({ dueAt: 0 })
    .where(or(inArray(weekPosts.week, weekIds), inArray(weekPosts.week, followers)));
}

/** Has all posts about these weeks updated, including the closed ones, which still have the problem's title. */
export async function markWeekTitlesStale(tx: Transaction, weekIds: SQLWrapper | number[]): Promise<void> {
  const { weeks } = weekTables(tx);
  const { dailyPosts } = dailyPostTables(tx);
  await markWeekPostsStale(tx, weekIds);
  for (const id of [weeks.openingPost, weeks.resultsPost])
    await tx
      .update(dailyPosts)
      .set({ revealedAt: null })
      .where(inArray(dailyPosts.id, tx.select({ id }).from(weeks).where(inArray(weeks.id, weekIds))));
}

/** Has every post that may name or count the learner updated. */
export async function markLearnerWeeksForRerender(tx: Transaction, learner: number): Promise<void> {
  const { weekEntries } = weekTables(tx);
  const weekIds = tx
    .select({ id: weekEntries.week })
    .from(weekEntries)
    .where(eq(weekEntries.learner, learner));
  await markWeekPostsStale(tx, weekIds);
}

/**
 * Prepares two learners' entries for being merged, in which the target's entry for a week wins. It gives way here if
 * only the source has a design. Consent stays with the design for which it was given.
 */
export async function prepareWeekEntryMerge(
  tx: Transaction,
  targetId: number,
  sourceId: number,
): Promise<void> {
  const { weekEntries: entries } = weekTables(tx);
  const solvedBySource = tx
    .select({ id: entries.week })
    .from(entries)
    .where(and(eq(entries.learner, sourceId), isNotNull(entries.design)));
  await markLearnerWeeksForRerender(tx, sourceId);
  await tx
    .delete(entries)
    .where(and(eq(entries.learner, targetId), isNull(entries.design), inArray(entries.week, solvedBySource)));
}
