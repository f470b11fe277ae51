import {
  arrivalsParam,
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

/**
 * The defaults are smaller than resilience4j's so that the breaker opens and closes within one short
 * timeline. resilience4j uses a sliding window of 100 calls, a minimum of 100 calls, a 60 s wait in the open
 * state, and 10 permitted calls in the half-open state (CircuitBreakerConfig, as of 2026).
 */
export const circuitBreakerParams = {
  arrivals: arrivalsParam({
    description: 'arrival pattern of calls from the web service',
    default: 'poisson:30',
  }),
  service: distributionParam({
    description: 'service time of the dependency while it is healthy',
    default: 'uniform:10:30',
  }),
  servers: intParam({
    description: 'concurrency of the dependency; additional calls wait in its queue',
    unit: 'calls',
    min: 1,
    max: 1000,
    default: 8,
  }),
  timeout: intParam({
    description: 'how long the caller waits for a response',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 250,
  }),
  breaker: choiceParam({
    description: 'whether calls go through a circuit breaker',
    choices: ['on', 'off'],
    default: 'on',
  }),
  window: intParam({
    description: 'size of the sliding window of recent calls',
    unit: 'calls',
    min: 1,
    max: 1000,
    default: 20,
  }),
  minimumCalls: intParam({
    description: 'minimum number of calls before the breaker can open',
    unit: 'calls',
    min: 1,
    max: 1000,
    default: 10,
  }),
  failureThreshold: numberParam({
    description: 'failure rate at which the breaker opens',
    unit: 'share',
    min: 0.01,
    max: 1,
    default: 0.5,
  }),
  slowCall: intParam({
    description: 'latency at which a call counts as slow',
    unit: 'ms',
    min: 1,
    max: 60_000,
    default: 150,
  }),
  slowThreshold: numberParam({
    description: 'slow-call rate at which the breaker opens',
    unit: 'share',
    min: 0.01,
    max: 1,
    default: 1,
  }),
  openFor: intParam({
    description: 'minimum time that the breaker stays open',
    unit: 'ms',
    min: 1,
    max: 600_000,
    default: 700,
  }),
  halfOpenCalls: intParam({
    description: 'number of probe calls allowed while half-open',
    unit: 'calls',
    min: 1,
    max: 100,
    default: 4,
  }),
  bulkhead: intParam({
    description: 'concurrency limit for calls that the breaker lets through; 0 disables it',
    unit: 'calls',
    min: 0,
    max: 1000,
    default: 0,
  }),
  bulkheadRejections: choiceParam({
    description: 'whether the breaker ignores calls that the bulkhead rejects or counts them as failures',
    choices: ['ignored', 'counted'],
    default: 'ignored',
  }),
  degradedFrom: intParam({
    description: 'when the dependency becomes degraded',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 1500,
  }),
  degradedUntil: intParam({
    description: 'when the dependency recovers',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 3600,
  }),
  degradedErrorRate: fractionParam('error rate of the dependency while it is degraded', 0.95),
  degradedService: distributionParam({
    description: 'service time of the dependency while it is degraded',
    default: 'uniform:10:30',
  }),
  flapEvery: intParam({
    description:
      'how often the dependency flaps between degraded and healthy during the outage; 0 keeps it degraded',
    unit: 'ms',
    min: 0,
    max: 60_000,
    default: 0,
  }),
  clientErrors: fractionParam(
    'fraction of calls that are client errors, which do not count as dependency failures',
    0.03,
  ),
  latency: latencyParam('uniform:1:3'),
  simSeconds: numberParam({ description: 'length of the run', unit: 's', min: 0.5, max: 600, default: 7 }),
};
export type CircuitBreakerParams = ParamValues<typeof circuitBreakerParams>;

export const MAX_SIMULATED_CALLS = 200_000;
