import type { MetricChartDefinition, ScenarioDisplayConfig, SimulationRun, StateStyle } from '@quorum/sim';
import { formatPercent, formatThousands } from '@quorum/util';
import { findEvents } from './event-data.ts';
import { listPartitionLanes, type TableCapacityParams } from './params.ts';
import type { TableCapacityMetrics } from './properties.ts';
import { getInitialPartitionCount } from './table-model.ts';

const PARTITION_STYLES: readonly StateStyle[] = ['strong', 'secondary', 'good', 'accent', 'warning', 'bad'];

const listPartitionSeries = (name: string, prefix: 'p' | 'i'): MetricChartDefinition['series'] =>
  listPartitionLanes(prefix).map((lane, i) => ({
    name: `${name} ${lane}`,
    legend: lane.endsWith('Rest') ? 'busiest other' : lane,
    tone: PARTITION_STYLES[i] ?? 'quiet',
    chartType: 'line',
  }));

const createUnitTracks = (kind: 'read' | 'write'): MetricChartDefinition[] => [
  {
    title: `${kind} units`,
    unit: 'per second',
    series: [
      { name: `${kind} served`, legend: 'served', tone: 'good', chartType: 'area' },
      { name: `${kind} asked`, legend: 'requested', tone: 'strong', chartType: 'line' },
      { name: `${kind} refused`, legend: 'throttled', tone: 'bad', chartType: 'line' },
      { name: `${kind} limit`, legend: 'table capacity', tone: 'quiet', chartType: 'step' },
    ],
  },
  {
    title: `${kind} units served by partition`,
    unit: 'per second',
    series: listPartitionSeries(kind, 'p'),
    limit: {
      legend: 'partition limit',
      param: kind === 'read' ? 'partitionReads' : 'partitionWrites',
    },
  },
];

export const tableCapacityMetricCharts: readonly MetricChartDefinition[] = [
  ...createUnitTracks('write'),
  ...createUnitTracks('read'),
  {
    title: 'burst capacity',
    unit: 'seconds',
    series: [
      { name: 'write saved', legend: 'write burst capacity', tone: 'secondary', chartType: 'area' },
      { name: 'read saved', legend: 'read burst capacity', tone: 'accent', chartType: 'line' },
      { name: 'index saved', legend: 'index burst capacity', tone: 'secondary', chartType: 'area' },
    ],
    limit: { legend: 'maximum', param: 'burstSeconds' },
  },
  {
    title: 'throttled',
    unit: 'units per second',
    series: [
      { name: 'refused hot', legend: 'hottest key', tone: 'bad', chartType: 'line' },
      { name: 'refused others', legend: 'all other keys', tone: 'warning', chartType: 'line' },
    ],
  },
  {
    title: 'index',
    unit: 'units per second',
    series: [{ name: 'index applied', legend: 'updates applied', tone: 'secondary', chartType: 'area' }],
    limit: { legend: 'index capacity', param: 'indexCapacity' },
  },
  {
    title: 'index units applied by partition',
    unit: 'per second',
    series: listPartitionSeries('index', 'i'),
    limit: { legend: 'partition limit', param: 'partitionWrites' },
  },
  {
    title: 'index backlog',
    unit: 'units',
    series: [{ name: 'index waits', legend: 'pending updates', tone: 'accent', chartType: 'area' }],
    limit: { legend: 'backpressure threshold', param: 'indexBuffer' },
  },
];

export const capacityStateStyles: ScenarioDisplayConfig<TableCapacityParams>['states'] = {
  serving: { tone: 'good', legend: 'serving' },
  throttling: { tone: 'bad', legend: 'throttling' },
  full: { tone: 'warning', legend: 'at limit' },
  unused: { tone: 'quiet', legend: 'not created yet' },
};

export const capacityMessageStyles: ScenarioDisplayConfig<TableCapacityParams>['messages'] = {
  Full: { style: 'bad', legend: 'limit reached' },
  Eased: { style: 'reply', legend: 'back under limit' },
  Split: { style: 'decide', legend: 'split' },
};

export function formatTableCapacityHeadline(
  run: SimulationRun<TableCapacityParams, TableCapacityMetrics>,
): string {
  const {
    throttled_share = 0,
    index_waits_most = 0,
    partitions = 0,
    hottest_share = 0,
    failed_share = 0,
    served_units = 0,
    hot_throttled_share = 0,
  } = run.metrics;
  const params = run.params;
  const throttledShare = formatPercent(throttled_share);
  const partitionCount = getInitialPartitionCount(params);
  if (throttled_share === 0 && params.indexes > 0)
    return index_waits_most >= 1
      ? `No throttling, but the index backlog peaks at ${formatThousands(index_waits_most)} units`
      : 'No throttling: the index keeps up with the table';
  if (throttled_share === 0)
    return `No throttling: the hottest of ${partitions} partitions gets ${formatPercent(hottest_share)} of the load`;
  const mainReason = (['index', 'index_partition', 'quota', 'capacity', 'partition'] as const)
    .map((name) => ({ name, count: run.metrics[`throttled_${name}`] ?? 0 }))
    .reduce((a, b) => (b.count > a.count ? b : a)).name;
  if (params.retries === 'sdk')
    return `${throttledShare} of attempts throttled; ${formatPercent(failed_share)} of requests fail after retries`;
  switch (mainReason) {
    case 'index':
      return `GSI backpressure throttles ${throttledShare} of table writes`;
    case 'index_partition':
      return `A hot key in the GSI throttles ${throttledShare} of table writes`;
    case 'quota':
      return `Table quota reached: ${throttledShare} of requests throttled`;
    case 'capacity':
      if (!params.adaptive)
        return `${throttledShare} throttled: each partition gets only 1/${partitionCount} of the capacity`;
      return params.burstAtStart > 0
        ? `Burst capacity runs out: ${throttledShare} of requests throttled`
        : `Traffic exceeds provisioned capacity: ${throttledShare} throttled`;
    default: {
      if (params.mode === 'on-demand') {
        const initialThroughput = formatThousands(
          partitionCount * (params.writeShare > 0.5 ? params.partitionWrites : params.partitionReads),
        );
        return partitions > partitionCount
          ? `${throttledShare} throttled before on-demand scales past ${initialThroughput} units/s`
          : `On-demand starts at ${initialThroughput}/s: ${throttledShare} of requests throttled`;
      }
      const used = formatPercent(
        served_units / (params.writeShare > 0.5 ? params.writeCapacity : params.readCapacity),
      );
      return hot_throttled_share > 0.6
        ? `Hot key: ${throttledShare} throttled at only ${used} table utilization`
        : `One of ${partitionCount} partitions gets ${formatPercent(hottest_share)} of the load; ${throttledShare} is throttled`;
    }
  }
}

/**
 * Finds the period in which burst capacity was used up or, if there is none, the longest period of
 * throttling.
 */
export function findBurstOrThrottlingSpan(run: SimulationRun<TableCapacityParams>) {
  const [burst] = findEvents(run, 'exhaust burst');
  if (burst?.seconds)
    return {
      from: burst.at - burst.seconds * 1e6,
      to: burst.at,
      label: `${burst.seconds} s on burst capacity`,
    };
  const statusChanges = run.events.flatMap((event) =>
    event.kind === 'state' && event.node === 'table' ? [event] : [],
  );
  const periods = statusChanges.flatMap((event, i) =>
    event.state === 'throttling' ? [{ from: event.at, to: statusChanges[i + 1]?.at ?? run.durationUs }] : [],
  );
  const longest = periods.sort((a, b) => b.to - b.from - (a.to - a.from))[0];
  return longest && longest.to - longest.from > 1e6
    ? { ...longest, label: `${Math.round((longest.to - longest.from) / 1e6)} s of throttling` }
    : undefined;
}

export function formatDynamoDbAssumptionsFooter(params: TableCapacityParams): string {
  const requests = `Aggregates about ${formatThousands(params.arrivals.rate * params.simSeconds)} requests.`;
  const split = params.splitAfter > 0 ? ` The ${params.splitAfter} s split delay is assumed.` : '';
  const index = params.indexes > 0 ? ' The index backlog limit is assumed.' : '';
  const retries = params.retries === 'none' ? ' Clients do not retry.' : ' Clients retry like the AWS SDKs.';
  return `${requests}${retries}${split}${index} DynamoDB guide, Nov 2026.`;
}
