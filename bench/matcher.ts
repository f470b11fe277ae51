import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createRubricPhraseMatcher } from '../src/content/questions/matching/index.ts';
import { parseQuestion } from '../src/content/questions/parse.ts';
import { projectRoot } from '../src/infra/content-loader.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';
import { computePrecisionAndRecall, matchLabeledAnswers } from '../tests/support/labeled-answers.ts';

const toPercent = (share: number) => (Number.isNaN(share) ? 100 : 100 * share);

/** `npm run bench -- matcher` measures the matcher's speed and its accuracy by split and writing style. */
export async function benchmarkRubricMatcher(): Promise<BenchmarkResult[]> {
  const rows: BenchmarkResult[] = [];
  for (const split of ['open', 'apart'] as const) {
    const results = matchLabeledAnswers(split);
    const { precision, recall, found, made } = computePrecisionAndRecall(results);
    rows.push(
      {
        name: `${split}: precision over ${found} matches`,
        value: toPercent(precision),
        unit: '%',
        target: '≥ 90',
        ok: precision >= 0.9,
      },
      { name: `${split}: recall over ${made} labeled points`, value: toPercent(recall), unit: '%' },
    );
    for (const voice of new Set(results.map((one) => one.voice))) {
      const one = computePrecisionAndRecall(results.filter((result) => result.voice === voice));
      const counts = `${one.right} correct, ${one.found - one.right} incorrect, ${one.made - one.right} missed`;
      rows.push({ name: `${split}, ${voice}: recall (${counts})`, value: toPercent(one.recall), unit: '%' });
    }
  }
  return [...rows, measureSpeed()];
}

/**
 * Times matching 4,000 characters against 20 points. It takes the best of several attempts to filter out
 * background load.
 */
function measureSpeed(): BenchmarkResult {
  const texts = readdirSync(join(projectRoot, 'tests/fixtures/free-text-answers/open')).map((name) =>
    readFileSync(join(projectRoot, 'tests/fixtures/free-text-answers/open', name), 'utf8'),
  );
  const points = readdirSync(join(projectRoot, 'questions/patterns'))
    .map(
      (name) =>
        [
          `questions/patterns/${name}`,
          readFileSync(join(projectRoot, 'questions/patterns', name), 'utf8'),
        ] as const,
    )
    .filter(([, source]) => source.includes('\n- heard:'))
    .flatMap(([path, source]) => {
      const question = parseQuestion(source, path);
      return question.kind === 'text' ? question.points.map(({ phrasings }) => phrasings) : [];
    })
    .slice(0, 20);
  const { matchPoint, read } = createRubricPhraseMatcher(points, '');
  const times = texts.map((_, i) => {
    const text = texts.slice(i).concat(texts).join('\n').slice(0, 4000);
    const attemptTimes = Array.from({ length: 5 }, () => {
      const start = performance.now();
      const message = read(text);
      for (const point of points.keys()) matchPoint(point, [message]);
      return performance.now() - start;
    });
    return Math.min(...attemptTimes);
  });
  const medianMs = computeUpperMedian(times);
  return {
    name: `4,000 characters against ${points.length} points`,
    value: medianMs,
    unit: 'ms',
    target: '≤ 20',
    ok: medianMs <= 20,
  };
}
