import { and, eq, gt, inArray, isNotNull, isNull, sql } from 'drizzle-orm';
import type { Transaction } from '../../../infra/db/sql/index.ts';
import { selectGroup } from '../../season/store/seasons.ts';
import { getRoom, type PointRule } from '../rules/points.ts';
import { reviewTables } from './review-tables.ts';

/**
 * Runs `mergeLogs`, and then takes back what the learners together earned above the limits. Points from version 3.0
 * or earlier have no rule, so they stay. The caller rebuilds the daily activity.
 */
export async function mergeWithinLimits(
  tx: Transaction,
  learners: readonly number[],
  mergeLogs: () => Promise<void>,
): Promise<void> {
  const { reviews } = reviewTables(tx);
  const listCredits = () =>
    tx
      .select({
        id: reviews.id,
        learner: reviews.learner,
        scope: reviews.scope,
        points: reviews.points,
        // Neither of these is null in a row that has a rule.
        pointRule: sql<PointRule>`${reviews.pointRule}`,
        creditedAt: sql`${reviews.creditedAt}`.mapWith(Number),
      })
      .from(reviews)
      .where(
        and(inArray(reviews.learner, [...learners]), isNotNull(reviews.pointRule), isNull(reviews.undoneAt)),
      )
      .orderBy(reviews.at, reviews.id);
  const owners = new Map((await listCredits()).map(({ id, learner }) => [id, learner]));
  await mergeLogs();
  for (const [scope, rows] of Map.groupBy(await listCredits(), (row) => row.scope)) {
    if (new Set(rows.map(({ id }) => owners.get(id))).size < 2) continue;
    const { timezone } = await selectGroup(tx, scope);
    const kept: typeof rows = [];
    for (const row of rows) {
      // In data from 6.0, one account can have two paid posts on a season's first day, and keeps both.
      const earlier =
        row.pointRule === 'post' ? kept.filter(({ id }) => owners.get(id) !== owners.get(row.id)) : kept;
      const points = Math.min(row.points, getRoom(row.pointRule, row.creditedAt, timezone, earlier));
      if (points < row.points) await reducePoints(tx, row.id, points);
      if (points > 0) kept.push({ ...row, points });
    }
  }
}

/** Lowers the points of a row in the answer log. With none left, it is on no board and counts toward no limit. */
export async function reducePoints(tx: Transaction, id: number, points: number): Promise<void> {
  const { reviews } = reviewTables(tx);
  await tx
    .update(reviews)
    .set(points > 0 ? { points } : { points, pointRule: null, creditedAt: null })
    .where(and(eq(reviews.id, id), gt(reviews.points, points)));
}
