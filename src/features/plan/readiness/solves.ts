import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import { listJudgedTitles } from '../../../content/problems/judged-targets.ts';
import { findPuzzle } from '../../../content/puzzles.ts';
import type { PlanSources } from '../services.ts';

/**
 * Counts everything that a learner has solved, whether or not it counts toward readiness.
 * @returns A phrase such as "5 tutorials and 1 puzzle", or an empty string.
 */
export async function summarizeSolves(learnerId: number, { store }: PlanSources): Promise<string> {
  const [titles, progress, ownSolved, plays] = await Promise.all([
    listJudgedTitles(),
    store.designSubmissions.listProgress(learnerId),
    store.ownProblems.listSolved(learnerId),
    store.puzzlePlays.list(learnerId),
  ]);
  const solved = progress.flatMap(({ problem, followUp, solvedAt }) => {
    const listed = titles.find(({ id }) => id === problem);
    return listed && solvedAt !== undefined ? { ...listed, followUp } : [];
  });
  const solvesByNoun = {
    tutorial: solved.filter(({ isTutorial }) => isTutorial),
    problem: solved.filter(({ isTutorial, followUp }) => !isTutorial && followUp === 0),
    'follow-up': solved.filter(({ isTutorial, followUp }) => !isTutorial && followUp > 0),
    // As with points, a puzzle takes an attack, because its other two parts can be guessed.
    puzzle: plays.filter(({ puzzle, score }) => findPuzzle(puzzle) && score && score.movesOverPar !== null),
    'custom problem': ownSolved,
  };
  return joinWithAnd(
    Object.entries(solvesByNoun).flatMap(([noun, { length }]) =>
      length > 0 ? formatCountWithNoun(length, noun) : [],
    ),
  );
}
