import { distributionParam, numberParam, type ParamValues } from '@quorum/sim';
import { S3_ASSUMPTIONS, S3_LIMITS } from '@quorum/sim/aws/s3';
import { s3ClientParams } from '../params.ts';

export const s3ReplicationParams = {
  ...s3ClientParams,
  lag: distributionParam({
    description:
      'delay before a write is sent to the replica Region; not documented by AWS (workload=replication)',
    default: S3_ASSUMPTIONS.lag.value,
  }),
  rtcThreshold: numberParam({
    description:
      'Replication Time Control threshold, after which an unreplicated object triggers an event (workload=replication)',
    default: S3_LIMITS.rtcThreshold.value,
    min: 1,
    max: 86_400,
    unit: 's',
  }),
} as const;

export type S3ReplicationParams = ParamValues<typeof s3ReplicationParams>;
