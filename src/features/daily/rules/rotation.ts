/** Decides whose turn it is among questions or puzzles. */

import { createRandomStream } from '@quorum/sim';
import { sortBy } from 'es-toolkit';
import type { QuestionUsage } from './schedule.ts';

export interface QuestionCandidate {
  readonly id: string;
  readonly level: number;
}

/**
 * Sorts candidates so that no question repeats until every other one has been used as often. Ties go to the
 * level nearest the target, then to the least recently used, then at random.
 *
 * @param getWeight Makes a candidate likelier to win the random draw. Those without a weight come last in it.
 */
export function rankQuestionsLeastUsedFirst<C extends QuestionCandidate>(
  candidates: readonly C[],
  uses: readonly QuestionUsage[],
  targetLevel: number | undefined,
  seed: string,
  getWeight?: (candidate: C) => number | undefined,
): readonly C[] {
  const usageById = new Map(uses.map((usage) => [usage.question, usage]));
  const random = createRandomStream(0, seed);
  const entries = candidates.map((candidate) => {
    const { count = 0, lastUsedOn = '' } = usageById.get(candidate.id) ?? {};
    const levelDistance = targetLevel === undefined ? 0 : Math.abs(candidate.level - targetLevel);
    const weight = getWeight?.(candidate);
    return { candidate, count, levelDistance, lastUsedOn, draw: weight ? -weight * random() : random() };
  });
  return sortBy(entries, ['count', 'levelDistance', 'lastUsedOn', 'draw']).map(({ candidate }) => candidate);
}
