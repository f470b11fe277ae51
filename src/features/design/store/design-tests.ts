/** Each time that a member has had their own words tested. The words are saved before any model is asked. */
import { hash } from 'node:crypto';
import { getElementOrThrow } from '@quorum/util';
import { and, desc, eq, isNotNull, isNull, lt } from 'drizzle-orm';
import { isEqual } from 'es-toolkit';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  fetchFirstRow,
  hasRows,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import type { JudgeTarget, ModelOpinion } from '../api.ts';
import type { DesignRun, TestOutcome } from '../rules/design-test/finding.ts';
import type { DesignNotes, DesignWords } from '../rules/design-test/words.ts';

export const designTestTables = defineTables((schema) => {
  const { table, permanentId, integer, smallInteger, text, json, index } = schema;

  const designTests = table(
    'design_tests',
    {
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      problem: text().notNull(),
      followUp: smallInteger().notNull(),
      /** When it was run, or until then when its words were saved, in epoch milliseconds. */
      at: integer().notNull(),
      /** A test shares it with those that add answers to the same notes. */
      notesHash: text().notNull(),
      /** It is null until the member has predicted the failing scenario, and empty if they skipped that. */
      prediction: text(),
      outcome: json<TestOutcome>(),
      opinion: json<ModelOpinion>(),
      /** The large columns come last so that SQLite can read the others without loading them. */
      words: json<DesignWords>().notNull(),
      /** The translation from before the latest answer. */
      previousDesign: text(),
      run: json<DesignRun>(),
    },
    (t) => [index('design_tests_learner').on(t.learner, t.problem)],
  );

  return { designTests };
});

export type StoredTest = RowOf<typeof designTestTables, 'designTests'>;

const hashNotes = ({ texts, drawing, question, baseDesign }: DesignNotes): string =>
  hash('sha256', JSON.stringify([texts, drawing, question, baseDesign])).slice(0, 16);

export type DesignTestRepository = ReturnType<typeof createDesignTestRepository>;

export function createDesignTestRepository(database: Database) {
  const { designTests: tests } = designTestTables(database);
  const matchId = (learner: number, id: number) => and(eq(tests.learner, learner), eq(tests.id, id));
  const matchTarget = (learner: number, { problem, followUp }: JudgeTarget) =>
    and(eq(tests.learner, learner), eq(tests.problem, problem), eq(tests.followUp, followUp));

  return {
    /**
     * Saves words for testing, unless they have been already. Notes without answers return their latest test, with any
     * answers that it has, so pressing the button again goes on where the member left off.
     */
    save: (
      learner: number,
      test: JudgeTarget & Pick<StoredTest, 'at' | 'words' | 'previousDesign'>,
    ): Promise<StoredTest> =>
      database.transaction(async (tx) => {
        const { problem, followUp, at, words, previousDesign } = test;
        const notesHash = hashNotes(words);
        await lockLearners(tx, [learner]);
        const latest = await fetchFirstRow(
          tx
            .select()
            .from(tests)
            .where(and(matchTarget(learner, test), eq(tests.notesHash, notesHash)))
            .orderBy(desc(tests.id))
            .limit(1),
        );
        if (latest && (words.answers.length === 0 || isEqual(latest.words.answers, words.answers)))
          return latest;
        const row = { learner, problem, followUp, at, notesHash, words, previousDesign };
        return getElementOrThrow(await tx.insert(tests).values(row).returning(), 0);
      }),
    /** A test keeps its first run, which the member may be looking at. Returns whether this was it. */
    saveRun: (
      { learner, id }: StoredTest,
      result: Pick<StoredTest, 'at' | 'run' | 'outcome'>,
    ): Promise<boolean> =>
      database.write((db) =>
        hasRows(
          db
            .update(tests)
            .set(result)
            .where(and(matchId(learner, id), isNull(tests.run)))
            .returning({ id: tests.id }),
        ),
      ),
    async saveOpinion({ learner, id }: StoredTest, opinion: ModelOpinion): Promise<void> {
      await database.write((db) =>
        db
          .update(tests)
          .set({ opinion })
          .where(and(matchId(learner, id), isNull(tests.opinion))),
      );
    },
    async savePrediction({ learner, id }: StoredTest, prediction: string): Promise<void> {
      await database.write((db) => db.update(tests).set({ prediction }).where(matchId(learner, id)));
    },
    get: (learner: number, id: number): Promise<StoredTest | undefined> =>
      database.read((db) => fetchFirstRow(db.select().from(tests).where(matchId(learner, id)))),
    findLatest: (learner: number, target: JudgeTarget): Promise<StoredTest | undefined> =>
      database.read((db) =>
        fetchFirstRow(
          db.select().from(tests).where(matchTarget(learner, target)).orderBy(desc(tests.id)).limit(1),
        ),
      ),
    /** Finds the problem's latest test that has answers and came before this one. */
    async findAnsweredBefore(test: StoredTest): Promise<Pick<StoredTest, 'id' | 'words'> | undefined> {
      const earlier = await database.read((db) =>
        db
          .select({ id: tests.id, words: tests.words })
          .from(tests)
          .where(and(matchTarget(test.learner, test), lt(tests.id, test.id)))
          .orderBy(desc(tests.id)),
      );
      return earlier.find(({ words }) => words.answers.length > 0);
    },
    /** Lists the tests that proved a mistake or found no race, oldest first. */
    listOutcomes(learner: number) {
      const { id, problem, followUp, at, notesHash, outcome } = tests;
      return database.read((db) =>
        db
          .select({ id, problem, followUp, at, notesHash, outcome })
          .from(tests)
          .where(and(eq(tests.learner, learner), isNotNull(outcome)))
          .orderBy(at, id),
      );
    },
  };
}
