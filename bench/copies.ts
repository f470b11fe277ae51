/** Measures copy detection on disguised published solutions and on independent ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getElementOrThrow } from '@quorum/util';
import { detectSubmissionLanguage, type SubmittedCode } from '../src/grader/language.ts';
import { listExerciseIds, loadExercise } from '../src/grader/library.ts';
import {
  compareWithPublishedSolutions,
  listPublishedSolutions,
  type PublishedSolutionMatch,
} from '../src/grader/published.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { JAVA_DISGUISES, TYPESCRIPT_DISGUISES } from './disguises.ts';
import type { BenchmarkResult } from './result.ts';

const INDEPENDENT_SOLUTIONS_DIRECTORY = join(projectRoot, 'tests/fixtures/independent-solutions');

interface ScoredSolution extends PublishedSolutionMatch {
  readonly label: string;
  readonly isFlagged: boolean;
}

async function scoreSolution(
  exerciseId: string,
  label: string,
  code: SubmittedCode,
): Promise<ScoredSolution> {
  const match = getElementOrThrow(compareWithPublishedSolutions(await loadExercise(exerciseId), code), 0);
  return { ...match, label, isFlagged: match.similarity >= match.threshold };
}

function scoreFile(exerciseId: string, path: string, label = path): Promise<ScoredSolution> {
  const source = readFileSync(path, 'utf8');
  return scoreSolution(exerciseId, label, { source, language: detectSubmissionLanguage(source, path) });
}

export const scoreIndependentSolutions = (): Promise<ScoredSolution[]> =>
  Promise.all(
    readdirSync(INDEPENDENT_SOLUTIONS_DIRECTORY)
      .filter((id) => id !== 'README.md')
      .flatMap((id) =>
        readdirSync(join(INDEPENDENT_SOLUTIONS_DIRECTORY, id)).map((name) =>
          scoreFile(id, join(INDEPENDENT_SOLUTIONS_DIRECTORY, id, name), `${id}/${name}`),
        ),
      ),
  );

/** Scores every published solution under every disguise, or under the named one. */
export async function scoreDisguisedSolutions(onlyDisguise?: string): Promise<ScoredSolution[]> {
  const scores: ScoredSolution[] = [];
  for (const id of listExerciseIds())
    for (const [name, code] of listPublishedSolutions(await loadExercise(id)))
      for (const [disguiseName, disguise] of Object.entries(
        code.language === 'java' ? JAVA_DISGUISES : TYPESCRIPT_DISGUISES,
      ))
        if (disguiseName === (onlyDisguise ?? disguiseName))
          scores.push(
            await scoreSolution(id, `${id}/${name}, ${disguiseName}`, {
              ...code,
              source: disguise(code.source),
            }),
          );
  return scores;
}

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

/** Returns each file's similarity to the closest published solution. A file that counts as a copy is not `ok`. */
export const measureFileSimilarity = async (
  exerciseId: string,
  paths: readonly string[],
): Promise<BenchmarkResult[]> =>
  (await Promise.all(paths.map((path) => scoreFile(exerciseId, path)))).map(
    ({ label, name, similarity, threshold, isFlagged }) => ({
      name: label,
      value: 100 * similarity,
      unit: `% of ${name}`,
      target: `< ${(100 * threshold).toFixed(1)}`,
      ok: !isFlagged,
    }),
  );
