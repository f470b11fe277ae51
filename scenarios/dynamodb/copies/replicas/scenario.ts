import type { LiveSimulationState } from '@quorum/sim';
import { defineVariant } from '@quorum/sim';
import { createDynamoDbAppNodes, createNodesWithRole } from '../app.ts';
import { validateDynamoDbAppParams } from '../params.ts';
import { dynamoDbApiMessageStyles, getTimeWindowWithoutIdleEnd } from '../presentation.ts';
import { createReplicaMetricsCollector, replicationGroupMetrics } from './metrics.ts';
import { replicationGroupParams } from './params.ts';
import { findFailoverOrStaleReadSpan, formatReplicationGroupHeadline } from './presentation.ts';
import { replicationGroupProperties } from './properties.ts';
import { createPartitionReplicaProtocol } from './protocol.ts';
import { type ReplicationGroupStates, replicationGroupRoles } from './roles.ts';
import { CORRECT_REPLICATION_GROUP_RULES } from './state.ts';

const selectReplicas = (isLeader: boolean) => (world: LiveSimulationState<ReplicationGroupStates>) =>
  world
    .listStates('replica')
    .filter(({ state }) => (state.role === 'leader') === isLeader)
    .map(({ id }) => id);

/** Shows the three replicas of one partition and what reads from them can return. */
export const replicationGroupScenario = defineVariant({
  selectedBy: { view: 'copies', copies: 'partition' },
  params: replicationGroupParams,
  validateParams(params) {
    if (params.heartbeat >= params.lease)
      return `heartbeat (${params.heartbeat} ms) must be shorter than lease (${params.lease} ms), or the lease expires between heartbeats.`;
    if (params.heartbeat >= params.detect.mean)
      return `heartbeat (${params.heartbeat} ms) must be shorter than detect (mean ${params.detect.mean} ms), or replicas start elections while the leader is healthy.`;
    return validateDynamoDbAppParams(params);
  },
  presets: {
    'eventual-vs-strong-read': {
      title: 'Eventually vs. strongly consistent reads',
      description:
        'While app1 writes, app2 makes strongly consistent reads from the leader. app3 reads from any replica at half the cost.',
      seed: 23,
      settings: { think: 'uniform:4:13', heartbeat: 12, copiesMs: 130, settle: 20 },
    },
    'leader-lost': {
      title: 'The leader’s Availability Zone fails',
      description:
        'Every acknowledged write is already in a second zone. Another replica takes over once the old lease expires.',
      seed: 11,
      settings: { consistency: 'strong', clientTimeout: 18 },
      faults: [
        { at: 90, fault: 'crash', nodes: ['az1'] },
        { at: 230, fault: 'restart', nodes: ['az1'] },
      ],
    },
    'leader-partitioned': {
      title: 'A network partition isolates the leader',
      description:
        'The isolated leader can serve strong reads to a nearby application until its lease expires, so the new leader has to wait.',
      seed: 38,
      settings: {
        apps: 4,
        consistency: 'strong',
        clientTimeout: 14,
        heartbeat: 14,
        lease: 90,
        copiesMs: 320,
        detect: 'uniform:22:32',
        think: 'uniform:7:17',
      },
      faults: [
        {
          at: 90,
          fault: 'partition',
          groups: [
            ['az1', 'app2', 'app4'],
            ['az2', 'az3', 'app1', 'app3'],
          ],
        },
        { at: 250, fault: 'heal' },
      ],
    },
  },
  roles: replicationGroupRoles,
  actors: (params) => [
    ...createNodesWithRole('replica', ['az1', 'az2', 'az3']),
    ...createDynamoDbAppNodes('replica app', params),
  ],
  durationMs: (params) => params.copiesMs,
  network: (params) => ({ latency: params.azDelay, latencyByRole: { 'replica app': params.appDelay } }),
  targets: { leader: selectReplicas(true), replica: selectReplicas(false) },
  properties: replicationGroupProperties,
  mutants: {
    'strong-read-anywhere': {
      description: 'followers also serve strongly consistent reads',
      breaks: 'strong reads are linearizable',
      roles: {
        replica: createPartitionReplicaProtocol({
          ...CORRECT_REPLICATION_GROUP_RULES,
          onlyLeaderReads: false,
        }),
      },
      preset: 'eventual-vs-strong-read',
    },
    'acks-before-replicating': {
      description: 'the leader acknowledges a write before replicating it',
      breaks: 'acknowledged writes are durable',
      roles: {
        replica: createPartitionReplicaProtocol({ ...CORRECT_REPLICATION_GROUP_RULES, writeQuorum: 1 }),
      },
      preset: 'leader-partitioned',
    },
    'no-lease-wait': {
      description: 'a new leader starts serving before the old leader’s lease expires',
      breaks: 'strong reads are linearizable',
      roles: {
        replica: createPartitionReplicaProtocol({ ...CORRECT_REPLICATION_GROUP_RULES, waitsForLease: false }),
      },
      preset: 'leader-partitioned',
    },
  },
  metrics: replicationGroupMetrics,
  createMetricsCollector: createReplicaMetricsCollector,
  presentation: {
    lanes: ['replica'],
    states: {
      leader: { tone: 'strong', legend: 'leader' },
      follower: { tone: 'faded', legend: 'follower' },
      candidate: { tone: 'warning', legend: 'election in progress' },
      'leader-elect': { tone: 'accent', legend: 'waiting for old lease' },
    },
    messages: {
      ...dynamoDbApiMessageStyles,
      Replicate: { style: 'quiet', legend: 'replication' },
      Stored: { style: 'quiet', legend: 'replication', noun: 'acknowledgment' },
      Elect: { style: 'grant', legend: 'election', noun: 'vote request' },
      Elected: { style: 'grant', legend: 'election', noun: 'vote' },
    },
    headline: formatReplicationGroupHeadline,
    span: findFailoverOrStaleReadSpan,
    window: getTimeWindowWithoutIdleEnd,
    footer: (params) =>
      `${params.consistency === 'both' ? 'A “get” is strongly consistent, and a “read” is eventually consistent. ' : ''}Shows one item and omits the request router. The lease (${params.lease} ms) and heartbeat (${params.heartbeat} ms) are shortened to fit. Elhemali et al. 2022.`,
  },
});
