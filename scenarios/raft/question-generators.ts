import type { NumericQuestionGenerator, QuestionGenerator } from '@quorum/sim';
import { getCompletedOperations, getEventsOfKind, getFaultEvents } from '@quorum/sim';
import { formatUsAsMs, joinWithAnd } from '@quorum/util';
import { findEvents } from './event-data.ts';
import type { RaftParams } from './params.ts';
import { getElectionHistory } from './presentation.ts';

/**
 * Quiz questions generated from a run. The diagram stops at the decisive moment, and the rest of the run is
 * the answer.
 */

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
        ? 'No other server votes in that term'
        : `Of the other servers, ${joinWithAnd(votes.map((vote) => `${vote.node} votes for ${vote.for}`))}`;
    const describeVotes = (node: string) =>
      `${node} has ${countVotes(node)} of ${run.params.nodes} votes, including its own`;
    const describeSplitVote = () => {
      const most = Math.max(...candidates.map(countVotes));
      return most === 1
        ? 'Each candidate has only its own vote'
        : `No candidate has more than ${most} of the ${run.params.nodes} votes`;
    };
    return {
      until,
      prompt: `In a Raft cluster of ${run.params.nodes} servers, ${joinWithAnd(candidates)} are candidates in term ${term}. ${otherVotes}. Which server wins the election?`,
      choices: [
        ...candidates.map((node) => ({
          text: node,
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

/** Asks about a write sent to a leader that no longer has a majority. */
const cutOffWrite: QuestionGenerator<RaftParams> = {
  id: 'raft-cut-off-write',
  topic: 'consensus',
  level: 3,
  preset: 'partition',
  generate(run) {
    const partition = getFaultEvents(run, 'partition')[0];
    const { leaderLoss } = getElectionHistory(run);
    if (!partition || !leaderLoss) return undefined;
    const timedOutWrite = getCompletedOperations(run).find(
      ({ call, end }) => call.f === 'put' && call.at > partition.at && end.outcome === 'unknown',
    );
    if (!timedOutWrite) return undefined;
    const { call: write, end } = timedOutWrite;
    const request = run.events.find(
      (e) => e.kind === 'send' && e.from === write.process && e.at === write.at,
    );
    if (request?.kind !== 'send' || request.to !== leaderLoss.node) return undefined;
    return {
      until: end.at - 1,
      prompt: `At ${formatUsAsMs(partition.at)}, a network partition left the leader, ${leaderLoss.node}, in the minority. ${write.process} sent it ${write.f} ${write.key}=${write.value}, and the request now times out. What can the client conclude?`,
      choices: [
        {
          text: 'The write may or may not have been committed',
          isCorrect: true,
          explanation:
            'A timeout does not mean failure. The entry may be in a log that survives, or it may be lost.',
        },
        {
          text: 'The write failed and can never be committed',
          isCorrect: false,
          explanation: `${leaderLoss.node} could not commit it, but the client also retried on other servers, and the entry may still be committed later.`,
        },
        {
          text: 'The write is committed but not yet visible',
          isCorrect: false,
          explanation:
            'A leader appends an entry before committing it. Only a successful response proves that a majority stored it.',
        },
        {
          text: 'The write is safe to retry as a new command',
          isCorrect: false,
          explanation:
            'A new command could be executed twice. The retry must reuse the original serial number.',
        },
      ],
      explanation:
        'After a timeout, the outcome is unknown. That is why each command carries a client ID and a serial number, and the state machine stores the last response. Together they make retries idempotent.',
    };
  },
};

/** Asks what happens to the entries that a partitioned leader accepted. */
const afterHealing: QuestionGenerator<RaftParams> = {
  id: 'raft-after-healing',
  topic: 'consensus',
  level: 3,
  preset: 'partition',
  generate(run) {
    const heal = getFaultEvents(run, 'heal')[0];
    const { leaderLoss, successor, leaderships } = getElectionHistory(run);
    if (!heal || !leaderLoss || !successor || successor.at > heal.at) return undefined;
    const { term } = leaderships.findLast((r) => r.node === leaderLoss.node && r.at < leaderLoss.at) ?? {
      term: 1,
    };
    const removed = findEvents(run, 'truncate').find((n) => n.at > heal.at && n.node === leaderLoss.node);
    if (!removed) return undefined;
    return {
      until: heal.at,
      prompt: `The partition heals. ${leaderLoss.node}, the leader of term ${term}, kept receiving writes during the partition, and ${successor.node} is now the leader of term ${successor.term}. What happens to the entries that exist only on ${leaderLoss.node}’s side?`,
      choices: [
        {
          text: `They are truncated and replaced with ${successor.node}’s`,
          isCorrect: true,
          explanation: `${leaderLoss.node}’s log conflicts with the new leader’s starting at entry ${removed.index}. These writes were never acknowledged.`,
        },
        {
          text: `They are forwarded to ${successor.node}, which appends them`,
          isCorrect: false,
          explanation: 'Entries flow only from the leader to its followers, never the other way.',
        },
        {
          text: 'They are merged into the log in timestamp order',
          isCorrect: false,
          explanation: 'Raft entries have no timestamps, and an entry never moves to a different index.',
        },
        {
          text: `They are kept, and ${leaderLoss.node} becomes leader again`,
          isCorrect: false,
          explanation:
            'The term of the last entry matters more than log length, and a leader steps down as soon as it sees a higher term.',
        },
      ],
      explanation:
        'The AppendEntries consistency check finds where the two logs diverge, and the leader overwrites the follower’s log from there. Only uncommitted entries can be lost this way, because a server that is missing a committed entry cannot be elected.',
    };
  },
};

/** Asks how the election restriction applies to logs of different lengths. */
const whoCannotWin: QuestionGenerator<RaftParams> = {
  id: 'raft-who-cannot-win',
  topic: 'consensus',
  level: 3,
  preset: 'distinct-logs',
  generate(run, rng) {
    const firstCandidacy = run.events.find((e) => e.kind === 'state' && e.state === 'candidate');
    const { nodes } = run.params;
    if (!firstCandidacy || nodes < 4) return undefined;
    const majority = Math.floor(nodes / 2) + 1;
    // Servers n1 to nk hold 1 to k entries of the same term, so nk can get the votes of n1 to nk.
    const loser = 1 + Math.floor(rng() * (majority - 1));
    const eligible = Array.from({ length: nodes - majority + 1 }, (_, i) => majority + i).slice(-3);
    return {
      until: firstCandidacy.at - 1,
      prompt: `${Array.from({ length: nodes }, (_, i) => `n${i + 1} has ${i + 1}`).join(', ')} log entries, all from term 1. Every server is up. Which of these servers cannot win the next election, no matter which one times out first?`,
      choices: [
        {
          text: `n${loser}`,
          isCorrect: true,
          explanation: `Only servers whose logs are no longer than its own will vote for it. That is ${loser} of ${nodes}, including itself, and it needs ${majority}.`,
        },
        ...eligible.map((k) => ({
          text: `n${k}`,
          isCorrect: false,
          explanation: `n1 through n${k} can vote for it. That is ${k} of ${nodes}, and it needs only ${majority}.`,
        })),
      ],
      explanation:
        'A server rejects a candidate whose last entry has a lower term than its own, or the same term and a lower index. The winner’s log is therefore at least as up to date as a majority’s and contains every committed entry. It does not have to be the longest log.',
    };
  },
};

export const raftQuestionGenerators: readonly QuestionGenerator<RaftParams>[] = [
  whoWins,
  cutOffWrite,
  afterHealing,
  whoCannotWin,
];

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
      prompt: `${candidate.node} starts an election in a Raft cluster of ${nodes} servers. How many votes does it need to become leader, including its own?`,
      answer: Math.floor(nodes / 2) + 1,
      measured:
        1 + getEventsOfKind(run, 'deliver').filter((e) => responseIds.has(e.id) && e.at <= elected.at).length,
      explanation: `It needs a majority of all ${nodes} servers. Any two majorities overlap, and a server votes only once per term, so each term has at most one leader.`,
    };
  },
};

export const calculations = [votesNeeded];
