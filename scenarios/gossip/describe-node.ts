/** What the live simulator shows about each node. */

import { describeNodesByRole, type NodeDescription } from '../../src/sim/node-description.ts';
import type { RumorStates } from './rumor/protocol.ts';
import type { SwimMemberState, SwimPeerStatus } from './swim/membership.ts';
import type { SwimStates } from './swim/protocol.ts';

function describeMember({ incarnation, view, probe }: SwimMemberState): NodeDescription {
  const listPeers = (status: SwimPeerStatus['status']) =>
    Object.keys(view).filter((peer) => view[peer]?.status === status);
  return {
    fields: {
      Incarnation: incarnation,
      Suspected: listPeers('suspect'),
      Dead: listPeers('dead'),
      Alive: listPeers('alive'),
      Probing: probe?.target ?? null,
    },
  };
}

export const describeNode = describeNodesByRole<RumorStates & SwimStates>({
  node: ({ item, isInfective }) => ({
    fields: {
      Value: item && (item.value ?? 'deleted (death certificate)'),
      Version: item?.version,
      Spreading: isInfective,
    },
  }),
  writer: ({ writes }) => ({ fields: { Writes: writes } }),
  member: describeMember,
});
