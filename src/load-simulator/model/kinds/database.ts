import { COMPONENT_SIZES } from '@quorum/judge/catalog';
import { choiceParam, intParam, numberParam } from '@quorum/sim';
import { toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { RDS_LIMITS } from '@quorum/sim/aws/rds';
import { requireDefined } from '@quorum/util';
import { defineComponentKind } from '../kind.ts';
import { ShardRouter } from '../mechanisms/key-routers.ts';
import { PartitionedKeySpace } from '../mechanisms/key-space.ts';
import { ReplicationLagModel } from '../mechanisms/replication-lag.ts';
import { defineCapacitySetting } from './capacity-settings.ts';
import {
  defineCoresSetting,
  defineCpuTimeSetting,
  deriveWorkFromCpuTime,
  describeCpuAssumptions,
  findIneffectiveCpuTime,
  isSpeedStated,
  toOptionalCpuSpec,
  WRITE_CPU_TIME_SETTING,
} from './cpu-settings.ts';
import { defineReadShareSetting, getSkewedKeys, HOT_SHARD_SETTING, ROWS_SETTING } from './key-settings.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineQueueLimitSetting } from './shared.ts';

const DEFAULT_CORES = requireDefined(COMPONENT_SIZES.postgres.vcpus, 'the sizes of PostgreSQL').min;

export default defineComponentKind({
  id: 'database',
  title: 'Relational database',
  description:
    'A relational database. Each shard has one primary for writes, a standby and optional read replicas. A write locks its row until it finishes.',
  aliases: [
    'db',
    'table',
    'postgres',
    'postgresql',
    'mysql',
    'rds',
    'aurora',
    'sql',
    'mariadb',
    'oracle',
    'store',
    'vitess',
    'citus',
  ],
  stores: 'data',
  settings: {
    connections: {
      param: intParam({
        description: 'the maximum number of concurrent queries per instance',
        unit: 'connections',
        default: 100,
        min: 1,
        max: 100_000,
      }),
      phrase: '# connections',
    },
    queue: defineQueueLimitSetting(1000),
    processingTime: defineMeanServiceTimeSetting(CATALOG.roundTripMs, CATALOG.postgresReadCpuMs),
    writeTime: {
      param: numberParam({
        description: 'the mean processing time of a write (0 means the same as that of a read)',
        unit: 'ms',
        default: 0,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'writes take #',
    },
    cores: defineCoresSetting(0),
    cpuTime: defineCpuTimeSetting(0, 'query'),
    writeCpuTime: WRITE_CPU_TIME_SETTING,
    capacity: defineCapacitySetting('instance'),
    shards: {
      param: intParam({
        description: 'the number of shards, each with its own primary, standby and replicas',
        unit: 'shards',
        default: 1,
        min: 1,
        max: 10_000,
      }),
      phrase: '# shards',
    },
    hotShard: HOT_SHARD_SETTING,
    replicas: {
      param: intParam({
        description: 'the number of read replicas per shard',
        unit: 'replicas',
        default: 0,
        min: 0,
        max: RDS_LIMITS.maxReplicas.value,
      }),
      phrase: '# replicas',
    },
    reads: defineReadShareSetting(0.8),
    readFrom: {
      param: choiceParam({
        description: 'where reads go if there are replicas',
        default: 'replicas',
        choices: ['replicas', 'primary'],
      }),
      phrase: 'reads from #',
    },
    lag: {
      param: numberParam({
        description: 'how far replicas lag behind the primary (reads of more recent writes are stale)',
        unit: 'ms',
        default: 100,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'replication lag #',
    },
    rows: ROWS_SETTING,
    failover: {
      param: numberParam({
        description: 'how long the standby takes to replace a failed primary',
        unit: 'ms',
        default: RDS_LIMITS.minInstanceFailover.value * 1000,
        min: 0,
        max: 3_600_000,
      }),
      phrase: 'failover in #',
    },
    standby: {
      param: choiceParam({
        description: 'whether there is a standby in another zone',
        default: 'standby',
        choices: ['standby', 'no-standby'],
      }),
      phrase: '#',
    },
  },
  listConditionalDefaults: (written) =>
    isSpeedStated(written)
      ? []
      : [
          `${DEFAULT_CORES} vCPUs`,
          `${CATALOG.postgresReadCpuMs} ms of CPU`,
          `writes use ${CATALOG.postgresWriteCpuMs} ms of CPU`,
          // A write holds its row for all of its time, so this gives a hot row the catalog's capacity.
          `writes take ${CATALOG.postgresCommitMs} ms`,
        ],
  deriveSettings: (written) => [
    ...deriveWorkFromCpuTime(written),
    ...(written.capacity
      ? [
          [
            `${Math.min(100_000, Math.ceil(Math.max(100, written.capacity / 10)))} connections`,
            'it is sized by its capacity',
          ] as const,
        ]
      : []),
  ],
  describeAssumptions: (name, settings) => describeCpuAssumptions(name, settings, DEFAULT_CORES),
  findIneffectiveSettings: (settings) => ({
    ...findIneffectiveCpuTime(settings),
    ...(settings.replicas === 0 && { lag: 'it has no replicas (add `1 replica`)' }),
    ...(settings.replicas === 0 && { readFrom: 'it has no replicas (add `1 replica`)' }),
    ...(getSkewedKeys(settings.rows) && {
      hotShard: 'the distribution of its rows decides the load on each shard',
    }),
    ...(settings.shards === 1 && { hotShard: 'it has only one shard (add `8 shards`)' }),
    ...(settings.standby === 'no-standby' && { failover: 'it has no standby to fail over to' }),
  }),
  getBilledUsage: ({ shards, replicas, standby, cores }) => {
    const hours = toMonthlyInstanceHours(shards * (1 + replicas + (standby === 'no-standby' ? 0 : 1)));
    return [cores > 0 ? ['rds.postgresql.m6g.vcpu', hours * cores] : ['rds.postgresql.m6g.large', hours]];
  },
  station: (settings) => ({
    instances: settings.shards * (1 + settings.replicas),
    concurrency: settings.connections,
    queueLimit: settings.queue,
    serviceTime: settings.processingTime,
    ...(settings.writeTime > 0 &&
      settings.processingTime.mean > 0 && {
        writeTimeFactor: settings.writeTime / settings.processingTime.mean,
      }),
    cpu: toOptionalCpuSpec(settings, DEFAULT_CORES),
    locksRows: getSkewedKeys(settings.rows) !== undefined,
    createKeyRouter: (health, rng) =>
      new ShardRouter(
        {
          keySpace: new PartitionedKeySpace(settings.shards, getSkewedKeys(settings.rows), settings.hotShard),
          readShare: settings.reads,
          replicasPerShard: settings.replicas,
          readsFromReplicas: settings.readFrom === 'replicas',
        },
        health,
        rng,
      ),
    primary: {
      shards: settings.shards,
      failover: settings.standby !== 'no-standby' ? settings.failover : Number.POSITIVE_INFINITY,
    },
    ...(settings.replicas > 0 && {
      createReplicationModel: (rng) => new ReplicationLagModel(settings.lag, settings.rows, rng),
    }),
  }),
});
