import { saveToDisk, setStateLabel, setTimer } from '@quorum/sim';
import { handlePbftCheckpoint, handleStateTransferRequest } from './checkpoint.ts';
import { toEventData } from './event-data.ts';
import { installTransferredState } from './execute.ts';
import {
  handlePbftClientRequest,
  handlePbftCommit,
  handlePbftPrePrepare,
  handlePbftPrepare,
  proposePendingRequests,
} from './normal-case.ts';
import { DEFAULT_PBFT_RULES, type PbftRules } from './rules.ts';
import {
  computeStateDigest,
  createViewChangeTimerEffect,
  getPrimaryOfView,
  type PbftContext,
  type PbftEffects,
  type PbftPrePrepareMessage,
  type PbftPrepareOrCommitMessage,
  type PbftReplicaProtocol,
  type PbftReplicaState,
  type PbftStateMachine,
} from './state.ts';
import type { PbftStepContext } from './step-context.ts';
import {
  handlePbftNewView,
  handlePbftViewChange,
  resendViewChanges,
  startViewChange,
} from './view-change.ts';

/**
 * Creates a PBFT replica, following Castro & Liskov, "Practical Byzantine Fault Tolerance" (OSDI 1999), §4.
 * All messages use signatures, not the MACs of §5.
 *
 *   Request       client → primary   A signed operation, sent to all replicas on a retry.      §4.1
 *   PrePrepare    primary → backups  Assigns sequence number n to a request in view v.         §4.2
 *   Prepare       backup → all       Accepts it. 2f of these fix the order within the view.    §4.2
 *   Commit        replica → all      Reports it prepared. 2f + 1 fix the order across views.   §4.2
 *   Reply         replica → client   The result. The client needs f + 1 that match.            §4.1
 *   Checkpoint    replica → all      The digest of the state after sequence number n.          §4.3
 *   ViewChange    replica → all      Abandons the view, with proof of every prepared request.  §4.4
 *   NewView       new primary → all  2f + 1 ViewChanges and the pre-prepares they imply.       §4.4
 *   Fetch, State  between replicas   Transfer the state of a stable checkpoint.                §4.6
 *
 * @param rules The protocol rules. A mutant replaces one of them; see `rules.ts`.
 * @example
 * const replica = createPbftReplica();
 */
export function createPbftReplica(rules: PbftRules = DEFAULT_PBFT_RULES): PbftReplicaProtocol {
  /**
   * Saves the state before sending anything, so that an honest replica cannot contradict itself after a
   * restart.
   */
  const runStep = (
    state: PbftReplicaState,
    ctx: PbftContext,
    action: (step: PbftStepContext) => PbftReplicaState,
  ): readonly [PbftReplicaState, ...PbftEffects] => {
    const step: PbftStepContext = { ctx, rules, effects: [] };
    const next = proposePendingRequests(replayBufferedMessages(action(step), step), step);
    return next === state && step.effects.length === 0 ? [state] : [next, saveToDisk(next), ...step.effects];
  };
  const onAgreementMessage = (
    state: PbftReplicaState,
    message: PbftPrePrepareMessage | PbftPrepareOrCommitMessage,
    from: string,
    step: PbftStepContext,
  ): PbftReplicaState => {
    if (message.view > state.view || state.mode === 'changing') return bufferMessage(state, message, from);
    if (message.view < state.view && rules.checksView) return state;
    if (message.type === 'PrePrepare') return handlePbftPrePrepare(state, message, from, step);
    return message.type === 'Prepare'
      ? handlePbftPrepare(state, message, from, step)
      : handlePbftCommit(state, message, from, step);
  };
  /** Processes the messages that arrived before their view had started. */
  const replayBufferedMessages = (state: PbftReplicaState, step: PbftStepContext): PbftReplicaState => {
    if (state.mode === 'changing' || !state.futureViewMessages.some((e) => e.message.view <= state.view))
      return state;
    const ready = state.futureViewMessages.filter((e) => e.message.view === state.view);
    const futureViewMessages = state.futureViewMessages.filter((e) => e.message.view > state.view);
    return ready.reduce<PbftReplicaState>(
      (next, e) => onAgreementMessage(next, e.message, e.senderId, step),
      {
        ...state,
        futureViewMessages,
      },
    );
  };

  return {
    start(ctx, disk) {
      const state = (disk as PbftReplicaState | undefined) ?? INITIAL_STATE;
      const role = getPrimaryOfView(state.view, ctx) === ctx.nodeId ? 'primary' : 'backup';
      return [
        state,
        saveToDisk(state),
        setStateLabel(
          state.mode === 'changing' ? 'changing' : role,
          `view ${state.view}`,
          toEventData({ eventType: 'enter view', view: state.view }),
        ),
        ...(state.mode === 'changing' ? [setTimer('resend', Math.round(ctx.params.timeout * 1000))] : []),
        ...(state.isTimerRunning ? [createViewChangeTimerEffect(state, ctx)] : []),
      ];
    },
    onMessage: {
      Request: (state, { type: _, ...request }, from, ctx) =>
        runStep(state, ctx, (step) => handlePbftClientRequest(state, request, from, step)),
      PrePrepare: (state, message, from, ctx) =>
        runStep(state, ctx, (step) => onAgreementMessage(state, message, from, step)),
      Prepare: (state, message, from, ctx) =>
        runStep(state, ctx, (step) => onAgreementMessage(state, message, from, step)),
      Commit: (state, message, from, ctx) =>
        runStep(state, ctx, (step) => onAgreementMessage(state, message, from, step)),
      ViewChange: (state, message, from, ctx) =>
        runStep(state, ctx, (step) => handlePbftViewChange(state, message, from, step)),
      NewView: (state, message, _from, ctx) =>
        runStep(state, ctx, (step) => handlePbftNewView(state, message, step)),
      Checkpoint: (state, message, from, ctx) =>
        runStep(state, ctx, (step) => handlePbftCheckpoint(state, message, from, step)),
      Fetch: (state, message, from, ctx) =>
        runStep(state, ctx, (step) => handleStateTransferRequest(state, message.seq, from, step)),
      State: (state, message, from, ctx) =>
        runStep(state, ctx, (step) =>
          installTransferredState(state, message.seq, message.machine, from, step),
        ),
    },
    onTimer: {
      viewChangeTimeout: (state, ctx) =>
        runStep(state, ctx, (step) =>
          startViewChange({ ...state, isTimerRunning: false }, state.view + 1, step),
        ),
      resend: (state, ctx) => runStep(state, ctx, (step) => resendViewChanges(state, step)),
    },
  };
}

/** Limits the messages buffered for future views, since a Byzantine replica could send any number. */
const MAX_BUFFERED_MESSAGES = 400;

const bufferMessage = (
  state: PbftReplicaState,
  message: PbftPrePrepareMessage | PbftPrepareOrCommitMessage,
  senderId: string,
): PbftReplicaState =>
  message.view < state.view
    ? state
    : {
        ...state,
        futureViewMessages: [...state.futureViewMessages, { senderId, message }].slice(
          -MAX_BUFFERED_MESSAGES,
        ),
      };

const EMPTY_STATE_MACHINE: PbftStateMachine = { data: {}, lastReplies: {} };
const INITIAL_STATE: PbftReplicaState = {
  view: 0,
  mode: 'normal',
  lastAssignedSeq: 0,
  log: {},
  certificates: {},
  lastExecutedSeq: 0,
  stateMachine: EMPTY_STATE_MACHINE,
  executions: [],
  stableCheckpoint: { seq: 0, digest: computeStateDigest(EMPTY_STATE_MACHINE), proof: [] },
  snapshots: {},
  checkpoints: {},
  pendingRequestByClient: {},
  viewChanges: {},
  futureViewChanges: {},
  ownViewChanges: [],
  newView: null,
  lastRejectedView: 0,
  futureViewMessages: [],
  failedViewChanges: 0,
  isTimerRunning: false,
};
