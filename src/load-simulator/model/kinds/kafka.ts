import { choiceParam, intParam, keyDistributionParam, numberParam } from '@quorum/sim';
import { HOURS_PER_MONTH, toMonthlyInstanceHours } from '@quorum/sim/aws/cost';
import { DAY_MS, HOUR_MS } from '@quorum/util';
import { defineComponentKind } from '../kind.ts';
import { FOLLOWER_ACK_MS, KafkaCluster } from '../mechanisms/kafka-cluster.ts';
import { defineCapacitySetting } from './capacity-settings.ts';
import { CATALOG, defineMeanServiceTimeSetting, defineMessageRetentionSetting } from './shared.ts';

/** The throughput and the price of a broker both grow in proportion to its size. */
const BROKER_SIZE_FACTORS = {
  large: 1,
  xlarge: 2,
  '2xlarge': 4,
  '4xlarge': 8,
  '8xlarge': 16,
  '16xlarge': 32,
};

/**
 * An express.m7g.large broker sustains 15.6 MB/s from producers (Amazon MSK Developer Guide,
 * "Amazon MSK quota", https://docs.aws.amazon.com/msk/latest/developerguide/limits.html).
 * Those brokers keep three replicas, so we assume that one can store three times its ingress.
 */
const BROKER_KB_PER_SECOND = 3 * 15_600;

/** A group reassigns the partitions of a silent consumer after `session.timeout.ms` (Kafka 3.0 and later). */
const CONSUMER_SESSION_TIMEOUT_MS = 45_000;

export default defineComponentKind({
  id: 'kafka',
  title: 'Kafka cluster',
  description:
    'A replicated log that is split into partitions. Each consumer group gets every record and processes each partition in order.',
  aliases: [
    'apache kafka',
    'kafka topic',
    'kafka broker',
    'kafka queue',
    'kafka stream',
    'msk',
    'confluent',
    'redpanda',
    'pulsar',
  ],
  stores: 'messages',
  settings: {
    instances: {
      param: intParam({
        description: 'the number of brokers',
        unit: 'brokers',
        default: 3,
        min: 1,
        max: 1000,
      }),
      phrase: '# brokers',
      alternativePhrases: ['# instances'],
    },
    size: {
      param: choiceParam({
        description: 'the broker size (a large broker accepts 15.6 MB/s, and each step doubles that)',
        choices: ['large', 'xlarge', '2xlarge', '4xlarge', '8xlarge', '16xlarge'],
        default: 'large',
      }),
      phrase: 'broker size #',
    },
    capacity: defineCapacitySetting('broker'),
    partitions: {
      // Kafka's own default is 1, which nobody keeps. We assume enough for 6,000 records/s at 10 ms each.
      param: intParam({
        description: 'the number of partitions, each of which accepts 15 MB/s and has one consumer per group',
        unit: 'partitions',
        default: 60,
        min: 1,
        max: 10_000,
      }),
      phrase: '# partitions',
    },
    replication: {
      // Amazon MSK sets `default.replication.factor` to 3 for a cluster in three zones.
      param: intParam({
        description: 'the number of brokers that store each record',
        default: 3,
        min: 1,
        max: 9,
      }),
      phrase: 'replication factor #',
      alternativePhrases: ['RF #', '# replicas'],
    },
    acks: {
      // Producers have defaulted to `acks=all` since Kafka 3.0.
      param: choiceParam({
        description: 'the replicas that must have a record before it is acknowledged',
        choices: ['all', '1', '0'],
        default: 'all',
      }),
      phrase: 'acks #',
    },
    recordSize: {
      param: numberParam({ description: 'the record size', unit: 'KB', default: 1, min: 0.001, max: 10_240 }),
      phrase: 'records of #',
    },
    keys: {
      param: keyDistributionParam({ description: 'the distribution of partition keys', default: 'uniform' }),
      phrase: 'keys #',
    },
    batch: {
      param: intParam({
        description: 'the most records that a consumer processes in one call, as in a bulk insert',
        unit: 'records',
        default: 1,
        min: 1,
        max: 100_000,
      }),
      phrase: 'batch size #',
    },
    election: {
      // The default is `broker.session.timeout.ms`, after which the controller fences a silent broker.
      param: numberParam({
        description: 'how long the partitions of a failed broker wait for a new leader',
        unit: 'ms',
        default: 9000,
        min: 0,
        max: 600_000,
      }),
      phrase: 'leader election #',
    },
    // The default is `log.retention.hours`.
    retention: defineMessageRetentionSetting(7 * DAY_MS, 60_000, 3650 * DAY_MS),
    // The catalog's time for a send includes the wait for the followers, which the cluster adds.
    processingTime: defineMeanServiceTimeSetting(CATALOG.sendLatencyMs - FOLLOWER_ACK_MS),
  },
  sizeSetting: 'recordSize',
  findIneffectiveSettings: ({ instances, replication }) => ({
    ...(replication > instances && {
      replication: `each replica needs its own broker (add \`${replication} brokers\`)`,
    }),
    ...(Math.min(replication, instances) === 1 && { election: 'no other replica can become the leader' }),
  }),
  getBilledUsage: (settings, month) => {
    const gigabytes = (month.requests * settings.recordSize) / 1e6;
    return [
      ['msk.brokers', toMonthlyInstanceHours(settings.instances * BROKER_SIZE_FACTORS[settings.size])],
      ['msk.in', gigabytes],
      ['msk.storage', (gigabytes * settings.retention) / (HOURS_PER_MONTH * HOUR_MS)],
    ];
  },
  station: (settings) => ({
    instances: settings.instances,
    serviceTime: settings.processingTime,
    balancing: { algorithm: 'round-robin', detectionDelayMs: CONSUMER_SESSION_TIMEOUT_MS },
    createGate: (rng) =>
      new KafkaCluster(
        {
          brokers: settings.instances,
          partitions: settings.partitions,
          replicationFactor: Math.min(settings.replication, settings.instances),
          acks: settings.acks,
          keys: settings.keys,
          electionMs: settings.election,
          recordsPerPartition: Math.min(
            CATALOG.streamPartitionRecords,
            (CATALOG.streamPartitionMb * 1000) / settings.recordSize,
          ),
          recordsPerBroker:
            settings.capacity ||
            (BROKER_KB_PER_SECOND * BROKER_SIZE_FACTORS[settings.size]) / settings.recordSize,
        },
        rng,
      ),
    messageStorage: {
      visibilityTimeout: Number.POSITIVE_INFINITY,
      maxReceives: 0,
      retention: settings.retention,
      shards: settings.partitions,
      batch: settings.batch,
    },
  }),
});
