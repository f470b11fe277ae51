import { defineVariant, getNetworkConfig, REJECTION_STYLE, RESPONSE_STYLE } from '@quorum/sim';
import { iteratorAgeChart, kinesisPollingMessageStyles, openShardCountChart } from '../presentation.ts';
import { DEFAULT_RESHARDING_RULES } from '../shards.ts';
import { findKclHighlightSpan, formatKclHeadline } from './headline.ts';
import { createLeaseTableProtocol, DEFAULT_LEASE_TABLE_RULES } from './lease-table.ts';
import { createKclMetricsCollector, kclMetrics } from './metrics.ts';
import { kclParams, validateKclParams } from './params.ts';
import { kclProperties } from './properties.ts';
import { kclRoles } from './roles.ts';
import { DEFAULT_KCL_WORKER_RULES, type KclWorkerRules, listOwnedLeases } from './state.ts';
import { createKclSourceStreamProtocol } from './stream.ts';
import { createKclWorkerProtocol } from './worker.ts';

const mutateWorker = (overrides: Partial<KclWorkerRules>) => ({
  worker: createKclWorkerProtocol({ ...DEFAULT_KCL_WORKER_RULES, ...overrides }),
});

/** A few records, read by Kinesis Client Library workers that hold leases. Every message is drawn. */
export const kclWorkersVariant = defineVariant({
  selectedBy: { source: 'workers' },
  params: kclParams,
  validateParams: validateKclParams,
  presets: {
    split: {
      title: 'Splitting a shard',
      description:
        'shard0 is split while the workers are behind. New records go to the child shards, but the parent must be fully read first.',
      settings: {
        arrivals: 'poisson:3',
        keys: 6,
        shards: 1,
        reshard: 'split',
        reshardAt: 5,
        work: 'fixed:480',
        maxRecords: 5,
        idleTimeBetweenReadsInMillis: 300,
        failoverTimeMillis: 4000,
        simSeconds: 16,
      },
      seed: 3,
    },
    merge: {
      title: 'Merging two shards',
      description:
        'Two adjacent shards are merged. The child shard gets a lease only after both parents have been fully read.',
      settings: {
        arrivals: 'poisson:2',
        keys: 6,
        skew: 'zipf:1',
        shards: 2,
        reshard: 'merge',
        reshardAt: 5,
        work: 'fixed:400',
        maxRecords: 5,
        idleTimeBetweenReadsInMillis: 300,
        failoverTimeMillis: 4000,
        simSeconds: 16,
      },
      seed: 5,
    },
    'worker-crash-lease': {
      title: 'Lease failover after a worker crash',
      description:
        'The lease owner crashes between checkpoints. When the lease expires, another worker takes over and reprocesses from the checkpoint.',
      settings: {
        arrivals: 'poisson:1.5',
        keys: 4,
        work: 'fixed:400',
        maxRecords: 5,
        simSeconds: 26,
      },
      faults: [{ at: 6000, fault: 'crash', nodes: ['@processing'] }],
      seed: 12,
    },
    'zombie-worker': {
      title: 'A zombie worker',
      description:
        'A paused worker resumes after losing its lease. Its lease write is rejected, but it still finishes its batch, which causes duplicates.',
      settings: {
        arrivals: 'poisson:1.5',
        keys: 4,
        work: 'fixed:400',
        maxRecords: 5,
        simSeconds: 28,
      },
      faults: [
        { at: 6000, fault: 'pause', nodes: ['@processing'] },
        { at: 22_500, fault: 'resume', nodes: ['@paused'] },
      ],
      seed: 3,
    },
  },
  roles: kclRoles,
  actors: (params) => [
    { id: 'producer', role: 'writer' },
    { id: 'stream', role: 'log' },
    { id: 'leases', role: 'leases' },
    ...Array.from({ length: params.workers }, (_, i) => ({ id: `w${i + 1}`, role: 'worker' })),
  ],
  durationMs: (params) => params.simSeconds * 1000,
  network: getNetworkConfig,
  targets: {
    /** Selects a worker that is between two checkpoints, with its batch partly processed. */
    processing: (world) =>
      world
        .listStates('worker')
        .find(({ state }) =>
          listOwnedLeases(state).some(
            (lease) => lease.processedCount >= 2 && lease.processedCount < lease.batch.length,
          ),
        )?.id,
    owner: (world) => world.listStates('worker').find(({ state }) => listOwnedLeases(state).length > 0)?.id,
  },
  properties: kclProperties,
  mutants: {
    'checkpoints-first': {
      description: 'a worker checkpoints each batch before processing it',
      breaks: 'no record is skipped',
      roles: mutateWorker({ processesBeforeCheckpoint: false }),
      preset: 'worker-crash-lease',
    },
    'writes-without-condition': {
      description: 'the lease table accepts renewals and checkpoints from any worker',
      breaks: 'checkpoints are fenced and monotonic',
      roles: { leases: createLeaseTableProtocol({ ...DEFAULT_LEASE_TABLE_RULES, checksConditions: false }) },
      preset: 'zombie-worker',
    },
    'steals-live-leases': {
      description: 'a worker takes a lease that its owner is still renewing',
      breaks: 'only expired leases are taken',
      roles: mutateWorker({ waitsForExpiry: false }),
      preset: 'worker-crash-lease',
    },
    'reads-children-early': {
      description: 'child shards are leased before their parents have been fully read',
      breaks: 'per-key ordering',
      roles: mutateWorker({ waitsForParents: false }),
      preset: 'split',
    },
    'leases-children-early': {
      description: 'child shards are leased before their parents have been fully read',
      breaks: 'parent shards are read first',
      roles: mutateWorker({ waitsForParents: false }),
      preset: 'merge',
    },
    'newest-first': {
      description: 'a worker processes each batch in reverse order',
      breaks: 'per-key ordering',
      roles: mutateWorker({ processesInOrder: false }),
      preset: 'split',
    },
    'never-leases-children': {
      description: 'leases are never created for child shards',
      breaks: 'every record is processed',
      roles: mutateWorker({ createsChildren: false }),
      preset: 'split',
      settings: { simSeconds: 60 },
    },
    'split-with-a-gap': {
      description: 'a split leaves a gap between the child shards’ hash key ranges',
      breaks: 'hash ranges partition the key space',
      roles: { log: createKclSourceStreamProtocol({ ...DEFAULT_RESHARDING_RULES, splitsWithoutGap: false }) },
      preset: 'split',
    },
    'merge-keeps-a-parent': {
      description: 'a merge leaves one of the parent shards open',
      breaks: 'hash ranges partition the key space',
      roles: {
        log: createKclSourceStreamProtocol({ ...DEFAULT_RESHARDING_RULES, closesBothParents: false }),
      },
      preset: 'merge',
    },
  },
  metrics: kclMetrics,
  createMetricsCollector: createKclMetricsCollector,
  presentation: {
    lanes: ['writer', 'log', 'leases', 'worker'],
    states: {
      producing: { tone: 'quiet', legend: 'producer or lease table' },
      open: { tone: 'good', legend: 'open shards', verb: 'accepts writes on' },
      ready: { tone: 'quiet', legend: 'producer or lease table', verb: 'now shows' },
      reads: { tone: 'strong', legend: 'holds a lease', verb: 'reads' },
      idle: { tone: 'faded', legend: 'no lease' },
    },
    messages: {
      ...kinesisPollingMessageStyles,
      PutRecord: { style: 'quiet', legend: 'request', noun: 'PutRecord' },
      Stored: RESPONSE_STYLE,
      ListShards: { style: 'quiet', legend: 'request', noun: 'ListShards' },
      Shards: RESPONSE_STYLE,
      Scan: { style: 'quiet', legend: 'request', noun: 'lease table scan' },
      Rows: RESPONSE_STYLE,
      Create: { style: 'decide', legend: 'lease acquisition', noun: 'lease creation' },
      Take: { style: 'decide', legend: 'lease acquisition' },
      Renew: { style: 'quiet', legend: 'request', noun: 'lease renewal' },
      Checkpoint: { style: 'grant', legend: 'checkpoint' },
      Written: RESPONSE_STYLE,
      Refused: REJECTION_STYLE,
    },
    charts: [iteratorAgeChart, openShardCountChart],
    headline: formatKclHeadline,
    span: findKclHighlightSpan,
    footer:
      'Workers take expired leases themselves, as in KCL 1 and 2 (in KCL 3, a leader assigns them). Graceful handoff is not modeled.',
  },
});
