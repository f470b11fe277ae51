import type { LiveSimulationState, PropertyResult, SimulationRun } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import {
  type ChurnFault,
  type ChurnModel,
  createCrashChurn,
  createMessageChurn,
  createMessageTypeChurn,
  createOneWayCutChurn,
  createPartitionChurn,
  createTriggeredCrashChurn,
} from './churn.ts';
import type { FaultModel } from './fault-model.ts';
import { type NetworkAndDiskParams, planCrashAndRestart, planNetworkPartition } from './scenario-helpers.ts';
import { getTerm, type SubmissionStates } from './submission-adapter.ts';

/**
 * This file serves exercises with a leader. It finds the leader for faults that target it, defines their churn, and writes the
 * headline of a run.
 */

const listLeaders = (world: LiveSimulationState<SubmissionStates>) =>
  world.listStates('server').filter(({ state }) => state.state === 'leader');

const MIN_SUCCESSOR_AGE_US = 25_000;

export const electionFaultTargets = {
  /** Selects the leader of the newest term, since an older leader may not know yet that it was replaced. */
  leader: (world: LiveSimulationState<SubmissionStates>): string | undefined =>
    listLeaders(world).sort((a, b) => getTerm(b.state) - getTerm(a.state))[0]?.id,
  /**
   * Selects a leader that took over while an older one still considers itself leader, once it has had time to
   * replicate its log.
   */
  successor: (world: LiveSimulationState<SubmissionStates>): string | undefined => {
    const [newest, older] = listLeaders(world).sort((a, b) => getTerm(b.state) - getTerm(a.state));
    return newest && older && world.now - newest.state.sinceUs > MIN_SUCCESSOR_AGE_US ? newest.id : undefined;
  },
  follower: (world: LiveSimulationState<SubmissionStates>): string[] =>
    electionFaultTargets.leader(world) === undefined
      ? []
      : world
          .listStates('server')
          .filter(({ state }) => state.state !== 'leader')
          .map(({ id }) => id),
};

/** The briefs set no limit on a delay, so a run that combines several causes can exceed this one. */
export const ELECTION_FAULT_MODEL = {
  roles: ['server'],
  delay: { maxMs: 2200 },
  loss: { rate: 0.3, burstMs: 1500 },
  duplicate: { rate: 0.5 },
  crash: { downMs: [1, 1000] },
} as const satisfies Omit<FaultModel, 'presets'>;

/** One message in five takes longer than a typical election timeout, as in the MIT 6.5840 tests. */
export const LONG_TAIL_LATENCY = 'mix:0.8*uniform:5:15+0.2*uniform:200:2200';

export const SERVERS = ['n1', 'n2', 'n3', 'n4', 'n5'];

/**
 * Both sides of a partition start an election in the same term. The smaller side wins too if it miscounts, for
 * example by counting a duplicated vote twice.
 */
export const SPLIT_ELECTION_PRESET = {
  title: 'Both sides of a partition hold an election',
  description: 'Votes are duplicated, but the side with two nodes must never elect a leader.',
  settings: { duplicate: 0.5 },
  faults: SERVERS.slice(0, 4).flatMap((node, i) => [
    ...planCrashAndRestart(1500 * i, 5, SERVERS),
    ...planNetworkPartition(1500 * i, 800, [node, 'n5']),
  ]),
};

/** The first elections all fail, so there is no leader unless candidates try again. */
export const ISOLATED_START_PRESET = {
  title: 'Every node starts out isolated',
  description: 'No election can succeed until the network heals, so candidates must keep trying.',
  faults: [
    { at: 0, fault: 'partition', groups: SERVERS.map((node) => [node]) },
    { at: 1500, fault: 'heal' },
  ],
} as const;

/**
 * Crashes or pauses the leader. Unlike a partition, this lets its delayed messages arrive. The outage ends by
 * naming every node, because `@crashed` or `@paused` could wait for the next outage and cut it short.
 */
export const createLeaderOutageChurn = (
  fault: 'crash' | 'pause',
  durationMs: ChurnFault['durationMs'],
): ChurnFault => ({
  durationMs,
  plan: (at, duration) => [
    { at, fault, nodes: ['@leader'] },
    { at: at + duration, fault: fault === 'crash' ? 'restart' : 'resume', nodes: SERVERS },
  ],
});

/** Treats one type of message badly, within the limits that the briefs state. */
export const MESSAGE_TYPE_CHURN = createMessageTypeChurn(SERVERS, ELECTION_FAULT_MODEL, [500, 3000]);

/** The random faults for elections among five nodes. The last one ends after 9 s. */
export const ELECTION_CHURN: ChurnModel = {
  params: {
    latency: ['uniform:5:15', 'uniform:5:15', 'exp:130', LONG_TAIL_LATENCY],
    fsync: ['uniform:1:4', 'uniform:1:4', 'uniform:1:60'],
  },
  windowMs: [0, 9000],
  intervalMs: [50, 450],
  faults: [
    createLeaderOutageChurn('crash', [5, 1000]),
    createCrashChurn({ from: SERVERS, atMost: 5 }, [5, 300]),
    createPartitionChurn(['@leader'], [300, 1500]),
    createPartitionChurn({ from: SERVERS, atMost: 2 }, [300, 1500]),
    createOneWayCutChurn({ from: SERVERS, atMost: 2 }, [300, 1500]),
    createMessageChurn({ fault: 'loss', maxRate: ELECTION_FAULT_MODEL.loss.rate }, [300, 2000]),
    createMessageChurn({ fault: 'duplicate', maxRate: ELECTION_FAULT_MODEL.duplicate.rate }, [300, 2000]),
    createMessageChurn(
      { fault: 'reorder', maxRate: 0.5, byMs: ELECTION_FAULT_MODEL.delay.maxMs },
      [300, 2000],
    ),
    MESSAGE_TYPE_CHURN,
    createTriggeredCrashChurn(['@sender'], [1, 10]),
  ],
};

/** A slow node cannot be told from a dead one, so liveness is checked only if the network and the disks are fast. */
export const hasLowLatency = ({ latency, fsync }: NetworkAndDiskParams): boolean =>
  latency.mean <= 20 && fsync.mean <= 4;

/** Strips the evidence from a violation message, which begins with what happened. */
function summarizeViolation({ property, detail }: PropertyResult): string {
  if (property === 'linearizable') return 'These operations are not linearizable';
  const summary = getElementOrThrow(detail.split(/[,;:] /), 0);
  return summary.replace(/^[a-z](?!\d)/, (first) => first.toUpperCase());
}

/** Describes the violation if there is one, and otherwise how the elections went. */
export function getElectionHeadline(run: SimulationRun): string {
  const violation = run.verdicts.find((v) => !v.holds);
  if (violation) return summarizeViolation(violation);
  const leaders = run.events.filter((e) => e.kind === 'state' && e.state === 'leader');
  return leaders.length === 1
    ? 'One leader is elected and remains the leader'
    : `${leaders.length} elections each produced one leader`;
}
