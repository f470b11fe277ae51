import { openConfiguredEmbeddingModel } from '../src/cli/configured-model.ts';
import { getLessonSearch } from '../src/features/course/rules/curriculum.ts';
import { readSearchQueries } from '../tests/support/models/search-queries.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { loadCourseContent, measureAskAccuracy } from '../tools/eval/ask.ts';

export async function benchmarkLessonSearch(): Promise<BenchmarkResult[]> {
  const content = await loadCourseContent();
  const startMs = performance.now();
  const search = await getLessonSearch(content);
  const rows: BenchmarkResult[] = [
    { name: 'index build time on the first query', value: performance.now() - startMs, unit: 'ms' },
  ];
  const installedModel = await openConfiguredEmbeddingModel();
  if (installedModel) await search.prepare(installedModel);
  for (const model of new Set([undefined, installedModel]))
    for (const split of ['open', 'apart'] as const) {
      const label = `${model?.name ?? 'keywords'}, ${split}`;
      const cases = readSearchQueries(split);
      const queriesStartMs = performance.now();
      const { answerable, top1, top3, offTopic, declined } = await measureAskAccuracy(content, cases, model);
      const createAccuracyRow = (name: string, count: number, target: number) => {
        const value = (100 * count) / answerable;
        return { name: `${label}, ${name}`, value, unit: '%', target: `≥ ${target}`, ok: value >= target };
      };
      rows.push(
        createAccuracyRow(`top-1 accuracy on ${answerable} queries`, top1, 85),
        createAccuracyRow('top-3 accuracy', top3, 95),
        {
          name: `${label}, no results for ${offTopic} unanswerable queries`,
          value: (100 * declined) / offTopic,
          unit: '%',
        },
        {
          name: `${label}, time per query`,
          value: (performance.now() - queriesStartMs) / cases.length,
          unit: 'ms',
        },
      );
    }
  return rows;
}
