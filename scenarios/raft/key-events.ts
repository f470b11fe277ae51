/** Finds the events that a Raft headline can be about, each with the interval that the diagram marks. */

import type { SimulationRun } from '@quorum/sim';
import { countReachableNodes, getEventsOfKind, getFaultEvents } from '@quorum/sim';
import { formatUsAsMs } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { RaftParams } from './params.ts';

type RaftRun = SimulationRun<RaftParams>;

export interface LabeledTimeSpan {
  readonly from: number;
  readonly to: number;
  readonly label: string;
}

export interface HeadlineEvent {
  readonly headline: string;
  /** Without a span, the diagram marks the election. */
  readonly span?: LabeledTimeSpan | undefined;
}

interface NodeAtTime {
  readonly node: string;
  readonly at: number;
}

const listSends = (run: RaftRun, type: string) => getEventsOfKind(run, 'send').filter((e) => e.type === type);

/** Lists the times at which a server responded to a read. */
function listReadResponseTimes(run: RaftRun, node: string): number[] {
  const calls = getEventsOfKind(run, 'invoke');
  return listSends(run, 'Answer')
    .filter((e) => e.from === node && calls.findLast((c) => c.process === e.to && c.at <= e.at)?.f === 'get')
    .map(({ at }) => at);
}

/** Finds the read that broke linearizability and a write that had already replaced the value it returned. */
export function findStaleRead(run: RaftRun) {
  const violation = run.verdicts.find((v) => !v.holds);
  if (violation?.property !== 'linearizable') return undefined;
  const returns = getEventsOfKind(run, 'return');
  const operations = getEventsOfKind(run, 'invoke').flatMap((call) => {
    const response = violation.ops?.includes(call.op) ? returns.find((e) => e.op === call.op) : undefined;
    return response?.outcome === 'ok' ? { call, response } : [];
  });
  const read = operations.findLast(({ call }) => call.f === 'get');
  if (!read) return undefined;
  const write = operations.findLast(
    ({ call, response }) =>
      call.f === 'put' && call.value !== read.response.value && response.at < read.call.at,
  );
  if (!write) return undefined;
  const [oldValue, newValue] = [read.response.value ?? 'nil', write.call.value];
  return {
    op: read.call.op,
    explanation: `This read returns ${oldValue}, although a write of ${newValue} had already completed`,
    span: {
      from: write.call.at,
      to: read.response.at,
      label: `${write.call.process} writes ${newValue}, then ${read.call.process} reads ${oldValue}`,
    },
  };
}

export function findSnapshotInstall(run: RaftRun): HeadlineEvent | undefined {
  const [install] = findEvents(run, 'install snapshot');
  if (!install) return undefined;
  const delivered = new Set(
    getEventsOfKind(run, 'deliver').flatMap(({ id, at }) => (at <= install.at ? id : [])),
  );
  const sent = listSends(run, 'InstallSnapshot').findLast(
    (e) => e.to === install.node && delivered.has(e.id),
  );
  return {
    headline: `${install.node} catches up from a snapshot`,
    span: sent && {
      from: sent.at,
      to: install.at,
      label: `${sent.from} sends its snapshot to ${install.node}`,
    },
  };
}

export function findMembershipChange(run: RaftRun): HeadlineEvent | undefined {
  const changes = findEvents(run, 'change members');
  // A later leader reports the same change again, so the first report of the final size is the commit.
  const commit = changes.find(({ members }) => members === changes.at(-1)?.members);
  const request = getEventsOfKind(run, 'invoke').find(({ key }) => key === 'members');
  if (!commit || !request) return undefined;
  const { nodes } = run.params;
  const added = commit.members - nodes;
  const action = added > 1 ? `add ${added} servers` : added > 0 ? 'add a server' : 'remove a server';
  return {
    headline: `The cluster ${added > 0 ? 'grows' : 'shrinks'} from ${nodes} to ${commit.members} servers`,
    span: { from: request.at, to: commit.at, label: `${formatUsAsMs(commit.at - request.at)} to ${action}` },
  };
}

/** Returns the interval from a leader's election until it makes a follower delete a conflicting entry. */
export function findOverwriteSpan(
  run: RaftRun,
  removal: NodeAtTime & { readonly index: number },
): LabeledTimeSpan | undefined {
  const leader = findEvents(run, 'become leader').findLast(({ at }) => at < removal.at);
  return (
    leader && {
      from: leader.at,
      to: removal.at,
      label: `${leader.node} is elected and overwrites entry ${removal.index}`,
    }
  );
}

/** Finds the last pre-vote that a server started while `leader` stayed in charge. */
export function findFailedPreVote(run: RaftRun, leader: NodeAtTime): HeadlineEvent | undefined {
  const preVote = findEvents(run, 'start pre-vote').findLast(({ at }) => at > leader.at);
  if (!preVote) return undefined;
  const response = listSends(run, 'PreVoteResponse').findLast(
    (e) => e.to === preVote.node && e.at > preVote.at,
  );
  return {
    headline:
      countReachableNodes(run, [preVote.node], [leader.node]) > 0
        ? `With pre-vote, ${preVote.node} rejoins without forcing an election`
        : `With pre-vote, ${preVote.node} starts no election while it is cut off`,
    span: {
      from: preVote.at,
      to: response?.at ?? run.durationUs,
      label: `${preVote.node}’s pre-vote fails, so ${leader.node} stays leader`,
    },
  };
}

/** Finds a server that votes, restarts and then rejects another candidate in the same term. */
export function findVoteKeptAcrossRestart(run: RaftRun): HeadlineEvent | undefined {
  const candidacies = findEvents(run, 'start election');
  const responses = listSends(run, 'RequestVoteResponse');
  const votes = findEvents(run, 'vote');
  for (const vote of votes) {
    const restart = getFaultEvents(run, 'restart').find((e) => e.at > vote.at && e.nodes.includes(vote.node));
    if (!restart) continue;
    const rejection = responses.find(
      ({ from, to, at }) =>
        from === vote.node &&
        !votes.some((one) => one.node === from && one.for === to && one.term === vote.term) &&
        at > restart.at &&
        candidacies.findLast((c) => c.node === to && c.at < at)?.term === vote.term,
    );
    if (rejection)
      return {
        headline: `${vote.node} restarts but does not vote twice in term ${vote.term}`,
        span: {
          from: vote.at,
          to: rejection.at,
          label: `${vote.node} votes for ${vote.for}, restarts and rejects ${rejection.to}`,
        },
      };
  }
  return undefined;
}

export function findFirstReadAfterElection(run: RaftRun, leader: NodeAtTime): HeadlineEvent | undefined {
  const readAt = listReadResponseTimes(run, leader.node).find((at) => at > leader.at);
  if (readAt === undefined) return undefined;
  return {
    headline: `The new leader, ${leader.node}, commits a no-op before serving reads`,
    span: {
      from: leader.at,
      to: readAt,
      label: `${formatUsAsMs(readAt - leader.at)} until ${leader.node} serves its first read`,
    },
  };
}

/** Finds the last read that a partitioned leader served, if it came before its successor was elected. */
export function findLastLeaseRead(
  run: RaftRun,
  loss: NodeAtTime,
  successor: NodeAtTime,
): HeadlineEvent | undefined {
  const readAt = listReadResponseTimes(run, loss.node).at(-1);
  if (readAt === undefined || readAt < loss.at || readAt > successor.at) return undefined;
  return {
    headline: `${loss.node} stops serving lease reads before ${successor.node} is elected`,
    span: {
      from: readAt,
      to: successor.at,
      label: `${formatUsAsMs(successor.at - readAt)} from ${loss.node}’s last read until ${successor.node} is elected`,
    },
  };
}
