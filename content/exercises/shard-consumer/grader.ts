import { choiceParam, defineScenario, type MessageStyle, type PlannedFault } from '@quorum/sim';
import { KINESIS_LIMITS } from '@quorum/sim/aws/kinesis';
import { getElementOrThrow } from '@quorum/util';
import {
  type ChurnFault,
  type ChurnModel,
  createCrashChurn,
  createMessageChurn,
  createOneWayCutChurn,
  createPauseChurn,
} from '../../../src/grader/churn.ts';
import { defineGrader } from '../../../src/grader/exercise.ts';
import type { FaultModel } from '../../../src/grader/fault-model.ts';
import {
  createExerciseNetwork,
  createNumberedActors,
  createViolationHeadlineGetter,
  defineNetworkAndDiskParams,
  planCrashAndRestart,
} from '../../../src/grader/scenario-helpers.ts';
import {
  allRecordsReachSinkProperty,
  boundedReprocessingProperty,
  noRecordSkippedProperty,
  onlyOwnerProcessesProperty,
  ownerKeepsLeaseProperty,
  parentShardsFirstProperty,
} from './properties.ts';
import { RESHARDINGS, shardServiceRoles } from './services.ts';

const FAULTY_STAGES = ['failover', 'resharding'];
const faultModel = {
  roles: ['leases', 'stream', 'sink'],
  delay: { maxMs: 15 },
  loss: { rate: 0.3, burstMs: 1500, stages: FAULTY_STAGES },
  outage: { maxMs: 2500, roles: ['leases', 'sink'], stages: FAULTY_STAGES },
  crash: { downMs: [1, 2500], stages: FAULTY_STAGES },
  presets: ['churn', 'split-churn', 'merge-churn', 'losses', 'split-losses'],
  focusByPreset: { losses: 'loss', 'split-losses': 'loss' },
} as const satisfies FaultModel;

const params = {
  ...defineNetworkAndDiskParams(10_500, 'fixed:0'),
  resharding: choiceParam({
    description: 'whether s1 is split, or merged with s2',
    default: 'none',
    choices: RESHARDINGS,
  }),
};

const WORKERS = ['w1', 'w2', 'w3'];

const crashOwnerAt = (at: number): PlannedFault[] => [{ at, fault: 'crash', nodes: ['@owner'] }];
const lossFaults: PlannedFault[] = [
  { at: 300, fault: 'loss', rate: 0.15 },
  { at: 3000, fault: 'loss', rate: 0 },
];

const leaseTablePartition: ChurnFault = {
  durationMs: [200, 2500],
  plan: (at, durationMs, random) => [
    {
      at,
      fault: 'partition',
      groups: [[getElementOrThrow(WORKERS, Math.floor(random() * WORKERS.length))], ['leases']],
    },
    { at: at + durationMs, fault: 'heal' },
  ],
};

/** Calls are never duplicated or late, because the brief guarantees a response within 30 ms or not at all. */
const createChurn = (untilMs: number): ChurnModel => ({
  params: { latency: ['uniform:5:15', 'uniform:1:15'] },
  windowMs: [0, untilMs],
  intervalMs: [200, 900],
  faults: [
    createCrashChurn({ from: WORKERS, atMost: 3 }, [10, 300]),
    createCrashChurn({ from: WORKERS, atMost: 2 }, [300, 2500]),
    createPauseChurn({ from: WORKERS, atMost: 2 }, [100, 2500]),
    leaseTablePartition,
    createOneWayCutChurn({ from: WORKERS, atMost: 1 }, [100, 1500]),
    createMessageChurn({ fault: 'loss', maxRate: faultModel.loss.rate }, [200, 1500]),
  ],
});

const CHURN_DESCRIPTION = 'Each seed has a different random schedule of faults.';

const styleMessages = (style: MessageStyle, legend: string, ...types: string[]) =>
  Object.fromEntries(types.map((word) => [word, { style, legend, word }]));

export default defineGrader({
  role: 'worker',
  serviceRoles: ['leases', 'stream', 'sink'],
  scenario: defineScenario({
    id: 'shard-consumer',
    title: 'Shard consumer',
    summary:
      'Three workers use leases to share a stream’s shards, and they resume from checkpoints after a failover.',
    topic: 'aws',
    sources: [KINESIS_LIMITS.failoverTimeMillis.source, KINESIS_LIMITS.readsPerSecond.source],
    params,
    presets: {
      calm: { title: 'No faults', description: 'Each shard has one owner, even while it is idle.' },
      'owner-dies': {
        title: 'A lease owner crashes',
        description: 'Another worker resumes from the checkpoint.',
        faults: crashOwnerAt(3500),
      },
      'owner-freezes': {
        title: 'A lease owner pauses',
        description: 'The worker resumes after it has lost its lease.',
        faults: [
          { at: 1500, fault: 'pause', nodes: ['@owner'] },
          { at: 3700, fault: 'resume', nodes: ['@paused'] },
        ],
      },
      'table-unreachable': {
        title: 'The lease table is unreachable',
        description:
          'The owner can still read and process records, but it cannot find out that it has lost its lease.',
        faults: [
          { at: 1200, fault: 'partition', groups: [['@owner'], ['leases']] },
          { at: 5000, fault: 'heal' },
        ],
      },
      flaky: {
        title: 'Lost calls',
        description: 'Records that were read may not have reached the sink.',
        faults: lossFaults,
      },
      deploy: {
        title: 'All workers restart',
        description:
          'The lease table still lists the workers as owners, but they have lost their in-memory state.',
        faults: planCrashAndRestart(2000, 100, WORKERS),
      },
      split: {
        title: 'A shard is split',
        description: 'The child shards receive records while the parent still has a backlog.',
        settings: { resharding: 'split' },
      },
      'split-dies': {
        title: 'The parent shard’s owner crashes',
        description: 'The child shards must wait until another worker finishes the parent.',
        settings: { resharding: 'split' },
        faults: crashOwnerAt(1200),
      },
      'split-flaky': {
        title: 'A shard split with lost calls',
        description: 'The parent’s last records may not have reached the sink.',
        settings: { resharding: 'split' },
        faults: lossFaults,
      },
      merge: {
        title: 'Two shards are merged',
        description: 'The child shard must wait for both of its parents.',
        settings: { resharding: 'merge' },
      },
      'merge-churn': {
        title: 'A shard merge with random faults',
        description: CHURN_DESCRIPTION,
        settings: { resharding: 'merge' },
      },
      losses: { title: 'Some types of messages are lost', description: CHURN_DESCRIPTION },
      'split-losses': {
        title: 'A shard split while some types of messages are lost',
        description: CHURN_DESCRIPTION,
        settings: { resharding: 'split' },
      },
      churn: { title: 'Random faults', description: CHURN_DESCRIPTION },
      'split-churn': {
        title: 'A shard split with random faults',
        description: CHURN_DESCRIPTION,
        settings: { resharding: 'split' },
      },
    },
    roles: shardServiceRoles,
    actors: () => [
      ...createNumberedActors('w', WORKERS.length, 'worker'),
      ...['leases', 'stream', 'sink'].map((id) => ({ id, role: id })),
    ],
    durationMs: (p) => p.duration,
    network: createExerciseNetwork,
    targets: {
      owner: (world) => world.getState('leases')?.rows[0]?.owner ?? undefined,
    },
    properties: {
      'no record is skipped': noRecordSkippedProperty,
      'a live owner keeps its lease': ownerKeepsLeaseProperty,
      'only the lease owner processes records': onlyOwnerProcessesProperty,
      'reprocessing is bounded': boundedReprocessingProperty,
      'parent shards are processed first': parentShardsFirstProperty,
      'every record reaches the sink': allRecordsReachSinkProperty,
    },
    mutants: {},
    metrics: {},
    presentation: {
      lanes: ['leases', 'worker', 'sink'],
      states: {
        table: { tone: 'secondary', legend: 'lease owners' },
        reading: { tone: 'strong' },
        processed: { tone: 'good', verb: 'has processed' },
      },
      messages: {
        ...styleMessages('quiet', 'scan or renewal', 'Scan', 'Rows', 'Renew', 'Written'),
        ...styleMessages('quiet', 'read', 'GetRecords', 'Records'),
        ...styleMessages('request', 'take', 'Take'),
        ...styleMessages('grant', 'checkpoint', 'Checkpoint'),
        ...styleMessages('data', 'records', 'Process'),
        ...styleMessages('reply', 'confirmed', 'Processed'),
        ...styleMessages('bad', 'rejected', 'Refused', 'Exceeded'),
      },
      footer: `A lease lasts 1 s in this exercise and ${KINESIS_LIMITS.failoverTimeMillis.value / 1000} s in the Kinesis Client Library.`,
      headline: createViolationHeadlineGetter('Every record reaches the sink in order'),
    },
  }),
  // The faults end sooner in a split, because the children cannot start until the parent has caught up.
  faultModel,
  churn: {
    losses: createChurn(4500),
    'split-losses': { ...createChurn(3500), faults: [] },
    churn: createChurn(4500),
    'split-churn': createChurn(3500),
    'merge-churn': createChurn(3500),
  },
  stages: {
    leases: {
      presets: ['calm'],
      requiredProperties: [
        'no record is skipped',
        'only the lease owner processes records',
        'a live owner keeps its lease',
        'every record reaches the sink',
      ],
    },
    failover: {
      presets: [
        'owner-dies',
        'flaky',
        'table-unreachable',
        'owner-freezes',
        'deploy',
        ...Array<string>(10).fill('churn'),
        ...Array<string>(4).fill('losses'),
      ],
      requiredProperties: ['reprocessing is bounded'],
    },
    resharding: {
      presets: [
        'split',
        'split-dies',
        'split-flaky',
        'merge',
        ...Array<string>(5).fill('split-churn'),
        ...Array<string>(3).fill('merge-churn'),
        ...Array<string>(4).fill('split-losses'),
      ],
      requiredProperties: ['parent shards are processed first'],
    },
  },
});
