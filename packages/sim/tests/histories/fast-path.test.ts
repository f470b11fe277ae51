// @module-tag slow

import {
  checkLinearizability,
  checkUniqueElementQueue,
  checkUniqueValueRegister,
  createSequentialSpec,
  createSingleKeySearchModel,
  type HistoryOperation,
  searchLinearization,
  selectOperationsToCheck,
  splitHistoryByKey,
  sweepRegisterHistory,
  toRegisterHistory,
} from '@quorum/sim/checkers';
import { generateSyntheticHistory, type SyntheticHistoryOptions } from '@quorum/sim/testing';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { chooseSweepSize } from '../support/sweep.ts';

/**
 * Generates histories too long for brute force but short enough to search. Some are valid, and some have
 * swapped results.
 */
const arbitraryHistory = (
  model: SyntheticHistoryOptions['model'],
  maxOperations: number,
): fc.Arbitrary<HistoryOperation[]> =>
  fc
    .record({
      seed: fc.nat(),
      count: fc.integer({ min: 4, max: maxOperations }),
      processes: fc.integer({ min: 2, max: 6 }),
      length: fc.constantFrom(4, 30, 100),
      unknown: fc.constantFrom(0, 0.1, 0.3),
      stale: fc.constantFrom(0, 0, 0.05),
      swaps: fc.array(fc.tuple(fc.nat(), fc.integer({ min: 1, max: 8 })), { maxLength: 2 }),
    })
    .map(({ swaps, ...options }) => {
      const ops = generateSyntheticHistory({ model, ...options });
      for (const [at, offset] of swaps) {
        const [a, b] = [at % ops.length, (at + offset) % ops.length];
        const [first, other] = [ops[a]!, ops[b]!];
        if (first.f !== other.f) continue;
        ops[a] = { ...first, value: other.value };
        ops[b] = { ...other, value: first.value };
      }
      return ops;
    });

describe('the linear-time checks agree with the search', () => {
  it.each([
    ['register', checkUniqueValueRegister],
    ['cas-register', checkUniqueValueRegister],
    ['map', checkUniqueValueRegister],
    ['queue', checkUniqueElementQueue],
  ] as const)('%s', (name, decide) => {
    const model = createSequentialSpec(name);
    const outcomeCounts = { true: 0, false: 0, undefined: 0 };
    fc.assert(
      fc.property(arbitraryHistory(name, 40), (ops) => {
        for (const part of splitHistoryByKey(selectOperationsToCheck(ops, model)).histories) {
          const fastResult = decide(part, model)?.holds;
          outcomeCounts[`${fastResult}`]++;
          if (fastResult === undefined) continue;
          const searchResult = searchLinearization(
            part,
            createSingleKeySearchModel(part.ops, model, part),
            200_000,
          ).holds;
          if (searchResult !== undefined) expect(fastResult).toBe(searchResult);
        }
      }),
      { numRuns: 600 },
    );
    expect(Math.min(outcomeCounts.true, outcomeCounts.false)).toBeGreaterThan(50);
    expect(outcomeCounts.undefined).toBeLessThan(30);
  });
});

it('the register sweep agrees with the search when it cannot track every configuration', () => {
  const model = createSequentialSpec('cas-register');
  const verdicts = new Set<boolean | undefined>();
  for (let seed = 0; seed < chooseSweepSize({ quick: 300, full: 3000 }); seed++) {
    const options = {
      count: 60,
      processes: 4 + (seed % 8),
      unknown: (seed % 3) / 10,
      stale: 0.5,
      values: 6,
      seed,
    };
    const ops = generateSyntheticHistory({ model: 'cas-register', ...options }).map((op, i) =>
      op.f === 'cas' && i % 3 === 0
        ? { ...op, value: [1 + ((seed + i) % 6), model.getWrittenValue(op)!] }
        : op,
    );
    const part = splitHistoryByKey(selectOperationsToCheck(ops, model)).histories[0]!;
    const { holds } = searchLinearization(part, createSingleKeySearchModel(part.ops, model, part), 300_000);
    if (holds === undefined) continue;
    verdicts.add(holds);
    expect(sweepRegisterHistory(toRegisterHistory(part, model)!, [...part.ops.keys()], Infinity).holds).toBe(
      holds,
    );
  }
  expect(verdicts.size).toBe(2);
});

it('rounding timestamps to a coarse clock keeps a valid history linearizable', () => {
  for (const model of ['register', 'queue', 'map'] as const)
    for (const values of [undefined, 5])
      for (let seed = 0; seed < chooseSweepSize({ quick: 3, full: 20 }); seed++) {
        const ops = generateSyntheticHistory({ model, count: 200, processes: 10, keys: 3, seed, values }).map(
          (op) => ({
            ...op,
            invoke: Math.floor(op.invoke / 10),
            return: Math.floor(op.return! / 10),
          }),
        );
        expect(checkLinearizability(ops, createSequentialSpec(model)).holds).toBe(true);
      }
});
