import type { Mutant } from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { createQuorumCoordinatorProtocol } from './coordinator.ts';
import {
  DEFAULT_QUORUM_COORDINATOR_RULES,
  findOldestQuorumVersion,
  type QuorumCoordinatorRules,
} from './operation.ts';
import type { quorumParams } from './params.ts';
import {
  createQuorumReplicaProtocol,
  DEFAULT_QUORUM_REPLICA_RULES,
  type QuorumReplicaRules,
} from './replica.ts';

const mutateCoordinator = (changes: Partial<QuorumCoordinatorRules>) => ({
  client: createQuorumCoordinatorProtocol({ ...DEFAULT_QUORUM_COORDINATOR_RULES, ...changes }),
});
const mutateReplicas = (changes: Partial<QuorumReplicaRules>) => {
  const mutated = createQuorumReplicaProtocol({ ...DEFAULT_QUORUM_REPLICA_RULES, ...changes });
  return { replica: mutated, standin: mutated };
};

export const quorumMutants: Readonly<Record<string, Mutant<typeof quorumParams>>> = {
  'acks-before-quorum': {
    description: 'the coordinator acknowledges a write after only W − 1 acks',
    breaks: 'write quorum before ack',
    roles: mutateCoordinator({ getWriteQuorum: (params) => params.w - 1 }),
    preset: 'r2w2',
  },
  'returns-oldest-response': {
    description: 'a read returns the oldest of the R responses',
    breaks: 'no stale reads',
    roles: mutateCoordinator({ pickReadResult: findOldestQuorumVersion }),
    preset: 'r2w2',
  },
  'returns-first-response': {
    description: 'a read returns the first of the R responses without comparing timestamps',
    breaks: 'no stale reads',
    roles: mutateCoordinator({ pickReadResult: (replies) => getElementOrThrow(replies, 0) }),
    preset: 'r2w2',
  },
  'last-to-arrive-wins': {
    description: 'a replica keeps the version that arrives last, even if it is older',
    breaks: 'monotonic replica versions',
    roles: mutateReplicas({ shouldCompareStamps: false }),
    preset: 'r2w2',
    settings: { writes: 3, writeEvery: 5 },
  },
  'repairs-with-old-version': {
    description: 'read repair sends the oldest version instead of the newest',
    breaks: 'convergence',
    roles: mutateCoordinator({ pickRepairVersion: findOldestQuorumVersion }),
    preset: 'read-repair',
  },
  'hint-dropped': {
    description: 'a fallback node deletes a hint after sending it, without waiting for an ack',
    breaks: 'no lost writes',
    roles: mutateReplicas({ shouldKeepHintUntilAcknowledged: false }),
    preset: 'sloppy',
    settings: { handoff: 40 },
  },
  'acks-from-memory': {
    description: 'a replica acknowledges a write without saving it to disk',
    breaks: 'no lost writes',
    roles: mutateReplicas({ isDurable: false }),
    preset: 'power-outage',
  },
  'no-write-back': {
    description:
      'a read skips the write-back phase, so it can return a value that fewer than W replicas have',
    breaks: 'linearizable',
    roles: mutateCoordinator({ shouldWriteBack: false }),
    preset: 'write-back',
  },
  'version-from-one-replica': {
    description: 'a writer picks its version number after one response instead of R responses',
    breaks: 'no lost writes',
    roles: mutateCoordinator({ getStampQuorum: () => 1 }),
    preset: 'read-version-first',
    settings: { writes: 6, writeEvery: 5, writeLatency: 'exp:40' },
  },
};
