/** The forms for the settings and for the study schedule. Only the fields that the user edits count as changes. */

import { mapValues, pickBy } from 'es-toolkit/object';
import { type ActionInteraction, getFormFieldValue } from '../../../bot/command.ts';
import { getLearnerTimezone } from '../../../bot/learner-days.ts';
import type { Form } from '../../../chat/index.ts';
import type { Learner } from '../../../infra/db/index.ts';
import { formatTimeOfDay, nameWeekdayDigits, WEEKDAY_NAMES } from '../../../lib/time/format.ts';
import type { DailySchedule } from '../../daily/index.ts';
import { DAILY_REVIEW_LIMITS } from '../../practice/index.ts';
import { type SettingsFormArgs, settingsActions } from '../actions.ts';
import type { LearnerSettingsInput } from '../rules/settings.ts';

/**
 * Returns the id of the button that opens the form, such as `settings:edit:<zone>:0830:0900:2027-03-14:67`.
 * The id carries the current settings because a form must open before anything can be looked up.
 */
export function buildEditSettingsActionId(
  learner: Learner,
  reminder: DailySchedule | undefined,
  personal: DailySchedule | undefined,
): string {
  const formatScheduleTime = (schedule: DailySchedule | undefined) =>
    schedule?.nextDueAt === undefined ? '' : formatTimeOfDay(schedule.minuteOfDay).replace(':', '');
  return settingsActions.edit.id({
    timezone: getLearnerTimezone(learner),
    reminderTime: formatScheduleTime(reminder),
    dailyTime: formatScheduleTime(personal),
    interviewDate: learner.interviewDate ?? '',
    easyDays: (learner.easyDays ?? []).join(''),
  });
}

export function buildSettingsForm(current: SettingsFormArgs): Form {
  const { timezone, remind, daily, interview, easy } = getInitialFormValues(current);
  return {
    action: settingsActions.save.id(current),
    title: 'Your settings',
    submit: 'Save',
    fields: [
      {
        kind: 'line',
        name: 'timezone',
        label: 'Time zone',
        hint: 'Your city, or a time zone such as Europe/Lisbon',
        value: timezone,
        required: true,
        maxLength: 60,
      },
      {
        kind: 'line',
        name: 'remind',
        label: 'Daily reminder time',
        hint: 'Enter a time such as 08:30, or “off”',
        value: remind,
        maxLength: 40,
      },
      {
        kind: 'line',
        name: 'daily',
        label: 'Personal daily question time',
        hint: 'Enter a time such as 09:00 or mon-fri 09:00, or “off”',
        value: daily,
        maxLength: 40,
      },
      {
        kind: 'line',
        name: 'interview',
        label: 'Interview date',
        hint: 'Enter a date such as 2027-03-14, or “off”',
        value: interview,
        maxLength: 40,
      },
      {
        kind: 'several',
        name: 'easy',
        label: 'Easy days (half as many reviews)',
        required: false,
        options: WEEKDAY_NAMES.map((label, i) => ({ value: String(i + 1), label })),
        value: easy === 'off' ? [] : easy.split(' '),
      },
    ],
  };
}

/**
 * Returns only the edited fields, so that an interview date in the past does not block an unrelated change.
 */
export function parseSettingsForm(interaction: ActionInteraction<SettingsFormArgs>): LearnerSettingsInput {
  const easy = [interaction.fields.easy ?? []].flat().filter((d) => /^[1-7]$/.test(d));
  const submitted = {
    timezone: getFormFieldValue(interaction, 'timezone').trim(),
    remind: getFormFieldValue(interaction, 'remind').trim() || 'off',
    daily: getFormFieldValue(interaction, 'daily').trim() || 'off',
    interview: getFormFieldValue(interaction, 'interview').trim() || 'off',
    easy: easy.join(' ') || 'off',
  };
  const before = getInitialFormValues(interaction.args);
  const edited = pickBy(submitted, (value, name) => value !== '' && value !== before[name]);
  return { ...edited, easy: edited.easy && nameWeekdayDigits(edited.easy) };
}

function getInitialFormValues(current: SettingsFormArgs) {
  const { timezone, reminderTime, dailyTime, interviewDate, easyDays } = current;
  const formatDigitsAsTime = (digits: string) =>
    digits === '' ? 'off' : `${digits.slice(0, 2)}:${digits.slice(2)}`;
  return {
    timezone,
    remind: formatDigitsAsTime(reminderTime),
    daily: formatDigitsAsTime(dailyTime),
    interview: interviewDate || 'off',
    easy: [...easyDays].join(' ') || 'off',
  };
}

export const ROUTINE_FIELDS = {
  ends: ['End of your study day', 'For example, 03:00, or “off” for midnight'],
  rest: ['Rest days (won’t break your streak)', 'For example, “sat sun”, or “off”'],
  holidays: ['Holidays (won’t break your streak)', 'For example, 2027-08-01..2027-08-14 or 12-25, or “off”'],
  limit: ['Daily review limit', `Enter 1 to ${DAILY_REVIEW_LIMITS.max}, or “default”`],
} as const;

export const STUDY_ROUTINE_FORM: Form = {
  action: settingsActions.paced.id(),
  title: 'Study schedule',
  about: 'Leave a field blank to keep its current value.',
  submit: 'Save',
  fields: Object.entries(ROUTINE_FIELDS).map(([name, [label, hint]]) => ({
    kind: 'line',
    name,
    label,
    hint,
    required: false,
    maxLength: 300,
  })),
};

export const parseStudyRoutineForm = (interaction: ActionInteraction): LearnerSettingsInput =>
  mapValues(ROUTINE_FIELDS, (_field, name) => getFormFieldValue(interaction, name).trim() || undefined);
