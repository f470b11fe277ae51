import { and, eq, getTableColumns, gt, lte } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  getUpsertIncomingValue,
  insertBatchInto,
  placeholderFor,
  prepareBatchQuery,
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import type { FsrsCardState, ReviewCard } from '../rules/answer-log.ts';

export const cardTables = defineTables((schema) => {
  const { table, integer, real, text, primaryKey, index } = schema;

  /** The FSRS state of each question that a learner has answered. */
  const cards = table(
    'cards',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      question: text().notNull(),
      topic: text().notNull(),
      due: integer().notNull(),
      /** The number of days until the probability of recall falls to 90%. */
      stability: real().notNull(),
      difficulty: real().notNull(),
      elapsedDays: integer().notNull(),
      scheduledDays: integer().notNull(),
      learningSteps: integer().notNull(),
      reps: integer().notNull(),
      lapses: integer().notNull(),
      /** The states are 0 (new), 1 (learning), 2 (review) and 3 (relearning). */
      state: integer().$type<FsrsCardState['state']>().notNull(),
      lastReview: integer(),
    },
    (t) => [primaryKey(t.learner, t.question), index('cards_due').on(t.learner, t.due)],
  );

  return { cards };
});

const upsertCards = prepareBatchQuery((db) => {
  const { cards } = cardTables(db);
  const { learner, question, ...valueColumns } = getTableColumns(cards);
  return insertBatchInto(db, cards).onConflictDoUpdate({
    target: [learner, question],
    set: Object.fromEntries(
      Object.entries(valueColumns).map(([name, column]) => [name, getUpsertIncomingValue(column)]),
    ),
  });
});

export async function saveCards(
  tx: Transaction,
  cards: readonly (ReviewCard & { readonly learner: number })[],
): Promise<void> {
  await upsertCards(tx, cards);
}

export async function deleteCard(tx: Transaction, learner: number, question: string): Promise<void> {
  const { cards } = cardTables(tx);
  await tx.delete(cards).where(and(eq(cards.learner, learner), eq(cards.question, question)));
}

export type CardRepository = ReturnType<typeof createCardRepository>;

export function createCardRepository(database: Database) {
  const { cards } = cardTables(database);
  const { learner: _learner, ...cardColumns } = getTableColumns(cards);

  const selectCard = prepareQuery((db) =>
    db
      .select(cardColumns)
      .from(cards)
      .where(and(equalsPlaceholder(cards.learner), equalsPlaceholder(cards.question))),
  );
  const selectByLearner = prepareQuery((db) =>
    db.select(cardColumns).from(cards).where(equalsPlaceholder(cards.learner)).orderBy(cards.question),
  );
  const selectDue = prepareQuery((db) =>
    db
      .select(cardColumns)
      .from(cards)
      .where(and(equalsPlaceholder(cards.learner), lte(cards.due, placeholderFor(cards.due))))
      .orderBy(cards.due, cards.question),
  );

  return {
    get: (learner: number, question: string): Promise<ReviewCard | undefined> =>
      database.read((db) => fetchFirstRow(selectCard(db, { learner, question }))),
    listByLearner: (learner: number): Promise<readonly ReviewCard[]> =>
      database.read((db) => selectByLearner(db, { learner })),
    /** Returns the cards that are due by the given time, most overdue first. */
    listDue: (learner: number, due: number): Promise<readonly ReviewCard[]> =>
      database.read((db) => selectDue(db, { learner, due })),
    /** Moves every later due date forward to the deadline. */
    async capDueDates(learner: number, deadline: number): Promise<void> {
      await database.write((db) =>
        db
          .update(cards)
          .set({ due: deadline })
          .where(and(eq(cards.learner, learner), gt(cards.due, deadline))),
      );
    },
  };
}
