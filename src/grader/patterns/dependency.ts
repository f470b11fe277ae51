import {
  addTraceNote,
  createScenarioEventHelpers,
  distributionParam,
  fractionParam,
  type NodeContext,
  numberParam,
  type ParamValues,
  type Protocol,
  scheduleUncancelableTimer,
  send,
  setStateLabel,
  US_PER_MS,
} from '@quorum/sim';
import * as z from 'zod';
import type { ChurnModel } from '../churn.ts';
import { withMessageValidation } from '../service.ts';

/** `invalid` is a client error (like HTTP 4xx), and `error` is a server error (like HTTP 5xx). */
export type DownstreamCallStatus = 'ok' | 'invalid' | 'error';
type ResultMessage = { readonly type: 'Result'; readonly id: number; readonly status: DownstreamCallStatus };
type DependencyMessage = { readonly type: 'Call'; readonly id: number } | ResultMessage;

const eventHelpers = createScenarioEventHelpers<
  { eventType: 'called'; id: number } | { eventType: 'result'; id: number; status: DownstreamCallStatus }
>();
export const { matchEvent: matchDependencyEvent } = eventHelpers;

const defineTimeParam = (what: string, timeMs: number) =>
  numberParam({ description: what, default: timeMs, min: 0, max: 60_000, unit: 'ms' });

export const downstreamServiceParams = {
  service: distributionParam({ description: 'latency of a call', default: 'uniform:20:60' }),
  invalid: fractionParam('fraction of requests that are invalid'),
  sickFrom: defineTimeParam('when the dependency becomes degraded', 0),
  sickUntil: defineTimeParam('when the dependency recovers', 60_000),
  errors: fractionParam('fraction of calls that fail while the dependency is degraded'),
  hangs: fractionParam('fraction of calls that hang while the dependency is degraded'),
  slow: fractionParam('fraction of calls that are slow while the dependency is degraded'),
  slowService: distributionParam({ description: 'latency of a slow call', default: 'uniform:350:600' }),
  flapping: defineTimeParam('mean time between random changes of health, or 0 for a single outage', 0),
  duplicates: fractionParam('fraction of results that are sent twice'),
};
type DependencyParams = ParamValues<typeof downstreamServiceParams>;

const MAX_DUPLICATE_DELAY_US = 300 * US_PER_MS;

/**
 * Returns a churn model that only varies parameters. The request tracker needs reliable links with a fixed
 * latency, so the dependency itself loses, delays, and duplicates its results.
 */
export const createDependencyChurn = (params: NonNullable<ChurnModel['params']>): ChurnModel => ({
  params,
  windowMs: [0, 0],
  intervalMs: [0, 0],
  faults: [],
});

/** The periods are exponentially distributed, so a run has both brief glitches and long outages. */
const scheduleRandomHealthChange = (ctx: NodeContext<DependencyParams>) =>
  scheduleUncancelableTimer(
    'toggleHealth',
    Math.ceil(-Math.log(1 - ctx.random()) * ctx.params.flapping * US_PER_MS),
  );

/** Flapping affects every dependency independently, but a single outage affects only the last one. */
function scheduleHealthChanges(ctx: NodeContext<DependencyParams>) {
  const { errors, hangs, slow, flapping, sickFrom, sickUntil } = ctx.params;
  if (errors + hangs + slow === 0) return [];
  if (flapping > 0) return [scheduleRandomHealthChange(ctx)];
  if (ctx.nodeId !== ctx.nodesWithRole('dependency').at(-1)) return [];
  return [sickFrom, sickUntil].map((timeMs) => scheduleUncancelableTimer('toggleHealth', timeMs * US_PER_MS));
}

/** The state is whether the dependency is currently unhealthy. */
const protocol: Protocol<
  boolean,
  DependencyMessage,
  'toggleHealth' | 'done' | 'resend',
  DependencyParams,
  'Call'
> = {
  start: (ctx) => [false, setStateLabel('healthy'), ...scheduleHealthChanges(ctx)],
  onMessage: {
    Call(isUnhealthy, { id }, from, ctx) {
      const params = ctx.params;
      const callEvent = eventHelpers.logEvent(`receives a call for request ${id}`, {
        eventType: 'called',
        id,
      });
      if (isUnhealthy && ctx.random() < params.hangs) return [isUnhealthy, callEvent];
      const latencyUs = ctx.sampleUs(
        isUnhealthy && ctx.random() < params.slow ? params.slowService : params.service,
      );
      const hasFailed = isUnhealthy && ctx.random() < params.errors;
      const status = hasFailed ? 'error' : ctx.random() < params.invalid ? 'invalid' : 'ok';
      return [isUnhealthy, callEvent, scheduleUncancelableTimer('done', latencyUs, { id, status, from })];
    },
  },
  onTimer: {
    toggleHealth: (isUnhealthy, ctx) => [
      !isUnhealthy,
      setStateLabel(isUnhealthy ? 'healthy' : 'degraded'),
      ...(ctx.params.flapping > 0 ? [scheduleRandomHealthChange(ctx)] : []),
    ],
    done(isUnhealthy, ctx, data) {
      const { id, status, from } = data as ResultMessage & { from: string };
      const isDuplicated = ctx.params.duplicates > 0 && ctx.random() < ctx.params.duplicates;
      return [
        isUnhealthy,
        eventHelpers.logEvent(`returns ${status} for request ${id}`, { eventType: 'result', id, status }),
        send(from, { type: 'Result', id, status }, status),
        ...(isDuplicated
          ? [scheduleUncancelableTimer('resend', ctx.randomInt(1, MAX_DUPLICATE_DELAY_US), data)]
          : []),
      ];
    },
    resend(isUnhealthy, _ctx, data) {
      const { id, status, from } = data as ResultMessage & { from: string };
      return [
        isUnhealthy,
        addTraceNote(`sends the result for request ${id} again`),
        send(from, { type: 'Result', id, status }, `${status} (duplicate)`),
      ];
    },
  },
};

export const downstreamServiceProtocol = withMessageValidation(protocol, { Call: z.object({ id: z.int() }) });

export const downstreamServicePresentation = {
  states: { healthy: { tone: 'good' }, degraded: { tone: 'bad' } },
  messages: { Call: { style: 'request', legend: 'call' }, Result: { style: 'reply', legend: 'result' } },
} as const;
