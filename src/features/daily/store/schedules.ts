/**
 * Storage for daily questions and reminders. A `day` is a local date such as `2026-11-22`, and times are
 * epoch milliseconds.
 */

import { HOUR_MS } from '@quorum/util';
import { and, eq, isNotNull, isNull, lte, or, type SQL, sql } from 'drizzle-orm';
import { omit } from 'es-toolkit';
import type { ChannelRef, ChatUser, Platform } from '../../../chat/index.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  bindSqlInteger,
  buildBatchTableSql,
  type Database,
  type DatabaseConnection,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  lockRows,
  omitNulls,
  placeholderFor,
  prepareBatchQuery,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import type { SeasonChoice } from '../../season/index.ts';
import { type DailyContent, scheduleTables } from '../../season/store/schedule-tables.ts';
import type {
  DailySchedule,
  DueTime,
  PersonalScheduleKind,
  QuestionUsage,
  ScheduleSettings,
} from '../rules/schedule.ts';
import { dailyPostTables } from './tables.ts';

type ScheduleRow = RowOf<typeof scheduleTables, 'schedules'>;

// A stopped schedule stays stopped. Stopping a suspended one also clears its suspension, so it is never resumed.
const updateNextTimes = prepareBatchQuery((db) => {
  const { schedules } = scheduleTables(db);
  return db
    .update(schedules)
    .set({
      nextDueAt: sql`case when ${schedules.nextDueAt} is not null then batch."nextDueAt" end`,
      suspendedAt: sql`case when batch."nextDueAt" is not null then ${schedules.suspendedAt} end`,
    })
    .from(buildBatchTableSql(db, { id: schedules.id, nextDueAt: schedules.nextDueAt }))
    .where(eq(schedules.id, sql`batch.id`));
});

/** Sets when each schedule is due next. If one is listed twice, its last entry wins. */
export async function setScheduleDueTimes(tx: Transaction, changes: readonly DueTime[]): Promise<void> {
  const changesById = new Map(changes.map((change) => [change.id, change]));
  await lockRows(tx, scheduleTables(tx).schedules.id, [...changesById.keys()]);
  await updateNextTimes(tx, [...changesById.values()]);
}

/** Matches the schedules of a workspace, including the personal ones. */
export function matchWorkspace(database: Database, { platform, workspaceId }: WorkspaceIdentity) {
  const { schedules } = scheduleTables(database);
  return and(eq(schedules.platform, platform), eq(schedules.workspaceId, workspaceId));
}

const matchLatestPost = (id: number) =>
  sql`schedule = ${id} and day = (select max(day) from daily_posts where schedule = ${id})`;

export type ScheduleRepository = ReturnType<typeof createScheduleRepository>;

export function createScheduleRepository(database: Database) {
  const { schedules } = scheduleTables(database);
  const { questionUsage } = dailyPostTables(database);
  const { learners, identities } = learnerTables(database);
  const isRunning = isNotNull(schedules.nextDueAt);
  const isRunningOrAutoPaused = or(isRunning, isNotNull(schedules.autoPausedAt));
  const isForChannel = eq(schedules.kind, 'channel');

  const selectById = prepareQuery((db) => db.select().from(schedules).where(equalsPlaceholder(schedules.id)));
  const selectByTarget = prepareQuery((db) =>
    db.select().from(schedules).where(equalsPlaceholder(schedules.targetKey)),
  );
  const selectDue = prepareQuery((db) =>
    db
      .select()
      .from(schedules)
      .where(
        and(
          equalsPlaceholder(schedules.platform),
          lte(schedules.nextDueAt, placeholderFor(schedules.nextDueAt, 'now')),
        ),
      )
      .orderBy(schedules.nextDueAt, schedules.id)
      .limit(sql.placeholder('limit')),
  );
  const selectUses = prepareQuery((db) =>
    db
      .select({
        question: questionUsage.question,
        count: questionUsage.count,
        lastUsedOn: questionUsage.lastUsedOn,
      })
      .from(questionUsage)
      .where(equalsPlaceholder(questionUsage.schedule))
      .orderBy(questionUsage.question),
  );
  const selectCreator = prepareQuery((db) =>
    db
      .select({ id: identities.userId, name: learners.name })
      .from(schedules)
      .innerJoin(learners, eq(learners.id, schedules.creator))
      .innerJoin(
        identities,
        and(eq(identities.learner, learners.id), eq(identities.platform, schedules.platform)),
      )
      .where(equalsPlaceholder(schedules.id)),
  );

  const readSchedules = async (query: (db: DatabaseConnection) => PromiseLike<ScheduleRow[]>) =>
    (await database.read(query)).map(toSchedule);
  const findByTarget = (targetKey: string) =>
    fetchFirstRow(readSchedules((db) => selectByTarget(db, { targetKey })));

  async function update(id: number, changes: Partial<ScheduleRow>): Promise<void> {
    await database.write((db) => db.update(schedules).set(changes).where(eq(schedules.id, id)));
  }

  /** Stops the matching schedules, and returns how many there were. */
  const stopWhere = (condition: SQL | undefined, daysOffEndAt: number, changes: Partial<ScheduleRow>) =>
    database.transaction(async (tx) => {
      const rows = await tx
        .update(schedules)
        .set({ ...changes, nextDueAt: null })
        .where(condition)
        .returning({ id: schedules.id });
      for (const { id } of rows)
        await tx.execute(sql`update daily_posts set "daysOffEndAt" = ${bindSqlInteger(daysOffEndAt)}
          where ${matchLatestPost(id)} and "daysOffEndAt" is null`);
      return rows.length;
    });

  const selectByWorkspace = prepareQuery((db) =>
    db
      .select()
      .from(schedules)
      .where(
        and(
          equalsPlaceholder(schedules.platform),
          equalsPlaceholder(schedules.workspaceId),
          isForChannel,
          isRunningOrAutoPaused,
        ),
      )
      .orderBy(schedules.id),
  );

  return {
    /**
     * Creates or replaces the single schedule of a channel, or of a learner and kind. Its posting history is
     * kept.
     */
    async save(settings: ScheduleSettings, next: number | undefined): Promise<DailySchedule> {
      // Explicit nulls clear the values of the schedule that is being replaced.
      const values = {
        ...settings,
        targetKey: toTarget(settings),
        platform: settings.channelRef.platform,
        workspaceId: settings.channelRef.workspaceId,
        owner: settings.owner ?? null,
        user: settings.user ?? null,
        creator: settings.creator ?? null,
        pausedUntil: settings.pausedUntil ?? null,
        content: settings.content ?? null,
        countsRightAnswers: settings.countsRightAnswers ?? false,
        topic: settings.topic ?? null,
        closeAfterMinutes: settings.closeAfterMinutes ?? null,
        mention: settings.mention ?? null,
        nextDueAt: next ?? null,
        lastError: null,
        suspendedAt: null,
        ...(next !== undefined && { autoPausedAt: null }),
      };
      return database.transaction(async (tx) => {
        const before = await fetchFirstRow(selectByTarget(tx, { targetKey: values.targetKey }));
        const isRestart = before?.nextDueAt === null && next !== undefined;
        // An organizer who stops a schedule only to set it up again must not cost the members their weekend.
        if (isRestart)
          await tx.execute(sql`update daily_posts set "daysOffEndAt" = null
            where ${matchLatestPost(before.id)} and "daysOffEndAt" > ${bindSqlInteger(settings.updatedAt - HOUR_MS)}`);
        const set = { ...values, ...(isRestart && { restartedAt: settings.updatedAt }) };
        return toSchedule(
          await fetchFirstRowOrThrow(
            tx
              .insert(schedules)
              .values(values)
              .onConflictDoUpdate({ target: schedules.targetKey, set })
              .returning(),
          ),
        );
      });
    },
    get: (id: number): Promise<DailySchedule | undefined> =>
      fetchFirstRow(readSchedules((db) => selectById(db, { id }))),
    findByChannel: (channelRef: ChannelRef): Promise<DailySchedule | undefined> =>
      findByTarget(toTarget({ kind: 'channel', channelRef })),
    findByOwner: (owner: number, kind: PersonalScheduleKind): Promise<DailySchedule | undefined> =>
      findByTarget(`${kind} ${owner}`),
    /** Returns a workspace's channel schedules, except for stopped ones. */
    listByWorkspace: (platform: Platform, workspaceId: string): Promise<readonly DailySchedule[]> =>
      readSchedules((db) => selectByWorkspace(db, { platform, workspaceId })),
    /** Lists the IDs of the schedules that hold a channel's posts: its daily ones, and those of the team's own questions. */
    async listIdsInChannel(channelRef: ChannelRef): Promise<number[]> {
      const rows = await database.read((db) =>
        db
          .select({ id: schedules.id, channelRef: schedules.channelRef })
          .from(schedules)
          .where(and(matchWorkspace(database, channelRef), isNull(schedules.owner)))
          .orderBy(schedules.id),
      );
      return rows.filter((row) => row.channelRef.channel === channelRef.channel).map(({ id }) => id);
    },
    /** Returns the schedules that are due, most overdue first. */
    listDue: (platform: Platform, now: number, limit: number): Promise<readonly DailySchedule[]> =>
      readSchedules((db) => selectDue(db, { platform, now, limit })),
    /** Returns every schedule that is not stopped. */
    listActive: (): Promise<readonly DailySchedule[]> =>
      readSchedules((db) => db.select().from(schedules).where(isRunning).orderBy(schedules.id)),
    /**
     * Sets due times in one transaction. `undefined` stops a schedule, and a stopped schedule stays stopped.
     */
    async updateDueTimes(changes: readonly DueTime[]): Promise<void> {
      if (changes.length > 0) await database.transaction((tx) => setScheduleDueTimes(tx, changes));
    },
    /** Returns the channel schedules that are active or suspended. */
    async listChannelSchedules(
      platform: Platform,
    ): Promise<readonly Pick<DailySchedule, 'channelRef' | 'suspendedAt'>[]> {
      const rows = await database.read((db) =>
        db
          .select({ channelRef: schedules.channelRef, suspendedAt: schedules.suspendedAt })
          .from(schedules)
          .where(
            and(
              eq(schedules.platform, platform),
              isForChannel,
              or(isRunning, isNotNull(schedules.suspendedAt)),
            ),
          )
          .orderBy(schedules.id),
      );
      return rows.map(omitNulls);
    },
    /**
     * Suspends all active schedules in a workspace, including personal ones, and returns how many there were.
     */
    suspend: (workspace: WorkspaceIdentity, now: number): Promise<number> =>
      stopWhere(and(matchWorkspace(database, workspace), isRunning), now, { suspendedAt: now }),
    /** Stops a schedule until it is saved with a due time again. From `daysOffEndAt`, its days off protect no streak. */
    async stop(id: number, daysOffEndAt: number): Promise<void> {
      await stopWhere(eq(schedules.id, id), daysOffEndAt, { autoPausedAt: null, suspendedAt: null });
    },
    /** Returns false if the schedule had already stopped. */
    stopIfRunning: async (id: number, now: number): Promise<boolean> =>
      (await stopWhere(and(eq(schedules.id, id), isRunning), now, {})) > 0,
    /** Stops a due schedule until any member resumes it. Returns false if it is no longer due. */
    pauseAutomatically: async (id: number, now: number): Promise<boolean> =>
      (await stopWhere(and(eq(schedules.id, id), lte(schedules.nextDueAt, now)), now, {
        autoPausedAt: now,
      })) > 0,
    /** Returns the resumed schedule, or `undefined` if it wasn't paused automatically. */
    async endAutomaticPause(id: number, now: number, nextDueAt: number | undefined) {
      const [row] = await database.write((db) =>
        db
          .update(schedules)
          .set({ autoPausedAt: null, nextDueAt, updatedAt: now, restartedAt: now })
          .where(and(eq(schedules.id, id), isNotNull(schedules.autoPausedAt)))
          .returning(),
      );
      return row && toSchedule(row);
    },
    /**
     * Resumes and returns a workspace's suspended schedules. They become due now, and missed posts are not made
     * up.
     */
    async resume(workspace: WorkspaceIdentity, now: number): Promise<readonly DailySchedule[]> {
      const rows = await database.write((db) =>
        db
          .update(schedules)
          .set({ nextDueAt: now, updatedAt: now, suspendedAt: null, lastError: null })
          .where(and(matchWorkspace(database, workspace), isNotNull(schedules.suspendedAt)))
          .returning(),
      );
      return rows.map(toSchedule);
    },
    /** Saves a schedule's `pausedUntil`, which ends its pause if absent. Posts due before `updatedAt` are not made up. */
    pause: ({ id, pausedUntil, updatedAt }: DailySchedule, nextDueAt: number | undefined): Promise<void> =>
      update(id, { pausedUntil: pausedUntil ?? null, updatedAt, nextDueAt: nextDueAt ?? null }),
    setContent: (id: number, content: DailyContent): Promise<void> => update(id, { content }),
    setCountsRightAnswers: (id: number, countsRightAnswers: boolean): Promise<void> =>
      update(id, { countsRightAnswers }),
    setSeasonChoice: (id: number, choice: SeasonChoice | undefined): Promise<void> =>
      update(id, { seasonChoice: choice ?? null }),
    /** Changes the time zone but not the due time, which the caller has to update. */
    setTimezone: (id: number, timezone: string): Promise<void> => update(id, { timezone }),
    /** Sets or clears the reason why posting failed. Returns false if it is unchanged. */
    setLastError(id: number, reason: string | undefined): Promise<boolean> {
      const lastError = reason ?? null;
      const isDifferent = sql`${schedules.lastError} is distinct from ${sql.param(lastError, schedules.lastError)}`;
      return database.write((db) =>
        hasRows(
          db
            .update(schedules)
            .set({ lastError })
            .where(and(eq(schedules.id, id), isDifferent))
            .returning({ id: schedules.id }),
        ),
      );
    },
    /** Returns the creator's account on the schedule's platform, or `undefined` if it no longer exists. */
    async findCreator({
      id,
      channelRef: { platform, workspaceId },
    }: DailySchedule): Promise<ChatUser | undefined> {
      const creator = await database.read((db) => fetchFirstRow(selectCreator(db, { id })));
      return creator && { platform, workspaceId, ...creator };
    },
    /** Returns how often the schedule has posted each question. */
    listQuestionUsage: (schedule: number): Promise<readonly QuestionUsage[]> =>
      database.read((db) => selectUses(db, { schedule })),
  };
}

/** Returns the unique key that allows one schedule per channel, and one of each kind per learner. */
function toTarget({
  kind,
  channelRef,
  owner,
}: Pick<ScheduleSettings, 'kind' | 'channelRef' | 'owner'>): string {
  const { platform, workspaceId, channel, thread } = channelRef;
  if (kind !== 'channel') return `${kind} ${owner}`;
  return [platform, workspaceId, channel, ...(thread === undefined ? [] : [thread])].join(' ');
}

const toSchedule = (row: ScheduleRow): DailySchedule =>
  omitNulls(omit(row, ['targetKey', 'platform', 'workspaceId']));
