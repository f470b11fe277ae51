import { booleanParam, distributionParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { S3_LIMITS } from '@quorum/sim/aws/s3';
import { s3ClientParams, validateS3ClientParams } from '../params.ts';

export const multipartParams = {
  ...s3ClientParams,
  size: numberParam({
    description: 'object size (workload=multipart)',
    default: 512,
    min: 1,
    max: 1e9,
    unit: 'MiB',
  }),
  partSize: numberParam({
    description: 'part size (workload=multipart)',
    default: 64,
    min: 1,
    max: 1e6,
    unit: 'MiB',
  }),
  minPart: numberParam({
    description: 'minimum size of every part except the last (workload=multipart)',
    default: S3_LIMITS.minPart.value,
    min: 1,
    max: 1e6,
    unit: 'MiB',
  }),
  maxPart: numberParam({
    description: 'maximum part size (workload=multipart)',
    default: S3_LIMITS.maxPart.value,
    min: 1,
    max: 1e6,
    unit: 'MiB',
  }),
  maxParts: intParam({
    description: 'maximum number of parts per upload (workload=multipart)',
    default: S3_LIMITS.maxParts.value,
    min: 1,
    max: 1e6,
    unit: 'parts',
  }),
  parallel: intParam({
    description: 'number of parts uploaded in parallel (workload=multipart)',
    default: 3,
    min: 1,
    max: 20,
    unit: 'parts',
  }),
  speed: distributionParam({
    description: 'throughput of each connection (workload=multipart)',
    default: 'uniform:55:130',
    unit: 'MiB per second',
  }),
  partFailures: numberParam({
    description: 'fraction of part uploads that fail and are retried (workload=multipart)',
    default: 0.2,
    min: 0,
    max: 0.9,
    unit: 'share',
  }),
  eager: booleanParam({
    description:
      'whether to complete the upload without waiting for every part to be acknowledged (workload=multipart)',
    default: false,
  }),
  uploads: intParam({
    description: 'number of clients, each uploading a different object (workload=multipart)',
    default: 2,
    min: 1,
    max: 4,
    unit: 'uploaders',
  }),
  abortAfter: numberParam({
    description:
      'age at which a lifecycle rule aborts an incomplete upload, or 0 for no rule; real rules are set in days (workload=multipart)',
    default: 4500,
    min: 0,
    max: 86_400_000,
    unit: 'ms',
  }),
} as const;

export type MultipartParams = ParamValues<typeof multipartParams>;

export const countUploadParts = (params: MultipartParams): number => Math.ceil(params.size / params.partSize);

const MAX_SIMULATED_PARTS = 1000;

/** Returns an error message if the parameters contradict each other or exceed S3's multipart limits. */
export function validateMultipartParams(params: MultipartParams): string | undefined {
  const clientError = validateS3ClientParams(params);
  if (clientError) return clientError;
  if (params.minPart > params.maxPart)
    return `minPart (${params.minPart} MiB) cannot exceed maxPart (${params.maxPart} MiB).`;
  if (params.partSize > params.maxPart)
    return `partSize (${params.partSize} MiB) exceeds the maximum part size of ${params.maxPart} MiB.`;
  if (countUploadParts(params) > 1 && params.partSize < params.minPart)
    return `partSize (${params.partSize} MiB) is below the minimum part size of ${params.minPart} MiB. Only the last part can be smaller (EntityTooSmall).`;
  if (countUploadParts(params) > params.maxParts)
    return `size (${params.size} MiB) needs ${countUploadParts(params)} parts of ${params.partSize} MiB, but an upload can have at most ${params.maxParts}. Use parts of at least ${Math.ceil(params.size / params.maxParts)} MiB.`;
  if (countUploadParts(params) * params.uploads > MAX_SIMULATED_PARTS)
    return `${params.uploads} uploads of ${countUploadParts(params)} parts exceed the simulator’s limit of ${MAX_SIMULATED_PARTS} parts, although S3 would accept them. Use larger parts.`;
  if (!(params.speed.mean > 0))
    return 'speed must be greater than 0 MiB per second, or no part can finish uploading.';
  return undefined;
}
