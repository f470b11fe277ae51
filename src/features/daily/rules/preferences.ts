/** What this feature remembers about a learner's reminders. */

import { definePreferences } from '../../../infra/db/preferences.ts';

export const dailyPreferences = definePreferences<{
  /** The id of the daily post whose verdict offered the learner a reminder. */
  readonly reminderOfferedPostId?: number;
  /** The local dates of the daily reminders since the learner last did anything, oldest first. */
  readonly unansweredReminderDays?: readonly string[];
  /** Set from when the platform refuses a daily reminder until the learner has been told. */
  readonly hasUndeliveredReminder?: true;
}>();
