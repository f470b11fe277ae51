/**
 * Maintains the rollups behind the leaderboards. `standings` orders the learners, and `pointHistograms` counts how many have
 * each number of points, so computing a rank never counts learners one by one. Callers hold the learner's lock.
 */

import { DAY_MS } from '@quorum/util';
import { and, eq, gt, isNull, lte, sql } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  buildBatchInsert,
  buildBatchTableSql,
  buildInBatchCondition,
  defineTables,
  getUpsertIncomingValue,
  inlineSqlNumber,
  pipelineQueries,
  prepareBatchQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import {
  getChannelLeaderboardScope,
  getLeaderboardPeriodKey,
  LEADERBOARD_PERIODS,
  type LeaderboardKey,
} from './leaderboard-keys.ts';
import { reviewTables } from './reviews.ts';

export const leaderboardTables = defineTables((schema) => {
  const { table, id, integer, text, primaryKey, index, uniqueIndex } = schema;

  /** Gives each combination of scope, period and topic an ID, which keeps the rows of `standings` small. */
  const leaderboards = table(
    'leaderboards',
    {
      id: id(),
      scope: text().notNull(),
      /** The period is written as `2026-11-22`, `2026-W47`, `2026-Q4` or `all`. */
      period: text().notNull(),
      /** An empty topic stands for all topics. */
      topic: text().notNull(),
    },
    (t) => [uniqueIndex('leaderboards_key').on(t.scope, t.period, t.topic)],
  );

  // A board is deleted only together with its rows. Postgres gets no foreign key, because it would lock the board for every new row.
  const boardReference = () => {
    const column = integer().notNull();
    return schema.dialect === 'sqlite'
      ? column.references(() => leaderboards.id, { onDelete: 'cascade' })
      : column;
  };

  /**
   * Each learner's points on each board. An answer counts for at least eight boards, so the key stores a learner's rows
   * next to each other, and fewer pages have to be synced. On SQLite, this table and `pointHistograms` are WITHOUT ROWID, which
   * was added to the migration by hand because drizzle cannot express it.
   */
  const standings = table(
    'standings',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      board: boardReference(),
      points: integer().notNull(),
    },
    (t) => [
      primaryKey(t.learner, t.board),
      index('standings_order').on(t.board, sql`points desc`, t.learner),
    ],
  );

  /** A histogram of each board's points, so that a rank is a sum over a few rows however many learners there are. */
  const pointHistograms = table(
    'point_histograms',
    {
      board: boardReference(),
      points: integer().notNull(),
      learners: integer().notNull(),
    },
    (t) => [primaryKey(t.board, t.points)],
  );

  return { leaderboards, standings, pointHistograms };
});

/** The properties of an answer that determine which boards it counts for. */
interface PointAwardSource {
  readonly scope: string;
  readonly channel?: string;
  readonly topic: string;
  readonly at: number;
}

interface PointAward extends PointAwardSource {
  readonly learner: number;
  /** Negative points take back an earlier award. */
  readonly points: number;
}

type BoardName = Required<LeaderboardKey>;

/** Maps the result of `toBoardKey` to the board's ID. */
type BoardIds = ReadonlyMap<string, number>;

type StandingRow = RowOf<typeof leaderboardTables, 'standings'>;

type TallyRow = RowOf<typeof leaderboardTables, 'pointHistograms'>;

const toBoardKey = ({ scope, period, topic }: BoardName) => `${period} ${topic} ${scope}`;

/** An answer counts for four periods, both for its topic and overall, in its workspace and in its channel. */
function listBoards({ scope: workspace, channel, topic, at }: PointAwardSource): BoardName[] {
  const boards: BoardName[] = [];
  for (const period of LEADERBOARD_PERIODS.map((kind) => getLeaderboardPeriodKey(kind, at)))
    for (const scope of channel ? [workspace, getChannelLeaderboardScope(workspace, channel)] : [workspace])
      boards.push({ scope, period, topic: '' }, { scope, period, topic });
  return boards;
}

const deduplicate = (boards: readonly BoardName[]) => [
  ...new Map(boards.map((board) => [toBoardKey(board), board])).values(),
];

const selectBoardIds = prepareBatchQuery((db) => {
  const { scope, period, topic } = leaderboardTables(db).leaderboards;
  const id = sql`(select id from leaderboards where scope = batch.scope and period = batch.period and topic = batch.topic)`;
  return db
    .select({
      index: sql`batch.ordinal`.mapWith(Number),
      id: id.mapWith((value): number | null => Number(value)),
    })
    .from(buildBatchTableSql(db, { ordinal: leaderboardTables(db).leaderboards.id, scope, period, topic }));
});

const insertBoards = prepareBatchQuery((db) =>
  buildBatchInsert(db, leaderboardTables(db).leaderboards).onConflictDoNothing(),
);

async function lookUpBoards(tx: Transaction, boards: readonly BoardName[]): Promise<BoardIds> {
  const ids = new Map<string, number>();
  for (const { index, id } of await selectBoardIds(
    tx,
    boards.map((board, ordinal) => ({ ...board, ordinal })),
  )) {
    const board = boards[index];
    if (board && id !== null) ids.set(toBoardKey(board), id);
  }
  return ids;
}

/** Looks up the boards that already exist. This can run before the points are known, which saves a round trip. */
export const findLeaderboardIds = (
  tx: Transaction,
  sources: readonly PointAwardSource[],
): Promise<BoardIds> => lookUpBoards(tx, deduplicate(sources.flatMap(listBoards)));

/**
 * Adds points to every board they count for, and creates the boards that are missing. Call it once per transaction and
 * as late as possible, because it locks rows in `pointHistograms` that other learners need too.
 */
export async function addPointsToLeaderboards(
  tx: Transaction,
  awards: readonly PointAward[],
  knownIds?: BoardIds,
): Promise<void> {
  const existingIds = knownIds ?? (await findLeaderboardIds(tx, awards));
  const shares = awards.flatMap((award) =>
    listBoards(award).map((board) => ({ award, board, key: toBoardKey(board) })),
  );
  // Every transaction inserts boards in the same order, which prevents deadlocks.
  const missing = shares.filter(({ key }) => !existingIds.has(key)).sort((a, b) => (a.key < b.key ? -1 : 1));
  const newBoards = deduplicate(missing.map(({ board }) => board));
  const [, newIds] = await pipelineQueries([insertBoards(tx, newBoards), lookUpBoards(tx, newBoards)]);
  await applyPointChanges(
    tx,
    shares.map(({ award: { learner, points }, key }) => {
      const board = existingIds.get(key) ?? newIds.get(key);
      if (board === undefined) throw new Error('a leaderboard was not created');
      return { learner, board, points };
    }),
  );
}

export async function removeFromLeaderboards(tx: Transaction, learner: number): Promise<void> {
  const { standings } = leaderboardTables(tx);
  const rows = await tx.select().from(standings).where(eq(standings.learner, learner));
  await applyPointChanges(
    tx,
    rows.map((row) => ({ ...row, points: -row.points })),
  );
}

/** Puts a learner back on every leaderboard, with the points in the review log. */
export async function restoreToLeaderboards(tx: Transaction, learnerId: number): Promise<void> {
  const { reviews } = reviewTables(tx);
  const { learner, scope, channel, topic, at, points } = reviews;
  const dailyTotals = await tx
    .select({
      learner,
      scope,
      channel,
      topic,
      at: sql`min(${at})`.mapWith(Number),
      points: sql`sum(${points})`.mapWith(Number),
    })
    .from(reviews)
    .where(and(eq(learner, learnerId), isNull(reviews.undoneAt), gt(points, 0)))
    .groupBy(learner, scope, channel, topic, sql`${at} / ${inlineSqlNumber(DAY_MS)}`);
  await addPointsToLeaderboards(tx, dailyTotals);
}

const addToStandings = prepareBatchQuery((db) => {
  const { standings } = leaderboardTables(db);
  return buildBatchInsert(db, standings)
    .onConflictDoUpdate({
      target: [standings.learner, standings.board],
      set: { points: sql`${standings.points} + ${getUpsertIncomingValue(standings.points)}` },
    })
    .returning();
});

const deleteStandings = prepareBatchQuery((db) => {
  const { standings } = leaderboardTables(db);
  return db
    .delete(standings)
    .where(buildInBatchCondition(db, { learner: standings.learner, board: standings.board }));
});

const addToTallies = prepareBatchQuery((db) => {
  const { pointHistograms } = leaderboardTables(db);
  return buildBatchInsert(db, pointHistograms).onConflictDoUpdate({
    target: [pointHistograms.board, pointHistograms.points],
    set: { learners: sql`${pointHistograms.learners} + ${getUpsertIncomingValue(pointHistograms.learners)}` },
  });
});

const deleteEmptyTallies = prepareBatchQuery((db) => {
  const { pointHistograms } = leaderboardTables(db);
  return db
    .delete(pointHistograms)
    .where(
      and(
        buildInBatchCondition(db, { board: pointHistograms.board, points: pointHistograms.points }),
        lte(pointHistograms.learners, 0),
      ),
    );
});

/** Adds each change to its standing, and moves the learner from the tally of the old total to that of the new one. */
async function applyPointChanges(tx: Transaction, changes: readonly StandingRow[]): Promise<void> {
  const netChanges = new Map<string, StandingRow>();
  const getNetChange = (learner: number, board: number) => netChanges.get(`${learner} ${board}`)?.points ?? 0;
  for (const { learner, board, points } of changes)
    netChanges.set(`${learner} ${board}`, { learner, board, points: points + getNetChange(learner, board) });
  const updated = await addToStandings(tx, [...netChanges.values()]);

  const tallyChanges = new Map<string, TallyRow>();
  const adjustTally = (board: number, points: number, delta: number) => {
    const key = `${board} ${points}`;
    if (points > 0)
      tallyChanges.set(key, { board, points, learners: delta + (tallyChanges.get(key)?.learners ?? 0) });
  };
  for (const { learner, board, points } of updated) {
    adjustTally(board, points - getNetChange(learner, board), -1);
    adjustTally(board, points, 1);
  }
  // Every transaction locks tallies in the same order, which prevents deadlocks.
  const sortedChanges = [...tallyChanges.values()]
    .filter(({ learners }) => learners !== 0)
    .sort((a, b) => a.board - b.board || a.points - b.points);
  await pipelineQueries([
    deleteStandings(
      tx,
      updated.filter(({ points }) => points <= 0),
    ),
    addToTallies(tx, sortedChanges),
    deleteEmptyTallies(
      tx,
      sortedChanges.filter(({ learners }) => learners < 0),
    ),
  ]);
}
