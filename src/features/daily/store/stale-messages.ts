/** Marks a channel's messages as out of date, so that the scheduler edits them. */

import { and, eq, inArray, isNotNull, isNull, sql } from 'drizzle-orm';
import type { Transaction } from '../../../infra/db/sql/index.ts';
import { dailyAnswerTables, dailyPostTables } from '../../season/store/post-tables.ts';
import { SCHEDULE_SCOPE } from '../../season/store/schedule-tables.ts';
import { NAMING_KINDS } from './announcements.ts';

/** The value moves back by a millisecond with every change, so that an edit that is under way doesn't clear it. */
export const REFRESH_DUE = { refreshAt: sql`coalesce("refreshAt", at) - 1` };

/** Marks every post and announcement that may name or count the learner to be rendered again. */
export async function markLearnerPostsForRerender(tx: Transaction, learner: number): Promise<void> {
  const { dailyPosts, announcements } = dailyPostTables(tx);
  const { dailyAnswers } = dailyAnswerTables(tx);
  const answeredPosts = tx
    .select({ id: dailyAnswers.postId })
    .from(dailyAnswers)
    .where(eq(dailyAnswers.learner, learner));
  // A board covers its whole workspace.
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
  await tx
    .update(dailyPosts)
    .set({ revealedAt: null })
    .where(and(isNotNull(dailyPosts.revealedAt), inArray(dailyPosts.id, answeredPosts)));
  await tx
    .update(dailyPosts)
    .set(REFRESH_DUE)
    .where(and(isInLearnersGroup, isNull(dailyPosts.revealedAt), isNull(dailyPosts.dropReason)));
}
