import type {
  CorrectnessProperty,
  LiveSimulationState,
  MetricDefinitions,
  MetricsCollector,
  PropertyMonitor,
  RunMetrics,
} from '@quorum/sim';
import type { TableCapacityParams } from './params.ts';
import type { TableCapacityStates } from './protocol.ts';
import type { DynamoDbTableModel } from './table-model.ts';

const getTableModel = (world: LiveSimulationState<TableCapacityStates>): DynamoDbTableModel | undefined =>
  world.getState('table')?.table;

/**
 * Reports the auditor's violation of the named property. It checks on every sample and at the end of the run.
 */
const monitorAuditor = (
  name: string,
): Pick<CorrectnessProperty<TableCapacityParams, TableCapacityStates>, 'monitor'> => {
  const findViolation = (world: LiveSimulationState<TableCapacityStates>) =>
    getTableModel(world)?.auditor.violations.get(name);
  return {
    monitor: (): PropertyMonitor<TableCapacityStates> => ({
      eventKinds: ['sample'],
      event: (event, world) => (event.kind === 'sample' ? findViolation(world) : undefined),
      end: findViolation,
    }),
  };
};

const isProvisioned = (params: TableCapacityParams) => params.mode === 'provisioned';

export const tableCapacityProperties: Readonly<
  Record<string, CorrectnessProperty<TableCapacityParams, TableCapacityStates>>
> = {
  'partition limits respected': {
    kind: 'always',
    description:
      "No partition exceeds its per-second read or write limit, regardless of the table's capacity (Developer Guide, Burst and adaptive capacity).",
    ...monitorAuditor('partition limits respected'),
  },
  'provisioned and burst limits respected': {
    kind: 'always',
    description:
      'A provisioned table never serves more than its provisioned capacity plus the capacity it left unused in the last 300 s (Developer Guide, Burst and adaptive capacity).',
    isChecked: isProvisioned,
    ...monitorAuditor('provisioned and burst limits respected'),
  },
  'no unnecessary throttling': {
    kind: 'always',
    description:
      'With adaptive capacity, a request is throttled only when its partition, the table or the index is out of capacity.',
    exemptions: [
      {
        applies: (params) => !params.adaptive && params.mode !== 'on-demand',
        reason:
          'Without adaptive capacity, which DynamoDB now always provides, a partition is limited to its equal share of the table’s capacity.',
      },
    ],
    ...monitorAuditor('no unnecessary throttling'),
  },
  'throttled requests have no effect': {
    kind: 'always',
    description: 'A throttled request consumes no capacity and changes no data.',
    ...monitorAuditor('throttled requests have no effect'),
  },
  'every request gets a response': {
    kind: 'always',
    description: 'Every attempt is either served or throttled.',
    ...monitorAuditor('every request gets a response'),
  },
  'capacity units are rounded up': {
    kind: 'always',
    description:
      'Item sizes are rounded up to the next 4 KB for reads and the next 1 KB for writes (Developer Guide, Read and write operations).',
    ...monitorAuditor('capacity units are rounded up'),
  },
  'table quota respected': {
    kind: 'always',
    description: 'An on-demand table never exceeds its per-second quota (Developer Guide, Quotas).',
    isChecked: (params) => params.mode === 'on-demand',
    ...monitorAuditor('table quota respected'),
  },
  'index capacity respected': {
    kind: 'always',
    description:
      'An index never exceeds its provisioned and burst capacity, and none of its partitions exceeds the partition limit.',
    isChecked: (params) => params.indexes > 0,
    ...monitorAuditor('index capacity respected'),
  },
  'bounded index backlog': {
    kind: 'always',
    description: 'GSI backpressure throttles writes to the table before the index backlog exceeds its limit.',
    isChecked: (params) => params.indexes > 0,
    ...monitorAuditor('bounded index backlog'),
  },
  'a request is throttled': {
    kind: 'sometimes',
    description: 'At least one request is throttled.',
    monitor: () => ({
      end: (world) => ((getTableModel(world)?.stats.throttled ?? 0) > 0 ? 'refused' : undefined),
    }),
  },
};

export const tableCapacityMetrics = {
  requests: { unit: 'requests', description: 'requests after the warm-up, excluding retries' },
  throttled_share: {
    title: 'attempts throttled',
    unit: 'share',
    description: 'fraction of attempts that were throttled',
  },
  failed_share: {
    title: 'requests failed',
    unit: 'share',
    description: 'fraction of requests that failed because their last attempt was throttled',
  },
  tries_per_request: {
    unit: 'attempts',
    description: 'mean attempts per request, which exceeds 1 when clients retry',
  },
  served_units: {
    title: 'consumed capacity',
    unit: 'units per second',
    description: 'mean read and write units consumed per second',
  },
  hottest_share: {
    title: 'load on the hottest partition',
    unit: 'share',
    description: 'fraction of requested units that went to the hottest partition',
  },
  partitions: {
    title: 'final partition count',
    unit: 'partitions',
    description: 'number of partitions at the end of the run',
  },
  throttled_partition: {
    unit: 'attempts',
    description: 'attempts throttled because a partition was at its limit',
  },
  throttled_capacity: {
    unit: 'attempts',
    description: 'attempts throttled because provisioned and burst capacity were exhausted',
  },
  throttled_quota: { unit: 'attempts', description: 'attempts throttled because the table was at its quota' },
  throttled_index: {
    unit: 'attempts',
    description: 'attempts throttled because the index was too far behind',
  },
  throttled_index_partition: {
    unit: 'attempts',
    description: 'attempts throttled because an index partition was at its limit',
  },
  hot_throttled_share: {
    unit: 'share',
    description: 'fraction of throttled attempts that were for the hottest key',
  },
  first_throttle_s: {
    title: 'time to first throttle',
    unit: 's',
    description: 'time of the first throttled request',
  },
  wait_mean_ms: { unit: 'ms', description: 'mean time from the first attempt to the successful one' },
  index_waits_most: { unit: 'units', description: 'peak index backlog' },
} satisfies MetricDefinitions;

export const createCapacityMetricsCollector = (params: TableCapacityParams) =>
  ({
    end(world) {
      const table = getTableModel(world);
      if (!table) return undefined;
      const stats = table.stats;
      const divideOrZero = (count: number, total: number) => (total > 0 ? count / total : 0);
      const seconds = (table.now - stats.warmupEndUs) / 1e6;
      return {
        requests: stats.requests,
        throttled_share: divideOrZero(stats.throttled, stats.attempts),
        failed_share: divideOrZero(stats.failed, stats.requests),
        ...(params.retries === 'sdk' && {
          tries_per_request: divideOrZero(stats.attempts, stats.requests),
          wait_mean_ms: divideOrZero(stats.totalWaitUs, stats.served) / 1000,
        }),
        served_units: seconds > 0 ? stats.servedUnits / seconds : 0,
        hottest_share: stats.hottestShare,
        partitions: table.partitions.count,
        ...(stats.throttledByReason.partition > 0 && {
          throttled_partition: stats.throttledByReason.partition,
        }),
        ...(stats.throttledByReason.capacity > 0 && { throttled_capacity: stats.throttledByReason.capacity }),
        ...(stats.throttledByReason.quota > 0 && { throttled_quota: stats.throttledByReason.quota }),
        ...(stats.throttledByReason.index > 0 && { throttled_index: stats.throttledByReason.index }),
        ...(stats.throttledByReason.indexPartition > 0 && {
          throttled_index_partition: stats.throttledByReason.indexPartition,
        }),
        ...(stats.throttled > 0 && {
          hot_throttled_share: divideOrZero(stats.hotKeyThrottled, stats.throttled),
          first_throttle_s: stats.firstThrottleAt / 1e6,
        }),
        ...(table.index && { index_waits_most: stats.maxIndexBacklog }),
      };
    },
  }) satisfies MetricsCollector<TableCapacityStates>;

export type TableCapacityMetrics = RunMetrics<
  typeof tableCapacityMetrics,
  typeof createCapacityMetricsCollector
>;
