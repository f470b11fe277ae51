import { addTraceNote, broadcast, saveToDisk, scheduleUncancelableTimer, US_PER_MS } from '@quorum/sim';
import { type DynamoDbRequest, sendDynamoDbRejection, sendDynamoDbResponse } from '../messages.ts';
import { logEvent } from './event-data.ts';
import {
  clearWriteInProgress,
  getPaxosRegister,
  isHigherBallot,
  isWriteInProgress,
  type MrscContext,
  type MrscEffects,
  type MrscHandlerResult,
  type MrscMessage,
  type MrscPaxosRound,
  type MrscRegionState,
  type MrscRules,
  NEW_PAXOS_ROUND_DEFAULTS,
  type PaxosAcceptedValue,
  raisePromisedBallot,
  removePaxosRound,
  setPaxosRegister,
  showRegionStatus,
  upsertPaxosRound,
} from './state.ts';

/**
 * This file has the proposer's side of the protocol: the rounds that a Region runs to serve a read or a
 * write.
 */

/** Ends a round. Another Region has responded, so this one is no longer isolated. */
export function endPaxosRound(
  state: MrscRegionState,
  round: MrscPaxosRound,
  effect: MrscEffects[number],
): MrscHandlerResult {
  const next = removePaxosRound({ ...state, isIsolated: false }, round.id);
  return [
    next,
    ...(state.isIsolated ? [showRegionStatus(next), addTraceNote('can reach another Region again')] : []),
    effect,
  ];
}

/**
 * Starts phase 1 of Paxos by asking every Region to promise a new ballot for the item.
 *
 * @param isRecovery True if the round only determines the outcome of an earlier write instead of proposing a
 *   new one.
 */
export function startPreparePhase(
  state: MrscRegionState,
  clientId: string,
  request: DynamoDbRequest,
  isRecovery: boolean,
  attemptCount: number,
  rules: MrscRules,
  ctx: MrscContext,
): MrscHandlerResult {
  const { promisedBallot, accepted, writeStartedAtUs } = getPaxosRegister(state, request.key);
  if (!isRecovery && rules.honorsPromises && isWriteInProgress(writeStartedAtUs, ctx))
    return [
      state,
      logEvent(`rejects a write because another write to ${request.key} is in progress`, {
        eventType: 'cancel',
        why: 'conflict',
      }),
      sendDynamoDbRejection(clientId, request, 'conflict'),
    ];
  const ballot = { n: promisedBallot.n + 1, region: ctx.nodeId };
  const round: MrscPaxosRound = {
    ...NEW_PAXOS_ROUND_DEFAULTS,
    id: ctx.nextId(),
    clientId,
    request,
    phase: 'claim',
    ballot,
    isRecovery,
    accepted,
    grantedBy: [ctx.nodeId],
    attemptCount,
  };
  const next = upsertPaxosRound(
    setPaxosRegister(state, request.key, {
      promisedBallot: ballot,
      accepted,
      writeStartedAtUs: isRecovery ? 0 : ctx.uptimeUs,
    }),
    round,
  );
  return [
    next,
    saveToDisk(next.registers),
    scheduleUncancelableTimer('timeout', ctx.params.clientTimeout * US_PER_MS * 0.8, round.id),
    ...broadcast<MrscMessage>(
      ctx.peers.filter((to) => ctx.nodesWithRole('strong').includes(to)),
      { type: 'Claim', round: round.id, key: request.key, ballot, isRecovery },
      isRecovery ? 'recover' : `${request.key}?`,
    ),
  ];
}

/**
 * Starts phase 2 once a majority has promised. The proposal builds on the latest value that this majority
 * accepted.
 */
export function startAcceptPhase(
  state: MrscRegionState,
  round: MrscPaxosRound,
  rules: MrscRules,
  ctx: MrscContext,
): MrscHandlerResult {
  const { request, ballot, accepted: base } = round;
  const accepted: PaxosAcceptedValue =
    round.isRecovery || request.f === 'get'
      ? { ...base, ballot }
      : { ballot, value: request.value, ops: [...base.ops, request.serial] };
  const register = getPaxosRegister(state, request.key);
  // This Region has promised a higher ballot in the meantime, so the round is preempted.
  if (isHigherBallot(register.promisedBallot, ballot)) return handlePreemptedRound(state, round, rules, ctx);
  const storing: MrscPaxosRound = {
    ...round,
    phase: 'accept',
    accepted,
    grantedBy: [ctx.nodeId],
    rejectedBy: [],
  };
  const stored = setPaxosRegister(upsertPaxosRound(state, storing), request.key, {
    promisedBallot: ballot,
    accepted,
    writeStartedAtUs: register.writeStartedAtUs,
  });
  const acceptMessages = broadcast<MrscMessage>(
    ctx.peers.filter((to) => ctx.nodesWithRole('strong').includes(to)),
    { type: 'Accept', round: round.id, key: request.key, accepted },
    `${request.key}=${accepted.value}`,
  );
  if (rules.writeQuorum === 1) {
    const [done, ...effects] = finishAcceptPhaseAndRespond(stored, storing);
    return [done, saveToDisk(done.registers), showRegionStatus(done), ...acceptMessages, ...effects];
  }
  return [stored, saveToDisk(stored.registers), showRegionStatus(stored), ...acceptMessages];
}

/** Responds to the application once enough Regions have accepted the value. */
export function finishAcceptPhaseAndRespond(
  state: MrscRegionState,
  round: MrscPaxosRound,
): MrscHandlerResult {
  const { request, clientId, accepted } = round;
  const register = getPaxosRegister(state, request.key);
  const done = register.accepted.ballot === accepted.ballot ? clearWriteInProgress(state, round) : state;
  if (request.f === 'get')
    return endPaxosRound(done, round, sendDynamoDbResponse(clientId, request, accepted.value));
  if (!accepted.ops.includes(request.serial))
    return endPaxosRound(done, round, sendDynamoDbRejection(clientId, request, 'conflict'));
  return endPaxosRound(done, round, sendDynamoDbResponse(clientId, request, null));
}

/**
 * Handles a round that a higher ballot preempted. In phase 1, nothing has been written yet. In phase 2, the
 * outcome is unknown and a recovery round must determine it.
 */
export function handlePreemptedRound(
  state: MrscRegionState,
  round: MrscPaxosRound,
  rules: MrscRules,
  ctx: MrscContext,
): MrscHandlerResult {
  const { request, clientId } = round;
  const raised = raisePromisedBallot(
    removePaxosRound(state, round.id),
    request.key,
    round.highestBallot,
    ctx.nodeId,
  );
  const isUnwritten = round.phase === 'claim' && !round.isRecovery && request.f === 'put';
  if (
    isUnwritten &&
    (round.hasConcurrentWrite ||
      isWriteInProgress(
        getPaxosRegister(clearWriteInProgress(raised, round), request.key).writeStartedAtUs,
        ctx,
      ))
  ) {
    const [next, ...effects] = endPaxosRound(
      clearWriteInProgress(raised, round),
      round,
      sendDynamoDbRejection(clientId, request, 'conflict'),
    );
    return [
      next,
      logEvent(`aborts ${request.key}=${request.value} because another Region is writing ${request.key}`, {
        eventType: 'cancel',
        why: 'conflict',
      }),
      ...effects,
    ];
  }
  if (round.attemptCount >= 3)
    return [
      raised,
      sendDynamoDbRejection(clientId, request, isUnwritten || request.f === 'get' ? 'unavailable' : 'unsure'),
    ];
  // There was no competing write. The ballot was merely outdated, so retry with a higher one.
  if (isUnwritten)
    return startPreparePhase(
      clearWriteInProgress(raised, round),
      clientId,
      request,
      false,
      round.attemptCount + 1,
      rules,
      ctx,
    );
  return [raised, ...schedulePaxosRoundRetry(round, ctx)];
}

export const schedulePaxosRoundRetry = (round: MrscPaxosRound, ctx: MrscContext): MrscEffects => [
  scheduleUncancelableTimer('retry', ctx.sampleUs(ctx.params.regionDelay), [
    round.request,
    round.clientId,
    round.attemptCount + 1,
  ]),
];

/** Starts a strongly consistent read by asking the other Regions for their accepted values. */
export function startQuorumRead(
  state: MrscRegionState,
  clientId: string,
  request: DynamoDbRequest,
  attemptCount: number,
  ctx: MrscContext,
): MrscHandlerResult {
  const { accepted, promisedBallot } = getPaxosRegister(state, request.key);
  const round: MrscPaxosRound = {
    ...NEW_PAXOS_ROUND_DEFAULTS,
    id: ctx.nextId(),
    clientId,
    request,
    phase: 'read',
    ballot: promisedBallot,
    accepted,
    grantedBy: [ctx.nodeId],
    attemptCount,
  };
  return [
    upsertPaxosRound(state, round),
    scheduleUncancelableTimer('timeout', ctx.params.clientTimeout * US_PER_MS * 0.8, round.id),
    ...broadcast<MrscMessage>(
      ctx.peers.filter((to) => ctx.nodesWithRole('strong').includes(to)),
      { type: 'Latest', round: round.id, key: request.key },
      `${request.key}?`,
    ),
  ];
}
