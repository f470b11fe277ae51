import { booleanParam, choiceParam, distributionParam, intParam, type ParamValues } from '@quorum/sim';
import { S3_ASSUMPTIONS } from '@quorum/sim/aws/s3';
import { s3ClientParams } from '../params.ts';

export const s3RegionParams = {
  ...s3ClientParams,
  consistency: choiceParam({
    description:
      'consistency model; with strong (S3 since December 2020), a witness tells each cache when an entry is stale',
    default: 'strong',
    choices: ['strong', 'eventual'],
  }),
  fronts: intParam({
    description: 'number of front ends, each with its own metadata cache',
    default: 2,
    min: 1,
    max: 4,
    unit: 'front ends',
  }),
  propagation: distributionParam({
    description: 'time for a write to reach the other front ends (not documented by AWS)',
    default: S3_ASSUMPTIONS.propagation.value,
  }),
  writers: intParam({
    description: 'number of writers updating the same object (workload=conditional)',
    default: 2,
    min: 1,
    max: 4,
    unit: 'writers',
  }),
  updates: intParam({
    description: 'number of updates per writer (workload=conditional)',
    default: 4,
    min: 1,
    max: 20,
    unit: 'updates',
  }),
  condition: booleanParam({
    description: 'whether each PUT uses If-Match or If-None-Match (workload=conditional)',
    default: true,
  }),
  upload: distributionParam({
    description: 'time to upload a new version (workload=conditional)',
    default: 'uniform:30:120',
  }),
} as const;

export type S3RegionParams = ParamValues<typeof s3RegionParams>;
