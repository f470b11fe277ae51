/** Saves a learner's goal, with the reminder and the time zone that `/plan` asks for. */

import { requireDefined } from '@quorum/util';
import { type ActionInteraction, getFormFieldValue } from '../../../bot/command.ts';
import { parseInterviewDate } from '../../../bot/interview-date.ts';
import { getLearnerStudyDate, getLearnerTimezone, getStudyDayStart } from '../../../bot/learner-days.ts';
import { setLearnerTimezone } from '../../../bot/timezone-prompt.ts';
import type { MessageBlock } from '../../../chat/index.ts';
import type { Learner, LearnerRepository, TransactionalStore } from '../../../infra/db/index.ts';
import { requireUnderstood } from '../../../lib/time/read/reading.ts';
import { readTimeOfDay } from '../../../lib/time/read/time-of-day.ts';
import { readTimeZone } from '../../../lib/time/read/time-zone.ts';
import { beginSavingPersonalSchedule, movePersonalScheduleToZone } from '../../daily/index.ts';
import { getTargetLevel, interviewPreferences } from '../../interview/index.ts';
import { streakPreferences } from '../../leaderboard/index.ts';
import { type CardRepository, practicePreferences, type StudyGoal } from '../../practice/index.ts';
import {
  DEFAULT_GOAL,
  findActiveGoal,
  isInLastWeek,
  parseHoursPerWeek,
  parseTargetLevel,
} from '../rules/goal.ts';
import { planPreferences } from '../rules/preferences.ts';
import type { PlanContext } from '../services.ts';
import { buildReminderNotes } from '../views/goal-form.ts';
import { buildTodayBlocks } from '../views/plan.ts';
import { updateStudyPlan } from './plan.ts';

/**
 * Starts or changes the plan, or ends it if the date is `null`. A plan that is under way keeps its start date, so
 * the work done so far still counts.
 */
export async function saveStudyGoal(
  learner: Learner,
  { interviewDate, ...changes }: { readonly interviewDate: string | null } & Partial<StudyGoal>,
  store: TransactionalStore & { readonly learners: LearnerRepository; readonly cards: CardRepository },
  now: number,
): Promise<void> {
  const today = getLearnerStudyDate(learner, now);
  const active = findActiveGoal(learner, now);
  const { goal } = practicePreferences.of(learner);
  const level = getTargetLevel(learner);
  const startedOn = active?.startedOn ?? today;
  await store.transaction(async () => {
    await store.learners.updatePreferences(
      learner.id,
      practicePreferences.change({
        goal:
          interviewDate === null
            ? null
            : { ...DEFAULT_GOAL, level, ...goal, ...changes, startedOn, changedOn: today },
      }),
      interviewPreferences.change({
        // The level that they chose outlasts the plan.
        ...(interviewDate === null && goal && { interviewLevel: level }),
        // A new plan, or a date more than a week away, has another last week.
        ...(!(active && interviewDate && isInLastWeek(today, interviewDate)) && { repeats: null }),
      }),
      planPreferences.change({ dayPlan: null }),
      streakPreferences.change({
        planRestDays: streakPreferences.of(learner).planRestDays?.filter((day) => day <= today) ?? null,
      }),
    );
    await store.learners.setStudyPlan(learner.id, { interviewDate });
    if (interviewDate !== null)
      await store.cards.capDueDates(learner.id, getStudyDayStart(getLearnerTimezone(learner), interviewDate));
  });
}

/**
 * Saves the submitted goal, and then shows today's tasks.
 * @throws UserError if a field is invalid, in which case nothing is saved.
 */
export async function saveGoalForm(
  interaction: ActionInteraction,
  context: PlanContext,
): Promise<MessageBlock[]> {
  const { store } = context;
  const now = context.now();
  const readField = (name: string) => getFormFieldValue(interaction, name).trim();
  const interviewDate = parseInterviewDate(readField('interview'), context.learner, now);
  const level = parseTargetLevel(readField('level'));
  const hoursPerWeek = parseHoursPerWeek(readField('hours'));
  const minuteOfDay =
    readField('remind') === '' ? undefined : requireUnderstood(readTimeOfDay(readField('remind')));

  const saveReminder =
    minuteOfDay === undefined
      ? undefined
      : await beginSavingPersonalSchedule('reminder', { minuteOfDay }, context, context);
  const reminder = await store.transaction(async () => {
    await saveStudyGoal(context.learner, { interviewDate, level, hoursPerWeek }, store, now);
    return saveReminder?.();
  });
  const learner = (await store.learners.get(context.learner.id)) ?? context.learner;
  const notes = reminder === undefined ? [] : buildReminderNotes(reminder, { ...context, learner });
  const plan = requireDefined(await updateStudyPlan({ ...context, learner }), 'the plan that was just saved');
  return [...notes, ...buildTodayBlocks(plan, learner, now)];
}

/** Sets the learner's time zone, moves their reminder into it, and returns the context with the updated learner. */
export async function changeTimezone(choice: string, context: PlanContext): Promise<PlanContext> {
  const timezone = requireUnderstood(readTimeZone(choice));
  const updated = { ...context, learner: { ...context.learner, timezone } };
  await context.store.transaction(async () => {
    await setLearnerTimezone(context.learner, timezone, context.store);
    for (const kind of ['reminder', 'personal'] as const)
      await movePersonalScheduleToZone(kind, timezone, updated);
  });
  return updated;
}
