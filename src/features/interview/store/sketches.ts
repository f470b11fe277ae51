import { desc, eq } from 'drizzle-orm';
import { defineLearnerForeignKey } from '../../../infra/db/repositories/learners.ts';
import { type Database, defineTables } from '../../../infra/db/sql/index.ts';

/** A problem that a learner has sketched, and then compared with its model answer. Their notes are a draft. */
export interface FinishedSketch {
  readonly problem: string;
  /** When they first finished it, in epoch milliseconds. */
  readonly at: number;
  /** When they last finished it again, if they have. */
  readonly retickedAt: number | null;
  /** The rubric points that they last ticked. */
  readonly pointIds: readonly string[];
}

export const sketchTables = defineTables((schema) => {
  const { table, integer, text, json, primaryKey } = schema;

  const sketches = table(
    'sketches',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      problem: text().notNull(),
      at: integer().notNull(),
      retickedAt: integer(),
      pointIds: json<readonly string[]>().notNull(),
    },
    (t) => [primaryKey(t.learner, t.problem)],
  );

  return { sketches };
});

export type SketchRepository = ReturnType<typeof createSketchRepository>;

export function createSketchRepository(database: Database) {
  const { sketches } = sketchTables(database);
  const { problem, at, retickedAt, pointIds } = sketches;
  return {
    /** Saving a problem again keeps the time at which it was first finished. */
    async save(learner: number, sketch: Omit<FinishedSketch, 'retickedAt'>): Promise<void> {
      await database.write((db) =>
        db
          .insert(sketches)
          .values({ learner, ...sketch })
          .onConflictDoUpdate({
            target: [sketches.learner, problem],
            set: { pointIds: sketch.pointIds, retickedAt: sketch.at },
          }),
      );
    },
    /** Lists the problems that the learner has sketched and read, newest first. */
    listByLearner: (learner: number): Promise<readonly FinishedSketch[]> =>
      database.read((db) =>
        db
          .select({ problem, at, retickedAt, pointIds })
          .from(sketches)
          .where(eq(sketches.learner, learner))
          .orderBy(desc(at), problem),
      ),
  };
}
