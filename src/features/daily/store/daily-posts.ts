/** The posts that schedules make. A `day` is a local date such as `2026-11-22`, and times are epoch milliseconds. */

import { and, desc, eq, gt, gte, isNotNull, isNull, lt, lte, type SQL, sql } from 'drizzle-orm';
import type { PgColumn } from 'drizzle-orm/pg-core';
import type { Platform } from '../../../chat/index.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  getUpsertIncomingValue,
  hasRows,
  omitNulls,
  pipelineQueries,
  placeholderFor,
  placeholdersFor,
  prepareQuery,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import { upgradeGeneratedQuestion } from './legacy-daily-posts.ts';
import { scheduleTables, setScheduleDueTimes } from './schedules.ts';

export interface NewDailyPost {
  readonly schedule: number;
  readonly day: string;
  readonly at: number;
  readonly closes?: number;
  /** When the closing reminder is due. It is absent if there is none or it has been sent. */
  readonly calls?: number;
  readonly question?: string;
  /** The id of the question or generator whose usage count this post increments. */
  readonly use?: string;
  readonly made?: unknown;
  readonly session?: number;
  readonly lease: number;
}

/**
 * One scheduled post. It is claimed and then either posted or dropped. A channel's post is graded and
 * revealed when it closes.
 */
export interface DailyPost extends Omit<NewDailyPost, 'use'> {
  readonly id: number;
  /** The number of attempts so far. */
  readonly tries: number;
  readonly message?: string;
  readonly dropped?: string;
  readonly graded?: number;
  readonly shown?: number;
  /** The id of the message that announces the result. */
  readonly result?: string;
  /** When the personal results had been sent to everyone who opted in. */
  readonly told?: number;
}

export const dailyPostTables = defineTables((schema) => {
  const { table, id, integer, text, json, flag, index, uniqueIndex } = schema;
  const { schedules } = scheduleTables(schema);

  /**
   * One row per schedule and local date, which guarantees a single post. It is inserted before anything is sent, and
   * gets the message ID afterward. It is deleted only if its question is withdrawn before it was posted.
   */
  const slots = table(
    'slots',
    {
      id: id(),
      schedule: integer()
        .notNull()
        .references(() => schedules.id, { onDelete: 'cascade' }),
      /** The local date. */
      day: text().notNull(),
      at: integer().notNull(),
      closes: integer(),
      /** When the reminder to answer is due. It becomes null once the reminder is sent. */
      calls: integer(),
      /** The ID of a written or generated question, or null for a review reminder. */
      question: text(),
      /** A copy of a generated question, so that it stays the same when the simulator changes. */
      made: json<unknown>({ upgrade: upgradeGeneratedQuestion }),
      /** The practice session of a personal question. */
      session: integer(),
      /** When the lease of the process that is working on this slot expires. */
      lease: integer().notNull(),
      tries: integer().notNull().default(0),
      message: text(),
      /** The reason why this slot will never be posted. */
      dropped: text(),
      /** Set when grading starts. No more answers are accepted, even by a process whose clock is behind. */
      sealed: flag(),
      /** When the last answer was added to the review log. */
      graded: integer(),
      /** When the explanation was shown. */
      shown: integer(),
      /** The ID of the message with the results. */
      result: text(),
      /** When the participants were sent their own results. */
      told: integer(),
    },
    (t) => [
      uniqueIndex('slots_day').on(t.schedule, t.day),
      index('slots_claimed').on(t.lease).where(sql`message is null and dropped is null`),
      index('slots_calling').on(t.calls).where(sql`calls is not null and message is not null`),
      index('slots_open').on(t.closes).where(sql`shown is null and message is not null`),
    ],
  );

  return { slots };
});

type SlotRow = RowOf<typeof dailyPostTables, 'slots'>;

const EMPTY_SLOT = { closes: null, calls: null, question: null, made: null, session: null };

export type DailyPostRepository = ReturnType<typeof createDailyPostRepository>;

export function createDailyPostRepository(database: Database) {
  const { schedules, uses } = scheduleTables(database);
  const { slots } = dailyPostTables(database);
  const dayParam = placeholderFor(slots.day);
  const nowParam = placeholderFor(slots.at, 'now');
  const isPosted = isNotNull(slots.message);

  const selectById = prepareQuery((db) => db.select().from(slots).where(equalsPlaceholder(slots.id)));
  const selectByDay = prepareQuery((db) =>
    db
      .select()
      .from(slots)
      .where(and(equalsPlaceholder(slots.schedule), equalsPlaceholder(slots.day))),
  );
  const selectPrevious = prepareQuery((db) =>
    db
      .select()
      .from(slots)
      .where(and(equalsPlaceholder(slots.schedule), lt(slots.day, dayParam), isPosted))
      .orderBy(desc(slots.day))
      .limit(1),
  );
  const selectClaimedDays = prepareQuery((db) =>
    db
      .select({ day: slots.day })
      .from(slots)
      .where(and(equalsPlaceholder(slots.schedule), gte(slots.day, dayParam))),
  );
  const insertSlot = prepareQuery((db) =>
    db
      .insert(slots)
      .values(
        placeholdersFor(
          slots,
          'schedule',
          'day',
          'at',
          'closes',
          'calls',
          'question',
          'made',
          'session',
          'lease',
        ),
      )
      .onConflictDoNothing()
      .returning(),
  );
  const countUse = prepareQuery((db) =>
    db
      .insert(uses)
      .values({ ...placeholdersFor(uses, 'schedule', 'question', 'last'), count: 1 })
      .onConflictDoUpdate({
        target: [uses.schedule, uses.question],
        set: { count: sql`${uses.count} + 1`, last: getUpsertIncomingValue(uses.last) },
      }),
  );
  const markPosted = prepareQuery((db) =>
    db
      .update(slots)
      .set({ message: placeholderFor(slots.message), lease: 0, tries: 0 })
      .where(equalsPlaceholder(slots.id)),
  );
  const takeLease = prepareQuery((db) =>
    db
      .update(slots)
      .set({ lease: placeholderFor(slots.lease, 'until'), tries: sql`tries + 1` })
      .where(and(equalsPlaceholder(slots.id), eq(slots.lease, placeholderFor(slots.lease))))
      .returning({ id: slots.id }),
  );

  const readSlots = async (query: (db: DatabaseConnection) => Promise<SlotRow[]>) =>
    (await database.read(query)).map(toSlot);

  async function update(id: number, changes: Partial<SlotRow>): Promise<void> {
    await database.write((db) => db.update(slots).set(changes).where(eq(slots.id, id)));
  }

  /** Returns a method that lists a platform's slots whose deadline has passed, most overdue first. */
  function createOverdueQuery(
    deadline: PgColumn,
    ...conditions: SQL[]
  ): (platform: Platform, now: number, limit: number) => Promise<readonly DailyPost[]> {
    // With a join, the planner would start from the platform's schedules and visit every slot they ever had.
    const platformOfSlot = sql`(select ${schedules.platform} from ${schedules} where ${schedules.id} = ${slots.schedule})`;
    const selectOverdue = prepareQuery((db) =>
      db
        .select()
        .from(slots)
        .where(
          and(lte(deadline, nowParam), ...conditions, eq(platformOfSlot, placeholderFor(schedules.platform))),
        )
        .orderBy(deadline, slots.id)
        .limit(sql.placeholder('limit')),
    );
    return (platform, now, limit) => readSlots((db) => selectOverdue(db, { platform, now, limit }));
  }

  return {
    /** Returns the unsent claims whose lease has expired. */
    listExpiredClaims: createOverdueQuery(slots.lease, isNull(slots.message), isNull(slots.dropped)),
    /** Returns the open posts whose closing reminder is due. */
    calling: createOverdueQuery(slots.calls, isPosted, gt(slots.closes, nowParam)),
    /** Returns the posts whose closing time has passed but whose solution has not been revealed. */
    closing: createOverdueQuery(slots.closes, isNull(slots.shown), isPosted, lte(slots.lease, nowParam)),
    /**
     * Claims posts and updates their schedules' due times in one transaction. Each schedule and local date can
     * be claimed only once, so the result contains only the new claims.
     */
    async claim(
      claims: readonly { readonly slot: NewDailyPost; readonly next: number | undefined }[],
    ): Promise<readonly DailyPost[]> {
      if (claims.length === 0) return [];
      return database.transaction(async (tx) => {
        await setScheduleDueTimes(
          tx,
          claims.map(({ slot, next }) => ({ id: slot.schedule, next })),
        );
        const inserted = await pipelineQueries(
          claims.map(async ({ slot }) => {
            const row = await fetchFirstRow(insertSlot(tx, { ...EMPTY_SLOT, ...slot }));
            if (row && slot.use !== undefined)
              await countUse(tx, { schedule: slot.schedule, question: slot.use, last: slot.day });
            return row;
          }),
        );
        return inserted.filter((row) => row !== undefined).map(toSlot);
      });
    },
    get: (id: number): Promise<DailyPost | undefined> =>
      fetchFirstRow(readSlots((db) => selectById(db, { id }))),
    findByDay: (schedule: number, day: string): Promise<DailyPost | undefined> =>
      fetchFirstRow(readSlots((db) => selectByDay(db, { schedule, day }))),
    /** Returns the claimed dates from `day` on. */
    async listClaimedDays(schedule: number, day: string): Promise<ReadonlySet<string>> {
      const rows = await database.read((db) => selectClaimedDays(db, { schedule, day }));
      return new Set(rows.map((row) => row.day));
    },
    /** Returns the last post that was sent before the given date. */
    findPrevious: (schedule: number, day: string): Promise<DailyPost | undefined> =>
      fetchFirstRow(readSlots((db) => selectPrevious(db, { schedule, day }))),
    /**
     * Takes over or extends a claim and counts an attempt. Returns false if another process got there first.
     */
    renewLease: ({ id, lease }: Pick<DailyPost, 'id' | 'lease'>, until: number): Promise<boolean> =>
      database.write((db) => hasRows(takeLease(db, { id, lease, until }))),
    /** Records the message ids of sent posts in one transaction. */
    async markPosted(posts: readonly { readonly id: number; readonly message: string }[]): Promise<void> {
      await database.transaction((tx) => pipelineQueries(posts.map((post) => markPosted(tx, post))));
    },
    drop: (id: number, dropped: string): Promise<void> => update(id, { dropped, lease: 0 }),
    /** Deletes an unsent claim so that its date can be claimed again. */
    async release(id: number): Promise<void> {
      await database.write((db) => db.delete(slots).where(and(eq(slots.id, id), isNull(slots.message))));
    },
    /** Claims the right to send the closing reminder. Returns false if another process already has. */
    claimReminder: (id: number): Promise<boolean> =>
      database.write((db) =>
        hasRows(
          db
            .update(slots)
            .set({ calls: null })
            .where(and(eq(slots.id, id), isNotNull(slots.calls)))
            .returning({ id: slots.id }),
        ),
      ),
    markAnnounced: (id: number, done: { readonly result: string } | { readonly told: number }) =>
      update(id, done),
    markGraded: (id: number, graded: number): Promise<void> => update(id, { graded }),
    markRevealed: (id: number, shown: number): Promise<void> =>
      update(id, { shown, calls: null, lease: 0, tries: 0 }),
  };
}

const toSlot = ({ sealed: _sealed, ...row }: SlotRow): DailyPost => omitNulls(row);
