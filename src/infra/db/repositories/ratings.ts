import { desc, eq } from 'drizzle-orm';
import { type Database, defineTables, type RowOf } from '../sql/index.ts';
import { defineLearnerForeignKey } from './learners.ts';

export const ratingTables = defineTables((schema) => {
  const { table, integer, text, primaryKey, index } = schema;

  /** The stars that learners gave to an exam, interview, exercise or review. */
  const ratings = table(
    'ratings',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      kind: text().$type<'exam' | 'interview' | 'exercise' | 'review'>().notNull(),
      /** Identifies the rated activity. Rating it again replaces the earlier rating. */
      activityId: text().notNull(),
      /** A description of the activity that contains no personal data. */
      description: text().notNull(),
      /** The workspace, as returned by `getWorkspaceScope`. */
      scope: text().notNull(),
      /** From 1 to 5. */
      stars: integer().notNull(),
      /** The time of the rating, in epoch milliseconds. */
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.kind, t.activityId), index('ratings_scope').on(t.scope, t.at)],
  );

  return { ratings };
});

export type FeedbackRating = Readonly<RowOf<typeof ratingTables, 'ratings'>>;

export type RatingRepository = ReturnType<typeof createRatingRepository>;

export function createRatingRepository(database: Database) {
  const { ratings } = ratingTables(database);
  return {
    async save(rating: FeedbackRating): Promise<void> {
      await database.write((db) =>
        db
          .insert(ratings)
          .values(rating)
          .onConflictDoUpdate({ target: [ratings.learner, ratings.kind, ratings.activityId], set: rating }),
      );
    },
    listByLearner: (learner: number): Promise<readonly FeedbackRating[]> =>
      database.read((db) =>
        db
          .select()
          .from(ratings)
          .where(eq(ratings.learner, learner))
          .orderBy(ratings.kind, ratings.activityId),
      ),
    /** Lists a workspace's ratings, newest first. */
    listByScope: (scope: string, limit: number): Promise<readonly FeedbackRating[]> =>
      database.read((db) =>
        db.select().from(ratings).where(eq(ratings.scope, scope)).orderBy(desc(ratings.at)).limit(limit),
      ),
  };
}
