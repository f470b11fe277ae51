import type { StatesByRole } from '@quorum/sim';
import { describeNodesByRole, type NodeDescription } from '@quorum/sim';
import { createQuorumCoordinatorProtocol } from './coordinator.ts';
import { createQuorumReplicaProtocol, type QuorumReplicaState } from './replica.ts';

export const quorumRoles = {
  client: createQuorumCoordinatorProtocol(),
  replica: createQuorumReplicaProtocol(),
  standin: createQuorumReplicaProtocol(),
};

export type QuorumStates = StatesByRole<typeof quorumRoles>;

/** What the live simulator shows about each node. */
const describeReplica = ({ disk: { version, hints } }: QuorumReplicaState): NodeDescription => ({
  fields: {
    Value: version.value,
    Timestamp: version.stamp,
    'Written by': version.by || null,
    'Hints for': hints.length > 0 ? hints.map(({ homeReplicaId }) => homeReplicaId) : undefined,
  },
});

const STAGE_NAMES = { ask: 'reading timestamps', store: 'writing', read: 'reading', back: 'writing back' };

export const describeNode = describeNodesByRole<QuorumStates>({
  replica: describeReplica,
  standin: describeReplica,
  client: ({ activeOperation }) => ({
    fields: {
      Request: activeOperation && (activeOperation.f === 'write' ? `write ${activeOperation.value}` : 'read'),
      Phase: activeOperation ? STAGE_NAMES[activeOperation.stage] : undefined,
      Replies: activeOperation?.replies.length,
      'Acknowledged by': activeOperation?.acks,
    },
  }),
});
