import { isFairQueue, type SqsParams } from './params.ts';
import type { SqsQueueState, StoredSqsMessage, TenantProcessingSpan } from './queue-state.ts';

/**
 * Fair queues, following "How Amazon SQS fair queues work" in the Developer Guide (read 2026). A tenant with
 * a backlog becomes noisy when it uses more than 10% of recent processing time, or has at least 30 messages
 * in flight and more than 10% of all those in flight. It stays noisy until its backlog is gone or it has sent
 * nothing for five minutes. Quiet tenants are served first, then the noisy tenant with the fewest messages in
 * flight.
 */

/** Returns the current noisy tenants and the processing spans that are still inside the window. */
export function updateNoisyTenants(
  state: SqsQueueState,
  nowUs: number,
  params: SqsParams,
): Pick<SqsQueueState, 'noisyTenants' | 'processingSpans'> {
  if (!isFairQueue(params)) return state;
  const windowStartUs = nowUs - params.noisyWindow * 1000;
  const processingSpans = state.processingSpans.some((w) => w.endUs < windowStartUs)
    ? state.processingSpans.filter((w) => w.endUs >= windowStartUs)
    : state.processingSpans;
  const backlog = new Set(state.messages.filter((m) => !m.inFlight).map((m) => m.body.group));
  const overThreshold = findTenantsOverThreshold(
    state.messages,
    processingSpans,
    windowStartUs,
    nowUs,
    params,
  );
  const noisy = [...backlog]
    .filter((g) => state.noisyTenants.includes(g) || overThreshold.has(g))
    .filter((g) => nowUs - (state.lastSendByTenant[g] ?? nowUs) < params.noisySilence * 1000);
  const isUnchanged =
    noisy.length === state.noisyTenants.length && noisy.every((g) => state.noisyTenants.includes(g));
  return { processingSpans, noisyTenants: isUnchanged ? state.noisyTenants : noisy };
}

function findTenantsOverThreshold(
  messages: readonly StoredSqsMessage[],
  processingSpans: readonly TenantProcessingSpan[],
  windowStartUs: number,
  nowUs: number,
  params: SqsParams,
): Set<string> {
  const inFlight = messages.filter((m) => m.inFlight);
  const spans = [
    ...processingSpans,
    ...inFlight.map((m) => ({ tenant: m.body.group, startUs: m.receivedAtUs, endUs: nowUs })),
  ];
  const usByTenant = new Map<string, number>();
  let total = 0;
  for (const { tenant, startUs, endUs } of spans) {
    const durationUs = endUs - Math.max(startUs, windowStartUs);
    usByTenant.set(tenant, (usByTenant.get(tenant) ?? 0) + durationUs);
    total += durationUs;
  }
  const overThreshold = new Set<string>();
  for (const [group, durationUs] of usByTenant) {
    const ownInFlight = inFlight.filter((m) => m.body.group === group).length;
    const exceedsConcurrencyShare =
      ownInFlight >= params.noisyInFlight && ownInFlight > params.noisyShare * inFlight.length;
    if (exceedsConcurrencyShare || durationUs > params.noisyShare * total) overThreshold.add(group);
  }
  return overThreshold;
}

/**
 * Returns the quiet tenants' messages if there are any, or else those of the noisy tenant with the fewest
 * messages in flight.
 */
export function selectFairQueueCandidates(
  visible: readonly StoredSqsMessage[],
  state: SqsQueueState,
): readonly StoredSqsMessage[] {
  const quiet = visible.filter((m) => !state.noisyTenants.includes(m.body.group));
  if (quiet.length > 0 || visible.length === 0) return quiet;
  const countInFlight = (group: string) =>
    state.messages.filter((m) => m.inFlight && m.body.group === group).length;
  const groups = [...new Set(visible.map((m) => m.body.group))];
  const [first] = groups.sort((a, b) => countInFlight(a) - countInFlight(b));
  return visible.filter((m) => m.body.group === first);
}
