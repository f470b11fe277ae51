import type { ChangeLogEntry, StoredWebMessage } from '../../../../chat/web-store.ts';
import { defineTables } from '../../sql/index.ts';

type MessageBody = Pick<StoredWebMessage, 'from' | 'at' | 'blocks' | 'event' | 'typed' | 'edited'> & {
  title?: string;
};

/** The web app's chat. These tables identify people by their web user IDs, not by learner ID. */
export const webChatTables = defineTables(
  ({ table, id, integer, text, json, boolean, blob, index, uniqueIndex }) => {
    const webMessages = table(
      'web_messages',
      {
        /** The number of the change log entry that added the message. */
        seq: id(),
        id: text().notNull(),
        rev: integer().notNull(),
        channel: text().notNull(),
        /** Outside a thread this is empty instead of null, so one indexed comparison covers both cases. */
        thread: text().notNull(),
        /** The only user who can see the message, or null if it is public. */
        onlyUserId: text(),
        author: text().notNull(),
        /** An idempotency key. */
        idempotencyKey: text(),
        dedupeKey: text(),
        replies: integer().notNull(),
        body: json<MessageBody>().notNull(),
      },
      (t) => [
        uniqueIndex('web_messages_id').on(t.id),
        uniqueIndex('web_messages_idempotency_key').on(t.idempotencyKey),
        index('web_messages_channel').on(t.channel, t.thread, t.seq),
      ],
    );

    /** The change log that open browsers follow. */
    const webChangeLog = table('web_change_log', {
      sequence: id(),
      nonce: text().notNull(),
      event: text().$type<ChangeLogEntry['event']>().notNull(),
      channel: text(),
      /** The only user who can see the entry. */
      onlyUserId: text(),
      /** The only user who cannot see the entry. */
      exceptUserId: text(),
      author: text(),
      data: text().notNull(),
    });

    const webChannels = table('web_channels', {
      name: text().primaryKey(),
      position: integer().notNull(),
    });

    const webFiles = table(
      'web_files',
      {
        key: text().primaryKey(),
        onlyUserId: text(),
        name: text().notNull(),
        mime: text().notNull(),
        at: integer().notNull(),
        size: integer().notNull(),
        bytes: blob().notNull(),
      },
      (t) => [index('web_files_age').on(t.at, t.key, t.size)],
    );

    const webMembers = table(
      'web_members',
      {
        id: text().primaryKey(),
        name: text().notNull(),
        /** Names that look alike have the same skeleton (Unicode TS #39). */
        skeleton: text().notNull(),
        isAdministrator: boolean().notNull(),
        /** The SHA-256 hash of the token in the member's unused link from `quorum sign-in`. */
        signInHash: text(),
        signInExpiresAt: integer(),
      },
      (t) => [uniqueIndex('web_members_skeleton').on(t.skeleton)],
    );

    /** This table has a single row. */
    const webSecret = table('web_secret', {
      id: id(),
      secret: text().notNull(),
    });

    return { webMessages, webChangeLog, webChannels, webFiles, webMembers, webSecret };
  },
);
