import { desc, eq } from 'drizzle-orm';
import { type Database, defineTables } from '../sql/index.ts';
import { defineLearnerForeignKey } from './learners.ts';

/** A learner's star rating of an activity. */
export interface FeedbackRating {
  readonly learner: number;
  readonly kind: 'exam' | 'interview' | 'exercise' | 'review';
  /** Identifies the rated activity. Rating it again replaces the earlier rating. */
  readonly activityId: string;
  /** A description of the activity that contains no personal data. */
  readonly description: string;
  /** The workspace, as returned by `getWorkspaceScope`. */
  readonly scope: string;
  /** From 1 to 5. */
  readonly stars: number;
  /** The time of the rating, in epoch milliseconds. */
  readonly at: number;
}

export const ratingTables = defineTables((schema) => {
  const { table, integer, text, primaryKey, index } = schema;

  /** The stars that learners gave to an exam, interview, exercise or review. `Rating` documents the columns. */
  const ratings = table(
    'ratings',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      kind: text().$type<FeedbackRating['kind']>().notNull(),
      activityId: text().notNull(),
      description: text().notNull(),
      scope: text().notNull(),
      stars: integer().notNull(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.kind, t.activityId), index('ratings_scope').on(t.scope, t.at)],
  );

  return { ratings };
});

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
