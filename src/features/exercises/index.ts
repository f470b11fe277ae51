/**
 * Coding exercises (`/exercise`): a learner's code runs as the nodes of a simulation and is graded under faults, by
 * `src/grader`. In a protocol puzzle (`/exercise break`, which `/puzzle` lists too), they look for faults that expose a bug.
 *
 * Reading order, in which each `break-game.ts` is for protocol puzzles:
 * 1. `rules/attempts.ts` says what an attempt is.
 * 2. `store/` holds attempts and the best solutions to protocol puzzles.
 * 3. `views/exercise.ts` presents a task, `grade.ts` a result, and `workspace.ts` both for the web app.
 * 4. `flows/submissions.ts` grades a submission, and `scoring.ts` records the attempt and awards points.
 * 5. `commands/` is the chat interface, and implements the web app's endpoints, which `api.ts` declares.
 */

export type { ExerciseServices } from './services.ts';
export type { BugHuntSolutionRepository } from './store/bug-hunt-solutions.ts';
export type { ExerciseAttemptRepository } from './store/exercise-attempts.ts';
export { listProtocolPuzzles, renderProtocolPuzzle } from './views/break-game.ts';
