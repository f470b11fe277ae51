import type { CorrectnessProperty } from '@quorum/sim';
import { FaultFreePeriodTracker } from '@quorum/sim';
import { findLastMatchingLogIndex } from './log.ts';
import type { RaftParams } from './params.ts';
import type { RaftStates } from './roles.ts';
import { createRaftStateChangeMonitor, raftSafetyProperties } from './safety.ts';
import type { RaftServerState } from './server.ts';

/** How many election timeouts a fault-free cluster gets before the lack of a leader counts as a violation. */
const LIVENESS_ELECTION_TIMEOUTS = 20;
const isLongEnough = (params: RaftParams) =>
  params.duration >= LIVENESS_ELECTION_TIMEOUTS * params.electionTimeout.mean;

const isLeader = (state: RaftServerState | undefined): boolean => state?.role.kind === 'leader';

const leaderIsElected: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'eventually',
  description: `A leader is elected within ${LIVENESS_ELECTION_TIMEOUTS} mean election timeouts of the last fault.`,
  isChecked: isLongEnough,
  monitor(params) {
    const stability = new FaultFreePeriodTracker(params.loss > 0 || params.duplicate > 0);
    let lastLedAtUs = -1;
    let wasChecked = false;
    return {
      changed({ role, before, after }, world) {
        if (role === 'server' && (isLeader(before) || isLeader(after))) lastLedAtUs = world.now;
        return undefined;
      },
      eventKinds: ['fault'],
      event(event) {
        stability.observe(event);
        return undefined;
      },
      wasChecked: () => wasChecked,
      end(world) {
        const since = stability.getStableSinceUs(world);
        if (
          since === undefined ||
          world.now - since < LIVENESS_ELECTION_TIMEOUTS * params.electionTimeout.mean * 1000
        )
          return undefined;
        wasChecked = true;
        return lastLedAtUs > since || world.listStates('server').some(({ state }) => isLeader(state))
          ? undefined
          : `there has been no leader in the ${Math.round((world.now - since) / 1000)} ms since the last fault`;
      },
    };
  },
};

const operationsSucceed: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'eventually',
  description: 'Client operations succeed again after the faults end.',
  isChecked: (params) => isLongEnough(params) && params.clients > 0,
  monitor(params) {
    const stability = new FaultFreePeriodTracker(params.loss > 0 || params.duplicate > 0);
    let lastSuccessAtUs = 0;
    let wasChecked = false;
    return {
      eventKinds: ['fault', 'return'],
      event(event) {
        stability.observe(event);
        if (event.kind === 'return' && event.outcome === 'ok') lastSuccessAtUs = event.at;
        return undefined;
      },
      wasChecked: () => wasChecked,
      end(world) {
        const since = stability.getStableSinceUs(world);
        const graceUs =
          (LIVENESS_ELECTION_TIMEOUTS * params.electionTimeout.mean +
            4 * params.think.mean +
            10 * params.latency.mean) *
          1000;
        if (since === undefined || world.now - since < graceUs) return undefined;
        wasChecked = true;
        if (lastSuccessAtUs > since) return undefined;
        return `no operation succeeded in the ${Math.round((world.now - since) / 1000)} ms since the last fault`;
      },
    };
  },
};

const splitVote: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'sometimes',
  description: 'A term has two or more candidates and no winner.',
  monitor: () => {
    const candidatesByTerm = new Map<number, Set<string>>();
    const wonTerms = new Set<number>();
    return createRaftStateChangeMonitor((node, before, after) => {
      if (!after) return undefined;
      const { currentTerm } = after.disk;
      if (after.role.kind === 'leader') wonTerms.add(currentTerm);
      if (
        after.role.kind === 'candidate' &&
        !after.role.isPreVote &&
        before?.disk.currentTerm !== currentTerm
      ) {
        candidatesByTerm.set(currentTerm, (candidatesByTerm.get(currentTerm) ?? new Set()).add(node));
        if ((candidatesByTerm.get(currentTerm - 1)?.size ?? 0) > 1 && !wonTerms.has(currentTerm - 1))
          return `term ${currentTerm - 1} ended without a leader`;
      }
      return undefined;
    });
  },
};

const twoLeaders: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'sometimes',
  description: 'Two servers act as leader at the same time, in different terms.',
  monitor: () =>
    createRaftStateChangeMonitor((node, before, after, world) => {
      if (after?.role.kind !== 'leader' || before?.role.kind === 'leader') return undefined;
      const other = world.listStates('server').find(({ id, state }) => id !== node && isLeader(state));
      return other && `${other.id} still acts as leader when ${node} wins term ${after.disk.currentTerm}`;
    }),
};

const conflictTruncated: CorrectnessProperty<RaftParams, RaftStates> = {
  kind: 'sometimes',
  description: 'A follower truncates entries that conflict with the leader’s log.',
  monitor: () =>
    createRaftStateChangeMonitor((node, before, after) => {
      if (!before || !after || before.disk.log === after.disk.log) return undefined;
      const lastMatchingIndex = findLastMatchingLogIndex(before.disk.log, after.disk.log);
      return lastMatchingIndex < before.disk.log.lastIndex && lastMatchingIndex >= after.disk.log.base.index
        ? `${node} truncated its log starting at entry ${lastMatchingIndex + 1}`
        : undefined;
    }),
};

/** Safety properties, liveness properties, and situations that some runs should reach. */
export const properties = {
  ...raftSafetyProperties,
  'eventual leader election': leaderIsElected,
  'recovery after faults': operationsSucceed,
  'split vote': splitVote,
  'two leaders in different terms': twoLeaders,
  'log truncation': conflictTruncated,
} satisfies Record<string, CorrectnessProperty<RaftParams, RaftStates>>;
