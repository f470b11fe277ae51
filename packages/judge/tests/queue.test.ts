import { parseDistribution } from '@quorum/sim';
import { mean, range, sum } from 'es-toolkit';
import { describe, expect, it } from 'vitest';
import { type Delay, type Queue, simulateLatencies, simulateP99 } from '../src/load/queue.ts';

const SEEDS = range(60);
const HOLD_MS = 10;

const simulate = (queue: Queue) => SEEDS.flatMap((seed) => [...simulateLatencies([], queue, seed)]);
const createSteadyQueue = (utilization: number, servers = 1, share = 1): Queue => ({
  utilization,
  servers,
  share,
  holdMs: HOLD_MS,
});
const createDelay = (distribution: string, share = 1): Delay => ({
  time: parseDistribution(distribution),
  share,
});
const getShareWithin = (waits: number[], ms: number) =>
  waits.filter((wait) => wait <= ms).length / waits.length;
const expectNear = (actual: number, expected: number, tolerance: number) =>
  expect(Math.abs(actual / expected - 1), `${actual} against ${expected}`).toBeLessThan(tolerance);
const logFactorial = (n: number) => sum(range(1, n + 1).map(Math.log));

describe('a steady queue', () => {
  it.each([0.3, 0.6, 0.85])('has the Pollaczek-Khinchine mean wait at a utilization of %d', (utilization) => {
    const expected = (utilization * HOLD_MS) / (2 * (1 - utilization));
    expectNear(mean(simulate(createSteadyQueue(utilization))), expected, 0.05);
  });

  it.each([0, 0.5, 2, 5, 6.5])('has Erlang’s M/D/1 distribution of waits at %d service times', (t) => {
    const utilization = 0.7;
    const terms = range(Math.floor(t) + 1).map(
      (k) => (utilization * (k - t)) ** k * Math.exp(-utilization * (k - t) - logFactorial(k)),
    );
    const share = getShareWithin(simulate(createSteadyQueue(utilization)), t * HOLD_MS);
    expect(Math.abs(share - (1 - utilization) * sum(terms))).toBeLessThan(0.005);
  });

  it.each([
    [2, 0.7],
    [8, 0.8],
  ])('has Crommelin’s M/D/c mean wait with %d servers at a utilization of %d', (servers, utilization) => {
    // The mean wait is the sum over n of E[max(0, arrivals in n service times − n × servers)] / (n × arrival rate).
    const load = servers * utilization;
    const terms = range(1, 60).map((n) => {
      const excesses = range(1, 120).map((excess) => {
        const arrivals = n * servers + excess;
        return excess * Math.exp(arrivals * Math.log(n * load) - n * load - logFactorial(arrivals));
      });
      return sum(excesses) / (n * load);
    });
    expectNear(mean(simulate(createSteadyQueue(utilization, servers))), sum(terms) * HOLD_MS, 0.05);
  });

  it('makes only the requests that need a server wait', () => {
    expectNear(1 - getShareWithin(simulate(createSteadyQueue(0.5, 1, 0.2)), 0), 0.2 * 0.5, 0.05);
  });
});

it('makes a request wait for the backlog that a spike has built up before it', () => {
  expectNear(simulateP99([], { utilization: 3, seconds: 60 }, 1), 0.99 * 2 * 60_000, 0.001);
});

describe('delays', () => {
  it.each([
    ['fixed times', [createDelay('fixed:3'), createDelay('fixed:4')], 7],
    ['a lognormal time', [createDelay('lognormal:3:0.5')], Math.exp(3 + 2.326 * 0.5)],
    ['two uniform times', [createDelay('uniform:0:100'), createDelay('uniform:0:100')], 200 - Math.sqrt(200)],
    ['a time that 5% of the requests take', [createDelay('uniform:0:100', 0.05)], 80],
    ['a time that too few requests take', [createDelay('fixed:1'), createDelay('fixed:100', 0.002)], 1],
  ])('have the exact p99 of %s', (_name, delays, expected) => {
    expectNear(mean(SEEDS.map((seed) => simulateP99(delays, undefined, seed))), expected, 0.02);
  });
});
