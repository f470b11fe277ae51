import type { OperationValue } from '@quorum/sim';
import {
  type HandlerResult,
  type LatestAttemptByClient,
  type NodeContext,
  type ProtocolEffect,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import type { GlobalTableParams } from '../global-tables.ts';
import type { DynamoDbApiMessage, DynamoDbRequest } from '../messages.ts';

/**
 * Models a global table with multi-Region strong consistency (MRSC) across three Regions. A write is stored
 * in two Regions before it is acknowledged, and a strongly consistent read in any Region returns the latest
 * value. Writing an item that another Region is writing fails with ReplicatedWriteConflictException
 * (Developer Guide, "How DynamoDB global tables work").
 *
 * AWS has not published its protocol. This one gives the same guarantees by treating each item as a Paxos
 * register that is changed in two phases by a majority of Regions (Rystsov, "CASPaxos", 2018).
 *
 * - Claim (proposer → all) is Paxos's prepare message: it asks for a promise on a ballot.
 * - Claimed (Region → proposer) returns the promise and the accepted value, or refuses the ballot.
 * - Accept (proposer → all) proposes the item's new value under that ballot.
 * - Accepted (Region → proposer) confirms the value, or refuses it because of a higher ballot.
 * - Latest (reader → all) asks for the accepted value on behalf of a strongly consistent read.
 * - Have (Region → reader) returns that value. The read completes when two Regions agree.
 */
export type MrscMessage =
  | {
      readonly type: 'Claim';
      readonly round: number;
      readonly key: string;
      readonly ballot: RegionBallot;
      readonly isRecovery: boolean;
    }
  | {
      readonly type: 'Claimed';
      readonly round: number;
      readonly ok: boolean;
      /**
       * True if another Region's write is in progress, as opposed to a higher ballot merely having been
       * promised.
       */
      readonly busy: boolean;
      readonly highestBallot: number;
      readonly accepted: PaxosAcceptedValue;
    }
  | {
      readonly type: 'Accept';
      readonly round: number;
      readonly key: string;
      readonly accepted: PaxosAcceptedValue;
    }
  | {
      readonly type: 'Accepted';
      readonly round: number;
      readonly ok: boolean;
      readonly highestBallot: number;
    }
  | { readonly type: 'Latest'; readonly round: number; readonly key: string }
  | { readonly type: 'Have'; readonly round: number; readonly accepted: PaxosAcceptedValue }
  | DynamoDbApiMessage;

export interface RegionBallot {
  readonly n: number;
  readonly region: string;
}
export interface PaxosAcceptedValue {
  readonly ballot: RegionBallot;
  readonly value: OperationValue;
  /** The IDs of the writes that led to this value, ending with the one that wrote it. */
  readonly ops: readonly number[];
}
const ZERO_BALLOT: RegionBallot = { n: 0, region: '' };
const NO_VALUE: PaxosAcceptedValue = { ballot: ZERO_BALLOT, value: null, ops: [] };
export const isHigherBallot = (a: RegionBallot, b: RegionBallot): boolean =>
  a.n > b.n || (a.n === b.n && a.region > b.region);

/** The Paxos acceptor state of one item in one Region. */
export interface PaxosRegister {
  readonly promisedBallot: RegionBallot;
  readonly accepted: PaxosAcceptedValue;
  /** The time in µs at which the write under the promised ballot started, or 0 if none is in progress. */
  readonly writeStartedAtUs: number;
}
const EMPTY_REGISTER: PaxosRegister = {
  promisedBallot: ZERO_BALLOT,
  accepted: NO_VALUE,
  writeStartedAtUs: 0,
};

export interface MrscRegionState {
  readonly registers: Readonly<Record<string, PaxosRegister>>;
  readonly rounds: readonly MrscPaxosRound[];
  readonly latestAttempts: LatestAttemptByClient;
  readonly isIsolated: boolean;
}

export interface MrscPaxosRound {
  readonly id: number;
  readonly clientId: string;
  readonly request: DynamoDbRequest;
  readonly phase: 'claim' | 'accept' | 'read';
  readonly ballot: RegionBallot;
  /** True if this round determines the outcome of an interrupted write instead of proposing a new one. */
  readonly isRecovery: boolean;
  readonly accepted: PaxosAcceptedValue;
  readonly grantedBy: readonly string[];
  readonly rejectedBy: readonly string[];
  /** True if some Region refused because another write is in progress. */
  readonly hasConcurrentWrite: boolean;
  /** The highest ballot number reported in a refusal. */
  readonly highestBallot: number;
  /** The values that other Regions returned during a read. */
  readonly readValues: readonly PaxosAcceptedValue[];
  readonly attemptCount: number;
}

/** The initial fields of a round that has no responses yet. */
export const NEW_PAXOS_ROUND_DEFAULTS = {
  isRecovery: false,
  rejectedBy: [],
  hasConcurrentWrite: false,
  highestBallot: 0,
  readValues: [],
} as const;

/** The rules that a correct Region follows. Each mutant changes one of them. */
export interface MrscRules {
  /** The number of Regions that must store a write before it is acknowledged. */
  readonly writeQuorum: number;
  /** A strongly consistent read also consults another Region. */
  readonly readsFromQuorum: boolean;
  /** A Region refuses lower ballots, and refuses a new write while another Region is writing the item. */
  readonly honorsPromises: boolean;
}
export const CORRECT_MRSC_RULES: MrscRules = { writeQuorum: 2, readsFromQuorum: true, honorsPromises: true };

export type MrscTimer = 'timeout' | 'retry';
export type MrscHandlerResult = HandlerResult<MrscRegionState, MrscMessage, MrscTimer>;
export type MrscEffects = ProtocolEffect<MrscMessage, MrscTimer>[];
export type MrscContext = NodeContext<GlobalTableParams>;

export const getPaxosRegister = (state: MrscRegionState, key: string): PaxosRegister =>
  state.registers[key] ?? EMPTY_REGISTER;
export const setPaxosRegister = (
  state: MrscRegionState,
  key: string,
  register: PaxosRegister,
): MrscRegionState => ({
  ...state,
  registers: { ...state.registers, [key]: register },
});
export const upsertPaxosRound = (state: MrscRegionState, round: MrscPaxosRound): MrscRegionState => ({
  ...state,
  rounds: [...state.rounds.filter((r) => r.id !== round.id), round],
});
export const removePaxosRound = (state: MrscRegionState, id: number): MrscRegionState => ({
  ...state,
  rounds: state.rounds.filter((r) => r.id !== id),
});

/** Marks the round's write as no longer in progress, unless a higher ballot has taken over the register. */
export function clearWriteInProgress(state: MrscRegionState, round: MrscPaxosRound): MrscRegionState {
  const register = getPaxosRegister(state, round.request.key);
  return isHigherBallot(register.promisedBallot, round.ballot)
    ? state
    : setPaxosRegister(state, round.request.key, { ...register, writeStartedAtUs: 0 });
}

/** Catches up to the ballot number that caused a refusal, so that the next proposal is higher. */
export function raisePromisedBallot(
  state: MrscRegionState,
  key: string,
  highestBallot: number,
  self: string,
): MrscRegionState {
  const register = getPaxosRegister(state, key);
  return highestBallot > register.promisedBallot.n
    ? setPaxosRegister(state, key, { ...register, promisedBallot: { n: highestBallot, region: self } })
    : state;
}

/**
 * Finds a value that two Regions accepted under the same ballot. It was chosen, so it includes every
 * acknowledged write.
 */
export function findMajorityValue(values: readonly PaxosAcceptedValue[]): PaxosAcceptedValue | undefined {
  return values.find((a, i) =>
    values.some((b, j) => j > i && a.ballot.n === b.ballot.n && a.ballot.region === b.ballot.region),
  );
}

export const showRegionStatus = (state: MrscRegionState) =>
  setStateLabel(
    state.isIsolated ? 'isolated' : 'Region',
    Object.entries(state.registers)
      .filter(([, { accepted }]) => accepted.ops.length > 0)
      .map(([key, { accepted }]) => `${key}=${accepted.value}`)
      .join(' '),
  );

/** A write that has taken longer than two round trips between Regions is considered abandoned. */
export const isWriteInProgress = (since: number, ctx: MrscContext) =>
  since > 0 && ctx.uptimeUs - since < 4 * ctx.params.regionDelay.mean * US_PER_MS;
