import { and, desc, eq, gte, inArray, isNull, ne, type SQL } from 'drizzle-orm';
import type { ChannelRef } from '../../../chat/index.ts';
import {
  defineLearnerForeignKey,
  learnerTables,
  lockLearners,
} from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  lockRows,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';
import type { BehavioralRoundState } from '../rules/behavioral.ts';
import { hasHandledEvent } from '../rules/behavioral.ts';
import { type FocusResult, parseFocusResult } from '../rules/focus.ts';

export interface BehavioralRound {
  readonly id: number;
  /** The candidate. */
  readonly learner: number;
  readonly channelRef: ChannelRef;
  readonly state: BehavioralRoundState;
  /** When the round started, in epoch milliseconds. */
  readonly at: number;
  readonly partner?: {
    readonly learner: number;
    readonly name: string;
    readonly feedback: string | null;
    readonly focusResult?: FocusResult;
  };
  /** A partner who left the candidate to go on alone. All that they can still do is give feedback. */
  readonly formerPartner?: BehavioralRound['partner'];
}

export const behavioralTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, primaryKey, index } = schema;

  const behavioralRounds = table(
    'behavioral_rounds',
    {
      id: permanentId(),
      /** The candidate. */
      learner: defineLearnerForeignKey(schema).notNull(),
      channelRef: json<ChannelRef>().notNull(),
      state: json<BehavioralRoundState>().notNull(),
      /** This is copied from `state` to find the rounds that may still be running. It is null once a round has ended. */
      activeAt: integer(),
      at: integer().notNull(),
    },
    (t) => [
      index('behavioral_rounds_learner').on(t.learner, t.at),
      index('behavioral_rounds_active').on(t.activeAt),
    ],
  );

  /** A partner has a row of their own, so that erasing them deletes their feedback but not the candidate's stories. */
  const behavioralPartners = table(
    'behavioral_partners',
    {
      round: integer()
        .notNull()
        .references(() => behavioralRounds.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      feedback: text(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.round), index('behavioral_partners_learner').on(t.learner)],
  );

  return { behavioralRounds, behavioralPartners };
});

const toStateColumns = (state: BehavioralRoundState) => ({
  state,
  activeAt: state.isEnded ? null : state.activeAt,
});

/** A partner's answer about the focus is the last line of their feedback, so it is exported, merged and erased with that. */
const FOCUS_RESULT_PREFIX = '\n\nFocus: ';

function parseFeedback(stored: string | null, { focus }: BehavioralRoundState) {
  const parts = stored?.split(FOCUS_RESULT_PREFIX) ?? [];
  const focusResult = focus && parts.length > 1 && parseFocusResult(parts.pop());
  return focusResult ? { feedback: parts.join(FOCUS_RESULT_PREFIX), focusResult } : { feedback: stored };
}

export type BehavioralRoundRepository = ReturnType<typeof createBehavioralRoundRepository>;

export function createBehavioralRoundRepository(database: Database) {
  const { behavioralRounds: rounds, behavioralPartners: partners } = behavioralTables(database);
  const { learners } = learnerTables(database);

  const queryRounds = (db: DatabaseConnection, condition: SQL | undefined) =>
    db
      .select({
        round: {
          id: rounds.id,
          learner: rounds.learner,
          channelRef: rounds.channelRef,
          state: rounds.state,
          at: rounds.at,
        },
        learner: partners.learner,
        name: learners.name,
        feedback: partners.feedback,
      })
      .from(rounds)
      .leftJoin(partners, eq(partners.round, rounds.id))
      .leftJoin(learners, eq(learners.id, partners.learner))
      .where(condition)
      .orderBy(desc(rounds.at), desc(rounds.id));
  const toRounds = (rows: Awaited<ReturnType<typeof queryRounds>>) =>
    rows.map(
      ({ round, learner, name, feedback }): BehavioralRound =>
        learner === null || name === null
          ? round
          : {
              ...round,
              [round.state.isSolo ? 'formerPartner' : 'partner']: {
                learner,
                name,
                ...parseFeedback(feedback, round.state),
              },
            },
    );

  async function selectRounds(db: DatabaseConnection, condition: SQL | undefined, limit?: number) {
    const query = queryRounds(db, condition);
    return toRounds(await (limit === undefined ? query : query.limit(limit)));
  }

  const isActive = gte(rounds.activeAt, 0);
  const selectActive = prepareQuery((db) => queryRounds(db, isActive));

  const saveState = (db: DatabaseConnection, id: number, state: BehavioralRoundState) =>
    db.update(rounds).set(toStateColumns(state)).where(eq(rounds.id, id));

  return {
    /**
     * Creates a round. If the candidate's latest was started by the event with this key, it is returned instead, even if
     * it has ended since.
     */
    create: (round: Omit<BehavioralRound, 'id' | 'partner'>, eventKey: string): Promise<BehavioralRound> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [round.learner]);
        const latest = await fetchFirstRow(selectRounds(tx, eq(rounds.learner, round.learner), 1));
        if (latest && hasHandledEvent(latest.state, eventKey)) return latest;
        const { id } = await fetchFirstRowOrThrow(
          tx
            .insert(rounds)
            .values({ ...round, ...toStateColumns(round.state) })
            .returning({ id: rounds.id }),
        );
        return { ...round, id };
      }),
    get: (id: number): Promise<BehavioralRound | undefined> =>
      database.read((db) => fetchFirstRow(selectRounds(db, eq(rounds.id, id)))),
    /**
     * Replaces a round's state while holding its lock, and removes the partner if the new state is solo.
     *
     * @param decide Must be pure, because the transaction may be retried.
     * @returns The updated round with the result of `decide`, or undefined if the round no longer exists.
     */
    update: <Result extends { readonly state: BehavioralRoundState }>(
      id: number,
      decide: (round: BehavioralRound) => Result,
    ): Promise<{ readonly round: BehavioralRound; readonly result: Result } | undefined> =>
      database.transaction(async (tx) => {
        await lockRows(tx, rounds.id, [id]);
        const round = await fetchFirstRow(selectRounds(tx, eq(rounds.id, id)));
        if (!round) return undefined;
        const result = decide(round);
        const { state } = result;
        await saveState(tx, id, state);
        if (!state.isSolo || !round.partner) return { round: { ...round, state }, result };
        await tx.delete(partners).where(eq(partners.round, id));
        const { partner: _partner, ...soloRound } = round;
        return { round: { ...soloRound, state }, result };
      }),
    async setChannel(id: number, channelRef: ChannelRef): Promise<void> {
      await database.write((db) => db.update(rounds).set({ channelRef }).where(eq(rounds.id, id)));
    },
    async delete(id: number): Promise<void> {
      await database.write((db) => db.delete(rounds).where(eq(rounds.id, id)));
    },
    /** Lists a candidate's rounds, newest first. */
    listByLearner: (learner: number, limit?: number): Promise<BehavioralRound[]> =>
      database.read((db) => selectRounds(db, eq(rounds.learner, learner), limit)),
    /** Lists the rounds that have not been ended, or only one candidate's. */
    listActive: (learner?: number): Promise<BehavioralRound[]> =>
      database.read((db) =>
        learner === undefined
          ? selectActive(db).then(toRounds)
          : selectRounds(db, and(isActive, eq(rounds.learner, learner))),
      ),
    /** Lists other people's rounds in which the learner is or was the partner, and has given no feedback. */
    listWithoutFeedback: (learner: number): Promise<BehavioralRound[]> =>
      database.read((db) =>
        selectRounds(
          db,
          and(eq(partners.learner, learner), ne(rounds.learner, learner), isNull(partners.feedback)),
        ),
      ),
    /** Does nothing if the round already has a partner. In a round that has gone solo, this adds its former partner. */
    async addPartner(round: number, learner: number, at: number): Promise<void> {
      await database.write((db) => db.insert(partners).values({ round, learner, at }).onConflictDoNothing());
    },
    /** Unseats an interviewer, and makes the first of the rest the partner. Returns false instead if none would remain. */
    leavePanel: (id: number, learner: number): Promise<boolean> =>
      database.transaction(async (tx) => {
        await lockRows(tx, rounds.id, [id]);
        const round = await fetchFirstRow(selectRounds(tx, eq(rounds.id, id)));
        if (!round?.partner) return false;
        const seated = [round.partner.learner, ...(round.state.otherInterviewers ?? [])];
        // The state can name someone who has since been erased.
        const known = await tx.select({ id: learners.id }).from(learners).where(inArray(learners.id, seated));
        const [first, ...otherInterviewers] = seated.filter(
          (one) => one !== learner && known.some((row) => row.id === one),
        );
        if (first === undefined) return false;
        if (first !== round.partner.learner)
          await tx.update(partners).set({ learner: first, feedback: null }).where(eq(partners.round, id));
        await saveState(tx, id, { ...round.state, otherInterviewers });
        return true;
      }),
    /** Replaces the partner's feedback. */
    async saveFeedback(id: number, words: string, focusResult?: FocusResult): Promise<void> {
      const feedback = focusResult ? words + FOCUS_RESULT_PREFIX + focusResult : words;
      await database.write((db) => db.update(partners).set({ feedback }).where(eq(partners.round, id)));
    },
  };
}
