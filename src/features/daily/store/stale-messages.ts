/** Marks a channel's messages as out of date, so that the scheduler edits them. */

import { and, eq, inArray, isNotNull, isNull, not, or, sql } from 'drizzle-orm';
import type { Transaction } from '../../../infra/db/sql/index.ts';
import {
  dailyAnswerTables,
  dailyPostTables,
  discussionTables,
  IS_PLAYABLE_POST,
} from '../../season/store/post-tables.ts';
import { SCHEDULE_SCOPE } from '../../season/store/schedule-tables.ts';
import { NAMING_KINDS } from './announcements.ts';

/** The value moves back by a millisecond with every change, so that an edit that is under way doesn't clear it. */
export const REFRESH_DUE = { refreshAt: sql`coalesce("refreshAt", at) - 1` };

/** An attempt that is under way keeps its claim, and learns from the altered time that it must be repeated. */
export const REDRAW_DUE = { dueAt: sql`case when "attemptCount" > 0 then "dueAt" - 1 else at end` };

/** Marks every post, announcement and member's question that may name or count the learner to be rendered again. */
export async function markLearnerPostsForRerender(tx: Transaction, learner: number): Promise<void> {
  const { dailyPosts, announcements } = dailyPostTables(tx);
  const { dailyAnswers } = dailyAnswerTables(tx);
  const answeredPosts = tx
    .select({ id: dailyAnswers.postId })
    .from(dailyAnswers)
    .where(eq(dailyAnswers.learner, learner));
  // A board covers its whole workspace. In version 4.0, open posts and a season's ending named its leaders too.
  const isInLearnersGroup = sql`schedule in (
    select id from schedules where kind = 'channel' and ${SCHEDULE_SCOPE} in (
      select scope from reviews where learner = ${learner}
      union select ${SCHEDULE_SCOPE} from daily_answers
        join daily_posts played on played.id = daily_answers."postId"
        join schedules on schedules.id = played.schedule
        where daily_answers.learner = ${learner}))`;
  await tx
    .update(announcements)
    .set(REFRESH_DUE)
    .where(and(isInLearnersGroup, inArray(announcements.kind, NAMING_KINDS)));
  for (const condition of [
    inArray(dailyPosts.id, answeredPosts),
    and(isInLearnersGroup, not(IS_PLAYABLE_POST)),
  ])
    await tx
      .update(dailyPosts)
      .set({ revealedAt: null })
      .where(and(isNotNull(dailyPosts.revealedAt), condition));
  await tx
    .update(dailyPosts)
    .set(REFRESH_DUE)
    .where(and(isInLearnersGroup, isNull(dailyPosts.revealedAt), isNull(dailyPosts.dropReason)));
  await markGroupQuestionsForRedraw(tx, learner);
}

/** Marks the questions that the learner asked or answered to be drawn again. */
async function markGroupQuestionsForRedraw(tx: Transaction, learner: number): Promise<void> {
  const { groupQuestions, writtenAnswers } = discussionTables(tx);
  const answered = tx
    .select({ id: writtenAnswers.groupQuestionId })
    .from(writtenAnswers)
    .where(eq(writtenAnswers.learner, learner));
  await tx
    .update(groupQuestions)
    .set(REDRAW_DUE)
    .where(or(eq(groupQuestions.learner, learner), inArray(groupQuestions.id, answered)));
}
