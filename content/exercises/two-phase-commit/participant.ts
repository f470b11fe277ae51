/**
 * The databases that the submission coordinates. Unlike those in the lesson's scenario, they have no shared row
 * and never time out before voting, so only a vote or the submission's decision can abort a transaction.
 */

import {
  createScenarioEventHelpers,
  type HandlerResult,
  type Protocol,
  saveToDisk,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import { COORDINATOR_NODE_ID } from '../../../scenarios/two-phase-commit/protocol.ts';
import { withMessageValidation } from '../../../src/grader/service.ts';

export const PARTICIPANTS = ['p1', 'p2', 'p3'];
const INQUIRY_INTERVAL_US = 300 * US_PER_MS;

export type TransactionOutcome = 'committed' | 'aborted';
type ParticipantStatus = 'in doubt' | TransactionOutcome;
/** Maps each transaction that the participant has heard of to its status. */
type ParticipantState = Readonly<Record<string, ParticipantStatus>>;

type CoordinatorCommand = 'Prepare' | 'Commit' | 'Abort';
type CommitMessageType = CoordinatorCommand | 'Yes' | 'No' | 'Ack' | 'Inquire';
type CommitMessage = {
  [T in CommitMessageType]: { readonly type: T; readonly tx: string };
}[CommitMessageType];
type Result = HandlerResult<ParticipantState, CommitMessage, 'inquire'>;

const ACTION_TEXT = {
  'vote yes': 'votes yes on',
  'vote no': 'votes no on',
  commit: 'is told to commit',
  abort: 'aborts',
  inquire: 'is still in doubt and asks about',
};
export type ParticipantAction = keyof typeof ACTION_TEXT;

const eventHelpers = createScenarioEventHelpers<{
  eventType: 'act';
  action: ParticipantAction;
  tx: string;
}>();
export const { matchEvent } = eventHelpers;

const logAction = (action: ParticipantAction, tx: string) =>
  eventHelpers.logEvent(`${ACTION_TEXT[action]} ${tx}`, { eventType: 'act', action, tx });
const sendToCoordinator = (type: CommitMessageType, tx: string) =>
  send<CommitMessage>(COORDINATOR_NODE_ID, { type, tx }, tx);
const scheduleInquiry = (tx: string) => scheduleUncancelableTimer('inquire', INQUIRY_INTERVAL_US, tx);

/** The write is instant, so every action that the audit sees is already durable. */
function recordStatus(
  state: ParticipantState,
  tx: string,
  status: ParticipantStatus,
  action: ParticipantAction,
): Result {
  const next = { ...state, [tx]: status };
  return [next, saveToDisk(next, 0), setStateLabel(status, tx), logAction(action, tx)];
}

const participant: Protocol<
  ParticipantState,
  CommitMessage,
  'inquire',
  { readonly noRate: number },
  CoordinatorCommand
> = {
  start(_ctx, disk) {
    const state = (disk ?? {}) as ParticipantState;
    const inDoubt = Object.keys(state).filter((tx) => state[tx] === 'in doubt');
    return [state, ...inDoubt.map(scheduleInquiry)];
  },
  onMessage: {
    Prepare(state, { tx }, _from, ctx) {
      if (state[tx]) return [state, sendToCoordinator(state[tx] === 'aborted' ? 'No' : 'Yes', tx)];
      if (ctx.random() < ctx.params.noRate)
        return [...recordStatus(state, tx, 'aborted', 'vote no'), sendToCoordinator('No', tx)];
      return [
        ...recordStatus(state, tx, 'in doubt', 'vote yes'),
        sendToCoordinator('Yes', tx),
        scheduleInquiry(tx),
      ];
    },
    Commit(state, { tx }) {
      const ack = sendToCoordinator('Ack', tx);
      if (state[tx] === 'in doubt') return [...recordStatus(state, tx, 'committed', 'commit'), ack];
      // A participant that isn't prepared can't commit, but the audit has to know that it was told to.
      return state[tx] === 'committed' ? [state, ack] : [state, logAction('commit', tx), ack];
    },
    Abort(state, { tx }) {
      const ack = sendToCoordinator('Ack', tx);
      // With presumed abort, a correct coordinator answers a stale inquiry about a forgotten commit with Abort.
      if (state[tx] === 'committed' || state[tx] === 'aborted') return [state, ack];
      return [...recordStatus(state, tx, 'aborted', 'abort'), ack];
    },
  },
  onTimer: {
    inquire(state, _ctx, data) {
      const tx = data as string;
      if (state[tx] !== 'in doubt') return [state];
      return [state, logAction('inquire', tx), sendToCoordinator('Inquire', tx), scheduleInquiry(tx)];
    },
  },
};

const commandSchema = z.object({
  tx: z.string().regex(/^t\d+$/, 'expected the transaction ID from request.key'),
});

export const participantProtocol = withMessageValidation(participant, {
  Prepare: commandSchema,
  Commit: commandSchema,
  Abort: commandSchema,
});
