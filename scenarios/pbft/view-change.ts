import { addTraceNote, cancelTimer, send, setStateLabel, setTimer } from '@quorum/sim';
import { formatCountWithNoun, getElementOrThrow } from '@quorum/util';
import { adoptCheckpointAndTrimLog, requestStateTransfer } from './checkpoint.ts';
import { logEvent, toEventData } from './event-data.ts';
import { startViewChangeTimerIfNeeded } from './execute.ts';
import {
  acceptPrePrepareAndSendPrepare,
  advancePbftAgreementPhase,
  hasValidClientSignature,
} from './normal-case.ts';
import { getPbftQuorumSize } from './params.ts';
import { createSimulatedSignature, isValidSimulatedSignature } from './signatures.ts';
import {
  computePbftRequestDigest,
  countMatchingPbftVotes,
  createViewChangeTimerEffect,
  EMPTY_PBFT_LOG_ENTRY,
  getPrimaryOfView,
  type NewViewProposal,
  type PbftClientRequest,
  type PbftLogEntry,
  type PbftNewViewMessage,
  type PbftReplicaState,
  type PbftViewChangeMessage,
  type PreparedCertificate,
  type StableCheckpoint,
  serializePbftCheckpoint,
  serializePbftVote,
  serializeViewChange,
} from './state.ts';
import type { PbftStepContext } from './step-context.ts';

/** View changes, which replace a primary without losing any request that may have been executed (§4.4). */

/** Abandons all views below `view` and multicasts a ViewChange with this replica's prepared certificates. */
export function startViewChange(
  state: PbftReplicaState,
  view: number,
  step: PbftStepContext,
): PbftReplicaState {
  const { ctx, rules } = step;
  const prepared = rules.selectCertificates(
    Object.values(state.certificates).filter((c) => c.seq > state.stableCheckpoint.seq),
  );
  const body = { view, stableCheckpoint: state.stableCheckpoint, prepared };
  const change: PbftViewChangeMessage = {
    type: 'ViewChange',
    ...body,
    signature: createSimulatedSignature(ctx.nodeId, serializeViewChange(body)),
  };
  if (state.isTimerRunning) step.effects.push(cancelTimer('viewChangeTimeout'));
  const oldPrimary = getPrimaryOfView(view - 1, ctx);
  const isOutvoted = Object.keys(state.futureViewChanges).length > ctx.params.f;
  const reason =
    oldPrimary !== ctx.nodeId
      ? `suspects ${oldPrimary}`
      : isOutvoted
        ? 'learns that the backups suspect it'
        : 'times out as primary';
  step.effects.push(
    setStateLabel('changing', `view ${view}`),
    addTraceNote(
      `${reason} and requests view ${view}${prepared.length > 0 ? ` with ${formatCountWithNoun(prepared.length, 'prepared request')}` : ''}`,
    ),
  );
  const next: PbftReplicaState = {
    ...state,
    view,
    mode: 'changing',
    failedViewChanges: state.failedViewChanges + 1,
    isTimerRunning: false,
    newView: null,
    viewChanges: {
      ...filterViewChanges(state.futureViewChanges, (c) => c.view === view),
      [ctx.nodeId]: change,
    },
    futureViewChanges: filterViewChanges(state.futureViewChanges, (c) => c.view > view),
    ownViewChanges: [...state.ownViewChanges, change],
  };
  sendViewChanges([change], step);
  return advanceViewChange(next, step);
}

const filterViewChanges = (
  changes: PbftReplicaState['futureViewChanges'],
  predicate: (change: PbftViewChangeMessage) => boolean,
): PbftReplicaState['futureViewChanges'] =>
  Object.fromEntries(Object.entries(changes).filter(([, change]) => predicate(change)));

function sendViewChanges(changes: readonly PbftViewChangeMessage[], step: PbftStepContext): void {
  const { ctx } = step;
  for (const change of changes)
    step.effects.push(...ctx.peers.map((peer) => send(peer, change, `view ${change.view}`)));
  step.effects.push(setTimer('resend', Math.round(ctx.params.timeout * 1000)));
}

/**
 * Retransmits while waiting for a new view, since messages can be lost. Earlier ViewChange messages are
 * repeated too: a replica that missed one may be a vote short in a view that this replica has already
 * abandoned.
 */
export function resendViewChanges(state: PbftReplicaState, step: PbftStepContext): PbftReplicaState {
  if (state.mode === 'changing' && step.rules.retransmits) sendViewChanges(state.ownViewChanges, step);
  return state;
}

export function handlePbftViewChange(
  state: PbftReplicaState,
  message: PbftViewChangeMessage,
  from: string,
  step: PbftStepContext,
): PbftReplicaState {
  if (!isValidViewChange(message, from, step)) return state;
  if (message.view <= state.view && state.mode === 'normal') {
    if (state.newView) step.effects.push(send(from, state.newView, `view ${state.view}`));
    return state;
  }
  if (message.view < state.view) return state;
  if (message.view === state.view)
    return state.viewChanges[from]
      ? state
      : advanceViewChange({ ...state, viewChanges: { ...state.viewChanges, [from]: message } }, step);
  if ((state.futureViewChanges[from]?.view ?? 0) >= message.view) return state;
  return advanceViewChange(
    { ...state, futureViewChanges: { ...state.futureViewChanges, [from]: message } },
    step,
  );
}

/** Acts on the ViewChange messages received so far. */
function advanceViewChange(state: PbftReplicaState, step: PbftStepContext): PbftReplicaState {
  const { ctx, rules } = step;
  // If f + 1 replicas want a later view, at least one of them is honest, so this replica joins them (§4.5.2).
  const laterViews = Object.values(state.futureViewChanges).map((c) => c.view);
  if (laterViews.length > ctx.params.f) return startViewChange(state, Math.min(...laterViews), step);
  if (state.mode === 'normal') return state;
  const received = Object.entries(state.viewChanges);
  if (received.length < rules.getViewChangeQuorum(ctx.params)) return state;
  if (getPrimaryOfView(state.view, ctx) === ctx.nodeId)
    return sendNewView(
      state,
      received.map(([by, change]) => ({ by, change })),
      step,
    );
  if (state.isTimerRunning) return state;
  step.effects.push(createViewChangeTimerEffect(state, ctx));
  return { ...state, isTimerRunning: true };
}

/**
 * The new primary proposes again every request that may have been executed, and null requests for the gaps.
 */
function sendNewView(
  state: PbftReplicaState,
  changes: PbftNewViewMessage['viewChanges'],
  step: PbftStepContext,
): PbftReplicaState {
  const { view } = state;
  const proposals = planNewView(changes.map((c) => c.change)).proposals.map((proposal) => ({
    ...proposal,
    signature: createSimulatedSignature(
      step.ctx.nodeId,
      serializePbftVote('PrePrepare', view, proposal.seq, proposal.digest),
    ),
  }));
  const message: PbftNewViewMessage = { type: 'NewView', view, viewChanges: changes, proposals };
  step.effects.push(...step.ctx.peers.map((peer) => send(peer, message, `view ${view}`)));
  const reproposedCount = proposals.filter((p) => p.request !== null).length;
  step.effects.push(
    logEvent(
      `becomes the primary of view ${view}${reproposedCount > 0 ? ` and re-proposes ${formatCountWithNoun(reproposedCount, 'request')}` : ''}`,
      {
        eventType: 'start view',
        view,
        reproposedCount,
      },
    ),
  );
  return enterView(state, message, step);
}

interface NewViewPlan {
  readonly stableCheckpoint: StableCheckpoint;
  readonly proposals: readonly { seq: number; digest: string; request: PbftClientRequest | null }[];
}

/**
 * Computes a new view's proposals from the ViewChange messages alone, so that every backup can verify them.
 */
function planNewView(changes: readonly PbftViewChangeMessage[]): NewViewPlan {
  const stableCheckpoint = changes.reduce(
    (best, c) => (c.stableCheckpoint.seq > best.seq ? c.stableCheckpoint : best),
    getElementOrThrow(changes, 0).stableCheckpoint,
  );
  const newest = new Map<number, PreparedCertificate>();
  for (const c of changes.flatMap((change) => change.prepared))
    if (c.seq > stableCheckpoint.seq && c.view >= (newest.get(c.seq)?.view ?? 0)) newest.set(c.seq, c);
  const last = Math.max(stableCheckpoint.seq, ...newest.keys());
  const proposals = Array.from({ length: last - stableCheckpoint.seq }, (_, i) => {
    const seq = stableCheckpoint.seq + 1 + i;
    const request = newest.get(seq)?.request ?? null;
    return { seq, digest: computePbftRequestDigest(request), request };
  });
  return { stableCheckpoint, proposals };
}

export function handlePbftNewView(
  state: PbftReplicaState,
  message: PbftNewViewMessage,
  step: PbftStepContext,
): PbftReplicaState {
  const { ctx, rules } = step;
  const primary = getPrimaryOfView(message.view, ctx);
  if (
    message.view < state.view ||
    (message.view === state.view && state.mode === 'normal') ||
    message.view === 0
  )
    return state;
  const senders = new Set(message.viewChanges.map((c) => c.by));
  const isWellFormed =
    senders.size >= rules.getViewChangeQuorum(ctx.params) &&
    message.viewChanges.every(
      ({ by, change }) => change.view === message.view && isValidViewChange(change, by, step),
    ) &&
    message.proposals.every((proposal) =>
      isValidSimulatedSignature(
        primary,
        serializePbftVote('PrePrepare', message.view, proposal.seq, proposal.digest),
        proposal.signature,
      ),
    );
  if (!isWellFormed) return state;
  const expected = planNewView(message.viewChanges.map((c) => c.change)).proposals;
  const matchesPlan =
    expected.length === message.proposals.length &&
    expected.every(
      (proposal, i) =>
        proposal.seq === message.proposals[i]?.seq && proposal.digest === message.proposals[i]?.digest,
    );
  if (!matchesPlan && rules.checksNewView) {
    if (state.lastRejectedView === message.view) return state;
    step.effects.push(
      addTraceNote(
        `rejects the NewView from ${primary} because it does not match the enclosed ViewChange messages`,
      ),
    );
    return { ...state, lastRejectedView: message.view };
  }
  return enterView(state, message, step);
}

function enterView(
  state: PbftReplicaState,
  message: PbftNewViewMessage,
  step: PbftStepContext,
): PbftReplicaState {
  const { ctx } = step;
  const { stableCheckpoint } = planNewView(message.viewChanges.map((c) => c.change));
  const isNewPrimary = getPrimaryOfView(message.view, ctx) === ctx.nodeId;
  if (state.isTimerRunning) step.effects.push(cancelTimer('viewChangeTimeout'));
  step.effects.push(
    setStateLabel(
      isNewPrimary ? 'primary' : 'backup',
      `view ${message.view}`,
      toEventData({ eventType: 'enter view', view: message.view }),
    ),
    cancelTimer('resend'),
  );
  let next: PbftReplicaState = {
    ...adoptCheckpointAndTrimLog(state, stableCheckpoint),
    view: message.view,
    mode: 'normal',
    log: {},
    lastAssignedSeq: Math.max(stableCheckpoint.seq, ...message.proposals.map((proposal) => proposal.seq)),
    newView: message,
    isTimerRunning: false,
    viewChanges: {},
    futureViewChanges: filterViewChanges(state.futureViewChanges, (c) => c.view > message.view),
  };
  if (stableCheckpoint.seq > state.lastExecutedSeq) requestStateTransfer(stableCheckpoint.seq, step);
  for (const proposal of message.proposals)
    next = isNewPrimary
      ? logOwnProposal(next, proposal)
      : acceptPrePrepareAndSendPrepare(
          next,
          proposal.seq,
          proposal.digest,
          proposal.request,
          proposal.signature,
          step,
        );
  for (const proposal of message.proposals) next = advancePbftAgreementPhase(next, proposal.seq, step);
  return startViewChangeTimerIfNeeded(next, step);
}

function logOwnProposal(state: PbftReplicaState, proposal: NewViewProposal): PbftReplicaState {
  const entry: PbftLogEntry = {
    ...EMPTY_PBFT_LOG_ENTRY,
    digest: proposal.digest,
    request: proposal.request,
    prePrepare: proposal.signature,
  };
  return { ...state, log: { ...state.log, [proposal.seq]: entry } };
}

/** Checks the sender's signature and the proofs of its checkpoint and prepared requests. */
function isValidViewChange(message: PbftViewChangeMessage, from: string, step: PbftStepContext): boolean {
  const { params } = step.ctx;
  if (!isValidSimulatedSignature(from, serializeViewChange(message), message.signature)) return false;
  const { seq, digest, proof } = message.stableCheckpoint;
  const validSignatures = proof.filter((v) =>
    isValidSimulatedSignature(v.by, serializePbftCheckpoint(seq, digest), v.signature),
  );
  if (seq > 0 && new Set(validSignatures.map((v) => v.by)).size < getPbftQuorumSize(params)) return false;
  return message.prepared.every(
    (c) =>
      c.view < message.view &&
      c.seq > seq &&
      c.seq <= seq + 2 * params.checkpoint &&
      isValidCertificate(c, step),
  );
}

function isValidCertificate(certificate: PreparedCertificate, step: PbftStepContext): boolean {
  const { ctx, rules } = step;
  const primary = getPrimaryOfView(certificate.view, ctx);
  if (
    computePbftRequestDigest(certificate.request) !== certificate.digest ||
    (certificate.request !== null && !hasValidClientSignature(certificate.request, step))
  )
    return false;
  if (
    !isValidSimulatedSignature(
      primary,
      serializePbftVote('PrePrepare', certificate.view, certificate.seq, certificate.digest),
      certificate.prePrepare,
    )
  )
    return false;
  const votes = Object.fromEntries(certificate.prepares.map((v) => [v.by, v.signature]));
  const text = serializePbftVote('Prepare', certificate.view, certificate.seq, certificate.digest);
  return (
    Object.entries(votes).every(
      ([id, signature]) => id !== primary && isValidSimulatedSignature(id, text, signature),
    ) && countMatchingPbftVotes(votes, () => true) >= rules.getPrepareQuorum(ctx.params)
  );
}
