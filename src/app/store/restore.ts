/** Restores a backup without undoing the erasures and certificate revocations that came after it. */
import { existsSync } from 'node:fs';
import { type ErasureRecord, erasureTables } from '../../features/account/store/erasures.ts';
import { applyErasures } from '../../features/account/store/restored-erasures.ts';
import {
  applyRevocations,
  type Revocation,
  selectRevocations,
} from '../../features/exam/store/revocations.ts';
import { BackupError } from '../../infra/backup/copier.ts';
import { type DeploymentStorage, restoreBackup } from '../../infra/backup/index.ts';
import { isPostgresUrl, redactDatabaseUrl } from '../../infra/db/index.ts';
import { openDatabaseForReading } from '../../infra/db/inspect.ts';
import { openDatabase, toSqlitePath } from '../../infra/db/open.ts';
import { webChatTables } from '../../infra/db/repositories/web-chat/tables.ts';
import { type DatabaseConnection, fetchFirstRow } from '../../infra/db/sql/index.ts';
import {
  applyPendingMigrations,
  COPY_IN_PROGRESS_MARKER_TABLE,
  listTableNames,
  RESTORE_IN_PROGRESS_MARKER_TABLE,
  readMoveTarget,
} from '../../infra/db/sql/migrations.ts';
import { isTooShortForSqlite } from '../../infra/db/sqlite/reader.ts';
import { createStore } from './index.ts';
import { assertNotInUse } from './migrate.ts';

/** What a database says has been withdrawn for good. */
interface Withdrawals {
  readonly erasures: readonly ErasureRecord[];
  readonly revocations: readonly Revocation[];
  /** The web app's stored secret, which tells one installation's database from another's. */
  readonly secret: string | undefined;
  /** Tells the operator why the lists may be incomplete. */
  readonly warning?: string;
}

const CONSEQUENCE =
  'Anyone who erased their data since the backup is back, and certificates revoked since are valid';

/**
 * Restores a backup, and applies the erasures and revocations of the SQLite file that is in its place and of `replacedUrl`.
 *
 * @returns The result of `restoreBackup`, how many of each were `applied` if a database was read, and `warnings` about
 *   what could not be read.
 * @throws BackupError as `restoreBackup` does, or if `replacedUrl` is unreadable or in use. Nothing has changed then.
 */
export async function restoreStore(
  target: DeploymentStorage & { readonly url: string },
  folder: string,
  replacedUrl?: string,
) {
  const sources: Withdrawals[] = [];
  const warnings: string[] = [];
  if (replacedUrl !== undefined)
    sources.push(
      await readWithdrawals(replacedUrl, { mustBeIdle: true }).catch((error: Error) => {
        throw new BackupError(`--replaces: ${error.message}. Nothing was changed.`);
      }),
    );
  let applied: Awaited<ReturnType<typeof applyWithdrawals>> | undefined;
  const restored = await restoreBackup(target, folder, async (restoredUrl) => {
    // The file is read only now, under the restore's lock, so that nobody can add an erasure to it.
    if (!isPostgresUrl(target.url) && existsSync(toSqlitePath(target.url)))
      await readWithdrawals(target.url).then(
        (withdrawals) => sources.push(withdrawals),
        (error: Error) =>
          warnings.push(
            `The previous database could not be read (${error.message}), so its erasures and revocations were not applied. ${CONSEQUENCE}.`,
          ),
      );
    if (sources.length === 0) return;
    const secret = await readInstallationSecret(restoredUrl);
    if (secret !== undefined && sources.every((source) => source.secret !== secret))
      warnings.push(
        `Unless SECRET_KEY has changed, the previous database is not the one that this backup was made from, as after \`start --empty\`. ${CONSEQUENCE}. If you still have the original, restore again with \`--replaces URL\`.`,
      );
    applied = await applyWithdrawals(restoredUrl, sources);
  });
  warnings.push(...sources.flatMap(({ warning }) => warning ?? []));
  if (sources.length === 0 && warnings.length === 0)
    warnings.push(
      `No previous database was read, so no erasures or revocations were applied. ${CONSEQUENCE}. If you still have that database, restore again${isPostgresUrl(target.url) ? ' into an empty one' : ''} with \`--replaces URL\`.`,
    );
  return { ...restored, applied, warnings };
}

const selectSecret = async (db: DatabaseConnection): Promise<string | undefined> =>
  (await fetchFirstRow(db.select().from(webChatTables(db).webSecret)))?.secret;

async function readInstallationSecret(url: string): Promise<string | undefined> {
  const database = await openDatabaseForReading(url);
  return database.read(selectSecret).finally(() => database.close());
}

/** Reads a database of any supported version without migrating it. */
async function readWithdrawals(url: string, { mustBeIdle = false } = {}): Promise<Withdrawals> {
  const name = redactDatabaseUrl(url);
  if (!isPostgresUrl(url) && isTooShortForSqlite(toSqlitePath(url)))
    throw new Error(`${name} is missing, empty or truncated`);
  const database = await openDatabaseForReading(url);
  try {
    if (mustBeIdle) await assertNotInUse(database, url);
    return await database.read(async (db) => {
      const tables = await listTableNames(db);
      if (!tables.includes('certificates')) throw new Error(`${name} is not a Quorum database`);
      const hasRecords = tables.includes('erasures');
      const moveTarget = await readMoveTarget(db);
      const isUnfinished = [COPY_IN_PROGRESS_MARKER_TABLE, RESTORE_IN_PROGRESS_MARKER_TABLE].some((marker) =>
        tables.includes(marker),
      );
      let warning: string | undefined;
      if (moveTarget !== undefined)
        warning = `${name} had been moved to ${moveTarget}, so it lacks the erasures and revocations made there. Unless you have named that database with \`--replaces\`, restore again and do so.`;
      else if (isUnfinished)
        warning = `${name} was an unfinished copy, so it may lack erasures and revocations. To apply them, restore again and name its source with \`--replaces\`.`;
      else if (!hasRecords)
        warning = `${name} is from a version that kept no record of erasures, so anyone who erased their data since the backup is back.`;
      return {
        erasures: hasRecords ? await db.select().from(erasureTables(db).erasures) : [],
        revocations: await selectRevocations(db),
        secret: await selectSecret(db),
        warning,
      };
    });
  } finally {
    await database.close();
  }
}

async function applyWithdrawals(url: string, sources: readonly Withdrawals[]) {
  const counts = { erasureCount: 0, revocationCount: 0 };
  if (sources.every(({ erasures, revocations }) => erasures.length + revocations.length === 0)) return counts;
  // The backup itself is the copy from before this migration.
  const database = await openDatabase(url, applyPendingMigrations);
  const store = createStore(database);
  try {
    for (const { erasures, revocations } of sources) {
      counts.erasureCount += await applyErasures(database, store, erasures);
      counts.revocationCount += await database.transaction((tx) => applyRevocations(tx, revocations));
    }
    await database.write(async (db) => db.purgeDeletedRows('startup'));
    return counts;
  } finally {
    await store.close();
  }
}
