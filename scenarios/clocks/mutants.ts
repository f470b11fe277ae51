import type { Mutant } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { createLeaseHolderProtocol, LEASE_HOLDER_RULES } from './lease.ts';
import type { clocksParams } from './params.ts';
import {
  createTimestampingProcessProtocol,
  TIMESTAMPING_PROCESS_RULES,
  type TimestampingProcessRules,
} from './process.ts';
import { createLwwReplicaProtocol, LWW_REPLICA_RULES, type LwwReplicaRules } from './register.ts';
import {
  CLOCK_ALGORITHMS,
  type ClockAlgorithm,
  incrementVectorSlot,
  isTimestampBefore,
  mapTimestampComponents,
} from './timestamps.ts';

type ClocksMutant = Mutant<typeof clocksParams>;

const mutateProcess = (changes: Partial<TimestampingProcessRules>) => ({
  process: createTimestampingProcessProtocol({ ...TIMESTAMPING_PROCESS_RULES, ...changes }),
});
const mutateClock = (base: ClockAlgorithm, changes: Partial<ClockAlgorithm>) =>
  mutateProcess({ algorithm: { ...base, ...changes } });
const mutateReplica = (changes: Partial<LwwReplicaRules>) => ({
  replica: createLwwReplicaProtocol({ ...LWW_REPLICA_RULES, ...changes }),
});
const mutateHolder = (changes: Partial<typeof LEASE_HOLDER_RULES>) => ({
  holder: createLeaseHolderProtocol({ ...LEASE_HOLDER_RULES, ...changes }),
});

const { lamport, vector, hybrid } = CLOCK_ALGORITHMS;
const CLOCK_CONDITION = 'clock condition';

export const clocksMutants: Readonly<Record<string, ClocksMutant>> = {
  'lamport-no-max': {
    description: 'a receiver increments its own counter and ignores the message’s timestamp',
    breaks: CLOCK_CONDITION,
    roles: mutateClock(lamport, { receive: (localStamp) => [localStamp[0] + 1] }),
    preset: 'lamport',
  },
  'lamport-max-only': {
    description: 'a receiver takes the maximum of the two timestamps but does not add one',
    breaks: CLOCK_CONDITION,
    roles: mutateClock(lamport, {
      receive: (localStamp, remoteStamp) => [Math.max(localStamp[0], remoteStamp[0])],
    }),
    preset: 'lamport',
  },
  'lamport-forgets-own-events': {
    description: 'a process increments its counter only when it receives a message',
    breaks: CLOCK_CONDITION,
    roles: mutateClock(lamport, { tick: (localStamp) => localStamp }),
    preset: 'lamport',
  },
  'lamport-not-persisted': {
    description: 'the counter is kept only in memory, so it resets after a restart',
    breaks: CLOCK_CONDITION,
    roles: mutateProcess({ shouldPersist: false }),
    preset: 'restart',
  },
  'vector-overwrites': {
    description: 'a receiver copies the message’s vector instead of taking the element-wise maximum',
    breaks: CLOCK_CONDITION,
    roles: mutateClock(vector, {
      receive: (localStamp, remoteStamp, local) =>
        incrementVectorSlot(
          mapTimestampComponents(remoteStamp, (n, i) =>
            i === local.nodeIndex ? getElementOrThrow(localStamp, i) : n,
          ),
          local.nodeIndex,
        ),
    }),
    preset: 'vector',
  },
  'vector-shared-slot': {
    description: 'two processes share the same vector entry',
    breaks: 'strong clock condition',
    roles: mutateClock(vector, {
      tick: (localStamp, local) =>
        incrementVectorSlot(localStamp, Math.min(local.nodeIndex, localStamp.length - 2)),
      receive: (localStamp, remoteStamp, local) =>
        vector.receive(localStamp, remoteStamp, {
          ...local,
          nodeIndex: Math.min(local.nodeIndex, localStamp.length - 2),
        }),
    }),
    preset: 'vector',
  },
  'hybrid-no-counter': {
    description: 'the logical counter is always 0',
    breaks: CLOCK_CONDITION,
    roles: mutateClock(hybrid, {
      tick: (localStamp, local) => [Math.max(localStamp[0], local.physicalTimeMs), 0],
      receive: (localStamp, remoteStamp, local) => [
        Math.max(localStamp[0], remoteStamp[0], local.physicalTimeMs),
        0,
      ],
    }),
    preset: 'hybrid',
  },
  'hybrid-resets-counter': {
    description: 'a receiver resets the counter to 0 even when the time component (l) is unchanged',
    breaks: CLOCK_CONDITION,
    roles: mutateClock(hybrid, {
      receive: (localStamp, remoteStamp, local) => [
        Math.max(localStamp[0], remoteStamp[0], local.physicalTimeMs),
        0,
      ],
    }),
    preset: 'hybrid',
  },
  'hybrid-drops-l': {
    description:
      'the time component (l) is computed from the wall clock and the message, ignoring its previous value',
    breaks: 'monotonic timestamps',
    roles: mutateClock(hybrid, {
      tick: ([l, c = 0], local) => [local.physicalTimeMs, local.physicalTimeMs === l ? c + 1 : 0],
      receive: ([, c = 0], remoteStamp, local) => hybrid.receive([0, c], remoteStamp, local),
    }),
    preset: 'hybrid',
  },
  'hybrid-ignores-clock': {
    description: 'a receiver compares only the two timestamps and ignores its wall clock',
    breaks: 'never behind the wall clock',
    roles: mutateClock(hybrid, {
      receive: (localStamp, remoteStamp, local) =>
        hybrid.receive(localStamp, remoteStamp, { ...local, physicalTimeMs: 0 }),
    }),
    preset: 'hybrid',
  },
  'hybrid-ticks-l': {
    description: 'a process increments the time component (l) instead of the counter',
    breaks: 'bounded drift from wall clocks',
    roles: mutateClock(hybrid, {
      tick: (localStamp, local) => [Math.max(localStamp[0] + 1, local.physicalTimeMs), 0],
      receive: (localStamp, remoteStamp, local) => [
        Math.max(localStamp[0] + 1, remoteStamp[0] + 1, local.physicalTimeMs),
        0,
      ],
    }),
    preset: 'hybrid',
  },
  'hybrid-no-max-offset': {
    description: 'a receiver accepts a timestamp no matter how far in the future it is',
    breaks: 'maximum offset enforced',
    roles: mutateProcess({ shouldEnforceMaxOffset: false }),
    preset: 'hybrid',
    settings: { maxAhead: 40 },
  },
  'session-forgotten': {
    description: 'a replica ignores the highest timestamp that its client has seen',
    breaks: 'writes follow reads',
    roles: mutateReplica({ shouldMergeClientStamp: false }),
    preset: 'skew',
    settings: { clock: 'hybrid', think: 'uniform:1:10' },
  },
  'no-tie-break': {
    description: 'there is no tiebreaker, so replicas keep different versions when timestamps are equal',
    breaks: 'converged',
    roles: mutateReplica({
      isLater: (remoteStamp, mine, clock) => isTimestampBefore(mine.stamp, remoteStamp.stamp, clock),
    }),
    preset: 'skew',
    settings: { clock: 'lamport', think: 'uniform:5:20' },
  },
  'no-commit-wait': {
    description: 'a write is acknowledged without commit wait',
    breaks: 'external consistency',
    roles: mutateReplica({ getCommitWaitUs: () => 0 }),
    preset: 'commit-wait',
  },
  'uses-earliest-timestamp': {
    description:
      'the commit timestamp is the lower bound of the uncertainty interval instead of the upper bound',
    breaks: 'external consistency',
    roles: mutateReplica({ getCommitTimestampUs: (clockUs, uncertaintyUs) => clockUs - uncertaintyUs }),
    preset: 'commit-wait',
  },
  'waits-for-latest': {
    description:
      'commit wait ends when the interval’s upper bound passes the timestamp, instead of its lower bound',
    breaks: 'later writes win',
    roles: mutateReplica({
      getCommitWaitUs: (stampMs, clockUs, uncertaintyUs) => stampMs * 1000 - (clockUs + uncertaintyUs) + 1,
    }),
    preset: 'commit-wait',
  },
  'times-lease-from-grant': {
    description: 'a holder times its lease from when the grant arrived instead of when it sent the request',
    breaks: 'one lease holder at a time',
    roles: mutateHolder({ shouldStartLeaseAtRequestTime: false }),
    preset: 'ntp-step',
    settings: { timer: 'monotonic', margin: 0, think: 'uniform:1:4', latency: 'uniform:2:40' },
  },
  'no-expiry-check': {
    description: 'a holder does not check whether its lease has expired before working',
    breaks: 'one lease holder at a time',
    roles: mutateHolder({ shouldCheckExpiry: false }),
    preset: 'ntp-step',
    settings: { timer: 'monotonic' },
  },
  'times-with-wall-clock': {
    description: 'the lease uses the monotonic clock, but tasks are still timed with the wall clock',
    breaks: 'accurate durations',
    roles: mutateHolder({ shouldUseConfiguredClock: false }),
    preset: 'ntp-step',
    settings: { timer: 'monotonic' },
  },
  'ntp-ignores-latency': {
    description: 'the NTP offset calculation ignores network latency',
    breaks: 'bounded NTP error',
    roles: mutateHolder({ computeOffset: (t0, t1) => t1 - t0 }),
    preset: 'ntp-step',
  },
};
