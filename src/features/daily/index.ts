/**
 * Scheduled posts: a channel's question or puzzle of the day (`/daily`), personal daily questions and reminders.
 *
 * Reading order:
 * 1. `scheduler.ts` asks the database once a minute what is due, so a restart loses nothing.
 * 2. `timing.ts` decides when a post is due, and `pick.ts` chooses its question.
 * 3. `post.ts` posts it, `grading.ts` credits each answer, and `update.ts` edits the post and closes it. `post-content.ts`
 *   builds it from `present.ts` for a question or `puzzle.ts` for a puzzle, and `announce.ts` sends what comes before it.
 *   `next-step.ts` chooses where a verdict leads, and `split.ts` tells how the group answered.
 * 4. `personal.ts` schedules private questions and reminders, and `reminder.ts` decides what a reminder says.
 *   `own-question.ts` asks a member who has no post to play. The web app's Today shows either, through `api.ts`.
 * 5. `leadership.ts` decides which process posts, `dispatcher.ts` in which order, and `pacing.ts` how fast.
 * 6. `suspension.ts` suspends the schedules of a server that has removed the bot, and `auto-pause.ts` pauses those that nobody plays.
 *   `blocked-channel.ts` stops one whose channel is gone.
 * 7. `setup/` has a schedule's forms and settings, `commands/` takes answers, and `store/` holds them. `turnout.ts` counts who takes part.
 * 8. `season/` posts the workspace's season: `next-post.ts` asks its calendar what is due, `present.ts` shows that,
 *   `move.ts` gives it to another channel, and `status.ts` tells organizers where it stands.
 * 9. `discussion/` has members' answers to a follow-up, and the thread that shows them once the post has closed.
 *   `withheld-answers.ts` keeps one private if its author couldn't write there.
 */

export { dailyActions, SET_UP_BUTTON } from './actions.ts';
export { buildResumeButton } from './auto-pause.ts';
export { refreshThreadAnswers } from './discussion/thread-answers.ts';
export { createReminderTracker } from './flows/reminder-status.ts';
export { followGroupTimezone } from './own-group.ts';
export {
  beginSavingPersonalSchedule,
  movePersonalScheduleToZone,
  type PersonalScheduleKind,
  stopPersonalSchedule,
} from './personal.ts';
export { buildTodaysPostBlocks } from './post-content.ts';
export { describeReminder } from './reminder.ts';
export { createDailyScheduler, type DailyScheduler } from './scheduler.ts';
export { findSectionLink } from './section.ts';
export type {
  DailyServices,
  DailyViewContext,
  DailyViewServices,
  ReminderPlanSource,
  UnitQuestionSource,
} from './services.ts';
export { buildScheduleListReply } from './setup/list.ts';
export { buildSetupForm } from './setup/start.ts';
export type { DailyAnswerRepository } from './store/daily-answers.ts';
export type { DailyPostRepository } from './store/daily-posts.ts';
export type { DiscussionRepository } from './store/discussions.ts';
export type { DailySchedule, ScheduleRepository } from './store/schedules.ts';
export { buildTurnoutReply, TURNOUT_BUTTON } from './turnout.ts';
