import { distributionParam, intParam, numberParam, type ParamValues } from '@quorum/sim';
import { KINESIS_ASSUMPTIONS, KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import {
  defineKinesisQuotaParam,
  describeKinesisQuota,
  estimateKinesisRecordCount,
  kinesisStreamParams,
  validateKinesisStreamParams,
} from '../params.ts';

export const kinesisLoadParams = {
  ...kinesisStreamParams,
  recordSize: distributionParam({
    description: 'record size, including the partition key (capped at maxRecordSize)',
    unit: 'B',
    default: 'fixed:500',
  }),
  recordsPerSecond: defineKinesisQuotaParam('recordsPerSecond', 1, 1_000_000),
  bytesPerSecond: defineKinesisQuotaParam('bytesPerSecond', 1024, 1_000_000_000),
  readBytesPerSecond: defineKinesisQuotaParam('readBytesPerSecond', 1024, 1_000_000_000),
  maxRecordSize: defineKinesisQuotaParam('maxRecordSize', 1, 10_485_760),
  recordsPerPut: defineKinesisQuotaParam('recordsPerPut', 1, 500),
  recordMaxBufferedTime: numberParam({
    description: describeKinesisQuota('recordMaxBufferedTime'),
    unit: 'ms',
    default: KINESIS_LIMITS.recordMaxBufferedTime.value,
    min: 1,
    max: 3_600_000,
  }),
  recordTtl: numberParam({
    description: describeKinesisQuota('recordTtl'),
    unit: 'ms',
    default: KINESIS_LIMITS.recordTtl.value,
    min: 0,
    max: 86_400_000,
  }),
  base: numberParam({
    description: `base delay for retrying throttled records, using exponential backoff with full jitter; ${KINESIS_ASSUMPTIONS.base.rationale}`,
    unit: 'ms',
    default: KINESIS_ASSUMPTIONS.base.value,
    min: 1,
    max: 600_000,
  }),
  cap: numberParam({
    description: 'maximum backoff delay',
    unit: 'ms',
    default: KINESIS_ASSUMPTIONS.cap.value,
    min: 1,
    max: 3_600_000,
  }),
  consumers: intParam({
    description: 'number of polling consumer applications, which share each shard’s read limits',
    unit: 'applications',
    default: 1,
    min: 0,
    max: 10,
  }),
  pushLatency: distributionParam({
    description: `propagation delay from a shard to an enhanced fan-out consumer; ${KINESIS_ASSUMPTIONS.pushLatency.rationale}`,
    default: KINESIS_ASSUMPTIONS.pushLatency.value,
    max: 60_000,
  }),
  slowFrom: numberParam({
    description: 'when the consumers slow down',
    unit: 's',
    default: 0,
    min: 0,
    max: 1_000_000,
  }),
  slowUntil: numberParam({
    description: 'when the consumers recover; if this is not after slowFrom, they never slow down',
    unit: 's',
    default: 0,
    min: 0,
    max: 1_000_000,
  }),
  slowWork: distributionParam({
    description: 'processing time per record while a consumer is slow',
    default: 'fixed:1',
    max: 3_600_000,
  }),
} as const;

export type KinesisLoadParams = ParamValues<typeof kinesisLoadParams>;

/** Checks whether the run has few enough records to draw every message. */
export const canDrawEveryKinesisMessage = (params: KinesisLoadParams): boolean =>
  estimateKinesisRecordCount(params) <= 80;

export const hasConsumerSlowdown = (params: KinesisLoadParams): boolean =>
  params.slowUntil > params.slowFrom && params.slowFrom < params.simSeconds;

const MAX_RECORDS = 2_000_000;

/** Returns an error message if the parameters conflict, or `undefined` if they are valid. */
export function validateKinesisLoadParams(params: KinesisLoadParams): string | undefined {
  const recordCount = Math.round(estimateKinesisRecordCount(params));
  if (recordCount > MAX_RECORDS)
    return `arrivals × simSeconds comes to about ${recordCount} records, but a run can simulate at most ${MAX_RECORDS}. Reduce simSeconds or the arrival rate.`;
  if (params.maxRecordSize > params.bytesPerSecond)
    return `maxRecordSize (${params.maxRecordSize} B) cannot exceed bytesPerSecond (${params.bytesPerSecond} B). Larger records rely on burst capacity, which is not modeled because AWS does not publish its refill rate.`;
  if (params.recordSize.mean > params.maxRecordSize)
    return `recordSize averages ${Math.round(params.recordSize.mean)} B, but maxRecordSize is ${params.maxRecordSize} B. Records that large are rejected no matter how many shards there are.`;
  if (params.cap < params.base) return `cap (${params.cap} ms) must be at least base (${params.base} ms).`;
  return validateKinesisStreamParams(
    params,
    (params.simSeconds * 1000) / params.recordMaxBufferedTime,
    params.consumers,
  );
}
