/** The problems that users write. Times are epoch milliseconds. */

import { randomBytes } from 'node:crypto';
import { InvalidInputError } from '@quorum/util';
import { and, desc, eq, like } from 'drizzle-orm';
import { draftTables } from '../../../infra/db/repositories/drafts.ts';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import { purgeMemberData } from '../../../infra/db/repositories/purge.ts';
import {
  type Database,
  defineTables,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import { getProblemDraftName } from '../../../lib/drafts.ts';
import type { ProblemReading } from '../jobs.ts';
import { MAX_OWN_PROBLEMS, OWN_PROBLEM_ID_PREFIX } from '../rules/own-problems.ts';
import { designTestTables } from './design-tests.ts';
import { designSubmissionTables } from './submissions.ts';
import { designTranslationTables } from './translations.ts';

export const ownProblemTables = defineTables((schema) => {
  const { table, integer, text, json, boolean, index } = schema;
  const ownProblems = table(
    'own_problems',
    {
      id: text().primaryKey(),
      learner: defineLearnerForeignKey(schema).notNull(),
      /** Creating a problem again with the same key returns the first one. */
      idempotencyKey: text().notNull(),
      /** When the text last changed. */
      at: integer().notNull(),
      /** A hash of the text, which submissions record as their `problemVersion`. */
      version: text().notNull(),
      /** These two repeat what the reading says, so that a list need not load it. */
      title: text().notNull(),
      isValid: boolean().notNull(),
      text: text().notNull(),
      reading: json<ProblemReading>().notNull(),
    },
    (t) => [index('own_problems_learner').on(t.learner)],
  );
  return { ownProblems };
});

export type StoredProblem = RowOf<typeof ownProblemTables, 'ownProblems'>;

export type OwnProblemRepository = ReturnType<typeof createOwnProblemRepository>;

export function createOwnProblemRepository(database: Database) {
  const { ownProblems: problems } = ownProblemTables(database);
  const { designSubmissions: submissions } = designSubmissionTables(database);
  const { designTranslations: translations } = designTranslationTables(database);
  const { designTests: tests } = designTestTables(database);
  const { drafts } = draftTables(database);

  return {
    /** @throws InvalidInputError if the learner already has `MAX_OWN_PROBLEMS`. */
    create: (problem: Omit<StoredProblem, 'id'>): Promise<StoredProblem> =>
      database.transaction(async (tx) => {
        const { learner, idempotencyKey } = problem;
        await lockLearners(tx, [learner]);
        const isOwn = eq(problems.learner, learner);
        const isRepeat = and(isOwn, eq(problems.idempotencyKey, idempotencyKey));
        const existing = await fetchFirstRow(tx.select().from(problems).where(isRepeat));
        if (existing) return existing;
        const others = await tx.select({ id: problems.id }).from(problems).where(isOwn);
        if (others.length >= MAX_OWN_PROBLEMS)
          throw new InvalidInputError(
            `You can keep at most ${MAX_OWN_PROBLEMS} problems. Download and delete ${others.length - MAX_OWN_PROBLEMS + 1} to make room.`,
          );
        const id = OWN_PROBLEM_ID_PREFIX + randomBytes(6).toString('hex');
        return fetchFirstRowOrThrow(
          tx
            .insert(problems)
            .values({ ...problem, id })
            .returning(),
        );
      }),
    /** Returns the changed problem, or undefined if it has been edited or deleted since it was read. */
    update: (
      { id, version }: StoredProblem,
      changes: Partial<Pick<StoredProblem, 'at' | 'version' | 'title' | 'isValid' | 'text' | 'reading'>>,
    ): Promise<StoredProblem | undefined> =>
      database.write((db) =>
        fetchFirstRow(
          db
            .update(problems)
            .set(changes)
            .where(and(eq(problems.id, id), eq(problems.version, version)))
            .returning(),
        ),
      ),
    /** Returns anyone's problem. The caller decides who may see it. */
    get: (id: string): Promise<StoredProblem | undefined> =>
      database.read((db) => fetchFirstRow(db.select().from(problems).where(eq(problems.id, id)))),
    /** Lists a learner's problems without their texts, most recently changed first. */
    list(learner: number) {
      const { id, title, version, isValid, at } = problems;
      return database.read((db) =>
        db
          .select({ id, title, version, isValid, at, learner: problems.learner })
          .from(problems)
          .where(eq(problems.learner, learner))
          .orderBy(desc(at), id),
      );
    },
    /** Returns the text of the author's latest design that this version of the problem accepted. */
    async findProof({
      id,
      learner,
      version,
    }: Pick<StoredProblem, 'id' | 'learner' | 'version'>): Promise<string | undefined> {
      const isProof = and(
        eq(submissions.learner, learner),
        eq(submissions.problem, id),
        eq(submissions.followUp, 0),
        eq(submissions.problemVersion, version),
        eq(submissions.isAccepted, true),
      );
      const row = await database.read((db) =>
        fetchFirstRow(
          db
            .select({ text: submissions.text })
            .from(submissions)
            .where(isProof)
            .orderBy(desc(submissions.id))
            .limit(1),
        ),
      );
      return row?.text;
    },
    /** Deletes one of the learner's problems, with their submissions, descriptions and drafts for it. */
    delete: (learner: number, id: string): Promise<void> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [learner]);
        const deletion = tx.delete(problems).where(and(eq(problems.learner, learner), eq(problems.id, id)));
        if (!(await hasRows(deletion.returning({ id: problems.id })))) return;
        for (const table of [submissions, translations, tests])
          await tx.delete(table).where(and(eq(table.learner, learner), eq(table.problem, id)));
        const draftName = getProblemDraftName({ problem: id, followUp: 0 });
        await tx.delete(drafts).where(and(eq(drafts.learner, learner), like(drafts.name, `${draftName}%`)));
        purgeMemberData(tx);
      }),
  };
}
