/** What an organizer is told once they have set up, changed, paused or resumed a schedule. */

import { capitalize } from '@quorum/util';
import { buildThreadWarning } from '../../../../bot/access.ts';
import {
  buttons,
  footnote,
  formatChannelTag,
  formatTimeTag,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { formatTimeOfDay, formatWeekdays } from '../../../../lib/time/format.ts';
import { dailyActions } from '../../actions.ts';
import type { PostOutcome } from '../../rules/post.ts';
import { type DailySchedule, isStopped } from '../../rules/schedule.ts';
import type { DailyViewContext } from '../../services.ts';
import {
  buildMentionWarning,
  buildScheduleControls,
  buildScheduleReply,
  describeNextPost,
  describeNextPostTime,
  describeSchedule,
  getPostNoun,
} from './schedule.ts';
import { buildSeasonConflict } from './season.ts';

export async function buildSetUpReply(
  schedule: DailySchedule,
  outcome: PostOutcome,
  context: DailyViewContext,
): Promise<Reply> {
  const { channelRef } = schedule;
  const status = { posted: 'is in', pending: 'is on its way to', dropped: 'couldn’t be posted in' }[outcome];
  return privateReply(
    text(
      `**You’re set up.** Today’s ${getPostNoun(schedule)} ${status} ${formatChannelTag(channelRef.channel)}. After this one, I’ll post ${formatWeekdays(schedule.weekdays)} at ${formatTimeOfDay(schedule.minuteOfDay)} (${schedule.timezone}).`,
    ),
    ...(await buildThreadWarning(channelRef, context)),
    buttons({ action: dailyActions.manage.id({ scheduleId: schedule.id }), label: 'Edit' }),
  );
}

export async function buildAlreadySetUpReply(
  existing: DailySchedule,
  schedule: DailySchedule,
  wantsSeason: boolean,
  context: DailyViewContext,
): Promise<Reply> {
  const before = describeSchedule(existing, context.now());
  const isChanged = before !== describeSchedule(schedule, context.now());
  return privateReply(
    text(
      `**That channel is already set up,** so I changed ${isChanged ? 'only what you edited' : 'nothing'}.`,
    ),
    ...(await buildScheduleReply(schedule, context)).blocks,
    ...(isChanged ? [footnote(`The schedule used to be ${before}.`)] : []),
    ...(wantsSeason && (schedule.content ?? 'questions') === 'questions'
      ? await buildSeasonConflict(schedule, context)
      : []),
  );
}

interface SaveOutcome {
  readonly isEdit: boolean;
  readonly wantsSeason: boolean;
  readonly isUsingDefaultZone: boolean;
  /** The platform's reason why the bot can't post in the channel. */
  readonly postingProblem: string | undefined;
}

export async function buildSavedReply(
  schedule: DailySchedule,
  { isEdit, wantsSeason, isUsingDefaultZone, postingProblem }: SaveOutcome,
  context: DailyViewContext,
): Promise<Reply> {
  const postingWarning = `⚠ **I can’t post in that channel yet.** ${postingProblem} The schedule is saved and will start once this is fixed.`;
  const zoneNote = `Times are in ${schedule.timezone} because you haven’t set a time zone. To change it, press **Time and topics**.`;
  return privateReply(
    ...(wantsSeason ? await buildSeasonConflict(schedule, context) : []),
    text(
      `${isEdit ? 'Schedule updated' : 'Schedule created'}: ${describeSchedule(schedule, context.now())}.`,
    ),
    text(
      schedule.nextDueAt === undefined
        ? `It is still ${describeNextPostTime(schedule)}.${isStopped(schedule) ? ' Use `/daily post` to start it again.' : ''}`
        : await describeNextPost(schedule, schedule.nextDueAt, context),
    ),
    ...(postingProblem === undefined ? [] : [text(postingWarning)]),
    ...(await buildMentionWarning(schedule, context)),
    ...(await buildThreadWarning(schedule.channelRef, context)),
    ...(isUsingDefaultZone ? [footnote(zoneNote)] : []),
    buildScheduleControls(schedule),
  );
}

export const buildPersonalSavedReply = (
  schedule: DailySchedule,
  isUsingDefaultZone: boolean,
  now: number,
): Reply =>
  privateReply(
    text(`Your personal daily question: ${describeSchedule(schedule, now)}.`),
    text(`${capitalize(describeNextPostTime(schedule))}.`),
    footnote(
      isUsingDefaultZone
        ? 'You haven’t set a time zone. To choose one, use `/settings timezone=Europe/Lisbon`. To stop these questions, use `/settings daily=off`.'
        : 'To stop these questions, use `/settings daily=off`.',
    ),
  );

export async function buildPauseReply(
  schedule: DailySchedule,
  nextDueAt: number | undefined,
  context: DailyViewContext,
): Promise<Reply> {
  const { pausedUntil } = schedule;
  const status =
    pausedUntil === undefined ? 'Daily questions resumed' : `Daily questions are paused until ${pausedUntil}`;
  const next =
    nextDueAt === undefined
      ? 'No questions are scheduled.'
      : await describeNextPost(schedule, nextDueAt, context);
  return privateReply(text(`${status}. ${next}`));
}

export const buildResumedReply = (wasPaused: boolean, nextDueAt: number): Reply =>
  privateReply(
    text(
      `The posts ${wasPaused ? 'are back on' : 'have already been resumed'}. The next one will be posted ${formatTimeTag(nextDueAt)}.`,
    ),
  );
