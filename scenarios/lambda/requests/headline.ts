import type { SimulationRun } from '@quorum/sim';
import { describeDurationDistribution, getEventsOfKind } from '@quorum/sim';
import { formatPercent, formatThousands } from '@quorum/util';
import type { InvocationMetrics } from '../invocations.ts';
import { estimateLambdaRequestCount, type LambdaFunctionParams } from '../params.ts';
import { findFirstSpanInState } from '../state-span.ts';
import { canDrawEveryLambdaMessage, MAX_DRAWN_LAMBDA_ENVIRONMENTS } from './lanes.ts';

export function formatSyncInvocationHeadline(
  run: SimulationRun<LambdaFunctionParams, InvocationMetrics>,
): string {
  const {
    throttled_share = 0,
    neighbour_throttled_share = 0,
    throttled_scaling = 0,
    throttled_concurrency = 0,
    throttled_rate = 0,
    requests = 0,
    cold_starts = 0,
    spillover_share = 0,
    cold_share = 0,
    served = 0,
  } = run.metrics;
  const params = run.params;
  if (params.neighborRate > 0)
    return `Noisy neighbor: ${formatPercent(throttled_share)} of our requests throttled, ${formatPercent(neighbour_throttled_share)} of theirs`;
  if (throttled_share > 0) {
    const capacityLimit = throttled_scaling > throttled_concurrency ? 'scaling rate' : 'concurrency limit';
    const limitName = throttled_rate > requests * 0.5 * throttled_share ? 'request rate' : capacityLimit;
    return `${formatPercent(throttled_share)} of requests throttled (429) by the ${limitName}`;
  }
  if (params.provisioned > 0)
    return cold_starts > 0
      ? `${formatPercent(spillover_share)} of requests spill over, and ${formatPercent(cold_share)} have cold starts`
      : 'No cold starts: provisioned concurrency covers the load';
  return `Cold starts affect ${cold_starts} of ${served} requests (${formatPercent(cold_share)})`;
}

/** Returns the period of throttling or spillover if there is one, or else the longest cold start. */
export function findSyncInvocationHighlightSpan(run: SimulationRun<LambdaFunctionParams>) {
  const states = getEventsOfKind(run, 'state');
  if (states.some((e) => e.state === 'throttling'))
    return findFirstSpanInState(run, 'throttling', 'of throttling');
  const neighborThrottling = findPeriodAbove(run, 'neighbor throttled', 0);
  if (neighborThrottling) return { ...neighborThrottling, label: 'only the other function is throttled' };
  const { provisioned } = run.params;
  const spillover = provisioned > 0 && findPeriodAbove(run, 'in use', provisioned);
  if (spillover) return { ...spillover, label: `load exceeds the provisioned concurrency of ${provisioned}` };
  const inits = states.flatMap((e) => {
    if (e.state !== 'INIT') return [];
    const ready = states.find((x) => x.node === e.node && x.at > e.at);
    return ready ? [{ from: e.at, to: ready.at }] : [];
  });
  const worst = inits.sort((a, b) => b.to - b.from - (a.to - a.from))[0];
  return (
    worst && {
      ...worst,
      label: `longest cold start: ${formatThousands(Math.round((worst.to - worst.from) / 1000))} ms`,
    }
  );
}

/** Returns the period from the first to the last sample of a series that exceeds the threshold. */
function findPeriodAbove(run: SimulationRun<LambdaFunctionParams>, series: string, threshold: number) {
  const samples = getEventsOfKind(run, 'sample').filter((e) => e.series === series && e.value > threshold);
  const [first, last] = [samples[0], samples.at(-1)];
  return first && last && last.at > first.at ? { from: first.at, to: last.at } : undefined;
}

export function formatLambdaAssumptionsFooter(params: LambdaFunctionParams): string {
  const lifetime = describeDurationDistribution(params.idleLifetime.text).replace(/^(\d+)000 ms$/, '$1 s');
  const idle = `The idle lifetime (${lifetime}) is assumed, since AWS does not document it`;
  return canDrawEveryLambdaMessage(params)
    ? `r1 is request 1. ${idle}. At most ${MAX_DRAWN_LAMBDA_ENVIRONMENTS} environments are shown.`
    : `${idle}. Aggregates about ${formatThousands(estimateLambdaRequestCount(params))} requests.`;
}
