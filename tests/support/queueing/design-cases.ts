import { parseKeyDistribution } from '@quorum/sim';
import { getElementOrThrow, requireDefined } from '@quorum/util';
import { sum } from 'es-toolkit/math';
import { parseRunnableDesign } from '../../../src/load-simulator/analysis/evaluate.ts';
import { simulateDesign } from '../../../src/load-simulator/simulation/index.ts';
import type { DesignRunMetrics } from '../../../src/load-simulator/simulation/metrics.ts';
import type { BenchmarkResult } from '../benchmark-result.ts';
import {
  computeErlangB,
  computeJacksonNetworkLatency,
  computeMg1MeanWait,
  computeMmcMeanWait,
  computePriorityQueueMeanWaits,
  computeRetryAmplification,
  estimateLruHitRatio,
  solveMmckQueue,
} from './formulas.ts';

/**
 * A design in the text format that users write, with the closed-form results that its simulation must match.
 */
export interface DesignTheoryCase {
  readonly name: string;
  /** Poisson arrivals per second from a client named `people`, which effectively never times out. */
  readonly rate: number;
  readonly design: string;
  readonly seconds: number;
  getComparisons(
    result: DesignRunMetrics,
  ): readonly (readonly [metric: string, simulated: number, theory: number, percent: number])[];
}

const findComponent = (result: DesignRunMetrics, name: string) =>
  requireDefined(
    result.components.find((c) => c.name === name),
    `the component ${name}`,
  );
const describeService = (name: string, concurrency: number, work: string, queue = 100_000) =>
  `${name}: service, 1 instance, concurrency ${concurrency}, queue of ${queue}, ${work}`;
const describeUnboundedService = (name: string, work: string) => describeService(name, 10_000, work);
const RETRY_SETTINGS = '2 retries, backoff 1 ms';

export const DESIGN_THEORY_CASES: readonly DesignTheoryCase[] = [
  {
    name: 'M/M/10 at 8 Erlang',
    rate: 80,
    design: `${describeService('a', 10, 'exp:100')}; people -> a`,
    seconds: 5000,
    getComparisons: (result) => [
      [
        'mean time (ms)',
        findComponent(result, 'a').latency.mean,
        100 + computeMmcMeanWait(80, 0.1, 10) * 1000,
        1,
      ],
      ['utilization', findComponent(result, 'a').utilization, 0.8, 1],
      [
        'queue length = rate × wait (Little’s law)',
        findComponent(result, 'a').waiting.mean,
        80 * computeMmcMeanWait(80, 0.1, 10),
        5,
      ],
    ],
  },
  ...[5, 0].map(
    (queue): DesignTheoryCase => ({
      name: `M/M/10/${10 + queue} at 12 Erlang`,
      rate: 80,
      design: `${describeService('a', 10, 'exp:150', queue)}; people -> a`,
      seconds: 2000,
      getComparisons: (result) => [
        [
          'refused',
          findComponent(result, 'a').refused / findComponent(result, 'a').requestCount,
          queue === 0 ? computeErlangB(12, 10) : solveMmckQueue(80, 0.15, 10, 15).rejectedShare,
          2,
        ],
      ],
    }),
  ),
  {
    name: 'M/M/4 on CPU cores',
    rate: 70,
    design: `${describeUnboundedService('a', 'exp:40')}, 4 vCPUs; people -> a`,
    seconds: 2000,
    getComparisons: (result) => [
      [
        'mean time (ms)',
        findComponent(result, 'a').latency.mean,
        40 + computeMmcMeanWait(70, 0.04, 4) * 1000,
        3,
      ],
      ['utilization', findComponent(result, 'a').utilization, 0.7, 1],
      ['queue length', findComponent(result, 'a').waiting.mean, 70 * computeMmcMeanWait(70, 0.04, 4), 8],
    ],
  },
  {
    name: 'M/D/1 on a row lock',
    rate: 30,
    design: 'a: database, exactly 20 ms, 0% reads, hot row 100%; people -> a',
    seconds: 2000,
    getComparisons: (result) => [
      [
        'mean time (ms)',
        findComponent(result, 'a').latency.mean,
        20 + computeMg1MeanWait(30, 0.02, 0) * 1000,
        3,
      ],
    ],
  },
  {
    name: 'slowest of four shards',
    rate: 20,
    design: 'a: elasticsearch, 4 shards, 100% reads, exp:10, 16 vCPUs; people -> a',
    seconds: 1000,
    // The slowest of n exponential times with mean m takes m × (1/n + … + 1) (Rényi 1953).
    getComparisons: (result) => [
      ['mean time (ms)', findComponent(result, 'a').latency.mean, 10 * (1 / 4 + 1 / 3 + 1 / 2 + 1), 2],
    ],
  },
  {
    name: 'open Jackson network',
    rate: 50,
    design: `${describeUnboundedService('front', 'exp:5')}; ${describeService('a', 3, 'exp:25')}; ${describeService('b', 1, 'exp:40')}
      people -> front -> a; front -> b: 30 %; front -> a: 50 %`,
    seconds: 5000,
    getComparisons: (result) => [
      [
        'M/M/3 stage (ms)',
        findComponent(result, 'a').latency.mean,
        25 + computeMmcMeanWait(75, 0.025, 3) * 1000,
        2,
      ],
      [
        'M/M/1 stage (ms)',
        findComponent(result, 'b').latency.mean,
        40 + computeMmcMeanWait(15, 0.04, 1) * 1000,
        4,
      ],
      [
        'end to end (ms)',
        getElementOrThrow(result.clients, 0).latency.mean,
        5 +
          1000 *
            computeJacksonNetworkLatency(50, [
              { visits: 1.5, meanService: 0.025, servers: 3 },
              { visits: 0.3, meanService: 0.04, servers: 1 },
            ]),
        2,
      ],
    ],
  },
  ...Object.entries({ 'fixed:10': 0, 'mix:0.9*fixed:5+0.1*fixed:55': 2.25 }).map(
    ([work, variation]): DesignTheoryCase => ({
      name: `M/G/1 without hedging, ${work}`,
      rate: 70,
      design: `${describeService('a', 1, work)}; people -> a`,
      seconds: 5000,
      getComparisons: (result) => [
        [
          'mean time (ms)',
          findComponent(result, 'a').latency.mean,
          10 + computeMg1MeanWait(70, 0.01, variation) * 1000,
          5,
        ],
      ],
    }),
  ),
  {
    name: 'three layers of three attempts, half of the calls fail',
    rate: 20,
    design: `${describeUnboundedService('a', 'fixed:1')}; ${describeUnboundedService('b', 'fixed:1')}; ${describeUnboundedService('c', 'fixed:1')}, 50% error rate
      people -> a: ${RETRY_SETTINGS}; a -> b: ${RETRY_SETTINGS}; b -> c: ${RETRY_SETTINGS}`,
    seconds: 1000,
    getComparisons: (result) => [
      [
        'calls per request',
        findComponent(result, 'c').requestCount / getElementOrThrow(result.clients, 0).sent,
        computeRetryAmplification(3, 3, 0.5),
        3,
      ],
    ],
  },
  {
    name: 'join of two parallel calls',
    rate: 20,
    design: `${describeUnboundedService('api', 'fixed:0')}; ${describeUnboundedService('a', 'exp:30')}; ${describeUnboundedService('b', 'exp:60')}
      people -> api -> a; api -> b: in parallel`,
    seconds: 2000,
    getComparisons: (result) => [
      [
        'maximum of two exponentials (ms)',
        findComponent(result, 'api').latency.mean,
        30 + 60 - 1 / (1 / 30 + 1 / 60),
        2,
      ],
    ],
  },
  ...[20, 15].map(
    (awaited): DesignTheoryCase => ({
      name: `scatter-gather that waits for ${awaited} of 20 calls`,
      rate: 20,
      design: `${describeUnboundedService('api', 'fixed:0')}; ${describeUnboundedService('a', 'exp:10')}
      people -> api; api -> a: 20 times, in parallel${awaited < 20 ? `, first ${awaited}` : ''}`,
      seconds: 300,
      // While n calls are open, the next response takes a mean of 10 ms / n (Rényi 1953).
      getComparisons: (result) => [
        [
          'order statistic of 20 exponentials (ms)',
          findComponent(result, 'api').latency.mean,
          sum(Array.from({ length: awaited }, (_, i) => 10 / (20 - i))),
          2,
        ],
      ],
    }),
  ),
  {
    name: 'M/M/1 with three non-preemptive priorities',
    rate: 25,
    design: `urgent: client, 20/s, high priority; batch: client, 25/s, low priority, timeout 60 min
      ${describeService('a', 1, 'exp:10')}; people & urgent & batch -> a`,
    seconds: 5000,
    getComparisons: (result) => {
      const waits = computePriorityQueueMeanWaits([20, 25, 25], 0.01, 1);
      return ['urgent', 'people', 'batch'].map((name, rank) => [
        `mean time of priority ${rank + 1} = Cobham’s formula (ms)`,
        requireDefined(
          result.clients.find((client) => client.name === name),
          name,
        ).latency.mean,
        10 + getElementOrThrow(waits, rank) * 1000,
        3,
      ]);
    },
  },
  {
    name: 'stampede on one key with a 1 s TTL and a 200 ms fetch',
    rate: 500,
    design: `a: cache, 1 entry, 1 key, TTL 1 s, fixed:0.01; ${describeUnboundedService('b', 'fixed:200')}
      people -> a -> b`,
    seconds: 140,
    // Every request misses until the first fetch returns. The last of those misses refreshes the entry one
    // fetch time later.
    getComparisons: (result) => [
      [
        'misses = fetch / (life + 2 fetch)',
        1 - requireDefined(findComponent(result, 'a').hitRate, 'the hit ratio'),
        200 / 1400,
        3,
      ],
    ],
  },
  ...['zipf:0.8', 'zipf:1.2', 'uniform'].map(
    (keys): DesignTheoryCase => ({
      name: `LRU cache of 500 for 5,000 keys, ${keys}`,
      rate: 1000,
      design: `a: cache, 500 entries, 5,000 keys, keys ${keys}, fixed:0.01; people -> a`,
      seconds: 300,
      getComparisons: (result) => [
        [
          'hits = Che’s approximation',
          requireDefined(findComponent(result, 'a').hitRate, 'the hit ratio'),
          estimateLruHitRatio(parseKeyDistribution(keys).shares(5000), 500),
          2,
        ],
      ],
    }),
  ),
];

export function compareDesignWithTheory({
  name,
  rate,
  design,
  seconds,
  getComparisons,
}: DesignTheoryCase): BenchmarkResult[] {
  const parsed = parseRunnableDesign(`people: client, ${rate}/s, timeout 60 min\n${design}`);
  const parseError = parsed.diagnostics.find(({ kind }) => kind === 'unrecognized');
  if (parseError) throw new Error(parseError.message);
  return getComparisons(simulateDesign(parsed.design, { seed: 1, seconds })).map(
    ([label, value, theory, percent]) => ({
      name: `design, ${name}: ${label}`,
      value,
      unit: '',
      target: `${theory.toPrecision(4)} ± ${percent} %`,
      ok: Math.abs(value / theory - 1) < percent / 100,
    }),
  );
}
