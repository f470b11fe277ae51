import { VCPUS } from '@quorum/judge/catalog';
import { choiceParam, intParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { formatCountWithNoun } from '@quorum/util';
import { type ComponentSetting, defineComponentKind, type PhraseRewrite } from '../kind.ts';
import { QuorumRouter } from '../mechanisms/cluster-routers.ts';
import { KEY_COUNT, PartitionedKeySpace } from '../mechanisms/key-space.ts';
import { ReplicationLagModel } from '../mechanisms/replication-lag.ts';
import { defineCapacitySetting, toCapacityCpuSpec } from './capacity-settings.ts';
import {
  defineCoresSetting,
  defineCpuTimeSetting,
  findIneffectiveCpuTime,
  WRITE_CPU_TIME_SETTING,
} from './cpu-settings.ts';
import {
  defineKeysSetting,
  defineReadShareSetting,
  getSkewedKeys,
  HOT_KEY_REWRITES,
  PARTITION_KEY_REWRITE,
  WRITE_SHARE_REWRITE,
} from './key-settings.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineNodesSetting } from './shared.ts';

const CONSISTENCY_LEVELS = ['ONE', 'TWO', 'THREE', 'QUORUM', 'ALL'] as const;
type ConsistencyLevel = (typeof CONSISTENCY_LEVELS)[number];

/** A node drops a write that has waited this long (`write_request_timeout` in cassandra.yaml). */
const REQUEST_TIMEOUT_MS = 2000;
/** The token ranges per node (`num_tokens` in cassandra.yaml since version 4.0). */
const TOKENS_PER_NODE = 16;

/** Drivers default to ONE. We assume QUORUM, because it is the level at which reads see earlier writes. */
const defineConsistencySetting = (operation: 'read' | 'write'): ComponentSetting<ConsistencyLevel> => ({
  param: choiceParam({
    description: `how many replicas must answer a ${operation}`,
    default: 'QUORUM',
    choices: CONSISTENCY_LEVELS,
  }),
  phrase: `${operation} consistency #`,
});

const CONSISTENCY_REWRITE: PhraseRewrite = {
  examples: ['QUORUM'],
  pattern: new RegExp(`^(?:${CONSISTENCY_LEVELS.join('|')})$`, 'i'),
  toPhrases: ([level]) => [`read consistency ${level}`, `write consistency ${level}`],
};

interface ReplicationSettings {
  readonly instances: number;
  readonly replicationFactor: number;
  readonly readConsistency: ConsistencyLevel;
  readonly writeConsistency: ConsistencyLevel;
}

/** As in Cassandra, a quorum follows from the replication factor even if there are fewer nodes than that. */
function countReplies({
  instances,
  replicationFactor,
  readConsistency,
  writeConsistency,
}: ReplicationSettings) {
  const counts = { ONE: 1, TWO: 2, THREE: 3, QUORUM: (replicationFactor >> 1) + 1, ALL: replicationFactor };
  return {
    copies: Math.min(instances, replicationFactor),
    readReplies: counts[readConsistency],
    writeReplies: counts[writeConsistency],
  };
}

/**
 * Returns the probability that a read asks none of the replicas that acknowledged a write, which is
 * C(N − W, R) / C(N, R) (Bailis et al. 2012, "Probabilistically Bounded Staleness"). It is 0 if R + W > N.
 */
function computeMissProbability(settings: ReplicationSettings): number {
  const { copies, readReplies, writeReplies } = countReplies(settings);
  if (readReplies + writeReplies > copies) return 0;
  let probability = 1;
  for (let n = 0; n < readReplies; n++) probability *= (copies - writeReplies - n) / (copies - n);
  return probability;
}

/** The lag and the share of reads are our assumptions. Repair and compaction are not modeled. */
export default defineComponentKind({
  id: 'cassandra',
  title: 'Wide-column store',
  notationName: 'Cassandra cluster',
  description:
    'A leaderless store that keeps each key on several nodes. A write goes to all of them, and the consistency level says how many must answer.',
  aliases: [
    'scylladb',
    'scylla',
    'keyspaces',
    'riak',
    'wide column',
    'wide column database',
    'wide column db',
    'apache cassandra',
    'amazon keyspaces',
    'datastax',
    'astra db',
    'column family store',
    'hbase',
    'bigtable',
  ],
  stores: 'data',
  settings: {
    instances: defineNodesSetting(3),
    replicationFactor: {
      param: intParam({
        description: 'the number of nodes that store each key',
        unit: 'replicas',
        default: 3,
        min: 1,
        max: 9,
      }),
      phrase: 'replication factor #',
      alternativePhrases: ['RF #', '# replicas'],
    },
    readConsistency: defineConsistencySetting('read'),
    writeConsistency: defineConsistencySetting('write'),
    reads: defineReadShareSetting(0.5),
    processingTime: defineMeanServiceTimeSetting(CATALOG.cassandraLatencyMs),
    cores: defineCoresSetting(VCPUS.cassandra),
    cpuTime: defineCpuTimeSetting(CATALOG.cassandraReadCpuMs, 'replica'),
    writeCpuTime: WRITE_CPU_TIME_SETTING,
    capacity: defineCapacitySetting('node'),
    keys: defineKeysSetting('keys'),
    lag: {
      param: numberParam({
        description: 'how long after a write is acknowledged the other replicas apply it',
        unit: 'ms',
        default: 10,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'replication lag #',
    },
  },
  rewrites: [
    CONSISTENCY_REWRITE,
    WRITE_SHARE_REWRITE,
    ...HOT_KEY_REWRITES,
    PARTITION_KEY_REWRITE,
    {
      examples: ['Keyspaces', 'Riak', 'HBase', 'Bigtable', 'Astra DB', 'ScyllaDB'],
      pattern:
        /^(?:(?:amazon )?keyspaces|riak|hbase|(?:cloud |google )?bigtable|astra ?db|scylla ?(?:db)?)$/i,
      toPhrases: () => [],
      assumption: 'is modeled and priced as a Cassandra cluster that you run yourself',
    },
  ],
  listConditionalDefaults: ({ cpuTime }) =>
    cpuTime ? [] : [`writes use ${CATALOG.cassandraWriteCpuMs} ms of CPU`],
  describeAssumptions: (name, { instances, replicationFactor }) =>
    instances < replicationFactor
      ? [
          `\`${name}\` has only ${formatCountWithNoun(instances, 'node')} for a replication factor of ${replicationFactor}, so the missing replicas count as down.`,
        ]
      : [],
  findIneffectiveSettings: (settings) => ({
    ...findIneffectiveCpuTime(settings),
    ...(computeMissProbability(settings) === 0 && {
      lag: 'every read asks a replica that has the latest write (R + W > RF)',
    }),
  }),
  getBilledUsage: ({ instances, cores }) => [['ec2.m7g.vcpu', toMonthlyInstanceHours(instances * cores)]],
  station: (settings) => ({
    isUnreplicated: settings.replicationFactor === 1,
    instances: settings.instances,
    serviceTime: settings.processingTime,
    cpu: toCapacityCpuSpec(settings.capacity, settings.cores) ?? {
      cores: settings.cores,
      timeMs: settings.cpuTime,
      ...(settings.writeCpuTime > 0 && { writeTimeMs: settings.writeCpuTime }),
    },
    createKeyRouter: (health, rng) =>
      new QuorumRouter(
        {
          ...countReplies(settings),
          keySpace: new PartitionedKeySpace(
            Math.min(KEY_COUNT, settings.instances * TOKENS_PER_NODE),
            getSkewedKeys(settings.keys),
          ),
          readShare: settings.reads,
          nodeCount: settings.instances,
          maxCpuWaitMs: REQUEST_TIMEOUT_MS,
        },
        health,
        rng,
      ),
    createReplicationModel: (rng) =>
      new ReplicationLagModel(settings.lag, settings.keys, rng, computeMissProbability(settings)),
  }),
});
