import { openConfiguredEmbeddingModel } from '../src/cli/configured-model.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/benchmark-result.ts';

const BYTES_PER_MB = 2 ** 20;
const SENTENCE = 'I would shard the orders table by customer ID and put a cache in front of it.';

/** Measures the local model's startup time, latency and memory. It reports nothing if the model isn't installed. */
export async function benchmarkEmbeddingModel(): Promise<BenchmarkResult[]> {
  const initialBytes = process.memoryUsage.rss();
  const startMs = performance.now();
  const model = await openConfiguredEmbeddingModel();
  if (!model) {
    process.stderr.write('Skipped the local model, because it is not installed.\n');
    return [];
  }
  const loadMs = performance.now() - startMs;
  let serial = 0;
  const timeCall = async (text: string, count = 1) => {
    const callStartMs = performance.now();
    // The serial number keeps the cache from answering.
    await model.embed(Array.from({ length: count }, () => `${serial++} ${text}`));
    return performance.now() - callStartMs;
  };
  const measureMedianMs = async (text: string) => {
    const times: number[] = [];
    for (let i = 0; i < 31; i++) times.push(await timeCall(text));
    return computeUpperMedian(times);
  };
  const rows: BenchmarkResult[] = [
    { name: 'verify and load the model', value: loadMs, unit: 'ms' },
    { name: 'one sentence, median', value: await measureMedianMs(SENTENCE), unit: 'ms' },
    { name: 'the longest text, median', value: await measureMedianMs(SENTENCE.repeat(20)), unit: 'ms' },
    { name: '350 sentences', value: await timeCall(SENTENCE, 350), unit: 'ms' },
  ];
  const [, contendedMs] = await Promise.all([timeCall(SENTENCE, 350), measureMedianMs(SENTENCE)]);
  rows.push(
    { name: 'one sentence during a bulk job, median', value: contendedMs, unit: 'ms' },
    {
      name: 'added resident memory',
      value: (process.memoryUsage.rss() - initialBytes) / BYTES_PER_MB,
      unit: 'MB',
    },
  );
  await model.close();
  return rows;
}
