/** Reads and enforces the daily caps in the review log. A row holds its capped points, so a rebuild never applies them. */

import { DAY_MS } from '@quorum/util';
import { and, eq, gt, inArray, isNull, sql } from 'drizzle-orm';
import { groupBy, sumBy } from 'es-toolkit';
import { inlineSqlNumber, type Transaction } from '../../../infra/db/sql/index.ts';
import { capPoints, DAILY_CAPS, type DailyPoints, QUIZ_MODES } from '../points.ts';
import { type ReviewRow, reviewTables } from './reviews.ts';

/** Selects the `DailyPoints` for the learner, scope and time of a row of the table `batch`. */
export function selectDailyPoints() {
  const day = inlineSqlNumber(DAY_MS);
  const quizModes = sql.raw(QUIZ_MODES.map((mode) => `'${mode}'`).join());
  return sql`(select coalesce(sum(points), 0) || ' ' || coalesce(sum(points) filter (where mode in (${quizModes})), 0)
    from reviews where learner = batch.learner and scope = batch.scope and "undoneAt" is null
      and at >= batch.at - batch.at % ${day} and at < batch.at - batch.at % ${day} + ${day})`.mapWith(
    (text: string): DailyPoints => {
      const [total = 0, quiz = 0] = text.split(' ').map(Number);
      return { total, quiz };
    },
  );
}

const sumPoints = (rows: readonly Pick<ReviewRow, 'mode' | 'points'>[]): DailyPoints => ({
  total: sumBy(rows, ({ points }) => points),
  quiz: sumBy(rows, ({ mode, points }) => (QUIZ_MODES.includes(mode) ? points : 0)),
});

async function groupAwardsByDay(tx: Transaction, learners: readonly number[]) {
  const { reviews } = reviewTables(tx);
  const { id, learner, scope, at, mode, points } = reviews;
  const rows = await tx
    .select({ id, learner, scope, at, mode, points })
    .from(reviews)
    .where(and(inArray(learner, [...learners]), gt(points, 0), isNull(reviews.undoneAt)))
    .orderBy(at, id);
  return groupBy(rows, (row): string => `${row.scope} ${Math.floor(row.at / DAY_MS)}`);
}

/**
 * Runs `mergeLogs`, and then takes back what the learners together earned above a day's caps. A day from before there
 * were caps keeps as much as either of them had. The caller rebuilds the rollups.
 */
export async function mergeWithinDailyCaps(
  tx: Transaction,
  learners: readonly number[],
  mergeLogs: () => Promise<void>,
): Promise<void> {
  const { reviews } = reviewTables(tx);
  const before = await groupAwardsByDay(tx, learners);
  await mergeLogs();
  for (const [day, rows] of Object.entries(await groupAwardsByDay(tx, learners))) {
    const shares = Object.values(groupBy(before[day] ?? [], ({ learner }) => learner)).map(sumPoints);
    if (shares.length < 2) continue;
    const getCap = (kind: keyof DailyPoints) =>
      Math.max(DAILY_CAPS[kind], ...shares.map((share) => share[kind]));
    const caps = { total: getCap('total'), quiz: getCap('quiz') };
    const kept: typeof rows = [];
    for (const row of rows) {
      const points = capPoints(row.points, row.mode, sumPoints(kept), caps);
      if (points < row.points) await tx.update(reviews).set({ points }).where(eq(reviews.id, row.id));
      kept.push({ ...row, points });
    }
  }
}
