import { and, ne, sql } from 'drizzle-orm';
import { WEB_RETENTION_LIMITS, type WebChatStore } from '../../../../chat/web-store.ts';
import {
  acquireNamedLock,
  type Database,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  getUpsertIncomingValue,
  placeholdersFor,
  prepareQuery,
} from '../../sql/index.ts';
import { webChatTables } from './tables.ts';

/** Eviction frees 1% more than it has to, so that the next few files fit without another one. */
const EVICTION_TARGET_RATIO = 0.99;

export function createWebChatFileMethods(database: Database): Pick<WebChatStore, 'putFile' | 'getFile'> {
  const { webFiles } = webChatTables(database);

  const upsertFile = prepareQuery((db) =>
    db
      .insert(webFiles)
      .values(placeholdersFor(webFiles, 'key', 'onlyUserId', 'name', 'mime', 'at', 'size', 'bytes'))
      .onConflictDoUpdate({ target: webFiles.key, set: { at: getUpsertIncomingValue(webFiles.at) } }),
  );
  const selectFile = prepareQuery((db) => db.select().from(webFiles).where(equalsPlaceholder(webFiles.key)));
  const selectTotalSize = prepareQuery((db) =>
    db.select({ totalBytes: sql`sum(${webFiles.size})`.mapWith(Number) }).from(webFiles),
  );
  const isAmongOldest = sql`key in (
    select key from (select key, sum(size) over (order by at desc, key desc) as size_with_newer from ${webFiles}) sizes
    where size_with_newer > ${Math.round(WEB_RETENTION_LIMITS.bytes * EVICTION_TARGET_RATIO)})`;

  return {
    putFile: (file) =>
      database.transaction(
        async (tx) => {
          const { buffer, byteOffset, byteLength: size } = file.bytes;
          await acquireNamedLock(tx, 'page files');
          await upsertFile(tx, {
            ...file,
            onlyUserId: file.onlyUserId,
            size,
            bytes: Buffer.from(buffer, byteOffset, size),
          });
          const { totalBytes } = await fetchFirstRowOrThrow(selectTotalSize(tx));
          if (totalBytes > WEB_RETENTION_LIMITS.bytes)
            await tx.delete(webFiles).where(and(ne(webFiles.key, file.key), isAmongOldest));
        },
        { withoutFsync: true },
      ),
    async getFile(key) {
      const row = await database.read((db) => fetchFirstRow(selectFile(db, { key })));
      if (!row) return undefined;
      const { onlyUserId, size: _size, ...file } = row;
      return { ...file, onlyUserId: onlyUserId ?? undefined };
    },
  };
}
