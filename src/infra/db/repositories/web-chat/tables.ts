import type { ChangeLogEntry, StoredWebMessage } from '../../../../chat/web-store.ts';
import { defineTables } from '../../sql/index.ts';

type MessageBody = Pick<StoredWebMessage, 'from' | 'at' | 'blocks' | 'event' | 'typed' | 'edited'> & {
  title?: string;
};

/** The web app's chat. These tables identify people by their web user IDs, not by learner ID. */
export const webChatTables = defineTables(
  ({ table, id, integer, text, json, boolean, blob, index, uniqueIndex }) => {
    const webMessages = table(
      'page_messages',
      {
        /** The number of the change log entry that added the message. */
        seq: id(),
        id: text().notNull(),
        rev: integer().notNull(),
        channel: text().notNull(),
        /** Outside a thread this is empty instead of null, so one indexed comparison covers both cases. */
        thread: text().notNull(),
        /** The only user who can see the message, or null if it is public. */
        onlyUserId: text('reader'),
        author: text().notNull(),
        /** An idempotency key. */
        idempotencyKey: text('once'),
        dedupeKey: text('marker'),
        replies: integer().notNull(),
        body: json<MessageBody>().notNull(),
      },
      (t) => [
        uniqueIndex('page_messages_id').on(t.id),
        uniqueIndex('page_messages_once').on(t.idempotencyKey),
        index('page_messages_place').on(t.channel, t.thread, t.seq),
      ],
    );

    /** The change log that open browsers follow. */
    const webChangeLog = table('page_log', {
      sequence: id('n'),
      nonce: text('tag').notNull(),
      event: text().$type<ChangeLogEntry['event']>().notNull(),
      channel: text(),
      /** The only user who can see the entry. */
      onlyUserId: text('reader'),
      /** The only user who cannot see the entry. */
      exceptUserId: text('spared'),
      author: text(),
      data: text().notNull(),
    });

    const webChannels = table('page_channels', {
      name: text().primaryKey(),
      position: integer().notNull(),
    });

    const webFiles = table(
      'page_files',
      {
        key: text().primaryKey(),
        onlyUserId: text('reader'),
        name: text().notNull(),
        mime: text().notNull(),
        at: integer().notNull(),
        size: integer().notNull(),
        bytes: blob().notNull(),
      },
      (t) => [index('page_files_age').on(t.at, t.key, t.size)],
    );

    const webMembers = table(
      'page_members',
      {
        id: text().primaryKey(),
        name: text().notNull(),
        /** Names that look alike have the same skeleton (Unicode TS #39). */
        skeleton: text().notNull(),
        isAdministrator: boolean('manages').notNull(),
      },
      (t) => [uniqueIndex('page_members_skeleton').on(t.skeleton)],
    );

    /** This table has a single row. */
    const webSecret = table('page_secret', {
      id: id(),
      secret: text().notNull(),
    });

    return { webMessages, webChangeLog, webChannels, webFiles, webMembers, webSecret };
  },
);
