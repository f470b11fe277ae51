/** Describes one schedule, with its controls and warnings. */

import { compact } from 'es-toolkit';
import { buildThreadWarning } from '../../../../bot/access.ts';
import { getLocalDate } from '../../../../bot/learner-days.ts';
import {
  type Button,
  buttons,
  formatChannelTag,
  formatTimeTag,
  type MessageBlock,
  privateReply,
  type Reply,
  text,
} from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import { formatDateRanges, formatTimeOfDay, formatWeekdays } from '../../../../lib/time/format.ts';
import { dailyActions } from '../../actions.ts';
import { type DailySchedule, isStopped } from '../../rules/schedule.ts';
import type { DailyViewContext } from '../../services.ts';
import { findFinale } from '../due-time.ts';
import {
  buildAdvancedScheduleActionId,
  buildScheduleFormActionId,
  formatAnswerWindow,
  getPointsChoice,
} from './forms.ts';
import { buildSeasonStatus } from './season.ts';

/**
 * Returns text such as `Mon–Fri at 09:00 Europe/Lisbon · consensus, levels 2 to 4 · …`. For a reminder it
 * gives only the timing.
 */
export function describeSchedule(schedule: DailySchedule, now: number): string {
  const { kind, weekdays, minuteOfDay, timezone, holidays, closeAfterMinutes, pausedUntil } = schedule;
  const today = getLocalDate(timezone, now);
  const daysOff = formatDateRanges(holidays.filter((day) => day.length === 5 || day >= today));
  return compact([
    `**${formatWeekdays(weekdays)} at ${formatTimeOfDay(minuteOfDay)}** ${timezone}`,
    kind !== 'reminder' && describeContent(schedule),
    kind === 'channel' &&
      (closeAfterMinutes === undefined
        ? `open until the next ${getPostNoun(schedule)}`
        : `open for ${formatAnswerWindow(closeAfterMinutes)}`),
    schedule.countsRightAnswers && 'right answers count',
    schedule.mention && `mentions a ${PLATFORM_TRAITS[schedule.channelRef.platform].mentionableGroup?.name}`,
    daysOff.length > 0 &&
      `skips ${daysOff.slice(0, 5).join(', ')}${daysOff.length > 5 ? ` and ${daysOff.length - 5} more` : ''}`,
    pausedUntil !== undefined && pausedUntil > today && `paused until ${pausedUntil}`,
  ]).join(' · ');
}

function describeContent(schedule: DailySchedule): string {
  const { content, topic, minLevel, maxLevel, isDifficultyRising, generatedPercent } = schedule;
  if (content === 'season') return 'the season';
  const levels = minLevel === maxLevel ? `level ${minLevel}` : `levels ${minLevel} to ${maxLevel}`;
  const difficulty = `${minLevel === 1 && maxLevel === 5 ? 'all levels' : levels}${isDifficultyRising ? ', harder through the week' : ''}`;
  if (content === 'puzzles') return `design review puzzles, ${difficulty}`;
  const share = generatedPercent === 100 ? 'all' : `${generatedPercent}%`;
  return compact([
    content === 'alternate' && 'alternating puzzles and questions',
    `${topic ?? 'all topics'}, ${difficulty}`,
    generatedPercent === 0 ? 'no generated questions' : `${share} generated from simulations`,
  ]).join(' · ');
}

export const getPostNoun = ({ content = 'questions' }: DailySchedule): string =>
  ({ season: 'question', questions: 'question', puzzles: 'puzzle', alternate: 'puzzle or question' })[
    content
  ];

export async function describeNextPost(
  schedule: DailySchedule,
  dueAt: number,
  context: DailyViewContext,
): Promise<string> {
  const finale = await findFinale(schedule, context);
  return finale && finale.at <= dueAt
    ? `No questions are left before the last interview, so the season ends ${formatTimeTag(dueAt)}. Until then, an organizer can change its date under **Dates and units**.`
    : `The next ${getPostNoun(schedule)} will be posted ${formatTimeTag(dueAt)}.`;
}

export const describeNextPostTime = ({ nextDueAt, autoPausedAt }: DailySchedule): string =>
  autoPausedAt !== undefined
    ? 'paused because nobody played'
    : nextDueAt === undefined
      ? 'stopped'
      : `next post: ${formatTimeTag(nextDueAt)}`;

export const buildResumeButton = ({ id }: Pick<DailySchedule, 'id'>): Button => ({
  action: dailyActions.resume.id({ scheduleId: id }),
  label: 'Resume',
  style: 'primary',
});

/** Builds the buttons shown under a schedule to those who may change it. */
export function buildScheduleControls(schedule: DailySchedule): MessageBlock {
  const { id: scheduleId, content, mention: roleId } = schedule;
  const controls = compact<Button | false>([
    schedule.autoPausedAt !== undefined && buildResumeButton(schedule),
    { action: buildScheduleFormActionId(schedule), label: 'Time and topics' },
    {
      action: dailyActions.content.id({ scheduleId, content, roleId, points: getPointsChoice(schedule) }),
      label: 'Content',
    },
    { action: buildAdvancedScheduleActionId(schedule), label: 'Days off and more' },
    content === 'season' && { action: dailyActions.season.id({ scheduleId }), label: 'Dates and units' },
    !isStopped(schedule) && { action: dailyActions.stop.id({ scheduleId }), label: 'Stop', style: 'danger' },
  ]);
  return buttons(...controls);
}

/** Warns if the schedule's mention would notify nobody, which the platform would never report. */
export async function buildMentionWarning(
  { mention, channelRef }: DailySchedule,
  { messenger }: DailyViewContext,
): Promise<MessageBlock[]> {
  if (mention === undefined) return [];
  const remedy = await messenger(channelRef.platform)
    ?.checkCanNotify?.(mention, channelRef)
    .catch(() => undefined);
  return remedy ? [text(`⚠ **I can’t notify that role.** ${remedy}`)] : [];
}

export async function buildScheduleReply(schedule: DailySchedule, context: DailyViewContext): Promise<Reply> {
  const season = await context.store.seasons.findBySchedule(schedule.id);
  return privateReply(
    text(formatScheduleLine(formatChannelTag(schedule.channelRef.channel), schedule, context.now())),
    ...(season ? buildSeasonStatus(season, context) : []),
    ...(await buildMentionWarning(schedule, context)),
    ...(await buildThreadWarning(schedule.channelRef, context)),
    buildScheduleControls(schedule),
  );
}

export const formatScheduleLine = (name: string, schedule: DailySchedule, now: number): string =>
  `${name}: ${describeSchedule(schedule, now)} · ${describeNextPostTime(schedule)}${schedule.lastError === undefined ? '' : `\n⚠ The last post failed: ${schedule.lastError}`}`;
