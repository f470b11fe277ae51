/**
 * Recognizes a copy of a solution that Quorum has published. Wrongly rejecting someone's own work is much worse
 * than missing a copy, so anything in doubt counts as own work. `npm run bench -- copies` measures both errors.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { projectRoot } from '../infra/content-loader.ts';
import { readTextFile } from '../lib/text-file.ts';
import { createFingerprint, markMatchingTokens, tokenizeSolution } from './fingerprint.ts';
import { loadJavaExerciseFiles } from './java/files.ts';
import type { SubmittedCode } from './language.ts';
import type { CodingExercise } from './library.ts';

export interface PublishedSolutionMatch {
  /** The published solution, such as `reference` or `right/dots`. */
  readonly name: string;
  /** The number of its tokens that don't come from the starter. */
  readonly tokenCount: number;
  /** The share of those tokens that the submission has too, from 0 to 1. */
  readonly similarity: number;
  /** The similarity from which a submission is a copy. */
  readonly threshold: number;
}

/** Below this many tokens, even a complete match could be two people writing the obvious solution. */
const MIN_TOKEN_COUNT = 60;

/**
 * Short solutions resemble each other by chance, so they must match more closely: 90% at 100 tokens, and 79%
 * for Raft. The constants put the threshold between the two distributions that the benchmark prints.
 */
const getThreshold = (tokenCount: number): number =>
  tokenCount < MIN_TOKEN_COUNT ? Number.POSITIVE_INFINITY : 0.78 + 12 / tokenCount;

/**
 * Each line of this file has the name and the tokens of a starter or solution from an earlier release.
 * `tools/archive-solutions.ts` writes it.
 */
export const getEarlierSolutionsPath = (exerciseId: string): string =>
  join(projectRoot, 'content/exercises', exerciseId, 'earlier-solutions.txt');

/** Returns the correct solutions that come with the exercise today, by name. */
export function listPublishedSolutions({
  id,
  reference,
  alternativeSolutions,
}: CodingExercise): [string, SubmittedCode][] {
  return Object.entries({
    reference: { source: reference },
    ...Object.fromEntries(
      Object.entries(alternativeSolutions).map(([name, source]) => [`right/${name}`, { source }]),
    ),
    'java/Reference': { source: loadJavaExerciseFiles(id).reference, language: 'java' as const },
  });
}

function loadPublishedTokens(exercise: CodingExercise): { name: string; tokens: string[] }[] {
  const path = getEarlierSolutionsPath(exercise.id);
  const earlierLines = existsSync(path) ? readTextFile(path).trim().split('\n') : [];
  return [
    { name: 'starter', tokens: tokenizeSolution(exercise.starter) },
    {
      name: 'java/starter',
      tokens: tokenizeSolution(loadJavaExerciseFiles(exercise.id).starter, 'java'),
    },
    ...listPublishedSolutions(exercise).map(([name, { source, language }]) => ({
      name,
      tokens: tokenizeSolution(source, language),
    })),
    ...earlierLines.map((line) => {
      const [name = '', ...tokens] = line.split(' ');
      return { name, tokens };
    }),
  ];
}

/** Compares the code with every published solution. The match nearest to or farthest past its threshold is first. */
export function compareWithPublishedSolutions(
  exercise: CodingExercise,
  { source, language }: SubmittedCode,
): PublishedSolutionMatch[] {
  const published = loadPublishedTokens(exercise);
  const starters = published.filter(({ name }) => /(?:^|[/:])starter$/.test(name));
  const starterFingerprint = new Set(starters.flatMap(({ tokens }) => [...createFingerprint(tokens)]));
  const fingerprint = createFingerprint(tokenizeSolution(source, language));
  return published
    .filter((one) => !starters.includes(one))
    .map(({ name, tokens }) => {
      const isFromStarter = markMatchingTokens(tokens, starterFingerprint);
      const matches = markMatchingTokens(tokens, fingerprint).filter((_, i) => !isFromStarter[i]);
      const tokenCount = matches.length;
      const similarity = matches.filter(Boolean).length / Math.max(1, tokenCount);
      return { name, tokenCount, similarity, threshold: getThreshold(tokenCount) };
    })
    .sort((a, b) => b.similarity - b.threshold - (a.similarity - a.threshold));
}

/**
 * Returns whether the code is a published solution with at most cosmetic changes. Parsing takes time in
 * proportion to the input or worse, so the bot calls this through `publishedSolutionJob`.
 */
export const isPublishedSolution = (exercise: CodingExercise, code: SubmittedCode): boolean =>
  compareWithPublishedSolutions(exercise, code).some(({ similarity, threshold }) => similarity >= threshold);
