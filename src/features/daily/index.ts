/**
 * Scheduled posts: a channel's question or puzzle of the day (`/daily`), personal daily questions and reminders.
 *
 * Reading order:
 * 1. `rules/`: `schedule.ts` and `post.ts` have the records, `timing.ts` decides when a post is due, and `settings.ts`
 *   validates a schedule's settings.
 * 2. `store/`: `tables.ts` defines posts and answers, and the other files query them. This feature owns and writes the
 *   schedules too, but `season/store/schedule-tables.ts` defines their table, because every read of a season joins it.
 * 3. `views/`: `pick.ts` chooses a post's content, `post.ts` shows it, and `verdict.ts` shows a member's result.
 *   `announcements.ts`, `notices.ts` and `reminder.ts` word the other scheduled messages. `setup/` is for organizers, and
 *   `discussion/` is for the answers that members write to a follow-up.
 * 4. `flows/`: `scheduler/` asks the database once a minute what is due, so a restart loses nothing, and its
 *   `dispatcher.ts` lists every kind of message. `post.ts` sends a post, `play.ts` takes an answer, `grading.ts` credits
 *   it, and `update.ts` edits the post and closes it.
 * 5. `commands/`: `index.ts` defines `/daily`, and collects the handlers of the buttons that `actions.ts` declares.
 *   `endpoints.ts` serves the web app's Today.
 */

export { dailyActions, SET_UP_BUTTON } from './actions.ts';
export { refreshThreadAnswers } from './flows/discussion/thread.ts';
export {
  beginSavingPersonalSchedule,
  followGroupTimezone,
  movePersonalScheduleToZone,
  stopPersonalSchedule,
} from './flows/personal.ts';
export { createReminderTracker } from './flows/reminder.ts';
export { createDailyScheduler, type DailyScheduler } from './flows/scheduler/scheduler.ts';
export { refreshPostAndListSchedules } from './flows/update.ts';
export type { DailySchedule, PersonalScheduleKind } from './rules/schedule.ts';
export type {
  DailyServices,
  ReminderPlanSource,
  UnitQuestionSource,
} from './services.ts';
export type { DailyAnswerRepository } from './store/daily-answers.ts';
export type { DailyPostRepository } from './store/daily-posts.ts';
export type { DiscussionRepository } from './store/discussions.ts';
export type { ScheduleRepository } from './store/schedules.ts';
export { buildTodaysPostBlocks } from './views/post.ts';
export { describeReminder } from './views/reminder.ts';
export { buildSetupForm } from './views/setup/forms.ts';
export { buildResumeButton } from './views/setup/schedule.ts';
export { buildTurnoutReply, TURNOUT_BUTTON } from './views/turnout.ts';
export { findSectionLink } from './views/verdict.ts';
