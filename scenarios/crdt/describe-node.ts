/** What the live simulator shows about each node. */

import { describeRetryingClient } from '../../src/sim/client.ts';
import { describeNodesByRole, listAssignments } from '../../src/sim/node-description.ts';
import { CRDT_DEFINITIONS } from './data-types.ts';
import type { CrdtParams } from './params.ts';
import type { CrdtStates } from './roles.ts';

export const describeNode = describeNodesByRole<CrdtStates, CrdtParams>({
  replica: ({ data, versions }, { type }) => ({
    fields: {
      Value: CRDT_DEFINITIONS[type].value(data),
      'Version vector': listAssignments(versions),
      ...('inc' in data && {
        Increments: listAssignments(data.inc),
        Decrements: data.dec && listAssignments(data.dec),
      }),
      ...('adds' in data && {
        'Tagged elements': listAssignments(data.adds),
        Tombstones: Object.keys(data.gone),
      }),
    },
  }),
  client: describeRetryingClient,
});
