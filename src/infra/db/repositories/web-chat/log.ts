/** The change log that open browsers follow. Its entries are numbered in commit order, without gaps. */
import { randomUUID } from 'node:crypto';
import { gte, lt, sql } from 'drizzle-orm';
import {
  CHANGE_LOG_START,
  type ChangeLogPosition,
  type StoredWebMessage,
  WEB_RETENTION_LIMITS,
  type WebChatStore,
} from '../../../../chat/web-store.ts';
import {
  acquireNamedLock,
  type Database,
  type DatabaseConnection,
  fetchFirstRow,
  omitNulls,
  pipelineQueries,
  placeholderFor,
  placeholdersFor,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../sql/index.ts';
import { webChatTables } from './tables.ts';

type LogRow = RowOf<typeof webChatTables, 'webChangeLog'>;
export type NewWebChangeLogEntry = Pick<LogRow, 'event' | 'data'> &
  Partial<Omit<LogRow, 'sequence' | 'nonce'>>;

/** An entry with this audience is shown to everyone and refers to nobody. */
export const PUBLIC_AUDIENCE = { channel: null, onlyUserId: null, exceptUserId: null, author: null } as const;

const ENTRIES_PER_TRUNCATION = WEB_RETENTION_LIMITS.entries / 10;

const selectHead = prepareQuery((db) => {
  const { webChangeLog } = webChatTables(db);
  return db
    .select({ sequence: webChangeLog.sequence, nonce: webChangeLog.nonce })
    .from(webChangeLog)
    .where(sql`${webChangeLog.sequence} = (select max(sequence) from ${webChangeLog})`);
});

const selectEntriesFrom = prepareQuery((db) => {
  const { webChangeLog } = webChatTables(db);
  return db
    .select()
    .from(webChangeLog)
    .where(gte(webChangeLog.sequence, placeholderFor(webChangeLog.sequence)))
    .orderBy(webChangeLog.sequence);
});

const insertEntry = prepareQuery((db) => {
  const { webChangeLog } = webChatTables(db);
  return db
    .insert(webChangeLog)
    .values(
      placeholdersFor(
        webChangeLog,
        'sequence',
        'nonce',
        'event',
        'channel',
        'onlyUserId',
        'exceptUserId',
        'author',
        'data',
      ),
    );
});

const getHead = async (db: DatabaseConnection): Promise<ChangeLogPosition> =>
  (await fetchFirstRow(selectHead(db))) ?? CHANGE_LOG_START;

/**
 * Locks the log and returns the number of its newest entry. A sequence could not replace the lock, because its numbers
 * commit in any order, and a browser that had read entry 8 would never see entry 7.
 */
export async function lockWebChangeLogAndGetHead(tx: Transaction): Promise<number> {
  const [, head] = await pipelineQueries([acquireNamedLock(tx, 'page log'), getHead(tx)]);
  return head.sequence;
}

/** Appends entries after the one numbered `head`. The caller must hold the log's lock. */
export async function appendToWebChangeLog(
  tx: Transaction,
  head: number,
  entries: readonly NewWebChangeLogEntry[],
): Promise<void> {
  const { webChangeLog } = webChatTables(tx);
  for (const [index, entry] of entries.entries()) {
    const sequence = head + 1 + index;
    await insertEntry(tx, { ...PUBLIC_AUDIENCE, ...entry, sequence, nonce: randomUUID().slice(0, 8) });
    if (sequence % ENTRIES_PER_TRUNCATION === 0)
      await tx.delete(webChangeLog).where(lt(webChangeLog.sequence, sequence - WEB_RETENTION_LIMITS.entries));
  }
}

/** Returns the entry that shows a new or changed message to its audience, or only to `onlyUserId`. */
export const toWebChangeLogEntry = (
  message: StoredWebMessage,
  onlyUserId = message.to,
): NewWebChangeLogEntry => ({
  event: 'message',
  channel: message.channel,
  onlyUserId,
  author: message.from.id,
  data: JSON.stringify(message),
});

export const createWebChangeLogMethods = (
  database: Database,
): Pick<WebChatStore, 'getLogHead' | 'readLogSince'> => ({
  getLogHead: () => database.read(getHead),
  async readLogSince(position) {
    const rows = await database.read((db) => selectEntriesFrom(db, { sequence: position.sequence }));
    const lastSeen = position.sequence === 0 ? CHANGE_LOG_START : rows.shift();
    if (lastSeen?.sequence !== position.sequence || lastSeen.nonce !== position.nonce) return undefined;
    if (rows[0] && rows[0].sequence !== position.sequence + 1) return undefined;
    return rows.map(({ sequence, nonce, event, data, channel, onlyUserId, exceptUserId }) => ({
      sequence,
      nonce,
      event,
      data,
      audience: omitNulls({ channel, to: onlyUserId, exceptUserId }),
    }));
  },
});
