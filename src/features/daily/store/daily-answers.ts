/** Answers to a channel's daily question, from the time they are given until they are graded. */

import { and, count, eq, gte, inArray, isNotNull, isNull, notInArray } from 'drizzle-orm';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  getUpsertIncomingValue,
  lockRows,
  pipelineQueries,
  placeholdersFor,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { type DailyPost, dailyPostTables } from './daily-posts.ts';

export interface DailyAnswer {
  readonly slot: number;
  readonly learner: number;
  readonly given: unknown;
  readonly at: number;
  /** The date in the learner's own time zone. */
  readonly day: string;
  /** How many times the learner changed the answer. */
  readonly changes: number;
  readonly session?: number;
}

export interface DailyAnswerWithLearnerName extends DailyAnswer {
  readonly name: string;
  readonly hidden: boolean;
}

export const dailyAnswerTables = defineTables((schema) => {
  const { table, integer, text, json, primaryKey, index } = schema;
  const { slots } = dailyPostTables(schema);

  /** Answers to a channel's question. Each can be changed until the question closes, and then becomes a review. */
  const replies = table(
    'replies',
    {
      slot: integer()
        .notNull()
        .references(() => slots.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      given: json<unknown>().notNull(),
      /** When the current answer was given. */
      at: integer().notNull(),
      day: text().notNull(),
      changes: integer().notNull(),
      /** The practice session in which the answer was graded. */
      session: integer(),
    },
    (t) => [primaryKey(t.slot, t.learner), index('replies_learner').on(t.learner)],
  );

  return { replies };
});

/** Marks every closed post that shows one of the learner's answers to be rendered again. */
export async function markLearnerPostsForRerender(db: DatabaseConnection, learner: number): Promise<void> {
  const { slots } = dailyPostTables(db);
  const { replies } = dailyAnswerTables(db);
  const answeredSlots = db.select({ id: replies.slot }).from(replies).where(eq(replies.learner, learner));
  await db
    .update(slots)
    .set({ shown: null })
    .where(and(isNotNull(slots.shown), inArray(slots.id, answeredSlots)));
}

export type DailyAnswerRepository = ReturnType<typeof createDailyAnswerRepository>;

export function createDailyAnswerRepository(database: Database) {
  const { slots } = dailyPostTables(database);
  const { replies } = dailyAnswerTables(database);
  const { learners } = learnerTables(database);
  const isReply = and(equalsPlaceholder(replies.slot), equalsPlaceholder(replies.learner));

  const selectUnsealedSlot = prepareQuery((db) =>
    db
      .select({ closes: slots.closes, graded: slots.graded })
      .from(slots)
      .where(and(equalsPlaceholder(slots.id, 'slot'), eq(slots.sealed, false))),
  );
  const sealSlot = prepareQuery((db) =>
    db.update(slots).set({ sealed: true }).where(equalsPlaceholder(slots.id, 'slot')),
  );
  const selectReply = prepareQuery((db) => db.select().from(replies).where(isReply));
  const upsertReply = prepareQuery((db) =>
    db
      .insert(replies)
      .values(placeholdersFor(replies, 'slot', 'learner', 'given', 'at', 'day', 'changes'))
      .onConflictDoUpdate({
        target: [replies.slot, replies.learner],
        set: {
          given: getUpsertIncomingValue(replies.given),
          at: getUpsertIncomingValue(replies.at),
          day: getUpsertIncomingValue(replies.day),
          changes: getUpsertIncomingValue(replies.changes),
        },
      }),
  );
  const updateSession = prepareQuery((db) =>
    db.update(replies).set(placeholdersFor(replies, 'session')).where(isReply),
  );
  const selectWithAuthors = prepareQuery((db) =>
    db
      .select({ reply: replies, name: learners.name, hidden: learners.hidden })
      .from(replies)
      .innerJoin(learners, eq(learners.id, replies.learner))
      .where(equalsPlaceholder(replies.slot))
      .orderBy(replies.at, replies.learner),
  );
  const selectCount = prepareQuery((db) =>
    db.select({ total: count() }).from(replies).where(equalsPlaceholder(replies.slot)),
  );

  async function listAnswers(slot: number): Promise<readonly DailyAnswerWithLearnerName[]> {
    const rows = await database.read((db) => selectWithAuthors(db, { slot }));
    return rows.map(({ reply, ...author }) => ({ ...toDailyAnswer(reply), ...author }));
  }

  return {
    /**
     * Saves or replaces a learner's answer. Returns `undefined` and changes nothing if the question has closed.
     */
    saveAnswer: (
      { slot, learner, given, day, at }: Omit<DailyAnswer, 'changes' | 'session'>,
      now: number,
    ): Promise<DailyAnswer | undefined> =>
      database.transaction(async (tx) => {
        const [, post, previous] = await pipelineQueries([
          lockRows(tx, slots.id, [slot]),
          fetchFirstRow(selectUnsealedSlot(tx, { slot })),
          fetchFirstRow(selectReply(tx, { slot, learner })),
        ]);
        if (post?.closes == null || post.closes <= now || post.graded !== null) return undefined;
        if (previous && JSON.stringify(previous.given) === JSON.stringify(given))
          return toDailyAnswer(previous);
        const changes = previous ? previous.changes + 1 : 0;
        const row = { slot, learner, given, at, day, changes, session: previous?.session ?? null };
        await upsertReply(tx, row);
        return toDailyAnswer(row);
      }),
    async findAnswer(slot: number, learner: number): Promise<DailyAnswer | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectReply(db, { slot, learner })));
      return row && toDailyAnswer(row);
    },
    /** Returns all answers in the order in which they were given. */
    listAnswers,
    /** Returns all answers for grading and rejects any later ones, including those already in flight. */
    async sealAnswers(slot: number): Promise<readonly DailyAnswerWithLearnerName[]> {
      await database.write((db) => sealSlot(db, { slot }), { withoutFsync: true });
      return listAnswers(slot);
    },
    /**
     * Returns the learners who have answered in this channel since the given date but have not answered this
     * post.
     */
    listAbsentLearners: (
      { id, schedule }: Pick<DailyPost, 'id' | 'schedule'>,
      sinceDay: string,
    ): Promise<readonly number[]> =>
      database.read(async (db) => {
        const respondents = db.select({ learner: replies.learner }).from(replies).where(eq(replies.slot, id));
        const rows = await db
          .selectDistinct({ learner: replies.learner })
          .from(slots)
          .innerJoin(replies, eq(replies.slot, slots.id))
          .where(
            and(
              eq(slots.schedule, schedule),
              gte(slots.day, sinceDay),
              notInArray(replies.learner, respondents),
            ),
          )
          .orderBy(replies.learner);
        return rows.map(({ learner }) => learner);
      }),
    countAnswers: (slot: number): Promise<number> =>
      database.read(async (db) => (await fetchFirstRowOrThrow(selectCount(db, { slot }))).total),
    /** Records the session in which a learner's answer was graded. */
    async setGradingSession(slot: number, learner: number, session: number): Promise<void> {
      await database.write((db) => updateSession(db, { slot, learner, session }));
    },
    /**
     * Marks every closed post that the learner answered to be rendered again. Call it before erasing or after
     * hiding the learner.
     */
    invalidatePostsOfLearner: (learner: number): Promise<void> =>
      database.write((db) => markLearnerPostsForRerender(db, learner)),
  };
}

function toDailyAnswer({ session, ...row }: RowOf<typeof dailyAnswerTables, 'replies'>): DailyAnswer {
  return { ...row, ...(session !== null && { session }) };
}

/** Selects the date and time of each answer of a `learner` that is not in the review log yet. */
/** These answers count toward a streak even before they are graded. */
export const selectUngradedDailyAnswers = prepareQuery((db) => {
  const { replies } = dailyAnswerTables(db);
  return db
    .select({ day: replies.day, at: replies.at })
    .from(replies)
    .where(and(equalsPlaceholder(replies.learner), isNull(replies.session)))
    .orderBy(replies.at);
});

/** Recomputes the date of each of the learner's replies. The caller holds the lock on the learner's row. */
export async function recomputeDailyAnswerDates(
  tx: Transaction,
  learner: number,
  toLocalDate: (at: number) => string,
): Promise<void> {
  const { replies } = dailyAnswerTables(tx);
  const isLearners = eq(replies.learner, learner);
  for (const { slot, at } of await tx.select().from(replies).where(isLearners))
    await tx
      .update(replies)
      .set({ day: toLocalDate(at) })
      .where(and(isLearners, eq(replies.slot, slot)));
}
