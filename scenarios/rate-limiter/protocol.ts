/**
 * One client sends requests to gateways that enforce its rate limit. It never retries.
 *
 * Messages:
 * - Request (client → gateway) is answered with Allowed or Rejected, which stand for HTTP 200 and 429.
 * - Check (gateway → store) makes the store decide and update the count in one step, as a Lua script does in
 *   Valkey. The store replies with a Decision.
 * - Get, Value and Set replace Check in the mutant that reads and writes the count in separate steps.
 */

import type { StatesByRole } from '@quorum/sim';
import {
  addTraceNote,
  createRandomStream,
  createScenarioEventHelpers,
  type NodeContext,
  type Protocol,
  type ProtocolEffect,
  pickRoundRobin,
  recordSample,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  setTimer,
  US_PER_MS,
} from '@quorum/sim';
import {
  CORRECT_LIMITER_RULES,
  checkLimit,
  type LimiterDecision,
  type LimiterSettings,
  type LimiterState,
  type RateLimiterRules,
  UNUSED_LIMITER,
} from './algorithms.ts';
import { type RateLimiterParams, WINDOW_US } from './params.ts';

const eventHelpers = createScenarioEventHelpers<
  | { eventType: 'request'; id: number }
  | { eventType: 'allow'; id: number; delayUs: number; isFallback: boolean }
  | { eventType: 'reject'; id: number; isFallback: boolean }
>();
export const { findEvents, countEvents, matchEvent } = eventHelpers;
const { toEventData } = eventHelpers;

type RateLimiterMessage =
  | { readonly type: 'Request'; readonly id: number }
  | { readonly type: 'Allowed'; readonly id: number }
  | { readonly type: 'Rejected'; readonly id: number }
  | { readonly type: 'Check'; readonly id: number }
  | { readonly type: 'Get'; readonly id: number }
  | { readonly type: 'Decision'; readonly id: number; readonly decision: LimiterDecision }
  | { readonly type: 'Value'; readonly id: number; readonly limiter: LimiterState }
  | { readonly type: 'Set'; readonly limiter: LimiterState };
type RoleProtocol<S, T extends string, Handled extends RateLimiterMessage['type']> = Protocol<
  S,
  RateLimiterMessage,
  T,
  RateLimiterParams,
  Handled
>;
type Context = NodeContext<RateLimiterParams>;

const SAMPLE_INTERVAL_US = 20 * US_PER_MS;
/** Rejections that are closer together than this are one episode in the narrative. */
const THROTTLING_EPISODE_GAP_US = 200 * US_PER_MS;

interface RateLimitedClientState {
  readonly nextRequestId: number;
  /** The requests of the last second, for the chart. */
  readonly lastSecondCounts: { readonly sent: number; readonly allowed: number };
  readonly drawArrivalGapUs: () => number | undefined;
}
type RecentSeries = keyof RateLimitedClientState['lastSecondCounts'];

function scheduleNextRequest({ drawArrivalGapUs }: RateLimitedClientState, ctx: Context) {
  const gapUs = drawArrivalGapUs();
  const isInRun = gapUs !== undefined && ctx.uptimeUs + gapUs <= ctx.params.simSeconds * 1e6;
  return isInRun ? [setTimer('send', gapUs)] : [];
}

function changeRecentCount(state: RateLimitedClientState, series: RecentSeries, change: 1 | -1) {
  const count = state.lastSecondCounts[series] + change;
  return [
    { ...state, lastSecondCounts: { ...state.lastSecondCounts, [series]: count } },
    recordSample(series, count),
    ...(change > 0 ? [scheduleUncancelableTimer('expire', WINDOW_US, series)] : []),
  ] as const;
}

const clientProtocol: RoleProtocol<RateLimitedClientState, 'send' | 'expire', 'Allowed' | 'Rejected'> = {
  start(ctx) {
    const drawArrivalGapUs = ctx.params.traffic.start(
      createRandomStream(ctx.randomInt(0, 2 ** 31 - 1), 'arrivals'),
    );
    const state = { nextRequestId: 1, lastSecondCounts: { sent: 0, allowed: 0 }, drawArrivalGapUs };
    return [state, recordSample('sent', 0), recordSample('allowed', 0), ...scheduleNextRequest(state, ctx)];
  },
  onMessage: {
    Allowed: (state) => changeRecentCount(state, 'allowed', 1),
    Rejected: (state) => [state],
  },
  onTimer: {
    send(state, ctx) {
      const id = state.nextRequestId;
      const gateway = pickRoundRobin(ctx.nodesWithRole('gateway'), id - 1);
      return [
        ...changeRecentCount({ ...state, nextRequestId: id + 1 }, 'sent', 1),
        send(gateway, { type: 'Request', id }, '', toEventData({ eventType: 'request', id })),
        ...scheduleNextRequest(state, ctx),
      ];
    },
    expire: (state, _ctx, series) => changeRecentCount(state, series as RecentSeries, -1),
  },
};

/** Charts a limiter's level in the terms of its algorithm, and schedules the next sample. */
function sampleLimiter(limiter: LimiterState, ctx: Context, rules: RateLimiterRules) {
  const { algorithm, capacity } = ctx.params;
  const { usage } = checkLimit(limiter, ctx.uptimeUs, ctx.params, rules);
  const sample =
    algorithm === 'token-bucket'
      ? recordSample('tokens', capacity - usage)
      : algorithm === 'leaky-bucket'
        ? recordSample('queued', Math.max(0, Math.ceil(usage) - 1))
        : recordSample('counted', usage);
  return [sample, setTimer('sample', SAMPLE_INTERVAL_US)];
}

/** The store keeps its count in memory, so a crash resets it. */
const createStoreProtocol = (
  rules: RateLimiterRules,
): RoleProtocol<LimiterState, never, 'Check' | 'Get' | 'Set'> => ({
  start: () => [UNUSED_LIMITER],
  onMessage: {
    Check(state, { id }, from, ctx) {
      const { limiter, decision } = checkLimit(state, ctx.uptimeUs, ctx.params, rules);
      return [limiter, send(from, { type: 'Decision', id, decision })];
    },
    Get: (limiter, { id }, from) => [limiter, send(from, { type: 'Value', id, limiter })],
    Set: (_state, { limiter }) => [limiter],
  },
  onTimer: {},
});

interface GatewayState {
  /** With shared counters, only the local fallback uses this. */
  readonly limiter: LimiterState;
  /** The requests that are waiting for the store. */
  readonly pendingIds: readonly number[];
  readonly isFallingBack: boolean;
  readonly lastRejectionUs?: number;
}
type GatewayTimer = 'release' | 'timeout' | 'sample';
type GatewayResult = readonly [GatewayState, ...ProtocolEffect<RateLimiterMessage, GatewayTimer>[]];

const FALLBACK_LABELS = { open: 'failing open', closed: 'failing closed', local: 'limiting locally' };

/** Sends the response, now or when the request leaves the leaky bucket. */
function respond(state: GatewayState, id: number, decision: LimiterDecision, ctx: Context): GatewayResult {
  const { isAllowed, delayUs } = decision;
  const isFallback = state.isFallingBack;
  if (isAllowed) {
    const data = toEventData({ eventType: 'allow', id, delayUs, isFallback });
    const response = send<RateLimiterMessage>('client', { type: 'Allowed', id }, '', data);
    return [state, delayUs > 0 ? scheduleUncancelableTimer('release', delayUs, response) : response];
  }
  const isNewEpisode = ctx.uptimeUs - (state.lastRejectionUs ?? -Infinity) > THROTTLING_EPISODE_GAP_US;
  return [
    { ...state, lastRejectionUs: ctx.uptimeUs },
    ...(isNewEpisode ? [addTraceNote(`starts rejecting at request ${id}`)] : []),
    send('client', { type: 'Rejected', id }, '', toEventData({ eventType: 'reject', id, isFallback })),
  ];
}

/** Responds to a request that was waiting for the store, unless it has been answered already. */
function finishPending(
  state: GatewayState,
  id: number,
  isFallingBack: boolean,
  ctx: Context,
  decide: (state: GatewayState) => GatewayResult,
): GatewayResult {
  if (!state.pendingIds.includes(id)) return [state];
  const pendingIds = state.pendingIds.filter((other) => other !== id);
  const [next, ...effects] = decide({ ...state, pendingIds, isFallingBack });
  if (isFallingBack === state.isFallingBack) return [next, ...effects];
  const label = isFallingBack ? FALLBACK_LABELS[ctx.params.fallback] : 'using the store';
  return [next, setStateLabel(label), ...effects];
}

/** Returns one gateway's share of the limit. It is at least one request, or nothing could ever pass. */
const divideLimit = ({ algorithm, limit, capacity, gateways }: RateLimiterParams): LimiterSettings => ({
  algorithm,
  limit: Math.max(1, limit / gateways),
  capacity: Math.max(1, capacity / gateways),
});

function createGatewayProtocol(
  rules: RateLimiterRules,
): RoleProtocol<GatewayState, GatewayTimer, 'Request' | 'Decision' | 'Value'> {
  const decideLocally = (state: GatewayState, id: number, settings: LimiterSettings, ctx: Context) => {
    const { limiter, decision } = checkLimit(state.limiter, ctx.uptimeUs, settings, rules);
    return respond({ ...state, limiter }, id, decision, ctx);
  };
  return {
    start(ctx) {
      const state = { limiter: UNUSED_LIMITER, pendingIds: [], isFallingBack: false };
      if (ctx.params.counters === 'shared') return [state, setStateLabel('using the store')];
      // The chart has room for one limiter only.
      return [state, ...(ctx.params.gateways === 1 ? sampleLimiter(state.limiter, ctx, rules) : [])];
    },
    onMessage: {
      Request(state, { id }, _from, ctx) {
        if (ctx.params.counters === 'local') return decideLocally(state, id, ctx.params, ctx);
        return [
          { ...state, pendingIds: [...state.pendingIds, id] },
          send('store', { type: rules.updatesAtomically ? 'Check' : 'Get', id }),
          ...(rules.hasStoreTimeout
            ? [scheduleUncancelableTimer('timeout', ctx.params.storeTimeout * US_PER_MS, id)]
            : []),
        ];
      },
      Decision: (state, { id, decision }, _from, ctx) =>
        finishPending(state, id, false, ctx, (next) => respond(next, id, decision, ctx)),
      Value: (state, { id, limiter: stored }, _from, ctx) =>
        finishPending(state, id, false, ctx, (next) => {
          const { limiter, decision } = checkLimit(stored, ctx.uptimeUs, ctx.params, rules);
          return [...respond(next, id, decision, ctx), send('store', { type: 'Set', limiter })];
        }),
    },
    onTimer: {
      release: (state, _ctx, response) => [state, response as ProtocolEffect<RateLimiterMessage, never>],
      timeout(state, ctx, data) {
        const id = data as number;
        const { fallback } = ctx.params;
        return finishPending(state, id, true, ctx, (next) =>
          fallback === 'local'
            ? decideLocally(next, id, divideLimit(ctx.params), ctx)
            : respond(next, id, { isAllowed: fallback === 'open', delayUs: 0 }, ctx),
        );
      },
      sample: (state, ctx) => [state, ...sampleLimiter(state.limiter, ctx, rules)],
    },
  };
}

export function createLimiterRoles(changes: Partial<RateLimiterRules> = {}) {
  const rules = { ...CORRECT_LIMITER_RULES, ...changes };
  return { gateway: createGatewayProtocol(rules), store: createStoreProtocol(rules) };
}

export const rateLimiterRoles = { client: clientProtocol, ...createLimiterRoles() };

export type RateLimiterStates = StatesByRole<typeof rateLimiterRoles>;
