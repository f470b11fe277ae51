/**
 * The unit's card (`/season`), progress and Weak spots (`/progress`), and the study plan (`/plan`). Only the goal, the
 * skipped tasks, today's list, the rest days, the last week's choices and a booked solo interview are stored. The rest is
 * derived on every request from what other features recorded, so work counts wherever it was done.
 *
 * Reading order:
 * 1. `history.ts` reads the records. The `*-tasks.ts` files and `unit-questions.ts` say how far each task has come.
 * 2. `marks.ts` gives each unit its five marks, and `card.ts` shows them. `interview-unit.ts` places an interview.
 * 3. `list.ts` turns the syllabus's priorities into tasks, and `skip.ts` takes one off the list.
 * 4. `goal.ts` has the date, level and hours, which `calendar.ts` divides among the days. `cut.ts` keeps the tasks that
 *    fit, and `schedule.ts` deals them out, starting with those of `first-mock.ts`. `last-week.ts` adds the repeats.
 * 5. `plan.ts` ties these together. From its state, `next-task.ts` decides where Continue leads, and `progress.ts`
 *    computes the figure. `weak-spots.ts` gathers what the learner still misses.
 * 6. `views.ts` and the `*-view.ts` files present them in chat, and `overview.ts` to the web app, whose API is in `api.ts`.
 */

export { parseInterviewDate, saveStudyGoal } from './goal.ts';
export type { PlanServices } from './services.ts';
export { createStudyPlanAdvisor } from './views.ts';
