/**
 * The study plan (`/plan`): dated lessons, reviews, designs, exercises and mock interviews up to the learner's
 * interview. Only the goal, today's list and a booked solo interview are stored. The plan is recomputed on every request
 * from what the learner has really done, so it adapts to results and missed days, and a task counts wherever it was started.
 *
 * Reading order:
 * 1. `goal.ts` parses and stores the interview date, the target level and the hours per week.
 * 2. `priorities.ts` ranks the content. `tasks.ts`, `problem-tasks.ts` and `behavioral-tasks.ts` turn it into open and
 *    completed tasks, given the records that `history.ts` loads.
 * 3. `calendar.ts` divides the hours among the days, and `schedule.ts` assigns the tasks to them. Both are pure.
 * 4. `plan.ts` loads a learner's records and ties these together.
 * 5. `next-task.ts` chooses the one thing to do next, with or without a plan.
 * 6. `views.ts` presents the plan, and `commands/` has the setup form and the booking of mock interviews.
 * 7. `overview.ts` describes the plan for the web app, whose API is in `api.ts`.
 *
 * `readiness/` measures how far the learner has come toward the goal's level, for `/progress`.
 */

export { parseInterviewDate, saveStudyGoal } from './goal.ts';
export { createReadinessSource } from './readiness/index.ts';
export type { PlanServices } from './services.ts';
export { createStudyPlanAdvisor } from './views.ts';
