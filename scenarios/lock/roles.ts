import type { StatesByRole } from '@quorum/sim';
import { describeNodesByRole } from '@quorum/sim';
import { createLockClientProtocol } from './client.ts';
import { createLockServerProtocol } from './server.ts';
import { createFencedStorageProtocol } from './storage.ts';

export const lockRoles = {
  server: createLockServerProtocol(),
  storage: createFencedStorageProtocol(),
  client: createLockClientProtocol(),
};

export type LockStates = StatesByRole<typeof lockRoles>;

/** What the live simulator shows about each node. */
export const describeNode = describeNodesByRole<LockStates>({
  server: ({ role, leader, disk: { promisedBallot, accepted } }) => ({
    fields: {
      Role: role.kind,
      'Lock holder': accepted.lock.holder,
      'Fencing token': accepted.lock.token || null,
      Leader: leader,
      'Promised ballot': promisedBallot,
      Waiting: role.kind === 'leader' ? role.waitingClients.map(({ clientId }) => clientId) : undefined,
    },
  }),
  client: ({ lease, update, completedUpdates }) => ({
    fields: {
      'Believes it holds the lock': lease !== null,
      'Fencing token': lease?.fencingToken ?? update?.fencingToken ?? null,
      Update: update?.step ?? null,
      'Updates completed': completedUpdates,
    },
  }),
  storage: ({ disk }) => ({
    fields: {
      Value: disk.value,
      Version: disk.version,
      'Highest token': disk.highestToken,
      'Last writer': disk.lastWrite?.client ?? null,
    },
  }),
});
