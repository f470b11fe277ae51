import { intParam, numberParam, type ParamValues } from '@quorum/sim';
import { LAMBDA_LIMITS } from '@quorum/sim/aws/lambda';
import { describeLambdaLimit, lambdaFunctionParams } from '../params.ts';

export const asyncInvocationParams = {
  ...lambdaFunctionParams,
  retries: intParam({
    description: describeLambdaLimit('retries'),
    unit: 'retries',
    default: LAMBDA_LIMITS.retries.value,
    min: 0,
    max: 2,
  }),
  retryFirst: numberParam({
    description: describeLambdaLimit('retryFirst'),
    unit: 'ms',
    default: LAMBDA_LIMITS.retryFirst.value,
    min: 1,
    max: 1e7,
  }),
  retrySecond: numberParam({
    description: describeLambdaLimit('retrySecond'),
    unit: 'ms',
    default: LAMBDA_LIMITS.retrySecond.value,
    min: 1,
    max: 1e7,
  }),
  throttleBackoff: numberParam({
    description: describeLambdaLimit('throttleBackoff'),
    unit: 'ms',
    default: LAMBDA_LIMITS.throttleBackoff.value,
    min: 1,
    max: 1e7,
  }),
  throttleBackoffMax: numberParam({
    description: describeLambdaLimit('throttleBackoffMax'),
    unit: 'ms',
    default: LAMBDA_LIMITS.throttleBackoffMax.value,
    min: 1,
    max: 1e7,
  }),
  eventAge: numberParam({
    description: describeLambdaLimit('eventAge'),
    unit: 'ms',
    default: LAMBDA_LIMITS.eventAge.value,
    min: 1000,
    max: LAMBDA_LIMITS.eventAge.value,
  }),
} as const;

export type AsyncInvocationParams = ParamValues<typeof asyncInvocationParams>;
