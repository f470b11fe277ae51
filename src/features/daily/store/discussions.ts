/** Storage for what members write to each other: answers, and questions of their own. Times are epoch milliseconds. */

import {
  and,
  count,
  desc,
  eq,
  getTableColumns,
  inArray,
  isNull,
  lte,
  max,
  or,
  type SQL,
  sql,
} from 'drizzle-orm';
import type { Platform } from '../../../chat/index.ts';
import { learnerTables, selectNameInWorkspace } from '../../../infra/db/repositories/learners.ts';
import {
  bindSqlInteger,
  type Database,
  equalsPlaceholder,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  hasRows,
  placeholderFor,
  prepareQuery,
  type RowOf,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { dailyPostTables, discussionTables } from '../../season/store/post-tables.ts';
import { SCHEDULE_SCOPE, scheduleTables } from '../../season/store/schedule-tables.ts';
import { REDRAW_DUE, REFRESH_DUE } from './stale-messages.ts';

/** Identifies what answers belong to: the follow-up of one post, or a member's question to the group. */
export interface DiscussionKey {
  readonly kind: 'post' | 'group';
  readonly id: number;
}

export type GroupQuestion = RowOf<typeof discussionTables, 'groupQuestions'>;

/** Deletes the text and the answers of one question, or of all that a learner asked. */
export async function removeGroupQuestions(
  tx: Transaction,
  column: 'id' | 'learner',
  value: number,
): Promise<void> {
  const { groupQuestions, writtenAnswers } = discussionTables(tx);
  const removed = await tx
    .update(groupQuestions)
    .set({ learner: null, prompt: null, ...REDRAW_DUE })
    .where(eq(groupQuestions[column], value))
    .returning({ id: groupQuestions.id });
  for (const { id } of removed) await tx.delete(writtenAnswers).where(eq(writtenAnswers.groupQuestionId, id));
}

export type DiscussionRepository = ReturnType<typeof createDiscussionRepository>;

export function createDiscussionRepository(database: Database) {
  const { groupQuestions: questions, writtenAnswers: answers } = discussionTables(database);
  const { dailyPosts } = dailyPostTables(database);
  const { schedules } = scheduleTables(database);
  const { learners } = learnerTables(database);
  const getColumnName = ({ kind }: DiscussionKey) => (kind === 'post' ? 'postId' : 'groupQuestionId');
  const isIn = (key: DiscussionKey, condition?: SQL) =>
    and(eq(answers[getColumnName(key)], key.id), condition);
  /** Every query for other people's answers joins their authors on this condition. */
  const isSharedBy = and(
    eq(learners.id, answers.learner),
    eq(answers.isShared, true),
    eq(learners.hidden, false),
  );

  const selectDueQuestions = prepareQuery((db) =>
    db
      .select(getTableColumns(questions))
      .from(questions)
      .innerJoin(schedules, eq(schedules.id, questions.schedule))
      .where(
        and(
          lte(questions.dueAt, placeholderFor(questions.dueAt, 'now')),
          equalsPlaceholder(schedules.platform),
          isNull(schedules.suspendedAt),
        ),
      )
      .orderBy(questions.dueAt)
      .limit(sql.placeholder('limit')),
  );

  /** The channel's message counts the answers, so every change makes it due for an edit. */
  const changeAnswers = ({ kind, id }: DiscussionKey, change: (tx: Transaction) => Promise<unknown>) =>
    database.transaction(async (tx) => {
      if (kind === 'group') {
        // This locks the question first, so that no answer can outlive its removal.
        const [question] = await tx.update(questions).set(REDRAW_DUE).where(eq(questions.id, id)).returning();
        if (!question?.prompt) return;
      } else
        await tx
          .update(dailyPosts)
          .set({ ...REFRESH_DUE, revealedAt: null })
          .where(eq(dailyPosts.id, id));
      await change(tx);
    });

  return {
    /** A member has one answer in a discussion, so this replaces any earlier one. */
    saveAnswer: (
      key: DiscussionKey,
      answer: { learner: number; text: string; isShared: boolean; at: number },
    ) =>
      changeAnswers(key, (tx) =>
        tx
          .insert(answers)
          .values({ ...answer, [getColumnName(key)]: key.id })
          .onConflictDoUpdate({ target: [answers[getColumnName(key)], answers.learner], set: answer }),
      ),

    deleteAnswer: (key: DiscussionKey, learner: number) =>
      changeAnswers(key, (tx) => tx.delete(answers).where(isIn(key, eq(answers.learner, learner)))),

    /** Takes an answer out of its discussion. Its author keeps it. */
    unshareAnswer: (key: DiscussionKey, learner: number) =>
      changeAnswers(key, (tx) =>
        tx
          .update(answers)
          .set({ isShared: false })
          .where(isIn(key, eq(answers.learner, learner))),
      ),

    findAnswer: (key: DiscussionKey, learner: number) =>
      database.read((db) =>
        fetchFirstRow(
          db
            .select()
            .from(answers)
            .where(isIn(key, eq(answers.learner, learner))),
        ),
      ),

    /** Lists the shared answers, newest first, under their authors' names in a workspace. */
    listShared: (key: DiscussionKey, scope: string) =>
      database.read((db) =>
        db
          .select({ learner: answers.learner, name: selectNameInWorkspace(scope), text: answers.text })
          .from(answers)
          .innerJoin(learners, isSharedBy)
          .where(isIn(key))
          .orderBy(desc(answers.id)),
      ),

    countShared: (key: DiscussionKey): Promise<number> =>
      database.read(
        async (db) =>
          (
            await fetchFirstRowOrThrow(
              db.select({ total: count() }).from(answers).innerJoin(learners, isSharedBy).where(isIn(key)),
            )
          ).total,
      ),

    /** Lists a schedule's discussions that have shared answers, starting with the one that was written in last. */
    async listLatest(schedule: number, limit: number): Promise<(DiscussionKey & { answerCount: number })[]> {
      const { postId, groupQuestionId } = answers;
      const rows = await database.read((db) =>
        db
          .select({ postId, groupQuestionId, answerCount: count() })
          .from(answers)
          .innerJoin(learners, isSharedBy)
          .where(
            or(
              inArray(
                postId,
                db.select({ id: dailyPosts.id }).from(dailyPosts).where(eq(dailyPosts.schedule, schedule)),
              ),
              inArray(
                groupQuestionId,
                db.select({ id: questions.id }).from(questions).where(eq(questions.schedule, schedule)),
              ),
            ),
          )
          .groupBy(postId, groupQuestionId)
          .orderBy(desc(max(answers.at)))
          .limit(limit),
      );
      return rows.map(({ postId, groupQuestionId, answerCount }) => ({
        kind: postId === null ? 'group' : 'post',
        id: Number(postId ?? groupQuestionId),
        answerCount,
      }));
    },

    /** Returns whether a member has asked a question on a local date, even if it has since been removed. */
    hasQuestion: (schedule: number, day: string): Promise<boolean> =>
      database.read((db) =>
        hasRows(
          db
            .select({ id: questions.id })
            .from(questions)
            .where(and(eq(questions.schedule, schedule), eq(questions.day, day))),
        ),
      ),
    /** Returns the day's question, which is this one unless the channel already had one. */
    addQuestion: (question: {
      schedule: number;
      day: string;
      learner: number;
      prompt: string;
      at: number;
    }): Promise<GroupQuestion> =>
      database.write((db) =>
        fetchFirstRowOrThrow(
          db
            .insert(questions)
            .values({ ...question, dueAt: question.at })
            .onConflictDoUpdate({ target: [questions.schedule, questions.day], set: { day: question.day } })
            .returning(),
        ),
      ),

    /** Returns a question with its author's name, unless it has been removed or its author is hidden. */
    findVisibleQuestion: (id: number) =>
      database.read((db) =>
        fetchFirstRow(
          db
            .select({
              ...getTableColumns(questions),
              learner: learners.id,
              name: selectNameInWorkspace(SCHEDULE_SCOPE),
            })
            .from(questions)
            .innerJoin(learners, and(eq(learners.id, questions.learner), eq(learners.hidden, false)))
            .innerJoin(schedules, eq(schedules.id, questions.schedule))
            .where(eq(questions.id, id)),
        ),
      ),

    removeQuestion: (id: number) => database.transaction((tx) => removeGroupQuestions(tx, 'id', id)),

    listDueQuestions: (platform: Platform, now: number, limit: number): Promise<GroupQuestion[]> =>
      database.read((db) => selectDueQuestions(db, { platform, now, limit })),

    /** Counts an attempt to draw a question's message. Returns `undefined` if that isn't due, as during another attempt. */
    claimQuestion: (id: number, now: number, until: number): Promise<GroupQuestion | undefined> =>
      database.write((db) =>
        fetchFirstRow(
          db
            .update(questions)
            .set({ dueAt: until, attemptCount: sql`"attemptCount" + 1` })
            .where(and(eq(questions.id, id), lte(questions.dueAt, now)))
            .returning(),
        ),
      ),

    /** Ends an attempt. A question that has changed since it was claimed is due at once. */
    async releaseQuestion(
      { id, dueAt, messageId, attemptCount }: GroupQuestion,
      nextDueAt?: number,
    ): Promise<void> {
      const next = nextDueAt === undefined ? sql`null` : bindSqlInteger(nextDueAt);
      await database.write((db) =>
        db
          .update(questions)
          .set({ messageId, attemptCount, dueAt: sql`case when "dueAt" = ${dueAt} then ${next} else at end` })
          .where(eq(questions.id, id)),
      );
    },
  };
}
