import { booleanParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { LAMBDA_ASSUMPTIONS, LAMBDA_LIMITS } from '@quorum/sim/aws/lambda';
import { describeLambdaLimit, lambdaFunctionParams } from '../params.ts';

export const eventSourceMappingParams = {
  ...lambdaFunctionParams,
  shards: intParam({
    description: 'number of shards in the stream',
    unit: 'shards',
    default: 3,
    min: 1,
    max: 6,
  }),
  batchSize: intParam({
    description: describeLambdaLimit('batchSize'),
    unit: 'records',
    default: LAMBDA_LIMITS.batchSize.value,
    min: 1,
    max: 10_000,
  }),
  pollEvery: numberParam({
    description: describeLambdaLimit('pollEvery'),
    unit: 'ms',
    default: LAMBDA_LIMITS.pollEvery.value,
    min: 10,
    max: 60_000,
  }),
  bisect: booleanParam({
    description: 'whether a failing batch is split in half before it is retried',
    default: false,
  }),
  streamRetries: intParam({
    description: describeLambdaLimit('streamRetries'),
    unit: 'retries',
    default: LAMBDA_LIMITS.streamRetries.value,
    min: -1,
    max: 10_000,
  }),
  recordAge: numberParam({
    description: describeLambdaLimit('recordAge'),
    unit: 'ms',
    default: LAMBDA_LIMITS.recordAge.value,
    min: -1,
    max: 1e9,
  }),
  streamBackoff: numberParam({
    description: `delay before a failing batch is retried; ${LAMBDA_ASSUMPTIONS.streamBackoff.rationale}`,
    unit: 'ms',
    default: 500,
    min: 1,
    max: 600_000,
  }),
} as const;

export type EventSourceMappingParams = ParamValues<typeof eventSourceMappingParams>;
