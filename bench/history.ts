import { checkLinearizability, createSequentialSpec } from '@quorum/sim/checkers';
import { generateSyntheticHistory, type SyntheticHistoryOptions } from '@quorum/sim/testing';
import type { BenchmarkResult } from '../tests/support/runner/benchmark-result.ts';
import { benchmarkRecordings } from './history-recordings.ts';

/**
 * Each case has a time budget in milliseconds. There is no warm-up, because a user who checks one file gets
 * none either.
 */
const CASES: readonly (readonly [
  name: string,
  most: number,
  holds: boolean,
  making: SyntheticHistoryOptions,
])[] = [
  [
    '100,000 operations on ten keys',
    1000,
    true,
    { model: 'register', count: 100_000, processes: 10, seed: 1, keys: 10 },
  ],
  [
    '100,000 operations on ten keys, five distinct values',
    1500,
    true,
    { model: 'register', count: 100_000, processes: 10, seed: 2, keys: 10, values: 5 },
  ],
  [
    '2,000 gets, puts and appends by 50 clients on ten keys, some stale',
    200,
    false,
    { model: 'map', count: 2000, processes: 50, seed: 3, keys: 10, values: 600, stale: 0.01, length: 400 },
  ],
  [
    'a million operations on one register',
    5000,
    true,
    { model: 'register', count: 1_000_000, processes: 20, seed: 4, unknown: 0.001 },
  ],
  [
    'a million operations on one queue',
    5000,
    true,
    { model: 'queue', count: 1_000_000, processes: 20, seed: 5, unknown: 0.001 },
  ],
];

/** Benchmarks the linearizability checker. It measures CPU time because the machine may be shared. */
export async function benchmarkHistoryChecker(): Promise<BenchmarkResult[]> {
  return [...benchmarkRecordings(), ...benchmarkGeneratedHistories()];
}

function benchmarkGeneratedHistories(): BenchmarkResult[] {
  return CASES.map(([name, maxMs, holds, options]) => {
    const ops = generateSyntheticHistory(options);
    const startUsage = process.cpuUsage();
    const result = checkLinearizability(ops, createSequentialSpec(options.model));
    const { user, system } = process.cpuUsage(startUsage);
    const value = (user + system) / 1000;
    if (result.holds !== holds)
      throw new Error(`${name}: the checker returned ${result.holds}, but ${holds} was expected`);
    return {
      name: `linearizable: ${name}`,
      value,
      unit: 'ms of CPU time',
      target: `<= ${maxMs}`,
      ok: value <= maxMs,
    };
  });
}
