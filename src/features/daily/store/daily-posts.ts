/** The posts that schedules make. A `day` is a local date such as `2026-11-22`, and times are epoch milliseconds. */

import {
  and,
  count,
  desc,
  eq,
  gt,
  gte,
  inArray,
  isNotNull,
  isNull,
  lt,
  lte,
  type SQL,
  sql,
} from 'drizzle-orm';
import type { PgColumn } from 'drizzle-orm/pg-core';
import type { Platform } from '../../../chat/index.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import {
  createGroupCommit,
  type Database,
  type DatabaseConnection,
  equalsPlaceholder,
  fetchFirstRow,
  getUpsertIncomingValue,
  hasRows,
  lockRows,
  omitNulls,
  pipelineQueries,
  placeholderFor,
  placeholdersFor,
  prepareQuery,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import { recordSeasonPost } from '../../season/store/seasons.ts';
import type { UnitBand } from '../rules/bands.ts';
import type { DailyPost, PostClaim } from '../rules/post.ts';
import type { QuestionUsage } from '../rules/schedule.ts';
import { chooseThreadAnswers } from './discussions.ts';
import { matchWorkspace, setScheduleDueTimes } from './schedules.ts';
import { markPostsStale } from './stale-messages.ts';
import { dailyPostTables } from './tables.ts';

type PostRow = RowOf<typeof dailyPostTables, 'dailyPosts'>;

const EMPTY_POST = {
  closesAt: null,
  question: null,
  puzzle: null,
  season: null,
  rewardsTakingPart: false,
  generatedQuestion: null,
  session: null,
};

export type DailyPostRepository = ReturnType<typeof createDailyPostRepository>;

export function createDailyPostRepository(database: Database) {
  const { schedules } = scheduleTables(database);
  const { dailyPosts, questionUsage } = dailyPostTables(database);
  const dayParam = placeholderFor(dailyPosts.day);
  const nowParam = placeholderFor(dailyPosts.at, 'now');
  const isPosted = isNotNull(dailyPosts.messageId);

  const selectById = prepareQuery((db) =>
    db.select().from(dailyPosts).where(equalsPlaceholder(dailyPosts.id)),
  );
  const selectByDay = prepareQuery((db) =>
    db
      .select()
      .from(dailyPosts)
      .where(and(equalsPlaceholder(dailyPosts.schedule), equalsPlaceholder(dailyPosts.day))),
  );
  const selectPrevious = prepareQuery((db) =>
    db
      .select()
      .from(dailyPosts)
      .where(and(equalsPlaceholder(dailyPosts.schedule), lt(dailyPosts.day, dayParam), isPosted))
      .orderBy(desc(dailyPosts.day))
      .limit(1),
  );
  const selectClaimedDays = prepareQuery((db) =>
    db
      .select({ day: dailyPosts.day })
      .from(dailyPosts)
      .where(and(equalsPlaceholder(dailyPosts.schedule), gte(dailyPosts.day, dayParam))),
  );
  const insertPost = prepareQuery((db) =>
    db
      .insert(dailyPosts)
      .values(
        placeholdersFor(
          dailyPosts,
          'schedule',
          'day',
          'at',
          'closesAt',
          'question',
          'puzzle',
          'season',
          'rewardsTakingPart',
          'generatedQuestion',
          'session',
          'leaseExpiresAt',
        ),
      )
      .onConflictDoNothing()
      .returning(),
  );
  const incrementUsage = prepareQuery((db) =>
    db
      .insert(questionUsage)
      .values({ ...placeholdersFor(questionUsage, 'schedule', 'question', 'lastUsedOn'), count: 1 })
      .onConflictDoUpdate({
        target: [questionUsage.schedule, questionUsage.question],
        set: {
          count: sql`${questionUsage.count} + 1`,
          lastUsedOn: getUpsertIncomingValue(questionUsage.lastUsedOn),
        },
      }),
  );
  const markPosted = prepareQuery((db) =>
    db
      .update(dailyPosts)
      .set({ messageId: placeholderFor(dailyPosts.messageId), leaseExpiresAt: 0, attemptCount: 0 })
      .where(equalsPlaceholder(dailyPosts.id))
      .returning({
        schedule: dailyPosts.schedule,
        day: dailyPosts.day,
        at: dailyPosts.at,
        season: dailyPosts.season,
      }),
  );
  const takeLease = prepareQuery((db) =>
    db
      .update(dailyPosts)
      .set({
        leaseExpiresAt: placeholderFor(dailyPosts.leaseExpiresAt, 'until'),
        attemptCount: sql`"attemptCount" + 1`,
      })
      .where(
        and(
          equalsPlaceholder(dailyPosts.id),
          eq(dailyPosts.leaseExpiresAt, placeholderFor(dailyPosts.leaseExpiresAt)),
        ),
      )
      .returning({ id: dailyPosts.id }),
  );

  const sentPosts = createGroupCommit(
    database,
    async (tx, posts: readonly { id: number; messageId: string }[]) => {
      const rows = await pipelineQueries(posts.map((post) => markPosted(tx, post)));
      for (const { season, ...post } of rows.flat())
        if (season) await recordSeasonPost(tx, { ...post, season });
      return rows;
    },
  );

  const readPosts = async (query: (db: DatabaseConnection) => Promise<PostRow[]>) =>
    (await database.read(query)).map(toPost);

  async function update(id: number, changes: Partial<PostRow>): Promise<void> {
    await database.write((db) => db.update(dailyPosts).set(changes).where(eq(dailyPosts.id, id)));
  }

  /** Returns a method that lists a platform's posts whose deadline has passed, most overdue first. */
  function createOverdueQuery(
    deadline: PgColumn,
    ...conditions: SQL[]
  ): (platform: Platform, now: number, limit: number) => Promise<readonly DailyPost[]> {
    // With a join, the planner would start from the platform's schedules and visit every post they ever had.
    const platformOfPost = sql`(select ${schedules.platform} from ${schedules} where ${schedules.id} = ${dailyPosts.schedule})`;
    const selectOverdue = prepareQuery((db) =>
      db
        .select()
        .from(dailyPosts)
        .where(
          and(lte(deadline, nowParam), ...conditions, eq(platformOfPost, placeholderFor(schedules.platform))),
        )
        .orderBy(deadline, dailyPosts.id)
        .limit(sql.placeholder('limit')),
    );
    return (platform, now, limit) => readPosts((db) => selectOverdue(db, { platform, now, limit }));
  }

  const listDueToClose = createOverdueQuery(dailyPosts.closesAt, isNull(dailyPosts.revealedAt), isPosted);

  return {
    /** Returns the unsent claims whose lease has expired. */
    listExpiredClaims: createOverdueQuery(
      dailyPosts.leaseExpiresAt,
      isNull(dailyPosts.messageId),
      isNull(dailyPosts.dropReason),
    ),
    /** Returns the posts whose closing time has passed but which have not been closed. */
    listDueToClose,
    /** Closes a platform's posts whose time has passed, most overdue first. Returns the edits that it has enqueued. */
    async closeDue(platform: Platform, now: number, limit: number) {
      const ids = (await listDueToClose(platform, now, limit)).map(({ id }) => id);
      if (ids.length === 0) return [];
      return database.transaction(async (tx) => {
        await lockRows(tx, dailyPosts.id, ids);
        const closed = await tx
          .update(dailyPosts)
          .set({ revealedAt: now })
          .where(and(inArray(dailyPosts.id, ids), isNull(dailyPosts.revealedAt)))
          .returning({ id: dailyPosts.id });
        const closedIds = closed.map(({ id }) => id);
        if (closedIds.length > 0) await chooseThreadAnswers(tx, closedIds);
        return markPostsStale(tx, inArray(dailyPosts.id, ids));
      });
    },
    /** Enqueues an edit of a delivered post. */
    markStale: (id: number) => database.transaction((tx) => markPostsStale(tx, eq(dailyPosts.id, id))),
    /**
     * Claims posts and updates their schedules' due times in one transaction. Each schedule and local date can
     * be claimed only once, so the result contains only the new claims.
     */
    async claim(claims: readonly PostClaim[]): Promise<readonly DailyPost[]> {
      if (claims.length === 0) return [];
      return database.transaction(async (tx) => {
        await setScheduleDueTimes(
          tx,
          claims.map(({ post, nextDueAt }) => ({ id: post.schedule, nextDueAt })),
        );
        const inserted = await pipelineQueries(
          claims.map(async ({ post }) => {
            const row = await fetchFirstRow(insertPost(tx, { ...EMPTY_POST, ...post }));
            if (row && post.usageId !== undefined)
              await incrementUsage(tx, {
                schedule: post.schedule,
                question: post.usageId,
                lastUsedOn: post.day,
              });
            return row;
          }),
        );
        return inserted.filter((row) => row !== undefined).map(toPost);
      });
    },
    get: (id: number): Promise<DailyPost | undefined> =>
      fetchFirstRow(readPosts((db) => selectById(db, { id }))),
    findByDay: (schedule: number, day: string): Promise<DailyPost | undefined> =>
      fetchFirstRow(readPosts((db) => selectByDay(db, { schedule, day }))),
    /** Returns the claimed dates from `day` on. */
    async listClaimedDays(schedule: number, day: string): Promise<ReadonlySet<string>> {
      const rows = await database.read((db) => selectClaimedDays(db, { schedule, day }));
      return new Set(rows.map((row) => row.day));
    },
    findByMessage: (schedule: number, messageId: string): Promise<DailyPost | undefined> =>
      fetchFirstRow(
        readPosts((db) =>
          db
            .select()
            .from(dailyPosts)
            .where(and(eq(dailyPosts.schedule, schedule), eq(dailyPosts.messageId, messageId))),
        ),
      ),
    /** Returns the last post that was sent before the given date. */
    findPrevious: (schedule: number, day: string): Promise<DailyPost | undefined> =>
      fetchFirstRow(readPosts((db) => selectPrevious(db, { schedule, day }))),
    /** Counts the posts up to this one that were due from `since` on, and after the last that was delivered. */
    async countLostInARow({ schedule, day }: DailyPost, since: number): Promise<number> {
      const isOwn = eq(dailyPosts.schedule, schedule);
      const lastPostedOn = sql`coalesce((select max(day) from daily_posts where ${isOwn} and ${isPosted}), '')`;
      const [row] = await database.read((db) =>
        db
          .select({ total: count() })
          .from(dailyPosts)
          .where(
            and(isOwn, gt(dailyPosts.day, lastPostedOn), lte(dailyPosts.day, day), gte(dailyPosts.at, since)),
          ),
      );
      return row?.total ?? 0;
    },
    /** Returns how often the channels of a workspace have had each puzzle. */
    listPuzzleUsage: (workspace: WorkspaceIdentity): Promise<readonly QuestionUsage[]> =>
      database.read((db) =>
        db
          .select({
            question: sql`${dailyPosts.puzzle}`.mapWith(String),
            count: count(),
            lastUsedOn: sql`max(${dailyPosts.day})`.mapWith(String),
          })
          .from(dailyPosts)
          .innerJoin(schedules, eq(schedules.id, dailyPosts.schedule))
          .where(
            and(
              matchWorkspace(database, workspace),
              isNotNull(dailyPosts.puzzle),
              isNull(dailyPosts.dropReason),
            ),
          )
          .groupBy(dailyPosts.puzzle),
      ),
    /**
     * Takes over or extends a claim and counts an attempt. Returns false if another process got there first.
     */
    renewLease: (
      { id, leaseExpiresAt }: Pick<DailyPost, 'id' | 'leaseExpiresAt'>,
      until: number,
    ): Promise<boolean> => database.write((db) => hasRows(takeLease(db, { id, leaseExpiresAt, until }))),
    /** Records the message id of a sent post, and advances its season. Posts that are sent together share a transaction. */
    async markPosted(id: number, messageId: string): Promise<void> {
      await sentPosts.add({ id, messageId });
    },
    drop: (id: number, dropReason: string): Promise<void> => update(id, { dropReason, leaseExpiresAt: 0 }),
    /** Deletes an unsent claim so that its date can be claimed again. */
    async release(id: number): Promise<void> {
      await database.write((db) =>
        db.delete(dailyPosts).where(and(eq(dailyPosts.id, id), isNull(dailyPosts.messageId))),
      );
    },
    /** Returns a workspace's open posts with their channels, newest first. */
    async listOpen(workspace: WorkspaceIdentity, now: number, limit: number) {
      const rows = await database.read((db) =>
        db
          .select({ post: dailyPosts, channelRef: schedules.channelRef })
          .from(schedules)
          .innerJoin(dailyPosts, eq(dailyPosts.schedule, schedules.id))
          .where(
            and(
              matchWorkspace(database, workspace),
              eq(schedules.kind, 'channel'),
              isPosted,
              gt(dailyPosts.closesAt, now),
            ),
          )
          .orderBy(desc(dailyPosts.id))
          .limit(limit),
      );
      return rows.map(({ post, channelRef }) => ({ post: toPost(post), channelRef }));
    },
    /** Lists a workspace's delivered posts from a time on, oldest first, whichever channel had them. */
    listSince: (workspace: WorkspaceIdentity, since: number): Promise<DailyPost[]> =>
      readPosts((db) => {
        const channels = db
          .select({ id: schedules.id })
          .from(schedules)
          .where(and(matchWorkspace(database, workspace), eq(schedules.kind, 'channel')));
        return db
          .select()
          .from(dailyPosts)
          .where(and(inArray(dailyPosts.schedule, channels), isPosted, gte(dailyPosts.at, since)))
          .orderBy(dailyPosts.at, dailyPosts.id);
      }),
    /** A unit keeps its first band, because a second one could show what has changed. */
    async setUnitBand(id: number, unitBand: UnitBand): Promise<void> {
      await database.write((db) =>
        db
          .update(dailyPosts)
          .set({ unitBand })
          .where(and(eq(dailyPosts.id, id), isNull(dailyPosts.unitBand))),
      );
    },
    /** Returns the ids of the questions that can still be answered in any channel. */
    async listOpenQuestions(now: number): Promise<readonly string[]> {
      const rows = await database.read((db) =>
        db
          .selectDistinct({ question: dailyPosts.question })
          .from(dailyPosts)
          .where(and(isNull(dailyPosts.revealedAt), isPosted, gt(dailyPosts.closesAt, now))),
      );
      return rows.flatMap(({ question }) => question ?? []);
    },
    setClosingTime: (id: number, closesAt: number): Promise<void> => update(id, { closesAt }),
    markThreadOpened: (id: number, threadOpenedAt: number): Promise<void> => update(id, { threadOpenedAt }),
    markDeleted: (id: number): Promise<void> => update(id, { isDeleted: true }),
    setMessage: (id: number, messageId: string): Promise<void> => update(id, { isDeleted: false, messageId }),
  };
}

const toPost = (row: PostRow): DailyPost => omitNulls(row);
