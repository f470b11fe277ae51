import { and, desc, getTableColumns, isNull, lt, or, sql } from 'drizzle-orm';
import type { StoredWebMessage, WebChatStore } from '../../../../chat/web-store.ts';
import {
  type Database,
  type DatabaseConnection,
  equalsPlaceholder,
  fetchFirstRow,
  placeholderFor,
  prepareQuery,
  type RowOf,
} from '../../sql/index.ts';
import { webChatTables } from './tables.ts';

export type WebMessageRow = RowOf<typeof webChatTables, 'webMessages'>;

/** Selects messages, each with the number of replies that only the `viewer` can see below a public message. */
function selectForViewer(db: DatabaseConnection) {
  const { webMessages } = webChatTables(db);
  const privateReplies = sql`(select count(*) from ${webMessages} reply
    where reply.channel = ${webMessages}.channel and reply.thread = ${webMessages}.id
      and reply."onlyUserId" = ${placeholderFor(webMessages.onlyUserId, 'viewer')} and ${webMessages}."onlyUserId" is null)`;
  return db
    .select({ ...getTableColumns(webMessages), privateReplies: privateReplies.mapWith(Number) })
    .from(webMessages);
}

export const selectWebMessage = prepareQuery((db) =>
  selectForViewer(db).where(equalsPlaceholder(webChatTables(db).webMessages.id)),
);

export const selectWebMessageByIdempotencyKey = prepareQuery((db) => {
  const { webMessages } = webChatTables(db);
  return db.select().from(webMessages).where(equalsPlaceholder(webMessages.idempotencyKey));
});

export const selectWebChannels = prepareQuery((db) => {
  const { webChannels } = webChatTables(db);
  return db.select().from(webChannels).orderBy(webChannels.position);
});

export function webMessageFromRow(row: WebMessageRow & { privateReplies?: number }): StoredWebMessage {
  const { id, seq, rev, channel, thread, onlyUserId, replies, privateReplies = 0 } = row;
  const { title, ...content } = row.body;
  return {
    ...content,
    id,
    seq,
    rev,
    channel,
    ...(thread && { thread }),
    ...(onlyUserId !== null && { to: onlyUserId }),
    ...((title !== undefined || replies + privateReplies > 0) && {
      replies: { title, count: replies, ...(privateReplies > 0 && { own: privateReplies }) },
    }),
  };
}

export function createWebChatReadMethods(
  database: Database,
): Pick<
  WebChatStore,
  'get' | 'findByIdempotencyKey' | 'listRecentMessages' | 'findByDedupeKey' | 'listChannels'
> {
  const { webMessages } = webChatTables(database);
  const isInThread = and(equalsPlaceholder(webMessages.channel), equalsPlaceholder(webMessages.thread));
  const isVisible = or(isNull(webMessages.onlyUserId), equalsPlaceholder(webMessages.onlyUserId, 'viewer'));

  const selectRecent = prepareQuery((db) =>
    selectForViewer(db)
      .where(and(isInThread, lt(webMessages.seq, placeholderFor(webMessages.seq, 'before')), isVisible))
      .orderBy(desc(webMessages.seq))
      .limit(sql.placeholder('limit')),
  );
  const selectByMarker = prepareQuery((db) =>
    db
      .select()
      .from(webMessages)
      .where(and(isInThread, equalsPlaceholder(webMessages.dedupeKey)))
      .orderBy(desc(webMessages.seq))
      .limit(1),
  );

  async function findMessage(query: (db: DatabaseConnection) => Promise<WebMessageRow[]>) {
    const row = await fetchFirstRow(database.read(query));
    return row && webMessageFromRow(row);
  }

  return {
    get: (id, viewer) => findMessage((db) => selectWebMessage(db, { id, viewer })),
    findByIdempotencyKey: (idempotencyKey) =>
      findMessage((db) => selectWebMessageByIdempotencyKey(db, { idempotencyKey })),
    async listRecentMessages({ channel, thread = '', viewerId, beforeSeq = Number.MAX_SAFE_INTEGER, limit }) {
      // One extra row reveals whether there are older messages.
      const rows = await database.read((db) =>
        selectRecent(db, { channel, thread, viewer: viewerId, before: beforeSeq, limit: limit + 1 }),
      );
      return { messages: rows.slice(0, limit).reverse().map(webMessageFromRow), more: rows.length > limit };
    },
    findByDedupeKey: (channel, thread, dedupeKey) =>
      findMessage((db) => selectByMarker(db, { channel, thread: thread ?? '', dedupeKey })),
    listChannels: async () => (await database.read(selectWebChannels)).map(({ name }) => name),
  };
}
