/** Parses and validates the settings of a schedule. */

import { UserError, unwrapOrThrow } from '../../../bot/command.ts';
import { getLearnerTimezone, getLocalDate } from '../../../bot/learner-days.ts';
import type { ChannelRef } from '../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../chat/platforms.ts';
import type { QuestionBank, QuestionGeneratorRegistry } from '../../../content/questions/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { ALL_DAYS_OF_WEEK } from '../../../lib/time/format.ts';
import { addDays } from '../../../lib/time/index.ts';
import { readDate } from '../../../lib/time/read/date.ts';
import { readDateList } from '../../../lib/time/read/date-list.ts';
import { requireUnderstood } from '../../../lib/time/read/reading.ts';
import { readTimeOfDay } from '../../../lib/time/read/time-of-day.ts';
import { readTimeZone } from '../../../lib/time/read/time-zone.ts';
import { readWeekdays } from '../../../lib/time/read/weekdays.ts';
import { type DailyContent, DEFAULT_SEASON_WEEKDAYS } from '../../season/index.ts';
import { type DailySchedule, isStopped, type PointsChoice, type ScheduleSettings } from './schedule.ts';
import { parseAnswerWindow, parseLevelRange } from './timing.ts';

/** The settings as the user typed them. An omitted setting keeps its current or default value. */
export interface DailySetupCommandInput {
  readonly at?: string;
  readonly timezone?: string;
  readonly content?: DailyContent;
  readonly points?: PointsChoice;
  readonly topic?: string;
  readonly level?: string;
  readonly days?: string;
  readonly off?: string;
  readonly close?: string;
  readonly mention?: string;
  readonly rising?: boolean;
  readonly runs?: number;
  /** The date on which a pause ends. An empty string means no pause. */
  readonly until?: string;
}

/** Who asks for the settings, and the questions that they can match. */
interface SettingsInputs {
  readonly learner: Learner;
  readonly learning: { readonly bank: QuestionBank; readonly generators: QuestionGeneratorRegistry };
}

const ANY_KEYWORD_PATTERN = /^(all|any)$/i;

/**
 * Returns the id of the named role or user group, or `undefined` for `none`.
 * @throws UserError if the input is not a group.
 */
function parseMentionGroup(input: string, { platform, isDirect }: ChannelRef): string | undefined {
  if (/^(none|off|nobody)$/i.test(input)) return undefined;
  const { mentionableGroup } = PLATFORM_TRAITS[platform];
  if (!mentionableGroup || isDirect)
    throw new UserError('There are no roles or groups here, so you can’t use `mention`.');
  const id = mentionableGroup.mentionPattern.exec(input)?.[1];
  if (id) return id;
  throw new UserError(
    `\`mention\` must be a ${mentionableGroup.name}. Type @ and choose one from the list, or use \`none\` to turn off mentions.`,
  );
}

/**
 * Applies the user's input on top of a channel's existing settings.
 * @throws UserError if a value is invalid or no question matches the settings.
 */
export function parseScheduleSettings(
  input: DailySetupCommandInput,
  channelRef: ChannelRef,
  existing: DailySchedule | undefined,
  { learner, learning }: SettingsInputs,
  now: number,
): ScheduleSettings {
  const minuteOfDay =
    input.at === undefined ? existing?.minuteOfDay : requireUnderstood(readTimeOfDay(input.at));
  if (minuteOfDay === undefined)
    throw new UserError('Specify a time, such as `/daily post at=09:00 timezone=Europe/Lisbon`.');
  const timezone =
    input.timezone === undefined
      ? (existing?.timezone ?? getLearnerTimezone(learner))
      : requireUnderstood(readTimeZone(input.timezone));
  const topic = ANY_KEYWORD_PATTERN.test(input.topic?.trim() ?? '')
    ? undefined
    : input.topic === undefined
      ? existing?.topic
      : learning.bank.resolveTopic(input.topic).id;
  const [minLevel, maxLevel] =
    input.level === undefined
      ? [existing?.minLevel ?? 1, existing?.maxLevel ?? 5]
      : ANY_KEYWORD_PATTERN.test(input.level.trim())
        ? [1, 5]
        : unwrapOrThrow(parseLevelRange(input.level));
  const holidays =
    input.off === undefined
      ? (existing?.holidays ?? [])
      : requireUnderstood(readDateList(input.off, getLocalDate(timezone, now)));
  const closeAfterMinutes =
    input.close === undefined
      ? existing?.closeAfterMinutes
      : unwrapOrThrow<{ minutes?: number }>(parseAnswerWindow(input.close)).minutes;
  const generatedPercent = input.runs ?? existing?.generatedPercent ?? 25;
  // A forged form can send any text in place of a menu's value.
  if (!(generatedPercent >= 0 && generatedPercent <= 100))
    throw new UserError('The share of generated questions must be from 0 to 100%.');
  const pausedUntil =
    input.until === undefined || input.until === existing?.pausedUntil
      ? existing?.pausedUntil
      : input.until === ''
        ? undefined
        : parsePauseEndDate(input.until, getLocalDate(timezone, now));
  const isNarrowed =
    (topic !== undefined && topic !== existing?.topic) ||
    (maxLevel - minLevel < 4 && (minLevel !== existing?.minLevel || maxLevel !== existing.maxLevel));
  const wantsMix = isNarrowed || input.rising !== undefined || input.runs !== undefined;
  const content =
    input.content ?? (existing || channelRef.isDirect || wantsMix ? existing?.content : 'season');
  const weekdays =
    input.days === undefined
      ? (existing?.weekdays ?? (content === 'season' ? DEFAULT_SEASON_WEEKDAYS : ALL_DAYS_OF_WEEK))
      : requireUnderstood(readWeekdays(input.days));
  if (content === 'season' && channelRef.isDirect)
    throw new UserError('The season is for channels. Use `/plan` to follow the same units on your own.');
  if (content === 'season' && isNarrowed)
    throw new UserError(
      'The season has its own topics and levels. To choose yours, first set **Content** to mixed questions, or add `content=questions`.',
    );
  if (channelRef.isDirect && content !== undefined && content !== 'questions')
    throw new UserError('Daily puzzles are for channels. Use `/puzzle` to play your next puzzle here.');
  if (content === 'puzzles' && input.topic !== undefined && topic !== undefined && topic !== existing?.topic)
    throw new UserError(
      'Puzzles have no topics. Leave out `topic`, or use `content=alternate` to get questions too.',
    );
  const candidates = [
    ...learning.bank.filter({ topic }),
    ...(generatedPercent > 0 ? learning.generators.filter({ topic }) : []),
  ].filter((q) => q.level >= minLevel && q.level <= maxLevel);
  if (candidates.length === 0 && content !== 'puzzles')
    throw new UserError(
      `There are no${topic ? ` ${topic}` : ''} questions at ${minLevel === maxLevel ? `level ${minLevel}` : `levels ${minLevel} to ${maxLevel}`}.`,
    );
  return {
    kind: 'channel',
    channelRef,
    creator: (existing && !isStopped(existing) ? existing.creator : undefined) ?? learner.id,
    minuteOfDay,
    timezone,
    weekdays,
    holidays,
    ...(pausedUntil !== undefined && { pausedUntil }),
    ...(content !== undefined && { content }),
    countsRightAnswers: input.points ? input.points === 'right-answers' : existing?.countsRightAnswers,
    topic,
    minLevel,
    maxLevel,
    isDifficultyRising: input.rising ?? existing?.isDifficultyRising ?? false,
    generatedPercent,
    closeAfterMinutes,
    mention:
      input.mention === undefined ? existing?.mention : parseMentionGroup(input.mention.trim(), channelRef),
    updatedAt: now,
  };
}

/**
 * Parses the date on which a pause ends.
 * @throws UserError unless it is within the next year.
 */
export function parsePauseEndDate(input: string, today: string): string {
  const day = requireUnderstood(readDate(input, today));
  if (day <= today)
    throw new UserError(`The resume date must be in the future. You entered ${day}, and today is ${today}.`);
  if (day > addDays(today, 366))
    throw new UserError(
      'You can pause for up to a year. To stop indefinitely, press **Stop** under `/setup schedules`.',
    );
  return day;
}
