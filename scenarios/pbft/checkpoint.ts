import { send } from '@quorum/sim';
import { getPbftQuorumSize } from './params.ts';
import { createSimulatedSignature, isValidSimulatedSignature } from './signatures.ts';
import {
  computeStateDigest,
  countMatchingPbftVotes,
  type PbftCheckpointMessage,
  type PbftReplicaState,
  type StableCheckpoint,
  serializePbftCheckpoint,
} from './state.ts';
import { multicastToReplicas, type PbftStepContext } from './step-context.ts';

/** Checkpoints, which bound the log and let a replica that fell far behind catch up (§4.3). */

/** Snapshots the state machine and multicasts its digest. */
export function takeAndMulticastCheckpoint(state: PbftReplicaState, step: PbftStepContext): PbftReplicaState {
  const seq = state.lastExecutedSeq;
  const digest = computeStateDigest(state.stateMachine);
  const signature = createSimulatedSignature(step.ctx.nodeId, serializePbftCheckpoint(seq, digest));
  multicastToReplicas(step, { type: 'Checkpoint', seq, digest, signature }, `#${seq}`);
  const next: PbftReplicaState = { ...state, snapshots: { ...state.snapshots, [seq]: state.stateMachine } };
  return recordCheckpointVote(next, { type: 'Checkpoint', seq, digest, signature }, step.ctx.nodeId, step);
}

export function handlePbftCheckpoint(
  state: PbftReplicaState,
  message: PbftCheckpointMessage,
  from: string,
  step: PbftStepContext,
): PbftReplicaState {
  if (
    !isValidSimulatedSignature(from, serializePbftCheckpoint(message.seq, message.digest), message.signature)
  )
    return state;
  return recordCheckpointVote(state, message, from, step);
}

function recordCheckpointVote(
  state: PbftReplicaState,
  message: PbftCheckpointMessage,
  from: string,
  step: PbftStepContext,
): PbftReplicaState {
  if (message.seq <= state.stableCheckpoint.seq) return state;
  const { digest, signature } = message;
  const votes = { ...state.checkpoints[message.seq], [from]: { digest, signature } };
  const next: PbftReplicaState = { ...state, checkpoints: { ...state.checkpoints, [message.seq]: votes } };
  if (countMatchingPbftVotes(votes, (v) => v.digest === digest) < getPbftQuorumSize(step.ctx.params))
    return next;
  const snapshot = state.snapshots[message.seq];
  if (snapshot && computeStateDigest(snapshot) === digest)
    return adoptCheckpointAndTrimLog(next, buildStableCheckpoint(next, message.seq, digest));
  if (state.lastExecutedSeq < message.seq) requestStateTransfer(message.seq, step);
  return next;
}

/** Collects the signatures that prove that a quorum agrees on a checkpoint. */
export const buildStableCheckpoint = (
  state: PbftReplicaState,
  seq: number,
  digest: string,
): StableCheckpoint => ({
  seq,
  digest,
  proof: Object.entries(state.checkpoints[seq] ?? {})
    .filter(([, v]) => v.digest === digest)
    .map(([by, { signature }]) => ({ by, signature })),
});

/** Adopts a newer stable checkpoint and discards the log up to it. */
export function adoptCheckpointAndTrimLog(
  state: PbftReplicaState,
  stable: StableCheckpoint,
): PbftReplicaState {
  if (stable.seq <= state.stableCheckpoint.seq) return state;
  const dropBelow = <V>(bySeq: Readonly<Record<number, V>>, minSeq: number): Readonly<Record<number, V>> =>
    Object.fromEntries(Object.entries(bySeq).filter(([seq]) => Number(seq) >= minSeq));
  return {
    ...state,
    stableCheckpoint: stable,
    log: dropBelow(state.log, stable.seq + 1),
    certificates: dropBelow(state.certificates, stable.seq + 1),
    checkpoints: dropBelow(state.checkpoints, stable.seq + 1),
    snapshots: dropBelow(state.snapshots, stable.seq),
  };
}

export const requestStateTransfer = (seq: number, step: PbftStepContext): void =>
  multicastToReplicas(step, { type: 'Fetch', seq }, `#${seq}`);

export function handleStateTransferRequest(
  state: PbftReplicaState,
  seq: number,
  from: string,
  step: PbftStepContext,
): PbftReplicaState {
  const machine = state.snapshots[seq];
  if (machine) step.effects.push(send(from, { type: 'State', seq, machine } as const, `#${seq}`));
  return state;
}
