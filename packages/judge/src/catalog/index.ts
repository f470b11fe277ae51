/**
 * The physics that every problem shares: what each component can do, how large it can be and what it costs.
 * Learners choose sizes, never speeds. `docs/reference/judge-catalog.md` is generated from this file.
 */

import type { AwsPublishedValue } from '@quorum/sim/aws/constant';
import { DYNAMODB_CAPACITY_LIMITS } from '@quorum/sim/aws/dynamodb';
import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import { S3_LIMITS } from '@quorum/sim/aws/s3';
import { SQS_QUOTAS } from '@quorum/sim/aws/sqs';
import { STANDARD_WORKFLOW_LIMITS } from '@quorum/sim/aws/step-functions';
import { mapValues } from 'es-toolkit';
import { getWrittenType } from '../notation/queries.ts';
import type { Component, ComponentSize, ComponentType } from '../notation/syntax.ts';

export interface CatalogFigure {
  readonly value: number;
  readonly unit: string;
  readonly description: string;
  /** The URL of a published figure. Without one, the figure is our assumption, which verdicts must tolerate being off by a factor of 2. */
  readonly url?: string;
  /** Says whether a larger value makes a design faster or slower, so that the assumptions can be varied together. */
  readonly measures: 'capacity' | 'time';
}

const assumeCapacity = (value: number, unit: string, description: string): CatalogFigure => ({
  value,
  unit,
  description,
  measures: 'capacity',
});
const assumeTime = (value: number, description: string): CatalogFigure => ({
  value,
  unit: 'ms',
  description,
  measures: 'time',
});
const cite = (
  { value, url }: Pick<AwsPublishedValue, 'value' | 'url'>,
  unit: string,
  description: string,
): CatalogFigure => ({
  value,
  unit,
  description,
  url,
  measures: 'capacity',
});

const RDS_STORAGE_URL = 'https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/CHAP_Storage.html';
const EC2_SIZES_URL = 'https://docs.aws.amazon.com/ec2/latest/instancetypes/gp.html';

export const CATALOG_FIGURES = {
  serviceRunCpuMs: assumeTime(0.5, 'Service: CPU time per run of a flow'),
  serviceBatchedRunCpuMs: assumeTime(0.02, 'Service: CPU time per run in a batch, or per row of a fan-out'),
  serviceConcurrency: assumeCapacity(
    500,
    'runs',
    'Service: runs in progress on one instance, which has 4 vCPUs',
  ),
  maxWaitSeconds: assumeCapacity(
    30,
    's',
    'Client: the longest wait in an overload, if the operation has no latency target',
  ),
  roundTripMs: assumeTime(0.5, 'Network: a round trip within a Region'),

  postgresReadCpuMs: assumeTime(0.2, 'PostgreSQL: CPU time per query'),
  postgresWriteCpuMs: assumeTime(0.5, 'PostgreSQL: CPU time per write'),
  postgresKeyCpuMs: assumeTime(0.02, 'PostgreSQL: CPU time per further key that a query looks up'),
  postgresBulkWriteCpuMs: assumeTime(
    0.02,
    'PostgreSQL: CPU time per further row written in bulk, or per index',
  ),
  postgresRowCpuMs: assumeTime(0.0005, 'PostgreSQL: CPU time per further row that a query reads'),
  postgresCommitMs: assumeTime(
    2,
    'PostgreSQL: a commit to disk and to the standby, during which its rows stay locked',
  ),
  postgresShardGb: cite(
    { value: 65_536, url: RDS_STORAGE_URL },
    'GB',
    'PostgreSQL: the most storage of one instance',
  ),
  postgresVcpuGb: cite(
    { value: 4, url: 'https://docs.aws.amazon.com/AmazonRDS/latest/UserGuide/Concepts.DBInstanceClass.html' },
    'GB',
    'PostgreSQL: memory per vCPU, all of which is taken to cache pages',
  ),
  postgresVcpuIops: cite(
    { value: 1500, url: EC2_SIZES_URL },
    'reads/s',
    'PostgreSQL: reads from disk per vCPU, which are 1,250 to 1,800 depending on the size',
  ),
  postgresMaxIops: cite(
    { value: 64_000, url: RDS_STORAGE_URL },
    'reads/s',
    'PostgreSQL: the most reads from one gp3 disk',
  ),
  postgresIncludedIops: cite(
    { value: 12_000, url: RDS_STORAGE_URL },
    'reads/s',
    'PostgreSQL: the reads that the price of a gp3 disk of 400 GB or more includes',
  ),
  postgresDiskReadMs: assumeTime(
    1,
    'PostgreSQL: a read from disk, which AWS puts at single-digit milliseconds',
  ),
  postgresVcpuMb: cite(
    { value: 37, url: EC2_SIZES_URL },
    'MB/s',
    'PostgreSQL: writes to the log per vCPU, if it has the whole disk',
  ),
  postgresLogRecordBytes: {
    ...assumeTime(
      64,
      'PostgreSQL: a log record for a row, without its values, or for an index entry, measured at 56 to 70',
    ),
    unit: 'bytes',
  },
  postgresCommits: cite(
    {
      value: 144_000,
      url: 'https://www.dbos.dev/blog/benchmarking-workflow-execution-scalability-on-postgres',
    },
    'commits/s',
    'PostgreSQL: the most commits of one primary, in a benchmark of one-row inserts on 96 vCPUs',
  ),

  redisCommandCpuMs: assumeTime(0.01, "Redis: time per command on a node's one thread"),
  redisKeyCpuMs: assumeTime(0.002, 'Redis: time per further key in a pipeline'),
  redisRowCpuMs: assumeTime(0.0001, 'Redis: time per further row of one key'),
  redisKbCpuMs: assumeTime(0.0003, 'Redis: time per KB transferred'),

  dynamodbLatencyMs: assumeTime(5, 'DynamoDB: the latency of a request, which doubles in a transaction'),
  dynamodbKeyReadUnits: cite(
    DYNAMODB_CAPACITY_LIMITS.partitionReads,
    'units/s',
    'DynamoDB: reads of 4 KB from one partition key',
  ),
  dynamodbKeyWriteUnits: cite(
    DYNAMODB_CAPACITY_LIMITS.partitionWrites,
    'units/s',
    'DynamoDB: writes of 1 KB to one partition key, which count twice in a transaction',
  ),
  dynamodbItemKb: {
    value: 400,
    unit: 'KB',
    description: 'DynamoDB: the largest item',
    measures: 'capacity',
    url: 'https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/Constraints.html',
  },

  cassandraLatencyMs: assumeTime(3, 'Cassandra: the latency of a request at QUORUM'),
  cassandraReadCpuMs: assumeTime(0.4, 'Cassandra: CPU time per read, on each of 2 replicas with 8 vCPUs'),
  cassandraWriteCpuMs: assumeTime(0.2, 'Cassandra: CPU time per write, on each of 3 replicas'),
  cassandraBulkWriteCpuMs: assumeTime(
    0.01,
    'Cassandra: CPU time per further row that a batch writes to the same partition',
  ),
  cassandraRowCpuMs: assumeTime(0.002, 'Cassandra: CPU time per further row that a read returns'),
  cassandraPartitionGb: assumeCapacity(10, 'GB', 'Cassandra: the largest partition that is still workable'),
  cassandraNodeGb: assumeCapacity(4000, 'GB', 'Cassandra: the disk of one node'),

  s3LatencyMs: assumeTime(30, 'S3: the time to the first byte'),
  s3KeyReads: cite(S3_LIMITS.readLimit, 'requests/s', 'S3: reads of one prefix, which is the partition key'),
  s3KeyWrites: cite(S3_LIMITS.writeLimit, 'requests/s', 'S3: writes to one prefix'),

  searchQueryCpuMs: assumeTime(10, 'OpenSearch: CPU time per query, over all shards, on nodes with 8 vCPUs'),
  searchWriteCpuMs: assumeTime(0.5, 'OpenSearch: CPU time per document, on each of 2 copies'),
  searchNodeGb: assumeCapacity(1000, 'GB', 'OpenSearch: the disk of one node'),

  cdnLatencyMs: assumeTime(10, 'CDN: the latency of a hit'),
  cdnEdges: { ...assumeTime(100, 'CDN: edge locations, each of which misses separately'), unit: 'edges' },
  localCopies: {
    ...assumeTime(
      20,
      'Local memory: copies of a cache, which miss separately, or of a table or a timer in a service without a size',
    ),
    unit: 'copies',
  },
  localGb: assumeCapacity(2, 'GB', 'Local memory: the caches of one instance'),
  localStateGb: assumeCapacity(8, 'GB', 'Local memory: the tables and messages of one instance'),

  sendLatencyMs: assumeTime(10, 'Queue and stream: the latency of a send'),
  queueKeyMessages: cite(
    SQS_QUOTAS.fifoCalls,
    'messages/s',
    'Queue with a key: messages of one key, or 10 times that in batches',
  ),
  queueMessageKb: {
    value: 1024,
    unit: 'KB',
    description: 'Queue: the largest message',
    measures: 'capacity',
    url: 'https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/quotas-messages.html',
  },
  streamPartitionRecords: assumeCapacity(20_000, 'records/s', 'Stream: records into one partition'),
  streamPartitionMb: assumeCapacity(10, 'MB/s', 'Stream: data into one partition'),
  kinesisPartitionRecords: cite(
    KINESIS_LIMITS.recordsPerSecond,
    'records/s',
    'Stream on Kinesis: records into one partition (shard)',
  ),
  kinesisPartitionBytes: cite(
    KINESIS_LIMITS.bytesPerSecond,
    'bytes/s',
    'Stream on Kinesis: data into one partition',
  ),

  // This is near Temporal Cloud's median for a start or a signal: https://docs.temporal.io/evaluate/features/low-latency.
  workflowTransitionMs: assumeTime(20, 'Workflow: the latency of a state transition'),
  workflowPayloadKb: cite(STANDARD_WORKFLOW_LIMITS.payload, 'KB', 'Workflow: the largest input'),
} as const satisfies Record<string, CatalogFigure>;

export type Catalog = Readonly<Record<keyof typeof CATALOG_FIGURES, number>>;

/** Returns the figures. With a `speed` of 2, every assumed capacity doubles and every assumed time is halved. */
export function getCatalog(speed = 1): Catalog {
  return mapValues(CATALOG_FIGURES, ({ value, url, measures }: CatalogFigure) =>
    url ? value : measures === 'capacity' ? value * speed : value / speed,
  );
}

/** The vCPUs of the machines whose size the learner doesn't choose. */
export const VCPUS = { service: 4, cassandra: 8, opensearch: 8 } as const;

type SizeName = keyof ComponentSize;

/** How each size is written. One without a plural is a switch, and has no number. */
export const SIZE_UNITS: Record<SizeName, { readonly singular: string; readonly plural?: string }> = {
  instances: { singular: 'instance', plural: 'instances' },
  vcpus: { singular: 'vCPU', plural: 'vCPUs' },
  gigabytes: { singular: 'GB', plural: 'GB' },
  shards: { singular: 'shard', plural: 'shards' },
  replicas: { singular: 'replica', plural: 'replicas' },
  nodes: { singular: 'node', plural: 'nodes' },
  partitions: { singular: 'partition', plural: 'partitions' },
  standby: { singular: 'standby' },
  shield: { singular: 'shield' },
  kinesis: { singular: 'kinesis' },
};

/** The sizes that each type takes. Unless it is stated, a size is the smallest, except that the judge sizes services. */
export const COMPONENT_SIZES: Record<
  ComponentType,
  Partial<Record<SizeName, { min: number; max: number }>>
> = {
  postgres: {
    vcpus: { min: 2, max: 128 },
    shards: { min: 1, max: 1024 },
    replicas: { min: 0, max: 15 },
    standby: { min: 0, max: 1 },
  },
  dynamodb: {},
  redis: { gigabytes: { min: 1, max: 400 }, shards: { min: 1, max: 500 }, replicas: { min: 0, max: 5 } },
  cassandra: { nodes: { min: 3, max: 5000 } },
  s3: {},
  opensearch: { nodes: { min: 2, max: 1000 } },
  cdn: { shield: { min: 0, max: 1 } },
  local: {},
  queue: {},
  stream: { partitions: { min: 1, max: 10_000 }, kinesis: { min: 0, max: 1 } },
  workflow: {},
  service: { instances: { min: 1, max: 100_000 } },
};

export const getSize = ({ type, size }: Component, name: SizeName): number =>
  size[name] ?? COMPONENT_SIZES[type][name]?.min ?? 0;

/** Returns text such as `postgres, 8 vCPUs, 1 shard, standby` or `Lambda, priced as EC2, 3 instances`, including the sizes that were left out. */
export function describeComponent(component: Component): string {
  const { title, pricedAs } = component.product ?? {};
  const sizes = (Object.keys(COMPONENT_SIZES[component.type]) as SizeName[]).flatMap((name) => {
    const count = getSize(component, name);
    const { singular, plural } = SIZE_UNITS[name];
    if (count === 0 || singular === title?.toLowerCase()) return [];
    return plural ? `${count} ${count === 1 ? singular : plural}` : singular;
  });
  return [getWrittenType(component), ...(pricedAs ? [`priced as ${pricedAs}`] : []), ...sizes].join(', ');
}
