import { VCPUS } from '@quorum/judge/catalog';
import { intParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { formatCountWithNoun } from '@quorum/util';
import { defineComponentKind } from '../kind.ts';
import { ScatterGatherRouter } from '../mechanisms/cluster-routers.ts';
import { PartitionedKeySpace } from '../mechanisms/key-space.ts';
import { defineCapacitySetting, toCapacityCpuSpec } from './capacity-settings.ts';
import { defineCoresSetting, defineCpuTimeSetting, WRITE_CPU_TIME_SETTING } from './cpu-settings.ts';
import { defineReadShareSetting } from './key-settings.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineNodesSetting } from './shared.ts';

/** A node rejects a search when this many are queued (Elasticsearch reference, "Thread pool settings"). */
const SEARCH_QUEUE_SIZE = 1000;

/** We assume that nobody means to put more shards than this on the default three nodes. */
const MAX_SHARDS_ON_DEFAULT_NODES = 12;

/** Five shards with one replica each is the default of Amazon OpenSearch Service. */
const DEFAULT_SHARDS = 5;

/** The catalog states the CPU time of a query over all shards. */
const getQueryCpuMsPerShard = (shards: number): number =>
  Number((CATALOG.searchQueryCpuMs / shards).toPrecision(3));

/**
 * The share of queries is our assumption. A query that cannot reach every shard counts as failed, although
 * Elasticsearch can return partial results. Lost copies are not rebuilt during a run.
 */
export default defineComponentKind({
  id: 'search',
  title: 'Search cluster',
  notationName: 'search cluster',
  description:
    'A sharded search index. A query runs on one copy of every shard and waits for the slowest, and a write runs on every copy of one shard. Times are per shard.',
  aliases: [
    'elasticsearch',
    'opensearch',
    'solr',
    'search index',
    'search engine',
    'inverted index',
    'elastic',
    'solrcloud',
    'apache solr',
    'amazon opensearch',
    'opensearch service',
    'lucene',
    'full text search',
    'vespa',
  ],
  stores: 'data',
  settings: {
    instances: defineNodesSetting(3),
    shards: {
      // Every query visits every shard, so the limit keeps a run fast.
      param: intParam({
        description: 'the number of primary shards',
        unit: 'shards',
        default: DEFAULT_SHARDS,
        min: 1,
        max: 500,
      }),
      phrase: '# shards',
    },
    replicas: {
      param: intParam({
        description: 'the number of extra copies of each shard',
        unit: 'replicas',
        default: 1,
        min: 0,
        max: 50,
      }),
      phrase: '# replicas',
    },
    reads: defineReadShareSetting(0.9),
    processingTime: defineMeanServiceTimeSetting(CATALOG.roundTripMs, CATALOG.searchQueryCpuMs),
    cores: defineCoresSetting(VCPUS.opensearch),
    cpuTime: defineCpuTimeSetting(getQueryCpuMsPerShard(DEFAULT_SHARDS), 'shard'),
    writeCpuTime: WRITE_CPU_TIME_SETTING,
    capacity: defineCapacitySetting('node'),
  },
  listConditionalDefaults: ({ shards = DEFAULT_SHARDS, cpuTime }) =>
    cpuTime
      ? []
      : [`${getQueryCpuMsPerShard(shards)} ms of CPU`, `writes use ${CATALOG.searchWriteCpuMs} ms of CPU`],
  deriveSettings: ({ shards = 0, replicas = 1, cores, processingTime, capacity }) => [
    ...(shards > MAX_SHARDS_ON_DEFAULT_NODES
      ? [
          [
            `${shards * (1 + replicas)} nodes`,
            'each copy of a shard gets its own node unless you say otherwise',
          ] as const,
        ]
      : []),
    ...(cores && processingTime && !capacity
      ? [
          [
            `${Number(processingTime.mean.toPrecision(3))} ms of CPU`,
            'a query keeps a core busy unless you say otherwise',
          ] as const,
        ]
      : []),
  ],
  describeAssumptions: (name, { shards, cpuTime, capacity }) =>
    shards > 1 && capacity === 0
      ? [
          `Each query to \`${name}\` uses ${cpuTime} ms of CPU on each of its ${shards} shards and waits for the slowest.`,
        ]
      : [],
  findIneffectiveSettings: ({ instances, replicas }) =>
    instances === 1 && replicas > 0
      ? {
          replicas: `each copy of a shard needs its own node, and it has ${formatCountWithNoun(instances, 'node')}`,
        }
      : {},
  getBilledUsage: ({ instances, cores }) => [
    ['opensearch.m6g.vcpu', toMonthlyInstanceHours(instances * cores)],
  ],
  station: (settings) => ({
    instances: settings.instances,
    serviceTime: settings.processingTime,
    cpu: toCapacityCpuSpec(settings.capacity, settings.cores) ?? {
      cores: settings.cores,
      timeMs: settings.cpuTime,
      ...(settings.writeCpuTime > 0 && { writeTimeMs: settings.writeCpuTime }),
    },
    createKeyRouter: (health, rng) =>
      new ScatterGatherRouter(
        {
          keySpace: new PartitionedKeySpace(settings.shards),
          readShare: settings.reads,
          nodeCount: settings.instances,
          copies: Math.min(settings.instances, 1 + settings.replicas),
          maxCpuWaitMs: (SEARCH_QUEUE_SIZE * settings.cpuTime) / settings.cores,
        },
        health,
        rng,
      ),
  }),
});
