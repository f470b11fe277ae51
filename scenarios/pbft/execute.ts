import type { OperationValue } from '@quorum/sim';
import { cancelTimer, send } from '@quorum/sim';
import {
  adoptCheckpointAndTrimLog,
  buildStableCheckpoint,
  takeAndMulticastCheckpoint,
} from './checkpoint.ts';
import { logEvent } from './event-data.ts';
import { getPbftQuorumSize } from './params.ts';
import {
  computeStateDigest,
  countMatchingPbftVotes,
  createViewChangeTimerEffect,
  type PbftClientRequest,
  type PbftReplicaState,
  type PbftStateMachine,
} from './state.ts';
import type { PbftStepContext } from './step-context.ts';

/** In-order execution, replies, and the timer that detects a stalled primary (§4.2, §4.4). */

/** Executes committed requests in strict sequence number order. */
export function executeCommittedRequests(state: PbftReplicaState, step: PbftStepContext): PbftReplicaState {
  let next = state;
  for (
    let entry = state.log[state.lastExecutedSeq + 1];
    entry?.isCommitted;
    entry = next.log[next.lastExecutedSeq + 1]
  )
    next = executeNext(next, entry.request, step);
  if (next === state) return state;
  return restartViewChangeTimer({ ...next, failedViewChanges: 0, ownViewChanges: [] }, step);
}

function executeNext(
  state: PbftReplicaState,
  request: PbftClientRequest | null,
  step: PbftStepContext,
): PbftReplicaState {
  const seq = state.lastExecutedSeq + 1;
  let next: PbftReplicaState = { ...state, lastExecutedSeq: seq };
  if (request === null) {
    next = { ...next, executions: [...state.executions, { seq, request, value: null, isDuplicate: false }] };
  } else if (
    step.rules.deduplicatesRequests &&
    (state.stateMachine.lastReplies[request.client]?.serial ?? 0) >= request.serial
  ) {
    // A later view may assign the same request a second sequence number, but it is executed only once.
    next = { ...next, executions: [...state.executions, { seq, request, value: null, isDuplicate: true }] };
  } else {
    const { machine, value } = applyRequest(state.stateMachine, request);
    const { [request.client]: waiting, ...others } = state.pendingRequestByClient;
    next = {
      ...next,
      stateMachine: machine,
      executions: [...state.executions, { seq, request, value, isDuplicate: false }],
      pendingRequestByClient:
        waiting && waiting.serial <= request.serial ? others : state.pendingRequestByClient,
    };
    sendPbftReply(next, request, value, step);
  }
  return seq % step.ctx.params.checkpoint === 0 ? takeAndMulticastCheckpoint(next, step) : next;
}

function applyRequest(
  machine: PbftStateMachine,
  request: PbftClientRequest,
): { machine: PbftStateMachine; value: OperationValue } {
  const value = request.f === 'get' ? (machine.data[request.key] ?? null) : null;
  const data = request.f === 'put' ? { ...machine.data, [request.key]: request.value } : machine.data;
  return {
    machine: {
      data,
      lastReplies: { ...machine.lastReplies, [request.client]: { serial: request.serial, value } },
    },
    value,
  };
}

export function sendPbftReply(
  state: PbftReplicaState,
  request: PbftClientRequest,
  value: OperationValue,
  step: PbftStepContext,
): void {
  const label = value === null ? 'ok' : String(value);
  step.effects.push(
    send(request.client, { type: 'Reply', view: state.view, serial: request.serial, value } as const, label),
  );
}

/** After progress, the timer restarts if any request is still pending and stops otherwise. */
function restartViewChangeTimer(state: PbftReplicaState, step: PbftStepContext): PbftReplicaState {
  if (state.isTimerRunning) step.effects.push(cancelTimer('viewChangeTimeout'));
  return state.mode === 'normal'
    ? startViewChangeTimerIfNeeded({ ...state, isTimerRunning: false }, step)
    : { ...state, isTimerRunning: false };
}

/**
 * Starts the view change timer if a request is pending (§4.5.2). The primary runs it too: if f honest backups
 * have executed a request and the primary has not, only f backups remain to ask for a new view, which is too
 * few.
 */
export function startViewChangeTimerIfNeeded(
  state: PbftReplicaState,
  step: PbftStepContext,
): PbftReplicaState {
  if (
    state.isTimerRunning ||
    Object.keys(state.pendingRequestByClient).length === 0 ||
    !step.rules.suspectsPrimary
  )
    return state;
  step.effects.push(createViewChangeTimerEffect(state, step.ctx));
  return { ...state, isTimerRunning: true };
}

/** Installs state received from any replica, provided that a quorum has signed its digest. */
export function installTransferredState(
  state: PbftReplicaState,
  seq: number,
  stateMachine: PbftStateMachine,
  from: string,
  step: PbftStepContext,
): PbftReplicaState {
  if (seq <= state.lastExecutedSeq) return state;
  const digest = computeStateDigest(stateMachine);
  const isVerified =
    (state.stableCheckpoint.seq === seq && state.stableCheckpoint.digest === digest) ||
    countMatchingPbftVotes(state.checkpoints[seq] ?? {}, (v) => v.digest === digest) >=
      getPbftQuorumSize(step.ctx.params);
  if (!isVerified) return state;
  const stable =
    state.stableCheckpoint.seq >= seq ? state.stableCheckpoint : buildStableCheckpoint(state, seq, digest);
  const pendingRequestByClient = Object.fromEntries(
    Object.entries(state.pendingRequestByClient).filter(
      ([client, request]) => (stateMachine.lastReplies[client]?.serial ?? 0) < request.serial,
    ),
  );
  step.effects.push(
    logEvent(`installs checkpoint #${seq} from ${from}, which a quorum has signed`, {
      eventType: 'catch up',
    }),
  );
  const next: PbftReplicaState = {
    ...state,
    lastExecutedSeq: seq,
    stateMachine,
    pendingRequestByClient,
    snapshots: { ...state.snapshots, [seq]: stateMachine },
  };
  return executeCommittedRequests(
    restartViewChangeTimer(adoptCheckpointAndTrimLog(next, stable), step),
    step,
  );
}
