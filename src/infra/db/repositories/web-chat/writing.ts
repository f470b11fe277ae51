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
  resetWebChangeLog,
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
): Pick<WebChatStore, 'append' | 'update' | 'addChannel' | 'importMessages'> {
  const { pageChannels, pageLog, pageMessages } = webChatTables(database);
  const mutableValues = placeholdersFor(pageMessages, 'rev', 'reader', 'marker', 'replies', 'body');
  const fixedValues = placeholdersFor(pageMessages, 'seq', 'id', 'channel', 'thread', 'author', 'once');

  const insertMessage = prepareQuery((db) =>
    db
      .insert(pageMessages)
      .values({ ...fixedValues, ...mutableValues })
      .onConflictDoNothing(),
  );
  const updateMessage = prepareQuery((db) =>
    db.update(pageMessages).set(mutableValues).where(equalsPlaceholder(pageMessages.seq)),
  );

  /** Counts a new reply on its thread's first message, and returns the log entries that show the new count. */
  async function countReply(
    tx: Transaction,
    { thread, reader }: WebMessageRow,
  ): Promise<NewWebChangeLogEntry[]> {
    const root = thread && (await fetchFirstRow(selectWebMessage(tx, { id: thread, viewer: reader })));
    if (!root) return [];
    // Other users must not learn that a public thread has a private reply.
    if (root.reader === null && reader !== null)
      return [toWebChangeLogEntry(webMessageFromRow(root), reader)];
    if (root.reader !== reader) return [];
    const updated = { ...root, rev: root.rev + 1, replies: root.replies + 1 };
    await updateMessage(tx, updated);
    return [toWebChangeLogEntry(webMessageFromRow(updated))];
  }

  /** Deletes a channel's oldest messages beyond the limit, along with the replies to them. */
  async function trimChannel(tx: Transaction, channel: string): Promise<void> {
    const isInChannel = eq(pageMessages.channel, channel);
    const newestToDelete = tx
      .select({ seq: pageMessages.seq })
      .from(pageMessages)
      .where(isInChannel)
      .orderBy(desc(pageMessages.seq))
      .limit(1)
      .offset(WEB_RETENTION_LIMITS.messages);
    const deletion = tx.delete(pageMessages).where(and(isInChannel, lte(pageMessages.seq, newestToDelete)));
    if (!(await hasRows(deletion.returning({ seq: pageMessages.seq })))) return;
    const isOrphan = sql`not exists (select 1 from ${pageMessages} root where root.id = ${pageMessages}.thread)`;
    await tx.delete(pageMessages).where(and(isInChannel, gt(pageMessages.thread, ''), isOrphan));
  }

  return {
    append: (draft) =>
      database.transaction(
        async (tx) => {
          const head = await lockWebChangeLogAndGetHead(tx);
          const existing = await fetchFirstRow(
            selectWebMessageByIdempotencyKey(tx, { once: draft.once ?? '' }),
          );
          if (existing) return webMessageFromRow(existing);
          const row = toRow(randomBytes(9).toString('base64url'), head + 1, draft);
          const [, threadUpdates] = await pipelineQueries([insertMessage(tx, row), countReply(tx, row)]);
          const message = webMessageFromRow(row);
          await appendToWebChangeLog(tx, head, [toWebChangeLogEntry(message), ...threadUpdates]);
          // One random ID in 64 starts with an A, which spaces out the trimming without a counter.
          if (row.id.startsWith('A')) await trimChannel(tx, row.channel);
          return message;
        },
        { withoutFsync: true },
      ),
    update: (id, { blocks, title, to: newReader, marker }) =>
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
            reader: newReader ?? old.reader,
            marker: marker ?? old.marker,
          };
          await updateMessage(tx, row);
          const entries: NewWebChangeLogEntry[] = [];
          if (row.reader !== old.reader) {
            // The message has become private. Browsers that are catching up must not receive its earlier versions,
            // and those that already show it must remove it.
            await tx
              .update(pageLog)
              .set({ reader: row.reader })
              .where(and(gte(pageLog.n, row.seq), like(pageLog.data, `%"id":"${id}"%`)));
            entries.push({
              event: 'gone',
              data: JSON.stringify({ ids: [id] }),
              channel: row.channel,
              spared: row.reader,
            });
          }
          const message = webMessageFromRow(row);
          await appendToWebChangeLog(tx, head, [...entries, toWebChangeLogEntry(message)]);
          return message;
        },
        { withoutFsync: true },
      ),
    addChannel: (name) =>
      database.transaction(async (tx) => {
        const head = await lockWebChangeLogAndGetHead(tx);
        const channels = await selectWebChannels(tx);
        if (channels.some((channel) => channel.name === name)) return;
        await tx.insert(pageChannels).values({ name, position: channels.length });
        await appendToWebChangeLog(tx, head, [{ event: 'channel', data: JSON.stringify({ name }) }]);
      }),
    importMessages: (messages) =>
      database.transaction(async (tx) => {
        let head = await lockWebChangeLogAndGetHead(tx);
        for (const message of messages) {
          const { id, seq, rev, replies } = message;
          // A message's number never decreases, because an open browser sorts new messages among those it already has.
          head = Math.max(head + 1, seq);
          const row = toRow(id, head, { ...message, title: replies?.title });
          await insertMessage(tx, { ...row, rev, replies: replies?.count ?? 0 });
        }
        await resetWebChangeLog(tx, head);
      }),
  };
}

function toRow(id: string, seq: number, draft: WebMessageDraft & { edited?: boolean }): WebMessageRow {
  const { channel, thread = '', to: reader = null, once = null, marker = null } = draft;
  const { from, at, blocks, event, typed, title, edited } = draft;
  const body = { from, at, blocks, event, typed, title, edited };
  return { id, seq, rev: 1, channel, thread, reader, author: from.id, once, marker, replies: 0, body };
}
