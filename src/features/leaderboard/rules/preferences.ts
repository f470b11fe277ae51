/** The days on which a learner can rest without breaking their streak. */

import { union } from 'es-toolkit';
import type { StudyDaysOffSchedule } from '../../../bot/learner-days.ts';
import { definePreferences } from '../../../infra/db/preferences.ts';

export const streakPreferences = definePreferences<{
  /**
   * Rest schedules, oldest first. Each applies until the next begins, so a change neither repairs nor breaks
   * a past streak.
   */
  readonly daysOffSchedules?: readonly StudyDaysOffSchedule[];
  /** The local dates on which the study plan has no tasks. */
  readonly planRestDays?: readonly string[];
}>(({ planRestDays: own }, { planRestDays: other }) =>
  own && other ? { planRestDays: union(own, other) } : {},
);
