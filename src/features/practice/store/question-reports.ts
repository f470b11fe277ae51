import { and, desc, eq, getTableColumns } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { type Database, defineTables, equalsPlaceholder, prepareQuery } from '../../../infra/db/sql/index.ts';

export interface QuestionReport {
  readonly question: string;
  /** The question's instance id, which includes the seed if it was generated. */
  readonly instanceId: string;
  readonly reason: string;
  readonly note: string;
  readonly isSetAside: boolean;
  /** When it was reported, in epoch milliseconds. */
  readonly at: number;
}

export const questionReportTables = defineTables((schema) => {
  const { table, integer, text, boolean, primaryKey } = schema;

  /** Problems that learners have reported with questions. */
  const questionReports = table(
    'question_reports',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      question: text().notNull(),
      /** The ID of the question as it was shown, which includes the seed of a generated question. */
      instanceId: text().notNull(),
      reason: text().notNull(),
      note: text().notNull(),
      /** Whether the learner is no longer asked this question. */
      isSetAside: boolean().notNull(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.question)],
  );

  return { questionReports };
});

/** Stores the problems that learners report with questions. */
export type QuestionReportRepository = ReturnType<typeof createQuestionReportRepository>;

export function createQuestionReportRepository(database: Database) {
  const { questionReports } = questionReportTables(database);
  const { learner: _learner, ...anonymousColumns } = getTableColumns(questionReports);
  const selectSuppressed = prepareQuery((db) =>
    db
      .select({ question: questionReports.question })
      .from(questionReports)
      .where(and(equalsPlaceholder(questionReports.learner), eq(questionReports.isSetAside, true))),
  );

  return {
    /** A learner has one report per question, so a new one replaces the old one. */
    async save(learner: number, report: QuestionReport): Promise<void> {
      await database.write((db) =>
        db
          .insert(questionReports)
          .values({ learner, ...report })
          .onConflictDoUpdate({ target: [questionReports.learner, questionReports.question], set: report }),
      );
    },
    /** Returns the ids of the questions and generators that the learner no longer wants to be asked. */
    async listSetAside(learner: number): Promise<ReadonlySet<string>> {
      const rows = await database.read((db) => selectSuppressed(db, { learner }));
      return new Set(rows.map(({ question }) => question));
    },
    /** Allows one question, or all of them, to be asked again. The reports are kept. */
    async restore(learner: number, question?: string): Promise<void> {
      const isQuestion = question === undefined ? undefined : eq(questionReports.question, question);
      await database.write((db) =>
        db
          .update(questionReports)
          .set({ isSetAside: false })
          .where(and(eq(questionReports.learner, learner), isQuestion)),
      );
    },
    /** Returns everyone's reports without names, most recent first. */
    listAll: (): Promise<readonly QuestionReport[]> =>
      database.read((db) =>
        db
          .select(anonymousColumns)
          .from(questionReports)
          .orderBy(desc(questionReports.at), questionReports.learner, questionReports.question),
      ),
  };
}
