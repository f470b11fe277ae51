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

export type WebMessageRow = RowOf<typeof webChatTables, 'pageMessages'>;

/** Selects messages, each with the number of replies that only the `viewer` can see below a public message. */
function selectForViewer(db: DatabaseConnection) {
  const { pageMessages } = webChatTables(db);
  const privateReplies = sql`(select count(*) from ${pageMessages} reply
    where reply.channel = ${pageMessages}.channel and reply.thread = ${pageMessages}.id
      and reply.reader = ${placeholderFor(pageMessages.reader, 'viewer')} and ${pageMessages}.reader is null)`;
  return db
    .select({ ...getTableColumns(pageMessages), privateReplies: privateReplies.mapWith(Number) })
    .from(pageMessages);
}

export const selectWebMessage = prepareQuery((db) =>
  selectForViewer(db).where(equalsPlaceholder(webChatTables(db).pageMessages.id)),
);

export const selectWebMessageByIdempotencyKey = prepareQuery((db) => {
  const { pageMessages } = webChatTables(db);
  return db.select().from(pageMessages).where(equalsPlaceholder(pageMessages.once));
});

export const selectWebChannels = prepareQuery((db) => {
  const { pageChannels } = webChatTables(db);
  return db.select().from(pageChannels).orderBy(pageChannels.position);
});

export function webMessageFromRow(row: WebMessageRow & { privateReplies?: number }): StoredWebMessage {
  const { id, seq, rev, channel, thread, reader, replies, privateReplies = 0 } = row;
  const { title, ...content } = row.body;
  return {
    ...content,
    id,
    seq,
    rev,
    channel,
    ...(thread && { thread }),
    ...(reader !== null && { to: reader }),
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
  const { pageMessages } = webChatTables(database);
  const isInThread = and(equalsPlaceholder(pageMessages.channel), equalsPlaceholder(pageMessages.thread));
  const isVisible = or(isNull(pageMessages.reader), equalsPlaceholder(pageMessages.reader, 'viewer'));

  const selectRecent = prepareQuery((db) =>
    selectForViewer(db)
      .where(and(isInThread, lt(pageMessages.seq, placeholderFor(pageMessages.seq, 'before')), isVisible))
      .orderBy(desc(pageMessages.seq))
      .limit(sql.placeholder('limit')),
  );
  const selectByMarker = prepareQuery((db) =>
    db
      .select()
      .from(pageMessages)
      .where(and(isInThread, equalsPlaceholder(pageMessages.marker)))
      .orderBy(desc(pageMessages.seq))
      .limit(1),
  );

  async function findMessage(query: (db: DatabaseConnection) => Promise<WebMessageRow[]>) {
    const row = await fetchFirstRow(database.read(query));
    return row && webMessageFromRow(row);
  }

  return {
    get: (id, viewer) => findMessage((db) => selectWebMessage(db, { id, viewer })),
    findByIdempotencyKey: (once) => findMessage((db) => selectWebMessageByIdempotencyKey(db, { once })),
    async listRecentMessages({ channel, thread = '', viewer, before = Number.MAX_SAFE_INTEGER, limit }) {
      // One extra row reveals whether there are older messages.
      const rows = await database.read((db) =>
        selectRecent(db, { channel, thread, viewer, before, limit: limit + 1 }),
      );
      return { messages: rows.slice(0, limit).reverse().map(webMessageFromRow), more: rows.length > limit };
    },
    findByDedupeKey: (channel, thread, marker) =>
      findMessage((db) => selectByMarker(db, { channel, thread: thread ?? '', marker })),
    listChannels: async () => (await database.read(selectWebChannels)).map(({ name }) => name),
  };
}
