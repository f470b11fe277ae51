import { formatDuration, getElementOrThrow, isNonEmpty } from '@quorum/util';
import type {
  ArchitectureView,
  CallArrowView,
  ComponentBoxView,
  ComponentRole,
} from '../../infra/render/architecture/view.ts';
import { formatDecimal } from '../../infra/render/text-metrics.ts';
import type { ResultBadgeView } from '../../infra/render/timeline/frame.ts';
import type { MetricChartView, TimeSeriesView } from '../../infra/render/timeline/tracks.ts';
import type { DesignChartsView, DesignRunView } from './view.ts';

const ROLE_SUFFIXES: Readonly<Record<ComponentRole, string>> = {
  bottleneck: ', bottleneck',
  affected: ', also affected',
};

/** Discord allows 1,024 characters of alt text. */
const MAX_ALT_TEXT_LENGTH = 1000;

/** Builds the diagram's alt text with one line per element, or a summary if that would be too long. */
export function buildDesignAltText(view: DesignRunView): string[] {
  const head = [view.headline, appendBadge(view.subtitle, view), ...describeFaults(view)];
  const chartLines = [...view.tracks.map(describeTrack), ...view.footer];
  const fullText = [...head, ...describeArchitecture(view), ...chartLines];
  return getTotalLength(fullText) <= MAX_ALT_TEXT_LENGTH
    ? fullText
    : appendWhileFits([...head, summarizeBottleneck(view), ...chartLines], describeCallPaths(view));
}

const getTotalLength = (lines: readonly string[]): number => lines.join('\n').length;

/** Appends as many of the optional lines as fit. */
function appendWhileFits(lines: readonly string[], optionalLines: readonly string[]): string[] {
  let count = optionalLines.length;
  while (count > 0 && getTotalLength([...lines, ...optionalLines.slice(0, count)]) > MAX_ALT_TEXT_LENGTH)
    count--;
  return [...lines, ...optionalLines.slice(0, count)];
}

/** Returns text such as `the bottleneck is Seats (up to 189 queued); also affected: Booking API`. */
function summarizeBottleneck({ boxes }: ArchitectureView): string {
  const bottleneck = boxes.find(({ role }) => role === 'bottleneck');
  const affected = boxes.filter(({ role }) => role === 'affected').map(({ name }) => name);
  if (bottleneck === undefined) return 'no bottleneck';
  return `the bottleneck is ${bottleneck.name} (${bottleneck.keyMetric})${affected.length > 0 ? `; also affected: ${affected.join(', ')}` : ''}`;
}

/** Returns call paths such as `Buyers → Balancer → Booking API → Seat cache, Seats`. */
function describeCallPaths({ boxes, arrows }: ArchitectureView): string[] {
  const calls = boxes.map((_, i) => [
    ...new Set(arrows.filter(({ fromBoxIndex }) => fromBoxIndex === i).map(({ toBoxIndex }) => toBoxIndex)),
  ]);
  const visited = new Set<number>();
  return boxes.flatMap((box, start) => {
    if (visited.has(start) || getElementOrThrow(calls, start).length === 0) return [];
    let path = box.name;
    let current = start;
    while (!visited.has(current)) {
      const callees = getElementOrThrow(calls, current);
      if (!isNonEmpty(callees)) break;
      visited.add(current);
      path += ` → ${callees.map((toBoxIndex) => getElementOrThrow(boxes, toBoxIndex).name).join(', ')}`;
      if (callees.length > 1) break;
      current = callees[0];
    }
    return [path];
  });
}

const appendBadge = (caption: string, { badge }: { readonly badge?: ResultBadgeView }) =>
  badge ? `${caption} · ${badge.text}` : caption;

const describeFaults = ({ faults }: DesignChartsView): string[] =>
  faults.map(
    ({ fromUs, toUs, labels }) =>
      `${labels[0]} from ${formatDuration(fromUs / 1000)} to ${formatDuration(toUs / 1000)}`,
  );

const describeArchitecture = (view: ArchitectureView): string[] =>
  view.boxes.map((box, i) => {
    const calls = view.arrows
      .filter((arrow) => arrow.fromBoxIndex === i)
      .map((arrow) => describeCall(arrow, view.boxes));
    return `${describeBox(box, view)}${calls.length > 0 ? ` → ${calls.join(', ')}` : ''}`;
  });

function describeBox(
  { name, kindTitle, instances, keyMetric, role, outageLabel, frameIndex }: ComponentBoxView,
  { frames }: ArchitectureView,
): string {
  const container = frameIndex === undefined ? undefined : getElementOrThrow(frames, frameIndex);
  const location = container ? `, ${container.name}${container.isLost ? ' (down)' : ''}` : '';
  const details = [keyMetric, ...(outageLabel === undefined ? [] : [outageLabel])].join(', ');
  return `${name} (${kindTitle}${instances === undefined ? '' : ` × ${instances}`}${location}): ${details}${role ? ROLE_SUFFIXES[role] : ''}`;
}

function describeCall(
  { toBoxIndex, label, async }: CallArrowView,
  boxes: readonly ComponentBoxView[],
): string {
  const details = [label, async ? 'asynchronous' : ''].filter((part) => part !== '');
  return `${getElementOrThrow(boxes, toBoxIndex).name}${details.length > 0 ? ` (${details.join('; ')})` : ''}`;
}

const formatPeak = ({ points }: TimeSeriesView): string =>
  formatDecimal(Math.max(...points.map(([, value]) => value)), 1);
const describeLimits = ({ limits }: MetricChartView): string[] =>
  limits.map(({ legend, value }) => `${legend} ${formatDecimal(value, 1)}`);

const describeTrack = (track: MetricChartView): string =>
  `${track.title} (${track.unit}): ${[...track.series.map((one) => `${one.legend} peaks at ${formatPeak(one)}`), ...describeLimits(track)].join(', ')}`;
