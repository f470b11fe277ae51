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
  const { webFiles, webChangeLog, webMembers, webMessages } = webChatTables(database);
  const { deliveries } = deliveryTables(database);

  const belongsTo = (
    { author, onlyUserId, channel }: typeof webMessages | typeof webChangeLog,
    user: string,
  ) => or(eq(author, user), eq(onlyUserId, user), eq(channel, getDirectMessageChannelName(user)));

  /** Corrects the reply counts of threads that have lost messages, and returns their first messages. */
  function recountReplies(tx: Transaction) {
    const replyCount = sql`(select count(*) from ${webMessages} reply where reply.channel = ${webMessages}.channel
      and reply.thread = ${webMessages}.id and reply."onlyUserId" is not distinct from ${webMessages}."onlyUserId")`;
    return tx
      .update(webMessages)
      .set({ replies: replyCount, rev: sql`${webMessages.rev} + 1` })
      .where(and(gt(webMessages.replies, 0), ne(webMessages.replies, replyCount)))
      .returning();
  }

  return {
    async exportUserMessages(user) {
      const rows = await database.read((db) =>
        db.select().from(webMessages).where(belongsTo(webMessages, user)).orderBy(webMessages.seq),
      );
      return rows.map(webMessageFromRow);
    },
    deleteUserData: (user) =>
      database.transaction(async (tx) => {
        const head = await lockWebChangeLogAndGetHead(tx);
        const deleted = await tx
          .delete(webMessages)
          .where(belongsTo(webMessages, user))
          .returning({ id: webMessages.id });
        // Public replies to the user's events stay, but lose the idempotency keys that contain the user's ID.
        await tx
          .update(webMessages)
          .set({ idempotencyKey: null })
          .where(like(webMessages.idempotencyKey, `%:${user}:%`));
        // The keys of handled events reveal when the user was active. Unlike `like`, a range can use the index.
        const keyPrefix = `page:${getWebEventIdPrefix(user)}`;
        await tx.delete(deliveries).where(between(deliveries.key, keyPrefix, `${keyPrefix}\u{10ffff}`));
        await tx.delete(webFiles).where(eq(webFiles.onlyUserId, user));
        await tx.delete(webMembers).where(eq(webMembers.id, user));
        await tx
          .update(webChangeLog)
          .set({ event: 'blank', data: '', ...PUBLIC_AUDIENCE })
          .where(or(belongsTo(webChangeLog, user), eq(webChangeLog.exceptUserId, user)));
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
