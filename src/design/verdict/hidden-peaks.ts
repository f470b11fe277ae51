/** Finds the short peaks of load that a sampled run smooths over, because it computes waits from mean rates. */
import { getElementOrThrow } from '@quorum/util';
import type { Design, DesignComponent } from '../model/design.ts';
import { getClientSettings } from '../model/kinds/client.ts';
import type { QueueingStationSpec } from '../model/mechanisms/station.ts';
import type { DesignRunMetrics } from '../simulation/metrics.ts';
import { type CompiledDesign, compileDesignForEngine } from '../simulation/plan.ts';
import { getPeakRate, listSendingClients } from './changing-traffic.ts';

interface HiddenPeak {
  readonly component: string;
  readonly cause: 'bursts' | 'retry-storm' | 'few-samples';
}

/** A burst that a component works off faster than this, or within one processing time, delays nobody much. */
const MIN_BURST_MS = 5;
/** Fewer sampled requests than this estimate a rate to worse than 3%, which matters if a component is busy. */
const MIN_SAMPLES = 1000;
const BUSY_UTILIZATION = 0.5;

export function findHiddenPeaks(design: Design, run: DesignRunMetrics): readonly HiddenPeak[] {
  const plan = compileDesignForEngine(design);
  const weight = run.sampling?.weight ?? 1;
  return run.components.flatMap(({ name, requestCount, utilization, series }): HiddenPeak[] => {
    const index = plan.findComponent(name);
    const station = getElementOrThrow(plan.stations, index);
    if (station.concurrency === undefined && station.cpu === undefined) return [];
    const callsOnTheWay = listCallsOnTheWay(plan, index);
    if (callsOnTheWay.length === 0) return [];
    const capacityPerMs = estimateCapacityPerMs(station);
    const burstMs = Math.max(1, ...callsOnTheWay.map(({ fanOut }) => fanOut)) / capacityPerMs;
    const hasBriefOverload = listSendingClients(design).some(
      (client) =>
        callsOnTheWay.some(({ call }) => call.from === client.name) &&
        countRequestsInBurst(client) / weight < MIN_SAMPLES &&
        getPeakRate(client) / 1000 > capacityPerMs * (1 - utilization),
    );
    // Retries feed on themselves if timeouts occur and all attempts together would exceed the capacity.
    const canStorm = callsOnTheWay.some(
      ({ call: { retries }, indexInDesign }) =>
        retries.budget === undefined &&
        retries.maxRetries > 0 &&
        utilization * (1 + retries.maxRetries) > 1 &&
        getElementOrThrow(run.calls, indexInDesign).timedOut > 0,
    );
    if (hasBriefOverload || burstMs > Math.max(MIN_BURST_MS, station.serviceTime?.mean ?? 0))
      return [{ component: name, cause: 'bursts' }];
    if (canStorm) return [{ component: name, cause: 'retry-storm' }];
    return requestCount / weight < MIN_SAMPLES && Math.max(...series.utilization) > BUSY_UTILIZATION
      ? [{ component: name, cause: 'few-samples' }]
      : [];
  });
}

/** Returns the number of requests in a client's spike or in one of its bursts, or `Infinity` if it has neither. */
function countRequestsInBurst(client: DesignComponent): number {
  const { spike, requestRate } = getClientSettings(client);
  // A periodic burst lasts for a quarter of its period.
  const durationMs = spike === 0 ? (requestRate.periodMs ?? Number.POSITIVE_INFINITY) / 4 : spike.durationMs;
  return (getPeakRate(client) * durationMs) / 1000;
}

/** Lists the calls through which requests reach a component. A queue ends the search, because it absorbs peaks. */
function listCallsOnTheWay({ calls, stations }: CompiledDesign, component: number): CompiledDesign['calls'] {
  const direct = calls.filter(({ callerIndex }) => stations[callerIndex]?.messageStorage === undefined);
  const reached = new Set([component]);
  for (const callee of reached)
    for (const { callerIndex, calleeIndex } of direct) if (calleeIndex === callee) reached.add(callerIndex);
  return direct.filter(({ calleeIndex }) => reached.has(calleeIndex));
}

/** Returns how many requests all instances together can finish per millisecond, without downstream calls. */
function estimateCapacityPerMs({
  instances = 1,
  concurrency = Number.POSITIVE_INFINITY,
  serviceTime,
  cpu,
}: QueueingStationSpec): number {
  const serviceMs = serviceTime?.mean ?? 0;
  const cpuLimit = cpu === undefined ? Number.POSITIVE_INFINITY : cpu.cores / (cpu.timeMs ?? serviceMs);
  return instances * Math.min(concurrency / serviceMs, cpuLimit);
}
