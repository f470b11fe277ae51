/**
 * Storage for knowledge and design exam attempts, and waiting periods. Times are epoch milliseconds. A `scope`
 * identifies a server or workspace.
 */

import { DAY_MS } from '@quorum/util';
import { and, type Column, desc, eq, isNull, lt, lte, type SQL, sql } from 'drizzle-orm';
import { learnerTables, lockLearners } from '../../../infra/db/repositories/learners.ts';
import {
  bindSqlInteger,
  type Database,
  type DatabaseConnection,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  lockRows,
  pipelineQueries,
  prepareQuery,
  type RowOf,
} from '../../../infra/db/sql/index.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import { findCurrentDesignAttempt } from '../rules/eligibility.ts';
import type { DesignAttempt, ExamAttempt, ExamAttemptChange } from '../rules/records.ts';
import { examTables } from './exam-tables.ts';
import { selectExamHolds } from './holds.ts';
import { queueExamNotice } from './notices.ts';
import { selectDailyQuestions, selectPracticeQuestions, selectRevealingPosts } from './seen-questions.ts';

export type ExamRepository = ReturnType<typeof createExamRepository>;

export function createExamRepository(database: Database) {
  const { examAttempts, examDesignSubmissions, examUngradedDesigns, examAccommodations, examHolds } =
    examTables(database);

  const selectAttempt = prepareQuery((db) =>
    db.select().from(examAttempts).where(equalsPlaceholder(examAttempts.id)),
  );
  const selectAttemptsByLearner = prepareQuery((db) =>
    db
      .select()
      .from(examAttempts)
      .where(equalsPlaceholder(examAttempts.learner))
      .orderBy(desc(examAttempts.at), examAttempts.id),
  );
  const selectDesignsByLearner = prepareQuery((db) =>
    db
      .select()
      .from(examDesignSubmissions)
      .where(equalsPlaceholder(examDesignSubmissions.learner))
      .orderBy(desc(examDesignSubmissions.at), sql`rowid`),
  );

  const changeAttempt: ExamRepository['updateAttempt'] = (id, decide) =>
    database.transaction(async (tx) => {
      await lockRows(tx, examAttempts.id, [id]);
      const attempt = await fetchFirstRow(selectAttempt(tx, { id }));
      if (!attempt) throw new Error(`Exam attempt ${id} does not exist`);
      const decision = decide(attempt);
      if (!decision) return attempt;
      const { notice, ...changes } = decision;
      await tx.update(examAttempts).set(changes).where(eq(examAttempts.id, id));
      if (notice) await queueExamNotice(tx, attempt.learner, { kind: notice, attemptId: id }, attempt);
      return { ...attempt, ...changes };
    });

  const selectUnfinished = prepareQuery((db) =>
    db
      .select()
      .from(examAttempts)
      .where(isNull(examAttempts.endedAt))
      .orderBy(examAttempts.at, examAttempts.id),
  );

  return {
    /**
     * Starts an attempt, with any extra time that the learner has been granted. If the learner has one that is
     * running, or that was started after `since` and not waived, it returns that one instead.
     */
    startAttempt: (
      attempt: Pick<ExamAttempt, 'learner' | 'scope' | 'at' | 'account'> &
        Partial<Pick<ExamAttempt, 'isUnmanaged'>>,
      since: number,
    ): Promise<ExamAttempt> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [attempt.learner]);
        const attempts = await selectAttemptsByLearner(tx, attempt);
        const blocking =
          attempts.find(({ endedAt }) => endedAt === null) ??
          attempts.find(({ at, cooldownWaiver }) => at > since && !cooldownWaiver);
        if (blocking) return blocking;
        const granted = await tx
          .select()
          .from(examAccommodations)
          .where(eq(examAccommodations.learner, attempt.learner));
        const extraMs = Math.max(
          0,
          ...granted
            .filter(({ scope }) => attempt.isUnmanaged || scope === attempt.scope)
            .map((one) => one.extraMs),
        );
        return fetchFirstRowOrThrow(
          tx
            .insert(examAttempts)
            .values({ ...attempt, items: [], lastReachableAt: attempt.at, extraMs })
            .returning(),
        );
      }),
    /**
     * Reads and updates an attempt in one transaction. `decide` must be pure. An attempt that has ended is
     * never changed.
     */
    updateAttempt: (
      id: number,
      decide: (attempt: ExamAttempt) => ExamAttemptChange | undefined,
    ): Promise<ExamAttempt> =>
      changeAttempt(id, (attempt) => (attempt.endedAt === null ? decide(attempt) : undefined)),
    /**
     * Lifts an attempt's waiting period, voids the attempt if it is running, and queues a notice. Doing so
     * again changes nothing.
     */
    async resetAttempt(id: number, now: number): Promise<void> {
      await changeAttempt(id, ({ endedAt, cooldownWaiver }) =>
        cooldownWaiver
          ? undefined
          : {
              cooldownWaiver: 'reset',
              notice: 'reset',
              ...(endedAt === null && { endedAt: now, voided: true }),
            },
      );
    },
    getAttempt: (id: number): Promise<ExamAttempt | undefined> =>
      database.read((db) => fetchFirstRow(selectAttempt(db, { id }))),
    /** Returns the learner's attempts, newest first. */
    listByLearner: (learner: number): Promise<readonly ExamAttempt[]> =>
      database.read((db) => selectAttemptsByLearner(db, { learner })),
    /**
     * Returns the attempts of all learners, newest first. `before` is an attempt id, for paging. `scope` selects
     * the attempts of that workspace's members, wherever they were taken.
     */
    listRecent: (
      limit: number,
      { scope, before = Number.MAX_SAFE_INTEGER }: { readonly scope?: string; readonly before?: number } = {},
    ): Promise<readonly ExamAttempt[]> =>
      database.read((db) =>
        db
          .select()
          .from(examAttempts)
          .where(
            and(
              lt(examAttempts.id, bindSqlInteger(before)),
              scope === undefined ? undefined : isMemberOf(db, scope, examAttempts.learner),
            ),
          )
          .orderBy(desc(examAttempts.id))
          .limit(limit),
      ),
    listUnfinished: (): Promise<readonly ExamAttempt[]> => database.read(selectUnfinished),
    /**
     * Finds members of a workspace by learner id, or by name regardless of case. A member has answered a
     * question or started an exam there, or has an account that belongs to the workspace.
     */
    findMembers: (
      scope: string,
      match: { readonly id: number } | { readonly name: string },
    ): Promise<readonly { readonly id: number; readonly name: string }[]> =>
      database.read((db) => {
        const { learners } = learnerTables(db);
        const isMatch =
          'id' in match
            ? eq(learners.id, bindSqlInteger(match.id))
            : sql`lower(${learners.name}) = lower(${match.name})`;
        return db
          .select({ id: learners.id, name: learners.name })
          .from(learners)
          .where(and(isMatch, isMemberOf(db, scope, learners.id)))
          .orderBy(learners.id);
      }),
    /** Sets the extra time for the learner's future attempts that this workspace manages. Zero removes it. */
    async setAccommodation(learner: number, scope: string, extraMs: number): Promise<void> {
      const key = [examAccommodations.learner, examAccommodations.scope];
      await database.write(async (db) => {
        if (extraMs > 0)
          await db
            .insert(examAccommodations)
            .values({ learner, scope, extraMs })
            .onConflictDoUpdate({ target: key, set: { extraMs } });
        else
          await db
            .delete(examAccommodations)
            .where(and(eq(examAccommodations.learner, learner), eq(examAccommodations.scope, scope)));
      });
    },
    /** Returns the end of a waiting period from before one of the learner's accounts was erased, or 0. */
    getHoldEnd: (learner: number): Promise<number> =>
      database.read(async (db) =>
        Math.max(0, ...(await selectExamHolds(db, learner)).map(({ until }) => until)),
      ),
    async deleteExpiredHolds(now: number): Promise<void> {
      const isExpired = lte(examHolds.until, now);
      // This runs every minute, and reading first keeps an idle bot from writing.
      if (await database.read((db) => hasRows(db.select().from(examHolds).where(isExpired).limit(1))))
        await database.write((db) => db.delete(examHolds).where(isExpired));
    },
    /**
     * Returns the questions shown to the learner outside the exam since that time, answered or not, and those
     * posted in the scope.
     */
    listSeenQuestions: (learner: number, scope: string, since: number): Promise<readonly string[]> =>
      database.read(async (db) => {
        const results = await pipelineQueries([
          ...selectPracticeQuestions(db, learner, since),
          ...selectDailyQuestions(db, learner, scope, since),
        ]);
        return results.flat().flatMap((row) => row.question ?? []);
      }),
    /** Checks whether, by that time, a daily post that the learner could read had shown a puzzle's attack. */
    wasPuzzleRevealed: (learner: number, puzzle: string, at: number): Promise<boolean> =>
      database.read((db) => hasRows(selectRevealingPosts(db, learner, puzzle, at))),
    /** Begins a design attempt. If the learner has a current one, it returns that one instead. */
    startDesignAttempt: (
      attempt: Pick<DesignAttempt, 'learner' | 'at' | 'task' | 'seed'>,
    ): Promise<DesignAttempt> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [attempt.learner]);
        return (
          findCurrentDesignAttempt(await selectDesignsByLearner(tx, attempt), attempt.at) ??
          fetchFirstRowOrThrow(
            tx
              .insert(examDesignSubmissions)
              .values({ ...attempt, text: '' })
              .returning(),
          )
        );
      }),
    /**
     * Reads and updates a design attempt in one transaction. `decide` must be pure.
     *
     * @returns The learner's current attempt. Nothing changes unless that is the given one, and is still open.
     */
    updateDesignAttempt: (
      { learner, seed }: Pick<DesignAttempt, 'learner' | 'seed'>,
      now: number,
      decide: (attempt: DesignAttempt) => Partial<Omit<DesignAttempt, 'learner' | 'task' | 'seed'>>,
    ): Promise<DesignAttempt | undefined> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [learner]);
        const attempt = findCurrentDesignAttempt(await selectDesignsByLearner(tx, { learner }), now);
        if (attempt?.seed !== seed || attempt.passed !== null) return attempt;
        const changes = decide(attempt);
        await tx
          .update(examDesignSubmissions)
          .set(changes)
          .where(
            and(
              eq(examDesignSubmissions.learner, learner),
              eq(examDesignSubmissions.seed, seed),
              eq(examDesignSubmissions.at, attempt.at),
            ),
          );
        return { ...attempt, ...changes };
      }),
    /** Keeps a design that was returned ungraded, once per request. */
    async saveUngradedDesign(design: RowOf<typeof examTables, 'examUngradedDesigns'>): Promise<void> {
      await database.write((db) => db.insert(examUngradedDesigns).values(design).onConflictDoNothing());
    },
    /** A design attempt has no time limit, so it counts only for a day, in case it was abandoned. */
    isTakingExam: (learner: number, now: number): Promise<boolean> =>
      database.read(
        async (db) =>
          (await selectAttemptsByLearner(db, { learner })).some(({ endedAt }) => endedAt === null) ||
          (await selectDesignsByLearner(db, { learner })).some(
            ({ passed, task, at }) => passed === null && task !== null && now < at + DAY_MS,
          ),
      ),
    /** Returns the learner's design attempts, newest first. */
    listDesignAttempts: (learner: number): Promise<readonly DesignAttempt[]> =>
      database.read((db) => selectDesignsByLearner(db, { learner })),
  };
}

/** Checks whether the learner in this column is a member of the workspace, as `findMembers` defines it. */
function isMemberOf(db: DatabaseConnection, scope: string, learner: Column): SQL {
  const { reviews } = reviewTables(db);
  const { identities } = learnerTables(db);
  const { examAttempts } = examTables(db);
  return sql`(
    exists (select 1 from ${identities} account
      where account.learner = ${learner} and account.platform || ':' || account."userIdScope" = ${scope})
    or exists (select 1 from ${examAttempts} attempt where attempt.learner = ${learner} and attempt.scope = ${scope})
    or exists (select 1 from ${reviews} review where review.learner = ${learner} and review.scope = ${scope}))`;
}
