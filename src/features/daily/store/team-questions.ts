/** Storage for a workspace's own questions, and for starting their posts. Times are epoch milliseconds. */

import { InvalidInputError } from '@quorum/util';
import { and, desc, eq, gt, inArray } from 'drizzle-orm';
import { isEqual, pick } from 'es-toolkit';
import type { ChannelRef } from '../../../chat/index.ts';
import { getWorkspaceScope, ONLY_MESSAGE } from '../../../infra/db/index.ts';
import { learnerTables } from '../../../infra/db/repositories/learners.ts';
import { enqueueMessage } from '../../../infra/db/repositories/outbox.ts';
import { purgeMemberData } from '../../../infra/db/repositories/purge.ts';
import {
  acquireNamedLock,
  type Database,
  defineTables,
  fetchFirstRow,
  fetchFirstRowOrThrow,
  type Transaction,
} from '../../../infra/db/sql/index.ts';
import { formatIsoDate } from '../../../lib/time/index.ts';
import { scheduleTables } from '../../season/store/schedule-tables.ts';
import {
  MAX_TEAM_QUESTIONS,
  TEAM_POST_DURATION_MS,
  type TeamQuestion,
  type TeamQuestionContent,
} from '../rules/team-question.ts';
import { PRIVATE_ANSWER } from './discussions.ts';
import { DAILY_POST, markDiscussionsStale, markPostsStale } from './stale-messages.ts';
import { dailyPostTables, discussionTables } from './tables.ts';

export const teamQuestionTables = defineTables((schema) => {
  const { table, permanentId, integer, text, json, index } = schema;
  const { learners } = learnerTables(schema);

  /** `TeamQuestion` documents the columns. */
  const teamQuestions = table(
    'team_questions',
    {
      /** IDs are never reused, so a deleted question's post can't show a later one. */
      id: permanentId(),
      scope: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      /** Only their export uses this. The question stays if they erase their data. */
      author: integer().references(() => learners.id, { onDelete: 'set null' }),
      prompt: text().notNull(),
      strongAnswer: text().notNull(),
      choices: json<readonly string[]>().notNull(),
      rightChoice: text(),
    },
    (t) => [index('team_questions_scope').on(t.scope), index('team_questions_author').on(t.author)],
  );

  return { teamQuestions };
});

/** A schedule of the kind `team` is never due, so these mean nothing. */
const UNUSED_SETTINGS = {
  minuteOfDay: 0,
  timezone: 'UTC',
  weekdays: [],
  holidays: [],
  minLevel: 1,
  maxLevel: 5,
  isDifficultyRising: false,
  generatedPercent: 0,
};

async function getOrCreateSchedule(tx: Transaction, questionId: number, channelRef: ChannelRef, now: number) {
  const { schedules } = scheduleTables(tx);
  const { platform, workspaceId, channel } = channelRef;
  const key = { kind: 'team', targetKey: `team ${questionId} ${channel}` } as const;
  return fetchFirstRowOrThrow(
    tx
      .insert(schedules)
      .values({ ...UNUSED_SETTINGS, ...key, platform, workspaceId, channelRef, updatedAt: now })
      .onConflictDoUpdate({ target: schedules.targetKey, set: { updatedAt: now } })
      .returning({ id: schedules.id }),
  );
}

export type TeamQuestionRepository = ReturnType<typeof createTeamQuestionRepository>;

export function createTeamQuestionRepository(database: Database) {
  const { teamQuestions: questions } = teamQuestionTables(database);
  const { dailyPosts } = dailyPostTables(database);
  const { writtenAnswers } = discussionTables(database);
  const isOpen = (now: number) => gt(dailyPosts.closesAt, now);

  return {
    get: (id: number): Promise<TeamQuestion | undefined> =>
      database.read((db) => fetchFirstRow(db.select().from(questions).where(eq(questions.id, id)))),
    /** Lists a workspace's questions, newest first. */
    list: (scope: string): Promise<TeamQuestion[]> =>
      database.read((db) =>
        db.select().from(questions).where(eq(questions.scope, scope)).orderBy(desc(questions.id)),
      ),
    /**
     * Adds a question, unless the same one was already added in this channel.
     *
     * @throws InvalidInputError if the workspace has no room for it.
     */
    add: (content: TeamQuestionContent, channelRef: ChannelRef, author: number): Promise<TeamQuestion> =>
      database.transaction(async (tx) => {
        const scope = getWorkspaceScope(channelRef);
        await acquireNamedLock(tx, `team questions ${scope}`);
        const others = await tx.select().from(questions).where(eq(questions.scope, scope));
        const same = others.find(
          (one) =>
            one.channelRef.channel === channelRef.channel &&
            isEqual(pick(one, ['prompt', 'strongAnswer', 'choices', 'rightChoice']), content),
        );
        if (same) return same;
        if (others.length >= MAX_TEAM_QUESTIONS)
          throw new InvalidInputError(
            `A workspace keeps up to ${MAX_TEAM_QUESTIONS} questions. Delete one under \`/setup questions\`, and then try again.`,
          );
        return fetchFirstRowOrThrow(
          tx
            .insert(questions)
            .values({ ...content, scope, channelRef, author })
            .returning(),
        );
      }),
    /** Changes a question, and returns the edits of its posts that this has enqueued. */
    update: (id: number, content: TeamQuestionContent) =>
      database.transaction(async (tx) => {
        await tx.update(questions).set(content).where(eq(questions.id, id));
        return markPostsStale(tx, eq(dailyPosts.teamQuestion, id));
      }),
    /** Deletes a question, closes its posts, and makes their answers private. Returns the posts' enqueued edits. */
    delete: (id: number, now: number) =>
      database.transaction(async (tx) => {
        const isItsPost = eq(dailyPosts.teamQuestion, id);
        const postIds = tx.select({ id: dailyPosts.id }).from(dailyPosts).where(isItsPost);
        await tx.delete(questions).where(eq(questions.id, id));
        await tx
          .update(dailyPosts)
          .set({ closesAt: now, revealedAt: now })
          .where(and(isItsPost, isOpen(now)));
        await tx
          .update(writtenAnswers)
          .set({ ...PRIVATE_ANSWER, refusal: null })
          .where(inArray(writtenAnswers.postId, postIds));
        purgeMemberData(tx);
        return markDiscussionsStale(tx, postIds.getSQL());
      }),
    /** Enqueues a question's post in a channel, unless it has an open one there. Returns the ID of either. */
    post: (id: number, channelRef: ChannelRef, now: number) =>
      database.transaction(async (tx) => {
        const { id: schedule } = await getOrCreateSchedule(tx, id, channelRef, now);
        const isInChannel = eq(dailyPosts.schedule, schedule);
        const open = await fetchFirstRow(
          tx
            .select({ id: dailyPosts.id })
            .from(dailyPosts)
            .where(and(isInChannel, isOpen(now))),
        );
        if (open) return { postId: open.id, isNew: false };
        const { id: postId } = await fetchFirstRowOrThrow(
          tx
            .insert(dailyPosts)
            .values({
              schedule,
              teamQuestion: id,
              day: formatIsoDate(now),
              at: now,
              closesAt: now + TEAM_POST_DURATION_MS,
              // The outbox sends it, so the scheduler must never take it for an abandoned claim.
              leaseExpiresAt: Number.MAX_SAFE_INTEGER,
            })
            .returning({ id: dailyPosts.id }),
        );
        await enqueueMessage(tx, {
          kind: DAILY_POST,
          subject: postId,
          occasion: ONLY_MESSAGE,
          place: channelRef,
        });
        return { postId, isNew: true };
      }),
  };
}
