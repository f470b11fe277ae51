/**
 * The table of schedules, which `daily` owns and writes through `daily/store/schedules.ts`. It is defined here because
 * every read of a season or of a group's time zone joins it, even from the features below `daily`. This feature writes only
 * `seasonChoice`, which it clears when a post applies the choice.
 */

import { sql } from 'drizzle-orm';
import type { ChannelRef, ChatUser } from '../../../chat/index.ts';
import { defineLearnerForeignKey, learnerTables } from '../../../infra/db/repositories/learners.ts';
import { defineTables } from '../../../infra/db/sql/index.ts';
import type { SeasonChoice } from '../rules/position.ts';

/**
 * A schedule posts a channel's daily question, or a learner's personal question or their daily reminder. One of the kind
 * `team` is never due. It holds the posts of one team question in one channel, apart from the channel's daily posts.
 */
export type DailyQuestionOrReminderKind = 'channel' | 'personal' | 'reminder' | 'team';

export const DAILY_CONTENTS = ['season', 'questions', 'puzzles', 'alternate'] as const;
export type DailyContent = (typeof DAILY_CONTENTS)[number];

/** The workspace of a row of `schedules`, in the format of `getWorkspaceScope`. */
export const SCHEDULE_SCOPE = sql`schedules.platform || ':' || schedules."workspaceId"`;

export const scheduleTables = defineTables((schema) => {
  const { table, id, integer, text, json, boolean, flag, index, uniqueIndex } = schema;
  const { learners } = learnerTables(schema);

  /** Messages that are sent at a local time: a channel's daily question, a personal one, or a daily reminder. */
  const schedules = table(
    'schedules',
    {
      id: id(),
      kind: text().$type<DailyQuestionOrReminderKind>().notNull(),
      /** A unique key, such as `discord g1 c1` for a channel, or `personal 7` or `reminder 7` for a learner. */
      targetKey: text().notNull(),
      platform: text().$type<ChannelRef['platform']>().notNull(),
      workspaceId: text().notNull(),
      channelRef: json<ChannelRef>().notNull(),
      /** The learner who receives the messages, or null for a channel's schedule. */
      owner: defineLearnerForeignKey(schema),
      /** The owner's account on the platform. */
      user: json<ChatUser>(),
      /** The learner who set up the schedule and is notified when the bot can no longer post. */
      creator: integer().references(() => learners.id, { onDelete: 'set null' }),
      /** The time of day, in minutes after local midnight. */
      minuteOfDay: integer().notNull(),
      timezone: text().notNull(),
      /** Weekdays run from 1 (Monday) to 7 (Sunday). */
      weekdays: json<readonly number[]>().notNull(),
      /** Dates to skip, such as `2026-12-25`, or `12-25` for every year. */
      holidays: json<readonly string[]>().notNull(),
      /** The local date on which the schedule resumes. */
      pausedUntil: text(),
      /** Null stands for questions. */
      content: text().$type<DailyContent>(),
      /** The post that applies the choice clears it. */
      seasonChoice: json<SeasonChoice>(),
      /** Whether a right answer earns more than a wrong one. A season's change waits for its next unit. */
      countsRightAnswers: flag(),
      topic: text(),
      minLevel: integer().notNull(),
      maxLevel: integer().notNull(),
      /** Whether questions get harder over the course of the week. */
      isDifficultyRising: boolean().notNull(),
      /** The percentage of questions that are generated from simulation runs. */
      generatedPercent: integer().notNull(),
      /** How many minutes a question stays open. Null keeps it open until the next post. */
      closeAfterMinutes: integer(),
      /** The ID of a role or user group to mention. */
      mention: text(),
      /** When the schedule was created or last changed. Posts that were due earlier are not made up. */
      updatedAt: integer().notNull(),
      /** When the next post is due, or null if the schedule is stopped. */
      nextDueAt: integer(),
      /** A message that explains why the last post failed. */
      lastError: text(),
      /** When the schedule was stopped because the bot was removed from the workspace. */
      suspendedAt: integer(),
      /** When the schedule was stopped because nobody played. Any member may resume it. */
      autoPausedAt: integer(),
      /** When the schedule last started again after a stop. Earlier posts don't count toward an automatic pause. */
      restartedAt: integer(),
    },
    (t) => [
      uniqueIndex('schedules_target').on(t.targetKey),
      index('schedules_next').on(t.platform, t.nextDueAt),
      index('schedules_workspace').on(t.platform, t.workspaceId),
      index('schedules_owner').on(t.owner),
    ],
  );

  return { schedules };
});
