/** The designs that learners submit to the judge, from which their statuses are derived. Times are epoch milliseconds. */

import type { Verdict } from '@quorum/judge/verdict';
import { getElementOrThrow } from '@quorum/util';
import { and, desc, eq, gte, inArray, isNotNull, lt, max, notLike, type SQL, sql } from 'drizzle-orm';
import { defineLearnerForeignKey, lockLearners } from '../../../infra/db/repositories/learners.ts';
import { type Database, defineTables, fetchFirstRow, type RowOf } from '../../../infra/db/sql/index.ts';
import type { DesignSubmission, JudgeTarget, ProblemStatus, SubmissionPage } from '../api.ts';
import { OWN_PROBLEM_ID_PREFIX } from '../rules/own-problems.ts';

const DEFAULT_PAGE_SIZE = 50;

export const designSubmissionTables = defineTables((schema) => {
  const { table, permanentId, integer, smallInteger, text, json, boolean, primaryKey, index, uniqueIndex } =
    schema;

  /** `DesignSubmission` documents most of the columns. */
  const designSubmissions = table(
    'design_submissions',
    {
      id: permanentId(),
      learner: defineLearnerForeignKey(schema).notNull(),
      problem: text().notNull(),
      followUp: smallInteger().notNull(),
      /** The key of the request that delivered it. */
      event: text().notNull(),
      at: integer().notNull(),
      /** This repeats what the verdict says, so that a query for statuses need not read it. */
      isAccepted: boolean().notNull(),
      /** It is null unless the learner has disputed the verdict. */
      disputeNote: text(),
      /** The large columns come last so that SQLite can read the others without loading them. */
      text: text().notNull(),
      /** It includes the judge's version, and is never recomputed. */
      verdict: json<Verdict>().notNull(),
      recheck: json<Verdict>(),
      problemVersion: text(),
      origin: text().$type<NonNullable<DesignSubmission['origin']>>(),
      translation: json<NonNullable<DesignSubmission['translation']>>(),
    },
    (t) => [
      uniqueIndex('design_submissions_event').on(t.event),
      index('design_submissions_learner').on(t.learner, t.problem),
    ],
  );

  /** When a learner last saw a problem's answer, so that an interview can choose one that is new to them. */
  const designAnswerViews = table(
    'design_answer_views',
    {
      learner: defineLearnerForeignKey(schema).notNull(),
      problem: text().notNull(),
      followUp: smallInteger().notNull(),
      at: integer().notNull(),
    },
    (t) => [primaryKey(t.learner, t.problem, t.followUp)],
  );

  return { designSubmissions, designAnswerViews };
});

/** A learner's progress on a problem or follow-up to which they have submitted a design. */
export interface ProblemProgress extends JudgeTarget {
  readonly status: Exclude<ProblemStatus, 'not-started'>;
  /** When a design was first accepted. */
  readonly solvedAt: number | undefined;
}

function toSubmission(row: RowOf<typeof designSubmissionTables, 'designSubmissions'>): DesignSubmission {
  const { id, problem, followUp, at, text, verdict, recheck, disputeNote, problemVersion } = row;
  return {
    id,
    problem,
    followUp,
    at,
    text,
    verdict,
    ...(recheck && { recheck }),
    ...(problemVersion && { problemVersion }),
    ...(row.origin && { origin: row.origin }),
    ...(row.translation && { translation: row.translation }),
    isDisputed: disputeNote !== null,
  };
}

export type DesignSubmissionRepository = ReturnType<typeof createDesignSubmissionRepository>;

export function createDesignSubmissionRepository(database: Database) {
  const { designSubmissions: submissions, designAnswerViews: views } = designSubmissionTables(database);
  const matchTarget = (learner: number, target: JudgeTarget) =>
    and(
      eq(submissions.learner, learner),
      eq(submissions.problem, target.problem),
      eq(submissions.followUp, target.followUp),
    );
  /** A problem that a user wrote never counts as progress, so every query across problems leaves it out. */
  const matchBuiltIn = (learner: number) =>
    and(eq(submissions.learner, learner), notLike(submissions.problem, `${OWN_PROBLEM_ID_PREFIX}%`));
  const matchOwnId = (learner: number, id: number) =>
    and(eq(submissions.learner, learner), eq(submissions.id, id));

  async function selectOne(condition: SQL | undefined): Promise<DesignSubmission | undefined> {
    const row = await database.read((db) => fetchFirstRow(db.select().from(submissions).where(condition)));
    return row && toSubmission(row);
  }

  async function selectLatest(condition: SQL | undefined, limit: number): Promise<DesignSubmission[]> {
    const rows = await database.read((db) =>
      db.select().from(submissions).where(condition).orderBy(desc(submissions.id)).limit(limit),
    );
    return rows.map(toSubmission);
  }

  return {
    /** Saves a submission once per request. If `event` already has one, that one is returned unchanged. */
    save: (
      learner: number,
      event: string,
      submission: Omit<DesignSubmission, 'id' | 'recheck' | 'isDisputed'>,
    ): Promise<DesignSubmission> =>
      database.transaction(async (tx) => {
        await lockLearners(tx, [learner]);
        const existing = await fetchFirstRow(
          tx.select().from(submissions).where(eq(submissions.event, event)),
        );
        if (existing) return toSubmission(existing);
        const isAccepted = submission.verdict.verdict === 'accepted';
        const inserted = await tx
          .insert(submissions)
          .values({ ...submission, learner, event, isAccepted })
          .returning();
        return toSubmission(getElementOrThrow(inserted, 0));
      }),
    /** Returns a submission, unless it belongs to another learner. */
    get: (learner: number, id: number): Promise<DesignSubmission | undefined> =>
      selectOne(matchOwnId(learner, id)),
    /** Returns the submission that a request saved, if any. */
    findByEvent: (event: string): Promise<DesignSubmission | undefined> =>
      selectOne(eq(submissions.event, event)),
    /** Returns a page of the learner's submissions to a problem: the latest, or those before the one with `beforeId`. */
    async listPage(
      learner: number,
      target: JudgeTarget,
      { beforeId, size = DEFAULT_PAGE_SIZE }: { readonly beforeId?: number; readonly size?: number } = {},
    ): Promise<SubmissionPage> {
      const isEarlier = beforeId === undefined ? undefined : lt(submissions.id, beforeId);
      const found = await selectLatest(and(matchTarget(learner, target), isEarlier), size + 1);
      return { submissions: found.slice(0, size), hasEarlierSubmissions: found.length > size };
    },
    /** Returns the learner's latest submission to a problem. */
    findLatest: async (learner: number, target: JudgeTarget): Promise<DesignSubmission | undefined> =>
      (await selectLatest(matchTarget(learner, target), 1))[0],
    /** Returns the learner's latest accepted submission to a problem. */
    findSolution: async (learner: number, target: JudgeTarget): Promise<DesignSubmission | undefined> =>
      (await selectLatest(and(matchTarget(learner, target), eq(submissions.isAccepted, true)), 1))[0],
    /** Returns all of the learner's submissions to a problem, most recent first, without their verdicts, which are large. */
    listTexts(learner: number, target: JudgeTarget) {
      const { id, text, isAccepted, origin } = submissions;
      return database.read((db) =>
        db
          .select({ id, text, isAccepted, origin })
          .from(submissions)
          .where(matchTarget(learner, target))
          .orderBy(desc(id)),
      );
    },
    /** Returns the learner's accepted submissions to every problem, oldest first, without their texts or verdicts. */
    listAccepted(learner: number) {
      const { problem, followUp, at } = submissions;
      return database.read((db) =>
        db
          .select({ problem, followUp, at })
          .from(submissions)
          .where(and(matchBuiltIn(learner), eq(submissions.isAccepted, true)))
          .orderBy(submissions.id),
      );
    },
    /** Returns the learner's latest accepted submission to each problem and follow-up, most recent first. */
    async listSolutions(learner: number): Promise<readonly DesignSubmission[]> {
      const { id, problem, followUp, isAccepted } = submissions;
      const rows = await database.read((db) => {
        const latestIds = db
          .select({ id: max(id) })
          .from(submissions)
          .where(and(matchBuiltIn(learner), eq(isAccepted, true)))
          .groupBy(problem, followUp);
        return db.select().from(submissions).where(inArray(id, latestIds)).orderBy(desc(id));
      });
      return rows.map(toSubmission);
    },
    /** Keeps what the current judge says about one of the learner's submissions, beside its first verdict. */
    async saveRecheck(learner: number, id: number, recheck: Verdict): Promise<void> {
      await database.write((db) => db.update(submissions).set({ recheck }).where(matchOwnId(learner, id)));
    },
    /** Returns up to `limit` of the submissions since a time that were not accepted, most recent first. */
    listUnaccepted: (learner: number, since: number, limit: number): Promise<readonly DesignSubmission[]> =>
      selectLatest(
        and(matchBuiltIn(learner), eq(submissions.isAccepted, false), gte(submissions.at, since)),
        limit,
      ),
    /** Returns an entry for each problem and follow-up that the learner has started. */
    async listProgress(learner: number): Promise<readonly ProblemProgress[]> {
      const { problem, followUp, at, isAccepted } = submissions;
      const rows = await database.read((db) =>
        db
          .select({
            problem,
            followUp,
            solvedAt: sql<number | null>`min(case when ${isAccepted} = 1 then ${at} end)`.mapWith(Number),
          })
          .from(submissions)
          .where(matchBuiltIn(learner))
          .groupBy(problem, followUp)
          .orderBy(problem, followUp),
      );
      return rows.map(({ solvedAt, ...row }) => ({
        ...row,
        status: solvedAt === null ? 'attempted' : 'solved',
        solvedAt: solvedAt ?? undefined,
      }));
    },
    /** Marks one of the learner's submissions for the operator, and returns it. */
    async dispute(learner: number, id: number, note: string): Promise<DesignSubmission | undefined> {
      const row = await database.write((db) =>
        fetchFirstRow(
          db.update(submissions).set({ disputeNote: note }).where(matchOwnId(learner, id)).returning(),
        ),
      );
      return row && toSubmission(row);
    },
    /** Returns every disputed submission, oldest first, without its author. */
    async listDisputed(): Promise<readonly (DesignSubmission & { readonly note: string })[]> {
      const rows = await database.read((db) =>
        db.select().from(submissions).where(isNotNull(submissions.disputeNote)).orderBy(submissions.id),
      );
      return rows.map((row) => ({ ...toSubmission(row), note: row.disputeNote ?? '' }));
    },
    /** Records that the learner has seen a problem's model answer, its listed designs or designs from links. */
    async recordAnswerView(learner: number, { problem, followUp }: JudgeTarget, at: number): Promise<void> {
      await database.write((db) =>
        db
          .insert(views)
          .values({ learner, problem, followUp, at })
          .onConflictDoUpdate({ target: [views.learner, views.problem, views.followUp], set: { at } }),
      );
    },
    /** Returns the ids of the problems to which the learner has seen an answer. */
    async listViewedProblems(learner: number): Promise<string[]> {
      const rows = await database.read((db) =>
        db.select({ problem: views.problem }).from(views).where(eq(views.learner, learner)),
      );
      return rows.map(({ problem }) => problem);
    },
    /** Returns the problem and time of each of the learner's submissions and views of an answer. */
    listSeenProblems: (learner: number): Promise<readonly { problem: string; at: number }[]> =>
      database.read(async (db) => [
        ...(await db
          .select({ problem: views.problem, at: views.at })
          .from(views)
          .where(eq(views.learner, learner))),
        ...(await db
          .select({ problem: submissions.problem, at: submissions.at })
          .from(submissions)
          .where(matchBuiltIn(learner))),
      ]),
  };
}
