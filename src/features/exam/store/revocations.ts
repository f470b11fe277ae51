/** Carries revocations from a database that a restore replaces into the restored one. */
import { and, eq, isNotNull, sql } from 'drizzle-orm';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  type DatabaseConnection,
  fetchFirstRow,
  hasRows,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { certificateTables } from './certificates.ts';

export type Revocation = Awaited<ReturnType<typeof selectRevocations>>[number];

/**
 * Selects each revoked certificate, once for every account of its holder, because a learner's ID may differ between the two
 * databases. It names only columns that every supported version has.
 */
export async function selectRevocations(db: DatabaseConnection) {
  const { certificates, certificateHolders: holders } = certificateTables(db);
  const { serial, code, scope, at, revokedAt } = certificates;
  const { identities } = learnerTables(db);
  const { platform, userIdScope, userId } = identities;
  return db
    .select({
      certificate: { serial, code, scope, at, revokedAt },
      isRevokedByHolder: holders.isRevokedByHolder,
      account: { platform, userIdScope, userId },
    })
    .from(certificates)
    .leftJoin(holders, eq(holders.code, code))
    .leftJoin(identities, eq(identities.learner, holders.learner))
    .where(isNotNull(revokedAt))
    .orderBy(serial, platform, userIdScope, userId);
}

/** Revokes the certificates as of their original dates, without telling the holders again. Returns how many weren't revoked yet. */
export async function applyRevocations(tx: Transaction, revocations: readonly Revocation[]): Promise<number> {
  const { certificates, certificateHolders: holders } = certificateTables(tx);
  const appliedCodes = new Set<string>();
  for (const revocation of revocations) {
    const { code, revokedAt } = revocation.certificate;
    const hasCode = eq(certificates.code, code);
    const existing = await fetchFirstRow(tx.select().from(certificates).where(hasCode));
    if (!existing) await insertCertificate(tx, revocation.certificate);
    else if (existing.revokedAt === null) {
      await tx.update(certificates).set({ revokedAt }).where(hasCode);
      // If the holder's row is gone, so is the record of who revoked it, and the stricter rule applies.
      const isRevokedByHolder = revocation.isRevokedByHolder ?? false;
      await tx.update(holders).set({ isRevokedByHolder }).where(eq(holders.code, code));
    }
    if (!existing || existing.revokedAt === null) appliedCodes.add(code);
    await insertMissingHolder(tx, revocation);
  }
  return appliedCodes.size;
}

/** A certificate from after the backup keeps its serial number, which is its place in the status list, unless another has it. */
async function insertCertificate(tx: Transaction, certificate: Revocation['certificate']): Promise<void> {
  const { certificates } = certificateTables(tx);
  if (!(await hasRows(tx.insert(certificates).values(certificate).onConflictDoNothing().returning())))
    await tx.insert(certificates).values({ ...certificate, serial: undefined });
  // Postgres would otherwise give the number to a new certificate.
  else if (tx.dialect === 'postgres')
    await tx.execute(
      sql`select setval(pg_get_serial_sequence('certificates', 'serial'), max(serial)) from certificates`,
    );
}

/** An administrator's revocation also cancels the holder's pass, which may be in the backup although the certificate isn't. */
async function insertMissingHolder(
  tx: Transaction,
  { certificate: { code }, account, isRevokedByHolder }: Revocation,
): Promise<void> {
  if (!account) return;
  const { identities } = learnerTables(tx);
  const { platform, userIdScope, userId } = identities;
  const holder = await fetchFirstRow(
    tx
      .select({ learner: identities.learner })
      .from(identities)
      .where(
        and(eq(platform, account.platform), eq(userIdScope, account.userIdScope), eq(userId, account.userId)),
      ),
  );
  if (holder)
    await tx
      .insert(certificateTables(tx).certificateHolders)
      .values({ ...holder, code, isRevokedByHolder: isRevokedByHolder ?? false })
      .onConflictDoNothing();
}
