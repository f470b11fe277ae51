import { saveToDisk } from '@quorum/sim';
import type { PaxosRules } from './rules.ts';
import type { BallotReservation, PaxosContext, PaxosEffects } from './state.ts';

/**
 * Promises, acceptances and ballot numbers must survive a crash, so they are written before anyone learns of
 * them.
 */

/** Delays effects until the state they reveal is on disk (Lamport 2001, §2.5). */
export const persistPaxosStateBeforeEffects = <T extends string>(
  disk: unknown,
  effects: PaxosEffects<T>,
  rules: PaxosRules,
): PaxosEffects<T> =>
  rules.persistsBeforeReplying ? [saveToDisk(disk), ...effects] : [...effects, saveToDisk(disk)];

/** Ballot numbers are reserved in batches, so that starting a ballot rarely needs a disk write. */
const BALLOT_BATCH_SIZE = 1000;

export const INITIAL_BALLOT_RESERVATION: BallotReservation = { reservedBallot: BALLOT_BATCH_SIZE };

/** Returns this proposer's next ballot above every one it has seen, and the reservation that covers it. */
export function allocateBallot(
  state: {
    readonly disk: BallotReservation;
    readonly ballot: number;
    readonly highestSeenBallot: number;
  },
  ctx: PaxosContext,
  rules: PaxosRules,
): { ballot: number; disk: BallotReservation } {
  const proposers = [...ctx.peers, ctx.nodeId].sort();
  const ballot = rules.getNextBallot(
    Math.max(state.ballot, state.highestSeenBallot),
    proposers.indexOf(ctx.nodeId),
    proposers.length,
  );
  const disk =
    ballot <= state.disk.reservedBallot ? state.disk : { reservedBallot: ballot + BALLOT_BATCH_SIZE };
  return { ballot, disk };
}
