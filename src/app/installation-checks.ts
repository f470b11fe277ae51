/**
 * Checks for installations that look fine but lose work. Startup, `/healthz` and the doctor share them, so that all
 * three agree.
 */
import type { CertificateKeyStore } from '../features/exam/index.ts';
import { isPostgresUrl } from '../infra/db/index.ts';
import { toSqlitePath } from '../infra/db/open.ts';
import { SqliteProcessLock } from '../infra/db/sqlite/process-lock.ts';
import { formatInstallationProblem, type InstallationCheck } from '../infra/ops/health.ts';
import { ConfigError } from '../lib/config-error.ts';
import type { Store } from './store/index.ts';

export const createPoolerCheck = (postgresUrl: string): InstallationCheck => ({
  component: 'database',
  problem: 'the connection goes through a pooler in transaction mode',
  advice: 'Connect to Postgres directly, or set the pooler to session mode (PgBouncer: pool_mode = session).',
  hasProblem: async () => (await import('../infra/db/postgres/pooler.ts')).isTransactionPooler(postgresUrl),
});

export const SECOND_PROCESS_DESCRIPTION = {
  problem: 'another Quorum process is using the SQLite file',
  advice: 'Stop it, give this process its own file, or use Postgres to run several processes.',
};

/**
 * Makes sure that this process can use the database safely, which on SQLite means locking the file.
 *
 * @param isMcpMode Assistants often start several copies of a server, so these may share a file with each other, but
 *   not with a bot.
 * @returns The check to repeat while the process runs, unless the database is in memory.
 * @throws ConfigError if the check fails.
 */
export async function requireDatabaseAccess(
  databaseUrl: string,
  isMcpMode: boolean,
): Promise<InstallationCheck | undefined> {
  const check = isPostgresUrl(databaseUrl)
    ? createPoolerCheck(databaseUrl)
    : createLockCheck(databaseUrl, isMcpMode);
  if (check && (await check.hasProblem()))
    throw new ConfigError(`DATABASE_URL: ${formatInstallationProblem(check)}`);
  return check;
}

function createLockCheck(databaseUrl: string, isShared: boolean): InstallationCheck | undefined {
  // Opening the database explains what is wrong with any other kind of URL.
  const path = /^file:./.test(databaseUrl) ? toSqlitePath(databaseUrl) : ':memory:';
  if (path === ':memory:') return undefined;
  const lock = new SqliteProcessLock(path, { isShared });
  return { component: 'database', ...SECOND_PROCESS_DESCRIPTION, hasProblem: async () => !lock.tryAcquire() };
}

export const createCertificateKeyCheck = (
  issuer: CertificateKeyStore,
  certificates: Store['certificates'],
): InstallationCheck => ({
  component: 'certificates',
  problem: 'the key that signed some stored certificates is missing',
  advice:
    'They cannot be verified until you restore a backup that has the key. If the key is gone for good, revoke them and issue new ones.',
  hasProblem: async () =>
    certificates.hasAnySignedByOtherKey((await issuer.listKeys()).map(({ did }) => did)),
});
