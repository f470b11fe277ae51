/** Sets the bugs that a learner spots in puzzles beside those that the judge finds in their own designs. */

import { DESIGN_MISTAKES } from '@quorum/judge/verdict';
import { orderBy, partition, uniq } from 'es-toolkit/array';
import { getProblemCatalog } from '../../../content/problems/index.ts';
import { findPuzzle } from '../../../content/puzzles.ts';
import { getCurriculum } from '../../course/index.ts';
import { MISTAKE_NAMES } from '../../design/index.ts';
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
  const rows = DESIGN_MISTAKES.map((mistake) => {
    const played = attempts.filter(({ kind }) => kind.mistake === mistake);
    const [spotted, missed] = partition(played, ({ isSpotted }) => isSpotted);
    return {
      name: MISTAKE_NAMES[mistake],
      lessonId: getCurriculum(sources).lessons.find(({ explains }) => explains.includes(mistake))?.id,
      playedCount: played.length,
      spottedCount: spotted.length,
      missedKinds: uniq(missed.map(({ kind }) => kind.name)),
      writtenCount: uniq(
        rejections.filter(({ verdict }) => verdict.mistake === mistake).map(({ problem }) => problem),
      ).length,
    };
  }).filter(({ playedCount, writtenCount }) => playedCount + writtenCount > 0);
  return {
    rows: orderBy(rows, [(row) => row.writtenCount + row.playedCount - row.spottedCount], ['desc']),
    basis:
      'You spot a bug when your first attempt at a puzzle makes the right call and breaks the design. You write one when the judge rejects your design for it.',
  };
}
