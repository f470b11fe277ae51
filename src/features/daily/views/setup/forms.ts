/**
 * A schedule has several forms because Discord allows five fields per form. The button that opens a form carries
 * the current settings, since a form must open before anything can be looked up.
 */

import { mapValues } from 'es-toolkit/object';
import type { ActionArgs } from '../../../../bot/action-id.ts';
import type { ActionInteraction } from '../../../../bot/command.ts';
import type { ChatEvent, ChatUser, Form, FormField } from '../../../../chat/index.ts';
import { PLATFORM_TRAITS } from '../../../../chat/platforms.ts';
import {
  formatDateRanges,
  formatTimeOfDay,
  nameWeekdayDigits,
  WEEKDAY_NAMES,
} from '../../../../lib/time/format.ts';
import { DAILY_CONTENTS, DEFAULT_SEASON_WEEKDAYS } from '../../../season/index.ts';
import { dailyActions } from '../../actions.ts';
import { hashShownFields } from '../../rules/edited-fields.ts';
import { type DailySchedule, POINTS_CHOICES, type PointsChoice } from '../../rules/schedule.ts';
import type { DailySetupCommandInput } from '../../rules/settings.ts';
import type { DailyViewServices } from '../../services.ts';

/** Returns the id of the button that opens the main schedule form. */
export const buildScheduleFormActionId = (schedule: DailySchedule): string =>
  dailyActions.setup.opener.id({
    time: formatTimeOfDay(schedule.minuteOfDay).replace(':', ''),
    timezone: schedule.timezone,
    weekdays: schedule.weekdays.join(''),
    levelRange: `${schedule.minLevel}-${schedule.maxLevel}`,
    topicId: schedule.topic ?? '',
    scheduleId: schedule.id,
  });

/** @param days The ISO weekdays to select, such as `1` for Monday. */
const buildDaysField = (days: readonly string[]): FormField => ({
  kind: 'several',
  name: 'days',
  label: 'Days',
  required: true,
  options: WEEKDAY_NAMES.map((label, i) => ({ value: String(i + 1), label })),
  value: days,
});

export function buildScheduleForm(
  { args }: ActionInteraction<ActionArgs<typeof dailyActions.setup.opener>>,
  { learning }: Pick<DailyViewServices, 'learning'>,
): Form {
  const { time: at, timezone, weekdays: days, levelRange: level, topicId: topic, scheduleId } = args;
  const levels = ['1-5', '1-2', '1-3', '2-3', '2-4', '3-4', '3-5', '4-5', '1-1', '2-2', '3-3', '4-4', '5-5'];
  const fields: FormField[] = [
    {
      kind: 'line',
      name: 'at',
      label: 'Time of day',
      hint: 'For example, 09:00 or 21:30',
      required: true,
      maxLength: 40,
      value: `${at.slice(0, 2)}:${at.slice(2)}`,
    },
    {
      kind: 'line',
      name: 'timezone',
      label: 'Time zone',
      hint: 'For example, Europe/Lisbon or America/New_York',
      required: true,
      maxLength: 60,
      value: timezone,
    },
    buildDaysField([...days]),
    {
      kind: 'one',
      name: 'topic',
      label: 'Topic',
      required: true,
      options: [
        { value: 'any', label: 'All topics' },
        ...learning.bank.topics.slice(0, 24).map((t) => ({ value: t.id, label: t.title })),
      ],
      value: [topic === '' ? 'any' : topic],
    },
    {
      kind: 'one',
      name: 'level',
      label: 'Levels',
      hint: 'From 1 (recall) to 5 (design judgment)',
      required: true,
      options: [...new Set([...levels, level])].map((value) => {
        const [low, high] = value.split('-');
        return { value, label: low === high ? `Level ${low} only` : `Levels ${low} to ${high}` };
      }),
      value: [level],
    },
  ];
  return {
    action: dailyActions.setup.id({ scheduleId, shown: hashShownFields(fields) }),
    title: 'Question of the day',
    submit: 'Save',
    fields,
  };
}

/** This many characters of holiday ranges fit in a button id next to the other settings. */
const MAX_HOLIDAY_TEXT_LENGTH = 48;

/** Returns the id of the button that opens the advanced schedule form. */
export function buildAdvancedScheduleActionId(schedule: DailySchedule): string {
  const holidayText = formatDateRanges(schedule.holidays).join(' ');
  return dailyActions.more.opener.id({
    scheduleId: schedule.id,
    closeAfterMinutes: schedule.closeAfterMinutes,
    difficulty: schedule.isDifficultyRising ? 'rising' : 'even',
    generatedPercent: schedule.generatedPercent,
    pausedUntil: schedule.pausedUntil ?? '',
    holidayRanges: holidayText.length <= MAX_HOLIDAY_TEXT_LENGTH ? holidayText : '+',
  });
}

export function buildAdvancedScheduleForm({
  args,
}: ActionInteraction<ActionArgs<typeof dailyActions.more.opener>>): Form {
  const { scheduleId, closeAfterMinutes, difficulty, pausedUntil, holidayRanges: holidayText } = args;
  const generatedPercent = String(args.generatedPercent);
  const percentOptions = [...new Set(['0', '10', '25', '50', '100', generatedPercent])].sort(
    (a, b) => Number(a) - Number(b),
  );
  const fields: FormField[] = [
    {
      kind: 'line',
      name: 'off',
      label: 'Days off',
      hint:
        holidayText === '+'
          ? 'Too many dates to show. Leave blank to keep them, or enter “none” to clear them.'
          : 'For example, 2026-12-24..2027-01-02, or 12-25 to repeat every year',
      maxLength: 400,
      value: holidayText === '+' ? '' : holidayText.replaceAll(' ', ', '),
    },
    {
      kind: 'line',
      name: 'close',
      label: 'Time to answer',
      hint: 'For example, 8h. Leave blank to keep it open until the next question.',
      maxLength: 20,
      value: closeAfterMinutes === undefined ? '' : formatAnswerWindow(closeAfterMinutes),
    },
    {
      kind: 'one',
      name: 'order',
      label: 'Difficulty during the week',
      required: true,
      options: [
        { value: 'even', label: 'Same every day' },
        { value: 'rising', label: 'Gets harder through the week' },
      ],
      value: [difficulty],
    },
    {
      kind: 'one',
      name: 'runs',
      label: 'Questions generated from simulations',
      required: true,
      options: percentOptions.map((value) => ({ value, label: value === '0' ? 'None' : `${value}%` })),
      value: [generatedPercent],
    },
    {
      kind: 'line',
      name: 'until',
      label: 'Pause until',
      hint: 'The date to resume, such as 2027-01-07. Leave blank if you don’t want to pause.',
      maxLength: 40,
      value: pausedUntil,
    },
  ];
  return {
    action: dailyActions.more.id({ scheduleId, shown: hashShownFields(fields) }),
    title: 'More daily options',
    submit: 'Save',
    fields,
  };
}

const CONTENT_LABELS = {
  season: 'A season, with one problem a week',
  questions: 'Mixed questions',
  puzzles: 'Puzzles',
  alternate: 'Questions and puzzles, on alternate days',
};

const buildContentField = (content: string): FormField => ({
  kind: 'one',
  name: 'content',
  label: 'Content',
  required: true,
  options: DAILY_CONTENTS.map((value) => ({ value, label: CONTENT_LABELS[value] })),
  value: [content],
});

export const getPointsChoice = ({ countsRightAnswers }: DailySchedule): PointsChoice =>
  countsRightAnswers ? 'right-answers' : 'taking-part';

const buildPointsField = (choice: PointsChoice = 'taking-part'): FormField => ({
  kind: 'one',
  name: 'points',
  label: 'Points for a post',
  hint: 'If right answers count, the board shows who was right. A change applies from the next unit.',
  required: true,
  options: [
    { value: 'taking-part', label: 'Taking part counts' },
    { value: 'right-answers', label: 'Right answers count' },
  ],
  value: [choice],
});

export function buildSeasonDateForm({
  args: { scheduleId, lastInterviewOn, points },
}: ActionInteraction<ActionArgs<typeof dailyActions.date>>): Form {
  const fields: FormField[] = [
    {
      kind: 'line',
      name: 'date',
      label: 'Date of the last interview',
      hint: 'For example, March 14 or in 6 weeks. Leave blank for a season that repeats.',
      maxLength: 40,
      value: lastInterviewOn ?? '',
    },
    buildPointsField(points),
  ];
  return {
    action: dailyActions.date.id({ scheduleId, shown: hashShownFields(fields) }),
    title: 'Date and points',
    submit: 'Save',
    fields,
  };
}

export function buildContentForm(
  {
    args: { scheduleId, content = 'questions', roleId, points },
  }: ActionInteraction<ActionArgs<typeof dailyActions.content>>,
  _services: unknown,
  { platform }: ChatUser,
): Form {
  const roleField: FormField = {
    kind: 'role',
    name: 'role',
    label: 'Role to notify',
    hint: 'The role must allow anyone to mention it.',
    value: roleId,
  };
  const fields: FormField[] = [
    buildContentField(content),
    buildPointsField(points),
    ...(platform === 'discord' ? [roleField] : []),
  ];
  return {
    action: dailyActions.content.id({ scheduleId, shown: hashShownFields(fields) }),
    title: 'Daily content',
    // Slack's forms have no picker for user groups.
    ...(platform === 'slack' && {
      about: 'To notify a user group of each post, use `/quorum daily post mention=@group`.',
    }),
    submit: 'Save',
    fields,
  };
}

/** Reads any of a schedule's forms. The settings that a form doesn't ask for are left undefined. */
export function parseScheduleForm({ fields }: ActionInteraction): DailySetupCommandInput {
  const { at, timezone, days, topic, level, off, close, order, runs, until, content, points, role } =
    mapValues(fields, (value) => [value].flat().join(' ').trim());
  return {
    ...{ at, topic, level, off, close, until },
    days: days && nameWeekdayDigits(days),
    timezone: timezone || undefined,
    content: DAILY_CONTENTS.find((one) => one === content),
    points: POINTS_CHOICES.find((one) => one === points),
    ...(order !== undefined && { rising: order === 'rising' }),
    ...(runs !== undefined && { runs: Number(runs) }),
    ...(role !== undefined && { mention: role ? `<@&${role}>` : 'none' }),
  };
}

/** Builds the form, or returns `undefined` if its submission is already certain to be refused. */
export function buildSetupForm({ user, channelRef, timezone }: ChatEvent): Form | undefined {
  // Slack reports permissions only after the form must have opened.
  if (user.isManager === false || channelRef.isDirect || channelRef.isBotAbsent) return undefined;
  const { hidesTimezone } = PLATFORM_TRAITS[channelRef.platform];
  return {
    action: dailyActions.start.id(),
    title: 'Set up Quorum',
    submit: 'Set up',
    // Five fields are all that Discord allows, which leaves no room for `about`.
    fields: [
      // A thread can belong to a forum, which the picker doesn't offer.
      {
        kind: 'channel',
        name: 'channel',
        label: 'Channel',
        hint: 'If the channel is already set up, only what you edit changes.',
        required: true,
        value: channelRef.thread ? undefined : channelRef.channel,
      },
      { kind: 'line', name: 'at', label: 'Time of day', required: true, maxLength: 40, value: '09:00' },
      {
        kind: 'line',
        name: 'timezone',
        label: 'Time zone',
        hint: `Enter a city, such as Seattle${hidesTimezone ? '' : ', or leave this blank to use your own'}.`,
        required: hidesTimezone,
        maxLength: 60,
        value: timezone,
      },
      buildContentField('season'),
      buildDaysField(DEFAULT_SEASON_WEEKDAYS.map(String)),
    ],
  };
}

/** Formats a number of minutes so that `parseAnswerWindow` can read it back. */
export const formatAnswerWindow = (minutes: number): string =>
  minutes % 1440 === 0 && minutes >= 1440
    ? `${minutes / 1440} d`
    : minutes % 60 === 0
      ? `${minutes / 60} h`
      : `${minutes} min`;
