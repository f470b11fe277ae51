import { desc, getTableColumns, sql } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  getUpsertIncomingValue,
  placeholdersFor,
  prepareQuery,
} from '../../../infra/db/sql/index.ts';
import type { LessonPageView } from '../rules/read-pages.ts';

export const pageViewTables = defineTables((schema) => {
  const { table, integer, text, primaryKey } = schema;

  /** Records when each learner first and last opened each page of a lesson. */
  const pageViews = table(
    'page_views',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      lesson: text().notNull(),
      page: text().notNull(),
      at: integer().notNull(),
      firstAt: integer(),
    },
    (t) => [primaryKey(t.learner, t.lesson, t.page)],
  );

  return { pageViews };
});

/** Records which lesson pages each learner has opened. */
export type PageViewRepository = ReturnType<typeof createPageViewRepository>;

export function createPageViewRepository(database: Database) {
  const { pageViews } = pageViewTables(database);
  const { learner: _learner, ...pageViewColumns } = getTableColumns(pageViews);

  const upsertPageView = prepareQuery((db) =>
    db
      .insert(pageViews)
      .values(placeholdersFor(pageViews, 'learner', 'lesson', 'page', 'at'))
      .onConflictDoUpdate({
        target: [pageViews.learner, pageViews.lesson, pageViews.page],
        set: {
          at: getUpsertIncomingValue(pageViews.at),
          firstAt: sql`coalesce(${pageViews.firstAt}, ${pageViews.at})`,
        },
      }),
  );
  const selectByLearner = prepareQuery((db) =>
    db
      .select(pageViewColumns)
      .from(pageViews)
      .where(equalsPlaceholder(pageViews.learner))
      .orderBy(desc(pageViews.at), pageViews.lesson, pageViews.page),
  );

  return {
    /** Each page is stored once. */
    async save(learner: number, reading: Omit<LessonPageView, 'firstAt'>): Promise<void> {
      await database.write((db) => upsertPageView(db, { learner, ...reading }));
    },
    /** Returns the most recently opened page first. */
    listByLearner: (learner: number): Promise<readonly LessonPageView[]> =>
      database.read((db) => selectByLearner(db, { learner })),
  };
}
