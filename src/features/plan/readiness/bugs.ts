/** Sets the bugs that a learner spots in puzzles beside those that the judge finds in their own designs. */

import { CAUSE_KINDS, findBug, getBug } from '@quorum/judge/bugs';
import { orderBy, uniq } from 'es-toolkit/array';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { findPuzzle } from '../../../content/puzzles.ts';
import type { BugProfile } from '../../practice/index.ts';
import type { PlanSources } from '../services.ts';

const MAX_SUBMISSIONS = 100;

export async function profileBugs(learnerId: number, sources: PlanSources): Promise<BugProfile> {
  const [plays, submissions] = await Promise.all([
    sources.store.puzzlePlays.list(learnerId),
    sources.store.designSubmissions.listUnaccepted(learnerId, 0, MAX_SUBMISSIONS),
  ]);
  // An unfinished puzzle is left out, because its kind would give the answer away.
  const attempts = plays.flatMap(({ puzzle, score }) => {
    const kind = score && findPuzzle(puzzle)?.kind;
    return kind ? { kind, isSpotted: score.isCalled && score.movesOverPar !== null } : [];
  });
  // The catalog has no tutorials, in which a rejection is part of the lesson.
  const rejections = submissions.filter(({ problem }) => getProblemCatalog().find(problem));
  const rows = CAUSE_KINDS.map(getBug)
    .map(({ id, name, lesson, section }) => {
      const played = attempts.filter(({ kind }) => kind.id === id);
      return {
        name,
        lessonId: lesson,
        pageId: section,
        playedCount: played.length,
        spottedCount: played.filter(({ isSpotted }) => isSpotted).length,
        writtenCount: uniq(
          rejections.filter(({ verdict }) => findBug(verdict)?.id === id).map(({ problem }) => problem),
        ).length,
      };
    })
    .filter(({ playedCount, writtenCount }) => playedCount + writtenCount > 0);
  return {
    rows: orderBy(rows, [(row) => row.writtenCount + row.playedCount - row.spottedCount], ['desc']),
    basis:
      'You spot a bug when your first attempt at a puzzle makes the right call and breaks the design. You write one when the judge rejects your design for it.',
  };
}
