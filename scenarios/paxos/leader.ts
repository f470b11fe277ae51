import {
  addTraceNote,
  broadcast,
  cancelTimer,
  type OperationRequest,
  recordAttemptIfNew,
  saveToDisk,
  send,
  sendRejection,
  sendResponse,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { allocateBallot, INITIAL_BALLOT_RESERVATION, persistPaxosStateBeforeEffects } from './disk.ts';
import { logEvent } from './event-data.ts';
import {
  EMPTY_PAXOS_REPLICA,
  getHighestChosenSlot,
  getNextSlotToApply,
  listPaxosDecisionsFromSlot,
  recordAndApplyPaxosDecision,
} from './replica.ts';
import type { PaxosRules } from './rules.ts';
import {
  type BallotReservation,
  type MultiPaxosLeaderState,
  PAXOS_NO_OP_COMMAND,
  type PaxosCommand,
  type PaxosContext,
  type PaxosDecision,
  type PaxosEffects,
  type PaxosInFlightProposal,
  type PaxosRoleProtocol,
  type PaxosTransition,
  type PaxosVote,
  sendToAcceptors,
} from './state.ts';

type MultiPaxosLeaderTimer = 'election' | 'heartbeat';
type HandledMessageType = 'Promise' | 'Refused' | 'Accepted' | 'Chosen' | 'Heartbeat' | 'Missing' | 'Request';

/**
 * Creates a Multi-Paxos proposer. It runs phase 1 once for all undecided slots, proposes the reported values
 * again, and fills the gaps with no-ops. After that, each command needs only phase 2: one round trip (Lamport
 * 2001, §3).
 */
export function createMultiPaxosLeader(
  rules: PaxosRules,
): PaxosRoleProtocol<MultiPaxosLeaderState, MultiPaxosLeaderTimer, HandledMessageType> {
  return {
    start(ctx, persisted) {
      const disk = (persisted ?? INITIAL_BALLOT_RESERVATION) as BallotReservation;
      const state: MultiPaxosLeaderState = {
        disk,
        role: 'standby',
        ballot: persisted === undefined ? 0 : disk.reservedBallot,
        highestSeenBallot: 0,
        leader: null,
        fromSlot: 1,
        promises: [],
        nextSlot: 1,
        inFlight: {},
        replica: EMPTY_PAXOS_REPLICA,
        latestAttempts: {},
      };
      const isInitialLeader = persisted === undefined && ctx.nodesWithRole('leader')[0] === ctx.nodeId;
      return [
        state,
        setStateLabel('standby'),
        saveToDisk(disk),
        isInitialLeader ? setTimer('election', 10_000) : resetElectionTimer(ctx),
      ];
    },
    onMessage: {
      Promise(state, message, acceptorId, ctx) {
        if (
          state.role !== 'preparing' ||
          message.ballot !== state.ballot ||
          state.promises.some((p) => p.acceptorId === acceptorId)
        )
          return [state];
        const promises = [...state.promises, { acceptorId, votes: message.votes }];
        if (promises.length < rules.getPhase1QuorumSize(ctx.params)) return [{ ...state, promises }];
        return becomeLeader({ ...state, promises }, ctx, rules);
      },
      Refused(state, message, _from, ctx) {
        const highestSeenBallot = Math.max(state.highestSeenBallot, message.promised);
        if (state.role === 'standby' || message.promised <= state.ballot)
          return [highestSeenBallot === state.highestSeenBallot ? state : { ...state, highestSeenBallot }];
        return stepDown({ ...state, highestSeenBallot }, null, ctx);
      },
      Accepted: (state, message, from, ctx) =>
        onAccepted(state, message.ballot, message.slot, from, ctx, rules),
      Chosen(state, message) {
        const effects: PaxosEffects<MultiPaxosLeaderTimer> = [];
        return [
          message.decisions.reduce((next, decision) => recordDecision(next, decision, rules, effects), state),
          ...effects,
        ];
      },
      Heartbeat(state, message, from, ctx) {
        if (
          message.ballot < state.highestSeenBallot ||
          (state.role !== 'standby' && message.ballot < state.ballot)
        )
          return [state];
        const highestSeenBallot = Math.max(state.highestSeenBallot, message.ballot);
        const [next, ...effects] =
          state.role === 'standby'
            ? ([{ ...state, highestSeenBallot, leader: from }] as const)
            : stepDown({ ...state, highestSeenBallot }, from, ctx);
        const isBehind = message.highestChosenSlot >= getNextSlotToApply(next.replica);
        return [
          next,
          ...effects,
          resetElectionTimer(ctx),
          ...(isBehind
            ? [
                send(
                  from,
                  { type: 'Missing', fromSlot: getNextSlotToApply(next.replica) } as const,
                  'missing',
                ),
              ]
            : []),
        ];
      },
      Missing(state, message, from) {
        const decisions = listPaxosDecisionsFromSlot(state.replica, message.fromSlot);
        return decisions.length === 0
          ? [state]
          : [state, send(from, { type: 'Chosen', decisions } as const, formatSlotRange(decisions))];
      },
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        return latestAttempts
          ? onClientRequest({ ...state, latestAttempts }, message, from, ctx, rules)
          : [state];
      },
    },
    onTimer: {
      election: (state, ctx) => (state.role === 'leading' ? [state] : startPhase1(state, ctx, rules)),
      heartbeat(state, ctx) {
        if (state.role !== 'leading') return [state];
        const inFlight = Object.fromEntries(
          Object.entries(state.inFlight).map(([slot, proposal]): [string, PaxosInFlightProposal] => [
            slot,
            { ...proposal, ageInHeartbeats: proposal.ageInHeartbeats + 1 },
          ]),
        );
        const retransmissions = Object.entries(inFlight).flatMap(([slot, proposal]) =>
          proposal.ageInHeartbeats < 2
            ? []
            : broadcast(
                ctx.nodesWithRole('acceptor').filter((id) => !proposal.acks.includes(id)),
                {
                  type: 'Accept',
                  ballot: state.ballot,
                  slot: Number(slot),
                  command: proposal.command,
                } as const,
                slot,
              ),
        );
        return [{ ...state, inFlight }, ...sendHeartbeats(state, ctx), ...retransmissions];
      },
    },
  };
}

/** Each timeout is random, so that two standbys rarely try to take over at once. */
const resetElectionTimer = (ctx: PaxosContext) =>
  setTimer('election' as const, ctx.sampleUs(ctx.params.electionTimeout));

const formatSlotRange = (decisions: readonly PaxosDecision[]) =>
  decisions.length === 1 ? `${decisions[0]?.slot}` : `${decisions[0]?.slot}–${decisions.at(-1)?.slot}`;

const getRecipients = (ctx: PaxosContext) => [...ctx.peers, ...ctx.nodesWithRole('learner')];

const sendHeartbeats = (
  state: MultiPaxosLeaderState,
  ctx: PaxosContext,
): PaxosEffects<MultiPaxosLeaderTimer> => [
  ...broadcast(getRecipients(ctx), {
    type: 'Heartbeat',
    ballot: state.ballot,
    highestChosenSlot: getHighestChosenSlot(state.replica),
  } as const),
  setTimer('heartbeat', Math.round(ctx.params.heartbeat * 1000)),
];

/** Runs phase 1 for every slot from the first unapplied one on. */
function startPhase1(
  state: MultiPaxosLeaderState,
  ctx: PaxosContext,
  rules: PaxosRules,
): PaxosTransition<MultiPaxosLeaderState, MultiPaxosLeaderTimer> {
  const { ballot, disk } = allocateBallot(state, ctx, rules);
  const from = getNextSlotToApply(state.replica);
  const requests = sendToAcceptors(ctx, { type: 'Prepare', ballot, fromSlot: from }, `ballot ${ballot}`);
  return [
    {
      ...state,
      disk,
      role: 'preparing',
      ballot,
      leader: null,
      fromSlot: from,
      promises: [],
      inFlight: {},
    },
    setStateLabel('preparing', `ballot ${ballot}`),
    resetElectionTimer(ctx),
    ...persistPaxosStateBeforeEffects(
      disk,
      [addTraceNote(`prepares ballot ${ballot} for slot ${from} and all later slots`), ...requests],
      rules,
    ),
  ];
}

/** Runs once a quorum has promised. Values from earlier ballots are proposed again before any new command. */
function becomeLeader(
  state: MultiPaxosLeaderState,
  ctx: PaxosContext,
  rules: PaxosRules,
): PaxosTransition<MultiPaxosLeaderState, MultiPaxosLeaderTimer> {
  const reported = state.promises.flatMap((p) => p.votes);
  const last = Math.max(
    getHighestChosenSlot(state.replica),
    ...reported.map((v) => v.slot),
    state.fromSlot - 1,
  );
  const inFlight: Record<number, PaxosInFlightProposal> = {};
  const adopted: number[] = [];
  const gaps: number[] = [];
  for (let slot = state.fromSlot; slot <= last; slot++) {
    if (state.replica.log[slot]) continue;
    const votes: PaxosVote[] = reported.filter((v) => v.slot === slot);
    const command = rules.chooseValue(votes, PAXOS_NO_OP_COMMAND);
    if (command === PAXOS_NO_OP_COMMAND && !rules.fillsGaps) continue;
    (command.id === PAXOS_NO_OP_COMMAND.id ? gaps : adopted).push(slot);
    inFlight[slot] = { command, acks: [], ageInHeartbeats: 0 };
  }
  const next: MultiPaxosLeaderState = {
    ...state,
    role: 'leading',
    leader: ctx.nodeId,
    promises: [],
    nextSlot: last + 1,
    inFlight,
  };
  return [
    next,
    setStateLabel('leader', `ballot ${state.ballot}`),
    addTraceNote(`becomes leader with ballot ${state.ballot} for all future slots`),
    ...(adopted.length > 0
      ? [addTraceNote(`re-proposes the values reported for ${formatSlotList(adopted)}`)]
      : []),
    ...(gaps.length > 0
      ? [logEvent(`fills ${formatSlotList(gaps)} with a no-op`, { eventType: 'fill gaps', slots: gaps })]
      : []),
    cancelTimer('election'),
    ...Object.entries(inFlight).flatMap(([slot, proposal]) =>
      sendAccept(state.ballot, Number(slot), proposal.command, ctx),
    ),
    ...sendHeartbeats(next, ctx),
  ];
}

/** Formats slot numbers as "slot 3" or "slots 3, 4 and 7". */
export const formatSlotList = (slots: readonly number[]) =>
  slots.length === 1 ? `slot ${slots[0]}` : `slots ${slots.slice(0, -1).join(', ')} and ${slots.at(-1)}`;

const sendAccept = (
  ballot: number,
  slot: number,
  command: PaxosCommand,
  ctx: PaxosContext,
): PaxosEffects<MultiPaxosLeaderTimer> =>
  sendToAcceptors(ctx, { type: 'Accept', ballot, slot, command }, `${slot}`);

function onClientRequest(
  state: MultiPaxosLeaderState,
  message: OperationRequest,
  from: string,
  ctx: PaxosContext,
  rules: PaxosRules,
): PaxosTransition<MultiPaxosLeaderState, MultiPaxosLeaderTimer> {
  if (state.role !== 'leading') return [state, sendRejection(from, message, state.leader)];
  const session = state.replica.sessions[from];
  if (session && session.serial >= message.serial)
    return session.serial === message.serial
      ? [state, sendResponse(from, message.serial, session.reply)]
      : [state];
  if (message.f === 'get' && !rules.readsThroughLog)
    return [state, sendResponse(from, message.serial, state.replica.data[message.key] ?? null)];
  const id = `${from}.${message.serial}`;
  if (Object.values(state.inFlight).some((p) => p.command.id === id)) return [state];
  const command: PaxosCommand = {
    id,
    op: { client: from, serial: message.serial, f: message.f, key: message.key, value: message.value },
  };
  return [
    {
      ...state,
      nextSlot: state.nextSlot + 1,
      inFlight: { ...state.inFlight, [state.nextSlot]: { command, acks: [], ageInHeartbeats: 0 } },
    },
    ...sendAccept(state.ballot, state.nextSlot, command, ctx),
  ];
}

function onAccepted(
  state: MultiPaxosLeaderState,
  ballot: number,
  slot: number,
  from: string,
  ctx: PaxosContext,
  rules: PaxosRules,
): PaxosTransition<MultiPaxosLeaderState, MultiPaxosLeaderTimer> {
  const proposal = state.inFlight[slot];
  if (state.role !== 'leading' || ballot !== state.ballot || !proposal || proposal.acks.includes(from))
    return [state];
  const acks = [...proposal.acks, from];
  const counted: MultiPaxosLeaderState = {
    ...state,
    inFlight: { ...state.inFlight, [slot]: { ...proposal, acks } },
  };
  if (acks.length < rules.getPhase2QuorumSize(ctx.params)) return [counted];
  const decision = { slot, command: proposal.command };
  const effects: PaxosEffects<MultiPaxosLeaderTimer> = broadcast(
    getRecipients(ctx),
    { type: 'Chosen', decisions: [decision] } as const,
    `${slot}`,
  );
  const next = recordDecision(counted, decision, rules, effects);
  if (getNextSlotToApply(next.replica) < slot)
    effects.push(
      addTraceNote(`sees that slot ${slot} is chosen before slot ${getNextSlotToApply(next.replica)}`),
    );
  return [next, ...effects];
}

/** Records a chosen value, applies the slots that are ready, and answers the clients waiting for them. */
function recordDecision(
  state: MultiPaxosLeaderState,
  decision: PaxosDecision,
  rules: PaxosRules,
  effects: PaxosEffects<MultiPaxosLeaderTimer>,
): MultiPaxosLeaderState {
  const replica = recordAndApplyPaxosDecision(state.replica, decision, rules);
  if (replica === state.replica) return state;
  if (state.role === 'leading')
    for (const { command } of replica.appliedDecisions.slice(state.replica.appliedDecisions.length)) {
      const { op } = command;
      const session = op && replica.sessions[op.client];
      if (session && session.serial === op.serial)
        effects.push(sendResponse(op.client, op.serial, session.reply));
    }
  const { [decision.slot]: _, ...inFlight } = state.inFlight;
  return { ...state, replica, inFlight };
}

/** Yields to a higher ballot. The next leader will find out whether the in-flight proposals were chosen. */
function stepDown(
  state: MultiPaxosLeaderState,
  leader: string | null,
  ctx: PaxosContext,
): PaxosTransition<MultiPaxosLeaderState, MultiPaxosLeaderTimer> {
  return [
    { ...state, role: 'standby', leader, promises: [], inFlight: {} },
    setStateLabel('standby'),
    addTraceNote(`sees the higher ballot ${state.highestSeenBallot} and steps down`),
    cancelTimer('heartbeat'),
    resetElectionTimer(ctx),
  ];
}
