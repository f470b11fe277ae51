import { addTraceNote, broadcast, send, setStateLabel } from '@quorum/sim';
import { persistPaxosStateBeforeEffects } from './disk.ts';
import type { PaxosRules } from './rules.ts';
import type { PaxosAcceptorDurableState, PaxosAcceptorState, PaxosRoleProtocol, PaxosVote } from './state.ts';

/** Creates an acceptor, which is the durable memory of Paxos (Lamport 2001, §2.2 and §2.5). */
export function createPaxosAcceptor(
  rules: PaxosRules,
): PaxosRoleProtocol<PaxosAcceptorState, never, 'Prepare' | 'Accept' | 'Missing'> {
  return {
    start(ctx, persisted) {
      const disk: PaxosAcceptorDurableState =
        persisted === undefined
          ? { promisedBallot: 0, acceptedVoteBySlot: {} }
          : rules.recoverDisk(persisted as PaxosAcceptorDurableState);
      const state: PaxosAcceptorState = { disk };
      if (persisted === undefined) return [state, setStateLabel('idle')];
      return [
        state,
        showAcceptorState(disk, ctx.params.multi),
        addTraceNote(`recovers ${describeRecoveredState(disk, ctx.params.multi)}`),
      ];
    },
    onMessage: {
      Prepare(state, message, from, ctx) {
        const { promisedBallot, acceptedVoteBySlot } = state.disk;
        if (!rules.canPromise(message.ballot, promisedBallot))
          return rejectBallot(state, from, message.ballot);
        const disk: PaxosAcceptorDurableState = { promisedBallot: message.ballot, acceptedVoteBySlot };
        const votes = Object.entries(acceptedVoteBySlot)
          .map(([slot, vote]) => ({ slot: Number(slot), ...vote }))
          .filter((vote) => vote.slot >= message.fromSlot);
        const response = { type: 'Promise', ballot: message.ballot, votes } as const;
        const responseLabel = ctx.params.multi ? '' : (votes[0] && formatVote(votes[0])) || 'none yet';
        return [
          { ...state, disk },
          ...persistPaxosStateBeforeEffects(
            disk,
            [showAcceptorState(disk, ctx.params.multi), send(from, response, responseLabel)],
            rules,
          ),
        ];
      },
      Accept(state, message, from, ctx) {
        const { promisedBallot, acceptedVoteBySlot } = state.disk;
        if (!rules.canAccept(message.ballot, promisedBallot))
          return rejectBallot(state, from, message.ballot);
        const { type: _, slot, ...vote } = message;
        const response = { type: 'Accepted', slot, ...vote } as const;
        // In Multi-Paxos only the leader counts acceptances. In basic Paxos every learner gets them directly
        // (§2.3).
        const learners = ctx.params.multi ? [] : ctx.nodesWithRole('learner');
        const responses = broadcast(
          [from, ...learners],
          response,
          ctx.params.multi ? `${slot}` : formatVote(vote),
        );
        if (
          promisedBallot === message.ballot &&
          acceptedVoteBySlot[slot]?.ballot === message.ballot &&
          acceptedVoteBySlot[slot].command.id === message.command.id
        )
          return [state, ...persistPaxosStateBeforeEffects(state.disk, responses, rules)];
        const disk: PaxosAcceptorDurableState = {
          promisedBallot: Math.max(promisedBallot, message.ballot),
          acceptedVoteBySlot: { ...acceptedVoteBySlot, [slot]: vote },
        };
        const stateLabels =
          ctx.params.multi && promisedBallot === message.ballot
            ? []
            : [showAcceptorState(disk, ctx.params.multi)];
        return [
          { ...state, disk },
          ...persistPaxosStateBeforeEffects(disk, [...stateLabels, ...responses], rules),
        ];
      },
      Missing(state, message, from) {
        const vote = state.disk.acceptedVoteBySlot[message.fromSlot];
        if (!vote) return [state];
        return [
          state,
          ...persistPaxosStateBeforeEffects(
            state.disk,
            [send(from, { type: 'Accepted', slot: message.fromSlot, ...vote } as const, formatVote(vote))],
            rules,
          ),
        ];
      },
    },
    onTimer: {},
  };
}

/** A rejection is only an optimization that lets the proposer stop waiting, so it needs no disk write. */
const rejectBallot = (state: PaxosAcceptorState, to: string, ballot: number) =>
  [
    state,
    send(
      to,
      { type: 'Refused', ballot, promised: state.disk.promisedBallot } as const,
      `promised ${state.disk.promisedBallot}`,
    ),
  ] as const;

const formatVote = (vote: PaxosVote) => `${vote.command.id} in ballot ${vote.ballot}`;

/**
 * Labels the acceptor in the diagram with its accepted value (basic Paxos) or its promised ballot
 * (Multi-Paxos).
 */
function showAcceptorState(disk: PaxosAcceptorDurableState, multi: boolean) {
  const vote = disk.acceptedVoteBySlot[1];
  if (multi || !vote)
    return disk.promisedBallot === 0
      ? setStateLabel('idle')
      : setStateLabel('promised', `ballot ${disk.promisedBallot}`);
  return disk.promisedBallot > vote.ballot
    ? setStateLabel('promised', `ballot ${disk.promisedBallot}`)
    : setStateLabel('accepted', vote.command.id);
}

function describeRecoveredState(disk: PaxosAcceptorDurableState, multi: boolean): string {
  if (disk.promisedBallot === 0) return 'with no promises on disk';
  const vote = disk.acceptedVoteBySlot[1];
  const acceptedText = vote && !multi ? ` and its acceptance of ${formatVote(vote)}` : '';
  return `its promise for ballot ${disk.promisedBallot}${acceptedText} from disk`;
}
