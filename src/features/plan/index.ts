/**
 * The unit's card (`/season`), progress and Weak spots (`/progress`), and the study plan (`/plan`). All of it is derived on
 * every request from what other features recorded, so work counts wherever it was done. The learner's few choices are
 * preferences, so there is no `store/`: a new query goes into the store of the feature that owns the records.
 *
 * Reading order, and where an addition goes:
 * 1. `rules/` computes everything from a `StudyHistory` (`history.ts`). `tasks/` says how far each task has come, `marks.ts`
 *    gives a unit its five marks, and `list.ts` puts the syllabus's tasks in order. `cut.ts` keeps those that fit the goal,
 *    `triage.ts` says which of them a missed day drops, `schedule.ts` deals them to the days, `plan.ts` ties these together,
 *    and `next-task.ts` decides where Continue leads.
 * 2. `views/` reads and words. `history.ts` reads the learner's past work from the repositories that `services.ts` lists, and
 *    `state.ts` applies the rules to it. `plan.ts`, `card.ts`, `progress.ts` and `weak-spot-pages.ts` are the chat messages.
 *    `weak-spots.ts` gathers Weak spots for chat and the browser, from `weak-problems.ts` and `weak-questions.ts`.
 * 3. `flows/` writes. `plan.ts` saves the day's plan before a view shows it, and `goal.ts` and `skip.ts` change it. `daily`
 *    sends the daily reminder, and gets its tasks from `advisor.ts`. Any other scheduled message would be an outbox
 *    `MessageKind` in this folder, which an `onTick` in `commands/plan/index.ts` delivers, as in `exam`.
 * 4. `commands/` has a folder for each command, with its endpoints and the handlers of the buttons that `actions.ts` declares.
 */

export { createStudyPlanAdvisor } from './flows/advisor.ts';
export { saveStudyGoal } from './flows/goal.ts';
export type { PlanServices } from './services.ts';
