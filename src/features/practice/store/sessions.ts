import { and, eq, gte, sql } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  buildInsertSelectList,
  chooseByDialect,
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  pipelineQueries,
  placeholdersFor,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';
import type { PracticeMode, PracticeSession, PracticeSessionItem, QuizFilter } from '../rules/sessions.ts';

export const sessionTables = defineTables((schema) => {
  const { table, id, integer, text, json, flag, primaryKey, index } = schema;

  /** A sequence of questions for one learner. It is stored so that its buttons keep working after a restart. */
  const practiceSessions = table(
    'practice_sessions',
    {
      id: id(),
      learner: defineLearnerForeignKey(schema).notNull(),
      mode: text().$type<PracticeMode>().notNull(),
      questions: json<readonly string[]>().notNull(),
      filter: json<QuizFilter>().notNull(),
      at: integer().notNull(),
    },
    (t) => [index('practice_sessions_learner').on(t.learner)],
  );

  /** The questions of a session that have been shown. */
  const sessionItems = table(
    'session_items',
    {
      session: integer()
        .notNull()
        .references(() => practiceSessions.id, { onDelete: 'cascade' }),
      position: integer().notNull(),
      at: integer().notNull(),
      hinted: flag(),
      /** A free-text answer that is waiting to be graded. */
      draft: text(),
    },
    (t) => [primaryKey(t.session, t.position)],
  );

  return { practiceSessions, sessionItems };
});

export type PracticeSessionRepository = ReturnType<typeof createPracticeSessionRepository>;

export function createPracticeSessionRepository(database: Database) {
  const { practiceSessions, sessionItems } = sessionTables(database);

  const insertSession = prepareQuery((db) =>
    db
      .insert(practiceSessions)
      .values(placeholdersFor(practiceSessions, 'learner', 'mode', 'questions', 'filter', 'at'))
      .returning(),
  );
  const selectItem = prepareQuery((db) =>
    db
      .select({
        session: practiceSessions,
        at: sessionItems.at,
        hinted: sessionItems.hinted,
        draft: sessionItems.draft,
      })
      .from(practiceSessions)
      .innerJoin(
        sessionItems,
        and(equalsPlaceholder(sessionItems.session), equalsPlaceholder(sessionItems.position)),
      )
      .where(equalsPlaceholder(practiceSessions.id, 'session')),
  );
  // This inserts nothing if the item has been shown before, or if the session has no question at that position.
  const insertItem = prepareQuery((db) => {
    const values = { session: sql`id`, ...placeholdersFor(sessionItems, 'position', 'at') };
    const questionCount = chooseByDialect(db, {
      sqlite: sql`json_array_length(questions)`,
      postgres: sql`json_array_length(questions::json)::bigint`,
    });
    return db
      .insert(sessionItems)
      .select(
        sql`select ${buildInsertSelectList(sessionItems, values)} from ${practiceSessions}
          where ${equalsPlaceholder(practiceSessions.id, 'session')} and ${values.position} < ${questionCount}`,
      )
      .onConflictDoNothing();
  });

  async function getItem(
    db: DatabaseConnection,
    session: number,
    position: number,
  ): Promise<PracticeSessionItem | undefined> {
    const row = await fetchFirstRow(selectItem(db, { session, position }));
    const question = row?.session.questions[position];
    if (row === undefined || question === undefined) return undefined;
    return { ...row, position, question, draft: row.draft ?? undefined };
  }

  async function updateItem(
    session: number,
    position: number,
    changes: Partial<typeof sessionItems.$inferInsert>,
  ): Promise<void> {
    await database.write((db) =>
      db
        .update(sessionItems)
        .set(changes)
        .where(and(eq(sessionItems.session, session), eq(sessionItems.position, position))),
    );
  }

  return {
    open: (session: Omit<PracticeSession, 'id'>): Promise<PracticeSession> =>
      database.write((db) => fetchFirstRowOrThrow(insertSession(db, session))),
    /**
     * Marks the question at a position as shown. Repeated calls return the same item, and a position past the
     * end returns `undefined`.
     */
    async markShown(session: number, position: number, at: number): Promise<PracticeSessionItem | undefined> {
      if (!Number.isInteger(position) || position < 0) return undefined;
      const [, item] = await database.write((db) =>
        pipelineQueries([insertItem(db, { session, position, at }), getItem(db, session, position)]),
      );
      return item;
    },
    getItem: (session: number, position: number): Promise<PracticeSessionItem | undefined> =>
      database.read((db) => getItem(db, session, position)),
    /** Returns the questions of the sessions that a learner has opened since a time, whether or not they were shown. */
    async listQuestionsSince(learner: number, since: number): Promise<readonly string[]> {
      const rows = await database.read((db) =>
        db
          .select({ questions: practiceSessions.questions })
          .from(practiceSessions)
          .where(and(eq(practiceSessions.learner, learner), gte(practiceSessions.at, since))),
      );
      return rows.flatMap(({ questions }) => questions);
    },
    /** Returns the sessions that a learner has opened since a time, oldest first. */
    listSince: (learner: number, since: number): Promise<readonly PracticeSession[]> =>
      database.read((db) =>
        db
          .select()
          .from(practiceSessions)
          .where(and(eq(practiceSessions.learner, learner), gte(practiceSessions.at, since)))
          .orderBy(practiceSessions.id),
      ),
    markHinted: (session: number, position: number): Promise<void> =>
      updateItem(session, position, { hinted: true }),
    saveDraft: (session: number, position: number, draft: string): Promise<void> =>
      updateItem(session, position, { draft }),
  };
}
