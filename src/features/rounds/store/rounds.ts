import { and, desc, eq, getTableColumns, gte, isNotNull, lt, lte, sql } from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  lockRows,
  pipelineQueries,
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import type { RoundPuzzle } from '../puzzle.ts';
import { upgradePuzzle } from './legacy-rounds.ts';

/** Points from rounds within this window add up in the standings. */
export const ROUND_STANDINGS_WINDOW_MS = 12 * 3_600_000;

export interface RoundRecord extends RoundState {
  readonly id: number;
  readonly place: ChannelRef;
  readonly puzzle: RoundPuzzle;
  /** The id of the chat event that started the round. */
  readonly event: string;
  /** The players' actions, oldest first. */
  readonly plays: readonly (RoundPlayerAction & { readonly name: string; readonly hidden: boolean })[];
}

interface RoundState {
  readonly at: number;
  /** Votes at or after this time do not count. */
  readonly closes: number;
  readonly ended: 'played' | 'stopped' | null;
  /** The index of the winning option. It is stored so that it stays the same if its voters are erased. */
  readonly carried: number | null;
  /** The evidence requested so far, in order. */
  readonly asked: readonly { readonly clue: number; readonly at: number }[];
  /** The id of the question message. `result` has the ids of the result messages. */
  readonly message: string | null;
  readonly result: readonly string[] | null;
  /** When the round must next be closed or shown, or null if nothing is left to do. */
  readonly due: number | null;
  /** The number of attempts to post the result. */
  readonly tries: number;
}

export interface RoundPlayerAction {
  readonly learner: number;
  /** The type of action. Each player has at most one action of each type. */
  readonly did: 'start' | 'vote' | `ask ${number}`;
  readonly at: number;
  /** The chosen option. Only votes have it. */
  readonly option?: number | null;
  /** Points are written only when the round ends, so a data export cannot reveal the answer early. */
  readonly points?: number | null;
}

export interface RoundChange extends Partial<RoundState> {
  /** Each action replaces the same player's earlier action of that type. */
  readonly plays?: readonly RoundPlayerAction[];
  /** The learner whose vote is withdrawn. */
  readonly leaves?: number;
}

export const roundTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, primaryKey, index, uniqueIndex } = schema;

  /** A round refers to no learner, so a personal data export cannot reveal the solution of an open round. */
  const rounds = table(
    'rounds',
    {
      id: permanentId(),
      /** The platform, workspace, channel and thread, separated by spaces. */
      channel: text().notNull(),
      place: json<RoundRecord['place']>().notNull(),
      event: text().notNull(),
      at: integer().notNull(),
      closes: integer().notNull(),
      ended: text().$type<NonNullable<RoundRecord['ended']>>(),
      carried: integer(),
      asked: json<RoundRecord['asked']>().notNull(),
      message: text(),
      result: json<readonly string[]>(),
      due: integer(),
      tries: integer().notNull().default(0),
      puzzle: json<RoundRecord['puzzle']>({ upgrade: upgradePuzzle }).notNull(),
    },
    (t) => [
      uniqueIndex('rounds_open').on(t.channel).where(sql`ended is null`),
      index('rounds_channel').on(t.channel),
      index('rounds_due').on(t.due),
      index('rounds_at').on(t.at),
    ],
  );

  /** What each player did in a round: start it, ask for a clue or vote. */
  const plays = table(
    'plays',
    {
      round: integer()
        .notNull()
        .references(() => rounds.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      did: text().$type<RoundPlayerAction['did']>().notNull(),
      at: integer().notNull(),
      option: integer(),
      points: integer(),
    },
    (t) => [primaryKey(t.round, t.learner, t.did), index('plays_learner').on(t.learner)],
  );

  return { rounds, plays };
});

const toChannelKey = ({ platform, space, channel, thread = '' }: ChannelRef): string =>
  [platform, space, channel, thread].join(' ');

/** Marks every result that may show the learner's name to be rendered again. Points carry over into later rounds. */
export async function markRoundResultsForRerender(tx: Transaction, learner: number): Promise<void> {
  await tx.execute(sql`update rounds set due = 0, tries = 0 where id in (
    select later.id from plays join rounds played on played.id = plays.round join rounds later on later.channel = played.channel
    where plays.learner = ${learner} and later.id >= played.id and later.at <= played.at + ${ROUND_STANDINGS_WINDOW_MS}
      and later.result is not null)`);
}

/** Storage for the rounds played in channels. Times are epoch milliseconds. */
export type RoundRepository = ReturnType<typeof createRoundRepository>;

export function createRoundRepository(database: Database) {
  const { rounds, plays } = roundTables(database);
  const { learners } = learnerTables(database);

  const selectById = prepareQuery((db) => db.select().from(rounds).where(equalsPlaceholder(rounds.id)));
  const selectPlays = prepareQuery((db) =>
    db
      .select({ ...getTableColumns(plays), name: learners.name, hidden: learners.hidden })
      .from(plays)
      .innerJoin(learners, eq(learners.id, plays.learner))
      .where(equalsPlaceholder(plays.round, 'id'))
      .orderBy(plays.at, plays.learner, plays.did),
  );

  async function getRound(db: DatabaseConnection, id: number): Promise<RoundRecord | undefined> {
    const [row, playRows] = await pipelineQueries([
      fetchFirstRow(selectById(db, { id })),
      selectPlays(db, { id }),
    ]);
    return row && { ...row, plays: playRows };
  }

  async function applyChange(
    tx: Transaction,
    round: number,
    change: RoundChange,
  ): Promise<RoundRecord | undefined> {
    const { plays: newPlays = [], leaves: withdrawnVoter, ...state } = change;
    if (Object.keys(state).length > 0) await tx.update(rounds).set(state).where(eq(rounds.id, round));
    for (const { learner, did, at, option, points } of newPlays)
      await tx
        .insert(plays)
        .values({ round, learner, did, at, option, points })
        .onConflictDoUpdate({ target: [plays.round, plays.learner, plays.did], set: { at, option, points } });
    if (withdrawnVoter !== undefined)
      await tx
        .delete(plays)
        .where(and(eq(plays.round, round), eq(plays.learner, withdrawnVoter), eq(plays.did, 'vote')));
    return getRound(tx, round);
  }

  return {
    /** Creates a round. Returns undefined if the channel or thread already has an open one. */
    create: (
      round: Pick<RoundRecord, 'place' | 'puzzle' | 'event' | 'at' | 'closes'>,
      host: number,
    ): Promise<RoundRecord | undefined> =>
      database.transaction(async (tx) => {
        const values = { ...round, channel: toChannelKey(round.place), asked: [], due: round.closes };
        // A partial unique index allows only one open round per channel.
        const inserted = await fetchFirstRow(
          tx.insert(rounds).values(values).onConflictDoNothing().returning({ id: rounds.id }),
        );
        return (
          inserted && applyChange(tx, inserted.id, { plays: [{ learner: host, did: 'start', at: round.at }] })
        );
      }),
    get: (id: number): Promise<RoundRecord | undefined> => database.read((db) => getRound(db, id)),
    /** Returns the latest rounds in the channel or thread, newest first. */
    listRecent: (place: ChannelRef, limit: number): Promise<readonly RoundRecord[]> =>
      database.read(async (db) => {
        const rows = await db
          .select({ id: rounds.id })
          .from(rounds)
          .where(eq(rounds.channel, toChannelKey(place)))
          .orderBy(desc(rounds.id))
          .limit(limit);
        return (await pipelineQueries(rows.map(({ id }) => getRound(db, id)))).filter(
          (round) => round !== undefined,
        );
      }),
    /**
     * Reads and updates a round in one transaction, and returns the updated round. Returns undefined if the
     * round does not exist or `decide` returns undefined. Errors from `decide` propagate.
     */
    update: (
      id: number,
      decide: (round: RoundRecord) => RoundChange | undefined,
    ): Promise<RoundRecord | undefined> =>
      database.transaction(async (tx) => {
        await lockRows(tx, rounds.id, [id]);
        const round = await getRound(tx, id);
        const change = round && decide(round);
        return change && applyChange(tx, id, change);
      }),
    /** Returns the rounds that must be closed or shown by that time. */
    listDue: (until: number): Promise<readonly { readonly id: number; readonly due: number }[]> =>
      database.read((db) =>
        db
          .select({ id: rounds.id, due: sql`${rounds.due}`.mapWith(Number) })
          .from(rounds)
          .where(lte(rounds.due, until))
          .orderBy(rounds.due, rounds.id),
      ),
    /**
     * Totals the points of this round and of the channel's rounds in the preceding `ROUND_STANDINGS_WINDOW_MS`,
     * highest first. Learners who asked to be hidden are omitted.
     */
    getStandings({
      id,
      place,
      at,
    }: RoundRecord): Promise<
      readonly { readonly learner: number; readonly name: string; readonly points: number }[]
    > {
      const points = sql`sum(${plays.points})`.mapWith(Number);
      const isInSeries = and(
        eq(rounds.channel, toChannelKey(place)),
        lte(rounds.id, id),
        gte(rounds.at, at - ROUND_STANDINGS_WINDOW_MS),
      );
      return database.read((db) =>
        db
          .select({ learner: learners.id, name: learners.name, points })
          .from(rounds)
          .innerJoin(plays, eq(plays.round, rounds.id))
          .innerJoin(learners, eq(learners.id, plays.learner))
          .where(and(isInSeries, isNotNull(plays.points), eq(learners.hidden, false)))
          .groupBy(learners.id)
          .orderBy(desc(points), sql`max(${plays.at})`, learners.id),
      );
    },
    /** Deletes rounds that started before that time, along with their player actions. */
    async deleteStartedBefore(before: number): Promise<void> {
      await database.write((db) => db.delete(rounds).where(lt(rounds.at, before)));
    },
  };
}
