import { formatDuration, formatFractionAsPercent, formatRequestRate, formatRoundedCount } from '@quorum/util';
import { sanitizeLabel } from '../../../infra/render/text-metrics.ts';
import type { Design } from '../../model/design.ts';
import { componentKinds } from '../../model/kinds/index.ts';
import type {
  DesignClientMetrics,
  DesignComponentMetrics,
  DesignRunMetrics,
} from '../../simulation/metrics.ts';
import { getSampleIntervalMs } from './time-window.ts';
import type { DesignBoxView, DesignDiagramFindings } from './types.ts';

/** Above this failure rate, a box shows its failures instead of its utilization. */
const FAILURE_RATE_THRESHOLD = 0.01;
/** A client's failed requests are shown when they exceed this share. */
export const NOTABLE_CLIENT_ERROR_RATE = 0.001;
/** From this queue length on, a box shows its waiting requests instead of its utilization. */
const QUEUE_LENGTH_THRESHOLD = 100;

export function buildBoxViews(
  design: Design,
  frameIndexes: readonly (number | undefined)[],
  measured: DesignRunMetrics,
  annotations: DesignDiagramFindings,
): DesignBoxView[] {
  const components = new Map(measured.components.map((component) => [component.name, component]));
  const clients = new Map(measured.clients.map((client) => [client.name, client]));
  return design.components.map((component, i): DesignBoxView => {
    const frameIndex = frameIndexes[i];
    const client = clients.get(component.name);
    const componentMetrics = components.get(component.name);
    const maxInstances = componentMetrics ? Math.max(0, ...componentMetrics.series.instances) : 0;
    const outageLabel =
      componentMetrics &&
      describeDowntime(
        componentMetrics,
        Math.min(maxInstances, Number(component.settings.instances ?? maxInstances)),
        measured,
      );
    return {
      name: sanitizeLabel(component.name, 80),
      kind: component.kind,
      kindTitle: componentKinds[component.kind].title,
      ...(maxInstances > 1 && { instances: maxInstances }),
      keyMetric: client
        ? formatClientMetric(client, measured.seconds)
        : componentMetrics
          ? formatKeyMetric(componentMetrics, measured.seconds, component.name === annotations.bottleneck)
          : '',
      role: getComponentRole(component.name, annotations),
      ...(outageLabel !== undefined && { outageLabel }),
      ...(frameIndex !== undefined && { frameIndex }),
    };
  });
}

const getComponentRole = (
  name: string,
  { bottleneck, affectedComponents }: DesignDiagramFindings,
): DesignBoxView['role'] =>
  name === bottleneck ? 'bottleneck' : affectedComponents.includes(name) ? 'affected' : undefined;

function describeDowntime(
  { series }: DesignComponentMetrics,
  maxInstances: number,
  { sampleTimesMs }: DesignRunMetrics,
): string | undefined {
  const minInstances = Math.min(maxInstances, ...series.instances);
  if (minInstances === maxInstances) return;
  if (minInstances > 0) return `${maxInstances - minInstances} of ${maxInstances} down`;
  const downIntervals = series.instances.filter((instances) => instances === 0).length;
  return `down for ${formatDuration(downIntervals * getSampleIntervalMs(sampleTimesMs))}`;
}

const formatClientMetric = ({ sent, succeeded }: DesignClientMetrics, seconds: number): string =>
  sent > 0 && succeeded < sent * (1 - NOTABLE_CLIENT_ERROR_RATE)
    ? `${formatFractionAsPercent(1 - succeeded / sent)} error rate`
    : `${formatRequestRate(sent / seconds)} sent`;

/**
 * Picks the metric that best describes a component: its failures, its backlog, its hit rate or its
 * utilization.
 */
function formatKeyMetric(component: DesignComponentMetrics, seconds: number, isBottleneck: boolean): string {
  const { requestCount, series, hitRate, messages, utilization } = component;
  const worst = getTopFailure(component);
  if (worst.count > requestCount * FAILURE_RATE_THRESHOLD)
    return `${formatFractionAsPercent(worst.count / requestCount)} ${worst.word}`;
  // A stream processor only buffers its results, so its utilization says more than its backlog.
  if (messages && messages.windowMs === undefined)
    return `backlog of ${formatRoundedCount(messages.remaining)}`;
  // The box reports the peak of the charted series, which averages each interval, so that the two agree.
  const peakQueueLength = Math.max(0, ...series.waiting);
  if (peakQueueLength >= QUEUE_LENGTH_THRESHOLD) return `up to ${formatRoundedCount(peakQueueLength)} queued`;
  // The mean over a whole run hides the periods in which the component was saturated.
  if (isBottleneck && utilization < 0.9 && Math.max(...series.utilization) >= 0.98)
    return 'saturated at peak';
  if (hitRate !== undefined) return `${formatWholePercent(hitRate)} hit rate`;
  return utilization >= 0.005
    ? `${formatWholePercent(utilization)} utilization`
    : formatRequestRate(requestCount / seconds);
}

/** Decimals would only add noise to an unremarkable value. */
const formatWholePercent = (fraction: number): string => `${Math.round(fraction * 100)}%`;

/** Returns the component's most frequent type of failure. */
const getTopFailure = ({ refused, throttled, errors }: DesignComponentMetrics) =>
  [
    { count: refused, word: 'rejected' },
    { count: throttled, word: 'throttled' },
    { count: errors, word: 'failed' },
  ].reduce((a, b) => (b.count > a.count ? b : a));

/** Checks whether the component's box reports its failures, in which case the arrows to it do not need to. */
export const hasNotableFailureRate = (component: DesignComponentMetrics | undefined): boolean =>
  component !== undefined && getTopFailure(component).count > component.requestCount * FAILURE_RATE_THRESHOLD;
