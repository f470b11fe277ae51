/** Makes the run length, the targets' results and the cost account for traffic that changes over time. */

import { formatDuration, formatRequestRate } from '@quorum/util';
import { sumBy } from 'es-toolkit/math';
import type { Design, DesignComponent, DesignDoubt } from '../model/design.ts';
import client, { getClientSettings } from '../model/kinds/client.ts';
import type { TrafficSchedule } from '../model/mechanisms/traffic-schedule.ts';
import type { DesignComponentMetrics, DesignRunMetrics } from '../simulation/metrics.ts';

/** A run continues for this long after the last change, to show whether the design recovers. */
const RECOVERY_SECONDS = 20;

/** Lists the clients that send requests, as opposed to only receiving pushes. */
export const listSendingClients = ({ components, calls }: Design): DesignComponent[] =>
  components.filter(({ kind, name }) => kind === 'client' && calls.some(({ from }) => from === name));

const listWorkloads = (design: Design) =>
  listSendingClients(design).flatMap(
    (component) => client.station(getClientSettings(component)).workload ?? [],
  );

const listSchedules = (design: Design): readonly TrafficSchedule[] =>
  listWorkloads(design).flatMap(({ schedule }) => schedule ?? []);

/** Returns the requests per second of all clients together, with each schedule's chosen factor applied. */
export const sumRequestRates = (design: Design, getFactor: (schedule: TrafficSchedule) => number): number =>
  sumBy(
    listWorkloads(design),
    ({ arrivals, schedule }) => arrivals.rate * (schedule ? getFactor(schedule) : 1),
  );

/** Returns text such as `500/s` or `500/s (peak 10,000/s)`. */
export function describeRequestRate(design: Design): string {
  const baseRate = sumRequestRates(design, () => 1);
  const peakRate = sumRequestRates(design, ({ maxFactor }) => maxFactor);
  return `${formatRequestRate(baseRate)}${peakRate > baseRate ? ` (peak ${formatRequestRate(peakRate)})` : ''}`;
}

/** Returns when the last spike or ramp ends, in milliseconds, or 0 if there are none. */
export const getScheduleEndMs = (design: Design): number =>
  Math.max(0, ...listSchedules(design).map(({ endMs }) => endMs));

/** Returns the seconds that a run needs to cover every spike and ramp, or 0 if there are none. */
export function getSecondsForSchedule(design: Design): number {
  const endMs = getScheduleEndMs(design);
  return endMs === 0 ? 0 : Math.ceil(endMs / 1000) + RECOVERY_SECONDS;
}

/** Returns the longest warm-up, in seconds, that ends well before the traffic starts to change. */
export const getMaxWarmUpSeconds = (design: Design): number =>
  Math.min(...listSchedules(design).map(({ startMs }) => startMs / 2000));

/** Returns a doubt if the run was too short to include every spike and ramp. */
export function findScheduleDoubts(
  design: Design,
  [run]: readonly DesignRunMetrics[],
): readonly DesignDoubt[] {
  const endMs = getScheduleEndMs(design);
  if (run === undefined || (run.warmUpSeconds + run.seconds) * 1000 >= endMs) return [];
  return [
    {
      reason: `the run was too short for the spike or ramp, which ends at ${formatDuration(endMs)}`,
      targets: ['latency', 'mean-latency', 'throughput', 'availability', 'message-age', 'stale-reads'],
    },
  ];
}

/**
 * Returns the counts that a run would have had at the long-term mean rate, so that a spike or a daily peak is not
 * billed as if it lasted all month. They are based on the intervals of normal operation or, if there were none,
 * on the whole run. Only what the cost estimate reads is adjusted.
 */
export function normalizeRunForBilling(design: Design, run: DesignRunMetrics): DesignRunMetrics {
  const { sampleTimesMs, warmUpSeconds, seconds } = run;
  const schedules = listSchedules(design);
  if (schedules.length === 0) return run;
  const all = sampleTimesMs.map((toMs, i) => ({
    i,
    fromMs: sampleTimesMs[i - 1] ?? warmUpSeconds * 1000,
    toMs,
  }));
  const steady = all.filter(({ fromMs, toMs }) => schedules.every((one) => one.isSteady(fromMs, toMs)));
  const intervals = steady.length > 0 ? steady : all;
  const fromMs = intervals[0]?.fromMs ?? 0;
  const toMs = intervals.at(-1)?.toMs ?? 0;
  const measuredRate = sumRequestRates(design, (schedule) => schedule.getMeanFactor(fromMs, toMs));
  if (!(measuredRate > 0)) return run;
  const ratio = sumRequestRates(design, ({ longTermFactor }) => longTermFactor) / measuredRate;
  const scale = (ratio * seconds * 1000) / (toMs - fromMs);
  const sum = (getValue: (i: number) => number | undefined) => sumBy(intervals, ({ i }) => getValue(i) ?? 0);
  const successScales = new Map<string, number>();
  const components = run.components.map((component): DesignComponentMetrics => {
    const { name, series } = component;
    const sumUsage = (resource: string) => sum((i) => series.billableUsage[i]?.[resource]);
    const requestCount = sumUsage('requests') * scale;
    const completed = Math.max(0, requestCount - sum((i) => series.failed[i]) * scale);
    successScales.set(name, completed / Math.max(1, component.completed));
    // Instances that autoscaling added follow the traffic, but the initial ones are always billed.
    const meanInstances = (sumUsage('instances') / intervals.length) * Math.min(1, ratio);
    const used = Object.fromEntries(
      Object.keys(component.billableUsage).map((key) => [key, sumUsage(key) * scale]),
    );
    return {
      ...component,
      requestCount,
      completed,
      billableUsage: { ...used, instances: Math.max(series.instances[0] ?? 0, meanInstances) },
    };
  });
  const calls = run.calls.map((call) => {
    const factor = successScales.get(call.to) ?? successScales.get(call.from) ?? 1;
    return { ...call, firstAttempts: call.succeeded * factor, succeeded: call.succeeded * factor };
  });
  return { ...run, components, calls };
}
