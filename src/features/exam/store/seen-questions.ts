/** Queries other features' tables for the questions and puzzles that a candidate has already been shown. */

import { and, eq, gte, inArray, isNotNull, lte, or, sql } from 'drizzle-orm';
import { chooseByDialect, type DatabaseConnection } from '../../../infra/db/sql/index.ts';
import { dailyAnswerTables, dailyPostTables } from '../../daily/store/tables.ts';
import { reviewTables } from '../../leaderboard/store/review-tables.ts';
import { sessionTables } from '../../practice/store/sessions.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';

type QuestionQuery = PromiseLike<{ question: string | null }[]>;

/** Finds the questions that the learner was shown in a practice session or answered anywhere. */
export function selectPracticeQuestions(
  db: DatabaseConnection,
  learner: number,
  since: number,
): QuestionQuery[] {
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
export function selectDailyQuestions(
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
export function selectRevealingPosts(db: DatabaseConnection, learner: number, puzzle: string, at: number) {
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
