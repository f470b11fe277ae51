/** Lists everything that a learner has solved, whether or not it counts toward readiness, and chooses the next design. */
import { formatCountWithNoun, joinWithAnd } from '@quorum/util';
import type { InterviewLevel } from '../../../content/problems/index.ts';
import { listJudgedTitles } from '../../../content/problems/judged-targets.ts';
import { findPuzzle } from '../../../content/puzzles.ts';
import { formatTargetTitle, getWorkspacePath } from '../../design/index.ts';
import type { Solve, SolveHistory } from '../../practice/index.ts';
import type { PlanSources } from '../services.ts';
import { chooseNextDesign } from './interview-skills.ts';

const KINDS: readonly Solve['kind'][] = ['tutorial', 'problem', 'follow-up', 'puzzle', 'custom problem'];

export async function loadSolveHistory(
  learnerId: number,
  level: InterviewLevel,
  { store }: PlanSources,
): Promise<SolveHistory> {
  const [titles, progress, ownSolved, plays] = await Promise.all([
    listJudgedTitles(),
    store.designSubmissions.listProgress(learnerId),
    store.ownProblems.listSolved(learnerId),
    store.puzzlePlays.list(learnerId),
  ]);
  const designs = progress.flatMap(({ problem, followUp, status, solvedAt }): Solve | [] => {
    const listed = titles.find(({ id }) => id === problem);
    if (!listed || solvedAt === undefined) return [];
    return {
      kind: listed.isTutorial ? 'tutorial' : followUp > 0 ? 'follow-up' : 'problem',
      title: formatTargetTitle({ title: listed.title, followUp }),
      path: getWorkspacePath({ problem, followUp }),
      at: solvedAt,
      ...(status === 'solved-with-help' && { note: 'with help' }),
    };
  });
  const own = ownSolved.map(
    (one): Solve => ({
      kind: 'custom problem',
      title: formatTargetTitle(one),
      path: getWorkspacePath(one),
      at: one.solvedAt,
    }),
  );
  const puzzles = plays.flatMap(({ puzzle, score, finishedAt }): Solve | [] => {
    const title = findPuzzle(puzzle)?.title;
    // As with points, a puzzle takes an attack, because its other two parts can be guessed.
    if (!title || !score || finishedAt === null || score.movesOverPar === null) return [];
    const partCount = 1 + Number(score.isCalled) + Number(score.isFixed);
    return {
      kind: 'puzzle',
      title,
      path: `/puzzles/${puzzle}`,
      at: finishedAt,
      ...(partCount < 3 && { note: `${partCount} of 3 parts` }),
    };
  });

  // The tutorials teach the notation, which a learner who has solved a problem already knows.
  const tutorial = designs.some(({ kind }) => kind !== 'tutorial')
    ? undefined
    : titles.find(
        ({ id, isTutorial }) =>
          isTutorial && !progress.some(({ problem, solvedAt }) => problem === id && solvedAt !== undefined),
      );
  const next = tutorial ?? (await chooseNextDesign(level, progress));
  const solves = [...designs, ...own, ...puzzles].sort((a, b) => b.at - a.at);
  const counts = KINDS.flatMap((kind) => {
    const { length } = solves.filter((solve) => solve.kind === kind);
    return length > 0 ? formatCountWithNoun(length, kind) : [];
  });
  return {
    solves,
    summary: joinWithAnd(counts),
    nextDesign: next && { id: next.id, title: next.title, isTutorial: next === tutorial },
  };
}
