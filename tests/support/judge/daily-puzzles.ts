import { PuzzleGame } from '@quorum/judge/puzzle';
import type { Puzzle } from '@quorum/judge/puzzle-play';
import { escapeRegExp, memoize } from 'es-toolkit';
import type { VisibleMessage } from '../platforms/test-chat.ts';

/** Returns the labels of the buttons for a right and a wrong call and for the right fix, and those of an attack's moves at par. */
export const getPuzzleSolution = memoize((puzzle: Puzzle) => {
  const { answer, original } = puzzle;
  const calls = [`${answer.requirement + 1} can break`, 'The design is right'] as const;
  return {
    call: calls[original ? 1 : 0],
    wrongCall: calls[original ? 0 : 1],
    moves: new PuzzleGame(puzzle).getShortestAttack().labels,
    fix: `Fix ${answer.fix + 1}`,
  };
});

/** Returns the label of a move's button. A long one is shortened, and the message spells it out under a number. */
export function getMoveButton({ text, buttons }: VisibleMessage, move: string): string {
  const number = new RegExp(`(\\(\\d+\\)) ${escapeRegExp(move)}$`, 'm').exec(text.replaceAll('\\', ''))?.[1];
  return buttons.find((label) => number && label.startsWith(number)) ?? move;
}
