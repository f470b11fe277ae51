import { randomBytes } from 'node:crypto';
import { and, desc, eq, gt, gte, like, lte, sql } from 'drizzle-orm';
import { WEB_RETENTION_LIMITS, type WebChatStore, type WebMessageDraft } from '../../../../chat/web-store.ts';
import {
  type Database,
  equalsPlaceholder,
  fetchFirstRow,
  hasRows,
  pipelineQueries,
  placeholdersFor,
  prepareQuery,
  type Transaction,
} from '../../sql/index.ts';
import {
  appendToWebChangeLog,
  lockWebChangeLogAndGetHead,
  type NewWebChangeLogEntry,
  toWebChangeLogEntry,
} from './log.ts';
import {
  selectWebChannels,
  selectWebMessage,
  selectWebMessageByIdempotencyKey,
  type WebMessageRow,
  webMessageFromRow,
} from './reading.ts';
import { webChatTables } from './tables.ts';

export function createWebChatWriteMethods(
  database: Database,
): Pick<WebChatStore, 'append' | 'update' | 'delete' | 'addChannel'> {
  const { webChannels, webChangeLog, webMessages } = webChatTables(database);
  const mutableValues = placeholdersFor(webMessages, 'rev', 'onlyUserId', 'dedupeKey', 'replies', 'body');
  const fixedValues = placeholdersFor(
    webMessages,
    'seq',
    'id',
    'channel',
    'thread',
    'author',
    'idempotencyKey',
  );

  const insertMessage = prepareQuery((db) =>
    db
      .insert(webMessages)
      .values({ ...fixedValues, ...mutableValues })
      .onConflictDoNothing(),
  );
  const updateMessage = prepareQuery((db) =>
    db.update(webMessages).set(mutableValues).where(equalsPlaceholder(webMessages.seq)),
  );

  const matchLogEntries = ({ seq, id }: WebMessageRow) =>
    and(gte(webChangeLog.sequence, seq), like(webChangeLog.data, `%"id":"${id}"%`));

  /** Changes the reply count on a thread's first message, and returns the log entries that show the new count. */
  async function updateReplyCount(
    tx: Transaction,
    { thread, onlyUserId }: WebMessageRow,
    change: 1 | -1,
  ): Promise<NewWebChangeLogEntry[]> {
    const root = thread && (await fetchFirstRow(selectWebMessage(tx, { id: thread, viewer: onlyUserId })));
    if (!root) return [];
    // Other users must not learn that a public thread has a private reply.
    if (root.onlyUserId === null && onlyUserId !== null)
      return [toWebChangeLogEntry(webMessageFromRow(root), onlyUserId)];
    if (root.onlyUserId !== onlyUserId) return [];
    const updated = { ...root, rev: root.rev + 1, replies: root.replies + change };
    await updateMessage(tx, updated);
    return [toWebChangeLogEntry(webMessageFromRow(updated))];
  }

  /** Deletes a channel's oldest messages beyond the limit, along with the replies to them. */
  async function trimChannel(tx: Transaction, channel: string): Promise<void> {
    const isInChannel = eq(webMessages.channel, channel);
    const newestToDelete = tx
      .select({ seq: webMessages.seq })
      .from(webMessages)
      .where(isInChannel)
      .orderBy(desc(webMessages.seq))
      .limit(1)
      .offset(WEB_RETENTION_LIMITS.messages);
    const deletion = tx.delete(webMessages).where(and(isInChannel, lte(webMessages.seq, newestToDelete)));
    if (!(await hasRows(deletion.returning({ seq: webMessages.seq })))) return;
    const isOrphan = sql`not exists (select 1 from ${webMessages} root where root.id = ${webMessages}.thread)`;
    await tx.delete(webMessages).where(and(isInChannel, gt(webMessages.thread, ''), isOrphan));
  }

  return {
    append: (draft) =>
      database.transaction(
        async (tx) => {
          const head = await lockWebChangeLogAndGetHead(tx);
          const existing = await fetchFirstRow(
            selectWebMessageByIdempotencyKey(tx, { idempotencyKey: draft.idempotencyKey ?? '' }),
          );
          if (existing) return webMessageFromRow(existing);
          const row = toRow(randomBytes(9).toString('base64url'), head + 1, draft);
          const [, threadUpdates] = await pipelineQueries([
            insertMessage(tx, row),
            updateReplyCount(tx, row, 1),
          ]);
          const message = webMessageFromRow(row);
          await appendToWebChangeLog(tx, head, [toWebChangeLogEntry(message), ...threadUpdates]);
          // One random ID in 64 starts with an A, which spaces out the trimming without a counter.
          if (row.id.startsWith('A')) await trimChannel(tx, row.channel);
          return message;
        },
        { withoutFsync: true },
      ),
    update: (id, { blocks, title, to: newReader, dedupeKey }) =>
      database.transaction(
        async (tx) => {
          const head = await lockWebChangeLogAndGetHead(tx);
          const old = await fetchFirstRow(selectWebMessage(tx, { id, viewer: null }));
          if (!old) return undefined;
          const body = {
            ...old.body,
            ...(blocks && { blocks, edited: true }),
            ...(title !== undefined && { title }),
          };
          const row = {
            ...old,
            body,
            rev: old.rev + 1,
            onlyUserId: newReader ?? old.onlyUserId,
            dedupeKey: dedupeKey ?? old.dedupeKey,
          };
          await updateMessage(tx, row);
          const entries: NewWebChangeLogEntry[] = [];
          if (row.onlyUserId !== old.onlyUserId) {
            // The message has become private. Browsers that are catching up must not receive its earlier versions,
            // and those that already show it must remove it.
            await tx.update(webChangeLog).set({ onlyUserId: row.onlyUserId }).where(matchLogEntries(row));
            entries.push({
              event: 'gone',
              data: JSON.stringify({ ids: [id] }),
              channel: row.channel,
              exceptUserId: row.onlyUserId,
            });
          }
          const message = webMessageFromRow(row);
          await appendToWebChangeLog(tx, head, [...entries, toWebChangeLogEntry(message)]);
          return message;
        },
        { withoutFsync: true },
      ),
    delete: (id) =>
      database.transaction(
        async (tx) => {
          const head = await lockWebChangeLogAndGetHead(tx);
          const [row] = await tx.delete(webMessages).where(eq(webMessages.id, id)).returning();
          if (!row) return;
          const { channel, onlyUserId } = row;
          // Its text may have been withdrawn or erased, so the log must not keep it.
          await tx.update(webChangeLog).set({ event: 'blank', data: '' }).where(matchLogEntries(row));
          await appendToWebChangeLog(tx, head, [
            { event: 'gone', data: JSON.stringify({ ids: [id] }), channel, onlyUserId },
            ...(await updateReplyCount(tx, row, -1)),
          ]);
        },
        { withoutFsync: true },
      ),
    addChannel: (name) =>
      database.transaction(async (tx) => {
        const head = await lockWebChangeLogAndGetHead(tx);
        const channels = await selectWebChannels(tx);
        if (channels.some((channel) => channel.name === name)) return;
        await tx.insert(webChannels).values({ name, position: channels.length });
        await appendToWebChangeLog(tx, head, [{ event: 'channel', data: JSON.stringify({ name }) }]);
      }),
  };
}

function toRow(id: string, seq: number, draft: WebMessageDraft): WebMessageRow {
  const { channel, thread = '', to: onlyUserId = null, idempotencyKey = null, dedupeKey = null } = draft;
  const { from, at, blocks, event, typed, title } = draft;
  const body = { from, at, blocks, event, typed, title };
  return {
    id,
    seq,
    rev: 1,
    channel,
    thread,
    onlyUserId,
    author: from.id,
    idempotencyKey,
    dedupeKey,
    replies: 0,
    body,
  };
}
