/** Remedies that contain an overload instead of serving it. */

import { formatRoundedCount } from '@quorum/util';
import type { Design } from '../../model/design.ts';
import { componentKinds } from '../../model/kinds/index.ts';
import { withCallsReplaced, withComponentSettings } from '../../text/model-changes.ts';
import { joinNames, type Remedy } from './remedy.ts';

const RETRY_BUDGET = 0.1;

/** Stops a retry storm by capping the retries of every call that makes more than the budget allows. */
export const addRetryBudget: Remedy = ({ design, run, failingComponents }) => {
  const calls = design.calls.filter((call, i) => {
    const { retries = 0, firstAttempts = 0 } = run.calls[i] ?? {};
    return (
      failingComponents.has(call.to) &&
      call.retries.budget === undefined &&
      retries > RETRY_BUDGET * firstAttempts
    );
  });
  const [first] = calls;
  if (first === undefined) return [];
  return [
    [
      {
        description: `${calls.length === 1 ? `${first.from} → ${first.to}` : `${calls.length} calls`}: add a ${RETRY_BUDGET * 100}% retry budget`,
        tradeOff: 'some failures that a retry would have hidden reach users',
        design: withCallsReplaced(design, calls, (call) => [
          { ...call, retries: { ...call.retries, budget: RETRY_BUDGET } },
        ]),
      },
    ],
  ];
};

/** Keeps a failing dependency from tying up the callers that failed with it. */
export const addCircuitBreaker: Remedy = ({ design, failingComponents }) =>
  design.calls
    .filter(
      (call) =>
        failingComponents.has(call.from) && failingComponents.has(call.to) && call.breaker === undefined,
    )
    .map((call) => [
      {
        description: `${call.from} → ${call.to}: add a circuit breaker`,
        tradeOff: 'every call fails while the breaker is open',
        design: withCallsReplaced(design, [call], () => [
          { ...call, breaker: { failureThreshold: 0.5, openDurationMs: 5000 } },
        ]),
      },
    ]);

/** The shares of the latency target that a request may spend waiting in the bottleneck's queue. */
const WAITING_SHARES = [0.4, 0.1] as const;
/** Without a latency target, the queue is sized for this wait in milliseconds. */
const DEFAULT_LATENCY_MS = 250;

/**
 * Rejects excess requests early and serves first the clients or the request class that the targets name. It
 * applies only if the targets for all traffic allow that many failures.
 */
export const shedLoad: Remedy = ({ design, overload, getDemand }) => {
  if (!overload || overload.cause === 'backlog' || overload.cause === 'rate-limit') return [];
  const { component, capacity, metrics } = overload;
  const { queue } = component.settings;
  const servedShare = capacity / getDemand(component.name);
  const targets = design.targets.filter(
    (target) => target.kind === 'availability' || target.kind === 'latency',
  );
  if (
    typeof queue !== 'number' ||
    targets.some(({ scope, share }) => scope === undefined && share > servedShare)
  )
    return [];
  const favored = [...new Set(targets.flatMap(({ scope }) => scope ?? []))];
  const prioritized = favored.reduce(prioritize, design);
  const limitsMs = targets.flatMap((target) => (target.kind === 'latency' ? [target.ms] : []));
  const limitMs = limitsMs.length > 0 ? Math.min(...limitsMs) : DEFAULT_LATENCY_MS;
  const capacityPerInstance = capacity / Math.max(1, metrics.billableUsage.instances ?? 1);
  const lengths = WAITING_SHARES.map((share) =>
    Math.min(queue, Math.ceil((capacityPerInstance * share * limitMs) / 1000)),
  );
  return [
    [...new Set(lengths)].map((length) => ({
      description: `${component.name}: shed load beyond a queue of ${formatRoundedCount(length)}${favored.length > 0 ? ` and serve ${joinNames(favored)} first` : ''}`,
      tradeOff: `${favored.length > 0 ? 'other' : 'excess'} requests are rejected`,
      design: withComponentSettings(prioritized, component, { queue: length }),
      shedsLoad: true,
    })),
  ];
};

/** Gives priority to the scope of a target, which is a client's name, `reads` or `writes`. */
function prioritize(design: Design, scope: string): Design {
  const { priority, prioritizedClass } = componentKinds.client.settings;
  const clients = design.components.filter(({ kind }) => kind === 'client');
  const named = clients.find(({ name }) => name === scope);
  if (named)
    return withComponentSettings(design, named, { priority: priority.param.parse('high priority', '') });
  const favored = prioritizedClass.param.parse(`prioritize ${scope}`, '');
  return clients.reduce(
    (changed, client) => withComponentSettings(changed, client, { prioritizedClass: favored }),
    design,
  );
}
