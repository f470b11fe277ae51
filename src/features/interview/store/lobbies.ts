/** Storage for lobbies. They are kept apart from interviews, so that one that never starts blocks nobody and is in no history. */

import { and, eq, gte, inArray, lt, ne, not, or, type SQL, sql } from 'drizzle-orm';
import type { PostedMessage } from '../../../chat/adapter.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import type { InterviewLevel } from '../../../content/problems/index.ts';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  acquireNamedLock,
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  lockRows,
  prepareQuery,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import type { RoundKind } from '../lobby/rounds.ts';

/** What one candidate has chosen. */
export interface Turn {
  readonly level: InterviewLevel;
  /** A behavioral round has one too, in case the candidate changes the kind of round. */
  readonly problem: string;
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
  /** The interviewers have been told of a change, and haven't opened the prep sheet since. */
  readonly isChangeAnnounced?: true;
}

/** A lobby's round and its candidate's turn. It is stored as JSON. */
export interface RoundSetup extends Turn {
  readonly round: RoundKind;
  /** The card came from Interview each other, so the first interviewer gets a turn too. */
  readonly isMutual?: true;
  /** That turn, which is drawn when the pair forms. */
  readonly nextTurn?: Turn;
  /** It was opened or started through the web app's waiting room, so whoever waits in its chat is taken to the room too. */
  readonly usesWaitingRoom?: boolean;
  /** How often the card has been reopened for another turn. */
  readonly turnCount?: number;
}

/** What a lobby has posted. It is stored as JSON, and names nobody. */
export interface LobbyCard {
  readonly message?: PostedMessage;
  /** A hash of the blocks that the message has. */
  readonly contentHash?: string;
  readonly failedEditCount?: number;
  /** The number of confirmed posts. It exceeds one only if a card was deleted. */
  readonly postCount?: number;
  /** A post has begun and isn't confirmed, so it must be looked for before it is sent again. */
  readonly isPosting?: true;
  readonly thread?: ChannelRef;
  /** The one piece of news that still has buttons. */
  readonly prompt?: { readonly message: PostedMessage; readonly words: string; readonly kind: NewsKind };
}

/** A booked lobby is `reminded` an hour ahead, and `called` at its time. */
export const OPEN_STAGES = ['waiting', 'reminded', 'called'] as const;

export type LobbySide = 'candidate' | 'interviewer';
/** These notices go to the card's thread. `opened` calls everyone at the booked time. */
export const NEWS_KINDS = [
  'joined',
  'left',
  'changed',
  'proposed',
  'opened',
  'started-alone',
  'next-turn',
] as const;
export type NewsKind = (typeof NEWS_KINDS)[number];
type NoticeKind = NewsKind | 'agreed' | 'reminder' | 'canceled' | 'missed' | 'matching-ended';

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
      /** A lobby has `ended` once its round is over, and is `closed` if it was canceled or never used. */
      stage: text()
        .$type<(typeof OPEN_STAGES)[number] | 'started' | 'ended' | 'closed'>()
        .notNull()
        .default('waiting'),
      /** When the lobby last changed. */
      activeAt: integer().notNull().default(0),
      /** The agreed time. It stands until another is accepted. */
      startsAt: integer(),
      /** The time that one side has proposed, and the other has yet to accept. */
      proposedAt: integer(),
      proposedBy: text().$type<LobbySide>(),
      /** The calendar entry's SEQUENCE. */
      revision: integer().notNull().default(0),
      /** The calendar entry's UID, if it isn't the one derived from the lobby, as for a pair's second turn. */
      calendarId: text(),
      /** This is null where the bot can't post, so that the card is a reply, whose message is unknown. */
      card: json<LobbyCard>(),
      /** The latest round that it started. See `getRoundKey`. */
      roundKey: text(),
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
      /** The recipient or, for news, whoever made it. */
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
export interface LobbyChange extends Partial<Omit<Lobby, 'id'>> {
  readonly joining?: { readonly learner: number; readonly at: number };
  readonly leaving?: readonly number[];
  readonly notices?: readonly Pick<LobbyNotice, 'kind' | 'learner'>[];
}

export type LobbyRepository = ReturnType<typeof createLobbyRepository>;

export function createLobbyRepository(database: Database) {
  const { lobbies, lobbyInterviewers: seats, lobbyNotices } = lobbyTables(database);

  const selectLobby = prepareQuery((db) => db.select().from(lobbies).where(equalsPlaceholder(lobbies.id)));
  const selectSeats = prepareQuery((db) =>
    db.select().from(seats).where(equalsPlaceholder(seats.lobby)).orderBy(seats.at, seats.learner),
  );

  const toLobby = async (db: DatabaseConnection, row: LobbyRow): Promise<Lobby> => ({
    ...row,
    // Linking two accounts can give the candidate a seat.
    interviewers: (await selectSeats(db, { lobby: row.id }))
      .map(({ learner }) => learner)
      .filter((learner) => learner !== row.learner),
  });

  const isOpen = inArray(lobbies.stage, OPEN_STAGES);
  const isUnfinished = or(isOpen, eq(lobbies.stage, 'started'));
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
    get: (id: number): Promise<Lobby | undefined> =>
      database.read(async (db) => {
        const row = await fetchFirstRow(selectLobby(db, { id }));
        return row && toLobby(db, row);
      }),
    /** Lists the lobbies that have neither started nor closed, oldest first. With a learner, it lists those that they are on. */
    listOpen: (learner?: number) =>
      listLobbies(and(isOpen, learner === undefined ? undefined : isOnCard(learner))),
    /** Lists the open or running lobbies that a learner is on. */
    listUnfinished: (learner: number) => listLobbies(and(isUnfinished, isOnCard(learner))),
    /** Lists the lobbies that are open or running, have unsent notices, or have changed since a time in epoch milliseconds. */
    listUnsettled: (since: number) => listLobbies(or(isUnfinished, hasNotices, gte(lobbies.activeAt, since))),
    findByRound: (roundKey: string): Promise<Lobby | undefined> =>
      fetchFirstRow(listLobbies(eq(lobbies.roundKey, roundKey))),
    /** `interviewers` replaces every seat, before anyone joins or leaves. */
    update: (
      id: number,
      { interviewers, joining, leaving = [], notices = [], ...columns }: LobbyChange,
    ): Promise<void> =>
      database.transaction(async (tx) => {
        await lockRows(tx, lobbies.id, [id]);
        if (Object.keys(columns).length > 0) await tx.update(lobbies).set(columns).where(eq(lobbies.id, id));
        if (interviewers) await tx.delete(seats).where(eq(seats.lobby, id));
        // A seat's time only orders it, so its position will do.
        for (const [at, learner] of (interviewers ?? []).entries())
          await tx.insert(seats).values({ lobby: id, learner, at, hasJoined: true });
        for (const learner of joining ? [...leaving, joining.learner] : leaving)
          await tx.delete(seats).where(and(eq(seats.lobby, id), eq(seats.learner, learner)));
        if (joining) await tx.insert(seats).values({ lobby: id, ...joining, hasJoined: true });
        for (const notice of notices)
          await tx.insert(lobbyNotices).values({ ...notice, lobby: id, leaseExpiresAt: 0 });
      }),
    /** Deletes the lobbies that ended or closed before this time, once their notices are out. */
    async deleteEndedBefore(before: number): Promise<void> {
      await database.write((db) =>
        db
          .delete(lobbies)
          .where(
            and(inArray(lobbies.stage, ['ended', 'closed']), not(hasNotices), lt(lobbies.activeAt, before)),
          ),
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
