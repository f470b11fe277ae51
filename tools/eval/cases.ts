/** What the evaluations have in common: reading a file of cases, choosing a method and printing a rate. */
import { describeReadError, UsageError } from '../../src/cli/command-line.ts';
import { openConfiguredEmbeddingModel } from '../../src/cli/configured-model.ts';
import { getProblemCatalog, type Problem } from '../../src/content/problems/index.ts';
import type { EmbeddingModel } from '../../src/infra/embeddings/index.ts';
import { readTextFile } from '../../src/lib/text-file.ts';

export interface CaseLine {
  readonly text: string;
  /** The start of an error message, such as `Line 3 of cases.tsv`. */
  readonly where: string;
}

/**
 * Returns the lines that are not blank.
 *
 * @param format A sentence that says what the file must contain.
 * @throws UsageError if the file is unreadable or empty.
 */
export function readCaseLines(file: string, format: string): CaseLine[] {
  let source: string;
  try {
    source = readTextFile(file);
  } catch (error) {
    throw new UsageError(`Cannot read ${file}: ${describeReadError(error)}. ${format}`);
  }
  if (source.trim() === '') throw new UsageError(`${file} is empty. ${format}`);
  return source
    .split('\n')
    .flatMap((text, index) => (text.trim() === '' ? [] : { text, where: `Line ${index + 1} of ${file}` }));
}

/** @throws UsageError if no problem has this id or alias. */
export function requireCaseProblem(name: string, where: string): Problem {
  const { find, problems } = getProblemCatalog();
  const problem = find(name);
  if (problem) return problem;
  throw new UsageError(
    `${where} has the unknown problem ${JSON.stringify(name)}. Expected one of ${problems.map(({ id }) => id).join(', ')}.`,
  );
}

/**
 * Opens the local model, unless the matcher is `keywords`. Its `embed` throws instead of falling back to keywords,
 * because the figures would then mix two methods.
 *
 * @throws UsageError if the matcher is `local-model` and it isn't installed.
 */
export async function openMatcherEmbeddings(matcher?: string): Promise<EmbeddingModel | undefined> {
  const model = matcher === 'keywords' ? undefined : await openConfiguredEmbeddingModel();
  if (!model && matcher === 'local-model')
    throw new UsageError('The local model is not installed. Run `quorum model install`.');
  return (
    model && {
      name: model.name,
      async embed(texts) {
        const vectors = await model.embed(texts);
        if (!vectors) throw new Error(`${model.name} failed during the evaluation.`);
        return vectors;
      },
    }
  );
}

export const describeMatcher = (embeddings?: EmbeddingModel): string =>
  embeddings ? `local model (${embeddings.name})` : 'keywords';

export const formatRate = (count: number, total: number): string =>
  `${total === 0 ? 'n/a' : `${((100 * count) / total).toFixed(1)}%`} (${count}/${total})`;
