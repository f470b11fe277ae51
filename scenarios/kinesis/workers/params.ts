import { intParam, numberParam, type ParamValues } from '@quorum/sim';
import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import {
  describeKinesisQuota,
  estimateKinesisRecordCount,
  kinesisStreamParams,
  validateKinesisStreamParams,
} from '../params.ts';

export const kclParams = {
  ...kinesisStreamParams,
  workers: intParam({
    description: 'number of KCL workers in the application',
    unit: 'workers',
    default: 2,
    min: 1,
    max: 4,
  }),
  failoverTimeMillis: numberParam({
    description: describeKinesisQuota('failoverTimeMillis'),
    unit: 'ms',
    default: KINESIS_LIMITS.failoverTimeMillis.value,
    min: 500,
    max: 600_000,
  }),
} as const;

export type KclParams = ParamValues<typeof kclParams>;

const MAX_RECORDS = 400;

/** Returns an error message if the parameters conflict, or `undefined` if they are valid. */
export function validateKclParams(params: KclParams): string | undefined {
  const recordCount = Math.round(estimateKinesisRecordCount(params));
  if (recordCount > MAX_RECORDS)
    return `source=workers can simulate at most ${MAX_RECORDS} records, but arrivals × simSeconds comes to about ${recordCount}.`;
  if (params.enhancedConsumers > 0)
    return 'enhancedConsumers requires source=load, because the KCL workers in this model only poll.';
  if (params.simSeconds > 600)
    return `source=workers can simulate at most 600 s, but simSeconds is ${params.simSeconds}.`;
  return validateKinesisStreamParams(params, 0, 1);
}
