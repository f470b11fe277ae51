/**
 * Times the verdict and the counterexample on register histories whose values repeat, as in most real tests.
 *
 * `HISTORY_RECORDINGS` names a folder of history files to use instead of the generated ones.
 * `HISTORY_CHECKER` is a shell command to compare with. It gets the path of a history as its last argument,
 * and prints `{"linearizable": true, "ms": 12.5}`: its verdict (null if it gave up) and its time without
 * reading the file.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { HistoryOperation } from '@quorum/sim/checkers';
import { generateSyntheticHistory, type SyntheticHistoryOptions } from '@quorum/sim/testing';
import * as z from 'zod';
import { checkHistory, parseHistoryFile } from '../src/history-files/index.ts';
import { readTextFile } from '../src/lib/text-file.ts';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/runner/benchmark-result.ts';

const MAX_VERDICT_MS = 1000;
const MAX_COUNTEREXAMPLE_MS = 2000;
/** On a shorter history, both checkers take a few milliseconds, so their ratio has no target. */
const MIN_COMPARED_OPERATIONS = 100_000;
const COMPARISON_RUNS = 3;

const GENERATED_HISTORIES: Record<string, Omit<SyntheticHistoryOptions, 'model' | 'values'>> = {
  'stale-reads': { count: 5000, processes: 6, seed: 1, stale: 0.05 },
  'stale-reads-and-timeouts': { count: 2000, processes: 5, seed: 1, stale: 0.05, unknown: 0.01 },
  'many-timeouts': { count: 3000, processes: 6, seed: 1, unknown: 0.05 },
  'long-with-rare-stale-reads': { count: 100_000, processes: 5, seed: 1, stale: 0.0005 },
  long: { count: 100_000, processes: 6, seed: 1 },
};

const externalResultSchema = z.object({ linearizable: z.boolean().nullable(), ms: z.number() });
const reportSchema = z.object({
  counterexample: z.object({ ops: z.array(z.number()), isMinimal: z.boolean() }),
});

export function benchmarkRecordings(): BenchmarkResult[] {
  const { HISTORY_RECORDINGS: recordings, HISTORY_CHECKER: command } = process.env;
  const benchmarkFolder = (folder: string) =>
    readdirSync(folder)
      .filter((name) => /\.(?:jsonl|edn|log|txt)$/.test(name))
      .flatMap((name) => benchmarkFile(name, join(folder, name), command));
  if (recordings) return benchmarkFolder(resolve(process.env.INIT_CWD ?? '.', recordings));
  const folder = mkdtempSync(join(tmpdir(), 'quorum-histories-'));
  try {
    for (const [name, options] of Object.entries(GENERATED_HISTORIES)) {
      const ops = generateSyntheticHistory({ model: 'cas-register', values: 5, ...options });
      writeFileSync(join(folder, `generated-${name}.jsonl`), ops.map(formatLine).join('\n'));
    }
    return benchmarkFolder(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Returns move to halfway between two ticks, so that no checker has to interpret a tie. */
const formatLine = ({ op: _, ...op }: HistoryOperation) =>
  JSON.stringify({ ...op, return: op.return === null ? null : op.return + 0.5 });

function benchmarkFile(name: string, path: string, command: string | undefined): BenchmarkResult[] {
  const file = parseHistoryFile(readTextFile(path));
  // The targets use CPU time because the machine may be shared. The comparison uses both checkers' wall time.
  const startUsage = process.cpuUsage();
  const getElapsedMs = () => {
    const { user, system } = process.cpuUsage(startUsage);
    return (user + system) / 1000;
  };
  const verdict = checkHistory(file);
  const verdictMs = getElapsedMs();
  const rows: BenchmarkResult[] = [
    {
      name: `${name}: verdict (${formatResult(verdict.holds)})`,
      value: verdictMs,
      unit: 'ms of CPU time',
      target: `<= ${MAX_VERDICT_MS}`,
      ok: verdict.holds !== undefined && verdictMs <= MAX_VERDICT_MS,
    },
  ];
  if (verdict.holds === false) {
    const explanation = verdict.explain(() => getElapsedMs() > MAX_COUNTEREXAMPLE_MS);
    const value = getElapsedMs();
    const { counterexample } = reportSchema.parse(explanation.buildReport(() => true).json);
    rows.push({
      name: `${name}: counterexample (${counterexample.ops.length} operations, ${counterexample.isMinimal ? '' : 'not '}minimal)`,
      value,
      unit: 'ms of CPU time',
      target: `<= ${MAX_COUNTEREXAMPLE_MS}`,
      ok: counterexample.isMinimal && value <= MAX_COUNTEREXAMPLE_MS,
    });
  }
  if (!command) return rows;
  const isLong = file.recording.operations.length >= MIN_COMPARED_OPERATIONS;
  const runs = Array.from({ length: isLong ? COMPARISON_RUNS : 1 }, () => {
    const external = runExternalChecker(command, path);
    if (external.linearizable === !verdict.holds && verdict.holds !== undefined)
      throw new Error(`${name}: the external checker's verdict is ${formatResult(external.linearizable)}`);
    const runStartedAt = performance.now();
    checkHistory(file);
    return { ...external, ratio: external.ms / (performance.now() - runStartedAt) };
  });
  const ratio = computeUpperMedian(runs.map((run) => run.ratio));
  const externalMs = Math.round(computeUpperMedian(runs.map((run) => run.ms)));
  return [
    ...rows,
    {
      name: `${name}: external checker (${formatResult(runs[0]?.linearizable)}, ${externalMs} ms)`,
      value: ratio,
      unit: 'times our time',
      ...(isLong && { target: '>= 1', ok: ratio >= 1 }),
    },
  ];
}

function runExternalChecker(command: string, path: string): z.infer<typeof externalResultSchema> {
  const output = execFileSync('sh', ['-c', `${command} "$1"`, 'sh', path], { encoding: 'utf8' });
  return externalResultSchema.parse(JSON.parse(output));
}

const formatResult = (holds: boolean | null | undefined) =>
  holds ? 'linearizable' : holds === false ? 'not linearizable' : 'undecided';
