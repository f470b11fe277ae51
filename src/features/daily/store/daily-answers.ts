/** Answers to a channel's daily question, from the time they are given until they are graded. */

import { and, count, eq, gte, inArray, isNotNull, isNull, notInArray, or } from 'drizzle-orm';
import { upgradeStoredResponse } from '../../../content/questions/legacy-responses.ts';
import type { WorkspaceIdentity } from '../../../infra/db/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  defineTables,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  getUpsertIncomingValue,
  lockRows,
  pipelineQueries,
  placeholdersFor,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { type DailyPost, dailyPostTables } from './daily-posts.ts';
import { scheduleTables } from './schedules.ts';

interface DailyAnswer {
  readonly postId: number;
  readonly learner: number;
  readonly response: unknown;
  readonly at: number;
  /** The date in the learner's own time zone. */
  readonly day: string;
  /** How many times the learner changed the answer. */
  readonly changeCount: number;
  readonly session?: number;
}

export interface DailyAnswerWithLearnerName extends DailyAnswer {
  readonly name: string;
  readonly hidden: boolean;
}

export const dailyAnswerTables = defineTables((schema) => {
  const { table, integer, text, json, primaryKey, index } = schema;
  const { dailyPosts } = dailyPostTables(schema);

  /**
   * Answers to a channel's question. Each can be changed until the question closes, and then becomes a review. For a
   * puzzle, a row says only that the member takes part.
   */
  const dailyAnswers = table(
    'replies',
    {
      postId: integer('slot')
        .notNull()
        .references(() => dailyPosts.id, { onDelete: 'cascade' }),
      learner: defineLearnerForeignKey(schema).notNull(),
      response: json<unknown>({ name: 'given', upgrade: upgradeStoredResponse }).notNull(),
      /** When the current answer was given. */
      at: integer().notNull(),
      day: text().notNull(),
      changeCount: integer('changes').notNull(),
      /** The practice session in which the answer was graded. */
      session: integer(),
    },
    (t) => [primaryKey(t.postId, t.learner), index('replies_learner').on(t.learner)],
  );

  return { dailyAnswers };
});

/** Marks every closed post that shows one of the learner's answers to be rendered again. */
export async function markLearnerPostsForRerender(tx: Transaction, learner: number): Promise<void> {
  const { dailyPosts } = dailyPostTables(tx);
  const { dailyAnswers } = dailyAnswerTables(tx);
  const answeredPosts = tx
    .select({ id: dailyAnswers.postId })
    .from(dailyAnswers)
    .where(eq(dailyAnswers.learner, learner));
  await tx
    .update(dailyPosts)
    .set({ revealedAt: null })
    .where(and(isNotNull(dailyPosts.revealedAt), inArray(dailyPosts.id, answeredPosts)));
}

export type DailyAnswerRepository = ReturnType<typeof createDailyAnswerRepository>;

export function createDailyAnswerRepository(database: Database) {
  const { dailyPosts } = dailyPostTables(database);
  const { dailyAnswers } = dailyAnswerTables(database);
  const { learners } = learnerTables(database);
  const { schedules } = scheduleTables(database);
  const isAnswer = and(equalsPlaceholder(dailyAnswers.postId), equalsPlaceholder(dailyAnswers.learner));

  const selectUnsealedPost = prepareQuery((db) =>
    db
      .select({ closesAt: dailyPosts.closesAt, gradedAt: dailyPosts.gradedAt })
      .from(dailyPosts)
      .where(and(equalsPlaceholder(dailyPosts.id, 'postId'), eq(dailyPosts.sealed, false))),
  );
  const sealPost = prepareQuery((db) =>
    db.update(dailyPosts).set({ sealed: true }).where(equalsPlaceholder(dailyPosts.id, 'postId')),
  );
  const selectAnswer = prepareQuery((db) => db.select().from(dailyAnswers).where(isAnswer));
  const upsertAnswer = prepareQuery((db) =>
    db
      .insert(dailyAnswers)
      .values(placeholdersFor(dailyAnswers, 'postId', 'learner', 'response', 'at', 'day', 'changeCount'))
      .onConflictDoUpdate({
        target: [dailyAnswers.postId, dailyAnswers.learner],
        set: {
          response: getUpsertIncomingValue(dailyAnswers.response),
          at: getUpsertIncomingValue(dailyAnswers.at),
          day: getUpsertIncomingValue(dailyAnswers.day),
          changeCount: getUpsertIncomingValue(dailyAnswers.changeCount),
        },
      }),
  );
  const updateSession = prepareQuery((db) =>
    db.update(dailyAnswers).set(placeholdersFor(dailyAnswers, 'session')).where(isAnswer),
  );
  const selectWithAuthors = prepareQuery((db) =>
    db
      .select({ reply: dailyAnswers, name: learners.name, hidden: learners.hidden })
      .from(dailyAnswers)
      .innerJoin(learners, eq(learners.id, dailyAnswers.learner))
      .where(equalsPlaceholder(dailyAnswers.postId))
      .orderBy(dailyAnswers.at, dailyAnswers.learner),
  );
  const selectCount = prepareQuery((db) =>
    db.select({ total: count() }).from(dailyAnswers).where(equalsPlaceholder(dailyAnswers.postId)),
  );

  async function listAnswers(postId: number): Promise<readonly DailyAnswerWithLearnerName[]> {
    const rows = await database.read((db) => selectWithAuthors(db, { postId }));
    return rows.map(({ reply, ...author }) => ({ ...toDailyAnswer(reply), ...author }));
  }

  return {
    /**
     * Saves or replaces a learner's answer. Returns `undefined` and changes nothing if the question has closed.
     */
    saveAnswer: (
      { postId, learner, response, day, at }: Omit<DailyAnswer, 'changeCount' | 'session'>,
      now: number,
    ): Promise<DailyAnswer | undefined> =>
      database.transaction(async (tx) => {
        const [, post, previous] = await pipelineQueries([
          lockRows(tx, dailyPosts.id, [postId]),
          fetchFirstRow(selectUnsealedPost(tx, { postId })),
          fetchFirstRow(selectAnswer(tx, { postId, learner })),
        ]);
        if (post?.closesAt == null || post.closesAt <= now || post.gradedAt !== null) return undefined;
        if (previous && JSON.stringify(previous.response) === JSON.stringify(response))
          return toDailyAnswer(previous);
        const changeCount = previous ? previous.changeCount + 1 : 0;
        const row = { postId, learner, response, at, day, changeCount, session: previous?.session ?? null };
        await upsertAnswer(tx, row);
        return toDailyAnswer(row);
      }),
    async findAnswer(postId: number, learner: number): Promise<DailyAnswer | undefined> {
      const row = await database.read((db) => fetchFirstRow(selectAnswer(db, { postId, learner })));
      return row && toDailyAnswer(row);
    },
    /** Returns all answers in the order in which they were given. */
    listAnswers,
    /** Returns all answers for grading and rejects any later ones, including those already in flight. */
    async sealAnswers(postId: number): Promise<readonly DailyAnswerWithLearnerName[]> {
      await database.write((db) => sealPost(db, { postId }), { withoutFsync: true });
      return listAnswers(postId);
    },
    /**
     * Returns the learners who have answered in this channel since the given date but have not answered this
     * post.
     */
    listAbsentLearners: (
      { id, schedule }: Pick<DailyPost, 'id' | 'schedule'>,
      sinceDay: string,
    ): Promise<readonly number[]> =>
      database.read(async (db) => {
        const respondents = db
          .select({ learner: dailyAnswers.learner })
          .from(dailyAnswers)
          .where(eq(dailyAnswers.postId, id));
        const rows = await db
          .selectDistinct({ learner: dailyAnswers.learner })
          .from(dailyPosts)
          .innerJoin(dailyAnswers, eq(dailyAnswers.postId, dailyPosts.id))
          .where(
            and(
              eq(dailyPosts.schedule, schedule),
              gte(dailyPosts.day, sinceDay),
              notInArray(dailyAnswers.learner, respondents),
            ),
          )
          .orderBy(dailyAnswers.learner);
        return rows.map(({ learner }) => learner);
      }),
    /** Returns the posts of a puzzle that the learner entered or that are in the workspace, oldest first. */
    async listPuzzlePosts(puzzle: string, learner: number, { platform, workspaceId }: WorkspaceIdentity) {
      const rows = await database.read((db) =>
        db
          .select({
            id: dailyPosts.id,
            at: dailyPosts.at,
            closesAt: dailyPosts.closesAt,
            channelRef: schedules.channelRef,
            entrant: dailyAnswers.learner,
          })
          .from(dailyPosts)
          .innerJoin(schedules, eq(schedules.id, dailyPosts.schedule))
          .leftJoin(
            dailyAnswers,
            and(eq(dailyAnswers.postId, dailyPosts.id), eq(dailyAnswers.learner, learner)),
          )
          .where(
            and(
              eq(dailyPosts.puzzle, puzzle),
              isNotNull(dailyPosts.messageId),
              or(
                isNotNull(dailyAnswers.learner),
                and(eq(schedules.platform, platform), eq(schedules.workspaceId, workspaceId)),
              ),
            ),
          )
          .orderBy(dailyPosts.id),
      );
      return rows.map(({ entrant, closesAt, ...post }) => ({
        ...post,
        closesAt: closesAt ?? 0,
        isEntered: entrant !== null,
      }));
    },
    countAnswers: (postId: number): Promise<number> =>
      database.read(async (db) => (await fetchFirstRowOrThrow(selectCount(db, { postId }))).total),
    /** Records the session in which a learner's answer was graded. */
    async setGradingSession(postId: number, learner: number, session: number): Promise<void> {
      await database.write((db) => updateSession(db, { postId, learner, session }));
    },
  };
}

function toDailyAnswer({ session, ...row }: RowOf<typeof dailyAnswerTables, 'dailyAnswers'>): DailyAnswer {
  return { ...row, ...(session !== null && { session }) };
}

/** Selects the date and time of a `learner`'s answers that are not in the review log yet, but count toward a streak. */
export const selectUngradedDailyAnswers = prepareQuery((db) => {
  const { dailyAnswers } = dailyAnswerTables(db);
  const { dailyPosts } = dailyPostTables(db);
  return db
    .select({ day: dailyAnswers.day, at: dailyAnswers.at })
    .from(dailyAnswers)
    .innerJoin(dailyPosts, eq(dailyPosts.id, dailyAnswers.postId))
    .where(
      and(equalsPlaceholder(dailyAnswers.learner), isNull(dailyAnswers.session), isNull(dailyPosts.puzzle)),
    )
    .orderBy(dailyAnswers.at);
});

/** Recomputes the date of each of the learner's answers. The caller holds the lock on the learner's row. */
export async function recomputeDailyAnswerDates(
  tx: Transaction,
  learner: number,
  toLocalDate: (at: number) => string,
): Promise<void> {
  const { dailyAnswers } = dailyAnswerTables(tx);
  const isLearners = eq(dailyAnswers.learner, learner);
  for (const { postId, at } of await tx.select().from(dailyAnswers).where(isLearners))
    await tx
      .update(dailyAnswers)
      .set({ day: toLocalDate(at) })
      .where(and(isLearners, eq(dailyAnswers.postId, postId)));
}
