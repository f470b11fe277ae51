import type { Mutant } from '@quorum/sim';
import { createLazyReplicaProtocol, LAZY_REPLICA_RULES, type LazyReplicaRules } from './lazy-replica.ts';
import {
  createMajorityReplicaProtocol,
  MAJORITY_REPLICA_RULES,
  type MajorityReplicaRules,
} from './majority-replica.ts';
import type { consistencyParams } from './params.ts';
import {
  createSequencedReplicaProtocol,
  SEQUENCED_REPLICA_RULES,
  type SequencedReplicaRules,
} from './sequenced-replica.ts';

const mutateMajorityReplica = (changes: Partial<MajorityReplicaRules>) => ({
  majority: createMajorityReplicaProtocol({ ...MAJORITY_REPLICA_RULES, ...changes }),
});
const mutateSequencedReplica = (changes: Partial<SequencedReplicaRules>) => ({
  ordered: createSequencedReplicaProtocol({ ...SEQUENCED_REPLICA_RULES, ...changes }),
});
const mutateLazyReplica = (changes: Partial<LazyReplicaRules>) => ({
  mailed: createLazyReplicaProtocol({ ...LAZY_REPLICA_RULES, ...changes }),
});

export const consistencyMutants: Readonly<Record<string, Mutant<typeof consistencyParams>>> = {
  'quorum-of-one': {
    description: 'a replica treats its own response as a majority',
    breaks: 'linearizable',
    roles: mutateMajorityReplica({ getQuorumSize: () => 1 }),
    preset: 'linearizable',
  },
  'no-write-back': {
    description: 'a read skips the write-back phase, so it can return a value that only one replica has',
    breaks: 'linearizable',
    roles: mutateMajorityReplica({ shouldWriteBack: false }),
    preset: 'linearizable',
    settings: {
      latency: 'mix:0.6*fixed:3+0.4*fixed:60',
      think: 'uniform:1:10',
      operations: 12,
      clientTimeout: 400,
    },
  },
  'acks-before-ordering': {
    description: 'a put is acknowledged before the sequencer has ordered it',
    breaks: 'sequential consistency',
    roles: mutateSequencedReplica({ shouldWaitForSequencer: false }),
    preset: 'sequential',
    settings: { think: 'uniform:1:10', operations: 8 },
  },
  'ignores-session-position': {
    description: 'a replica serves a get even though it is behind what the client has already seen',
    breaks: 'sequential consistency',
    roles: mutateSequencedReplica({ shouldWaitForSessionCatchUp: false }),
    preset: 'sequential',
    settings: { roaming: 'all', think: 'uniform:1:10', operations: 8 },
  },
  'ignores-dependencies': {
    description: 'a replica applies each write on arrival, without waiting for its causal dependencies',
    breaks: 'causal consistency',
    roles: mutateLazyReplica({ getDependencies: () => ({}) }),
    preset: 'causal',
  },
  'omits-read-dependencies': {
    description:
      'a write’s dependencies include earlier writes from the same replica but omit what the client had read',
    breaks: 'writes-follow-reads',
    roles: mutateLazyReplica({ getDependencies: (applied, self) => ({ [self]: applied[self] ?? 0 }) }),
    preset: 'causal',
  },
  'reorders-writes': {
    description: 'a write is applied without waiting for earlier writes from the same replica',
    breaks: 'monotonic writes',
    roles: mutateLazyReplica({
      getDependencies: (applied, self) =>
        Object.fromEntries(Object.entries(applied).filter(([id]) => id !== self)),
    }),
    preset: 'sequential-violated',
    settings: {
      program: 'mixed',
      keys: 2,
      writers: 1,
      writes: 0.7,
      operations: 30,
      think: 'uniform:1:8',
      lag: 'uniform:0:300',
      sync: 2000,
      duration: 1500,
    },
  },
  'forgets-own-writes': {
    description: 'a replica serves a get immediately, ignoring what the session has written',
    breaks: 'read-your-writes',
    roles: mutateLazyReplica({ shouldWaitForSessionCatchUp: false }),
    preset: 'read-your-writes',
  },
  'ignores-session-reads': {
    description: 'a replica serves a get immediately, ignoring what the session has already read',
    breaks: 'monotonic reads',
    roles: mutateLazyReplica({ shouldWaitForSessionCatchUp: false }),
    preset: 'monotonic-reads',
  },
  'last-to-arrive-wins': {
    description: 'a replica keeps the write that arrives last instead of the one with the highest timestamp',
    breaks: 'convergence',
    roles: mutateLazyReplica({ shouldCompareStamps: false }),
    preset: 'eventual',
  },
  'no-retransmission': {
    description: 'a write is replicated only once and is never retransmitted',
    breaks: 'convergence',
    roles: mutateLazyReplica({ shouldRetransmit: false }),
    preset: 'read-your-writes',
  },
};
