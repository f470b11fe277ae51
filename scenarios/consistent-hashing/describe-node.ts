/** What the live simulator shows about each node. */

import { describeRetryingClient } from '../../src/sim/client.ts';
import { describeNodesByRole, listAssignments } from '../../src/sim/node-description.ts';
import type { PlacementStates } from './placement/protocol.ts';
import type { ReshardingStates } from './resharding/protocol.ts';

export const describeNode = describeNodesByRole<PlacementStates & ReshardingStates>({
  cluster: ({ before, after, coldKeys }) => ({
    fields: {
      Servers: (after ?? before).servers,
      Keys: before.owners.length,
      'Keys not cached yet': coldKeys.size,
    },
  }),
  oldOwner: ({ phase, isServing, data }) => ({
    fields: { Phase: phase, Serving: isServing, Data: listAssignments(data) },
  }),
  newOwner: ({ isServing, data }) => ({
    fields: { Serving: isServing, Data: listAssignments(data) },
  }),
  client: describeRetryingClient,
});
