/** Tells the outbox which of a channel's messages a change has made out of date. */

import { and, eq, isNotNull, isNull, type SQL, sql } from 'drizzle-orm';
import {
  enqueueMessage,
  markMessagesStale,
  matchSubjects,
  ONLY_MESSAGE,
} from '../../../infra/db/repositories/outbox.ts';
import { pipelineQueries, type Transaction } from '../../../infra/db/sql/index.ts';
import { SCHEDULE_SCOPE, scheduleTables } from '../../season/store/schedule-tables.ts';
import { dailyPostTables } from './tables.ts';

export const DAILY_POST = 'daily-post';
/** A message in a post's thread. Its subject is the post, and its occasion is a written answer's ID or `THREAD_OPENING`. */
export const THREAD_ANSWER = 'thread-answer';
/** The announcements that name members, and are therefore edited when one hides. Their subject is a schedule. */
export const NAMING_KINDS = { opening: 'unit-opening', board: 'weekly-board', finale: 'season-finale' };

/** Enqueues an edit of each delivered post that matches, and returns those messages. */
export async function markPostsStale(tx: Transaction, condition: SQL) {
  const { dailyPosts } = dailyPostTables(tx);
  const { schedules } = scheduleTables(tx);
  const posts = await tx
    .select({ subject: dailyPosts.id, messageId: dailyPosts.messageId, place: schedules.channelRef })
    .from(dailyPosts)
    .innerJoin(schedules, eq(schedules.id, dailyPosts.schedule))
    .where(and(condition, isNotNull(dailyPosts.messageId), isNull(schedules.owner)))
    .orderBy(dailyPosts.id);
  return pipelineQueries(
    posts.map((post) => enqueueMessage(tx, { ...post, kind: DAILY_POST, occasion: ONLY_MESSAGE })),
  );
}

/**
 * Marks the posts that count written answers, and the answers in their threads, to be rendered again. Returns the posts' edits.
 *
 * @param postIds A query that selects one column, named `id`.
 */
export async function markDiscussionsStale(tx: Transaction, postIds: SQL) {
  // The post goes first. Its row in the outbox makes this wait for a transaction that is enqueuing its thread's answers.
  const edits = await markPostsStale(tx, sql`daily_posts.id in (${postIds})`);
  await markMessagesStale(tx, matchSubjects([THREAD_ANSWER], postIds));
  return edits;
}

/** Marks every post, announcement and answer that may name or count the learner to be rendered again. */
export async function markLearnerPostsStale(tx: Transaction, learner: number): Promise<void> {
  // A board covers its whole workspace.
  const groupSchedules = sql`select id from schedules where kind = 'channel' and ${SCHEDULE_SCOPE} in (
    select scope from reviews where learner = ${learner}
    union select ${SCHEDULE_SCOPE} from daily_answers
      join daily_posts played on played.id = daily_answers."postId"
      join schedules on schedules.id = played.schedule
      where daily_answers.learner = ${learner})`;
  await markMessagesStale(tx, matchSubjects(Object.values(NAMING_KINDS), groupSchedules));
  await markPostsStale(
    tx,
    sql`daily_posts.id in (select "postId" from daily_answers where learner = ${learner})`,
  );
  await markDiscussionsStale(tx, sql`select "postId" as id from written_answers where learner = ${learner}`);
}
