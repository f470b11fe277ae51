import { checkTransactions, type Transaction } from '@quorum/sim/checkers';
import { compareWithBruteForce, type DatabaseFlaw, generateSyntheticTransactions } from '@quorum/sim/testing';
import { type BenchmarkResult, computeUpperMedian } from '../tests/support/runner/benchmark-result.ts';

const CASES: readonly (readonly [name: string, flaws: readonly DatabaseFlaw[]])[] = [
  ['valid', []],
  ['many anomalies', ['a snapshot per read', 'no read validation', 'no write validation', 'no write locks']],
];
const ROUNDS = 9;
const MAX_RATIO = 12;

/**
 * Measures how the transaction checker scales. Ten histories of 10,000 transactions alternate with one of
 * 100,000, after a warm-up, so that neither compilation nor a history that stays in the cache distorts the ratio.
 */
export function benchmarkTransactionChecker(): BenchmarkResult[] {
  return CASES.flatMap(([name, flaws]) => {
    const generate = (count: number, seed: number) =>
      generateSyntheticTransactions({ model: 'list-append', count, seed, flaws, processes: 10, keys: 30 })
        .history;
    const small = Array.from({ length: 10 }, (_, seed) => generate(10_000, seed));
    const large = [generate(100_000, 10)];
    const rounds = Array.from({ length: ROUNDS + 1 }, () => ({
      smallMs: measureMeanCpuMs(small, flaws.length === 0),
      largeMs: measureMeanCpuMs(large, flaws.length === 0),
    })).slice(1);
    const smallMs = computeUpperMedian(rounds.map((round) => round.smallMs));
    const largeMs = computeUpperMedian(rounds.map((round) => round.largeMs));
    // Both halves of a round run under the same load, so pairing them cancels most of the noise.
    const ratio = computeUpperMedian(rounds.map((round) => round.largeMs / round.smallMs));
    return [
      { name: `list-append, ${name}: 10,000 transactions`, value: smallMs, unit: 'ms of CPU time' },
      { name: `list-append, ${name}: 100,000 transactions`, value: largeMs, unit: 'ms of CPU time' },
      {
        name: `list-append, ${name}: 100,000 against 10,000`,
        value: ratio,
        unit: 'times',
        target: `<= ${MAX_RATIO}`,
        ok: ratio <= MAX_RATIO,
      },
    ];
  });
}

function measureMeanCpuMs(histories: readonly Transaction[][], expected: boolean): number {
  const startUsage = process.cpuUsage();
  for (const history of histories) {
    const { holds } = checkTransactions(history, { model: 'list-append', isolation: 'strict-serializable' });
    if (holds !== expected)
      throw new Error(`The transaction checker returned ${holds}, but ${expected} was expected.`);
  }
  const { user, system } = process.cpuUsage(startUsage);
  return (user + system) / 1000 / histories.length;
}

/** Compares the transaction checker with brute force on `count` small random histories. */
export function benchmarkAgainstBruteForce(count: number): BenchmarkResult[] {
  const { disagreeingSeeds, countsByStrongestLevel } = compareWithBruteForce(count);
  const firstFailure = disagreeingSeeds.length > 0 ? ` (not seed ${disagreeingSeeds[0]})` : '';
  return [
    {
      name: `agrees with brute force${firstFailure}`,
      value: count - disagreeingSeeds.length,
      unit: 'histories',
      target: `= ${count}`,
      ok: disagreeingSeeds.length === 0,
    },
    // Agreement means little unless the sample separates each pair of levels.
    ...[...countsByStrongestLevel].map(([level, value]) => ({
      name: `strongest level that holds is ${level}`,
      value,
      unit: 'histories',
      target: `>= ${count / 50}`,
      ok: value >= count / 50,
    })),
  ];
}
