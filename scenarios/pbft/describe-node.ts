/** What the live simulator shows about each node. */

import {
  describeLog,
  describeNodesByRole,
  formatAssignment,
  getCommitStatus,
  LOG_GAP,
  listAssignments,
  type NodeDescription,
} from '@quorum/sim';
import type { PbftStates } from './roles.ts';
import type { PbftClientRequest, PbftReplicaState } from './state.ts';

function formatRequest(request: PbftClientRequest | null): string {
  if (!request) return 'no-op';
  return request.f === 'put' ? formatAssignment(request.key, request.value) : `${request.f} ${request.key}`;
}

function describeReplica(state: PbftReplicaState): NodeDescription {
  const firstIndex = state.stableCheckpoint.seq + 1;
  const sequenceNumbers = Object.keys(state.log).map(Number);
  const length = Math.max(firstIndex - 1, ...sequenceNumbers) - firstIndex + 1;
  return {
    fields: {
      View: state.view,
      Mode: state.mode === 'changing' ? 'view change' : 'normal',
      'Last executed': state.lastExecutedSeq,
      'Prepared, not committed': sequenceNumbers.filter(
        (seq) => state.log[seq]?.isPrepared && !state.log[seq].isCommitted,
      ),
      'Stable checkpoint': state.stableCheckpoint.seq,
      Data: listAssignments(state.stateMachine.data),
    },
    log: describeLog({ title: 'Log', firstIndex, length }, (position) => {
      const entry = state.log[firstIndex + position];
      if (!entry || entry.digest === null) return LOG_GAP;
      return { label: formatRequest(entry.request), status: getCommitStatus(entry.isCommitted) };
    }),
  };
}

export const describeNode = describeNodesByRole<PbftStates>({
  replica: describeReplica,
  client: ({ view, pending }) => ({
    fields: {
      View: view,
      Request: pending && formatRequest(pending.request),
      'Replies from': pending ? Object.keys(pending.replies) : undefined,
    },
  }),
});
