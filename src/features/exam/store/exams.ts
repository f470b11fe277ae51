/**
 * Storage for knowledge and design exam attempts, and waiting periods. Times are epoch milliseconds. A `scope`
 * identifies a server or workspace.
 */

import type { Verdict } from '@quorum/judge/verdict';
import { DAY_MS } from '@quorum/util';
import {
  and,
  type Column,
  desc,
  eq,
  gte,
  inArray,
  isNotNull,
  isNull,
  lt,
  lte,
  or,
  type SQL,
  sql,
} from 'drizzle-orm';
import { hashIdentity } from '../../../infra/db/index.ts';
import {
  defineLearnerForeignKey,
  learnerTables,
  lockLearners,
} from '../../../infra/db/repositories/learners.ts';
import {
  bindSqlInteger,
  chooseByDialect,
  type Database,
  type DatabaseConnection,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  lockRows,
  pipelineQueries,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { dailyAnswerTables, dailyPostTables } from '../../daily/store/tables.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import { sessionTables } from '../../practice/store/sessions.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import type { DesignTask } from '../design/variants.ts';
import { findCurrentDesignAttempt, getWaitingPeriodEnd } from '../eligibility.ts';
import type { DesignAttempt, ExamAccount, ExamAttempt, PresentedExamItem } from '../records.ts';
import { type AttemptNoticeKind, queueExamNotice } from './notices.ts';

export type ExamAttemptChange = Partial<
  Omit<ExamAttempt, 'id' | 'learner' | 'scope' | 'at' | 'isUnmanaged'>
> & {
  /** A notice to queue for the candidate in the same transaction. */
  readonly notice?: AttemptNoticeKind;
};

export const examTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, boolean, flag, index, primaryKey } = schema;

  /** Attempts at the knowledge part of the exam. */
  const examAttempts = table(
    'exam_attempts',
    {
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      scope: text().notNull(),
      at: integer().notNull(),
      endedAt: integer(),
      items: json<readonly PresentedExamItem[]>().notNull(),
      account: json<ExamAccount>(),
      isUnmanaged: flag(),
      lastReachableAt: integer(),
      outageMs: integer().notNull().default(0),
      extraMs: integer().notNull().default(0),
      warned: flag(),
      voided: flag(),
      cooldownWaiver: text().$type<'outage' | 'reset'>(),
    },
    (t) => [
      index('exam_attempts_learner').on(t.learner),
      index('exam_attempts_scope').on(t.scope),
      index('exam_attempts_ended').on(t.endedAt),
    ],
  );

  /** Attempts at the design part of the exam. */
  const examDesignSubmissions = table(
    'exam_design_submissions',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      at: integer().notNull(),
      text: text().notNull(),
      seed: integer().notNull(),
      passed: boolean(),
      task: json<DesignTask>(),
      verdict: json<Verdict>(),
      undecidedCount: integer().notNull().default(0),
    },
    (t) => [index('exam_design_submissions_learner').on(t.learner)],
  );

  /** The designs that were returned ungraded, and so didn't end their attempt. Only an export reads them. */
  const examUngradedDesigns = table(
    'exam_ungraded_designs',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      /** The key of the request that delivered it. */
      event: text().notNull(),
      at: integer().notNull(),
      text: text().notNull(),
    },
    (t) => [primaryKey(t.learner, t.event)],
  );

  /** The extra time that a workspace's administrators have granted to a learner for each attempt. */
  const examAccommodations = table(
    'exam_accommodations',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      scope: text().notNull(),
      extraMs: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.scope)],
  );

  /** Waiting periods that were running when their learner was erased. A row is deleted when its period ends. */
  const examHolds = table('exam_holds', {
    /** The SHA-256 hash of a platform account's id. */
    accountHash: text().primaryKey(),
    until: integer().notNull(),
  });

  return { examAttempts, examDesignSubmissions, examUngradedDesigns, examAccommodations, examHolds };
});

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
      attempt: Pick<ExamAttempt, 'learner' | 'scope' | 'at'> &
        Partial<Pick<ExamAttempt, 'account' | 'isUnmanaged'>>,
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

type QuestionQuery = PromiseLike<{ question: string | null }[]>;

/** Finds the questions that the learner was shown in a practice session or answered anywhere. */
function selectPracticeQuestions(db: DatabaseConnection, learner: number, since: number): QuestionQuery[] {
  const { practiceSessions, sessionItems } = sessionTables(db);
  const { reviews } = reviewTables(db);
  const question = chooseByDialect(db, {
    sqlite: sql<string>`${practiceSessions.questions} ->> ${sessionItems.position}`,
    postgres: sql<string>`${practiceSessions.questions}::json ->> ${sessionItems.position}::int`,
  });
  return [
    db
      .select({ question })
      .from(practiceSessions)
      .innerJoin(sessionItems, eq(sessionItems.session, practiceSessions.id))
      .where(and(eq(practiceSessions.learner, learner), gte(sessionItems.at, since))),
    db
      .select({ question: reviews.question })
      .from(reviews)
      .where(and(eq(reviews.learner, learner), gte(reviews.at, since))),
  ];
}

/** Finds the daily questions that were sent to the learner or posted in any channel of the workspace. */
function selectDailyQuestions(
  db: DatabaseConnection,
  learner: number,
  scope: string,
  since: number,
): QuestionQuery[] {
  const { schedules } = scheduleTables(db);
  const { dailyPosts } = dailyPostTables(db);
  const [platform, ...workspaceParts] = scope.split(':');
  const isInWorkspace = and(
    sql`${schedules.platform} = ${platform}`,
    eq(schedules.workspaceId, workspaceParts.join(':')),
    eq(schedules.kind, 'channel'),
  );
  return [eq(schedules.owner, learner), isInWorkspace].map((condition) =>
    db
      .select({ question: dailyPosts.question })
      .from(schedules)
      .innerJoin(dailyPosts, eq(dailyPosts.schedule, schedules.id))
      .where(and(condition, gte(dailyPosts.at, since))),
  );
}

/**
 * Finds the closed posts that the learner entered, or that were in a workspace where they had practiced by then. The
 * answer must not depend on where they finished the puzzle, or change when they join another workspace later.
 */
function selectRevealingPosts(db: DatabaseConnection, learner: number, puzzle: string, at: number) {
  const { schedules } = scheduleTables(db);
  const { dailyPosts } = dailyPostTables(db);
  const { dailyAnswers } = dailyAnswerTables(db);
  const { reviews } = reviewTables(db);
  const practiceScopes = db
    .select({ scope: reviews.scope })
    .from(reviews)
    .where(and(eq(reviews.learner, learner), lte(reviews.at, at)));
  const enteredPosts = db
    .select({ id: dailyAnswers.postId })
    .from(dailyAnswers)
    .where(eq(dailyAnswers.learner, learner));
  return db
    .select({ id: dailyPosts.id })
    .from(dailyPosts)
    .innerJoin(schedules, eq(schedules.id, dailyPosts.schedule))
    .where(
      and(
        eq(dailyPosts.puzzle, puzzle),
        isNotNull(dailyPosts.messageId),
        lte(dailyPosts.closesAt, at),
        or(
          inArray(dailyPosts.id, enteredPosts),
          inArray(sql`${schedules.platform} || ':' || ${schedules.workspaceId}`, practiceScopes),
        ),
      ),
    )
    .limit(1);
}

async function hashAccounts(db: DatabaseConnection, learner: number): Promise<string[]> {
  const { identities } = learnerTables(db);
  const rows = await db.select().from(identities).where(eq(identities.learner, learner));
  return rows.map(hashIdentity);
}

/** Selects the holds on any of the learner's accounts. */
export async function selectExamHolds(db: DatabaseConnection, learner: number) {
  const { examHolds } = examTables(db);
  return db
    .select()
    .from(examHolds)
    .where(inArray(examHolds.accountHash, await hashAccounts(db, learner)))
    .orderBy(examHolds.accountHash);
}

/**
 * Keeps a waiting period running after `/privacy erase`, which would otherwise allow unlimited retakes. Only a
 * hash of each account's id and the end of the period are kept, and only until then.
 *
 * Call this before deleting the learner. A period that has already ended is removed by the next tick.
 */
export async function holdExamWaitingPeriod(tx: Transaction, learner: number): Promise<void> {
  const { examAttempts, examHolds } = examTables(tx);
  const until = Math.max(
    getWaitingPeriodEnd(await tx.select().from(examAttempts).where(eq(examAttempts.learner, learner))),
    ...(await selectExamHolds(tx, learner)).map((hold) => hold.until),
  );
  if (until === 0) return;
  for (const accountHash of await hashAccounts(tx, learner))
    await tx
      .insert(examHolds)
      .values({ accountHash, until })
      .onConflictDoUpdate({ target: examHolds.accountHash, set: { until } });
}
