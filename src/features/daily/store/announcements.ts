/** The messages that come before a day's question. Times are epoch milliseconds. */

import { and, eq, isNull, lte, sql } from 'drizzle-orm';
import type { Platform } from '../../../chat/index.ts';
import {
  type Database,
  fetchFirstRow,
  placeholderFor,
  prepareQuery,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import { dailyPostTables } from '../../season/store/post-tables.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import type { DailyPost } from './daily-posts.ts';

export type Announcement = RowOf<typeof dailyPostTables, 'announcements'>;
export type AnnouncementKey = Pick<Announcement, 'kind' | 'occasion'>;

/** The kinds that name members, and are therefore edited when one hides. */
export const NAMING_KINDS: readonly Announcement['kind'][] = ['opening', 'board'];

export type AnnouncementRepository = ReturnType<typeof createAnnouncementRepository>;

export function createAnnouncementRepository(database: Database) {
  const { schedules } = scheduleTables(database);
  const { announcements } = dailyPostTables(database);

  const ownPlatform = sql`(select ${schedules.platform} from ${schedules} where ${schedules.id} = ${announcements.schedule})`;
  const selectDue = prepareQuery((db) =>
    db
      .select()
      .from(announcements)
      .where(
        and(
          lte(announcements.refreshAt, placeholderFor(announcements.refreshAt, 'now')),
          eq(ownPlatform, placeholderFor(schedules.platform)),
        ),
      )
      .orderBy(announcements.refreshAt)
      .limit(sql.placeholder('limit')),
  );

  return {
    /**
     * Records an attempt to send an announcement, or returns `undefined` if it has been sent. The result's
     * `attemptCount` is 0 only the first time.
     * @param refreshAt When to look for the message, if this attempt is never confirmed.
     */
    claim: (
      { schedule, day, at, season }: DailyPost,
      key: AnnouncementKey,
      refreshAt: number,
    ): Promise<Announcement | undefined> =>
      database.write((db) =>
        fetchFirstRow(
          db
            .insert(announcements)
            .values({ schedule, day, at, season, refreshAt, ...key })
            .onConflictDoUpdate({
              target: [announcements.schedule, announcements.kind, announcements.occasion],
              set: { at, season, refreshAt, attemptCount: sql`${announcements.attemptCount} + 1` },
              setWhere: isNull(announcements.messageId),
            })
            .returning(),
        ),
      ),
    async markPosted(id: number, messageId: string): Promise<void> {
      await database.write((db) =>
        db.update(announcements).set({ messageId, attemptCount: 0 }).where(eq(announcements.id, id)),
      );
    },
    /** Returns a platform's announcements that are out of date or unconfirmed, most overdue first. */
    listDueToRefresh: (platform: Platform, now: number, limit: number): Promise<readonly Announcement[]> =>
      database.read((db) => selectDue(db, { platform, now, limit })),
    /** Marks an announcement as up to date, or as due again at `retryAt`, unless it has changed since it was read. */
    async finishRefresh({ id, refreshAt, attemptCount }: Announcement, retryAt?: number): Promise<void> {
      await database.write((db) =>
        db
          .update(announcements)
          .set({ refreshAt: retryAt ?? null, attemptCount: retryAt === undefined ? 0 : attemptCount + 1 })
          .where(and(eq(announcements.id, id), eq(announcements.refreshAt, refreshAt ?? 0))),
      );
    },
  };
}
