/** Storage for the answers that members write to a post's follow-up. Times are epoch milliseconds. */

import { and, count, desc, eq, max } from 'drizzle-orm';
import { learnerTables, selectNameInWorkspace } from '../../../infra/db/repositories/learners.ts';
import {
  type Database,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { dailyPostTables, discussionTables } from '../../season/store/post-tables.ts';
import { markPostsStale } from './stale-messages.ts';

export type DiscussionRepository = ReturnType<typeof createDiscussionRepository>;

export function createDiscussionRepository(database: Database) {
  const { writtenAnswers: answers } = discussionTables(database);
  const { dailyPosts } = dailyPostTables(database);
  const { learners } = learnerTables(database);
  const isOwn = (postId: number, learner: number) =>
    and(eq(answers.postId, postId), eq(answers.learner, learner));
  /** Every query for other people's answers joins their authors on this condition. */
  const isSharedBy = and(
    eq(learners.id, answers.learner),
    eq(answers.isShared, true),
    eq(learners.hidden, false),
  );

  /** The channel's message counts the answers, so every change makes it due for an edit. */
  const changeAnswers = (postId: number, change: (tx: Transaction) => Promise<unknown>) =>
    database.transaction(async (tx) => {
      await change(tx);
      await markPostsStale(tx, eq(dailyPosts.id, postId));
    });

  return {
    /** A member has one answer in a discussion, so this replaces any earlier one. */
    saveAnswer: (postId: number, answer: { learner: number; text: string; isShared: boolean; at: number }) =>
      changeAnswers(postId, (tx) =>
        tx
          .insert(answers)
          .values({ ...answer, postId })
          .onConflictDoUpdate({ target: [answers.postId, answers.learner], set: answer }),
      ),

    deleteAnswer: (postId: number, learner: number) =>
      changeAnswers(postId, (tx) => tx.delete(answers).where(isOwn(postId, learner))),

    /** Takes an answer out of its discussion. Its author keeps it. */
    unshareAnswer: (postId: number, learner: number) =>
      changeAnswers(postId, (tx) =>
        tx.update(answers).set({ isShared: false }).where(isOwn(postId, learner)),
      ),

    findAnswer: (postId: number, learner: number) =>
      database.read((db) => fetchFirstRow(db.select().from(answers).where(isOwn(postId, learner)))),

    /** Lists the shared answers, newest first, under their authors' names in a workspace. */
    listShared: (postId: number, scope: string) =>
      database.read((db) =>
        db
          .select({ learner: answers.learner, name: selectNameInWorkspace(scope), text: answers.text })
          .from(answers)
          .innerJoin(learners, isSharedBy)
          .where(eq(answers.postId, postId))
          .orderBy(desc(answers.id)),
      ),

    countShared: (postId: number): Promise<number> =>
      database.read(
        async (db) =>
          (
            await fetchFirstRowOrThrow(
              db
                .select({ total: count() })
                .from(answers)
                .innerJoin(learners, isSharedBy)
                .where(eq(answers.postId, postId)),
            )
          ).total,
      ),

    /** Lists a schedule's posts that have shared answers, starting with the one that was written in last. */
    listLatest: (schedule: number, limit: number) =>
      database.read((db) =>
        db
          .select({ postId: answers.postId, answerCount: count() })
          .from(answers)
          .innerJoin(learners, isSharedBy)
          .innerJoin(dailyPosts, eq(dailyPosts.id, answers.postId))
          .where(eq(dailyPosts.schedule, schedule))
          .groupBy(answers.postId)
          .orderBy(desc(max(answers.at)))
          .limit(limit),
      ),
  };
}
