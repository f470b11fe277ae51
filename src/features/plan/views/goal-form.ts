/** The form that creates or changes a plan. */

import { formatCountWithNoun } from '@quorum/util';
import { crossFeatureActions } from '../../../bot/links.ts';
import { buttons, type Form, type MessageBlock, text } from '../../../chat/index.ts';
import { INTERVIEW_LEVELS } from '../../../content/problems/index.ts';
import { type DailySchedule, describeReminder } from '../../daily/index.ts';
import { LEVEL_NAMES } from '../../interview/index.ts';
import { planActions } from '../actions.ts';
import { DEFAULT_GOAL, HOURS_PER_WEEK } from '../rules/goal.ts';
import type { PlanViewContext } from '../services.ts';

interface GoalFormValues {
  readonly interviewDate?: string | undefined;
  readonly level?: number;
  readonly hoursPerWeek?: number;
}

export const buildGoalForm = ({
  interviewDate,
  level = DEFAULT_GOAL.level,
  hoursPerWeek = DEFAULT_GOAL.hoursPerWeek,
}: GoalFormValues): Form => ({
  action: planActions.save.id(),
  title: 'Your study plan',
  submit: 'Save',
  fields: [
    {
      kind: 'line',
      name: 'interview',
      label: 'Interview date',
      hint: 'Such as “March 14” or “in 4 weeks.” If you have no date yet, enter how long you want to study.',
      required: true,
      maxLength: 40,
      ...(interviewDate && { value: interviewDate }),
    },
    {
      kind: 'one',
      name: 'level',
      label: 'Target level',
      required: true,
      options: INTERVIEW_LEVELS.map((one) => ({ value: String(one), label: LEVEL_NAMES[one] })),
      value: [String(level)],
    },
    {
      kind: 'line',
      name: 'hours',
      label: 'Hours per week',
      hint: `From ${HOURS_PER_WEEK.min} to ${HOURS_PER_WEEK.max}`,
      required: true,
      maxLength: 20,
      value: String(hoursPerWeek),
    },
    {
      kind: 'line',
      name: 'remind',
      label: 'Daily reminder',
      hint: 'A time such as 08:30 to be sent the day’s tasks. Leave it blank for no change.',
      required: false,
      maxLength: 40,
    },
  ],
});

/** A form opens before the learner's time zone can be looked up, so it is prefilled with a period and not a date. */
export const formatPeriod = (days: number): string =>
  `in ${days > 0 && days % 7 === 0 ? formatCountWithNoun(days / 7, 'week') : formatCountWithNoun(days, 'day')}`;

/** Confirms the reminder, or says why it could not be set. */
export function buildReminderNotes(
  reminder: DailySchedule | string,
  { learner, now }: PlanViewContext,
): MessageBlock[] {
  if (typeof reminder === 'string') return [text(`**I couldn’t set your reminder.** ${reminder}`)];
  return [
    text(describeReminder(reminder, learner, now())),
    buttons({ action: crossFeatureActions.settings.pace.id(), label: 'Choose rest days' }),
  ];
}
