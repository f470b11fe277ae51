/** Storage for each workspace's season, which is read together with the schedule that posts it. */

import { and, desc, eq, getTableColumns, isNull, sql } from 'drizzle-orm';
import { sortBy } from 'es-toolkit';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import { parseWorkspaceScope } from '../../../infra/db/scope.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  hasRows,
  omitNulls,
  placeholdersFor,
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import {
  advanceSeason,
  endSeason,
  NO_PLAN,
  type Season,
  type SeasonPlan,
  type SeasonPost,
  type SeasonSpan,
} from '../rules/position.ts';
import { scheduleTables } from './schedule-tables.ts';

/** What a workspace's weeks and points depend on. */
export interface Group {
  /** An IANA time zone name. */
  readonly timezone: string;
  readonly season?: Season;
}

export const seasonTables = defineTables(({ table, integer, text, json, index }) => ({
  /** The primary key gives a workspace one season. `Season` describes the columns. */
  seasons: table(
    'seasons',
    {
      scope: text().primaryKey(),
      schedule: integer().notNull(),
      startedAt: integer(),
      pastSpans: json<readonly SeasonSpan[]>(),
      unitId: text().notNull(),
      finishedUnitIds: json<readonly string[]>().notNull(),
      nextSlot: integer().notNull(),
      postCount: integer().notNull(),
      unitOpenedAt: integer(),
      unitEndsOn: text(),
      lastPostedOn: text(),
      plan: json<SeasonPlan>(),
    },
    (t) => [index('seasons_schedule').on(t.schedule)],
  ),
}));

/** Selects schedules with their seasons, whose columns are null for a schedule that has none. */
function selectSchedules(db: DatabaseConnection) {
  const { seasons } = seasonTables(db);
  const { schedules } = scheduleTables(db);
  return db
    .select({
      ...getTableColumns(seasons),
      timezone: schedules.timezone,
      channelRef: schedules.channelRef,
      weekdays: schedules.weekdays,
      holidays: schedules.holidays,
      pausedUntil: schedules.pausedUntil,
      content: schedules.content,
      nextDueAt: schedules.nextDueAt,
      autoPausedAt: schedules.autoPausedAt,
      choice: schedules.seasonChoice,
    })
    .from(schedules)
    .leftJoin(seasons, eq(seasons.schedule, schedules.id));
}

type SeasonRow = Awaited<ReturnType<typeof selectSchedules>>[number];

function toSeason({ content, nextDueAt, autoPausedAt, pastSpans, plan, ...row }: SeasonRow): Season {
  const isStopped = content !== 'season' || (nextDueAt ?? autoPausedAt) === null;
  const isAutoPaused = !isStopped && autoPausedAt !== null;
  return {
    ...omitNulls(row),
    pastSpans: pastSpans ?? [],
    plan: plan ?? NO_PLAN,
    isStopped,
    isAutoPaused,
  } as Season;
}

const selectBySchedule = prepareQuery((db) =>
  selectSchedules(db).where(equalsPlaceholder(seasonTables(db).seasons.schedule)),
);

const updatePosition = prepareQuery((db) => {
  const { seasons } = seasonTables(db);
  const dates = placeholdersFor(
    seasons,
    'startedAt',
    'pastSpans',
    'unitOpenedAt',
    'unitEndsOn',
    'lastPostedOn',
  );
  return db
    .update(seasons)
    .set({ ...dates, ...placeholdersFor(seasons, 'unitId', 'finishedUnitIds', 'nextSlot', 'postCount') })
    .where(equalsPlaceholder(seasons.schedule));
});

/** Saves where a season stands, and clears a choice that no longer applies. */
async function savePosition(tx: Transaction, row: SeasonRow, season: Season): Promise<void> {
  await updatePosition(tx, { ...row, ...season });
  const { schedules } = scheduleTables(tx);
  if (row.choice && !season.choice)
    await tx.update(schedules).set({ seasonChoice: null }).where(eq(schedules.id, season.schedule));
}

/**
 * Moves a season past a post, in the transaction that records its delivery. It ignores a post that has been counted or
 * overtaken, and one from a schedule that the season has left.
 */
export async function recordSeasonPost(
  tx: Transaction,
  post: { readonly schedule: number; readonly day: string; readonly at: number; readonly season: SeasonPost },
): Promise<void> {
  const row = await fetchFirstRow(selectBySchedule(tx, post));
  if (row && post.day > (row.lastPostedOn ?? ''))
    await savePosition(tx, row, advanceSeason(toSeason(row), post));
}

const selectGroupSchedule = prepareQuery((db) => {
  const { id, platform, workspaceId, kind, nextDueAt } = scheduleTables(db).schedules;
  return selectSchedules(db)
    .where(and(equalsPlaceholder(platform), equalsPlaceholder(workspaceId), eq(kind, 'channel')))
    .orderBy(isNull(seasonTables(db).seasons.scope), isNull(nextDueAt), id)
    .limit(1);
});

/** The time zone is the season's, or else the oldest channel schedule's, with running ones first, or else UTC. */
export async function selectGroup(db: DatabaseConnection, scope: string): Promise<Group> {
  const row = await fetchFirstRow(selectGroupSchedule(db, parseWorkspaceScope(scope)));
  return { timezone: row?.timezone ?? 'UTC', ...(row?.scope && { season: toSeason(row) }) };
}

export type SeasonRepository = ReturnType<typeof createSeasonRepository>;

export function createSeasonRepository(database: Database) {
  const { seasons } = seasonTables(database);
  const { nicknames } = learnerTables(database);

  // Every request leaves a nickname in its workspace.
  const selectByLearner = prepareQuery((db) =>
    selectSchedules(db)
      .innerJoin(nicknames, eq(nicknames.scope, seasons.scope))
      .where(equalsPlaceholder(nicknames.learner))
      .orderBy(sql`${seasons.startedAt} desc nulls first`, desc(seasons.schedule)),
  );

  return {
    getGroup: (scope: string): Promise<Group> => database.read((db) => selectGroup(db, scope)),
    /** Returns the season that a schedule holds, even if the schedule now posts something else. */
    async findBySchedule(schedule: number): Promise<Season | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectBySchedule(db, { schedule })));
      return row && toSeason(row);
    },
    /** Lists the seasons of the workspaces in which the learner has used Quorum: those that post first, then the newest. */
    async listByLearner(learner: number): Promise<readonly Season[]> {
      const rows = await database.read((db) => selectByLearner(db, { learner }));
      return sortBy(rows.map(toSeason), ['isStopped', 'isAutoPaused']);
    },
    /** Gives a workspace a season that has yet to post, unless it has one. */
    async create(scope: string, schedule: number, unitId: string): Promise<void> {
      const season = { scope, schedule, unitId, finishedUnitIds: [], nextSlot: 0, postCount: 0 };
      await database.write((db) => db.insert(seasons).values(season).onConflictDoNothing());
    },
    async savePlan({ scope }: Season, plan: SeasonPlan): Promise<void> {
      await database.write((db) => db.update(seasons).set({ plan }).where(eq(seasons.scope, scope)));
    },
    /** Ends a schedule's season at a time in epoch milliseconds. Returns its span, unless it never posted. */
    end: (schedule: number, at: number): Promise<SeasonSpan | undefined> =>
      database.transaction(async (tx) => {
        const row = await fetchFirstRow(selectBySchedule(tx, { schedule }));
        if (!row) return undefined;
        const ended = endSeason(toSeason(row), at);
        await savePosition(tx, row, ended);
        await tx.update(seasons).set({ plan: ended.plan }).where(eq(seasons.schedule, schedule));
        return row.startedAt === null ? undefined : ended.pastSpans.at(-1);
      }),
    /** Gives a season to another schedule. Returns false if it has moved since it was read. */
    move: ({ scope, schedule: from }: Season, schedule: number): Promise<boolean> =>
      database.write((db) =>
        hasRows(
          db
            .update(seasons)
            .set({ schedule })
            .where(and(eq(seasons.scope, scope), eq(seasons.schedule, from)))
            .returning({ scope: seasons.scope }),
        ),
      ),
  };
}
