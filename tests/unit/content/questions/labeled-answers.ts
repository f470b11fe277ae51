/** Runs the rubric matcher on the answers in `tests/fixtures/free-text-answers`. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRubricPhraseMatcher } from '../../../../src/content/questions/matching/index.ts';
import { parseQuestion } from '../../../../src/content/questions/parse.ts';
import { projectRoot } from '../../../../src/infra/content-loader.ts';
import { toPosixPath } from '../../../support/runner/paths.ts';

/** The development (`open`) or held-out (`apart`) answers. See tests/fixtures/free-text-answers/README.md. */
export type AnswerSplit = 'open' | 'apart';

/** The result of matching one answer against one rubric point. */
export interface RubricMatchResult {
  /** Whether the answer is labeled as making the point. */
  readonly makes: boolean;
  readonly found: boolean;
}

const ANSWER_PATTERN = /^## [\w-]+: makes (none|\d+(?:, \d+)*)\n+([\s\S]*?)\s*$/;

/** Matches every answer in a split against every rubric point of its question. */
export function matchLabeledAnswers(split: AnswerSplit): RubricMatchResult[] {
  const folder = join(projectRoot, 'tests/fixtures/free-text-answers', split);
  const topics = readdirSync(join(projectRoot, 'questions'), { recursive: true, encoding: 'utf8' }).map(
    toPosixPath,
  );
  return readdirSync(folder).flatMap((name) => {
    const path = `questions/${topics.find((file) => file.endsWith(`/${name}`))}`;
    const question = parseQuestion(readFileSync(join(projectRoot, path), 'utf8'), path);
    if (question.kind !== 'text') throw new Error(`${path} is not a free-text question`);
    const { matchPoint, read } = createRubricPhraseMatcher(
      question.points.map(({ phrasings }) => phrasings),
      question.prompt,
    );
    return readFileSync(join(folder, name), 'utf8')
      .split(/\n(?=## )/)
      .flatMap((section) => {
        const [, makes, answer] = ANSWER_PATTERN.exec(section) ?? [];
        if (makes === undefined || answer === undefined)
          throw new Error(`${split}/${name}: malformed answer: ${section.slice(0, 60)}`);
        const message = read(answer);
        const points = makes.split(', ').map(Number);
        return question.points.map((_, i) => ({
          makes: points.includes(i + 1),
          found: matchPoint(i, [message]).isMatch,
        }));
      });
  });
}

/**
 * Precision is the fraction of matched points that the answer really makes. Recall is the fraction of points
 * made that were matched.
 */
export function computePrecisionAndRecall(results: readonly RubricMatchResult[]) {
  const right = results.filter(({ makes, found }) => makes && found).length;
  const found = results.filter((one) => one.found).length;
  const made = results.filter(({ makes }) => makes).length;
  return { precision: right / found, recall: right / made };
}
