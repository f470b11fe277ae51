/**
 * The random faults of each stage. Only the stages that are about crashes have them, so that a failure usually
 * appears in the stage whose rule is broken.
 */

import { pickRoundRobin } from '@quorum/sim';
import {
  type ChurnFault,
  type ChurnModel,
  createCrashChurn,
  createMessageChurn,
  createOneWayCutChurn,
  createPartitionChurn,
  createTriggeredCrashChurn,
  createTriggeredPartitionChurn,
} from '../../../src/grader/churn.ts';
import {
  createLeaderOutageChurn,
  ELECTION_CHURN,
  ELECTION_FAULT_MODEL,
  LONG_TAIL_LATENCY,
  MESSAGE_TYPE_CHURN,
  SERVERS,
} from '../../../src/grader/elections.ts';

const ANY_MINORITY = { from: SERVERS, atMost: 2 };

/**
 * Each of these partitions lasts until the next one replaces it, and the preset heals the last. If they healed on
 * their own, one would often end another before the majority had elected a leader.
 */
const LEADER_PARTITIONS = [['@leader'], ['@leader', '@follower'], ['@follower']].map(
  (nodes): ChurnFault => ({
    durationMs: [0, 0],
    plan: (at) => [{ at, fault: 'partition', groups: [nodes, ['@rest']] }],
  }),
);

const NETWORK_FAULTS = [
  createPartitionChurn(['@leader'], [400, 1500]),
  createPartitionChurn(['@leader', '@follower'], [400, 1500]),
  createPartitionChurn(ANY_MINORITY, [300, 1500]),
  createOneWayCutChurn(['@leader'], [300, 1000]),
  createLeaderOutageChurn('pause', [600, 1500]),
  createMessageChurn({ fault: 'loss', maxRate: ELECTION_FAULT_MODEL.loss.rate }, [300, 2000]),
  createMessageChurn({ fault: 'duplicate', maxRate: 0.2 }, [300, 2000]),
  createMessageChurn({ fault: 'reorder', maxRate: 0.3, byMs: ELECTION_FAULT_MODEL.delay.maxMs }, [300, 2000]),
  MESSAGE_TYPE_CHURN,
];

/**
 * Isolates a leader just after it has answered a client, with one other node at most. If it committed too early,
 * the next leader lacks the entry. Unlike `createTriggeredPartitionChurn`, it aims at replies in every run.
 */
const PARTITION_AFTER_REPLY: ChurnFault = {
  durationMs: [500, 500],
  plan(at, withinMs, random) {
    const groups = [['@sender', pickRoundRobin(SERVERS, Math.floor(random() * SERVERS.length))], ['@rest']];
    return [{ at, fault: 'partition', groups, after: { messageType: 'Answer', withinMs } }];
  },
};

/**
 * The reader c1 stays with a partitioned leader, but is silent until the other side may have committed newer
 * writes. Its first read then finds a leader that has had no reason to doubt itself.
 */
const STALE_READ: ChurnFault = {
  durationMs: [450, 1000],
  plan: (at, silentMs) => [
    { at, fault: 'pause', nodes: ['c1'] },
    {
      at: at + 30,
      fault: 'partition',
      groups: [
        ['@leader', '@follower', 'c1'],
        ['@rest', 'c2', 'c3'],
      ],
    },
    { at: at + silentMs, fault: 'resume', nodes: ['c1'] },
    { at: at + silentMs + 100, fault: 'heal' },
  ],
};

/** The time at which the faults of most runs end. */
const FAULTS_END_MS = 5000;
/**
 * A healthy cluster handles the most events and reveals the fewest bugs, so only one run in three goes on for long
 * enough to check that it recovers.
 */
const DURATIONS_MS = [FAULTS_END_MS, FAULTS_END_MS, FAULTS_END_MS + 3500];

export const churn: Readonly<Record<string, ChurnModel>> = {
  'election-churn': ELECTION_CHURN,
  'network-churn': {
    params: {
      latency: ['uniform:5:15', 'uniform:5:15', 'exp:30', LONG_TAIL_LATENCY],
      keys: [2, 12],
      duration: DURATIONS_MS,
    },
    windowMs: [400, FAULTS_END_MS],
    intervalMs: [100, 600],
    faults: NETWORK_FAULTS,
  },
  'repair-churn': { windowMs: [500, 4500], intervalMs: [500, 1200], faults: LEADER_PARTITIONS },
  'leader-churn': {
    params: {
      latency: ['uniform:5:15', 'exp:30', 'exp:130', LONG_TAIL_LATENCY],
      loss: [0, 0.1],
      duplicate: [0, 0.1],
      keys: [12],
      giveUp: [200, 3000],
    },
    windowMs: [500, 7500],
    intervalMs: [300, 1200],
    faults: LEADER_PARTITIONS,
  },
  'commit-churn': {
    params: {
      latency: ['uniform:5:15', 'exp:30'],
      loss: [0, 0, 0.2],
      think: ['uniform:10:60', 'uniform:50:350'],
      keys: [1, 3],
      giveUp: [200, 3000],
    },
    windowMs: [400, 6000],
    intervalMs: [100, 400],
    faults: [
      PARTITION_AFTER_REPLY,
      PARTITION_AFTER_REPLY,
      createTriggeredPartitionChurn(SERVERS),
      MESSAGE_TYPE_CHURN,
    ],
  },
  'stale-reads': { windowMs: [500, 5500], intervalMs: [1500, 1500], faults: [STALE_READ] },
  'crash-churn': {
    params: {
      latency: ['uniform:5:15', 'exp:30'],
      fsync: ['uniform:1:4', 'uniform:1:60', 'uniform:1:60'],
      duration: DURATIONS_MS,
    },
    windowMs: [400, FAULTS_END_MS],
    intervalMs: [100, 600],
    faults: [
      createLeaderOutageChurn('crash', [5, 1200]),
      createCrashChurn({ from: SERVERS, atMost: 5 }, [5, 600]),
      createCrashChurn(SERVERS, [5, 100]),
      createPartitionChurn(['@leader', '@follower'], [400, 1500]),
      createPartitionChurn(ANY_MINORITY, [300, 1500]),
      createTriggeredCrashChurn(['@sender'], [1, 300]),
      createTriggeredCrashChurn(SERVERS, [1, 10]),
      MESSAGE_TYPE_CHURN,
    ],
  },
  'snapshot-churn': {
    params: {
      latency: ['uniform:5:15', 'uniform:5:15', LONG_TAIL_LATENCY],
      fsync: ['uniform:1:4', 'uniform:1:20'],
    },
    windowMs: [1000, 6000],
    intervalMs: [200, 800],
    faults: [
      createLeaderOutageChurn('crash', [5, 1200]),
      createCrashChurn(SERVERS, [5, 100]),
      createCrashChurn(ANY_MINORITY, [1000, 2500]),
      createPartitionChurn(['@leader', '@follower'], [800, 2500]),
      createMessageChurn(
        { fault: 'reorder', maxRate: 0.3, byMs: ELECTION_FAULT_MODEL.delay.maxMs },
        [300, 2000],
      ),
      createTriggeredCrashChurn(['@sender'], [1, 300]),
      MESSAGE_TYPE_CHURN,
    ],
  },
};
