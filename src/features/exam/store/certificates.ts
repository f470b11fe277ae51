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
import { findQualifyingAttempt, getLastRevocationTime } from '../eligibility.ts';
import type { CertificateRecord, HeldCertificate } from '../records.ts';
import { examTables } from './exams.ts';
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
      revoked: integer(),
    },
    (t) => [index('certificates_revoked').on(t.revoked)],
  );

  /** The personal part of a certificate: its holder and the signed credential. */
  const awards = table(
    'awards',
    {
      code: text()
        .primaryKey()
        .references(() => certificates.code),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** Whether it was the holder who revoked the certificate. */
      returned: flag(),
      credential: text(),
    },
    (t) => [index('awards_learner').on(t.learner)],
  );

  return { certificates, awards };
});

export type CertificateRepository = ReturnType<typeof createCertificateRepository>;

export function createCertificateRepository(database: Database) {
  const { certificates, awards } = certificateTables(database);

  const selectWithHolder = (db: DatabaseConnection) =>
    db
      .select({ ...getTableColumns(awards), ...getTableColumns(certificates) })
      .from(certificates)
      .leftJoin(awards, eq(awards.code, certificates.code));
  const selectByCode = prepareQuery((db) => selectWithHolder(db).where(equalsPlaceholder(certificates.code)));
  const selectByLearner = prepareQuery((db) =>
    selectWithHolder(db).where(equalsPlaceholder(awards.learner)).orderBy(desc(certificates.serial)),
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
        const existing = (await selectByLearner(tx, { learner })).find(({ revoked }) => revoked === null);
        if (existing) return existing;
        await tx.insert(certificates).values(certificate);
        await tx.insert(awards).values({ code: certificate.code, learner });
        return fetchFirstRowOrThrow(selectByCode(tx, { code: certificate.code }));
      }),
    /** Saves the signed credential, unless one has already been saved. */
    saveCredential: (code: string, credential: string): Promise<CertificateRecord> =>
      database.write(async (db) => {
        await db
          .update(awards)
          .set({ credential })
          .where(and(eq(awards.code, code), isNull(awards.credential)));
        return fetchFirstRowOrThrow(selectByCode(db, { code }));
      }),
    get: (code: string): Promise<CertificateRecord | undefined> =>
      database.read((db) => fetchFirstRow(selectByCode(db, { code }))),
    /** Returns the learner's certificates, newest first. */
    listByLearner: (learner: number): Promise<readonly HeldCertificate[]> =>
      database.read((db) => selectByLearner(db, { learner })),
    /**
     * Revokes a certificate. Revoking it again keeps the original date. Unless the holder `returned` it, this
     * also revokes any other certificate that they hold through a linked account, and queues a notice.
     */
    revoke: (code: string, now: number, returned: boolean): Promise<CertificateRecord | undefined> =>
      database.transaction(async (tx) => {
        const holder = (await fetchFirstRow(selectByCode(tx, { code })))?.learner ?? undefined;
        if (holder !== undefined) await lockLearners(tx, [holder]);
        if ((await markRevoked(tx, code, now, returned)) && !returned && holder !== undefined)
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
                isNull(certificates.revoked),
                isNotNull(awards.credential),
                ...keys.map((key) => notLike(awards.credential, `%"${key}"%`)),
              ),
            )
            .limit(1),
        ),
      ),
    listRevoked: (): Promise<readonly Pick<CertificateRecord, 'serial' | 'code' | 'revoked'>[]> =>
      database.read((db) =>
        db
          .select()
          .from(certificates)
          .where(isNotNull(certificates.revoked))
          .orderBy(certificates.revoked, certificates.serial),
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
  const { certificates, awards } = certificateTables(tx);
  const { sittings } = examTables(tx);
  const held = await tx
    .select({ code: certificates.code, revoked: certificates.revoked, returned: awards.returned })
    .from(awards)
    .innerJoin(certificates, eq(certificates.code, awards.code))
    .where(eq(awards.learner, learner))
    .orderBy(certificates.serial);
  if (getLastRevocationTime(held) === 0) return;
  if (findQualifyingAttempt(await tx.select().from(sittings).where(eq(sittings.learner, learner)), held))
    return;
  for (const { code } of held) await markRevoked(tx, code, now, false);
}

/** Revokes one certificate and tells its holder unless they `returned` it. Returns whether it was valid. */
async function markRevoked(tx: Transaction, code: string, now: number, returned: boolean): Promise<boolean> {
  const { certificates, awards } = certificateTables(tx);
  const certificate = await fetchFirstRow(
    tx
      .update(certificates)
      .set({ revoked: now })
      .where(and(eq(certificates.code, code), isNull(certificates.revoked)))
      .returning({ scope: certificates.scope }),
  );
  if (!certificate) return false;
  const award = await fetchFirstRow(
    tx.update(awards).set({ returned }).where(eq(awards.code, code)).returning({ learner: awards.learner }),
  );
  if (award && !returned) await queueExamNotice(tx, award.learner, { kind: 'revoked', code }, certificate);
  return true;
}
