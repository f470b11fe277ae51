/** What the live simulator shows about each node. */

import { describeNodesByRole } from '../../src/sim/node-description.ts';
import type { LockStates } from './roles.ts';

export const describeNode = describeNodesByRole<LockStates>({
  server: ({ role, leader, disk: { promised, accepted } }) => ({
    fields: {
      Role: role.kind,
      'Lock holder': accepted.lock.holder,
      'Fencing token': accepted.lock.token || null,
      Leader: leader,
      'Promised ballot': promised,
      Waiting: role.kind === 'leader' ? role.waiting.map(({ from }) => from) : undefined,
    },
  }),
  client: ({ lease, update, completedUpdates }) => ({
    fields: {
      'Believes it holds the lock': lease !== null,
      'Fencing token': lease?.token ?? update?.token ?? null,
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
