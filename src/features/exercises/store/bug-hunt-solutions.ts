import { and, eq, lte, or, sql } from 'drizzle-orm';
import {
  defineLearnerForeignKey,
  learnerTables,
  selectNameInWorkspace,
} from '../../../infra/db/repositories/learners.ts';
import {
  bindSqlInteger,
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  getUpsertIncomingValue,
  prepareQuery,
  type Transaction,
} from '../../../infra/db/sql/index.ts';

/** Fewer moves rank higher, and ties go to the earlier failure. */
export interface BugHuntSolutionScore {
  /** The number of faults and repairs that the learner chose. */
  readonly moveCount: number;
  /**
   * The simulated time at which the property was violated. A stored time is converted to the task's first
   * variant (see `getScoreOffsetUs`).
   */
  readonly failsAtUs: number;
}

interface BugHuntSolution extends BugHuntSolutionScore {
  readonly learner: number;
  /** The leaderboard scope, which is derived from the channel where the game was played. */
  readonly scope: string;
  readonly task: string;
  /** The moves with their times in microseconds, such as `pause.c1@67015 resume.c1@237909`. */
  readonly encodedMoves: string;
  /** When the solution was found, in epoch milliseconds. */
  readonly at: number;
}

interface BreakLeaderboardRow extends BugHuntSolutionScore {
  readonly learner: number;
  readonly name: string;
  /** Equal scores share a rank. */
  readonly rank: number;
}

export const bugHuntSolutionTables = defineTables((schema) => {
  const { table, integer, text, primaryKey, index } = schema;

  /** Each learner's best solution to each protocol puzzle, per workspace. `BugHuntSolution` documents the columns. */
  const bugHuntSolutions = table(
    'bug_hunt_solutions',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      scope: text().notNull(),
      task: text().notNull(),
      moveCount: integer().notNull(),
      failsAtUs: integer().notNull(),
      encodedMoves: text().notNull(),
      at: integer().notNull(),
    },
    (t) => [
      primaryKey(t.learner, t.task, t.scope),
      index('bug_hunt_solutions_board').on(t.scope, t.task, t.moveCount, t.failsAtUs),
    ],
  );

  return { bugHuntSolutions };
});

/** Selects a learner's solutions by task, with the best one for each task first. */
const selectByLearner = prepareQuery((db) => {
  const { bugHuntSolutions } = bugHuntSolutionTables(db);
  const { learner, task, moveCount, failsAtUs, at, scope } = bugHuntSolutions;
  return db
    .select()
    .from(bugHuntSolutions)
    .where(equalsPlaceholder(learner))
    .orderBy(task, moveCount, failsAtUs, at, scope);
});

async function saveIfBetter(db: DatabaseConnection, solution: BugHuntSolution): Promise<void> {
  const { bugHuntSolutions } = bugHuntSolutionTables(db);
  await db
    .insert(bugHuntSolutions)
    .values(solution)
    .onConflictDoUpdate({
      target: [bugHuntSolutions.learner, bugHuntSolutions.task, bugHuntSolutions.scope],
      set: solution,
      setWhere: sql`(${getUpsertIncomingValue(bugHuntSolutions.moveCount)}, ${getUpsertIncomingValue(bugHuntSolutions.failsAtUs)}) < (${bugHuntSolutions.moveCount}, ${bugHuntSolutions.failsAtUs})`,
    });
}

/** Copies one learner's solutions to another. Where both have solved a task, the better solution wins. */
export async function mergeBugHuntSolutions(
  tx: Transaction,
  targetId: number,
  sourceId: number,
): Promise<void> {
  for (const solution of await selectByLearner(tx, { learner: sourceId }))
    await saveIfBetter(tx, { ...solution, learner: targetId });
}

/** Records who has exposed which hidden bug in `/exercise break`, and with what score. */
export type BugHuntSolutionRepository = ReturnType<typeof createBugHuntSolutionRepository>;

export function createBugHuntSolutionRepository(database: Database) {
  const { bugHuntSolutions } = bugHuntSolutionTables(database);
  const { learners } = learnerTables(database);
  const { moveCount, failsAtUs } = bugHuntSolutions;

  return {
    /**
     * Saves a learner's best solution to a task within a scope. A solution that is no better changes nothing.
     */
    saveIfBetter: (solution: BugHuntSolution): Promise<void> =>
      database.write((db) => saveIfBetter(db, solution)),
    /** Returns the learner's best solution to each task that they have solved in any scope. */
    async listSolved(learner: number): Promise<readonly BugHuntSolution[]> {
      const rows = await database.read((db) => selectByLearner(db, { learner }));
      return rows.filter((row, index) => row.task !== rows[index - 1]?.task);
    },
    /**
     * Returns the top `limit` rows plus the given learner's, best first, with ties in order of submission.
     * Learners who chose to be hidden are left out.
     */
    getLeaderboard: (
      scope: string,
      task: string,
      limit: number,
      learner: number,
    ): Promise<readonly BreakLeaderboardRow[]> =>
      database.read(async (db) => {
        const ranked = db
          .select({
            learner: bugHuntSolutions.learner,
            name: selectNameInWorkspace(scope).as('name'),
            moveCount,
            failsAtUs,
            rank: sql`rank() over (order by ${moveCount}, ${failsAtUs})`.mapWith(Number).as('rank'),
            line: sql`row_number() over (order by ${moveCount}, ${failsAtUs}, ${bugHuntSolutions.at}, ${bugHuntSolutions.learner})`.as(
              'line',
            ),
          })
          .from(bugHuntSolutions)
          .innerJoin(learners, eq(learners.id, bugHuntSolutions.learner))
          .where(
            and(
              eq(bugHuntSolutions.scope, scope),
              eq(bugHuntSolutions.task, task),
              eq(learners.hidden, false),
            ),
          )
          .as('ranked');
        const rows = await db
          .select()
          .from(ranked)
          .where(or(lte(ranked.line, bindSqlInteger(limit)), eq(ranked.learner, learner)))
          .orderBy(sql`${ranked.line}`);
        return rows.map(({ line: _line, ...standing }) => standing);
      }),
  };
}
