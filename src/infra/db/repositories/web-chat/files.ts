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
  const { pageFiles } = webChatTables(database);

  const upsertFile = prepareQuery((db) =>
    db
      .insert(pageFiles)
      .values(placeholdersFor(pageFiles, 'key', 'reader', 'name', 'mime', 'at', 'size', 'bytes'))
      .onConflictDoUpdate({ target: pageFiles.key, set: { at: getUpsertIncomingValue(pageFiles.at) } }),
  );
  const selectFile = prepareQuery((db) =>
    db.select().from(pageFiles).where(equalsPlaceholder(pageFiles.key)),
  );
  const selectTotalSize = prepareQuery((db) =>
    db.select({ totalBytes: sql`sum(${pageFiles.size})`.mapWith(Number) }).from(pageFiles),
  );
  const isAmongOldest = sql`key in (
    select key from (select key, sum(size) over (order by at desc, key desc) as size_with_newer from ${pageFiles}) sizes
    where size_with_newer > ${Math.round(WEB_RETENTION_LIMITS.bytes * EVICTION_TARGET_RATIO)})`;

  return {
    putFile: (file) =>
      database.transaction(
        async (tx) => {
          const { buffer, byteOffset, byteLength: size } = file.bytes;
          await acquireNamedLock(tx, 'page files');
          await upsertFile(tx, {
            ...file,
            reader: file.to,
            size,
            bytes: Buffer.from(buffer, byteOffset, size),
          });
          const { totalBytes } = await fetchFirstRowOrThrow(selectTotalSize(tx));
          if (totalBytes > WEB_RETENTION_LIMITS.bytes)
            await tx.delete(pageFiles).where(and(ne(pageFiles.key, file.key), isAmongOldest));
        },
        { withoutFsync: true },
      ),
    async getFile(key) {
      const row = await database.read((db) => fetchFirstRow(selectFile(db, { key })));
      if (!row) return undefined;
      const { reader, size: _size, ...file } = row;
      return { ...file, to: reader ?? undefined };
    },
  };
}
