/** Storage for lobbies. They are kept apart from interviews, so that one that never starts blocks nobody and is in no history. */

import { and, eq, inArray, isNull, lt, ne, or, type SQL, sql } from 'drizzle-orm';
import { pick } from 'es-toolkit/object';
import type { ChannelRef } from '../../../chat/index.ts';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  enqueueMessage,
  markMessagesStale,
  matchSubjects,
  ONLY_MESSAGE,
  outboxTables,
} from '../../../infra/db/repositories/outbox.ts';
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
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import {
  isNews,
  type Lobby,
  type LobbyCard,
  type LobbyChange,
  type LobbySide,
  OPEN_STAGES,
  type RoundSetup,
} from '../rules/lobby.ts';
import type { MeetingPlace } from '../rules/meeting-place.ts';
import { markLearnerPairsStale } from './pairs.ts';

/** The kinds of message in the outbox whose subject is a lobby. */
export const LOBBY_MESSAGES = {
  card: 'lobby-card',
  news: 'lobby-news',
  oldPrompt: 'lobby-old-prompt',
  partnerRequest: 'lobby-partner-request',
  notice: 'lobby-notice',
  publicNotice: 'lobby-public-notice',
};

export const lobbyTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, flag, primaryKey, index } = schema;

  /** `Lobby` documents the columns. */
  const lobbies = table(
    'lobbies',
    {
      /** IDs are never reused, so an expired card can't control a later lobby. */
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      channelRef: json<ChannelRef>().notNull(),
      setup: json<RoundSetup>().notNull(),
      dedupeKey: text().notNull(),
      openEvent: text().notNull(),
      startEvent: text(),
      stage: text().$type<Lobby['stage']>().notNull().default('waiting'),
      activeAt: integer().notNull().default(0),
      startsAt: integer(),
      proposedAt: integer(),
      proposedBy: text().$type<LobbySide>(),
      revision: integer().notNull().default(0),
      calendarId: text(),
      card: json<LobbyCard>(),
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

  /** A lobby's place to meet belongs to the member who gave it, and so is exported and erased with them. */
  const meetingPlaces = table(
    'meeting_places',
    {
      lobby: integer()
        .primaryKey()
        .references(() => lobbies.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      place: json<MeetingPlace>().notNull(),
    },
    (t) => [index('meeting_places_learner').on(t.learner)],
  );

  return { lobbies, lobbyInterviewers, meetingPlaces };
});

type LobbyRow = RowOf<typeof lobbyTables, 'lobbies'>;

type NewLobby = Pick<
  Lobby,
  'learner' | 'channelRef' | 'setup' | 'dedupeKey' | 'openEvent' | 'at' | 'interviewers'
> &
  Partial<LobbyRow>;

/** @param invited Whom the card notifies if it has yet to be posted. By default, those are the interviewers. */
async function enqueueCard(tx: Transaction, { id, channelRef, card }: LobbyRow, invited?: readonly number[]) {
  if (!card) return;
  const { channelRef: place = channelRef, messageId = null } = card.message ?? {};
  const message = { kind: LOBBY_MESSAGES.card, subject: id, occasion: ONLY_MESSAGE };
  await enqueueMessage(tx, { ...message, place, messageId, details: invited });
}

/** Describes a lobby's one request for a partner to the outbox. */
export const createPartnerRequest = ({ id, channelRef }: Pick<Lobby, 'id' | 'channelRef'>) => ({
  kind: LOBBY_MESSAGES.partnerRequest,
  subject: id,
  occasion: ONLY_MESSAGE,
  place: channelRef,
});

/**
 * Marks the cards, pairs and requests for a partner that may name a learner to be rendered again. Searching JSON as text can
 * find too many, which is harmless, because a message that hasn't changed isn't edited.
 */
export async function markLearnerCardsStale(tx: Transaction, learner: number): Promise<void> {
  const lobbyIds = sql`select id from lobbies where learner = ${learner}
    union select lobby from lobby_interviewers where learner = ${learner}
    union select lobbies.id from lobbies join interview_attendance attended on attended.learner = ${learner}
      and (lobbies."roundKey" = attended.round or lobbies.setup like '%"' || attended.round || '"%')`;
  await markMessagesStale(tx, matchSubjects([LOBBY_MESSAGES.card], lobbyIds));
  await markLearnerPairsStale(tx, learner);
  await markMessagesStale(
    tx,
    sql`kind = ${LOBBY_MESSAGES.partnerRequest} and details like ${`%${learner}%`}`,
  );
}

export type LobbyRepository = ReturnType<typeof createLobbyRepository>;

export function createLobbyRepository(database: Database) {
  const { lobbies, lobbyInterviewers: seats, meetingPlaces } = lobbyTables(database);

  const selectLobby = prepareQuery((db) => db.select().from(lobbies).where(equalsPlaceholder(lobbies.id)));
  const selectSeats = prepareQuery((db) =>
    db.select().from(seats).where(equalsPlaceholder(seats.lobby)).orderBy(seats.at, seats.learner),
  );

  const selectPlace = prepareQuery((db) =>
    db.select().from(meetingPlaces).where(equalsPlaceholder(meetingPlaces.lobby)),
  );

  const toLobby = async (db: DatabaseConnection, row: LobbyRow): Promise<Lobby> => ({
    ...row,
    place: (await fetchFirstRow(selectPlace(db, { lobby: row.id })))?.place ?? null,
    // Linking two accounts can give the candidate a seat.
    interviewers: (await selectSeats(db, { lobby: row.id }))
      .map(({ learner }) => learner)
      .filter((learner) => learner !== row.learner),
  });

  const isOpen = inArray(lobbies.stage, OPEN_STAGES);
  const isUnfinished = or(isOpen, eq(lobbies.stage, 'started'));
  const isOnCard = (learner?: number) =>
    learner === undefined
      ? undefined
      : or(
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
    open: ({ interviewers, ...lobby }: NewLobby, invited?: readonly number[]): Promise<Lobby> =>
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
        await enqueueCard(tx, row, invited);
        if (row.card && row.setup.isMutual && interviewers.length === 0)
          await enqueueMessage(tx, createPartnerRequest(row));
        return toLobby(tx, row);
      }),
    get: (id: number): Promise<Lobby | undefined> =>
      database.read(async (db) => {
        const row = await fetchFirstRow(selectLobby(db, { id }));
        return row && toLobby(db, row);
      }),
    /** Lists the lobbies that have neither started nor closed, oldest first. With a learner, it lists those that they are on. */
    listOpen: (learner?: number) => listLobbies(and(isOpen, isOnCard(learner))),
    /** Lists the open or running lobbies. With a learner, it lists those that they are on. */
    listUnfinished: (learner?: number) => listLobbies(and(isUnfinished, isOnCard(learner))),
    /** Lists the lobbies that have had this `dedupeKey`, oldest first. All but the last have closed. */
    listByKey: (dedupeKey: string): Promise<Lobby[]> => listLobbies(eq(lobbies.dedupeKey, dedupeKey)),
    /** Checks whether a lobby has asked for a partner, or is still trying to. A request that finds nobody is dropped. */
    hasPartnerRequest: (id: number): Promise<boolean> =>
      database.read((db) => {
        const { outbox } = outboxTables(db);
        const isRequest = and(eq(outbox.kind, LOBBY_MESSAGES.partnerRequest), eq(outbox.subject, String(id)));
        return hasRows(db.select({ id: outbox.id }).from(outbox).where(isRequest));
      }),
    findByRound: (roundKey: string): Promise<Lobby | undefined> =>
      fetchFirstRow(listLobbies(eq(lobbies.roundKey, roundKey))),
    /** Enqueues the card and any notices with the change. `interviewers` replaces every seat, before anyone joins or leaves. */
    update: (
      id: number,
      { interviewers, joining, leaving = [], notices = [], place, placeGiver, ...columns }: LobbyChange,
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
        if (place !== undefined || leaving.length > 0) {
          const isLeaving = place === undefined ? inArray(meetingPlaces.learner, leaving) : undefined;
          await tx.delete(meetingPlaces).where(and(eq(meetingPlaces.lobby, id), isLeaving));
        }
        if (place && placeGiver)
          await tx.insert(meetingPlaces).values({ lobby: id, learner: placeGiver, place });
        const row = await fetchFirstRow(selectLobby(tx, { id }));
        if (!row) return;
        await enqueueCard(tx, row);
        if (row.setup.isMutual)
          await markMessagesStale(
            tx,
            sql`kind = ${LOBBY_MESSAGES.partnerRequest} and subject = ${String(id)}`,
          );
        for (const { kind: details, learner } of notices) {
          const message = isNews(details)
            ? { kind: LOBBY_MESSAGES.news, place: row.channelRef }
            : { kind: LOBBY_MESSAGES.notice, place: pick(row.channelRef, ['platform', 'workspaceId']) };
          await enqueueMessage(tx, { ...message, subject: id, learner, details });
        }
      }),
    /** Deletes a lobby that has posted nothing. */
    async delete(id: number): Promise<void> {
      await database.write((db) => db.delete(lobbies).where(eq(lobbies.id, id)));
    },
    /** Makes a card due, unless it is waiting for a retry. */
    markCardStale: (id: number): Promise<void> =>
      database.write((db) =>
        markMessagesStale(
          db,
          sql`kind = ${LOBBY_MESSAGES.card} and subject = ${String(id)} and "dueAt" is null`,
        ),
      ),
    /**
     * Deletes the lobbies that ended or closed before this time, and the outbox's rows for them. One whose card says who
     * interviewed whom is kept, so that an erasure can still change that.
     */
    async deleteEndedBefore(before: number): Promise<void> {
      const isExpired = and(
        inArray(lobbies.stage, ['ended', 'closed']),
        lt(lobbies.activeAt, before),
        or(isNull(lobbies.roundKey), isNull(lobbies.card)),
      );
      const isOwnMessage = matchSubjects(
        Object.values(LOBBY_MESSAGES),
        sql`select id from ${lobbies} where ${isExpired}`,
      );
      await database.transaction(async (tx) => {
        await tx.delete(outboxTables(tx).outbox).where(isOwnMessage);
        await tx.delete(lobbies).where(isExpired);
      });
    },
  };
}
