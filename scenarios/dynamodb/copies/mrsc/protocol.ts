import { addTraceNote, type Protocol, recordAttemptIfNew, saveToDisk, send } from '@quorum/sim';
import type { GlobalTableParams } from '../global-tables.ts';
import { type DynamoDbRequest, sendDynamoDbRejection, sendDynamoDbResponse } from '../messages.ts';
import {
  endPaxosRound,
  finishAcceptPhaseAndRespond,
  handlePreemptedRound,
  schedulePaxosRoundRetry,
  startAcceptPhase,
  startPreparePhase,
  startQuorumRead,
} from './rounds.ts';
import {
  CORRECT_MRSC_RULES,
  clearWriteInProgress,
  findMajorityValue,
  getPaxosRegister,
  isHigherBallot,
  isWriteInProgress,
  type MrscMessage,
  type MrscPaxosRound,
  type MrscRegionState,
  type MrscRules,
  type MrscTimer,
  removePaxosRound,
  setPaxosRegister,
  showRegionStatus,
  upsertPaxosRound,
} from './state.ts';

type Disk = MrscRegionState['registers'];

const MAJORITY = 2;

/**
 * Creates one Region of a table with multi-Region strong consistency. The messages and rules are described in
 * state.ts.
 */
export function createMrscRegionProtocol(
  rules: MrscRules = CORRECT_MRSC_RULES,
): Protocol<
  MrscRegionState,
  MrscMessage,
  MrscTimer,
  GlobalTableParams,
  'Request' | 'Claim' | 'Claimed' | 'Accept' | 'Accepted' | 'Latest' | 'Have'
> {
  return {
    start(_ctx, saved) {
      const slots = (saved as Disk | undefined) ?? {};
      const state: MrscRegionState = {
        registers: slots,
        rounds: [],
        latestAttempts: {},
        isIsolated: false,
      };
      return [state, showRegionStatus(state)];
    },
    onMessage: {
      Request(state, message, from, ctx) {
        const latestAttempts = recordAttemptIfNew(state.latestAttempts, from, message);
        if (!latestAttempts) return [state];
        const withRequestSeen: MrscRegionState = { ...state, latestAttempts };
        const { accepted } = getPaxosRegister(state, message.key);
        if (message.f === 'put')
          return startPreparePhase(withRequestSeen, from, message, false, 0, rules, ctx);
        if (message.f === 'read' || !rules.readsFromQuorum)
          return [withRequestSeen, sendDynamoDbResponse(from, message, accepted.value)];
        return startQuorumRead(withRequestSeen, from, message, 0, ctx);
      },
      Claim(state, message, from, ctx) {
        const register = getPaxosRegister(state, message.key);
        // Concurrent proposals can have the same ballot number. The Region's name breaks the tie so that one
        // of them wins.
        const winsTie =
          message.ballot.n === register.promisedBallot.n &&
          isHigherBallot(message.ballot, register.promisedBallot);
        const busy =
          isWriteInProgress(register.writeStartedAtUs, ctx) &&
          register.promisedBallot.region !== from &&
          !winsTie;
        const ok = !isHigherBallot(register.promisedBallot, message.ballot) && !(busy && !message.isRecovery);
        const isGranted = ok || !rules.honorsPromises;
        const next = isGranted
          ? setPaxosRegister(state, message.key, {
              ...register,
              promisedBallot: ok ? message.ballot : register.promisedBallot,
              writeStartedAtUs: message.isRecovery ? 0 : ctx.uptimeUs,
            })
          : state;
        return [
          next,
          saveToDisk(next.registers),
          send(
            from,
            {
              type: 'Claimed',
              round: message.round,
              ok: isGranted,
              busy,
              highestBallot: register.promisedBallot.n,
              accepted: register.accepted,
            } as const,
            isGranted ? 'yes' : 'busy',
          ),
        ];
      },
      Claimed(state, message, from, ctx) {
        const round = state.rounds.find((r) => r.id === message.round);
        if (round?.phase !== 'claim' || round.grantedBy.includes(from) || round.rejectedBy.includes(from))
          return [state];
        if (!message.ok) {
          const no = [...round.rejectedBy, from];
          const next: MrscPaxosRound = {
            ...round,
            rejectedBy: no,
            hasConcurrentWrite: round.hasConcurrentWrite || message.busy,
            highestBallot: Math.max(round.highestBallot, message.highestBallot),
          };
          return no.length >= MAJORITY
            ? handlePreemptedRound(state, next, rules, ctx)
            : [upsertPaxosRound(state, next)];
        }
        const accepted = isHigherBallot(message.accepted.ballot, round.accepted.ballot)
          ? message.accepted
          : round.accepted;
        const next: MrscPaxosRound = { ...round, accepted, grantedBy: [...round.grantedBy, from] };
        return next.grantedBy.length >= MAJORITY
          ? startAcceptPhase(state, next, rules, ctx)
          : [upsertPaxosRound(state, next)];
      },
      Accept(state, message, from) {
        const register = getPaxosRegister(state, message.key);
        const ok = !isHigherBallot(register.promisedBallot, message.accepted.ballot) || !rules.honorsPromises;
        if (!ok)
          return [
            state,
            send(
              from,
              {
                type: 'Accepted',
                round: message.round,
                ok,
                highestBallot: register.promisedBallot.n,
              } as const,
              'no',
            ),
          ];
        const next = setPaxosRegister(state, message.key, {
          promisedBallot: message.accepted.ballot,
          accepted: message.accepted,
          writeStartedAtUs: 0,
        });
        return [
          next,
          showRegionStatus(next),
          saveToDisk(next.registers),
          send(from, { type: 'Accepted', round: message.round, ok, highestBallot: 0 } as const, 'stored'),
        ];
      },
      Accepted(state, message, from, ctx) {
        const round = state.rounds.find((r) => r.id === message.round);
        if (round?.phase !== 'accept' || round.grantedBy.includes(from) || round.rejectedBy.includes(from))
          return [state];
        if (!message.ok) {
          const no = [...round.rejectedBy, from];
          const next: MrscPaxosRound = {
            ...round,
            rejectedBy: no,
            highestBallot: Math.max(round.highestBallot, message.highestBallot),
          };
          return no.length >= MAJORITY
            ? handlePreemptedRound(state, next, rules, ctx)
            : [upsertPaxosRound(state, next)];
        }
        const next: MrscPaxosRound = { ...round, grantedBy: [...round.grantedBy, from] };
        return next.grantedBy.length >= rules.writeQuorum
          ? finishAcceptPhaseAndRespond(state, next)
          : [upsertPaxosRound(state, next)];
      },
      Latest: (state, message, from) => {
        const register = getPaxosRegister(state, message.key);
        return [
          state,
          send(
            from,
            { type: 'Have', round: message.round, accepted: register.accepted } as const,
            `${register.accepted.value ?? 'nil'}`,
          ),
        ];
      },
      Have(state, message, from, ctx) {
        const round = state.rounds.find((r) => r.id === message.round);
        if (round?.phase !== 'read' || round.grantedBy.includes(from)) return [state];
        const yes = [...round.grantedBy, from];
        const readValues = [...round.readValues, message.accepted];
        const agreed = findMajorityValue([
          getPaxosRegister(state, round.request.key).accepted,
          ...readValues,
        ]);
        if (agreed)
          return endPaxosRound(
            state,
            round,
            sendDynamoDbResponse(round.clientId, round.request, agreed.value),
          );
        if (yes.length < 3) return [upsertPaxosRound(state, { ...round, grantedBy: yes, readValues })];
        // No two Regions agree yet, so a write is in progress. Read again, and eventually run a recovery
        // round to decide it.
        const withoutThisRound = removePaxosRound(state, round.id);
        return round.attemptCount >= 2
          ? startPreparePhase(
              withoutThisRound,
              round.clientId,
              round.request,
              true,
              round.attemptCount,
              rules,
              ctx,
            )
          : [withoutThisRound, ...schedulePaxosRoundRetry(round, ctx)];
      },
    },
    onTimer: {
      timeout(state, _ctx, id) {
        const round = state.rounds.find((r) => r.id === id);
        if (!round) return [state];
        const isInDoubt = round.phase === 'accept' || round.isRecovery;
        const withoutThisRound = { ...removePaxosRound(state, round.id), isIsolated: true };
        const released =
          isInDoubt || round.phase === 'read'
            ? withoutThisRound
            : clearWriteInProgress(withoutThisRound, round);
        const reason = isInDoubt && round.request.f === 'put' ? 'unsure' : 'unavailable';
        const notes = state.isIsolated
          ? []
          : [
              showRegionStatus(withoutThisRound),
              addTraceNote(
                `cannot reach another Region and ${isInDoubt ? 'does not know whether the write succeeded' : 'rejects the request'}`,
              ),
            ];
        return [released, ...notes, sendDynamoDbRejection(round.clientId, round.request, reason)];
      },
      retry(state, ctx, data) {
        const [request, from, tries] = data as [DynamoDbRequest, string, number];
        if (request.f === 'get' && tries < 3) return startQuorumRead(state, from, request, tries, ctx);
        return startPreparePhase(state, from, request, true, tries, rules, ctx);
      },
    },
  };
}
