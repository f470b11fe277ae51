import { getElementOrThrow } from '@quorum/util';
import { listExerciseIds, loadExercise } from '../src/grader/library.ts';
import { compareWithPublishedSolutions } from '../src/grader/published.ts';
import {
  type ScoredSolution,
  scoreDisguisedSolutions,
  scoreIndependentSolutions,
} from '../tests/support/grader/copies.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';

/** The solutions in `right/` were written to differ from the reference, so they are independent of it. */
async function scoreAlternativesAgainstReference(): Promise<ScoredSolution[]> {
  const exercises = await Promise.all(listExerciseIds().map(loadExercise));
  return exercises.flatMap((exercise) =>
    Object.entries(exercise.alternativeSolutions).flatMap(([label, source]) =>
      compareWithPublishedSolutions(exercise, { source })
        .filter(({ name }) => name === 'reference')
        .map((match) => ({ ...match, label, isFlagged: match.similarity >= match.threshold })),
    ),
  );
}

function summarizeScores(
  name: string,
  scores: readonly ScoredSolution[],
  shouldFlag: boolean,
): BenchmarkResult[] {
  const similarities = scores.map(({ similarity }) => 100 * similarity).sort((a, b) => a - b);
  const flaggedCount = scores.filter(({ isFlagged }) => isFlagged).length;
  const target = shouldFlag ? scores.length : 0;
  return [
    {
      name: `${name}, flagged`,
      value: flaggedCount,
      unit: `of ${scores.length}`,
      target: `${target}`,
      ok: flaggedCount === target,
    },
    ...Object.entries({
      minimum: 0,
      '10th percentile': 0.1,
      median: 0.5,
      '90th percentile': 0.9,
      maximum: 1,
    }).map(([statistic, fraction]) => ({
      name: `${name}, ${statistic} similarity`,
      value: getElementOrThrow(similarities, Math.round(fraction * (scores.length - 1))),
      unit: '%',
    })),
  ];
}

export const benchmarkCopyDetection = async (): Promise<BenchmarkResult[]> => [
  ...summarizeScores('disguised copies', await scoreDisguisedSolutions(), true),
  ...summarizeScores('independent solutions', await scoreIndependentSolutions(), false),
  ...summarizeScores('right/ against the reference', await scoreAlternativesAgainstReference(), false),
];
