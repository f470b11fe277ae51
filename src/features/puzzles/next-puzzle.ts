import type { Puzzle, PuzzleLevel } from '@quorum/judge/puzzle-play';
import { listPuzzles } from '../../content/puzzles.ts';
import { findDuePuzzle } from '../practice/index.ts';
import type { PuzzleContext } from './services.ts';

/**
 * Chooses an unfinished puzzle, or else one whose kind of bug is due, or else the easiest unplayed one. It returns
 * undefined if all are finished.
 */
export async function chooseNextPuzzle(
  { store, learner, now }: PuzzleContext,
  level?: PuzzleLevel,
): Promise<Puzzle | undefined> {
  const plays = await store.puzzlePlays.list(learner.id);
  const puzzles = listPuzzles().filter((puzzle) => level === undefined || puzzle.level === level);
  const [unfinished] = plays.flatMap(({ puzzle, score }) =>
    score ? [] : puzzles.filter(({ id }) => id === puzzle),
  );
  return (
    unfinished ??
    (await findDuePuzzle(learner.id, now(), store, (puzzle) => puzzles.includes(puzzle))) ??
    puzzles.find(({ id }) => !plays.some(({ puzzle }) => puzzle === id))
  );
}
