import { checkTransactions, type IsolationLevel, TRANSACTION_MODELS } from '@quorum/sim/checkers';
import {
  canExplainByBruteForce,
  compareWithBruteForce,
  type DatabaseFlaw,
  generateSmallHistory,
  generateSyntheticTransactions,
} from '@quorum/sim/testing';
import { describe, expect, it } from 'vitest';
import { chooseSweepSize } from '../support/sweep.ts';

const SEEDS = chooseSweepSize({ quick: 4000, full: 40_000 });

it('decides histories of up to eight transactions as brute force does', {
  tags: 'slow',
  timeout: 300_000,
}, () => {
  const count = chooseSweepSize({ quick: 2000, full: 10_000 });
  const { disagreeingSeeds, countsByStrongestLevel } = compareWithBruteForce(count);
  expect(disagreeingSeeds).toEqual([]);
  // Agreement means little unless the sample separates each pair of levels.
  for (const [level, levelCount] of countsByStrongestLevel)
    expect(levelCount, level).toBeGreaterThanOrEqual(count / 50);
});

describe.each(TRANSACTION_MODELS)('checkTransactions on generated %s histories', (model) => {
  it('agrees with brute force when version orders are known, and reports closed cycles', {
    tags: 'slow',
    timeout: 300_000,
  }, () => {
    const levelCounts = new Set<number>();
    for (let seed = 0; seed < SEEDS; seed++) {
      const { history, versionOrders } = generateSmallHistory(model, seed, {
        maxCount: 5,
        repeatsValues: false,
      });
      const inferred = checkTransactions(history, { model, isolation: 'strict-serializable' });
      const known = checkTransactions(history, {
        model,
        isolation: 'strict-serializable',
        versionOrders,
      });
      for (const level of ['snapshot-isolation', 'serializable', 'strict-serializable'] as const) {
        expect(known.ruledOut.includes(level), `${level}, seed ${seed}`).toBe(
          !canExplainByBruteForce(model, history, level, versionOrders),
        );
      }
      for (const { cycle, transactions } of [...inferred.anomalies, ...known.anomalies]) {
        const ids = cycle.length > 0 ? [...new Set(transactions.map(({ id }) => id))] : [];
        expect(cycle.map(({ from, to }) => [from, to])).toEqual(
          ids.map((id, i) => [id, ids[(i + 1) % ids.length]]),
        );
      }
      levelCounts.add(known.ruledOut.length);
    }
    // The sample must include histories that separate each pair of levels.
    expect([...levelCounts]).toEqual(expect.arrayContaining([0, 1, 3, 4]));
  });

  const readCommitted: DatabaseFlaw[] = ['no read validation', 'no write validation', 'a snapshot per read'];
  it.each<[DatabaseFlaw[], IsolationLevel, string[]]>([
    [[], 'strict-serializable', []],
    [['stale snapshots'], 'serializable', ['stale read']],
    [['no read validation'], 'snapshot-isolation', ['write skew']],
    [['no read validation', 'no write validation'], 'read-committed', ['lost update']],
    [readCommitted, 'read-committed', ['read skew', 'non-repeatable read']],
    [[...readCommitted, 'reads uncommitted data'], 'read-uncommitted', ['dirty read']],
  ])('accepts a database with %j at %s, and finds %j', (flaws, isolation, names) => {
    const { history, versionOrders } = generateSyntheticTransactions({
      model,
      count: 2000,
      seed: 1,
      flaws,
      keys: 5,
    });
    for (const known of [{}, { versionOrders }]) {
      const result = checkTransactions(history, { model, isolation, ...known });
      expect(result.anomalies).toEqual([]);
      expect(result.allowedAnomalies.map(({ name }) => name)).toEqual(expect.arrayContaining(names));
    }
  });

  it('finds dirty writes in a database without write locks', () => {
    const flaws: DatabaseFlaw[] = [...readCommitted, 'no write locks'];
    const { history, versionOrders } = generateSyntheticTransactions({
      model,
      count: 1000,
      seed: 1,
      flaws,
      keys: 2,
    });
    // A register's values rarely reveal the order of blind writes.
    const known = model === 'rw-register' && { versionOrders };
    const { anomalies } = checkTransactions(history, { model, isolation: 'read-uncommitted', ...known });
    expect(anomalies.map(({ type }) => type)).toEqual(['G0']);
  });
});
