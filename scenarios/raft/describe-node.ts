/** What the live simulator shows about each node. */

import {
  describeLog,
  describeNodesByRole,
  describeRetryingClient,
  formatAssignment,
  getCommitStatus,
  listAssignments,
  type NodeDescription,
} from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import type { RaftCommand } from './log.ts';
import type { RaftStates } from './roles.ts';
import type { RaftServerState } from './server.ts';

function formatCommand(command: RaftCommand): string {
  if (command.kind === 'put') return formatAssignment(command.key, command.value);
  return command.kind === 'noop' ? 'no-op' : `config ${command.members.join(' ')}`;
}

function describeServer({ disk, role, commitIndex, machine }: RaftServerState): NodeDescription {
  const { log } = disk;
  const firstIndex = log.base.index + 1;
  return {
    fields: {
      Role: role.kind === 'candidate' && role.isPreVote ? 'pre-candidate' : role.kind,
      Term: disk.currentTerm,
      'Voted for': disk.votedFor,
      'Commit index': commitIndex,
      Leader: role.kind === 'follower' ? role.leader : undefined,
      Votes: role.kind === 'candidate' ? role.votes : undefined,
      'Match index':
        role.kind === 'leader' ? role.peers.map((peer) => `${peer.id}=${peer.matchIndex}`) : undefined,
      'Snapshot index': log.base.index || undefined,
      Members: log.members,
      Data: listAssignments(machine.data),
    },
    log: describeLog({ title: 'Log', groupName: 'term', firstIndex, length: log.length }, (position) => {
      const index = firstIndex + position;
      const { term, command } = requireDefined(log.entryAt(index), 'a log entry');
      return { label: formatCommand(command), group: term, status: getCommitStatus(index <= commitIndex) };
    }),
  };
}

export const describeNode = describeNodesByRole<RaftStates>({
  server: describeServer,
  client: describeRetryingClient,
  operator: describeRetryingClient,
});
