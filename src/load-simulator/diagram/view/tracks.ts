import { sumBy } from 'es-toolkit/math';
import { sanitizeLabel } from '../../../infra/render/text-metrics.ts';
import type {
  MetricChartView,
  ThresholdLineView,
  TimeSeriesView,
} from '../../../infra/render/timeline/tracks.ts';
import { estimateMonthlyCostSeries } from '../../analysis/trial.ts';
import type { Design } from '../../model/design.ts';
import type {
  DesignClientMetrics,
  DesignComponentMetrics,
  DesignRunMetrics,
} from '../../simulation/metrics.ts';
import { NOTABLE_CLIENT_ERROR_RATE } from './boxes.ts';
import { getSampleIntervalMs } from './time-window.ts';

/** A queue is charted once its mean length in some interval reaches this value. */
const MIN_QUEUE_LENGTH = 10;

/**
 * Builds the charts for latency, throughput, backlog (at the bottleneck, if there is one) and cost.
 * Uninformative charts are omitted unless `shouldIncludeAll` is set.
 */
export function buildDesignCharts(
  design: Design,
  metrics: DesignRunMetrics,
  bottleneck: string | undefined,
  shouldIncludeAll = false,
): MetricChartView[] {
  const hasFailures = metrics.clients.some(
    ({ sent, succeeded }) => succeeded < sent * (1 - NOTABLE_CLIENT_ERROR_RATE),
  );
  const tracks = [
    buildLatencyTrack(design, metrics),
    shouldIncludeAll || hasFailures ? buildRequestsTrack(metrics) : undefined,
    buildBacklogTrack(design, metrics, bottleneck, shouldIncludeAll ? 0 : MIN_QUEUE_LENGTH),
    buildCostTrack(design, metrics, shouldIncludeAll, hasFailures),
  ];
  return tracks
    .filter((track) => track !== undefined)
    .filter((track) => shouldIncludeAll || hasNonzeroValue(track));
}

const toPoints = (
  { sampleTimesMs }: DesignRunMetrics,
  values: readonly number[],
  factor = 1,
  hasValue: (i: number) => boolean = () => true,
): (readonly [number, number])[] =>
  sampleTimesMs.flatMap((ms, i) => {
    const value = values[i];
    return value !== undefined && Number.isFinite(value) && hasValue(i)
      ? [[ms * 1000, value * factor] as const]
      : [];
  });

/** Charts the client that misses a latency target, or else the one that a target names, or else the largest. */
function buildLatencyTrack(design: Design, metrics: DesignRunMetrics): MetricChartView | undefined {
  const targets = design.targets.filter((target) => target.kind === 'latency');
  const targetClient = targets.find((target) => target.scope !== undefined)?.scope;
  const isTooSlow = ({ name, latency }: DesignClientMetrics) =>
    targets.some(({ scope = name, share, ms }) => scope === name && latency.quantile(share) > ms);
  const client =
    metrics.clients.find(isTooSlow) ??
    metrics.clients.find(({ name }) => name === targetClient) ??
    metrics.clients.reduce<DesignClientMetrics | undefined>(
      (busiest, next) => (busiest && busiest.sent >= next.sent ? busiest : next),
      undefined,
    );
  if (client === undefined) return;
  const { p50, p99, succeeded } = client.series;
  const [unit, factor] = chooseTimeUnit([...p99, ...targets.map(({ ms }) => ms)]);
  // Responses to requests sent during the warm-up have no recorded latency.
  const hasLatency = (i: number) => (succeeded[i] ?? 0) > 0 && (p99[i] ?? 0) > 0;
  const clientSuffix = metrics.clients.length > 1 ? ` of ${sanitizeLabel(client.name, 24)}` : '';
  const series: TimeSeriesView[] = [
    {
      legend: `p99${clientSuffix}`,
      tone: 'warning',
      chartType: 'line',
      points: toPoints(metrics, p99, factor, hasLatency),
    },
    { legend: 'p50', tone: 'strong', chartType: 'line', points: toPoints(metrics, p50, factor, hasLatency) },
  ];
  const limits = targets
    .filter(({ scope }) => scope === undefined || scope === client.name)
    .map(
      ({ share, ms }): ThresholdLineView => ({
        legend: `p${Number((share * 100).toFixed(2))} SLO`,
        value: ms * factor,
      }),
    );
  return createTrack('Latency', unit, series, limits);
}

function buildRequestsTrack(metrics: DesignRunMetrics): MetricChartView | undefined {
  const { clients, sampleTimesMs } = metrics;
  const length = getSampleIntervalMs(sampleTimesMs) / 1000;
  const sum = (of: 'sent' | 'succeeded') =>
    sampleTimesMs.map((_, i) => sumBy(clients, (client) => client.series[of][i] ?? 0) / length);
  return createTrack('Throughput', 'requests per second', [
    { legend: 'sent', tone: 'quiet', chartType: 'area', points: toPoints(metrics, sum('sent')) },
    { legend: 'succeeded', tone: 'good', chartType: 'line', points: toPoints(metrics, sum('succeeded')) },
  ]);
}

/**
 * Charts the age of a queue's oldest message if that is relevant, or else the requests waiting at the
 * bottleneck.
 */
function buildBacklogTrack(
  design: Design,
  metrics: DesignRunMetrics,
  bottleneckName: string | undefined,
  minQueueLength: number,
): MetricChartView | undefined {
  const target = design.targets.find((t) => t.kind === 'message-age');
  const findWorst = (of: (component: DesignComponentMetrics) => number) =>
    metrics.components.toSorted((a, b) => of(b) - of(a)).find((component) => of(component) > 0);
  const findByName = (name: string | undefined) =>
    metrics.components.find((component) => component.name === name);
  const queue = findByName(target?.scope) ?? findWorst((component) => component.messages?.maxAgeMs ?? 0);
  const bottleneck = findByName(bottleneckName);
  if (queue && (target || bottleneck === undefined || bottleneck === queue)) {
    const [unit, factor] = chooseTimeUnit([...queue.series.oldestAgeMs, ...(target ? [target.ms] : [])]);
    const series: TimeSeriesView = {
      legend: sanitizeLabel(queue.name, 40),
      tone: 'accent',
      chartType: 'area',
      points: toPoints(metrics, queue.series.oldestAgeMs, factor),
    };
    return createTrack(
      'Age of oldest message',
      unit,
      [series],
      target ? [{ legend: 'limit', value: target.ms * factor }] : [],
    );
  }
  const getPeakWaiting = ({ series }: DesignComponentMetrics) => Math.max(0, ...series.waiting);
  const congested =
    bottleneck && getPeakWaiting(bottleneck) >= minQueueLength ? bottleneck : findWorst(getPeakWaiting);
  if (congested === undefined || getPeakWaiting(congested) < minQueueLength) return;
  return createTrack('Queue length', 'requests', [
    {
      legend: sanitizeLabel(congested.name, 40),
      tone: 'accent',
      chartType: 'area',
      points: toPoints(metrics, congested.series.waiting),
    },
  ]);
}

/** Cost is charted when it rises to this multiple of the median. */
const COST_SPIKE_FACTOR = 1.5;

/** Charts cost if there is a cost target or if part of the run is much more expensive than the rest. */
function buildCostTrack(
  design: Design,
  metrics: DesignRunMetrics,
  shouldIncludeAll: boolean,
  hasFailures: boolean,
): MetricChartView | undefined {
  const target = design.targets.find((t) => t.kind === 'cost');
  const costs = estimateMonthlyCostSeries(design, metrics);
  const sorted = costs.toSorted((a, b) => a - b);
  const quantile = (q: number) => sorted[Math.floor(sorted.length * q)] ?? 0;
  // Any burst of traffic costs more in data transfer, which would only distract from failing requests.
  const isSpikeNotable = !hasFailures && quantile(0.85) > COST_SPIKE_FACTOR * quantile(0.5);
  if (!shouldIncludeAll && !target && !isSpikeNotable) return;
  return createTrack(
    'Projected monthly cost',
    '$',
    [{ legend: 'estimate', tone: 'strong', chartType: 'line', points: toPoints(metrics, costs) }],
    target ? [{ legend: 'limit', value: target.dollars }] : [],
  );
}

/** Switches from milliseconds to seconds before the axis would mix ticks such as `7,500` and `10k`. */
const chooseTimeUnit = (ms: readonly number[]): readonly [string, number] =>
  ms.some((value) => value > 7500) ? ['s', 0.001] : ['ms', 1];

function createTrack(
  title: string,
  unit: string,
  series: readonly TimeSeriesView[],
  limits: readonly ThresholdLineView[] = [],
): MetricChartView | undefined {
  const drawn = series.filter((one) => one.points.length > 0);
  return drawn.length === 0 ? undefined : { kind: 'samples', title, unit, series: drawn, limits };
}

const hasNonzeroValue = ({ series }: MetricChartView): boolean =>
  series.some((one) => one.points.some(([, value]) => value !== 0));
