/**
 * A schedule has two forms because Discord allows five fields per form. The button that opens a form carries
 * the current settings, since a form must open before anything can be looked up.
 */

import type { ActionArgs } from '../../../bot/action-id.ts';
import type { ActionInteraction } from '../../../bot/command.ts';
import type { Form } from '../../../chat/index.ts';
import { ALL_DAYS_OF_WEEK, formatDateRanges, formatTimeOfDay } from '../../../lib/time/parse-and-format.ts';
import { dailyActions } from '../actions.ts';
import type { DailyServices } from '../services.ts';
import type { DailySchedule } from '../store/schedules.ts';
import { type DailySetupCommandInput, formatAnswerWindow } from './setup.ts';

/** Returns the id of the button that opens the main schedule form. */
export const buildScheduleFormActionId = (schedule: DailySchedule | undefined, timezone: string): string =>
  dailyActions.setup.opener.id({
    time: schedule ? formatTimeOfDay(schedule.minuteOfDay).replace(':', '') : '0900',
    timezone: schedule?.timezone ?? timezone,
    weekdays: (schedule?.weekdays ?? ALL_DAYS_OF_WEEK).join(''),
    levelRange: schedule ? `${schedule.minLevel}-${schedule.maxLevel}` : '1-5',
    topicId: schedule?.topic ?? '',
    scheduleId: schedule?.id ?? '',
  });

export function buildScheduleForm(
  { args }: ActionInteraction<ActionArgs<typeof dailyActions.setup.opener>>,
  { learning }: DailyServices,
): Form {
  const { time: at, timezone, weekdays: days, levelRange: level, topicId: topic, scheduleId } = args;
  const weekdayNames = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday', 'Sunday'];
  const levels = ['1-5', '1-2', '1-3', '2-3', '2-4', '3-4', '3-5', '4-5', '1-1', '2-2', '3-3', '4-4', '5-5'];
  return {
    action: dailyActions.setup.id({ scheduleId }),
    title: 'Question of the day',
    submit: 'Save',
    fields: [
      {
        kind: 'line',
        name: 'at',
        label: 'Time of day',
        hint: 'For example, 09:00 or 21:30',
        required: true,
        maxLength: 20,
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
      {
        kind: 'several',
        name: 'days',
        label: 'Days',
        required: true,
        options: weekdayNames.map((label, i) => ({ value: String(i + 1), label })),
        value: [...days],
      },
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
    ],
  };
}

/** This many characters of holiday ranges fit in a button id next to the other settings. */
const MAX_HOLIDAY_TEXT_LENGTH = 48;

/** Returns the id of the button that opens the advanced schedule form. */
export const buildAdvancedScheduleActionId = ({
  id,
  closeAfterMinutes,
  isDifficultyRising,
  generatedPercent,
  pausedUntil,
  holidays,
}: DailySchedule): string => {
  const holidayText = formatDateRanges(holidays).join(' ');
  return dailyActions.more.opener.id({
    scheduleId: id,
    closeAfterMinutes,
    difficulty: isDifficultyRising ? 'rising' : 'even',
    generatedPercent,
    pausedUntil: pausedUntil ?? '',
    holidayRanges: holidayText.length <= MAX_HOLIDAY_TEXT_LENGTH ? holidayText : '+',
  });
};

export function buildAdvancedScheduleForm({
  args,
}: ActionInteraction<ActionArgs<typeof dailyActions.more.opener>>): Form {
  const { scheduleId, closeAfterMinutes, difficulty, pausedUntil, holidayRanges: holidayText } = args;
  const generatedPercent = String(args.generatedPercent);
  const percentOptions = [...new Set(['0', '10', '25', '50', '100', generatedPercent])].sort(
    (a, b) => Number(a) - Number(b),
  );
  return {
    action: dailyActions.more.id({ scheduleId, holidays: holidayText === '+' ? 'keep' : undefined }),
    title: 'More daily options',
    submit: 'Save',
    fields: [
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
        maxLength: 20,
        value: pausedUntil,
      },
    ],
  };
}

/** Reads either of the two schedule forms. The submitted fields tell them apart. */
export function parseScheduleForm({
  fields,
  args,
}: ActionInteraction<ActionArgs<typeof dailyActions.more>>): DailySetupCommandInput {
  const readField = (name: string) => [fields[name] ?? []].flat().join(' ').trim();
  if (fields.at !== undefined)
    return {
      at: readField('at'),
      timezone: readField('timezone'),
      days: readField('days'),
      topic: readField('topic'),
      level: readField('level'),
    };
  return {
    ...((args.holidays !== 'keep' || readField('off') !== '') && { off: readField('off') }),
    close: readField('close'),
    rising: readField('order') === 'rising',
    runs: Number(readField('runs')),
    until: readField('until'),
  };
}
