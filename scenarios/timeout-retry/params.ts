import {
  arrivalsParam,
  booleanParam,
  choiceParam,
  distributionParam,
  fractionParam,
  intParam,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

export const timeoutRetryParams = {
  workload: choiceParam({
    description:
      'service sends requests to a service with a queue; contended has all clients update one row with compare-and-set',
    choices: ['service', 'contended'],
    default: 'service',
  }),
  clients: intParam({
    description: 'number of clients, each updating the row once (with workload=contended)',
    unit: 'clients',
    min: 1,
    max: 500,
    default: 12,
  }),
  backoff: choiceParam({
    description: 'backoff strategy between attempts, as defined on the AWS Architecture Blog',
    choices: ['none', 'exponential', 'full-jitter', 'equal-jitter', 'decorrelated'],
    default: 'none',
  }),
  base: numberParam({ description: 'initial backoff delay', unit: 'ms', min: 0.1, max: 60_000, default: 20 }),
  cap: numberParam({
    description: 'maximum backoff delay',
    unit: 'ms',
    min: 0.1,
    max: 600_000,
    default: 2000,
  }),
  attempts: intParam({
    description: 'maximum attempts per request, including the first; 0 means unlimited',
    unit: 'attempts',
    min: 0,
    max: 100,
    default: 3,
  }),
  layers: intParam({
    description: 'number of layers in the call chain, each with its own retries (with workload=service)',
    unit: 'layers',
    min: 1,
    max: 6,
    default: 1,
  }),
  errors: fractionParam('fraction of attempts that return an error (with workload=service)'),
  timeout: intParam({
    description: 'timeout per attempt (with workload=service); 0 disables it',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 250,
  }),
  budget: fractionParam('retry budget as a fraction of requests, enforced by a token bucket; 0 disables it'),
  deadline: booleanParam({
    description: 'whether the caller’s deadline is propagated so that the service can drop expired requests',
    default: false,
  }),
  arrivals: arrivalsParam({ description: 'requests', default: 'poisson:150' }),
  servers: intParam({
    description: 'number of requests that the service can process concurrently',
    unit: 'requests',
    min: 1,
    max: 1000,
    default: 10,
  }),
  service: distributionParam({ description: 'service time per request', default: 'exp:50' }),
  triggerFrom: intParam({
    description: 'when the slowdown starts',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 4000,
  }),
  triggerUntil: intParam({
    description: 'when the slowdown ends; set it below triggerFrom for no slowdown',
    unit: 'ms',
    min: 0,
    max: 600_000,
    default: 7000,
  }),
  slowdown: numberParam({
    description: 'factor by which the service time increases during the slowdown',
    unit: 'times',
    min: 1,
    max: 1000,
    default: 3,
  }),
  latency: latencyParam('uniform:4:6'),
  simSeconds: numberParam({ description: 'length of the run', unit: 's', min: 0.1, max: 3600, default: 20 }),
};
export type TimeoutRetryParams = ParamValues<typeof timeoutRetryParams>;

export const MAX_SIMULATED_REQUESTS = 500_000;
export const MAX_SIMULATED_ATTEMPTS = 1_000_000;

/**
 * Returns how many attempts of one request can reach the service, or 0 for no limit. Retries multiply because
 * each layer repeats all the attempts of the layers below it.
 */
export const getMaxAttemptsPerRequest = (params: TimeoutRetryParams): number =>
  params.attempts ** params.layers;

/**
 * Returns the 1-based number of the attempt that just failed, as counted by the layer that retries next. That
 * is the innermost layer with attempts left, so the layers advance like the digits of an odometer.
 *
 * @param failedAttempts The total number of this request's attempts that have failed at the service.
 */
export function getAttemptNumberAtRetryingLayer(params: TimeoutRetryParams, failedAttempts: number): number {
  if (params.layers === 1 || params.attempts === 0) return failedAttempts;
  let rest = failedAttempts;
  while (rest > 0 && rest % params.attempts === 0) rest /= params.attempts;
  return rest % params.attempts;
}
