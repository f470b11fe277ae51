import { PuzzleGame } from '@quorum/judge/puzzle';
import type { Puzzle } from '@quorum/judge/puzzle-play';
import { memoize } from 'es-toolkit';

/** Returns the labels of the buttons for a right and a wrong call and for the right fix, and an attack at par. */
export const getPuzzleSolution = memoize((puzzle: Puzzle) => {
  const { answer, original } = puzzle;
  const calls = [`${answer.requirement + 1} can break`, 'The design is right'] as const;
  return {
    call: calls[original ? 1 : 0],
    wrongCall: calls[original ? 0 : 1],
    moves: new PuzzleGame(puzzle).getShortestAttack().moves,
    fix: `Fix ${answer.fix + 1}`,
  };
});
