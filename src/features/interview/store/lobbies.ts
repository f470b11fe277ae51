/** Storage for lobbies. They are kept apart from interviews, so that one that never starts blocks nobody and is in no history. */

import { and, eq, gte, inArray, lt, ne, not, or, type SQL, sql } from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import type { InterviewLevel } from '../../../content/problems/index.ts';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  acquireNamedLock,
  type Database,
  type DatabaseConnection,
  defineTables,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  isUnsafeNumericId,
  lockRows,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import type { CardPosts } from '../card/posts.ts';
import type { RoundKind } from '../lobby/rounds.ts';

/** What the candidate has chosen. It is stored as JSON. */
export interface RoundSetup {
  readonly round: RoundKind;
  readonly level: InterviewLevel;
  /** A behavioral round has one too, in case the candidate changes the kind of round. */
  readonly problem: string;
  /** A problem that was asked for by name stays when the level changes. */
  readonly isProblemNamed?: boolean;
  /** The problems that the candidate has turned down. */
  readonly skippedProblems?: readonly string[];
  /** The name of a Leadership Principle. */
  readonly principle?: string;
  /** The candidate's own question. */
  readonly question?: string;
  /** The text matched no problem, so the card has no Start, time or sheet yet. */
  readonly isUndecided?: true;
  /** When the candidate last saw the drawn problem, in epoch milliseconds. */
  readonly seenAt?: number;
  /** The card came from Interview each other, so two rounds are planned. */
  readonly isMutual?: true;
  readonly suggestsAmazon?: true;
}

/** A booked lobby is `reminded` an hour ahead, and `called` at its time. */
export const OPEN_STAGES = ['waiting', 'reminded', 'called'] as const;

export type LobbySide = 'candidate' | 'interviewer';
export type LobbyNewsKind = 'joined' | 'left' | 'proposed' | 'unseated' | 'changed' | 'called';
type NoticeKind = 'agreed' | 'reminder' | 'opened' | 'canceled' | 'missed' | 'matching-ended';

export const lobbyTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, flag, primaryKey, index } = schema;

  const lobbies = table(
    'lobbies',
    {
      /** IDs are never reused, so an expired card can't control a later lobby. */
      id: permanentId(),
      /** The candidate. */
      learner: defineLearnerForeignKey(schema).notNull(),
      channelRef: json<ChannelRef>().notNull(),
      setup: json<RoundSetup>().notNull(),
      /** Each key has one lobby that hasn't closed. It names a swap of roles or else the opening event. */
      dedupeKey: text().notNull(),
      /** The keys of the events that opened the lobby and started its round. */
      openEvent: text().notNull(),
      startEvent: text(),
      stage: text().$type<(typeof OPEN_STAGES)[number] | 'started' | 'closed'>().notNull().default('waiting'),
      /** When the lobby last changed. */
      activeAt: integer().notNull().default(0),
      /** The agreed time. It stands until another is accepted. */
      startsAt: integer(),
      /** The time that one side has proposed, and the other has yet to accept. */
      proposedAt: integer(),
      proposedBy: text().$type<LobbySide>(),
      /** The calendar entry's SEQUENCE. */
      revision: integer().notNull().default(0),
      /** The calendar entry's UID, if version 3.0 issued it. */
      calendarId: text(),
      /** The latest change that people must hear about. Each one posts the card again. */
      news: json<{ readonly count: number; readonly kind: LobbyNewsKind }>(),
      /** This is null while the card is a reply that nobody has pressed, whose message is unknown. */
      cardPosts: json<CardPosts>(),
      at: integer().notNull(),
    },
    (t) => [
      index('lobbies_learner').on(t.learner),
      index('lobbies_dedupe_key').on(t.dedupeKey),
      index('lobbies_stage').on(t.stage),
    ],
  );

  const lobbyInterviewers = table(
    'lobby_interviewers',
    {
      lobby: integer()
        .notNull()
        .references(() => lobbies.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      at: integer().notNull(),
      hasJoined: flag(),
    },
    (t) => [primaryKey(t.lobby, t.learner), index('lobby_interviewers_learner').on(t.learner)],
  );

  /** A transactional outbox. A notice is inserted with the change it announces, and deleted once it has been sent. */
  const lobbyNotices = table(
    'lobby_notices',
    {
      /** IDs are never reused, because they identify the messages that were sent. */
      id: permanentId(),
      lobby: integer()
        .notNull()
        .references(() => lobbies.id, { onDelete: 'cascade' }),
      /** The recipient, or null if the notice is for the channel. */
      learner: defineLearnerForeignKey(schema),
      kind: text().$type<NoticeKind>().notNull(),
      attemptCount: integer().notNull().default(0),
      /** When the lease of the process that is sending this notice expires. */
      leaseExpiresAt: integer().notNull(),
    },
    (t) => [index('lobby_notices_lease').on(t.leaseExpiresAt), index('lobby_notices_lobby').on(t.lobby)],
  );

  return { lobbies, lobbyInterviewers, lobbyNotices };
});

type LobbyRow = RowOf<typeof lobbyTables, 'lobbies'>;

/** `interviewers` are learner ids, in the order in which they joined. */
export type Lobby = LobbyRow & { readonly interviewers: readonly number[] };

export type LobbyNotice = RowOf<typeof lobbyTables, 'lobbyNotices'>;

type NewLobby = Pick<
  Lobby,
  'learner' | 'channelRef' | 'setup' | 'dedupeKey' | 'openEvent' | 'at' | 'interviewers'
> &
  Partial<LobbyRow>;

/** A change to a lobby, which is applied atomically. */
export interface LobbyChange extends Partial<Omit<LobbyRow, 'id' | 'learner'>> {
  readonly joining?: { readonly learner: number; readonly at: number };
  readonly leaving?: readonly number[];
  readonly notices?: readonly Pick<LobbyNotice, 'kind' | 'learner'>[];
}

export type LobbyRepository = ReturnType<typeof createLobbyRepository>;

export function createLobbyRepository(database: Database) {
  const { lobbies, lobbyInterviewers: seats, lobbyNotices } = lobbyTables(database);

  async function listInterviewers(db: DatabaseConnection, id: number): Promise<number[]> {
    const rows = await db.select().from(seats).where(eq(seats.lobby, id)).orderBy(seats.at, seats.learner);
    return rows.map(({ learner }) => learner);
  }

  const toLobby = async (db: DatabaseConnection, row: LobbyRow): Promise<Lobby> => ({
    ...row,
    // Linking two accounts can give the candidate a seat.
    interviewers: (await listInterviewers(db, row.id)).filter((learner) => learner !== row.learner),
  });

  const isOpen = inArray(lobbies.stage, OPEN_STAGES);
  const hasNotices = sql`${lobbies.id} in (select lobby from ${lobbyNotices})`;
  const isOnCard = (learner: number) =>
    or(
      eq(lobbies.learner, learner),
      sql`${lobbies.id} in (select lobby from ${seats} where learner = ${learner})`,
    );

  const listLobbies = (condition: SQL | undefined): Promise<Lobby[]> =>
    database.read(async (db) => {
      const found: Lobby[] = [];
      for (const row of await db.select().from(lobbies).where(condition).orderBy(lobbies.id))
        found.push(await toLobby(db, row));
      return found;
    });

  return {
    /** Checks whether an interviewer has pressed Join, and wasn't only named. */
    hasJoined: (id: number, learner: number): Promise<boolean> =>
      database.read((db) =>
        hasRows(
          db
            .select()
            .from(seats)
            .where(and(eq(seats.lobby, id), eq(seats.learner, learner), eq(seats.hasJoined, true))),
        ),
      ),
    /** Creates a lobby, or returns the one that already has its `dedupeKey`. A closed one gives way to a new event. */
    open: ({ interviewers, ...lobby }: NewLobby): Promise<Lobby> =>
      database.transaction(async (tx) => {
        const { dedupeKey, openEvent, at } = lobby;
        const holdsKey = or(ne(lobbies.stage, 'closed'), eq(lobbies.openEvent, openEvent));
        await acquireNamedLock(tx, `lobby ${dedupeKey}`);
        const existing = await fetchFirstRow(
          tx
            .select()
            .from(lobbies)
            .where(and(eq(lobbies.dedupeKey, dedupeKey), holdsKey)),
        );
        if (existing) return toLobby(tx, existing);
        const row = await fetchFirstRowOrThrow(
          tx
            .insert(lobbies)
            .values({ activeAt: at, ...lobby })
            .returning(),
        );
        for (const learner of interviewers) await tx.insert(seats).values({ lobby: row.id, learner, at });
        return toLobby(tx, row);
      }),
    /** Finds nothing for an ID that isn't an integer, which Postgres would reject. */
    get: async (id: number): Promise<Lobby | undefined> =>
      isUnsafeNumericId(id) ? undefined : fetchFirstRow(listLobbies(eq(lobbies.id, id))),
    /** Lists the lobbies that have neither started nor closed, oldest first. With a learner, it lists those that they are on. */
    listOpen: (learner?: number) =>
      listLobbies(and(isOpen, learner === undefined ? undefined : isOnCard(learner))),
    /** Lists the lobbies that are open, have unsent notices, or have changed since a time in epoch milliseconds. */
    listUnsettled: (since: number) => listLobbies(or(isOpen, hasNotices, gte(lobbies.activeAt, since))),
    update: (id: number, { joining, leaving = [], notices = [], ...columns }: LobbyChange): Promise<void> =>
      database.transaction(async (tx) => {
        await lockRows(tx, lobbies.id, [id]);
        if (Object.keys(columns).length > 0) await tx.update(lobbies).set(columns).where(eq(lobbies.id, id));
        for (const learner of joining ? [...leaving, joining.learner] : leaving)
          await tx.delete(seats).where(and(eq(seats.lobby, id), eq(seats.learner, learner)));
        if (joining) await tx.insert(seats).values({ lobby: id, ...joining, hasJoined: true });
        for (const notice of notices)
          await tx.insert(lobbyNotices).values({ ...notice, lobby: id, leaseExpiresAt: 0 });
      }),
    /** Deletes the lobbies that started or closed before this time, once their notices are out. */
    async deleteEndedBefore(before: number): Promise<void> {
      await database.write((db) =>
        db.delete(lobbies).where(and(not(isOpen), not(hasNotices), lt(lobbies.activeAt, before))),
      );
    },
    listNotices: (id: number): Promise<LobbyNotice[]> =>
      database.read((db) =>
        db.select().from(lobbyNotices).where(eq(lobbyNotices.lobby, id)).orderBy(lobbyNotices.id),
      ),
    /** Leases or postpones a notice until the given time. Returns false if another process leased it first. */
    leaseNotice: ({ id, leaseExpiresAt, attemptCount }: LobbyNotice, until: number): Promise<boolean> =>
      database.write((db) =>
        hasRows(
          db
            .update(lobbyNotices)
            .set({ leaseExpiresAt: until, attemptCount: attemptCount + 1 })
            .where(and(eq(lobbyNotices.id, id), eq(lobbyNotices.leaseExpiresAt, leaseExpiresAt)))
            .returning({ id: lobbyNotices.id }),
        ),
      ),
    async deleteNotice({ id }: LobbyNotice): Promise<void> {
      await database.write((db) => db.delete(lobbyNotices).where(eq(lobbyNotices.id, id)));
    },
  };
}
