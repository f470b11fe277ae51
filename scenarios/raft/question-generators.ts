import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { getEventsOfKind } from '@quorum/sim';
import { joinWithAnd } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { RaftParams } from './params.ts';
import { getElectionHistory } from './presentation.ts';

/**
 * Quiz questions generated from a run. The diagram stops at the decisive moment, and the rest of the run is
 * the answer.
 */

/** Returns 3 for `n3`, so that “server 3” can be found in the diagram. */
const getServerNumber = (node: string) => node.slice(1);

/** Asks which candidate, if any, has collected a majority of the votes. */
const whoWins: QuestionGenerator<RaftParams> = {
  id: 'raft-who-wins',
  topic: 'consensus',
  level: 2,
  preset: 'split-vote',
  generate(run) {
    const { leaderships, candidatesByTerm } = getElectionHistory(run);
    const [term, candidates] = [...candidatesByTerm][0] ?? [];
    if (term === undefined || candidates === undefined || candidates.length < 2) return undefined;
    const winner = leaderships.find((r) => r.term === term);
    const nextElection = findEvents(run, 'start election').find((n) => n.term === term + 1);
    // The election is traced only once the new term is on disk, but the state change to candidate comes
    // earlier.
    const nextCandidacy = run.events.findLast(
      (e) =>
        e.kind === 'state' &&
        e.state === 'candidate' &&
        e.node === nextElection?.node &&
        e.at <= nextElection.at,
    );
    const until = (winner?.at ?? nextCandidacy?.at ?? 0) - 1;
    if (until <= 0) return undefined;
    const votes = findEvents(run, 'vote').filter((vote) => vote.at <= until && vote.term === term);
    const countVotes = (node: string) => 1 + votes.filter((vote) => vote.for === node).length;
    const majority = Math.floor(run.params.nodes / 2) + 1;
    // The prompt can't show that a deciding vote arrived too late.
    if (candidates.find((node) => countVotes(node) >= majority) !== winner?.node) return undefined;
    const otherVotes =
      votes.length === 0
        ? 'Nobody votes for another server'
        : `In that term, ${joinWithAnd(votes.map((vote) => `server ${getServerNumber(vote.node)} votes for server ${getServerNumber(vote.for)}`))}`;
    const describeVotes = (node: string) =>
      `Server ${getServerNumber(node)} has ${countVotes(node)} of ${run.params.nodes} votes, including its own`;
    const describeSplitVote = () => {
      const most = Math.max(...candidates.map(countVotes));
      return most === 1
        ? 'Each candidate has only its own vote'
        : `No candidate has more than ${most} of the ${run.params.nodes} votes`;
    };
    return {
      until,
      prompt: `A Raft cluster has ${run.params.nodes} servers. Servers ${joinWithAnd(candidates.map(getServerNumber).sort())} are candidates in term ${term}. ${otherVotes}. Which server wins the election?`,
      choices: [
        ...candidates.map((node) => ({
          text: `Server ${getServerNumber(node)}`,
          isCorrect: winner?.node === node,
          explanation:
            winner?.node === node
              ? `${describeVotes(node)}, which is a majority.`
              : `${describeVotes(node)}, but it needs ${majority}.`,
        })),
        {
          text: 'No server',
          isCorrect: !winner,
          explanation: winner
            ? `${describeVotes(winner.node)}, which is a majority.`
            : `${describeSplitVote()}. The winner needs ${majority}, and a server votes only once per term.`,
        },
      ],
      explanation: winner
        ? 'A candidate wins with votes from a majority of the cluster, no matter how many other candidates there are. The loser becomes a follower when it hears from the new leader.'
        : 'A split vote costs one election timeout. Timeouts are randomized, so one server will soon start an election far enough ahead of the others to win it.',
    };
  },
};

export const raftQuestionGenerators: readonly QuestionGenerator<RaftParams>[] = [whoWins];

const votesNeeded: NumericQuestionGenerator<RaftParams> = {
  id: 'raft-votes-needed',
  topic: 'consensus',
  level: 1,
  preset: 'election',
  chooseSettings: (pick) => ({ nodes: pick(3, 4, 5, 6, 7, 8, 9), clients: 0, duration: 400 }),
  generate(run) {
    const states = getEventsOfKind(run, 'state');
    const [candidate, rival] = states.filter((e) => e.state === 'candidate');
    const elected = states.find((e) => e.state === 'leader');
    // With no competing candidate, every response is a granted vote.
    if (!candidate || rival || !elected) return undefined;
    const responseIds = new Set(
      getEventsOfKind(run, 'send')
        .filter((e) => e.type === 'RequestVoteResponse')
        .map((e) => e.id),
    );
    const { nodes } = run.params;
    return {
      prompt: `A follower starts an election in a Raft cluster of ${nodes} servers. How many votes does it need to become leader, including its own?`,
      answer: Math.floor(nodes / 2) + 1,
      measured:
        1 + getEventsOfKind(run, 'deliver').filter((e) => responseIds.has(e.id) && e.at <= elected.at).length,
      explanation: `It needs a majority of all ${nodes} servers. Any two majorities overlap, and a server votes only once per term, so each term has at most one leader.`,
    };
  },
};

export const calculations = [votesNeeded];
