/** The tables of the problem of the week. Times are epoch milliseconds. */
import { and, eq, inArray, isNotNull, isNull, or, type SQL, type SQLWrapper, sql } from 'drizzle-orm';
import type { ChannelRef, Platform } from '../../../chat/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import { defineTables, type Transaction } from '../../../infra/db/sql/index.ts';

/** A member's best accepted design of a week. It is a copy, because the design feature prunes old submissions. */
export interface EnteredDesign {
  readonly text: string;
  /** US dollars per month, once right-sized if that was possible. */
  readonly monthlyCost: number;
  /** The result of `outlineDesign`, by which later copies are recognized. It is empty if it isn't known. */
  readonly outline: readonly string[];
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
}

/** A way in which a design was rejected, in the problem's own words. It has nothing from the design. */
export interface Failure {
  readonly test: string;
  readonly description: string;
}

/**
 * A week has a `results` post only if the next week's `problem` post doesn't carry its results. Only earlier versions
 * sent a `summary`.
 */
export type WeekPostKind = 'problem' | 'results' | 'summary';

export const weekTables = defineTables((schema) => {
  const { table, id, permanentId, integer, text, json, boolean, primaryKey, index, uniqueIndex } = schema;

  /** A workspace has at most one. */
  const weekSchedules = table(
    'week_schedules',
    {
      id: id(),
      platform: text().$type<Platform>().notNull(),
      workspaceId: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      /** The organizer who set it up, and who is told when the bot cannot post. */
      learner: integer().references(() => learnerTables(schema).learners.id, { onDelete: 'set null' }),
      /** Weeks close on this day, from 1 (Monday) to 7 (Sunday), at `minuteOfDay` minutes after local midnight. */
      weekday: integer().notNull(),
      minuteOfDay: integer().notNull(),
      timezone: text().notNull(),
      /** The organizer's choice for the next week. */
      nextProblem: text(),
      /** Whether another week opens when the current one closes. */
      isActive: boolean().notNull(),
      /** Why the last post failed. */
      lastError: text(),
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

  /** A transactional outbox. A row stays after its message is sent, so that the message can be updated. */
  const weekPosts = table(
    'week_posts',
    {
      week: weekReference(),
      kind: text().$type<WeekPostKind>().notNull(),
      messageId: text(),
      /** When to send or update it, or when the sender's lease expires. It is null if there is nothing to do. */
      dueAt: integer(),
      /** Whether its content has changed since the latest attempt began. */
      isStale: boolean().notNull(),
      /** The number of attempts since the last success. */
      attemptCount: integer().notNull(),
    },
    (t) => [primaryKey(t.week, t.kind), index('week_posts_due').on(t.dueAt)],
  );

  return { weekSchedules, weeks, weekEntries, weekPosts };
});

/** Has the matching posts updated at the next tick, except for those that were abandoned. */
export async function markWeekPostsStale(tx: Transaction, condition: SQL | undefined): Promise<void> {
  const { weekPosts } = weekTables(tx);
  await tx
    .update(weekPosts)
    .set({ isStale: true, dueAt: sql`coalesce(${weekPosts.dueAt}, 0)` })
    .where(and(condition, or(isNotNull(weekPosts.messageId), isNotNull(weekPosts.dueAt))));
}

/** Matches these weeks' own posts, and the problem posts that follow them, which may carry their results. */
export function matchPostsAbout(tx: Transaction, weekIds: SQLWrapper | number[]): SQL | undefined {
  const { weekPosts } = weekTables(tx);
  const followers = sql`(select later.id from weeks later
    join weeks earlier on earlier.schedule = later.schedule and earlier."closedAt" = later."opensAt"
    where ${inArray(sql`earlier.id`, weekIds)})`;
  return or(
    inArray(weekPosts.week, weekIds),
    and(eq(weekPosts.kind, 'problem'), inArray(weekPosts.week, followers)),
  );
}

/** Has every post that may name or count the learner updated. */
export async function markLearnerWeeksForRerender(tx: Transaction, learner: number): Promise<void> {
  const { weekEntries } = weekTables(tx);
  const weekIds = tx
    .select({ id: weekEntries.week })
    .from(weekEntries)
    .where(eq(weekEntries.learner, learner));
  await markWeekPostsStale(tx, matchPostsAbout(tx, weekIds));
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
