import { type NodeContext, send, setStateLabel, setTimer } from '@quorum/sim';
import { logEvent } from './event-data.ts';
import type { LockParams } from './params.ts';
import { convertDriftedToTimerDelayUs, type LockMessage, type LockRecord } from './protocol.ts';
import {
  formatLeaderTermLabel,
  type LockLeaderRole,
  type LockRequest,
  type LockServerEffect,
  type LockServerRules,
  type LockServerState,
  type LockServerTimer,
  type LockServerTransition,
  type LockWaiter,
  NEVER_EXPIRES_AT_US,
  proposeLockChange,
  readLockServerClockUs,
} from './register.ts';

/** The leader's logic for deciding who gets the lock and for how long. */

/**
 * Applies a lock change and answers the client that requested it. A majority has accepted the change, unless it
 * is a renewal and `renewedBy` is `leader`.
 */
export function commitLockChangeAndRespond(
  state: LockServerState,
  role: LockLeaderRole,
  lock: LockRecord,
  request: LockRequest | null,
  rules: LockServerRules,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  const { lease } = ctx.params;
  const leaseUs = rules.expiresLeases ? lease * 1000 : NEVER_EXPIRES_AT_US;
  let expiresAtUs = 0;
  const effects: LockServerEffect[] = [];
  if (request === null) {
    // The previous leader may have granted a full lease just before it failed.
    expiresAtUs = lock.holder === null || !rules.waitsOutOldLease ? 0 : readLockServerClockUs(ctx) + leaseUs;
    if (expiresAtUs > 0)
      effects.push(
        setStateLabel('held', `token ${lock.token}, ${lock.holder}`),
        logEvent(`takes over and waits for ${lock.holder}’s lease (token ${lock.token}) to expire`, {
          eventType: 'wait for old lease',
        }),
      );
  } else if (request.action === 'release') {
    effects.push(setStateLabel('free', formatLeaderTermLabel(role, ctx)));
  } else {
    expiresAtUs = request.receivedAtUs + leaseUs;
    const type = request.action === 'acquire' ? 'Granted' : 'Renewed';
    effects.push(
      setStateLabel('held', `token ${lock.token}, ${lock.holder}`),
      ...(request.action === 'acquire'
        ? [
            logEvent(`grants the lock to ${request.clientId} with token ${lock.token}`, {
              eventType: 'grant',
              token: lock.token,
            }),
          ]
        : []),
      send<LockMessage>(
        request.clientId,
        { type, requestId: request.requestId, token: lock.token },
        `token ${lock.token}`,
      ),
    );
  }
  if (expiresAtUs > 0 && expiresAtUs < NEVER_EXPIRES_AT_US)
    effects.push(
      setTimer<LockServerTimer>(
        'expire',
        convertDriftedToTimerDelayUs(ctx, 'server', expiresAtUs - readLockServerClockUs(ctx)),
      ),
    );
  const next: LockLeaderRole = { ...role, isReady: true, lock, expiresAtUs, proposal: null };
  const [served, ...moreEffects] = processQueue({ ...state, role: next }, rules, ctx);
  return [served, ...effects, ...moreEffects];
}

/** Processes queued requests until one of them changes the lock and has to be replicated first. */
function processQueue(
  state: LockServerState,
  rules: LockServerRules,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  const { role } = state;
  if (role.kind !== 'leader' || !role.isReady || role.proposal) return [state];
  const [request, ...queue] = role.queue;
  if (!request) return [state];
  const rest = { ...role, queue };
  const [next, ...effects] = handleRequest({ ...state, role: rest }, rest, request, rules, ctx);
  const [last, ...moreEffects] = processQueue(next, rules, ctx);
  return [last, ...effects, ...moreEffects];
}

function handleRequest(
  state: LockServerState,
  role: LockLeaderRole,
  request: LockRequest,
  rules: LockServerRules,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  const { lock, expiresAtUs } = role;
  const isHeld = lock.holder !== null && readLockServerClockUs(ctx) < expiresAtUs;
  const isHolder = lock.holder === request.clientId;
  switch (request.action) {
    case 'acquire': {
      if (isHolder && request.requestId === lock.requestId && isHeld)
        return [
          state,
          send<LockMessage>(request.clientId, {
            type: 'Granted',
            requestId: request.requestId,
            token: lock.token,
          }),
        ];
      // This is a duplicate of a request that was already answered.
      if (isHolder && request.requestId <= lock.requestId) return [state];
      const waitingClients = updateWaiters(role.waitingClients, request, ctx);
      if ((isHeld && !isHolder) || waitingClients[0]?.clientId !== request.clientId)
        return [
          { ...state, role: { ...role, waitingClients } },
          send<LockMessage>(request.clientId, { type: 'Busy', requestId: request.requestId }),
        ];
      const next = { token: lock.token + 1, holder: request.clientId, requestId: request.requestId };
      return proposeLockChange(
        state,
        { ...role, waitingClients: waitingClients.slice(1) },
        next,
        request,
        ctx,
      );
    }
    case 'renew': {
      const renewsFromMemory = ctx.params.renewedBy === 'leader';
      // A leader that renews on its own has only its clock to go by, so it never revives an expired lease.
      if (!isHolder || request.token !== lock.token || (renewsFromMemory && !isHeld))
        return [
          state,
          send<LockMessage>(
            request.clientId,
            { type: 'Lost', token: request.token },
            `token ${request.token}`,
          ),
        ];
      // Replicating a renewal like any other change keeps a deposed leader from extending a lease.
      if (!renewsFromMemory) return proposeLockChange(state, role, lock, request, ctx);
      const [next, ...effects] = commitLockChangeAndRespond(state, role, lock, request, rules, ctx);
      return [
        next,
        logEvent(`renews ${request.clientId}’s lease from memory`, { eventType: 'renew from memory' }),
        ...effects,
      ];
    }
    case 'release':
      if (!isHolder || request.token !== lock.token) return [state];
      return proposeLockChange(state, role, { ...lock, holder: null }, request, ctx);
  }
}

/** Waiters are served in order of arrival. One that stops retrying loses its place. */
function updateWaiters(
  waiting: readonly LockWaiter[],
  { clientId, receivedAtUs }: LockRequest,
  ctx: NodeContext<LockParams>,
): readonly LockWaiter[] {
  const waiterTimeoutUs = 3 * ctx.params.retry * 1000;
  const active = waiting.filter(
    (w) => w.clientId === clientId || receivedAtUs - w.receivedAtUs < waiterTimeoutUs,
  );
  return active.some((w) => w.clientId === clientId)
    ? active.map((w) => (w.clientId === clientId ? { clientId, receivedAtUs } : w))
    : [...active, { clientId, receivedAtUs }];
}

/** Queues a client request. A server that is not the leader redirects the client. */
export function enqueueOrRedirectLockRequest(
  state: LockServerState,
  request: LockRequest,
  rules: LockServerRules,
  ctx: NodeContext<LockParams>,
): LockServerTransition {
  if (state.role.kind !== 'leader')
    return request.action === 'release'
      ? [state]
      : [
          state,
          send<LockMessage>(request.clientId, {
            type: 'Elsewhere',
            requestId: request.requestId,
            leader: state.leader,
          }),
        ];
  const queue = [
    ...state.role.queue.filter((a) => a.clientId !== request.clientId || a.action !== request.action),
    request,
  ];
  return processQueue({ ...state, role: { ...state.role, queue } }, rules, ctx);
}
