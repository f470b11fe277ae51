/**
 * Design review puzzles: the player calls a design's bug, breaks the design one move at a time, and fixes it. The rules
 * are in `packages/judge/src/puzzle`. `/design` includes the command as `review`, and owns its buttons.
 *
 * Reading order:
 * 1. `actions.ts` declares the buttons. `jobs.ts` declares the work that leaves the main thread, and `worker.ts` runs the game.
 * 2. `store/plays.ts` has each learner's progress in each puzzle.
 * 3. `views/message.ts` is the one message in which a puzzle is played. `list.ts` lists the puzzles, including the protocol
 *    puzzles of `exercises`, and chooses the next.
 * 4. `flows/plays.ts` resumes a puzzle and saves each action, and `scoring.ts` credits an attempt.
 * 5. `commands/review.ts` has the subcommand and its buttons, and `endpoints.ts` serves `api.ts`.
 */

export { puzzleActions } from './actions.ts';
export { puzzleEndpoints } from './commands/endpoints.ts';
export { puzzleActionHandlers, reviewSubcommand } from './commands/review.ts';
export { resumePuzzle, resumePuzzleInChat } from './flows/plays.ts';
export { enterDailyPost, PUZZLE_DIFFICULTIES } from './flows/scoring.ts';
export { shortestAttackJob } from './jobs.ts';
export type { PuzzleServices } from './services.ts';
export type { PuzzlePlayRepository } from './store/plays.ts';
export { buildNotationSection, buildRunDetails, presentAttack, presentBrokenRun } from './views/attack.ts';
export { layOutTurn, placeLines, type Section } from './views/layout.ts';
export { completePuzzle } from './views/list.ts';
export { buildPuzzleMessage } from './views/message.ts';
