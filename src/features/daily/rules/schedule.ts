/** A schedule's record. A `day` is a local date such as `2026-11-22`, and times are epoch milliseconds. */

import type { ChannelRef, ChatUser } from '../../../chat/index.ts';
import type { DailyContent, DailyQuestionOrReminderKind, PostingDays } from '../../season/index.ts';

export const POINTS_CHOICES = ['taking-part', 'right-answers'] as const;
export type PointsChoice = (typeof POINTS_CHOICES)[number];

export interface ScheduleSettings extends PostingDays {
  readonly kind: DailyQuestionOrReminderKind;
  readonly channelRef: ChannelRef;
  /**
   * The id of the learner who receives it; `user` is their chat account. Both are absent for a channel's
   * schedule.
   */
  readonly owner?: number;
  readonly user?: ChatUser;
  /** The id of the learner who created a channel's schedule. */
  readonly creator?: number;
  /** The time of day, in minutes after local midnight. */
  readonly minuteOfDay: number;
  /** An IANA time zone name. */
  readonly timezone: string;
  /** What a channel gets. The default is questions. */
  readonly content?: DailyContent;
  /** Whether a right answer to a channel's post earns more than a wrong one. */
  readonly countsRightAnswers?: boolean;
  readonly topic?: string;
  readonly minLevel: number;
  readonly maxLevel: number;
  /** Whether questions get harder over the course of the week. */
  readonly isDifficultyRising: boolean;
  /** The percentage of questions that are generated from new simulation runs. */
  readonly generatedPercent: number;
  /** How many minutes a question stays open. By default it closes at the next post. */
  readonly closeAfterMinutes?: number;
  /** The platform's id for a role or user group to mention with the question and its result. */
  readonly mention?: string;
  /** When the schedule was created or last changed. Posts that were due earlier are not made up. */
  readonly updatedAt: number;
}

export interface DailySchedule extends ScheduleSettings {
  readonly id: number;
  /** When the next post is due. It is absent if the schedule is stopped. */
  readonly nextDueAt?: number;
  /** The reason why the last post failed. */
  readonly lastError?: string;
  /** When the schedule was suspended because the bot was removed from its workspace. */
  readonly suspendedAt?: number;
  /** When the schedule was stopped because nobody played. */
  readonly autoPausedAt?: number;
  readonly restartedAt?: number;
}

export type DueTime = Pick<DailySchedule, 'id' | 'nextDueAt'>;

export interface QuestionUsage {
  readonly question: string;
  readonly count: number;
  /** The local date on which the question was last used. */
  readonly lastUsedOn: string;
}

export type PersonalScheduleKind = 'personal' | 'reminder';

/** Whether it takes a manager to start the schedule again. */
export const isStopped = ({ nextDueAt, autoPausedAt }: DailySchedule): boolean =>
  nextDueAt === undefined && autoPausedAt === undefined;

/** A channel's schedule pauses after this many posts in a row that nobody played. */
export const MAX_UNPLAYED_POSTS = 7;
/** It stops after this many in a row that the platform refused. */
export const MAX_LOST_POSTS = 3;
