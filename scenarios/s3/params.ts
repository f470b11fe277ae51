import {
  choiceParam,
  distributionParam,
  intParam,
  latencyParam,
  numberParam,
  type ParamValues,
} from '@quorum/sim';

/** The client parameters that all S3 scenarios share. */
export const s3ClientParams = {
  workload: choiceParam({
    description:
      'what to simulate: read consistency in one Region, conditional writes, cross-Region replication, request rates, or multipart uploads',
    default: 'objects',
    choices: ['objects', 'conditional', 'replication', 'load', 'multipart'],
  }),
  clients: intParam({
    description:
      'number of clients; the first one writes with workload=objects, and all of them only read with workload=conditional',
    default: 3,
    min: 1,
    max: 6,
    unit: 'clients',
  }),
  objects: intParam({
    description: 'number of keys that clients use',
    default: 1,
    min: 1,
    max: 3,
    unit: 'keys',
  }),
  think: distributionParam({
    description: 'think time between a client’s operations',
    default: 'uniform:500:1000',
  }),
  latency: latencyParam('uniform:2:8', 'one-way network latency within a Region'),
  clientTimeout: numberParam({
    description: 'how long a client waits for a response before timing out',
    default: 1000,
    min: 10,
    max: 600_000,
    unit: 'ms',
  }),
  settle: numberParam({
    description: 'quiet period at the end of the run when no new operations start',
    default: 2200,
    min: 0,
    max: 3_600_000,
    unit: 'ms',
  }),
  duration: numberParam({
    description: 'duration of the run (workload=load uses simSeconds instead)',
    default: 9000,
    min: 100,
    max: 86_400_000,
    unit: 'ms',
  }),
} as const;

export type S3ClientParams = ParamValues<typeof s3ClientParams>;

/** Returns an error message if the parameters contradict each other. */
export function validateS3ClientParams(params: S3ClientParams): string | undefined {
  if (params.settle >= params.duration)
    return `settle (${params.settle} ms) must be shorter than duration (${params.duration} ms), or no operation can start.`;
  if (params.clientTimeout >= params.duration)
    return `clientTimeout (${params.clientTimeout} ms) must be shorter than duration (${params.duration} ms), or no request can time out.`;
  return undefined;
}

/** Returns an error message if the history would be too long for the consistency checker. */
export const validateS3OperationCount = (params: S3ClientParams): string | undefined =>
  params.think.mean * 5000 < params.duration
    ? `think (mean ${params.think.mean} ms) and duration (${params.duration} ms) produce more than 5000 operations per client. Shorten the run or increase the think time.`
    : undefined;
