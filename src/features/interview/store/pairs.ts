/** Storage for the weekly pairs: who asked for one, and each pairing. Times are epoch milliseconds. */

import { and, desc, eq, gt, inArray, lt, not, sql } from 'drizzle-orm';
import { chunk } from 'es-toolkit';
import type { ChannelRef } from '../../../chat/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import { markMessagesStale, matchSubjects } from '../../../infra/db/repositories/outbox.ts';
import {
  type Database,
  defineTables,
  fetchFirstRow,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { seasonTables } from '../../season/store/seasons.ts';
import { type Pair, type PairSeat, type PoolMember, REMEMBERED_PAIRINGS } from '../rules/pairing.ts';

/** The kinds of message in the outbox whose subject is a pairing. */
export const PAIRING_MESSAGES = { pairs: 'weekly-pairs', notice: 'pairing-notice' };

export const pairTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, flag, primaryKey, index, uniqueIndex } = schema;

  /** The members of a workspace who asked to be paired every week. */
  const pairingPool = table(
    'pairing_pool',
    {
      scope: text().notNull(),
      learner: defineLearnerForeignKey(schema).notNull(),
      joinedAt: integer().notNull(),
      doubledAt: integer().notNull().default(0),
    },
    (t) => [primaryKey(t.scope, t.learner), index('pairing_pool_learner').on(t.learner)],
  );

  /** The unique index gives each opening of a unit one pairing. */
  const pairings = table(
    'pairings',
    {
      id: permanentId(),
      scope: text().notNull(),
      unitOpenedAt: integer().notNull(),
      unitId: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
    },
    (t) => [uniqueIndex('pairings_opening').on(t.scope, t.unitOpenedAt)],
  );

  /** `PairSeat` documents the columns. */
  const pairSeats = table(
    'pair_seats',
    {
      pairing: integer()
        .notNull()
        .references(() => pairings.id, { onDelete: 'cascade' }),
      pair: integer().notNull(),
      learner: defineLearnerForeignKey(schema).notNull(),
      hasResponded: flag(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.pairing, t.pair, t.learner), index('pair_seats_learner').on(t.learner)],
  );

  return { pairingPool, pairings, pairSeats };
});

export type Pairing = RowOf<typeof pairTables, 'pairings'>;

/** Marks the messages that name a learner's pairs to be rendered again. */
export const markLearnerPairsStale = (tx: Transaction, learner: number): Promise<void> =>
  markMessagesStale(
    tx,
    matchSubjects(
      [PAIRING_MESSAGES.pairs],
      sql`select pairing as id from pair_seats where learner = ${learner}`,
    ),
  );

/** A statement can have only so many parameters. */
const INSERT_BATCH_SIZE = 1000;

export type PairRepository = ReturnType<typeof createPairRepository>;

export function createPairRepository(database: Database) {
  const { pairingPool: pool, pairings, pairSeats: seats } = pairTables(database);
  const { seasons } = seasonTables(database);
  const { learners } = learnerTables(database);
  const isMember = (scope: string, learner: number) => and(eq(pool.scope, scope), eq(pool.learner, learner));

  return {
    /** Joining again forgives the pairings that a member has ignored. */
    async join(scope: string, learner: number, joinedAt: number): Promise<void> {
      await database.write((db) =>
        db
          .insert(pool)
          .values({ scope, learner, joinedAt })
          .onConflictDoUpdate({ target: [pool.scope, pool.learner], set: { joinedAt } }),
      );
    },
    async leave(scope: string, learner: number): Promise<void> {
      await database.write((db) => db.delete(pool).where(isMember(scope, learner)));
    },
    listMembers: (scope: string): Promise<PoolMember[]> =>
      database.read((db) => db.select().from(pool).where(eq(pool.scope, scope)).orderBy(pool.learner)),
    /** Lists the scopes of the pools that a learner is in. */
    async listPools(learner: number): Promise<string[]> {
      const rows = await database.read((db) =>
        db.select().from(pool).where(eq(pool.learner, learner)).orderBy(pool.scope),
      );
      return rows.map(({ scope }) => scope);
    },
    /** Lists the scopes in which a unit has opened after `since`, with someone already in the pool, and without a pairing. */
    async listDue(since: number): Promise<string[]> {
      const isPaired = sql`exists (select 1 from pairings where pairings.scope = seasons.scope and pairings."unitOpenedAt" = seasons."unitOpenedAt")`;
      const rows = await database.read((db) =>
        db
          .selectDistinct({ scope: seasons.scope })
          .from(seasons)
          .innerJoin(pool, and(eq(pool.scope, seasons.scope), lt(pool.joinedAt, seasons.unitOpenedAt)))
          .where(and(gt(seasons.unitOpenedAt, since), not(isPaired))),
      );
      return rows.map(({ scope }) => scope);
    },
    /** Returns the new pairing's ID, or `undefined` if the opening already has one. */
    add: (pairing: Omit<Pairing, 'id'>, pairs: readonly Pair[], at: number): Promise<number | undefined> =>
      database.transaction(async (tx) => {
        const added = await fetchFirstRow(
          tx.insert(pairings).values(pairing).onConflictDoNothing().returning(),
        );
        if (!added) return undefined;
        const rows = pairs.flatMap((members, pair) =>
          members.map((learner) => ({ pairing: added.id, pair, learner, at })),
        );
        for (const batch of chunk(rows, INSERT_BATCH_SIZE)) await tx.insert(seats).values(batch);
        const doubled = pairs[0]?.find((learner) => pairs[1]?.includes(learner));
        if (doubled) await tx.update(pool).set({ doubledAt: at }).where(isMember(pairing.scope, doubled));
        return added.id;
      }),
    get: (id: number): Promise<Pairing | undefined> =>
      database.read((db) => fetchFirstRow(db.select().from(pairings).where(eq(pairings.id, id)))),
    findLatest: (scope: string): Promise<Pairing | undefined> =>
      database.read((db) =>
        fetchFirstRow(
          db.select().from(pairings).where(eq(pairings.scope, scope)).orderBy(desc(pairings.id)).limit(1),
        ),
      ),
    listSeats: (pairing: number) =>
      database.read((db) =>
        db
          .select({ pair: seats.pair, learner: seats.learner, isHidden: learners.hidden })
          .from(seats)
          .innerJoin(learners, eq(learners.id, seats.learner))
          .where(eq(seats.pairing, pairing))
          .orderBy(seats.pair, seats.learner),
      ),
    /** Lists the seats of a workspace's latest pairings, newest first. */
    listHistory: (scope: string): Promise<PairSeat[]> =>
      database.read((db) => {
        const latest = db
          .select({ id: pairings.id })
          .from(pairings)
          .where(eq(pairings.scope, scope))
          .orderBy(desc(pairings.id))
          .limit(REMEMBERED_PAIRINGS);
        return db
          .select()
          .from(seats)
          .where(inArray(seats.pairing, latest))
          .orderBy(desc(seats.pairing), seats.pair, seats.learner);
      }),
    /** Records that a learner has responded to a pairing, or used the lobby of one of their pairs. */
    async markResponded(
      learner: number,
      to: { readonly pairing: number } | { readonly lobby: number },
    ): Promise<void> {
      const isSeat =
        'pairing' in to
          ? eq(seats.pairing, to.pairing)
          : sql`'pair ' || pairing || ' ' || pair = (select "dedupeKey" from lobbies where id = ${to.lobby})`;
      await database.write((db) =>
        db
          .update(seats)
          .set({ hasResponded: true })
          .where(and(eq(seats.learner, learner), isSeat)),
      );
    },
  };
}
