/** What the live simulator shows about each node. */

import { describeRetryingClient } from '../../src/sim/client.ts';
import { describeNodesByRole, listAssignments } from '../../src/sim/node-description.ts';
import type { CapStates } from './roles.ts';

export const describeNode = describeNodesByRole<CapStates>({
  quorum: ({ data, rounds, isRefusing }) => ({
    fields: {
      Data: listAssignments(data, ({ value, count }) => `${value} (version ${count})`),
      'Waiting for a quorum': rounds.length,
      'Rejecting requests': isRefusing,
    },
  }),
  eventual: ({ data }) => ({
    fields: {
      Data: listAssignments(data, (versions) => versions.map(({ value }) => value).join(' | ')),
      'Keys with siblings': Object.keys(data).filter((key) => (data[key]?.length ?? 0) > 1),
    },
  }),
  client: describeRetryingClient,
});
