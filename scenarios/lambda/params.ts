import {
  arrivalsParam,
  booleanParam,
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';
import { LAMBDA_ASSUMPTIONS, LAMBDA_LIMITS } from '@quorum/sim/aws/lambda';

export const describeLambdaLimit = (name: keyof typeof LAMBDA_LIMITS): string =>
  `${LAMBDA_LIMITS[name].description} (${LAMBDA_LIMITS[name].source})`;

/** Parameters of the function, its AWS account, and its callers. */
export const lambdaFunctionParams = {
  source: choiceParam({
    description:
      'how the function is invoked: synchronous requests, asynchronous events, or records from a stream',
    choices: ['request', 'async', 'stream'],
    default: 'request',
  }),
  arrivals: arrivalsParam({
    description: 'arrival pattern and rate of requests, events or records',
    default: 'poisson:1',
  }),
  duration: distributionParam({ description: 'execution time of the handler', default: 'exp:250' }),
  coldStart: distributionParam({
    description: `time to initialize a new environment (INIT); ${LAMBDA_ASSUMPTIONS.coldStart.rationale}`,
    default: LAMBDA_ASSUMPTIONS.coldStart.value,
  }),
  idleLifetime: distributionParam({
    description: `how long an idle environment is kept; this is an assumption, since ${LAMBDA_ASSUMPTIONS.idleLifetime.rationale}`,
    default: LAMBDA_ASSUMPTIONS.idleLifetime.value,
  }),
  concurrencyLimit: intParam({
    description: describeLambdaLimit('concurrencyLimit'),
    unit: 'requests in flight',
    default: LAMBDA_LIMITS.concurrencyLimit.value,
    min: 1,
    max: 100_000,
  }),
  reserved: intParam({
    description:
      'reserved concurrency, which is both a guarantee and a cap; -1 means none, and 0 disables the function',
    unit: 'requests in flight',
    default: -1,
    min: -1,
    max: 100_000,
  }),
  provisioned: intParam({
    description: 'provisioned concurrency, the number of environments initialized in advance and kept warm',
    unit: 'environments',
    default: 0,
    min: 0,
    max: 100_000,
  }),
  neighborRate: numberParam({
    description:
      'request rate of another function in the same account, with Poisson arrivals and the same durations',
    unit: 'per second',
    default: 0,
    min: 0,
    max: 100_000,
  }),
  unreservedFloor: intParam({
    description: describeLambdaLimit('unreservedFloor'),
    unit: 'requests in flight',
    default: LAMBDA_LIMITS.unreservedFloor.value,
    min: 0,
    max: 100_000,
  }),
  scalingRate: intParam({
    description: describeLambdaLimit('scalingRate'),
    unit: 'environments per 10 s',
    default: LAMBDA_LIMITS.scalingRate.value,
    min: 1,
    max: 1_000_000_000,
  }),
  requestsPerConcurrency: numberParam({
    description: describeLambdaLimit('requestsPerConcurrency'),
    unit: 'per second',
    default: LAMBDA_LIMITS.requestsPerConcurrency.value,
    min: 0.1,
    max: 1_000_000,
  }),
  timeout: numberParam({
    description: describeLambdaLimit('timeout'),
    unit: 'ms',
    default: LAMBDA_LIMITS.timeout.value,
    min: 1,
    max: LAMBDA_LIMITS.timeout.value,
  }),
  simSeconds: numberParam({
    description: 'duration of the run',
    unit: 's',
    default: 60,
    min: 0.1,
    max: 10_000_000,
  }),
  warmup: numberParam({
    description: 'warm-up period; requests that arrive during it are excluded from the metrics',
    unit: 'ms',
    default: 0,
    min: 0,
    max: 1e10,
  }),
  errors: fractionParam('fraction of asynchronous invocations that end in a function error'),
  poison: intParam({
    description: 'position of the poison event or record that always fails, or 0 for none',
    unit: '',
    default: 0,
    min: 0,
    max: 1_000_000,
  }),
  deadLetters: booleanParam({
    description:
      'whether discarded events go to a dead-letter queue or on-failure destination instead of being lost',
    default: true,
  }),
} as const;

export type LambdaFunctionParams = ParamValues<typeof lambdaFunctionParams>;

/** Returns the expected number of requests, events, or records in the whole run. */
export const estimateLambdaRequestCount = (params: LambdaFunctionParams): number =>
  (params.arrivals.rate + params.neighborRate) * params.simSeconds;

/** Returns an error message if the parameters conflict, or `undefined` if they are valid. */
export function validateLambdaFunctionParams(params: LambdaFunctionParams): string | undefined {
  if (params.warmup >= params.simSeconds * 1000)
    return `warmup (${params.warmup} ms) must be shorter than the run (simSeconds=${params.simSeconds}), or there is nothing to measure.`;
  if (params.reserved > 0 && params.reserved > params.concurrencyLimit - params.unreservedFloor)
    return `reserved (${params.reserved}) can be at most ${Math.max(0, params.concurrencyLimit - params.unreservedFloor)}, because unreservedFloor (${params.unreservedFloor}) of concurrencyLimit (${params.concurrencyLimit}) must remain available to other functions.`;
  const maxProvisioned = params.reserved >= 0 ? params.reserved : params.concurrencyLimit;
  if (params.provisioned > maxProvisioned)
    return `provisioned (${params.provisioned}) cannot exceed ${params.reserved >= 0 ? 'reserved' : 'concurrencyLimit'} (${maxProvisioned}).`;
  return undefined;
}

const MAX_EVENTS = 3000;

/** Adds the restrictions of the variants that simulate each event individually. */
export function validateAsyncOrStreamParams(params: LambdaFunctionParams): string | undefined {
  if (params.neighborRate > 0)
    return 'neighborRate requires source=request, because the other function is invoked synchronously.';
  const eventCount = estimateLambdaRequestCount(params);
  if (eventCount > MAX_EVENTS)
    return `source=${params.source} can simulate at most ${MAX_EVENTS} events, but arrivals × simSeconds comes to about ${Math.round(eventCount)}.`;
  return validateLambdaFunctionParams(params);
}
