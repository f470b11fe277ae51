/** How much a learner wants to study. */

import { definePreferences } from '../../../infra/db/preferences.ts';

/** What the study plan is built from, together with `Learner.interviewDate`. */
export interface StudyGoal {
  /** The target level: 3 for SDE II, 4 for Senior and 5 for Principal. */
  readonly level: 3 | 4 | 5;
  readonly hoursPerWeek: number;
  /** The learner's local date on which the plan began. */
  readonly startedOn: string;
  /** The local date on which the learner last changed the goal, or skipped or brought back a task. */
  readonly changedOn?: string;
}

export const practicePreferences = definePreferences<{
  /** The maximum number of reviews per day. */
  readonly maxDailyReviews?: number;
  /** The id of the session after which the learner was offered a study plan. */
  readonly planOfferedSessionId?: number;
  /** The study plan sets it. It is declared here because it also sizes the day's reviews. */
  readonly goal?: StudyGoal;
}>();
