import { existsSync } from 'node:fs';
import type { Database } from 'better-sqlite3';
import { openSqliteForReading } from '../../infra/db/sqlite/snapshot.ts';
import { BackupError, type DatabaseBackupDriver } from './copier.ts';
import { copyFileAtomically } from './files.ts';

function withReadOnlyClient<T>(path: string, read: (client: Database) => T): T {
  const client = openSqliteForReading(path);
  try {
    return read(client);
  } finally {
    client.close();
  }
}

export const createSqliteBackupDriver = (path: string): DatabaseBackupDriver => ({
  fileName: 'quorum.db',
  async save(to) {
    // VACUUM INTO uses one read transaction and omits deleted content. The backup API restarts whenever
    // another process writes, so it might never finish next to a busy bot (https://sqlite.org/backup.html,
    // section 3.1).
    withReadOnlyClient(path, (client) => client.prepare('vacuum into ?').run(to));
    if (withReadOnlyClient(to, (client) => client.pragma('integrity_check(1)', { simple: true })) !== 'ok')
      throw new BackupError(`${path} is corrupt, so it cannot be backed up. Keep your earlier backups.`);
  },
  async assertEmpty() {
    // A leftover write-ahead log or journal would be replayed into the restored file.
    const existingFiles = ['', '-wal', '-shm', '-journal'].map((suffix) => path + suffix).filter(existsSync);
    if (existingFiles.length > 0)
      throw new BackupError(
        `Existing files will not be overwritten. Stop the bot and move ${existingFiles.join(', ')} elsewhere, or point DATABASE_URL at a new file.`,
      );
  },
  load: (from) => copyFileAtomically(from, path),
});
