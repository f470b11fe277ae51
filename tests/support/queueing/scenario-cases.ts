import bulkhead from '../../../scenarios/bulkhead/scenario.ts';
import dynamodb from '../../../scenarios/dynamodb/scenario.ts';
import lambda from '../../../scenarios/lambda/scenario.ts';
import sqs from '../../../scenarios/sqs/scenario.ts';
import timeoutRetry from '../../../scenarios/timeout-retry/scenario.ts';
import type { QueueingTheoryCase } from './compare-scenario.ts';
import {
  computeColdStartShare,
  computeErlangB,
  computeErlangC,
  computeMeanConcurrency,
  computeMmcMeanWait,
  computeRedeliveryShare,
  computeRetryAmplification,
  computeTokenBucketBurstSeconds,
  solveMmckQueue,
} from './formulas.ts';

const createQueueParams = (options: {
  rate: number;
  meanMs: number;
  servers: number;
  queue: number;
  seconds: number;
  service?: string;
}) => ({
  arrivals: `poisson:${options.rate}`,
  service: options.service ?? `exp:${options.meanMs}`,
  servers: String(options.servers),
  queue: String(options.queue),
  simSeconds: String(options.seconds),
  warmup: '60000',
  otherRate: '0',
});

const bulkheadCase = { scenario: bulkhead, preset: 'isolated' } as const;

const createLambdaParams = (options: Record<string, string>) => ({
  coldStart: 'fixed:0',
  scalingRate: '1000000',
  requestsPerConcurrency: '100000',
  ...options,
});
const lambdaCase = { scenario: lambda, preset: 'cold-start' } as const;

/** These describe token buckets: the load per second, the refill rate per second and the capacity. */
const bucket = { rate: 300, refill: 100, tokens: 300 * 100 };
const scaling = { rate: 1000, refill: 100, tokens: 1000, seconds: 40 };

/**
 * Processing often exceeds the visibility timeout, and there are enough consumers that nothing else causes
 * redeliveries.
 */
const createRedeliveryCase = (meanMs: number, visibilityMs: number) => ({
  scenario: sqs,
  preset: 'visibility-timeout',
  assumes: 'exponential processing times, no heartbeat, no dead-letter queue',
  settings: {
    messages: '400',
    consumers: '5',
    arrivals: 'poisson:0.2',
    work: `exp:${meanMs}`,
    visibility: String(visibilityMs),
    latency: 'fixed:0.1',
    maxReceives: '1000',
  },
  metric: 'redelivered_share',
  theory: computeRedeliveryShare(meanMs, visibilityMs),
});

const createNestedRetryCase = (layers: number, attempts: number, failure: number, requests: number) => ({
  scenario: timeoutRetry,
  preset: 'nested-retries',
  assumes: 'calls to the last layer fail independently, no slow calls, no backoff',
  settings: {
    layers: String(layers),
    attempts: String(attempts),
    errors: String(failure),
    timeout: '0',
    triggerUntil: '0',
    service: 'fixed:1',
    servers: '100',
    arrivals: `poisson:${requests / 100}`,
    simSeconds: '100',
  },
  metric: 'amplification',
  theory: computeRetryAmplification(layers, attempts, failure),
});

const finiteQueue = solveMmckQueue(18, 0.5, 10, 10 + 6);

export const QUEUEING_THEORY_CASES: readonly QueueingTheoryCase[] = [
  {
    ...bulkheadCase,
    name: 'bulkhead, no queue: rejection rate = Erlang B (8 Erlang, 10 permits)',
    assumes: 'Poisson calls, exponential times',
    settings: createQueueParams({ rate: 80, meanMs: 100, servers: 10, queue: 0, seconds: 10_000 }),
    metric: 'rejected_share',
    theory: computeErlangB(8, 10),
    tolerance: 0.02,
  },
  {
    ...bulkheadCase,
    name: 'bulkhead, no queue: Erlang B is insensitive to the service time distribution',
    assumes: 'Poisson calls, a mix of short and long calls of the same mean',
    settings: createQueueParams({
      rate: 80,
      meanMs: 100,
      servers: 10,
      queue: 0,
      seconds: 10_000,
      service: 'mix:0.9*fixed:50+0.1*exp:550',
    }),
    metric: 'rejected_share',
    theory: computeErlangB(8, 10),
    tolerance: 0.03,
  },
  {
    ...bulkheadCase,
    name: 'bulkhead, long queue: probability of waiting = Erlang C (8 Erlang, 10 permits)',
    assumes: 'Poisson calls, exponential times, queue never full',
    settings: createQueueParams({ rate: 80, meanMs: 100, servers: 10, queue: 100_000, seconds: 10_000 }),
    metric: 'waited_share',
    theory: computeErlangC(8, 10),
    tolerance: 0.03,
  },
  {
    ...bulkheadCase,
    name: 'bulkhead, long queue: mean wait (ms) of M/M/c',
    assumes: 'as above',
    settings: createQueueParams({ rate: 80, meanMs: 100, servers: 10, queue: 100_000, seconds: 10_000 }),
    metric: 'wait_mean_ms',
    theory: computeMmcMeanWait(80, 0.1, 10) * 1000,
    tolerance: 0.06,
  },
  {
    ...bulkheadCase,
    name: 'bulkhead, M/M/10/16: rejection rate',
    assumes: 'Poisson calls, exponential times',
    settings: createQueueParams({ rate: 18, meanMs: 500, servers: 10, queue: 6, seconds: 40_000 }),
    metric: 'rejected_share',
    theory: finiteQueue.rejectedShare,
    tolerance: 0.04,
  },
  {
    ...bulkheadCase,
    name: 'bulkhead, M/M/10/16: probability of waiting',
    assumes: 'as above',
    settings: createQueueParams({ rate: 18, meanMs: 500, servers: 10, queue: 6, seconds: 40_000 }),
    metric: 'waited_share',
    theory: finiteQueue.waitedShare,
    tolerance: 0.02,
  },
  {
    ...bulkheadCase,
    name: 'bulkhead, M/M/10/16: mean number in the system',
    assumes: 'as above',
    settings: createQueueParams({ rate: 18, meanMs: 500, servers: 10, queue: 6, seconds: 40_000 }),
    metric: 'mean_in_system',
    theory: finiteQueue.meanInSystem,
    tolerance: 0.01,
  },
  {
    ...lambdaCase,
    name: 'lambda at its limit: throttled = Erlang B (18 Erlang, limit 20)',
    assumes: 'Poisson requests, no cold starts, no scaling limit; any duration',
    settings: createLambdaParams({
      arrivals: 'poisson:60',
      duration: 'lognormal:5.578:0.5',
      concurrencyLimit: '20',
      unreservedFloor: '0',
      simSeconds: '20000',
      warmup: '60000',
    }),
    metric: 'throttled_share',
    theory: computeErlangB((60 * Math.exp(5.578 + 0.125)) / 1000, 20),
    tolerance: 0.03,
  },
  {
    ...lambdaCase,
    name: 'lambda: mean concurrency = rate × duration (Little)',
    assumes: 'no limit reached, no cold starts',
    settings: createLambdaParams({
      arrivals: 'poisson:60',
      duration: 'exp:300',
      simSeconds: '20000',
      warmup: '60000',
    }),
    metric: 'concurrency_mean',
    theory: computeMeanConcurrency(60, 0.3),
    tolerance: 0.01,
  },
  {
    ...lambdaCase,
    name: 'lambda, non-overlapping requests: cold start rate = exp(-rate × idle)',
    assumes: 'Poisson requests, fixed idle lifetime, load 0.0002 Erlang',
    settings: createLambdaParams({
      arrivals: 'poisson:0.02',
      duration: 'fixed:10',
      idleLifetime: 'fixed:60000',
      simSeconds: '10000000',
      warmup: '600000',
    }),
    metric: 'cold_share',
    theory: Math.exp(-0.02 * 60),
    tolerance: 0.01,
  },
  {
    ...lambdaCase,
    name: 'lambda, most recently used first: cold start rate (2 Erlang, idle 5 s)',
    assumes: 'Poisson requests, exponential durations, fixed idle lifetime, cold starts take no time',
    settings: createLambdaParams({
      arrivals: 'poisson:2',
      duration: 'exp:1000',
      idleLifetime: 'fixed:5000',
      simSeconds: '400000',
      warmup: '600000',
    }),
    metric: 'cold_share',
    theory: computeColdStartShare({ rate: 2, meanService: 1, idle: 5 }),
    tolerance: 0.02,
  },
  {
    ...lambdaCase,
    name: 'lambda, most recently used first: cold start rate (20 Erlang, idle 60 s)',
    assumes: 'as above',
    settings: createLambdaParams({
      arrivals: 'poisson:20',
      duration: 'exp:1000',
      idleLifetime: 'fixed:60000',
      simSeconds: '100000',
      warmup: '2000000',
    }),
    metric: 'cold_share',
    theory: computeColdStartShare({ rate: 20, meanService: 1, idle: 60 }),
    tolerance: 0.06,
  },
  {
    ...lambdaCase,
    name: 'lambda with a limit of 4: cold start rate of served requests',
    assumes: 'as above, M/M/4/4',
    settings: createLambdaParams({
      arrivals: 'poisson:2',
      duration: 'exp:1000',
      idleLifetime: 'fixed:3000',
      concurrencyLimit: '4',
      unreservedFloor: '0',
      simSeconds: '400000',
      warmup: '600000',
    }),
    metric: 'cold_share',
    theory: computeColdStartShare({ rate: 2, meanService: 1, idle: 3, limit: 4 }),
    tolerance: 0.02,
  },
  {
    scenario: dynamodb,
    preset: 'burst-then-throttle',
    name: 'dynamodb: 300 writes/s on 100 provisioned, 300 s of burst capacity: burst duration = tokens / (rate - refill)',
    assumes: 'a full token bucket, Poisson writes of one unit',
    settings: {
      arrivals: `poisson:${bucket.rate}`,
      keys: '500',
      itemSize: 'fixed:1',
      writeCapacity: String(bucket.refill),
      burstAtStart: '300',
      simSeconds: '300',
    },
    metric: 'first_throttle_s',
    theory: computeTokenBucketBurstSeconds(bucket.tokens, bucket.refill, bucket.rate),
    tolerance: 0.02,
    runs: 5,
  },
  {
    ...lambdaCase,
    preset: 'scaling-rate',
    name: 'lambda: demand for 1,000 new environments/s, burst of 1,000, refill of 100/s: throttle rate',
    assumes: 'a full token bucket, requests that never end, no other limit',
    settings: createLambdaParams({
      arrivals: `poisson:${scaling.rate}`,
      duration: 'fixed:900000',
      concurrencyLimit: '100000',
      scalingRate: String(scaling.tokens),
      simSeconds: String(scaling.seconds),
    }),
    metric: 'throttled_share',
    theory: 1 - (scaling.tokens + scaling.refill * scaling.seconds) / (scaling.rate * scaling.seconds),
    tolerance: 0.005,
  },
  {
    ...createRedeliveryCase(20_000, 30_000),
    name: 'sqs: receives that outlast the timeout = exp(-visibility / mean), mean 20 s, timeout 30 s',
    tolerance: 0.06,
    runs: 16,
  },
  {
    ...createRedeliveryCase(10_000, 10_000),
    name: 'sqs: receives that outlast the timeout, mean 10 s, timeout 10 s',
    tolerance: 0.04,
    runs: 16,
  },
  {
    ...createNestedRetryCase(5, 3, 1, 2000),
    name: 'timeout-retry, five layers of three attempts, all calls fail: 3^5 calls per request',
    // The last requests are still retrying when the run ends.
    tolerance: 0.005,
  },
  {
    ...createNestedRetryCase(3, 3, 0.7, 20_000),
    name: 'timeout-retry, three layers of three attempts, 70% of calls fail: calls per request',
    tolerance: 0.03,
  },
  {
    ...createNestedRetryCase(1, 3, 0.5, 20_000),
    name: 'timeout-retry, one layer of three attempts, half of the calls fail: calls per request',
    tolerance: 0.02,
  },
];
