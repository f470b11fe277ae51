import type { StateChange } from '@quorum/sim';
import type { PaxosStates } from './protocol.ts';
import type {
  MultiPaxosLeaderState,
  PaxosAcceptorState,
  PaxosCommand,
  PaxosLearnerState,
  PaxosProposerState,
} from './state.ts';

/**
 * A global view of a run, as plain data: what was proposed, who accepted it under which ballot, and what each
 * acceptor has acknowledged. The property checks are folds over it.
 */
export interface PaxosVoteHistory {
  /**
   * Proposals and their acceptors, by slot. An acceptance is removed if a crash loses it before it is
   * durable.
   */
  readonly votes: Readonly<Record<number, readonly PaxosBallotRecord[]>>;
  /** By acceptor, what a proposer or learner has received from it. The acceptor must never forget this. */
  readonly acknowledgmentsByAcceptor: Readonly<Record<string, AcceptorAcknowledgments>>;
}

export interface PaxosBallotRecord {
  readonly ballot: number;
  readonly commandId: string;
  /** True once a proposer has sent Accept for this ballot. */
  readonly isProposed: boolean;
  readonly acceptedBy: readonly string[];
}

interface AcceptorAcknowledgments {
  /** The highest ballot promised. */
  readonly highestPromisedBallot: number;
  /** The highest ballot accepted, by slot. */
  readonly highestAcceptedBallotBySlot: Readonly<Record<number, number>>;
}

export const EMPTY_PAXOS_VOTE_HISTORY: PaxosVoteHistory = { votes: {}, acknowledgmentsByAcceptor: {} };
const NOTHING_ACKNOWLEDGED: AcceptorAcknowledgments = {
  highestPromisedBallot: 0,
  highestAcceptedBallotBySlot: {},
};

/** Adds one node's state change to the history. Returns the same object if nothing relevant changed. */
export function updatePaxosVoteHistory(
  history: PaxosVoteHistory,
  { role, node, before, after }: StateChange<PaxosStates>,
): PaxosVoteHistory {
  if (!after) return history;
  if (role === 'acceptor') return observeAcceptor(history, node, before, after);
  if (role === 'proposer') return observeProposer(history, before, after);
  if (role === 'leader') return observeLeader(history, before, after);
  if (role === 'learner') return observeLearner(history, before, after);
  return history;
}

function observeAcceptor(
  history: PaxosVoteHistory,
  node: string,
  before: PaxosAcceptorState | undefined,
  after: PaxosAcceptorState,
): PaxosVoteHistory {
  let next = history;
  const { acceptedVoteBySlot } = after.disk;
  if (!before) {
    // The acceptor has restarted. An acceptance that it lost without acknowledging was never durable, so it
    // does not count.
    const acknowledged = history.acknowledgmentsByAcceptor[node] ?? NOTHING_ACKNOWLEDGED;
    for (const [slot, ballots] of Object.entries(history.votes)) {
      const recoveredBallot = acceptedVoteBySlot[Number(slot)]?.ballot ?? 0;
      const isLost = (b: PaxosBallotRecord) =>
        b.acceptedBy.includes(node) &&
        b.ballot > recoveredBallot &&
        b.ballot > (acknowledged.highestAcceptedBallotBySlot[Number(slot)] ?? 0);
      if (!ballots.some(isLost)) continue;
      const remaining = ballots.map((b) =>
        isLost(b) ? { ...b, acceptedBy: b.acceptedBy.filter((id) => id !== node) } : b,
      );
      next = { ...next, votes: { ...next.votes, [slot]: remaining } };
    }
    return next;
  }
  if (before.disk.acceptedVoteBySlot === acceptedVoteBySlot) return next;
  for (const [slot, vote] of Object.entries(acceptedVoteBySlot)) {
    if (before.disk.acceptedVoteBySlot[Number(slot)] === vote) continue;
    next = recordVote(next, Number(slot), vote.ballot, vote.command, node);
  }
  return next;
}

/** Records an acceptance by `voter`, or the proposal itself if `voter` is null. */
function recordVote(
  history: PaxosVoteHistory,
  slot: number,
  ballot: number,
  command: PaxosCommand,
  voter: string | null,
): PaxosVoteHistory {
  const ballots = history.votes[slot] ?? [];
  const known = ballots.find((b) => b.ballot === ballot && b.commandId === command.id);
  const old: PaxosBallotRecord = known ?? {
    ballot,
    commandId: command.id,
    isProposed: false,
    acceptedBy: [],
  };
  if (voter === null ? old.isProposed : old.acceptedBy.includes(voter)) return history;
  const updated =
    voter === null ? { ...old, isProposed: true } : { ...old, acceptedBy: [...old.acceptedBy, voter].sort() };
  const others = ballots.filter((b) => b !== known);
  const sorted = [...others, updated].sort(
    (a, b) => a.ballot - b.ballot || (a.commandId < b.commandId ? -1 : 1),
  );
  return { ...history, votes: { ...history.votes, [slot]: sorted } };
}

function recordAcknowledgment(
  history: PaxosVoteHistory,
  node: string,
  promised: number,
  slot?: number,
): PaxosVoteHistory {
  const old = history.acknowledgmentsByAcceptor[node] ?? NOTHING_ACKNOWLEDGED;
  const isNewAcceptance = slot !== undefined && (old.highestAcceptedBallotBySlot[slot] ?? 0) < promised;
  if (old.highestPromisedBallot >= promised && !isNewAcceptance) return history;
  const acknowledged: AcceptorAcknowledgments = {
    highestPromisedBallot: Math.max(old.highestPromisedBallot, promised),
    highestAcceptedBallotBySlot: isNewAcceptance
      ? { ...old.highestAcceptedBallotBySlot, [slot]: promised }
      : old.highestAcceptedBallotBySlot,
  };
  return {
    ...history,
    acknowledgmentsByAcceptor: { ...history.acknowledgmentsByAcceptor, [node]: acknowledged },
  };
}

function observeProposer(
  history: PaxosVoteHistory,
  before: PaxosProposerState | undefined,
  after: PaxosProposerState,
): PaxosVoteHistory {
  let next = history;
  if (after.promises !== before?.promises)
    for (const { from } of after.promises) next = recordAcknowledgment(next, from, after.ballot);
  if (after.command && (after.command !== before?.command || after.ballot !== before.ballot))
    next = recordVote(next, 1, after.ballot, after.command, null);
  if (after.acceptedBy !== before?.acceptedBy)
    for (const from of after.acceptedBy) next = recordAcknowledgment(next, from, after.ballot, 1);
  return next;
}

function observeLeader(
  history: PaxosVoteHistory,
  before: MultiPaxosLeaderState | undefined,
  after: MultiPaxosLeaderState,
): PaxosVoteHistory {
  let next = history;
  if (after.promises !== before?.promises)
    for (const { acceptorId } of after.promises) next = recordAcknowledgment(next, acceptorId, after.ballot);
  if (after.inFlight !== before?.inFlight)
    for (const [slot, proposal] of Object.entries(after.inFlight)) {
      const old = before?.ballot === after.ballot ? before.inFlight[Number(slot)] : undefined;
      if (!old) next = recordVote(next, Number(slot), after.ballot, proposal.command, null);
      if (proposal.acks !== old?.acks)
        for (const from of proposal.acks) next = recordAcknowledgment(next, from, after.ballot, Number(slot));
    }
  return next;
}

function observeLearner(
  history: PaxosVoteHistory,
  before: PaxosLearnerState | undefined,
  after: PaxosLearnerState,
): PaxosVoteHistory {
  let next = history;
  if (after.votes !== before?.votes)
    for (const tally of after.votes)
      for (const from of tally.acceptedBy) next = recordAcknowledgment(next, from, tally.ballot, tally.slot);
  return next;
}

/** Finds the ballot that chose a slot's value, which is the lowest one that a quorum accepted. */
export const findChosenBallot = (
  history: PaxosVoteHistory,
  slot: number,
  quorum: number,
): PaxosBallotRecord | undefined => history.votes[slot]?.find((b) => b.acceptedBy.length >= quorum);

/** Lists the slots whose votes differ between two histories. */
export function listSlotsWithChangedVotes(before: PaxosVoteHistory, after: PaxosVoteHistory): number[] {
  if (before.votes === after.votes) return [];
  return Object.keys(after.votes)
    .map(Number)
    .filter((slot) => before.votes[slot] !== after.votes[slot]);
}
