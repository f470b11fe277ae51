/** Learners' submissions to coding exercises and their results. Times are epoch milliseconds. */

import type { RunConfig } from '@quorum/sim';
import { and, desc, eq, getTableColumns, isNotNull, notInArray, sql } from 'drizzle-orm';
import { reserveUniqueContentHashId, toCanonicalJson } from '../../../infra/db/content-id.ts';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { type ExerciseAttempt, MAX_SAVED_FAILED_RUNS } from '../rules/attempts.ts';

/** Everything needed to reproduce a failure. */
export interface SubmissionReproCase {
  readonly source: string;
  readonly runConfig: RunConfig;
}

export const exerciseAttemptTables = defineTables((schema) => {
  const { table, integer, text, json, boolean, index, uniqueIndex } = schema;

  /** Graded submissions to coding exercises. `ExerciseAttempt` documents the columns. */
  const exerciseAttempts = table(
    'exercise_attempts',
    {
      id: text().primaryKey(),
      learner: defineLearnerForeignKey(schema).notNull(),
      exercise: text().notNull(),
      event: text().notNull(),
      at: integer().notNull(),
      language: text().notNull(),
      isGradedLocally: boolean().notNull(),
      verdict: text().$type<ExerciseAttempt['verdict']>().notNull(),
      passedStageIds: json<readonly string[]>().notNull(),
      violatedProperty: text(),
      passedRunCount: integer().notNull(),
      runCount: integer().notNull(),
      reviewQuestionIds: json<readonly string[]>().notNull(),
      /** This large column comes last so that SQLite can read the others without loading it. */
      reproCase: json<SubmissionReproCase>(),
    },
    (t) => [
      uniqueIndex('exercise_attempts_event').on(t.event),
      index('exercise_attempts_learner').on(t.learner, t.at),
    ],
  );

  return { exerciseAttempts };
});

export type ExerciseAttemptRepository = ReturnType<typeof createExerciseAttemptRepository>;

export function createExerciseAttemptRepository(database: Database) {
  const { exerciseAttempts } = exerciseAttemptTables(database);
  const { reproCase: _reproCase, ...summaryColumns } = getTableColumns(exerciseAttempts);
  const insertionOrder = sql`rowid`;

  const selectById = prepareQuery((db) =>
    db.select().from(exerciseAttempts).where(equalsPlaceholder(exerciseAttempts.id)),
  );
  const selectByLearner = prepareQuery((db) =>
    db
      .select(summaryColumns)
      .from(exerciseAttempts)
      .where(equalsPlaceholder(exerciseAttempts.learner))
      .orderBy(exerciseAttempts.at, insertionOrder),
  );
  const selectFirstPasses = prepareQuery((db) =>
    db
      .select({ exercise: exerciseAttempts.exercise, at: sql`min(${exerciseAttempts.at})`.mapWith(Number) })
      .from(exerciseAttempts)
      .where(
        and(
          equalsPlaceholder(exerciseAttempts.learner),
          eq(exerciseAttempts.verdict, 'pass'),
          eq(exerciseAttempts.isGradedLocally, false),
        ),
      )
      .groupBy(exerciseAttempts.exercise)
      .orderBy(exerciseAttempts.exercise),
  );

  /** Drops the submitted source code from all but the learner's latest failed attempts at an exercise. */
  async function pruneFailedRuns(tx: Transaction, learner: number, exercise: string): Promise<void> {
    const hasFailedRun = and(
      eq(exerciseAttempts.learner, learner),
      eq(exerciseAttempts.exercise, exercise),
      isNotNull(exerciseAttempts.reproCase),
    );
    const latest = tx
      .select({ id: exerciseAttempts.id })
      .from(exerciseAttempts)
      .where(hasFailedRun)
      .orderBy(desc(insertionOrder))
      .limit(MAX_SAVED_FAILED_RUNS);
    await tx
      .update(exerciseAttempts)
      .set({ reproCase: null })
      .where(and(hasFailedRun, notInArray(exerciseAttempts.id, latest)));
  }

  return {
    /**
     * Saves an attempt once per chat event. If the event already has an attempt, that attempt is returned
     * unchanged.
     */
    save: (attempt: Omit<ExerciseAttempt, 'id'>, reproCase?: SubmissionReproCase): Promise<ExerciseAttempt> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [attempt.learner]);
        const existing = await fetchFirstRow(
          tx.select(summaryColumns).from(exerciseAttempts).where(eq(exerciseAttempts.event, attempt.event)),
        );
        if (existing) return existing;
        // Attempts never share an ID, so any row that has the candidate counts as different content.
        const id = await reserveUniqueContentHashId(
          tx,
          toCanonicalJson([attempt, reproCase]),
          async (candidate) => (await fetchFirstRow(selectById(tx, { id: candidate })))?.id,
        );
        await tx.insert(exerciseAttempts).values({ ...attempt, id, reproCase });
        await pruneFailedRuns(tx, attempt.learner, attempt.exercise);
        return { ...attempt, id };
      }),
    /** `reproCase` is present only for a learner's latest `MAX_SAVED_FAILED_RUNS` failures of an exercise. */
    async get(
      id: string,
    ): Promise<(ExerciseAttempt & { readonly reproCase?: SubmissionReproCase }) | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectById(db, { id: id.toLowerCase() })));
      return row && { ...row, reproCase: row.reproCase ?? undefined };
    },
    /** Returns the learner's attempts, oldest first. */
    listByLearner: (learner: number): Promise<readonly ExerciseAttempt[]> =>
      database.read((db) => selectByLearner(db, { learner })),
    /**
     * Returns the exercises that the bot itself graded as fully passed, each with the time of the first pass.
     * Local grades are excluded.
     */
    listPassed: (learner: number): Promise<readonly Pick<ExerciseAttempt, 'exercise' | 'at'>[]> =>
      database.read((db) => selectFirstPasses(db, { learner })),
  };
}
