/** Carries erasures from a database that a restore replaces into the restored one. */
import { eq } from 'drizzle-orm';
import { toWebAccount } from '../../../chat/guest-sessions.ts';
import { hashIdentity, type PlatformIdentity, toPlatformIdentity } from '../../../infra/db/index.ts';
import { deliveryTables } from '../../../infra/db/repositories/deliveries.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import { webChatTables } from '../../../infra/db/repositories/web-chat/tables.ts';
import type { Database } from '../../../infra/db/sql/index.ts';
import { type ErasureRecord, erasureTables } from './erasures.ts';
import { type ErasureStore, eraseLearnerData } from './privacy.ts';

/**
 * Erases whoever was erased after the backup, and stores the records for the next restore. A record that the backup already
 * has is skipped, and so is a learner who is newer than the record, because both mean that the member came back.
 *
 * @returns The number of learners that were erased.
 */
export async function applyErasures(
  database: Database,
  store: ErasureStore,
  records: readonly ErasureRecord[],
): Promise<number> {
  const { erasures } = erasureTables(database);
  const { learners, identities } = learnerTables(database);
  const { inbox } = deliveryTables(database);
  const { webMembers } = webChatTables(database);
  const toTimes = (rows: readonly ErasureRecord[]) => new Map(rows.map((row) => [row.identityHash, row.at]));
  const known = toTimes(await database.read((db) => db.select().from(erasures)));
  const missed = records.filter(({ identityHash, at }) => at > (known.get(identityHash) ?? -1));
  const erasureTimes = toTimes(missed);

  const accounts = await database.read((db) =>
    db
      .select({ identity: identities, createdAt: learners.createdAt })
      .from(identities)
      .innerJoin(learners, eq(learners.id, identities.learner)),
  );
  const erased = new Map<number, number>();
  for (const { identity, createdAt } of accounts) {
    const at = erasureTimes.get(hashIdentity(identity));
    if (at !== undefined && createdAt <= at) erased.set(identity.learner, at);
  }
  for (const [id, at] of erased) await eraseLearnerData(store, id, at);

  // Someone who had only just arrived has a name in the web chat or a request in the inbox, but no learner yet.
  const learnerHashes = new Set(accounts.map(({ identity }) => hashIdentity(identity)));
  const isErasedNewcomer = (identity: PlatformIdentity) =>
    erasureTimes.has(hashIdentity(identity)) && !learnerHashes.has(hashIdentity(identity));
  for (const member of await database.read((db) => db.select().from(webMembers))) {
    if (isErasedNewcomer(toPlatformIdentity(toWebAccount(member.id))))
      await store.webChat.deleteUserData(member.id);
  }
  await database.transaction(
    async (tx) => {
      for (const request of await tx.select().from(inbox))
        if (isErasedNewcomer(request)) await tx.delete(inbox).where(eq(inbox.key, request.key));
      // The times must be exactly the original ones, or a later backup would seem to lack these records.
      for (const record of missed)
        await tx
          .insert(erasures)
          .values(record)
          .onConflictDoUpdate({ target: erasures.identityHash, set: record });
      if (missed.length > 0) tx.purgeDeletedRows('account');
    },
    { isLongRunning: true },
  );
  return erased.size;
}
