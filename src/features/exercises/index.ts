/**
 * Coding exercises (`/exercise`): a learner's code runs as the nodes of a simulation and is graded under faults.
 *
 * Reading order:
 * 1. `src/grader/index.ts` introduces the grader and has its own reading order.
 * 2. `submissions.ts` grades a submission, and `scoring.ts` records the attempt and awards points.
 * 3. `break-game.ts` has the rules of protocol puzzles (`/exercise break`), in which the learner looks for faults that expose a bug.
 *    `break-view.ts` has their messages, which `/puzzle` shows too.
 * 4. `commands/` is the chat interface, and implements the web app's endpoints, which `api.ts` declares.
 * 5. `store/` holds attempts and the best `break` solutions.
 */

export { listProtocolPuzzles, renderProtocolPuzzle } from './break-view.ts';
export type { ExerciseServices } from './services.ts';
export type { BugHuntSolutionRepository } from './store/bug-hunt-solutions.ts';
export type { ExerciseAttemptRepository } from './store/exercise-attempts.ts';
