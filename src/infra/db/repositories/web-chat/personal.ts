import { and, between, eq, gt, like, ne, or, sql } from 'drizzle-orm';
import {
  getDirectMessageChannelName,
  getWebEventIdPrefix,
  type WebChatStore,
} from '../../../../chat/web-store.ts';
import type { Database, Transaction } from '../../sql/index.ts';
import { deliveryTables } from '../deliveries.ts';
import {
  appendToWebChangeLog,
  lockWebChangeLogAndGetHead,
  PUBLIC_AUDIENCE,
  toWebChangeLogEntry,
} from './log.ts';
import { webMessageFromRow } from './reading.ts';
import { webChatTables } from './tables.ts';

/** Exports and erases what the web chat stores about one user. */
export function createWebChatPersonalDataMethods(
  database: Database,
): Pick<WebChatStore, 'exportUserMessages' | 'deleteUserData'> {
  const { pageFiles, pageLog, pageMembers, pageMessages } = webChatTables(database);
  const { deliveries } = deliveryTables(database);

  const belongsTo = ({ author, reader, channel }: typeof pageMessages | typeof pageLog, user: string) =>
    or(eq(author, user), eq(reader, user), eq(channel, getDirectMessageChannelName(user)));

  /** Corrects the reply counts of threads that have lost messages, and returns their first messages. */
  function recountReplies(tx: Transaction) {
    const replyCount = sql`(select count(*) from ${pageMessages} reply where reply.channel = ${pageMessages}.channel
      and reply.thread = ${pageMessages}.id and reply.reader is not distinct from ${pageMessages}.reader)`;
    return tx
      .update(pageMessages)
      .set({ replies: replyCount, rev: sql`${pageMessages.rev} + 1` })
      .where(and(gt(pageMessages.replies, 0), ne(pageMessages.replies, replyCount)))
      .returning();
  }

  return {
    async exportUserMessages(user) {
      const rows = await database.read((db) =>
        db.select().from(pageMessages).where(belongsTo(pageMessages, user)).orderBy(pageMessages.seq),
      );
      return rows.map(webMessageFromRow);
    },
    deleteUserData: (user) =>
      database.transaction(async (tx) => {
        const head = await lockWebChangeLogAndGetHead(tx);
        const deleted = await tx
          .delete(pageMessages)
          .where(belongsTo(pageMessages, user))
          .returning({ id: pageMessages.id });
        // Public replies to the user's events stay, but lose the idempotency keys that contain the user's ID.
        await tx
          .update(pageMessages)
          .set({ once: null })
          .where(like(pageMessages.once, `%:${user}:%`));
        // The keys of handled events reveal when the user was active. Unlike `like`, a range can use the index.
        const keyPrefix = `page:${getWebEventIdPrefix(user)}`;
        await tx.delete(deliveries).where(between(deliveries.key, keyPrefix, `${keyPrefix}\u{10ffff}`));
        await tx.delete(pageFiles).where(eq(pageFiles.reader, user));
        await tx.delete(pageMembers).where(eq(pageMembers.id, user));
        await tx
          .update(pageLog)
          .set({ event: 'blank', data: '', ...PUBLIC_AUDIENCE })
          .where(or(belongsTo(pageLog, user), eq(pageLog.spared, user)));
        const threadUpdates = (await recountReplies(tx)).map((row) =>
          toWebChangeLogEntry(webMessageFromRow(row)),
        );
        // The deletion goes to everyone, because a narrower audience would name the user again. An ID reveals nothing
        // to someone who never saw its message.
        const data = JSON.stringify({ ids: deleted.map(({ id }) => id) });
        await appendToWebChangeLog(tx, head, [{ event: 'gone', data }, ...threadUpdates]);
      }),
  };
}
