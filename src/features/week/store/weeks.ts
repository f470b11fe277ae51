/** Storage for weekly schedules, their weeks and the posts about them. Times are epoch milliseconds. */

import {
  and,
  desc,
  eq,
  getTableColumns,
  gt,
  inArray,
  isNotNull,
  isNull,
  lt,
  lte,
  notExists,
  or,
  sql,
} from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import { deliveryTables } from '../../../infra/db/repositories/deliveries.ts';
import { workspaceTables } from '../../../infra/db/repositories/workspaces.ts';
import {
  type Database,
  type DatabaseConnection,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  lockRows,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { deleteCopyIfUnused } from './group-copies.ts';
import { markWeekPostsStale, type WeekPostKind, weekTables } from './tables.ts';

export type WeekSchedule = RowOf<typeof weekTables, 'weekSchedules'>;
export type Week = RowOf<typeof weekTables, 'weeks'>;
export type WeekPost = RowOf<typeof weekTables, 'weekPosts'>;

type WeekSettings = Pick<
  WeekSchedule,
  'channelRef' | 'learner' | 'weekday' | 'minuteOfDay' | 'timezone' | 'nextProblem'
>;

/** Returns the week to open, given the problems of the schedule's earlier weeks, oldest first. It must be pure. */
type WeekPlanner = (
  schedule: WeekSchedule,
  usedProblems: readonly string[],
) => Pick<Week, 'problem' | 'opensAt' | 'closesAt'>;

const UNSENT = { messageId: null, dueAt: 0, isStale: false, attemptCount: 0 };

export type WeekRepository = ReturnType<typeof createWeekRepository>;

export function createWeekRepository(database: Database) {
  const { weekSchedules: schedules, weeks, weekPosts: posts } = weekTables(database);
  const { workspaces } = workspaceTables(database);
  const { inbox } = deliveryTables(database);
  const matchPost = ({ week, kind }: Pick<WeekPost, 'week' | 'kind'>) =>
    and(eq(posts.week, week), eq(posts.kind, kind));
  /** Every claim changes the due time and the count, so this fails if another process got there first. */
  const matchUnchangedPost = (post: WeekPost) =>
    and(matchPost(post), eq(posts.dueAt, post.dueAt ?? -1), eq(posts.attemptCount, post.attemptCount));
  /** A schedule is suspended for as long as its workspace is without the bot. */
  const isBotPresent = (db: DatabaseConnection) =>
    notExists(
      db
        .select()
        .from(workspaces)
        .where(
          and(
            eq(workspaces.platform, schedules.platform),
            eq(workspaces.workspaceId, schedules.workspaceId),
            isNotNull(workspaces.removedAt),
          ),
        ),
    );
  const selectSchedule = (db: DatabaseConnection, id: number) =>
    fetchFirstRow(db.select().from(schedules).where(eq(schedules.id, id)));
  const enqueuePost = (tx: Transaction, week: number, kind: WeekPostKind) =>
    tx.insert(posts).values({ week, kind, ...UNSENT });
  const selectRecappedWeek = (db: DatabaseConnection, { id, schedule, opensAt }: Week) => {
    const ownResults = db
      .select()
      .from(posts)
      .where(and(eq(posts.week, weeks.id), eq(posts.kind, 'results')));
    return fetchFirstRow(
      db
        .select()
        .from(weeks)
        .where(
          and(
            eq(weeks.schedule, schedule),
            lt(weeks.id, id),
            eq(weeks.closedAt, opensAt),
            notExists(ownResults),
          ),
        ),
    );
  };

  /** Sends the open week's problem, and whatever could not be posted so far, to the schedule's new channel. */
  async function moveWeeks(tx: Transaction, schedule: number, channelRef: ChannelRef): Promise<void> {
    const unsent = tx
      .select({ id: posts.week })
      .from(posts)
      .where(and(eq(posts.kind, 'results'), isNull(posts.messageId), isNotNull(posts.dueAt)));
    const moving = await tx
      .select()
      .from(weeks)
      .where(and(eq(weeks.schedule, schedule), or(isNull(weeks.closedAt), inArray(weeks.id, unsent))));
    for (const week of moving) await moveWeek(tx, week, channelRef);
  }

  async function moveWeek(tx: Transaction, week: Week, channelRef: ChannelRef): Promise<void> {
    const post = await fetchFirstRow(
      tx
        .select()
        .from(posts)
        .where(matchPost({ week: week.id, kind: 'problem' })),
    );
    await tx.update(weeks).set({ channelRef }).where(eq(weeks.id, week.id));
    await tx.update(posts).set(UNSENT).where(eq(posts.week, week.id));
    const recapped = await selectRecappedWeek(tx, week);
    if (!recapped) return;
    if (!post?.messageId) return moveWeek(tx, recapped, channelRef);
    // The message that stays behind becomes the earlier week's results, so that a name can still be taken off it.
    await tx
      .insert(posts)
      .values({ ...UNSENT, week: recapped.id, kind: 'results', messageId: post.messageId });
  }

  async function closeWeek(tx: Transaction, week: Week, now: number): Promise<void> {
    await tx.update(weeks).set({ closedAt: now }).where(eq(weeks.id, week.id));
    await markWeekPostsStale(tx, eq(posts.week, week.id));
  }

  return {
    /** Creates or changes a workspace's schedule, and makes it active. */
    saveSchedule: (settings: WeekSettings): Promise<WeekSchedule> =>
      database.transaction(async (tx) => {
        const { platform, workspaceId, channel } = settings.channelRef;
        const values = { ...settings, platform, workspaceId, isActive: true, lastError: null };
        const schedule = await fetchFirstRowOrThrow(
          tx
            .insert(schedules)
            .values(values)
            .onConflictDoUpdate({ target: [schedules.platform, schedules.workspaceId], set: values })
            .returning(),
        );
        const latest = await fetchFirstRow(
          tx.select().from(weeks).where(eq(weeks.schedule, schedule.id)).orderBy(desc(weeks.id)).limit(1),
        );
        if (latest && latest.channelRef.channel !== channel)
          await moveWeeks(tx, schedule.id, settings.channelRef);
        return schedule;
      }),
    async updateSchedule(
      id: number,
      changes: Partial<Pick<WeekSchedule, 'nextProblem' | 'isActive' | 'lastError'>>,
    ): Promise<void> {
      await database.write((db) => db.update(schedules).set(changes).where(eq(schedules.id, id)));
    },
    /** Deletes the copy of an organizer's problem that was replaced before its week opened. Other ids are ignored. */
    deleteCopyIfUnused: (id: string): Promise<void> => database.write((db) => deleteCopyIfUnused(db, id)),
    getSchedule: (id: number): Promise<WeekSchedule | undefined> =>
      database.read((db) => selectSchedule(db, id)),
    findSchedule: ({ platform, workspaceId }: WorkspaceIdentity): Promise<WeekSchedule | undefined> =>
      database.read((db) =>
        fetchFirstRow(
          db
            .select()
            .from(schedules)
            .where(and(eq(schedules.platform, platform), eq(schedules.workspaceId, workspaceId))),
        ),
      ),
    get: (id: number): Promise<Week | undefined> =>
      database.read((db) => fetchFirstRow(db.select().from(weeks).where(eq(weeks.id, id)))),
    /** Returns the week whose results this week's problem post carries, if there is one. */
    findRecappedWeek: (week: Week): Promise<Week | undefined> =>
      database.read((db) => selectRecappedWeek(db, week)),
    /** Returns the ids of the problems that are open in any workspace. */
    async listOpenProblems(now: number): Promise<readonly string[]> {
      const rows = await database.read((db) =>
        db
          .selectDistinct({ problem: weeks.problem })
          .from(weeks)
          .where(and(isNull(weeks.closedAt), gt(weeks.closesAt, now))),
      );
      return rows.map(({ problem }) => problem);
    },
    /** Returns a schedule's latest two weeks, newest first. Only the newest can be open. */
    listLatest: (schedule: number): Promise<readonly Week[]> =>
      database.read((db) =>
        db.select().from(weeks).where(eq(weeks.schedule, schedule)).orderBy(desc(weeks.id)).limit(2),
      ),
    /** Lists the schedules that have a week to close or to open, with the deadline of the one to close. */
    listDueSchedules: (now: number) =>
      database.read((db) =>
        db
          .select({ id: schedules.id, platform: schedules.platform, closesAt: weeks.closesAt })
          .from(schedules)
          .leftJoin(weeks, and(eq(weeks.schedule, schedules.id), isNull(weeks.closedAt)))
          .where(
            and(
              or(lte(weeks.closesAt, now), and(isNull(weeks.id), eq(schedules.isActive, true))),
              isBotPresent(db),
            ),
          )
          .orderBy(schedules.id),
      ),
    /** Whether any process still has to answer a request that arrived before this time. */
    hasUnansweredEventsBefore: (at: number): Promise<boolean> =>
      database.read((db) =>
        hasRows(db.select({ at: inbox.at }).from(inbox).where(lt(inbox.at, at)).limit(1)),
      ),
    /**
     * Closes the schedule's week if it is over, opens the next one and queues one post, all in one transaction.
     * It does nothing while a week is running, so every week opens and closes once, however many processes call it.
     */
    advance: (id: number, now: number, planWeek: WeekPlanner): Promise<void> =>
      database.transaction(async (tx) => {
        await lockRows(tx, schedules.id, [id]);
        const schedule = await selectSchedule(tx, id);
        const earlier = await tx.select().from(weeks).where(eq(weeks.schedule, id)).orderBy(weeks.id);
        const open = earlier.find(({ closedAt }) => closedAt === null);
        if (!schedule || (open && open.closesAt > now)) return;
        if (open) await closeWeek(tx, open, now);
        // If a whole week has passed without a successful post, the channel is gone for good.
        const isUnreachable =
          open !== undefined &&
          schedule.lastError !== null &&
          (await hasRows(
            tx
              .select()
              .from(posts)
              .where(and(matchPost({ week: open.id, kind: 'problem' }), isNull(posts.messageId))),
          ));
        if (isUnreachable) await tx.update(schedules).set({ isActive: false }).where(eq(schedules.id, id));
        if (isUnreachable || !schedule.isActive) {
          if (open) await enqueuePost(tx, open.id, 'results');
          return;
        }
        const planned = planWeek(
          schedule,
          earlier.map(({ problem }) => problem),
        );
        const week = await fetchFirstRowOrThrow(
          tx
            .insert(weeks)
            .values({ ...planned, schedule: id, channelRef: schedule.channelRef })
            .returning(),
        );
        await tx.update(schedules).set({ nextProblem: null }).where(eq(schedules.id, id));
        await enqueuePost(tx, week.id, 'problem');
      }),
    /** Lists the posts to send or update, of one schedule or of all, in the order in which they should appear. */
    listDuePosts: (now: number, schedule?: number) =>
      database.read((db) =>
        db
          .select({ ...getTableColumns(posts), platform: schedules.platform, schedule: schedules.id })
          .from(posts)
          .innerJoin(weeks, eq(weeks.id, posts.week))
          .innerJoin(schedules, eq(schedules.id, weeks.schedule))
          .where(
            and(
              lte(posts.dueAt, now),
              schedule === undefined ? undefined : eq(schedules.id, schedule),
              isBotPresent(db),
            ),
          )
          .orderBy(posts.week, posts.kind),
      ),
    /** Leases a post and counts the attempt. Returns undefined if it has changed since it was listed. */
    claimPost: (post: WeekPost, until: number): Promise<WeekPost | undefined> =>
      database.write((db) =>
        fetchFirstRow(
          db
            .update(posts)
            .set({ dueAt: until, isStale: false, attemptCount: post.attemptCount + 1 })
            .where(matchUnchangedPost(post))
            .returning(),
        ),
      ),
    /** Records that a claimed post is up to date, unless its content changed while it was being sent. */
    async completePost(post: WeekPost, messageId: string): Promise<void> {
      await database.write((db) =>
        db
          .update(posts)
          .set({ messageId, attemptCount: 0, dueAt: sql`case when ${posts.isStale} = 1 then 0 end` })
          .where(matchUnchangedPost(post)),
      );
    },
    /** Sets when a claimed post is tried again. Null abandons it. */
    async postponePost(post: WeekPost, dueAt: number | null): Promise<void> {
      await database.write((db) => db.update(posts).set({ dueAt }).where(matchUnchangedPost(post)));
    },
  };
}
