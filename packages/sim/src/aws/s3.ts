/**
 * The published values of Amazon S3 for general purpose buckets. Directory buckets (S3 Express One Zone)
 * follow different rules. Each value is the default of the scenario parameter with the same name, so a run
 * can override it.
 */
import {
  type AwsAssumedValue,
  type AwsPublishedValue,
  createAwsDocsCitationFactory,
  defineAwsPublishedValue,
} from './constant.ts';

const guide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/AmazonS3/latest/userguide',
  '2026-11',
);
const PERFORMANCE = guide(
  'Best practices design patterns: optimizing Amazon S3 performance',
  'optimizing-performance',
);
const MULTIPART = guide('Amazon S3 multipart upload limits', 'qfacts');

export const S3_LIMITS = {
  writeLimit: defineAwsPublishedValue(
    3500,
    'requests per second',
    'PUT, COPY, POST and DELETE rate that each partitioned prefix supports, at a minimum',
    PERFORMANCE,
  ),
  readLimit: defineAwsPublishedValue(
    5500,
    'requests per second',
    'GET and HEAD rate that each partitioned prefix supports, at a minimum',
    PERFORMANCE,
  ),
  rtcThreshold: defineAwsPublishedValue(
    900,
    's',
    'Replication Time Control replicates 99.9% of objects within 15 minutes and emits an event for each object that takes longer',
    guide(
      'Meeting compliance requirements with S3 Replication Time Control; Receiving replication failure events',
      'replication-time-control',
    ),
  ),
  minPart: defineAwsPublishedValue(
    5,
    'MiB',
    'minimum size of every part in a multipart upload except the last',
    MULTIPART,
  ),
  maxPart: defineAwsPublishedValue(5120, 'MiB', 'maximum part size (5 GiB)', MULTIPART),
  maxParts: defineAwsPublishedValue(10_000, 'parts', 'maximum parts per upload, numbered from 1', MULTIPART),
} as const satisfies Record<string, AwsPublishedValue>;

/** Our assumptions for values that AWS does not publish. Each is a scenario parameter. */
export const S3_ASSUMPTIONS = {
  propagation: {
    value: 'uniform:700:1800',
    unit: 'ms',
    rationale:
      'before December 2020, caches were usually stale only briefly, but AWS guaranteed no upper bound',
  },
  splitAfter: {
    value: 5_000,
    unit: 'ms',
    rationale:
      'AWS says only that scaling is gradual, and users on re:Post report 30 to 60 minutes; shortened here',
  },
  lag: {
    value: 'mix:0.75*exp:12000+0.25*uniform:60000:420000',
    unit: 'ms',
    rationale:
      'AWS says most objects replicate in seconds and some take hours, so the shape of the tail is assumed',
  },
} as const satisfies Record<string, AwsAssumedValue>;
