import { describe, expect, it } from 'vitest';
import { compareWithTheory } from '../../support/queueing/compare-scenario.ts';
import {
  computeColdStartShare,
  computeErlangB,
  computeErlangC,
  computeMmcMeanWait,
  computeRedeliveryShare,
  computeRetryAmplification,
  computeTokenBucketBurstSeconds,
  solveMmckQueue,
} from '../../support/queueing/formulas.ts';
import { QUEUEING_THEORY_CASES } from '../../support/queueing/scenario-cases.ts';

const roundTo = (value: number, digits = 6) => Number(value.toFixed(digits));

describe('closed-form formulas', () => {
  it('Erlang B and C match published tables', () => {
    // The values come from the appendix of Cooper, Introduction to Queueing Theory. B(1,1) = 1/2 was computed
    // by hand.
    expect(roundTo(computeErlangB(1, 1))).toBe(0.5);
    expect(roundTo(computeErlangB(2, 2))).toBe(0.4);
    expect(roundTo(computeErlangB(10, 10), 4)).toBe(0.2146);
    expect(roundTo(computeErlangC(0.5, 1))).toBe(0.5);
    expect(roundTo(computeErlangC(8, 10), 4)).toBe(0.4092);
    expect(computeErlangC(10, 10)).toBe(1);
  });

  it('M/M/c/K has Erlang B and Erlang C as its limiting cases', () => {
    expect(solveMmckQueue(8, 1, 10, 10).rejectedShare).toBeCloseTo(computeErlangB(8, 10), 12);
    expect(solveMmckQueue(8, 1, 10, 2000).waitedShare).toBeCloseTo(computeErlangC(8, 10), 10);
    expect(solveMmckQueue(8, 1, 10, 2000).meanWait).toBeCloseTo(computeMmcMeanWait(8, 1, 10), 10);
    // By Little's law, the number of calls in the system is the accepted rate × (wait + service time).
    const queue = solveMmckQueue(18, 0.5, 10, 16);
    expect(queue.meanInSystem).toBeCloseTo(18 * (1 - queue.rejectedShare) * (queue.meanWait + 0.5), 10);
    expect(solveMmckQueue(1000, 1, 10, 100_000).rejectedShare).toBeCloseTo(0.99, 6);
  });

  it('the cold-start share matches hand-computed values and limiting cases', () => {
    // With negligible service time, a request is cold only if the previous one came more than the idle
    // timeout ago.
    expect(computeColdStartShare({ rate: 0.1, meanService: 1e-9, idle: 10 })).toBeCloseTo(Math.exp(-1), 6);
    // With an idle timeout of 0 every request is a cold start, and with a very long one none is.
    expect(computeColdStartShare({ rate: 3, meanService: 1, idle: 0 })).toBeCloseTo(1, 9);
    expect(computeColdStartShare({ rate: 3, meanService: 1, idle: 1e4, limit: 3 })).toBeCloseTo(0, 9);
    // With a concurrency limit of 1, only the gap between arrivals matters, whatever the service time.
    expect(computeColdStartShare({ rate: 2, meanService: 5, idle: 0.7, limit: 1 })).toBeCloseTo(
      Math.exp(-1.4),
      9,
    );
    // With a limit of 2, the time from one to two requests in flight has a phase-type distribution with λ = µ
    // = 1. We integrate its 2×2 system numerically.
    const t = 1.3;
    const h = 1e-5;
    let [a, b] = [0, 1]; // These are the probabilities of 0 and 1 requests in flight.
    for (let x = 0; x < t; x += h) [a, b] = [a + h * (b - a), b + h * (a - 2 * b)];
    const expected = (Math.exp(-t) + (a + b)) / 2;
    expect(computeColdStartShare({ rate: 1, meanService: 1, idle: t, limit: 2 })).toBeCloseTo(expected, 3);
  });

  it('computes burst duration, redelivery share, and nested retry counts', () => {
    expect(computeTokenBucketBurstSeconds(300 * 1000, 1000, 3000)).toBe(150);
    expect(computeTokenBucketBurstSeconds(100, 10, 10)).toBe(Number.POSITIVE_INFINITY);
    expect(computeRedeliveryShare(10, 30)).toBeCloseTo(Math.exp(-3), 12);
    expect(computeRetryAmplification(5, 3, 1)).toBe(243);
    expect(computeRetryAmplification(1, 3, 0.5)).toBeCloseTo(1.75, 12);
    expect(computeRetryAmplification(4, 3, 0)).toBe(1);
  });
});

describe('simulation agrees with theory', () => {
  it.each(QUEUEING_THEORY_CASES)('$name', { tags: 'slow' }, (testCase) => {
    const row = compareWithTheory(testCase);
    expect(row, `${row.simulated} simulated, ${row.theory} expected`).toMatchObject({ agrees: true });
  });
});
