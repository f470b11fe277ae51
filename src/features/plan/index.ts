/**
 * The unit's card (`/season`), progress and Weak spots (`/progress`), and the study plan (`/plan`). Only the goal, the
 * skipped tasks, today's list, the rest days and the last week's choices are stored, all as preferences, so there is no
 * `store/`. The rest is derived on every request from what other features recorded, so work counts wherever it was done.
 *
 * Reading order:
 * 1. `rules/` computes everything from a `history.ts`. `tasks/` says how far each task has come, `marks.ts` gives a unit
 *    its five marks, and `list.ts` puts the syllabus's tasks in order. `cut.ts` keeps those that fit the `goal.ts`,
 *    `schedule.ts` deals them to the days, `plan.ts` ties these together, and `next-task.ts` decides where Continue leads.
 * 2. `views/` reads and words. `history.ts` and `state.ts` query the other features' repositories. `plan.ts`, `card.ts`,
 *    `progress.ts` and `weak-spot-pages.ts` are the chat messages, and `web-app.ts` fills the types in `api.ts`.
 * 3. `flows/` writes. `plan.ts` saves the day's plan before a view shows it, and `goal.ts` and `skip.ts` change it.
 *    This feature schedules no messages: `daily` sends the reminder, and gets its tasks from `advisor.ts`.
 * 4. `commands/` has the three commands, with their endpoints and the handlers of the buttons in `actions.ts`.
 */

export { createStudyPlanAdvisor } from './flows/advisor.ts';
export { saveStudyGoal } from './flows/goal.ts';
export { parseInterviewDate } from './rules/goal.ts';
export type { PlanServices } from './services.ts';
