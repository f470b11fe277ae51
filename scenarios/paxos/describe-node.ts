/** What the live simulator shows about each node. */

import {
  describeLog,
  describeNodesByRole,
  describeRetryingClient,
  formatAssignment,
  getCommitStatus,
  LOG_GAP,
  listAssignments,
  type NodeDescription,
  type NodeLog,
} from '@quorum/sim';
import type { PaxosStates } from './protocol.ts';
import type {
  MultiPaxosLeaderState,
  PaxosAcceptorState,
  PaxosCommand,
  PaxosLogAndStateMachine,
} from './state.ts';

const formatCommand = ({ id, op }: PaxosCommand): string =>
  op ? (op.f === 'put' ? formatAssignment(op.key, op.value) : `${op.f} ${op.key}`) : id;

const getLastSlot = (slots: object): number => Math.max(0, ...Object.keys(slots).map(Number));

/** A slot that is neither chosen nor being proposed is a gap. */
const describeSlots = (
  { log }: PaxosLogAndStateMachine,
  inFlight: MultiPaxosLeaderState['inFlight'] = {},
): NodeLog =>
  describeLog({ title: 'Log', length: Math.max(getLastSlot(log), getLastSlot(inFlight)) }, (position) => {
    const chosen = log[position + 1];
    const command = chosen ?? inFlight[position + 1]?.command;
    return command
      ? { label: formatCommand(command), status: getCommitStatus(chosen !== undefined) }
      : LOG_GAP;
  });

function describeAcceptor({
  disk: { promisedBallot, acceptedVoteBySlot },
}: PaxosAcceptorState): NodeDescription {
  const length = getLastSlot(acceptedVoteBySlot);
  const latest = acceptedVoteBySlot[length] ?? acceptedVoteBySlot[0];
  return {
    fields: {
      'Promised ballot': promisedBallot || null,
      'Accepted ballot': latest?.ballot ?? null,
      'Accepted value': latest ? formatCommand(latest.command) : null,
    },
    // An acceptor does not know which of its votes were chosen, so they have no status.
    log: describeLog({ title: 'Accepted', groupName: 'ballot', length }, (position) => {
      const vote = acceptedVoteBySlot[position + 1];
      return vote ? { label: formatCommand(vote.command), group: vote.ballot } : LOG_GAP;
    }),
  };
}

export const describeNode = describeNodesByRole<PaxosStates>({
  acceptor: describeAcceptor,
  proposer: (state) => ({
    fields: {
      Phase: state.phase,
      Ballot: state.ballot || null,
      'Own value': formatCommand(state.ownCommand),
      'Proposed value': state.command && formatCommand(state.command),
      'Promises from': state.promises.map(({ from }) => from),
      'Accepted by': state.acceptedBy,
    },
  }),
  leader: ({ role, ballot, leader, replica, inFlight }) => ({
    fields: {
      Role: role,
      Ballot: ballot || null,
      Leader: leader,
      'Applied slots': replica.appliedDecisions.length,
      Data: listAssignments(replica.data),
    },
    log: describeSlots(replica, inFlight),
  }),
  learner: ({ replica }) => ({
    fields: {
      'Chosen slots': Object.keys(replica.log).length,
      'Applied slots': replica.appliedDecisions.length,
    },
    log: describeSlots(replica),
  }),
  client: describeRetryingClient,
});
