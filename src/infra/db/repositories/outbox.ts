/** The table of the transactional outbox. `src/bot/outbox.ts` sends its messages. Times are epoch milliseconds. */

import { randomBytes } from 'node:crypto';
import { and, eq, inArray, isNull, lte, type SQL, sql } from 'drizzle-orm';
import type { ChannelRef, Platform } from '../../../chat/index.ts';
import type { WorkspaceIdentity } from '../scope.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  getUpsertIncomingValue,
  hasRows,
  placeholderFor,
  placeholdersFor,
  prepareQuery,
  type RowOf,
} from '../sql/index.ts';
import { defineLearnerForeignKey } from './learners.ts';

export const outboxTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, index, uniqueIndex } = schema;

  /** A message that the bot has yet to send, or may have to change. */
  const outbox = table(
    'outbox',
    {
      id: permanentId(),
      /** The name of the `MessageKind` that renders it. */
      kind: text().notNull(),
      /** The ID of what it is about. This is no foreign key, so that an edit or a deletion can outlive its subject. */
      subject: text().notNull(),
      /** A kind and subject have one message for each occasion, and any number without one. */
      occasion: text(),
      /** What its kind needs to know and can't load from the subject. */
      details: json<unknown>(),
      /** The learner whose erasure drops this row. Leave it null if their erasure has to change the message instead. */
      learner: defineLearnerForeignKey(schema),
      platform: text().$type<Platform>().notNull(),
      workspaceId: text().notNull(),
      /** It is null until the post if only rendering can tell where the message goes, as for a direct message. */
      channelRef: json<ChannelRef>(),
      messageId: text(),
      /** It is sent with the message, so that a retry can find a post that was never confirmed. */
      dedupeKey: text().notNull(),
      /** A hash of what the message shows, which spares an edit that would change nothing. */
      contentHash: text(),
      /** When to render it next, or null if it is up to date. */
      dueAt: integer(),
      /** The attempts since the last one that succeeded. */
      attemptCount: integer().notNull().default(0),
      /** Counts the changes to its subject, so that an attempt that was under way doesn't clear a later one. */
      revision: integer().notNull().default(0),
    },
    (t) => [
      uniqueIndex('outbox_subject').on(t.kind, t.subject, t.occasion),
      index('outbox_due').on(t.dueAt),
      index('outbox_learner').on(t.learner),
    ],
  );

  return { outbox };
});

export type OutboxMessage<Details = unknown> = Omit<RowOf<typeof outboxTables, 'outbox'>, 'details'> & {
  readonly details: Details;
};

export interface NewOutboxMessage
  extends Partial<
    Pick<OutboxMessage, 'occasion' | 'details' | 'learner' | 'messageId' | 'dedupeKey' | 'attemptCount'>
  > {
  readonly kind: string;
  readonly subject: string | number;
  /** A channel or, if its kind says where it goes, just the workspace. */
  readonly place: ChannelRef | WorkspaceIdentity;
}

/** The occasion of a message of which its subject has only one, such as a card. */
export const ONLY_MESSAGE = '';

const STALE = { dueAt: 0, revision: sql`outbox.revision + 1` };

const upsertMessage = prepareQuery((db) => {
  const { outbox } = outboxTables(db);
  const columns = ['kind', 'subject', 'occasion', 'details', 'learner', 'dedupeKey', 'attemptCount'] as const;
  return db
    .insert(outbox)
    .values({
      ...placeholdersFor(outbox, ...columns, 'platform', 'workspaceId', 'channelRef', 'messageId'),
      dueAt: 0,
    })
    .onConflictDoUpdate({
      target: [outbox.kind, outbox.subject, outbox.occasion],
      set: {
        ...STALE,
        details: sql`coalesce(case when ${outbox.messageId} is null then ${getUpsertIncomingValue(outbox.details)} end, ${outbox.details})`,
      },
    })
    .returning();
});

/**
 * Makes a message due. Call it in the transaction that changes its subject. If its occasion already has a message, that
 * one is rendered again, and takes the new details only if it hasn't been posted.
 */
export function enqueueMessage(
  db: DatabaseConnection,
  { subject, place, ...message }: NewOutboxMessage,
): Promise<OutboxMessage> {
  return fetchFirstRowOrThrow(
    upsertMessage(db, {
      occasion: null,
      details: null,
      learner: null,
      messageId: null,
      dedupeKey: randomBytes(6).toString('hex'),
      attemptCount: 0,
      ...message,
      subject: String(subject),
      platform: place.platform,
      workspaceId: place.workspaceId,
      channelRef: 'channel' in place ? place : null,
    }),
  );
}

/** @param subjectIds A query that selects one column, named `id`. */
export const matchSubjects = (kinds: readonly string[], subjectIds: SQL): SQL =>
  sql`outbox.kind in ${kinds} and outbox.subject in (select cast(id as text) from (${subjectIds}) subjects)`;

/** Makes the messages that already exist for some subjects due again. See `matchSubjects`. */
export async function markMessagesStale(db: DatabaseConnection, condition: SQL): Promise<void> {
  await db.update(outboxTables(db).outbox).set(STALE).where(condition);
}

export interface DueMessageFilter {
  readonly platform?: Platform;
  readonly subject?: string | number;
  readonly limit?: number;
}

export type OutboxRepository = ReturnType<typeof createOutboxRepository>;

export function createOutboxRepository(database: Database) {
  const { outbox } = outboxTables(database);
  const isDue = lte(outbox.dueAt, placeholderFor(outbox.dueAt, 'now'));

  const claimMessage = prepareQuery((db) =>
    db
      .update(outbox)
      .set({ dueAt: placeholderFor(outbox.dueAt, 'retryAt'), attemptCount: sql`"attemptCount" + 1` })
      .where(and(equalsPlaceholder(outbox.id), isDue))
      .returning(),
  );

  return {
    /** See `enqueueMessage`. */
    enqueue: (message: NewOutboxMessage): Promise<OutboxMessage> =>
      database.write((db) => enqueueMessage(db, message)),
    get: (id: number): Promise<OutboxMessage | undefined> =>
      database.read((db) => fetchFirstRow(db.select().from(outbox).where(eq(outbox.id, id)))),
    /** Returns the due messages of these kinds, in the order in which they were first enqueued. */
    listDue: (
      kinds: readonly string[],
      now: number,
      { platform, subject, limit = Number.MAX_SAFE_INTEGER }: DueMessageFilter = {},
    ): Promise<OutboxMessage[]> =>
      database.read((db) =>
        db
          .select()
          .from(outbox)
          .where(
            and(
              lte(outbox.dueAt, now),
              inArray(outbox.kind, kinds),
              platform && eq(outbox.platform, platform),
              subject === undefined ? undefined : eq(outbox.subject, String(subject)),
            ),
          )
          // `id + 0` keeps the planner from scanning the whole table in primary key order.
          .orderBy(sql`id + 0`)
          .limit(limit),
      ),
    /** Postpones a message if neither it nor an earlier one of its kind and subject has been posted, and says if it did. */
    postponeIfBehind: (id: number, dueAt: number): Promise<boolean> =>
      database.write((db) => {
        const isBehind = sql`exists (select 1 from outbox earlier where earlier.kind = outbox.kind
          and earlier.subject = outbox.subject and earlier.id < outbox.id and earlier."messageId" is null)`;
        return hasRows(
          db
            .update(outbox)
            .set({ dueAt })
            .where(and(eq(outbox.id, id), isNull(outbox.messageId), isBehind))
            .returning(),
        );
      }),
    /**
     * Counts an attempt and schedules the retry, so that neither a failure nor a crash has anything to record.
     * Returns `undefined` if the message is no longer due.
     */
    claim: (id: number, now: number, retryAt: number): Promise<OutboxMessage | undefined> =>
      database.write((db) => fetchFirstRow(claimMessage(db, { id, now, retryAt }))),
    /**
     * Records what an attempt did. The message stays due if its subject has changed since the claim.
     *
     * @param next When it is due again, null if only a change makes it so, or `never`, which deletes the row.
     */
    finish: (
      { id, revision, channelRef, messageId, contentHash }: OutboxMessage,
      next: number | null | 'never',
    ): Promise<void> =>
      database.transaction(async (tx) => {
        const isUnchanged = and(eq(outbox.id, id), eq(outbox.revision, revision));
        const shown = { channelRef, messageId, contentHash, attemptCount: 0 };
        const settled =
          next === 'never'
            ? tx.delete(outbox).where(isUnchanged).returning()
            : tx
                .update(outbox)
                .set({ ...shown, dueAt: next })
                .where(isUnchanged)
                .returning();
        if (!(await hasRows(settled))) await tx.update(outbox).set(shown).where(eq(outbox.id, id));
      }),
    /** Deletes the rows of a kind's messages about a subject that have yet to be posted. */
    async removeUnposted({ kind, subject }: OutboxMessage): Promise<void> {
      await database.write((db) =>
        db
          .delete(outbox)
          .where(and(eq(outbox.kind, kind), eq(outbox.subject, subject), isNull(outbox.messageId))),
      );
    },
    /** Deletes the row of a message that is gone or can't be delivered, even if its subject has just changed. */
    async remove(id: number): Promise<void> {
      await database.write((db) => db.delete(outbox).where(eq(outbox.id, id)));
    },
  };
}
