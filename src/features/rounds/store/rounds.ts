import { and, desc, eq, getTableColumns, gte, isNotNull, lt, lte, sql } from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import { getWorkspaceScope } from '../../../infra/db/index.ts';
import {
  defineLearnerForeignKey,
  learnerTables,
  selectNameInWorkspace,
} from '../../../infra/db/repositories/learners.ts';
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

/** Points from rounds within this window add up in the standings. */
export const ROUND_STANDINGS_WINDOW_MS = 12 * 3_600_000;

export interface GroupRoundRecord extends GroupRoundState {
  readonly id: number;
  readonly channelRef: ChannelRef;
  readonly puzzle: RoundPuzzle;
  /** The id of the chat event that started the round. */
  readonly event: string;
  /** The players' actions, oldest first. */
  readonly playerActions: readonly (RoundPlayerAction & {
    readonly name: string;
    readonly hidden: boolean;
  })[];
}

interface GroupRoundState {
  readonly at: number;
  /** Votes at or after this time do not count. */
  readonly closesAt: number;
  readonly endReason: 'played' | 'stopped' | null;
  /** The index of the winning option. It is stored so that it stays the same if its voters are erased. */
  readonly winningOption: number | null;
  /** The evidence requested so far, in order. */
  readonly requestedClues: readonly { readonly clue: number; readonly at: number }[];
  /** The id of the question message. `resultMessageIds` has the ids of the result messages. */
  readonly messageId: string | null;
  readonly resultMessageIds: readonly string[] | null;
  /** When the round must next be closed or shown, or null if nothing is left to do. */
  readonly dueAt: number | null;
  /** The number of attempts to post the result. */
  readonly attemptCount: number;
}

interface RoundPlayerAction {
  readonly learner: number;
  /** The type of action. Each player has at most one action of each type. */
  readonly action: 'start' | 'vote' | `ask ${number}`;
  readonly at: number;
  /** The chosen option. Only votes have it. */
  readonly option?: number | null;
  /** Points are written only when the round ends, so a data export cannot reveal the answer early. */
  readonly points?: number | null;
}

export interface GroupRoundChange extends Partial<GroupRoundState> {
  /** Each action replaces the same player's earlier action of that type. */
  readonly playerActions?: readonly RoundPlayerAction[];
  /** The learner whose vote is withdrawn. */
  readonly withdrawnVoterId?: number;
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
      channelRef: json<GroupRoundRecord['channelRef']>().notNull(),
      event: text().notNull(),
      at: integer().notNull(),
      closesAt: integer().notNull(),
      endReason: text().$type<NonNullable<GroupRoundRecord['endReason']>>(),
      winningOption: integer(),
      requestedClues: json<GroupRoundRecord['requestedClues']>().notNull(),
      messageId: text(),
      resultMessageIds: json<readonly string[]>(),
      dueAt: integer(),
      attemptCount: integer().notNull().default(0),
      puzzle: json<GroupRoundRecord['puzzle']>().notNull(),
    },
    (t) => [
      uniqueIndex('rounds_open').on(t.channel).where(sql`"endReason" is null`),
      index('rounds_channel').on(t.channel),
      index('rounds_due').on(t.dueAt),
      index('rounds_at').on(t.at),
    ],
  );

  /** What each player did in a round: start it, ask for a clue or vote. */
  const playerActions = table(
    'player_actions',
    {
      round: integer()
        .notNull()
        .references(() => rounds.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      action: text().$type<RoundPlayerAction['action']>().notNull(),
      at: integer().notNull(),
      option: integer(),
      points: integer(),
    },
    (t) => [primaryKey(t.round, t.learner, t.action), index('player_actions_learner').on(t.learner)],
  );

  return { rounds, playerActions };
});

const toChannelKey = ({ platform, workspaceId, channel, thread = '' }: ChannelRef): string =>
  [platform, workspaceId, channel, thread].join(' ');

/** Marks every result that may show the learner's name to be rendered again. Points carry over into later rounds. */
export async function markRoundResultsForRerender(tx: Transaction, learner: number): Promise<void> {
  await tx.execute(sql`update rounds set "dueAt" = 0, "attemptCount" = 0 where id in (
    select later.id from player_actions join rounds played on played.id = player_actions.round join rounds later on later.channel = played.channel
    where player_actions.learner = ${learner} and later.id >= played.id and later.at <= played.at + ${ROUND_STANDINGS_WINDOW_MS}
      and later."resultMessageIds" is not null)`);
}

/** Storage for the rounds played in channels. Times are epoch milliseconds. */
export type RoundRepository = ReturnType<typeof createRoundRepository>;

export function createRoundRepository(database: Database) {
  const { rounds, playerActions } = roundTables(database);
  const { learners } = learnerTables(database);

  const selectById = prepareQuery((db) => db.select().from(rounds).where(equalsPlaceholder(rounds.id)));
  const selectPlays = prepareQuery((db) =>
    db
      .select({ ...getTableColumns(playerActions), name: learners.name, hidden: learners.hidden })
      .from(playerActions)
      .innerJoin(learners, eq(learners.id, playerActions.learner))
      .where(equalsPlaceholder(playerActions.round, 'id'))
      .orderBy(playerActions.at, playerActions.learner, playerActions.action),
  );

  async function getRound(db: DatabaseConnection, id: number): Promise<GroupRoundRecord | undefined> {
    const [row, playRows] = await pipelineQueries([
      fetchFirstRow(selectById(db, { id })),
      selectPlays(db, { id }),
    ]);
    return row && { ...row, playerActions: playRows };
  }

  async function applyChange(
    tx: Transaction,
    round: number,
    change: GroupRoundChange,
  ): Promise<GroupRoundRecord | undefined> {
    const { playerActions: newPlays = [], withdrawnVoterId, ...state } = change;
    if (Object.keys(state).length > 0) await tx.update(rounds).set(state).where(eq(rounds.id, round));
    for (const { learner, action, at, option, points } of newPlays)
      await tx
        .insert(playerActions)
        .values({ round, learner, action, at, option, points })
        .onConflictDoUpdate({
          target: [playerActions.round, playerActions.learner, playerActions.action],
          set: { at, option, points },
        });
    if (withdrawnVoterId !== undefined)
      await tx
        .delete(playerActions)
        .where(
          and(
            eq(playerActions.round, round),
            eq(playerActions.learner, withdrawnVoterId),
            eq(playerActions.action, 'vote'),
          ),
        );
    return getRound(tx, round);
  }

  return {
    /** Creates a round. Returns undefined if the channel or thread already has an open one. */
    create: (
      round: Pick<GroupRoundRecord, 'channelRef' | 'puzzle' | 'event' | 'at' | 'closesAt'>,
      host: number,
    ): Promise<GroupRoundRecord | undefined> =>
      database.transaction(async (tx) => {
        const values = {
          ...round,
          channel: toChannelKey(round.channelRef),
          requestedClues: [],
          dueAt: round.closesAt,
        };
        // A partial unique index allows only one open round per channel.
        const inserted = await fetchFirstRow(
          tx.insert(rounds).values(values).onConflictDoNothing().returning({ id: rounds.id }),
        );
        return (
          inserted &&
          applyChange(tx, inserted.id, { playerActions: [{ learner: host, action: 'start', at: round.at }] })
        );
      }),
    get: (id: number): Promise<GroupRoundRecord | undefined> => database.read((db) => getRound(db, id)),
    /** Returns the latest rounds in the channel or thread, newest first. */
    listRecent: (channelRef: ChannelRef, limit: number): Promise<readonly GroupRoundRecord[]> =>
      database.read(async (db) => {
        const rows = await db
          .select({ id: rounds.id })
          .from(rounds)
          .where(eq(rounds.channel, toChannelKey(channelRef)))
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
      decide: (round: GroupRoundRecord) => GroupRoundChange | undefined,
    ): Promise<GroupRoundRecord | undefined> =>
      database.transaction(async (tx) => {
        await lockRows(tx, rounds.id, [id]);
        const round = await getRound(tx, id);
        const change = round && decide(round);
        return change && applyChange(tx, id, change);
      }),
    /** Returns the rounds that must be closed or shown by that time. */
    listDue: (until: number): Promise<readonly { readonly id: number; readonly dueAt: number }[]> =>
      database.read((db) =>
        db
          .select({ id: rounds.id, dueAt: sql`${rounds.dueAt}`.mapWith(Number) })
          .from(rounds)
          .where(lte(rounds.dueAt, until))
          .orderBy(rounds.dueAt, rounds.id),
      ),
    /**
     * Totals the points of this round and of the channel's rounds in the preceding `ROUND_STANDINGS_WINDOW_MS`,
     * highest first. Learners who asked to be hidden are omitted.
     */
    getStandings({
      id,
      channelRef,
      at,
    }: GroupRoundRecord): Promise<
      readonly { readonly learner: number; readonly name: string; readonly points: number }[]
    > {
      const points = sql`sum(${playerActions.points})`.mapWith(Number);
      const isInSeries = and(
        eq(rounds.channel, toChannelKey(channelRef)),
        lte(rounds.id, id),
        gte(rounds.at, at - ROUND_STANDINGS_WINDOW_MS),
      );
      return database.read((db) =>
        db
          .select({
            learner: learners.id,
            name: selectNameInWorkspace(getWorkspaceScope(channelRef)),
            points,
          })
          .from(rounds)
          .innerJoin(playerActions, eq(playerActions.round, rounds.id))
          .innerJoin(learners, eq(learners.id, playerActions.learner))
          .where(and(isInSeries, isNotNull(playerActions.points), eq(learners.hidden, false)))
          .groupBy(learners.id)
          .orderBy(desc(points), sql`max(${playerActions.at})`, learners.id),
      );
    },
    /** Deletes rounds that started before that time, along with their player actions. */
    async deleteStartedBefore(before: number): Promise<void> {
      await database.write((db) => db.delete(rounds).where(lt(rounds.at, before)));
    },
  };
}
