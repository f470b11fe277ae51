import { and, desc, eq, getTableColumns, isNotNull, isNull, notLike } from 'drizzle-orm';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { findQualifyingAttempt, getLastRevocationTime } from '../rules/eligibility.ts';
import type { CertificateRecord, HeldCertificate } from '../rules/records.ts';
import { examTables } from './exam-tables.ts';
import { queueExamNotice } from './notices.ts';

export const certificateTables = defineTables((schema) => {
  const { table, permanentId, integer, text, flag, index } = schema;

  /** A certificate holds no personal data and outlives its holder, so erasing a learner cannot undo a revocation. */
  const certificates = table(
    'certificates',
    {
      serial: permanentId(),
      code: text().notNull().unique(),
      scope: text().notNull(),
      at: integer().notNull(),
      revokedAt: integer(),
    },
    (t) => [index('certificates_revoked').on(t.revokedAt)],
  );

  /** The personal part of a certificate: its holder and the signed credential. */
  const certificateHolders = table(
    'certificate_holders',
    {
      code: text()
        .primaryKey()
        .references(() => certificates.code),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** Whether it was the holder who revoked the certificate. */
      isRevokedByHolder: flag(),
      credential: text(),
    },
    (t) => [index('certificate_holders_learner').on(t.learner)],
  );

  return { certificates, certificateHolders };
});

export type CertificateRepository = ReturnType<typeof createCertificateRepository>;

export function createCertificateRepository(database: Database) {
  const { certificates, certificateHolders } = certificateTables(database);

  const selectWithHolder = (db: DatabaseConnection) =>
    db
      .select({ ...getTableColumns(certificateHolders), ...getTableColumns(certificates) })
      .from(certificates)
      .leftJoin(certificateHolders, eq(certificateHolders.code, certificates.code));
  const selectByCode = prepareQuery((db) => selectWithHolder(db).where(equalsPlaceholder(certificates.code)));
  const selectByLearner = prepareQuery((db) =>
    selectWithHolder(db)
      .where(equalsPlaceholder(certificateHolders.learner))
      .orderBy(desc(certificates.serial)),
  );

  return {
    /**
     * Creates an unsigned certificate. If the learner has one that is not revoked, it returns that one instead.
     */
    reserve: (
      learner: number,
      certificate: Pick<CertificateRecord, 'code' | 'scope' | 'at'>,
    ): Promise<CertificateRecord> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [learner]);
        const existing = (await selectByLearner(tx, { learner })).find(({ revokedAt }) => revokedAt === null);
        if (existing) return existing;
        await tx.insert(certificates).values(certificate);
        await tx.insert(certificateHolders).values({ code: certificate.code, learner });
        return fetchFirstRowOrThrow(selectByCode(tx, { code: certificate.code }));
      }),
    /** Saves the signed credential, unless one has already been saved. */
    saveCredential: (code: string, credential: string): Promise<CertificateRecord> =>
      database.write(async (db) => {
        await db
          .update(certificateHolders)
          .set({ credential })
          .where(and(eq(certificateHolders.code, code), isNull(certificateHolders.credential)));
        return fetchFirstRowOrThrow(selectByCode(db, { code }));
      }),
    get: (code: string): Promise<CertificateRecord | undefined> =>
      database.read((db) => fetchFirstRow(selectByCode(db, { code }))),
    /** Returns the learner's certificates, newest first. */
    listByLearner: (learner: number): Promise<readonly HeldCertificate[]> =>
      database.read((db) => selectByLearner(db, { learner })),
    /**
     * Revokes a certificate. Revoking it again keeps the original date. Unless the holder revokes it, this
     * also revokes any other certificate that they hold through a linked account, and queues a notice.
     */
    revoke: (code: string, now: number, isRevokedByHolder: boolean): Promise<CertificateRecord | undefined> =>
      database.transaction(async (tx) => {
        const holder = (await fetchFirstRow(selectByCode(tx, { code })))?.learner ?? undefined;
        if (holder !== undefined) await lockLearners(tx, [holder]);
        if (
          (await markRevoked(tx, code, now, isRevokedByHolder)) &&
          !isRevokedByHolder &&
          holder !== undefined
        )
          await revokeUnearnedCertificates(tx, holder, now);
        return fetchFirstRow(selectByCode(tx, { code }));
      }),
    /** Returns whether a certificate that is not revoked was signed by none of these keys, given as `did:key` ids. */
    hasAnySignedByOtherKey: (keys: readonly string[]): Promise<boolean> =>
      database.read((db) =>
        hasRows(
          selectWithHolder(db)
            .where(
              and(
                isNull(certificates.revokedAt),
                isNotNull(certificateHolders.credential),
                ...keys.map((key) => notLike(certificateHolders.credential, `%"${key}"%`)),
              ),
            )
            .limit(1),
        ),
      ),
    /** Returns the highest serial number, or undefined if there is no certificate. */
    getLastSerial: (): Promise<number | undefined> =>
      database.read(
        async (db) =>
          (await fetchFirstRow(db.select().from(certificates).orderBy(desc(certificates.serial)).limit(1)))
            ?.serial,
      ),
    listRevoked: (): Promise<readonly Pick<CertificateRecord, 'serial' | 'code' | 'revokedAt'>[]> =>
      database.read((db) =>
        db
          .select()
          .from(certificates)
          .where(isNotNull(certificates.revokedAt))
          .orderBy(certificates.revokedAt, certificates.serial),
      ),
  };
}

/**
 * Extends an administrator's revocation to the certificates of the learner's linked accounts. A certificate
 * survives only if the learner has passed the exam again since then.
 */
export async function revokeUnearnedCertificates(
  tx: Transaction,
  learner: number,
  now: number,
): Promise<void> {
  const { certificates, certificateHolders } = certificateTables(tx);
  const { examAttempts } = examTables(tx);
  const held = await tx
    .select({
      code: certificates.code,
      revokedAt: certificates.revokedAt,
      isRevokedByHolder: certificateHolders.isRevokedByHolder,
    })
    .from(certificateHolders)
    .innerJoin(certificates, eq(certificates.code, certificateHolders.code))
    .where(eq(certificateHolders.learner, learner))
    .orderBy(certificates.serial);
  if (getLastRevocationTime(held) === 0) return;
  if (
    findQualifyingAttempt(await tx.select().from(examAttempts).where(eq(examAttempts.learner, learner)), held)
  )
    return;
  for (const { code } of held) await markRevoked(tx, code, now, false);
}

/** Revokes one certificate, and tells its holder unless they did it themselves. Returns whether it was valid. */
async function markRevoked(
  tx: Transaction,
  code: string,
  now: number,
  isRevokedByHolder: boolean,
): Promise<boolean> {
  const { certificates, certificateHolders } = certificateTables(tx);
  const certificate = await fetchFirstRow(
    tx
      .update(certificates)
      .set({ revokedAt: now })
      .where(and(eq(certificates.code, code), isNull(certificates.revokedAt)))
      .returning({ scope: certificates.scope }),
  );
  if (!certificate) return false;
  const holder = await fetchFirstRow(
    tx
      .update(certificateHolders)
      .set({ isRevokedByHolder })
      .where(eq(certificateHolders.code, code))
      .returning({ learner: certificateHolders.learner }),
  );
  if (holder && !isRevokedByHolder)
    await queueExamNotice(tx, holder.learner, { kind: 'revoked', code }, certificate);
  return true;
}
