import { createAppCore } from '../src/app/create-core.ts';
import { CHAT_GRADING_LIMITS } from '../src/grader/index.ts';
import { loadHostileSubmissions, submitHostileFile } from '../tests/support/grader/hostile-submissions.ts';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { silentLog } from '../tests/support/runner/log.ts';

/** Uses the same resource limits as chat, but only two seeds per grading. */
export async function benchmarkHostileSubmissions(): Promise<BenchmarkResult[]> {
  const { bot, services } = await createAppCore('file::memory:', silentLog, {
    now: Date.now,
    messenger: () => undefined,
    gradingLimits: { ...CHAT_GRADING_LIMITS, seeds: 2 },
  });
  const outcomes: { kind: string; clear: boolean; waits: number[]; ms: number }[] = [];
  for (const hostile of loadHostileSubmissions()) {
    const startMs = performance.now();
    const { replyText, ...result } = await submitHostileFile(bot, hostile);
    if (!result.clear)
      process.stderr.write(`${hostile.file.slice(0, 200)}\n  reply: ${replyText.slice(0, 300)}\n`);
    outcomes.push({ ...result, kind: hostile.kind, ms: performance.now() - startMs });
  }
  await Promise.all([services.grading.close(), services.workers.close(), services.store.close()]);
  const summarizeOutcomes = (name: string, subset: typeof outcomes): BenchmarkResult => {
    const value = subset.filter((outcome) => outcome.clear).length;
    return {
      name: `${name}: received the expected verdict`,
      value,
      unit: 'files',
      target: `${subset.length}`,
      ok: value === subset.length,
    };
  };
  const latenciesMs = outcomes.flatMap((outcome) => outcome.waits);
  const longest = Math.max(...latenciesMs);
  return [
    ...[...new Set(outcomes.map(({ kind }) => kind))].map((kind) =>
      summarizeOutcomes(
        kind,
        outcomes.filter((outcome) => outcome.kind === kind),
      ),
    ),
    summarizeOutcomes('all', outcomes),
    { name: 'slowest verdict', value: Math.max(...outcomes.map(({ ms }) => ms)) / 1000, unit: 's' },
    {
      name: `concurrent user: slowest of ${latenciesMs.length} replies`,
      value: longest,
      unit: 'ms',
      target: '<= 1000',
      ok: longest <= 1000,
    },
  ];
}
