/** Sets the bugs that a learner spots in puzzles beside those that the judge finds in their own designs. */

import { CAUSE_KINDS, findBug, getBug } from '@quorum/judge/bugs';
import { formatCountWithNoun } from '@quorum/util';
import { compact, orderBy, uniq } from 'es-toolkit/array';
import { getProblemCatalog } from '../../content/problems/index.ts';
import { findPuzzle } from '../../content/puzzles.ts';
import type { WeakSpots } from './api.ts';
import type { StudyHistory } from './history.ts';

/**
 * Lists the kinds of bug that the learner has missed or written, weakest first. They spot one when their first attempt at
 * a puzzle makes the right call and breaks the design, and write one when the judge rejects their design for it.
 */
export function describeWeakBugs({ puzzlePlays, unacceptedDesigns }: StudyHistory): WeakSpots['bugs'] {
  // An unfinished puzzle is left out, because its kind would give the answer away.
  const attempts = puzzlePlays.flatMap(({ puzzle, score }) => {
    const kind = score && findPuzzle(puzzle)?.kind;
    return kind ? { kind, isSpotted: score.isCalled && score.movesOverPar !== null } : [];
  });
  // The catalog has no tutorials, in which a rejection is part of the lesson.
  const rejections = unacceptedDesigns.filter(({ problem }) => getProblemCatalog().find(problem));
  const rows = CAUSE_KINDS.map(getBug).map(({ id, name, lesson, section }) => {
    const played = attempts.filter(({ kind }) => kind.id === id);
    const missedCount = played.filter(({ isSpotted }) => !isSpotted).length;
    const writtenCount = uniq(
      rejections.filter(({ verdict }) => findBug(verdict)?.id === id).map(({ problem }) => problem),
    ).length;
    const detail = compact([
      missedCount > 0 &&
        `You missed it in ${missedCount} of ${formatCountWithNoun(played.length, 'puzzle')}.`,
      writtenCount > 0 && `You wrote it in ${formatCountWithNoun(writtenCount, 'problem')}.`,
    ]).join(' ');
    return { count: missedCount + writtenCount, bug: { name, detail, path: `/learn/${lesson}#${section}` } };
  });
  return orderBy(rows, ['count'], ['desc']).flatMap(({ count, bug }) => (count > 0 ? bug : []));
}
