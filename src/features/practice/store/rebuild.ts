/** Recomputes daily activity and all leaderboards from the review log. */

import { DAY_MS } from '@quorum/util';
import { count, sql } from 'drizzle-orm';
import { buildBatchTableSql, fetchFirstRowOrThrow, type Transaction } from '../../../infra/db/sql/index.ts';
import { rebuildDailyActivity } from './activity.ts';
import { getLeaderboardPeriodKey, LEADERBOARD_PERIODS } from './leaderboard-keys.ts';
import { reviewTables } from './reviews.ts';
import { leaderboardTables } from './standings.ts';

/** Sums each learner's points on each board. It needs the temporary table that `createBoardLookup` fills. */
const SELECT_TOTALS = `select r.learner, b.board, sum(r.points) as points
  from reviews r join learners l on l.id = r.learner
  join board_lookup b on b.scope = r.scope and b.channel = r.channel and b.topic = r.topic and b.day = r.at / ${DAY_MS}
  where r."undoneAt" is null and r.points > 0 and l.hidden = 0 group by 1, 2`;

async function executeAll(tx: Transaction, statements: readonly string[]): Promise<void> {
  for (const statement of statements) await tx.execute(sql.raw(statement));
}

/** @returns The number of rows in the review log and in the rebuilt standings. */
export async function rebuildActivityAndLeaderboards(
  tx: Transaction,
): Promise<{ answers: number; standings: number }> {
  // Every transaction that changes a rollup locks a learner first, so this blocks all of them.
  if (tx.dialect === 'postgres') await tx.execute(sql`lock table learners in exclusive mode`);
  await rebuildDailyActivity(tx);
  await createBoardLookup(tx);
  await (tx.dialect === 'sqlite' ? rewriteStandings(tx) : repairStandings(tx));
  await executeAll(tx, [
    'drop table board_lookup',
    'delete from point_histograms',
    `insert into point_histograms (board, points, learners)
      select board, points, count(*) from standings group by 1, 2 order by 1, 2`,
  ]);
  const answers = await fetchFirstRowOrThrow(tx.select({ total: count() }).from(reviewTables(tx).reviews));
  const standings = await fetchFirstRowOrThrow(
    tx.select({ total: count() }).from(leaderboardTables(tx).standings),
  );
  return { answers: answers.total, standings: standings.total };
}

/** On SQLite it is fastest to write all rows in key order and to build the secondary index afterward. */
async function rewriteStandings(tx: Transaction): Promise<void> {
  const { createIndex } = await fetchFirstRowOrThrow(
    tx.execute<{ createIndex: string }>(
      sql`select sql as "createIndex" from sqlite_master where name = 'standings_order'`,
    ),
  );
  await executeAll(tx, [
    'drop index standings_order',
    'delete from standings',
    `insert into standings (learner, board, points) ${SELECT_TOTALS}`,
    createIndex,
  ]);
}

/** On Postgres, writing a row costs many times more than comparing it, so only the rows that differ are written. */
async function repairStandings(tx: Transaction): Promise<void> {
  await executeAll(tx, [
    'analyze board_lookup',
    `with incorrect as (
        select learner, board, expected.points
        from (${SELECT_TOTALS}) expected full join standings stored using (learner, board)
        where expected.points is distinct from stored.points),
      unearned as (
        delete from standings where (learner, board) in (select learner, board from incorrect where points is null))
      insert into standings (learner, board, points) select * from incorrect where points is not null order by 1, 2
      on conflict (learner, board) do update set points = excluded.points`,
  ]);
}

/**
 * The boards that a review counts for depend only on its scope, channel, topic and UTC day. This fills the temporary
 * table `board_lookup` with the board IDs for each such combination, and creates any boards that are missing.
 */
async function createBoardLookup(tx: Transaction): Promise<void> {
  await executeAll(tx, [
    'create temp table periods (day bigint, period text, primary key (day, period))',
    `create temp table sources as
      select distinct scope, channel, topic, at / ${DAY_MS} as day from reviews where "undoneAt" is null and points > 0`,
  ]);
  const days = await tx.selectDistinct({ day: sql`day`.mapWith(Number) }).from(sql`sources`);
  const periodRows = days.flatMap(({ day }) =>
    LEADERBOARD_PERIODS.map((period) => ({ day, period: getLeaderboardPeriodKey(period, day * DAY_MS) })),
  );
  const periodColumns = {
    day: reviewTables(tx).reviews.at,
    period: leaderboardTables(tx).leaderboards.period,
  };
  await tx.execute(
    sql`insert into periods select * from ${buildBatchTableSql(tx, periodColumns, periodRows)}`,
  );
  await executeAll(tx, [
    `create temp table board_keys as
      select s.*, period as board_period,
        case by_topic.column1 when 1 then topic else '' end as board_topic,
        case by_channel.column1 when 1 then scope || '/' || channel else scope end as board_scope
      from sources s join periods using (day), (values (0), (1)) by_topic, (values (0), (1)) by_channel
      where by_channel.column1 = 0 or channel <> ''`,
    `insert into leaderboards (scope, period, topic)
      select distinct board_scope, board_period, board_topic from board_keys where true on conflict do nothing`,
    `create temp table board_lookup as select k.scope, k.channel, k.topic, k.day, b.id as board
      from board_keys k join leaderboards b on b.scope = board_scope and b.period = board_period and b.topic = board_topic`,
    'create index board_lookup_key on board_lookup (scope, channel, topic, day, board)',
    'drop table sources',
    'drop table periods',
    'drop table board_keys',
  ]);
}
