import type { Mutant } from '@quorum/sim';
import { AP_REPLICA_RULES, type ApReplicaRules, createApReplicaProtocol } from './ap-replica.ts';
import { CP_REPLICA_RULES, type CpReplicaRules, createCpReplicaProtocol } from './cp-replica.ts';
import type { capParams } from './params.ts';

const mutateCpReplica = (changes: Partial<CpReplicaRules>) => ({
  quorum: createCpReplicaProtocol({ ...CP_REPLICA_RULES, ...changes }),
});
const mutateApReplica = (changes: Partial<ApReplicaRules>) => ({
  eventual: createApReplicaProtocol({ ...AP_REPLICA_RULES, ...changes }),
});

export const capMutants: Readonly<Record<string, Mutant<typeof capParams>>> = {
  'minority-reads': {
    description: 'a replica serves reads from its local data without contacting a majority',
    breaks: 'linearizable',
    roles: mutateCpReplica({ shouldReadFromQuorum: false }),
    preset: 'cp-partition',
  },
  'half-counts-as-majority': {
    description: 'the quorum size is half of the replicas, rounded down, instead of a majority',
    breaks: 'linearizable',
    roles: mutateCpReplica({ getQuorumSize: (nodes) => Math.max(1, Math.floor(nodes / 2)) }),
    preset: 'cp-partition',
  },
  'no-write-back': {
    description: 'a read skips the write-back phase, so it can return a value that only one replica has',
    breaks: 'linearizable',
    roles: mutateCpReplica({ shouldWriteBack: false }),
    preset: 'cp-partition',
    settings: {
      latency: 'mix:0.6*fixed:3+0.4*fixed:60',
      quorumTimeout: 140,
      clients: 5,
      think: 'uniform:1:10',
      duration: 1500,
    },
  },
  'ap-requires-quorum': {
    description: 'an AP replica rejects requests when it cannot reach the other replicas',
    breaks: 'availability',
    roles: mutateApReplica({ canAnswerLocally: false }),
    preset: 'ap-partition',
  },
  'last-to-arrive-wins': {
    description: 'a conflict is resolved in favor of the version that arrives last',
    breaks: 'no lost writes',
    roles: mutateApReplica({
      resolveConflict: (versions, _merge, received) => (received.length > 0 ? received : versions),
    }),
    preset: 'heal-and-merge',
  },
  'no-anti-entropy': {
    description: 'a write is replicated only once, with no anti-entropy to repair lost messages',
    breaks: 'convergence',
    roles: mutateApReplica({ hasAntiEntropy: false }),
    preset: 'heal-and-merge',
  },
  'drops-siblings': {
    description: 'a replica that should keep all concurrent versions keeps only one',
    breaks: 'no lost writes',
    roles: mutateApReplica({ resolveConflict: (versions) => versions.slice(0, 1) }),
    preset: 'heal-and-merge',
  },
};
