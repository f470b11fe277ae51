/** Storage for the answers that members write to a post's follow-up. Times are epoch milliseconds. */

import { and, count, desc, eq, inArray, isNull, max, or, sql } from 'drizzle-orm';
import type { PublishRefusal } from '../../../bot/publishing.ts';
import { countWords } from '../../../content/questions/index.ts';
import { learnerTables, selectNameInWorkspace } from '../../../infra/db/repositories/learners.ts';
import { outboxTables } from '../../../infra/db/repositories/outbox.ts';
import { purgeMemberData } from '../../../infra/db/repositories/purge.ts';
import { type Database, fetchFirstRow, hasRows, type Transaction } from '../../../infra/db/sql/index.ts';
import { markDiscussionsStale, THREAD_ANSWER } from './stale-messages.ts';
import { dailyPostTables, discussionTables } from './tables.ts';

const MAX_THREAD_ANSWERS = 5;
const MIN_THREAD_ANSWER_WORDS = 10;
export const PRIVATE_ANSWER = { isShared: false, mayBePosted: false, isInThread: false };

/** Every query for other people's answers joins their authors on this condition. */
const IS_SHARED_BY = sql`learners.id = written_answers.learner and written_answers."isShared" = 1 and learners.hidden = 0
  and not exists (select 1 from answer_removals removal
    where removal."postId" = written_answers."postId" and removal.learner = written_answers.learner)`;

/** Chooses the answers for each closing post's thread: the earliest that may be posted and are long enough. */
export async function chooseThreadAnswers(tx: Transaction, postIds: readonly number[]): Promise<void> {
  const { writtenAnswers: answers } = discussionTables(tx);
  const mayBePosted = eq(answers.mayBePosted, true);
  const offered = await tx
    .select({ id: answers.id, postId: answers.postId, text: answers.text })
    .from(answers)
    .innerJoin(learnerTables(tx).learners, IS_SHARED_BY)
    .where(and(inArray(answers.postId, postIds), mayBePosted))
    .orderBy(answers.id);
  const worthReading = offered.filter(({ text }) => countWords(text) >= MIN_THREAD_ANSWER_WORDS);
  const ids = [...Map.groupBy(worthReading, ({ postId }) => postId).values()].flatMap((own) =>
    own.slice(0, MAX_THREAD_ANSWERS).map(({ id }) => id),
  );
  // Postgres checks the condition again for an answer that is being unshared at this moment.
  if (ids.length > 0)
    await tx
      .update(answers)
      .set({ isInThread: true })
      .where(and(inArray(answers.id, ids), mayBePosted));
}

/** Takes a learner's answers out of their threads for good. Mark the learner's posts as stale in the same transaction. */
export async function withdrawThreadAnswers(tx: Transaction, learner: number): Promise<void> {
  const { writtenAnswers: answers } = discussionTables(tx);
  await tx.update(answers).set({ isInThread: false }).where(eq(answers.learner, learner));
}

interface NewAnswer {
  readonly learner: number;
  readonly text: string;
  readonly isShared: boolean;
  /** It is false unless the answer is shared, or will be once the platform allows. */
  readonly mayBePosted: boolean;
  readonly refusal?: PublishRefusal | undefined;
  readonly at: number;
}

export type DiscussionRepository = ReturnType<typeof createDiscussionRepository>;

export function createDiscussionRepository(database: Database) {
  const { writtenAnswers: answers, answerRemovals: removals } = discussionTables(database);
  const { outbox } = outboxTables(database);
  const { dailyPosts } = dailyPostTables(database);
  const { learners } = learnerTables(database);
  const isOwn = (postId: number, learner: number) =>
    and(eq(answers.postId, postId), eq(answers.learner, learner));
  const isOffered = or(eq(answers.isShared, true), eq(answers.refusal, 'unchecked'));

  /** The channel's message counts the answers and its thread shows some, so every change makes them due for an edit. */
  const changeAnswers = <Result>(postId: number, change: (tx: Transaction) => Promise<Result>) =>
    database.transaction(async (tx) => {
      const result = await change(tx);
      await markDiscussionsStale(tx, sql`select id from daily_posts where id = ${postId}`);
      return result;
    });

  return {
    /** A member has one answer in a discussion, so this replaces any earlier one. */
    saveAnswer: (postId: number, { refusal, ...answer }: NewAnswer) =>
      changeAnswers(postId, (tx) =>
        tx
          .insert(answers)
          .values({ ...answer, refusal, postId })
          .onConflictDoUpdate({
            target: [answers.postId, answers.learner],
            set: {
              ...answer,
              refusal: refusal ?? null,
              ...(!(answer.isShared && answer.mayBePosted) && { isInThread: false }),
            },
          }),
      ),

    deleteAnswer: (postId: number, learner: number) =>
      changeAnswers(postId, async (tx) => {
        await tx.delete(answers).where(isOwn(postId, learner));
        purgeMemberData(tx);
      }),

    /** Keeps an answer private against its author's choice. Returns false if they no longer want it shared anyway. */
    withholdAnswer: (postId: number, learner: number, refusal: PublishRefusal): Promise<boolean> =>
      changeAnswers(postId, (tx) =>
        hasRows(
          tx
            .update(answers)
            .set({ ...PRIVATE_ANSWER, refusal })
            .where(and(isOwn(postId, learner), isOffered))
            .returning(),
        ),
      ),

    /** Shares an answer that was waiting for the platform, unless its author has changed their mind. */
    shareUncheckedAnswer: (postId: number, learner: number) =>
      changeAnswers(postId, (tx) =>
        tx
          .update(answers)
          .set({ isShared: true, refusal: null })
          .where(and(isOwn(postId, learner), eq(answers.refusal, 'unchecked'))),
      ),

    /** Withholds a stopped member's answers to these schedules' open posts. */
    withholdOpenAnswers: (schedules: readonly number[], learner: number): Promise<void> =>
      database.transaction(async (tx) => {
        const openIds = tx
          .select({ id: dailyPosts.id })
          .from(dailyPosts)
          .where(and(inArray(dailyPosts.schedule, schedules), isNull(dailyPosts.revealedAt)));
        await tx
          .update(answers)
          .set({ ...PRIVATE_ANSWER, refusal: 'stopped' })
          .where(and(eq(answers.learner, learner), inArray(answers.postId, openIds), isOffered));
        await markDiscussionsStale(tx, openIds.getSQL());
      }),

    /** Unshares an answer, and keeps its author from sharing another in this discussion. */
    removeAnswer: (postId: number, learner: number) =>
      changeAnswers(postId, async (tx) => {
        await tx
          .update(answers)
          .set({ ...PRIVATE_ANSWER, refusal: null })
          .where(isOwn(postId, learner));
        await tx.insert(removals).values({ postId, learner }).onConflictDoNothing();
      }),

    hasRemoval: (postId: number, learner: number): Promise<boolean> =>
      database.read((db) =>
        hasRows(
          db
            .select()
            .from(removals)
            .where(and(eq(removals.postId, postId), eq(removals.learner, learner))),
        ),
      ),

    findAnswer: (postId: number, learner: number) =>
      database.read((db) => fetchFirstRow(db.select().from(answers).where(isOwn(postId, learner)))),

    /** Lists the shared answers, newest first, under their authors' names in a workspace. */
    listShared: (postId: number, scope: string) =>
      database.read((db) =>
        db
          .select({
            id: answers.id,
            learner: answers.learner,
            name: selectNameInWorkspace(scope),
            text: answers.text,
            isInThread: answers.isInThread,
          })
          .from(answers)
          .innerJoin(learners, IS_SHARED_BY)
          .where(eq(answers.postId, postId))
          .orderBy(desc(answers.id)),
      ),

    /** Lists the outbox IDs of the messages that show these learners' answers, in one post's thread or in all. */
    async listThreadMessageIds(learnerIds: readonly number[], postId?: number): Promise<number[]> {
      const rows = await database.read((db) =>
        db
          .select({ id: outbox.id })
          .from(answers)
          .innerJoin(
            outbox,
            and(
              eq(outbox.kind, THREAD_ANSWER),
              eq(outbox.subject, sql`cast(${answers.postId} as text)`),
              eq(outbox.occasion, sql`cast(${answers.id} as text)`),
            ),
          )
          .where(
            and(
              inArray(answers.learner, learnerIds),
              postId === undefined ? undefined : eq(answers.postId, postId),
            ),
          )
          .orderBy(outbox.id),
      );
      return rows.map(({ id }) => id);
    },

    async countShared(postId: number): Promise<number> {
      const [row] = await database.read((db) =>
        db
          .select({ total: count() })
          .from(answers)
          .innerJoin(learners, IS_SHARED_BY)
          .where(eq(answers.postId, postId)),
      );
      return row?.total ?? 0;
    },

    /** Lists the members whose answers to these schedules' posts are shared or were removed, starting with the latest post's. */
    listAuthors: (schedules: readonly number[], scope: string) =>
      database.read((db) => {
        const authors = db
          .select({ learner: answers.learner, postId: answers.postId })
          .from(answers)
          .innerJoin(learners, IS_SHARED_BY)
          .union(db.select({ learner: removals.learner, postId: removals.postId }).from(removals))
          .as('authors');
        return db
          .select({ learner: learners.id, name: selectNameInWorkspace(scope) })
          .from(authors)
          .innerJoin(learners, eq(learners.id, authors.learner))
          .innerJoin(dailyPosts, eq(dailyPosts.id, authors.postId))
          .where(inArray(dailyPosts.schedule, schedules))
          .groupBy(learners.id)
          .orderBy(desc(max(dailyPosts.id)), learners.id);
      }),

    /** Lists these schedules' posts that have shared answers, starting with the one that was written in last. */
    listLatest: (schedules: readonly number[], limit: number) =>
      database.read((db) =>
        db
          .select({ postId: answers.postId, answerCount: count() })
          .from(answers)
          .innerJoin(learners, IS_SHARED_BY)
          .innerJoin(dailyPosts, eq(dailyPosts.id, answers.postId))
          .where(inArray(dailyPosts.schedule, schedules))
          .groupBy(answers.postId)
          .orderBy(desc(max(answers.at)))
          .limit(limit),
      ),
  };
}
