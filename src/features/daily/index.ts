/**
 * Scheduled posts: a channel's question or puzzle of the day (`/daily`), personal daily questions and reminders. A member
 * plays a post by answering it, and may then write an answer to its follow-up for the post's discussion. The files named
 * `team-question*` add the questions that an organizer writes, whose posts and discussions earn nothing.
 *
 * Reading order, and where an addition goes:
 * 1. `rules/` has the records (`schedule.ts`, `post.ts`) and the pure rules. Those about the days and times of posts are in
 *    `timing.ts`, and those about who gets a reminder are in `reminder.ts`. `preferences.ts` has what is kept per learner.
 * 2. `store/` has `tables.ts`, and a file of queries for each subject. `turnout.ts` counts players across a workspace's posts.
 *    The table of schedules is in `season/store/schedule-tables.ts`, because every read of a season joins it.
 * 3. `views/` reads and words. `pick.ts` chooses a post's content, `post.ts` shows it, and `verdict.ts` shows a member's result.
 *    `announcements.ts` has what comes before a post, and `notices.ts` says why posts have stopped. `setup/` is for organizers.
 * 4. `flows/` writes and sends. `post.ts` sends a post, `play.ts` and `grading.ts` take and credit an answer, and `update.ts`
 *    edits and closes the post. `closing.ts` ends a unit or a season, and `season-plan.ts` saves a season's date and units.
 *    `scheduler/` asks the database once a minute what is due, so a restart loses nothing. A new
 *    scheduled message is an outbox `MessageKind` in this folder, listed in `scheduler/dispatcher.ts`, with its words in a view.
 * 5. `commands/` handles the buttons that `actions.ts` declares: a post's in `answers.ts`, an organizer's in `setup.ts` and
 *    `season.ts`, and a reminder's in `index.ts`, which defines `/daily`. `endpoints.ts` serves the web app's Today.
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
  UnitCostSource,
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
export { buildTeamQuestionList } from './views/team-questions/manage.ts';
export { buildTurnoutReply, TURNOUT_BUTTON } from './views/turnout.ts';
export { findSectionLink } from './views/verdict.ts';
