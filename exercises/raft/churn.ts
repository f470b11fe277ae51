/**
 * The random faults of each stage. Only the stages that are about crashes have them, so that a failure usually
 * appears in the stage whose rule is broken.
 */
import {
  type ChurnFault,
  type ChurnModel,
  createCrashChurn,
  createMessageChurn,
  createOneWayCutChurn,
  createPartitionChurn,
} from '../../src/grader/churn.ts';
import {
  createLeaderOutageChurn,
  ELECTION_CHURN,
  LONG_TAIL_LATENCY,
  SERVERS,
} from '../../src/grader/elections.ts';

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
  createMessageChurn({ fault: 'loss', maxRate: 0.3 }, [300, 2000]),
  createMessageChurn({ fault: 'duplicate', maxRate: 0.2 }, [300, 2000]),
  createMessageChurn({ fault: 'reorder', maxRate: 0.3, byMs: 2200 }, [300, 2000]),
];

export const churn: Readonly<Record<string, ChurnModel>> = {
  'election-churn': ELECTION_CHURN,
  'network-churn': {
    params: { latency: ['uniform:5:15', 'uniform:5:15', 'exp:30', LONG_TAIL_LATENCY], keys: [2, 12] },
    windowMs: [500, 7000],
    intervalMs: [150, 850],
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
    windowMs: [500, 11_000],
    intervalMs: [300, 1200],
    faults: LEADER_PARTITIONS,
  },
  'crash-churn': {
    params: { latency: ['uniform:5:15', 'exp:30'], fsync: ['uniform:1:4', 'uniform:1:60', 'uniform:1:60'] },
    windowMs: [500, 7000],
    intervalMs: [150, 850],
    faults: [
      createLeaderOutageChurn('crash', [5, 1200]),
      createCrashChurn({ from: SERVERS, atMost: 5 }, [5, 600]),
      createCrashChurn(SERVERS, [5, 100]),
      createPartitionChurn(['@leader', '@follower'], [400, 1500]),
      createPartitionChurn(ANY_MINORITY, [300, 1500]),
    ],
  },
  'snapshot-churn': {
    params: {
      latency: ['uniform:5:15', 'uniform:5:15', LONG_TAIL_LATENCY],
      fsync: ['uniform:1:4', 'uniform:1:20'],
    },
    windowMs: [1000, 8000],
    intervalMs: [400, 1200],
    faults: [
      createLeaderOutageChurn('crash', [5, 1200]),
      createCrashChurn(SERVERS, [5, 100]),
      createCrashChurn(ANY_MINORITY, [1000, 2500]),
      createPartitionChurn(['@leader', '@follower'], [800, 2500]),
      createMessageChurn({ fault: 'reorder', maxRate: 0.3, byMs: 2200 }, [300, 2000]),
    ],
  },
};
