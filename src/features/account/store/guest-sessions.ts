import { and, eq, getTableColumns, gt, isNull, lte, type SQL, sql } from 'drizzle-orm';
import { toWebAccount } from '../../../chat/guest-sessions.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { toPlatformIdentity } from '../../../infra/db/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  prepareQuery,
  type RowOf,
} from '../../../infra/db/sql/index.ts';

export const guestSessionTables = defineTables((schema) => {
  const { table, integer, text, json, index } = schema;

  /** A row starts as a sign-in link. Using the link turns it into a browser's session, under another token. */
  const guestSessions = table(
    'guest_sessions',
    {
      tokenHash: text().primaryKey(),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** The chat account that asked for the link, and where it did. */
      chatUserId: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      /** The page that the link opens, relative to the web app's root. */
      path: text().notNull(),
      /** The learner's user id in the web app. It is null until the link is used. */
      guestId: text(),
      /** When the account was last known to be a member of the workspace. */
      checkedAt: integer().notNull(),
      expiresAt: integer().notNull(),
    },
    (t) => [index('guest_sessions_learner').on(t.learner), index('guest_sessions_expires').on(t.expiresAt)],
  );

  return { guestSessions };
});

export type GuestSessionRow = RowOf<typeof guestSessionTables, 'guestSessions'>;

export type GuestSessionRepository = ReturnType<typeof createGuestSessionRepository>;

export function createGuestSessionRepository(database: Database) {
  const { guestSessions } = guestSessionTables(database);
  const { learners, identities } = learnerTables(database);
  const hasHash = (tokenHash: string) => eq(guestSessions.tokenHash, tokenHash);
  const deleteWhere = async (condition: SQL): Promise<void> => {
    await database.write((db) => db.delete(guestSessions).where(condition));
  };
  // This runs for every request of a guest.
  const selectUnexpired = prepareQuery((db) =>
    db
      .select({ ...getTableColumns(guestSessions), name: learners.name })
      .from(guestSessions)
      .innerJoin(learners, eq(learners.id, guestSessions.learner))
      .where(
        and(equalsPlaceholder(guestSessions.tokenHash), gt(guestSessions.expiresAt, sql.placeholder('now'))),
      ),
  );

  return {
    /** Stores a link in place of the learner's unused ones, and deletes everyone's expired links and sessions. */
    saveLink: (link: Omit<GuestSessionRow, 'guestId'>, now: number): Promise<void> =>
      database.transaction(async (tx) => {
        await tx.delete(guestSessions).where(lte(guestSessions.expiresAt, now));
        await tx
          .delete(guestSessions)
          .where(and(eq(guestSessions.learner, link.learner), isNull(guestSessions.guestId)));
        await tx.insert(guestSessions).values(link);
      }),
    /** Returns a link or session with its learner's name, unless it has expired. */
    find: (tokenHash: string, now: number) =>
      database.read((db) => fetchFirstRow(selectUnexpired(db, { tokenHash, now }))),
    /** Turns a link into a session, and makes the guest one of the learner's accounts. Returns false if the link is gone. */
    redeemLink: (
      link: Pick<GuestSessionRow, 'tokenHash'>,
      session: Pick<GuestSessionRow, 'tokenHash' | 'checkedAt' | 'expiresAt'> & { readonly guestId: string },
    ): Promise<boolean> =>
      database.transaction(async (tx) => {
        const [row] = await tx.update(guestSessions).set(session).where(hasHash(link.tokenHash)).returning();
        if (!row) return false;
        const identity = toPlatformIdentity(toWebAccount(session.guestId));
        await tx
          .insert(identities)
          .values({ ...identity, learner: row.learner })
          .onConflictDoNothing();
        return true;
      }),
    async markChecked(tokenHash: string, checkedAt: number): Promise<void> {
      await database.write((db) => db.update(guestSessions).set({ checkedAt }).where(hasHash(tokenHash)));
    },
    delete: (tokenHash: string) => deleteWhere(hasHash(tokenHash)),
    deleteByLearner: (learner: number) => deleteWhere(eq(guestSessions.learner, learner)),
    /** Deletes the links and sessions that were asked for in the matching channels. */
    async deleteByChannel(isMatch: (channelRef: ChannelRef) => boolean): Promise<void> {
      const rows = await database.read((db) => db.select().from(guestSessions));
      for (const { tokenHash, channelRef } of rows)
        if (isMatch(channelRef)) await deleteWhere(hasHash(tokenHash));
    },
  };
}
