import type { ClientMessage, LatestAttemptByClient, OperationValue } from '@quorum/sim';
import { broadcast, type NodeContext, type Protocol, type ProtocolEffect } from '@quorum/sim';
import type { PaxosParams } from './params.ts';

/** A value that Paxos can choose. Commands with the same id are equal. */
export interface PaxosCommand {
  readonly id: string;
  /** The effect on the state machine. No-ops and the values of basic Paxos have none. */
  readonly op?: PaxosClientOperation;
}

interface PaxosClientOperation {
  readonly client: string;
  readonly serial: number;
  readonly f: string;
  readonly key: string;
  readonly value: OperationValue;
}

export const PAXOS_NO_OP_COMMAND: PaxosCommand = { id: 'no-op' };

/** A proposal that an acceptor has accepted. */
export interface PaxosVote {
  readonly ballot: number;
  readonly command: PaxosCommand;
}

export interface PaxosDecision {
  readonly slot: number;
  readonly command: PaxosCommand;
}

export type PaxosMessage =
  | { readonly type: 'Prepare'; readonly ballot: number; readonly fromSlot: number }
  | {
      readonly type: 'Promise';
      readonly ballot: number;
      /** Everything this acceptor has accepted, from the requested slot on. */
      readonly votes: readonly (PaxosVote & { readonly slot: number })[];
    }
  | {
      readonly type: 'Accept';
      readonly ballot: number;
      readonly slot: number;
      readonly command: PaxosCommand;
    }
  | {
      readonly type: 'Accepted';
      readonly ballot: number;
      readonly slot: number;
      readonly command: PaxosCommand;
    }
  | { readonly type: 'Refused'; readonly ballot: number; readonly promised: number }
  | { readonly type: 'Chosen'; readonly decisions: readonly PaxosDecision[] }
  | { readonly type: 'Heartbeat'; readonly ballot: number; readonly highestChosenSlot: number }
  | { readonly type: 'Missing'; readonly fromSlot: number }
  | ClientMessage;

/** The acceptor state that must survive a crash. It is written before any response that depends on it. */
export interface PaxosAcceptorDurableState {
  readonly promisedBallot: number;
  /** The latest proposal accepted in each slot. */
  readonly acceptedVoteBySlot: Readonly<Record<number, PaxosVote>>;
}

export interface PaxosAcceptorState {
  readonly disk: PaxosAcceptorDurableState;
}

/** Ballots up to `reservedBallot` may have been used, so a restarted proposer continues above it. */
export interface BallotReservation {
  readonly reservedBallot: number;
}

export interface PaxosProposerState {
  readonly disk: BallotReservation;
  readonly ownCommand: PaxosCommand;
  readonly phase: 'idle' | 'prepare' | 'accept' | 'waiting' | 'done';
  readonly ballot: number;
  readonly highestSeenBallot: number;
  readonly promises: readonly { readonly from: string; readonly vote: PaxosVote | null }[];
  /** The value that this ballot proposes. It is null until phase 2. */
  readonly command: PaxosCommand | null;
  readonly acceptedBy: readonly string[];
  readonly abandonedBallotCount: number;
}

/**
 * The copy of the state machine that a leader or learner keeps, along with the chosen commands that it knows
 * of.
 */
export interface PaxosLogAndStateMachine {
  /** The commands known to be chosen, by slot. */
  readonly log: Readonly<Record<number, PaxosCommand>>;
  /** The applied slots, in order of application. */
  readonly appliedDecisions: readonly PaxosDecision[];
  readonly data: Readonly<Record<string, OperationValue>>;
  /** Each client's last command and reply, so that a command chosen in two slots is executed once. */
  readonly sessions: Readonly<Record<string, { readonly serial: number; readonly reply: OperationValue }>>;
}

export interface MultiPaxosLeaderState {
  readonly disk: BallotReservation;
  readonly role: 'standby' | 'preparing' | 'leading';
  readonly ballot: number;
  readonly highestSeenBallot: number;
  /** The current leader, as far as this proposer knows. */
  readonly leader: string | null;
  /** The first slot that its Prepare covers. */
  readonly fromSlot: number;
  readonly promises: readonly {
    readonly acceptorId: string;
    readonly votes: readonly (PaxosVote & { slot: number })[];
  }[];
  /** The first slot with no proposal yet. */
  readonly nextSlot: number;
  readonly inFlight: Readonly<Record<number, PaxosInFlightProposal>>;
  readonly replica: PaxosLogAndStateMachine;
  readonly latestAttempts: LatestAttemptByClient;
}

export interface PaxosInFlightProposal {
  readonly command: PaxosCommand;
  readonly acks: readonly string[];
  readonly ageInHeartbeats: number;
}

export interface PaxosLearnerState {
  /** The acceptances received for slots that are not decided yet. */
  readonly votes: readonly PaxosAcceptanceTally[];
  readonly replica: PaxosLogAndStateMachine;
  /** The node to ask for missed decisions. */
  readonly leader: string | null;
  /** The highest slot that a leader has reported as chosen. */
  readonly highestChosenSlot: number;
}

export interface PaxosAcceptanceTally {
  readonly slot: number;
  readonly ballot: number;
  readonly command: PaxosCommand;
  readonly acceptedBy: readonly string[];
}

type PaxosNodeState = PaxosAcceptorState | PaxosProposerState | MultiPaxosLeaderState | PaxosLearnerState;
export type PaxosContext = NodeContext<PaxosParams>;
export type PaxosRoleProtocol<
  S extends PaxosNodeState,
  T extends string,
  Handled extends PaxosMessage['type'],
> = Protocol<S, PaxosMessage, T, PaxosParams, Handled>;
export type PaxosEffects<T extends string = never> = ProtocolEffect<PaxosMessage, T>[];
export type PaxosTransition<S extends PaxosNodeState, T extends string> = readonly [S, ...PaxosEffects<T>];

export const sendToAcceptors = (ctx: PaxosContext, message: PaxosMessage, label: string): PaxosEffects =>
  broadcast(ctx.nodesWithRole('acceptor'), message, label);
