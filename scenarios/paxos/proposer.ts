import { addTraceNote, cancelTimer, saveToDisk, setStateLabel, setTimer } from '@quorum/sim';
import { requireDefined } from '@quorum/util';
import { allocateBallot, INITIAL_BALLOT_RESERVATION, persistPaxosStateBeforeEffects } from './disk.ts';
import { logEvent } from './event-data.ts';
import type { PaxosRules } from './rules.ts';
import {
  type BallotReservation,
  type PaxosContext,
  type PaxosEffects,
  type PaxosProposerState,
  type PaxosRoleProtocol,
  type PaxosTransition,
  sendToAcceptors,
} from './state.ts';

/** Basic Paxos decides a single value, which is stored in this slot. */
const SINGLE_SLOT = 1;

type PaxosProposerTimer = 'begin' | 'roundTimeout';

/**
 * Creates a basic Paxos proposer. It learns in phase 1 what may already be chosen, and proposes in phase 2
 * (Lamport 2001, §2.2).
 */
export function createPaxosProposer(
  rules: PaxosRules,
): PaxosRoleProtocol<PaxosProposerState, PaxosProposerTimer, 'Promise' | 'Refused' | 'Accepted'> {
  return {
    start(ctx, persisted) {
      const disk = (persisted ?? INITIAL_BALLOT_RESERVATION) as BallotReservation;
      const index = ctx.nodesWithRole('proposer').indexOf(ctx.nodeId);
      const state: PaxosProposerState = {
        disk,
        ownCommand: { id: 'ABCDE'.charAt(index) },
        phase: 'idle',
        ballot: persisted === undefined ? 0 : disk.reservedBallot,
        highestSeenBallot: 0,
        promises: [],
        command: null,
        acceptedBy: [],
        abandonedBallotCount: 0,
      };
      const startDelayMs = persisted === undefined ? index * ctx.params.gap : 0;
      return [
        state,
        setStateLabel('idle', `value ${state.ownCommand.id}`),
        saveToDisk(disk),
        setTimer('begin', Math.round(startDelayMs * 1000)),
      ];
    },
    onMessage: {
      Promise(state, message, from, ctx) {
        if (
          state.phase !== 'prepare' ||
          message.ballot !== state.ballot ||
          state.promises.some((p) => p.from === from)
        )
          return [state];
        const { slot: _, ...vote } = message.votes[0] ?? {
          slot: SINGLE_SLOT,
          ballot: 0,
          command: state.ownCommand,
        };
        const promises = [...state.promises, { from, vote: message.votes.length > 0 ? vote : null }];
        if (promises.length < rules.getPhase1QuorumSize(ctx.params)) return [{ ...state, promises }];
        return startPhase2({ ...state, promises }, ctx, rules);
      },
      Refused(state, message, _from, ctx) {
        const highestSeenBallot = Math.max(state.highestSeenBallot, message.promised);
        const isActive = state.phase === 'prepare' || state.phase === 'accept';
        if (!isActive || message.ballot !== state.ballot || message.promised <= state.ballot)
          return highestSeenBallot === state.highestSeenBallot ? [state] : [{ ...state, highestSeenBallot }];
        const subject =
          state.phase === 'accept'
            ? `in phase 2 of ballot ${state.ballot}`
            : `in phase 1 of ballot ${state.ballot}`;
        return abandonBallot(
          { ...state, highestSeenBallot },
          ctx,
          rules,
          `is preempted by ballot ${message.promised} ${subject}`,
        );
      },
      Accepted(state, message, from, ctx) {
        if (state.phase !== 'accept' || message.ballot !== state.ballot || state.acceptedBy.includes(from))
          return [state];
        const accepted = [...state.acceptedBy, from];
        if (accepted.length < rules.getPhase2QuorumSize(ctx.params))
          return [{ ...state, acceptedBy: accepted }];
        const { id } = requireDefined(state.command, 'the proposed command');
        const outcome =
          id === state.ownCommand.id
            ? `its own value ${id} is chosen`
            : `${id} is chosen instead of its own value ${state.ownCommand.id}`;
        return [
          { ...state, acceptedBy: accepted, phase: 'done' },
          setStateLabel('done', id),
          logEvent(`completes ballot ${state.ballot}, and ${outcome}`, { eventType: 'succeed', value: id }),
          cancelTimer('roundTimeout'),
        ];
      },
    },
    onTimer: {
      begin: (state, ctx) => startPhase1(state, ctx, rules),
      roundTimeout(state, ctx) {
        if (state.phase !== 'prepare' && state.phase !== 'accept') return [state];
        return abandonBallot(state, ctx, rules, `times out waiting for a quorum in ballot ${state.ballot}`);
      },
    },
  };
}

/** Phase 1a: sends Prepare with a new ballot. */
function startPhase1(
  state: PaxosProposerState,
  ctx: PaxosContext,
  rules: PaxosRules,
): PaxosTransition<PaxosProposerState, PaxosProposerTimer> {
  const { ballot, disk } = allocateBallot(state, ctx, rules);
  const next: PaxosProposerState = {
    ...state,
    disk,
    phase: 'prepare',
    ballot,
    promises: [],
    command: null,
    acceptedBy: [],
  };
  const requests = sendToAcceptors(
    ctx,
    { type: 'Prepare', ballot, fromSlot: SINGLE_SLOT },
    `ballot ${ballot}`,
  );
  return [
    next,
    setStateLabel('phase 1', `ballot ${ballot}`),
    setTimer('roundTimeout', Math.round(ctx.params.timeout * 1000)),
    ...persistPaxosStateBeforeEffects(disk, [addTraceNote(`prepares ballot ${ballot}`), ...requests], rules),
  ];
}

/** Phase 2a: sends Accept with the value that the quorum's promises allow. */
function startPhase2(
  state: PaxosProposerState,
  ctx: PaxosContext,
  rules: PaxosRules,
): PaxosTransition<PaxosProposerState, PaxosProposerTimer> {
  const reported = state.promises.flatMap((p) => (p.vote ? [p.vote] : []));
  const command = rules.chooseValue(reported, state.ownCommand);
  const { ballot } = state;
  const isAdopted = command.id !== state.ownCommand.id;
  const effects: PaxosEffects<PaxosProposerTimer> = [
    setStateLabel('phase 2', `ballot ${ballot}`),
    logEvent(
      isAdopted
        ? `must propose ${command.id} instead of ${state.ownCommand.id}, because an acceptor in its quorum already accepted ${command.id}`
        : `proposes ${command.id} with ballot ${ballot}`,
      {
        eventType: 'propose',
        ballot,
        value: command.id,
        ownValue: state.ownCommand.id,
      },
    ),
    setTimer('roundTimeout', Math.round(ctx.params.timeout * 1000)),
    ...sendToAcceptors(
      ctx,
      { type: 'Accept', ballot, slot: SINGLE_SLOT, command },
      `${command.id} in ballot ${ballot}`,
    ),
  ];
  return [{ ...state, phase: 'accept', command }, ...effects];
}

/**
 * Abandons the ballot and retries. Its value may have been chosen anyway, which the next ballot will
 * discover.
 */
function abandonBallot(
  state: PaxosProposerState,
  ctx: PaxosContext,
  rules: PaxosRules,
  reason: string,
): PaxosTransition<PaxosProposerState, PaxosProposerTimer> {
  const next: PaxosProposerState = {
    ...state,
    phase: 'waiting',
    abandonedBallotCount: state.abandonedBallotCount + 1,
  };
  if (ctx.params.backoff === 'none') {
    const [retried, ...effects] = startPhase1(next, ctx, rules);
    return [retried, addTraceNote(reason), ...effects];
  }
  const backoffUs = rules.chooseBackoffUs(
    ctx.sampleUs(ctx.params.wait) * 2 ** Math.min(state.abandonedBallotCount, 5),
  );
  return [
    next,
    setStateLabel('waits', `${Math.round(backoffUs / 1000)} ms`),
    addTraceNote(`${reason} and backs off for ${Math.round(backoffUs / 1000)} ms`),
    cancelTimer('roundTimeout'),
    setTimer('begin', backoffUs),
  ];
}
