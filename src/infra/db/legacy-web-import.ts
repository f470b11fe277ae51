/** Earlier versions stored the web app's data outside the main database, in `page.db` and `page-secret`. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { getElementOrThrow } from '@quorum/util';
import type { Database } from 'better-sqlite3';
import { getDatabaseUnwritableReason } from '../../chat/index.ts';
import type { StoredWebFile, WebChatStore } from '../../chat/web-store.ts';
import { DatabaseOpenError, isPostgresUrl } from './index.ts';
import { toSqlitePath } from './open.ts';
import { type WebMessageRow, webMessageFromRow } from './repositories/web-chat/reading.ts';

const MESSAGES_PER_TRANSACTION = 500;

/**
 * Imports the legacy files next to the database at `url` and deletes them, so that erasing a user leaves no
 * copy behind. It is safe to rerun after an interruption. If the store already has a different secret, the
 * files belong to another installation and are left alone.
 * @throws DatabaseOpenError if the import fails.
 */
export async function importAndDeleteLegacyWebFiles(
  url: string,
  webStore: WebChatStore,
): Promise<'none' | 'imported' | 'other-installation'> {
  // Any other database could be a temporary one, and the imported data would be lost with it.
  if (isPostgresUrl(url) || toSqlitePath(url) === ':memory:') return 'none';
  const folder = dirname(toSqlitePath(url));
  const [historyFile, secretFile] = [join(folder, 'page.db'), join(folder, 'page-secret')];
  const hasLegacyFiles = () => existsSync(historyFile) || existsSync(secretFile);
  if (!hasLegacyFiles()) return 'none';
  try {
    const secret = existsSync(secretFile) ? readFileSync(secretFile, 'utf8').trim() : '';
    // A full disk may have left the secret file empty.
    if (secret.length >= 64 && (await webStore.getOrCreateSecret(secret)) !== secret)
      return 'other-installation';
    if (existsSync(historyFile)) {
      const { default: Sqlite } = await import('better-sqlite3');
      const legacyDb = new Sqlite(historyFile, { fileMustExist: true });
      await copyLegacyHistory(legacyDb, webStore).finally(() => legacyDb.close());
    }
    for (const file of [historyFile, `${historyFile}-wal`, `${historyFile}-shm`, secretFile])
      rmSync(file, { force: true });
  } catch (error) {
    // If the files are gone, another process imported them first.
    if (hasLegacyFiles())
      throw new DatabaseOpenError(
        `Cannot import ${historyFile} into the database: ${getDatabaseUnwritableReason(error) ?? (error as Error).message}. No data was lost. Fix the problem, or move the file elsewhere to start without the web app's history.`,
      );
  }
  return 'imported';
}

async function copyLegacyHistory(legacyDb: Database, webStore: WebChatStore): Promise<void> {
  // This fails while the earlier version is still running, whose later writes would be lost.
  legacyDb.exec('pragma locking_mode = exclusive; begin exclusive; commit');
  if (!legacyDb.prepare("select 1 from sqlite_master where name = 'page_images'").get()) return;
  // Files go first because they are written without fsync. The writes that follow flush them too.
  for (const file of legacyDb
    .prepare<[], StoredWebFile>('select *, owner as onlyUserId from page_images order by at')
    .iterate())
    await webStore.putFile(file);
  const selectBatch = legacyDb.prepare<[number], Omit<WebMessageRow, 'body'> & { body: string }>(
    `select *, owner as onlyUserId, once as idempotencyKey, marker as dedupeKey
      from page_messages where seq > ? order by seq limit ${MESSAGES_PER_TRANSACTION}`,
  );
  const names = new Map<string, string>();
  for (
    let rows = selectBatch.all(0);
    rows.length > 0;
    rows = selectBatch.all(getElementOrThrow(rows, -1).seq)
  ) {
    const messages = rows.map((row) => ({
      ...webMessageFromRow({ ...row, body: JSON.parse(row.body) }),
      idempotencyKey: row.idempotencyKey ?? undefined,
      dedupeKey: row.dedupeKey ?? undefined,
    }));
    await webStore.importMessages(messages);
    for (const { from } of messages) if (!from.bot) names.set(from.id, from.name);
  }
  // Reserve existing users' names before a new user can take them.
  for (const [id, name] of names) if (!(await webStore.getMember(id))) await webStore.assignName(id, name);
  for (const { name } of legacyDb
    .prepare<[], { name: string }>('select name from page_channels order by position')
    .all())
    await webStore.addChannel(name);
}
