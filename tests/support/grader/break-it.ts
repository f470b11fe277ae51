/** Replays answers to protocol puzzles. */
import { findViolationCausedByMutant } from '@quorum/sim/exploration';
import {
  applyBreakItMove,
  listAvailableFaultMoves,
  startBreakItGame,
} from '../../../src/features/exercises/rules/break-game.ts';
import type { BreakItTask } from '../../../src/grader/break-tasks.ts';

/**
 * Plays an answer such as `pause.c1@67015 resume.c1@237909` by the rules of the game. Returns when the bug
 * shows, in µs, or undefined if it doesn't. With `nearest`, each move is made at the closest event instead, as
 * someone who copies the answer from another variant would do.
 */
export function replayBreakItAnswer(
  task: BreakItTask,
  answer: string,
  timing: 'exact' | 'nearest' = 'exact',
): number | undefined {
  let game = startBreakItGame(task);
  for (const [id, time] of answer.split(' ').map((move) => move.split('@'))) {
    const getDistance = (atUs: number) => Math.abs(atUs - Number(time));
    const [nearestUs = 0] = game.moments
      .map(({ atUs }) => atUs)
      .sort((a, b) => getDistance(a) - getDistance(b));
    const move = listAvailableFaultMoves(game, timing === 'exact' ? Number(time) : nearestUs).find(
      (one) => one.id === id,
    );
    if (!move) return undefined;
    game = applyBreakItMove(game, move);
  }
  return findViolationCausedByMutant(task, game.run)?.at;
}
