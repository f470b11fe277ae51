/** Keeps the exam's waiting period for the accounts of a learner who has been erased. */

import { eq, inArray } from 'drizzle-orm';
import { hashIdentity } from '../../../infra/db/index.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import type { DatabaseConnection, Transaction } from '../../../infra/db/sql/index.ts';
import { getWaitingPeriodEnd } from '../rules/eligibility.ts';
import { examTables } from './exam-tables.ts';

async function hashAccounts(db: DatabaseConnection, learner: number): Promise<string[]> {
  const { identities } = learnerTables(db);
  const rows = await db.select().from(identities).where(eq(identities.learner, learner));
  return rows.map(hashIdentity);
}

/** Selects the holds on any of the learner's accounts. */
export async function selectExamHolds(db: DatabaseConnection, learner: number) {
  const { examHolds } = examTables(db);
  return db
    .select()
    .from(examHolds)
    .where(inArray(examHolds.accountHash, await hashAccounts(db, learner)))
    .orderBy(examHolds.accountHash);
}

/**
 * Keeps a waiting period running after `/privacy erase`, which would otherwise allow unlimited retakes. Only a
 * hash of each account's id and the end of the period are kept, and only until then.
 *
 * Call this before deleting the learner. A period that has already ended is removed by the next tick.
 */
export async function holdExamWaitingPeriod(tx: Transaction, learner: number): Promise<void> {
  const { examAttempts, examHolds } = examTables(tx);
  const until = Math.max(
    getWaitingPeriodEnd(await tx.select().from(examAttempts).where(eq(examAttempts.learner, learner))),
    ...(await selectExamHolds(tx, learner)).map((hold) => hold.until),
  );
  if (until === 0) return;
  for (const accountHash of await hashAccounts(tx, learner))
    await tx
      .insert(examHolds)
      .values({ accountHash, until })
      .onConflictDoUpdate({ target: examHolds.accountHash, set: { until } });
}
