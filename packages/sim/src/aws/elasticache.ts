/**
 * The published limits of ElastiCache for Valkey and Redis OSS. AWS gives no request rate per node, so that
 * must be measured.
 */
import { type AwsPublishedValue, createAwsDocsCitationFactory, defineAwsPublishedValue } from './constant.ts';

const guide = createAwsDocsCitationFactory(
  'https://docs.aws.amazon.com/AmazonElastiCache/latest/dg',
  '2026-12',
);
const SHARDS = guide('Working with shards in ElastiCache', 'Shards');

export const ELASTICACHE_LIMITS = {
  replicas: defineAwsPublishedValue(
    5,
    'replicas',
    'maximum replicas per shard, in addition to the primary',
    SHARDS,
  ),
} as const satisfies Record<string, AwsPublishedValue>;
