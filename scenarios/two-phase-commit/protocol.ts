import type { ClientMessage } from '@quorum/sim';
import {
  type ProtocolEffect,
  type ProtocolMessage,
  saveToDisk,
  scheduleUncancelableTimer,
} from '@quorum/sim';

/**
 * Two-phase commit, following Gray, "Notes on Data Base Operating Systems" (1978), section 5.8.3, and
 * Bernstein, Hadzilacos & Goodman (BHG), "Concurrency Control and Recovery in Database Systems" (1987),
 * chapter 7. Presumed abort follows Mohan, Lindsay & Obermarck, "Transaction Management in the R* Distributed
 * Database Management System" (TODS 1986).
 *
 *   Request  client → coordinator       Starts a transaction.
 *   Work     coordinator → participant  Locks and updates the row. Nothing is promised yet.
 *   Worked   participant → coordinator  The update is done but not durable.
 *   Prepare  coordinator → participant  Asks for a vote. BHG calls it VOTE-REQ.
 *   Yes      participant → coordinator  A durable promise to commit if asked. The sender is now in doubt.
 *   No       participant → coordinator  The participant has aborted.
 *   Commit   coordinator → participant  The decision, which is on the coordinator's disk first.
 *   Abort    coordinator → participant  The decision. Under presumed abort it is never logged.
 *   Ack      participant → coordinator  The decision is durable, so the coordinator may forget it.
 *   Inquire  participant → any          Asks the coordinator or a peer for the decision.
 *   Unsure   participant → participant  The peer is in doubt too.
 *
 * A node enters a state only after the corresponding log record is on disk, so that state survives a crash.
 */
type WorkMessage = ProtocolMessage & {
  readonly type: 'Work';
  readonly tx: string;
  readonly amount: number;
};
type WorkedMessage = ProtocolMessage & { readonly type: 'Worked'; readonly tx: string };
type PrepareToCommitMessage = ProtocolMessage & { readonly type: 'Prepare'; readonly tx: string };
type CommitVoteMessage = ProtocolMessage & { readonly type: 'Yes' | 'No'; readonly tx: string };
type CommitDecisionMessage = ProtocolMessage & {
  readonly type: 'Commit' | 'Abort';
  readonly tx: string;
};
type DecisionAckMessage = ProtocolMessage & { readonly type: 'Ack'; readonly tx: string };
type DecisionInquiryMessage = ProtocolMessage & { readonly type: 'Inquire'; readonly tx: string };
type StillInDoubtMessage = ProtocolMessage & { readonly type: 'Unsure'; readonly tx: string };

export type TwoPhaseCommitMessage =
  | WorkMessage
  | WorkedMessage
  | PrepareToCommitMessage
  | CommitVoteMessage
  | CommitDecisionMessage
  | DecisionAckMessage
  | DecisionInquiryMessage
  | StillInDoubtMessage
  | ClientMessage;

/** The messages that the papers count when comparing protocols. The work before the vote is not included. */
export const COMMIT_PROTOCOL_MESSAGE_TYPES: readonly TwoPhaseCommitMessage['type'][] = [
  'Prepare',
  'Yes',
  'No',
  'Commit',
  'Abort',
  'Ack',
  'Inquire',
  'Unsure',
];

export const COORDINATOR_NODE_ID = 'coordinator';
export const START_BALANCE = 100;
const TRANSFER_AMOUNT = 10;

/** The first participant pays all the others, so the total balance never changes. */
export const getParticipantBalanceChange = (index: number, participants: number): number =>
  index === 0 ? -TRANSFER_AMOUNT * (participants - 1) : TRANSFER_AMOUNT;

/** Forces the log to disk. Once it is durable, the `logWritten` timer fires with `completion` as its data. */
export const forceLogWrite = (
  image: unknown,
  completion: unknown,
): ProtocolEffect<TwoPhaseCommitMessage, 'logWritten'>[] => [
  saveToDisk(image),
  scheduleUncancelableTimer('logWritten', 0, completion),
];

/** What a mutant does instead of forcing the log: it continues at once and writes nothing. */
export const skipLogWrite = (completion: unknown): ProtocolEffect<TwoPhaseCommitMessage, 'logWritten'>[] => [
  scheduleUncancelableTimer('logWritten', 0, completion),
];
