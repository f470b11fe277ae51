/**
 * The rules of `/exercise break`. A game is a task plus the moves made so far, and its whole state is encoded
 * in its button ids. It therefore survives a restart, and it has no run id through which `/simulate` would
 * reveal the bug. A task's run takes about a millisecond, so the game is replayed on every interaction.
 */

import { type SimulationRun, simulate } from '@quorum/sim';
import {
  type FaultOption,
  listPuzzleMoves,
  listSteppableRunMoments,
  type RunMoment,
  withInjectedFault,
} from '@quorum/sim/exploration';
import { getElementOrThrow } from '@quorum/util';
import { UserError } from '../../../bot/command.ts';
import type { BreakItTask } from '../../../grader/break-tasks.ts';

/** This is as many moves as fit into a button's action id. */
export const MAX_BREAK_IT_MOVES = 5;

export interface BreakItGame {
  readonly task: BreakItTask;
  /** The moves in chronological order. */
  readonly moves: readonly FaultOption[];
  /**
   * The moves as an argument of an action id. Each has its time and its index among the moves available then.
   */
  readonly encodedMoves: string;
  readonly run: SimulationRun;
  readonly moments: readonly RunMoment[];
  /** The game before the last move. */
  readonly beforeLastMove?: BreakItGame;
}

export function startBreakItGame(task: BreakItTask): BreakItGame {
  const run = simulate(task.scenario, task.runConfig);
  return { task, moves: [], encodedMoves: 'm', run, moments: listSteppableRunMoments(run) };
}

/** Returns the game without the moves after `atUs`, which a new move at that time discards. */
const rewindTo = (game: BreakItGame, atUs: number): BreakItGame =>
  game.beforeLastMove && getElementOrThrow(game.moves, -1).atUs > atUs
    ? rewindTo(game.beforeLastMove, atUs)
    : game;

/**
 * Returns the moves available at `atUs`. There are none between two moments of the run or once the move limit
 * is reached.
 */
export function listAvailableFaultMoves(game: BreakItGame, atUs: number): FaultOption[] {
  const { task, moves, run, moments } = rewindTo(game, atUs);
  const canMove = moves.length < MAX_BREAK_IT_MOVES && moments.some((moment) => moment.atUs === atUs);
  return canMove ? listPuzzleMoves(task, run, atUs) : [];
}

export function applyBreakItMove(game: BreakItGame, move: FaultOption): BreakItGame {
  const beforeLastMove = rewindTo(game, move.atUs);
  const optionIndex = listAvailableFaultMoves(beforeLastMove, move.atUs).findIndex(
    ({ id }) => id === move.id,
  );
  const run = simulate(game.task.scenario, withInjectedFault(beforeLastMove.run.runConfig, move));
  const encodedMoves = `${beforeLastMove.encodedMoves}-${move.atUs.toString(36)}.${optionIndex.toString(36)}`;
  return {
    task: game.task,
    moves: [...beforeLastMove.moves, move],
    encodedMoves,
    run,
    moments: listSteppableRunMoments(run),
    beforeLastMove,
  };
}

/**
 * Rebuilds a game from the moves in an action's arguments.
 *
 * @throws UserError if the moves were made in another variant, or the task's run has changed since.
 */
export function restoreBreakItGame(task: BreakItTask, encodedMoves: string): BreakItGame {
  let game = startBreakItGame(task);
  for (const encodedMove of encodedMoves.split('-').slice(1)) {
    const [atUs = -1, optionIndex = -1] = encodedMove.split('.').map((digits) => Number.parseInt(digits, 36));
    const move = listAvailableFaultMoves(game, atUs)[optionIndex];
    if (!move)
      throw new UserError(
        `These moves don’t apply to your version of this puzzle. Start over with \`/exercise break ${game.task.id}\`.`,
      );
    game = applyBreakItMove(game, move);
  }
  return game;
}
