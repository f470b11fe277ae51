import type { StatesByRole } from '@quorum/sim';
import {
  describeList,
  describeNodesByRole,
  formatAssignment,
  listAssignments,
  type NodeDescription,
} from '@quorum/sim';
import { type SessionClientState, sessionClientProtocol } from './client.ts';
import { createLazyReplicaProtocol } from './lazy-replica.ts';
import { createMajorityReplicaProtocol } from './majority-replica.ts';
import type { VersionedKeyValueStore } from './protocol.ts';
import { createSequencedReplicaProtocol } from './sequenced-replica.ts';

export const consistencyRoles = {
  majority: createMajorityReplicaProtocol(),
  ordered: createSequencedReplicaProtocol(),
  mailed: createLazyReplicaProtocol(),
  client: sessionClientProtocol,
  visitor: sessionClientProtocol,
};

export type ConsistencyStates = StatesByRole<typeof consistencyRoles>;

/** What the live simulator shows about each node. */
const listVersions = (store: VersionedKeyValueStore) =>
  listAssignments(store, ({ value, stamp }) => `${value} (version ${stamp.count})`);

const describeClient = ({ activeOperation, progress }: SessionClientState): NodeDescription => ({
  fields: {
    Request: activeOperation && `${activeOperation.operation.f} ${activeOperation.operation.key}`,
    'Last values seen': listAssignments(progress.lastValueByKey),
  },
});

export const describeNode = describeNodesByRole<ConsistencyStates>({
  majority: ({ disk, rounds }) => ({
    fields: { Data: listVersions(disk.store), 'Waiting for a quorum': rounds.length },
  }),
  ordered: ({ log, pendingPuts, blockedGets }) => ({
    fields: {
      'Log length': log.length,
      'Pending writes': pendingPuts.length,
      'Blocked reads': blockedGets.length,
    },
    log: describeList({ title: 'Log' }, log, ({ key, value }) => ({ label: formatAssignment(key, value) })),
  }),
  mailed: ({ disk, blockedRequests }) => ({
    fields: {
      Data: listVersions(disk.store),
      'Version vector': listAssignments(disk.appliedSeqByReplica),
      'Deferred writes': disk.deferredWrites.length,
      'Blocked requests': blockedRequests.length,
    },
  }),
  client: describeClient,
  visitor: describeClient,
});
