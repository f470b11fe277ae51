import {
  arrivalsParam,
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const bulkheadParams = {
  servers: intParam({
    description:
      'concurrency limit for calls to catalog (the default is 10 in a Hystrix thread pool and 25 in a resilience4j semaphore)',
    unit: 'permits',
    default: 20,
    min: 1,
    max: 10_000,
  }),
  queue: intParam({
    description:
      'queue capacity for calls to catalog (the default is 0 in Hystrix and 100 in a resilience4j thread pool)',
    unit: 'calls',
    default: 0,
    min: 0,
    max: 1_000_000,
  }),
  arrivals: arrivalsParam({ description: 'arrival pattern of calls to catalog', default: 'poisson:100' }),
  service: distributionParam({ description: 'latency of a call to catalog', default: 'exp:100' }),
  simSeconds: numberParam({
    description: 'length of the run',
    unit: 's',
    default: 30,
    min: 0.1,
    max: 10_000_000,
  }),
  warmup: numberParam({
    description: 'warm-up period that is excluded from the metrics',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 1e10,
  }),
  pool: choiceParam({
    description: 'whether each dependency has its own pool of permits or both share one',
    choices: ['isolated', 'shared'],
    default: 'isolated',
  }),
  otherRate: numberParam({
    description: 'rate of calls to reports (Poisson arrivals); 0 disables them',
    unit: 'per second',
    default: 50,
    min: 0,
    max: 100_000,
  }),
  otherServers: intParam({
    description: 'concurrency limit for calls to reports',
    unit: 'permits',
    default: 10,
    min: 1,
    max: 10_000,
  }),
  otherQueue: intParam({
    description: 'queue capacity for calls to reports',
    unit: 'calls',
    default: 0,
    min: 0,
    max: 1_000_000,
  }),
  otherService: distributionParam({
    description: 'latency of a call to reports while it is healthy',
    default: 'exp:80',
  }),
  slowService: distributionParam({
    description: 'latency of a call to reports while it is slow',
    default: 'exp:4000',
  }),
  slowFrom: numberParam({
    description: 'when the reports service slows down',
    unit: 's',
    default: 8,
    min: 0,
    max: 10_000_000,
  }),
  slowUntil: numberParam({
    description: 'when the reports service recovers',
    unit: 's',
    default: 18,
    min: 0,
    max: 10_000_000,
  }),
  errors: fractionParam('fraction of calls that fail; a failed call also releases its permit', 0.01),
};

export type BulkheadParams = ParamValues<typeof bulkheadParams>;
/** The index of the healthy dependency in arrays that have one entry per dependency. */
export const CATALOG_DEPENDENCY_INDEX = 0;
/** The index of the dependency that becomes slow. */
export const REPORTS_DEPENDENCY_INDEX = 1;
export type BulkheadDependencyIndex = typeof CATALOG_DEPENDENCY_INDEX | typeof REPORTS_DEPENDENCY_INDEX;
/** One value for each dependency, indexed by `Dependency`. */
export type PerDependency<T> = [catalog: T, reports: T];
export const estimateBulkheadCallCount = (params: BulkheadParams): number =>
  (params.arrivals.rate + params.otherRate) * params.simSeconds;
