import {
  addTraceNote,
  cancelTimer,
  getFirstNodeIdWithRole,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { getElementOrThrow } from '@quorum/util';
import { logEvent } from './event-data.ts';
import { getPhase2QuorumSize } from './params.ts';
import {
  EMPTY_PAXOS_REPLICA,
  getHighestChosenSlot,
  getNextSlotToApply,
  recordAndApplyPaxosDecision,
} from './replica.ts';
import type { PaxosRules } from './rules.ts';
import {
  type PaxosAcceptanceTally,
  type PaxosContext,
  type PaxosDecision,
  type PaxosEffects,
  type PaxosLearnerState,
  type PaxosLogAndStateMachine,
  type PaxosRoleProtocol,
  type PaxosTransition,
  sendToAcceptors,
} from './state.ts';

type PaxosLearnerTimer = 'catchUp';

/**
 * Creates a learner. In basic Paxos it counts acceptances itself, and in Multi-Paxos the leader tells it what
 * was chosen. After a restart or lost messages, it asks for what it missed (Lamport 2001, §2.3).
 */
export function createPaxosLearner(
  rules: PaxosRules,
): PaxosRoleProtocol<PaxosLearnerState, PaxosLearnerTimer, 'Accepted' | 'Chosen' | 'Heartbeat'> {
  return {
    start: (ctx) => [
      { votes: [], replica: EMPTY_PAXOS_REPLICA, leader: null, highestChosenSlot: 0 },
      setStateLabel('learning', ctx.params.multi ? 'slot 1 next' : ''),
      ...scheduleCatchUp(ctx),
    ],
    onMessage: {
      Accepted(state, message, from, ctx) {
        if (state.replica.log[message.slot]) return [state];
        const { slot, ballot, command } = message;
        const isSameProposal = (tally: PaxosAcceptanceTally) =>
          tally.slot === slot &&
          tally.command.id === command.id &&
          rules.canCountTogether({ ballot, command }, tally);
        const existing = state.votes.find(isSameProposal) ?? { slot, ballot, command, acceptedBy: [] };
        if (existing.acceptedBy.includes(from)) return [state];
        const updated: PaxosAcceptanceTally = {
          slot,
          ballot,
          command,
          acceptedBy: [...existing.acceptedBy, from],
        };
        const next = { ...state, votes: [...state.votes.filter((tally) => tally !== existing), updated] };
        if (updated.acceptedBy.length < getPhase2QuorumSize(ctx.params)) return [next];
        return learnDecisions(next, [{ slot, command }], ctx, rules);
      },
      Chosen: (state, message, from, ctx) =>
        learnDecisions({ ...state, leader: from }, message.decisions, ctx, rules),
      Heartbeat(state, message, from, ctx) {
        const next = {
          ...state,
          leader: from,
          highestChosenSlot: Math.max(state.highestChosenSlot, message.highestChosenSlot),
        };
        if (!isBehind(next) || isBehind(state)) return [next];
        return [
          next,
          setStateLabel('gap', `slot ${getNextSlotToApply(state.replica)}`),
          addTraceNote(
            `learns that the log has reached slot ${message.highestChosenSlot} but is still waiting for slot ${getNextSlotToApply(state.replica)}`,
          ),
          ...scheduleCatchUp(ctx),
        ];
      },
    },
    onTimer: {
      catchUp(state, ctx, previousTarget) {
        const from = getNextSlotToApply(state.replica);
        if (ctx.params.multi) {
          if (!isBehind(state)) return [state];
          const to = state.leader ?? getFirstNodeIdWithRole(ctx, 'leader');
          const notes =
            to === previousTarget
              ? []
              : [addTraceNote(`asks ${to} for the chosen values starting at slot ${from}`)];
          return [
            state,
            ...notes,
            send(to, { type: 'Missing', fromSlot: from } as const, `from ${from}`),
            ...scheduleCatchUp(ctx, to),
          ];
        }
        if (state.replica.appliedDecisions.length > 0) return [state];
        return [
          state,
          ...sendToAcceptors(ctx, { type: 'Missing', fromSlot: from }, 'accepted?'),
          ...scheduleCatchUp(ctx),
        ];
      },
    },
  };

  function scheduleCatchUp(ctx: PaxosContext, previousTarget?: string): PaxosEffects<PaxosLearnerTimer> {
    return rules.catchesUp
      ? [setTimer('catchUp', Math.round(ctx.params.catchUp * 1000), previousTarget)]
      : [];
  }
}

/** Checks whether the learner knows that slots were chosen beyond those it has applied. */
const isBehind = (state: PaxosLearnerState) =>
  Math.max(state.highestChosenSlot, getHighestChosenSlot(state.replica)) >= getNextSlotToApply(state.replica);

function learnDecisions(
  state: PaxosLearnerState,
  decisions: readonly PaxosDecision[],
  ctx: PaxosContext,
  rules: PaxosRules,
): PaxosTransition<PaxosLearnerState, PaxosLearnerTimer> {
  const replica = decisions.reduce<PaxosLogAndStateMachine>(
    (r, decision) => recordAndApplyPaxosDecision(r, decision, rules),
    state.replica,
  );
  if (replica === state.replica) return [state];
  const votes = state.votes.filter((tally) => !replica.log[tally.slot]);
  const next: PaxosLearnerState = { ...state, replica, votes };
  if (!ctx.params.multi) {
    const { id } = getElementOrThrow(decisions, 0).command;
    return [
      next,
      setStateLabel('knows', id),
      addTraceNote(`learns that ${id} is chosen`),
      cancelTimer('catchUp'),
    ];
  }
  const effects: PaxosEffects<PaxosLearnerTimer> = [];
  const newlyApplied = replica.appliedDecisions.length - state.replica.appliedDecisions.length;
  if (newlyApplied > 1) {
    const [from, to] = [getNextSlotToApply(state.replica), replica.appliedDecisions.length];
    effects.push(logEvent(`applies slots ${from} to ${to} in order`, { eventType: 'apply', from, to }));
  }
  if (!isBehind(next))
    effects.push(
      setStateLabel('learning', `slot ${getNextSlotToApply(replica)} next`),
      cancelTimer('catchUp'),
    );
  else if (newlyApplied > 0 || !isBehind(state))
    effects.push(setStateLabel('gap', `slot ${getNextSlotToApply(replica)}`));
  if (isBehind(next) && !isBehind(state))
    effects.push(
      addTraceNote(
        `has learned slot ${getHighestChosenSlot(replica)} but must wait for slot ${getNextSlotToApply(replica)}`,
      ),
      ...(rules.catchesUp ? [setTimer('catchUp' as const, Math.round(ctx.params.catchUp * 1000))] : []),
    );
  return [next, ...effects];
}
