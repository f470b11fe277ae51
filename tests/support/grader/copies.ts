/** Scores disguised and independent solutions by their similarity to the published ones. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { getElementOrThrow } from '@quorum/util';
import { detectSubmissionLanguage, type SubmittedCode } from '../../../src/grader/language.ts';
import { listExerciseIds, loadExercise } from '../../../src/grader/library.ts';
import {
  compareWithPublishedSolutions,
  listPublishedSolutions,
  type PublishedSolutionMatch,
} from '../../../src/grader/published.ts';
import { projectRoot } from '../../../src/infra/content-loader.ts';
import { JAVA_DISGUISES, TYPESCRIPT_DISGUISES } from './disguises.ts';

const INDEPENDENT_SOLUTIONS_DIRECTORY = join(projectRoot, 'tests/fixtures/independent-solutions');

export interface ScoredSolution extends PublishedSolutionMatch {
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

function scoreFile(exerciseId: string, path: string, label: string): Promise<ScoredSolution> {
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
