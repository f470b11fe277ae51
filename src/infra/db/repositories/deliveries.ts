/** The events that are being answered and those that have been handled. Both survive a restart. */

import { DAY_MS } from '@quorum/util';
import { and, eq, inArray, isNull, lt, or, sql } from 'drizzle-orm';
import type { ChatEvent, ChatUser } from '../../../chat/index.ts';
import { toPlatformIdentity } from '../scope.ts';
import {
  buildInsertSelectList,
  chooseByDialect,
  createGroupCommit,
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  hasRows,
  pipelineQueries,
  placeholderFor,
  placeholdersFor,
  prepareQuery,
} from '../sql/index.ts';
import { purgeAnsweredRequest } from './purge.ts';

/** The placeholder owner of a delivery that is waiting for any process to claim it. */
export const UNCLAIMED_DELIVERY_OWNER = 'queue';

export interface PendingChatDelivery {
  readonly key: string;
  /** The key of the conversation within which replies are ordered. */
  readonly conversation: string;
  /** A process id, or `UNCLAIMED_DELIVERY_OWNER`. */
  readonly owner: string;
}

export interface StoredChatDelivery extends PendingChatDelivery {
  readonly event: ChatEvent;
  /** Adapter-specific JSON data that is needed to send the reply. */
  readonly replyContext: unknown;
  readonly at: number;
}

export const deliveryTables = defineTables((schema) => {
  const { table, integer, text, json, index } = schema;

  /** The keys of events that have been handled, so that a redelivered event is recognized. */
  const deliveries = table('deliveries', { key: text().primaryKey(), at: integer().notNull() }, (t) => [
    index('deliveries_at').on(t.at),
  ]);

  /**
   * Events that have not been answered yet. A row is written before the platform gets its acknowledgment and deleted
   * after the reply is sent. It refers to a platform account, because a new user has no learner row at that point.
   */
  const inbox = table(
    'inbox',
    {
      key: text().primaryKey(),
      platform: text().$type<ChatUser['platform']>().notNull(),
      /** Together with `platform` and `userId`, this matches the key of `identities`. */
      userIdScope: text().notNull(),
      userId: text().notNull(),
      at: integer().notNull(),
      event: json<ChatEvent>().notNull(),
      /** The adapter's reply address. It may contain a short-lived token, so it must not be shown or exported. */
      replyContext: json<unknown>().notNull(),
      /** The reply as JSON, once it is ready. */
      storedReply: text(),
      /** The number of processes that died while they owned this event. */
      crashedAttemptCount: integer().notNull().default(0),
      conversation: text().notNull().default(''),
      /** The ID of the process that is handling the event. */
      owner: text().notNull().default(''),
      /** This is 1 once later events in the conversation no longer wait for this one. */
      isNonBlocking: integer().notNull().default(0),
    },
    (t) => [
      index('inbox_user').on(t.platform, t.userIdScope, t.userId),
      index('inbox_conversation').on(t.conversation),
    ],
  );

  return { deliveries, inbox };
});

const INBOX_RETENTION_MS = DAY_MS;
const HANDLED_KEY_RETENTION_MS = 7 * DAY_MS;

/** Deleting old keys costs more than adding one, so it happens only once per this many events, and in small batches. */
const EVENTS_PER_CLEANUP = 500;
const MAX_ROWS_PER_CLEANUP = 5_000;

/** An event that was handled just before a power failure is handled again, as it would be after a crash. */
const WITHOUT_FSYNC = { withoutFsync: true };

/**
 * Stores in-flight and handled deliveries, so that interrupted ones are recovered after a restart and
 * duplicates are recognized. A delivery is marked as handled only after its work is done. Marks expire after
 * a week, and no platform redelivers after a day.
 */
export type DeliveryRepository = ReturnType<typeof createDeliveryRepository>['deliveries'];

/** @returns The repository, and a function that waits for its queued writes. */
export function createDeliveryRepository(database: Database) {
  const { deliveries, inbox } = deliveryTables(database);
  const isOwned = and(equalsPlaceholder(inbox.key), equalsPlaceholder(inbox.owner));
  const handledAt = sql<unknown>`(select at from ${deliveries} where key = ${placeholderFor(inbox.key)})`;

  const selectHandled = prepareQuery((db) =>
    db.select({ at: deliveries.at }).from(deliveries).where(equalsPlaceholder(deliveries.key)),
  );
  const insertHandled = prepareQuery((db) =>
    db
      .insert(deliveries)
      .values(placeholdersFor(deliveries, 'key', 'at'))
      .onConflictDoNothing(),
  );
  const selectAnswer = prepareQuery((db) =>
    db.select({ storedReply: inbox.storedReply }).from(inbox).where(equalsPlaceholder(inbox.key)),
  );
  // The first answer wins, because a process that was presumed dead may still finish after its replacement.
  const saveAnswer = prepareQuery((db) =>
    db
      .update(inbox)
      .set(placeholdersFor(inbox, 'storedReply'))
      .where(and(equalsPlaceholder(inbox.key), isNull(inbox.storedReply))),
  );
  // A row gets its `rowid` under its conversation's lock, so all earlier rows of that conversation have committed. The
  // statement takes the lock itself, because a transaction would add round trips before every acknowledgment.
  const insertUnlessHandled = prepareQuery((db) => {
    const values = placeholdersFor(
      inbox,
      'key',
      'platform',
      'userIdScope',
      'userId',
      'at',
      'event',
      'replyContext',
      'conversation',
      'owner',
    );
    const lock = chooseByDialect(db, {
      sqlite: sql.empty(),
      postgres: sql`from pg_advisory_xact_lock(hashtextextended(${values.conversation}, 0))`,
    });
    return db
      .insert(inbox)
      .select(sql`select ${buildInsertSelectList(inbox, values)} ${lock} where ${handledAt} is null`)
      .onConflictDoNothing()
      .returning({ key: inbox.key });
  });
  const selectConversationQueue = prepareQuery((db) =>
    db
      .select({ key: inbox.key, owner: inbox.owner, isNonBlocking: inbox.isNonBlocking, handledAt })
      .from(inbox)
      .where(equalsPlaceholder(inbox.conversation))
      .orderBy(sql`rowid`),
  );
  const deleteOwned = prepareQuery((db) => db.delete(inbox).where(isOwned));
  const markPassed = prepareQuery((db) =>
    db.update(inbox).set({ isNonBlocking: 1 }).where(equalsPlaceholder(inbox.key)),
  );
  const changeOwner = prepareQuery((db) =>
    db
      .update(inbox)
      .set({
        owner: placeholderFor(inbox.owner, 'newOwner'),
        crashedAttemptCount: sql`"crashedAttemptCount" + ${placeholderFor(inbox.crashedAttemptCount)}`,
        isNonBlocking: sql`"isNonBlocking" | ${placeholderFor(inbox.isNonBlocking)}`,
      })
      .where(isOwned)
      .returning(),
  );
  // Expired rows of every platform are included, because nothing asks about a platform that is no longer served.
  const selectUnanswered = prepareQuery((db) =>
    db
      .select({ key: inbox.key, conversation: inbox.conversation, owner: inbox.owner, at: inbox.at })
      .from(inbox)
      .where(or(equalsPlaceholder(inbox.platform), lt(inbox.at, placeholderFor(inbox.at, 'cutoff'))))
      .orderBy(sql`rowid`),
  );

  async function claim(db: DatabaseConnection, delivery: StoredChatDelivery): Promise<string[] | undefined> {
    const { key, owner, event, replyContext } = delivery;
    const values = { ...delivery, ...toPlatformIdentity(event.user), event, replyContext };
    const [wasInserted, queue] = await pipelineQueries([
      hasRows(insertUnlessHandled(db, values)),
      selectConversationQueue(db, delivery),
    ]);
    const ownRow = queue.find((row) => row.key === key && row.owner === owner);
    if (ownRow?.handledAt === null) return listBlockingKeys(queue, key);
    // Another process handled the event while this one was waiting for the lock.
    if (ownRow && wasInserted) await deleteOwned(db, delivery);
    return undefined;
  }

  // SQLite syncs on the thread that acknowledges events, so a backlog shares one sync. Postgres groups commits itself.
  const claims = createGroupCommit(database, async (tx, group: readonly StoredChatDelivery[]) => {
    const results = [];
    for (const delivery of group) results.push(await claim(tx, delivery));
    return results;
  });

  async function deleteOldKeys(db: DatabaseConnection, now: number): Promise<void> {
    const oldKeys = db
      .select({ key: deliveries.key })
      .from(deliveries)
      .where(lt(deliveries.at, now - HANDLED_KEY_RETENTION_MS))
      .orderBy(deliveries.at)
      .limit(MAX_ROWS_PER_CLEANUP);
    await db.delete(deliveries).where(inArray(deliveries.key, oldKeys));
  }

  let handledCount = 0;

  const repository = {
    /**
     * Stores and claims a delivery before it is acknowledged. The owner may safely call this again.
     * @returns The same keys as `listPredecessors`, or `undefined` if the delivery was already handled or
     *   belongs to another process.
     */
    saveAndClaim: (delivery: StoredChatDelivery): Promise<readonly string[] | undefined> =>
      database.dialect === 'sqlite' ? claims.add(delivery) : database.write((db) => claim(db, delivery)),
    /**
     * Returns, in order, the keys of earlier unanswered deliveries in the conversation that still block this
     * one.
     */
    listPredecessors: (key: string, conversation: string): Promise<readonly string[]> =>
      database.read(async (db) =>
        listBlockingKeys(await selectConversationQueue(db, { key, conversation }), key),
      ),
    /** Lets later deliveries in the conversation proceed without waiting for this one. */
    async markNonBlocking(key: string): Promise<void> {
      await database.write((db) => markPassed(db, { key }), WITHOUT_FSYNC);
    },
    isHandled: (key: string): Promise<boolean> => database.read((db) => hasRows(selectHandled(db, { key }))),
    /** Whether the delivery is either handled or waiting in the inbox. */
    isKnown: (key: string): Promise<boolean> =>
      database.read(async (db) => {
        // The tables are read in the order in which an event passes through them, so it cannot be missed in between.
        const results = await pipelineQueries([selectAnswer(db, { key }), selectHandled(db, { key })]);
        return results.some((rows) => rows.length > 0);
      }),
    /**
     * Marks a delivery as handled. The mark survives a process crash immediately, and a power failure shortly
     * afterward.
     * @param storedReply The serialized reply, which is stored in the delivery's inbox row, if any, and deleted with
     *   it.
     */
    async markHandled(key: string, at: number, storedReply?: string): Promise<void> {
      if (storedReply === undefined)
        await database.write((db) => insertHandled(db, { key, at }), WITHOUT_FSYNC);
      else
        await database.transaction(
          (tx) => pipelineQueries([saveAnswer(tx, { key, storedReply }), insertHandled(tx, { key, at })]),
          WITHOUT_FSYNC,
        );
      if (handledCount++ % EVENTS_PER_CLEANUP === 0)
        await database.write((db) => deleteOldKeys(db, at), WITHOUT_FSYNC);
    },
    /** Returns the first reply that was passed to `markHandled`. */
    async getStoredReply(key: string): Promise<string | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectAnswer(db, { key })));
      return row?.storedReply ?? undefined;
    },
    /**
     * Records that a process is stopping on purpose, so that its exit does not count as a crash against its
     * deliveries.
     */
    async recordCleanShutdown(owner: string): Promise<void> {
      // The process that takes over cannot tell a shutdown from a crash and always adds one, so this offsets it.
      await database.write((db) =>
        db
          .update(inbox)
          .set({ crashedAttemptCount: sql`"crashedAttemptCount" - 1` })
          .where(eq(inbox.owner, owner)),
      );
    },
    /** Removes the delivery from the inbox if this owner still holds it. It is as durable as `markHandled`. */
    async removeAnswered(key: string, owner: string): Promise<void> {
      await database.write(async (db) => {
        await deleteOwned(db, { key, owner });
        purgeAnsweredRequest(db, key);
      }, WITHOUT_FSYNC);
    },
    /**
     * Lists a platform's unanswered deliveries in arrival order. Deliveries over a day old, on any platform,
     * are deleted and counted in `dropped`.
     */
    async pruneAndListPending(
      platform: ChatUser['platform'],
      now: number,
    ): Promise<{ readonly rows: readonly PendingChatDelivery[]; readonly dropped: number }> {
      const cutoff = now - INBOX_RETENTION_MS;
      const allRows = await database.read((db) => selectUnanswered(db, { platform, cutoff }));
      const rows = allRows.filter(({ at }) => at >= cutoff);
      const dropped = allRows.length - rows.length;
      if (dropped > 0) await database.write((db) => db.delete(inbox).where(lt(inbox.at, cutoff)));
      return { rows, dropped };
    },
    /**
     * Transfers a delivery and returns it with a crash count of at least 1, or returns `undefined` if `owner`
     * does not own it.
     * @param reason `ended` means that its process died, which is counted. `failed` means that its reply
     *   failed, which unblocks later deliveries.
     */
    async transferOwnership(
      key: string,
      owner: string,
      newOwner: string,
      reason?: 'ended' | 'failed',
    ): Promise<StoredChatDelivery | undefined> {
      const values = {
        key,
        owner,
        newOwner,
        crashedAttemptCount: Number(reason === 'ended'),
        isNonBlocking: Number(reason === 'failed'),
      };
      const row = await database.write((db) => fetchFirstRow(changeOwner(db, values)));
      if (!row) return undefined;
      const { conversation, event, crashedAttemptCount, replyContext, at } = row;
      return {
        key,
        conversation,
        owner: newOwner,
        event: { ...event, crashedAttemptCount: Math.max(crashedAttemptCount, 1) },
        replyContext,
        at,
      };
    },
  };
  return { deliveries: repository, flush: claims.flush };
}

/** Returns the keys of the earlier events in a conversation that the given event has to wait for. */
function listBlockingKeys(queue: readonly { key: string; isNonBlocking: number }[], key: string): string[] {
  const position = queue.findIndex((row) => row.key === key);
  return queue.filter(({ isNonBlocking }, index) => index < position && !isNonBlocking).map((row) => row.key);
}
