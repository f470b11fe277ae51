/**
 * Design review puzzles: the player calls a design's bug, breaks the design one move at a time, and fixes it. The rules
 * are in `packages/judge/src/puzzle`. `/design` includes the command as `review`, and owns its buttons.
 *
 * Reading order:
 * 1. `plays.ts` opens a puzzle and saves each action in `store/plays.ts`. `next-puzzle.ts` chooses what to play,
 *   and `scoring.ts` decides what an attempt earns.
 * 2. `jobs.ts` declares the work that leaves the main thread, and `worker.ts` runs the game.
 * 3. `chat/` has the subcommand, its buttons, its message and the list, which has the protocol puzzles too.
 * 4. `api.ts` describes the web app's views, which `endpoints.ts` serves.
 */

export { puzzleActions } from './actions.ts';
export { buildNotationSection, buildRunDetails, presentAttack, presentBrokenRun } from './chat/attack.ts';
export { layOutTurn, placeLines, type Section } from './chat/layout.ts';
export { buildPuzzleMessage } from './chat/message.ts';
export { completePuzzle, puzzleActionHandlers, resumePuzzleInChat, reviewSubcommand } from './chat/review.ts';
export { puzzleEndpoints } from './endpoints.ts';
export { shortestAttackJob } from './jobs.ts';
export { resumePuzzle } from './plays.ts';
export { enterDailyPost, PUZZLE_DIFFICULTIES } from './scoring.ts';
export type { PuzzleServices } from './services.ts';
export type { PuzzlePlayRepository } from './store/plays.ts';
