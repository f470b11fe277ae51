import { eq, sql } from 'drizzle-orm';
import type { ChatUser } from '../../../chat/index.ts';
import { hashIdentity, toPlatformIdentity } from '../../../infra/db/index.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  hasRows,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';

export const erasureTables = defineTables(({ table, integer, text }) => ({
  /** The latest erasure of each platform account. A restore applies these to a backup that predates them. */
  erasures: table('erasures', {
    /** See `hashIdentity`. */
    identityHash: text().primaryKey(),
    at: integer().notNull(),
  }),
}));

export type ErasureRecord = RowOf<typeof erasureTables, 'erasures'>;

/**
 * Records the erasure of each of a learner's accounts. Call it before deleting the learner. Whatever the clock says, a
 * record is dated no earlier than the learner's creation and after the account's previous erasure, because a restore
 * relies on that order.
 */
export async function recordErasure(tx: Transaction, learner: number, now: number): Promise<void> {
  const { learners, identities } = learnerTables(tx);
  const { erasures } = erasureTables(tx);
  const rows = await tx
    .select({ identity: identities, createdAt: learners.createdAt })
    .from(identities)
    .innerJoin(learners, eq(learners.id, identities.learner))
    .where(eq(learners.id, learner));
  for (const { identity, createdAt } of rows)
    await tx
      .insert(erasures)
      .values({ identityHash: hashIdentity(identity), at: Math.max(now, createdAt) })
      .onConflictDoUpdate({
        target: erasures.identityHash,
        set: { at: sql`case when excluded.at > erasures.at then excluded.at else erasures.at + 1 end` },
      });
}

export function createErasureRepository(database: Database) {
  const { erasures } = erasureTables(database);
  return {
    /** Returns whether the account has ever been erased. Its user may have come back since, as a new learner. */
    has: (user: Pick<ChatUser, 'platform' | 'workspaceId' | 'id'>): Promise<boolean> =>
      database.read((db) =>
        hasRows(
          db
            .select()
            .from(erasures)
            .where(eq(erasures.identityHash, hashIdentity(toPlatformIdentity(user)))),
        ),
      ),
  };
}
