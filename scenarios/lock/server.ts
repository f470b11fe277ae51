import {
  addTraceNote,
  broadcast,
  type NodeContext,
  type Protocol,
  saveToDisk,
  send,
  setStateLabel,
  setTimer,
} from '@quorum/sim';
import { commitLockChangeAndRespond, enqueueOrRedirectLockRequest } from './grants.ts';
import type { LockParams } from './params.ts';
import type { LockMessage, MessageToLockServer } from './protocol.ts';
import {
  becomeLockFollower,
  becomeLockLeader,
  DEFAULT_LOCK_SERVER_RULES,
  EMPTY_LOCK_SERVER_DURABLE_STATE,
  formatBallotTerm,
  formatLeaderTermLabel,
  formatLockHolder,
  hasLockServerQuorum,
  isNewerLockChange,
  type LockServerDurableState,
  type LockServerRules,
  type LockServerState,
  type LockServerTimer,
  type LockServerTransition,
  readLockServerClockUs,
  resetLockElectionTimer,
  startLockLeaderElection,
  UNHELD_LOCK,
} from './register.ts';

export function createLockServerProtocol(
  rules: LockServerRules = DEFAULT_LOCK_SERVER_RULES,
): Protocol<LockServerState, LockMessage, LockServerTimer, LockParams, MessageToLockServer['type']> {
  const countAcceptance = (
    state: LockServerState,
    from: string,
    ballot: number,
    seq: number,
    ctx: NodeContext<LockParams>,
  ): LockServerTransition => {
    const { role } = state;
    if (role.kind !== 'leader' || role.ballot !== ballot || role.proposal?.accepted.seq !== seq)
      return [state];
    const { proposal } = role;
    if (proposal.acceptedBy.includes(from)) return [state];
    const acceptedBy = [...proposal.acceptedBy, from];
    if (!hasLockServerQuorum(acceptedBy.length, ctx))
      return [{ ...state, role: { ...role, proposal: { ...proposal, acceptedBy } } }];
    return commitLockChangeAndRespond(state, role, proposal.accepted.lock, proposal.request, rules, ctx);
  };

  return {
    start(ctx, disk) {
      const persisted = (disk as LockServerDurableState | undefined) ?? EMPTY_LOCK_SERVER_DURABLE_STATE;
      const recovered = rules.persistsLock
        ? persisted
        : { ...persisted, accepted: { ...persisted.accepted, lock: UNHELD_LOCK } };
      const isInitialLeader = disk === undefined && ctx.nodeId === 'l1';
      return [
        { disk: recovered, role: { kind: 'follower' }, leader: null },
        setStateLabel(ctx.peers.length === 0 ? 'free' : 'replica'),
        isInitialLeader ? setTimer<LockServerTimer>('election', 1000) : resetLockElectionTimer(ctx),
      ];
    },
    onMessage: {
      Acquire: (state, { requestId }, clientId, ctx) =>
        enqueueOrRedirectLockRequest(
          state,
          { clientId, action: 'acquire', requestId, token: 0, receivedAtUs: readLockServerClockUs(ctx) },
          rules,
          ctx,
        ),
      Renew: (state, { requestId, token }, clientId, ctx) =>
        enqueueOrRedirectLockRequest(
          state,
          { clientId, action: 'renew', requestId, token, receivedAtUs: readLockServerClockUs(ctx) },
          rules,
          ctx,
        ),
      Release: (state, { requestId, token }, clientId, ctx) =>
        enqueueOrRedirectLockRequest(
          state,
          { clientId, action: 'release', requestId, token, receivedAtUs: readLockServerClockUs(ctx) },
          rules,
          ctx,
        ),
      Prepare(state, { ballot }, from, ctx) {
        if (ballot <= state.disk.promisedBallot)
          return [state, send<LockMessage>(from, { type: 'Nack', promised: state.disk.promisedBallot })];
        const [next, ...effects] = becomeLockFollower(state, ballot, null, ctx);
        return [
          next,
          ...effects,
          saveToDisk(next.disk),
          send<LockMessage>(
            from,
            { type: 'Promise', ballot, accepted: next.disk.accepted },
            formatBallotTerm(ballot),
          ),
        ];
      },
      Promise(state, { ballot, accepted }, from, ctx) {
        const { role } = state;
        if (role.kind !== 'candidate' || role.ballot !== ballot) return [state];
        const promises = { ...role.promises, [from]: accepted };
        if (!hasLockServerQuorum(Object.keys(promises).length, ctx))
          return [{ ...state, role: { ...role, promises } }];
        return becomeLockLeader(state, ballot, promises, ctx);
      },
      Accept(state, { accepted }, from, ctx) {
        if (accepted.ballot < state.disk.promisedBallot)
          return [state, send<LockMessage>(from, { type: 'Nack', promised: state.disk.promisedBallot })];
        const [next, ...effects] = becomeLockFollower(state, accepted.ballot, from, ctx);
        const disk = isNewerLockChange(accepted, next.disk.accepted) ? { ...next.disk, accepted } : next.disk;
        // If two Accepts were reordered, the older one gets no response, because the leader has moved on.
        const isLatest = disk.accepted.ballot === accepted.ballot && disk.accepted.seq === accepted.seq;
        const response = send<LockMessage>(from, {
          type: 'Accepted',
          ballot: accepted.ballot,
          seq: accepted.seq,
        });
        return [{ ...next, disk }, ...effects, ...(isLatest ? [saveToDisk(disk), response] : [])];
      },
      Accepted: (state, { ballot, seq }, from, ctx) => countAcceptance(state, from, ballot, seq, ctx),
      Nack(state, { promised }, _from, ctx) {
        if (state.role.kind === 'follower' || promised <= state.role.ballot) return [state];
        const [next, ...effects] = becomeLockFollower(state, promised, null, ctx);
        return [next, ...effects, saveToDisk(next.disk)];
      },
      Heartbeat(state, { ballot }, from, ctx) {
        if (ballot < state.disk.promisedBallot)
          return [state, send<LockMessage>(from, { type: 'Nack', promised: state.disk.promisedBallot })];
        const [next, ...effects] = becomeLockFollower(state, ballot, from, ctx);
        return next.disk === state.disk ? [next, ...effects] : [next, ...effects, saveToDisk(next.disk)];
      },
    },
    onTimer: {
      election: (state, ctx) =>
        state.role.kind === 'leader' ? [state] : startLockLeaderElection(state, ctx),
      heartbeat(state, ctx) {
        const { role } = state;
        if (role.kind !== 'leader') return [state];
        const { proposal } = role;
        const unacknowledged = ctx.peers.filter((p) => proposal && !proposal.acceptedBy.includes(p));
        return [
          state,
          ...broadcast(
            ctx.peers,
            { type: 'Heartbeat', ballot: role.ballot } as LockMessage,
            formatBallotTerm(role.ballot),
          ),
          ...(proposal
            ? broadcast(
                unacknowledged,
                { type: 'Accept', accepted: proposal.accepted } as LockMessage,
                formatLockHolder(proposal.accepted.lock),
              )
            : []),
          setTimer<LockServerTimer>('heartbeat', ctx.params.heartbeat * 1000),
        ];
      },
      saved(state, ctx, data) {
        const { ballot, seq } = data as { ballot: number; seq: number };
        return countAcceptance(state, ctx.nodeId, ballot, seq, ctx);
      },
      expire(state, ctx) {
        const { role } = state;
        if (
          role.kind !== 'leader' ||
          role.lock.holder === null ||
          readLockServerClockUs(ctx) < role.expiresAtUs
        )
          return [state];
        return [
          state,
          setStateLabel('lease expired', formatLeaderTermLabel(role, ctx)),
          addTraceNote(`expires ${role.lock.holder}’s lease`),
        ];
      },
    },
  };
}
