import {
  arrivalsParam,
  choiceParam,
  fractionParam,
  intParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';
import { S3_ASSUMPTIONS, S3_LIMITS } from '@quorum/sim/aws/s3';
import { s3ClientParams } from '../params.ts';

export const bucketLoadParams = {
  ...s3ClientParams,
  keys: choiceParam({
    description: 'whether keys are prefixed with the date or with a hash (workload=load)',
    default: 'sequential-date',
    choices: ['sequential-date', 'hashed'],
  }),
  arrivals: arrivalsParam({
    description: 'arrival pattern and rate of requests, excluding retries (workload=load)',
    default: 'poisson:7500',
  }),
  reads: fractionParam('fraction of requests that are reads (workload=load)'),
  writeLimit: numberParam({
    description: 'maximum writes per second for one partition (workload=load)',
    default: S3_LIMITS.writeLimit.value,
    min: 1,
    max: 1e6,
    unit: 'per second',
  }),
  readLimit: numberParam({
    description: 'maximum reads per second for one partition (workload=load)',
    default: S3_LIMITS.readLimit.value,
    min: 1,
    max: 1e6,
    unit: 'per second',
  }),
  splitAfter: numberParam({
    description:
      'how long a partition must stay hot before it is split; not documented by AWS (workload=load)',
    default: S3_ASSUMPTIONS.splitAfter.value,
    min: 100,
    max: 7_200_000,
    unit: 'ms',
  }),
  newDateEvery: numberParam({
    description: 'how often the date prefix changes, or 0 for never (workload=load)',
    default: 20,
    min: 0,
    max: 86_400,
    unit: 's',
  }),
  attempts: intParam({
    description: 'maximum attempts per request (workload=load)',
    default: 3,
    min: 1,
    max: 10,
    unit: 'attempts',
  }),
  base: numberParam({
    description: 'base delay for exponential backoff with full jitter (workload=load)',
    default: 100,
    min: 1,
    max: 60_000,
    unit: 'ms',
  }),
  cap: numberParam({
    description: 'maximum backoff delay (workload=load)',
    default: 20_000,
    min: 1,
    max: 600_000,
    unit: 'ms',
  }),
  simSeconds: numberParam({
    description: 'duration of the run (workload=load)',
    default: 52,
    min: 1,
    max: 86_400,
    unit: 's',
  }),
} as const;

export type BucketLoadParams = ParamValues<typeof bucketLoadParams>;

const MAX_REQUESTS = 10_000_000;

/** Returns an error message if the run is too large or the parameters contradict each other. */
export function validateBucketLoadParams(params: BucketLoadParams): string | undefined {
  const requestCount = params.arrivals.rate * params.simSeconds;
  if (requestCount > MAX_REQUESTS)
    return `arrivals × simSeconds comes to about ${Math.round(requestCount)} requests, but a run can simulate at most ${MAX_REQUESTS}. Reduce simSeconds or the arrival rate.`;
  if (params.base > params.cap)
    return `base (${params.base} ms) cannot exceed cap (${params.cap} ms), the maximum backoff delay.`;
  return undefined;
}
