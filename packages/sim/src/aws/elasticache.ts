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
  nodes: defineAwsPublishedValue(
    90,
    'nodes',
    'nodes per cluster, including replicas; can be raised to 500 on request',
    SHARDS,
  ),
  replicas: defineAwsPublishedValue(
    5,
    'replicas',
    'maximum replicas per shard, in addition to the primary',
    SHARDS,
  ),
  clients: defineAwsPublishedValue(
    65_000,
    'connections',
    'maximum concurrent connections to a serverless cache',
    guide('Valkey and Redis OSS configuration and limits', 'RedisConfiguration'),
  ),
} as const satisfies Record<string, AwsPublishedValue>;
