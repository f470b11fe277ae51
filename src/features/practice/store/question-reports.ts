import { and, desc, eq, getTableColumns } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { type Database, defineTables, equalsPlaceholder, prepareQuery } from '../../../infra/db/sql/index.ts';

export interface QuestionReport {
  readonly question: string;
  /** The question's instance id, which includes the seed if it was generated. */
  readonly put: string;
  readonly reason: string;
  readonly note: string;
  readonly aside: boolean;
  /** When it was reported, in epoch milliseconds. */
  readonly at: number;
}

export const questionReportTables = defineTables((schema) => {
  const { table, integer, text, boolean, primaryKey } = schema;

  /** Problems that learners have reported with questions. */
  const reports = table(
    'reports',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      question: text().notNull(),
      /** The ID of the question as it was shown, which includes the seed of a generated question. */
      put: text().notNull(),
      reason: text().notNull(),
      note: text().notNull(),
      /** Whether the learner is no longer asked this question. */
      aside: boolean().notNull(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.question)],
  );

  return { reports };
});

/** Stores the problems that learners report with questions. */
export type QuestionReportRepository = ReturnType<typeof createQuestionReportRepository>;

export function createQuestionReportRepository(database: Database) {
  const { reports } = questionReportTables(database);
  const { learner: _learner, ...anonymousColumns } = getTableColumns(reports);
  const selectSuppressed = prepareQuery((db) =>
    db
      .select({ question: reports.question })
      .from(reports)
      .where(and(equalsPlaceholder(reports.learner), eq(reports.aside, true))),
  );

  return {
    /** A learner has one report per question, so a new one replaces the old one. */
    async save(learner: number, report: QuestionReport): Promise<void> {
      await database.write((db) =>
        db
          .insert(reports)
          .values({ learner, ...report })
          .onConflictDoUpdate({ target: [reports.learner, reports.question], set: report }),
      );
    },
    /** Returns the ids of the questions and generators that the learner no longer wants to be asked. */
    async listSetAside(learner: number): Promise<ReadonlySet<string>> {
      const rows = await database.read((db) => selectSuppressed(db, { learner }));
      return new Set(rows.map(({ question }) => question));
    },
    /** Allows one question, or all of them, to be asked again. The reports are kept. */
    async restore(learner: number, question?: string): Promise<void> {
      const isQuestion = question === undefined ? undefined : eq(reports.question, question);
      await database.write((db) =>
        db
          .update(reports)
          .set({ aside: false })
          .where(and(eq(reports.learner, learner), isQuestion)),
      );
    },
    /** Returns everyone's reports without names, most recent first. */
    listAll: (): Promise<readonly QuestionReport[]> =>
      database.read((db) =>
        db
          .select(anonymousColumns)
          .from(reports)
          .orderBy(desc(reports.at), reports.learner, reports.question),
      ),
  };
}
